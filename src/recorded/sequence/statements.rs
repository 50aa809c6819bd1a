//! Statements of a sequence diagram: what its lines say, without comments and settings.

use super::Dialect;

/// Statement, with the number of the line on which it begins.
#[derive(Debug, PartialEq, Eq)]
pub struct Statement {
    pub line: u32,
    pub text: String,
}

/// What a diagram says, with the title that stands before it.
#[derive(Debug, Default)]
pub struct Script {
    pub title: String,
    pub statements: Vec<Statement>,
}

/// Statements of a text whose first line has this number.
pub fn script(text: &str, first: u32, dialect: Dialect) -> Script {
    let lines = (first..).zip(text.lines().map(str::trim));
    match dialect {
        Dialect::Mermaid => mermaid(lines),
        Dialect::PlantUml | Dialect::Web => plain(text, first, dialect),
    }
}

/// Rest of a line that begins with this word, whatever its case.
pub fn after<'a>(line: &'a str, word: &str) -> Option<&'a str> {
    let begin = line.get(..word.len()).filter(|begin| begin.eq_ignore_ascii_case(word));
    begin.map(|_| &line[word.len()..])
}

fn mermaid<'a>(lines: impl Iterator<Item = (u32, &'a str)>) -> Script {
    let mut script = Script::default();
    let (mut in_front_matter, mut is_begun) = (false, false);
    // Sign that ends what was begun on an earlier line and means no message.
    let mut ending: Option<&str> = None;
    // Statement with a configuration that goes on.
    let mut open: Option<Statement> = None;
    for (line, mut text) in lines {
        if let Some(end) = ending {
            ending = ending.filter(|_| !text.contains(end));
            continue;
        }
        if text.starts_with("%%{") {
            ending = Some("}%%").filter(|end| !text.contains(end));
            continue;
        }
        if text.is_empty() || text.starts_with("%%") {
            continue;
        }
        if !is_begun {
            if text == "---" {
                in_front_matter = !in_front_matter;
            } else if let Some(title) = text.strip_prefix("title:").filter(|_| in_front_matter) {
                script.title = title.trim().trim_matches(['"', '\'']).to_owned();
            } else if let Some(rest) = text.strip_prefix("sequenceDiagram").filter(|_| !in_front_matter) {
                (is_begun, text) = (true, rest);
            }
            if !is_begun {
                continue;
            }
        }
        if let Some(mut begun) = open.take() {
            begun.text.push(' ');
            begun.text.push_str(text);
            if text.contains('}') {
                script.statements.push(begun);
            } else {
                open = Some(begun);
            }
            continue;
        }
        if after(text, "accDescr").is_some_and(|rest| rest.trim_start().starts_with('{')) {
            ending = Some("}").filter(|end| !text.contains(end));
            continue;
        }
        if text.split_once("@{").is_some_and(|(_, rest)| !rest.contains('}')) {
            open = Some(Statement { line, text: text.to_owned() });
            continue;
        }
        let parts = parts(text).into_iter().map(str::trim).filter(|part| !part.is_empty());
        script.statements.extend(parts.map(|part| Statement { line, text: part.to_owned() }));
    }
    script.statements.extend(open);
    script
}

/// Parts of a line of Mermaid: `;` ends a statement and `#` begins a comment, unless they belong to a sign such as `#9829;`.
fn parts(line: &str) -> Vec<&str> {
    let (mut parts, mut from, mut at) = (Vec::new(), 0, 0);
    while let Some(found) = line[at..].find(['#', ';']).map(|found| at + found) {
        if line[found..].starts_with(';') {
            parts.push(&line[from..found]);
            (from, at) = (found + 1, found + 1);
            continue;
        }
        let name = line[found + 1..].split(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default();
        let end = found + 1 + name.len();
        if name.is_empty() || !line[end..].starts_with(';') {
            parts.push(&line[from..found]);
            return parts;
        }
        at = end + 1;
    }
    parts.push(&line[from..]);
    parts
}

/// Things of several lines that mean no message, by their beginnings and their ends.
const BLOCKS: [(&str, &str); 6] = [
    ("<style>", "</style>"),
    ("!procedure", "!endprocedure"),
    ("!unquoted procedure", "!endprocedure"),
    ("!function", "!endfunction"),
    ("!definelong", "!enddefinelong"),
    ("sprite ", "}"),
];

/// Statements of PlantUML, and of the languages like it that sites for sequence diagrams have.
fn plain(text: &str, first: u32, dialect: Dialect) -> Script {
    let mut script = Script::default();
    let text = without_comments(text);
    let mut ending: Option<&str> = None;
    let is_whole = text.lines().any(|line| line.trim().starts_with("@startuml"));
    let mut is_begun = !is_whole;
    for (line, text) in (first..).zip(text.lines().map(str::trim)) {
        if let Some(end) = ending {
            ending = ending.filter(|_| !text.starts_with(end));
            continue;
        }
        if text.starts_with("@startuml") {
            is_begun = true;
            continue;
        }
        if text.starts_with("@enduml") {
            break;
        }
        let is_comment =
            text.starts_with('\'') || dialect == Dialect::Web && (text.starts_with('#') || text.starts_with("//"));
        if !is_begun || text.is_empty() || is_comment {
            continue;
        }
        if let Some((begin, end)) = BLOCKS.iter().find(|(begin, _)| after(text, begin).is_some()) {
            // A picture of one line has its end there.
            ending = Some(*end).filter(|end| !text[begin.len()..].contains(end));
            continue;
        }
        // The lines that follow say how a lane looks, or set several colours.
        let opens = |word: &str, sign: char| after(text, word).is_some() && text.ends_with(sign);
        let declares = ["participant", "actor", "boundary", "control", "entity", "database", "collections", "queue"];
        if declares.iter().any(|word| opens(word, '[')) {
            ending = Some("]");
        } else if opens("skinparam", '{') {
            ending = Some("}");
            continue;
        }
        let text = text.trim_end_matches('[').trim_end();
        // A backslash at the end takes the next line along.
        let before = script.statements.last_mut();
        match before.filter(|before: &&mut Statement| before.text.ends_with('\\') && !before.text.ends_with("\\\\")) {
            Some(before) => {
                before.text.pop();
                before.text.push_str(text);
            }
            None => script.statements.push(Statement { line, text: text.to_owned() }),
        }
    }
    script
}

/// Text without what stands between `/'` and `'/`. Its lines stay as many as they were.
fn without_comments(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, comment)) = rest.split_once("/'") {
        let Some((comment, after)) = comment.split_once("'/") else { break };
        out.push_str(before);
        out.extend(comment.chars().filter(|letter| *letter == '\n'));
        rest = after;
    }
    out.push_str(rest);
    out
}

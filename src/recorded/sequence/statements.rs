//! Statements of a sequence diagram: what its lines say, without comments and settings.

use super::Dialect;
use super::lane::LANE_KEYWORDS;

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
pub fn parse_script(text: &str, first_line: u32, dialect: Dialect) -> Script {
    let lines = (first_line..).zip(text.lines().map(str::trim));
    match dialect {
        Dialect::Mermaid => parse_mermaid(lines),
        Dialect::PlantUml | Dialect::Web => parse_plantuml(text, first_line, dialect),
    }
}

/// Rest of a line that begins with this word, whatever its case.
pub fn strip_keyword<'a>(line: &'a str, word: &str) -> Option<&'a str> {
    let begin = line.get(..word.len()).filter(|begin| begin.eq_ignore_ascii_case(word));
    begin.map(|_| &line[word.len()..])
}

fn parse_mermaid<'a>(lines: impl Iterator<Item = (u32, &'a str)>) -> Script {
    let mut script = Script::default();
    let (mut in_front_matter, mut is_begun) = (false, false);
    // Terminator of the multi-line block that is being skipped.
    let mut skip_until: Option<&str> = None;
    // Statement with a configuration that goes on.
    let mut open: Option<Statement> = None;
    for (line, mut text) in lines {
        if let Some(end) = skip_until {
            skip_until = skip_until.filter(|_| !text.contains(end));
            continue;
        }
        if text.starts_with("%%{") {
            skip_until = Some("}%%").filter(|end| !text.contains(end));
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
        if strip_keyword(text, "accDescr").is_some_and(|rest| rest.trim_start().starts_with('{')) {
            skip_until = Some("}").filter(|end| !text.contains(end));
            continue;
        }
        if text.split_once("@{").is_some_and(|(_, rest)| !rest.contains('}')) {
            open = Some(Statement { line, text: text.to_owned() });
            continue;
        }
        let parts = split_statements(text).into_iter().map(str::trim).filter(|part| !part.is_empty());
        script.statements.extend(parts.map(|part| Statement { line, text: part.to_owned() }));
    }
    script.statements.extend(open);
    script
}

/// Splits a line of Mermaid: `;` ends a statement and `#` begins a comment, unless they belong to an entity such as
/// `#9829;`.
fn split_statements(line: &str) -> Vec<&str> {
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

/// Multi-line blocks that are skipped: how each begins and ends.
const SKIPPED_BLOCKS: [(&str, &str); 6] = [
    ("<style>", "</style>"),
    ("!procedure", "!endprocedure"),
    ("!unquoted procedure", "!endprocedure"),
    ("!function", "!endfunction"),
    ("!definelong", "!enddefinelong"),
    ("sprite ", "}"),
];

/// Statements of PlantUML, and of the languages like it that sites for sequence diagrams have.
fn parse_plantuml(text: &str, first_line: u32, dialect: Dialect) -> Script {
    let mut script = Script::default();
    let text = without_comments(text);
    let mut skip_until: Option<&str> = None;
    let has_header = text.lines().any(|line| line.trim().starts_with("@startuml"));
    let mut is_begun = !has_header;
    for (line, text) in (first_line..).zip(text.lines().map(str::trim)) {
        if let Some(end) = skip_until {
            skip_until = skip_until.filter(|_| !text.starts_with(end));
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
        if let Some((begin, end)) = SKIPPED_BLOCKS.iter().find(|(begin, _)| strip_keyword(text, begin).is_some()) {
            // The block may end on the line on which it begins.
            skip_until = Some(*end).filter(|end| !text[begin.len()..].contains(end));
            continue;
        }
        // The lines that follow say how a lane looks, or set several colours.
        let opens = |word: &str, sign: char| strip_keyword(text, word).is_some() && text.ends_with(sign);
        if LANE_KEYWORDS.iter().any(|word| opens(word, '[')) {
            skip_until = Some("]");
        } else if opens("skinparam", '{') {
            skip_until = Some("}");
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

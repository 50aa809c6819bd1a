//! Sequence diagrams in a text: a diagram alone, several one after the other, or those in the fences of Markdown.

use super::statements::{after, script};
use super::{Dialect, arrow};

/// Diagram in a text.
#[derive(Clone, Copy, Debug)]
pub struct FoundDiagram<'a> {
    pub dialect: Dialect,
    pub text: &'a str,
    /// Number of its first line.
    pub line: u32,
    /// What it is, if it is no sequence diagram.
    pub other: Option<&'static str>,
}

/// Languages by the word behind a fence.
const FENCES: [(&str, Dialect); 11] = [
    ("mermaid", Dialect::Mermaid),
    ("plantuml", Dialect::PlantUml),
    ("puml", Dialect::PlantUml),
    ("uml", Dialect::PlantUml),
    ("sequence", Dialect::Web),
    ("seq", Dialect::Web),
    ("sequencediagram", Dialect::Web),
    ("sequence-diagram", Dialect::Web),
    ("websequence", Dialect::Web),
    ("websequencediagrams", Dialect::Web),
    ("wsd", Dialect::Web),
];

/// Other diagrams of Mermaid, by their first words.
const OTHERS: [(&str, &str); 20] = [
    ("flowchart", "a flowchart"),
    ("graph", "a flowchart"),
    ("stateDiagram", "a state diagram"),
    ("classDiagram", "a class diagram"),
    ("erDiagram", "an entity relationship diagram"),
    ("gantt", "a Gantt chart"),
    ("gitGraph", "a Git graph"),
    ("pie", "a pie chart"),
    ("journey", "a user journey"),
    ("mindmap", "a mindmap"),
    ("timeline", "a timeline"),
    ("quadrantChart", "a quadrant chart"),
    ("requirementDiagram", "a requirement diagram"),
    ("C4", "a C4 diagram"),
    ("sankey", "a Sankey diagram"),
    ("xychart", "an XY chart"),
    ("block", "a block diagram"),
    ("architecture", "an architecture diagram"),
    ("kanban", "a Kanban board"),
    ("zenuml", "a diagram of ZenUML"),
];

/// Words with which lines of other diagrams of PlantUML begin.
const OF_OTHERS: [(&str, &str); 22] = [
    ("class", "a class diagram"),
    ("abstract", "a class diagram"),
    ("interface", "a class diagram"),
    ("enum", "a class diagram"),
    ("annotation", "a class diagram"),
    ("object", "an object diagram"),
    ("state", "a state diagram"),
    ("component", "a component diagram"),
    ("package", "a component diagram"),
    ("node", "a component diagram"),
    ("rectangle", "a component diagram"),
    ("cloud", "a component diagram"),
    ("usecase", "a use case diagram"),
    ("start", "an activity diagram"),
    ("stop", "an activity diagram"),
    ("if", "an activity diagram"),
    ("while", "an activity diagram"),
    ("repeat", "an activity diagram"),
    ("fork", "an activity diagram"),
    ("robust", "a timing diagram"),
    ("concise", "a timing diagram"),
    ("json", "a picture of JSON"),
];

/// The diagrams of a text, in their order.
pub fn diagrams(text: &str) -> Vec<FoundDiagram<'_>> {
    let mut found = Vec::new();
    if !["sequenceDiagram", "@startuml", "```", "~~~", ":::"].iter().any(|sign| text.contains(sign)) {
        return found;
    }
    // Text outside fences that is not looked at yet, and the fence that is open: its sign, its word, its first line.
    let mut open: Option<(&str, String, u32, usize)> = None;
    let mut begin = (1, 0);
    let mut at = 0;
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        let (from, to) = (at, at + line.len());
        at = to;
        let line = line.trim();
        let sign = line.len() - line.trim_start_matches(['`', '~', ':']).len();
        let sign =
            line.get(..sign).filter(|sign| sign.len() >= 3 && sign.bytes().all(|byte| byte == sign.as_bytes()[0]));
        match (&open, sign) {
            (Some((opened, word, first, start)), Some(sign)) if sign.starts_with(*opened) && sign == line => {
                found.extend(fenced(&text[*start..from], *first, word));
                (open, begin) = (None, (number + 1, to));
            }
            (None, Some(sign)) => {
                bare(&text[begin.1..from], begin.0, &mut found);
                let word = line[sign.len()..].trim_start_matches([' ', '{', '.']);
                let word =
                    word.split(|letter: char| !letter.is_alphanumeric() && letter != '-').next().unwrap_or_default();
                open = Some((sign, word.to_lowercase(), number + 1, to));
            }
            _ => {}
        }
    }
    match open {
        Some((_, word, first, start)) => found.extend(fenced(&text[start..], first, &word)),
        None => bare(&text[begin.1..], begin.0, &mut found),
    }
    found
}

/// Diagram between fences.
fn fenced<'a>(text: &'a str, line: u32, word: &str) -> Option<FoundDiagram<'a>> {
    let mut inside = Vec::new();
    bare(text, line, &mut inside);
    if let Some(first) = inside.into_iter().next() {
        return Some(FoundDiagram { text, line, ..first });
    }
    let dialect = FENCES.iter().find(|(name, _)| *name == word)?.1;
    let other = match dialect {
        Dialect::Mermaid => Some(first_word(text).and_then(other_of_mermaid).unwrap_or("another diagram")),
        _ => other_of_plantuml(text, line, dialect),
    };
    Some(FoundDiagram { dialect, text, line, other })
}

/// Diagrams that say themselves what they are.
fn bare<'a>(text: &'a str, line: u32, found: &mut Vec<FoundDiagram<'a>>) {
    if !text.contains("sequenceDiagram") && !text.contains("@startuml") {
        return;
    }
    let (mut at, mut first) = (0, (line, 0));
    let mut open: Option<Dialect> = None;
    let mut close = |dialect, (line, from): (u32, usize), to: usize| {
        let text = &text[from..to];
        let other = if dialect == Dialect::PlantUml { other_of_plantuml(text, line, dialect) } else { None };
        found.push(FoundDiagram { dialect, text, line, other });
    };
    for (number, line) in (line..).zip(text.split_inclusive('\n')) {
        let (from, to) = (at, at + line.len());
        at = to;
        let line = line.trim();
        let begun = match () {
            () if line.starts_with("sequenceDiagram") => Some(Dialect::Mermaid),
            () if line.starts_with("@startuml") => Some(Dialect::PlantUml),
            () => None,
        };
        // Mermaid also stands in pages. What follows a diagram of PlantUML may be the comment by which it comes back exactly.
        let is_closed = open == Some(Dialect::Mermaid) && line.starts_with("</");
        if let Some(dialect) = open.filter(|_| is_closed || begun.is_some()) {
            close(dialect, first, from);
            (open, first) = (None, (number, from));
        }
        if open.is_none()
            && let Some(dialect) = begun
        {
            open = Some(dialect);
            if dialect == Dialect::PlantUml {
                first = (number, from);
            }
        }
    }
    if let Some(dialect) = open {
        close(dialect, first, text.len());
    }
}

/// First word of a diagram of Mermaid, behind its settings and comments.
fn first_word(text: &str) -> Option<&str> {
    let (mut in_front_matter, mut is_directive) = (false, false);
    let line = text.lines().map(str::trim).find(|line| {
        if is_directive || line.starts_with("%%{") {
            is_directive = !line.contains("}%%");
            return false;
        }
        if *line == "---" {
            in_front_matter = !in_front_matter;
            return false;
        }
        !in_front_matter && !line.is_empty() && !line.starts_with("%%")
    });
    line.and_then(|line| line.split_whitespace().next())
}

fn other_of_mermaid(word: &str) -> Option<&'static str> {
    OTHERS.iter().find(|(begin, _)| word.starts_with(begin)).map(|(_, name)| *name)
}

/// What a text is whose first line has the name of another diagram of Mermaid, or of Graphviz.
pub fn other_diagram(text: &str) -> Option<&'static str> {
    let word = first_word(text)?;
    let first = text.lines().map(str::trim).find(|line| line.starts_with(word))?;
    let rest = first[word.len()..].trim();
    if ["digraph", "graph", "strict", "subgraph"].contains(&word) && rest.ends_with('{') {
        return Some("a graph of Graphviz");
    }
    // Names of lanes may be the same words.
    let is_alone =
        rest.is_empty() || ["TD", "TB", "BT", "LR", "RL"].iter().any(|way| rest.trim_end_matches(';') == *way);
    let name = other_of_mermaid(word.trim_end_matches(';'))?;
    let known =
        OTHERS.iter().any(|(begin, _)| after(word, begin).is_some_and(|rest| rest.is_empty() || rest.starts_with('-')));
    (known && (is_alone || !rest.starts_with([':', '-', '('])) && !rest.contains("->")).then_some(name)
}

/// What a diagram of PlantUML is that is no sequence diagram.
fn other_of_plantuml(text: &str, line: u32, dialect: Dialect) -> Option<&'static str> {
    if dialect != Dialect::PlantUml {
        return None;
    }
    script(text, line, dialect).statements.iter().take(1_000).find_map(|statement| {
        let text = statement.text.as_str();
        let word = text.split(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default();
        let rest = &text[word.len()..];
        match () {
            () if text.starts_with("[*]") => Some("a state diagram"),
            // Arrows from the margin begin with the same sign.
            () if text.starts_with('[') && text[1..].starts_with(char::is_alphanumeric) && text.contains(']') => {
                let is_margin = ["[x", "[o"].iter().any(|sign| text.starts_with(sign))
                    && text[2..].starts_with(['-', '<', '/', '\\']);
                Some("a component diagram").filter(|_| !is_margin)
            }
            () if text.starts_with('(') => Some("a use case diagram"),
            () if text.starts_with(':') => Some("an activity diagram"),
            () if rest.starts_with(char::is_whitespace) || rest.is_empty() || rest.starts_with('(') => {
                let known = OF_OTHERS.iter().find(|(begin, _)| *begin == word)?;
                (!arrow::begins(rest, dialect)).then_some(known.1)
            }
            () => None,
        }
    })
}

//! Reading the statements of a sequence diagram, one after the other.

use std::collections::BTreeMap;

use super::Dialect;
use super::arrow::{self, split_at_colon};
use super::lane::{self, lane, named_twice};
use super::messages::{Call, Waiting};
use super::statements::{Script, Statement, after};
use super::words::plain_text;
use crate::model::ProcessId;
use crate::recorded::arrange::{RecordedError, RunBuilder};
use crate::recorded::run::{Note, RecordedRun};

/// Text of several lines that is being read.
pub enum Open {
    /// Over whom a note stands, and its text so far.
    Note(Vec<String>, String),
    Title(String),
    /// Words that belong to no lane.
    Margin,
}

/// Part of a diagram that `end` closes.
pub struct Block {
    /// Whether all of its parts happen, and not only the first.
    happens_whole: bool,
    /// Whether its first part is over.
    is_over: bool,
}

pub struct Reader {
    pub dialect: Dialect,
    pub builder: RunBuilder,
    /// Shown names of lanes by those that arrows use.
    pub names: BTreeMap<String, String>,
    /// Names that arrows use, by the shown names.
    pub owners: BTreeMap<String, String>,
    pub orders: BTreeMap<String, i32>,
    pub blocks: Vec<Block>,
    /// What was left out, with how often.
    pub skipped: BTreeMap<&'static str, u32>,
    /// Numbers of the lines that were not understood.
    pub unread_lines: Vec<u32>,
    /// Number of statements.
    pub count: usize,
    pub line: u32,
    pub open: Option<Open>,
    pub waiting: Vec<Waiting>,
    /// Calls that nobody has answered, and the last message.
    pub calls: Vec<Call>,
    pub last: Option<Call>,
    /// Whether each message is a call.
    pub calls_always: bool,
    /// Lane that ends with the next message to it.
    pub destroyed_lane: Option<String>,
}

/// Keywords that declare a lane.
const LANES: [&str; 9] =
    ["participant", "actor", "boundary", "control", "entity", "database", "collections", "queue", "rparticipant"];
/// Words that begin a part of a diagram in every language.
const BLOCKS: [&str; 10] = ["loop", "rect", "box", "group", "par", "par_over", "critical", "opt", "alt", "break"];
/// Words that begin a part of a diagram in all languages but Mermaid.
const MORE_BLOCKS: [&str; 14] = [
    "par2",
    "partition",
    "participantgroup",
    "frame",
    "expandable",
    "thread",
    "seq",
    "strict",
    "neg",
    "ignore",
    "consider",
    "region",
    "assert",
    "serial",
];
/// Words that say how a diagram looks.
const SETTINGS: [&str; 33] = [
    "skinparam",
    "hide",
    "show",
    "scale",
    "newpage",
    "allowmixing",
    "allow_mixing",
    "left",
    "footbox",
    "link",
    "links",
    "properties",
    "details",
    "acctitle",
    "accdescr",
    "mainframe",
    "caption",
    "participantspacing",
    "entryspacing",
    "space",
    "linear",
    "parallel",
    "style",
    "activecolor",
    "fontfamily",
    "bottomparticipants",
    "participantstyle",
    "notestyle",
    "messagestyle",
    "dividerstyle",
    "boxstyle",
    "lifelinestyle",
    "theme",
];
/// Words that begin a note.
const NOTES: [&str; 8] = ["note", "hnote", "rnote", "abox", "rbox", "aboxright", "aboxleft", "state"];

impl Reader {
    /// Reads the statements of a diagram. `lanes`: names of its lanes from left to right, as far as they are known.
    pub fn read(script: &Script, dialect: Dialect, lanes: &[String]) -> Reader {
        let mut reader = Reader {
            dialect,
            builder: RunBuilder::of(RecordedRun { title: plain_text(&script.title), ..RecordedRun::default() }),
            names: BTreeMap::new(),
            owners: BTreeMap::new(),
            orders: BTreeMap::new(),
            blocks: Vec::new(),
            skipped: BTreeMap::new(),
            unread_lines: Vec::new(),
            count: script.statements.len(),
            line: 0,
            open: None,
            waiting: Vec::new(),
            calls: Vec::new(),
            last: None,
            calls_always: false,
            destroyed_lane: None,
        };
        lanes.iter().for_each(|name| _ = reader.builder.process(name));
        for Statement { line, text } in &script.statements {
            reader.line = *line;
            reader.statement(text);
        }
        reader.flush_arrows();
        reader
    }

    /// Whether most of it was not understood.
    pub fn is_mostly_unread(&self) -> bool {
        2 * self.unread_lines.len() > self.count
    }

    pub fn finished(mut self) -> Result<RecordedRun, RecordedError> {
        if let Some(first) = self.unread_lines.first().filter(|_| self.is_mostly_unread()) {
            let text = format!("most of its lines, from line {first} on, are no part of a sequence diagram");
            return Err(RecordedError::Form(text));
        }
        if !self.skipped.is_empty() {
            let parts: Vec<String> = self.skipped.iter().map(|(what, count)| format!("{count} × {what}")).collect();
            self.builder.remark(0, None, format!("Left out, because it means no message: {}.", parts.join(", ")));
        }
        if let Some(first) = self.unread_lines.first() {
            let lines = match self.unread_lines.len() {
                1 => "this line is no part of a sequence diagram, and was left out.".to_owned(),
                count => {
                    format!("{count} lines, from this one on, are no part of a sequence diagram; they were left out.")
                }
            };
            self.builder.remark(*first, None, lines);
        }
        self.builder.arranged(false)
    }

    fn skip(&mut self, what: &'static str) {
        *self.skipped.entry(what).or_default() += 1;
    }

    fn statement(&mut self, text: &str) {
        if self.open.is_some() {
            return self.continue_text(text);
        }
        let word = text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').next().unwrap_or_default();
        let rest = &text[word.len()..];
        let is_apart = rest.starts_with(|next: char| next.is_whitespace() || ":#{".contains(next))
            || ["", "+", "-"].contains(&rest.split(' ').next().unwrap_or_default());
        // A lane may have the name of a keyword.
        if is_apart && !arrow::begins(rest, self.dialect) && self.keyword(&word.to_lowercase(), rest.trim()) {
            return;
        }
        if self.blocks.iter().any(|block| block.is_over) {
            return;
        }
        match text {
            "}" if self.blocks.pop().is_some() => {}
            _ if text.starts_with("==") => self.skip("divider"),
            _ if text.starts_with("...") || text.starts_with("||") => self.skip("pause"),
            // A duration between two moments.
            _ if text.starts_with('{') && text.split(':').next().is_some_and(|ends| ends.trim_end().ends_with('}')) => {
                self.skip("duration");
            }
            _ if text.starts_with('!') => self.skip("instruction"),
            // A note beside the one before it.
            _ if text.starts_with('/') && !text.starts_with("//") => self.statement(text[1..].trim()),
            _ if self.arrow(text) => {}
            _ => self.unread_lines.push(self.line),
        }
    }

    /// A line of a text that has begun on an earlier one.
    fn continue_text(&mut self, text: &str) {
        let is_end = after(text, "end").is_some_and(|rest| {
            let what = rest.trim_start().to_lowercase();
            what.is_empty()
                || NOTES.contains(&what.as_str())
                || ["ref", "title", "legend", "header", "footer"].contains(&&*what)
        });
        match (&mut self.open, is_end) {
            (Some(Open::Note(_, words) | Open::Title(words)), false) => {
                words.push(' ');
                words.push_str(text);
            }
            (_, false) => {}
            (open, true) => match open.take() {
                Some(Open::Note(over, words)) => self.annotate(&over, &words),
                Some(Open::Title(words)) => self.builder.run.title = plain_text(&words),
                _ => {}
            },
        }
    }

    /// Reads a line that begins with a keyword. Returns whether it does.
    fn keyword(&mut self, word: &str, rest: &str) -> bool {
        let is_mermaid = self.dialect == Dialect::Mermaid;
        let is_note = NOTES[..if self.dialect == Dialect::Web { 8 } else { 3 }].contains(&word)
            || (word == "box" && self.dialect == Dialect::Web && after(rest, "over ").is_some());
        let is_block = (BLOCKS.contains(&word) && !is_note && !(is_mermaid && word == "group"))
            || (!is_mermaid && (MORE_BLOCKS.contains(&word) || (word == "parallel" && rest == "{")));
        if is_block {
            let happens_whole = ["par", "par2", "par_over", "parallel", "thread", "box", "rect"].contains(&word);
            self.blocks.push(Block { happens_whole, is_over: false });
            match word {
                "loop" => self.skip("repetition"),
                "rect" | "box" => self.skip("colour"),
                _ => {}
            }
            return true;
        }
        match word {
            "end" | "endbox" => {
                self.blocks.pop();
            }
            "else" | "option" | "also" => {
                if let Some(block) = self.blocks.last_mut().filter(|block| !block.happens_whole) {
                    block.is_over = true;
                    self.skip("alternative");
                }
            }
            "and" if is_mermaid => {}
            // What follows belongs to another alternative.
            _ if self.blocks.iter().any(|block| block.is_over) => {}
            _ if is_note => self.note(rest),
            _ => return self.declaration(word, rest),
        }
        true
    }

    /// Reads a line that says something of lanes or of the whole diagram. Returns whether it does.
    fn declaration(&mut self, word: &str, rest: &str) -> bool {
        let is_mermaid = self.dialect == Dialect::Mermaid;
        match word {
            _ if LANES[..if is_mermaid { 2 } else { LANES.len() }].contains(&word) => self.participant(rest),
            "create" => {
                let kind = rest.split_whitespace().next().filter(|kind| LANES.contains(&&*kind.to_lowercase()));
                self.participant(kind.map_or(rest, |kind| &rest[kind.len()..]));
            }
            "destroy" | "destroyafter" | "destroysilent" => self.destroyed_lane = Some(self.shown(rest)),
            "activate" => {
                self.flush_arrows();
                self.calls.extend(self.last);
                self.skip("activation");
            }
            "deactivate" | "deactivateafter" => {
                self.flush_arrows();
                self.calls.pop();
                self.skip("activation");
            }
            "autoactivate" | "autoactivation" => self.calls_always = after(rest, "on").is_some(),
            "return" if self.dialect == Dialect::PlantUml => self.answer(rest),
            "autonumber" => self.skip("numbering"),
            "title" if rest.is_empty() && !is_mermaid => self.open = Some(Open::Title(String::new())),
            "title" => self.builder.run.title = plain_text(rest.trim_start_matches([':', ' '])),
            "legend" => self.open = Some(Open::Margin),
            "header" | "footer" if rest.is_empty() => self.open = Some(Open::Margin),
            "header" | "footer" => {}
            "ref" if !is_mermaid => self.note(rest),
            _ if SETTINGS.contains(&word) => self.skip("setting"),
            _ => return false,
        }
        true
    }

    fn participant(&mut self, text: &str) {
        let lane = lane(text, self.dialect);
        // Two lanes may be shown by the same name.
        let owner = self.owners.entry(lane.long.clone()).or_insert_with(|| lane.short.clone());
        let long = if *owner == lane.short { lane.long } else { lane.short.clone() };
        self.builder.process(&long);
        if let Some(order) = lane.order {
            self.orders.insert(long.clone(), order);
        }
        self.names.insert(lane.short, long);
    }

    /// The name by which a lane is shown.
    fn shown(&self, name: &str) -> String {
        let name = plain_text(lane::unquoted(name));
        self.names.get(&name).cloned().unwrap_or(name)
    }

    /// The process at the end of an arrow, which may name it twice; `None` for the margin of the diagram.
    pub fn end(&mut self, name: &str) -> Option<ProcessId> {
        let margin = ["", "[", "]", "?", "[x", "[o", "x]", "o]", "[*]"];
        if margin.contains(&name) {
            return None;
        }
        if self.dialect != Dialect::Mermaid && name.contains('"') && named_twice(name).is_some() {
            let short = lane(name, self.dialect).short;
            if !self.names.contains_key(&short) {
                self.participant(name);
            }
            let long = self.shown(&short);
            return Some(self.builder.process(&long));
        }
        let long = self.shown(name);
        Some(self.builder.process(&long))
    }

    /// `over A: text`, `left of A: text`, `over A,B` and lines that follow.
    fn note(&mut self, text: &str) {
        let (place, words) = split_at_colon(text);
        let place = place.split('#').next().unwrap_or_default();
        let over = ["over ", "left of ", "right of ", "of "].iter().find_map(|begin| after(place.trim(), begin));
        let over = over.unwrap_or_default().split(',').map(str::trim).filter(|name| !name.is_empty());
        let over: Vec<String> = over.map(str::to_owned).collect();
        if place.len() < text.len() {
            self.annotate(&over, words);
        } else if self.dialect != Dialect::Mermaid {
            self.open = Some(Open::Note(over, String::new()));
        }
    }

    fn annotate(&mut self, over: &[String], text: &str) {
        self.flush_arrows();
        let text = plain_text(text);
        if let [one] = over
            && let Some(process) = self.end(one)
        {
            self.event(process, &text, self.line);
            return;
        }
        // Beside the last arrow, or over several lanes: no single event.
        let events = (self.builder.run.events.len() as u32).checked_sub(1).into_iter().collect();
        self.builder.run.notes.push(Note { events, text });
    }
}

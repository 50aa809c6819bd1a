//! Writing a recorded run as a sequence diagram of Mermaid or PlantUML.
//!
//! Sequence diagrams show the sending and the receipt of a message at one height. So each lane is written in its order, and an event
//! waits until the other end of its message is next. Where all wait, because messages cross or overtake each other, the earliest
//! sending becomes a note, and its arrow stands at the receipt. Spans and cuts are notes where they begin and end.

use super::code;
use super::run::RecordedRun;
use super::sequence::Language;
use super::write_text::write_text;
use crate::model::ProcessId;

/// The run as a sequence diagram.
pub fn write_sequence(run: &RecordedRun, language: Language) -> String {
    let mut out = Diagram { run, language, lines: Vec::new(), noted_places: vec![0; run.processes.len()] };
    let mermaid = language == Language::Mermaid;
    if mermaid {
        out.lines.push("sequenceDiagram".to_owned());
    } else {
        out.lines.push("@startuml".to_owned());
    }
    if !run.title.is_empty() {
        out.lines.push(format!("title {}", out.escaped(&run.title)));
    }
    for (number, process) in (1..).zip(&run.processes) {
        let name = out.escaped(&process.name);
        out.lines.push(if mermaid {
            format!("participant p{number} as {name}")
        } else {
            format!("participant \"{name}\" as p{number}")
        });
    }
    out.events();
    if !mermaid {
        out.lines.push("@enduml".to_owned());
    }
    let text = out.lines.join("\n") + "\n";
    code::packed(text, if mermaid { "%%" } else { "'" }, &write_text(run))
}

struct Diagram<'a> {
    run: &'a RecordedRun,
    language: Language,
    lines: Vec<String>,
    /// For each process, the number of places between its events whose spans and cuts are written.
    noted_places: Vec<usize>,
}

impl Diagram<'_> {
    fn events(&mut self) {
        let run = self.run;
        let count = run.processes.len() as u16;
        let mut next = vec![0usize; usize::from(count)];
        // Messages whose arrow was written, or is written at the receipt.
        let (mut written, mut noted) = (vec![false; run.messages.len()], vec![false; run.messages.len()]);
        let mut left = run.events.len();
        while left > 0 {
            let mut moved = false;
            for process in ProcessId::all(count) {
                while let Some(&event) = run.lane(process).get(next[process.index()]) {
                    let known = &run.events[event as usize];
                    let is_next = |other: u32| {
                        let process = run.events[other as usize].process;
                        run.lane(process).get(next[process.index()]) == Some(&other)
                    };
                    let first = |message: &u32| run.messages[*message as usize].received.first().copied();
                    // A message can be drawn once its receipt is next; a receipt waits for the sending to be drawn or noted.
                    let can_send = known
                        .sends
                        .iter()
                        .all(|message| noted[*message as usize] || first(message).is_none_or(is_next));
                    let can_receive = known.receives.iter().all(|message| {
                        let sent = run.messages[*message as usize].sent.is_some();
                        !sent || written[*message as usize] || noted[*message as usize]
                    });
                    if !can_send || !can_receive {
                        break;
                    }
                    self.note_up_to(process, next[process.index()]);
                    self.event(event, &mut written, &noted);
                    next[process.index()] += 1;
                    left -= 1;
                    moved = true;
                }
            }
            if !moved {
                // The earliest sending that is next goes without its arrow.
                let stuck =
                    ProcessId::all(count).filter_map(|process| run.lane(process).get(next[process.index()]).copied());
                let is_open = |message: &&u32| !noted[**message as usize] && !written[**message as usize];
                let sending = stuck
                    .filter(|event| run.events[*event as usize].sends.iter().any(|message| is_open(&message)))
                    .min();
                let Some(event) = sending else { break };
                for message in &run.events[event as usize].sends {
                    noted[*message as usize] = true;
                }
            }
        }
        for process in ProcessId::all(count) {
            self.note_up_to(process, next[process.index()]);
        }
    }

    /// Tells what begins and ends between the events of a process, up to this place.
    fn note_up_to(&mut self, process: ProcessId, place: usize) {
        for place in self.noted_places[process.index()]..=place {
            self.between(process, place);
        }
        self.noted_places[process.index()] = self.noted_places[process.index()].max(place + 1);
    }

    /// Writes notes for the spans and cuts behind the first `place` events of a process.
    fn between(&mut self, process: ProcessId, place: usize) {
        let run = self.run;
        let is_here = |other: u32| other as usize == place;
        let spans = || run.spans.iter().filter(|span| span.process == process);
        for span in spans().filter(|span| span.from < span.to.unwrap_or(0) && span.to.is_some_and(is_here)) {
            self.note(process, &format!("{} ends", span.words));
        }
        for cut in run.cuts.iter().filter(|cut| cut.inside.get(process.index()).copied().is_some_and(is_here)) {
            self.note(process, format!("cut {}", cut.name).trim_end());
        }
        for span in spans().filter(|span| is_here(span.from)) {
            self.note(process, &span.words);
            if span.to == Some(span.from) {
                self.note(process, &format!("{} ends", span.words));
            }
        }
    }

    fn event(&mut self, event: u32, written: &mut [bool], noted: &[bool]) {
        let run = self.run;
        let known = &run.events[event as usize];
        let me = known.process;
        for message in &known.receives {
            let row = &run.messages[*message as usize];
            let from = row.from.unwrap_or(me);
            let is_late = noted[*message as usize] || row.received.first() != Some(&event);
            if is_late && from != me {
                self.arrow(from, me, &row.text, false);
                written[*message as usize] = true;
            }
        }
        for message in &known.sends {
            let row = &run.messages[*message as usize];
            match (row.to, row.received.first()) {
                (Some(to), _) if noted[*message as usize] => {
                    let what = if row.text.is_empty() { "a message".to_owned() } else { row.text.to_string() };
                    self.note(me, &format!("sends {what} to {}", run.name_of(to)));
                }
                (Some(to), received) => {
                    if let Some(place) = received.and_then(|event| run.lane(to).binary_search(event).ok()) {
                        self.note_up_to(to, place);
                    }
                    self.arrow(me, to, &row.text, row.lost || received.is_none());
                    written[*message as usize] = true;
                }
                (None, _) => self.note(me, &format!("sends {}", row.text)),
            }
        }
        let alone = known.sends.is_empty() && known.receives.is_empty();
        if !known.words.is_empty() || alone {
            let words = if known.words.is_empty() { run.label(event) } else { known.words.to_string() };
            self.note(me, &words);
        }
    }

    fn arrow(&mut self, from: ProcessId, to: ProcessId, text: &str, lost: bool) {
        let (from, to, text) = (from.0 + 1, to.0 + 1, self.escaped(text));
        let line = match self.language {
            // A message must have a text there.
            Language::Mermaid => format!(
                "p{from}{}p{to}: {}",
                if lost { "-x" } else { "->>" },
                if text.is_empty() { " " } else { &text }
            ),
            Language::PlantUml => {
                let text = if text.is_empty() { String::new() } else { format!(" : {text}") };
                format!("p{from} {} p{to}{text}", if lost { "->x" } else { "->" })
            }
        };
        self.lines.push(line);
    }

    fn note(&mut self, process: ProcessId, text: &str) {
        let over = if self.language == Language::Mermaid { "Note" } else { "note" };
        self.lines.push(format!("{over} over p{}: {}", process.0 + 1, self.escaped(text)));
    }

    /// Text in which signs that mean something in the language stand by their numbers.
    fn escaped(&self, text: &str) -> String {
        let mut out = String::with_capacity(text.len());
        let mut letters = text.chars().peekable();
        while let Some(letter) = letters.next() {
            // An element, which would only change how the rest looks.
            let begins = letter == '<' && letters.peek().is_some_and(|next| next.is_alphabetic() || *next == '/');
            match (self.language, letter) {
                (_, '\n') | (Language::PlantUml, '"') => out.push(' '),
                (Language::Mermaid, '#' | ';' | '<' | '>') => out.push_str(&format!("#{};", letter as u32)),
                (Language::PlantUml, '<') if begins => out.push_str("&#60;"),
                _ => out.push(letter),
            }
        }
        out
    }
}

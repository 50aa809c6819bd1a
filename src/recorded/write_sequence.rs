//! Writing a recorded run as a sequence diagram of Mermaid or PlantUML.
//!
//! Sequence diagrams show the sending and the receipt of a message at one height. So each lane is written in its order, and an event
//! waits until the other end of its message is next. Where all wait, because messages cross or overtake each other, the earliest
//! sending becomes a note, and its arrow stands at the receipt. Spans and cuts are notes where they begin and end.

use super::embedded_source;
use super::run::RecordedRun;
use super::sequence::Language;
use super::write_text::write_text;
use crate::model::ProcessId;

/// The run as a sequence diagram.
pub fn write_sequence(run: &RecordedRun, language: Language) -> String {
    let mut out = DiagramWriter { run, language, lines: Vec::new(), gaps_written: vec![0; run.processes.len()] };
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
    out.write_events();
    if !mermaid {
        out.lines.push("@enduml".to_owned());
    }
    let text = out.lines.join("\n") + "\n";
    embedded_source::embed_source(text, if mermaid { "%%" } else { "'" }, &write_text(run))
}

struct DiagramWriter<'a> {
    run: &'a RecordedRun,
    language: Language,
    lines: Vec<String>,
    /// For each process, the number of gaps between its events whose spans and cuts are written.
    gaps_written: Vec<usize>,
}

impl DiagramWriter<'_> {
    fn write_events(&mut self) {
        let run = self.run;
        let count = run.processes.len() as u16;
        let mut next = vec![0usize; usize::from(count)];
        // Messages whose arrow was written, or is written at the receipt.
        let (mut written, mut noted) = (vec![false; run.messages.len()], vec![false; run.messages.len()]);
        let mut remaining = run.events.len();
        while remaining > 0 {
            let mut moved = false;
            for process in ProcessId::all(count) {
                while let Some(&event) = run.lane(process).get(next[process.index()]) {
                    let recorded = &run.events[event as usize];
                    let is_next = |other: u32| {
                        let process = run.events[other as usize].process;
                        run.lane(process).get(next[process.index()]) == Some(&other)
                    };
                    let first_receipt = |message: &u32| run.messages[*message as usize].received.first().copied();
                    // A message can be drawn once its receipt is next; a receipt waits for the sending to be drawn or noted.
                    let can_send = recorded
                        .sends
                        .iter()
                        .all(|message| noted[*message as usize] || first_receipt(message).is_none_or(is_next));
                    let can_receive = recorded.receives.iter().all(|message| {
                        let sent = run.messages[*message as usize].sent.is_some();
                        !sent || written[*message as usize] || noted[*message as usize]
                    });
                    if !can_send || !can_receive {
                        break;
                    }
                    self.write_gaps_up_to(process, next[process.index()]);
                    self.write_event(event, &mut written, &noted);
                    next[process.index()] += 1;
                    remaining -= 1;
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
            self.write_gaps_up_to(process, next[process.index()]);
        }
    }

    /// Writes the notes for the spans and cuts of a process that are still missing, up to this gap between its events.
    fn write_gaps_up_to(&mut self, process: ProcessId, gap: usize) {
        for gap in self.gaps_written[process.index()]..=gap {
            self.write_gap(process, gap);
        }
        self.gaps_written[process.index()] = self.gaps_written[process.index()].max(gap + 1);
    }

    /// Writes notes for the spans and cuts after the first `gap` events of a process.
    fn write_gap(&mut self, process: ProcessId, gap: usize) {
        let run = self.run;
        let is_here = |other: u32| other as usize == gap;
        let spans = || run.spans.iter().filter(|span| span.process == process);
        for span in spans().filter(|span| span.from < span.to.unwrap_or(0) && span.to.is_some_and(is_here)) {
            self.write_note(process, &format!("{} ends", span.words));
        }
        for cut in run.cuts.iter().filter(|cut| cut.inside.get(process.index()).copied().is_some_and(is_here)) {
            self.write_note(process, format!("cut {}", cut.name).trim_end());
        }
        for span in spans().filter(|span| is_here(span.from)) {
            self.write_note(process, &span.words);
            if span.to == Some(span.from) {
                self.write_note(process, &format!("{} ends", span.words));
            }
        }
    }

    fn write_event(&mut self, event: u32, written: &mut [bool], noted: &[bool]) {
        let run = self.run;
        let recorded = &run.events[event as usize];
        let me = recorded.process;
        for message in &recorded.receives {
            let row = &run.messages[*message as usize];
            let from = row.from.unwrap_or(me);
            let is_late = noted[*message as usize] || row.received.first() != Some(&event);
            if is_late && from != me {
                self.write_arrow(from, me, &row.text, false);
                written[*message as usize] = true;
            }
        }
        for message in &recorded.sends {
            let row = &run.messages[*message as usize];
            match (row.to, row.received.first()) {
                (Some(to), _) if noted[*message as usize] => {
                    let what = if row.text.is_empty() { "a message".to_owned() } else { row.text.to_string() };
                    self.write_note(me, &format!("sends {what} to {}", run.name_of(to)));
                }
                (Some(to), received) => {
                    if let Some(gap) = received.and_then(|event| run.lane(to).binary_search(event).ok()) {
                        self.write_gaps_up_to(to, gap);
                    }
                    self.write_arrow(me, to, &row.text, row.lost || received.is_none());
                    written[*message as usize] = true;
                }
                (None, _) => self.write_note(me, &format!("sends {}", row.text)),
            }
        }
        let alone = recorded.sends.is_empty() && recorded.receives.is_empty();
        if !recorded.words.is_empty() || alone {
            let words = if recorded.words.is_empty() { run.label(event) } else { recorded.words.to_string() };
            self.write_note(me, &words);
        }
    }

    fn write_arrow(&mut self, from: ProcessId, to: ProcessId, text: &str, lost: bool) {
        let (from, to, text) = (from.0 + 1, to.0 + 1, self.escaped(text));
        let line = match self.language {
            // Mermaid requires a text.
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

    fn write_note(&mut self, process: ProcessId, text: &str) {
        let over = if self.language == Language::Mermaid { "Note" } else { "note" };
        self.lines.push(format!("{over} over p{}: {}", process.0 + 1, self.escaped(text)));
    }

    /// Text in which the special characters of the language are numeric entities.
    fn escaped(&self, text: &str) -> String {
        let mut out = String::with_capacity(text.len());
        let mut letters = text.chars().peekable();
        while let Some(letter) = letters.next() {
            // PlantUML would read a tag as markup.
            let begins_tag = letter == '<' && letters.peek().is_some_and(|next| next.is_alphabetic() || *next == '/');
            match (self.language, letter) {
                (_, '\n') | (Language::PlantUml, '"') => out.push(' '),
                (Language::Mermaid, '#' | ';' | '<' | '>') => out.push_str(&format!("#{};", letter as u32)),
                (Language::PlantUml, '<') if begins_tag => out.push_str("&#60;"),
                _ => out.push(letter),
            }
        }
        out
    }
}

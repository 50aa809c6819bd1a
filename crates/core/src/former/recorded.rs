//! Deprecated names of `recorded`.

#![allow(deprecated)]

use std::collections::BTreeMap;
use std::mem::swap;

use crate::model::ProcessId;
use crate::recorded::{
    Language, Note, RecordedCut, RecordedError, RecordedEvent, RecordedMessage, RecordedProcess, RecordedRun, Remark,
    RunBuilder, Span,
};

pub use crate::recorded::{
    MAX_DRAWING_BYTES as MAX_TEXT, MAX_RECORD_BYTES as MAX_FILES, StampEntries as Numbers, StampGrade as Mark,
    apply_edit as edited, parse_stamp as numbers,
};

impl Language {
    /// Language of a text, by its first line that is no comment.
    #[deprecated(note = "`RecordedForm::of` also finds a diagram among other text")]
    pub fn of(text: &str) -> Option<Language> {
        let mut in_settings = false;
        for line in text.lines().map(str::trim).take(200) {
            match line {
                // Mermaid may begin with settings between two such lines.
                "---" => in_settings = !in_settings,
                "" => {}
                _ if in_settings || line.starts_with("%%") || line.starts_with('\'') || line.starts_with("```") => {}
                _ if line.starts_with("sequenceDiagram") => return Some(Language::Mermaid),
                _ if line.starts_with("@startuml") => return Some(Language::PlantUml),
                _ => return None,
            }
        }
        None
    }
}

/// [`RunBuilder`] with the fields of its run as its own, so that a program can also move them out.
#[deprecated(note = "use `RunBuilder`, which has these fields in `run`")]
#[derive(Clone, Debug, Default)]
pub struct Draft {
    pub title: String,
    pub processes: Vec<RecordedProcess>,
    pub events: Vec<RecordedEvent>,
    pub messages: Vec<RecordedMessage>,
    pub spans: Vec<Span>,
    pub notes: Vec<Note>,
    pub cuts: Vec<RecordedCut>,
    pub remarks: Vec<Remark>,
    pub text: Option<String>,
    names: BTreeMap<String, u16>,
}

impl Draft {
    fn swap_with(&mut self, builder: &mut RunBuilder) {
        swap(&mut self.title, &mut builder.run.title);
        swap(&mut self.processes, &mut builder.run.processes);
        swap(&mut self.events, &mut builder.run.events);
        swap(&mut self.messages, &mut builder.run.messages);
        swap(&mut self.spans, &mut builder.run.spans);
        swap(&mut self.notes, &mut builder.run.notes);
        swap(&mut self.cuts, &mut builder.run.cuts);
        swap(&mut self.remarks, &mut builder.run.remarks);
        swap(&mut self.text, &mut builder.run.text);
        swap(&mut self.names, &mut builder.process_ids);
    }

    fn as_builder<T>(&mut self, change: impl FnOnce(&mut RunBuilder) -> T) -> T {
        let mut builder = RunBuilder::default();
        self.swap_with(&mut builder);
        let result = change(&mut builder);
        self.swap_with(&mut builder);
        result
    }

    pub fn process(&mut self, name: &str) -> ProcessId {
        self.as_builder(|builder| builder.intern_process(name))
    }

    pub fn known_process(&self, name: &str) -> Option<ProcessId> {
        self.names.get(name).copied().map(ProcessId)
    }

    pub fn event(&mut self, event: RecordedEvent) -> u32 {
        self.as_builder(|builder| builder.add_event(event))
    }

    pub fn message(&mut self, message: RecordedMessage) -> u32 {
        self.as_builder(|builder| builder.add_message(message))
    }

    pub fn remark(&mut self, line: u32, event: Option<u32>, text: String) {
        self.as_builder(|builder| builder.add_remark(line, event, text));
    }

    pub fn arranged(mut self, strict: bool) -> Result<RecordedRun, RecordedError> {
        self.as_builder(std::mem::take).finish(strict)
    }
}

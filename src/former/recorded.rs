//! Deprecated names of `recorded`.

use std::ops::{Deref, DerefMut};

use crate::recorded::{Draft, Language, RecordedRun};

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

/// Programs name the fields of a draft's run on the draft itself: `draft.title`.
impl Deref for Draft {
    type Target = RecordedRun;

    fn deref(&self) -> &RecordedRun {
        &self.run
    }
}

impl DerefMut for Draft {
    fn deref_mut(&mut self) -> &mut RecordedRun {
        &mut self.run
    }
}

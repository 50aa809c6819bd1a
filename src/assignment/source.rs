//! An assignment as links and storage name it: by its id, or by the teacher's whole file.

use serde::{Deserialize, Serialize};

use super::built_in::{BUILT_IN, built_in};
use crate::model::{digest_of, strip_bom};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum AssignmentSource {
    BuiltIn(String),
    Own(String),
}

impl AssignmentSource {
    /// The same file gives the same source, however it was saved.
    pub fn of_text(text: &str) -> AssignmentSource {
        let lines = strip_bom(text).trim_end().lines();
        match BUILT_IN.iter().find(|known| known.source.lines().eq(lines.clone())) {
            Some(known) => AssignmentSource::BuiltIn(known.id.to_owned()),
            None => AssignmentSource::Own(lines.flat_map(|line| [line, "\n"]).collect()),
        }
    }

    /// The source that a student gets from the link to this draft.
    pub fn as_shared(&self) -> AssignmentSource {
        self.text().map_or_else(|| self.clone(), AssignmentSource::of_text)
    }

    /// The teacher's file, unless there is no built-in assignment with this id.
    pub fn text(&self) -> Option<&str> {
        match self {
            AssignmentSource::BuiltIn(id) => built_in(id).map(|assignment| assignment.source),
            AssignmentSource::Own(text) => Some(text),
        }
    }

    /// The name under which work on this assignment is stored.
    pub fn key(&self) -> String {
        match self {
            AssignmentSource::BuiltIn(id) => id.clone(),
            AssignmentSource::Own(text) => format!("homework-{:016x}", digest_of(text.as_str())),
        }
    }

    /// The title in the table of grades. Its code changes with the file, so an edited copy can't pass for the original.
    pub fn label(&self, title: &str) -> String {
        match self {
            AssignmentSource::BuiltIn(_) => title.to_owned(),
            AssignmentSource::Own(text) => format!("{title} (homework {:08x})", digest_of(text.as_str()) >> 32),
        }
    }
}

//! How the pictures and the inspector show a replica.

use std::fmt;

use super::*;

impl Appearance for CrdtRga {
    const TAKEAWAY: &'static str =
        "If edits name letters and not positions, all get the same text in any order of arrival.";
    const NEXT: &'static str = "dynamo-quorum";
    const CHARTED: &'static [&'static str] = &["letters", "tombstones"];

    fn role(&self) -> Role {
        Role { name: "replica", style: RoleStyle::Plain }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// The letters with their timestamps; tombstones are dashed.
    fn holdings(&self, _: &LocalEnv, _: &Options) -> Option<Holdings> {
        let cell = |element: &Element| HeldCell {
            settled: !element.deleted,
            ..HeldCell::new(stamp_text(element.id), element.label())
        };
        Some(if self.list.is_empty() {
            Holdings::state("no text")
        } else {
            Holdings::cells(self.list.iter().map(cell))
        })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let cell = |element: &Element| LogCell {
            text: element.label(),
            tint: u32::from(element.id.process.0) + 1,
            settled: !element.deleted,
        };
        let notes = vec![("clock", self.clock.to_value())];
        ProcessSummary { notes, cells: self.list.iter().map(cell).collect(), ..ProcessSummary::default() }
    }

    fn chart_values(&self) -> Vec<u32> {
        let letter_count = self.visible_elements().count();
        vec![letter_count as u32, (self.list.len() - letter_count) as u32]
    }

    fn holds(&self, edit: &Edit) -> bool {
        self.waiting.contains(edit)
    }
}

impl Variables for CrdtRga {
    fn variables(&self) -> Vec<Variable> {
        let element = |element: &Element| Value::text(format!("{}·{}", element.label(), stamp_text(element.id)));
        let edit = |edit: &Edit| match *edit {
            Edit::Insert { id, .. } => Value::text(format!("insert {}", stamp_text(id))),
            Edit::Delete { id } => Value::text(format!("delete {}", stamp_text(id))),
        };
        vec![
            Variable::volatile("text", Value::text(self.quoted_text())),
            Variable::volatile("list", Value::List(self.list.iter().map(element).collect())),
            Variable::volatile("clock", self.clock.to_value()),
            Variable::volatile("waiting", Value::List(self.waiting.iter().map(edit).collect())),
        ]
    }
}

impl CrdtRga {
    /// The visible text, for a sentence.
    pub(super) fn quoted_text(&self) -> String {
        let text: String = self.visible_elements().map(|element| char::from(element.letter.0)).collect();
        if text.is_empty() { "no text".to_owned() } else { format!("“{text}”") }
    }
}

impl Element {
    /// The letter, or a cross for its tombstone.
    fn label(&self) -> String {
        if self.deleted { '×' } else { char::from(self.letter.0) }.to_string()
    }
}

/// Timestamp in short: “2A” was made by A when its clock said 2.
pub(super) fn stamp_text(id: LamportTimestamp) -> String {
    format!("{}{}", id.clock, id.process)
}

impl fmt::Display for Letter {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "“{}”", char::from(self.0))
    }
}

impl ToValue for Letter {
    fn to_value(&self) -> Value {
        Value::text(self.to_string())
    }
}

//! The values that each correct process has received in the three phases.

use super::appearance::ready_quorum;
use super::{Bracha, Content, SENDER, count_senders, echo_quorum};
use crate::sim::prelude::*;
use crate::sim::{PartStyle, PictureKind, StatePicture};

/// With more values than this, a cell counts them instead of listing them.
const MAX_LISTED: usize = 4;

pub fn draw(view: &GlobalState<'_, Bracha>) -> StatePicture {
    let echoes_needed = echo_quorum(view.count(), view.options());
    let readies_needed = ready_quorum(view.count());
    let has_ready_phase = !view.options().no_ready;
    let (count, name) = if has_ready_phase { (readies_needed, "READY") } else { (echoes_needed, "ECHO") };
    let needed = if count == 1 { format!("one {name}") } else { format!("{count} matching {name}s") };
    let caption = format!("Each correct process needs {needed} to deliver.");
    let mut picture = StatePicture::new(PictureKind::Grid, &caption);

    let correct = || view.live().filter(|(id, _)| !view.is_faulty(*id));
    for (id, process) in correct() {
        let column = format!("at {id}");
        let mut cell = |row: &str, text: String, style: PartStyle, meaning: &str| {
            let (style, meaning) = if text.is_empty() { (PartStyle::Faint, "") } else { (style, meaning) };
            picture.cell(row, &column, &text).style(style, meaning);
        };
        let text_of = |value: Option<Content>| value.map(|value| value.to_string()).unwrap_or_default();

        let original = view.process(SENDER).filter(|_| view.is_faulty(SENDER)).and_then(|sender| sender.sent);
        if original.is_some() && process.sent_echo != original {
            cell("SEND", text_of(process.sent_echo), PartStyle::Bad, "a lie");
        } else {
            cell("SEND", text_of(process.sent_echo), PartStyle::Plain, "");
        }

        let phases = [("ECHOs", &process.echoes, echoes_needed), ("READYs", &process.readies, readies_needed)];
        for (row, values, needed) in phases.into_iter().take(1 + usize::from(has_ready_phase)) {
            if values.values().any(|value| count_senders(values, *value) >= needed) {
                cell(row, values_text(values), PartStyle::Active, "a quorum matches");
            } else {
                cell(row, values_text(values), PartStyle::Plain, "");
            }
        }
        if correct().any(|(_, other)| other.delivered.is_some() && other.delivered != process.delivered) {
            cell("delivered", text_of(process.delivered), PartStyle::Bad, "they disagree");
        } else {
            cell("delivered", text_of(process.delivered), PartStyle::Good, "");
        }
    }
    picture
}

/// Puts equal values next to each other.
fn values_text(by_sender: &Map<ProcessId, Content>) -> String {
    let mut values: Vec<Content> = by_sender.values().copied().collect();
    values.sort_unstable();
    if values.len() <= MAX_LISTED {
        return values.iter().map(Content::to_string).collect::<Vec<_>>().join(", ");
    }
    let counted = values.chunk_by(Content::eq).map(|equal| format!("{} (×{})", equal[0], equal.len()));
    counted.collect::<Vec<_>>().join(", ")
}

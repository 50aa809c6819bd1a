//! Rebuilds a tally that one message has both completed and reset, so that no state ever shows it full.

use crate::model::ReplyVerdict;
use crate::model::process_parts::{PartForm, ProcessPart};

use crate::scene::input::palette::Palette;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::timeline::message_text::key_fields;
use crate::sim::DeliveryStatus;

/// The message of the current step, as a vote.
pub(super) struct LastVote {
    sender: String,
    /// Whether it says the same as a vote that was counted before it.
    has_twin: bool,
}

impl LastVote {
    /// Only an answer, or one of several messages of a kind, is a vote. Anything else may have called the count off.
    pub(super) fn of(input: &SceneInput<'_>, outline: &Outline, causes: &[u32]) -> Option<LastVote> {
        let (recording, palette) = (input.recording, Palette::of(input));
        let (serial, earlier) = causes.split_first()?;
        let own = recording.message(*serial).filter(|own| own.fate == DeliveryStatus::Delivered)?;
        let is_alike =
            |other: &&u32| recording.message(**other).is_some_and(|it| it.kind == own.kind && it.id.to == own.id.to);
        let alike: Vec<u32> = earlier.iter().filter(is_alike).copied().collect();
        let is_refusal = own.sign == Some(ReplyVerdict::No) || palette.is_rejection(own);
        if is_refusal || alike.is_empty() && !palette.is_reply(own) {
            return None;
        }

        let fields = |serial: u32| key_fields(recording, outline, serial, input.event);
        let has_twin = alike.iter().any(|other| fields(*other) == fields(*serial));
        Some(LastVote { sender: input.names().of(own.id.from).to_string(), has_twin })
    }

    /// The tally `earlier` with this vote, if it lacked only one and has since been reset to `now`.
    pub(super) fn completed(&self, earlier: &ProcessPart, now: &ProcessPart) -> Option<ProcessPart> {
        let lacked_one = matches!(earlier.form, PartForm::Tally { needs } if earlier.marked + 1 == needs as usize);
        let is_reset = match now.form {
            PartForm::Tally { .. } => (now.label, &now.subject) != (earlier.label, &earlier.subject),
            PartForm::Hidden { .. } => true,
            _ => false,
        };
        // The outline already keeps the finished quorums of the table's columns.
        if !lacked_one || !is_reset || earlier.column.is_some() {
            return None;
        }

        // A pip is its voter's name, or else a value. That value is only known if all votes agree.
        let mut full = earlier.clone();
        let counted = earlier.items.get(..earlier.marked)?;
        let pip = match full.items.iter().position(|pip| pip.is_pending && pip.text == self.sender) {
            Some(index) => full.items.remove(index).pending(false),
            None => {
                let first = counted.first().filter(|first| self.has_twin && counted.iter().all(|pip| pip == *first))?;
                full.items.pop_if(|pip| pip.is_pending)?;
                first.clone()
            }
        };
        full.items.insert(earlier.marked, pip);
        full.marked += 1;
        Some(full)
    }
}

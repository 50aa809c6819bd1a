//! Whether a card is open. The run waits while one is, and also while a split is being chosen.

use crate::player::message::{CausalityMessage, PlaybackMessage, SelectionMessage};
use crate::player::run_page::heading::narration::is_violated_at;
use crate::player::{Player, PlayerInput, Shown};
use crate::scene::input::scene_input::Selection;
use crate::scene::run_view::options::Picture;

impl Shown {
    /// Whether the card of a process, a link, a message, or an event is in the table's place.
    pub fn has_card(&self) -> bool {
        let is_inspected = match self.selection.selection {
            Selection::Process(_) => true,
            Selection::Link(..) => self.offers_moves(),
            Selection::Message(serial) => {
                self.recording().message(serial).is_some_and(|row| row.sent <= self.playback.event)
            }
            Selection::Event(_) => self.has_event_card(),
            Selection::Nothing => false,
        };
        self.is_narrated() && (is_inspected || self.causality.pinned.is_some())
    }

    /// Whether a click on an event opens its card. An open tool explains the current step instead.
    pub fn explains_events(&self) -> bool {
        self.offers_moves() && self.is_run_alone() && self.picture() == Picture::Timeline
    }

    /// Whether the selected event has a card of its own, rather than being one of a pair.
    pub fn has_event_card(&self) -> bool {
        let is_past = matches!(self.selection.selection, Selection::Event(event) if event <= self.playback.event);
        is_past && self.causality.pinned.is_none() && self.explains_events()
    }

    pub(crate) fn waits_for_user(&self) -> bool {
        self.has_card() || self.selection.split.is_some()
    }
}

/// Pauses the run when a card opens, and resumes it when the card closes. The flags are from before the input.
pub(crate) fn follow_card(player: &mut Player, was_waiting: bool, was_playing: bool, input: Option<&PlayerInput>) {
    let is_waiting = player.waits_for_user();
    let opens = matches!(
        input,
        Some(PlayerInput::Select(SelectionMessage::Select(_) | SelectionMessage::Next(_)))
            | Some(PlayerInput::Split(_) | PlayerInput::Causality(_))
    );
    if is_waiting && opens && (was_playing || !was_waiting) {
        player.selection.resumes = was_playing;
        player.playback.playing = false;
        return;
    }

    // The user has taken over the clock, or wants to move a cut. Outside a playground, a move decides for itself whether the run plays on.
    let takes_over = match input {
        Some(PlayerInput::Playback(_) | PlayerInput::Causality(CausalityMessage::CutHere)) => true,
        Some(PlayerInput::Act(_) | PlayerInput::TypeText(..)) => !player.is_live(),
        _ => false,
    };
    player.selection.resumes &= !takes_over && !player.playback.playing;
    if player.playback.playing || !player.may_split() {
        player.selection.split = None;
    }

    if !is_waiting && std::mem::take(&mut player.selection.resumes) && !is_violated_at(player, player.playback.event) {
        player.deliver(PlaybackMessage::TogglePlay.into());
    }
}

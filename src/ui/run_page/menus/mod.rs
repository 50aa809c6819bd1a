//! The menus that act on the run: the popover of the selection, and the moves of a lesson or a challenge.

pub mod moves;
pub mod popover;

use yew::prelude::*;

use crate::session::{Input, MenuChoice, PlaybackMessage, SelectionMessage};

/// Click handler that sends the choice's message, closes the menu, and plays on if the choice changes the run.
pub(super) fn on_choose(dispatch: &Callback<Input>, choice: &MenuChoice) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    let choice = choice.clone();
    Callback::from(move |_: MouseEvent| {
        dispatch.emit(choice.message.clone().into());
        dispatch.emit(SelectionMessage::Select(Default::default()).into());
        if choice.plays_on {
            dispatch.emit(PlaybackMessage::TogglePlay.into());
        }
    })
}

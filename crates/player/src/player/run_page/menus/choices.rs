//! The choices that the run page's menus are made of.

use std::ops::RangeInclusive;

use crate::player::PlayerInput;
use crate::player::message::{ActMessage, SelectionMessage};
use crate::player::shown::Shown;
use crate::scene::draw::glyph::GlyphKind;
use crate::sim::Action;

/// Menu for the selected process, message or link.
#[derive(Clone, Debug, PartialEq)]
pub struct SelectionMenu {
    pub name: String,
    /// State or content in a few words.
    pub description: String,
    /// Groups of choices: requests, faults, and the lens.
    pub groups: Vec<Vec<MenuChoice>>,
}

/// One choice in a menu.
#[derive(Clone, Debug, PartialEq)]
pub struct MenuChoice {
    pub name: String,
    pub icon: GlyphKind,
    pub message: PlayerInput,
    /// Whether the run plays on after this choice.
    pub plays_on: bool,
    /// Whether the card stays open, because it has something to say about the result.
    pub keeps_card: bool,
    /// Reason why it is impossible now.
    pub refusal: Option<String>,
    /// What it would do: “Crashing it would lose 2 messages that are in flight to B.”
    pub effect: Option<String>,
    /// The default key of its shortcut, which the page replaces with the label of the user's own.
    pub shortcut: Option<String>,
    pub request_value: Option<RequestValue>,
}

/// Value of a request, which can be typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestValue {
    /// Index of the kind of request among those on offer.
    pub offer: u8,
    pub name: String,
    pub range: RangeInclusive<u32>,
    pub current: u32,
}

impl MenuChoice {
    /// Message that shows in the picture what this choice would hit.
    pub fn preview_message(&self) -> SelectionMessage {
        SelectionMessage::Preview(match &self.message {
            PlayerInput::Act(ActMessage::Action(Action::Fault(fault))) => Some(fault.clone()),
            _ => None,
        })
    }

    /// A choice that sends this message, and does not start playback.
    pub fn new(name: String, icon: GlyphKind, message: PlayerInput) -> MenuChoice {
        MenuChoice {
            name,
            icon,
            message,
            plays_on: false,
            keeps_card: false,
            refusal: None,
            effect: None,
            shortcut: None,
            request_value: None,
        }
    }

    /// Makes this run play on after the choice, unless it is a playground, which acting never pauses or resumes.
    pub(super) fn then_play_in(self, shown: &Shown) -> MenuChoice {
        MenuChoice { plays_on: !shown.is_live(), ..self }
    }
}

/// A choice that lets something happen in the run.
pub(crate) fn action_choice(shown: &Shown, name: String, icon: GlyphKind, action: Action) -> MenuChoice {
    let refused = shown.world().refusal(&action).map(|refusal| refusal.to_text(shown.names()));
    MenuChoice {
        refusal: refused,
        ..MenuChoice::new(name, icon, ActMessage::Action(action).into()).then_play_in(shown)
    }
}

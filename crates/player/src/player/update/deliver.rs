//! Hands a message to the part of the player that it's for.

use crate::player::interfere::act::update_act;
use crate::player::interfere::selection::update_selection;
use crate::player::message::{PanelMessage, PlayerInput};
use crate::player::questions::asked::update_question;
use crate::player::run_page::drawer::show_panel;
use crate::player::run_page::picture::pins::update_pins;
use crate::player::{Player, tools};

impl Player {
    /// Applies a message without any of the other steps. Those of a first visit are called here, and all others
    /// through [`tools`].
    pub fn deliver(&mut self, message: PlayerInput) {
        match message {
            PlayerInput::Playback(message) => self.update_playback(message),
            PlayerInput::Select(message) => update_selection(self, message),
            PlayerInput::Act(message) => update_act(self, message),
            PlayerInput::Branch(message) => self.update_branches(message),
            PlayerInput::Question(message) => update_question(self, message),
            PlayerInput::Panel(PanelMessage::Show(panel)) => show_panel(self, panel),
            PlayerInput::Panel(PanelMessage::Dismiss) => self.feedback.notice = None,
            PlayerInput::Panel(PanelMessage::Say(text)) => self.notify(text),
            PlayerInput::Pin(message) => update_pins(self, message),
            PlayerInput::Play(message) if let Some(playground) = tools::playground() => {
                (playground.update)(self, message)
            }
            message => tools::handle(self, message),
        }
    }
}

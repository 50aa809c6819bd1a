//! The controls of the run: which ones are enabled.

use crate::player::PlayerInput;
use crate::player::message::{ActMessage, PlaybackMessage, RunMessage, ViewMessage};
use crate::session::message::Input;
use crate::session::session::Session;

impl Session {
    /// Whether this message would have an effect now. True when in doubt.
    pub fn can(&self, message: &Input) -> bool {
        use crate::player::message::CausalityMessage;
        use crate::player::run_page::menus::inspector::StatusTone;
        match message {
            Input::Player(PlayerInput::Act(ActMessage::Quick(quick_action))) => {
                self.action_for(*quick_action).is_ok_and(|action| self.world().refusal(&action).is_none())
            }
            Input::Player(PlayerInput::Playback(PlaybackMessage::Step(by))) if *by < 0 => self.playback.event > 0,
            Input::Player(PlayerInput::Playback(PlaybackMessage::Start))
            | Input::Player(PlayerInput::Playback(PlaybackMessage::PreviousInteresting)) => self.playback.event > 0,
            Input::Player(PlayerInput::Playback(PlaybackMessage::Newest)) => {
                self.playback.event < self.recording().last()
            }
            Input::Player(PlayerInput::Causality(
                CausalityMessage::Widen | CausalityMessage::Narrow | CausalityMessage::NoCut,
            )) => self.causality.cut.is_some(),
            Input::Player(PlayerInput::View(ViewMessage::ToggleLayers)) => self.layers().len() > 1,
            Input::Player(PlayerInput::Run(RunMessage::Opening(_))) => self.run.opening.is_some(),
            Input::Player(PlayerInput::Causality(CausalityMessage::ExplainNext)) => {
                self.property_views().iter().any(|property| property.state == StatusTone::Broken)
            }
            _ => true,
        }
    }

    pub fn can_undo(&self) -> bool {
        self.undo_stack.can_undo()
    }
}

//! The one table that says how each of the player's messages is handled before and after it is applied.
//!
//! The table is exhaustive, so a new message doesn't compile until it has a row.

use super::{
    ActMessage, DiagramMessage, OpenMessage, PanelMessage, PlayMessage, PlaybackMessage, PlayerInput, QuestionMessage,
    RunMessage, SelectionMessage, SplitMessage,
};
use crate::question::GivenAnswer;
use crate::scene::input::scene_input::Selection;

/// The row of most messages, from which the others differ.
const TOOL: Handling = Handling {
    needs_tools: true,
    is_ignored_while_blank: false,
    answer: None,
    changes_run: false,
    is_act: false,
    moves_diagram: false,
    keeps_notice: false,
    keeps_tooltip: false,
};
const FIRST_VISIT: Handling = Handling { needs_tools: false, ..TOOL };
const MOVE: Handling = Handling { is_ignored_while_blank: true, ..FIRST_VISIT };
const ACT: Handling = Handling { changes_run: true, is_act: true, ..MOVE };

/// One row of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Handling {
    /// The page must have its tools before it can do this, or show what came of it.
    pub needs_tools: bool,
    /// It would move the run while the audience sees a blank screen.
    pub is_ignored_while_blank: bool,
    /// While a question is open, it stands for the answer with this index.
    pub answer: Option<u16>,
    /// It may change what happens in the run.
    pub changes_run: bool,
    /// It changes the run from outside, so a lens must hide what came of it.
    pub is_act: bool,
    /// It zooms or pans the diagram that is drawn, which may be that of a shorter run.
    pub moves_diagram: bool,
    /// The notice stays on the screen.
    pub keeps_notice: bool,
    /// The mark under the pointer stays where it is.
    pub keeps_tooltip: bool,
}

impl PlayerInput {
    pub fn handling(&self) -> Handling {
        match self {
            PlayerInput::Pin(_) => Handling { keeps_notice: true, ..FIRST_VISIT },
            PlayerInput::Play(message) => playground_row(message),
            PlayerInput::Playback(message) => playback_row(message),
            PlayerInput::Select(message) => selection_row(message),
            PlayerInput::Act(ActMessage::Choose(number)) => {
                Handling { answer: u16::from(*number).checked_sub(1), ..ACT }
            }
            PlayerInput::Act(_) | PlayerInput::Branch(_) => ACT,
            PlayerInput::Split(SplitMessage::Toggle | SplitMessage::Move(_)) => Handling { needs_tools: true, ..MOVE },
            PlayerInput::Split(SplitMessage::Apply | SplitMessage::Heal) | PlayerInput::TypeText(..) => {
                Handling { needs_tools: true, ..ACT }
            }
            PlayerInput::Script(_) => Handling { changes_run: true, is_act: true, ..TOOL },
            PlayerInput::Run(message) => run_row(message),
            PlayerInput::Diagram(message) => {
                Handling { moves_diagram: !matches!(message, DiagramMessage::Follow), ..TOOL }
            }
            PlayerInput::Question(message) => question_row(message),
            PlayerInput::Panel(message) => panel_row(message),
            PlayerInput::RestoreCut(_) => Handling { keeps_notice: true, ..TOOL },
            PlayerInput::View(_)
            | PlayerInput::Arena(_)
            | PlayerInput::Causality(_)
            | PlayerInput::Compare(_)
            | PlayerInput::Field(..)
            | PlayerInput::Lens(_)
            | PlayerInput::Exercise(_)
            | PlayerInput::EditText(..)
            | PlayerInput::ShowWhy(_)
            | PlayerInput::Tool(_)
            | PlayerInput::AskWhenTooLate => TOOL,
        }
    }
}

fn playback_row(message: &PlaybackMessage) -> Handling {
    match message {
        PlaybackMessage::Faster
        | PlaybackMessage::Slower
        | PlaybackMessage::SetSpeed(_)
        | PlaybackMessage::SkipRoutine(_) => FIRST_VISIT,
        PlaybackMessage::Tick(_) => Handling { keeps_notice: true, ..MOVE },
        PlaybackMessage::Step(..)
        | PlaybackMessage::Seek(..)
        | PlaybackMessage::Start
        | PlaybackMessage::Newest
        | PlaybackMessage::NextInteresting
        | PlaybackMessage::PreviousInteresting
        | PlaybackMessage::PlayStep(_)
        | PlaybackMessage::Explain(_)
        | PlaybackMessage::Replay
        | PlaybackMessage::TogglePlay => MOVE,
    }
}

fn playground_row(message: &PlayMessage) -> Handling {
    match message {
        PlayMessage::Open(_) | PlayMessage::OpenStory(..) | PlayMessage::Continue => TOOL,
        PlayMessage::StartAgain | PlayMessage::Try(_) | PlayMessage::LeaveExperiment | PlayMessage::Press(_) => {
            Handling { changes_run: true, ..MOVE }
        }
        PlayMessage::SeekTime(_) | PlayMessage::GoLive => MOVE,
        PlayMessage::HoldTarget(_) => Handling { keeps_notice: true, ..FIRST_VISIT },
    }
}

fn selection_row(message: &SelectionMessage) -> Handling {
    match message {
        // A menu closes right after its choice, which may have left a notice.
        SelectionMessage::Select(Selection::Nothing) => {
            Handling { keeps_tooltip: true, keeps_notice: true, ..FIRST_VISIT }
        }
        SelectionMessage::Select(_) | SelectionMessage::ToggleGroup(_) => {
            Handling { keeps_tooltip: true, ..FIRST_VISIT }
        }
        SelectionMessage::Next(..)
        | SelectionMessage::OnLink(..)
        | SelectionMessage::Term(..)
        | SelectionMessage::Preview(..)
        | SelectionMessage::RequestValue(..) => FIRST_VISIT,
    }
}

fn run_row(message: &RunMessage) -> Handling {
    match message {
        RunMessage::Configure(_) => Handling { changes_run: true, ..TOOL },
        RunMessage::Opening(OpenMessage::Go(_)) => Handling { keeps_notice: true, ..TOOL },
        RunMessage::Load { .. }
        | RunMessage::Play { .. }
        | RunMessage::Open(..)
        | RunMessage::Opening(..)
        | RunMessage::CurrentRules => TOOL,
    }
}

fn question_row(message: &QuestionMessage) -> Handling {
    match message {
        QuestionMessage::Loaded(..) => Handling { keeps_notice: true, ..FIRST_VISIT },
        QuestionMessage::Open(_)
        | QuestionMessage::Next
        | QuestionMessage::ShowTools(_)
        | QuestionMessage::ToggleTools => Handling { needs_tools: true, ..MOVE },
        QuestionMessage::Answer(GivenAnswer::Choice(index)) => Handling { answer: Some(*index), ..MOVE },
        QuestionMessage::Ask
        | QuestionMessage::Answer(..)
        | QuestionMessage::Vote(..)
        | QuestionMessage::MoveCut(..)
        | QuestionMessage::Arrive
        | QuestionMessage::Again
        | QuestionMessage::Turn
        | QuestionMessage::ShowSummary
        | QuestionMessage::Leave
        | QuestionMessage::RetryLoading
        | QuestionMessage::SkipLoading
        | QuestionMessage::HideFuture => MOVE,
    }
}

fn panel_row(message: &PanelMessage) -> Handling {
    match message {
        PanelMessage::Show(_) => TOOL,
        PanelMessage::Dismiss => Handling { keeps_tooltip: true, ..FIRST_VISIT },
        PanelMessage::Say(_) => Handling { keeps_tooltip: true, keeps_notice: true, ..FIRST_VISIT },
    }
}

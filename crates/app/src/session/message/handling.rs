//! The one table that says how each message is handled before and after it reaches its feature.
//!
//! The table is exhaustive, so a new message doesn't compile until it has a row.

use crate::charts::viewer::ChartMessage;
use crate::question::GivenAnswer;
use crate::scene::input::scene_input::Selection;
use crate::session::message::{
    ActMessage, AssignmentMessage, ChartsMessage, CheckMessage, DiagramMessage, DrawMessage, ExploreMessage, Input,
    LessonMessage, OpenMessage, PanelMessage, PlayMessage, PlaybackMessage, PresentMessage, ProblemMessage,
    QuestionMessage, RunMessage, SelectionMessage, SideBySideMessage, SpeakerMessage, SweepMessage, ViewMessage,
    WorkMessage, WriteMessage,
};
use crate::side_by_side::viewer::ViewerMessage;

/// The row of most messages, from which the others differ.
const TOOL: Handling = Handling {
    needs_tools: true,
    is_ignored_when_embedded: false,
    is_ignored_while_blank: false,
    answer: None,
    changes_run: false,
    is_act: false,
    moves_diagram: false,
    changes_address: true,
    edits_program: false,
    keeps_notice: false,
    keeps_tooltip: false,
    keeps_page: false,
};
const FULL_PAGE: Handling = Handling { is_ignored_when_embedded: true, ..TOOL };
const SEARCH: Handling = Handling { keeps_tooltip: true, ..TOOL };
const FIRST_VISIT: Handling = Handling { needs_tools: false, ..TOOL };
const MOVE: Handling = Handling { is_ignored_while_blank: true, ..FIRST_VISIT };
const ACT: Handling = Handling { changes_run: true, is_act: true, ..MOVE };

/// One row of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Handling {
    /// The page must have its tools before it can do this, or show what came of it.
    pub needs_tools: bool,
    /// An embedded page drops it, because a panel would cover all of a small frame.
    pub is_ignored_when_embedded: bool,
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
    /// It may change the address of the page. Progress of searches, and files that have loaded, do not.
    pub changes_address: bool,
    /// It changes the program, drawing, or sheet that the address names, so the address is written at once.
    pub edits_program: bool,
    /// The notice stays on the screen.
    pub keeps_notice: bool,
    /// The mark under the pointer stays where it is.
    pub keeps_tooltip: bool,
    /// It only changes the charts or the comparison in place, so their address can wait.
    pub keeps_page: bool,
}

impl Input {
    pub fn handling(&self) -> Handling {
        match self {
            Input::Work(WorkMessage::Refresh | WorkMessage::SaveUnsubmitted(_))
            | Input::Speaker(SpeakerMessage::Restore(_) | SpeakerMessage::NotesClosed { .. }) => {
                Handling { keeps_notice: true, ..FULL_PAGE }
            }
            Input::Speaker(SpeakerMessage::Prefetched { .. }) => {
                Handling { keeps_notice: true, changes_address: false, ..FULL_PAGE }
            }
            Input::Work(_) | Input::Speaker(_) | Input::Scenario(_) | Input::PlayOnTo(_) => FULL_PAGE,
            Input::Editor(_) => Handling { changes_address: false, ..FULL_PAGE },
            Input::ShowPage(_)
            | Input::Charts(ChartsMessage::Show(_))
            | Input::SideBySide(SideBySideMessage::CompareWith) => FULL_PAGE,
            Input::Charts(ChartsMessage::Chart(ChartMessage::Tick(_)))
            | Input::SideBySide(SideBySideMessage::Viewer(ViewerMessage::Tick)) => {
                Handling { keeps_notice: true, keeps_page: true, ..TOOL }
            }
            Input::Charts(ChartsMessage::Chart(message)) => {
                let changes_view =
                    matches!(message, ChartMessage::Show(_) | ChartMessage::Compare(_) | ChartMessage::OpenPoint);
                Handling { keeps_page: !changes_view, ..TOOL }
            }
            Input::SideBySide(SideBySideMessage::Viewer(_)) => Handling { keeps_page: true, ..TOOL },
            Input::Charts(_) | Input::SideBySide(_) => TOOL,
            Input::Assignment(AssignmentMessage::News(_)) => {
                Handling { keeps_notice: true, changes_address: false, ..SEARCH }
            }
            Input::Assignment(AssignmentMessage::SetSpecification(_)) => Handling { edits_program: true, ..TOOL },
            Input::Draw(DrawMessage::Choose(..) | DrawMessage::Move { .. }) => TOOL,
            Input::Draw(_) | Input::Sheet(_) => Handling { edits_program: true, ..TOOL },
            Input::Pin(_) => Handling { keeps_notice: true, ..FIRST_VISIT },
            Input::Play(message) => playground_row(message),
            Input::Playback(message) => playback_row(message),
            Input::Select(message) => selection_row(message),
            Input::Act(ActMessage::Choose(number)) => Handling { answer: u16::from(*number).checked_sub(1), ..ACT },
            Input::Act(_) | Input::Branch(_) => ACT,
            Input::TypeText(..) => Handling { needs_tools: true, ..ACT },
            Input::Script(_) => Handling { changes_run: true, is_act: true, ..TOOL },
            Input::Run(message) => run_row(message),
            Input::Diagram(message) => Handling { moves_diagram: !matches!(message, DiagramMessage::Follow), ..TOOL },
            Input::View(message) => view_row(message),
            Input::Arena(_) | Input::Causality(_) | Input::Compare(_) => TOOL,
            Input::Question(message) => question_row(message),
            Input::Present(message) => presentation_row(message),
            Input::Panel(message) => panel_row(message),
            Input::Lesson(LessonMessage::Loaded(..))
            | Input::FileArrived
            | Input::RestoreCut(_)
            | Input::Problem(ProblemMessage::Playback(PlaybackMessage::Tick(_))) => {
                Handling { keeps_notice: true, ..TOOL }
            }
            Input::Explore(ExploreMessage::Learn(_)) | Input::GuidesArrived(_) => {
                Handling { keeps_notice: true, changes_address: false, ..TOOL }
            }
            Input::Check(CheckMessage::News(..)) | Input::Sweep(SweepMessage::Came { .. }) => {
                Handling { changes_address: false, ..SEARCH }
            }
            Input::Check(_) | Input::KeepSearching | Input::Sweep(_) => SEARCH,
            Input::History(_) => FULL_PAGE,
            Input::Write(WriteMessage::SetText(_) | WriteMessage::ApplyCorrection | WriteMessage::Undo) => {
                Handling { edits_program: true, ..TOOL }
            }
            Input::Split(..)
            | Input::Field(..)
            | Input::Lens(..)
            | Input::Lesson(..)
            | Input::Lecture(..)
            | Input::Challenge(..)
            | Input::Lab(..)
            | Input::Exercise(..)
            | Input::Keymap(..)
            | Input::Explore(..)
            | Input::Events(..)
            | Input::Read(..)
            | Input::Write(..)
            | Input::Assignment(_)
            | Input::Problem(_)
            | Input::Refuse(_)
            | Input::ShowLessonIdea
            | Input::FirstProgram(_)
            | Input::Show { .. }
            | Input::EditText(..)
            | Input::ShowWhy(_)
            | Input::Tool(_)
            | Input::Go(_) => TOOL,
        }
    }
}

fn playback_row(message: &PlaybackMessage) -> Handling {
    match message {
        PlaybackMessage::Faster | PlaybackMessage::Slower | PlaybackMessage::SetSpeed(_) => FIRST_VISIT,
        PlaybackMessage::Tick(_) => Handling { keeps_notice: true, ..MOVE },
        PlaybackMessage::Step(..)
        | PlaybackMessage::Seek(..)
        | PlaybackMessage::Start
        | PlaybackMessage::Newest
        | PlaybackMessage::NextInteresting
        | PlaybackMessage::PreviousInteresting
        | PlaybackMessage::TogglePlay => MOVE,
    }
}

fn playground_row(message: &PlayMessage) -> Handling {
    match message {
        PlayMessage::Open(_) | PlayMessage::Continue => TOOL,
        PlayMessage::StartAgain | PlayMessage::Try(_) | PlayMessage::LeaveExperiment | PlayMessage::Press(_) => {
            Handling { changes_run: true, ..MOVE }
        }
        PlayMessage::SeekTime(_) | PlayMessage::GoLive | PlayMessage::NextNews | PlayMessage::PreviousNews => MOVE,
        PlayMessage::SetSpeed(_) | PlayMessage::HoldTarget(_) => {
            Handling { keeps_notice: true, changes_address: false, ..FIRST_VISIT }
        }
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
        RunMessage::Load { .. } | RunMessage::Open(..) | RunMessage::Opening(..) | RunMessage::CurrentRules => TOOL,
    }
}

fn view_row(message: &ViewMessage) -> Handling {
    match message {
        ViewMessage::ToggleTracks | ViewMessage::ToggleOptions => FULL_PAGE,
        ViewMessage::SetTheme(_)
        | ViewMessage::NextTheme
        | ViewMessage::ToggleCode
        | ViewMessage::ToggleCharts
        | ViewMessage::ToggleLayers
        | ViewMessage::SetAxis(..)
        | ViewMessage::NextAxis
        | ViewMessage::SetTimestamps(..)
        | ViewMessage::NextTimestamps
        | ViewMessage::Lane(..)
        | ViewMessage::Turn
        | ViewMessage::ToggleSource => TOOL,
    }
}

fn question_row(message: &QuestionMessage) -> Handling {
    match message {
        QuestionMessage::Loaded(..) => Handling { keeps_notice: true, changes_address: false, ..FIRST_VISIT },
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

fn presentation_row(message: &PresentMessage) -> Handling {
    match message {
        PresentMessage::Toggle => FULL_PAGE,
        PresentMessage::On | PresentMessage::Back | PresentMessage::Code => {
            Handling { is_ignored_while_blank: true, ..TOOL }
        }
        PresentMessage::Curtain
        | PresentMessage::Spotlight
        | PresentMessage::ToggleNotes
        | PresentMessage::ToggleVotes => TOOL,
    }
}

fn panel_row(message: &PanelMessage) -> Handling {
    match message {
        PanelMessage::Show(_) => FULL_PAGE,
        PanelMessage::Close => FIRST_VISIT,
        PanelMessage::Dismiss => Handling { keeps_tooltip: true, ..FIRST_VISIT },
        PanelMessage::Say(_) => Handling { keeps_tooltip: true, keeps_notice: true, ..FIRST_VISIT },
    }
}

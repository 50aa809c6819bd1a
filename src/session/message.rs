//! Messages to the session: everything that a person can do, one group for each part of the session.

use crate::session::analysis::causality::CausalityMessage;
use crate::session::analysis::check::CheckMessage;
use crate::session::analysis::compare::CompareMessage;
use crate::session::analysis::history::HistoryMessage;
use crate::session::analysis::sweep::SweepMessage;
use crate::session::challenge::opening::ChallengeMessage;
use crate::session::commands::keymap::KeymapMessage;
use crate::session::drawing::draw::DrawMessage;
use crate::session::drawing::reading::ReadMessage;
use crate::session::explore::page::ExploreMessage;
use crate::session::field::FieldId;
use crate::session::interfere::act::ActMessage;
use crate::session::interfere::selection::SelectionMessage;
use crate::session::interfere::split::SplitMessage;
use crate::session::lab::LabMessage;
use crate::session::lecture::desk::LectureMessage;
use crate::session::lesson::learning::LessonMessage;
use crate::session::questions::asked::QuestionMessage;
use crate::session::questions::exercise::ExerciseMessage;
use crate::session::run::branches::BranchMessage;
use crate::session::run::playback::PlaybackMessage;
use crate::session::run::run::RunMessage;
use crate::session::run::script::ScriptMessage;
use crate::session::view::arena::ArenaMessage;
use crate::session::view::event_filter::EventFilterMessage;
use crate::session::view::lens::LensMessage;
use crate::session::view::options::ViewMessage;
use crate::session::view::panel::PanelMessage;
use crate::session::view::presentation::PresentMessage;
use crate::session::view::zoom::DiagramMessage;
use crate::session::write::act::WriteMessage;

/// Any input to the session.
#[derive(Clone, Debug, PartialEq)]
pub enum SessionMessage {
    /// Moves the playhead.
    Playback(PlaybackMessage),
    /// Chooses things in the pictures.
    Select(SelectionMessage),
    /// Chooses who is split off from whom.
    Split(SplitMessage),
    /// Makes something happen in the run.
    Act(ActMessage),
    /// Sets a field to what was typed or chosen.
    Field(FieldId, String),
    /// Opens runs, and changes their plan.
    Run(RunMessage),
    /// Branches of the run: names, stars, removing, undo.
    Branch(BranchMessage),
    /// Changes the fault script of the shown branch.
    Script(ScriptMessage),
    /// Zoom and scroll position of the diagram.
    Diagram(DiagramMessage),
    /// Contents and style of the pictures.
    View(ViewMessage),
    /// Positions of processes in the arena.
    Arena(ArenaMessage),
    /// Asks about causality.
    Causality(CausalityMessage),
    /// Comparison of two branches, and the future that a fork has abandoned.
    Compare(CompareMessage),
    /// Shows only what one process can know, or everything.
    Lens(LensMessage),
    /// Questions inside the run, and what they hide.
    Question(QuestionMessage),
    /// Guided lessons.
    Lesson(LessonMessage),
    /// Lectures: what an audience is shown, and in which order.
    Lecture(LectureMessage),
    /// Goals to reach by acting in a run.
    Challenge(ChallengeMessage),
    /// Laboratories.
    Lab(LabMessage),
    /// Material for others: questions, and notes on steps.
    Exercise(ExerciseMessage),
    /// Presentation mode.
    Present(PresentMessage),
    /// Gives a command another key.
    Keymap(KeymapMessage),
    /// Panels and notices.
    Panel(PanelMessage),
    /// Finds a run.
    Explore(ExploreMessage),
    /// The search for a run that violates a property.
    Check(CheckMessage),
    /// Many seeds of this run.
    Sweep(SweepMessage),
    /// Search and filters in the list of events.
    Events(EventFilterMessage),
    /// Client histories, and whether an order explains their answers.
    History(HistoryMessage),
    /// A run that the person draws.
    Draw(DrawMessage),
    /// Files with a run that a program has recorded.
    Read(ReadMessage),
    /// An algorithm that the person writes.
    Write(WriteMessage),
}

impl SessionMessage {
    /// Whether the message may change what happens in the shown run, so that questions and tasks must be judged again.
    pub(in crate::session) fn changes_run(&self) -> bool {
        matches!(
            self,
            SessionMessage::Act(_)
                | SessionMessage::Script(_)
                | SessionMessage::Branch(_)
                | SessionMessage::Run(RunMessage::Configure(_))
        )
    }

    /// Whether the message only changes which part of the run the diagram shows.
    pub(in crate::session) fn moves_diagram(&self) -> bool {
        matches!(self, SessionMessage::Diagram(message) if !matches!(message, DiagramMessage::Follow))
    }
}

/// Implements `From` for each group of messages, so that callers need not wrap them.
macro_rules! groups {
    ($($group:ident($message:ident),)*) => {
        $(impl From<$message> for SessionMessage {
            fn from(message: $message) -> SessionMessage {
                SessionMessage::$group(message)
            }
        })*
    };
}

groups! {
    Playback(PlaybackMessage),
    Select(SelectionMessage),
    Act(ActMessage),
    Run(RunMessage),
    Branch(BranchMessage),
    Script(ScriptMessage),
    Diagram(DiagramMessage),
    View(ViewMessage),
    Arena(ArenaMessage),
    Causality(CausalityMessage),
    Compare(CompareMessage),
    Lens(LensMessage),
    Question(QuestionMessage),
    Lesson(LessonMessage),
    Lecture(LectureMessage),
    Challenge(ChallengeMessage),
    Lab(LabMessage),
    Exercise(ExerciseMessage),
    Present(PresentMessage),
    Keymap(KeymapMessage),
    Panel(PanelMessage),
    Explore(ExploreMessage),
    Check(CheckMessage),
    Sweep(SweepMessage),
    History(HistoryMessage),
    Events(EventFilterMessage),
    Draw(DrawMessage),
    Read(ReadMessage),
    Write(WriteMessage),
}

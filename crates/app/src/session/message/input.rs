//! Everything that a session can be asked to do.

use super::*;
use crate::explore::GuideFiles;

/// A message to the session.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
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
    /// Comparison of two branches.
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
    Work(WorkMessage),
    Assignment(AssignmentMessage),
    Speaker(SpeakerMessage),
    Pin(PinMessage),
    Problem(ProblemMessage),
    Sheet(SheetMessage),
    /// Shows why something that the user tried has failed.
    Refuse(String),
    Play(PlayMessage),
    /// The text in the field of this kind of request has changed.
    EditText(u8, String),
    /// Makes this request once for each character of the text, as one move.
    TypeText(crate::sim::Action, String),
    /// Shows the steps that violated the property with this index, in the Timeline and under Check.
    ShowWhy(u8),
    /// Searches again with the greatest limit of states.
    KeepSearching,
    Scenario(ScenarioMessage),
    SideBySide(SideBySideMessage),
    /// Opens the drawer with this tool.
    Tool(Tool),
    /// Opens a tool with this in it, on the run that is on screen or else on an example.
    Show {
        sight: Sight,
        is_run_on_screen: bool,
    },
    /// Restores the cut of an address, which has this many events of each process inside it.
    RestoreCut(Vec<u32>),
    /// Sets the step up to which the run plays after the question that is being written. Empty text means automatic.
    PlayOnTo(String),
    /// A file has been fetched or has failed to load, so whatever was waiting for it can go on.
    FileArrived,
    /// The files that describe the guides and the comparisons have been fetched.
    GuidesArrived(Box<GuideFiles>),
    Charts(ChartsMessage),
    Editor(EditorCommand),
    /// Shows the idea that the open lesson started with.
    ShowLessonIdea,
    /// Opens the editor with this step of the first program, counted from 0.
    FirstProgram(usize),
    /// Shows a page in place of the run, which stays as it is but pauses.
    Go(route::Route),
    /// Like `Go`, but the page is about the algorithm of the run, and an embedded page ignores it.
    ShowPage(route::Page),
}

/// Lets the message of a feature stand wherever an [`Input`] is wanted.
macro_rules! input_from {
    ($($feature:ident($message:ident),)*) => {
        $(impl From<$message> for Input {
            fn from(message: $message) -> Input {
                Input::$feature(message)
            }
        })*
    };
}

input_from! {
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
    Events(EventFilterMessage),
    History(HistoryMessage),
    Draw(DrawMessage),
    Read(ReadMessage),
    Write(WriteMessage),
    Charts(ChartsMessage),
    SideBySide(SideBySideMessage),
}

//! Messages that move through the run, set it up, and switch between its forks.

/// Messages that move the playhead.
#[derive(Clone, Debug, PartialEq)]
pub enum PlaybackMessage {
    /// Steps forward by this number of events, or back when negative.
    Step(i32),
    /// To this event.
    Seek(u32),
    Start,
    Newest,
    /// To the next (or previous) key step. Without narration, that is a decision, role change, fault, or violation.
    NextInteresting,
    PreviousInteresting,
    /// Plays from the previous key step to the one at this event.
    PlayStep(u32),
    /// Plays the run again from its start, with the user's moves.
    Replay,
    TogglePlay,
    /// The clock has reached this number of further events. It plays them, up to the first one that holds it.
    Tick(u32),
    Faster,
    Slower,
    /// By index in [`crate::player::run_page::playground::pace::SPEEDS`].
    SetSpeed(usize),
    /// Sets whether a single step passes over routine events.
    SkipRoutine(bool),
    /// Pauses at this event and opens *Why?*, or else closes it.
    Explain(Option<u32>),
}

/// Messages that open runs and change their plan.
#[derive(Clone, Debug, PartialEq)]
pub enum RunMessage {
    /// Opens an algorithm: one of its shipped scenarios, or a free run when there is none with this id.
    Load { algorithm: String, scenario: Option<String> },
    /// Opens a scenario at its start, and plays it as a story.
    Play { algorithm: String, scenario: String },
    /// Opens a link's fragment, a whole link or the text of a file.
    Open(String),
    /// Messages to a document that is opened in slices, because it takes long.
    Opening(OpenMessage),
    /// Starts the run again with one thing changed.
    Configure(SetupMessage),
    /// Restarts, under the current rules, a run that was made before its algorithm was corrected.
    CurrentRules,
}

/// Change of the run's plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SetupMessage {
    Processes(u16),
    Seed(u64),
    /// A preset's id.
    Network(String),
    Parameter(String, i64),
    /// A rule of the algorithm, switched off (`true`) or on again.
    Variant(String, bool),
    /// Removes the overrides of single links.
    Alike,
    /// Removes all clock offsets and drifts.
    PerfectClocks,
    /// Lets messages overtake each other on every link.
    AllowOvertaking,
}

/// Messages to a document that takes long to open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpenMessage {
    /// Begins to open a link's fragment, a whole link or the text of a file. A short run opens at once.
    Begin(String),
    /// Replays one more slice. The number is the time spent so far, ms.
    Go(u32),
    Stop,
}

/// Messages about branches, and undo.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchMessage {
    /// Shows another branch.
    Switch(usize),
    Rename(usize, String),
    /// Toggles the star of a branch.
    Star(usize),
    Remove(usize),
    /// Undoes the last act. If the act made a fork, the fork is kept.
    Undo,
    Redo,
    /// Undoes every move, and shows the run as it was before the first one.
    BackToStory,
}

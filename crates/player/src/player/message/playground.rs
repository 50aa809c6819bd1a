//! Messages of the playground. Its moves and its playback use the same messages as any other run.

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlayMessage {
    /// Opens the playground of the algorithm with this id, or else of the algorithm or program that is shown.
    Open(Option<String>),
    /// Opens that playground with the experiment that has this index. If it has none, its free run plays.
    OpenStory(Option<String>, usize),
    /// Turns the shown run into a playground, which goes on from the current step without the rest of the script.
    Continue,
    /// Starts the playground again with the same settings, and without the user's moves.
    StartAgain,
    /// Plays the experiment with this index, or else the next one.
    Try(Option<usize>),
    /// Returns from an experiment to the run that the playground opened with.
    LeaveExperiment,
    /// Pauses at this simulated time, in microseconds.
    SeekTime(u64),
    /// Returns to the live edge, and runs on from there.
    GoLive,
    /// The pointer has entered the buttons, or left them.
    HoldTarget(bool),
    Press(PlayButton),
}

/// An action that takes one click. Its effect depends on the state of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlayButton {
    PartitionOrHeal,
    CrashOrRestart,
    /// Crashes the target, or the next process that is up.
    Crash,
    MainRequest,
    AutomaticRequests,
}

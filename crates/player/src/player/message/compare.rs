//! Messages to the comparison of forks.

use crate::model::ProcessId;
use crate::trace::Alignment;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CompareMessage {
    /// Begins or ends a comparison with another fork.
    Toggle,
    With(usize),
    /// Compares the shown run with the same run without the user's moves.
    WithStory,
    /// Shows the first branch and compares it with the second.
    Pair(usize, usize),
    /// Toggles between drawing both runs on the same lanes and one above the other.
    Overlay,
    Swap,
    Align(Alignment),
    Twin(Option<ProcessId>),
    Explain,
    /// Seeks to this event of the compared fork.
    Other(u32),
    /// Overlays the run as it went before the last change, or ends that comparison.
    Ghost,
}

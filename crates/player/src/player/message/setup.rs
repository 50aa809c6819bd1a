//! Messages that edit the fault script, and the names of the fields in forms.

use crate::model::{ProcessId, Time};
use crate::sim::ScriptEntry;

/// Change of the fault script. `cue` is the index of an entry in it.
#[derive(Clone, Debug, PartialEq)]
pub enum ScriptMessage {
    /// The entry is due right before this event's time.
    Move {
        cue: u32,
        event: u32,
    },
    /// The entry is due at this time.
    At {
        cue: u32,
        at: Time,
    },
    Remove {
        cue: u32,
    },
    Add(ScriptEntry),
    /// Adds the entry that the form describes.
    Compose(NewEntryForm),
    /// Makes the manual acts of this branch a part of the script.
    Keep,
}

/// An entry put together from `script_acts` and `script_moments`, by index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NewEntryForm {
    pub act: usize,
    /// Event that the entry waits for. `None`: a time.
    pub moment: Option<usize>,
    /// Process at which the awaited event must happen. `None`: any.
    pub process: Option<ProcessId>,
    /// Occurrence that counts, from 1.
    pub count: u32,
    /// Time after the playhead, or after the event that the entry waits for, ms.
    pub ms: u64,
}

/// Setting that a field changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldId {
    /// A setting of links: of a single one, or of all with `None`.
    Links(Option<(ProcessId, ProcessId)>, LinkField),
    /// The ends of the single link that is looked at.
    LinkFrom,
    LinkTo,
    /// Link abstraction that the algorithm runs over, and the interval of its retransmissions.
    Stack,
    Resend,
    Timing,
    /// Global stabilisation time.
    Gst,
    Bound,
    Stretch,
    Offset(ProcessId),
    Drift(ProcessId),
    SyncEvery,
    /// The process that is interfered with.
    Process,
    /// Number of omitted messages, of 1000.
    Share,
    /// Byzantine processes that collude: a click adds a process or removes it.
    Liar,
    Strategy,
    /// Receivers of the Byzantine messages: a click adds a process or removes it.
    To,
    Receiver(ProcessId),
    Kind,
    /// Size of a clock step.
    Jump,
    Rate,
    /// Kind of effect that a crash point counts.
    Point,
    Count,
    /// The other end of the link.
    Peer,
    InTransit,
    /// A setting of an exported picture.
    Figure(ExportField),
}

/// Setting of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkField {
    Preset,
    /// Distribution of delays.
    Law,
    Least,
    Spread,
    Shape,
    Loss,
    Duplicate,
    Corrupt,
    Bandwidth,
    Order,
    Senders,
    Flap,
    Period,
    Down,
    Phase,
    InTransit,
}

/// Field of `ExportOptions`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportField {
    Views,
    Ink,
    Format,
    Width,
    Height,
    Sharpness,
    Words,
    Legend,
    /// Background: filled or transparent.
    Ground,
    From,
    To,
    Pace,
}

//! Messages that select something in the run and change what happens to it.

use crate::faults::Fault;
use crate::model::ProcessId;
use crate::scene::input::scene_input::Selection;
use crate::sim::Action;

/// Messages that select things in the pictures.
#[derive(Clone, Debug, PartialEq)]
pub enum SelectionMessage {
    Select(Selection),
    /// Selects the next (or previous) process or message in flight.
    Next(i32),
    /// Selects the next message in flight from one process to another.
    OnLink(ProcessId, ProcessId),
    /// Shows or hides the explanation of the variable with this name.
    Term(&'static str),
    /// Puts a process into the group that colludes, or takes it out.
    ToggleGroup(ProcessId),
    /// Shows what this fault would hit. `None` ends the preview.
    Preview(Option<Fault>),
    /// Sets the argument of a request at the selected process: index of the request's kind, and the value.
    RequestValue(u8, u32),
}

/// Act in the run. It happens at the playhead, and the run forks if something else happened there.
#[derive(Clone, Debug, PartialEq)]
pub enum ActMessage {
    /// Applies a quick action to the selected message, process or link.
    Quick(QuickAction),
    /// Applies an action of the fault form to the selection.
    Form(FormAction),
    Action(Action),
    /// Goes back to this event, and applies the action there.
    Earlier(u32, Action),
    /// The n-th possible row of the next-up list, from 1.
    Choose(u8),
    /// Performs the selected action, or else the first one of the next-up list.
    Primary,
}

/// An action with the same key, icon and meaning for a message, a process and a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuickAction {
    /// Drop, crash, cut.
    Kill,
    /// Release, recover, heal.
    Revive,
    /// Hold back, pause or resume.
    Hold,
    /// Delay, run at half speed or at full speed again.
    Slow,
    /// Duplicate.
    Double,
    /// Deliver the message, or fire the process's timer that is due first.
    Now,
    /// The first request that the process takes.
    Request,
    /// Cut the process off from all others, or move it to the other side of a partition.
    Isolate,
    HealAll,
    /// Recover the process with nothing of what it had stored.
    NewDisk,
}

/// Fault that the form can inject at the selection, with the numbers of the `FaultForm`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FormAction {
    OmitSending,
    OmitReceiving,
    OmitBoth,
    CureOmission,
    Lie,
    BeHonest,
    ClockForward,
    ClockBack,
    ClockRate,
    CrashPoint,
    CutOneWay,
    CutBothWays,
    HealLink,
}

/// Every action of the fault form, with the name under which the search finds it.
pub const FORM_ACTIONS: [(FormAction, &str); 13] = [
    (FormAction::OmitSending, "Send omission: the process loses messages that it sends"),
    (FormAction::OmitReceiving, "Receive omission: the process loses messages that reach it"),
    (FormAction::OmitBoth, "Send and receive omission: the process loses messages both ways"),
    (FormAction::CureOmission, "Stop the process from omitting messages"),
    (FormAction::Lie, "Make the process Byzantine"),
    (FormAction::BeHonest, "Make the Byzantine process follow the algorithm again"),
    (FormAction::ClockForward, "Set the process's clock forward"),
    (FormAction::ClockBack, "Set the process's clock back"),
    (FormAction::ClockRate, "Set the rate of the process's clock"),
    (FormAction::CrashPoint, "Crash the process at an exact point"),
    (FormAction::CutOneWay, "Cut the link one way"),
    (FormAction::CutBothWays, "Cut the link both ways"),
    (FormAction::HealLink, "Heal the link both ways"),
];

/// Messages that choose the sides of a network split.
#[derive(Clone, Debug, PartialEq)]
pub enum SplitMessage {
    /// Shows the two boxes, or closes them without a change.
    Toggle,
    /// Moves a process to the other box.
    Move(ProcessId),
    /// Splits the network as it was chosen.
    Apply,
    /// Heals every link instead.
    Heal,
}

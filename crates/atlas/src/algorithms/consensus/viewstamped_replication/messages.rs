//! Messages, timers and indications of Viewstamped Replication.

use super::CrashVector;
use crate::algorithms::replication::client::{Answer, Command, CommandLog, Request, impl_service_indication};
use crate::sim::prelude::*;

/// State that one replica hands to another.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ReplicaState {
    /// The latest view in which the sender was normal: the log is a prefix of the log of that view's primary.
    pub(super) last_normal: u32,
    pub(super) log: CommandLog,
    pub(super) commit: u32,
}

impl ReplicaState {
    fn fields(&self) -> [(&'static str, Value); 3] {
        [("normal in", self.last_normal.to_value()), ("log", self.log.to_value()), ("commit", self.commit.to_value())]
    }
}

/// Messages of the paper. `op` is an index of the log, from 1, and `commit` the last index known to be committed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("REQUEST", "REQ", Ask)]
    Request(#[field(each = Command::parts)] Command),
    #[message("PREPARE", "PREP", Payload)]
    Prepare {
        view: u32,
        #[field(each = Command::parts)]
        command: Command,
        op: u32,
        commit: u32,
    },
    #[message("PREPAREOK", "OK", Answer)]
    PrepareOk { view: u32, op: u32 },
    #[message("REPLY", "REP", Answer)]
    Reply {
        view: u32,
        #[field(each = Answer::parts)]
        answer: Answer,
    },
    #[message("COMMIT", "COM", Control)]
    Commit { view: u32, commit: u32 },
    #[message("STARTVIEWCHANGE", "SVC", Ask)]
    StartViewChange { view: u32, crashes: CrashVector },
    #[message("DOVIEWCHANGE", "DVC", Payload)]
    DoViewChange {
        view: u32,
        #[field(each = ReplicaState::fields)]
        state: ReplicaState,
    },
    #[message("STARTVIEW", "SV", Special)]
    StartView(#[field(each = ReplicaState::fields)] ReplicaState),
    #[message("GETSTATE", "GET", Ask)]
    GetState { view: u32, after: u32 },
    /// The sender's state, without the first `after` entries of its log.
    #[message("NEWSTATE", "NEW", Payload)]
    NewState {
        after: u32,
        #[field(each = ReplicaState::fields)]
        state: ReplicaState,
    },
    #[message("RECOVERY", "REC", Ask)]
    Recovery { nonce: u32, crashes: CrashVector },
    /// The sender's view; from its primary also the log and the commit number.
    #[message("RECOVERYRESPONSE", "RESP", Answer)]
    RecoveryResponse {
        #[field(each = ReplicaState::fields)]
        state: ReplicaState,
        nonce: u32,
        crashes: CrashVector,
    },
}

impl Message {
    /// The view of the sender; none where it need not know one.
    pub(super) fn view(&self) -> Option<u32> {
        match self {
            Self::Prepare { view, .. }
            | Self::PrepareOk { view, .. }
            | Self::Reply { view, .. }
            | Self::Commit { view, .. }
            | Self::StartViewChange { view, .. }
            | Self::DoViewChange { view, .. }
            | Self::GetState { view, .. } => Some(*view),
            Self::StartView(state) | Self::NewState { state, .. } | Self::RecoveryResponse { state, .. } => {
                Some(state.last_normal)
            }
            Self::Request(_) | Self::Recovery { .. } => None,
        }
    }
}

/// Timers, of which a process has one at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("view change")]
    PrimarySilent,
    #[timer("heartbeat")]
    HeartbeatDue,
    #[timer("retry")]
    RetryDue,
}

/// What clients and replicas report.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Indication {
    Begins(Request),
    Returns(Answer),
    Written(Answer),
    Executes { view: u32, op: u32, command: Command },
    Primary(u32),
    Recovered(u32),
}

impl_service_indication!(Indication {
    Self::Executes { command, .. } =>
        ("execute", Learn, format!("executes {}", command.short()), write = command.what.written()),
    Self::Primary(view) => ("primary", Elected, format!("is the primary of view {view}"), view = view),
    Self::Recovered(view) => ("recovered", Note, format!("has recovered in view {view}"), view = view),
});

//! What the processes of PBFT say to one another, wait for, and tell.

use super::{Answer, Command, Numbered, Request};
use crate::algorithms::replication::client::impl_service_indication;
use crate::sim::prelude::*;

/// The names are those of the paper. A request stands for its digest.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("REQUEST", "REQ", Ask)]
    Request(#[field(each = Command::parts)] Command),
    #[message("PRE-PREPARE", "PPRE", Payload)]
    PrePrepare {
        view: u32,
        number: u32,
        #[field(with = named)]
        request: Numbered,
    },
    #[message("PREPARE", "PREP", Control)]
    Prepare {
        view: u32,
        number: u32,
        #[field(with = named)]
        request: Numbered,
    },
    #[message("COMMIT", "COMM", Control)]
    Commit {
        view: u32,
        number: u32,
        #[field(with = named)]
        request: Numbered,
    },
    #[message("REPLY", "REP", Answer)]
    Reply {
        view: u32,
        #[field(each = Answer::parts)]
        answer: Answer,
    },
    #[message("CHECKPOINT", "CHKP", Control)]
    Checkpoint {
        number: u32,
        #[field(skip)]
        state: u64,
    },
    #[message("VIEW-CHANGE", "VCHG", Special)]
    ViewChange(#[field(each = ViewChange::parts)] ViewChange),
    #[message("NEW-VIEW", "NEWV", Special)]
    NewView {
        view: u32,
        /// The VIEW-CHANGEs on which it rests, each signed by its sender.
        #[field(with = senders)]
        changes: Map<ProcessId, ViewChange>,
        #[field(with = numbered)]
        requests: Map<u32, Numbered>,
    },
    /// What have you executed, from this number on?
    #[message("MISSING", "MISS", Ask)]
    Missing { number: u32 },
    #[message("EXECUTED", "EXEC", Answer)]
    Executed {
        number: u32,
        #[field(with = named)]
        request: Numbered,
    },
}

/// A replica wants to go on to this view, and says what it has got.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange {
    pub view: u32,
    /// Its last stable checkpoint.
    pub stable: u32,
    /// By number: the latest view in which it had a request prepared, and which one.
    pub prepared: Map<u32, (u32, Numbered)>,
}

impl Message {
    /// This message as a lying process sends it. Nobody can sign for somebody else, so requests and the VIEW-CHANGEs of others stay
    /// as they are.
    pub(super) fn forged(&self, forgery: u8) -> Option<Message> {
        let mut message = self.clone();
        match (forgery, &mut message) {
            (
                0,
                Message::PrePrepare { number, .. } | Message::Prepare { number, .. } | Message::Commit { number, .. },
            ) => {
                // 1 and 2 change places, 3 and 4, and so on.
                *number = ((*number - 1) ^ 1) + 1;
            }
            (1, Message::Reply { answer, .. }) => answer.value += 1,
            (2, Message::ViewChange(change)) => change.prepared.clear(),
            (2, Message::NewView { requests, .. }) => requests.iter_mut().for_each(|(_, request)| *request = None),
            _ => return None,
        }
        Some(message)
    }
}

impl ViewChange {
    fn parts(&self) -> [(&'static str, Value); 3] {
        let requests = self.prepared.iter().map(|(number, (_, request))| (*number, *request)).collect();
        [("view", self.view.into()), ("stable", self.stable.into()), ("prepared", numbered(&requests))]
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("execution")]
    ProgressDue,
    #[timer("reply")]
    ReplyDue,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Indication {
    Begins(Request),
    Returns(Answer),
    Written(Answer),
    Executes { number: u32, request: Numbered },
    Leads(u32),
}

impl_service_indication!(Indication {
    Self::Executes { number, request } =>
        ("execute", Decide, format!("executes {} as number {number}", words(request))),
    Self::Leads(view) => ("primary", Elected, format!("is the primary of view {view}")),
});

pub(super) fn words(request: &Numbered) -> String {
    request.map_or("nothing".to_owned(), |command| command.short())
}

fn named(request: &Numbered) -> Value {
    Value::text(words(request))
}

pub(super) fn numbered(requests: &Map<u32, Numbered>) -> Value {
    Value::List(requests.iter().map(|(number, request)| Value::text(format!("{number}: {}", words(request)))).collect())
}

fn senders(changes: &Map<ProcessId, ViewChange>) -> Value {
    Value::processes(changes.keys())
}

//! What the processes of PBFT say to one another, wait for, and tell.

use super::{Answer, Command, Request, SlotRequest};
use crate::algorithms::replication::client::impl_service_indication;
use crate::sim::prelude::*;

/// Messages, named as in the paper. They carry the request itself where the paper has its digest.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("REQUEST", "REQ", Ask)]
    Request(#[field(each = Command::parts)] Command),
    #[message("PRE-PREPARE", "PPRE", Payload)]
    PrePrepare {
        view: u32,
        number: u32,
        #[field(with = request_value)]
        request: SlotRequest,
    },
    #[message("PREPARE", "PREP", Control)]
    Prepare {
        view: u32,
        number: u32,
        #[field(with = request_value)]
        request: SlotRequest,
    },
    #[message("COMMIT", "COMM", Control)]
    Commit {
        view: u32,
        number: u32,
        #[field(with = request_value)]
        request: SlotRequest,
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
    ViewChange(#[field(each = ViewChange::fields)] ViewChange),
    #[message("NEW-VIEW", "NEWV", Special)]
    NewView {
        view: u32,
        /// The VIEW-CHANGEs on which it rests, each signed by its sender.
        #[field(with = senders_value)]
        changes: Map<ProcessId, ViewChange>,
        #[field(with = requests_value)]
        requests: Map<u32, SlotRequest>,
    },
    /// Asks for the executed requests from this sequence number on.
    #[message("MISSING", "MISS", Ask)]
    Missing { number: u32 },
    #[message("EXECUTED", "EXEC", Answer)]
    Executed {
        number: u32,
        #[field(with = request_value)]
        request: SlotRequest,
    },
}

/// A replica's vote to move to `view`, with the requests that it has prepared.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange {
    pub view: u32,
    /// Its last stable checkpoint.
    pub stable: u32,
    /// By number: the latest view in which it had a request prepared, and which one.
    pub prepared: Map<u32, (u32, SlotRequest)>,
}

impl Message {
    /// This message as a lying process sends it. Nobody can sign for somebody else, so requests and the VIEW-CHANGEs of
    /// others stay as they are.
    pub(super) fn forged(&self, forgery: u8) -> Option<Message> {
        let mut message = self.clone();
        match (forgery, &mut message) {
            (
                0,
                Message::PrePrepare { number, .. } | Message::Prepare { number, .. } | Message::Commit { number, .. },
            ) => {
                // Swaps the sequence numbers 1 and 2, 3 and 4, and so on.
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
    fn fields(&self) -> [(&'static str, Value); 3] {
        let requests = self.prepared.iter().map(|(number, (_, request))| (*number, *request)).collect();
        [("view", self.view.into()), ("stable", self.stable.into()), ("prepared", requests_value(&requests))]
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
    Executes { number: u32, request: SlotRequest },
    Leads(u32),
}

impl_service_indication!(Indication {
    Self::Executes { number, request } => (
        "execute", Decide, format!("executes {} as number {number}", request_text(request)),
        number = number, client = request.map(|it| it.client), write = request.and_then(|it| it.what.written())
    ),
    Self::Leads(view) => ("primary", Elected, format!("is the primary of view {view}"), view = view),
});

pub(super) fn request_text(request: &SlotRequest) -> String {
    request.map_or("nothing".to_owned(), |command| command.short())
}

fn request_value(request: &SlotRequest) -> Value {
    Value::text(request_text(request))
}

pub(super) fn requests_value(requests: &Map<u32, SlotRequest>) -> Value {
    Value::List(
        requests.iter().map(|(number, request)| Value::text(format!("{number}: {}", request_text(request)))).collect(),
    )
}

fn senders_value(changes: &Map<ProcessId, ViewChange>) -> Value {
    Value::processes(changes.keys())
}

//! A lock with a lease: whoever has the lock has it for a limited time, so a client that crashes does not keep it.
//!
//! A client asks the lock service, reads a file, works on what it has read, and writes the file. When its lease runs
//! out the service lends the lock to another one. It cannot know whether the first client has crashed or was only
//! paused, and a paused client does not know that it was: it goes on as if no time had passed. So two clients may be at
//! the same file.
//!
//! The storage makes that harmless. Each lease comes with a fencing token, a greater number than any before, and the
//! client shows it whenever it reads or writes. Who comes with a smaller token than somebody before is refused. Tokens
//! of readers count too: otherwise an old client could still write between the reading and the writing of a new one.
//!
//! Reading order: this file for state and messages, then [`Service`], [`Client`] and [`Storage`].

mod appearance;
mod card;
mod client;
mod label;
mod picture;
mod parts;
mod properties;
mod reason;
mod service;
mod storage;
mod words;
pub use client::{Client, ClientState};
pub use properties::Ghost;
pub use service::{Lease, Service};
pub use storage::Storage;

use crate::algorithms::has_version_3_rules;
use crate::algorithms::words::stored_or_refused;
use crate::sim::prelude::*;

/// The process that lends the lock.
pub const SERVICE: ProcessId = ProcessId(0);

/// The process that has the file. All others are clients.
pub const STORAGE: ProcessId = ProcessId(1);

/// Number of a lease, from 1.
pub type Token = u32;

/// State of a process, by its role, which never changes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum LeaseLock {
    Service(Service),
    Storage(Storage),
    Client(Client),
}

/// Stable storage: the latest token of the service or of a client, and all that the storage has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stable {
    token: Token,
    storage: Storage,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(word = stored_or_refused)]
pub enum Message {
    #[message("ACQUIRE", "ACQ", Ask)]
    Acquire,
    #[message("GRANT", "GRNT", Special)]
    Grant { token: Token },
    #[message("BUSY", "BUSY", Answer)]
    Busy,
    #[message("READ", "READ", Ask)]
    Read { token: Token },
    #[message("VALUE", "VAL", Answer)]
    Content { token: Token, value: u32 },
    #[message("WRITE", "WRT", Payload)]
    Write { token: Token, value: u32 },
    #[message("REPLY", "REP", Answer, verdict = stored)]
    Reply { token: Token, stored: bool },
    #[message("RELEASE", "REL", Control)]
    Release { token: Token },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    /// A client: the new content is ready.
    #[timer("work")]
    WorkDue,
    /// At a client: time to retry, because the lock was busy or an answer is missing.
    #[timer("answer")]
    AgainDue,
    /// The service: the lease runs out.
    #[timer("lease")]
    LeaseDue,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    /// Of a client: add 1 to the number in the file.
    #[request("update")]
    Update,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("lend", Note, "grants the lock to {to} with token {token}")]
    Lent { token: Token, to: ProcessId },
    #[indication("free", Note, "has the lock back")]
    Free,
    #[indication("expire", Abort, "ends the lease")]
    Expired,
    #[indication("refused", Abort, "gives up token {_0}")]
    Refused(Token),
    #[indication("done", Decide, "has written {_0}")]
    Done(u32),
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    /// How long a client works on the new content, in microseconds.
    #[option(ms)]
    work: u64,
    #[option(ms)]
    lease: u64,
    /// After how long a client without an answer, or without the lock, asks again, in microseconds.
    #[option(ms)]
    retry: u64,
    /// A client looks at its clock before it writes.
    #[option(equals = 1)]
    check_clock: bool,
    /// Variant: whoever has the lock keeps it until it gives it back.
    no_lease: bool,
    /// Variant: after a crash the service lends the lock at once.
    lend_after_restart: bool,
    /// Variant: after a crash the service counts from 1 again.
    forget_tokens: bool,
    /// Variant: the storage does not compare tokens.
    no_fencing: bool,
    /// Variant: the storage notes only the tokens of writes.
    fence_writes_only: bool,
    /// The run comes from a document of version 3 or earlier, and keeps the rules that it had.
    #[option(with = has_version_3_rules)]
    has_version_3_rules: bool,
}

impl Algorithm for LeaseLock {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = Stable;
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        ..Hints::DEFAULT
    };
    const ASSUMPTIONS: &'static [SettingsAssumption] = &[SettingsAssumption::new(
        "assumes that a lease outlasts the work plus four message delays, but this one may be too short",
        &["every update is done"],
        // The four messages are GRANT, READ, VALUE, and WRITE.
        |settings| settings.micros("work") + 4 * settings.longest_delay().unwrap_or(0) >= settings.micros("lease"),
    )];
    const CORRECTIONS: &'static [(u8, &'static str)] =
        &[(3, "a client that is granted the lock twice releases it with the newer token")];

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        match ctx.me() {
            SERVICE => LeaseLock::Service(Service::default()),
            STORAGE => LeaseLock::Storage(Storage::default()),
            _ => LeaseLock::Client(Client::default()),
        }
    }

    fn on_recover(stable: Stable, ctx: &mut Context<'_, Self>) -> Self {
        match ctx.me() {
            SERVICE => LeaseLock::Service(Service::upon_recovery(stable.token, ctx)),
            STORAGE => LeaseLock::Storage(stable.storage),
            _ => LeaseLock::Client(Client { last_token: stable.token, ..Client::default() }),
        }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match (self, message) {
            (Self::Service(service), Message::Acquire) => service.upon_acquire(from, ctx),
            (Self::Service(service), Message::Release { token }) => service.upon_release(token, ctx),
            (Self::Storage(storage), Message::Read { token }) => storage.upon_read(from, token, ctx),
            (Self::Storage(storage), Message::Write { token, value }) => storage.upon_write(from, token, value, ctx),
            (Self::Client(client), Message::Grant { token }) => client.upon_grant(token, ctx),
            (Self::Client(client), Message::Busy) => client.upon_busy(ctx),
            (Self::Client(client), Message::Content { token, value }) => client.upon_content(token, value, ctx),
            (Self::Client(client), Message::Reply { token, stored }) => client.upon_reply(token, stored, ctx),
            _ => ctx.ignore(reason::WRONG_ROLE),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Context<'_, Self>) {
        match (self, timer) {
            (Self::Service(service), Timer::LeaseDue) => service.upon_lease_due(ctx),
            (Self::Client(client), Timer::WorkDue) => client.upon_work_due(ctx),
            (Self::Client(client), Timer::AgainDue) => client.upon_retry_due(ctx),
            _ => ctx.ignore(reason::WRONG_ROLE),
        }
    }

    fn on_request(&mut self, Request::Update: Request, ctx: &mut Context<'_, Self>) {
        match self {
            Self::Client(client) => client.upon_update(ctx),
            Self::Service(_) | Self::Storage(_) => ctx.ignore(reason::ONLY_CLIENTS),
        }
    }

    fn refusal(&self, Request::Update: &Request) -> Option<&'static str> {
        match self {
            Self::Client(client) => (client.state != ClientState::Idle).then_some(reason::CLIENT_BUSY),
            Self::Service(_) | Self::Storage(_) => Some(reason::ONLY_CLIENTS),
        }
    }

    fn reads_clock(options: &Options) -> bool {
        options.check_clock
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, _: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(indication);
    }

    /// Clients are interchangeable, because their identifiers are never compared.
    fn is_interchangeable(_: &Options, process: ProcessId, _: bool) -> bool {
        process > STORAGE
    }
}

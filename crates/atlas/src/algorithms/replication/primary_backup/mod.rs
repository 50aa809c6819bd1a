//! Primary-backup replication: one server decides the order of commands, and the others have them before anybody is
//! answered.
//!
//! A view says who the primary is and who its backups are. The view service makes a new one when a server falls silent
//! or comes back. It waits until the primary has acknowledged a view, because only then all backups have the whole
//! state and may take over.
//!
//! Silence is no proof of a crash, so an old primary may still be there. It can do no harm: it answers only what all
//! its backups have acknowledged, and whoever knows a later view acknowledges nothing from an earlier one.
//!
//! Links must keep order. Reading order: this file for state and messages, then [`Server`], then [`ViewService`].

mod appearance;
mod card;
mod label;
mod properties;
mod reason;
mod server;
mod view_service;
mod words;

pub use super::ping_timer::Timer;
pub use properties::Ghost;
pub use server::Server;
pub use view_service::ViewService;

use super::client::{Answer, BUSY, Client, Command, CommandLog, Request, Roles};
use crate::algorithms::replication::client::impl_service_indication;
use crate::sim::prelude::*;

/// State of a process, by its role, which never changes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PrimaryBackup {
    Server(Server),
    ViewService(ViewService),
    Client {
        client: Client,
        /// The latest view that it has heard of.
        view: Option<View>,
    },
}

/// A primary with its backups. Views are numbered from 1.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct View {
    pub number: u32,
    pub primary: ProcessId,
    pub backups: Vec<ProcessId>,
}

/// Stable storage: the view service's record, a client's command number, or a server's latest view. A server's log is
/// not stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stable {
    view: Option<View>,
    acknowledged: bool,
    complete: Set<ProcessId>,
    command_number: u32,
    latest_view: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("JOIN", "JOIN", Special)]
    Join,
    #[message("PING", "PING", Control)]
    Ping(#[field(name = "view")] u32),
    #[message("VIEW", "VIEW", Special)]
    View(#[field(each = View::fields)] View),
    #[message("REQUEST", "REQ", Ask)]
    Request(#[field(each = Command::parts)] Command),
    /// The primary's log. An incremental UPDATE leaves out what its receivers already have: the view's list of backups,
    /// and the entries before the last one that they have all acknowledged.
    #[message("UPDATE", "UPD", Payload)]
    Update {
        #[field(with = View::shown_number)]
        view: View,
        log: CommandLog,
    },
    #[message("ACK", "ACK", Control)]
    Ack { view: u32, length: u32 },
    #[message("REPLY", "REP", Answer)]
    Reply(#[field(each = Answer::parts)] Answer),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Indication {
    Begins(Request),
    Returns(Answer),
    Written(Answer),
    View(View),
    Primary(u32),
}

impl_service_indication!(Indication {
    Self::View(view) =>
        ("view", Decide, format!("makes view {}: {}", view.number, view.members_text()), view = view.number),
    Self::Primary(view) => ("primary", Elected, format!("is the primary of view {view}"), view = view),
});

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    /// Which processes are servers, view service and clients.
    #[option(with = Roles::of)]
    parts: Roles,
    /// The primary does not wait for its backups.
    #[option(equals = 1)]
    asynchronous: bool,
    #[option(ms)]
    period: u64,
    #[option(ms)]
    timeout: u64,
    /// The servers form the first view themselves.
    #[option(equals = 1)]
    form_views: bool,
    /// Variant: a server takes every UPDATE, also that of a primary that was replaced.
    no_fencing: bool,
    /// Variant: the primary answers reads alone, from its own log.
    local_reads: bool,
    /// Variant: a backup takes over at once, whether it has the whole state or not.
    promote_unsynced: bool,
    /// Variant: only a silent primary leads to a new view.
    only_primary_watched: bool,
    /// An UPDATE starts at the last entry that all backups have acknowledged.
    #[option(equals = 1)]
    incremental: bool,
}

impl Algorithm for PrimaryBackup {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = Stable;
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::OpenEnded];
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        clients_see: Some(ClientObject { spec: SequentialSpec::Register, initial: Some(0) }),
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let (me, roles) = (ctx.me(), ctx.options().parts);
        let view = (!ctx.options().form_views).then(|| View::first(roles));
        if roles.servers().any(|server| server == me) {
            PrimaryBackup::Server(Server::upon_start(view, ctx))
        } else if me == roles.watcher() {
            PrimaryBackup::ViewService(ViewService::upon_start(view, ctx))
        } else {
            PrimaryBackup::Client { client: Client::default(), view }
        }
    }

    fn on_recover(stable: Stable, ctx: &mut Context<'_, Self>) -> Self {
        let (me, roles) = (ctx.me(), ctx.options().parts);
        if roles.servers().any(|server| server == me) {
            PrimaryBackup::Server(Server::upon_recovery(stable.latest_view, ctx))
        } else if me == roles.watcher() {
            PrimaryBackup::ViewService(match stable.view {
                Some(_) => ViewService::upon_recovery(stable, ctx),
                // Nothing was stored, so the first view still holds.
                None => ViewService::upon_start((!ctx.options().form_views).then(|| View::first(roles)), ctx),
            })
        } else {
            PrimaryBackup::Client { client: Client::restarted(stable.command_number), view: None }
        }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match (self, message) {
            (Self::ViewService(service), Message::Join) => service.upon_join(from, ctx),
            (Self::ViewService(service), Message::Ping(view)) => service.upon_ping(from, view, ctx),
            (Self::Server(server), Message::View(view)) => server.upon_view(view, ctx),
            (Self::Server(server), Message::Request(command)) => server.upon_request(command, ctx),
            (Self::Server(server), Message::Update { view, log }) => server.upon_update(from, view, log, ctx),
            (Self::Server(server), Message::Ack { view, length }) => server.upon_ack(from, view, length, ctx),
            (Self::Client { client, view }, Message::View(new)) => upon_new_primary(client, view, new, ctx),
            (Self::Client { client, .. }, Message::Reply(answer)) => upon_reply(client, answer, ctx),
            _ => ctx.ignore(reason::WRONG_ROLE),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Context<'_, Self>) {
        match (self, timer) {
            (Self::Server(server), Timer::PingDue) => server.upon_ping_due(ctx),
            (Self::ViewService(service), Timer::Silent(server)) => service.upon_silence(server, ctx),
            _ => ctx.ignore(reason::WRONG_ROLE),
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Context<'_, Self>) {
        match self {
            Self::Client { client, view } if client.open.is_none() => {
                ctx.step(label::ASK);
                client.begin(request);
                ctx.store(Stable { command_number: client.number, ..Stable::default() });
                ctx.indicate(Indication::Begins(request));
                send_pending_command(client, view.as_ref(), ctx);
            }
            Self::Client { .. } => ctx.ignore(BUSY),
            Self::Server(_) | Self::ViewService(_) => ctx.ignore(reason::ONLY_CLIENTS),
        }
    }

    fn refusal(&self, _: &Request) -> Option<&'static str> {
        match self {
            Self::Client { client, .. } => client.open.is_some().then_some(BUSY),
            Self::Server(_) | Self::ViewService(_) => Some(reason::ONLY_CLIENTS),
        }
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        (settings.number("asynchronous") == 1)
            .then_some("assumes that the primary waits for its backups before it answers")
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(process, indication);
    }
}

/// Sends the command that has not been answered to the primary, or to all servers where the client knows no view. Only
/// the primary takes it.
fn send_pending_command(client: &Client, view: Option<&View>, ctx: &mut Context<'_, PrimaryBackup>) {
    let Some(command) = client.command(ctx.me()) else { return };
    match view {
        Some(view) => ctx.send(view.primary, Message::Request(command)),
        None => ctx.send_all(ctx.options().parts.servers(), &Message::Request(command)),
    }
}

fn upon_new_primary(client: &Client, view: &mut Option<View>, new: View, ctx: &mut Context<'_, PrimaryBackup>) {
    if view.as_ref().is_some_and(|view| view.number >= new.number) {
        return ctx.ignore(reason::KNOWS_LATER_VIEW);
    }
    ctx.step(label::ASK_AGAIN);
    *view = Some(new);
    send_pending_command(client, view.as_ref(), ctx);
}

fn upon_reply(client: &mut Client, answer: Answer, ctx: &mut Context<'_, PrimaryBackup>) {
    match client.end(answer) {
        None => return ctx.ignore(reason::DUPLICATE_ANSWER),
        Some(Request::Read) => ctx.indicate(Indication::Returns(answer)),
        Some(Request::Write(_)) => ctx.indicate(Indication::Written(answer)),
    }
    ctx.step(label::END);
}

impl View {
    /// The initial view: the first server is the primary, and all others are its backups.
    fn first(roles: Roles) -> View {
        View { number: 1, primary: ProcessId(0), backups: roles.servers().skip(1).collect() }
    }

    /// With the option `incremental`, this marks an UPDATE that leaves out entries. Any other UPDATE that a server sends
    /// lists its receiver as a backup.
    fn omits_backups(&self) -> bool {
        self.backups.is_empty()
    }

    /// The primary, then its backups.
    fn servers(&self) -> impl Iterator<Item = ProcessId> + '_ {
        std::iter::once(self.primary).chain(self.backups.iter().copied())
    }

    fn fields(&self) -> [(&'static str, Value); 3] {
        [
            ("view", self.number.to_value()),
            ("primary", self.primary.to_value()),
            ("backups", Value::processes(&self.backups)),
        ]
    }

    fn shown_number(&self) -> u32 {
        self.number
    }

    fn members_text(&self) -> String {
        match &*self.backups {
            [] => format!("{} alone", self.primary),
            backups => format!("{} with {}", self.primary, Value::processes(backups)),
        }
    }
}

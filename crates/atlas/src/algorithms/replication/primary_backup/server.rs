//! A server's part: primary in one view, backup in another.

use super::{Command, CommandLog, Indication, Message, PrimaryBackup, Request, Stable, Timer, View, label, reason};
use crate::algorithms::replication::indexed_log::IndexedLog;
use crate::sim::prelude::*;

/// A server's variables. Only `latest_view` survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Server {
    pub(super) view: Option<View>,
    /// Number of the latest view that it has heard of.
    pub(super) latest_view: u32,
    /// Whether it leads the view.
    pub(super) is_primary: bool,
    /// The latest view in which it has the whole state; as primary: in which all backups have it too. 0 after a crash.
    pub(super) synced_view: u32,
    pub(super) log: IndexedLog,
    /// At the primary: how much of the log each backup has acknowledged in this view.
    pub(super) acked: Map<ProcessId, u32>,
    /// At the primary: sequence numbers of the commands whose clients wait for an answer.
    unanswered: Set<u32>,
}

type Ctx<'a> = Context<'a, PrimaryBackup>;

impl Server {
    pub(super) fn upon_start(view: Option<View>, ctx: &mut Ctx<'_>) -> Self {
        let Some(view) = view else { return Self::upon_recovery(0, ctx) };
        ctx.set_timer(Timer::PingDue, ctx.options().period);
        let acked = view.backups.iter().map(|backup| (*backup, 0)).collect();
        let is_primary = view.primary == ctx.me();
        Server { view: Some(view), latest_view: 1, is_primary, synced_view: 1, acked, ..Server::default() }
    }

    pub(super) fn upon_recovery(latest_view: u32, ctx: &mut Ctx<'_>) -> Self {
        let server = Server { latest_view, ..Server::default() };
        server.upon_ping_due(ctx);
        server
    }

    /// Sends PING, or JOIN while the server is in no view: the view service may have missed the last JOIN.
    pub(super) fn upon_ping_due(&self, ctx: &mut Ctx<'_>) {
        let is_in_view = self.view.is_some();
        ctx.step(if is_in_view { label::PING } else { label::JOIN });
        let message = if is_in_view { Message::Ping(self.synced_view) } else { Message::Join };
        ctx.send(ctx.options().parts.watcher(), message);
        ctx.set_timer(Timer::PingDue, ctx.options().period);
    }

    pub(super) fn upon_view(&mut self, view: View, ctx: &mut Ctx<'_>) {
        if view.number <= self.latest_view {
            return ctx.ignore(reason::VIEW_ALREADY_KNOWN);
        }
        let is_primary = view.primary == ctx.me();
        if is_primary && view.number > 1 && self.synced_view == 0 && !ctx.options().promote_unsynced {
            return ctx.ignore(reason::STATE_LOST);
        }
        ctx.step(label::VIEW);
        self.adopt_view(view.clone(), is_primary, ctx);
        if is_primary {
            ctx.step(label::LEAD);
            ctx.indicate(Indication::Primary(view.number));
            ctx.send_all(ctx.options().parts.clients(), &Message::View(view));
            self.update_backups(ctx);
            self.commit_replicated(ctx);
        }
    }

    /// Enters a view. A server that becomes a backup forgets the clients that wait for it.
    fn adopt_view(&mut self, view: View, is_primary: bool, ctx: &mut Ctx<'_>) {
        self.latest_view = view.number;
        ctx.store(Stable { latest_view: self.latest_view, ..Stable::default() });
        self.view = Some(view);
        self.is_primary = is_primary;
        self.acked.clear();
        if !is_primary {
            self.unanswered.clear();
        }
    }

    fn update_backups(&self, ctx: &mut Ctx<'_>) {
        if let Some(view) = &self.view {
            let acknowledged = self.replicated_len().filter(|_| ctx.options().incremental).unwrap_or(0);
            let omitted = acknowledged.saturating_sub(1) as usize;
            let backups = if omitted == 0 { view.backups.clone() } else { Vec::new() };
            let log = CommandLog(self.log.0[omitted..].to_vec());
            let update = Message::Update { view: View { backups, ..*view }, log };
            ctx.send_all(view.backups.iter().copied(), &update);
        }
    }

    pub(super) fn upon_request(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        if !self.is_primary {
            return ctx.ignore(reason::NOT_PRIMARY);
        }
        if ctx.options().local_reads && command.what == Request::Read {
            ctx.step(label::REPLY);
            let seq = self.log.len();
            let answer = super::Answer { number: command.number, value: self.log.value(seq), place: seq };
            return ctx.send(command.client, Message::Reply(answer));
        }
        ctx.step(label::REQUEST);
        let logged_seq = self.log.find(&command);
        if logged_seq.is_none() {
            self.log.push(command);
        }
        self.unanswered.insert(logged_seq.unwrap_or(self.log.len()));
        if ctx.options().asynchronous {
            self.reply_up_to(self.log.len(), ctx);
        }
        if logged_seq.is_none() {
            self.update_backups(ctx);
        }
        self.commit_replicated(ctx);
    }

    pub(super) fn upon_update(&mut self, from: ProcessId, view: View, log: CommandLog, ctx: &mut Ctx<'_>) {
        if view.number < self.latest_view && !ctx.options().no_fencing {
            ctx.step(label::REFUSE);
            return ctx.ignore(reason::FROM_OLD_VIEW);
        }
        let is_abridged = ctx.options().incremental && view.omits_backups();
        let omitted = if is_abridged { self.omitted_len(&view, &log) } else { Some(0) };
        let Some(omitted) = omitted else { return ctx.ignore(reason::MISSING_ENTRIES) };
        ctx.step(label::UPDATE);
        let number = view.number;
        let length = omitted as u32 + log.len();
        if number > self.view_number() {
            self.adopt_view(view, false, ctx);
        }

        // A late copy must not remove entries that the primary will never send again.
        let is_late = ctx.options().incremental && number == self.synced_view && length < self.log.len();
        if !is_late {
            self.log.replace_from(omitted, &log);
        }
        self.synced_view = self.synced_view.max(number);
        ctx.send(from, Message::Ack { view: number, length });
    }

    /// How many entries precede those of an incremental UPDATE, or `None` if this server doesn't have them.
    fn omitted_len(&self, view: &View, log: &CommandLog) -> Option<usize> {
        let first = log.0.first().filter(|_| self.synced_view >= view.number)?;
        self.log.0.iter().rposition(|command| command == first)
    }

    pub(super) fn upon_ack(&mut self, from: ProcessId, view: u32, length: u32, ctx: &mut Ctx<'_>) {
        if view != self.view_number() || !self.is_primary {
            return ctx.ignore(reason::OLD_VIEW);
        }
        ctx.step(label::ACK);
        let acked = self.acked.get_or_insert_with(from, || length);
        *acked = length.max(*acked);
        self.commit_replicated(ctx);
    }

    /// Acknowledges the view once all backups have answered in it, and replies to the commands that all of them have.
    fn commit_replicated(&mut self, ctx: &mut Ctx<'_>) {
        let (Some(view), Some(replicated)) = (&self.view, self.replicated_len()) else { return };
        if self.synced_view < view.number {
            ctx.step(label::ACKNOWLEDGE_VIEW);
            self.synced_view = view.number;
            ctx.send(ctx.options().parts.watcher(), Message::Ping(self.synced_view));
        }
        self.reply_up_to(replicated, ctx);
    }

    /// Answers the waiting clients of the commands up to sequence number `until`.
    fn reply_up_to(&mut self, until: u32, ctx: &mut Ctx<'_>) {
        let due: Vec<u32> = self.unanswered.iter().copied().filter(|seq| *seq <= until).collect();
        for seq in due {
            ctx.step(label::REPLY);
            self.unanswered.remove(&seq);
            if let Some((client, answer)) = self.log.answer(seq) {
                ctx.send(client, Message::Reply(answer));
            }
        }
    }

    /// Length of the log that all backups have; `None` while one of them has not answered in this view.
    pub(super) fn replicated_len(&self) -> Option<u32> {
        let mut acked = self.view.as_ref()?.backups.iter().map(|backup| self.acked.get(backup).copied());
        acked.try_fold(self.log.len(), |min_acked, acked| Some(min_acked.min(acked?)))
    }

    pub(super) fn view_number(&self) -> u32 {
        self.view.as_ref().map_or(0, |view| view.number)
    }
}

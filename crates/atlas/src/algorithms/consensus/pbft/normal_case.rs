//! A replica while the primary does its work: sections 4.2 and 4.3 of the paper.

use super::{Command, Ctx, Indication, Message, Replica, Slot, SlotRequest, Timer, label, reason};
use crate::sim::prelude::*;

/// L: how many sequence numbers after the stable checkpoint may be given out.
const WINDOW_SIZE: u32 = 40;

impl Replica {
    pub(super) fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Request(command) => self.upon_request(from, command, ctx),
            Message::PrePrepare { view, number, request } => self.upon_pre_prepare(from, view, number, request, ctx),
            Message::Prepare { view, number, request } => self.upon_prepare(from, view, number, request, ctx),
            Message::Commit { view, number, request } => self.upon_commit(from, view, number, request, ctx),
            Message::Checkpoint { number, state } => self.upon_checkpoint(from, number, state, ctx),
            Message::ViewChange(change) => self.upon_view_change(from, change, ctx),
            Message::NewView { view, changes, requests } => self.upon_new_view(from, view, &changes, requests, ctx),
            Message::Missing { number } => self.upon_missing(from, number, ctx),
            Message::Executed { number, request } => self.upon_executed(from, number, request, ctx),
            Message::Reply { .. } => ctx.ignore(reason::FOR_CLIENT),
        }
    }

    pub(super) fn last_executed(&self) -> u32 {
        self.executed.len() as u32
    }

    fn is_in_window(&self, number: u32) -> bool {
        (self.stable_checkpoint + 1..=self.stable_checkpoint + WINDOW_SIZE).contains(&number)
    }

    fn upon_request(&mut self, from: ProcessId, command: Command, ctx: &mut Ctx<'_>) {
        if let Some(index) = self.log.find(&command) {
            ctx.step(label::REPLY_AGAIN);
            return self.reply(index, ctx);
        }
        self.add_pending(command, ctx);
        if ctx.options().primary(self.view) == ctx.me() {
            self.assign_number(command, ctx);
        } else if from.0 >= ctx.options().replicas || ctx.options().forgets_early {
            ctx.step(label::FORWARD);
            ctx.send(ctx.options().primary(self.view), Message::Request(command));
        }
    }

    /// Notes a request as pending, and starts the timer that watches the primary.
    pub(super) fn add_pending(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        if self.pending.contains(&command) || self.log.find(&command).is_some() {
            return;
        }
        self.pending.push(command);
        if self.pending.len() == 1 && !self.is_changing_view {
            ctx.set_timer(Timer::ProgressDue, 2 * ctx.options().timeout);
        }
    }

    /// At the primary: assigns the next sequence number to a request that has none.
    pub(super) fn assign_number(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        let view = self.view;
        let has_number = self.slots.values().any(|slot| slot.view == view && slot.request == Some(command));
        let number = self.last_number.max(self.stable_checkpoint).max(self.last_executed()) + 1;
        if self.is_changing_view || has_number || !self.is_in_window(number) {
            return ctx.ignore(reason::NO_NUMBER_TO_ASSIGN);
        }
        ctx.step(label::PRE_PREPARE);
        self.last_number = number;
        self.accept(number, Some(command));
        ctx.send_all(ctx.options().all_replicas(), &Message::PrePrepare { view, number, request: Some(command) });
    }

    /// Records the request of this sequence number in the current view.
    pub(super) fn accept(&mut self, number: u32, request: SlotRequest) {
        let certificate = self.slots.get(&number).and_then(|slot| slot.certificate);
        let slot = Slot { view: self.view, request, is_prepared: false, is_committed: false, certificate };
        self.slots.insert(number, slot);
    }

    pub(super) fn upon_pre_prepare(
        &mut self,
        from: ProcessId,
        view: u32,
        number: u32,
        request: SlotRequest,
        ctx: &mut Ctx<'_>,
    ) {
        let is_early = view > self.view || view == self.view && self.is_changing_view;
        if is_early && from == ctx.options().primary(view) && !ctx.options().forgets_early {
            // The PRE-PREPARE has overtaken the NEW-VIEW of its view, so it is buffered until that arrives.
            ctx.buffer();
            self.early_pre_prepares.get_or_insert_with((view, number), || request);
            return;
        }
        if view != self.view
            || self.is_changing_view
            || from != ctx.options().primary(view)
            || !self.is_in_window(number)
        {
            return ctx.ignore(reason::WRONG_PRIMARY_OR_OUT_OF_RANGE);
        }
        if self.slots.get(&number).is_some_and(|slot| slot.view == view) {
            return ctx.ignore(reason::NUMBER_TAKEN);
        }
        self.accept(number, request);
        request.iter().for_each(|command| self.add_pending(*command, ctx));
        self.prepare(number, request, ctx);
    }

    /// At a backup: sends PREPARE for the primary's PRE-PREPARE.
    pub(super) fn prepare(&mut self, number: u32, request: SlotRequest, ctx: &mut Ctx<'_>) {
        ctx.step(label::PREPARE);
        let view = self.view;
        ctx.send_all(ctx.options().all_replicas(), &Message::Prepare { view, number, request });
        self.prepares.get_or_insert_with((view, number), Map::new).insert(ctx.me(), request);
        self.advance_slot(number, ctx);
    }

    fn upon_prepare(&mut self, from: ProcessId, view: u32, number: u32, request: SlotRequest, ctx: &mut Ctx<'_>) {
        if view < self.view || from == ctx.options().primary(view) || !self.is_in_window(number) {
            return ctx.ignore(reason::OLD_VIEW_OR_OUT_OF_RANGE);
        }
        ctx.step(label::COUNT_PREPARES);
        self.prepares.get_or_insert_with((view, number), Map::new).insert(from, request);
        self.advance_slot(number, ctx);
    }

    fn upon_commit(&mut self, from: ProcessId, view: u32, number: u32, request: SlotRequest, ctx: &mut Ctx<'_>) {
        if view < self.view || !self.is_in_window(number) {
            return ctx.ignore(reason::OLD_VIEW_OR_OUT_OF_RANGE);
        }
        ctx.step(label::COUNT_COMMITS);
        self.commits.get_or_insert_with((view, number), Map::new).insert(from, request);
        self.advance_slot(number, ctx);
    }

    /// Moves a slot on to prepared, and to committed, if it has enough matching votes.
    fn advance_slot(&mut self, number: u32, ctx: &mut Ctx<'_>) {
        let (view, options) = (self.view, ctx.options());
        let Some(slot) = self.slots.get_mut(&number).filter(|slot| slot.view == view) else { return };
        let count_matching = |votes: &Map<(u32, u32), Map<ProcessId, SlotRequest>>| {
            votes.get(&(view, number)).into_iter().flat_map(Map::values).filter(|other| **other == slot.request).count()
        };
        // The primary sends no PREPARE: its PRE-PREPARE counts as one.
        let votes_needed = if options.small_quorum { options.max_faulty() } else { options.quorum() - 1 };
        if !slot.is_prepared && count_matching(&self.prepares) >= votes_needed {
            ctx.step(label::PREPARED);
            let request = slot.request;
            slot.is_prepared = true;
            slot.certificate = Some((view, request));
            self.commits.get_or_insert_with((view, number), Map::new).insert(ctx.me(), request);
            ctx.send_all(options.all_replicas(), &Message::Commit { view, number, request });
        }
        let votes_needed = if options.execute_prepared { 0 } else { options.quorum() };
        let Some(slot) = self.slots.get_mut(&number) else { return };
        let votes = self.commits.get(&(view, number)).into_iter().flat_map(Map::values);
        if slot.is_prepared
            && !slot.is_committed
            && votes.filter(|other| **other == slot.request).count() >= votes_needed
        {
            ctx.step(label::COMMITTED);
            slot.is_committed = true;
            self.execute_next(ctx);
        }
    }

    pub(super) fn execute_next(&mut self, ctx: &mut Ctx<'_>) {
        while let Some(slot) = self.slots.get(&(self.last_executed() + 1)).filter(|slot| slot.is_committed) {
            self.execute(slot.request, ctx);
        }
    }

    pub(super) fn execute(&mut self, request: SlotRequest, ctx: &mut Ctx<'_>) {
        ctx.step(label::EXECUTE);
        self.executed.push(request);
        let number = self.last_executed();
        ctx.indicate(Indication::Executes { number, request });
        if let Some(command) = request.filter(|command| self.log.find(command).is_none()) {
            self.log.0.push(command);
            self.reply(self.log.len(), ctx);
        }
        self.pending.retain(|command| Some(*command) != request);
        self.failed_views = 0;
        if !self.is_changing_view && self.pending.is_empty() {
            ctx.cancel_timer(Timer::ProgressDue);
        } else if !self.is_changing_view {
            ctx.set_timer(Timer::ProgressDue, 2 * ctx.options().timeout);
        }
        if number.is_multiple_of(ctx.options().checkpoint) {
            ctx.step(label::CHECKPOINT);
            let state_digest = digest_of(&self.executed);
            ctx.send_all(ctx.options().all_replicas(), &Message::Checkpoint { number, state: state_digest });
            self.note_checkpoint(ctx.me(), number, state_digest, ctx);
        }
    }

    fn reply(&self, index: u32, ctx: &mut Ctx<'_>) {
        if let Some((client, answer)) = self.log.answer(index) {
            ctx.send(client, Message::Reply { view: self.view, answer });
        }
    }

    fn upon_checkpoint(&mut self, from: ProcessId, number: u32, state_digest: u64, ctx: &mut Ctx<'_>) {
        if number <= self.stable_checkpoint {
            return ctx.ignore(reason::OLD_CHECKPOINT);
        }
        ctx.step(label::COUNT_CHECKPOINTS);
        self.note_checkpoint(from, number, state_digest, ctx);
    }

    fn note_checkpoint(&mut self, from: ProcessId, number: u32, state_digest: u64, ctx: &mut Ctx<'_>) {
        let digests = self.checkpoints.get_or_insert_with(number, Map::new);
        digests.insert(from, state_digest);
        if digests.values().filter(|other| **other == state_digest).count() < ctx.options().quorum() {
            return;
        }
        ctx.step(label::STABLE);
        self.make_stable(number);
        self.ask_for_missing(ctx);
    }

    /// Makes this checkpoint the stable one, and discards the protocol state up to it.
    pub(super) fn make_stable(&mut self, number: u32) {
        if number <= self.stable_checkpoint {
            return;
        }
        self.stable_checkpoint = number;
        self.slots.retain(|other, _| *other > number);
        self.prepares.retain(|(_, other), _| *other > number);
        self.commits.retain(|(_, other), _| *other > number);
        self.checkpoints.retain(|other, _| *other > number);
    }
}

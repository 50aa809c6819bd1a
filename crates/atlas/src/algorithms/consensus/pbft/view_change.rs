//! A replica on the way to the next view, and how it catches up: section 4.4 of the paper.

use super::{Ctx, Indication, Message, Replica, SlotRequest, Timer, ViewChange, label, reason};
use crate::sim::prelude::*;

/// What a new view begins with: for each number after the latest stable checkpoint, the request that was prepared in
/// the latest view, and nothing where none was.
pub fn requests_of_new_view(changes: &Map<ProcessId, ViewChange>) -> Map<u32, SlotRequest> {
    let first_number = latest_checkpoint(changes) + 1;
    let prepared = || changes.values().flat_map(|change| change.prepared.iter());
    let last_number = prepared().map(|(number, _)| *number).max().unwrap_or(0);
    let request = |number: u32| {
        let certificates = prepared().filter(|(other, _)| **other == number).map(|(_, certificate)| certificate);
        certificates.max_by_key(|(view, _)| *view).and_then(|(_, request)| *request)
    };
    (first_number..=last_number).map(|number| (number, request(number))).collect()
}

/// min-s: the latest stable checkpoint in any of the VIEW-CHANGEs.
fn latest_checkpoint(changes: &Map<ProcessId, ViewChange>) -> u32 {
    changes.values().map(|change| change.stable).max().unwrap_or(0)
}

impl Replica {
    /// Upon a request that was not executed in time.
    pub(super) fn upon_no_progress(&mut self, ctx: &mut Ctx<'_>) {
        self.failed_views += 1;
        self.start_view_change(self.view + 1, ctx);
    }

    fn start_view_change(&mut self, view: u32, ctx: &mut Ctx<'_>) {
        ctx.step(label::VIEW_CHANGE);
        (self.view, self.is_changing_view) = (view, true);
        ctx.cancel_timer(Timer::ProgressDue);
        let mut prepared = Map::new();
        if !ctx.options().forget_prepared {
            for (number, slot) in self.slots.iter() {
                slot.certificate.iter().for_each(|certificate| _ = prepared.insert(*number, *certificate));
            }
        }
        let change = ViewChange { view, stable: self.stable_checkpoint, prepared };
        ctx.send_all(ctx.options().all_replicas(), &Message::ViewChange(change.clone()));
        self.view_changes.retain(|other_view, _| *other_view >= view);
        self.view_changes.get_or_insert_with(view, Map::new).insert(ctx.me(), change);
        self.ask_for_missing(ctx);
        self.try_begin_view(ctx);
    }

    pub(super) fn upon_view_change(&mut self, from: ProcessId, change: ViewChange, ctx: &mut Ctx<'_>) {
        let view = change.view;
        if view < self.view || (view == self.view && !self.is_changing_view) {
            return ctx.ignore(reason::VIEW_ALREADY_REACHED);
        }
        ctx.step(label::COUNT_CHANGES);
        self.view_changes.get_or_insert_with(view, Map::new).insert(from, change);
        // Join a view change that f + 1 replicas ask for, because one of them is correct.
        let later_changes = || self.view_changes.iter().filter(|(other_view, _)| **other_view > self.view);
        let senders: Set<ProcessId> = later_changes().flat_map(|(_, by_sender)| by_sender.keys().copied()).collect();
        let next_view = later_changes().map(|(other_view, _)| *other_view).min();
        match next_view.filter(|_| senders.len() > ctx.options().max_faulty()) {
            Some(next_view) => {
                ctx.step(label::JOIN_CHANGE);
                self.start_view_change(next_view, ctx);
            }
            None => self.try_begin_view(ctx),
        }
    }

    /// Once a quorum has asked for the current view, its primary sends NEW-VIEW, and the backups set a timer for that
    /// message.
    fn try_begin_view(&mut self, ctx: &mut Ctx<'_>) {
        let view = self.view;
        let Some(changes) =
            self.view_changes.get(&view).filter(|by_sender| by_sender.len() >= ctx.options().quorum()).cloned()
        else {
            return;
        };
        if !self.is_changing_view {
            return;
        }
        if ctx.options().primary(view) != ctx.me() {
            // The timeout doubles with each view without progress.
            return ctx.set_timer(Timer::ProgressDue, ctx.options().timeout << self.failed_views.min(8));
        }
        ctx.step(label::NEW_VIEW);
        let (requests, checkpoint) = (requests_of_new_view(&changes), latest_checkpoint(&changes));
        let message = Message::NewView { view, changes, requests: requests.clone() };
        ctx.send_all(ctx.options().all_replicas(), &message);
        self.make_stable(checkpoint);
        self.enter_view(requests, ctx);
    }

    pub(super) fn upon_new_view(
        &mut self,
        from: ProcessId,
        view: u32,
        changes: &Map<ProcessId, ViewChange>,
        requests: Map<u32, SlotRequest>,
        ctx: &mut Ctx<'_>,
    ) {
        if view < self.view || (view == self.view && !self.is_changing_view) || from != ctx.options().primary(view) {
            return ctx.ignore(reason::VIEW_ALREADY_REACHED);
        }
        let has_quorum = changes.values().all(|change| change.view == view) && changes.len() >= ctx.options().quorum();
        if !has_quorum || requests != requests_of_new_view(changes) {
            ctx.step(label::REJECT);
            return self.start_view_change(view + 1, ctx);
        }
        self.view = view;
        self.make_stable(latest_checkpoint(changes));
        self.enter_view(requests, ctx);
    }

    fn enter_view(&mut self, mut requests: Map<u32, SlotRequest>, ctx: &mut Ctx<'_>) {
        ctx.step(label::ENTER);
        let view = self.view;
        self.is_changing_view = false;
        self.prepares.retain(|(other_view, _), _| *other_view >= view);
        self.commits.retain(|(other_view, _), _| *other_view >= view);
        let is_primary = ctx.options().primary(view) == ctx.me();
        self.is_primary = Unhashed(is_primary);
        if is_primary {
            ctx.indicate(Indication::Leads(view));
        }
        self.last_number = requests.keys().next_back().copied().unwrap_or(0);
        requests.retain(|number, _| *number > self.stable_checkpoint);
        for (number, request) in requests.iter() {
            self.accept(*number, *request);
        }
        if self.pending.is_empty() {
            ctx.cancel_timer(Timer::ProgressDue);
        } else {
            ctx.set_timer(Timer::ProgressDue, (2 * ctx.options().timeout) << self.failed_views.min(8));
        }
        if is_primary {
            self.pending.clone().into_iter().for_each(|command| self.assign_number(command, ctx));
        } else {
            for (number, request) in requests.iter() {
                self.prepare(*number, *request, ctx);
            }
        }
        let early: Vec<_> = self
            .early_pre_prepares
            .iter()
            .filter(|((other_view, _), _)| *other_view == view)
            .map(|(key, early_request)| (key.1, *early_request))
            .collect();
        self.early_pre_prepares.retain(|(other_view, _), _| *other_view > view);
        for (number, request) in early {
            self.upon_pre_prepare(ctx.options().primary(view), view, number, request, ctx);
        }
        self.ask_for_missing(ctx);
    }

    /// Asks the others for what they have executed and this replica has not.
    pub(super) fn ask_for_missing(&self, ctx: &mut Ctx<'_>) {
        if self.last_executed() < self.stable_checkpoint || self.is_changing_view {
            ctx.step(label::ASK_FOR);
            ctx.send_all(ctx.options().all_replicas(), &Message::Missing { number: self.last_executed() + 1 });
        }
    }

    pub(super) fn upon_missing(&self, from: ProcessId, first_number: u32, ctx: &mut Ctx<'_>) {
        ctx.step(label::TELL);
        for (request, number) in self.executed.iter().zip(1..).skip(first_number as usize - 1) {
            ctx.send(from, Message::Executed { number, request: *request });
        }
    }

    /// A request counts as executed once f + 1 replicas say so, because one of them is correct.
    pub(super) fn upon_executed(&mut self, from: ProcessId, number: u32, request: SlotRequest, ctx: &mut Ctx<'_>) {
        if number <= self.last_executed() {
            return ctx.ignore(reason::ALREADY_EXECUTED);
        }
        ctx.step(label::CATCH_UP);
        self.executed_reports.get_or_insert_with(number, Map::new).insert(from, request);
        loop {
            let next = self.last_executed() + 1;
            let Some(reports) = self.executed_reports.get(&next) else { break };
            let is_confirmed = |request: &&SlotRequest| {
                reports.values().filter(|other| other == request).count() > ctx.options().max_faulty()
            };
            let Some(request) = reports.values().find(is_confirmed).copied() else { break };
            self.executed_reports.remove(&next);
            self.execute(request, ctx);
        }
        self.execute_next(ctx);
    }
}

//! Recording of one run: a row of fixed size for each event and message.
//!
//! Rows are kept in chunks that forks share. Messages' contents and states are not kept: they come back by replay from
//! the nearest keyframe (`moments.rs`). A decision is an action after an event.
//!
//! **Invariant:** the past is never edited. Acting in the past clones the recording up to there, which costs nothing
//! for shared chunks, and becomes a branch.
//!
//! A recording that only keeps its last events ([`Recording::keep_last`]) forgets older chunks and keyframes and goes
//! on.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::chunks::ChunkedVec;
use super::density::EventDensity;
use super::knowledge::ForcedEvent;
use super::moments::{Keyframe, StateSize, WorldCache};
use crate::causality::CausalOrder;
use crate::clocks::PhysicalClock;
use crate::faults::When;
use crate::model::{Map, MessageId, ProcessId, ProcessNames, ReplyVerdict, Time};
use crate::sim::budget::MAX_MESSAGES;
use crate::sim::directive::Directive;
use crate::sim::{
    Action, Cause, DeliveryStatus, DynAlgorithm, EventKind, EventRow, Host, PendingEvent, Plan, Refusal, ScriptEntry,
    Step, UnmetAssumption, World, flags,
};

/// Greatest number of events in a recording: more than 100 MB.
pub const MAX_EVENTS: u32 = 1_000_001;

/// Greatest number of an event or a message, however little of the recording is kept: their numbers have 32 bits.
const MAX_INDEX: u32 = 2_000_000_000;

/// Stands for "has not ended" in [`MessageRow::ended`].
pub const NEVER: u32 = u32::MAX;

/// Decision of the user: `action`, right after event `after`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Decision {
    pub after: u32,
    pub action: Action,
}

/// Message, as the recording keeps it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageRow {
    pub id: MessageId,
    /// Time at which it arrives or would have arrived.
    pub due: Time,
    /// Event that sent it.
    pub sent: u32,
    /// Event that decided its fate, or [`NEVER`]. A message lost on its link ends with the event that sent it.
    pub ended: u32,
    pub kind: u16,
    /// Verdict, if the message is a reply.
    pub sign: Option<ReplyVerdict>,
    pub fate: DeliveryStatus,
    /// Whether its time of arrival was changed.
    pub moved: bool,
    /// Whether it waited at a cut, and went on when that was healed.
    pub waited: bool,
    /// Whether its content differs from what the algorithm of its byzantine sender sent.
    pub forged: bool,
}

/// Recording of a run from its start to its newest event.
#[derive(Clone)]
pub struct Recording {
    pub(super) rows: ChunkedVec<EventRow>,
    pub(super) messages: ChunkedVec<MessageRow>,
    /// Keyframes, ascending; the first is event 0 unless the beginning is forgotten.
    pub(super) keyframes: Vec<Keyframe>,
    /// World after the newest event.
    pub(super) head: Rc<World>,
    /// Requests and faults, by event.
    actions: Vec<(u32, Action)>,
    pub(super) decisions: Vec<Decision>,
    /// Decisions that were refused, for example because a shared URL was made by another version.
    refused_decisions: Vec<(Decision, Refusal)>,
    interesting_events: Vec<u32>,
    /// Clock of each process after the events that set it.
    pub(super) clock_changes: Map<ProcessId, Vec<(u32, PhysicalClock)>>,
    /// Least number of events from one keyframe to the next.
    pub(super) keyframe_spacing: u32,
    pub(super) state_size: StateSize,
    /// Number of events at the end that stay seekable; `None` for all of them.
    retention_window: Option<u32>,
    /// Cache of worlds that were asked for lately: to draw an event takes the world before it and the one after it,
    /// many times over.
    pub(super) recent_worlds: RefCell<WorldCache>,
    /// Cache of worlds between keyframes that are far apart. Replay starts from them.
    pub(super) intermediate_worlds: RefCell<WorldCache>,
    /// Happened-before relation, computed up to where it was needed. Forks share it until they grow.
    causal_order: RefCell<Rc<CausalOrder>>,
    /// Events that are replayed instead of chosen, in the run that a process knows.
    pub(super) lens_events: Option<Rc<Vec<ForcedEvent>>>,
    /// Density of events, computed up to where it was needed. Forks share it until they grow.
    pub(super) density: RefCell<Rc<EventDensity>>,
    pub(super) scratch_step: Step,
}

impl Recording {
    /// Records event 0, the start. `decisions`, in the order of their events, are applied as the recording reaches
    /// them.
    pub fn new(algorithm: Rc<dyn DynAlgorithm>, plan: Rc<Plan>, decisions: Vec<Decision>) -> Recording {
        debug_assert!(decisions.is_sorted_by_key(|decision| decision.after));
        let mut scratch = Step::default();
        // A keyframe copies what the processes have touched since the last one, so large systems get fewer.
        let spacing = 256u32.max(8 * u32::from(plan.processes));
        let causal_order = RefCell::new(Rc::new(CausalOrder::new(plan.processes)));
        let density = RefCell::new(Rc::new(EventDensity::new(plan.processes)));
        let head = Rc::new(World::new(algorithm, plan, &mut scratch));
        let mut recording = Recording {
            rows: ChunkedVec::default(),
            messages: ChunkedVec::default(),
            keyframes: vec![Keyframe { event: 0, world: head.clone(), state_bytes: 0 }],
            recent_worlds: RefCell::default(),
            intermediate_worlds: RefCell::default(),
            causal_order,
            density,
            head,
            actions: Vec::new(),
            decisions,
            refused_decisions: Vec::new(),
            interesting_events: Vec::new(),
            clock_changes: Map::new(),
            keyframe_spacing: spacing,
            state_size: StateSize::default(),
            retention_window: None,
            lens_events: None,
            scratch_step: scratch,
        };
        recording.record_step();
        recording
    }

    /// Records until there are `events` events, or nothing more can happen. Returns whether it got there.
    pub fn record_to(&mut self, events: u32) -> bool {
        while self.len() < events {
            if !self.record() {
                return false;
            }
        }
        true
    }

    /// Whether the run ends here because its algorithm has taken too much work or memory.
    pub fn is_out_of_fuel(&self) -> bool {
        self.head.is_exhausted()
    }

    /// Records one more event. Returns false when nothing can happen.
    pub fn record(&mut self) -> bool {
        if self.is_out_of_fuel() {
            return false;
        }
        let last = self.last();
        if self.rows.retained_len() as u32 >= MAX_EVENTS || self.messages.retained_len() as u32 >= MAX_MESSAGES {
            return false;
        }
        if last >= MAX_INDEX || self.messages() >= MAX_INDEX {
            return false;
        }
        if last >= self.next_keyframe() {
            self.add_keyframe();
            self.forget_before_window();
        }
        if self.lens_events.is_some() {
            return self.record_forced();
        }
        let head = Rc::make_mut(&mut self.head);
        while let Ok(index) = self.decisions.binary_search_by_key(&last, |decision| decision.after) {
            match head.apply(&self.decisions[index].action, Cause::User, &mut self.scratch_step) {
                Ok(()) => {
                    self.record_step();
                    return true;
                }
                Err(refusal) => {
                    let decision = self.decisions.remove(index);
                    self.refused_decisions.push((decision, refusal));
                }
            }
        }
        if !head.advance(&mut self.scratch_step) {
            return false;
        }
        self.record_step();
        true
    }

    /// Keeps only about the last `events` events seekable from now on. Older rows, messages and keyframes are forgotten
    /// now and then, so a recording may go on for longer than [`MAX_EVENTS`]. Of a message that was sent before that,
    /// only the arrival is left. Decisions are never forgotten.
    pub fn keep_last(&mut self, events: u32) {
        self.retention_window = Some(events);
        self.forget_before_window();
    }

    /// First event that is not forgotten: 0 unless [`Recording::keep_last`] was called.
    pub fn first(&self) -> u32 {
        self.keyframes.first().map_or(0, |keyframe| keyframe.event)
    }

    fn forget_before_window(&mut self) {
        let Some(window) = self.retention_window else { return };
        let oldest = self.last().saturating_sub(window);
        let first_kept = self.keyframes.partition_point(|keyframe| keyframe.event <= oldest).saturating_sub(1);
        if first_kept == 0 {
            return;
        }
        self.keyframes.drain(..first_kept);
        let first = self.first();
        let first_sent = self.row(first).map_or(0, |row| row.first_sent);
        self.rows.forget_before(first as usize);
        self.messages.forget_before(first_sent as usize);
        self.actions.drain(..self.actions.partition_point(|(event, _)| *event < first));
        self.interesting_events.drain(..self.interesting_events.partition_point(|event| *event < first));
        self.recent_worlds.get_mut().forget_before(first);
        self.intermediate_worlds.get_mut().forget_before(first);
    }

    /// Number of events, the start included: at least 1.
    pub fn len(&self) -> u32 {
        self.rows.len() as u32
    }

    pub fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    /// Newest event.
    pub fn last(&self) -> u32 {
        self.len().saturating_sub(1)
    }

    pub fn row(&self, event: u32) -> Option<&EventRow> {
        self.rows.get(event as usize)
    }

    /// Rows of events `from` to `to`, both included, each with its number.
    pub fn rows(&self, from: u32, to: u32) -> impl Iterator<Item = (u32, &EventRow)> + '_ {
        let from = from.max(self.rows.first_index() as u32);
        self.rows
            .range(from as usize, to as usize + 1)
            .enumerate()
            .map(move |(offset, row)| (from + offset as u32, row))
    }

    pub fn message(&self, serial: u32) -> Option<&MessageRow> {
        self.messages.get(serial as usize)
    }

    /// Number of messages sent, copies included.
    pub fn messages(&self) -> u32 {
        self.messages.len() as u32
    }

    /// Serials of the messages sent at events `from` to `to`, both included.
    pub fn sent_between(&self, from: u32, to: u32) -> std::ops::Range<u32> {
        let start = self.row(from.max(self.rows.first_index() as u32)).map_or(self.messages(), |row| row.first_sent);
        let end = self.row(to.saturating_add(1)).map_or(self.messages(), |row| row.first_sent);
        start..end
    }

    /// Action of this event, if it was a request or a fault.
    pub fn act(&self, event: u32) -> Option<&Action> {
        let index = self.actions.binary_search_by_key(&event, |(event, _)| *event).ok()?;
        Some(&self.actions[index].1)
    }

    /// All requests and faults of events `from` to `to`, both included.
    pub fn acts(&self, from: u32, to: u32) -> &[(u32, Action)] {
        let start = self.actions.partition_point(|(event, _)| *event < from);
        let end = self.actions.partition_point(|(event, _)| *event <= to);
        &self.actions[start..end]
    }

    pub fn decisions(&self) -> &[Decision] {
        &self.decisions
    }

    pub fn refused(&self) -> &[(Decision, Refusal)] {
        &self.refused_decisions
    }

    /// Decisions, role changes, faults and violations, in order.
    pub fn interesting(&self) -> &[u32] {
        &self.interesting_events
    }

    /// Reading of the clock of this process at this event, before the event changes it. It needs no replay, and is the
    /// physical part of a hybrid timestamp.
    pub fn clock(&self, event: u32, process: ProcessId) -> Time {
        let true_time = self.row(event).map_or(Time::ZERO, |row| row.at).after(self.head.epoch().0);
        if event == 0 && self.lens_events.is_some() {
            // A process's view lists a change before its first known event under the start, although it came later.
            return self.world_at(0).clock(process).unwrap_or(true_time);
        }
        self.clock_after(event.saturating_sub(1), process).at(true_time)
    }

    /// The clock of this process as this event leaves it.
    pub fn clock_after(&self, event: u32, process: ProcessId) -> PhysicalClock {
        let changes = self.clock_changes(process);
        let last = changes[..changes.partition_point(|(at, _)| *at <= event)].last();
        last.map_or(PhysicalClock::perfect(Time::ZERO), |(_, clock)| *clock)
    }

    /// The events that set this process's clock or changed its rate, in order, each with the clock that it left.
    pub fn clock_changes(&self, process: ProcessId) -> &[(u32, PhysicalClock)] {
        self.clock_changes.get(&process).map_or(&[], Vec::as_slice)
    }

    /// The names of the processes, from the algorithm's roles or from a recorded run. It's empty if they go by letters.
    pub fn names(&self) -> ProcessNames<'_> {
        self.algorithm().names()
    }

    pub fn algorithm(&self) -> &Rc<dyn DynAlgorithm> {
        self.head.algorithm()
    }

    pub fn plan(&self) -> &Rc<Plan> {
        self.head.plan()
    }

    /// Assumptions of the algorithm that this run does not meet.
    pub fn unmet_assumptions(&self) -> Vec<UnmetAssumption> {
        self.plan().all_unmet_assumptions(&**self.algorithm())
    }

    /// World after the newest event.
    pub fn head(&self) -> &Rc<World> {
        &self.head
    }

    /// The time of the event that [`Recording::record`] would add, or `None` if nothing can happen.
    pub fn next_event_time(&self) -> Option<Time> {
        let next = self.decisions.binary_search_by_key(&self.last(), |decision| decision.after);
        match next.map(|index| self.decisions[index].action.directive()) {
            Ok(Some(Directive::Wait { micros })) => Some(self.head.now().after(micros)),
            Ok(_) => Some(self.head.now()),
            Err(_) => self.head.next_event_time(),
        }
    }

    /// Whether this action is what happens next anyway. Then doing it is only a step forward.
    pub fn happens_next(&self, event: u32, action: &Action) -> bool {
        let Some(row) = self.row(event + 1) else { return false };
        match action {
            Action::Deliver { message } => {
                let arrives = row.kind == EventKind::Deliver || row.kind.is_lost_arrival();
                arrives && self.message(row.message).is_some_and(|sent| sent.id == *message)
            }
            Action::Fire { process, timer } => {
                matches!(row.kind, EventKind::Fire | EventKind::Local) && row.process == *process && row.timer == *timer
            }
            other => self.act(event + 1) == Some(other),
        }
    }

    /// Fork in which `action` happens right after `event`. It shares everything up to there with this recording. It is
    /// recorded up to that action.
    pub fn fork(&self, event: u32, action: &Action) -> Result<Recording, Refusal> {
        let event = event.clamp(self.first(), self.last());
        if event - self.first() + 1 >= MAX_EVENTS {
            return Err(Refusal::TooLong(MAX_EVENTS));
        }
        let world = self.world_at(event);
        if let Some(refusal) = world.refusal(action) {
            return Err(refusal);
        }
        let mut fork = self.clone();
        fork.truncate_after(event, world);
        fork.decisions.push(Decision { after: event, action: action.clone() });
        fork.record();
        Ok(fork)
    }

    /// Recording up to this event, with other decisions after it, in the order of their events.
    pub fn truncated_with(&self, event: u32, decisions: impl IntoIterator<Item = Decision>) -> Recording {
        let event = event.clamp(self.first(), self.last());
        let mut fork = self.clone();
        fork.truncate_after(event, self.world_at(event));
        fork.decisions.extend(decisions.into_iter().filter(|decision| decision.after >= event));
        debug_assert!(fork.decisions.is_sorted_by_key(|decision| decision.after));
        fork
    }

    /// Happened-before relation up to the newest event. Events that were forgotten before it was first needed count as
    /// events without a process.
    pub fn causal_order(&self) -> Ref<'_, CausalOrder> {
        if self.causal_order.borrow().len() < self.len() {
            let mut causal_order = self.causal_order.borrow_mut();
            let causal_order = Rc::make_mut(&mut causal_order);
            causal_order.skip_to(self.rows.first_index() as u32);
            for (_, row) in self.rows(causal_order.len(), self.last()) {
                causal_order.push(row, |serial| self.message(serial).map(|message| (message.id.from, message.sent)));
            }
        }
        Ref::map(self.causal_order.borrow(), |causal_order| &**causal_order)
    }

    /// Runs the plan again with another script, as far as this recording goes. Returns the new recording, and the last
    /// event that the two share. Decisions after that event are left out. `decisions` are those of this run, or fewer.
    pub fn rerun_with_script(&self, script: Vec<ScriptEntry>, decisions: &[Decision]) -> (Recording, u32) {
        let (mut fork, mut last_shared) = self.with_script(script, decisions);
        while fork.len() < self.len() {
            let next = last_shared + 1;
            if fork.last() == last_shared {
                if !fork.record() {
                    break;
                }
                if fork.row(next) == self.row(next) && fork.act(next) == self.act(next) {
                    last_shared = next;
                } else {
                    fork.decisions.retain(|decision| decision.after <= last_shared);
                }
            } else if !fork.record() {
                break;
            }
        }
        fork.decisions.retain(|decision| decision.after < fork.rows.len() as u32);
        (fork, last_shared)
    }

    /// Recording with another script, cut back to an event before which the two scripts make no difference.
    pub fn with_script(&self, script: Vec<ScriptEntry>, decisions: &[Decision]) -> (Recording, u32) {
        let old = &self.plan().script;
        let common_entries = old.iter().zip(&script).take_while(|(old, new)| old == new).count();
        let last_shared = if old[common_entries..]
            .iter()
            .chain(&script[common_entries..])
            .any(|entry| matches!(entry.when, When::Once(_)))
        {
            0
        } else {
            // Entries are taken in order, so nothing beyond the first that differs can have happened before it.
            let last_unaffected = |script: &[ScriptEntry]| match script.get(common_entries).map(|entry| entry.when) {
                Some(When::At(at)) => self.last_event_before(at),
                Some(When::After(events)) => events,
                Some(When::Once(_)) | None => self.last(),
            };
            last_unaffected(old).min(last_unaffected(&script)).min(self.last())
        };
        let common_decisions = self.decisions.iter().zip(decisions).take_while(|(old, new)| old == new).count();
        let last_unaffected =
            |decisions: &[Decision]| decisions.get(common_decisions).map_or(last_shared, |decision| decision.after);
        let last_shared = last_shared.min(last_unaffected(&self.decisions)).min(last_unaffected(decisions));
        let plan = Rc::new(Plan { script, ..(**self.plan()).clone() });
        let mut fork = self.truncated_with(last_shared, decisions.iter().cloned());
        for keyframe in &mut fork.keyframes {
            keyframe.world = Rc::new(keyframe.world.with_plan(plan.clone()));
        }
        fork.head = Rc::new(fork.head.with_plan(plan));
        (fork, last_shared)
    }

    /// Last event before this time; the first that is not forgotten if there is none.
    pub fn last_event_before(&self, at: Time) -> u32 {
        let (mut low, mut high) = (self.first(), self.len());
        while low < high {
            let middle = low + (high - low) / 2;
            if self.row(middle).is_some_and(|row| row.at < at) { low = middle + 1 } else { high = middle }
        }
        low.saturating_sub(1).max(self.first())
    }

    /// Approximate memory of this recording in bytes, shared parts included.
    pub fn bytes(&self) -> usize {
        let row_bytes =
            self.rows.retained_len() * size_of::<EventRow>() + self.messages.retained_len() * size_of::<MessageRow>();
        let keyframe_bytes = |Keyframe { world, state_bytes, .. }: &Keyframe| {
            let host_bytes = world.hosts().len() * size_of::<Host>();
            size_of::<World>() + world.pending().len() * size_of::<crate::sim::Pending>() + host_bytes + state_bytes
        };
        row_bytes
            + self.keyframes.iter().map(keyframe_bytes).sum::<usize>()
            + self.interesting_events.len() * 4
            + self.density.borrow().bytes()
    }

    /// Removes everything after `event`, whose world is `world`.
    pub(super) fn truncate_after(&mut self, event: u32, world: Rc<World>) {
        self.rows.truncate(event as usize + 1);
        self.messages.truncate(world.serials() as usize);
        self.keyframes.truncate(self.keyframes.partition_point(|keyframe| keyframe.event <= event));
        self.actions.truncate(self.actions.partition_point(|(at, _)| *at <= event));
        self.interesting_events.truncate(self.interesting_events.partition_point(|at| *at <= event));
        for (_, changes) in self.clock_changes.iter_mut() {
            changes.truncate(changes.partition_point(|(at, _)| *at <= event));
        }
        self.decisions.retain(|decision| decision.after < event);
        self.refused_decisions.retain(|(decision, _)| decision.after < event);
        (*self.recent_worlds.get_mut(), *self.intermediate_worlds.get_mut()) = Default::default();
        self.state_size = StateSize::default();
        if self.causal_order.get_mut().len() > event + 1 {
            Rc::make_mut(self.causal_order.get_mut()).truncate(event + 1);
        }
        if self.density.get_mut().len() > event + 1 {
            Rc::make_mut(self.density.get_mut()).truncate(event + 1);
        }
        // Messages that ended after `event` are in flight again, with the due times that they have in `world`.
        let in_flight_again: Vec<u32> = (self.messages.first_index() as u32..self.messages())
            .filter(|&serial| self.message(serial).is_some_and(|row| row.ended != NEVER && row.ended > event))
            .collect();
        for serial in in_flight_again {
            if let Some(row) = self.messages.get_mut(serial as usize) {
                (row.ended, row.fate) = (NEVER, DeliveryStatus::InFlight);
            }
        }
        for pending in world.pending() {
            let PendingEvent::Message(message) = &pending.what else { continue };
            if let Some(row) = self.messages.get_mut(message.serial as usize) {
                (row.due, row.waited) = (pending.due, message.waited);
                (row.kind, row.sign, row.forged) = (message.kind, message.sign, message.forged);
            }
        }
        self.head = world;
    }

    /// Records the event that the scratch step reports.
    pub(super) fn record_step(&mut self) {
        let event = self.len();
        let step = &mut self.scratch_step;
        for sent in &step.sent {
            self.messages.push(MessageRow::new(sent, event));
        }
        for (serial, fate) in &step.fates {
            if let Some(row) = self.messages.get_mut(*serial as usize) {
                (row.fate, row.ended) = (*fate, event);
            }
        }
        for (serial, due) in &step.moved {
            if let Some(row) = self.messages.get_mut(*serial as usize) {
                (row.due, row.moved) = (*due, true);
                row.waited |= step.row.kind == EventKind::Heal;
            }
        }
        for (serial, kind, sign) in &step.forged {
            if let Some(row) = self.messages.get_mut(*serial as usize) {
                (row.kind, row.sign, row.forged) = (*kind, *sign, true);
            }
        }
        if let Some(action) = step.act.take() {
            self.actions.push((event, action));
        }
        let changed_clocks = match step.row.at_process() {
            Some(process) if step.row.has(flags::CLOCK) => process.0..process.0 + 1,
            None if event == 0 && step.row.has(flags::CLOCK) => 0..self.head.plan().processes,
            _ => 0..0,
        };
        if step.row.is_interesting() {
            self.interesting_events.push(event);
        }
        self.rows.push(step.row);
        changed_clocks.for_each(|process| self.record_clock(event, ProcessId(process)));
    }

    /// Notes that the process has had its present clock since this event.
    pub(super) fn record_clock(&mut self, event: u32, process: ProcessId) {
        if let Some(clock) = self.head.host(process).and_then(Host::physical_clock) {
            self.clock_changes.get_or_insert_with(process, Vec::new).push((event, *clock));
        }
    }
}

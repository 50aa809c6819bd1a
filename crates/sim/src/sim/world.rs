//! World: the whole system as one value, and its one transition function.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use super::action::{Action, Refusal};
use super::automatic::PastRequests;
use super::budget::Account;
use super::client_monitor::ClientMonitor;
use super::directive::{Directions, Directive};
use super::dyn_value::DynValue;
use super::erased::DynAlgorithm;
use super::known_handler::Expectation;
use super::parts::{CutLink, Host, InFlight, Pending, PendingEvent};
use super::plan::Plan;
use super::property::{DynGlobalState, FirstViolation, LivenessProgress, PropertyStatus, Violation};
use super::referee::observe_request;
use super::running::HandlerCall;
use super::script::{PatternWatch, SkippedEntries};
use super::spare_ghost::retire_ghost;
use super::step::{Cause, DeliveryStatus, EventKind, EventRow, NO_PROCESS, Step, flags};
use super::verdict::SkippedEvents;
use crate::clocks;
use crate::faults::Fault;
use crate::links::Network;
use crate::model::{
    Digest, Map, ProcessId, ProcessNames, Role, RoleStyle, StateHasher, Time, Variable, digest_of, interned,
};

/// World: every process's state, every message in flight, every pending timer, every fault in force. Cheap to clone.
#[derive(Clone)]
pub struct World {
    pub(super) algorithm: Rc<dyn DynAlgorithm>,
    pub(super) plan: Rc<Plan>,
    pub(super) now: Time,
    /// True time at the start of the run.
    epoch: Time,
    /// Number of events so far; event 0 is the start.
    pub(super) event_count: u32,
    /// Number of messages sent, copies included.
    pub(super) next_serial: u32,
    /// Counter that orders pending events which are due at the same time.
    next_tie_break: u32,
    /// Index of the next script entry among those that are taken in order.
    pub(super) script_index: u32,
    pub(super) pattern_watch: Option<Rc<PatternWatch>>,
    pub(super) skipped_entries: SkippedEntries,
    pub(super) hosts: Vec<Rc<Host>>,
    /// Pending events, the latest first, so that the next is the last.
    pub(super) pending: VecDeque<Pending>,
    /// Number of held and waiting messages and of paused processes. While it is 0, the next event is simply the
    /// earliest.
    pub(super) obstacle_count: u32,
    /// Directed links that are cut.
    pub(super) cuts: Rc<Map<(ProcessId, ProcessId), CutLink>>,
    /// Rules for single links; `None` where there is no link.
    pub(super) link_overrides: Rc<Map<(ProcessId, ProcessId), Option<Network>>>,
    /// Whether the plan uses link features beyond delay, loss, duplication and FIFO order. If not, sending takes a fast
    /// path.
    pub(super) has_unusual_links: bool,
    /// Whether the processes follow a record.
    pub(super) is_recorded: bool,
    /// State of the omniscient observer.
    pub(super) ghost: Rc<dyn DynValue>,
    pub(super) client_monitor: Option<Rc<dyn ClientMonitor>>,
    pub(super) violations: Rc<Vec<FirstViolation>>,
    /// Number of lost messages that the algorithm assumes to arrive, by link.
    pub(super) loss_counts: Rc<Map<(ProcessId, ProcessId), u32>>,
    /// Time of the last action of the script or the user, or the new arrival time of a message that it delayed.
    /// Liveness bounds count from here. An early delivery does not move it.
    last_disturbance: Time,
    pub(super) digest: Digest,
    /// What a search already knows about the next event.
    pub(super) expectation: Option<Expectation>,
    /// What directives have prescribed, if there were any.
    pub(super) directions: Option<Rc<Directions>>,
    pub(super) past_requests: PastRequests,
    /// The last process whose armed crash was overtaken by another crash, or replaced by one.
    pub(super) overtaken_crash: Option<ProcessId>,
    pub(super) account: Account,
    /// The safety properties that weren't judged after some event, if there are any.
    pub(super) skips: Option<Rc<Vec<SkippedEvents>>>,
}

impl World {
    /// Starts every process. `step` reports the start as event 0.
    pub fn new(algorithm: Rc<dyn DynAlgorithm>, plan: Rc<Plan>, step: &mut Step) -> World {
        World::start(algorithm, plan, step, &mut |_, _| {})
    }

    /// Like [`World::new`], but it also shows the step after each process has started.
    pub(super) fn start(
        algorithm: Rc<dyn DynAlgorithm>,
        plan: Rc<Plan>,
        step: &mut Step,
        after_each: &mut dyn FnMut(ProcessId, &Step),
    ) -> World {
        let process_count = plan.processes;
        let host = Rc::new(Host::unstarted());
        let (ghost, watch, epoch) = (algorithm.ghost(), PatternWatch::new(&plan), clocks::epoch(&plan.clocks));
        let link_overrides = Rc::new(super::transit::link_overrides(&plan));
        let has_unusual_links =
            !link_overrides.is_empty() || plan.network.has_rare_features() || !plan.timing.is_asynchronous();
        let is_recorded = algorithm.recorded().is_some();
        let client_monitor = algorithm.client_monitor();
        let mut world = World {
            algorithm,
            plan,
            now: Time::ZERO,
            epoch,
            event_count: 0,
            next_serial: 0,
            next_tie_break: 0,
            script_index: 0,
            pattern_watch: watch,
            skipped_entries: SkippedEntries::default(),
            hosts: vec![host; usize::from(process_count)],
            pending: VecDeque::new(),
            obstacle_count: 0,
            cuts: Rc::default(),
            link_overrides,
            has_unusual_links,
            is_recorded,
            ghost,
            client_monitor,
            violations: Rc::default(),
            loss_counts: Rc::default(),
            last_disturbance: Time::ZERO,
            digest: Digest::new(),
            expectation: None,
            directions: None,
            past_requests: PastRequests::default(),
            overtaken_crash: None,
            account: Account::new(),
            skips: None,
        };
        world.take_initial_draws();
        world.init_clocks();
        world.begin_event(EventKind::Start, NO_PROCESS, Cause::Clock, step);
        // The start is one event of all processes, so it has run every line of a program that any of them has.
        let mut lines = Vec::new();
        for process in ProcessId::all(process_count) {
            world.run_handler(process, HandlerCall::Start, step);
            world.update_client_monitor(process, step);
            after_each(process, step);
            for line in step.effects.steps.iter().filter(|_| world.plan.program.is_some()) {
                if !lines.contains(line) {
                    lines.push(*line);
                }
            }
        }
        if !lines.is_empty() {
            step.effects.steps = lines;
        }
        step.row.process = NO_PROCESS;
        if !world.plan.clocks.is_empty() {
            step.row.flags |= flags::CLOCK;
        }
        world.finish_event(None, step);
        world
    }

    /// Applies an action, or returns the reason why it cannot happen. A refused action changes nothing.
    pub fn apply(&mut self, action: &Action, cause: Cause, step: &mut Step) -> Result<(), Refusal> {
        self.refusal(action).map_or(Ok(()), Err)?;
        match action {
            Action::Directive(Directive::Redirect { entry, to }) => return self.redirect(*entry, *to, step),
            Action::Directive(directive) => {
                self.apply_directive(*directive, cause, step);
                step.act = Some(action.clone());
                self.last_disturbance = self.last_disturbance.max(self.now);
                return Ok(());
            }
            Action::Deliver { message } => match self.find_message(*message) {
                Some(index) => self.run_pending(index, self.now, cause, step),
                None => return Err(Refusal::NotInFlight(*message)),
            },
            Action::Fire { process, timer } => match self.find_timer(*process, *timer) {
                Some(index) => self.run_pending(index, self.now, cause, step),
                None => return Err(Refusal::NotArmed),
            },
            Action::Request { process, offer, argument } => {
                self.note_request(*process, *offer, *argument);
                self.begin_event(EventKind::Request, *process, cause, step);
                self.digest.mix(u64::from(*offer) << 32 | u64::from(*argument));
                observe_request(&*self.algorithm, &mut self.ghost, *process, (*offer, *argument));
                self.run_handler(*process, HandlerCall::Request { offer: *offer, argument: *argument }, step);
                step.act = Some(action.clone());
                self.finish_event(Some(*process), step);
            }
            Action::Fault(fault) => {
                self.apply_fault(fault, cause, step);
                step.act = Some(action.clone());
            }
        }
        // An early delivery does not postpone the bound of a liveness property.
        let disturbed_until = match action {
            Action::Deliver { .. } => return Ok(()),
            // Delaying a duplicate does not hold up progress, so only the original counts.
            Action::Fault(Fault::Delay { message, .. }) if message.copy == 0 => {
                self.find_message(*message).map(|pending_index| self.pending[pending_index].due)
            }
            _ => None,
        };
        self.last_disturbance = self.last_disturbance.max(disturbed_until.unwrap_or(self.now));
        Ok(())
    }

    /// Applies the action that the clock would choose: the script's next entry when it is due, else the earliest event
    /// or automatic request that can happen. An entry that is refused then is skipped. Returns false, with nothing changed, when nothing can
    /// happen.
    pub fn advance(&mut self, step: &mut Step) -> bool {
        let next = self.earliest_enabled();
        let due = next.map(|index| self.pending[index].due);
        let request = self.automatic_request_before(due);
        let due = request.as_ref().map(|(at, _)| *at).or(due);
        if self.script_may_be_due(due) && self.apply_due_entry(due, step) {
            return true;
        }
        if let Some((at, request)) = request {
            return self.make_automatic_request(at, &request, step);
        }
        let Some(index) = next else { return false };
        self.skip_turns_before(self.pending[index].due);
        self.run_pending(index, self.pending[index].due, Cause::Clock, step);
        true
    }

    /// The time of the event that [`World::advance`] would produce, or `None` if nothing can happen.
    #[doc(hidden)]
    pub fn next_event_time(&self) -> Option<Time> {
        let due = self.next_unscripted_time();
        self.next_scripted(due).entry.map(|(at, _)| at).or(due).map(|at| at.max(self.now))
    }

    /// When the earliest event or automatic request that can happen is due.
    pub(super) fn next_unscripted_time(&self) -> Option<Time> {
        let due = self.earliest_enabled().map(|index| self.pending[index].due);
        self.automatic_request_before(due).map(|(at, _)| at).or(due)
    }

    pub fn algorithm(&self) -> &Rc<dyn DynAlgorithm> {
        &self.algorithm
    }

    pub fn plan(&self) -> &Rc<Plan> {
        &self.plan
    }

    pub fn names(&self) -> ProcessNames<'_> {
        self.algorithm.names()
    }

    /// Copy of this world that goes on with another seed. Messages in flight keep their times of arrival.
    pub fn with_seed(&self, seed: u64) -> World {
        let plan = Rc::new(Plan::clone(&self.plan).seed(seed));
        World { plan, ..self.clone() }
    }

    pub fn now(&self) -> Time {
        self.now
    }

    /// True time, which a perfect clock shows. It is later than [`World::now`] where a clock starts behind true time,
    /// because no clock shows a time before zero.
    pub fn true_time(&self) -> Time {
        self.now.after(self.epoch.0)
    }

    /// True time at the start of the run.
    pub fn epoch(&self) -> Time {
        self.epoch
    }

    /// Time on the clock of this process.
    pub fn clock(&self, process: ProcessId) -> Option<Time> {
        self.host(process).map(|host| host.clock(self.true_time()))
    }

    /// Number of messages sent, copies included; the next one gets this serial.
    pub fn serials(&self) -> u32 {
        self.next_serial
    }

    /// Number of events so far, the start included.
    pub fn events(&self) -> u32 {
        self.event_count
    }

    pub fn hosts(&self) -> &[Rc<Host>] {
        &self.hosts
    }

    pub fn host(&self, process: ProcessId) -> Option<&Host> {
        self.hosts.get(process.index()).map(|host| &**host)
    }

    /// When this timer is due, if it is set.
    pub fn timer_due(&self, process: ProcessId, timer: u32) -> Option<Time> {
        self.host(process)?.timers.iter().find(|armed| armed.timer == timer).map(|armed| armed.due)
    }

    /// Whether a message is held, a message waits at a cut, or a process is paused. If not, everything pending can
    /// happen.
    pub fn has_obstacles(&self) -> bool {
        self.obstacle_count > 0
    }

    /// Messages in flight and armed timers, the latest first.
    pub fn pending(&self) -> &VecDeque<Pending> {
        &self.pending
    }

    pub fn role(&self, process: ProcessId) -> Option<Role> {
        let state = self.host(process)?.state.as_ref()?;
        Some(self.algorithm.role(&**state))
    }

    /// Variables of a process; of a crashed one, those on its stable storage.
    pub fn variables(&self, process: ProcessId) -> Vec<Variable> {
        let host = self.host(process);
        match host.and_then(|host| host.state.as_deref()) {
            Some(state) => self.algorithm.variables(state),
            None => self.algorithm.stable_variables(host.and_then(|host| host.stable.as_deref())),
        }
    }

    /// Status of each property, in the algorithm's order.
    pub fn property_statuses(&self) -> Vec<PropertyStatus> {
        (0..self.algorithm.properties().len()).map(|property| self.property_status(property as u8)).collect()
    }

    /// Status of the property at this index of the algorithm's list.
    pub fn property_status(&self, property: u8) -> PropertyStatus {
        let is_safety = || self.has_violated(property);
        match self.property_status_without_excuse(property) {
            PropertyStatus::Broken { violation, event } if !is_safety() => match self.liveness_excuse() {
                Some(excuse) => PropertyStatus::Blocked(format!("{}; {excuse}", violation.sentence)),
                None => PropertyStatus::Broken { violation, event },
            },
            PropertyStatus::Open(why) if self.loses_every_message() => match self.liveness_excuse() {
                Some(excuse) => PropertyStatus::Blocked(format!("{why}; {excuse}")),
                None => PropertyStatus::Open(why),
            },
            status => status,
        }
    }

    /// Status of a property without regard to lost messages. A search that looks for the effects of losses uses it: it
    /// has allowed them.
    pub fn property_status_without_excuse(&self, property: u8) -> PropertyStatus {
        if let Some(violated) = self.violations.iter().find(|violated| violated.property == property) {
            return PropertyStatus::Broken { event: violated.event, violation: violated.violation.clone() };
        }
        match self.progress(property) {
            None => PropertyStatus::Holds,
            Some(LivenessProgress::Reached) => PropertyStatus::Reached,
            Some(LivenessProgress::Blocked(why)) => PropertyStatus::Blocked(why),
            Some(LivenessProgress::NotYet(why)) => {
                let sentence = match self.exceeded_bound(property) {
                    _ if self.is_over() => why,
                    Some(bound) => format!("{why}, even {bound} after the last fault or request"),
                    None => return PropertyStatus::Open(why),
                };
                let variable =
                    self.algorithm.properties().get(usize::from(property)).map_or("", |info| interned(info.name));
                let violation = Violation { process: None, variable, sentence };
                PropertyStatus::Broken { event: self.event_count - 1, violation }
            }
        }
    }

    /// Progress of a liveness property; `None` for a safety property, `Blocked` where the run does not promise it.
    pub fn progress(&self, property: u8) -> Option<LivenessProgress> {
        match self.reason_not_judged(property) {
            Some(reason) => Some(LivenessProgress::Blocked(reason.to_owned())),
            None => self.algorithm.progress(property, &self.liveness_state()),
        }
    }

    /// Processes and observer as they are now, after a step of `touched`.
    pub(super) fn global_state(&self, touched: Option<ProcessId>) -> DynGlobalState<'_> {
        DynGlobalState::new(&self.hosts, &*self.ghost, self.true_time(), touched)
    }

    /// Global state for liveness properties, which also ask whether the run is over.
    pub(super) fn liveness_state(&self) -> DynGlobalState<'_> {
        DynGlobalState { over: self.is_over(), ..self.global_state(None) }
    }

    /// Declared bound of a liveness property, if it has passed since the last fault or request. While anything is cut,
    /// held, paused or slowed down, and on links without a bound, nothing is promised.
    pub fn exceeded_bound(&self, property: u8) -> Option<Time> {
        let has_slow_process = self.hosts.iter().any(|host| host.percent > 100);
        if self.obstacle_count > 0 || !self.cuts.is_empty() || has_slow_process || !self.changed_links().is_empty() {
            return None;
        }
        let (bounded_from, max_delay) = self.plan.bound()?;
        let bound = self.algorithm.bound(property, &self.liveness_state(), max_delay)?;
        (self.now > self.last_disturbance.max(bounded_from).after(bound)).then_some(Time(bound))
    }

    /// First violation of each broken safety property.
    pub fn violations(&self) -> &[FirstViolation] {
        &self.violations
    }

    /// Whether the safety property at this index has been violated in this run.
    pub fn has_violated(&self, property: u8) -> bool {
        self.violations.iter().any(|violation| violation.property == property)
    }

    /// Whether nothing will ever happen by itself: nothing is pending, and neither an automatic request nor an entry
    /// that is left in the script can happen.
    pub fn is_over(&self) -> bool {
        self.pending.is_empty() && self.script_is_over() && self.automatic_request_before(None).is_none()
    }

    /// Rough size in bytes of a copy of all states and messages in flight, and the number of 8-byte words that were
    /// hashed to measure it.
    pub(crate) fn state_size(&self) -> (usize, usize) {
        let mut hasher = StateHasher::for_size();
        let states = self.hosts.iter().flat_map(|host| [&host.state, &host.stable]);
        states.flatten().chain([&self.ghost]).for_each(|object| (**object).print(&mut hasher));
        // Consecutive messages that share a payload count it once.
        let mut last_payload: Option<&Rc<dyn DynValue>> = None;
        for pending in &self.pending {
            let PendingEvent::Message(InFlight { payload, .. }) = &pending.what else { continue };
            if last_payload.replace(payload).is_none_or(|last_payload| !Rc::ptr_eq(last_payload, payload)) {
                (**payload).print(&mut hasher);
            }
        }
        let (hashed_words, copied_words) = hasher.word_counts();
        (8 * copied_words, hashed_words)
    }

    /// Digest that is equal for two worlds with the same events and the same states.
    pub fn digest(&self) -> u64 {
        let mut digest = self.digest;
        for host in &self.hosts {
            digest.mix(host.state.as_ref().map_or(0, |state| state.digest()));
            digest.mix(host.stable.as_ref().map_or(0, |stable| stable.digest()));
        }
        digest.mix(self.ghost.digest());
        digest.value()
    }

    /// Index in `pending` of the earliest event that can happen. Paused processes and held messages are skipped.
    fn earliest_enabled(&self) -> Option<usize> {
        if self.obstacle_count == 0 {
            return self.pending.len().checked_sub(1);
        }
        (0..self.pending.len()).rev().find(|&index| self.pending_refusal(&self.pending[index]).is_none())
    }

    /// Runs the pending event at `index`, at the time `at` or now, whichever is later.
    fn run_pending(&mut self, index: usize, at: Time, cause: Cause, step: &mut Step) {
        let Some(pending) = self.pending.remove(index) else { return };
        self.now = self.now.max(at);
        match pending.what {
            PendingEvent::Timer { process, timer } => {
                let host = Rc::make_mut(&mut self.hosts[process.index()]);
                host.timers.retain(|armed| armed.timer != timer);
                let kind = if self.is_recorded { EventKind::Local } else { EventKind::Fire };
                self.begin_event(kind, process, cause, step);
                self.digest.mix(u64::from(timer));
                step.row.timer = timer;
                self.run_handler(process, HandlerCall::Timer(timer), step);
                self.finish_event(Some(process), step);
            }
            PendingEvent::Message(message) => {
                let id = message.id;
                if message.held {
                    self.obstacle_count -= 1;
                }
                let receiver = &self.hosts[id.to.index()];
                let (kind, loss) = match receiver.state.is_none() {
                    true => (EventKind::LostAtCrashed, Some(DeliveryStatus::ReceiverDown)),
                    false if receiver.faults().is_some() && id.from != id.to && self.omits_to_receive(id) => {
                        (EventKind::Omitted, Some(DeliveryStatus::Omitted))
                    }
                    false if message.corrupt => (EventKind::Corrupted, Some(DeliveryStatus::Corrupted)),
                    false => (EventKind::Deliver, None),
                };
                self.begin_event(kind, id.to, cause, step);
                (step.row.peer, step.row.message) = (id.from, message.serial);
                self.digest.mix(digest_of(&id));
                step.about = Some(message.kind);
                match loss {
                    Some(DeliveryStatus::Corrupted) => self.note_loss(id),
                    Some(DeliveryStatus::Omitted) => self.note_omission(id),
                    _ => {}
                }
                if let Some(fate) = loss {
                    step.fates.push((message.serial, fate));
                    self.finish_event(None, step);
                    return;
                }
                let InFlight { serial, payload, lamport, claims, .. } = message;
                self.run_handler(id.to, HandlerCall::Message { from: claims, payload, lamport }, step);
                let fate =
                    if step.row.has(flags::IGNORED) { DeliveryStatus::Ignored } else { DeliveryStatus::Delivered };
                step.fates.push((serial, fate));
                self.finish_event(Some(id.to), step);
            }
        }
    }

    /// Resets `step` and initialises its row for a new event.
    pub(super) fn begin_event(&mut self, kind: EventKind, process: ProcessId, cause: Cause, step: &mut Step) {
        self.begin_charging();
        step.sent.clear();
        step.fates.clear();
        step.moved.clear();
        step.forged.clear();
        step.effects.clear(0);
        step.done = 0;
        step.about = None;
        step.act = None;
        step.row = EventRow::empty();
        step.row.kind = kind;
        step.row.process = process;
        step.row.at = self.now;
        step.row.first_sent = self.next_serial;
        step.row.flags = match cause {
            Cause::Clock => 0,
            Cause::Script => flags::SCRIPT,
            Cause::User => flags::USER,
        };
        self.digest.mix((kind as u64) << 32 | u64::from(process.0));
        self.digest.mix(self.now.0);
    }

    /// Evaluates the properties and counts the event. `touched` is the process whose handler ran.
    pub(super) fn finish_event(&mut self, touched: Option<ProcessId>, step: &mut Step) {
        step.row.sent = u16::try_from(step.sent.len()).unwrap_or(u16::MAX);
        if let Some(host) = step.row.at_process().and_then(|process| self.hosts.get(process.index())) {
            step.row.lamport = host.lamport;
            match &host.state {
                // `run_handler` has set the role already.
                Some(_) if touched.is_some() && !step.row.kind.is_fault() => {}
                Some(state) => {
                    let (role, badge) = self.algorithm.role_and_badge(&**state);
                    step.row.set_role(role, badge);
                }
                None => (step.row.role, step.row.badge) = (RoleStyle::Plain, 0),
            }
        }
        let old_violation_count = self.violations.len();
        let notes = RefCell::default();
        let mut global = DynGlobalState::new(&self.hosts, &*self.ghost, self.true_time(), touched);
        global.notes = Some(&notes);
        let new_ghost = match self.expectation.take() {
            Some(Expectation { is_safe: true, .. }) => self.algorithm.watch(&global),
            _ => self.algorithm.watch_and_check(&global, self.event_count, &mut self.violations),
        };
        if let Some(ghost) = new_ghost {
            retire_ghost(std::mem::replace(&mut self.ghost, ghost));
        }
        if self.violations.len() > old_violation_count {
            step.row.flags |= flags::VIOLATION;
        }
        self.update_client_monitor(step.row.process, step);
        self.event_count += 1;
        self.finish_charging(step.effects.costliest, notes.into_inner());
        if self.pattern_watch.is_some() {
            self.update_pattern_watch(step);
        }
    }

    /// Inserts a pending event; of those due at the same time, the first inserted happens first. Returns its tie-break
    /// number.
    pub(super) fn schedule(&mut self, due: Time, what: PendingEvent) -> u32 {
        let tie_break = self.next_tie_break;
        self.next_tie_break += 1;
        let index = self.search_pending(due, tie_break).unwrap_or_else(|index| index);
        // A copy of a world has no room to spare, and doubling each of the copies in a search would waste memory.
        if self.pending.len() == self.pending.capacity() {
            self.pending.reserve_exact(4 + self.pending.len() / 8);
        }
        self.pending.insert(index, Pending { due, tie_break, what });
        tie_break
    }

    /// Binary search for (`due`, `tie_break`) in the pending events, which are sorted from latest to earliest.
    pub(super) fn search_pending(&self, due: Time, tie_break: u32) -> Result<usize, usize> {
        // Both are packed into one number, which compares without a branch: this runs several times for each event.
        let key = |due: Time, tie_break: u32| u128::from(due.0) << 32 | u128::from(tie_break);
        self.pending.binary_search_by(|pending| key(due, tie_break).cmp(&key(pending.due, pending.tie_break)))
    }

    /// Style of the role of a process, for pictures of a moment. A crashed process has the plain style.
    pub fn style(&self, process: ProcessId) -> RoleStyle {
        self.role(process).map_or(RoleStyle::Plain, |role| role.style)
    }
}

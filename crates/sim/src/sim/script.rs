//! Fault script of a plan: when its entries are due, and whether they happened.
//!
//! Entries with a time or a number of events are taken strictly in order. Entries that wait for a pattern of events
//! (the k-th message of a kind, an election, a crash) are independent of that order: each is due once, as soon as its
//! pattern has occurred. If nothing is pending, the next entry happens at once. A refused entry is skipped, which
//! [`World::script_status`] reports.

use std::rc::Rc;

use super::action::{Action, Refusal};
use super::directive::Directive;
use super::effects::{Effect, LayeredEffect};
use super::plan::{Plan, ScriptEntry};
use super::step::{Cause, EventKind, Step, flags};
use super::world::World;
use crate::faults::{EventPattern, EventPatternKind, When};
use crate::model::{ProcessId, Time, digest_of};

/// State of the script's entries that wait for a pattern of events.
#[derive(Clone)]
pub(super) struct PatternWatch {
    /// Entries whose pattern has not occurred often enough: index, and number of occurrences still needed.
    waiting: Vec<(u32, u32)>,
    /// Entries whose pattern has occurred: due time and index, the earliest first.
    due: Vec<(Time, u32)>,
}

/// Entry of the script that was refused when it was due.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SkippedEntry {
    index: u32,
    event: u32,
    refusal: Refusal,
}

/// All skipped entries. Worlds share the older ones, so that a keyframe costs no more in a run that skipped much.
#[derive(Clone, Default)]
pub(super) struct SkippedEntries {
    full_chunks: Rc<Vec<Rc<Vec<SkippedEntry>>>>,
    /// Newest entries, fewer than [`CHUNK_LEN`].
    tail: Rc<Vec<SkippedEntry>>,
}

const CHUNK_LEN: usize = 64;

impl SkippedEntries {
    fn push(&mut self, skipped: SkippedEntry) {
        Rc::make_mut(&mut self.tail).push(skipped);
        if self.tail.len() == CHUNK_LEN {
            Rc::make_mut(&mut self.full_chunks).push(std::mem::take(&mut self.tail));
        }
    }

    fn iter(&self) -> impl Iterator<Item = &SkippedEntry> {
        self.full_chunks.iter().flat_map(|chunk| chunk.iter()).chain(self.tail.iter())
    }

    fn find(&self, index: u32) -> Option<&SkippedEntry> {
        self.iter().find(|skipped| skipped.index == index)
    }
}

/// State of one entry of the script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScriptEntryStatus {
    /// Not due yet.
    Waiting,
    Done,
    /// Refused after this event, for this reason.
    Refused {
        event: u32,
        refusal: Refusal,
    },
}

impl PatternWatch {
    pub(super) fn fingerprint(&self) -> u64 {
        digest_of(&(&self.waiting, &self.due))
    }

    pub(super) fn new(plan: &Plan) -> Option<Rc<PatternWatch>> {
        let waiting_entry = |(index, entry): (usize, &ScriptEntry)| match entry.when {
            When::Once(pattern) => Some((index as u32, pattern.count.max(1))),
            When::At(_) | When::After(_) => None,
        };
        let waiting: Vec<_> = plan.script.iter().enumerate().filter_map(waiting_entry).collect();
        (!waiting.is_empty()).then(|| Rc::new(PatternWatch { waiting, due: Vec::new() }))
    }
}

/// The entry that happens next, and the state of the script after it.
pub(super) struct NextScripted {
    /// Its time and its index, unless no entry is due.
    pub entry: Option<(Time, u32)>,
    script_index: u32,
    /// The number of triggered entries that are used up.
    triggered_count: usize,
    skipped: Vec<SkippedEntry>,
}

impl World {
    /// Next entry of the script among those that are taken in order.
    pub fn next_entry(&self) -> Option<&ScriptEntry> {
        let rest = self.plan.script.get(self.script_index as usize..).unwrap_or_default();
        rest.iter().find(|entry| !matches!(entry.when, When::Once(_)))
    }

    /// Skips [`World::next_entry`] if it would be refused now. Returns whether it did.
    pub fn skip_refused_entry(&mut self) -> bool {
        let mut rest = (0..).zip(&self.plan.script).skip(self.script_index as usize);
        let Some((index, entry)) = rest.find(|(_, entry)| !matches!(entry.when, When::Once(_))) else { return false };
        let Some(refusal) = self.entry_refusal(&entry.act) else { return false };
        self.advance_script(index + 1, 0, vec![SkippedEntry { index, event: self.events() - 1, refusal }]);
        true
    }

    /// The indexes of the entries that have been skipped, and of those that [`World::advance`] would skip now, in the
    /// order in which they were due.
    pub fn skipped_entries(&self) -> Vec<u32> {
        let imminent = self.next_scripted(self.next_unscripted_time()).skipped;
        self.skipped_entries.iter().chain(&imminent).map(|skipped| skipped.index).collect()
    }

    /// When this entry of the script is due, or the present if it has no time of its own or that has passed.
    pub fn entry_time(&self, index: u32) -> Time {
        let mut triggered = self.pattern_watch.iter().flat_map(|watch| &watch.due);
        match self.plan.script.get(index as usize).map(|entry| entry.when) {
            Some(When::At(at)) => at.max(self.now),
            _ => triggered.find(|(_, other)| *other == index).map_or(self.now, |(at, _)| self.now.max(*at)),
        }
    }

    /// This entry of the script as a request to another process. It's `None` if the entry isn't a request.
    pub fn redirected_request(&self, index: u32, process: ProcessId) -> Option<Action> {
        let Action::Request { offer, argument, .. } = self.plan.script.get(index as usize)?.act else { return None };
        Some(Action::Request { process, offer, argument })
    }

    /// Makes this entry's request at another process.
    pub(super) fn redirect(&mut self, index: u32, process: ProcessId, step: &mut Step) -> Result<(), Refusal> {
        let request = self.redirected_request(index, process).ok_or(Refusal::NoOffer)?;

        // If the entry is only about to be skipped, that has to happen now, or the script could still make it too.
        if self.skipped_entries.find(index).is_none() {
            let next = self.search_script(self.next_unscripted_time(), Some(index));
            self.advance_script(next.script_index, next.triggered_count, next.skipped);
        }
        self.apply(&request, Cause::Script, step)
    }

    /// Why the script can't do this now. Checking a redirection searches the script, so it can't be a part of it.
    fn entry_refusal(&self, action: &Action) -> Option<Refusal> {
        match action {
            Action::Directive(Directive::Redirect { .. }) => {
                Some(Refusal::Algorithm("a script can't redirect its own requests"))
            }
            _ => self.refusal(action),
        }
    }

    /// Applies the script's next entry if it is due no later than `next_event_at`, the time of the earliest pending
    /// event. Refused entries are skipped. Returns whether an entry was applied.
    pub(super) fn apply_due_entry(&mut self, next_event_at: Option<Time>, step: &mut Step) -> bool {
        let NextScripted { entry, script_index, triggered_count, skipped } = self.next_scripted(next_event_at);
        // Where nothing can happen at all, the world stays as it is.
        if entry.is_some() || next_event_at.is_some() {
            self.advance_script(script_index, triggered_count, skipped);
        }
        let Some((at, index)) = entry else { return false };
        self.now = self.now.max(at);
        let plan = self.plan.clone();
        self.apply(&plan.script[index as usize].act, Cause::Script, step).is_ok()
    }

    /// Finds the first entry that is due no later than `next_event_at` and isn't refused.
    pub(super) fn next_scripted(&self, next_event_at: Option<Time>) -> NextScripted {
        self.search_script(next_event_at, None)
    }

    /// Like [`World::next_scripted`], but the search stops once it has skipped the entry `last`.
    fn search_script(&self, next_event_at: Option<Time>, last: Option<u32>) -> NextScripted {
        let plan = &self.plan;
        let (mut script_index, mut triggered_count, mut skipped) = (self.script_index, 0, Vec::new());
        loop {
            while plan.script.get(script_index as usize).is_some_and(|entry| matches!(entry.when, When::Once(_))) {
                script_index += 1;
            }
            let ordered_due_at =
                plan.script.get(script_index as usize).and_then(|entry| self.due_time(entry.when, next_event_at));
            let triggered = self.pattern_watch.as_ref().and_then(|watch| watch.due.get(triggered_count)).copied();
            let triggered = triggered.filter(|(at, _)| next_event_at.is_none_or(|next_event_at| *at <= next_event_at));
            let (at, index) = match (triggered, ordered_due_at) {
                (Some((at, index)), ordered_due_at) if ordered_due_at.is_none_or(|other| at <= other) => {
                    triggered_count += 1;
                    (at, index)
                }
                (_, Some(at)) => {
                    script_index += 1;
                    (at, script_index - 1)
                }
                (_, None) => return NextScripted { entry: None, script_index, triggered_count, skipped },
            };
            let action = &plan.script[index as usize].act;
            if let Some(refusal) = self.entry_refusal(action) {
                skipped.push(SkippedEntry { index, event: self.events() - 1, refusal });
                if last == Some(index) {
                    return NextScripted { entry: None, script_index, triggered_count, skipped };
                }
                continue;
            }
            return NextScripted { entry: Some((at, index)), script_index, triggered_count, skipped };
        }
    }

    /// Whether an entry could be due no later than `next_event_at`. Called before every event, so it must be cheap.
    pub(super) fn script_may_be_due(&self, next_event_at: Option<Time>) -> bool {
        let may_be_due = |when| matches!(when, When::Once(_)) || self.due_time(when, next_event_at).is_some();
        let is_ordered_due =
            self.plan.script.get(self.script_index as usize).is_some_and(|entry| may_be_due(entry.when));
        is_ordered_due || self.pattern_watch.as_ref().is_some_and(|watch| !watch.due.is_empty())
    }

    /// Time at which an entry that is taken in order happens, if that is no later than `next_event_at`.
    fn due_time(&self, when: When, next_event_at: Option<Time>) -> Option<Time> {
        match when {
            When::At(at) => next_event_at.is_none_or(|next_event_at| at <= next_event_at).then_some(at),
            When::After(events) => (self.events() > events || next_event_at.is_none()).then_some(self.now),
            When::Once(_) => None,
        }
    }

    fn advance_script(&mut self, script_index: u32, triggered_count: usize, skipped: Vec<SkippedEntry>) {
        self.script_index = script_index;
        if triggered_count > 0
            && let Some(watch) = &mut self.pattern_watch
        {
            Rc::make_mut(watch).due.drain(..triggered_count);
        }
        for skipped in skipped {
            self.skipped_entries.push(skipped);
        }
    }

    /// Counts the patterns that an event matches, and makes entries due.
    pub(super) fn update_pattern_watch(&mut self, step: &Step) {
        let Some(watch) = &mut self.pattern_watch else { return };
        if watch.waiting.is_empty() {
            return;
        }
        let (plan, now) = (&self.plan, self.now);
        let matches_and_delay = |index: u32| match plan.script[index as usize].when {
            When::Once(pattern) => (occurrences(&pattern, step), pattern.then),
            When::At(_) | When::After(_) => (0, 0),
        };
        if watch.waiting.iter().all(|(index, _)| matches_and_delay(*index).0 == 0) {
            return;
        }
        let PatternWatch { waiting: remaining, due } = Rc::make_mut(watch);
        remaining.retain_mut(|(index, remaining)| {
            let (count, delay) = matches_and_delay(*index);
            *remaining = remaining.saturating_sub(count);
            if *remaining == 0 {
                let at = now.after(delay);
                let insert_at = due.partition_point(|entry| *entry <= (at, *index));
                due.insert(insert_at, (at, *index));
            }
            *remaining > 0
        });
    }

    /// Whether all remaining entries that are ordered or already triggered would be refused in the current state.
    pub(super) fn script_is_over(&self) -> bool {
        let is_refused = |index: usize| self.entry_refusal(&self.plan.script[index].act).is_some();
        let is_ordered = |index: &usize| !matches!(self.plan.script[*index].when, When::Once(_));
        (self.script_index as usize..self.plan.script.len()).filter(is_ordered).all(is_refused)
            && self.pattern_watch.iter().flat_map(|watch| &watch.due).all(|(_, index)| is_refused(*index as usize))
    }

    /// The same world under another plan. Its script must agree with the old one about everything that has happened
    /// yet.
    pub fn with_plan(&self, plan: Rc<Plan>) -> World {
        let mut world = self.clone();
        world.plan = plan;
        if world.events() == 1 {
            world.pattern_watch = PatternWatch::new(&world.plan);
        }
        world
    }

    /// State of each entry of the script at this moment.
    pub fn script_status(&self) -> Vec<ScriptEntryStatus> {
        let is_over = self.is_over();
        let last_event = self.events() - 1;
        let status_of = |(index, entry): (usize, &super::ScriptEntry)| {
            let index = index as u32;
            if let Some(SkippedEntry { event, refusal, .. }) = self.skipped_entries.find(index) {
                return ScriptEntryStatus::Refused { event: *event, refusal: refusal.clone() };
            }
            match self.entry_refusal(&entry.act) {
                Some(refusal) if is_over && self.is_scheduled(index, entry) => {
                    ScriptEntryStatus::Refused { event: last_event, refusal }
                }
                _ if self.awaits_turn(index, entry) => ScriptEntryStatus::Waiting,
                _ => ScriptEntryStatus::Done,
            }
        };
        self.plan.script.iter().enumerate().map(status_of).collect()
    }

    /// Whether this entry of the script has neither been played nor skipped yet.
    pub fn awaits_turn(&self, index: u32, entry: &ScriptEntry) -> bool {
        let mut watched = self.pattern_watch.iter().flat_map(|watch| &watch.waiting);
        self.is_scheduled(index, entry) || watched.any(|(other, _)| *other == index)
    }

    /// Whether this entry is still to come, and doesn't wait for a pattern.
    pub fn is_scheduled(&self, index: u32, entry: &ScriptEntry) -> bool {
        match entry.when {
            When::At(_) | When::After(_) => index >= self.script_index,
            When::Once(_) => self.pattern_watch.iter().flat_map(|watch| &watch.due).any(|(_, other)| *other == index),
        }
    }
}

/// Number of times that the step matches the pattern.
fn occurrences(pattern: &EventPattern, step: &Step) -> u32 {
    let row = &step.row;
    let fits = |wanted: Option<ProcessId>, found: ProcessId| wanted.is_none_or(|wanted| wanted == found);
    let process_fits = fits(pattern.process, row.process);
    let matches_kind = |found: u16| pattern.kind.is_none_or(|wanted| wanted == found);
    match pattern.what {
        EventPatternKind::Sent => {
            let sent = step.sent.iter().filter(|sent| sent.id.copy == 0 && matches_kind(sent.kind));
            sent.filter(|sent| fits(pattern.process, sent.id.from) && fits(pattern.peer, sent.id.to)).count() as u32
        }
        EventPatternKind::Delivered => {
            let kind_fits = step.about.is_some_and(matches_kind);
            u32::from(row.kind == EventKind::Deliver && process_fits && fits(pattern.peer, row.peer) && kind_fits)
        }
        EventPatternKind::Indicated(wanted) if process_fits => {
            let is_wanted_indication =
                |entry: &&LayeredEffect| matches!(entry.effect, Effect::Indicate { mark, .. } if mark == wanted);
            step.effects.list.iter().take(step.done).filter(is_wanted_indication).count() as u32
        }
        EventPatternKind::Indicated(_) => 0,
        EventPatternKind::Timer => u32::from(row.kind == EventKind::Fire && process_fits),
        EventPatternKind::Request => u32::from(row.kind == EventKind::Request && process_fits),
        EventPatternKind::Crash => u32::from((row.kind == EventKind::Crash || row.has(flags::CRASHED)) && process_fits),
        EventPatternKind::Recovery => u32::from(row.kind == EventKind::Recover && process_fits),
        EventPatternKind::Violation => u32::from(row.has(flags::VIOLATION)),
    }
}

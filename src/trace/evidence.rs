//! Evidence for a violation: the few events that show why a property is violated.
//!
//! The events are found by evaluating the property again without something: without a report that the observer got, or
//! with a process in an earlier state. Where the result changes, that event is evidence. So the search works for every
//! algorithm and knows none of them.

use std::rc::Rc;

use super::recording::Recording;
use crate::causality::ProcessEvent;
use crate::model::ProcessId;
use crate::sim::{DynAlgorithm, DynGlobalState, DynValue, Effect, EventKind, EventRow, LivenessProgress, World, flags};

/// Greatest number of events in the evidence. More are not read.
const MOST: usize = 7;
/// Number of events before the violation that are examined in a longer run.
const LOOKED_AT: u32 = 4_000;
/// Greatest effort of the search, in reports to the observer. After that the result stays as coarse as it is.
const WORK: usize = 400_000;

/// Reports to the observer in one event.
struct Report {
    event: u32,
    after: Rc<World>,
    process: Option<ProcessId>,
    heard: Vec<(Rc<dyn DynValue>, Rc<dyn DynValue>)>,
}

impl Recording {
    /// Events that show why this property is violated after `event`, in their order: those that the property depends
    /// on, and the faults that led to them. For a safety property the last one is `event`.
    pub fn evidence(&self, event: u32, property: u8) -> Vec<u32> {
        let case = Case::new(self, event, property);
        let spoken = case.spoken_of();
        let mut chosen = spoken.clone();
        let mut add = |events: Vec<u32>| {
            for event in events {
                if chosen.len() < MOST && !chosen.contains(&event) {
                    chosen.push(event);
                }
            }
        };
        let wrong = self.went_wrong(event, property, &spoken);
        add(wrong.clone());
        add(self.around(&wrong, &spoken));
        add(self.answers_to(&spoken));
        if chosen.len() < 2 {
            chosen.extend((1..event).rev().find(|other| self.row(*other).is_some_and(EventRow::is_interesting)));
        }
        chosen.sort_unstable();
        chosen.dedup();
        chosen
    }

    /// Crashes and other faults without which these events might not have happened, the latest first. At most three.
    fn went_wrong(&self, event: u32, property: u8, spoken: &[u32]) -> Vec<u32> {
        let needed = self.needed_for(event, property);
        let history = self.causal_order();
        let counts = |event: &u32| {
            let Some(row) = self.row(*event) else { return false };
            let fault = row.kind.is_done() && !matches!(row.kind, EventKind::CrashArmed | EventKind::Heal);
            (fault || row.has(flags::CRASHED))
                && match history.point(*event) {
                    Some(point) => history.nth(point) <= needed.of(point.process),
                    None => {
                        let future = self.influence(*event);
                        needed.0.iter().zip(&future.0).any(|(needed, before)| needed > before)
                    }
                }
        };
        (1..=event).rev().filter(|event| !spoken.contains(event) && counts(event)).take(3).collect()
    }

    /// Last indication of a process before its crash and first one after it, as far as they led to the evidence.
    fn around(&self, wrong: &[u32], spoken: &[u32]) -> Vec<u32> {
        let history = self.causal_order();
        let leads_on = |event: u32| {
            let Some(from) = history.point(event) else { return false };
            spoken.iter().filter_map(|event| history.point(*event)).any(|to| from != to && history.precedes(from, to))
        };
        let says = |event: &u32| self.row(*event).is_some_and(|row| row.mark.is_some()) && leads_on(*event);
        let mut found = Vec::new();
        for (crash, process) in wrong.iter().filter_map(|event| Some((*event, self.row(*event)?.at_process()?))) {
            let lane = history.events_of(process);
            found.extend(lane.iter().rev().copied().filter(|event| *event < crash).find(says));
            found.extend(lane.iter().copied().filter(|event| *event > crash).find(says));
        }
        found
    }

    /// Events that sent the messages received in these events, where the sender gave an indication.
    fn answers_to(&self, spoken: &[u32]) -> Vec<u32> {
        let history = self.causal_order();
        let cause = |event: &u32| {
            let sent: ProcessEvent = history.cause(history.point(*event)?)?;
            self.row(sent.event).filter(|row| sent.event > 0 && row.mark.is_some()).map(|_| sent.event)
        };
        spoken.iter().filter_map(cause).collect()
    }
}

/// Violated property, with all reports to the observer.
struct Case<'a> {
    recording: &'a Recording,
    event: u32,
    property: u8,
    reports: Vec<Report>,
    work: std::cell::Cell<usize>,
}

impl Case<'_> {
    fn new(recording: &Recording, event: u32, property: u8) -> Case<'_> {
        let from = if event > LOOKED_AT { event } else { 0 };
        let report = |event| {
            let replayed = recording.replayed(event);
            let process = replayed.step.row.at_process();
            let state = |world: &World| process.and_then(|process| world.host(process)?.state.clone());
            let state = state(&replayed.after).or_else(|| state(&replayed.before));
            let done = &replayed.step.effects.list[..replayed.step.done.min(replayed.step.effects.list.len())];
            let heard = done.iter().filter_map(|entry| match &entry.effect {
                Effect::Indicate { indication, .. } => Some((state.clone()?, indication.clone())),
                _ => None,
            });
            Report { event, process, heard: heard.collect(), after: replayed.after.clone() }
        };
        let reports = (from..=event).map(report).collect();
        Case { recording, event, property, reports, work: std::cell::Cell::new(0) }
    }

    /// Sentence of the violation when the observer has only these reports, and some processes are in an earlier state.
    /// `None` if the property then holds.
    fn says(&self, heard: &[bool], earlier: Option<(ProcessId, usize)>) -> Option<String> {
        self.work.set(self.work.get() + self.reports.len());
        let behaviour: &dyn DynAlgorithm = self.recording.algorithm().as_ref();
        let mut ghost = behaviour.ghost();
        let last = self.reports.last()?;
        for (report, heard) in self.reports.iter().zip(heard) {
            if !heard {
                continue;
            }
            for (state, indication) in &report.heard {
                if let (Some(process), Some(ghost)) = (report.process, Rc::get_mut(&mut ghost)) {
                    behaviour.observe(ghost, process, &**state, &**indication);
                }
            }
            let moment = DynGlobalState::new(report.after.hosts(), &*ghost, report.after.true_time(), report.process);
            if let Some(watched) = behaviour.watch(&moment) {
                ghost = watched;
            }
        }
        let mut slots = last.after.hosts().to_vec();
        if let Some((process, place)) = earlier {
            slots[process.index()] = self.reports[place].after.hosts()[process.index()].clone();
        }
        let over = last.after.is_over();
        let moment =
            DynGlobalState { over, ..DynGlobalState::new(&slots, &*ghost, last.after.true_time(), last.process) };
        let mut broken = Rc::new(Vec::new());
        behaviour.check(&moment, self.event, &mut broken);
        let breach = broken.iter().find(|breach| breach.property == self.property);
        breach.map(|breach| breach.violation.sentence.clone()).or_else(|| {
            match behaviour.progress(self.property, &moment)? {
                LivenessProgress::NotYet(why) => Some(why),
                LivenessProgress::Reached | LivenessProgress::Blocked(_) => None,
            }
        })
    }

    /// Events that the violation depends on.
    fn spoken_of(&self) -> Vec<u32> {
        let mut heard = vec![true; self.reports.len()];
        let said = self.says(&heard, None);
        let last = self.reports.len().saturating_sub(1);
        let is_safety = self.recording.head().has_violated(self.property);
        let mut found = if is_safety { vec![self.event] } else { Vec::new() };
        if said.is_none() {
            return found;
        }
        // Larger pieces first: most of a run says nothing to it.
        let mut size = last.max(1);
        while size > 0 && self.work.get() < WORK {
            for from in (0..last).step_by(size) {
                let piece = from..(from + size).min(last);
                if self.work.get() >= WORK || !heard[piece.clone()].contains(&true) {
                    continue;
                }
                let mut fewer = heard.clone();
                fewer[piece].fill(false);
                if self.says(&fewer, None) == said {
                    heard = fewer;
                }
            }
            size /= 2;
        }
        let told = |(report, heard): (&Report, &bool)| (*heard && report.event > 0).then_some(report.event);
        found.extend(self.reports.iter().zip(&heard).filter_map(told));
        // The event that made each other process what it is, as far as that matters.
        let touched = self.reports[last].process.filter(|_| is_safety);
        let count = self.reports[last].after.hosts().len() as u16;
        for process in ProcessId::all(count).filter(|process| Some(*process) != touched) {
            if self.says(&heard, Some((process, 0))) == said {
                continue;
            }
            let own = (1..=last).rev().filter(|place| self.reports[*place].process == Some(process));
            for place in own {
                if self.work.get() >= WORK {
                    break;
                }
                if self.says(&heard, Some((process, place - 1))) != said {
                    found.push(self.reports[place].event);
                    break;
                }
            }
        }
        found.sort_unstable();
        found.dedup();
        let more = found.len().saturating_sub(MOST);
        found.drain(..more);
        found
    }
}

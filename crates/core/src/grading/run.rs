//! A run of a stage as plain data, and what the assignment's observer saw of it.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::words::counted;
use crate::check::{ReplayStep, Schedule};
use crate::model::ProcessId;
use crate::model::id::with_process_names;
use crate::program::Datum;
use crate::program::assignment::Occurrence;
use crate::program_run::algorithm_of;
use crate::program_run::planned::definition_of;
use crate::program_run::referee::occurrence_of;
use crate::program_run::settings::setup_of;
use crate::sim::act::Act;
use crate::sim::referee::Requested;
use crate::sim::{Action, DynValue, Plan, Step, World};

/// The most events that the account of one process lists.
const MAX_LISTED_EVENTS: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StageRun {
    /// The plan, whose program is the submission joined with its assignment.
    pub plan: Plan,
    /// The last event that only sets the system up.
    pub start_event: u32,
    /// The actions, each with the number of steps between `start_event` and it. The clock makes all other steps.
    pub acts: Vec<(u32, Action)>,
    /// The number of steps after `start_event`.
    pub events: u32,
}

/// Something that the observer sees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InterfaceEvent {
    pub event: u32,
    pub process: ProcessId,
    pub kind: InterfaceKind,
    /// For example, "deliver(A, 1)", "answer 2", or "crash".
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InterfaceKind {
    Request,
    Indication,
    Answer,
    Crash,
    Restart,
}

pub(super) fn first_world(plan: &Plan) -> World {
    World::new(algorithm_of(plan), Rc::new(plan.clone()), &mut Step::default())
}

/// The names that sentences use for the processes of this plan.
pub(super) fn names_in(plan: &Plan) -> Rc<[String]> {
    algorithm_of(plan).process_names().unwrap_or_default()
}

impl StageRun {
    pub(super) fn of_schedule(plan: Plan, start: &World, schedule: &Schedule) -> StageRun {
        StageRun {
            plan,
            start_event: start.events() - 1,
            acts: schedule.acts(),
            events: schedule.moves().count() as u32,
        }
    }

    /// Every step after the start.
    pub(super) fn steps(&self) -> impl Iterator<Item = ReplayStep> {
        let mut acts = self.acts.iter().peekable();
        (0..self.start_event + self.events).map(move |index| {
            let act = acts.next_if(|(after, _)| self.start_event + after == index);
            act.map_or(ReplayStep::Clock, |(_, action)| ReplayStep::Act(action.clone()))
        })
    }

    /// The requests, indications, crashes, and restarts after the start, in order.
    pub fn interface(&self) -> Vec<InterfaceEvent> {
        let program = definition_of(&self.plan).unwrap_or_default();
        let Some(specification) = &program.specification else { return Vec::new() };
        let (setup, names) = (setup_of(&program, &self.plan), names_in(&self.plan));
        let describe = |seen: &dyn DynValue| {
            let (occurrence, values) = occurrence_of(specification, &setup, seen)?;
            let texts = || values.iter().map(|value| value.to_short_source(&program.symbol_names)).collect();
            let texts: Vec<String> = with_process_names(names.clone(), texts);
            Some(match occurrence {
                Occurrence::Request(_) => (InterfaceKind::Request, specification.call_text(occurrence, &texts)),
                Occurrence::Indication(_) => (InterfaceKind::Indication, specification.call_text(occurrence, &texts)),
                Occurrence::Answer if values == [Datum::Nothing] => (InterfaceKind::Answer, "answer".to_owned()),
                Occurrence::Answer => (InterfaceKind::Answer, format!("answer {}", texts.concat())),
            })
        };
        let (mut world, mut step, mut events) = (first_world(&self.plan), Step::default(), Vec::new());
        for next in self.steps() {
            let hosts_before = world.hosts().to_vec();
            if !next.apply(&mut world, &mut step) {
                break;
            }
            let Some(process) = step.row.at_process() else { continue };
            let [was_up, is_up] = [&hosts_before, world.hosts()].map(|hosts| hosts[process.index()].state.is_some());
            let mut seen = Vec::from_iter((is_up && !was_up).then(|| (InterfaceKind::Restart, "restart".to_owned())));
            if let Some(Act::Request { offer, argument, .. }) = step.act.as_ref().map(Act::of) {
                seen.extend(describe(&Requested { offer, argument }));
            }
            seen.extend(step.given_indications().iter().filter_map(|indication| describe(&**indication)));
            seen.extend((was_up && !is_up).then(|| (InterfaceKind::Crash, "crash".to_owned())));
            let event = world.events() - 1;
            events.extend(seen.into_iter().map(|(kind, text)| InterfaceEvent { event, process, kind, text }));
        }
        events
    }

    /// For each process, a sentence such as "A is asked to broadcast(1), then crashes."
    pub fn accounts(&self) -> Vec<String> {
        let events = self.interface();
        let account = |process: ProcessId| {
            let own = events.iter().filter(|event| event.process == process);
            let mut phrases: Vec<String> = own.clone().take(MAX_LISTED_EVENTS).map(InterfaceEvent::phrase).collect();
            match own.count() - phrases.len() {
                0 if phrases.is_empty() => phrases.push("gets no request and reports nothing".to_owned()),
                0 => {}
                more => phrases.push(format!("does {}", counted(more as u64, "more thing"))),
            }
            format!("{process} {}.", phrases.join(", then "))
        };
        with_process_names(names_in(&self.plan), || ProcessId::all(self.plan.processes).map(account).collect())
    }
}

impl InterfaceEvent {
    fn phrase(&self) -> String {
        match self.kind {
            InterfaceKind::Request => format!("is asked to {}", self.text),
            InterfaceKind::Indication => format!("indicates {}", self.text),
            InterfaceKind::Answer => self.text.replacen("answer", "answers", 1),
            InterfaceKind::Crash => "crashes".to_owned(),
            InterfaceKind::Restart => "restarts".to_owned(),
        }
    }
}

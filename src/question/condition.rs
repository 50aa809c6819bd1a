//! Conditions of a choice: predicates over the run that make an answer right.

use serde::{Deserialize, Serialize};

use super::event::{Event, Pattern, has_words};
use super::judge::{Judge, Shown, value_of};
use super::measure::{Measure, Variable};
use super::turn::Change;
use crate::model::{ProcessId, Value};
use crate::sim::{PropertyStatus, flags};

/// A predicate over a run that goes on after the stop.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Condition {
    /// There is such an event.
    Happens(Pattern),
    /// There is none.
    Never(Pattern),
    State(State),
    /// The variable's value has these words.
    Shows {
        of: Variable,
        text: String,
    },
    /// Exactly these processes do it, each at least once.
    Who {
        event: Pattern,
        is: Vec<ProcessId>,
    },
    /// The first happened before the second: it could have influenced it.
    Before([Event; 2]),
    /// Neither happened before the other.
    Concurrent([Event; 2]),
    Equal([Measure; 2]),
    Less([Measure; 2]),
    Greater([Measure; 2]),
    /// Up to the stop the process has seen the same as in the run with this change.
    Alike {
        process: ProcessId,
        change: Change,
    },
    /// After some event, the number of processes with this role is at least `processes`.
    AtOnce {
        /// Its name, as it stands at a process: `leader`.
        role: String,
        processes: u16,
    },
    /// After some event `variable` was in every process what `recorded` is at the end of the run.
    Was {
        variable: String,
        recorded: String,
    },
    /// The condition `is` holds in the run with this change.
    Elsewhere {
        change: Change,
        is: Box<Condition>,
    },
    All(Vec<Condition>),
    /// At least one of these. An empty list is never true.
    Any(Vec<Condition>),
    Not(Box<Condition>),
}

/// Status of a property, as a condition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct State {
    /// Its name.
    pub property: String,
    pub is: Is,
    /// After this event; otherwise at the end of the run, as far as it is looked at.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<Event>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Is {
    /// Nothing has broken it.
    Holds,
    /// It is broken, or what it promises can no longer come in time.
    Violated,
    /// It has come about.
    Reached,
    /// It has not come about, whether it still can or not.
    Waits,
}

impl Judge {
    /// Evaluates a condition. Returns the events that show it; `None` if it is false.
    pub(super) fn holds(&mut self, condition: &Condition) -> Option<Shown> {
        match condition {
            Condition::Happens(pattern) => self.seek(pattern).map(Shown::at),
            Condition::Never(pattern) => self.seek(pattern).is_none().then(Shown::default),
            Condition::State(state) => self.state(state),
            Condition::Shows { of, text } => {
                let (value, event) = self.value(of)?;
                has_words(&value.to_string(), text).then(|| Shown::at(event))
            }
            Condition::Who { event, is } => {
                let (who, events) = self.who(event);
                let same =
                    is.iter().all(|process| who.contains(process)) && who.iter().all(|process| is.contains(process));
                same.then(|| Shown::last_of(events))
            }
            Condition::Before([a, b]) => {
                let (a, b) = (self.find(a)?, self.find(b)?);
                self.precedes(a, b).then(|| Shown::last_of(vec![a, b]))
            }
            Condition::Concurrent([a, b]) => {
                let (a, b) = (self.find(a)?, self.find(b)?);
                let ordered = a == b || self.precedes(a, b) || self.precedes(b, a);
                (!ordered).then(|| Shown::last_of(vec![a, b]))
            }
            Condition::Equal(pair) => self.compare(pair, i64::eq),
            Condition::Less(pair) => self.compare(pair, i64::lt),
            Condition::Greater(pair) => self.compare(pair, i64::gt),
            Condition::Alike { process, change } => self.alike(*process, change).then(Shown::default),
            Condition::AtOnce { role, processes } => self.at_once(role, usize::from(*processes)),
            Condition::Was { variable, recorded } => {
                let end = self.end();
                let values = |event: u32, name: &str| -> Vec<Option<Value>> {
                    let world = self.run.world_at(event);
                    ProcessId::all(self.run.plan().processes).map(|process| value_of(&world, process, name)).collect()
                };
                let recorded = values(end, recorded);
                (0..=end).find(|event| values(*event, variable) == recorded).map(Shown::at)
            }
            Condition::Elsewhere { change, is } => {
                let other = change.made_in(&self.run)?;
                Judge::new(&other, self.stop).holds(is).map(|_| Shown::default())
            }
            Condition::All(all) => {
                let shown: Option<Vec<Shown>> = all.iter().map(|condition| self.holds(condition)).collect();
                Some(shown?.into_iter().fold(Shown::default(), Shown::and))
            }
            Condition::Any(any) => {
                let shown = any.iter().filter_map(|condition| self.holds(condition));
                shown.min_by_key(|shown| shown.event.unwrap_or(u32::MAX))
            }
            Condition::Not(not) => self.holds(not).is_none().then(Shown::default),
        }
    }

    fn state(&mut self, State { property, is, at }: &State) -> Option<Shown> {
        let place = self.run.algorithm().properties().iter().position(|info| info.name == property)?;
        let at = match at {
            Some(at) => Some(self.find(at)?),
            None => None,
        };
        let end = at.unwrap_or_else(|| self.end());
        let status = self.run.world_at(end).property_status(place as u8);
        match (is, status) {
            (Is::Violated, PropertyStatus::Broken { event, .. }) if event < end => {
                Some(Shown::at(event.max(self.stop)))
            }
            (Is::Violated, PropertyStatus::Broken { .. }) => Some(Shown::at(self.first_broken(place as u8, end))),
            (Is::Holds, PropertyStatus::Holds) | (Is::Reached, PropertyStatus::Reached) => {
                Some(Shown { event: at, ..Shown::default() })
            }
            (Is::Waits, PropertyStatus::Open(_) | PropertyStatus::Blocked(_)) => Some(Shown::default()),
            (Is::Waits, PropertyStatus::Broken { .. }) if self.run.world_at(end).progress(place as u8).is_some() => {
                Some(Shown::default())
            }
            _ => None,
        }
    }

    /// The first event after the stop at which a property is broken that is broken at `end`. That something has not come in
    /// time is told of the moment that is looked at, not of the event at which its time was up.
    fn first_broken(&self, property: u8, end: u32) -> u32 {
        let (mut whole, mut broken) = (self.stop, end);
        while whole + 1 < broken {
            let middle = whole + (broken - whole) / 2;
            match self.run.world_at(middle).property_status(property) {
                PropertyStatus::Broken { .. } => broken = middle,
                _ => whole = middle,
            }
        }
        broken
    }

    /// First event from the stop on after which the number of processes with this role is at least `processes`.
    fn at_once(&mut self, role: &str, processes: usize) -> Option<Shown> {
        let (stop, end) = (self.stop, self.end());
        // Only what changes a role can make them more.
        let turns = |event: &u32| *event == stop || self.run.row(*event).is_some_and(|row| row.has(flags::ROLE));
        let have_it = |event: &u32| {
            let world = self.run.world_at(*event);
            let has_it = |process: &ProcessId| world.role(*process).is_some_and(|own| own.name == role);
            ProcessId::all(self.run.plan().processes).filter(has_it).count() >= processes
        };
        (stop..=end).filter(turns).find(have_it).map(Shown::at)
    }

    fn compare(&mut self, [left, right]: &[Measure; 2], fits: fn(&i64, &i64) -> bool) -> Option<Shown> {
        let (left, right) = (self.measure(left)?, self.measure(right)?);
        fits(&left.0, &right.0).then(|| left.1.and(right.1))
    }
}

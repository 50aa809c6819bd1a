//! Measures of a run: a number, processes, a message, an event or an order that answers a question.

use serde::{Deserialize, Serialize};

use super::cut::Cut;
use super::event::{Event, Pattern, has_words, said};
use super::given::Given;
use super::judge::{Judge, Shown, value_of};
use super::turn::Change;
use crate::causality::ProcessEvent;
use crate::model::{ProcessId, Time, Value};
use crate::sim::NO_MESSAGE;

/// A variable of a process, by the name that the inspector shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Variable {
    pub process: ProcessId,
    pub name: String,
    /// After this event; otherwise after the next event of the process.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<Event>,
    /// Entry of a list or a vector, from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entry: Option<u16>,
}

/// A number that the run gives. Times are in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Measure {
    /// Constant, to compare with.
    Number(i64),
    Value(Variable),
    /// Number of such events.
    Count(Pattern),
    /// Number of messages sent, copies included: from this event on, otherwise after the stop; up to this event,
    /// otherwise to the end of the run.
    Messages {
        #[serde(default, skip_serializing_if = "Option::is_none")]
        from: Option<Event>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        until: Option<Event>,
    },
    Sum(Vec<Measure>),
    /// The n-th number, from 1, in what is said there.
    Said {
        event: Pattern,
        number: u8,
    },
    /// By how much the process's clock is wrong after this event, ahead or behind.
    Error {
        process: ProcessId,
        at: Event,
    },
}

/// Condition on a variable that holds in a number of processes at once.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Holding {
    /// The name of a variable.
    pub name: String,
    /// Its value has these words. Without them: it has a value, and the same one in all of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// Only this process counts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub process: Option<ProcessId>,
    /// Least number of processes in which it holds; 0 is read as 1.
    #[serde(default)]
    pub processes: u16,
}

/// The right answer itself, where the question is not a choice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Right {
    Number(Measure),
    /// Processes that have such an event.
    Processes(Pattern),
    /// Process that does this first, and those that do it at the same time.
    First(Pattern),
    /// Processes whose history up to the stop is the same in the changed run.
    Unaware(Change),
    /// Order of the processes by their first such event.
    Order(Pattern),
    Event(Event),
    /// The first event of the run, up to the stop, after which this is so.
    Since(Holding),
    /// Message that arrives at this event. Each step `back` leads to the message whose receipt sent it.
    Message {
        at: Event,
        #[serde(default)]
        back: u8,
    },
    /// The message that is sent at this event; of several the first like it.
    Sent(Pattern),
    /// Any cut that meets this condition.
    Cut(Cut),
}

impl Judge {
    /// Right values, and the events that show them.
    pub(super) fn right(&mut self, right: &Right) -> (Vec<Given>, Shown) {
        let one =
            |found: Option<(Given, Shown)>| found.map_or_else(Default::default, |(given, shown)| (vec![given], shown));
        let each = |who: Vec<ProcessId>| who.into_iter().map(Given::Process).collect();
        match right {
            Right::Number(measure) => one(self.measure(measure).map(|(number, shown)| (Given::Number(number), shown))),
            Right::Processes(pattern) => {
                let (who, events) = self.who(pattern);
                (each(who), Shown::last_of(events))
            }
            Right::First(pattern) => {
                let (who, events) = self.who(pattern);
                let time = |event: u32| self.run.row(event).map(|row| row.at);
                let first = events.first().copied().and_then(time);
                let same = events.iter().filter(|event| time(**event) == first).count();
                (each(who[..same].to_vec()), Shown::last_of(events[..same].to_vec()))
            }
            Right::Unaware(change) => {
                let all = ProcessId::all(self.run.plan().processes);
                (each(all.filter(|process| self.alike(*process, change)).collect()), Shown::default())
            }
            Right::Order(pattern) => {
                let (who, events) = self.who(pattern);
                if who.is_empty() { Default::default() } else { (vec![Given::Order(who)], Shown::last_of(events)) }
            }
            Right::Event(event) => one(self.find(event).map(|event| (Given::Event(event), Shown::at(event)))),
            Right::Since(holding) => {
                let since = (0..=self.stop).find(|event| self.is_holding(holding, *event));
                one(since.map(|event| (Given::Event(event), Shown::at(event))))
            }
            Right::Sent(pattern) => {
                let event = self.seek(pattern);
                let run = &self.run;
                let like = |event| run.sent_between(event, event).find(|serial| pattern.is_sent(run, *serial));
                let sent = event.and_then(like).and_then(|serial| run.message(serial));
                one(sent.map(|sent| (Given::Message(sent.id), Shown::at(sent.sent))))
            }
            Right::Cut(_) => Default::default(),
            Right::Message { at, back } => one(self.received(at, *back)),
        }
    }

    /// Processes that do this, in the order of their first time, with the event of each.
    pub(super) fn who(&mut self, pattern: &Pattern) -> (Vec<ProcessId>, Vec<u32>) {
        let (mut who, mut events) = (Vec::new(), Vec::new());
        for event in self.all(pattern, usize::MAX) {
            let process = self.run.row(event).and_then(|row| row.at_process());
            if let Some(process) = process.filter(|process| !who.contains(process)) {
                who.push(process);
                events.push(event);
            }
        }
        (who, events)
    }

    fn received(&mut self, at: &Event, back: u8) -> Option<(Given, Shown)> {
        let mut event = self.find(at)?;
        let shown = Shown::at(event);
        for _ in 0..back {
            event = self.run.message(self.run.row(event)?.message)?.sent;
        }
        let serial = self.run.row(event)?.message;
        let message = self.run.message(serial).filter(|_| serial != NO_MESSAGE)?;
        Some((Given::Message(message.id), shown.and(Shown::at(message.sent))))
    }

    pub(super) fn value(&mut self, of: &Variable) -> Option<(Value, u32)> {
        let event = match &of.at {
            Some(at) => self.find(at)?,
            None => self.seek(&Pattern { process: Some(of.process), ..Pattern::default() })?,
        };
        let value = self.variable(event, of.process, &of.name)?;
        let value = match (of.entry, value) {
            (Some(entry), Value::List(list)) => list.into_iter().nth(usize::from(entry))?,
            (Some(entry), Value::Text(text)) => Value::Number(numbers(&text).nth(usize::from(entry))?),
            (_, value) => value,
        };
        Some((value, event))
    }

    pub(super) fn variable(&self, event: u32, process: ProcessId, name: &str) -> Option<Value> {
        value_of(&self.run.world_at(event), process, name)
    }

    fn is_holding(&self, Holding { name, text, process, processes }: &Holding, event: u32) -> bool {
        let all = ProcessId::all(self.run.plan().processes).filter(|one| process.is_none_or(|only| only == *one));
        let world = self.run.world_at(event);
        let values: Vec<Value> = all.filter_map(|process| value_of(&world, process, name)).collect();
        let enough = usize::from((*processes).max(1));
        match text {
            Some(text) => values.iter().filter(|value| has_words(&value.to_string(), text)).count() >= enough,
            None => values
                .iter()
                .any(|one| *one != Value::Nothing && values.iter().filter(|other| *other == one).count() >= enough),
        }
    }

    pub(super) fn measure(&mut self, measure: &Measure) -> Option<(i64, Shown)> {
        match measure {
            Measure::Number(number) => Some((*number, Shown::default())),
            Measure::Value(variable) => {
                let (value, event) = self.value(variable)?;
                Some((number_of(&value)?, Shown::at(event)))
            }
            Measure::Count(pattern) => {
                let events = self.all(pattern, usize::MAX);
                Some((events.len() as i64, Shown::last_of(events)))
            }
            Measure::Sum(all) => {
                let all: Option<Vec<(i64, Shown)>> = all.iter().map(|measure| self.measure(measure)).collect();
                let add = |(sum, shown): (i64, Shown), (number, other)| (sum.saturating_add(number), shown.and(other));
                Some(all?.into_iter().fold((0, Shown::default()), add))
            }
            Measure::Messages { from, until } => {
                let from = match from {
                    Some(from) => self.find(from)?,
                    None => self.stop + 1,
                };
                let until = match until {
                    Some(until) => self.find(until)?,
                    None => self.end(),
                };
                Some((self.run.sent_between(from, until).len() as i64, Shown::at(until)))
            }
            Measure::Said { event, number } => {
                let event = self.seek(event)?;
                let (_, sentence) = said(&self.run, event).pop()?;
                let number = numbers(&sentence).nth(usize::from(number.saturating_sub(1)))?;
                Some((number, Shown::at(event)))
            }
            Measure::Error { process, at } => {
                let event = self.find(at)?;
                let world = self.run.world_at(event);
                let error = world.clock(*process)?.0 as i64 - world.true_time().0 as i64;
                Some((in_milliseconds(error.abs()), Shown::at(event)))
            }
        }
    }

    /// Whether the first event happened before the second.
    pub(super) fn precedes(&self, a: u32, b: u32) -> bool {
        let point = |event: u32| Some(ProcessEvent { event, process: self.run.row(event)?.at_process()? });
        let (Some(a), Some(b)) = (point(a), point(b)) else { return false };
        self.run.causal_order().precedes(a, b)
    }
}

fn in_milliseconds(micros: i64) -> i64 {
    (micros + 500 * micros.signum()) / 1000
}

fn number_of(value: &Value) -> Option<i64> {
    match value {
        Value::Number(number) => Some(*number),
        Value::Stamp { clock, .. } => i64::try_from(*clock).ok(),
        Value::Time(Time(micros)) => Some(in_milliseconds(*micros as i64)),
        Value::Text(text) => numbers(text).next(),
        _ => None,
    }
}

/// The whole numbers in a text, in their order.
fn numbers(text: &str) -> impl Iterator<Item = i64> + '_ {
    let text = text.split(|c: char| !(c.is_ascii_digit() || c == '-' || c == '−'));
    text.filter_map(|number| number.replace('−', "-").parse().ok())
}

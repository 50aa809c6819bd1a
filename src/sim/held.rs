//! What a process holds, as typed data for the pictures: counts with their members, named values, and states in a few words.

use super::contract::Algorithm;
use super::property::GlobalState;
use crate::model::{ProcessId, ProcessSummary, QuorumProgress, Time};

/// Identity and clock of a process: all that it can read of itself besides its state.
#[derive(Clone, Copy, Debug)]
pub struct Own {
    pub me: ProcessId,
    pub processes: u16,
    /// Time on its own clock.
    pub clock: Time,
}

/// State of one process, as drawn to the right of the playhead while a run is watched.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Held {
    pub cells: Vec<HeldCell>,
    /// State in one or a few words, such as “in doubt”, or what leads to the result, such as “reads”.
    pub words: String,
    /// Result, after the words; empty where there is none.
    pub result: String,
    /// Whether the state is final, such as a decision.
    pub settled: bool,
    pub count: Option<HeldCount>,
}

impl Held {
    /// A state that may still change, such as “in doubt”.
    pub fn state(words: impl Into<String>) -> Held {
        Held { words: words.into(), ..Held::default() }
    }

    /// A final state, such as “aborts”.
    pub fn settled(words: impl Into<String>) -> Held {
        Held { settled: true, ..Held::state(words) }
    }

    /// A value with the words that lead to it, such as “reads” and 4.
    pub fn result(words: impl Into<String>, result: impl ToString) -> Held {
        Held { result: result.to_string(), ..Held::state(words) }
    }

    pub fn cells(cells: impl IntoIterator<Item = HeldCell>) -> Held {
        Held { cells: cells.into_iter().collect(), ..Held::default() }
    }

    /// What the summary of a process says: its cells and its last row of dots, or else its values.
    pub fn of(summary: &ProcessSummary) -> Held {
        let of_whom = summary.vector.iter().zip(0u16..).map(|(entry, place)| HeldCell {
            settled: entry.number > 0,
            ..HeldCell::new(ProcessId(place), entry.number)
        });
        let log = summary.cells.iter();
        let log = log.map(|cell| HeldCell { settled: cell.settled, tint: cell.tint, ..HeldCell::new("", &cell.text) });
        let cells: Vec<HeldCell> = if summary.vector.is_empty() { log.collect() } else { of_whom.collect() };
        let count = HeldCount::of(summary);
        let notes = summary.notes.iter().take(2).map(|(name, value)| format!("{name} {value}").trim().to_owned());
        let has_more = !cells.is_empty() || count.is_some();
        let words = if has_more { String::new() } else { notes.collect::<Vec<String>>().join(" · ") };
        Held { cells, words, count, ..Held::default() }
    }

    pub fn counting(self, count: impl Into<Option<HeldCount>>) -> Held {
        Held { count: count.into(), ..self }
    }

    /// The state with its result, in words: “committed x=1”.
    pub fn in_words(&self) -> String {
        format!("{} {}", self.words, self.result).trim().to_owned()
    }

    /// The same, or else what stands in the cells.
    pub fn values_in_words(&self) -> String {
        let cells = self.cells.iter().map(|cell| {
            format!("{} {} {}", cell.name, cell.value, if cell.settled { "" } else { "(pending)" }).trim().to_owned()
        });
        Some(self.in_words()).filter(|words| !words.is_empty()).unwrap_or_else(|| cells.collect::<Vec<_>>().join(", "))
    }

    /// The count, such as “2 of 5 votes”; empty without one.
    pub fn count_in_words(&self) -> String {
        self.count.as_ref().map_or(String::new(), |count| format!("{} of {} {}", count.have, count.of, count.label))
    }
}

/// Value in a box.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HeldCell {
    /// Name of the value, or of its owner; may be empty.
    pub name: String,
    pub value: String,
    /// Whether the value is final: drawn solid, otherwise dashed.
    pub settled: bool,
    /// Colour of its ground, from 1; 0 for none.
    pub tint: u32,
}

impl HeldCell {
    pub fn new(name: impl ToString, value: impl ToString) -> HeldCell {
        HeldCell { name: name.to_string(), value: value.to_string(), settled: true, tint: 0 }
    }

    /// A value that may still be replaced, or that waits.
    pub fn open(name: impl ToString, value: impl ToString) -> HeldCell {
        HeldCell { settled: false, ..HeldCell::new(name, value) }
    }
}

/// Count of processes, such as those that have voted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HeldCount {
    /// What is counted, in one or two words: “votes”.
    pub label: String,
    pub have: u16,
    /// Number of processes that may be in it.
    pub of: u16,
    /// Number that is enough; 0 where none is.
    pub enough: u16,
    /// Processes that are counted, if they are known.
    pub members: Vec<ProcessId>,
    /// Members that are in another count too, and should not be.
    pub lit: Vec<ProcessId>,
}

impl HeldCount {
    pub fn new<'a>(
        label: impl ToString,
        members: impl IntoIterator<Item = &'a ProcessId>,
        (enough, of): (u16, u16),
    ) -> HeldCount {
        let members: Vec<ProcessId> = members.into_iter().copied().collect();
        HeldCount { label: label.to_string(), have: members.len() as u16, of, enough, members, lit: Vec::new() }
    }

    /// The last row of dots of a summary.
    pub fn of(summary: &ProcessSummary) -> Option<HeldCount> {
        let QuorumProgress { label, have, of, enough } = summary.pips.last()?.clone();
        let members = if summary.quorum.len() == usize::from(have) { summary.quorum.clone() } else { Vec::new() };
        Some(HeldCount { label, have, of, enough, members, lit: Vec::new() })
    }
}

/// Evidence for a violation: the values that the property has read, and the processes that contradict each other.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Evidence {
    /// Property in a few words: “only one may lead a term”.
    pub words: &'static str,
    /// Heading over the values to the right of the playhead: “who voted for each in term 1”. Empty where the usual
    /// heading says it.
    pub heading: String,
    /// Processes that contradict each other; none where one process alone breaks the property.
    pub between: Option<(ProcessId, ProcessId)>,
    /// What the property has read at each process. Empty where that is what the processes show anyway.
    pub read: Vec<(ProcessId, Held)>,
}

/// Function that finds what a violated property has read.
pub type FindEvidence<A> = fn(&GlobalState<'_, A>) -> Evidence;

impl Evidence {
    /// Evidence that two processes contradict each other.
    pub fn between(pair: Option<(ProcessId, ProcessId)>) -> Evidence {
        Evidence { between: pair, ..Evidence::default() }
    }

    /// The process that has just acted contradicts the first of the others for which this is true, given the states of both.
    pub fn against<A: Algorithm>(view: &GlobalState<'_, A>, contradicts: impl Fn(&A, &A) -> bool) -> Evidence {
        let pair = view.touched().and_then(|(id, state)| {
            let (other, _) = view.live().find(|(other, theirs)| *other != id && contradicts(state, theirs))?;
            Some((id, other))
        });
        Evidence::between(pair)
    }

    /// Adds the values that the property has read at each process that is up.
    pub fn read<A: Algorithm>(
        self,
        view: &GlobalState<'_, A>,
        read: impl Fn(ProcessId, &A) -> Option<Held>,
    ) -> Evidence {
        let read = view.live().filter_map(|(id, state)| Some((id, read(id, state)?))).collect();
        Evidence { read, ..self }
    }
}

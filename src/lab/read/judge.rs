//! Verdicts of six consistency models on a small history of one register, which holds 0 at first.

use crate::history::{
    ClientView, ConsistencyModel, Datum, HistoryBuilder, HistoryLimits, HistoryVerdict, OperationKind,
    OperationOutcome, SequentialSpec, SessionGuarantees, check,
};

/// Operation, as a bar from its call to its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bar {
    pub client: usize,
    pub writes: bool,
    pub value: usize,
    pub call: usize,
    /// `None`: it is never answered.
    pub answer: Option<usize>,
}

impl Bar {
    /// Whether it was answered when the other one was called.
    pub(super) fn precedes(&self, other: &Bar) -> bool {
        self.answer.is_some_and(|answer| answer <= other.call)
    }

    pub(super) fn overlaps(&self, other: &Bar) -> bool {
        !self.precedes(other) && !other.precedes(self)
    }
}

/// Consistency model. What one allows, all later ones allow.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Model {
    /// Operations take effect in the order of their calls; of two simultaneous calls, the one listed earlier is first.
    Strict,
    Linearizable,
    Sequential,
    Causal,
    /// PRAM: three of the four session guarantees.
    Session,
    /// A read returns any value that is written.
    Eventual,
}

impl Model {
    /// All, from the strictest down.
    pub const ALL: [Model; 6] =
        [Model::Strict, Model::Linearizable, Model::Sequential, Model::Causal, Model::Session, Model::Eventual];

    /// Orders that explain the history: one for all, one for each client, or none where none is needed. `None`: it is forbidden.
    pub fn explain(self, bars: &[Bar]) -> Option<Vec<ClientView>> {
        match self {
            Model::Strict => {
                let (mut held, mut order) = (0, Vec::new());
                for (index, bar, _) in events(bars).into_iter().filter(|(.., is_call)| *is_call) {
                    held = (bar.writes || bar.value == held).then_some(bar.value)?;
                    order.push(index);
                }
                Some(vec![ClientView { client: None, order }])
            }
            Model::Linearizable => find_orders(bars, ConsistencyModel::Linearizable),
            // An order runs back in time only if it has to.
            Model::Sequential => {
                Model::Linearizable.explain(bars).or_else(|| find_orders(bars, ConsistencyModel::Sequential))
            }
            Model::Causal => find_orders(bars, ConsistencyModel::Session(SessionGuarantees::CAUSAL)),
            Model::Session => find_orders(bars, ConsistencyModel::Session(SessionGuarantees::PRAM)),
            Model::Eventual => bars.iter().all(|bar| is_written(bars, bar.value)).then(Vec::new),
        }
    }

    /// Whether it allows the history.
    pub fn allows(self, bars: &[Bar]) -> bool {
        self.explain(bars).is_some()
    }

    /// Minimal part of a forbidden history that is still forbidden. A write stays as long as a read of its value does.
    pub fn minimal_violation(self, bars: &[Bar]) -> Vec<Bar> {
        for removed in bars {
            let rest: Vec<Bar> = bars.iter().copied().filter(|bar| bar != removed).collect();
            let is_read = removed.writes && rest.iter().any(|bar| !bar.writes && bar.value == removed.value);
            if !is_read && !self.allows(&rest) {
                return self.minimal_violation(&rest);
            }
        }
        bars.to_vec()
    }
}

/// Which of [`SessionGuarantees::EACH`] the history keeps.
pub(super) fn kept_guarantees(bars: &[Bar]) -> [bool; 4] {
    SessionGuarantees::EACH.map(|(one, ..)| find_orders(bars, ConsistencyModel::Session(one)).is_some())
}

pub(super) fn is_written(bars: &[Bar], value: usize) -> bool {
    value == 0 || bars.iter().any(|bar| bar.writes && bar.value == value)
}

/// Whether a value exists by the time that a read is answered.
pub(super) fn is_written_in_time(bars: &[Bar], read: &Bar, value: usize) -> bool {
    value == 0 || bars.iter().any(|bar| bar.writes && bar.value == value && !read.precedes(bar))
}

/// A read of a value that nobody has written yet.
pub(super) fn read_from_future(bars: &[Bar]) -> Option<&Bar> {
    bars.iter().find(|bar| !is_written_in_time(bars, bar, bar.value))
}

/// Calls (`true`) and answers in order of time, each with the index of its bar. Bars that only touch do not overlap.
fn events(bars: &[Bar]) -> Vec<(u32, Bar, bool)> {
    let time = |(_, bar, is_call): &(u32, Bar, bool)| (if *is_call { Some(bar.call) } else { bar.answer }, *is_call);
    let mut events = Vec::new();
    for event in (0..).zip(bars).flat_map(|(index, bar)| [(index, *bar, true), (index, *bar, false)]) {
        if time(&event).0.is_some() {
            events.insert(events.partition_point(|other| time(other) <= time(&event)), event);
        }
    }
    events
}

/// Runs the history checker, and translates the orders that it finds into indices and clients of bars.
fn find_orders(bars: &[Bar], model: ConsistencyModel) -> Option<Vec<ClientView>> {
    let (mut builder, mut bar_indices) = (HistoryBuilder::new(), Vec::new());
    for (index, bar, is_call) in events(bars) {
        let (client, value) = (bar.client.to_string(), Datum::Number(bar.value as i64));
        bar_indices.extend(is_call.then_some(index));
        let noted = match (is_call, bar.writes) {
            (true, true) => builder.call(&client, OperationKind::Write, None, value, None, 0),
            (true, false) => builder.call(&client, OperationKind::Read, None, Datum::Nil, None, 0),
            (false, writes) => builder.answer(&client, OperationOutcome::Ok((!writes).then_some(value)), None, 0),
        };
        noted.ok()?;
    }
    // Twelve operations stay far within the limits, so no verdict is left undecided.
    let (history, limits) = (builder.finish(), HistoryLimits::default());
    let report =
        check(&history, SequentialSpec::Register, Some(&Datum::Number(0)), model, limits, &mut || true).ok()?;
    let HistoryVerdict::Allowed(mut views) = report.verdict else { return None };
    for view in &mut views {
        view.client = view.client.and_then(|client| history.clients.get(client as usize)?.parse().ok());
        view.order = view.order.iter().filter_map(|operation| bar_indices.get(*operation as usize).copied()).collect();
    }
    Some(views)
}

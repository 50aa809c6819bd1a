//! Check of a history against a consistency model: the verdict, and if it is refused, why.
//!
//! Steps and memory are bounded, and "undecided" is an answer. Objects are searched in turns with ever more steps, so
//! that a hard one hides no other.
//!
//! A refusal names the shortest prefix that is refused already. For linearizability, the answers after it are open.
//! Without real time later updates stay, and only later answers are forgotten, because a read may see what was called
//! after it.

use super::datum::Datum;
use super::error::HistoryError;
use super::indexed::{ClientOperation, HistoryEvent, IndexedHistory, StateTable};
use super::operation::History;
use super::order::PartialOrder;
use super::reads_from::{ReadsFromChoices, reads_from_choices};
use super::search::{AnswerProbe, MAX_PROBED_STATES, OrderSearchResult, SearchBudget, SearchItem, search};
use super::session_guarantees::{SessionGuarantees, program_order, search_item, view};
use super::spec::SequentialSpec;
use crate::model::escape_controls;

/// Consistency model that a history is checked against.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConsistencyModel {
    /// One order for all, in which an operation that was answered before another was called comes before it (Herlihy,
    /// Wing 1990).
    Linearizable,
    /// One order for all, in which each client's operations come in its own order (Lamport 1979).
    Sequential,
    /// An order for each client that keeps these session guarantees.
    Session(SessionGuarantees),
}

impl ConsistencyModel {
    /// Consistency models that have a name. `session` is all four guarantees, like `causal`, but says which of them are
    /// broken.
    pub const ALL: [(&'static str, ConsistencyModel); 9] = [
        ("linearizable", ConsistencyModel::Linearizable),
        ("sequential", ConsistencyModel::Sequential),
        ("causal", ConsistencyModel::Session(SessionGuarantees::CAUSAL)),
        ("pram", ConsistencyModel::Session(SessionGuarantees::PRAM)),
        ("session", ConsistencyModel::Session(SessionGuarantees::CAUSAL)),
        ("read-your-writes", ConsistencyModel::Session(SessionGuarantees::READ_YOUR_WRITES)),
        ("monotonic-reads", ConsistencyModel::Session(SessionGuarantees::MONOTONIC_READS)),
        ("monotonic-writes", ConsistencyModel::Session(SessionGuarantees::MONOTONIC_WRITES)),
        ("writes-follow-reads", ConsistencyModel::Session(SessionGuarantees::WRITES_FOLLOW_READS)),
    ];

    pub fn named(name: &str) -> Option<ConsistencyModel> {
        ConsistencyModel::ALL.into_iter().find(|(known, _)| *known == name).map(|(_, consistency)| consistency)
    }
}

/// Limits of a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HistoryLimits {
    /// Attempts to let an operation happen.
    pub steps: u64,
    /// Configurations remembered at once, 16 to 64 bytes each. Beyond that a search forgets, and takes more steps.
    pub memory: usize,
}

impl Default for HistoryLimits {
    /// Some seconds, and up to 256 MB.
    fn default() -> HistoryLimits {
        HistoryLimits { steps: 50_000_000, memory: 4 << 20 }
    }
}

/// An order that explains what one client was answered, or all of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientView {
    pub client: Option<u32>,
    /// Places in [`History::operations`].
    pub order: Vec<u32>,
}

/// Reason why a history is refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inconsistency {
    /// The operation whose answer nothing explains.
    pub operation: u32,
    /// The prefix that ends with that answer, in calls and answers, is refused already. For consistency models that do not ask
    /// for real time, that is: whatever was answered later.
    pub prefix: u32,
    /// Whether no shorter prefix is. False if the work did not suffice to tell.
    pub shortest: bool,
    pub why: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HistoryVerdict {
    /// With an order that shows it: one, or one for each client.
    Allowed(Vec<ClientView>),
    Refused(Inconsistency),
    /// The work that was allowed did not suffice.
    Undecided,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryReport {
    pub verdict: HistoryVerdict,
    pub steps: u64,
}

/// Checks a history. `initial` is the value at first, if it is not the usual one; `go_on` is asked now and then.
pub fn check(
    history: &History,
    model: SequentialSpec,
    initial: Option<&Datum>,
    consistency: ConsistencyModel,
    limits: HistoryLimits,
    go_on: &mut dyn FnMut() -> bool,
) -> Result<HistoryReport, HistoryError> {
    let indexed = IndexedHistory::new(history, model, initial)?;
    let budget = SearchBudget::new(limits.steps, limits.memory, go_on);
    let mut checker = Checker { history, states: StateTable::new(&indexed.initial), indexed, budget };
    let verdict = match consistency {
        ConsistencyModel::Linearizable => checker.linearizable(),
        ConsistencyModel::Sequential => {
            checker.without_real_time(&|checker, known| checker.sequential(known), "in one order")
        }
        ConsistencyModel::Session(guarantees) => {
            let rule = rule(guarantees);
            checker.without_real_time(&|checker, known| checker.session(guarantees, known), &rule)
        }
    };
    Ok(HistoryReport { verdict, steps: checker.budget.steps })
}

/// Broken session guarantees: the smallest sets of them that cannot be kept together. The second list has the sets that
/// the limits left undecided.
pub fn broken_guarantees(
    history: &History,
    model: SequentialSpec,
    initial: Option<&Datum>,
    limits: HistoryLimits,
    go_on: &mut dyn FnMut() -> bool,
) -> Result<(Vec<SessionGuarantees>, Vec<SessionGuarantees>), HistoryError> {
    let indexed = IndexedHistory::new(history, model, initial)?;
    let budget = SearchBudget::new(limits.steps, limits.memory, go_on);
    let mut checker = Checker { history, states: StateTable::new(&indexed.initial), indexed, budget };
    let (mut broken, mut open): (Vec<SessionGuarantees>, Vec<SessionGuarantees>) = (Vec::new(), Vec::new());
    for set in SessionGuarantees::sets() {
        if broken.iter().any(|part| set.has(*part)) {
            continue;
        }
        match checker.session(set, u32::MAX) {
            Answer::Yes(_) => {}
            Answer::No => broken.push(set),
            Answer::Unknown => open.push(set),
        }
    }
    Ok((broken, open))
}

/// The steps of a first search of one of several objects, and how many times as many the next one may take.
const FIRST_ROUND_STEPS: u64 = 20_000;
const ROUND_GROWTH: u64 = 8;
/// Number of operations that can be scanned for the cost of one step of a search.
const OPERATIONS_PER_STEP: u64 = 8;

enum Answer {
    Yes(Vec<ClientView>),
    No,
    Unknown,
}

struct Checker<'a> {
    history: &'a History,
    indexed: IndexedHistory,
    states: StateTable,
    budget: SearchBudget<'a>,
}

impl Checker<'_> {
    fn search(
        &mut self,
        items: &[SearchItem],
        order: PartialOrder,
        probe: Option<&mut AnswerProbe>,
    ) -> OrderSearchResult {
        search(&self.indexed, &mut self.states, items, order, &mut self.budget, probe)
    }

    /// Forgets the states of earlier searches where they have become too many: one object's are nothing to the others.
    fn forget(&mut self) {
        if self.states.is_full() {
            self.states = StateTable::new(&self.indexed.initial);
        }
    }

    /// Each object by itself: what holds for each holds for all of them together (Herlihy, Wing 1990, theorem 1). All get a
    /// few steps first, and what is undecided then gets more each time, so a hard one does not hide what is plain of another.
    fn linearizable(&mut self) -> HistoryVerdict {
        let parts = self.indexed.events_of_objects();
        let (mut orders, mut refusal, mut share) = (Vec::new(), None::<Inconsistency>, FIRST_ROUND_STEPS);
        let mut open: Vec<&Vec<HistoryEvent>> = parts.iter().collect();
        loop {
            // The last one may take all that is left.
            share = if open.len() > 1 { share } else { self.budget.max_steps };
            let mut harder = Vec::new();
            for part in open {
                self.forget();
                let (items, order) = self.prefix(part);
                self.budget.limit(self.budget.steps.saturating_add(share));
                let found = self.search(&items, order, None);
                self.budget.limit(u64::MAX);
                match found {
                    OrderSearchResult::Order(order) => orders.push(order),
                    OrderSearchResult::Undecided => harder.push(part),
                    OrderSearchResult::Nothing { furthest } => {
                        let found = self.shortest(part, furthest);
                        if refusal.as_ref().is_none_or(|other| found.prefix < other.prefix) {
                            refusal = Some(found);
                        }
                    }
                }
            }
            open = harder;
            if open.is_empty() || refusal.is_some() || self.budget.is_exhausted || share >= self.budget.max_steps {
                break;
            }
            share = share.saturating_mul(ROUND_GROWTH);
        }
        match refusal {
            Some(refusal) => {
                HistoryVerdict::Refused(Inconsistency { shortest: refusal.shortest && open.is_empty(), ..refusal })
            }
            None if open.is_empty() => {
                HistoryVerdict::Allowed(vec![ClientView { client: None, order: self.merged(&orders) }])
            }
            None => HistoryVerdict::Undecided,
        }
    }

    fn prefix(&self, events: &[HistoryEvent]) -> (Vec<SearchItem>, PartialOrder) {
        real_time(&self.indexed, events, &|operation, answered| item_in_prefix(&self.indexed, operation, answered))
    }

    /// An order in real time that explains the first answers, if there is one and it is soon found. It keeps to each client's order
    /// and puts every update before the answers that come from it, so it is an order for every weaker model.
    fn linearization(&mut self, known: u32) -> Option<Vec<u32>> {
        let before = self.budget.share(8);
        let mut orders = Vec::new();
        for events in self.indexed.events_of_objects() {
            let (items, order) =
                real_time(&self.indexed, &events, &|operation, _| search_item(&self.indexed, operation, true, known));
            let OrderSearchResult::Order(order) = self.search(&items, order, None) else { break };
            orders.push(order);
        }
        self.budget.limit(before);
        (orders.len() == self.indexed.objects as usize).then(|| self.merged(&orders))
    }

    /// The shortest prefix of an object's events that is refused. All orders of the first `furthest` answers were tried,
    /// and none lets the next one in; but what is answered later was held to its answer in them, while in the prefix
    /// it is open. So that is where to begin.
    fn shortest(&mut self, part: &[HistoryEvent], furthest: u32) -> Inconsistency {
        let ends: Vec<usize> = (0..part.len()).filter(|place| part[*place].1).collect();
        let (mut low, mut high) = (furthest as usize, ends.len() - 1);
        let (mut next, mut refusing_probe, mut shortest) = (low, None, true);
        while low < high || refusing_probe.is_none() {
            let mut probe = AnswerProbe { operation: part[ends[next]].0, ..AnswerProbe::default() };
            let (items, order) = self.prefix(&part[..=ends[next]]);
            match self.search(&items, order, Some(&mut probe)) {
                OrderSearchResult::Nothing { .. } => {
                    high = next;
                    refusing_probe = Some(probe);
                }
                OrderSearchResult::Order(_) => low = next + 1,
                OrderSearchResult::Undecided => {
                    shortest = false;
                    break;
                }
            }
            next = low + high.saturating_sub(low) / 2;
        }
        let operation = part[ends[high]].0;
        let why = self.why(operation, refusing_probe);
        self.refusal(operation, shortest, why)
    }

    fn refusal(&self, operation: u32, shortest: bool, why: String) -> Inconsistency {
        let answer = self.history.operations[operation as usize].answer;
        Inconsistency { operation, prefix: answer.map_or(self.history.events, |answer| answer + 1), shortest, why }
    }

    fn why(&self, operation: u32, probe: Option<AnswerProbe>) -> String {
        let described = self.describe(operation);
        let Some(probe) = probe else {
            return format!("{described}: no order of the operations up to this answer explains all answers.");
        };
        if probe.fitted || probe.states.is_empty() {
            return format!("{described}: wherever this fits, another answer, given earlier, does not.");
        }
        let states = probe
            .states
            .iter()
            .take(MAX_PROBED_STATES - 1)
            .map(|state| self.indexed.describe(self.states.get(*state), &self.history.clients));
        let more = if probe.states.len() == MAX_PROBED_STATES { " or others" } else { "" };
        let states = states.collect::<Vec<_>>().join(" or ");
        format!(
            "{described}: between its call and its answer the {} could only be {states}{more}.",
            self.indexed.model.name()
        )
    }

    fn describe(&self, operation: u32) -> String {
        let operation = &self.history.operations[operation as usize];
        let client = escape_controls(&self.history.clients[operation.client as usize]);
        match operation.line {
            0 => format!("process {client}, {operation}"),
            line if line == operation.answer_line => format!("process {client}, line {line}, {operation}"),
            line => format!("process {client}, lines {line} to {}, {operation}", operation.answer_line),
        }
    }

    /// One order of all objects' operations. In its own order, each operation takes effect at its call, or when the one
    /// before it does, whichever is later; put together by these moments they still keep to real time.
    fn merged(&self, orders: &[Vec<u32>]) -> Vec<u32> {
        let mut at: Vec<Vec<u32>> = vec![Vec::new(); self.indexed.events.len()];
        for order in orders {
            let mut moment = 0;
            for operation in order {
                moment = moment.max(self.history.operations[*operation as usize].call);
                at[moment as usize].push(*operation);
            }
        }
        at.concat()
    }

    fn sequential(&mut self, known: u32) -> Answer {
        if let Some(order) = self.linearization(known) {
            return Answer::Yes(vec![ClientView { client: None, order }]);
        }
        let (items, order) = program_order(&self.indexed, self.history.clients.len(), known);
        match self.search(&items, order, None) {
            OrderSearchResult::Order(order) => Answer::Yes(vec![ClientView { client: None, order }]),
            OrderSearchResult::Nothing { .. } => Answer::No,
            OrderSearchResult::Undecided => Answer::Unknown,
        }
    }

    fn session(&mut self, guarantees: SessionGuarantees, known: u32) -> Answer {
        if let Some(order) = self.linearization(known) {
            let seen = |client: u32| {
                let mine = |operation: u32| {
                    self.indexed.operation(operation).is_some_and(|invocation| invocation.client == client)
                };
                let seen = |operation: &u32| search_item(&self.indexed, *operation, mine(*operation), known).is_some();
                ClientView { client: Some(client), order: order.iter().copied().filter(seen).collect() }
            };
            return Answer::Yes((0..self.history.clients.len() as u32).map(seen).collect());
        }
        let count = self.indexed.operations.len();
        let mut sources = vec![Vec::new(); count];
        if !guarantees.has(SessionGuarantees::WRITES_FOLLOW_READS) {
            return self.views(guarantees, known, &sources);
        }
        // Without asking where answers come from, it is quick; and often that is refused already.
        let rest = SessionGuarantees::EACH
            .into_iter()
            .filter(|(one, ..)| *one != SessionGuarantees::WRITES_FOLLOW_READS && guarantees.has(*one));
        let rest = rest.fold(SessionGuarantees::default(), |all, (one, ..)| all | one);
        match self.views(rest, known, &sources) {
            Answer::Yes(_) => {}
            other => return other,
        }
        // Every combination of ways in which the answers can have come about.
        let mut open: Vec<(usize, ReadsFromChoices, usize)> = Vec::new();
        for (operation, source) in sources.iter_mut().enumerate() {
            if self.indexed.rank[operation].is_none_or(|rank| rank >= known) {
                continue;
            }
            if !self.budget.charge(1 + count as u64 / OPERATIONS_PER_STEP) {
                return Answer::Unknown;
            }
            match reads_from_choices(&self.indexed, operation as u32) {
                None => return Answer::Unknown,
                Some(ways) if ways.is_empty() => return Answer::No,
                Some(mut ways) if ways.len() == 1 => *source = ways.remove(0),
                Some(ways) => {
                    source.clone_from(&ways[0]);
                    open.push((operation, ways, 0));
                }
            }
        }
        let mut unknown = false;
        loop {
            match self.views(guarantees, known, &sources) {
                Answer::No => {}
                Answer::Unknown if self.budget.is_exhausted => return Answer::Unknown,
                Answer::Unknown => unknown = true,
                yes => return yes,
            }
            if !self.budget.step() {
                return Answer::Unknown;
            }
            // The next combination, as an odometer counts.
            let Some(turn) = open.iter().rposition(|(_, ways, way)| way + 1 < ways.len()) else {
                return if unknown { Answer::Unknown } else { Answer::No };
            };
            for (place, (operation, ways, way)) in open.iter_mut().enumerate().skip(turn) {
                *way = if place == turn { *way + 1 } else { 0 };
                sources[*operation].clone_from(&ways[*way]);
            }
        }
    }

    fn views(&mut self, guarantees: SessionGuarantees, known: u32, sources: &[Vec<u32>]) -> Answer {
        let clients = self.history.clients.len();
        let mut views = Vec::new();
        let mut unknown = false;
        for client in 0..clients as u32 {
            if !self.budget.charge(1 + self.indexed.operations.len() as u64 / OPERATIONS_PER_STEP) {
                return Answer::Unknown;
            }
            let (items, order) = view(&self.indexed, client, clients, guarantees, known, sources);
            if !order.is_acyclic() {
                return Answer::No;
            }
            match self.search(&items, order, None) {
                OrderSearchResult::Order(order) => views.push(ClientView { client: Some(client), order }),
                OrderSearchResult::Nothing { .. } => return Answer::No,
                OrderSearchResult::Undecided => unknown = true,
            }
        }
        if unknown { Answer::Unknown } else { Answer::Yes(views) }
    }

    /// Asks of all operations for a few steps, then of each object's alone, and again with ever more steps: what is refused of
    /// one object is refused of all.
    fn without_real_time(&mut self, ask: &dyn Fn(&mut Self, u32) -> Answer, rule: &str) -> HistoryVerdict {
        let objects = u64::from(self.indexed.objects);
        let mut share = if objects > 1 { FIRST_ROUND_STEPS } else { u64::MAX };
        loop {
            self.forget();
            self.budget.limit(self.budget.steps.saturating_add(share));
            let found = ask(self, u32::MAX);
            self.budget.limit(u64::MAX);
            match found {
                Answer::Yes(views) => return HistoryVerdict::Allowed(views),
                Answer::No => return HistoryVerdict::Refused(self.fewest_refused_answers(ask, rule)),
                Answer::Unknown if self.budget.is_exhausted || share >= self.budget.max_steps => {
                    return HistoryVerdict::Undecided;
                }
                Answer::Unknown => {}
            }
            let all = self.indexed.operations.clone();
            for object in 0..self.indexed.objects {
                self.budget.limit(self.budget.steps + share / objects);
                if !self.budget.charge(all.len() as u64 / OPERATIONS_PER_STEP) {
                    break;
                }
                self.forget();
                let only = |invocation: &Option<ClientOperation>| {
                    invocation.clone().filter(|invocation| invocation.object == object)
                };
                self.indexed.operations = all.iter().map(only).collect();
                if matches!(ask(self, u32::MAX), Answer::No) {
                    self.budget.limit(u64::MAX);
                    return HistoryVerdict::Refused(Inconsistency {
                        shortest: false,
                        ..self.fewest_refused_answers(ask, rule)
                    });
                }
            }
            self.indexed.operations = all;
            share = share.saturating_mul(ROUND_GROWTH);
        }
    }

    /// Smallest refused prefix: a refused history is checked again with ever fewer answers, because fewer are easier to
    /// explain.
    fn fewest_refused_answers(&mut self, ask: &dyn Fn(&mut Self, u32) -> Answer, rule: &str) -> Inconsistency {
        // With `low` answers it is allowed, with `high` it is refused.
        let (mut low, mut high, mut shortest) = (0, self.indexed.answered.len(), true);
        while low + 1 < high {
            let middle = low + (high - low) / 2;
            match ask(self, middle as u32) {
                Answer::Yes(_) => low = middle,
                Answer::No => high = middle,
                Answer::Unknown => {
                    shortest = false;
                    break;
                }
            }
        }
        let operation = self.indexed.answered[high - 1];
        let why = format!(
            "{}: with the answers before it, no way to see the operations {rule} explains it.",
            self.describe(operation)
        );
        self.refusal(operation, shortest, why)
    }
}

/// The parts of operations in a prefix of a history. Those without an answer there are open, and may have happened or not.
fn item_in_prefix(indexed: &IndexedHistory, operation: u32, answered: bool) -> Option<SearchItem> {
    let could_change = indexed.operation(operation)?.on_object.could_change();
    (answered || could_change).then_some(SearchItem { operation, required: answered, checks_answer: answered })
}

/// The operations of one object and which of them must come before which: those that were answered before others were
/// called. Each answer is a silent node. `part` is told whether an operation is answered here.
fn real_time(
    indexed: &IndexedHistory,
    events: &[HistoryEvent],
    part: &dyn Fn(u32, bool) -> Option<SearchItem>,
) -> (Vec<SearchItem>, PartialOrder) {
    let mut numbers = vec![None; indexed.operations.len()];
    let mut items = Vec::new();
    // First those whose answer comes first: an order is found sooner.
    for answered in [true, false] {
        for (operation, _) in events.iter().filter(|(_, answer)| *answer == answered) {
            let number = &mut numbers[*operation as usize];
            if number.is_none()
                && let Some(item) = part(*operation, answered)
            {
                *number = Some(items.len() as u32);
                items.push(item);
            }
        }
    }
    let mut order = PartialOrder::new(items.len());
    let mut last = None;
    for (operation, answer) in events {
        let Some(number) = numbers[*operation as usize] else { continue };
        if *answer {
            last = Some(order.all([number].into_iter().chain(last)));
        } else if let Some(last) = last {
            order.edge(last, number);
        }
    }
    (items, order)
}

/// A set of guarantees in a sentence.
fn rule(guarantees: SessionGuarantees) -> String {
    match guarantees {
        SessionGuarantees::CAUSAL => "in causal order".to_owned(),
        SessionGuarantees::PRAM => "each client's in its own order".to_owned(),
        _ => {
            let names = SessionGuarantees::EACH.into_iter().filter(|(one, ..)| guarantees.has(*one));
            format!("with {}", names.map(|(.., name)| name).collect::<Vec<_>>().join(" and "))
        }
    }
}

//! Session guarantees, and PRAM and causal consistency as sums of them.
//!
//! A client's view is an order of its own operations and all updates of others, in which its own answers fit; those of others
//! are not looked at, their updates do what the model makes of them there (Perrin, Mostéfaoui, Jard: "Causal
//! consistency: beyond memory", 2016). A guarantee is a rule for the views (Terry and others: "Session guarantees for weakly consistent
//! replicated data", 1994):
//!
//! * *read your writes*: an answer comes after the client's own earlier updates;
//! * *monotonic reads*: answers come in the order in which the client got them;
//! * *monotonic writes*: updates of any client come in the order in which it made them;
//! * *writes follow reads*: an update comes after those that its client's earlier answers came from ([`super::reads_from`]).
//!
//! Without any of them there is still that nobody sees their own future. The first three together are PRAM
//! (Lipton, Sandberg 1988), all four are causal memory (Ahamad and others 1995): Brzeziński, Sobaniec, Wawrzyniak 2003 and 2004.

use std::ops::BitOr;

use super::indexed::IndexedHistory;
use super::order::PartialOrder;
use super::search::SearchItem;

/// A set of session guarantees.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SessionGuarantees(u8);

impl SessionGuarantees {
    pub const READ_YOUR_WRITES: SessionGuarantees = SessionGuarantees(1);
    pub const MONOTONIC_READS: SessionGuarantees = SessionGuarantees(2);
    pub const MONOTONIC_WRITES: SessionGuarantees = SessionGuarantees(4);
    pub const WRITES_FOLLOW_READS: SessionGuarantees = SessionGuarantees(8);
    pub const PRAM: SessionGuarantees = SessionGuarantees(7);
    pub const CAUSAL: SessionGuarantees = SessionGuarantees(15);

    /// The four, with their names.
    pub const EACH: [(SessionGuarantees, &'static str, &'static str); 4] = [
        (SessionGuarantees::READ_YOUR_WRITES, "read-your-writes", "read your writes"),
        (SessionGuarantees::MONOTONIC_READS, "monotonic-reads", "monotonic reads"),
        (SessionGuarantees::MONOTONIC_WRITES, "monotonic-writes", "monotonic writes"),
        (SessionGuarantees::WRITES_FOLLOW_READS, "writes-follow-reads", "writes follow reads"),
    ];

    pub fn has(self, all: SessionGuarantees) -> bool {
        self.0 & all.0 == all.0
    }

    /// The names of those in the set.
    pub fn names(self) -> Vec<&'static str> {
        SessionGuarantees::EACH.into_iter().filter(|(one, ..)| self.has(*one)).map(|(_, name, _)| name).collect()
    }

    /// All sets but the empty one, small ones first.
    pub fn sets() -> impl Iterator<Item = SessionGuarantees> {
        (1..=4).flat_map(|size| (1..16u8).filter(move |set| set.count_ones() == size).map(SessionGuarantees))
    }
}

impl BitOr for SessionGuarantees {
    type Output = SessionGuarantees;

    fn bitor(self, other: SessionGuarantees) -> SessionGuarantees {
        SessionGuarantees(self.0 | other.0)
    }
}

/// Search item of an operation for models without real time. Only the first `known_answers` answers are checked; of the
/// others it is only known whether they changed anything.
pub fn search_item(indexed: &IndexedHistory, operation: u32, mine: bool, known_answers: u32) -> Option<SearchItem> {
    let on_object = &indexed.operation(operation)?.on_object;
    let rank = indexed.answer_rank[operation as usize];
    let checks_answer = mine && rank.is_some_and(|rank| rank < known_answers) && on_object.observes();
    (checks_answer || on_object.is_update()).then_some(SearchItem {
        operation,
        required: rank.is_some(),
        checks_answer,
    })
}

/// All operations, each client's in its own order: sequential consistency.
pub fn program_order(indexed: &IndexedHistory, clients: usize, known_answers: u32) -> (Vec<SearchItem>, PartialOrder) {
    let all = 0..indexed.operations.len() as u32;
    let items: Vec<SearchItem> =
        all.filter_map(|operation| search_item(indexed, operation, true, known_answers)).collect();
    let mut order = PartialOrder::new(items.len());
    let mut last: Vec<Option<u32>> = vec![None; clients];
    for (number, item) in items.iter().enumerate() {
        let Some(invocation) = indexed.operation(item.operation) else { continue };
        if let Some(before) = last[invocation.client as usize].replace(number as u32) {
            order.add_edge(before, number as u32);
        }
    }
    (items, order)
}

/// Operations that one client sees, and their order. `sources` are, for each operation, the updates that its answer
/// comes from.
pub fn client_view(
    indexed: &IndexedHistory,
    client: u32,
    clients: usize,
    guarantees: SessionGuarantees,
    known_answers: u32,
    sources: &[Vec<u32>],
) -> (Vec<SearchItem>, PartialOrder) {
    let mut items = Vec::new();
    // The item of each operation.
    let mut numbers = vec![None; indexed.operations.len()];
    for operation in 0..indexed.operations.len() as u32 {
        let Some(invocation) = indexed.operation(operation) else { continue };
        if let Some(item) = search_item(indexed, operation, invocation.client == client, known_answers) {
            numbers[operation as usize] = Some(items.len() as u32);
            items.push(item);
        }
    }
    let mut order = PartialOrder::new(items.len());
    // Barriers: after all earlier updates, answers, and sources of answers, of each client.
    let mut updates: Vec<Option<u32>> = vec![None; clients];
    let mut answers: Option<u32> = None;
    let mut read_sources: Vec<Option<u32>> = vec![None; clients];
    for operation in 0..indexed.operations.len() as u32 {
        let Some(invocation) = indexed.operation(operation) else { continue };
        let (mine, caller) = (invocation.client == client, invocation.client as usize);
        let number = numbers[operation as usize];
        let from = &sources[operation as usize];
        if !from.is_empty() {
            let from = from.iter().filter_map(|source| numbers[*source as usize]);
            read_sources[caller] = Some(order.add_barrier(read_sources[caller].into_iter().chain(from)));
        }
        if let Some(number) = number {
            let item = items[number as usize];
            let (observes, changes) = (item.checks_answer, invocation.on_object.is_update());
            let mut order_after = |node: Option<u32>, when: bool| {
                if let Some(node) = node.filter(|_| when) {
                    order.add_edge(node, number);
                }
            };
            order_after(updates[caller], changes && guarantees.has(SessionGuarantees::MONOTONIC_WRITES));
            order_after(updates[caller], observes && guarantees.has(SessionGuarantees::READ_YOUR_WRITES));
            order_after(answers, mine && observes && guarantees.has(SessionGuarantees::MONOTONIC_READS));
            order_after(answers, mine && changes);
            order_after(read_sources[caller], changes);
            if observes {
                for source in from.iter().filter_map(|source| numbers[*source as usize]) {
                    order.add_edge(source, number);
                }
                answers = Some(order.add_barrier(answers.into_iter().chain([number])));
            }
            if changes {
                updates[caller] = Some(order.add_barrier(updates[caller].into_iter().chain([number])));
            }
        }
    }
    (items, order)
}

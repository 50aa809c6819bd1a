//! What Paxos promises.

use super::fast::{FAST_BALLOT, Tally};
use super::{Ballot, Indication, Paxos, Quorums};
use crate::sim::prelude::*;

/// What the observer remembers, also of processes that have crashed since.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    proposed: Set<u32>,
    /// The first value that was learned, and by whom.
    first_learned: Option<(ProcessId, u32)>,
    /// The first who learned another value.
    conflict: Option<(ProcessId, u32)>,
    /// All acceptors of each value in the fast ballot.
    pub(super) accepted_fast: Tally,
    /// Acceptors by classic ballot and value. A proposer that has lost its disk may use one ballot for two values.
    pub(super) votes: Map<(Ballot, u32), Set<ProcessId>>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match *indication {
            Indication::Proposed(value) => _ = self.proposed.insert(value),
            Indication::Accepted { ballot: FAST_BALLOT, value } => {
                self.accepted_fast.get_or_insert_with(value, Set::new).insert(process);
            }
            Indication::Accepted { ballot, value } => {
                self.votes.get_or_insert_with((ballot, value), Set::new).insert(process);
            }
            Indication::Chosen { value, .. } => {
                let (_, first_value) = *self.first_learned.get_or_insert((process, value));
                if first_value != value {
                    self.conflict.get_or_insert((process, value));
                }
            }
        }
    }
}

const fn safety_property(
    name: &'static str,
    promise: &'static str,
    check: fn(&GlobalState<'_, Paxos>) -> Option<Violation>,
) -> Property<Paxos> {
    Property::always(name, promise, check).under(Synchrony::Asynchronous, FailureModel::CrashRecovery)
}

pub fn all() -> &'static [Property<Paxos>] {
    const {
        &[
            safety_property(
                "agreement",
                "No two processes learn different values, even if one of them crashes later.",
                agreement,
            )
            .with_label("learners agree on the value")
            .with_evidence(agreement_evidence),
            safety_property("validity", "A process can only learn a value that was proposed.", validity)
                .with_label("only a proposed value is chosen"),
            safety_property(
                "one value is chosen",
                "Once a quorum has accepted a value in some ballot, no quorum ever accepts a different value in \
                 any ballot.",
                one_value_is_chosen,
            )
            .with_label("at most one value is chosen"),
            Property::eventually(
                "every proposer decides",
                "Every proposer learns the chosen value, as long as a quorum for each phase is up and the proposers back off.",
                every_proposer_decides,
            )
            .with_label("every proposer learns the value")
            .within(|view, delay| MAX_ATTEMPTS * (view.options().timeout + view.options().backoff + 4 * delay)),
        ]
    }
}

/// Number of failed ballots in a row after which liveness counts as violated.
const MAX_ATTEMPTS: u64 = 10;

type Global<'a> = GlobalState<'a, Paxos>;

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let (process, value) = view.ghost().conflict?;
    let (first, first_value) = view.ghost().first_learned?;
    let earlier = if first == process { "it".to_owned() } else { first.to_string() };
    let sentence = format!(
        "{process} learned that {value} was chosen, but {earlier} had already learned \
        {first_value}"
    );
    Some(Violation { process: Some(process), variable: "chosen", sentence })
}

fn validity(view: &Global<'_>) -> Option<Violation> {
    let learned = view.ghost().first_learned.into_iter().chain(view.ghost().conflict);
    let (process, value) = learned.into_iter().find(|(_, value)| !view.ghost().proposed.contains(value))?;
    let sentence = format!("{process} learned that {value} was chosen, but that value was never proposed");
    Some(Violation { process: Some(process), variable: "chosen", sentence })
}

/// A value counts as chosen whether or not anybody has learned it.
fn one_value_is_chosen(view: &Global<'_>) -> Option<Violation> {
    let (ghost, quorums) = (view.ghost(), Quorums::for_properties(view.options(), view.count()));
    let fast = ghost.accepted_fast.iter().filter(|(_, acceptors)| Some(acceptors.len() as u16) >= quorums.fast_votes);
    let classic = ghost.votes.iter().filter(|(_, acceptors)| acceptors.len() >= usize::from(quorums.votes));
    let mut chosen = fast.map(|(value, _)| (FAST_BALLOT, *value)).chain(classic.map(|(vote, _)| *vote));
    let (first_ballot, value) = chosen.next()?;
    let (second_ballot, other_value) = chosen.find(|(_, other_value)| *other_value != value)?;
    let [first_ballot, second_ballot] = [first_ballot, second_ballot].map(|ballot| ballot.to_value());
    let sentence =
        format!("{value} was chosen in ballot {first_ballot}, but {other_value} was chosen in ballot {second_ballot}");
    Some(Violation { process: None, variable: "accepted", sentence })
}

fn every_proposer_decides(view: &Global<'_>) -> LivenessProgress {
    let Some((id, proposer)) = view.live().find(|(_, process)| process.own.is_some()) else {
        return LivenessProgress::Reached;
    };
    let (live_count, process_count) = (view.live().count(), view.count());
    let quorums = Quorums::for_properties(view.options(), process_count);
    let has_promises = proposer.attempt.as_ref().is_some_and(|attempt| attempt.value.is_some());
    let (quorum_name, size) = match quorums {
        _ if quorums.are_majorities(process_count) => ("a majority", quorums.votes),
        Quorums { promises, votes, .. } if promises > votes && !has_promises => ("a quorum of promises", promises),
        Quorums { votes, .. } => ("a quorum of votes", votes),
    };
    let has_fast_quorum = proposer.is_in_fast_ballot() && Some(live_count as u16) >= quorums.fast_votes;
    if live_count < usize::from(size) && !has_fast_quorum {
        let verb = if live_count == 1 { "is" } else { "are" };
        return LivenessProgress::Blocked(format!(
            "{live_count} of {process_count} processes {verb} up, but {quorum_name} requires {size}"
        ));
    }
    LivenessProgress::NotYet(format!("{id} has made a proposal but hasn’t learned the chosen value"))
}

fn agreement_evidence(view: &Global<'_>) -> Evidence {
    let (first, other) = (view.ghost().first_learned, view.ghost().conflict);
    Evidence::between(first.map(|(id, _)| id).zip(other.map(|(id, _)| id)))
}

//! What Ben-Or's consensus promises.

use super::{BenOr, Indication};
use crate::algorithms::consensus::properties::AgreementMonitor;
use crate::model::Unhashed;
use crate::sim::prelude::*;

/// How many coin flips of a process the observer remembers.
pub(super) const MAX_COINS: usize = 5;

/// What the observer remembers of proposals and decisions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// The value that was first proposed in each round.
    pub(super) proposed: Map<u32, u32>,
    /// First process that proposed a second value in a round, with that round.
    proposal_conflict: Option<(ProcessId, u32)>,
    decisions: AgreementMonitor,
    /// The latest coin flips of each process, which only the picture reads.
    pub(super) coins: Unhashed<Map<ProcessId, Vec<u32>>>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match *indication {
            Indication::Proposed { round, value } => {
                if *self.proposed.get_or_insert_with(round, || value) != value {
                    self.proposal_conflict.get_or_insert((process, round));
                }
            }
            Indication::Decided(value) => self.decisions.observe(process, value),
            Indication::Tossed(value) => {
                let coins = self.coins.0.get_or_insert_with(process, Vec::new);
                if coins.len() == MAX_COINS {
                    coins.remove(0);
                }
                coins.push(value);
            }
        }
    }
}

pub fn all() -> &'static [Property<BenOr>] {
    const {
        &[
            Property::always("agreement", "No two processes decide different values.", |view: &Global<'_>| {
                view.ghost().decisions.violation()
            })
            .with_label("all processes decide the same value")
            .with_evidence(|view| view.ghost().decisions.evidence()),
            Property::always(
                "validity",
                "If every process starts with the same value, the processes decide that value.",
                validity,
            )
            .with_label("a unanimous input always wins"),
            Property::always("one proposal a round", "All proposals in a round are for the same value.", one_proposal)
                .with_label("at most one value is proposed per round"),
            Property::eventually(
                "everybody decides",
                "Every process that doesn’t crash decides, with probability 1.",
                everybody_decides,
            )
            .with_label("every live process decides"),
        ]
    }
}

type Global<'a> = GlobalState<'a, BenOr>;

fn validity(view: &Global<'_>) -> Option<Violation> {
    let (id, value) = view.ghost().decisions.first_decision?;
    let ones = view.options().ones;
    let is_nobodys_input = if value == 1 { ones == 0 } else { ones >= view.count() };
    is_nobodys_input.then(|| {
        let sentence = format!("{id} decided {value}, but every process started with the other value");
        Violation { process: Some(id), variable: "decided", sentence }
    })
}

fn one_proposal(view: &Global<'_>) -> Option<Violation> {
    let (id, round) = view.ghost().proposal_conflict?;
    let sentence = format!("{id} proposed a value that conflicts with an earlier proposal in round {round}");
    Some(Violation { process: Some(id), variable: "x", sentence })
}

fn everybody_decides(view: &Global<'_>) -> LivenessProgress {
    let undecided = |(_, process): &(ProcessId, &BenOr)| process.decided.is_none() && !process.halted;
    let Some((id, _)) = view.live().find(undecided) else { return LivenessProgress::Reached };
    let (live_count, quorum_size) = (view.live().count(), usize::from(view.count()) - view.options().failures);
    if live_count < quorum_size {
        return LivenessProgress::Blocked(format!(
            "each phase needs {quorum_size} live processes, but the system has only {live_count}"
        ));
    }
    if view.options().no_coin {
        return LivenessProgress::Blocked(format!("{id} hasn’t decided and may never decide without coin flips"));
    }
    LivenessProgress::NotYet(format!("{id} has not decided"))
}

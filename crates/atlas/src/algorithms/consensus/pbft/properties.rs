//! What PBFT promises.

use super::{Answer, Indication, Pbft, Replica};
use crate::algorithms::consensus::narration::entry_phrase;
use crate::algorithms::replication::client::AtomicityMonitor;
use crate::history::counted;
use crate::sim::prelude::*;

/// What the observer remembers of the clients.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    clients: AtomicityMonitor,
    /// The latest answer that each has believed.
    accepted_answers: Map<ProcessId, Answer>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match *indication {
            Indication::Begins(_) => self.clients.begin(process),
            Indication::Returns(answer) | Indication::Written(answer) => {
                self.clients.end(process, answer, matches!(indication, Indication::Written(_)));
                self.accepted_answers.insert(process, answer);
            }
            Indication::Executes { .. } | Indication::Leads(_) => {}
        }
    }
}

pub fn all() -> &'static [Property<Pbft>] {
    const {
        &[
            Property::always(
                "agreement",
                "No two correct replicas execute different requests with the same sequence number.",
                agreement,
            )
            .with_label("one request per sequence number")
            .with_evidence(agreement_evidence)
            .under(Synchrony::Asynchronous, FailureModel::Byzantine),
            Property::always(
                "atomicity",
                "The operations appear to run one at a time, in an order that is consistent with real time.",
                |view: &Global<'_>| view.ghost().clients.violation(),
            )
            .with_label("operations are linearizable")
            .under(Synchrony::Asynchronous, FailureModel::Byzantine),
            Property::always(
                "true answers",
                "Clients accept only results that a correct replica would return.",
                true_answers,
            )
            .with_label("clients accept only correct results")
            .under(Synchrony::Asynchronous, FailureModel::Byzantine),
            Property::eventually(
                "every request is executed",
                "Every client gets a result, as long as at most f replicas are faulty and delays are bounded.",
                every_request_executed,
            )
            .with_label("every client gets a result")
            .within(|view, delay| 40 * (view.options().timeout + 10 * delay)),
        ]
    }
}

type Global<'a> = GlobalState<'a, Pbft>;

fn correct_replicas<'a>(view: &'a Global<'_>) -> impl Iterator<Item = (ProcessId, &'a Replica)> + 'a {
    view.live().filter(|(id, _)| view.is_correct(*id)).filter_map(|(id, process)| match process {
        Pbft::Replica(replica) => Some((id, replica)),
        Pbft::Client(_) | Pbft::Gone => None,
    })
}

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let (id, _) = view.touched()?;
    let (_, touched_replica) = correct_replicas(view).find(|(other, _)| *other == id)?;
    let number = touched_replica.executed.len();
    let last = touched_replica.executed.last()?;
    let differs =
        |(_, other): &(ProcessId, &Replica)| other.executed.get(number - 1).is_some_and(|request| request != last);
    let (other, replica) = correct_replicas(view).find(differs)?;
    let sentence = format!(
        "{id} executed {} at sequence number {number}, but {other} executed {}",
        entry_phrase(*last),
        entry_phrase(replica.executed[number - 1])
    );
    Some(Violation { process: Some(id), variable: "executed", sentence })
}

fn true_answers(view: &Global<'_>) -> Option<Violation> {
    let (id, _) = view.touched()?;
    let believed = view.ghost().accepted_answers.get(&id)?;
    let answers =
        correct_replicas(view).filter_map(|(other, replica)| Some((other, replica.log.answer(believed.place)?)));
    let (other, (_, correct_answer)) = answers.into_iter().find(|(_, answer)| *answer != (id, *believed))?;
    let sentence = format!(
        "{id} accepted the result {}, but the correct replica {other} computed {}",
        believed.value, correct_answer.value
    );
    Some(Violation { process: Some(id), variable: "operation", sentence })
}

fn every_request_executed(view: &Global<'_>) -> LivenessProgress {
    let is_waiting = |process: &Pbft| matches!(process, Pbft::Client(client) if client.is_busy());
    let Some((id, _)) = view.live().find(|(_, process)| is_waiting(process)) else { return LivenessProgress::Reached };
    let (correct_count, quorum_size) = (correct_replicas(view).count(), view.options().quorum());
    if correct_count < quorum_size {
        let replicas_are = counted(correct_count, "replica is", "replicas are");
        return LivenessProgress::Blocked(format!("{replicas_are} correct, but a quorum requires {quorum_size}"));
    }
    LivenessProgress::NotYet(format!("{id} is waiting for a result"))
}

/// The replica that has just executed a request, and one that has another under the same number.
fn agreement_evidence(view: &Global<'_>) -> Evidence {
    let touched_replica = view.touched().and_then(|(id, _)| correct_replicas(view).find(|(other, _)| *other == id));
    let pair = touched_replica.and_then(|(id, replica)| {
        let index = replica.executed.len().checked_sub(1)?;
        let differs =
            |other: &Replica| other.executed.get(index).is_some_and(|request| *request != replica.executed[index]);
        let (other, _) = correct_replicas(view).find(|(_, other)| differs(other))?;
        Some((id, other))
    });
    Evidence::between(pair)
}

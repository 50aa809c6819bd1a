//! What two-phase commit promises.

use super::{COORDINATOR, Indication, Outcome, Phase, Transaction, TwoPhaseCommit};
use crate::sim::prelude::*;

/// What the observer remembers of every transaction, also of processes that have crashed since.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    pub(super) voted_yes: Map<Transaction, Set<ProcessId>>,
    decided: Map<(Transaction, ProcessId), Outcome>,
    /// The first process that decided otherwise than another on a transaction.
    conflict: Option<(Transaction, ProcessId)>,
    /// First process that changed its decision, with the transaction.
    reversal: Option<(Transaction, ProcessId)>,
    latest_commit: Option<(Transaction, ProcessId)>,
    /// The first transaction that was aborted although every participant's yes had arrived.
    needless_abort: Option<Transaction>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, state: &TwoPhaseCommit, indication: &Indication) {
        match *indication {
            Indication::Voted { transaction, yes: true } => {
                self.voted_yes.get_or_insert_with(transaction, Set::new).insert(process);
            }
            Indication::Voted { yes: false, .. } => {}
            Indication::Decided { transaction, outcome, .. } => {
                if let (TwoPhaseCommit::Coordinator(coordinator), Outcome::Abort) = (state, outcome)
                    && coordinator.has_every_yes(transaction)
                {
                    self.needless_abort.get_or_insert(transaction);
                }
                self.record_decision(transaction, process, outcome);
            }
        }
    }

    fn record_decision(&mut self, transaction: Transaction, process: ProcessId, outcome: Outcome) {
        if self.opposite_decision(transaction, process, outcome).is_some() {
            self.conflict = self.conflict.or(Some((transaction, process)));
        }
        let before = self.decided.insert((transaction, process), outcome);
        if before.is_some_and(|before| before != outcome) {
            self.reversal = self.reversal.or(Some((transaction, process)));
        }
        if outcome == Outcome::Commit {
            self.latest_commit = Some((transaction, process));
        }
    }

    /// Another process that decided otherwise, and how.
    fn opposite_decision(
        &self,
        transaction: Transaction,
        process: ProcessId,
        outcome: Outcome,
    ) -> Option<(ProcessId, Outcome)> {
        let range = (transaction, ProcessId(0))..=(transaction, ProcessId(u16::MAX));
        let mut decided = self.decided.range(range).map(|(&(_, other), &other_outcome)| (other, other_outcome));
        decided.find(|&(other, other_outcome)| other != process && other_outcome != outcome)
    }
}

pub fn all() -> &'static [Property<TwoPhaseCommit>] {
    const {
        &[
            Property::always(
                "agreement",
                "AC1: all processes that decide on a transaction reach the same decision, even if they \
                 crash afterward.",
                agreement,
            )
            .with_label("all processes reach the same decision")
            .with_evidence(agreement_evidence),
            Property::always(
                "commit validity",
                "AC3: a transaction commits only if every participant voted yes.",
                commit_validity,
            )
            .with_label("a commit requires every vote to be yes")
            .with_evidence(missing_yes_evidence),
            Property::always(
                "stable decisions",
                "AC2: a decision is never reversed, even after a crash.",
                stable_decisions,
            )
            .with_label("decisions are final"),
            Property::eventually(
                "everyone decides",
                "AC5: every process in a transaction eventually decides, once all failures are repaired.",
                everyone_decides,
            )
            .with_label("every process eventually decides"),
            Property::always(
                "abort validity",
                "AC4: if every participant votes yes and nothing fails, the transaction commits. A vote that \
                 arrives after the timeout counts as a failure.",
                abort_validity,
            )
            .with_label("only a no vote or a failure causes an abort"),
        ]
    }
}

type Global<'a> = GlobalState<'a, TwoPhaseCommit>;

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let (transaction, process) = view.ghost().conflict?;
    let outcome = *view.ghost().decided.get(&(transaction, process))?;
    let (other, other_outcome) = view.ghost().opposite_decision(transaction, process, outcome)?;
    let verb = |outcome| if outcome == Outcome::Commit { "committed" } else { "aborted" };
    let sentence =
        format!("{process} {} transaction {transaction}, but {other} {} it", verb(outcome), verb(other_outcome));
    Some(Violation { process: Some(process), variable: "log", sentence })
}

/// A process commits one transaction at a time, so the latest commit is the one to look at.
fn commit_validity(view: &Global<'_>) -> Option<Violation> {
    let (transaction, process) = view.ghost().latest_commit?;
    let said_yes =
        |cohort: &ProcessId| view.ghost().voted_yes.get(&transaction).is_some_and(|yes| yes.contains(cohort));
    let cohort = cohorts(view).find(|cohort| !said_yes(cohort))?;
    let sentence = format!("{process} committed transaction {transaction}, but {cohort} did not vote yes");
    Some(Violation { process: Some(process), variable: "log", sentence })
}

fn abort_validity(view: &Global<'_>) -> Option<Violation> {
    let transaction = view.ghost().needless_abort?;
    let sentence = format!("{COORDINATOR} aborted transaction {transaction} even though every participant voted yes");
    Some(Violation { process: Some(COORDINATOR), variable: "log", sentence })
}

fn stable_decisions(view: &Global<'_>) -> Option<Violation> {
    let (transaction, process) = view.ghost().reversal?;
    let sentence = format!("{process} changed its decision on transaction {transaction}");
    Some(Violation { process: Some(process), variable: "log", sentence })
}

fn everyone_decides(view: &Global<'_>) -> LivenessProgress {
    if let Some(TwoPhaseCommit::Coordinator(coordinator)) = view.process(COORDINATOR)
        && let Some(transaction) = coordinator.voting_on()
    {
        return LivenessProgress::NotYet(format!(
            "{COORDINATOR} is still collecting votes on transaction {transaction}"
        ));
    }
    let in_doubt = live_cohorts(view).find_map(|(id, cohort)| Some((id, cohort.in_doubt().next()?)));
    let Some((id, transaction)) = in_doubt else { return LivenessProgress::Reached };
    let all_prepared = live_cohorts(view).all(|(_, cohort)| cohort.phase(transaction) == Phase::Prepared);
    if view.is_up(COORDINATOR) || !all_prepared {
        return LivenessProgress::NotYet(format!("{id} does not know the outcome of transaction {transaction}"));
    }

    LivenessProgress::Blocked(format!(
        "{COORDINATOR} is down, and every live participant is in doubt about transaction {transaction}"
    ))
}

fn cohorts(view: &Global<'_>) -> impl Iterator<Item = ProcessId> + use<> {
    ProcessId::all(view.count()).filter(|&process| process != COORDINATOR)
}

fn live_cohorts<'a>(view: &'a Global<'_>) -> impl Iterator<Item = (ProcessId, &'a super::Cohort)> + 'a {
    view.live().filter_map(|(id, process)| match process {
        TwoPhaseCommit::Cohort(cohort) => Some((id, cohort)),
        TwoPhaseCommit::Coordinator(_) => None,
    })
}

fn agreement_evidence(view: &Global<'_>) -> Evidence {
    let pair = view.ghost().conflict.and_then(|(transaction, process)| {
        let outcome = *view.ghost().decided.get(&(transaction, process))?;
        let (other, _) = view.ghost().opposite_decision(transaction, process, outcome)?;
        Some((process, other))
    });
    Evidence::between(pair)
}

/// A process that has committed, and a participant that has not said yes.
fn missing_yes_evidence(view: &Global<'_>) -> Evidence {
    let pair = view.ghost().latest_commit.and_then(|(transaction, process)| {
        let yes_voters = view.ghost().voted_yes.get(&transaction);
        let cohort = cohorts(view).find(|cohort| yes_voters.is_none_or(|yes_voters| !yes_voters.contains(cohort)))?;
        Some((process, cohort))
    });
    Evidence::between(pair)
}

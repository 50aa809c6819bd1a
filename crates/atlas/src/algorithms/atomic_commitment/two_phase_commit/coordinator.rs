//! The coordinator's half of the pseudocode.

use super::{Indication, Log, Message, Outcome, Phase, Timer, Transaction, TwoPhaseCommit, label, reason};
use crate::sim::prelude::*;

/// The coordinator's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Coordinator {
    pub(super) log: Log,
    /// The transaction whose votes are being collected.
    pub(super) voting_on: Option<Transaction>,
    pub(super) voted_yes: Set<ProcessId>,
    pub(super) voted_no: Set<ProcessId>,
    /// By transaction: who has not acknowledged the decision.
    pub(super) unacked: Map<Transaction, Set<ProcessId>>,
}

type Ctx<'a> = Context<'a, TwoPhaseCommit>;

impl Coordinator {
    pub(super) fn upon_commit(&mut self, ctx: &mut Ctx<'_>) {
        if self.is_voting() {
            return ctx.ignore(reason::VOTING_IN_PROGRESS);
        }
        ctx.step(label::BEGIN);
        let transaction = self.log.latest_transaction + 1;
        self.log.latest_transaction = transaction;
        self.voting_on = Some(transaction);
        self.voted_yes.clear();
        self.voted_no.clear();
        ctx.store(self.log.clone());
        ctx.send_all(ctx.others(), &Message::Prepare(transaction));
        ctx.set_timer(Timer::VotesDue, ctx.options().vote_timeout);
    }

    pub(super) fn upon_vote(&mut self, from: ProcessId, transaction: Transaction, yes: bool, ctx: &mut Ctx<'_>) {
        if self.voting_on != Some(transaction) {
            return ctx.ignore(reason::ALREADY_DECIDED);
        }
        ctx.step(label::VOTE);
        if yes {
            self.voted_yes.insert(from);
        } else {
            self.voted_no.insert(from);
        }
        self.try_decide(transaction, ctx);
    }

    fn try_decide(&mut self, transaction: Transaction, ctx: &mut Ctx<'_>) {
        if !self.voted_no.is_empty() {
            self.decide(transaction, Outcome::Abort, ctx);
        } else if ctx.others().all(|cohort| self.voted_yes.contains(&cohort)) {
            let outcome = if ctx.options().always_abort { Outcome::Abort } else { Outcome::Commit };
            self.decide(transaction, outcome, ctx);
        }
    }

    /// Whether every participant voted yes. Valid only right after the decision, before any acknowledgement.
    pub(super) fn has_every_yes(&self, transaction: Transaction) -> bool {
        self.voted_no.is_empty()
            && self.unacked.get(&transaction).is_some_and(|told| told.len() == self.voted_yes.len())
    }

    pub(super) fn upon_votes_due(&mut self, ctx: &mut Ctx<'_>) {
        let Some(transaction) = self.voting_on else { return ctx.ignore(reason::ALREADY_DECIDED) };
        ctx.step(label::VOTES_DUE);
        self.decide(transaction, Outcome::Abort, ctx);
    }

    fn decide(&mut self, transaction: Transaction, outcome: Outcome, ctx: &mut Ctx<'_>) {
        ctx.step(if outcome == Outcome::Commit { label::COMMIT } else { label::ABORT });
        self.voting_on = None;
        ctx.cancel_timer(Timer::VotesDue);
        self.log.records.insert(transaction, Phase::Decided(outcome));
        if !ctx.options().no_force_decision {
            ctx.store(self.log.clone());
        }
        ctx.indicate(Indication::Decided { transaction, outcome, by_coordinator: true });
        let to = ctx.others().filter(|cohort| !self.voted_no.contains(cohort)).collect();
        self.announce(transaction, outcome, to, ctx);
        if ctx.options().no_force_decision {
            ctx.store(self.log.clone());
        }
    }

    fn announce(&mut self, transaction: Transaction, outcome: Outcome, to: Set<ProcessId>, ctx: &mut Ctx<'_>) {
        ctx.send_all(to.iter().copied(), &Message::Decision { transaction, outcome });
        self.unacked.insert(transaction, to);
        self.try_end(transaction, ctx);
    }

    pub(super) fn upon_ack(&mut self, from: ProcessId, transaction: Transaction, ctx: &mut Ctx<'_>) {
        // A participant that answered an inquiry may have aborted before all votes were in, so an ACK can precede the
        // decision.
        let Some(missing) = self.unacked.get_mut(&transaction) else {
            let is_decided = self.log.outcome(transaction).is_some();
            return ctx.ignore(if is_decided { reason::ALREADY_ENDED } else { reason::NOT_DECIDED });
        };
        if !missing.remove(&from) {
            return ctx.ignore(reason::ALREADY_ACKNOWLEDGED);
        }
        ctx.step(label::ACK);
        self.try_end(transaction, ctx);
    }

    fn try_end(&mut self, transaction: Transaction, ctx: &mut Ctx<'_>) {
        if self.unacked.get(&transaction).is_some_and(Set::is_empty) {
            ctx.step(label::END);
            self.unacked.remove(&transaction);
            self.log.ended.insert(transaction);
            ctx.store(self.log.clone());
        }
    }

    pub(super) fn upon_inquiry(&mut self, from: ProcessId, transaction: Transaction, ctx: &mut Ctx<'_>) {
        let Some(outcome) = self.log.outcome(transaction) else { return ctx.ignore(reason::NOT_DECIDED) };
        ctx.step(label::ANSWER);
        ctx.send(from, Message::Decision { transaction, outcome });
    }

    /// The votes are gone with the crash, and a late yes is no reason to wait: what is not decided is aborted.
    pub(super) fn upon_recovery(log: Log, ctx: &mut Ctx<'_>) -> Self {
        let mut coordinator = Coordinator { log, ..Coordinator::default() };
        for transaction in 1..=coordinator.log.latest_transaction {
            let cohorts = ctx.others().collect();
            match coordinator.log.outcome(transaction) {
                None => {
                    ctx.step(label::PRESUME);
                    coordinator.decide(transaction, Outcome::Abort, ctx);
                }
                Some(outcome) if !coordinator.log.ended.contains(&transaction) => {
                    ctx.step(label::RESEND);
                    coordinator.announce(transaction, outcome, cohorts, ctx);
                }
                Some(_) => {}
            }
        }
        coordinator
    }

    pub(super) fn is_voting(&self) -> bool {
        self.voting_on.is_some()
    }

    pub(super) fn voting_on(&self) -> Option<Transaction> {
        self.voting_on
    }

    pub(super) fn latest_transaction(&self) -> Transaction {
        self.log.latest_transaction
    }

    pub(super) fn role(&self) -> Role {
        Role { name: "coordinator", style: RoleStyle::Coordinator }
    }

    pub(super) fn variables(&self) -> Vec<Variable> {
        let Self { log, voting_on: voting, voted_yes: yes, voted_no: no, unacked } = self;
        let missing: Set<ProcessId> = unacked.values().flatten().copied().collect();
        let mut variables = log.variables();
        variables.extend([
            Variable::volatile("voting", voting.map_or(Value::Nothing, Value::from)),
            Variable::volatile("voted yes", Value::processes(yes)),
            Variable::volatile("voted no", Value::processes(no)),
            Variable::volatile("not acknowledged", Value::processes(&missing)),
        ]);
        variables
    }

    pub(super) fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let is_awaited = match *message {
            Message::Vote { transaction, yes: true } => {
                self.voting_on == Some(transaction) && !self.voted_yes.contains(&from)
            }
            Message::Ack(transaction) => {
                let missing = self.unacked.get(&transaction).is_some_and(|missing| missing.contains(&from));
                missing && !self.is_voting() && transaction == self.log.latest_transaction
            }
            _ => false,
        };
        is_awaited.then_some(0)
    }

    pub(super) fn summary(&self, process_count: u16) -> ProcessSummary {
        let cohort_count = process_count - 1;
        let progress = |label: &str, have: usize| QuorumProgress {
            label: label.to_owned(),
            have: have as u16,
            of: cohort_count,
            enough: cohort_count,
        };
        let mut summary = ProcessSummary { cells: self.log.cells(), ..ProcessSummary::default() };
        if self.is_voting() {
            summary.pips.push(progress("yes votes", self.voted_yes.len()));
            summary.quorum = self.voted_yes.iter().copied().collect();
        } else if let Some(missing) = self.unacked.get(&self.log.latest_transaction) {
            summary.pips.push(progress("acknowledged", usize::from(cohort_count).saturating_sub(missing.len())));
        }
        if let Some(outcome) = self.log.outcome(self.log.latest_transaction) {
            summary.notes.push(("decision", outcome.name().into()));
        }
        summary
    }
}

//! A participant's half of the pseudocode.

use super::{COORDINATOR, Indication, Log, Message, Outcome, Phase, Timer, Transaction, TwoPhaseCommit, label, reason};
use crate::sim::prelude::*;

/// A participant's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Cohort {
    pub(super) log: Log,
    /// Will it vote no when it is asked next?
    will_vote_no: bool,
}

type Ctx<'a> = Context<'a, TwoPhaseCommit>;

impl Cohort {
    pub(super) fn upon_refuse(&mut self, ctx: &mut Ctx<'_>) {
        if self.will_vote_no {
            return ctx.ignore(reason::ALREADY_VOTING_NO);
        }
        self.will_vote_no = true;
    }

    pub(super) fn upon_prepare(&mut self, transaction: Transaction, ctx: &mut Ctx<'_>) {
        match self.log.phase(transaction) {
            Phase::Init => {}
            Phase::Prepared => return ctx.ignore(reason::ALREADY_VOTED),
            Phase::Decided(_) => return ctx.ignore(reason::OUTCOME_KNOWN),
        }
        if std::mem::take(&mut self.will_vote_no) {
            self.vote_no(transaction, ctx);
        } else {
            self.vote_yes(transaction, ctx);
        }
    }

    fn vote_yes(&mut self, transaction: Transaction, ctx: &mut Ctx<'_>) {
        ctx.step(label::VOTE_YES);
        self.log.records.insert(transaction, Phase::Prepared);
        if !ctx.options().no_force_prepared {
            ctx.store(self.log.clone());
        }
        ctx.indicate(Indication::Voted { transaction, yes: true });
        ctx.send(COORDINATOR, Message::Vote { transaction, yes: true });
        ctx.set_timer(Timer::DecisionDue, ctx.options().decision_timeout);
    }

    fn vote_no(&mut self, transaction: Transaction, ctx: &mut Ctx<'_>) {
        ctx.step(label::VOTE_NO);
        ctx.indicate(Indication::Voted { transaction, yes: false });
        self.apply_outcome(transaction, Outcome::Abort, ctx);
        ctx.send(COORDINATOR, Message::Vote { transaction, yes: false });
    }

    /// Handles a decision from the coordinator, or from a process that answers an inquiry. A known decision is
    /// acknowledged again: the coordinator may have lost the acknowledgements in a crash.
    pub(super) fn upon_decision(&mut self, transaction: Transaction, outcome: Outcome, ctx: &mut Ctx<'_>) {
        if self.log.outcome(transaction).is_none() {
            ctx.step(label::DECISION);
            self.apply_outcome(transaction, outcome, ctx);
        }
        ctx.step(label::ACKNOWLEDGE);
        ctx.send(COORDINATOR, Message::Ack(transaction));
    }

    /// Forces the outcome to the log and lets go of the locks.
    fn apply_outcome(&mut self, transaction: Transaction, outcome: Outcome, ctx: &mut Ctx<'_>) {
        self.log.records.insert(transaction, Phase::Decided(outcome));
        ctx.store(self.log.clone());
        ctx.indicate(Indication::Decided { transaction, outcome, by_coordinator: false });
        if self.in_doubt().next().is_none() {
            ctx.cancel_timer(Timer::DecisionDue);
        }
    }

    pub(super) fn upon_decision_due(&mut self, ctx: &mut Ctx<'_>) {
        if self.in_doubt().next().is_none() {
            return ctx.ignore(reason::NOT_IN_DOUBT);
        }
        if ctx.options().cohort_timeout_abort {
            ctx.step(label::INQUIRE);
            let in_doubt: Vec<_> = self.in_doubt().collect();
            return in_doubt.into_iter().for_each(|transaction| self.apply_outcome(transaction, Outcome::Abort, ctx));
        }
        self.inquire(ctx);
    }

    fn inquire(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::INQUIRE);
        for transaction in self.in_doubt() {
            ctx.send_all(ctx.others(), &Message::Inquire(transaction));
        }
        ctx.set_timer(Timer::DecisionDue, ctx.options().decision_timeout);
    }

    pub(super) fn upon_inquiry(&mut self, from: ProcessId, transaction: Transaction, ctx: &mut Ctx<'_>) {
        let outcome = match self.log.phase(transaction) {
            Phase::Prepared => return ctx.ignore(reason::ALSO_IN_DOUBT),
            Phase::Init => {
                ctx.step(label::ANSWER_INIT);
                self.apply_outcome(transaction, Outcome::Abort, ctx);
                Outcome::Abort
            }
            Phase::Decided(outcome) => outcome,
        };
        ctx.step(label::ANSWER);
        ctx.send(from, Message::Decision { transaction, outcome });
    }

    pub(super) fn upon_recovery(log: Log, ctx: &mut Ctx<'_>) -> Self {
        let mut cohort = Cohort { log, will_vote_no: false };
        if cohort.in_doubt().next().is_some() {
            ctx.step(label::RECOVER);
            cohort.inquire(ctx);
        }
        cohort
    }

    /// The transactions that it has voted yes on without knowing the outcome.
    pub(super) fn in_doubt(&self) -> impl Iterator<Item = Transaction> + '_ {
        let records = self.log.records.iter();
        records.filter(|(_, phase)| **phase == Phase::Prepared).map(|(&transaction, _)| transaction)
    }

    pub(super) fn phase(&self, transaction: Transaction) -> Phase {
        self.log.phase(transaction)
    }

    pub(super) fn will_vote_no(&self) -> bool {
        self.will_vote_no
    }

    pub(super) fn latest_transaction(&self) -> Transaction {
        self.log.records.keys().next_back().copied().unwrap_or(0)
    }

    /// Phase to display: `Prepared` while any transaction is in doubt, else that of the latest one.
    pub(super) fn shown_phase(&self) -> Phase {
        if self.in_doubt().next().is_some() { Phase::Prepared } else { self.log.phase(self.latest_transaction()) }
    }

    pub(super) fn role(&self) -> Role {
        let phase = self.shown_phase();
        let style = match phase {
            Phase::Init => RoleStyle::Plain,
            Phase::Prepared => RoleStyle::Candidate,
            Phase::Decided(Outcome::Commit) => RoleStyle::Informed,
            Phase::Decided(Outcome::Abort) => RoleStyle::Retired,
        };
        let name = if phase == Phase::Init { "participant" } else { phase.name() };
        Role { name, style }
    }

    pub(super) fn variables(&self) -> Vec<Variable> {
        let Self { log, will_vote_no } = self;
        let mut variables = log.variables();
        variables.push(Variable::volatile("will vote no", *will_vote_no));
        variables
    }

    pub(super) fn summary(&self) -> ProcessSummary {
        let mut summary = ProcessSummary { cells: self.log.cells(), ..ProcessSummary::default() };
        if self.in_doubt().next().is_some() {
            summary.notes.push(("locks", "held, in doubt".into()));
        }
        if self.will_vote_no {
            summary.notes.push(("next vote", "no".into()));
        }
        summary
    }
}

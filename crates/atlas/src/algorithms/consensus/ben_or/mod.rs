//! Ben-Or's consensus: where no order of messages can be excluded, processes that cannot agree toss coins.
//!
//! In each round every process reports its value. One that sees the same value from more than half of all processes
//! proposes it; there can be only one such value. A value with more than f proposals is decided. A process that sees
//! fewer proposals adopts their value for the next round, and one that sees none tosses a coin. Eventually enough coins
//! agree.
//!
//! No deterministic algorithm solves consensus in an asynchronous system if even one process may crash (Fischer, Lynch
//! and Paterson).

mod appearance;
mod card;
mod label;
mod messages;
mod properties;
mod reason;
mod view;
mod words;
pub use messages::{Indication, Message};
pub use properties::Ghost;

use crate::sim::prelude::*;

/// State of a process, with the variables of the pseudocode.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Variables)]
pub struct BenOr {
    /// k: the number of the round, from 1.
    #[variable(name = "k")]
    round: u32,
    /// x: its value, 0 or 1.
    #[variable(name = "x")]
    value: u32,
    /// Whether it has made its proposal in this round.
    proposed: bool,
    /// Reports received for this round and later ones, by round and sender.
    #[variable(with = appearance::reports_value)]
    reports: Map<u32, Map<ProcessId, u32>>,
    #[variable(with = appearance::proposals_value)]
    proposals: Map<u32, Map<ProcessId, Option<u32>>>,
    decided: Option<u32>,
    /// Round in which it decided. It takes part in one more round, then halts.
    #[variable(skip)]
    decision_round: u32,
    #[variable(skip)]
    halted: bool,
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    /// f: number of crashes that it tolerates, less than half of all processes.
    #[option(with = max_failures)]
    failures: usize,
    /// Number of processes, from the first on, that begin with 1. The others begin with 0.
    ones: u16,
    /// Whether a process keeps its value instead of tossing a coin.
    #[option(name = "coin", equals = 0)]
    no_coin: bool,
    no_adopt: bool,
    decide_at_one: bool,
    /// Variant: a majority of the received reports suffices for a proposal, instead of a majority of all processes.
    half_of_heard: bool,
}

type Ctx<'a> = Context<'a, BenOr>;

impl Algorithm for BenOr {
    type Message = Message;
    type Timer = NoTimer;
    type Request = NoRequest;
    type Indication = Indication;
    type Stable = (); // Whoever crashes does not come back.
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const ASSUMPTIONS: &'static [SettingsAssumption] = &[SettingsAssumption::new(
        "assumes that at most “failures” processes crash and that fewer than half do, but more crash in this run",
        &["everybody decides"],
        |settings| settings.faulty_processes().len() > max_failures(settings),
    )];
    const PREMISES: &'static [Premise] =
        &[Premise::MaxCrashes(|settings| max_failures(settings) as i64), Premise::OpenEnded];

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        let mut process = BenOr {
            round: 0,
            value: u32::from(ctx.me().0 < ctx.options().ones),
            proposed: false,
            reports: Map::new(),
            proposals: Map::new(),
            decided: None,
            decision_round: 0,
            halted: false,
        };
        process.begin_round(ctx);
        process
    }

    /// Outside the assumptions: whoever comes back takes no part.
    fn on_recover((): (), ctx: &mut Ctx<'_>) -> Self {
        let value = u32::from(ctx.me().0 < ctx.options().ones);
        let (reports, proposals) = (Map::new(), Map::new());
        BenOr { round: 0, value, proposed: false, reports, proposals, decided: None, decision_round: 0, halted: true }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        let (Message::Report { round, .. } | Message::Proposal { round, .. }) = message;
        if self.halted {
            return ctx.ignore(reason::NO_LONGER_PARTICIPATING);
        }
        if round < self.round || (round == self.round && self.proposed && matches!(message, Message::Report { .. })) {
            return ctx.ignore(reason::ENOUGH_OTHER_ANSWERS);
        }
        ctx.step(label::HEAR);
        match message {
            Message::Report { value, .. } => {
                self.reports.get_or_insert_with(round, Map::new).insert(from, value);
            }
            Message::Proposal { value, .. } => {
                self.proposals.get_or_insert_with(round, Map::new).insert(from, value);
            }
        }
        while self.try_advance(ctx) {}
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        let stays_tied = settings.number("coin") == 0 && 2 * settings.number("ones") == i64::from(settings.processes());
        match id {
            "no-adopt" if settings.number("coin") == 0 => {
                Some("without coin flips, a process keeps its estimate anyway")
            }
            "no-adopt" | "decide-at-one" if max_failures(settings) == 0 => {
                Some("when no crash is tolerated, one proposal is enough")
            }
            "half-of-heard" if max_failures(settings) == 0 => {
                Some("when no crash is tolerated, every process receives every report")
            }
            "decide-at-one" if stays_tied => Some("without coin flips, neither value ever gets a majority"),
            _ => None,
        }
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(process, indication);
    }
}

impl BenOr {
    fn begin_round(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::REPORT);
        self.round += 1;
        self.proposed = false;
        let (round, value) = (self.round, self.value);
        self.reports.retain(|other_round, _| *other_round >= round);
        self.proposals.retain(|other_round, _| *other_round >= round);
        self.reports.get_or_insert_with(round, Map::new).insert(ctx.me(), value);
        ctx.send_all(ctx.others(), &Message::Report { round, value });
    }

    /// Does the next step of the round, if enough others have been heard. Returns whether it did.
    fn try_advance(&mut self, ctx: &mut Ctx<'_>) -> bool {
        let quorum = usize::from(ctx.count()) - ctx.options().failures;
        if self.proposed {
            let received = self.proposals.get(&self.round).filter(|received| received.len() >= quorum).cloned();
            received.is_some_and(|received| self.end_round(&received, ctx))
        } else {
            let received = self.reports.get(&self.round).filter(|received| received.len() >= quorum).cloned();
            received.is_some_and(|received| self.propose(&received, ctx))
        }
    }

    fn propose(&mut self, received: &Map<ProcessId, u32>, ctx: &mut Ctx<'_>) -> bool {
        ctx.step(label::PROPOSE);
        let total = if ctx.options().half_of_heard { received.len() } else { usize::from(ctx.count()) };
        let has_majority = |value: &u32| 2 * received.values().filter(|other| *other == value).count() > total;
        let (round, value) = (self.round, [0, 1].into_iter().find(has_majority));
        self.proposed = true;
        self.proposals.get_or_insert_with(round, Map::new).insert(ctx.me(), value);
        if let Some(value) = value {
            ctx.indicate(Indication::Proposed { round, value });
        }
        ctx.send_all(ctx.others(), &Message::Proposal { round, value });
        true
    }

    fn end_round(&mut self, received: &Map<ProcessId, Option<u32>>, ctx: &mut Ctx<'_>) -> bool {
        let Options { failures, no_coin, no_adopt, decide_at_one, .. } = *ctx.options();
        let proposed = received.values().flatten().next().copied();
        let vote_count = received.values().flatten().count();
        if self.decided.is_some() && self.round > self.decision_round {
            ctx.step(label::HALT);
            self.halted = true;
            return false;
        }
        match proposed {
            Some(value) if vote_count > failures || decide_at_one => {
                ctx.step(label::DECIDE);
                (self.value, self.decided, self.decision_round) = (value, Some(value), self.round);
                ctx.indicate(Indication::Decided(value));
            }
            Some(value) if !no_adopt => {
                ctx.step(label::ADOPT);
                self.value = value;
            }
            _ if no_coin => ctx.step(label::KEEP),
            _ => {
                ctx.step(label::TOSS);
                self.value = ctx.random_below(2) as u32;
                ctx.indicate(Indication::Tossed(self.value));
            }
        }
        self.begin_round(ctx);
        true
    }
}

/// The greatest number of crashes below half of all, unless the settings say less.
fn max_failures(settings: &PlanSettings<'_>) -> usize {
    let limit = usize::from(settings.processes() - 1) / 2;
    usize::try_from(settings.number("failures")).unwrap_or(0).min(limit)
}

//! SWIM: a group of which each member pings one other a period, and of which all learn who has failed.
//!
//! Whoever gets no answer asks a few helpers to ping in its place: perhaps only the link between the two is at fault.
//! If nobody gets an answer, the silent member is suspected, and has some time to hear of that and to refute it. For
//! that it takes a new incarnation number, which no other member may do: so of an accusation and its refutation
//! everybody can tell which is the newer one.
//!
//! The news of who is suspected, alive or failed travels on the pings and their answers, as an epidemic.

mod appearance;
mod card;
mod label;
mod messages;
mod properties;
mod reason;
mod words;
pub use messages::{Indication, Message, Status, Timer, Update};

use crate::sim::prelude::*;

/// State of a member of the group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Swim {
    incarnation: u32,
    /// Believed status of each other member.
    members: Map<ProcessId, Belief>,
    /// The members that it still has to ping in this round.
    to_ping: Vec<ProcessId>,
    /// The ping of this period.
    probe: Option<Probe>,
    seq: u32,
    /// Updates to piggyback: the latest about each member, and how often it has been sent.
    gossip_buffer: Map<ProcessId, (Update, u32)>,
    /// Whether it has heard that the others have removed it.
    is_removed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Belief {
    status: Status,
    incarnation: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Probe {
    target: ProcessId,
    answered: bool,
    /// Helpers have been asked.
    has_asked_helpers: bool,
}

/// Stable storage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Variables)]
pub struct Stable {
    incarnation: u32,
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    period: u64,
    #[option(ms)]
    timeout: u64,
    /// k: how many members are asked to ping in one's place.
    helpers: u16,
    /// How long a member is suspected before it is removed, in periods.
    suspicion: u64,
    /// λ: each update is piggybacked λ · ⌈log₂(N + 1)⌉ times.
    lambda: u32,
    /// Whether each target is drawn at random, instead of round-robin.
    #[option(name = "targets", equals = 1)]
    at_random: bool,
    /// Whether the links bring every answer within a period.
    #[option(with = is_timely)]
    is_timely: bool,
    /// Variant: a silent member is removed at once.
    no_suspicion: bool,
    /// Variant: a member refutes a suspicion without raising its incarnation number.
    same_incarnation: bool,
}

fn is_timely(settings: &PlanSettings<'_>) -> bool {
    settings.longest_delay().is_some_and(|delay| 2 * delay < settings.micros("period"))
}

/// Greatest number of updates in one message.
const MAX_UPDATES: usize = 6;

type Ctx<'a> = Context<'a, Swim>;

impl Algorithm for Swim {
    type Message = Message;
    type Timer = Timer;
    type Request = NoRequest;
    type Indication = Indication;
    type Stable = Stable;
    type Options = Options;
    type Ghost = ();

    const CARD: Card = card::CARD;
    const ASSUMPTIONS: &'static [SettingsAssumption] = &[SettingsAssumption::new(
        "assumes that a period is at least three times the timeout so that helpers can reply in time",
        &["accuracy", "suspicions end"],
        |settings| settings.number("period") < 3 * settings.number("timeout"),
    )];
    const PREMISES: &'static [Premise] = &[Premise::ReliableWhenTimed, Premise::OpenEnded];

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        let alive = Belief { status: Status::Alive, incarnation: 0 };
        let mut member = Swim {
            incarnation: 0,
            members: ctx.others().map(|member| (member, alive)).collect(),
            to_ping: Vec::new(),
            probe: None,
            seq: 0,
            gossip_buffer: Map::new(),
            is_removed: false,
        };
        member.upon_period(ctx);
        member
    }

    /// Restarts with the stored incarnation. Recovery is outside the assumptions: a removed member has to join under a
    /// new name.
    fn on_recover(stable: Stable, ctx: &mut Ctx<'_>) -> Self {
        Swim { incarnation: stable.incarnation, ..Self::on_start(ctx) }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        if self.is_removed {
            return ctx.ignore(reason::NO_LONGER_MEMBER);
        }
        match message {
            Message::Ping { seq, asker, updates } => {
                self.apply_updates(updates, ctx);
                ctx.step(label::ANSWER);
                ctx.send(from, Message::Ack { seq, asker, updates: self.updates_for(from, ctx) });
            }
            Message::PingRequest { target, .. } if target == ctx.me() => ctx.ignore(reason::SELF_PING),
            Message::PingRequest { seq, target, updates } => {
                self.apply_updates(updates, ctx);
                ctx.step(label::HELP);
                let updates = self.updates_for(target, ctx);
                ctx.send(target, Message::Ping { seq, asker: Some(from), updates });
            }
            Message::Ack { seq, asker: Some(asker), updates } if asker != ctx.me() => {
                self.apply_updates(updates, ctx);
                ctx.step(label::FORWARD);
                let updates = self.updates_for(asker, ctx);
                ctx.send(asker, Message::Ack { seq, asker: Some(asker), updates });
            }
            Message::Ack { seq, updates, .. } => {
                self.apply_updates(updates, ctx);
                self.upon_ack(seq, ctx);
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::Period => self.upon_period(ctx),
            Timer::AnswerDue => self.upon_answer_due(ctx),
            Timer::Suspicion(member) => {
                ctx.step(label::CONFIRM);
                self.declare_status(member, Status::Failed, ctx);
            }
        }
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }
}

/// Failure detection: sections 3.1 and 4.3 of the paper.
impl Swim {
    fn upon_period(&mut self, ctx: &mut Ctx<'_>) {
        if let Some(Probe { target, answered: false, .. }) = self.probe.take() {
            ctx.step(label::SUSPECT);
            self.declare_status(target, if ctx.options().no_suspicion { Status::Failed } else { Status::Suspect }, ctx);
        }
        if let Some(target) = self.next_target(ctx) {
            ctx.step(label::PING);
            self.seq += 1;
            self.probe = Some(Probe { target, answered: false, has_asked_helpers: false });
            let updates = self.updates_for(target, ctx);
            ctx.send(target, Message::Ping { seq: self.seq, asker: None, updates });
            ctx.set_timer(Timer::AnswerDue, ctx.options().timeout);
        }
        ctx.set_timer(Timer::Period, ctx.options().period);
    }

    /// Picks the next member to ping: round-robin, in an order that is reshuffled after each round, unless `at_random`
    /// is set.
    fn next_target(&mut self, ctx: &mut Ctx<'_>) -> Option<ProcessId> {
        let members: Vec<ProcessId> = self.remaining_members().collect();
        if members.is_empty() {
            return None;
        }
        if ctx.options().at_random {
            return members.get(ctx.random_below(members.len() as u64) as usize).copied();
        }
        self.to_ping.retain(|member| members.contains(member));
        if self.to_ping.is_empty() {
            self.to_ping = shuffled(members, ctx);
        }
        self.to_ping.pop()
    }

    /// Everybody else who has not been removed.
    fn remaining_members(&self) -> impl Iterator<Item = ProcessId> + '_ {
        self.members.iter().filter(|(_, belief)| belief.status != Status::Failed).map(|(member, _)| *member)
    }

    fn upon_answer_due(&mut self, ctx: &mut Ctx<'_>) {
        let Some(probe) = self.probe.as_mut().filter(|probe| !probe.answered) else {
            return ctx.ignore(reason::PING_ANSWERED);
        };
        ctx.step(label::INDIRECT);
        probe.has_asked_helpers = true;
        let target = probe.target;
        let others = self.remaining_members().filter(|member| *member != target).collect();
        for helper in shuffled(others, ctx).into_iter().take(usize::from(ctx.options().helpers)) {
            let updates = self.updates_for(helper, ctx);
            ctx.send(helper, Message::PingRequest { seq: self.seq, target, updates });
        }
    }

    fn upon_ack(&mut self, seq: u32, ctx: &mut Ctx<'_>) {
        match &mut self.probe {
            Some(probe) if seq == self.seq && !probe.answered => {
                ctx.step(label::ALIVE);
                probe.answered = true;
                ctx.cancel_timer(Timer::AnswerDue);
            }
            _ => ctx.step(label::LATE),
        }
    }
}

/// Membership: sections 4.1 and 4.2 of the paper.
impl Swim {
    /// Originates an update: gives a member this status, at the incarnation that is known of it.
    fn declare_status(&mut self, member: ProcessId, status: Status, ctx: &mut Ctx<'_>) {
        let incarnation = self.members.get(&member).map_or(0, |belief| belief.incarnation);
        self.apply_update(Update { member, status, incarnation }, ctx);
    }

    fn apply_updates(&mut self, updates: Vec<Update>, ctx: &mut Ctx<'_>) {
        updates.into_iter().for_each(|update| self.apply_update(update, ctx));
    }

    fn apply_update(&mut self, update: Update, ctx: &mut Ctx<'_>) {
        let Update { member, status, incarnation } = update;
        let Some(belief) = self.members.get_mut(&member) else {
            return self.apply_update_about_self(status, incarnation, ctx);
        };
        let overrides = match (status, belief.status) {
            (_, Status::Failed) => false,
            (Status::Failed, _) => true,
            (Status::Suspect, Status::Alive) => incarnation >= belief.incarnation,
            (Status::Alive, _) | (Status::Suspect, Status::Suspect) => incarnation > belief.incarnation,
        };
        if !overrides {
            return;
        }
        let was_suspect = belief.status == Status::Suspect;
        *belief = Belief { status, incarnation };
        self.gossip_buffer.insert(member, (update, 0));
        match status {
            Status::Alive => {
                ctx.step(label::ADOPT_ALIVE);
                ctx.cancel_timer(Timer::Suspicion(member));
                if was_suspect {
                    ctx.indicate(Indication::Trust(member));
                }
            }
            Status::Suspect => {
                ctx.step(label::ADOPT_SUSPECT);
                ctx.set_timer(Timer::Suspicion(member), ctx.options().suspicion * ctx.options().period);
                ctx.indicate(Indication::Suspect(member));
            }
            Status::Failed => {
                ctx.step(label::ADOPT_FAILED);
                ctx.cancel_timer(Timer::Suspicion(member));
                ctx.indicate(Indication::Remove(member));
            }
        }
    }

    fn apply_update_about_self(&mut self, status: Status, incarnation: u32, ctx: &mut Ctx<'_>) {
        match status {
            Status::Alive => {}
            Status::Suspect if incarnation < self.incarnation => {} // It has refuted that.
            Status::Suspect => {
                ctx.step(label::REFUTE);
                self.incarnation = if ctx.options().same_incarnation { incarnation } else { incarnation + 1 };
                ctx.store(Stable { incarnation: self.incarnation });
                let update = Update { member: ctx.me(), status: Status::Alive, incarnation: self.incarnation };
                self.gossip_buffer.insert(ctx.me(), (update, 0));
                ctx.indicate(Indication::Refute);
            }
            Status::Failed if self.is_removed => {}
            Status::Failed => {
                ctx.step(label::LEAVE);
                self.is_removed = true;
                self.probe = None;
                ctx.cancel_timer(Timer::Period);
                ctx.cancel_timer(Timer::AnswerDue);
                self.members.keys().for_each(|member| ctx.cancel_timer(Timer::Suspicion(*member)));
                ctx.indicate(Indication::Removed);
            }
        }
    }

    /// Updates to piggyback on a message to this member: those sent least often. A member that is suspected or removed
    /// is always told so, because nobody else can refute it.
    fn updates_for(&mut self, to: ProcessId, ctx: &Ctx<'_>) -> Vec<Update> {
        let max_sends = ctx.options().lambda * (u32::from(ctx.count()) + 1).next_power_of_two().trailing_zeros();
        let adverse_belief = self.members.get(&to).filter(|belief| belief.status != Status::Alive);
        let accusation =
            adverse_belief.map(|belief| Update { member: to, status: belief.status, incarnation: belief.incarnation });
        let mut candidates: Vec<(u32, ProcessId)> =
            self.gossip_buffer.iter().map(|(member, (_, send_count))| (*send_count, *member)).collect();
        candidates.retain(|(send_count, member)| *send_count < max_sends && *member != to);
        candidates.sort_unstable();
        candidates.truncate(MAX_UPDATES);
        let mut updates: Vec<Update> = accusation.into_iter().collect();
        for (_, member) in candidates {
            if let Some((update, send_count)) = self.gossip_buffer.get_mut(&member) {
                updates.push(*update);
                *send_count += 1;
            }
        }
        updates
    }
}

/// The members in a uniformly random order.
fn shuffled(mut members: Vec<ProcessId>, ctx: &mut Ctx<'_>) -> Vec<ProcessId> {
    for last in (1..members.len()).rev() {
        members.swap(last, ctx.random_below(last as u64 + 1) as usize);
    }
    members
}

//! Fast Paxos: in the lowest ballot proposers send their values straight to the acceptors.
//!
//! The coordinator lets each acceptor vote for the first value that reaches it, so a value can be learned two message
//! delays after it was proposed. The price is a larger quorum, and collisions: different values get votes in one
//! ballot. The coordinator then takes the votes as promises for the very next ballot, which is classic (coordinated
//! recovery). Whatever else goes wrong, a proposer whose time is up goes on as in classic Paxos.

use super::*;

/// Process that opens the fast ballot and recovers from a collision in it.
pub(super) const COORDINATOR: ProcessId = A;

/// The fast ballot. It needs no promises, because there is no lower one.
pub(super) const FAST_BALLOT: Ballot = Ballot { round: 0, proposer: COORDINATOR };

/// Ballot of coordinated recovery. Nobody has a ballot between the two, so a fast vote says all that a promise would.
const RECOVERY_BALLOT: Ballot = Ballot { round: 1, proposer: COORDINATOR };

/// Acceptors by the value for which they voted in the fast ballot.
pub(super) type Tally = Map<u32, Set<ProcessId>>;

/// What a process knows of the fast ballot. All of it is lost in a crash; its own vote is stored like any other.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct FastState {
    /// Acceptor: whether ANY has come.
    pub is_open: bool,
    /// Acceptor: the first value that was proposed to it.
    pub first: Option<u32>,
    /// Learner and coordinator: the votes that it has received.
    pub tally: Tally,
}

impl Options {
    pub(super) fn is_fast(&self) -> bool {
        self.fast == 1
    }
}

/// Proposer.
impl Paxos {
    pub(super) fn knows_no_classic_ballot(&self) -> bool {
        self.stable.round == FAST_BALLOT.round
    }

    /// For observers: whether this is Fast Paxos, and the process has heard of no classic ballot.
    pub(super) fn is_in_fast_ballot(&self) -> bool {
        self.quorums.fast_votes.is_some() && self.knows_no_classic_ballot()
    }

    pub(super) fn propose_fast(&mut self, value: u32, ctx: &mut Context<'_, Self>) {
        ctx.step(label::FAST_PROPOSE);
        set_retry_timer(ctx);
        ctx.send_all(ctx.others(), &Message::Proposal(value));
        self.fast.first.get_or_insert(value);
        self.accept_first(ctx);
    }
}

/// Acceptor.
impl Paxos {
    pub(super) fn upon_any(&mut self, ctx: &mut Context<'_, Self>) {
        if self.stable.promised.is_some() {
            return ctx.ignore(reason::VOTED_OR_PROMISED);
        }
        ctx.step(label::ANY);
        self.fast.is_open = true;
        self.accept_first(ctx);
    }

    pub(super) fn upon_proposal(&mut self, value: u32, ctx: &mut Context<'_, Self>) {
        if self.stable.promised.is_some() {
            return ctx.ignore(reason::VOTED_OR_PROMISED);
        }
        ctx.step(label::PROPOSAL);
        self.fast.first.get_or_insert(value);
        self.accept_first(ctx);
    }

    /// Casts its single vote in the fast ballot, if it may. Accepting sets `promised`, which survives a crash.
    fn accept_first(&mut self, ctx: &mut Context<'_, Self>) {
        if let (true, Some(value), None) = (self.fast.is_open, self.fast.first, self.stable.promised) {
            ctx.step(label::FAST_ACCEPT);
            self.accept(Vote { ballot: FAST_BALLOT, value }, ctx);
        }
    }
}

/// Learner.
impl Paxos {
    pub(super) fn upon_fast_vote(&mut self, from: ProcessId, vote: Vote, ctx: &mut Context<'_, Self>) {
        ctx.step(label::FAST_VOTE);
        let voters = self.fast.tally.get_or_insert_with(vote.value, Set::new);
        voters.insert(from);
        if Quorums::for_processes(ctx).fast_votes.is_some_and(|fast_quorum| voters.len() >= usize::from(fast_quorum)) {
            ctx.step(label::FAST_CHOSEN);
            self.learn(vote, ctx);
        } else if ctx.me() == COORDINATOR && self.knows_no_classic_ballot() && self.fast.tally.len() > 1 {
            self.upon_collision(ctx);
        }
    }
}

/// Coordinator.
impl Paxos {
    pub(super) fn open_fast_ballot(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.send_all(ctx.others(), &Message::Any(FAST_BALLOT));
        self.fast.is_open = true;
    }

    fn upon_collision(&mut self, ctx: &mut Context<'_, Self>) {
        let mut promises = Map::new();
        for (&value, voters) in self.fast.tally.iter() {
            for &voter in voters {
                promises.insert(voter, Some(Vote { ballot: FAST_BALLOT, value }));
            }
        }
        if promises.len() < usize::from(Quorums::for_processes(ctx).promises) {
            return;
        }
        ctx.step(label::COLLISION);
        // Stored first, so that not even a crash lets it ask for a second value in this ballot.
        (self.stable.round, self.stable.promised) = (RECOVERY_BALLOT.round, Some(RECOVERY_BALLOT));
        self.store(ctx);
        self.attempt = Some(Attempt { ballot: RECOVERY_BALLOT, promises, value: None });
        self.pick_value(ctx);
    }
}

impl Attempt {
    /// Number of promises that name this value in the fast ballot.
    pub(super) fn fast_votes_for(&self, value: u32) -> usize {
        self.promises.values().filter(|vote| **vote == Some(Vote { ballot: FAST_BALLOT, value })).count()
    }

    /// Value to ask for where the highest ballot named is the fast one: the most frequent, and of equals the largest.
    ///
    /// A fast quorum has more than half of any quorum of promises in it. So only the most frequent value can have been
    /// chosen (the paper's O4), and if not even that one can, any proposed value is safe.
    pub(super) fn pick_fast(&self, ctx: &mut Context<'_, Paxos>) -> Option<u32> {
        ctx.step(label::FAST_PICK);
        let values = self.promises.values().flatten().map(|vote| vote.value);
        if ctx.options().pick_any {
            values.max()
        } else {
            values.max_by_key(|&value| (self.fast_votes_for(value), value))
        }
    }
}

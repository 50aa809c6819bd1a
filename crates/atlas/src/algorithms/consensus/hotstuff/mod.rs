//! Chained HotStuff: replicas agree on a chain of blocks although some of them lie, and send votes only to a leader.
//!
//! In each view a leader proposes a block, and the votes go to the leader of the next view. N − f of them are a quorum
//! certificate, which the next block carries. So one round of votes is three phases at once: it certifies a block,
//! locks its parent, and commits its grandparent, if the three are of consecutive views (a three-chain).
//!
//! Once a block is committed anywhere, a quorum has locked it, so no rival gets a later certificate. Once it is locked
//! anywhere, a quorum knows its certificate, so a new leader hears of it from any N − f.
//!
//! Reading order: `block.rs`, this file for safety (algorithm 4 of the paper on arXiv), `pacemaker.rs` for progress
//! (algorithm 5).

mod appearance;
mod block;
mod card;
mod label;
mod messages;
mod pacemaker;
mod parts;
mod picture;
mod properties;
mod reason;
mod view;
mod words;
pub use block::{Block, Certificate, Command};
pub use messages::{Indication, Message, Request, Timer};
pub use properties::Ghost;

use crate::sim::prelude::*;

/// State of a replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Variables)]
pub struct HotStuff {
    /// Earliest view in which it may still vote. It does the work of the paper's vheight.
    view: u32,
    /// Last block that it has voted for.
    #[variable(with = appearance::chain_value)]
    voted: Block,
    /// Certificate of the latest view that it knows: the paper's qc_high.
    #[variable(with = appearance::block_name_value)]
    highest: Certificate,
    /// Block that it gives up only for a later certificate: b_lock.
    #[variable(with = appearance::block_name_value)]
    locked: Block,
    /// Last committed block: b_exec.
    #[variable(with = appearance::chain_value)]
    committed: Block,
    /// Certificate that completed the three-chain of `committed`.
    #[variable(with = appearance::block_name_value)]
    proof: Certificate,
    /// Commands that it knows and has not executed, oldest first.
    pending: Vec<Command>,
    /// At a leader: the latest vote of each replica, until a certificate makes it needless.
    #[variable(with = appearance::votes_value)]
    votes: Map<ProcessId, Block>,
    /// At a leader: the latest view that each replica has asked it to begin.
    #[variable(name = "new views", with = appearance::new_views_value)]
    new_views: Map<ProcessId, u32>,
    /// Its role in the current view.
    part: ReplicaRole,
}

/// Role of a replica in its view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Label)]
enum ReplicaRole {
    #[default]
    Replica,
    /// Leader that waits for a quorum of votes or NEW-VIEWs.
    Collecting,
    /// Leader that may propose.
    Leader,
    /// Replica that has crashed and come back: it has forgotten its votes and its lock, so it must keep out.
    Gone,
}

/// Parameters and variants of the card.
#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    timeout: u64,
    views_per_leader: u32,
    ignore_lock: bool,
    commit_locked: bool,
    allow_gaps: bool,
    /// Whether a block identifies its ancestors by its parent's hash.
    #[option(equals = 1)]
    parent_hashes: bool,
}

type Ctx<'a> = Context<'a, HotStuff>;

/// Size of a quorum, N − f: any two have a correct replica in common.
fn quorum_size(replica_count: u16) -> u16 {
    replica_count - (replica_count - 1) / 3
}

impl HotStuff {
    /// Proposes a block if this replica leads and has its quorum. Empty blocks follow a command until it is committed.
    fn propose_if_due(&mut self, ctx: &mut Ctx<'_>) {
        if self.part != ReplicaRole::Leader || self.pending.is_empty() || self.highest.view() >= self.view {
            return;
        }
        ctx.step(label::PROPOSE);
        let command = self.pending.iter().copied().find(|&command| !self.highest.includes(command));
        let block = self.highest.child(self.view, command, ctx.options().parent_hashes);
        ctx.send_all(ctx.others(), &Message::Propose { block: block.clone() });
        self.upon_proposal(ctx.me(), block, ctx);
    }

    fn upon_proposal(&mut self, from: ProcessId, block: Block, ctx: &mut Ctx<'_>) {
        if from != pacemaker::leader(block.view(), ctx) {
            return ctx.ignore(reason::SENDER_NOT_LEADER);
        }
        let may_vote = block.view() >= self.view && self.is_safe(&block, ctx.options());
        self.add_pending(block.command(), ctx);
        self.update(block.parent(), ctx);
        if !may_vote {
            return ctx.step(label::REFUSE);
        }
        ctx.step(label::VOTE);
        self.voted = block.clone();
        self.enter_view(block.view() + 1, ctx);
        self.send_to_leader(Message::Vote { block }, ctx);
    }

    /// The paper's safeNode. A certificate later than the lock shows that a quorum was not locked on a rival.
    fn is_safe(&self, block: &Block, options: &Options) -> bool {
        block.extends(&self.locked) || block.parent().view() > self.locked.view() || options.ignore_lock
    }

    /// Applies a certificate: its block may become the highest, the parent is locked, and the grandparent committed
    /// (the paper's b″, b′ and b).
    fn update(&mut self, certified: Certificate, ctx: &mut Ctx<'_>) {
        let parent = certified.parent();
        self.update_highest(&certified);
        if parent.view() > self.locked.view() {
            ctx.step(label::LOCK);
            self.locked = parent.clone();
        }
        let (to_commit, view_distance) = if ctx.options().commit_locked { (parent, 1) } else { (parent.parent(), 2) };
        let is_consecutive = to_commit.view() + view_distance == certified.view();
        if (is_consecutive || ctx.options().allow_gaps) && to_commit.view() > self.committed.view() {
            self.proof = certified;
            self.commit(to_commit, ctx);
        }
    }

    fn update_highest(&mut self, certificate: &Certificate) {
        if certificate.view() > self.highest.view() {
            self.highest = certificate.clone();
            self.votes.retain(|_, vote| vote.view() > certificate.view());
        }
    }

    /// Commits a block, after those of its ancestors that are not committed yet.
    fn commit(&mut self, block: Block, ctx: &mut Ctx<'_>) {
        ctx.step(label::COMMIT);
        let common_length = block.chain.common_len(&self.committed.chain);
        for last_index in common_length..block.chain.len() {
            ctx.indicate(Indication::Commits(block.ancestor(last_index + 1)));
        }
        self.pending.retain(|&command| !block.includes(command));
        self.committed = block;
        self.restart_timer(ctx);
    }

    fn upon_vote(&mut self, from: ProcessId, block: Block, ctx: &mut Ctx<'_>) {
        let is_repeated = self.votes.get(&from).is_some_and(|vote| vote.view() >= block.view());
        if is_repeated || block.view() <= self.highest.view() || pacemaker::leader(block.view() + 1, ctx) != ctx.me() {
            if from != ctx.me() {
                ctx.ignore(reason::VOTE_NOT_NEEDED);
            }
            return;
        }
        ctx.step(label::COUNT);
        self.votes.insert(from, block.clone());
        if self.voters(&block).len() >= usize::from(quorum_size(ctx.count())) {
            ctx.step(label::CERTIFY);
            self.update_highest(&block);
            self.lead(block.view() + 1);
        }
    }

    fn voters(&self, block: &Block) -> Vec<ProcessId> {
        self.votes.iter().filter(|(_, vote)| *vote == block).map(|(&voter, _)| voter).collect()
    }
}

impl Algorithm for HotStuff {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // Whoever crashes counts among the f.
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[
        Premise::MaxCrashes(|settings| (settings.processes() - quorum_size(settings.processes())).into()),
        Premise::OpenEnded,
    ];
    const HINTS: Hints = Hints { random_reaches_state: false, ..Hints::DEFAULT };
    const FORGERIES: &'static [&'static str] = messages::FORGERIES;

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        let part = if ctx.me() == pacemaker::leader(1, ctx) { ReplicaRole::Leader } else { ReplicaRole::Replica };
        HotStuff { view: 1, part, ..HotStuff::default() }
    }

    fn on_recover((): (), _: &mut Ctx<'_>) -> Self {
        HotStuff { part: ReplicaRole::Gone, ..HotStuff::default() }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            _ if self.part == ReplicaRole::Gone => ctx.ignore(reason::HAS_CRASHED),
            Message::Request { x } => self.upon_command(x, ctx),
            Message::Propose { block } => self.upon_proposal(from, block, ctx),
            Message::Vote { block } => self.upon_vote(from, block, ctx),
            Message::NewView { view, highest, committed, pending } => {
                self.upon_new_view(from, view, &highest, ctx);
                self.help_catch_up(from, committed, pending, ctx);
            }
            Message::CatchUp { proof } => {
                ctx.step(label::CATCH_UP);
                self.update(proof, ctx);
            }
        }
        self.propose_if_due(ctx);
    }

    fn on_timer(&mut self, Timer::ViewOver: Timer, ctx: &mut Ctx<'_>) {
        self.upon_timeout(ctx);
    }

    fn on_request(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        if let Some(reason) = self.refusal(&request) {
            return ctx.ignore(reason);
        }
        let Request::Write(x) = request;
        ctx.step(label::SUBMIT);
        ctx.send_all(ctx.others(), &Message::Request { x });
        self.add_pending(Some(x), ctx);
        self.propose_if_due(ctx);
    }

    fn refusal(&self, _: &Request) -> Option<&'static str> {
        (self.part == ReplicaRole::Gone).then_some(reason::HAS_CRASHED)
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        (settings.faulty_processes().len() > usize::from(settings.processes() - quorum_size(settings.processes())))
            .then_some("assumes that at most f replicas out of 3f + 1 fail, but the script makes more of them fail")
    }

    fn forge(forgery: u8, message: &Message, _: ProcessId, _: u16) -> Option<Message> {
        message.forged(forgery)
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, Indication::Commits(block): &Indication) {
        ghost.observe(process, block);
    }
}

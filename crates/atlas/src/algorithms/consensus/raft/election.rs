//! Who leads (section 5.2), and whether it would be worth asking (pre-vote: Ongaro 2014, section 9.6).

use super::card::{Options, ServerRole};
use super::lease::Lease;
use super::reads::Reads;
use super::{Indication, Message, Mistake, Raft, Stable, StateChange, Timer, label, reason};
use crate::sim::prelude::*;

impl Raft {
    pub(super) fn new_follower(stable: Stable, ctx: &mut Context<'_, Self>) -> Raft {
        let Stable { current_term, voted_for, log, snapshot_index } = stable;
        let commit_index = snapshot_index;
        let last_applied = snapshot_index;
        let mut raft =
            Raft { current_term, voted_for, log, snapshot_index, commit_index, last_applied, ..Raft::default() };
        // The properties must look at the restored log.
        *raft.last_change = StateChange::Stored;
        raft.restore_state(ctx);
        raft.set_election_deadline(ctx);
        raft
    }

    /// Upon the election deadline.
    pub(super) fn upon_election_due(&mut self, ctx: &mut Context<'_, Self>) {
        if self.withholds_vote() {
            ctx.step(label::LOYAL);
            return self.set_election_deadline(ctx);
        }
        if self.never_retries(ctx) {
            self.note_mistake(Mistake::NoRetry);
            return ctx.ignore(reason::ALREADY_CANDIDATE);
        }
        // A removed server may still be needed until its removal is committed.
        let is_membership_committed = self.members.index <= self.commit_index;
        if !self.has_fixed_members() && !self.members.contains(ctx.me()) && is_membership_committed {
            ctx.step(label::OUTSIDE);
            return self.set_election_deadline(ctx);
        }
        if ctx.options().pre_vote {
            ctx.step(label::CANVASS);
            self.become_candidate(ServerRole::PreCandidate, ctx);
            self.set_election_deadline(ctx);
            self.request_votes(ctx.others(), ctx);
        } else {
            self.campaign(ctx);
        }
    }

    /// Asks for votes in a new term.
    fn campaign(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::CAMPAIGN);
        self.become_candidate(ServerRole::Candidate, ctx);
        self.current_term += 1;
        self.voted_for = Some(ctx.me());
        self.store(ctx);
        ctx.indicate(Indication::Voted { term: self.current_term, candidate: ctx.me() });
        self.set_election_deadline(ctx);
        ctx.step(label::REQUEST_VOTES);
        self.request_votes(ctx.others(), ctx);
    }

    fn become_candidate(&mut self, role: ServerRole, ctx: &mut Context<'_, Self>) {
        self.role = role;
        self.set_leader(None, ctx);
        self.votes = Set::from([ctx.me()]);
        self.refused.clear();
    }

    /// Asks these servers for their votes, or whether they would give them.
    fn request_votes(&self, servers: impl Iterator<Item = ProcessId>, ctx: &mut Context<'_, Self>) {
        let (last_log_index, last_log_term) = (self.log.last_index(), self.log.last_term());
        let request = match self.role {
            ServerRole::PreCandidate => {
                Message::PreVote { next_term: self.current_term + 1, last_log_index, last_log_term }
            }
            _ => Message::RequestVote { term: self.current_term, last_log_index, last_log_term },
        };
        ctx.send_all(servers, &request);
        if ctx.options().retries {
            ctx.set_timer(Timer::RetryDue, ctx.options().heartbeat);
        }
    }

    /// Asks the silent servers again: a request or its answer may have been lost (section 5.5).
    pub(super) fn upon_retry_due(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::ASK_AGAIN);
        let silent = ctx.others().filter(|server| !self.votes.contains(server) && !self.refused.contains(server));
        self.request_votes(silent, ctx);
    }

    /// Upon any message of a newer term, before it is handled.
    pub(super) fn upon_newer_term(&mut self, term: u32, ctx: &mut Context<'_, Self>) {
        ctx.step(label::NEWER_TERM);
        self.current_term = term;
        self.voted_for = None;
        self.store(ctx);
        if self.role != ServerRole::Follower && ctx.options().no_step_down {
            return self.note_mistake(Mistake::NoStepDown);
        }
        // A leader has no election deadline, and a candidate that never retries may have let it pass.
        if self.role == ServerRole::Leader || self.never_retries(ctx) {
            self.set_election_deadline(ctx);
        }
        self.become_follower(None, ctx);
    }

    /// Whether a log with this last entry is at least as up to date as the own one: by term first, then by index.
    fn is_up_to_date(&self, last_term_and_index: (u32, u32), ctx: &Context<'_, Self>) -> bool {
        last_term_and_index >= (self.log.last_term(), self.log.last_index()) || ctx.options().no_log_check
    }

    /// Upon RequestVote.
    pub(super) fn upon_request_vote(
        &mut self,
        from: ProcessId,
        term: u32,
        last_term_and_index: (u32, u32),
        ctx: &mut Context<'_, Self>,
    ) {
        let may_vote = self.voted_for.is_none_or(|candidate| candidate == from);
        let granted = term == self.current_term && may_vote && self.is_up_to_date(last_term_and_index, ctx);
        if granted {
            ctx.step(label::VOTE);
            self.voted_for = Some(from);
            self.store(ctx);
            ctx.indicate(Indication::Voted { term, candidate: from });
            // A leader gets here only if it doesn't step down.
            if self.role != ServerRole::Leader {
                self.set_election_deadline(ctx);
            }
        } else {
            ctx.step(label::REFUSE);
            self.upon_rejected_call(ctx);
        }
        ctx.send(from, Message::Vote { term: self.current_term, granted });
    }

    /// Upon PreVote. The answer does not bind this server.
    pub(super) fn upon_pre_vote(
        &mut self,
        from: ProcessId,
        next_term: u32,
        last_term_and_index: (u32, u32),
        ctx: &mut Context<'_, Self>,
    ) {
        let granted =
            next_term > self.current_term && self.leader.is_none() && self.is_up_to_date(last_term_and_index, ctx);
        ctx.step(if granted { label::WOULD_VOTE } else { label::REFUSE });
        if !granted {
            self.upon_rejected_call(ctx);
        }
        ctx.send(from, Message::PreVoted { term: self.current_term, next_term, granted });
    }

    /// Upon the answer to RequestVote.
    pub(super) fn upon_vote(&mut self, from: ProcessId, granted: bool, ctx: &mut Context<'_, Self>) {
        if !matches!(self.role, ServerRole::Candidate | ServerRole::Leader) {
            return ctx.ignore(reason::NOT_CANDIDATE);
        }
        if self.count_vote(from, granted, ctx) && self.role == ServerRole::Candidate {
            self.become_leader(ctx);
        }
    }

    /// Upon the answer to PreVote.
    pub(super) fn upon_pre_voted(
        &mut self,
        from: ProcessId,
        next_term: u32,
        granted: bool,
        ctx: &mut Context<'_, Self>,
    ) {
        if self.role != ServerRole::PreCandidate || next_term != self.current_term + 1 {
            return ctx.ignore(reason::NO_LONGER_ASKING);
        }
        if self.count_vote(from, granted, ctx) {
            self.campaign(ctx);
        }
    }

    /// Counts an answer. Returns whether it is a yes and a quorum has said yes.
    fn count_vote(&mut self, from: ProcessId, granted: bool, ctx: &mut Context<'_, Self>) -> bool {
        if granted {
            ctx.step(label::COUNT);
            self.votes.insert(from);
        } else {
            ctx.ignore(reason::REFUSAL_NOT_COUNTED);
        }
        if self.role != ServerRole::Leader && ctx.options().retries {
            if !granted {
                self.refused.insert(from);
            }
            if self.votes.len() + self.refused.len() == usize::from(ctx.count()) {
                ctx.cancel_timer(Timer::RetryDue);
            }
        }
        granted && self.is_quorum(|server| self.votes.contains(&server), ctx)
    }

    fn become_leader(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::LEAD);
        let last_index = self.log.last_index();
        self.role = ServerRole::Leader;
        *self.last_change = StateChange::Progress.max(*self.last_change);
        self.leader = Some(ctx.me());
        self.refused.clear();
        self.next_index = PerProcess(ctx.all().map(|_| last_index + 1).collect());
        self.match_index = PerProcess::zero(ctx.count());
        self.match_index[ctx.me().index()] = last_index;
        ctx.cancel_timer(Timer::ElectionDue);
        if ctx.options().retries {
            ctx.cancel_timer(Timer::RetryDue);
        }
        if ctx.options().check_quorum {
            ctx.set_timer(Timer::MajorityDue, ctx.options().election_timeout);
        }
        ctx.indicate(Indication::Elected { term: self.current_term });
        self.replicate(ctx);
    }

    pub(super) fn become_follower(&mut self, leader: Option<ProcessId>, ctx: &mut Context<'_, Self>) {
        match self.role {
            ServerRole::Follower => {}
            ServerRole::Candidate | ServerRole::PreCandidate if ctx.options().retries => {
                ctx.cancel_timer(Timer::RetryDue)
            }
            ServerRole::Candidate | ServerRole::PreCandidate => {}
            ServerRole::Leader => {
                ctx.cancel_timer(Timer::HeartbeatDue);
                if ctx.options().check_quorum {
                    ctx.cancel_timer(Timer::MajorityDue);
                    self.heard_from.clear();
                }
                (self.next_index, self.match_index) = (PerProcess::default(), PerProcess::default());
                // Clients that wait here are never answered: another leader may have overtaken what they would be told.
                self.reads = Reads::default();
                self.lease = Lease::default();
            }
        }
        self.role = ServerRole::Follower;
        self.set_leader(leader, ctx);
        self.votes.clear();
        self.refused.clear();
    }

    /// Sets the known leader. With pre-vote it is forgotten after the shortest election timeout of silence.
    fn set_leader(&mut self, leader: Option<ProcessId>, ctx: &mut Context<'_, Self>) {
        self.leader = leader;
        if leader.is_some() {
            self.grant_lease(ctx);
        }
        let Options { pre_vote, election_timeout, .. } = *ctx.options();
        match leader {
            Some(_) if pre_vote => ctx.set_timer(Timer::LeaderSilent, election_timeout),
            None if pre_vote => ctx.cancel_timer(Timer::LeaderSilent),
            _ => {}
        }
    }

    /// Upon no word from the leader for the shortest election timeout.
    pub(super) fn upon_silence(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::SILENT);
        self.leader = None;
    }

    pub(super) fn set_election_deadline(&self, ctx: &mut Context<'_, Self>) {
        let Options { election_timeout, election_spread, .. } = *ctx.options();
        let micros = election_timeout + ctx.random_below(election_spread + 1);
        ctx.set_timer(Timer::ElectionDue, micros);
    }

    /// Writes everything durable. Every handler does so before it sends.
    pub(super) fn store(&mut self, ctx: &mut Context<'_, Self>) {
        *self.last_change = StateChange::Stored;
        let voted_for = if ctx.options().volatile_vote { None } else { self.voted_for };
        let current_term = if ctx.options().term_forgotten { 0 } else { self.current_term };
        let (log, snapshot_index) = (self.log.clone(), self.snapshot_index);
        ctx.store(Stable { current_term, voted_for, log, snapshot_index });
    }
}

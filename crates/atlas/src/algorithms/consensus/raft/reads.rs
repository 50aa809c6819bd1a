//! Reads that go without the log: a leader answers them once a majority has confirmed that it still leads (section 8;
//! Ongaro 2014, section 6.4).

use super::{Indication, Raft, label};
use crate::sim::prelude::*;

/// What a leader knows of the reads that it was asked for in its term.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Reads {
    /// Number of reads so far, and with leases of heartbeats too. Every AppendEntries carries it, and the answer echoes
    /// it.
    pub(super) round: u32,
    /// Numbers of the unanswered reads, oldest first.
    waiting: Vec<u32>,
    /// The latest round that each server has confirmed, while reads wait.
    confirmed: Map<ProcessId, u32>,
}

impl Reads {
    pub(super) fn waiting(&self) -> &[u32] {
        &self.waiting
    }
}

impl Raft {
    /// Upon a client's read.
    pub(super) fn upon_read(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::READ);
        self.reads.round += 1;
        let (term, round) = (self.current_term, self.reads.round);
        ctx.indicate(Indication::Asked { term, round });
        if ctx.options().local_read || self.holds_lease(ctx) && self.knows_what_is_committed() {
            return self.answer_read(round, ctx);
        }
        self.reads.waiting.push(round);
        self.replicate(ctx);
    }

    /// Upon any answer to AppendEntries of its own term, which confirms its leadership in that round. Answers the reads
    /// that a quorum has confirmed.
    pub(super) fn confirm_read_round(&mut self, from: ProcessId, round: u32, ctx: &mut Context<'_, Self>) {
        if self.reads.waiting.is_empty() {
            return;
        }
        let confirmed = self.reads.confirmed.get_or_insert_with(from, || 0);
        *confirmed = round.max(*confirmed);
        while let Some(&oldest) = self.reads.waiting.first() {
            let confirmed = |server| self.reads.confirmed.get(&server).is_some_and(|round| *round >= oldest);
            if !self.is_quorum(|server| server == ctx.me() || confirmed(server), ctx) || !self.knows_what_is_committed()
            {
                return;
            }
            self.reads.waiting.remove(0);
            self.answer_read(oldest, ctx);
        }
        self.reads.confirmed = Map::new();
    }

    /// Has it committed every entry of earlier terms that it holds? Until then it cannot know which of them a client
    /// was told of.
    fn knows_what_is_committed(&self) -> bool {
        let next = self.commit_index + 1;
        next > self.log.last_index() || self.log.term_at(next) == self.current_term
    }

    fn answer_read(&self, round: u32, ctx: &mut Context<'_, Self>) {
        ctx.step(label::TELL);
        let index = self.last_applied;
        let value = self.x_at(index).unwrap_or(0);
        ctx.indicate(Indication::Told { term: self.current_term, round, index, value });
    }
}

//! The mistakes that students often make when they implement Raft. Each one is a rule to disable.

use super::card::ServerRole;
use super::{Message, Raft};
use crate::sim::prelude::*;

/// What a handler did only because a rule is disabled. The handler notes it for the narration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mistake {
    TimerReset,
    NoRetry,
    NoStepDown,
    CommitPastNewEntries,
    MatchFromNext,
    StaleReply,
    OldTermAccepted,
    TermForgotten,
}

impl Raft {
    pub(super) fn note_mistake(&mut self, mistake: Mistake) {
        *self.last_mistake = Some(mistake);
    }

    /// Upon a call that it rejects, which must leave the election timer alone.
    pub(super) fn upon_rejected_call(&mut self, ctx: &mut Context<'_, Self>) {
        if ctx.options().timer_reset_by_any_call && self.role != ServerRole::Leader {
            self.note_mistake(Mistake::TimerReset);
            self.set_election_deadline(ctx);
        }
    }

    /// Whether it lets the election deadline pass, only because it has already asked for votes.
    pub(super) fn never_retries(&self, ctx: &Context<'_, Self>) -> bool {
        ctx.options().candidate_never_retries && matches!(self.role, ServerRole::Candidate | ServerRole::PreCandidate)
    }

    /// Upon any message, before it is handled. Returns whether it is from an earlier term but will be handled anyway.
    pub(super) fn overlook_old_term(&mut self, message: &Message, ctx: &mut Context<'_, Self>) -> bool {
        if message.term() >= self.current_term {
            return false;
        }
        match (message, self.role) {
            (Message::AppendEntries { term, .. }, _) if ctx.options().old_term_accepted => {
                self.note_mistake(Mistake::OldTermAccepted);
                self.current_term = *term;
                self.store(ctx);
                true
            }
            (Message::Vote { granted: true, .. }, ServerRole::Candidate)
            | (Message::Appended { .. }, ServerRole::Leader)
                if ctx.options().stale_reply =>
            {
                self.note_mistake(Mistake::StaleReply);
                true
            }
            _ => false,
        }
    }
}

//! The narration of the steps in which a server makes one of the common mistakes.

use super::*;

pub(super) fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let term = after.current_term;
    let mistake = (*after.last_mistake)?;
    let StepCause::Message { from, message } = step.cause else { return without_message(step, mistake) };
    if step.ignore_reason().is_some() {
        return None;
    }
    let name = message_name(message);
    let (headline, reason, caption) = match mistake {
        Mistake::TimerReset => (
            format!("{me} rejects {from}’s {name} but still resets its election timer."),
            format!(
                "Only a granted vote or a call from the current leader should reset the timer. In this run, any call \
                 does, so {from} delays {me}’s own election."
            ),
            "resets timer",
        ),
        // A call from the new leader makes it a follower anyway.
        Mistake::NoStepDown if after.role == ServerRole::Follower => return None,
        Mistake::NoStepDown => (
            format!("{me} adopts term {term} from {from}’s {name} but doesn’t step down."),
            format!(
                "Any server that sees a higher term must become a follower before it does anything else. Instead, \
                 {me} carries on as a {} in term {term}.",
                after.role.role().name
            ),
            "keeps role",
        ),
        Mistake::CommitPastNewEntries => (
            format!("{me} raises its commit index to {} after {from}’s {name}.", after.commit_index),
            format!(
                "The message doesn’t show that {me}’s entry {} matches the leader’s. Followers must take the minimum \
                 of leaderCommit and the index of the last new entry.",
                after.commit_index
            ),
            "commits",
        ),
        Mistake::MatchFromNext => (
            format!("{me} takes {from}’s reply as proof that {from} has entry {}.", after.log.last_index()),
            format!(
                "The call that {from} answered didn’t carry that entry. Leaders must compute matchIndex from the \
                 call’s arguments, because the log can grow before the reply arrives.{}",
                if step.ran_line(label::COMMIT) { format!(" {me} now commits too early.") } else { String::new() }
            ),
            "miscounts",
        ),
        Mistake::StaleReply => (
            match step.ran_line(label::LEAD) {
                true => format!("{me} counts {from}’s vote from term {} and wins term {term}.", message.term()),
                false => format!("{me} acts on {from}’s {name} from term {}.", message.term()),
            },
            format!(
                "{me} is now in term {term}, so it should ignore this reply. The reply says nothing about {from}’s \
                 vote or log in that term."
            ),
            "stale reply",
        ),
        Mistake::OldTermAccepted => (
            format!("{me} follows {from} after an outdated {name} and falls back to term {term}."),
            format!(
                "{me} was already in term {}, so it should have rejected the call. Terms must never decrease, or a \
                 server can vote twice in one term and obey a deposed leader.",
                before(step).current_term
            ),
            "old term",
        ),
        Mistake::NoRetry | Mistake::TermForgotten => return None,
    };
    let narration = Narration::new(headline, reason).caption(caption);

    // These two mistakes repeat, and most repetitions change little.
    let is_minor = matches!(mistake, Mistake::TimerReset | Mistake::MatchFromNext) && !step.ran_line(label::COMMIT);
    Some(if is_minor { narration } else { narration.key(format!("{me}’s mistake")) })
}

fn without_message(step: &Step<'_>, mistake: Mistake) -> Option<Narration> {
    let me = step.me;
    match mistake {
        Mistake::NoRetry => Some(
            Narration::new(
                format!("{me} times out without winning but doesn’t start another election."),
                "In this run, only followers act on a timeout. Candidates must also start a new term, because a \
                 split vote or a lost message can leave a term without a winner.",
            )
            .key(format!("{me} gives up"))
            .caption("no retry"),
        ),
        Mistake::TermForgotten => Some(Narration::new(
            format!("{me} restarts in term 0 because it doesn’t save currentTerm."),
            format!(
                "Servers must save their term before they reply. Every term now looks new to {me}, so it can vote \
                 twice in one term or follow a deposed leader."
            ),
        )),
        _ => None,
    }
}

//! Narration of the steps of the Chang–Roberts election.

use super::*;

pub const ELECTION: &str = "Election";
pub const ANNOUNCE: &str = "Announce";

pub fn narrate(step: &StepView<'_, ChangRoberts>) -> Option<Narration> {
    let (me, id) = (step.me, step.after.id);
    let next = ProcessId((me.0 + 1) % step.process_count);
    Some(match step.cause {
        StepCause::Start => Narration::new(
            format!("The {} processes form a unidirectional ring.", step.process_count),
            "Each process knows only its own ID and can send only to the next process. The goal is to elect the \
             process with the highest ID.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers as a non-participant."),
            "It no longer remembers whether an election was in progress or who won. The algorithm assumes that no process crashes.",
        ),
        StepCause::Request(_) if step.ignore_reason().is_some() => {
            Narration::routine(format!("{me} doesn’t start an election because it is already a participant."))
        }
        StepCause::Request(_) => Narration::new(
            format!("{me} starts an election by sending ELECTION with ID {id} to {next}."),
            format!("{me} marks itself as a participant. It wins if its ID travels all the way around the ring."),
        ),
        StepCause::Message { message: &Message::Election(other), .. } => election(step, other, next)?,
        StepCause::Message { message: &Message::Elected(_), .. } if step.ran_line(label::DONE) => Narration::new(
            format!("{me} receives an ELECTED message with its own ID and doesn’t forward it."),
            format!(
                "{me} concludes that its announcement has gone all the way around the ring, so the election is \
                 finished."
            ),
        )
        .key("Election finished")
        .caption("election ends"),
        StepCause::Message { message: &Message::Elected(winner), .. } => Narration::new(
            format!("{me} records that ID {winner} has won and forwards the ELECTED message to {next}."),
            "The announcement travels once around the ring so that every process learns the result and becomes a \
             non-participant again.",
        ),
        StepCause::Timer { .. } => return None,
    })
}

/// The process compares the ID in an ELECTION message with its own.
fn election(step: &StepView<'_, ChangRoberts>, other: u32, next: ProcessId) -> Option<Narration> {
    let (me, id) = (step.me, step.after.id);
    let narration = if step.ran_line(label::WIN) {
        let becomes = if step.before.is_some_and(|before| before.leader == Some(id)) { "remains" } else { "becomes" };
        Narration::new(
            format!("{me} receives an ELECTION message with its own ID, {id}, and {becomes} the leader."),
            format!(
                "{me} concludes that its ID has passed through every process, so no other ID is higher. It announces the \
                 result by sending ELECTED to {next}."
            ),
        )
        .phase(ANNOUNCE)
        .key(format!("{me} elected"))
        .caption("elected")
    } else if step.ran_line(label::FORWARD) {
        let reason = if other > id {
            format!(
                "ID {other} is higher than {me}’s own ID, {id}, so {me} can’t win and passes the message on \
                 unchanged."
            )
        } else {
            format!("ID {other} is lower than {me}’s own ID, {id}, but the rule that stops lower IDs is disabled.")
        };
        Narration::new(format!("{me} forwards the ELECTION message with ID {other} to {next}."), reason)
    } else if step.ran_line(label::REPLACE) {
        let reason = if step.before?.participant {
            format!(
                "{me} is already a participant, so it could just discard ID {other}. Instead, it sends its own ID \
                 around the ring again."
            )
        } else {
            format!(
                "ID {other} can’t win because ID {id} is higher. {me} wasn’t a participant yet, so it joins the \
                 election with its own ID."
            )
        };
        Narration::new(format!("{me} replaces ID {other} with its own ID, {id}, and sends ELECTION to {next}."), reason)
            .key(format!("{id} replaces {other}"))
            .caption(format!("replaces {other}"))
    } else {
        Narration::new(
            format!("{me} discards the ELECTION message with ID {other} because its own ID, {id}, is higher."),
            format!(
                "{me} is already a participant, which means that it has sent either its own ID or a higher one \
                 to the next process."
            ),
        )
        .key("Lower ID discarded")
        .caption(format!("discards {other}"))
    };
    Some(narration.compares(me, "id", None))
}

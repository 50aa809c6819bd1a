//! The narration of the two generals.

use super::view::{ACKNOWLEDGING, DECIDING, PROPOSING};
use super::*;

type Step<'a> = StepView<'a, TwoGenerals>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, other) = (step.me, ProcessId(u16::from(step.after.is_proposer)));
    let sent = step.sent().next().map(|(_, message)| name(message.number));
    Some(match (&step.cause, step.ignore_reason(), sent) {
        (StepCause::Message { message, .. }, Some(reason::DUPLICATE_MESSAGE), _) => {
            Narration::routine(format!("{me} ignores a duplicate of {}.", name(message.number)))
        }
        (StepCause::Message { message, .. }, Some(_), _) => {
            Narration::routine(format!("{me} has already decided, so it ignores {}.", name(message.number)))
        }
        (_, Some(_), _) | (StepCause::Recovery, ..) => return None,
        (StepCause::Start, ..) => Narration::new(
            "The two generals must either attack together or not attack at all.",
            "They can only communicate over an unreliable channel, where any message may be lost. Each general has to \
             decide by the deadline.",
        ),
        (StepCause::Request(Request(time)), _, Some(_)) => Narration::new(
            format!("{me} sends {other} a PROPOSAL to attack at {time} ms."),
            format!(
                "The message may be lost, so {me} can’t be sure that {other} knows the plan unless an acknowledgment comes \
                 back."
            ),
        )
        .caption("sends #1"),
        (StepCause::Request(Request(time)), ..) => Narration::new(
            format!("{me} wants to attack at {time} ms but sends no PROPOSAL."),
            format!("This version of the protocol sends no messages, so {other} can’t learn about the plan."),
        )
        .phase(PROPOSING),
        (StepCause::Message { message, .. }, _, Some(reply)) => Narration::new(
            format!("{me} receives {} and replies with {reply}.", name(message.number)),
            format!(
                "{} But {other} can’t tell whether its message arrived unless it gets an acknowledgment.",
                knowledge(me, other, message.number)
            ),
        )
        .phase(ACKNOWLEDGING)
        .caption(format!("sends #{}", message.number + 1)),
        (StepCause::Message { message, .. }, ..) => Narration::new(
            format!("{me} receives {}, the last message of the handshake.", name(message.number)),
            format!(
                "{} But {other} will never find out whether this message arrived, so the plan isn’t common knowledge.",
                knowledge(me, other, message.number)
            ),
        )
        .key("Last message")
        .caption("last message"),
        (StepCause::Timer { .. }, _, Some(copy)) => Narration::new(
            format!("{me} can’t tell whether {copy} arrived, so it retransmits the message."),
            "Each copy makes delivery more likely, but no finite number of copies can guarantee it.",
        ),
        (StepCause::Timer { .. }, ..) => decision(step, other)?,
    })
}

fn name(number: u32) -> String {
    if number == 1 { "the PROPOSAL".to_owned() } else { format!("ACK #{number}") }
}

/// What a general learns from the message with this number.
fn knowledge(me: ProcessId, other: ProcessId, number: u32) -> String {
    match number {
        1 => format!("{me} now knows the plan."),
        2 => format!("{me} now knows that {other} knows the plan."),
        3 => format!("{me} now knows that {other} knows that {me} knows the plan."),
        _ => format!("{me}’s chain of “I know that you know” is now {number} levels deep."),
    }
}

fn decision(step: &Step<'_>, other: ProcessId) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let decision = after.decision?;
    let reason = match (decision, after.plan, after.unanswered) {
        (Decision::Attack, None, _) => format!(
            "{me} doesn’t know about any plan, but in this run the generals always \
                                                attack."
        ),
        (Decision::Attack, _, Some(number)) => {
            format!("{me} can’t tell whether {} arrived, so it has to act the same way in both cases.", name(number))
        }
        (Decision::Attack, ..) => format!("{me} knows the plan and isn’t waiting for any more messages."),
        (Decision::Hold, None, _) => {
            format!("{me} doesn’t know about any plan, and attacking alone would mean defeat.")
        }
        (Decision::Hold, _, Some(number)) => {
            format!("{me} never received ACK #{}, so it can’t be sure that {other} will attack.", number + 1)
        }
        (Decision::Hold, ..) => format!("Without the full handshake, {me} can’t be sure that {other} will attack."),
    };
    let verb = decision.label();
    let narration = Narration::new(format!("{me} reaches the deadline and decides to {verb}."), reason);
    Some(narration.phase(DECIDING).key(format!("{me} {verb}s")).caption(format!("{verb}s")))
}

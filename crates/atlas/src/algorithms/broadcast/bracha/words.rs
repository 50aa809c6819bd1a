//! Narrates the steps of Bracha’s broadcast.
//!
//! A process's own steps don't show whether it is Byzantine, so the narration doesn't name the value that it sends.

use super::*;
use crate::algorithms::broadcast::words::DELIVERING;
use crate::algorithms::words::names;

pub(super) const SENDING: &str = "Send";
pub(super) const ECHOING: &str = "Echo";
pub(super) const READYING: &str = "Ready";

type Step<'a> = StepView<'a, Bracha>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, count) = (step.me, step.process_count);
    if let Some(reason) = step.ignore_reason() {
        return ignored(step, reason).map(Narration::routine);
    }
    Some(match step.cause {
        StepCause::Start => Narration::new(
            format!("{SENDER} is the sender, and up to {} of the {count} processes may be Byzantine.", max_faulty(count)),
            "Byzantine processes can send anything to anyone. Tolerating f of them takes at least 3f + 1 processes.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} restarts without any record of the ECHO or READY messages that it sent."),
            "It may now contradict its earlier messages, so it counts as one of the f faulty processes.",
        ),
        StepCause::Request(Request(m)) => Narration::new(
            format!("{me} starts broadcasting the value {m} by sending SEND and ECHO messages."),
            "The receivers can’t trust a SEND on its own, because a Byzantine sender can equivocate by sending different \
             values to different processes.",
        )
        .phase(SENDING),
        StepCause::Message { from, message } => receipt(step, from, message),
        StepCause::Timer { .. } => return None,
    })
}

fn receipt(step: &Step<'_>, from: ProcessId, message: &Message) -> Narration {
    let (me, after, faulty) = (step.me, step.after, max_faulty(step.process_count));
    let (name, m) = match *message {
        Message::Send(m) => ("SEND", m),
        Message::Echo(m) => ("ECHO", m),
        Message::Ready(m) => ("READY", m),
    };
    let receives = format!("{me} receives {name}({m}) from {from}");
    let (echoes, readies) = (count_senders(&after.echoes, m), count_senders(&after.readies, m));
    let (echo_quorum, ready_quorum) = (*after.echo_quorum, 2 * faulty + 1);
    let (echoed_by, readied_by) = (senders_text(me, &after.echoes, m), senders_text(me, &after.readies, m));
    let joined = format!(
        "{me} has f + 1 = {} READY messages for the value {m}, so at least one of them comes from a correct process",
        faulty + 1
    );
    if step.ran_line(label::DELIVER) {
        let (action, reason) = if step.ran_line(label::JOIN) {
            (
                ", broadcasts READY,",
                format!(
                    "{joined}. {me}’s own READY brings the count to {readies}, which meets the 2f + 1 threshold for \
                     delivery."
                ),
            )
        } else if readies < ready_quorum {
            (
                "",
                format!(
                    "The READY phase is disabled, so {me} needs only its quorum of {echoes} ECHO messages for the \
                     value {m}."
                ),
            )
        } else {
            (
                "",
                format!(
                    "{me} now has the {ready_quorum} READYs for {m} that it needs (2f + 1, with f = {faulty}). At \
                     least {} of them must be from correct processes, which send the same READY to every process.",
                    faulty + 1
                ),
            )
        };
        let key = if step.ran_line(label::JOIN) { "Amplification".to_owned() } else { format!("{m} delivered") };
        return Narration::new(format!("{receives}{action} and delivers the value {m}."), reason)
            .phase(DELIVERING)
            .key(key)
            .caption(format!("delivers {m}"));
    }
    if step.ran_line(label::READY) {
        let uniqueness = if 2 * echo_quorum > step.process_count + faulty {
            "Any two such quorums share a correct process, so no other value can reach a quorum."
        } else {
            "The quorum is too small in this run, so another value could also reach a quorum."
        };
        let reason = format!("{me} now has a quorum of {echoes} ECHO messages for {m}, from {echoed_by}. {uniqueness}");
        return Narration::new(format!("{receives} and broadcasts a READY message."), reason)
            .key(format!("READY for {m}"))
            .caption(format!("ready for {m}"));
    }
    if step.ran_line(label::JOIN) {
        let reason =
            format!("{joined}. Sending READY now ensures that if one correct process delivers a value, they all do.");
        return Narration::new(format!("{receives} and broadcasts its own READY message."), reason)
            .key("Amplification")
            .caption("amplifies");
    }
    match message {
        Message::Send(_) => Narration::new(
            format!("{receives} and broadcasts that value in an ECHO message."),
            "The ECHO messages let the processes check that the sender gave them all the same value. Each correct \
             process echoes only one value.",
        )
        .phase(ECHOING),
        _ if after.delivered.is_some() => Narration::routine(format!("{receives} but has already delivered a value.")),
        Message::Echo(_) if after.sent_ready.is_some() => {
            Narration::routine(format!("{receives} but has already sent its READY message."))
        }
        Message::Echo(_) => Narration::new(
            if from == SENDER {
                format!("{me} receives the sender’s own ECHO message for the value {m}.")
            } else {
                format!("{me} receives an ECHO in which {from} claims that {SENDER} sent it the value {m}.")
            },
            format!(
                "So far, {me} has an ECHO for {m} from {echoed_by}. That makes {echoes} of the {echo_quorum} that it \
                 needs to send READY."
            ),
        ),
        Message::Ready(_) if readies > faulty && after.sent_ready.is_none() => Narration::new(
            format!("{receives} but doesn’t send a READY message of its own."),
            format!("{joined}. {me} should now send its own READY, but that rule (amplification) is disabled."),
        )
        .key("No amplification")
        .caption("no READY"),
        Message::Ready(_) => Narration::new(
            format!("{receives} and keeps waiting."),
            format!(
                "{me} needs 2f + 1 = {ready_quorum} matching READY messages to deliver the value {m}, but it has only \
                     {readies} so far, from {readied_by}."
            ),
        ),
    }
}

fn ignored(step: &Step<'_>, reason: &str) -> Option<String> {
    let me = step.me;
    Some(match (reason, step.sender()) {
        (reason::NOT_SENDER, _) => format!("{me} ignores the request because only {SENDER} broadcasts."),
        (reason::LIMIT_REACHED, _) => format!("{me} ignores the request because it has already broadcast its value."),
        (reason::DUPLICATE_ECHO, Some(from)) => format!("{me} ignores a second ECHO from {from}."),
        (reason::DUPLICATE_READY, Some(from)) => format!("{me} ignores a second READY from {from}."),
        (_, Some(from)) => format!(
            "{me} ignores {from}’s SEND because it accepts only the first SEND from the \
                                    sender."
        ),
        _ => return None,
    })
}

/// The processes that sent this value, to follow “from”, as in “itself and from A and B”.
fn senders_text(me: ProcessId, by_sender: &Map<ProcessId, Content>, m: Content) -> String {
    let others = by_sender.iter().filter(|(sender, value)| **sender != me && **value == m);
    let others = names(others.map(|(sender, _)| *sender));
    match by_sender.get(&me) == Some(&m) {
        true if others.is_empty() => "itself".to_owned(),
        true => format!("itself and from {others}"),
        false => others,
    }
}

//! Steps of Byzantine reliable broadcast in words, for somebody who watches a run. Whether a process lies cannot be
//! told from its own steps, so the words are true of liars too.

use super::*;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Bracha>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    if let Some(reason) = step.ignore_reason() {
        return tell_ignored(step, reason);
    }
    let (from, message) = match &step.cause {
        StepCause::Message { from, message } => (*from, (*message).clone()),
        StepCause::Request(Request(m)) => {
            return Some(format!("{me} wants all others to have {m}, and sends it to them."));
        }
        _ => return None,
    };
    let max_liars = max_faulty(step.process_count);
    Some(match message {
        Message::Send(m) if step.ran_line(label::DELIVER) => {
            format!("{from} says {m}, as enough others do: {me} repeats it, and delivers {m}.")
        }
        Message::Send(m) if step.ran_line(label::READY) => {
            format!("{from} says {m}, as enough others do: {me} repeats it, and is ready for {m}.")
        }
        Message::Send(m) => {
            format!("{from} says {m}. It may say something else to others: {me} tells all what it heard.")
        }
        Message::Echo(m) => {
            let sender_count = count_senders(&after.echoes, m);
            match sender_count {
                _ if step.ran_line(label::DELIVER) && !step.ran_line(label::READY) => {
                    format!(
                        "{sender_count} of {} repeat {m}: here that is enough, and {me} delivers {m}.",
                        step.process_count
                    )
                }
                _ if step.ran_line(label::DELIVER) => {
                    format!(
                        "{sender_count} of {} repeat {m}, and enough are ready: {me} delivers {m}.",
                        step.process_count
                    )
                }
                _ if step.ran_line(label::READY) => {
                    format!(
                        "{sender_count} of {} repeat {m}: {me} is ready to deliver {m}, and says so.",
                        step.process_count
                    )
                }
                _ if after.sent_ready.is_some() => {
                    format!("{from} repeats {m}: that changes nothing, for {me} is ready already.")
                }
                _ if from == SENDER => {
                    format!("{from} repeats its own {m}: that makes {sender_count} of {}.", step.process_count)
                }
                _ => {
                    format!(
                        "{from} claims that {SENDER} sent it {m}. That makes {sender_count} of {} ECHOs for {m}.",
                        step.process_count
                    )
                }
            }
        }
        Message::Ready(m) => {
            let sender_count = count_senders(&after.readies, m);
            match sender_count {
                _ if step.ran_line(label::JOIN) && step.ran_line(label::DELIVER) => {
                    format!("More are ready for {m} than can lie: {me} joins them, and delivers {m}.")
                }
                _ if step.ran_line(label::JOIN) => {
                    format!(
                        "{sender_count} are ready for {m}, and no more than {max_liars} can lie: {me} is ready for {m} too."
                    )
                }
                _ if step.ran_line(label::DELIVER) => {
                    format!("{sender_count} of {} are ready for {m}: {me} delivers {m}.", step.process_count)
                }
                _ if after.delivered.is_some() => format!("{from} is ready for {m}: {me} has delivered already."),
                _ => {
                    format!("{from} is ready for {m}: that makes {sender_count}, and {me} needs {}.", 2 * max_liars + 1)
                }
            }
        }
    })
}

fn tell_ignored(step: &StepView<'_, Bracha>, reason: &str) -> Option<String> {
    let me = step.me;
    Some(match (reason, step.sender()) {
        (reason::NOT_SENDER, _) => format!("Only {SENDER} broadcasts here: {me} repeats what {SENDER} says."),
        (reason::SENT_ALREADY, _) => format!("{me} has sent its message already: there is only one."),
        (_, Some(from)) => format!("{from} says this a second time: only the first time counts."),
        _ => return None,
    })
}

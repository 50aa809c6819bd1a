//! Steps of NTP’s offset in words, for somebody who watches a run.

use super::*;
use crate::algorithms::time::words::offset_text;
use crate::algorithms::words::names_or;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, NtpOffset>) -> Option<String> {
    let me = step.me;
    let reply_times = step.sent().find_map(|(_, message)| match message {
        Message::NtpReply { t2, t3, .. } => Some((*t2, *t3)),
        Message::Ntp { .. } => None,
    });
    Some(match &step.cause {
        StepCause::Request(_) if step.ignore_reason().is_some() => {
            format!("{me} is a server, and asks nobody for the time.")
        }
        StepCause::Message { from, message: Message::Ntp { .. } } => {
            let arrival = step.after.waiting.last().map(|(_, _, arrival)| *arrival);
            match reply_times {
                Some((t2, _)) => {
                    format!("{from}’s question comes at {t2} by {me}’s clock: {me} replies at once, and says so.")
                }
                None => {
                    format!("{from}’s question comes at {} by {me}’s clock: {me} notes this for the reply.", arrival?)
                }
            }
        }
        StepCause::Timer { timer: Timer::AnswerReady, .. } => {
            let (t2, t3) = reply_times?;
            format!("{me} is ready, and replies with both times: question at {t2}, reply at {t3}.")
        }
        StepCause::Message { .. } if step.ran_line(label::DISCARD) => {
            format!("{me} is not waiting for this reply any more: {me} does not use it.")
        }
        StepCause::Message { from, .. } => tell_sample(step, *from)?,
        _ if step.ran_line(label::POLL) => {
            let servers = names_or(step.sent().map(|(to, _)| to), "all others");
            let sent_at = step.sent().find_map(|(_, message)| match message {
                Message::Ntp { t1 } => Some(*t1),
                Message::NtpReply { .. } => None,
            });
            format!("{me} asks {servers} for the time, and notes its own: {}.", sent_at?)
        }
        _ => return None,
    })
}

/// What a reply says of the time.
fn tell_sample(step: &StepView<'_, NtpOffset>, from: ProcessId) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let samples = &after.servers.get(&from)?.samples;
    let Sample { offset, delay, .. } = *samples.last()?;
    let min_delay = samples.iter().map(|sample| sample.delay).min()?;
    let (estimate_text, half_delay) = (format!("{from} seems {}", offset_text(offset, me)), Time(delay.div_ceil(2)));
    let is_only_responder = after.servers.iter().all(|(server, known)| *server == from || known.samples.is_empty());
    Some(match after.offset {
        None => format!("{estimate_text}, and no majority of the servers agrees: {me} cannot tell the time."),
        Some(_) if min_delay < delay => {
            format!(
                "This reply took {}, an earlier one of {from} only {}: that one says more.",
                Time(delay),
                Time(min_delay)
            )
        }
        Some(_) if is_only_responder => {
            format!("{estimate_text}, ± {half_delay}: {me} believes {from}, as no other has replied.")
        }
        Some(agreed) if agreed.contains(offset) => {
            format!("{estimate_text}, ± {half_delay}: that fits what {me} takes for the time.")
        }
        Some(_) => format!("{estimate_text}, but that does not fit what {me} takes for the time."),
    })
}

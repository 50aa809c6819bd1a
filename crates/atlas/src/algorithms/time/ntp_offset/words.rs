//! Narration of the steps of NTP's offset estimation.

use super::appearance::overlap;
use super::*;
use crate::algorithms::time::words::signed_text;
use crate::algorithms::words::names;

pub const EXCHANGE: &str = "Exchange";
pub const FILTER: &str = "Filter";
pub const SELECT: &str = "Select";

pub fn narrate(step: &StepView<'_, NtpOffset>) -> Option<Narration> {
    let me = step.me;
    Some(match (&step.cause, step.sent().next()) {
        (StepCause::Start, _) => Narration::new(
            format!("{CLIENT} is the client, and every other process is a time server."),
            "The client wants to know its clock’s offset. The servers are one level (stratum) closer to a reference clock, but some of them may be wrong.",
        ),
        (StepCause::Recovery, _) => Narration::new(
            format!("{me} recovers with its clock still running."),
            "The algorithm stores nothing on disk, so any samples or pending requests are lost.",
        ),
        (_, Some((_, Message::Ntp { t1 }))) => Narration::new(
            format!("{me} sends an NTP request to {} at time T1 = {t1}.", names(step.sent().map(|(to, _)| to))),
            "Each exchange collects four timestamps. The client’s clock gives T1 and T4, and the server’s clock gives \
             T2 and T3.",
        )
        .caption(format!("T1 = {t1}")),
        (_, Some((to, Message::NtpReply { t2, t3, .. }))) => Narration::new(
            format!("{me} sends its reply (NTP-R) to {to} at time T3 = {t3}."),
            format!(
                "The reply carries T1, T2 = {t2} (the arrival time), and T3, so {to} can subtract the time that {me} \
                 spent on the request."
            ),
        )
        .caption("T3"),
        (StepCause::Message { from, message: Message::Ntp { .. } }, None) => Narration::new(
            format!("{me} receives {from}’s NTP request at time T2 = {}.", step.after.waiting.last()?.2),
            format!(
                "T2 − T1 is the request’s delay plus the offset between the two clocks. {me} records T2 so that it can include it in the reply."
            ),
        )
        .caption("T2"),
        (StepCause::Message { from, .. }, None) if step.ran_line(label::DISCARD) => Narration::new(
            format!("{me} ignores {from}’s NTP-R reply because it doesn’t match a pending request."),
            "The client accepts only one reply from each server, and only for its latest request. This protects it from late and duplicate \
             replies.",
        )
        .caption("ignored"),
        (StepCause::Message { from, .. }, None) => sample(step, *from)?,
        (StepCause::Request(_), None) => Narration::routine(format!("{me} doesn’t poll because it is a server.")),
        (StepCause::Timer { .. }, None) => return None,
    })
}

/// The interval of a server's lowest-delay sample, without the allowance for drift.
fn best_interval(server: &Server) -> Option<Interval> {
    let best = server.samples.iter().rev().min_by_key(|sample| sample.delay)?;
    Some(Interval::around(best.offset, best.delay.div_ceil(2)))
}

/// A reply yields a sample, and the client selects its offset again.
fn sample(step: &StepView<'_, NtpOffset>, from: ProcessId) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let server = after.servers.get(&from)?;
    let Sample { offset, delay, t4, .. } = *server.samples.last()?;
    let measured = signed_text(offset);
    let told =
        |headline: String, reason: String| Narration::new(headline, reason).phase(SELECT).caption(format!("T4 = {t4}"));
    let Some(selected) = after.offset else {
        return Some(
            told(
                format!("{from}’s reply gives an offset of {measured}, but {me} can’t find a majority that agrees."),
                format!(
                    "{me} can’t tell which servers to trust unless a majority of the replies have overlapping error \
                     intervals."
                ),
            )
            .key("No majority"),
        );
    };
    let result = signed_text(selected.middle());
    let best: Vec<Interval> = after.servers.values().filter_map(best_interval).collect();
    let lowest_delay = server.samples.iter().map(|sample| sample.delay).min()?;
    // Drift only widens the intervals, so the selection can miss the majority only if a rule is disabled.
    Some(if majority_interval(&best).is_some_and(|majority| !selected.contains(majority.middle())) {
        told(
            format!("{from}’s reply gives an offset of {measured}, and averaging puts {me}’s estimate at {result}."),
            format!(
                "{me} averages the samples instead of using the best ones from a majority of the \
                 servers, so bad samples pull its estimated offset to {result}."
            ),
        )
        .key("Average is off")
    } else if lowest_delay < delay {
        told(
            format!("{from}’s reply gives an offset of {measured}, but an earlier reply is more reliable."),
            format!(
                "This sample can be off by up to δ/2 = {}. An earlier sample from {from} is more reliable because its \
                 delay δ was only {}. {me} estimates its offset as {result}.",
                Time(delay / 2),
                Time(lowest_delay)
            ),
        )
        .phase(FILTER)
        .key("Slow sample")
        .caption("slower sample")
    } else if best.len() == 1 {
        let StepCause::Message { message: Message::NtpReply { t1, t2, t3 }, .. } = &step.cause else { return None };
        told(
            format!("{me} estimates from {from}’s reply that the offset between their clocks is {measured}."),
            format!(
                "The offset θ is the average of T2 − T1 = {} and T3 − T4 = {}. It is accurate to within half the delay \
                 δ, where δ = (T4 − T1) − (T3 − T2) = {}.",
                signed_text(lead_micros(*t2, *t1)),
                signed_text(lead_micros(*t3, t4)),
                Time(delay)
            ),
        )
        .key("Offset measured")
    } else if overlap(selected, best_interval(server)?) {
        told(
            format!("{from}’s reply gives an offset of {measured}, which is consistent with {me}’s estimate."),
            format!(
                "{from}’s error interval (the offset ± half the delay) overlaps the range of offsets that {me} has \
                 selected. The estimated offset is now {result}."
            ),
        )
        .key("Servers agree")
    } else {
        told(
            format!("{from}’s reply gives an offset of {measured}, so {from} appears to have the wrong time."),
            format!(
                "This server’s error interval, θ ± δ/2, doesn’t overlap the range that {me} has selected, so {from} \
                 appears to be a falseticker (a server with the wrong time). The estimated offset is {result}."
            ),
        )
        .key(format!("{from} disagrees"))
    })
}

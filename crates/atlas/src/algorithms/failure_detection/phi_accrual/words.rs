//! Narration of the steps of the φ-accrual failure detector.

use super::*;
use crate::algorithms::words::with_reason;

pub const SAMPLE: &str = "Sample intervals";
pub const COMPUTE: &str = "Compute φ";
pub const SUSPECT: &str = "Suspect";

type Step<'a> = StepView<'a, PhiAccrual>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    Some(match step.cause {
        StepCause::Start => Narration::new(
            "Every process starts sending a periodic HEARTBEAT to the others.",
            "Each receiver learns the usual inter-arrival times. The longer a heartbeat is overdue, the higher the \
             suspicion level φ rises.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers and starts sending HEARTBEAT messages again."),
            "Its sliding windows were only in memory, so it has to relearn the inter-arrival times.",
        ),
        StepCause::Timer { timer: Timer::Beat, .. } => {
            Narration::routine(format!("{me} sends its next periodic HEARTBEAT."))
        }
        StepCause::Timer { timer: Timer::Level(peer), .. } if step.ignore_reason().is_some() => {
            Narration::routine(format!("{me} already suspects {peer}, so nothing changes."))
        }
        StepCause::Timer { timer: Timer::Level(peer), waited_micros, is_early } => {
            level(step, peer, waited_micros, is_early)?
        }
        StepCause::Message { from, .. } => heartbeat(step, from)?,
        StepCause::Request(_) => return None,
    })
}

/// φ reaches the next level at which the application reacts.
fn level(step: &Step<'_>, peer: ProcessId, waited: u64, is_early: bool) -> Option<Narration> {
    let (me, watched) = (step.me, step.before?.others.get(&peer)?);
    let (Indication::Doubts { phi, .. } | Indication::Suspects { phi, .. }) = *step.indications().next()? else {
        return None;
    };
    // If only the mean counts, all levels are reached at once.
    let uses_only_mean =
        if watched.level == 0 { watched.window.mean().is_some_and(|mean| waited <= mean) } else { waited == 0 };
    let reason = match phi {
        _ if is_early => {
            format!("The timer was fired early, so {me} overestimates how long {peer} has been silent.")
        }
        _ if uses_only_mean => {
            format!(
                "{me} ignores how much the intervals vary, so φ jumps past every threshold as soon as a heartbeat \
                 takes longer than the mean interval."
            )
        }
        1 => format!(
            "Judging by the inter-arrival times in {me}’s sliding window, only one heartbeat in 10 would be \
             this late. However, φ is still below the threshold."
        ),
        3 => "Only one heartbeat in 1,000 would be this late. Each time φ rises by 1, the chance of such a long \
             delay drops by a factor of ten."
            .to_owned(),
        8 => format!(
            "If {peer} were behaving as usual, only one heartbeat in 100 million would be this late. {me} still \
             can’t be certain."
        ),
        _ => format!(
            "If {peer} were behaving as usual, the chance of a heartbeat this late would be 1 in 10 to the \
             power of {phi}. {me} still can’t be certain."
        ),
    };
    Some(if step.ran_line(label::SUSPECT) {
        Narration::new(format!("{me} suspects {peer} because φ has reached the threshold of {phi}."), reason)
            .phase(SUSPECT)
            .key(format!("{peer} suspected"))
            .caption(format!("suspects {peer}"))
    } else {
        Narration::new(format!("{peer}’s HEARTBEAT is overdue, and {me}’s suspicion level rises to φ = {phi}."), reason)
            .phase(COMPUTE)
            .key(format!("φ = {phi}"))
            .caption(format!("φ = {phi}"))
    })
}

fn heartbeat(step: &Step<'_>, from: ProcessId) -> Option<Narration> {
    let (me, before, after) = (step.me, step.before?.others.get(&from)?, step.after.others.get(&from)?);
    let Some(last_arrival) = before.last_arrival else {
        return Some(Narration::new(
            format!("{me} receives its first HEARTBEAT from {from}."),
            format!("{me} records the arrival time. It needs a second heartbeat before it can measure an interval."),
        ));
    };
    let gap = Time(after.last_arrival?.since(last_arrival));
    if step.indications().next().is_some() {
        let reason = if step.ran_line(label::OUTAGE) {
            format!(
                "The suspicion was a false positive. {me} treats the gap of {gap} as an outage and leaves it out when \
                 computing the mean interval."
            )
        } else {
            format!("{me} adds the gap of {gap} to its sliding window, so similar gaps will look more normal.")
        };
        return Some(
            Narration::new(format!("{me} receives {from}’s HEARTBEAT and trusts {from} again."), reason)
                .key(format!("{from} trusted again"))
                .caption(format!("trusts {from}")),
        );
    }
    let headline = format!("{me} receives another HEARTBEAT from {from}, {gap} after the previous one.");
    Some(if before.level > 0 {
        Narration::new(
            headline,
            format!(
                "The heartbeat arrived before φ reached the threshold, so φ drops back to 0. {me} adds the interval \
                 to its sliding window."
            ),
        )
    } else if before.window.mean().is_none() {
        Narration::new(
            headline,
            format!(
                "{me} adds this inter-arrival time to a sliding window. The window’s mean and standard deviation \
                 determine how fast φ rises."
            ),
        )
    } else {
        with_reason(
            Narration::routine(headline),
            format!(
                "{me} resets φ for {from} to 0. It keeps a separate φ for each process, and that value grows for as \
                 long as the process stays silent."
            ),
        )
    })
}

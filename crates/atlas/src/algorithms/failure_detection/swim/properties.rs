//! What SWIM promises.

use super::{Status, Swim};
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Swim>] {
    const {
        &[
            Property::always(
                "accuracy",
                "As long as every reply arrives within a protocol period, only crashed members are removed.",
                accuracy,
            )
            .with_label("only crashed members are removed")
            .under(Synchrony::Synchronous, FailureModel::CrashStop)
            .unless(accuracy_exemption),
            Property::always(
                "own incarnation",
                "A member’s incarnation number can only be increased by that member.",
                own_incarnation,
            )
            .with_label("members raise only their own incarnation")
            .under(Synchrony::Asynchronous, FailureModel::CrashStop),
            Property::eventually(
                "strong completeness",
                "Every crashed member is eventually removed by every other member.",
                strong_completeness,
            )
            .with_label("every crashed member is removed")
            .within(detection_bound),
            Property::eventually(
                "suspicions end",
                "Every live member is eventually trusted by all members.",
                suspicions_end,
            )
            .with_label("every live member is trusted"),
        ]
    }
}

type Global<'a> = GlobalState<'a, Swim>;

/// Checks only the member that took the last step: no other can have removed somebody.
fn accuracy(view: &Global<'_>) -> Option<Violation> {
    let (id, process) = view.touched().filter(|_| view.options().is_timely)?;
    let sentence = false_removal(view, id, process)?;
    Some(Violation { process: Some(id), variable: "failed", sentence })
}

/// Sentence about a member that this process has removed although it is up.
fn false_removal(view: &Global<'_>, id: ProcessId, process: &Swim) -> Option<String> {
    let mut removed = process.members.iter().filter(|(_, belief)| belief.status == Status::Failed);
    let (member, _) = removed.find(|(member, _)| view.is_up(**member))?;
    Some(format!("{id} has removed {member}, but {member} hasn’t crashed"))
}

/// Why accuracy is not promised on slow or lossy links: suspicion only makes false removals rare (section 4.2).
fn accuracy_exemption(view: &Global<'_>) -> Option<String> {
    if view.options().is_timely {
        return None;
    }
    let status = view.live().find_map(|(id, process)| false_removal(view, id, process));
    let status = status.unwrap_or_else(|| "no live member is currently marked as removed".to_owned());
    Some(format!("when replies can be lost or late, false removals are rare but possible; {status}"))
}

fn own_incarnation(view: &Global<'_>) -> Option<Violation> {
    let (id, process) = view.touched()?;
    let is_ahead =
        |(member, known): &(&ProcessId, u32)| view.process(**member).is_some_and(|member| member.incarnation < *known);
    let (member, known) = process.members.iter().map(|(member, belief)| (member, belief.incarnation)).find(is_ahead)?;
    let sentence =
        format!("{id} has recorded incarnation number {known} for {member}, but {member}’s own number is lower");
    Some(Violation { process: Some(id), variable: "inc of others", sentence })
}

/// Members that still belong to the group: neither crashed nor removed.
fn group_members<'a>(view: &'a Global<'_>) -> impl Iterator<Item = (ProcessId, &'a Swim)> + 'a {
    view.live().filter(|(_, process)| !process.is_removed)
}

fn strong_completeness(view: &Global<'_>) -> LivenessProgress {
    for (id, process) in group_members(view) {
        let mut not_removed = process.members.iter().filter(|(_, belief)| belief.status != Status::Failed);
        if let Some((crashed, _)) = not_removed.find(|(member, _)| !view.is_up(**member)) {
            return LivenessProgress::NotYet(format!("{id} hasn’t removed {crashed}, which has crashed"));
        }
    }
    LivenessProgress::Reached
}

/// In a round of N − 1 periods each member pings every other one. So after at most 2N − 3 periods it pings whoever has
/// crashed, and one period later it suspects it. News from before the crash can take a suspicion back once.
fn detection_bound(view: &Global<'_>, delay: u64) -> u64 {
    let options = view.options();
    2 * (2 * u64::from(view.count()) + options.suspicion) * options.period + delay
}

fn suspicions_end(view: &Global<'_>) -> LivenessProgress {
    for (id, process) in group_members(view) {
        let mut doubted = process.members.iter().filter(|(_, belief)| belief.status != Status::Alive);
        if let Some((member, _)) = doubted.find(|(member, _)| view.is_up(**member)) {
            return LivenessProgress::NotYet(format!("{id} doesn’t trust {member}, which is up"));
        }
    }
    LivenessProgress::Reached
}

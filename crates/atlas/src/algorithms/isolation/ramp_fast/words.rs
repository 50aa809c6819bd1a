//! Steps of RAMP-Fast in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{join_with_and, names};

type RampStep<'a> = StepView<'a, RampFast>;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &RampStep<'_>) -> Option<String> {
    let me = step.me;
    match (step.ignore_reason(), step.before?, step.after) {
        (Some(reason::IS_PARTITION), ..) => Some(format!("{me} is a partition: only clients run transactions.")),
        (Some(reason::NOT_AWAITED), ..) => Some(format!("{me} does not wait for this answer: nothing changes.")),
        (Some(_), ..) => Some(format!("{me} has to finish its last transaction first.")),
        (None, RampFast::Partition(before), RampFast::Partition(after)) => tell_partition(step, before, after),
        (None, RampFast::Client(before), RampFast::Client(after)) => tell_client(step, before, after),
        _ => None,
    }
}

fn tell_partition(step: &RampStep<'_>, before: &Partition, after: &Partition) -> Option<String> {
    let StepCause::Message { from, message } = step.cause else { return None };
    let (me, visible) = (step.me, after.version(after.latest_commit)?);
    let has_changed = after.latest_commit != before.latest_commit;
    Some(match message {
        Message::Prepare { .. } if has_changed => {
            format!("{me} shows {visible} at once, whether or not the others have their part.")
        }
        Message::Prepare { version } if version.siblings.is_empty() => {
            format!("{me} keeps {version}, which names no other item, and does not show it yet.")
        }
        Message::Prepare { version } => {
            format!(
                "{me} keeps {version}, notes that {from} writes {} too, and does not show it yet.",
                item_names(&version.siblings)
            )
        }
        Message::Commit { .. } if after.versions.len() < before.versions.len() => {
            format!("{me} shows {visible}, and throws all older versions away.")
        }
        Message::Commit { .. } if has_changed => {
            format!("{from}’s write is prepared everywhere, so {me} shows {visible} from now on.")
        }
        Message::Commit { timestamp } if *timestamp < after.latest_commit => {
            format!(
                "{from}’s timestamp {timestamp} is lower than {}: {me} keeps showing what it has.",
                after.latest_commit
            )
        }
        Message::Commit { .. } => format!("{me} has nothing to commit for {from}, and keeps showing {visible}."),
        Message::Get { timestamp: None, .. } => match after.versions.last().filter(|newest| *newest != visible) {
            Some(newest) => format!("{newest} is only prepared here, so {me} gives {from} the committed {visible}."),
            None => format!("{me} gives {from} its latest committed version, {visible}."),
        },
        Message::Get { timestamp: Some(timestamp), .. } => match after.version(*timestamp) {
            None => format!("{me} does not have the version that {from} needs, and gives {visible} instead."),
            Some(version) if *timestamp > after.latest_commit => {
                format!("{from} asks by timestamp, so {me} gives {version}, although it is only prepared here.")
            }
            Some(version) => format!("{from} asks by timestamp, so {me} gives exactly that version, {version}."),
        },
        _ => return None,
    })
}

fn tell_client(step: &RampStep<'_>, before: &Client, after: &Client) -> Option<String> {
    let (me, awaited, read, timestamp) = (step.me, names(&after.awaited), values_text(&after.read), after.timestamp);
    Some(match (before.phase, after.phase) {
        (Phase::Idle, Phase::Preparing) => {
            format!(
                "{me} writes {} with timestamp {timestamp}, and first asks {awaited} to prepare.",
                item_names(&after.write_set)
            )
        }
        (Phase::Idle, _) if after.is_increment => {
            format!("{me} wants to add 1 to {}, and reads them first.", item_names(&after.awaited))
        }
        (Phase::Idle, _) => {
            format!("{me} reads {}: it asks {awaited} for what is committed.", item_names(&after.awaited))
        }
        (Phase::Preparing, Phase::Preparing) => {
            format!("{} has prepared. {me} may not commit without {awaited}.", step.sender()?)
        }
        (Phase::Preparing, _) => format!("All is prepared, so readers can find every part: {me} commits."),
        (Phase::Committing, Phase::Committing) => {
            format!("{} has committed. {me} still waits for {awaited}.", step.sender()?)
        }
        (Phase::Committing, _) => format!("Every part is committed: {me}’s write is done."),
        (_, Phase::Preparing) => format!("{me} has read {read}, adds 1, and prepares that with timestamp {timestamp}."),
        (Phase::Reading, Phase::Repairing) => {
            let missed = *after.awaited.first()?;
            let sibling = after.newest_with_sibling(missed)?;
            format!(
                "{sibling} was written with a newer {} than {me} got: {me} asks {missed} for timestamp {}.",
                item_name(missed),
                sibling.timestamp
            )
        }
        (Phase::Reading, Phase::Idle) => {
            format!("No version names one that is missing: {me} reads {read} in one round.")
        }
        (_, Phase::Idle) => format!("The second round is the last: {me} reads {read}."),
        _ => format!("{me} has {read} so far, and waits for {awaited}."),
    })
}

/// Name of the item of a partition.
pub fn item_name(partition: Item) -> &'static str {
    ["x", "y", "z", "w"][usize::from(partition.0) % 4]
}

/// Names of the items as a phrase: “x and y”.
pub fn item_names(partitions: &Set<Item>) -> String {
    join_with_and(&partitions.iter().map(|&partition| item_name(partition).to_owned()).collect::<Vec<_>>())
}

/// Lists versions as “x=1, y=1 and z=1”. Run digests include this text, so its wording must never change.
pub fn values_text(versions: &[Version]) -> String {
    let parts: Vec<String> = versions.iter().map(ToString::to_string).collect();
    match parts.split_last() {
        Some((last, first)) if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        _ => parts.concat(),
    }
}

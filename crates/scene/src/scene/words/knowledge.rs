//! Knowledge of one process about the others, in words.

use super::sentence;
use crate::history::counted;
use crate::model::{ProcessId, ProcessNames, Time};
use crate::sim::World;
use crate::trace::Viewpoint;

/// Last news that one process has of another, and its age by the clock of the first.
pub fn last_heard_sentence(viewpoint: &Viewpoint, other: ProcessId, names: ProcessNames<'_>) -> String {
    let process = viewpoint.process;
    let Some(heard) = viewpoint.last_heard(other) else {
        return format!("{} hasn't heard from {} yet.", names.of(process), names.of(other));
    };
    let count = counted(heard.events as usize, "event", "events");
    match heard.ago {
        Some(0) => format!(
            "{} knows about {count} at {}. The last update arrived just now.",
            names.of(process),
            names.of(other)
        ),
        Some(ago) => format!(
            "{process} knows about {count} at {}. The last update arrived {} ago on {process}'s clock.",
            names.of(other),
            Time(ago),
            process = names.of(process)
        ),
        None => format!("{} knows about {count} at {}.", names.of(process), names.of(other)),
    }
}

/// Age of the last news of a process: "heard 23 ms ago".
pub fn age(viewpoint: &Viewpoint, other: ProcessId) -> String {
    match viewpoint.last_heard(other).map(|heard| heard.ago) {
        None => "no contact yet".to_owned(),
        Some(None) => "last heard".to_owned(),
        Some(Some(0)) => "heard just now".to_owned(),
        Some(Some(ago)) => format!("heard {} ago", Time(ago)),
    }
}

/// The note that stands in for the state of another process. A large run has no ages.
pub(in crate::scene) fn news_note(viewpoint: &Viewpoint, other: ProcessId) -> String {
    match viewpoint.last_heard(other) {
        _ if other == viewpoint.process => String::new(),
        Some(heard) if heard.ago.is_none() => "heard earlier".to_owned(),
        _ => age(viewpoint, other),
    }
}

/// A process as a sentence, as far as it is known.
pub fn known_status_line(viewpoint: &Viewpoint, world: &World, process: ProcessId) -> String {
    let names = world.names();
    if viewpoint.never_heard_of(process) {
        return last_heard_sentence(viewpoint, process, names);
    }
    let status = format!("{}: {}", names.of(process), sentence::role_and_badge(world, process));
    if process == viewpoint.process {
        status
    } else {
        format!("Last known status of {status}. {}", last_heard_sentence(viewpoint, process, names))
    }
}

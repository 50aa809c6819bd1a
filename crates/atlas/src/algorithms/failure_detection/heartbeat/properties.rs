//! What the heartbeat failure detector promises.

use super::Heartbeat;
use crate::links::MAX_DELAY;
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Heartbeat>] {
    const {
        &[
            Property::always(
                "strong accuracy",
                "The perfect detector P suspects a process only after it has crashed. The eventually perfect detector \
                 ◇P may make mistakes, as long as it eventually stops making them.",
                strong_accuracy,
            )
            .with_label("no live process is suspected")
            .under(Synchrony::Synchronous, FailureModel::CrashStop)
            .unless(accuracy_exemption),
            Property::eventually(
                "strong completeness",
                "Eventually, every correct process permanently suspects every crashed process.",
                strong_completeness,
            )
            .with_label("every crash is detected")
            .under(Synchrony::Asynchronous, FailureModel::CrashStop)
            .within(detection_bound),
            Property::eventually(
                "eventual strong accuracy",
                "Eventually, no correct process is suspected by any other.",
                eventual_strong_accuracy,
            )
            .with_label("false suspicions eventually end")
            .within(accuracy_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, Heartbeat>;

/// Checks only the process that took the last step: no other can have a new suspicion.
fn strong_accuracy(view: &Global<'_>) -> Option<Violation> {
    let (id, process) = view.touched().filter(|_| !view.options().adaptive)?;
    let has_ever_crashed = |q: &ProcessId| view.process(*q).is_none_or(|other| other.has_recovered);
    let suspect = process.suspected.keys().find(|q| !has_ever_crashed(q))?;
    let sentence = format!("{id} suspects {suspect}, but {suspect} hasn’t crashed");
    Some(Violation { process: Some(id), variable: "suspected", sentence })
}

/// Why strong accuracy is not promised under ◇P: names a current false suspicion, or the time when the last one ended.
fn accuracy_exemption(view: &Global<'_>) -> Option<String> {
    if !view.options().adaptive {
        return None;
    }
    match (view.live().find_map(false_suspicion(view)), view.ghost().0) {
        (Some(suspicion), _) => Some(format!("◇P only guarantees this eventually; for now, {suspicion}")),
        (None, Some(last_restored_at)) => {
            Some(format!("◇P only guarantees this eventually; it has held since {last_restored_at}"))
        }
        (None, None) => None,
    }
}

fn strong_completeness(view: &Global<'_>) -> LivenessProgress {
    let crashed = || ProcessId::all(view.count()).filter(|&q| !view.is_up(q));
    let missed_crash = |(id, process): (ProcessId, &Heartbeat)| {
        crashed()
            .find(|q| !process.suspected.contains_key(q))
            .map(|q| format!("{id} doesn’t suspect {q}, which has crashed"))
    };
    view.live().find_map(missed_crash).map_or(LivenessProgress::Reached, LivenessProgress::NotYet)
}

/// How long after a crash the last correct process suspects at the latest, once delays keep to `delay`.
fn detection_bound(view: &Global<'_>, delay: u64) -> u64 {
    let options = view.options();
    let timeout = view.live().map(|(_, process)| process.longest_timeout()).max().unwrap_or(0);
    match (options.push, options.adaptive) {
        (true, _) => delay + timeout,
        (false, false) => 2 * timeout,
        // While the timeout does not fit, late answers of a suspected process give it further periods.
        (false, true) => 3 * timeout + 2 * delay,
    }
}

fn eventual_strong_accuracy(view: &Global<'_>) -> LivenessProgress {
    view.live().find_map(false_suspicion(view)).map_or(LivenessProgress::Reached, LivenessProgress::NotYet)
}

/// Sentence about a process that is suspected although it is up.
fn false_suspicion<'a>(view: &'a Global<'_>) -> impl Fn((ProcessId, &Heartbeat)) -> Option<String> + 'a {
    move |(id, process)| {
        let suspect = process.suspected.keys().find(|q| view.is_up(**q))?;
        Some(format!("{id} suspects {suspect}, which is up"))
    }
}

/// Time within which false suspicions must end. A timeout that is too short allows another mistake at any time, so the
/// bound is `MAX_DELAY` while all processes are adapting: no mistake lasts more than a few periods, and there are no
/// more mistakes than it takes to make the timeout long enough.
fn accuracy_bound(view: &Global<'_>, delay: u64) -> u64 {
    let options = view.options();
    let safe_timeout = if options.push { options.period + delay } else { 2 * delay };
    let max_mistakes = safe_timeout.saturating_sub(options.timeout) / options.step + 2;
    let is_adapting = |process: &Heartbeat| {
        let period = if options.push { options.period } else { process.period };
        let is_lasting_mistake = |(q, since): (&ProcessId, &u32)| {
            view.is_up(*q) && u64::from(process.seq - since) > 4 + 2 * delay / period.max(1)
        };
        let mistakes_per_peer = u64::from(process.mistakes) / u64::from(view.count() - 1);
        mistakes_per_peer <= max_mistakes && !process.suspected.iter().any(is_lasting_mistake)
    };
    if view.live().all(|(_, process)| is_adapting(process)) {
        return MAX_DELAY;
    }
    4 * (view.live().map(|(_, process)| process.longest_timeout()).max().unwrap_or(0) + delay)
}

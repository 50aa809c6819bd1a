//! Entries of a fault script in words.

use crate::faults::{EventPattern, EventPatternKind, When};
use crate::model::{IndicationKind, ProcessId, ProcessNames, Time};
use crate::sim::{DynAlgorithm, ScriptEntryStatus};

/// Time of a script entry: "at 120 ms", "once A sends AppendEntries for the 3rd time".
pub fn when(algorithm: &dyn DynAlgorithm, when: When) -> String {
    match when {
        When::At(at) => format!("at {at}"),
        When::After(event) => format!("after event {event}"),
        When::Once(pattern) => {
            let prefix = if pattern.then > 0 { format!("{} after ", Time(pattern.then)) } else { "once ".to_owned() };
            let nth = match pattern.count {
                1 => String::new(),
                nth => format!(" for the {nth}{} time", ordinal_suffix(nth)),
            };
            format!("{prefix}{}{nth}", happening(algorithm, &pattern))
        }
    }
}

fn ordinal_suffix(number: u32) -> &'static str {
    match (number % 100, number % 10) {
        (11..=13, _) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        (_, 3) => "rd",
        _ => "th",
    }
}

/// Reason why an entry of a script has not happened, if it has not.
pub fn trouble(state: &ScriptEntryStatus, is_run_over: bool, names: ProcessNames<'_>) -> Option<String> {
    match state {
        ScriptEntryStatus::Done => None,
        ScriptEntryStatus::Refused { event, refusal } => {
            Some(format!("rejected after event {event}: {}", refusal.to_text(names)))
        }
        ScriptEntryStatus::Waiting if is_run_over => Some("didn't happen before the run ended".to_owned()),
        ScriptEntryStatus::Waiting => Some("hasn't happened yet".to_owned()),
    }
}

/// Event pattern as a clause: "B receives Vote from A".
pub fn happening(algorithm: &dyn DynAlgorithm, pattern: &EventPattern) -> String {
    let name = |process: Option<ProcessId>, fallback: &str| {
        process.map_or(fallback.to_owned(), |process| algorithm.names().of(process).to_string())
    };
    let who = name(pattern.process, "a process");
    let message = || match pattern.kind {
        Some(kind) => algorithm.kinds().get(usize::from(kind)).map_or("a message", |kind| kind.name),
        None => "a message",
    };
    let peer = |preposition: &str| {
        pattern.peer.map_or(String::new(), |peer| format!(" {preposition} {}", algorithm.names().of(peer)))
    };
    match pattern.what {
        EventPatternKind::Sent => format!("{who} sends {}{}", message(), peer("to")),
        EventPatternKind::Delivered => format!("{who} receives {}{}", message(), peer("from")),
        EventPatternKind::Indicated(mark) => {
            let verb = match mark {
                IndicationKind::Elected => "becomes leader",
                IndicationKind::Decide => "decides",
                IndicationKind::Learn => "learns the outcome",
                IndicationKind::Enter => "enters",
                IndicationKind::Leave => "leaves",
                IndicationKind::Abort => "aborts",
                IndicationKind::Deliver => "delivers",
                IndicationKind::Snapshot => "records its part of a snapshot",
                IndicationKind::Note => "reports something",
            };
            format!("{who} {verb}")
        }
        EventPatternKind::Timer => format!("{who}'s timer fires"),
        EventPatternKind::Request => format!("{who} gets a client request"),
        EventPatternKind::Crash => format!("{who} crashes"),
        EventPatternKind::Recovery => format!("{who} recovers"),
        EventPatternKind::Violation => "a property is violated".to_owned(),
    }
}

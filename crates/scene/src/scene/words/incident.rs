//! The headline and the second line of a violation.

use super::sentence::{self, capital, with_full_stop};
use super::telling::MAX_SENTENCE_CHARS;
use crate::scene::input::incident::{Failure, Incident};
use crate::trace::Recording;

/// The headline for a violated safety property, and the rest of the violation's sentence.
pub fn violation_heading(property: &str, what: &str) -> (String, String) {
    let (first, rest) = what.split_once(". ").unwrap_or((what, ""));
    let property = opening_name(property);
    let (headline, rest) = match first.chars().count() <= MAX_SENTENCE_CHARS {
        true => (with_full_stop(format!("“{property}” is violated: {first}")), rest),
        false => (format!("“{property}” is violated."), what),
    };
    (headline, if rest.is_empty() { String::new() } else { with_full_stop(rest.to_owned()) })
}

/// The headline and the second line at the end of a counterexample.
pub fn incident_heading(recording: &Recording, incident: &Incident) -> (String, String) {
    let step = |event: u32| format!("Step {event}: {}", sentence::event(recording, event));
    let last_chance = |event| format!("Until step {event}, it could still have come true. ");
    let last_chance = incident.wrong_step.map(last_chance).unwrap_or_default();
    let crash = last_crash(recording, incident).unwrap_or_default();
    let (course, cause) = match incident.failure {
        Failure::Unsafe => {
            let (headline, rest) = violation_heading(&incident.name, &incident.sentence);
            let detail = if rest.is_empty() { step(incident.end) } else { rest };
            return (headline, detail + &crash);
        }
        Failure::NeverTrue => ("never becomes true".to_owned(), last_chance),
        Failure::StaysFalse => match incident.wrong_step {
            Some(event) => (format!("stays false after step {event}"), last_chance),
            None => ("stays false".to_owned(), String::new()),
        },
        Failure::TurnsFalse(event) => (format!("turns false at step {event} and stays false"), String::new()),
        Failure::KeepsTurningFalse(event) => ("keeps turning false".to_owned(), step(event) + " "),
    };
    let ending = match incident.loop_start {
        Some(start) => format!("Everything after step {start} repeats forever. "),
        None => String::new(),
    };
    let what = with_full_stop(incident.sentence.clone());
    (format!("“{}” {course}.", opening_name(&incident.name)), format!("{cause}{ending}At the end, {what}{crash}"))
}

/// A property's name at the start of a headline. The article “a” stays in lowercase, or it would look like process A.
fn opening_name(property: &str) -> String {
    if property.starts_with("a ") { property.to_owned() } else { capital(property) }
}

/// Sentences to append about the last crash that cut off a handler with writes to disk. They start with a space.
pub fn last_crash(recording: &Recording, incident: &Incident) -> Option<String> {
    let (event, writes) = incident.crashes.last()?;
    let process = recording.row(*event)?.process;
    Some(format!(" {} crashes during step {event}. {}", recording.names().of(process), writes.sentence()))
}

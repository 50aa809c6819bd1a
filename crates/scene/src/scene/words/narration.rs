//! Chooses the narration of a step: the algorithm's own, that of a violation, or a generic one.

use crate::sim::arguments::arguments_of;

use super::mentions::EventDetails;
use super::telling::{MAX_SENTENCE_CHARS, has_new_disk, with_process_step};
use super::{generic, recorded, sentence};
use crate::model::ProcessId;
use crate::sim::{Action, EventKind, EventRow, Narration, PropertyKind, PropertyStatus, World, flags};
use crate::trace::{Recording, ReplayedEvent};

/// A second line of this length still fits on every screen.
pub(in crate::scene) const MAX_REASON_CHARS: usize = 220;
/// The meaning of a violation's symbol, which is also the caption of a violating step that has none of its own.
pub(in crate::scene) const VIOLATION_CAPTION: &str = "violation";

/// A step's narration, and where its headline comes from.
pub(in crate::scene) struct ChosenNarration {
    pub narration: Narration,
    /// Whether the headline is one that any run can have, and not that of the algorithm, a log, or a violation.
    pub has_generic_headline: bool,
}

/// What happened in this event, and why.
pub fn narration(recording: &Recording, event: u32) -> Narration {
    narration_in(recording, event, false)
}

/// Like [`narration`]. In a counterexample, it isn't the user who crashes or pauses a process.
pub fn narration_in(recording: &Recording, event: u32, is_counterexample: bool) -> Narration {
    let Some(mut row) = recording.row(event).copied() else { return Narration::default() };
    if is_counterexample && matches!(row.kind, EventKind::Crash | EventKind::Pause) {
        row.flags &= !flags::USER;
    }
    let is_move = row.has(flags::USER) && !is_counterexample;
    narrate_row(recording, event, &row, &recording.replayed(event), is_move).narration
}

/// The plain sentence about an event, with the details that a recording doesn't keep.
pub fn event_sentence(recording: &Recording, event: u32, details: &EventDetails<'_>) -> String {
    sentence::event_with_details(recording, event, details)
}

/// Like [`narration`], for an event that has been replayed already.
pub(in crate::scene) fn narrate_replayed(
    recording: &Recording,
    event: u32,
    row: &EventRow,
    replayed: &ReplayedEvent,
) -> ChosenNarration {
    narrate_row(recording, event, row, replayed, row.has(flags::USER))
}

fn narrate_row(
    recording: &Recording,
    event: u32,
    row: &EventRow,
    replayed: &ReplayedEvent,
    is_move: bool,
) -> ChosenNarration {
    if let Some(narration) = recorded::own_narration(recording, row) {
        return ChosenNarration { narration, has_generic_headline: false };
    }
    if recorded::event(recording, row).is_some() {
        return ChosenNarration { narration: logged_event(recording, event, row), has_generic_headline: false };
    }
    // An algorithm doesn't know about a new disk, or that it crashed halfway through its handler.
    let is_undisturbed = !has_new_disk(recording, event) && !row.has(flags::CRASHED);
    let own = with_process_step(recording, row, replayed, |step| recording.algorithm().narrate(step)).flatten();
    let own = if is_undisturbed { own } else { None };
    let has_generic_headline = own.is_none();
    let mut narration = own.unwrap_or_else(|| generic::narrate(recording, event, row, replayed));
    if narration.caption.is_empty() {
        narration.caption = generic::caption(recording, event, row);
    }
    if row.kind == EventKind::Request && narration.caption.is_empty() {
        narration.caption = request_caption(recording, event);
    }
    with_violation(ChosenNarration { narration, has_generic_headline }, recording, event, replayed, is_move)
}

/// A line of a log can be long, so its end goes on the second line.
fn logged_event(recording: &Recording, event: u32, row: &EventRow) -> Narration {
    let text = sentence::event(recording, event);
    let caption = recorded::short_label(recording, row).unwrap_or_default();
    let Some((limit, _)) = text.char_indices().nth(MAX_SENTENCE_CHARS - 1).filter(|_| !fits(&text)) else {
        return Narration::new(text, "").caption(caption);
    };
    let (start, rest) = text.split_at(text[..limit].rfind(' ').unwrap_or(limit));
    let rest: String = rest.trim_start().chars().take(3 * MAX_SENTENCE_CHARS).collect();
    Narration::new(format!("{start}…"), format!("…{rest}")).caption(caption)
}

/// The first property that an event violates.
struct Violated<'a> {
    property: &'a str,
    /// What went wrong, as a sentence.
    what: String,
    /// Whether it is a liveness property that can no longer come true.
    is_stuck: bool,
}

impl Violated<'_> {
    fn at(event: u32, replayed: &ReplayedEvent) -> Option<Violated<'_>> {
        let safety = replayed.after.violations().iter().find(|violated| violated.event == event);
        let safety = safety.map(|first| (first.property, first.violation.sentence.clone()));
        let is_stuck = safety.is_none();
        let (index, what) = safety.or_else(|| unreached_property(&replayed.after))?;
        let property = property_label(&replayed.after, index, replayed.step.row.at_process());
        Some(Violated { property, what: sentence::with_full_stop(sentence::capital(&what)), is_stuck })
    }

    fn verdict(&self) -> String {
        match self.is_stuck {
            // The last step of a run that gets stuck is usually not to blame.
            true => format!("Nothing else will happen, so “{}” is violated.", self.property),
            false => format!("This violates the property “{}.”", self.property),
        }
    }
}

/// A sentence that names the property that this event violates, if there is one.
pub fn verdict_at(recording: &Recording, event: u32) -> Option<String> {
    Violated::at(event, &recording.replayed(event)).map(|violated| violated.verdict())
}

/// Puts the first violation of this event in the headline, and what the process did on the second line.
fn with_violation(
    chosen: ChosenNarration,
    recording: &Recording,
    event: u32,
    replayed: &ReplayedEvent,
    is_move: bool,
) -> ChosenNarration {
    let Some(violated) = Violated::at(event, replayed) else { return chosen };
    let mut narration = chosen.narration;
    let (verdict, Violated { property, what, is_stuck }) = (violated.verdict(), violated);
    let step = std::mem::take(&mut narration.headline);
    // The step's own reason often explains the disabled rule, so it stays if there is room.
    let with_reason = format!("{step} {} {verdict}", narration.reason);
    let keeps_reason = !narration.reason.is_empty() && with_reason.chars().count() <= MAX_REASON_CHARS;
    let lists_values = recording.algorithm().lists_values_at_violations();
    (narration.headline, narration.reason) = match fits(&what) {
        // The move stays in the headline, and another one may still get the run going again.
        _ if is_stuck && is_move => {
            let is_sentence = fits(&what) && !is_program(&replayed.after);
            let what = if is_sentence { what + " " } else { String::new() };
            (step, format!("{what}Nothing else will happen on its own, so the property “{property}” stays false."))
        }
        // Only a program's author can make sense of a list of its variables.
        _ if is_stuck && narration.reason.is_empty() && lists_values && recording.plan().program.is_none() => {
            (step, verdict)
        }
        _ if lists_values => {
            let candidates = [format!("{} {verdict}", narration.reason), format!("{verdict} {what}")];
            let has_room = |reason: &String| reason.chars().count() <= MAX_REASON_CHARS;
            let mut candidates = candidates.into_iter().skip(usize::from(narration.reason.is_empty()));
            (step, candidates.find(has_room).unwrap_or(verdict))
        }
        true if keeps_reason => (what, with_reason),
        true => (what, format!("{step} {verdict}")),
        false => (format!("The property “{property}” is violated."), what),
    };
    narration.is_routine = false;
    if narration.caption.is_empty() {
        let caption = match narration.key.as_str() {
            _ if is_stuck && is_move => "stuck",
            _ if is_stuck => "run ends",
            "" => VIOLATION_CAPTION,
            // The lane already names the process.
            key => key.strip_prefix(&format!("{} ", recording.names().of(replayed.step.row.process))).unwrap_or(key),
        };
        caption.clone_into(&mut narration.caption);
        // Captions are in lowercase, except for names such as “B”, “AppendEntries”, and “Client 1”.
        let word = caption.split(' ').next().unwrap_or("");
        let is_name = recording.names().0.iter().any(|name| name.split(' ').next() == Some(word));
        if word.len() > 1 && !is_name && word.bytes().skip(1).all(|letter| letter.is_ascii_lowercase()) {
            narration.caption[..1].make_ascii_lowercase();
        }
    }
    let keeps_headline = (is_stuck && is_move) || lists_values;
    let has_generic_headline = chosen.has_generic_headline && keeps_headline;
    ChosenNarration { narration: narration.key("Violation"), has_generic_headline }
}

/// What to call a property that a step of `actor` has violated.
pub fn property_label(world: &World, index: u8, actor: Option<ProcessId>) -> &str {
    let name = world.algorithm().properties().get(usize::from(index)).map_or("", |property| property.name);
    Some(world.evidence(index, actor).label).filter(|label| !label.is_empty()).unwrap_or(name)
}

/// A liveness property is violated once nothing more can happen and it hasn't been reached.
pub fn unreached_property(world: &World) -> Option<(u8, String)> {
    let properties = world.algorithm().properties().iter().zip(0..);
    let mut liveness = properties.filter(|(info, _)| info.kind != PropertyKind::Always && world.is_over());
    liveness.find_map(|(_, index)| match world.property_status(index) {
        PropertyStatus::Broken { violation, .. } => Some((index, violation.sentence)),
        _ => None,
    })
}

/// Whether the algorithm is a program. Its properties list values, where those of a Rust algorithm have sentences.
pub(in crate::scene) fn is_program(world: &World) -> bool {
    world.plan().program.is_some() || world.algorithm().lists_values_at_violations()
}

fn fits(headline: &str) -> bool {
    headline.chars().count() <= MAX_SENTENCE_CHARS
}

/// A client's request, such as "write 5". Only a name of one letter is kept before the value, as in "write x=1".
pub fn request_caption(recording: &Recording, event: u32) -> String {
    let Some(Action::Request { offer, argument, .. }) = recording.act(event) else { return String::new() };
    let Some(kind) = recording.algorithm().offers().get(usize::from(*offer)) else { return String::new() };
    let arguments = arguments_of(&**recording.algorithm(), *offer);
    arguments.iter().enumerate().fold(kind.name.to_owned(), |caption, (index, named)| {
        let (value, comma) =
            (named.shown_text(named.value_in(*argument), recording.names()), if index > 0 { "," } else { "" });
        match named.name.chars().count() {
            1 => format!("{caption}{comma} {}={value}", named.name),
            _ => format!("{caption}{comma} {value}"),
        }
    })
}

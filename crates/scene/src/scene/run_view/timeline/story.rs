//! Finds the messages that explain how a run got to the current step. Their arrows fade only in a thick tangle.

use crate::model::IndicationKind;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::palette::Palette;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::options::RunOptions;
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::spotlight::Lit;
use crate::scene::run_view::time_axis::arriving;
use crate::sim::EventKind;
use crate::trace::MessageRow;

/// The chain of messages that led to a step is followed back this far.
const MAX_CHAIN_LENGTH: usize = 6;
/// Only this many of the newest faults and results are searched.
const MAX_SEARCHED: usize = 48;

/// The serials of the delayed messages. Until a scenario's ending, there are also those that led to this step, those
/// that let a process enter a critical section, and those that a landmark sent.
pub(super) fn messages(
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    palette: &Palette<'_>,
) -> Vec<u32> {
    let (recording, now, landmarks) = (input.recording, input.event, &options.landmarks);
    let is_told = now <= landmarks.ending;
    let mut serials = Vec::new();
    // A message's own row would also tell of a delay that is yet to come.
    let past = &recording.interesting()[..recording.interesting().partition_point(|event| *event <= now)];
    for row in past.iter().rev().take(MAX_SEARCHED).filter_map(|event| recording.row(*event)) {
        let is_delay = matches!(row.kind, EventKind::Delay | EventKind::Hold) && input.viewpoint().is_none();
        if is_delay || is_told && row.mark == Some(IndicationKind::Enter) {
            serials.push(row.message);
        }
    }
    let mut event = now;
    for _ in 0..MAX_CHAIN_LENGTH {
        let Some(row) = recording.row(event).filter(|_| is_told) else { break };
        let Some(message) = arriving(recording, event, row).filter(|it| !palette.is_heartbeat(it)) else { break };
        serials.push(row.message);
        event = message.sent;
        if landmarks.has_event(event) {
            break;
        }
    }
    for landmark in landmarks.kept_at(now) {
        let is_timer = recording.row(landmark).is_some_and(|row| row.kind == EventKind::Fire);
        // What a timer sends may be periodic, so it counts only once its arrival has made a difference.
        let matters = |row: &MessageRow| {
            let has_ended = landmark < row.ended && row.ended <= now;
            !palette.is_heartbeat(row) && if has_ended { !outline.is_routine(row.ended) } else { !is_timer }
        };
        for serial in recording.sent_between(landmark, landmark) {
            if recording.message(serial).is_some_and(matters) {
                serials.push(serial);
            }
        }
    }
    serials
}

/// How visible a message or the caption of an event is in the spotlight. A move and what came of it never fade.
pub(super) fn opacity(input: &SceneInput<'_>, options: &RunOptions, lit: &Lit, target: HitTarget) -> f32 {
    match target {
        HitTarget::Message(serial) => {
            let is_kept = input.recording.message(serial).is_some_and(|row| options.kept_in_view.contains(&row.ended));
            // Older arrows are already pale.
            if is_kept || lit.has_message(serial) { 1.0 } else { lit.rest.sqrt() }
        }
        HitTarget::Event(event) if !options.kept_in_view.contains(&event) => {
            input.recording.row(event).and_then(|row| row.at_process()).map_or(1.0, |process| lit.opacity_of(process))
        }
        _ => 1.0,
    }
}

/// The events from which a chain of messages leads to the current step or to a landmark.
pub(super) fn causes(input: &SceneInput<'_>, options: &RunOptions, palette: &Palette<'_>) -> Vec<u32> {
    let mut causes = Vec::new();
    for mut event in options.landmarks.kept_at(input.event).chain([input.event]) {
        for _ in 0..MAX_CHAIN_LENGTH {
            let message = input.recording.row(event).and_then(|row| arriving(input.recording, event, row));
            let Some(message) = message.filter(|it| !palette.is_heartbeat(it)) else { break };
            event = message.sent;
            causes.push(event);
        }
    }
    causes
}

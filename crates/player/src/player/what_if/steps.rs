//! The key steps of a what-if: the story's before the first move, the moves, and what comes of them.

use super::story::WrittenStory;
use crate::faults::Fault;
use crate::model::{IndicationKind, Map};
use crate::player::run_page::playground::experiment::landmark_step;
use crate::scene::run_view::key_steps::{KeyStep, key_steps};
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::timeline::message_text::message_summary;
use crate::scene::words::generic::message_name;
use crate::scene::words::narration::{narration, request_caption};
use crate::scene::words::sentence::{action_in_plan, capital};
use crate::sim::{Action, EventKind, flags};
use crate::trace::Recording;

/// The track has room for about this many steps.
const MAX_STEPS: usize = 8;
/// The changed run gets this many key steps of its own, however many the story and the moves have taken.
const MIN_NEW_STEPS: usize = 2;
/// Key steps are looked for among this many events.
const MAX_SEARCHED_EVENTS: u32 = 400;
/// A longer headline doesn't serve as a label.
const MAX_LABEL_CHARS: usize = 40;
/// A message's name and its first key field may take this much of a label.
const MAX_MESSAGE_CHARS: usize = 24;

pub(super) fn steps(
    recording: &Recording,
    story: &WrittenStory<'_>,
    moves: &[u32],
    difference: Option<u32>,
    ends_at: u32,
) -> Vec<KeyStep> {
    let first_move = moves.first().copied().unwrap_or(ends_at);
    let has_labels = story.landmarks.iter().any(|landmark| !landmark.text.is_empty());
    let start = if has_labels { first_move } else { story.starts_at.min(first_move) };
    let start = start.max(first_move.saturating_sub(MAX_SEARCHED_EVENTS / 2));
    let end = ends_at.min(start + MAX_SEARCHED_EVENTS);
    let mut found = key_steps(recording, &Outline::between(recording, start, end), (start, end));

    // These steps always stay. If two of them are at one event, the later label wins.
    let mut labels: Map<u32, String> = Map::new();
    for landmark in
        story.landmarks.iter().filter(|it| has_labels && (story.starts_at + 1..first_move).contains(&it.event))
    {
        labels.insert(landmark.event, landmark_step(recording, landmark).label);
    }
    let key_label = |event: u32| Some(narration(recording, event).key).filter(|key| !key.is_empty());
    labels.insert(ends_at, key_label(ends_at).unwrap_or_else(|| "End".to_owned()));
    if let Some(event) = difference {
        let headline = narration(recording, event).headline.trim_end_matches('.').to_owned();
        let label = Some(headline).filter(|headline| headline.chars().count() <= MAX_LABEL_CHARS);
        labels.insert(event, label.or_else(|| key_label(event)).unwrap_or_else(|| "First difference".to_owned()));
    }
    for event in moves.iter().filter(|event| **event <= ends_at) {
        labels.insert(*event, move_label(recording, *event));
    }

    // The other key steps fill the room that is left.
    found.retain(|step| !labels.contains_key(&step.event));
    let room = MAX_STEPS.saturating_sub(labels.len()).max(MIN_NEW_STEPS);
    let by_rank =
        (0..=LOWEST_RANK).flat_map(|wanted| found.iter().filter(move |it| rank(recording, it.event) == wanted));
    for step in by_rank.take(room) {
        labels.insert(step.event, step.label.clone());
    }
    labels.iter().map(|(event, label)| KeyStep { event: *event, label: label.clone() }).collect()
}

const LOWEST_RANK: u8 = 3;

/// The steps with the lowest number are the first to get a place on the track.
fn rank(recording: &Recording, event: u32) -> u8 {
    let Some(row) = recording.row(event) else { return LOWEST_RANK };
    match row.mark {
        _ if row.kind.is_injected_fault() || row.has(flags::VIOLATION | flags::CRASHED) => 0,
        Some(mark) if mark > IndicationKind::Learn => 1,
        _ if row.is_interesting() || row.kind == EventKind::Request => 2,
        _ => LOWEST_RANK,
    }
}

/// A move in a few words, such as "You crash B".
fn move_label(recording: &Recording, event: u32) -> String {
    let Some(decision) = recording.decisions().iter().find(|decision| decision.after + 1 == event) else {
        return "Your move".to_owned();
    };
    let names = recording.names();
    let on_its_way = |verb: &str| {
        let serial = recording.row(event)?.message;
        let message = recording.message(serial)?;
        let summary = message_summary(recording, serial, event);
        let short = summary.split(" · ").next().filter(|short| short.chars().count() <= MAX_MESSAGE_CHARS);

        // A message that carries a client's request goes by that request's value, as in "x=1".
        let request = request_caption(recording, message.sent);
        let carried = request.split(' ').find(|word| word.contains('=') && summary.contains(word));
        let name = carried.or(short).unwrap_or(message_name(&**recording.algorithm(), message.kind));
        Some(format!("You {verb} {name} on its way to {}", names.of(message.id.to)))
    };
    let plainly = action_in_plan(&**recording.algorithm(), recording.plan(), &decision.action);
    let label = match &decision.action {
        Action::Fault(Fault::Drop { .. }) => on_its_way("drop"),
        Action::Fault(Fault::Delay { .. }) => on_its_way("delay"),
        Action::Fault(Fault::Hold { .. }) => on_its_way("hold"),
        Action::Fault(Fault::Release { .. }) => on_its_way("release"),
        Action::Deliver { .. } => on_its_way("speed up"),
        Action::Fault(Fault::Recover { process }) => Some(format!("You restart {}", names.of(*process))),
        Action::Fault(Fault::Isolate { .. }) => Some("You split the network".to_owned()),
        Action::Fault(Fault::HealAll) => Some("You heal the network".to_owned()),
        Action::Fault(Fault::SlewClock { process, .. }) => {
            Some(format!("You change the rate of {}’s clock", names.of(*process)))
        }
        Action::Request { process, .. } => {
            Some(format!("You send “{}” to {}", request_caption(recording, event), names.of(*process)))
        }
        Action::Fire { .. }
        | Action::Fault(Fault::Crash { .. } | Fault::Pause { .. } | Fault::Resume { .. } | Fault::StepClock { .. }) => {
            Some(format!("You {plainly}"))
        }
        _ => None,
    };
    label.unwrap_or_else(|| capital(&plainly))
}

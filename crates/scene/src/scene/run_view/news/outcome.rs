//! Sums up what a move did by the end of a run: its main consequence, what clients saw, and whether the guarantees held.

use orrery_core::internal::with_process_names;

use super::{News, Weight, first_obstacle, fits};
use crate::model::{IndicationKind, ProcessId, RoleStyle};
use crate::scene::input::incident::{ClientCall, note_calls};
use crate::scene::run_view::outline::Outline;
use crate::scene::words::generic::{listed, names};
use crate::scene::words::narration::narration;
use crate::scene::words::sentence::{capital, with_full_stop};
use crate::sim::{EventKind, LivenessProgress, PropertyKind, World};
use crate::trace::Recording;

/// Only this many events before and after a move are examined.
const MAX_EXAMINED_EVENTS: u32 = 1_500;
/// A sentence lists at most this many results of one client.
const MAX_RESULTS: usize = 4;
/// A second line of this length still fits on every screen.
const MAX_REASON_CHARS: usize = 220;

/// The headline and the second line at the event `end`, about the move at the event `moved`.
pub fn outcome_of_move(recording: &Recording, moved: u32, end: u32) -> (String, String) {
    with_process_names(recording.process_names(), || {
        let (world, last) = (recording.world_at(end), end.min(moved + MAX_EXAMINED_EVENTS));
        let outline = Outline::between(recording, moved, last);
        let mut main: Option<&News> = None;
        for (event, row) in recording.rows(moved, last) {
            // A process that was elected may not be the leader any more.
            let is_lasting = |news: &&News| news.weight > Weight::Obstacle && row.mark != Some(IndicationKind::Elected);
            let news = outline.news(event).filter(is_lasting);
            main = news.filter(|news| main.is_none_or(|main| news.weight > main.weight)).or(main);
        }
        let main_from = |least: Weight| main.filter(|news| news.weight >= least).map(|news| news.headline.clone());
        let (changed_results, results) = client_sentences(recording, moved, last);
        let (unreached, has_stopped) = (unreached_property(&world), world.pending().is_empty());
        let stuck = unreached.as_ref().filter(|_| has_stopped && !world.algorithm().lists_values_at_violations());
        let (new_leader, same_leader) = leader_sentences(recording, moved, &world);
        // Every sentence is true, so the first one is the headline, and the next ones follow as far as there is room.
        let mut sentences = [
            main_from(Weight::Loss),
            first_obstacle(&world, None).map(|(_, news)| news.headline),
            new_leader,
            changed_results,
            main_from(Weight::Decision),
            stuck.map(|(_, why)| with_full_stop(capital(why))),
            main_from(Weight::Effect),
            same_leader,
            last_decision(recording, end).filter(|_| main_from(Weight::Decision).is_none()),
        ]
        .into_iter()
        .flatten()
        .collect::<Vec<String>>();
        sentences.dedup();
        let headline = match sentences.iter().position(|sentence| fits(sentence)) {
            Some(index) => sentences.remove(index),
            None => {
                narration(recording, (moved..=last).rfind(|event| !outline.is_routine(*event)).unwrap_or(moved))
                    .headline
            }
        };
        let mut reason = verdict(&world, unreached.map(|(name, _)| name));
        for sentence in results.into_iter().chain(sentences).filter(|sentence| *sentence != headline).take(2) {
            if reason.chars().count() + sentence.chars().count() < MAX_REASON_CHARS && !reason.contains(&sentence) {
                reason = format!("{sentence} {reason}");
            }
        }
        (headline, reason.trim_end().to_owned())
    })
}

/// Whether the properties have held so far.
fn verdict(world: &World, unreached: Option<&str>) -> String {
    let properties = world.algorithm().properties();
    if let Some(violated) = world.violations().last() {
        let name = properties.get(usize::from(violated.property)).map_or("", |property| property.name);
        return format!("“{}” was violated at step {}.", capital(name), violated.event);
    }
    let mut safety = properties.iter().filter(|property| property.kind == PropertyKind::Always);
    let held = match (safety.next(), safety.next()) {
        (None, _) => String::new(),
        (Some(only), None) => format!("“{}” hasn’t been violated", capital(only.name)),
        _ => "No safety property has been violated".to_owned(),
    };
    let Some(name) = unreached.map(capital) else { return if held.is_empty() { held } else { held + "." } };
    let open = if world.is_over() { "never comes true" } else { "isn’t true yet" };
    format!("{held}{}“{name}” {open}.", if held.is_empty() { "" } else { ", but " })
}

/// The first liveness property that isn't true, with the algorithm's reason.
fn unreached_property(world: &World) -> Option<(&str, String)> {
    (0..=u8::MAX).zip(world.algorithm().properties()).find_map(|(index, info)| match world.progress(index)? {
        LivenessProgress::NotYet(why) | LivenessProgress::Blocked(why) => Some((info.name, why)),
        LivenessProgress::Reached => None,
    })
}

/// A sentence if the leaders have changed since the move, or another one if there is a single leader that hasn't.
fn leader_sentences(recording: &Recording, moved: u32, world: &World) -> (Option<String>, Option<String>) {
    let leaders = |world: &World| -> Vec<ProcessId> {
        ProcessId::all(world.plan().processes).filter(|process| world.style(*process) == RoleStyle::Leader).collect()
    };
    let before = recording.world_at(moved - 1);
    let (old, new) = (leaders(&before), leaders(world));
    let Some(role) = new.first().and_then(|one| world.role(*one)).or_else(|| before.role(*old.first()?)) else {
        return (None, None);
    };
    let role = role.name;
    let changed = match (old.as_slice(), new.as_slice()) {
        (_, [one]) if old == new => return (None, Some(format!("{one} is still the {role}."))),
        _ if old == new => return (None, None),
        ([_, ..], []) => format!("There is no {role} now."),
        ([], [one]) => format!("{one} is now the {role}."),
        (_, [one]) if old.contains(one) => format!("{one} is now the only {role}."),
        (_, [one]) => format!("{one} has taken over from {} as the {role}.", names(&old)),
        ([old], [one, other]) if new.contains(old) => {
            format!("{} is now a {role} too, and {old} hasn’t stepped down.", if old == one { other } else { one })
        }
        _ => return (None, None),
    };
    (Some(changed), None)
}

/// The headline of the latest decision, which names the value that was chosen.
fn last_decision(recording: &Recording, end: u32) -> Option<String> {
    let is_decision = |event: &&u32| {
        let mark = recording.row(**event).and_then(|row| row.mark);
        **event <= end && matches!(mark, Some(IndicationKind::Decide | IndicationKind::Abort))
    };
    let event = *recording.interesting().iter().rfind(is_decision)?;
    Some(format!("At step {event}, {}", narration(recording, event).headline))
}

/// The client operations that were under way or began at the event `moved` or later, up to `end`.
fn calls_since(recording: &Recording, moved: u32, end: u32) -> Vec<ClientCall> {
    let mut calls = Vec::new();
    for (event, row) in recording.rows(moved.saturating_sub(MAX_EXAMINED_EVENTS), end) {
        if row.mark.is_some() || row.kind == EventKind::Request || !calls.is_empty() && row.is_interesting() {
            note_calls(&mut calls, recording, event, &recording.replayed(event));
        }
    }
    calls.retain(|call| call.end.is_none_or(|end| end >= moved));
    calls
}

/// A sentence if a client got other results than it would have without the move, and otherwise one on what it got.
fn client_sentences(recording: &Recording, moved: u32, end: u32) -> (Option<String>, Option<String>) {
    let calls = calls_since(recording, moved, end);
    let Some(latest) = calls.iter().find(|call| call.start == moved).or(calls.last()) else { return (None, None) };
    let mut original = recording.truncated_with(moved - 1, []);
    let time = recording.row(end).map(|row| row.at);
    while original.last() < moved + MAX_EXAMINED_EVENTS && Some(original.head().now()) <= time && original.record() {}
    let original = calls_since(&original, moved, original.last());
    let results = |calls: &[ClientCall], process: ProcessId| -> Vec<String> {
        let own = calls.iter().filter(|call| call.process == process);
        own.filter_map(|call| Some(call.result?.to_string())).take(MAX_RESULTS).collect()
    };
    for process in calls.iter().map(|call| call.process).filter(|_| latest.start != moved) {
        let (new, old) = (results(&calls, process), results(&original, process));
        if new.iter().zip(&old).any(|(new, old)| new != old) {
            return (Some(format!("The client at {process} gets {} instead of {}.", listed(&new), listed(&old))), None);
        }
    }
    let unanswered = calls.iter().find(|call| call.outcome.is_empty());
    let sentence = match unanswered.filter(|_| latest.start != moved || latest.outcome.is_empty()) {
        Some(call) => format!("The client at {} has no reply.", call.process),
        None => match results(&calls, latest.process) {
            results if results.is_empty() => format!("The client at {} gets its reply.", latest.process),
            results => format!("The client at {} gets {}.", latest.process, listed(&results)),
        },
    };
    (None, Some(sentence))
}

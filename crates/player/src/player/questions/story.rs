//! The steps of the story: what an audience is led through, one key press at a time.
//!
//! A run has hundreds of events and a story has a dozen. Its steps are the events that the question and the notes name,
//! and decisions, changes of role, faults and violations. Heartbeats are passed over.

use std::rc::Rc;

use crate::model::Set;
use crate::player::message::QuestionMessage;
use crate::player::questions::asked::{
    go_to_question, next_question, play_on_without_answer, play_to_question, skip_playback,
};
use crate::player::questions::exercise::all_notes;
use crate::player::questions::turn::is_in_shown_scenario;
use crate::player::run_page::footer::stops::story_milestones;
use crate::player::run_page::heading::narration::next_run;
use crate::player::shown::Shown;
use crate::player::state::question::{ActiveQuestion, Phase};
use crate::player::{Player, PlayerInput};

/// Most steps of a story, not counting those that a question or a note names.
const MAX_STORY_STEPS: usize = 30;

/// The events at which the story stops, in order.
pub fn story(shown: &Shown) -> Vec<u32> {
    let last = shown.recording().last();
    let end = match &shown.run.shipped {
        Some(shipped) if shown.run.branch == 0 => last.min(shipped.events.max(shipped.open_at + 1) - 1),
        _ => last,
    };
    let interesting = shown.recording().interesting();
    let interesting = &interesting[..interesting.partition_point(|event| *event <= end)];
    // In a busy run, events that lie close together make one step.
    let min_gap = if interesting.len() > MAX_STORY_STEPS { end / MAX_STORY_STEPS as u32 } else { 0 };
    let mut steps = Set::new();
    for event in interesting {
        if steps.last().is_none_or(|last| event - last > min_gap) {
            steps.insert(*event);
        }
    }
    steps.extend(interesting.last().copied());
    let mut add = |event: u32| _ = steps.insert(event);
    shown.run.shipped.iter().for_each(|shipped| add(shipped.open_at.min(end)));
    all_notes(shown).iter().for_each(|(event, _)| add(*event));
    if let Some(active) = &shown.questions.active {
        add(active.stop_event);
        active.judgement.iter().for_each(|judged| add(judged.decides));
    }
    steps.iter().copied().collect()
}

/// Performs the next step of the story, for the forward key of a remote control. It may return a message that finishes the step.
pub fn next_story_step(player: &mut Player) -> Option<PlayerInput> {
    let active = player.questions.active.as_ref().map(|active| (active.phase, active.stop_event, active.index));
    let event = player.playback.event;
    match active {
        // Playback that is under way is skipped to its end.
        Some((Phase::Coming | Phase::Running, ..)) => {
            skip_playback(player);
            return None;
        }
        Some((Phase::Open, stop, _)) if event >= stop => {
            frame_or_reveal_answer(player);
            return None;
        }
        _ => {}
    }
    let next = remote_control_stops(player).into_iter().find(|step| *step > event);
    if next.is_none() && player.is_watched() && player.is_changed() {
        // Another run would replace the presenter's changes, so this one goes on.
        player.seek_next_interesting();
        return None;
    }
    if let (None, true, Some((_, open))) = (next, player.is_watched(), next_run(player)) {
        // At the end of one run the next one begins.
        return Some(open);
    }
    // A question that follows in this run is a step too, and stops the story.
    if let (Some((Phase::Told, ..)), Some(next)) = (active, next)
        && try_next_question(player, next)
    {
        return None;
    }
    match next {
        Some(next) => player.seek(next.min(player.reveal_limit().unwrap_or(u32::MAX))),
        None if active.is_some() => return skip_question(player),
        None => player.notify("This is the end of the scenario.".to_owned()),
    }
    None
}

/// Highlights the answers of the open question, or reveals the right one if they are highlighted already. It takes
/// two presses so that one press too many doesn't give the answer away.
pub fn frame_or_reveal_answer(player: &mut Player) {
    match player.view.presenting.is_some_and(|presenting| presenting.framed) {
        true => play_on_without_answer(player),
        false => frame_answers(player, true),
    }
}

/// Goes on to what follows a question.
fn skip_question(player: &mut Player) -> Option<PlayerInput> {
    frame_answers(player, false);
    match (next_question(player), next_run(player)) {
        (Some(next), _) => go_to_question(player, next),
        (None, Some((_, open))) => return Some(open),
        (None, None) => player.notify("This is the end of the scenario.".to_owned()),
    }
    None
}

/// The events at which a remote control stops: the milestones in the calm view, else the steps of the story.
pub fn remote_control_stops(shown: &Shown) -> Vec<u32> {
    if shown.is_watched() { story_milestones(shown) } else { story(shown) }
}

/// Plays on to the next question of this run if it stops at or before `step`. Returns whether it does.
fn try_next_question(player: &mut Player, step: u32) -> bool {
    let Some(next) = next_question(player) else { return false };
    let question = match next.scenario.is_empty() {
        true => player.questions.exercise.questions.get(usize::from(next.index)),
        false if is_in_shown_scenario(player, &next) => {
            player.view.questions.by_reference(player.run.entry.card.id, &next)
        }
        false => None,
    };
    let Some(question) = question.cloned() else { return false };
    let event = player.playback.event;
    let stop = question.reach(player.recording_mut()).filter(|stop| (event..=step).contains(stop));
    let Some(stop) = stop else { return false };
    play_to_question(player, ActiveQuestion::new(Rc::new(question), next.index, stop));
    true
}

/// Draws or removes the frame that highlights the answers in a presentation.
pub fn frame_answers(player: &mut Player, framed: bool) {
    if let Some(presenting) = &mut player.view.presenting {
        presenting.framed = framed;
    }
}

/// Goes to the previous step of the story, for the back key of a remote control.
pub fn previous_story_step(player: &mut Player) -> Option<PlayerInput> {
    let event = player.playback.event;
    let active = player.questions.active.as_ref().map(|active| (active.phase, active.stop_event));
    let earlier = remote_control_stops(player).into_iter().rfind(|step| *step < event);
    if let Some((Phase::Running | Phase::Told, stop)) = active
        && earlier.is_none_or(|step| step <= stop)
    {
        // Back before the answer, the question is open again.
        return Some(QuestionMessage::Again.into());
    }
    match previous_scenario(player).filter(|_| event == 0 && player.view.presenting.is_some()) {
        Some(previous) => player.open_run(previous),
        None => player.seek(earlier.unwrap_or(0)),
    }
    None
}

/// The end of the scenario from which the forward key leads to the shown one, unless leaving would lose a change.
fn previous_scenario(shown: &Shown) -> Option<Shown> {
    let (entry, shipped) = (shown.run.entry, shown.run.shipped.as_ref().filter(|_| shown.is_as_shipped())?);
    let earlier = (entry.scenarios)().into_iter().take_while(|other| other.id != shipped.id).last()?;
    let mut previous = Shown::shipped(entry, earlier);
    previous.playback.event = previous.story_end();
    Some(previous)
}

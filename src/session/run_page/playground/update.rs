//! How a playground handles its own messages, and those that mean something else in it.

use orrery_scene::internal::is_wait;

use super::buttons::{button, can_await_request};
use super::clock::{LIVE_SPEEDS, latest_news, move_to, set_waited, speed_index, tell};
use super::open::{continue_run, open, start_again};
use crate::model::Time;
use crate::scene::input::scene_input::Selection;
use crate::session::interfere::act::update_act;
use crate::session::lookup::time_of;
use crate::session::message::{
    ActMessage, Input, PlayButton, PlayMessage, PlaybackMessage, QuickAction, SessionMessage,
};
use crate::session::run::stage::Stage;
use crate::session::run_page::heading::narration::is_violated_at;
use crate::session::run_page::playground::buttons::target;
use crate::sim::World;

pub(in crate::session) fn update_playground(stage: &mut Stage<'_>, message: PlayMessage) {
    match message {
        PlayMessage::Open(id) => open(stage, id.as_deref()),
        PlayMessage::Continue => continue_run(stage),
        _ if stage.live.is_none() => stage.refuse("That only works in a playground.".to_owned()),
        _ if !stage.is_live() => {
            stage.refuse("That only works while the whole run is visible, outside questions and lessons.".to_owned())
        }
        PlayMessage::StartAgain => start_again(stage),
        PlayMessage::SeekTime(micros) => seek_time(stage, Time(micros)),
        PlayMessage::GoLive => (stage.playback.event, stage.playback.playing) = (stage.recording().last(), true),
        PlayMessage::NextNews => {
            stage.playback.playing = true;
            stage.live.iter_mut().for_each(|live| (live.stops_at_news, live.waiting_news) = (true, Vec::new()));
        }
        PlayMessage::PreviousNews => {
            let before = stage.playback.event.saturating_sub(1);
            let key_event = stage.recording().interesting().iter().copied().rfind(|event| *event <= before);
            stage.seek(latest_news(stage, before).or(key_event).unwrap_or(0));
            set_waited(stage, 0);
        }
        PlayMessage::SetSpeed(speed) => set_speed(stage, speed),
        PlayMessage::HoldTarget(holds) => {
            let held = holds.then(|| target(stage));
            stage.live.iter_mut().for_each(|live| live.held_target = held);
        }
        PlayMessage::Press(pressed) => press(stage, pressed),
    }
}

/// Handles a message if it means something else in a playground, and returns whether it does.
pub(in crate::session) fn intercept(stage: &mut Stage<'_>, message: &Input) -> bool {
    let is_unaimed = stage.selection.selection == Selection::Nothing && stage.selection.group.is_empty();
    if matches!(
        message,
        Input::Playback(PlaybackMessage::Start | PlaybackMessage::Seek(_) | PlaybackMessage::Step(..0))
    ) {
        // Going back must have an effect even if it ends at the current event.
        set_waited(stage, 0);
    }
    match message {
        Input::Playback(PlaybackMessage::TogglePlay) => {
            stage.playback.playing = !stage.playback.playing;
            stage.live.iter_mut().for_each(|live| live.stops_at_news = false);
            // A picture that stands still should have the headline that belongs to it.
            let newest = stage
                .live
                .as_ref()
                .and_then(|live| live.waiting_news.last().copied().or((!live.tells_move).then_some(live.told_event)));
            if let Some(event) = newest.filter(|_| !stage.playback.playing) {
                tell(stage, event);
            }
        }
        Input::Playback(PlaybackMessage::Faster) => {
            set_speed(stage, LIVE_SPEEDS[(speed_index(stage) + 1).min(LIVE_SPEEDS.len() - 1)]);
        }
        Input::Playback(PlaybackMessage::Slower) => {
            set_speed(stage, LIVE_SPEEDS[speed_index(stage).saturating_sub(1)]);
        }
        Input::Playback(PlaybackMessage::Newest) => update_playground(stage, PlayMessage::GoLive),
        Input::Playback(PlaybackMessage::Step(steps)) => {
            stage.step(*steps);
            if is_wait(stage.recording(), stage.playback.event) {
                stage.step(steps.signum());
            }
        }
        Input::Act(ActMessage::Quick(QuickAction::Revive)) if is_unaimed && is_any_down(&stage.world()) => {
            press(stage, PlayButton::CrashOrRestart);
        }
        Input::Act(ActMessage::Quick(QuickAction::Kill)) if is_unaimed => {
            press(stage, PlayButton::CrashOrRestart);
        }
        Input::Act(ActMessage::Quick(QuickAction::Isolate)) if is_unaimed => {
            press(stage, PlayButton::PartitionOrHeal);
        }
        Input::Act(ActMessage::Quick(QuickAction::Request)) if is_unaimed => {
            press(stage, PlayButton::MainRequest);
        }
        _ => return false,
    }
    true
}

/// Catches up with whatever a message has done to the run. If it `tells_step`, the headline is about the step that it
/// went to, and otherwise about the latest key event.
pub(in crate::session) fn follow(stage: &mut Stage<'_>, tells_step: bool) {
    let (is_live, position) = (stage.is_live(), (stage.run.branch, stage.playback.event));
    let Some(live) = &mut stage.live else { return };
    let (has_moved, has_text) = (live.position != Some(position), !live.text.0.is_empty());
    // A request that waits belongs to the moment at which the user asked for it.
    live.awaits_request &= live.position.is_some_and(|(branch, event)| branch == position.0 && event <= position.1);
    if std::mem::replace(&mut live.ends_at_edge, is_live) != is_live && is_live {
        discard_lookahead(stage);
    }
    let event = position.1;
    if is_live && has_moved {
        move_to(stage, event);
    }
    if is_live && (has_moved || !has_text) {
        stage.playback.playing &= !is_violated_at(stage, event);
        tell(stage, if tells_step { event } else { latest_news(stage, event).unwrap_or(event) });
    }
}

/// Cuts the recording back to the last event that the user has seen, made, or forked from.
fn discard_lookahead(stage: &mut Stage<'_>) {
    let (recording, branch) = (stage.recording(), stage.run.branch);
    let forks = stage.run.branches.list().iter().filter_map(|other| other.parent);
    let last_fork = forks.filter(|(parent, _)| *parent == branch).map(|(_, event)| event).max();
    let last_move = recording.decisions().last().map(|decision| decision.after + 1);
    let own_start = stage.run.branches.get(branch).parent.map(|(_, event)| event);
    let edge = stage.playback.event.max(last_fork.max(last_move).max(own_start).unwrap_or(0));
    if edge < recording.last() {
        *stage.recording_mut() = recording.truncated_with(edge, []);
        stage.clear_caches();
        (stage.causality.pinned, stage.causality.cut) = (None, None);
        if matches!(stage.selection.selection, Selection::Event(_) | Selection::Message(_)) {
            stage.selection.selection = Selection::Nothing;
        }
    }
}

fn is_any_down(world: &World) -> bool {
    world.hosts().iter().any(|host| host.state.is_none())
}

fn seek_time(stage: &mut Stage<'_>, time: Time) {
    let time = time.min(time_of(stage.recording(), stage.recording().last()));
    let event = if time == Time::ZERO { 0 } else { stage.recording().last_event_before(time.after(1)) };
    stage.seek(event);
    follow(stage, false);
    set_waited(stage, time.since(time_of(stage.recording(), event)));
}

fn set_speed(stage: &mut Stage<'_>, speed: u64) {
    let speed = speed.clamp(LIVE_SPEEDS[0], LIVE_SPEEDS[LIVE_SPEEDS.len() - 1]);
    stage.live.iter_mut().for_each(|live| live.chosen_speed = Some(speed));
}

fn press(stage: &mut Stage<'_>, pressed: PlayButton) {
    let message = button(stage, pressed).map(|choice| choice.message);
    if pressed == PlayButton::MainRequest {
        let can_wait = message.is_none() && can_await_request(stage);
        // A second click takes the request back.
        stage.live.iter_mut().for_each(|live| live.awaits_request = can_wait && !live.awaits_request);
        if can_wait {
            return;
        }
    }
    match message {
        Some(SessionMessage::Act(message)) => update_act(stage, message),
        _ => stage.refuse("That action isn't possible in this run right now.".to_owned()),
    }
}

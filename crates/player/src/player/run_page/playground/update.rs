//! How a playground handles its own messages, and those that mean something else in it.

use crate::player::{Player, PlayerInput};
use crate::scene::words::moves::is_wait;

use super::buttons::{button, can_await_request};
use super::clock::{end_hold, move_to};
use super::experiment;
use super::headline::{hold, tell, tell_latest, told};
use super::open::{continue_run, leave_experiment, open, open_story, start_again};
use crate::demo::figure;
use crate::model::Time;
use crate::player::interfere::act::update_act;
use crate::player::lookup::time_of;
use crate::player::message::{ActMessage, PlayButton, PlayMessage, PlaybackMessage, QuickAction, SelectionMessage};
use crate::player::run_page::heading::narration::is_violated_at;
use crate::player::run_page::playground::buttons::target;
use crate::player::run_page::story::story;
use crate::player::what_if::redirect::own_moves;
use crate::scene::input::scene_input::Selection;
use crate::sim::World;

pub(crate) fn update_playground(player: &mut Player, message: PlayMessage) {
    match message {
        PlayMessage::Open(id) => open(player, id.as_deref()),
        PlayMessage::OpenStory(id, index) => open_story(player, id.as_deref(), index),
        PlayMessage::Continue => continue_run(player),
        _ if player.live.is_none() => player.refuse("That only works in a playground.".to_owned()),
        _ if !player.is_live() => {
            player.refuse("That only works while the whole run is visible, outside questions and lessons.".to_owned())
        }
        PlayMessage::StartAgain => start_again(player),
        PlayMessage::Try(index) => {
            let index = index.or_else(|| experiment::next_index(player)).unwrap_or(0);
            experiment::start(player, index);
        }
        PlayMessage::LeaveExperiment => leave_experiment(player),
        PlayMessage::SeekTime(micros) => seek_time(player, Time(micros)),
        PlayMessage::GoLive => (player.playback.event, player.playback.playing) = (player.recording().last(), true),
        PlayMessage::HoldTarget(holds) => {
            let held = holds.then(|| target(player));
            player.live.iter_mut().for_each(|live| live.held_target = held);
        }
        PlayMessage::Press(pressed) => press(player, pressed),
    }
}

/// Handles a message if it means something else in a playground, and returns whether it does.
pub(crate) fn intercept(player: &mut Player, message: &PlayerInput) -> bool {
    let is_unaimed = player.selection.selection == Selection::Nothing;
    if matches!(
        message,
        PlayerInput::Playback(PlaybackMessage::Start | PlaybackMessage::Seek(_) | PlaybackMessage::Step(..0))
    ) {
        // Going back must have an effect even if it ends at the current event.
        player.playback.waited = 0;
    }
    if matches!(message, PlayerInput::Select(SelectionMessage::Select(_))) {
        end_hold(player);
    }
    match message {
        PlayerInput::Playback(PlaybackMessage::TogglePlay) if figure::rests_at_ending(player) => {
            // The guide says nothing about what comes next, so Play starts over, even with reduced motion.
            replay(player);
            player.playback.playing = true;
        }
        PlayerInput::Playback(PlaybackMessage::TogglePlay) => {
            player.update_playback(PlaybackMessage::TogglePlay);
            // A picture that stands still should have the sentence that belongs to it.
            if !player.playback.playing && told(player).is_none() {
                let event = player.playback.event;
                tell(player, event);
            }
        }
        PlayerInput::Playback(PlaybackMessage::Replay) => replay(player),
        PlayerInput::Playback(PlaybackMessage::Newest) => update_playground(player, PlayMessage::GoLive),
        PlayerInput::Playback(PlaybackMessage::Step(steps)) => {
            player.update_playback(PlaybackMessage::Step(*steps));
            if is_wait(player.recording(), player.playback.event) {
                player.step(steps.signum());
            }
        }
        PlayerInput::Act(ActMessage::Quick(QuickAction::Revive)) if is_unaimed && is_any_down(&player.world()) => {
            press(player, PlayButton::CrashOrRestart);
        }
        PlayerInput::Act(ActMessage::Quick(QuickAction::Kill)) if is_unaimed => {
            press(player, PlayButton::Crash);
        }
        PlayerInput::Act(ActMessage::Quick(QuickAction::Request)) if is_unaimed => {
            press(player, PlayButton::MainRequest);
        }
        _ => return false,
    }
    true
}

/// Catches up with whatever a message has done to the run. If it `tells_step`, the headline is about the step that it
/// went to, and otherwise about the latest key event.
pub(crate) fn follow(player: &mut Player, tells_step: bool) {
    let is_live = player.is_live();
    let position @ (_, event) = (player.run.branch, player.playback.event);
    let Some(live) = &mut player.live else { return };
    let is_new = live.position.is_none();
    let has_moved = live.position != Some(position);
    let becomes_live = !std::mem::replace(&mut live.ends_at_edge, is_live) && is_live;

    // A request that waits belongs to the moment at which it began.
    live.awaits_request &= live.position.is_some_and(|(branch, earlier)| branch == position.0 && earlier <= event);
    if !is_live || !(has_moved || becomes_live) {
        return;
    }
    if becomes_live {
        discard_lookahead(player);
    }
    if is_new {
        experiment::recognize(player);
    }
    if has_moved {
        move_to(player, event);
    }

    // Find the words for the new moment, and leave time to read them if they are about this very event.
    player.playback.playing &= !is_violated_at(player, event) || experiment::is_under_way(player);
    end_hold(player);
    if tells_step {
        tell(player, event);
    } else {
        tell_latest(player);
    }
    let is_at_start = story(player).is_some_and(|story| story.start == event);
    let is_on_its_way = player.playback.stop.is_some();
    if player.playback.playing
        && !is_on_its_way
        && (is_at_start || told(player).is_some_and(|told| told.event == event))
    {
        hold(player);
    }
}

/// Cuts the recording back to the last event that the user has seen, made, or forked from. A what-if's
/// redirected requests still come later.
fn discard_lookahead(player: &mut Player) {
    let (recording, branch) = (player.recording(), player.run.branch);
    let forks = player.run.branches.list().iter().filter_map(|other| other.parent);
    let last_fork = forks.filter(|(parent, _)| *parent == branch).map(|(_, event)| event).max();
    let last_move = own_moves(recording).next_back();
    let own_start = player.run.branches.get(branch).parent.map(|(_, event)| event);
    let edge = player.playback.event.max(last_fork.max(last_move).max(own_start).unwrap_or(0));
    if edge < recording.last() {
        *player.recording_mut() = recording.truncated_with(edge, recording.decisions().iter().cloned());
        player.clear_caches();
        (player.causality.pinned, player.causality.cut) = (None, None);
        if matches!(player.selection.selection, Selection::Event(_) | Selection::Message(_)) {
            player.selection.selection = Selection::Nothing;
        }
    }
}

fn replay(player: &mut Player) {
    player.replay();
    // Even at the start, the first sentence gets its hold again.
    player.live.iter_mut().for_each(|live| live.position = None);
}

fn is_any_down(world: &World) -> bool {
    world.hosts().iter().any(|host| host.state.is_none())
}

fn seek_time(player: &mut Player, time: Time) {
    let time = time.min(time_of(player.recording(), player.recording().last()));
    let event = if time == Time::ZERO { 0 } else { player.recording().last_event_before(time.after(1)) };
    player.seek(event);
    follow(player, false);
    player.playback.waited = time.since(time_of(player.recording(), event));
}

fn press(player: &mut Player, pressed: PlayButton) {
    let message = button(player, pressed).map(|choice| choice.message);
    if pressed == PlayButton::MainRequest {
        let can_wait = message.is_none() && can_await_request(player);
        // A second click takes the request back.
        player.live.iter_mut().for_each(|live| live.awaits_request = can_wait && !live.awaits_request);
        if can_wait {
            return;
        }
    }
    match message {
        Some(PlayerInput::Act(message)) => update_act(player, message),
        _ => player.refuse("That action isn't possible in this run right now.".to_owned()),
    }

    // After a fault, the next click should aim at the process that matters now, even if the pointer hasn't left.
    if pressed != PlayButton::MainRequest && player.live.as_mut().and_then(|live| live.held_target.take()).is_some() {
        update_playground(player, PlayMessage::HoldTarget(true));
    }
}

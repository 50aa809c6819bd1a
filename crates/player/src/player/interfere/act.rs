//! Acts by which the person changes the run.

use crate::player::Player;
use crate::sim::directive::Directive;

use crate::faults::Fault;
use crate::player::events::timestamps::show_clocks;
use crate::player::interfere::fault_form::{apply_form_action, close_fault_form};
use crate::player::interfere::next_up::NextUpRow;
use crate::player::interfere::sides::other_side;
use crate::player::message::{ActMessage, Panel, QuickAction};
use crate::player::run::branches::{TOO_MANY_FORKS, clean_fork_name};
use crate::player::run::document::fork_length;
use crate::player::run::other_fork::PAST_CHANGED_NOTICE;
use crate::player::run_page::menus::flight::act_earlier;
use crate::player::shown::Shown;
use crate::player::what_if::redirect::with_redirections;
use crate::player::what_if::story::is_open_to_what_ifs;
use crate::scene::input::scene_input::Selection;
use crate::scene::input::timestamps::TimestampKind;
use crate::scene::words::sentence;
use crate::sim::{Action, ProcessStatus};

/// Refusal of an act. The notice of the player has the reason.
pub struct Refused;

pub(crate) fn update_act(player: &mut Player, message: ActMessage) {
    if let ActMessage::Quick(quick) = message
        && let Some(faults) = compound_move(player, quick)
    {
        let actions: Vec<Action> = faults.into_iter().map(Action::Fault).collect();
        _ = act_together(player, &actions);
        return;
    }
    match message {
        ActMessage::Quick(quick) => match player.action_for(quick) {
            Ok(action) => _ = self::act(player, &action),
            Err(why) => player.refuse(why),
        },
        ActMessage::Form(act) => apply_form_action(player, act),
        ActMessage::Action(action) => {
            if self::act(player, &action).is_ok() && player.view.panel == Panel::Interfere {
                close_fault_form(player);
            }
        }
        ActMessage::Choose(number) => {
            let rows = player.choices();
            match rows.get(usize::from(number).saturating_sub(1)).filter(|row| row.possible) {
                Some(row) => _ = self::act(player, &row.action),
                None => player.refuse(format!("Choice {number} in the Steps tool isn't available right now.")),
            }
        }
        ActMessage::Earlier(event, action) => act_earlier(player, event, &action),
        ActMessage::Primary => apply_primary_action(player),
    }
}

/// While a run is watched, two keys mean a pair of actions: wiping the disk of a process that is up, and moving a process
/// across a partition.
fn compound_move(shown: &Shown, quick: QuickAction) -> Option<Vec<Fault>> {
    let (Selection::Process(process), world) = (shown.selection.selection, shown.world()) else { return None };
    match quick {
        _ if !shown.is_watched() || shown.has_goal() => None,
        QuickAction::NewDisk if world.host(process)?.status() != ProcessStatus::Crashed => {
            Some(vec![Fault::Crash { process }, Fault::NewDisk { process }])
        }
        QuickAction::Isolate => {
            let mut group = other_side(&world, process)?;
            group.insert(group.partition_point(|other| *other < process), process);
            let leaves_others = group.len() < usize::from(world.plan().processes);
            Some([Fault::HealAll].into_iter().chain(leaves_others.then_some(Fault::Isolate { group })).collect())
        }
        _ => None,
    }
}

/// Applies an action at the playhead. If it happens next anyway, the playhead just steps; else the run forks.
pub fn act(player: &mut Player, action: &Action) -> Result<(), Refused> {
    let undo_point = (player.run.branch, player.playback.event);
    // If the run has a goal, making a delivery or a timer early counts as an act, even if it would be the next event
    // anyway.
    let is_early = player.has_goal() && matches!(action, Action::Deliver { .. } | Action::Fire { .. });
    if !is_early && !player.is_live() && player.recording().happens_next(player.playback.event, action) {
        player.step(1);
        player.push_act_undo(undo_point);
        return Ok(());
    }
    act_together(player, std::slice::from_ref(action))
}

/// Applies all of these actions as one move, or none of them. A playground first records the time that has passed
/// since the current event, and keeps running. In a story, the rest of the script adapts to the move.
pub(super) fn act_together(player: &mut Player, actions: &[Action]) -> Result<(), Refused> {
    let is_live = player.is_live();
    player.playback.playing &= is_live;
    let undo_point @ (old_branch, event) = (player.run.branch, player.playback.event);
    let (length, in_the_past) = (player.recording().len(), event < player.recording().last());
    if in_the_past && player.run.branches.is_full() {
        player.refuse(TOO_MANY_FORKS.into());
        return Err(Refused);
    }
    let wait = Some(player.waited()).filter(|micros| *micros > 0);
    let wait = wait.map(|micros| Directive::Wait { micros }.action());
    let mut steps = wait.iter().chain(actions);
    let (Some(first), Some(last)) = (steps.next(), actions.last()) else { return Ok(()) };
    let start = player.recording().fork(event, first);
    let fork = start.and_then(|start| steps.try_fold(start, |fork, action| fork.fork(fork.last(), action)));
    let fork = fork.map_err(|refusal| {
        player.refuse(format!("You can't do that now: {}.", refusal.to_text(player.names())));
        Refused
    })?;
    if fork.decisions().last().is_some_and(|made| made.after >= fork.last()) {
        // The recording has reached one of its limits.
        player.notify_end();
        return Err(Refused);
    }
    let fork = if is_open_to_what_ifs(player) { with_redirections(fork) } else { fork };
    player.playback.event = fork.last();
    if in_the_past {
        let name = format!("{} at {event}", sentence::action_in_plan(fork.algorithm().as_ref(), fork.plan(), last));
        player.run.branches.add(clean_fork_name(&name), undo_point, false, fork);
        if is_live {
            player.notify(PAST_CHANGED_NOTICE.to_owned());
        } else {
            player.note_abandoned_fork(old_branch);
        }
        player.run.branch = player.run.branches.list().len() - 1;
        player.push_act_undo(undo_point);
    } else {
        let old_recording = std::mem::replace(player.recording_mut(), fork);
        player.push_future_undo(undo_point, event, old_recording);
    }
    let changes_clock = matches!(last, Action::Fault(Fault::StepClock { .. } | Fault::SlewClock { .. }));
    if changes_clock && player.has_clock_switch() {
        show_clocks(player, TimestampKind::Physical);
    }
    if !is_live {
        player.record_to(fork_length(player.playback.event, length));
    }
    Ok(())
}

fn apply_primary_action(player: &mut Player) {
    match player.selection.selection {
        Selection::Message(_) | Selection::Process(_) => match player.action_for(QuickAction::Now) {
            Ok(action) => _ = act(player, &action),
            Err(why) => player.refuse(why),
        },
        Selection::Event(event) => player.seek(event),
        Selection::Nothing | Selection::Link(..) => {
            let first = player.choices().into_iter().find(|row| row.possible);
            match first {
                Some(row) => _ = act(player, &row.action),
                None => player.notify_end(),
            }
        }
    }
}

impl Player {
    /// The rows that are shown, from which a digit chooses: with a lens those that one process knows of.
    pub fn choices(&self) -> Vec<NextUpRow> {
        self.lens_view.as_ref().map_or(&self.shown, |seen| &seen.shown).choices()
    }
}

//! A guide's figure as an experiment, whose landmarks are the figure's steps.

use crate::catalog::listing::listed_scenario;
use crate::player::{Player, PlayerInput, Shown};
use crate::program_run::scenarios::Annotation;

use crate::catalog::CatalogEntry;
use crate::model::SECOND;
use crate::player::message::PlaybackMessage;
use crate::player::run_page::playground::pace::speed_to_fit;
use crate::player::state::live::{Experiment, Live};
use crate::trace::{BranchTree, Recording};

/// The clock takes about this long from one step to the next, in real microseconds.
const MICROS_PER_STEP: u64 = 2 * SECOND;

/// The speed of the clock for a figure that plays this run from the event `starts_at`, in simulated microseconds a second.
pub(crate) fn figure_speed(run: &Recording, starts_at: u32, steps: &[u32]) -> u64 {
    let played = run.truncated_with(steps.last().copied().unwrap_or(starts_at), []);
    speed_to_fit(&played, starts_at, MICROS_PER_STEP * steps.len().max(2) as u64)
}

/// A paused playground at the event `starts_at` of a run, which is recorded at least that far.
/// It's `None` if the run isn't based on a scenario with this id.
pub(crate) fn player_of_figure(
    entry: &'static CatalogEntry,
    run: &Recording,
    scenario: &str,
    starts_at: u32,
    steps: &[u32],
    speed: u64,
) -> Option<Player> {
    // The guide has its own words for the steps.
    let mut scenario = listed_scenario(entry.card.id, scenario)?.declared.clone();
    scenario.landmarks = steps.iter().map(|event| Annotation { line: 0, event: *event, text: String::new() }).collect();
    scenario.annotations.clear();

    let experiment = Experiment::new(0, scenario, run.clone(), (starts_at, *steps.last()?));
    let experiment = Experiment { figure_speed: Some(speed), ..experiment };
    let branches = BranchTree::new(run.truncated_with(starts_at, []));
    let mut player = Player::from(Shown::from_branches(entry, branches, 0, starts_at));
    player.live = Some(Live { position: Some((0, starts_at)), experiment: Some(experiment), ..Live::default() });
    player.show_run_alone();
    player.view.hides_future = false;
    player.handle(PlayerInput::Playback(PlaybackMessage::Seek(starts_at)));
    Some(player)
}

//! The runs that play outside the run page: the home page's cluster, and the guides' figures.

pub mod figure;
pub mod headless;
pub mod home;

use crate::catalog::CatalogEntry;
use crate::player::message::Drawer;
use crate::player::run_page::picture::marks::{OwnerMarks, picture_options};
use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::playground::clock::live_clock;
use crate::player::run_page::playground::open::TITLE;
use crate::player::state::live::{Experiment, Live};
use crate::player::{Player, Shown};
use crate::scene::draw::display_list::DisplayList;
use crate::scene::run_view::options::{Picture, RunOptions, Screen};
use crate::trace::{BranchTree, Recording};

/// A compact player that is paused at the end of this recording.
fn compact_player(entry: &'static CatalogEntry, past: Recording, experiment: Option<Experiment>) -> Player {
    let event = past.last();
    let mut player = Player::from(Shown::from_branches(entry, BranchTree::new(past), 0, event));
    TITLE.clone_into(&mut player.run.title);
    player.live = Some(Live { experiment, ..Live::default() });
    player.drawer = Some(Drawer::default());
    player.view.looks.is_compact = true;
    player.view.skips_routine = true;
    player.follow_playground(false);
    player
}

/// The options for a picture of a playground at the present moment.
fn live_options(player: &Player, screen: Screen) -> RunOptions {
    RunOptions { clock: Some(live_clock(player)), ..picture_options(player, screen, OwnerMarks::default()) }
}

/// The picture of a playground at the present moment, without the page's switches. On a phone, Network has no table.
pub fn live_picture(player: &Player, screen: Screen, size: (f32, f32)) -> DisplayList {
    let options = RunOptions {
        hides_table: screen == Screen::Phone && player.picture() != Picture::Timeline,
        ..live_options(player, screen)
    };
    let input = player.scene_input(player.playback.event as f32, None, 1.0);
    player.draw_picture(&input, &outline(player), &options, size).list
}

//! Tests of the cluster on the home page, and of the picture that stands in for it.

use super::*;
use crate::demo::live_options;
use crate::model::{RoleStyle, SECOND};
use crate::paint::colours::Colours;
use crate::paint::svg::{SvgOptions, element};
use crate::player::lookup::messages_in_flight;
use crate::player::message::{PlayButton, PlayMessage, RunMessage};
use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::playground::headline;
use crate::player::{PlayerInput, Shown};
use crate::scene::draw::display_list::{DisplayList, HitTarget};
use crate::scene::draw::theme::Theme;
use crate::scene::run_view::options::{RunOptions, Screen};
use crate::sim::{EventKind, EventRow};

/// The size of the picture in a window of 1366 by 657 pixels.
const SIZE: (f32, f32) = (842.0, 333.0);

fn play(player: &mut Player, seconds: u64) {
    for _ in 0..4 * seconds {
        player.run_clock(SECOND / 4);
    }
}

fn events_where(shown: &Shown, is_wanted: impl Fn(&EventRow) -> bool) -> Vec<u32> {
    let rows = shown.recording().rows(1, shown.playback.event);
    rows.filter(|(_, row)| is_wanted(row)).map(|(event, _)| event).collect()
}

fn picture(player: &Player) -> DisplayList {
    let clock_switch_width = Screen::Laptop.clock_switch_width(player.clock_kinds().len());
    let options = RunOptions { has_switch: true, clock_switch_width, ..live_options(player, Screen::Laptop) };
    let input = player.scene_input(player.playback.event as f32, None, 1.0);
    player.draw_picture(&input, &outline(player), &options, SIZE).list
}

#[test]
fn its_first_picture_has_a_crash_an_election_and_messages_in_flight() {
    let player = home_player().unwrap();
    let (world, picture) = (player.world(), picture(&player));
    let is_drawn = |event: &u32| picture.hits.iter().any(|hit| hit.id == HitTarget::Event(*event));
    let crashes = events_where(&player, |row| row.kind == EventKind::Crash);
    let timeouts = events_where(&player, |row| row.kind == EventKind::Fire && row.process == ProcessId(3));

    assert!(crashes.len() == 1 && is_drawn(&crashes[0]));
    assert!(timeouts[0] > crashes[0] && is_drawn(&timeouts[0]));
    assert_eq!(world.style(ProcessId(3)), RoleStyle::Leader);
    assert_eq!(messages_in_flight(&world).count(), 4);
    assert_eq!((player.picture(), player.drawn_timestamps()), (Picture::Timeline, TimestampKind::Lamport));
}

#[test]
fn it_goes_on_with_writes_and_never_injects_a_fault() {
    let mut player = home_player().unwrap();
    play(&mut player, 200);
    assert!(events_where(&player, |row| row.kind == EventKind::Request).len() >= 8);
    assert_eq!(events_where(&player, |row| row.kind.is_injected_fault()).len(), 1);
    assert!(player.recording().decisions().is_empty() && player.world().violations().is_empty());
}

#[test]
fn its_link_has_the_same_run_moment_and_clocks() {
    let mut player = home_player().unwrap();
    play(&mut player, 5);
    player.handle(PlayerInput::Play(PlayMessage::Press(PlayButton::Crash)));
    play(&mut player, 10);

    let mut playground = Player::blank();
    playground.handle(RunMessage::Open(player.fragment()));
    assert_eq!(events_where(&playground, |row| row.kind == EventKind::Crash).len(), 2);
    assert_eq!(playground.playback.event, player.playback.event);
    assert_eq!(playground.world().digest(), player.world().digest());
    assert_eq!(playground.view.looks.stamp, TimestampKind::Lamport);
    assert!(playground.live.is_some() && !playground.view.looks.is_compact);
}

#[test]
fn the_poster_is_its_first_picture() {
    let player = home_player().unwrap();
    let options = SvgOptions { title: "Five Raft servers replicate a write.", ..SvgOptions::default() };
    let poster = element(&picture(&player), &Colours::of(Theme::Dark), &options);
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/poster.svg");
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(file, &poster).unwrap();
    }
    assert!(
        std::fs::read_to_string(file).unwrap() == poster,
        "UPDATE_GOLDEN=1 cargo test -p orrery-player demo:: redraws {file}"
    );

    let page = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../index.html")).unwrap();
    for line in [QUESTION, &headline::text(&player).0] {
        assert!(page.contains(line), "the poster in index.html should say “{line}”");
    }
}

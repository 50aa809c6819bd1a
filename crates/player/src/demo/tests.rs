//! Tests of the cluster on the home page, and of the picture that stands in for it.

use super::*;
use crate::paint::colours::Colours;
use crate::paint::svg::{SvgOptions, element};
use crate::scene::draw::theme::Theme;

fn headlines(demo: &mut Demo, seconds: u64) -> Vec<String> {
    let mut told = Vec::new();
    for _ in 0..4 * seconds {
        demo.run(SECOND / 4);
        told.push(demo.headline());
    }
    told.dedup();
    told
}

#[test]
fn it_crashes_leader_after_leader_without_blaming_the_visitor() {
    let mut demo = Demo::open();
    let told = headlines(&mut demo, 200);
    let count = |word: &str| told.iter().filter(|headline| headline.to_lowercase().contains(word)).count();
    assert!(count("crashes") >= 3 && count("restarts") >= 2 && count("commits") >= 3, "{told:#?}");
    assert_eq!(count("you"), 0, "{told:#?}");
    assert!(demo.player.world().violations().is_empty());
}

#[test]
fn it_makes_no_more_moves_once_the_visitor_has_made_one() {
    let mut demo = Demo::open();
    demo.handle(PlayerInput::Play(PlayMessage::Press(PlayButton::MainRequest)));
    let moves = demo.player.recording().decisions().len();
    headlines(&mut demo, 30);
    assert_eq!(demo.player.recording().decisions().len(), moves);
}

#[test]
fn the_poster_is_its_first_picture() {
    let options = SvgOptions { title: "Five Raft servers replicate a write.", ..SvgOptions::default() };
    let poster = element(&Demo::open().picture(Screen::Laptop, (842.0, 350.0)), &Colours::of(Theme::Dark), &options);
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/poster.svg");
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(file, &poster).unwrap();
    }
    assert!(
        std::fs::read_to_string(file).unwrap() == poster,
        "UPDATE_GOLDEN=1 cargo test -p orrery-player demo:: redraws {file}"
    );
}

//! A story's state picture, chart, and table are laid out once, and show nothing that tells no process from another.

use std::collections::{BTreeMap, BTreeSet};

use orrery_atlas::catalog;
use orrery_player::player::Player;
use orrery_player::player::message::{PlayButton, PlayMessage};
use orrery_player::player::run_page::picture::side_chart::in_words;
use orrery_scene::scene::draw::display_list::{DrawItem, ItemGroup};
use orrery_scene::scene::draw::path::pt;
use orrery_scene::scene::draw::theme::{Hue, Tone};
use orrery_scene::scene::run_view::RunPicture;
use orrery_scene::scene::run_view::options::Picture;
use orrery_sim::sim::PictureKind::{Curve, Intervals};
use orrery_sim::trace::picture::state_picture;

use super::{WINDOWS, first_story, go_to, key_steps, picture};
use crate::support::run_view::{Word, walk, words};

/// The picture on a laptop at each key step.
fn pictures(player: &mut Player) -> Vec<RunPicture> {
    let steps = key_steps(player);
    let at = |step: u32| {
        go_to(player, step);
        picture(player, WINDOWS[0])
    };
    steps.into_iter().map(at).collect()
}

fn story_pictures(algorithm: &str) -> Vec<RunPicture> {
    pictures(&mut first_story(algorithm))
}

fn pane_words(picture: &RunPicture) -> Vec<Word> {
    words(&picture.list).into_iter().filter(|word| picture.geometry.table.distance(word.area.centre()) == 0.0).collect()
}

/// The lowest line of two or more numbers in the pane, with their places and their type.
fn horizontal_axis(picture: &RunPicture) -> Vec<String> {
    let mut lines: BTreeMap<i32, Vec<String>> = BTreeMap::new();
    for word in pane_words(picture).iter().filter(|word| word.text.starts_with(|c: char| c.is_ascii_digit())) {
        let place = format!("{} at {:.0}, {:.0} in {} px", word.text, word.area.x, word.area.y, word.size);
        lines.entry(word.area.y as i32).or_default().push(place);
    }
    lines.into_values().rfind(|line| line.len() > 1).unwrap_or_default()
}

#[test]
fn the_axis_of_every_story_is_the_same_at_all_key_steps() {
    let mut moved = Vec::new();
    let mut count = 0;
    for entry in catalog::loaded() {
        let mut player = first_story(entry.card.id);
        let data = state_picture(player.recording(), 0, None, player.world().now());
        let has_axis = match player.side_pane() {
            Some(Picture::State) => data.is_some_and(|data| matches!(data.kind, Intervals | Curve)),
            pane => pane == Some(Picture::Chart),
        };
        if !has_axis {
            continue;
        }

        let mut axes: Vec<Vec<String>> = pictures(&mut player).iter().map(horizontal_axis).collect();
        axes.retain(|axis| !axis.is_empty());
        axes.dedup();
        // An ending that is forty times as late as the step before it gets an axis of its own.
        if axes.len() > if entry.card.id == "hedged-requests" { 2 } else { 1 } || axes.is_empty() {
            moved.push(format!("{}: {axes:?}", entry.card.id));
        }
        count += 1;
    }
    assert!(moved.is_empty() && count > 15, "{count}\n{}", moved.join("\n"));
}

#[test]
fn the_vertical_axis_of_a_chart_is_the_same_at_all_key_steps() {
    let ticks = |picture: &RunPicture| {
        let is_tick =
            |word: &Word| word.text.parse::<u32>().is_ok() && word.area.right() < picture.geometry.table.x + 60.0;
        pane_words(picture).into_iter().filter(is_tick).map(|word| (word.text, word.area.y as i32)).collect::<Vec<_>>()
    };
    let axes: BTreeSet<_> = story_pictures("retry-storm").iter().map(ticks).collect();
    assert!(axes.len() == 1 && axes.iter().all(|axis| axis.len() > 4), "{axes:?}");
}

#[test]
fn a_move_shows_in_the_frame_of_the_story() {
    let mut player = first_story("retry-storm");
    let step = key_steps(&player)[0];
    go_to(&mut player, step);
    let before = picture(&player, WINDOWS[0]);
    player.handle(PlayMessage::Press(PlayButton::CrashOrRestart));
    let after = picture(&player, WINDOWS[0]);

    assert_eq!(horizontal_axis(&before), horizontal_axis(&after));
    assert!(in_words(&player).contains("Fault: Server crash"), "{}", in_words(&player));
}

#[test]
fn a_node_stays_where_it_first_appears() {
    let place = |picture: &RunPicture| {
        let root = pane_words(picture).into_iter().find(|word| word.text == "(0, 0)")?;
        Some((root.area.x as i32, root.area.y as i32, root.size as i32))
    };
    let places: Vec<_> = story_pictures("operational-transformation").iter().filter_map(place).collect();
    assert!(places.len() > 1 && places.iter().all(|place| *place == places[0]), "{places:?}");
}

#[test]
fn a_small_picture_gets_large_type() {
    let ending = story_pictures("write-once-registers").pop().unwrap();
    assert!(pane_words(&ending).iter().any(|word| word.size >= 24.0));
}

#[test]
fn a_phone_shows_the_whole_picture_at_every_ending() {
    let is_cut = |id: &&str| {
        let mut player = first_story(id);
        let ending = key_steps(&player).pop().unwrap();
        go_to(&mut player, ending);
        player.side_pane() == Some(Picture::State) && picture(&player, WINDOWS[2]).is_cut
    };
    let cut: Vec<&str> = catalog::loaded().iter().map(|entry| entry.card.id).filter(is_cut).collect();
    assert!(cut.is_empty(), "{cut:?}");
}

#[test]
fn the_first_attempts_are_still_there_at_the_ending() {
    let ending = story_pictures("backoff-and-jitter").pop().unwrap();
    let mut bars = Vec::new();
    walk(&ending.list, |item, offset| {
        if let DrawItem::Rect { rect, stroke: Some(_), .. } = item {
            bars.push(rect.moved(offset));
        }
    });

    let names: Vec<Word> = pane_words(&ending).into_iter().filter(|word| word.text.starts_with("Client ")).collect();
    assert_eq!(names.len(), 8);
    for name in names {
        let start = name.area.moved(pt(40.0, 0.0));
        assert!(bars.iter().any(|bar| bar.intersects(&start)), "{}", name.text);
    }
}

#[test]
fn only_a_running_bar_has_an_open_end() {
    let open_bars = |picture: &RunPicture| {
        let is_open_bar = |items: &&[DrawItem]| {
            matches!(items, [DrawItem::Push(ItemGroup::Clip(clip)), DrawItem::Rect { rect, .. }, DrawItem::Pop]
                if rect.right() > clip.right() && clip.x < rect.x)
        };
        picture.list.items.windows(3).filter(is_open_bar).count()
    };
    let counts: Vec<usize> = story_pictures("backoff-and-jitter").iter().map(open_bars).collect();
    assert!(counts[0] > 0 && counts.last() == Some(&0), "{counts:?}");
}

#[test]
fn a_gauge_that_counts_a_fill_has_its_color() {
    let ending = story_pictures("rumor-mongering").pop().unwrap();
    let tones = ending.list.items.iter().filter_map(|item| match item {
        DrawItem::Polyline { stroke, points } if points.len() > 20 => Some(stroke.tone),
        _ => None,
    });
    assert_eq!(tones.collect::<Vec<_>>(), [Tone::Hue(Hue::Slate), Tone::Hue(Hue::Magenta)]);
}

#[test]
fn no_timeline_says_process_or_that_a_cell_was_empty() {
    let mut noise = Vec::new();
    for entry in catalog::loaded().iter().filter(|entry| first_story(entry.card.id).picture() == Picture::Timeline) {
        for word in story_pictures(entry.card.id).iter().flat_map(|picture| words(&picture.list)) {
            if word.text.trim() == "process" || word.text.contains("was none") || word.text.contains("was empty") {
                noise.push((entry.card.id, word.text));
            }
        }
    }
    assert_eq!(noise, []);
}

#[test]
fn a_story_about_timestamps_has_large_ones_and_a_narrow_table() {
    let ending = story_pictures("lamport-clock").pop().unwrap();
    let sizes: Vec<f32> =
        words(&ending.list).iter().filter(|word| word.text.ends_with(", A)")).map(|word| word.size).collect();
    assert!(sizes.len() > 3 && sizes.iter().all(|size| *size >= 16.0), "{sizes:?}");
    assert!(ending.geometry.table.w < 0.16 * ending.list.width, "{}", ending.geometry.table.w);
}

#[test]
fn a_tally_says_how_many_replies_it_needs() {
    let texts: Vec<String> = story_pictures("pbft").iter().flat_map(pane_words).map(|word| word.text).collect();
    assert!(texts.iter().any(|text| text.contains("2, needs 2")), "{texts:?}");
    assert!(texts.iter().all(|text| !text.contains("2 of 3") || text.contains("needs")), "{texts:?}");
}

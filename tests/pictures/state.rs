//! State pictures: what the built-in ones say, and that each can be read on every screen.

use orrery::paint::svg::{SvgOptions, svg};
use orrery::scene::draw::theme::Theme;
use orrery::sim::Plan;
use orrery_scene::internal::{RunOptions, RunPicture, Screen, describe_picture, state_figure, state_view};

use super::watched::{Found, LAPTOP, PHONE, PROJECTOR, Watched, report, texts};
use crate::support::entries;
use crate::support::golden::golden;
use crate::support::run_view::{SCREENS, words};

fn picture(run: &Watched, event: u32, (screen, size): (Screen, (f32, f32))) -> RunPicture {
    state_view(&run.input(event as f32), &run.outline, &RunOptions { screen, ..RunOptions::default() }, size)
}

fn in_words(run: &Watched, event: u32) -> String {
    describe_picture(&state_figure(&run.input(event as f32), 900.0).expect("it has a picture").data)
}

#[test]
fn each_kind_looks_as_it_did() {
    for (name, algorithm, scenario, event, screen, theme) in [
        ("state_tree.svg", "merkle-anti-entropy", "one-key-differs", 3, LAPTOP, Theme::Light),
        ("state_grid.svg", "maekawa", "grid", 3, PHONE, Theme::Light),
        ("state_intervals.svg", "ntp-offset", "falseticker", 13, PROJECTOR, Theme::Projector),
        ("state_curve.svg", "phi-accrual", "crash", 30, LAPTOP, Theme::Dark),
    ] {
        let list = picture(&Watched::new(algorithm, scenario), event, screen).list;
        golden(name, &svg(&list, theme, &SvgOptions::default()));
    }
}

#[test]
fn the_finger_table_is_that_of_the_paper() {
    let said = in_words(&Watched::new("chord", "ten-nodes"), 1);
    for finger in ["8 + 4, finger: C (14).", "8 + 32, finger: G (42) (closest finger before key 54)."] {
        assert!(said.contains(finger), "{said}");
    }
}

#[test]
fn hotstuff_keeps_the_latest_committed_write_in_view() {
    let run = Watched::new("hotstuff", "leader-crashes");
    for screen in [LAPTOP, PHONE] {
        let drawn = picture(&run, 40, screen);
        let plot = drawn.geometry.past();
        assert!(words(&drawn.list).iter().any(|word| word.text == "x=5" && word.area.intersects(&plot)));
    }
}

#[test]
fn a_paused_client_outlives_its_lease() {
    let said = in_words(&Watched::new("lease-lock", "paused-client"), 22);
    for bar in
        ["service A, from 10 ms to 160 ms: C's lease.", "client C, from 160 ms to 300 ms: token 1 (only believes"]
    {
        assert!(said.contains(bar), "{said}");
    }
}

#[test]
fn narrow_bars_do_not_split_their_row() {
    let run = Watched::new("file-leases", "traffic");
    let words = words(&picture(&run, run.recording.last(), LAPTOP).list);
    let row = words.iter().find(|word| word.text == "Client 1's lease").expect("it is named").area.y;
    let bar = words.iter().find(|word| word.text == "granted").expect("it is labeled").area.y;
    assert!((row - bar).abs() < 2.0, "{row} and {bar}");
}

#[test]
fn the_axis_starts_where_the_spans_are_cut_off() {
    let mut run = Watched::new("file-leases", "traffic");
    run.recording.record_to(91);
    let shown = texts(&picture(&run, 90, LAPTOP).list);
    assert!(shown.contains("1200 ms") && !shown.contains("1000 ms"), "{shown}");
}

#[test]
fn on_a_low_projector_the_caption_gives_way_before_any_part() {
    let shown = texts(&picture(&Watched::new("lease-lock", "paused-client"), 14, (Screen::Room, (1366.0, 410.0))).list);
    assert!(shown.contains("C's lease") && shown.contains("token 1") && !shown.contains("Only part"), "{shown}");
}

#[test]
fn every_picture_follows_its_run_and_can_be_read() {
    let mut found = Found::new();
    for entry in entries().iter().filter(|entry| entry.algorithm(&Plan::new(entry.card)).picture_title().is_some()) {
        for (index, scenario) in (entry.scenarios)().iter().enumerate() {
            let run = Watched::new(entry.card.id, scenario.id);
            let events = [0, 1, 3, 5, 8].map(|eighths| run.recording.last().min(64) * eighths / 8);
            let moves = events.iter().any(|event| in_words(&run, *event) != in_words(&run, 0));
            assert!(moves || index > 0, "the picture of {} never changes", entry.card.id);
            for (event, screen) in events.into_iter().flat_map(|event| SCREENS.map(|screen| (event, screen))) {
                let list = picture(&run, event, screen).list;
                let place = format!("{}/{} at {event} on {:?}", entry.card.id, scenario.id, screen.0);
                let mut note = |kind, detail: &str| found.entry(kind).or_default().push(format!("{place}: {detail}"));
                let (words, all) = (words(&list), texts(&list));
                if all.contains("The picture is incomplete") {
                    note("fails", &all);
                }
                // A later scenario may be about a system that is too large to show in full.
                if index == 0 && all.contains("Only part of the picture") {
                    note("is cut", "");
                }
                for (position, word) in words.iter().enumerate() {
                    let area = word.area;
                    if area.x < 0.0 || area.y < 0.0 || area.right() > list.width || area.bottom() > list.height {
                        note("leaves the picture", &word.text);
                    }
                    if let Some(other) = words[..position].iter().find(|other| other.area.intersects(&area)) {
                        note("overlaps", &format!("{} and {}", word.text, other.text));
                    }
                    if screen.0 == Screen::Room && word.size < 22.0 {
                        note("is too small", &word.text);
                    }
                }
            }
        }
    }
    report(&found);
}

//! What stands beyond the line of now while a run is watched: rings, trees, and fields of many processes.

use std::collections::BTreeSet;

use orrery::explore::idea;
use orrery::model::ProcessId;
use orrery::paint::svg::{SvgOptions, svg};
use orrery::scene::draw::display_list::{DisplayList, DrawItem, HitShape, HitTarget};
use orrery::scene::draw::path::Point;
use orrery::scene::draw::text::FontTable;
use orrery::scene::draw::theme::Theme;
use orrery::scene::input::scene_input::SceneInput;
use orrery::scene::simple::{Layout, NowPanelOptions, Options, Screen, simple};
use orrery::trace::Recording;

use super::overlaps::{Found, written};
use super::watched::recorded;
use crate::support::golden::golden;

/// Screens with their sizes, and the room that buttons take beyond now: a laptop, a phone, and rooms.
const SCREENS: [(Screen, f32, f32, f32); 5] = [
    (Screen::Laptop, 1366.0, 441.0, 296.0),
    (Screen::Phone, 390.0, 628.0, 84.0),
    (Screen::Room, 1366.0, 616.0, 0.0),
    (Screen::Room, 1024.0, 560.0, 0.0),
    (Screen::Room, 1920.0, 860.0, 0.0),
];

fn options(recording: &Recording, event: u32, screen: Screen, acts: f32) -> Options {
    let heading = idea(recording.algorithm().card().id).map_or(String::new(), |idea| idea.heading.to_owned());
    let now = Some(NowPanelOptions { buttons_width: acts, heading, ..NowPanelOptions::default() });
    Options { screen, now_panel: now, lit: [event].into_iter().collect(), ..Options::default() }
}

fn drawn(recording: &Recording, event: u32, (screen, width, height, acts): (Screen, f32, f32, f32)) -> DisplayList {
    let input = SceneInput::at(recording, event, &FontTable);
    simple(&input, &options(recording, event, screen, acts), width, height)
}

#[test]
fn rings_trees_and_many_processes() {
    for (name, algorithm, scenario, event, screen, theme) in [
        ("watched_ring.svg", "chord", "ten-nodes", 3, 0, Theme::Light),
        ("watched_ring_phone.svg", "chang-roberts", "figure", 6, 1, Theme::Dark),
        ("watched_tree.svg", "echo-pif", "grid", 5, 0, Theme::Light),
        ("watched_many.svg", "rumor-mongering", "residue", 328, 0, Theme::Light),
    ] {
        let list = drawn(&recorded(algorithm, Some(scenario)), event, SCREENS[screen]);
        golden(name, &svg(&list, theme, &SvgOptions { title: "A run that is watched", ..SvgOptions::default() }));
    }
}

/// Discs of processes beyond now, each with its process.
fn discs(list: &DisplayList) -> Vec<(Point, f32, u16)> {
    let disc = |hit: &orrery::scene::draw::display_list::Hit| match (hit.id, hit.shape) {
        (HitTarget::Process(process), HitShape::Circle(at, radius)) => Some((at, radius, process)),
        _ => None,
    };
    list.hits.iter().filter_map(disc).collect()
}

/// Discs on discs, words on the discs of others, words that are too small for a room, and what leaves the picture.
pub fn crowded(list: &DisplayList, is_presenting: bool, place: &str, found: &mut Found) {
    let discs = discs(list);
    for (number, (at, radius, process)) in discs.iter().enumerate() {
        let name = ProcessId(*process);
        if discs[..number].iter().any(|(other, size, _)| at.distance(*other) < radius + size - 1.0) {
            found.entry("a process on another").or_default().push(format!("{place}: {name}"));
        }
        if at.x < *radius || at.y < *radius || at.x + radius > list.width || at.y + radius > list.height {
            found.entry("a process beyond the edge").or_default().push(format!("{place}: {name}"));
        }
    }
    for item in &list.items {
        let DrawItem::Text(text) = item else { continue };
        if is_presenting && text.face.size < 21.9 {
            let size = text.face.size;
            found
                .entry("a word too small for a room")
                .or_default()
                .push(format!("{place}: “{}”, {size} px", text.text));
        }
    }
}

/// At each event of these runs, on each screen.
#[test]
fn everything_beyond_now_has_its_place() {
    let mut found = Found::new();
    for (algorithm, scenario) in [
        ("chord", "ten-nodes"),
        ("chord", "a-successor-crashes"),
        ("consistent-hashing", "a-node-joins"),
        ("consistent-hashing", "virtual-nodes"),
        ("token-ring-mutex", "ring-order"),
        ("chang-roberts", "figure"),
        ("dijkstra-scholten", "tree-of-work"),
        ("echo-pif", "two-waves"),
        ("plumtree", "a-branch-breaks"),
        ("rumor-mongering", "push-tail"),
        ("rumor-mongering", "residue"),
    ] {
        let recording = recorded(algorithm, Some(scenario));
        for event in 1..=recording.last().min(60) {
            for screen in SCREENS {
                let place = format!("{algorithm} {scenario}, event {event}, {:?} {} px", screen.0, screen.1);
                let list = drawn(&recording, event, screen);
                written(&list, &place, &mut found);
                crowded(&list, screen.0 == Screen::Room, &place, &mut found);
            }
        }
    }
    super::watched::report(&found);
}

/// Each of two hundred processes can be touched, and a message to one without a lane ends at its disc.
#[test]
fn many_processes_are_all_there() {
    let recording = recorded("rumor-mongering", Some("two-hundred"));
    let screen = SCREENS[0];
    let mut without_lane = 0;
    for event in [40, 60, 80] {
        let list = drawn(&recording, event, screen);
        let all: BTreeSet<u16> = discs(&list).into_iter().map(|(_, _, process)| process).collect();
        assert_eq!(all.len(), 200);
        let input = SceneInput::at(&recording, event, &FontTable);
        let layout = Layout::of(&input, &options(&recording, event, screen.0, screen.3), screen.1, screen.2);
        assert!(layout.lanes().len() <= 5);
        for hit in &list.hits {
            let (HitTarget::Message(serial), HitShape::Segment(_, end)) = (hit.id, hit.shape) else { continue };
            let to = recording.message(serial).expect("it was sent").id.to;
            if layout.lane(to).is_none() {
                let near =
                    |(at, radius, process): &(Point, f32, u16)| *process == to.0 && at.distance(end) < radius + 8.0;
                assert!(discs(&list).iter().any(near), "event {event}: the message to {to} ends elsewhere");
                without_lane += 1;
            }
        }
    }
    assert!(without_lane > 0);
}

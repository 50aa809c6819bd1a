//! Rings, trees, and large runs in the Network picture.

use std::collections::BTreeSet;

use orrery::model::ProcessId;
use orrery::scene::draw::display_list::{DisplayList, Hit, HitShape, HitTarget};
use orrery::scene::draw::path::Point;
use orrery_scene::internal::{RunOptions, Screen, network_view};

use super::watched::Found;
use super::watched::{LAPTOP, Watched, report};
use crate::support::run_view::{SCREENS, picture, words};

/// Every disc of a process, with its center and radius.
pub fn discs(list: &DisplayList) -> Vec<(Point, f32, u16)> {
    let disc = |hit: &Hit| match (hit.id, hit.shape) {
        (HitTarget::Process(process), HitShape::Circle(at, radius)) => Some((at, radius, process)),
        _ => None,
    };
    list.hits.iter().filter_map(disc).collect()
}

pub fn check(list: &DisplayList, place: &str, found: &mut Found) {
    let (discs, words) = (discs(list), words(list));
    for (index, (at, radius, process)) in discs.iter().enumerate() {
        let name = ProcessId(*process);
        if discs[..index].iter().any(|(other, size, _)| at.distance(*other) < radius + size - 1.0) {
            found.entry("a process on another").or_default().push(format!("{place}: {name}"));
        }
        if at.x < *radius || at.y < *radius || at.x + radius > list.width || at.y + radius > list.height {
            found.entry("a process beyond the edge").or_default().push(format!("{place}: {name}"));
        }
    }
    for (index, word) in words.iter().enumerate() {
        if words[..index].iter().any(|other| other.area.intersects(&word.area)) {
            found.entry("a word on another").or_default().push(format!("{place}: {}", word.text));
        }
    }
}

#[test]
fn every_process_of_a_ring_or_tree_has_its_place_at_every_step() {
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
        let run = Watched::new(algorithm, scenario);
        for event in 1..=run.recording.last().min(60) {
            for (screen, size) in SCREENS.into_iter().chain([(Screen::Room, (1920.0, 860.0))]) {
                let options = RunOptions { screen, ..RunOptions::default() };
                let list = network_view(&run.input(event as f32), &run.outline, &options, size).list;
                check(&list, &format!("{algorithm} {scenario}, event {event}, {screen:?} {} px", size.0), &mut found);
            }
        }
    }
    report(&found);
}

/// Each of two hundred processes can be clicked, and any of them can be given a lane.
#[test]
fn many_processes_are_all_there() {
    let run = Watched::new("rumor-mongering", "two-hundred");
    for event in [40, 60, 80] {
        let options = RunOptions { pinned_lanes: vec![ProcessId(199)], ..RunOptions::default() };
        let network = network_view(&run.input(event as f32), &run.outline, &options, LAPTOP.1);
        let all: BTreeSet<u16> = discs(&network.list).into_iter().map(|(_, _, process)| process).collect();
        assert!(network.table.rows.iter().any(|row| row.process == ProcessId(199)));
        let picture = picture(&run.input(event as f32), &run.outline, &options, LAPTOP.1);
        assert_eq!((all.len(), picture.geometry.lanes.len()), (200, 5));
        let acting = run.recording.row(event).and_then(|row| row.at_process()).expect("a process acts");
        assert!(picture.geometry.lane(acting).is_some() && picture.geometry.lane(ProcessId(199)).is_some());
        assert!(words(&picture.list).iter().any(|word| word.text == "195 more"));
    }
}

//! What stands right of now while a run is watched, and what is written in its picture: in every algorithm, at every event.

use std::collections::BTreeMap;

use orrery::catalog;
use orrery::explore::idea;
use orrery::paint::svg::{SvgOptions, svg};
use orrery::scene::draw::display_list::{DisplayList, DrawItem, HitShape, HitTarget};
use orrery::scene::draw::text::FontTable;
use orrery::scene::draw::theme::Theme;
use orrery::scene::input::scene_input::SceneInput;
use orrery::scene::simple::{NowPanelOptions, Options, Screen, simple};
use orrery::sim::DeliveryStatus;
use orrery::trace::Recording;

use super::overlaps::{Found, written};
use super::watched::{recorded, report};
use crate::support::golden::golden;

/// The picture in windows of 1366 × 657, 1280 × 720 and 390 × 844 px, and the room that buttons take beyond now.
const SIZES: [(Screen, f32, f32, f32); 3] = [
    (Screen::Laptop, 1366.0, 441.0, 296.0),
    (Screen::Laptop, 1280.0, 504.0, 296.0),
    (Screen::Phone, 390.0, 628.0, 84.0),
];
/// Least angle between two messages of one event, in degrees.
const APART: f32 = 4.0;

fn drawn(recording: &Recording, event: u32, (screen, width, height, acts): (Screen, f32, f32, f32)) -> DisplayList {
    let heading = idea(recording.algorithm().card().id).map_or(String::new(), |idea| idea.heading.to_owned());
    let now = Some(NowPanelOptions { buttons_width: acts, heading, ..NowPanelOptions::default() });
    let options = Options { screen, now_panel: now, lit: [event].into_iter().collect(), ..Options::default() };
    simple(&SceneInput::at(recording, event, &FontTable), &options, width, height)
}

fn text(item: &DrawItem) -> Option<&str> {
    match item {
        DrawItem::Text(text) => Some(&text.text),
        _ => None,
    }
}

fn texts(list: &DisplayList) -> Vec<&str> {
    list.items.iter().filter_map(text).collect()
}

#[test]
fn phases_states_counts_and_contradictions() {
    for (name, algorithm, scenario, event, size, theme) in [
        ("watched_phases.svg", "pbft", "three-phases", 12, 0, Theme::Light),
        ("watched_ballots.svg", "paxos", "one-proposer", 12, 0, Theme::Light),
        ("watched_doubt.svg", "two-phase-commit", "one-no", 9, 0, Theme::Light),
        ("watched_doubt_phone.svg", "two-phase-commit", "one-no", 9, 2, Theme::Light),
        ("watched_cells.svg", "crdt-counters", "two-halves", 18, 1, Theme::Dark),
        ("watched_violated.svg", "raft", "vote-forgotten", 12, 0, Theme::Light),
        ("watched_violated_phone.svg", "raft", "vote-forgotten", 12, 2, Theme::Dark),
    ] {
        let list = drawn(&recorded(algorithm, Some(scenario)), event, SIZES[size]);
        golden(name, &svg(&list, theme, &SvgOptions { title: "A run that is watched", ..SvgOptions::default() }));
    }
}

/// At the event that breaks a property, the property stands in a few words, and something is lit.
#[test]
fn a_violation_says_which_property_is_broken() {
    let mut found = Found::new();
    let mut joined = 0;
    for entry in catalog::ALL {
        for shipped in (entry.scenarios)() {
            let recording = recorded(entry.card.id, Some(shipped.id));
            let mut events: Vec<u32> = recording.head().violations().iter().map(|broken| broken.event).collect();
            events.dedup();
            for event in events {
                let world = recording.world_at(event);
                let broken = world.violations().iter().find(|broken| broken.event == event).expect("it is broken");
                let acted = recording.row(event).and_then(|row| row.at_process());
                let evidence = world.evidence(broken.property, acted);
                joined += u32::from(evidence.conflict.is_some());
                for size in SIZES {
                    let place = format!("{} {}, event {event}, {} px", entry.card.id, shipped.id, size.1);
                    let list = drawn(&recording, event, size);
                    written(&list, &place, &mut found);
                    let says = texts(&list).join(" ").contains(evidence.label);
                    if !says && shipped.plan.processes <= 12 {
                        found.entry("no word of the property").or_default().push(place);
                    }
                }
            }
        }
    }
    assert!(joined > 40, "only {joined} violations name who contradicts whom");
    report(&found);
}

/// Every property of every algorithm has words that are short enough for the picture.
#[test]
fn every_property_has_a_few_words() {
    for entry in catalog::ALL {
        let recording = recorded(entry.card.id, None);
        for (info, place) in recording.algorithm().properties().iter().zip(0u8..) {
            let words = recording.head().evidence(place, None).label;
            // Some names are short enough themselves: “everybody decides”.
            assert!(words != info.name || words.contains(' '), "{}: {}", entry.card.id, info.name);
            assert!(words.chars().count() <= 34, "{}: “{words}” is too long", entry.card.id);
        }
    }
}

/// A broadcast does not look like a chain: messages of one kind leave their event at least 4° apart.
#[test]
fn messages_of_one_event_leave_apart() {
    let mut found = Found::new();
    for entry in catalog::ALL {
        let recording = recorded(entry.card.id, None);
        for event in 0..=recording.last() {
            let list = drawn(&recording, event, SIZES[0]);
            let mut leaving: BTreeMap<(u32, u16), Vec<(f32, u16)>> = BTreeMap::new();
            for hit in &list.hits {
                let (HitTarget::Message(serial), HitShape::Segment(from, to)) = (hit.id, hit.shape) else { continue };
                let row = recording.message(serial).expect("it was sent");
                let arrived = matches!(row.fate, DeliveryStatus::Delivered | DeliveryStatus::Ignored);
                // The lanes begin at 64 px: farther left their sender has left the paper.
                if row.sent > 0 && arrived && row.ended <= event && from.x > 66.0 {
                    let way = to - from;
                    leaving
                        .entry((row.sent, row.kind))
                        .or_default()
                        .push((way.y.atan2(way.x).to_degrees(), row.id.to.0));
                }
            }
            for ((sent, _), mut ways) in leaving {
                ways.sort_by(|a, b| a.0.total_cmp(&b.0));
                for pair in ways.windows(2).filter(|pair| pair[0].1 != pair[1].1) {
                    let apart = pair[1].0 - pair[0].0;
                    if apart < APART {
                        let place = format!("{}, event {event}: {apart}° at event {sent}", entry.card.id);
                        found.entry("messages that look like one").or_default().push(place);
                    }
                }
            }
        }
    }
    report(&found);
}

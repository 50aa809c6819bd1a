//! The picture of a run that is watched: the processes keep their places, and the paper with their history moves.

use orrery::catalog;
use orrery::paint::svg::{SvgOptions, svg};
use orrery::scene::draw::display_list::{DisplayList, HitShape, HitTarget};
use orrery::scene::draw::path::Point;
use orrery::scene::draw::text::FontTable;
use orrery::scene::draw::theme::Theme;
use orrery::scene::input::scene_input::SceneInput;
use orrery::scene::simple::{NowPanelOptions, Options, Screen, simple};
use orrery::trace::Recording;
use std::rc::Rc;

use super::overlaps::Found;
use crate::support::golden::golden;

pub fn recorded(algorithm: &str, scenario: Option<&str>) -> Recording {
    let entry = catalog::find(algorithm).expect("in the catalogue");
    let shipped = scenario.map_or_else(|| (entry.scenarios)().remove(0), |id| entry.scenario(id).expect("it ships"));
    let plan = Rc::new(shipped.plan.clone());
    let mut recording = Recording::new(entry.algorithm(&plan), plan, Vec::new());
    recording.record_to(shipped.events);
    recording
}

fn drawn(recording: &Recording, moment: f32, carried: f32, screen: Screen) -> DisplayList {
    let acts = match screen {
        Screen::Phone => 84.0,
        Screen::Room => 0.0,
        Screen::Laptop | Screen::Card => 296.0,
    };
    let now = NowPanelOptions { buttons_width: acts, ..NowPanelOptions::default() };
    let mut options = Options { screen, scroll_lag: 1.0 - carried, now_panel: Some(now), ..Options::default() };
    options.lit.insert(moment as u32);
    let (width, height) = match screen {
        Screen::Phone => (390.0, 628.0),
        Screen::Room => (1366.0, 616.0),
        _ => (1366.0, 441.0),
    };
    simple(&SceneInput::between(recording, moment, &FontTable), &options, width, height)
}

fn place(list: &DisplayList, target: HitTarget) -> Point {
    let hit = list.hits.iter().rfind(|hit| hit.id == target).expect("it is drawn");
    match hit.shape {
        HitShape::Circle(at, _) => at,
        _ => panic!("{target:?} has no middle"),
    }
}

#[test]
fn the_first_election() {
    let recording = recorded("raft", Some("cold-start"));
    for (name, event, screen, theme) in [
        ("watched_start.svg", 0.0, Screen::Laptop, Theme::Light),
        ("watched_leader.svg", 7.0, Screen::Laptop, Theme::Light),
        ("watched_leader_dark.svg", 7.0, Screen::Laptop, Theme::Dark),
        ("watched_leader_phone.svg", 7.0, Screen::Phone, Theme::Light),
        ("watched_leader_room.svg", 7.0, Screen::Room, Theme::Projector),
    ] {
        let list = drawn(&recording, event, 1.0, screen);
        golden(name, &svg(&list, theme, &SvgOptions { title: "The first election", ..SvgOptions::default() }));
    }
}

/// An event is written beside its process, and the paper carries it away without a leap. The processes keep their places.
#[test]
fn the_paper_moves_and_the_processes_stay() {
    let recording = recorded("raft", Some("cold-start"));
    for event in 2..17 {
        let Some(process) = recording.row(event).and_then(|row| row.at_process()) else { continue };
        let mut before = None;
        for part in 0..=10u8 {
            let list = drawn(&recording, event as f32, f32::from(part) / 10.0, Screen::Laptop);
            let (mark, disc) = (place(&list, HitTarget::Event(event)), place(&list, HitTarget::Process(process.0)));
            assert_eq!(disc.x, 760.0);
            let away = disc.x - mark.x;
            if part == 0 {
                assert!((away - 34.0).abs() < 0.1, "event {event} is written {away} px from now");
            }
            let leap = before.map_or(0.0, |before: f32| away - before);
            assert!((0.0..20.0).contains(&leap), "event {event}: {leap} px");
            before = Some(away);
        }
        // What rests now stands where it stands when the next message comes.
        let (rests, comes) = (drawn(&recording, event as f32, 1.0, Screen::Laptop), event as f32 + 0.5);
        let later = drawn(&recording, comes, 1.0, Screen::Laptop);
        assert_eq!(place(&rests, HitTarget::Event(event)), place(&later, HitTarget::Event(event)));
    }
}

/// Fails with some of the places of each kind of mistake.
pub fn report(found: &Found) {
    let report: Vec<String> = found
        .iter()
        .map(|(kind, places)| {
            format!("{kind}: {} times, as in {}", places.len(), places[..places.len().min(12)].join("\n    "))
        })
        .collect();
    assert!(found.is_empty(), "\n{}", report.join("\n"));
}

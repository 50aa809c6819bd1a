//! The released charts stand on the diagram's time axis, whichever it is and wherever time runs, and know how much room they may take.

use orrery::catalog;
use orrery::model::ProcessId;
use orrery::paint::svg::{SvgOptions, svg};
use orrery::scene::charts::space::ChartSpace;
use orrery::scene::draw::display_list::{DisplayList, DrawItem, HitTarget};
use orrery::scene::draw::theme::{Theme, Tone};
use orrery::scene::input::geometry::{DiagramGeometry, Viewport};
use orrery::scene::input::time_scale::TimeAxis;
use orrery::session::{DiagramMessage, LensMessage, PlaybackMessage, Session, ViewMessage};
use orrery::sim::{DeliveryStatus, Plan};
use orrery::trace::NEVER;

use crate::support::golden as kept;
use crate::support::released::diagram;
use crate::support::sessions::open;
use kept::golden;

fn writes() -> Session {
    let mut session = open("raft", "two-crowns");
    session.update(ViewMessage::ToggleCharts);
    session
}

fn texts(list: &DisplayList) -> Vec<&str> {
    let mut texts = Vec::new();
    for item in &list.items {
        if let DrawItem::Text(text) = item {
            texts.push(text.text.as_str());
        }
    }
    texts
}

#[test]
fn on_every_axis_and_wherever_time_runs() {
    let mut session = writes();
    let options = SvgOptions { background: Some(Tone::Canvas), ..SvgOptions::default() };
    golden("released_charts.svg", &svg(&diagram(&session, (1046.0, 620.0)), Theme::Light, &options));
    for axis in TimeAxis::ALL {
        session.update(ViewMessage::SetAxis(axis));
        for turned in [false, true] {
            session.view.looks.turned = Some(turned);
            assert!(texts(&diagram(&session, (1046.0, 620.0))).contains(&"in flight"), "{axis:?}");
        }
    }
}

#[test]
fn through_the_eyes_of_a_process() {
    let mut session = writes();
    session.update(LensMessage::SeeAs(Some(ProcessId(2))));
    session.update(ViewMessage::SetAxis(TimeAxis::Local));
    let list = diagram(session.visible(), (1046.0, 620.0));
    assert!(texts(&list).contains(&"in flight"), "charts are drawn");
    let whole = session.chart_rows();
    let known = session.visible().chart_rows();
    let count = |rows: &[orrery::session::ChartRow]| -> u32 {
        let counts = rows.iter().filter(|row| row.name.starts_with("in flight"));
        counts.flat_map(|row| row.values.iter()).map(|count| count.parse::<u32>().expect("a count")).sum()
    };
    assert_ne!(count(&whole), count(&known), "what became of messages is not known");
}

#[test]
fn a_request_is_a_bar_that_says_how_it_ended() {
    let mut session = writes();
    session.update(PlaybackMessage::Newest);
    let list = diagram(&session, (1046.0, 620.0));
    let ends = ["It returns its result at step", "No result yet."];
    for end in ends {
        let bar = list.hits.iter().find(|hit| matches!(hit.id, HitTarget::Event(_)) && hit.label.contains(end));
        assert!(bar.is_some(), "no bar says “{end}”");
    }
}

/// The whole run in sight: the greatest number of messages in flight at one depth, counted by hand.
#[test]
fn on_the_axis_of_depth_in_flight_means_sent_by_that_depth_and_not_received_by_it() {
    for (id, scenario) in [("raft", "two-crowns"), ("raft", "cold-start"), ("two-phase-commit", "both-voted-yes")] {
        let Some(entry) = catalog::find(id) else { panic!("{id} is in the catalogue") };
        let shipped = entry.scenario(scenario).unwrap_or_else(|| panic!("{id} has no scenario {scenario}"));
        let mut session = Session::shipped(entry, shipped);
        session.update(ViewMessage::ToggleCharts);
        session.update(ViewMessage::SetAxis(TimeAxis::Logical));
        session.update(PlaybackMessage::Newest);
        session.update(DiagramMessage::Fit);
        let recording = session.recording();
        let depth = |event: u32, process: ProcessId| {
            let history = recording.causal_order();
            let own = history.events_of(process).iter().rfind(|own| **own <= event).copied().unwrap_or(0);
            recording.row(own).map_or(0, |row| row.lamport)
        };
        let deepest = (0..=recording.last()).filter_map(|event| recording.row(event)).map(|row| row.lamport).max();
        let mut most = 0;
        for at in 0..=deepest.unwrap_or(0) {
            let flies = |serial: &u32| {
                let row = recording.message(*serial).expect("recorded");
                let sent = depth(row.sent, row.id.from) <= at;
                // What meets a crashed process ends after the last event there, and so at the depth of that event.
                let until = depth(row.ended.min(recording.last()), row.id.to);
                let here =
                    row.ended == NEVER || until > at || (row.fate == DeliveryStatus::ReceiverDown && until == at);
                sent && here && row.ended != row.sent
            };
            most = most.max((0..recording.messages()).filter(flies).count());
        }
        let list = diagram(&session, (4000.0, 620.0));
        let range = format!("0–{most}");
        assert!(texts(&list).contains(&range.as_str()), "{id} {scenario}: {range} is not among {:?}", texts(&list));
    }
}

#[test]
fn lanes_come_first_and_charts_have_at_most_their_part() {
    let entry = catalog::find("raft").expect("in the catalogue");
    for processes in [3, 5, 9, 20, 60] {
        let session = Session::with_plan(entry, Plan::new(entry.card).processes(processes), 30, 10);
        let input = session.scene_input(10.0, None, 1.0);
        for vertical in [false, true] {
            let view = Viewport { first: 0.0, per_step: 16.0, vertical };
            for room in (20..1400).step_by(20) {
                let room = room as f32;
                let size = if vertical { (room, 600.0) } else { (1000.0, room) };
                let Some(share) = ChartSpace::of(&input, view, size) else {
                    assert!(room < 260.0, "{processes} processes, {room} px: no charts");
                    continue;
                };
                let left = room - share.taken;
                assert!(left >= 119.0 && left >= room * 0.4, "{processes} processes, {room} px: {share:?}");
                let frame = match vertical {
                    true => DiagramGeometry::of(&input, view, left, 600.0),
                    false => DiagramGeometry::of(&input, view, 1000.0, left),
                };
                let crowded = frame.is_crowded();
                assert!(!crowded || share.taken <= room * 0.42, "{processes} processes, {room} px: {share:?}");
            }
        }
    }
}

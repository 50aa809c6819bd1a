//! The messages of the current step stand out, and their labels can't be taken for those of other messages.

use orrery::scene::draw::display_list::{DrawItem, HitShape, HitTarget};
use orrery::scene::draw::path::{PathSegment, Point, Rect, segment_distance};
use orrery::scene::draw::theme::Tone;
use orrery_scene::internal::RunPicture;

use super::landmarks::Told;
use super::watched::texts;
use crate::support::run_view::words;

/// In each of these steps, the messages that it receives and sends have several other arrows around them.
const CROWDED: [(&str, &str, u32); 5] = [
    ("total-order-sequencer", "race", 6),
    ("percolator", "transfer", 5),
    ("hotstuff", "pipeline", 7),
    ("viewstamped-replication", "one-write", 5),
    ("chandra-toueg", "one-round", 6),
];

/// The messages that the step receives and sends.
fn of_step(told: &Told, step: u32) -> Vec<u32> {
    let recording = &told.run.recording;
    recording.sent_between(step, step).chain([recording.row(step).unwrap().message]).collect()
}

fn label(told: &Told, serial: u32) -> Option<Rect> {
    told.shapes(HitTarget::Message(serial)).find_map(|shape| match shape {
        HitShape::Rect(area) => Some(*area),
        _ => None,
    })
}

fn pieces(told: &Told, serial: u32) -> Vec<(Point, Point)> {
    let piece = |shape: &HitShape| if let HitShape::Segment(from, to) = shape { Some((*from, *to)) } else { None };
    told.shapes(HitTarget::Message(serial)).filter_map(piece).collect()
}

#[test]
fn the_labels_of_a_step_stay_off_the_strong_arrows_of_other_messages() {
    for (algorithm, scenario, step) in CROWDED {
        let told = Told::at(algorithm, scenario, step);
        let labels: Vec<_> = of_step(&told, step).into_iter().filter_map(|it| Some((it, label(&told, it)?))).collect();
        assert!(!labels.is_empty(), "{algorithm}");
        for (own, area) in labels {
            for other in told.run.recording.sent_between(0, step).filter(|other| *other != own) {
                let is_covered = pieces(&told, other).iter().any(|(from, to)| area.is_crossed(*from, *to));
                assert!(!is_covered || told.arrow_opacity(other) < Some(0.8), "{algorithm}: {own} covers {other}");
            }
        }
    }
}

#[test]
fn a_box_beside_its_arrow_points_at_it() {
    let mut pointer_count = 0;
    for (algorithm, scenario, step) in CROWDED {
        let told = Told::at(algorithm, scenario, step);
        let serial = told.run.recording.row(step).unwrap().message;
        let (area, pieces) = (label(&told, serial).unwrap(), pieces(&told, serial));
        if pieces.iter().any(|(from, to)| area.is_crossed(*from, *to)) {
            continue;
        }
        let joins_them = |item: &DrawItem| match item {
            DrawItem::Path { path, .. } => match path.0[..] {
                [PathSegment::Move(base), PathSegment::Line(tip), ..] => {
                    area.distance(base) < 1.0 && pieces.iter().any(|(from, to)| segment_distance(tip, *from, *to) < 1.0)
                }
                _ => false,
            },
            _ => false,
        };
        assert!(told.picture.list.items.iter().any(joins_them), "{algorithm}");
        pointer_count += 1;
    }
    assert!(pointer_count > 0);
}

#[test]
fn only_the_messages_of_the_step_have_boxes() {
    let RunPicture { list, geometry, .. } = Told::at("viewstamped-replication", "one-write", 5).picture;
    let boxes = list.items.iter().filter(|item| {
        matches!(item, DrawItem::Rect { rect, radius: 5.0, stroke: Some(_), .. } if geometry.plot.intersects(rect))
    });
    assert_eq!(boxes.count(), 2);
    assert!(texts(&list).contains("PREPARE op 1"), "the request that it answers keeps its values");
}

#[test]
fn the_yellow_of_a_new_message_reaches_its_receiver() {
    let told = Told::at("raft", "cold-start", 2);
    let (_, end) = pieces(&told, told.run.recording.row(2).unwrap().first_sent).pop().unwrap();
    assert!(told.picture.list.items.iter().any(|item| {
        matches!(item, DrawItem::Line { to, stroke, .. } if stroke.tone == Tone::Selection && to.distance(end) < 1.0)
    }));
}

#[test]
fn the_broadcasts_of_other_processes_fade_behind_that_of_the_step() {
    for (algorithm, scenario, step) in [("pbft", "three-phases", 5), ("reliable-broadcast", "eager", 5)] {
        let told = Told::at(algorithm, scenario, step);
        let (recording, actor) = (&told.run.recording, told.run.recording.row(step).unwrap().process);
        let mut others = recording
            .sent_between(step - 3, step - 1)
            .filter(|serial| recording.message(*serial).is_some_and(|row| row.ended > step && row.id.to != actor));
        assert!(others.clone().count() > 2);
        assert!(others.all(|serial| told.arrow_opacity(serial) < Some(0.5)), "{algorithm}");
    }
}

#[test]
fn a_short_run_uses_most_of_the_width() {
    let told = Told::at("reliable-broadcast", "eager", 5);
    let (plot, (start, _)) = (told.picture.geometry.plot, pieces(&told, 0)[0]);
    assert!(start.x < plot.x + 0.25 * plot.w, "{start:?} in {plot:?}");
}

#[test]
fn among_few_arrows_a_name_has_the_key_that_tells_it_apart() {
    let RunPicture { list, geometry, .. } = Told::at("nakamoto", "fork", 7).picture;
    let in_plot = words(&list).into_iter().filter(|word| word.area.intersects(&geometry.plot));
    let shown = in_plot.map(|word| word.text).collect::<String>().replace(' ', "");
    let counts = ["BLOCK", "BLOCK“a1”", "BLOCK“b1”"].map(|label| shown.matches(label).count());
    assert_eq!(counts, [4, 3, 1], "{shown}");
}

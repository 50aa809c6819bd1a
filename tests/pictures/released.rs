//! The painters that earlier releases made public still draw, and they line up with `space_time` and `arena`.

use orrery::faults::Fault;
use orrery::model::ProcessId;
use orrery::paint::svg::{SvgOptions, svg};
use orrery::scene::arena::{self, arena, arena_geometry};
use orrery::scene::diagram::compare::{ComparedMoments, compare, overlay};
use orrery::scene::diagram::labels::{LabelKind, LabelLayout};
use orrery::scene::diagram::space_time::space_time;
use orrery::scene::diagram::{
    abandoned, cut, event_slide, event_timestamps, explained, fog, folded, hidden_lanes, lanes, pair, signs, spans,
    timeline,
};
use orrery::scene::draw::display_list::{DisplayList, DrawItem, Glyph, HitShape, HitTarget};
use orrery::scene::draw::glyph::GlyphKind;
use orrery::scene::draw::path::pt;
use orrery::scene::draw::theme::{Theme, Tone};
use orrery::scene::input::arrangement::ArenaLayout;
use orrery::scene::input::geometry::{DiagramGeometry, Viewport};
use orrery::scene::input::lane_order::LaneOrder;
use orrery::scene::input::scene_input::SceneInput;
use orrery::scene::input::time_scale::TimeAxis;
use orrery::scene::input::timestamps::TimestampKind;
use orrery::scene::overview::legend::LegendMark;
use orrery::scene::overview::{minimap, page_frame, scrubber};
use orrery::session::{
    ActMessage, CausalityMessage, CompareMessage, LensMessage, PlaybackMessage, Session, Shown, ViewMessage,
};
use orrery::sim::Action;
use orrery::trace::RunComparison;

use crate::support::golden::golden;
use crate::support::released::diagram;
use crate::support::sessions::open;

const SIZE: (f32, f32) = (1046.0, 384.0);
const VIEW: Viewport = Viewport { first: 0.0, per_step: 22.0, vertical: false };

/// What a layer is drawn from and on.
struct Sheet<'a> {
    list: DisplayList,
    labels: LabelLayout<'a>,
    geometry: &'a DiagramGeometry,
    input: &'a SceneInput<'a>,
}

/// Checks that a layer adds something to an empty picture of this moment.
fn draws(name: &str, shown: &Shown, view: Viewport, layer: impl FnOnce(&mut Sheet<'_>)) {
    let input = &shown.scene_input(shown.playback.event as f32, None, 1.0);
    let geometry = &DiagramGeometry::of(input, view, SIZE.0, SIZE.1);
    let labels = LabelLayout::new(input, geometry.plot());
    let mut sheet = Sheet { list: DisplayList::new(SIZE.0, SIZE.1), labels, geometry, input };
    layer(&mut sheet);
    sheet.labels.write(&mut sheet.list);
    let is_visible = |item: &DrawItem| !matches!(item, DrawItem::Push(_) | DrawItem::Pop);
    assert!(sheet.list.items.iter().any(is_visible), "{name} draws nothing");
}

fn crowns(event: u32) -> Session {
    let mut session = open("raft", "two-crowns");
    session.update(PlaybackMessage::Seek(event));
    session
}

/// A fork in which a process crashes during the first election.
fn forked() -> Session {
    let mut session = crowns(12);
    session.update(ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(3) })));
    session.update(PlaybackMessage::Step(12));
    session
}

fn keep(name: &str, list: &DisplayList) {
    golden(name, &svg(list, Theme::Light, &SvgOptions { background: Some(Tone::Canvas), ..SvgOptions::default() }));
}

#[test]
fn every_layer_of_a_plain_diagram_draws() {
    let mut session = crowns(34);
    session.update(ViewMessage::SetTimestamps(TimestampKind::Lamport));
    let run = |name: &str, layer: fn(&mut Sheet<'_>)| draws(name, &session, VIEW, layer);
    run("names", |it| lanes::draw_names(&mut it.list, it.geometry, it.input));
    run("lanes", |it| _ = lanes::draw(&mut it.list, it.geometry, it.input, (0, 34), &mut it.labels));
    run("axis", |it| timeline::draw(&mut it.list, it.geometry, it.input, 0, 34));
    run("playhead", |it| timeline::draw_playhead_line(&mut it.list, it.geometry, it.input, &mut it.labels));
    run("highlight", |it| explained::highlight(&mut it.list, it.input, VIEW, &[2, 8]));
    run("label", |it| it.labels.add_beside(LabelKind::Act, "note".to_owned(), pt(300.0, 200.0)));
    run("stamp", |it| {
        let row = it.input.recording.row(8).expect("recorded");
        event_timestamps::stamp(it.geometry, it.input, (8, row), pt(300.0, 200.0), &mut it.labels);
    });
    run("signs", |it| {
        let glyph = Glyph::new(GlyphKind::Local, pt(300.0, 200.0), Tone::Ink0);
        for event in it.input.recording.rows(1, 34) {
            signs::signs(&mut it.list, it.geometry, it.input, event, &glyph, &mut it.labels);
        }
    });
    let fork = forked();
    draws("abandoned", &fork, VIEW, |it| abandoned::draw_abandoned(&mut it.list, it.geometry, it.input));
    draws("bracket", &fork, VIEW, |it| spans::draw_edit_bracket(&mut it.list, it.geometry, it.input, &mut it.labels));
}

#[test]
fn every_layer_of_causality_draws() {
    let mut session = crowns(8);
    session.update(CausalityMessage::Pin);
    session.update(PlaybackMessage::Seek(33));
    session.update(CausalityMessage::CutHere);
    let overlay = session.causal_overlay_for(None).expect("there is a pair and a cut");
    let (two, across) = (overlay.pair.as_ref().expect("a pair"), overlay.cut.as_ref().expect("a cut"));
    draws("path", &session, VIEW, |it| pair::draw_path(&mut it.list, it.geometry, it.input, two));
    draws("pair", &session, VIEW, |it| _ = pair::draw(&mut it.list, it.geometry, it.input, two, &mut it.labels));
    draws("tint", &session, VIEW, |it| cut::tint(&mut it.list, it.geometry, it.input, across));
    draws("cut", &session, VIEW, |it| _ = cut::draw(&mut it.list, it.geometry, it.input, across));
    keep("released_diagram.svg", &diagram(&session, SIZE));
    let mut session = crowns(19);
    session.update(CausalityMessage::Slide(1));
    let overlay = session.causal_overlay_for(None).expect("an event slides");
    let slide = overlay.slide.as_ref().expect("a slide");
    draws("slide", &session, VIEW, |it| _ = event_slide::draw(&mut it.list, it.geometry, it.input, slide));
}

#[test]
fn every_layer_of_a_view_option_draws() {
    let mut session = crowns(34);
    session.view.looks.lanes = LaneOrder::of(&[0, 2, 4].map(ProcessId), 5);
    session.playback.event = session.recording().last();
    let (last, far) = (session.playback.event, Viewport { per_step: 5.0, ..VIEW });
    draws("hidden lanes", &session, far, |it| hidden_lanes::draw(&mut it.list, it.geometry, it.input, 0, last));
    let mut session = open("raft", "cold-start");
    session.record_to(240);
    session.playback.event = 120;
    session.update(ViewMessage::ToggleQuiet);
    draws("folds", &session, far, |it| folded::draw(&mut it.list, it.geometry, it.input, 0, 239));
    let mut session = open("berkeley", "wild-clock");
    session.update(ViewMessage::SetAxis(TimeAxis::Local));
    draws("ticks", &session, VIEW, |it| timeline::ticks(&mut it.list, it.geometry, it.input, 0, it.input.event));
    draws("backwards", &session, VIEW, |it| {
        let (message, ends) = (it.input.recording.message(0).expect("sent"), (pt(300.0, 90.0), pt(200.0, 150.0)));
        timeline::mark_if_backwards(&mut it.list, it.geometry, it.input, (0, message), ends, &mut it.labels);
    });
    let mut session = crowns(34);
    session.update(LensMessage::SeeAs(Some(ProcessId(2))));
    let run = |name: &str, layer: fn(&mut Sheet<'_>)| draws(name, session.visible(), VIEW, layer);
    run("fog", |it| fog::draw_fog(&mut it.list, it.geometry, it.input));
    run("departure", |it| {
        let (message, ends) = (it.input.recording.message(0).expect("sent"), (pt(100.0, 90.0), pt(200.0, 150.0)));
        fog::draw_departure(&mut it.list, it.input, 0, message, ends, 1.0);
    });
    run("process fog", |it| {
        arena::process_fog::draw_process_fog(&mut it.list, it.input, ProcessId(0), (pt(90.0, 90.0), 25.0), true);
    });
}

#[test]
fn every_painter_around_the_diagram_draws() {
    let session = forked();
    let (tracks, texts) = (session.strip_tracks(), ["A sentence.".to_owned()]);
    draws("scrubber", &session, VIEW, |it| it.list = scrubber::strip(it.input, &tracks, SIZE.0, 84.0));
    draws("minimap", &session, VIEW, |it| minimap::minimap(&mut it.list, it.input, (0, 20), 40, 16.0));
    draws("legend", &session, VIEW, |it| it.list = page_frame::foot(&session.legend(), SIZE.0, 1.0));
    draws("headline", &session, VIEW, |it| it.list = page_frame::headline("Raft", &texts[0], SIZE.0, 13.0));
    draws("paragraphs", &session, VIEW, |it| it.list = page_frame::paragraphs(&texts, SIZE.0, 13.0));
    draws("split", &session, VIEW, |it| arena::split::draw(&mut it.list, it.input, &[ProcessId(0)], None));
}

#[test]
fn two_forks_are_stacked_and_overlaid() {
    let session = forked();
    let (parent, other) = (&session.run.branches.get(0).recording, session.scene_input(24.0, None, 1.0));
    let comparison = RunComparison::new([parent, session.recording()], 12);
    let first = SceneInput::at(parent, 24, other.measure);
    let titles = ["Original", "Crash D"].map(|name| (name.to_owned(), String::new()));
    let moments = ComparedMoments { looks: [other, first], titles, comparison: &comparison, twin: None, chosen: None };
    keep("released_compare.svg", &compare(&moments, VIEW, SIZE.0, 544.0).0);
    let abandoned = moments.looks[0].abandoned_future().expect("the fork has replaced a future");
    let mut comparing = forked();
    comparing.update(CompareMessage::Toggle);
    let (list, ..) = comparing.comparison_picture((24.0, None, 1.0), SIZE).expect("two forks are compared");
    assert!(list.hits.iter().any(|hit| matches!(hit.id, HitTarget::Other(_))));
    let (list, _) = overlay(&moments, abandoned, VIEW, SIZE.0, SIZE.1);
    assert!(list.hits.iter().any(|hit| matches!(hit.id, HitTarget::Other(_))));
}

#[test]
fn events_and_processes_are_where_the_released_geometries_put_them() {
    let center = |list: &DisplayList, target: HitTarget| {
        list.hits.iter().find_map(|hit| match hit.shape {
            HitShape::Circle(at, _) if hit.id == target => Some(at),
            _ => None,
        })
    };
    let session = crowns(30);
    let mut input = session.scene_input(30.0, None, 1.0);
    for view in [VIEW, Viewport { vertical: true, ..VIEW }] {
        let (list, geometry) =
            (space_time(&input, view, 900.0, 900.0), DiagramGeometry::of(&input, view, 900.0, 900.0));
        for (event, row) in input.recording.rows(1, 30).filter(|(_, row)| !row.kind.is_injected_fault()) {
            let found = center(&list, HitTarget::Event(event)).unwrap_or_else(|| panic!("event {event} isn't drawn"));
            assert!(found.distance(geometry.point(event as f32, row.process.0)) < 0.01, "event {event} at {found:?}");
        }
    }
    keep("released_arena.svg", &arena(&input, SIZE.0, 290.0));
    for layout in ArenaLayout::ALL {
        input.arrangement.layout = layout;
        let list = arena(&input, SIZE.0, 290.0);
        let found: Vec<_> = (0..5).filter_map(|process| center(&list, HitTarget::Process(process))).collect();
        assert_eq!(found, arena_geometry(&input, SIZE.0, 290.0).centres, "{layout:?}");
    }
}

/// Whether the released legend explains this mark.
fn shown(session: &Session, mark: LegendMark) -> bool {
    session.legend().iter().any(|entry| entry.mark == mark)
}

#[test]
fn the_log_strip_tells_applied_entries_and_shows_overwritten_ones_for_one_step() {
    let mut session = Session::landing();
    session.record_to(90);
    let glyphs = |session: &Session, kind: GlyphKind| {
        let list = arena(&session.scene_input(session.playback.event as f32, None, 1.0), 1046.0, 290.0);
        list.items.iter().filter(|item| matches!(item, DrawItem::Glyph(glyph) if glyph.kind == kind)).count()
    };
    let length = |session: &Session, process: u16| {
        let world = session.world();
        let state = world.host(ProcessId(process)).and_then(|host| host.state.clone()).expect("up");
        let summary = world.algorithm().summary(&*state, 5);
        assert!(summary.applied as usize <= summary.cells.len());
        summary.cells.into_iter().map(|cell| (cell.text, cell.tint)).collect::<Vec<_>>()
    };
    let mut overwritten = 0;
    for event in 1..session.recording().last() {
        session.update(PlaybackMessage::Seek(event - 1));
        let before: Vec<_> = (0..5).map(|process| length(&session, process)).collect();
        session.update(PlaybackMessage::Seek(event));
        let gone = |process: u16| {
            let now = length(&session, process);
            let kept = before[usize::from(process)].iter().zip(&now).take_while(|(was, is)| was == is).count();
            before[usize::from(process)].len() - kept
        };
        let gone: usize = (0..5).map(gone).sum();
        assert_eq!(glyphs(&session, GlyphKind::Erased), gone, "step {event}");
        assert_eq!(shown(&session, LegendMark::Erased), gone > 0, "step {event}");
        overwritten += gone;
    }
    assert!(overwritten > 0, "nothing is overwritten in this run");
    assert!(shown(&session, LegendMark::Applied));
}

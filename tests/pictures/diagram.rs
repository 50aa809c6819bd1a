//! The released diagram: the fates of its messages, its folds and timestamps, and lanes that are hidden, moved, and
//! grouped.

use orrery::catalog;
use orrery::faults::Fault;
use orrery::links::DelayDistribution;
use orrery::model::{MILLISECOND, MessageId, ProcessId};
use orrery::scene::diagram::arrow_states;
use orrery::scene::draw::display_list::{DisplayList, DrawItem, HitTarget};
use orrery::scene::input::geometry::DiagramGeometry;
use orrery::scene::input::lane_order::LaneOrder;
use orrery::scene::input::scene_input::Selection;
use orrery::scene::input::time_scale::TimeAxis;
use orrery::scene::input::timestamps::{TimestampCache, TimestampKind};
use orrery::scene::symbols::arrow::ArrowState as Line;
use orrery::session::{LaneMessage, RunMessage, SelectionMessage, Session, ViewMessage, Zoom};
use orrery::sim::{Action, PendingEvent, Plan};
use orrery::trace::{BranchTree, Decision, Recording};
use std::rc::Rc;

use crate::support::released::diagram;
use crate::support::sessions::open;

fn at(mut session: Session, event: u32) -> Session {
    session.record_to(event + 1);
    session.playback.event = event;
    session
}

fn ended(session: Session) -> Session {
    let last = session.recording().last();
    at(session, last)
}

fn close(mut session: Session) -> Session {
    session.diagram.zoom = Zoom::At(40.0);
    session
}

const WIDE: (f32, f32) = (1046.0, 350.0);

/// Raft from the start, with faults at these events.
fn faults(done: Vec<(u32, Fault)>, change: impl FnOnce(&mut Plan)) -> Session {
    let entry = catalog::find("raft").expect("in the catalogue");
    let mut plan = entry.scenario("cold-start").expect("shipped").plan;
    change(&mut plan);
    let plan = Rc::new(plan);
    let decide = |(after, fault)| Decision { after, action: Action::Fault(fault) };
    let mut recording = Recording::new(entry.algorithm(&plan), plan, done.into_iter().map(decide).collect());
    recording.record_to(90);
    assert!(recording.refused().is_empty(), "{:?}", recording.refused());
    Session::from_branches(entry, BranchTree::new(recording), 0, 60)
}

/// A message that is on its way after this event of Raft's start.
fn under_way(event: u32) -> MessageId {
    let world = open("raft", "cold-start").recording().world_at(event);
    let message = world.pending().iter().find_map(|pending| match &pending.what {
        PendingEvent::Message(message) => Some(message.id),
        PendingEvent::Timer { .. } => None,
    });
    message.unwrap_or_else(|| panic!("nothing is on its way at {event}"))
}

#[test]
fn a_clock_that_is_hours_wrong_says_so_at_the_edge() {
    let mut session = open("berkeley", "wild-clock");
    session.view.looks.axis = TimeAxis::Local;
    let list = diagram(&session, WIDE);
    assert!(texts(&list).iter().any(|text| text.starts_with("D: ") && text.ends_with("ahead →")), "{:?}", texts(&list));
    for item in &list.items {
        if let DrawItem::Line { from, to, .. } = item {
            assert!([from.x, to.x].iter().all(|x| x.abs() < 20_000.0), "a line leaves for good: {item:?}");
        }
    }
}

fn texts(list: &DisplayList) -> Vec<String> {
    let text = |item: &DrawItem| if let DrawItem::Text(text) = item { Some(text.text.to_string()) } else { None };
    list.items.iter().filter_map(text).collect()
}

/// The fates that the arrows of a run have by the playhead.
fn lines(session: &Session) -> Vec<Line> {
    let input = session.scene_input(session.playback.event as f32, None, 1.0);
    let frame = DiagramGeometry::of(&input, session.viewport(&input, 1046.0, 350.0), 1046.0, 350.0);
    let serials: Vec<u32> = (0..input.recording.messages()).collect();
    let overtakers = arrow_states::overtakers(&frame, &input, &serials);
    let fate = |serial: &u32| {
        let row = input.recording.message(*serial)?;
        let crossing = overtakers.iter().find(|(other, _)| other == serial).map(|(_, at)| *at);
        Some(arrow_states::fate(&frame, &input, (*serial, row), crossing))
    };
    serials.iter().filter_map(fate).collect()
}

/// Every fate of the grammar, and a run in which a message has it.
#[test]
fn every_fate_has_its_line() {
    let p = ProcessId;
    let one = |fault: fn(MessageId) -> Fault| at(faults(vec![(3, fault(under_way(3)))], |_| ()), 12);
    let quick = |plan: &mut Plan| {
        plan.network.fifo = false;
        plan.network.delay = DelayDistribution::Uniform { min: 1_000, max: 400_000 };
    };
    type Case = (&'static str, Session, fn(&Line) -> bool);
    let rows: Vec<Case> = vec![
        ("in flight", open("raft", "two-crowns"), |line| *line == Line::InFlight),
        ("delivered", open("raft", "two-crowns"), |line| *line == Line::Delivered),
        ("lost", one(|message| Fault::Drop { message }), |line| *line == Line::Lost),
        ("dropped at a seam", open("raft", "two-crowns"), |line| matches!(line, Line::Cut { .. })),
        ("receiver down", faults(vec![(3, Fault::Crash { process: p(4) })], |_| ()), |line| {
            *line == Line::ReceiverDown
        }),
        ("held", one(|message| Fault::Hold { message }), |line| matches!(line, Line::Held { steps } if *steps == 8)),
        ("delayed", at(one(|message| Fault::Delay { message, micros: 60 * MILLISECOND }), 60), |line| {
            matches!(line, Line::Delayed { .. })
        }),
        ("overtook", at(faults(Vec::new(), quick), 80), |line| matches!(line, Line::Overtook { .. })),
        ("corrupted", at(one(|message| Fault::Corrupt { message }), 60), |line| *line == Line::Forged),
        ("forged", ended(open("byzantine-generals", "traitor-lieutenant")), |line| *line == Line::Forged),
        ("buffered", open("causal-broadcast", "question-answer"), |line| matches!(line, Line::Buffered { .. })),
        ("ignored", at(open("hlc", "wild-clock"), 2), |line| *line == Line::Ignored),
    ];
    for (name, session, is) in rows {
        let lines = lines(&session);
        assert!(lines.iter().any(is), "nothing is {name}: {lines:?}");
    }
}

/// Heartbeats of an idle leader fold into counts; the numbers of the axis stay true, and a click unfolds them.
#[test]
fn quiet_stretches_fold() {
    let mut session = at(open("raft", "cold-start"), 30);
    session.record_to(240);
    session.playback.event = 120;
    session.update(ViewMessage::ToggleQuiet);
    assert!(session.view.looks.quiet);
    let list = diagram(&session, WIDE);
    let marks: Vec<_> = list.hits.iter().filter(|hit| matches!(hit.id, HitTarget::Fold(_))).collect();
    assert!(!marks.is_empty(), "an idle leader's heartbeats are folded");
    let time_scale = session.time_scale();
    let (last, mut folded) = (session.recording().last(), 0);
    for event in 1..=last {
        let (before, here) =
            (time_scale.position_of_event(event as f32 - 1.0), time_scale.position_of_event(event as f32));
        assert!(here > before && here <= before + 1.0, "event {event} stands in order");
        folded += u32::from(here < before + 0.99);
    }
    assert!(time_scale.end() < last as f32 && folded > 0);
    let HitTarget::Fold(first) = marks[0].id else { unreachable!() };
    let fewer = session.time_scale().end();
    session.update(ViewMessage::Unfold(first));
    assert!(session.time_scale().end() > fewer, "unfolded, it takes its room again");
    session.update(ViewMessage::ToggleQuiet);
    assert_eq!(session.time_scale().end(), last as f32);
    session.update(ViewMessage::SetAxis(TimeAxis::Real));
    session.update(ViewMessage::ToggleQuiet);
    assert!(!session.view.looks.quiet && session.feedback.notice.as_ref().is_some_and(|notice| notice.bad));
}

/// Every stamp that is written is the one that the index of causality, the rows and the clocks say.
#[test]
fn stamps_are_those_of_the_events() {
    for stamp in TimestampKind::ALL {
        let mut session = at(open("vector-clock", "six-events"), 6);
        session.update(ViewMessage::SetTimestamps(stamp));
        let mut shared = open("raft", "cold-start");
        shared.update(RunMessage::Open(session.fragment()));
        assert_eq!(shared.view.looks.stamp, stamp, "a link keeps the stamps");
    }
    let mut session = open("raft", "two-crowns");
    session.update(ViewMessage::SetTimestamps(TimestampKind::Lamport));
    let list = diagram(&close(session), WIDE);
    let session = open("raft", "two-crowns");
    let known: Vec<String> =
        session.recording().rows(0, session.playback.event).map(|(_, row)| format!("L{}", row.lamport)).collect();
    let written: Vec<String> = texts(&list).into_iter().filter(|text| text.starts_with('L')).collect();
    assert!(!written.is_empty() && written.iter().all(|text| known.contains(text)), "{written:?}");
    // Read forwards and backwards, the book says the same, and that is what the index says.
    let recording = session.recording();
    let history = recording.causal_order();
    let mut book = TimestampCache::default();
    for event in (1..=recording.last()).chain((1..=recording.last()).rev()) {
        let Some(point) = history.point(event) else { continue };
        let stamps = book.read(recording, event).expect("an event of a process has stamps");
        assert_eq!(stamps.vector, history.vector(&history.past(point)), "event {event}");
    }
}

#[test]
fn lanes_are_hidden_moved_and_grouped() {
    let mut session = open("raft", "two-crowns");
    let (event, before) = (session.playback.event, diagram(&session, WIDE));
    session.update(SelectionMessage::Select(Selection::Process(ProcessId(3))));
    session.update(ViewMessage::Lane(LaneMessage::Move(-3)));
    session.update(SelectionMessage::Select(Selection::Process(ProcessId(2))));
    session.update(ViewMessage::Lane(LaneMessage::Hide));
    assert_eq!(session.view.looks.lanes, LaneOrder::of(&[3, 0, 1, 4].map(ProcessId), 5));
    assert_eq!(
        (session.playback.event, session.selection.selection),
        (event, Selection::Process(ProcessId(2))),
        "both stay"
    );
    session.update(ViewMessage::Lane(LaneMessage::Group));
    assert_eq!(session.view.looks.lanes, LaneOrder::of(&[3, 4, 0, 1].map(ProcessId), 5));
    let mut other = open("raft", "cold-start");
    other.update(RunMessage::Open(session.fragment()));
    assert_eq!(other.view.looks.lanes, session.view.looks.lanes, "a link keeps the lanes");
    session.update(ViewMessage::Lane(LaneMessage::ShowAll));
    session.update(ViewMessage::Lane(LaneMessage::Group));
    session.update(ViewMessage::Lane(LaneMessage::Group));
    assert!(session.view.looks.lanes.is_usual());
    session.update(SelectionMessage::Select(Selection::Nothing));
    assert_eq!(diagram(&session, WIDE).items, before.items, "shown again, it is what it was");
}

/// Where a message's way leads through hidden lanes only, an arrow says so; and it claims nothing that is not true.
#[test]
fn arrows_through_hidden_lanes_are_true() {
    for (algorithm, scenario) in
        [("raft", "two-crowns"), ("rumor-mongering", "one-rumour"), ("chang-roberts", "figure")]
    {
        let mut session = open(algorithm, scenario);
        let count = session.recording().plan().processes;
        session.view.looks.lanes = LaneOrder::of(&ProcessId::all(count).step_by(2).collect::<Vec<_>>(), count);
        session.playback.event = session.recording().last();
        let list = diagram(&session, WIDE);
        let history = session.recording().causal_order();
        let mut told = 0;
        for hit in list.hits.iter().filter(|hit| hit.label.starts_with("Path through ")) {
            let number = |after: &str| {
                let rest = hit.label.rsplit(after).next().unwrap_or_default();
                let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
                digits.parse::<u32>().unwrap_or_else(|_| panic!("a step in {}", hit.label))
            };
            let received = number("at step ");
            let sent: u32 = hit
                .label
                .split("at step ")
                .nth(1)
                .and_then(|rest| rest.split(' ').next()?.parse().ok())
                .expect("a step");
            let (a, b) = (history.point(sent).expect("an event"), history.point(received).expect("an event"));
            assert!(history.precedes(a, b), "{}", hit.label);
            told += 1;
        }
        assert!(told > 0 || algorithm == "rumor-mongering", "{algorithm}: no arrow leads through a hidden lane");
    }
}

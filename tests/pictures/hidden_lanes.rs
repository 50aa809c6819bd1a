//! Hiding a lane takes nothing from the other lanes.

use orrery::faults::Fault;
use orrery::model::ProcessId;
use orrery::scene::draw::display_list::{HitShape, HitTarget};
use orrery::scene::input::scene_input::Selection;
use orrery::session::{ActMessage, LaneMessage, PlaybackMessage, SelectionMessage, Session, ViewMessage};
use orrery::sim::Action;

use crate::support::released::diagram;

const FIRST: ProcessId = ProcessId(0);
const LAST: ProcessId = ProcessId(4);

/// A fork in which the last process crashes in event 21, with the first lane hidden.
fn fork() -> Session {
    let mut session = Session::landing();
    session.update(PlaybackMessage::Seek(20));
    session.update(ActMessage::Action(Action::Fault(Fault::Crash { process: LAST })));
    session.update(SelectionMessage::Select(Selection::Process(FIRST)));
    session.update(ViewMessage::Lane(LaneMessage::Hide));
    session
}

#[test]
fn the_abandoned_future_is_drawn_on_the_shown_lanes_only() {
    let session = fork();
    let picture = diagram(&session, (1600.0, 400.0));
    let abandoned = &session.run.branches.list()[0].recording;
    let process = |target| match target {
        HitTarget::Other(event) => abandoned.row(event)?.at_process(),
        _ => None,
    };
    let drawn: Vec<_> = picture.hits.iter().filter_map(|hit| process(hit.id)).collect();
    assert!(drawn.contains(&LAST) && !drawn.contains(&FIRST), "{drawn:?}");
}

#[test]
fn from_afar_a_crash_is_pinned_to_its_lane() {
    let session = fork();
    let input = session.scene_input(21.0, None, 1.0);
    let mut view = session.viewport(&input, 900.0, 400.0);
    (view.first, view.per_step) = (0.0, 2.0);
    let picture = session.diagram(&input, view, 900.0, 400.0);
    let pin = picture.hits.iter().find(|hit| hit.id == HitTarget::Event(21)).unwrap();
    assert!(matches!(pin.shape, HitShape::Circle(centre, _) if centre.y > 300.0), "{:?}", pin.shape);
}

//! Tests of the picture of two forks.

use super::*;
use crate::faults::Fault;
use crate::model::ProcessId;
use crate::scene::draw::display_list::DisplayList;
use crate::session::message::{ActMessage, CompareMessage, DiagramMessage, Input, PlaybackMessage};
use crate::session::run_page::picture::outline::outline_at;
use crate::session::session::Session;
use crate::sim::Action;
use crate::trace::Alignment;

/// The landing page, and a fork of it in which D crashes.
fn forked() -> Session {
    let mut session = Session::landing();
    session.handle(PlaybackMessage::Seek(20));
    session.handle(ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(3) })));
    session
}

/// The picture of both forks.
fn picture(session: &Session, size: (f32, f32)) -> DisplayList {
    assert!(session.comparison.compare.is_some());
    let input = session.scene_input(session.playback.event as f32, None, 1.0);
    timeline_with_tools(session, &input, &outline_at(session, input.event), &Default::default(), size).list
}

/// Whatever is done, the pair stays one that can be drawn.
#[test]
fn every_act_leaves_a_pair_that_can_be_drawn() {
    let mut session = forked();
    session.handle(CompareMessage::Toggle);
    let messages = [
        Input::Compare(CompareMessage::Align(Alignment::Match)),
        Input::Playback(PlaybackMessage::Step(60)),
        Input::Compare(CompareMessage::Overlay),
        Input::Compare(CompareMessage::Twin(Some(ProcessId(2)))),
        Input::Compare(CompareMessage::Align(Alignment::Time)),
        Input::Act(ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(1) }))),
        Input::Branch(crate::session::BranchMessage::Undo),
        Input::Playback(PlaybackMessage::Newest),
        Input::Compare(CompareMessage::Swap),
        Input::Playback(PlaybackMessage::Start),
        Input::Compare(CompareMessage::Overlay),
        Input::Diagram(DiagramMessage::Zoom(1)),
    ];
    for message in messages {
        session.handle(message.clone());
        for size in [(1046.0, 544.0), (10.0, 10.0), (3000.0, 200.0)] {
            let list = picture(&session, size);
            assert!(!list.items.is_empty(), "{message:?}");
        }
    }
}

#[test]
fn two_forks_can_be_paired_and_overlaid() {
    let mut session = forked();
    for (one, other) in [(0, 0), (9, 0), (0, 9)] {
        session.handle(CompareMessage::Pair(one, other));
        assert!(
            session.comparison.compare.is_none() && session.feedback.notice.as_ref().is_some_and(|notice| notice.bad),
            "{one} {other}"
        );
    }
    session.handle(CompareMessage::Pair(0, 1));
    assert_eq!((session.run.branch, session.comparison.compare.map(|compare| compare.other)), (0, Some(1)));
    session.handle(CompareMessage::Pair(1, 0));
    assert_eq!((session.run.branch, session.comparison.compare.map(|compare| compare.other)), (1, Some(0)));
    session.handle(PlaybackMessage::Newest);
    let events_of_both = |session: &Session| {
        // The other fork's events are older, so they need a wide picture.
        let list = picture(session, (1146.0, 544.0));
        let heights = |is_wanted: fn(HitTarget) -> bool| -> Vec<f32> {
            list.hits.iter().filter(|hit| is_wanted(hit.id)).map(|hit| hit.shape.bounds().centre().y).collect()
        };
        (heights(|id| matches!(id, HitTarget::Event(_))), heights(|id| matches!(id, HitTarget::Other(_))))
    };
    let is_below =
        |(own, other): &(Vec<f32>, Vec<f32>)| other.iter().all(|lower| own.iter().all(|upper| upper < lower));
    let stacked = events_of_both(&session);
    assert!(stacked.1.len() > 3 && is_below(&stacked), "{stacked:?}");
    session.handle(CompareMessage::Overlay);
    let overlaid = events_of_both(&session);
    assert!(overlaid.1.len() > 3, "what only the other has can be pointed at");
    assert!(!is_below(&overlaid), "both runs are on one set of lanes");
    // Without a comparison the same key begins one.
    session.handle(CompareMessage::Toggle);
    session.handle(CompareMessage::Overlay);
    assert!(session.comparison.compare.is_some_and(|compare| compare.overlaid));
}

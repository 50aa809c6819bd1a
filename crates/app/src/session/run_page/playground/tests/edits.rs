//! Tests of a playground whose program is edited, or whose moves are undone.

use super::*;
use crate::session::message::WriteMessage;

const CRASH: Action = Action::Fault(Fault::Crash { process: ProcessId(1) });

fn set_period(session: &mut Session, period: &str) {
    let text = format!("on start:\n    timer t in {period}\n\non timer t:\n    timer t in {period}\n");
    session.handle(WriteMessage::SetText(text));
}

/// The playground of a program that only has a periodic timer.
fn ticking(period: &str) -> Session {
    let mut session = Session::landing();
    session.handle(WriteMessage::Show);
    set_period(&mut session, period);
    session.handle(Input::Play(PlayMessage::Open(None)));
    session
}

fn crash_time(session: &Session) -> Option<Time> {
    let recording = session.recording();
    let (event, _) = recording.acts(0, recording.last()).iter().find(|(_, action)| *action == CRASH)?;
    Some(recording.row(*event)?.at)
}

#[test]
fn a_move_in_a_playground_keeps_its_time_when_the_program_is_edited() {
    let mut session = ticking("30 ms");
    session.run_clock(5 * SECOND);
    session.handle(ActMessage::Action(CRASH));
    assert_eq!(crash_time(&session), Some(Time(50_000)));
    set_period(&mut session, "7 ms");
    assert_eq!((crash_time(&session), session.is_live(), notice(&session)), (Some(Time(50_000)), true, ""));
}

#[test]
fn an_edit_keeps_the_clock_and_says_that_other_forks_are_gone() {
    let mut session = ticking("30 ms");
    session.run_clock(10 * SECOND);
    play(&mut session, PlayMessage::SeekTime(40_000));
    session.handle(ActMessage::Action(CRASH));
    play(&mut session, PlayMessage::SeekTime(10_000));
    session.handle(ActMessage::Action(CRASH));
    session.handle(PlaybackMessage::TogglePlay);
    session.run_clock(SECOND);
    assert_eq!((session.forks().len(), now(&session)), (3, Time(20_000)));
    set_period(&mut session, "31 ms");
    assert_eq!(
        (now(&session), notice(&session)),
        (Time(20_000), "Only this fork was kept. Click Undo to restore the other forks.")
    );
}

#[test]
fn a_replay_that_gets_too_long_says_so_and_makes_no_event_late() {
    let mut session = ticking("100 s");
    session.handle(PlaybackMessage::Step(1));
    set_period(&mut session, "1 ms");
    assert_eq!(notice(&session), format!("The replay stopped at {} because the run got too long.", now(&session)));
    assert!(Some(now(&session)) <= session.world().next_event_time());
}

#[test]
fn redo_returns_to_the_time_of_the_move_even_if_the_run_has_reached_the_same_step() {
    let mut session = ticking("30 ms");
    // With one process left, only one event happens at a time.
    for process in (2..session.world().plan().processes).chain([0]).map(ProcessId) {
        session.handle(ActMessage::Action(Action::Fault(Fault::Crash { process })));
    }
    session.handle(ActMessage::Action(CRASH));
    let event = session.playback.event;
    session.handle(BranchMessage::Undo);
    run_for(&mut session, 4);
    assert_eq!((session.playback.event, now(&session)), (event, Time(40_000)));
    session.handle(BranchMessage::Redo);
    assert_eq!((session.playback.event, now(&session)), (event, Time::ZERO));
}

#[test]
fn undoing_a_new_start_does_not_claim_that_settings_changed() {
    let mut session = ticking("30 ms");
    session.handle(ActMessage::Action(CRASH));
    session.handle(Input::Play(PlayMessage::StartAgain));
    session.handle(BranchMessage::Undo);
    assert_eq!((crash_time(&session), notice(&session)), (Some(Time::ZERO), "The previous run was restored."));
}

//! Tests of a playground whose program is edited, and of one that is presented.

use crate::faults::Fault;
use crate::model::{ProcessId, SECOND, Time};
use crate::player::message::{ActMessage, BranchMessage, PlayMessage, PlaybackMessage, PlayerInput};
use crate::player::run_page::playground::clock::now;
use crate::player::run_page::playground::{experiment, headline};
use crate::session::message::{PresentMessage, WriteMessage};
use crate::session::session::Session;
use crate::sim::Action;

fn playground(algorithm: &str) -> Session {
    let mut session = Session::landing();
    session.handle(PlayMessage::Open(Some(algorithm.to_owned())));
    session
}

/// Lets the clock run for this long, not counting its holds.
fn run_for(session: &mut Session, seconds: u64) {
    for _ in 0..seconds * 20 {
        (session.playback.holds.left, session.playback.holds.ramp) = (0, 0);
        session.run_clock(SECOND / 20);
    }
}

fn notice(session: &Session) -> &str {
    session.feedback.notice.as_ref().map_or("", |notice| &notice.text)
}

const REAL_TIME: PlaybackMessage = PlaybackMessage::SetSpeed(6);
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
    session.handle(PlayerInput::Play(PlayMessage::Open(None)));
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
    session.handle(REAL_TIME);
    session.run_clock(50_000);
    session.handle(ActMessage::Action(CRASH));
    assert_eq!(crash_time(&session), Some(Time(50_000)));
    set_period(&mut session, "7 ms");
    assert_eq!((crash_time(&session), session.is_live(), notice(&session)), (Some(Time(50_000)), true, ""));
}

#[test]
fn an_edit_keeps_the_clock_and_says_that_other_forks_are_gone() {
    let mut session = ticking("30 ms");
    session.run_clock(10 * SECOND);
    session.handle(PlayMessage::SeekTime(40_000));
    session.handle(ActMessage::Action(CRASH));
    session.handle(PlayMessage::SeekTime(10_000));
    session.handle(ActMessage::Action(CRASH));
    session.handle(REAL_TIME);
    session.handle(PlaybackMessage::TogglePlay);
    session.run_clock(10_000);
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
    session.handle(REAL_TIME);
    session.run_clock(40_000);
    assert_eq!((session.playback.event, now(&session)), (event, Time(40_000)));
    session.handle(BranchMessage::Redo);
    assert_eq!((session.playback.event, now(&session)), (event, Time::ZERO));
}

#[test]
fn undoing_a_new_start_does_not_claim_that_settings_changed() {
    let mut session = ticking("30 ms");
    session.handle(ActMessage::Action(CRASH));
    session.handle(PlayerInput::Play(PlayMessage::StartAgain));
    session.handle(BranchMessage::Undo);
    assert_eq!((crash_time(&session), notice(&session)), (Some(Time::ZERO), "The previous run was restored."));
}

#[test]
fn the_remote_control_runs_to_the_next_key_event() {
    let mut session = playground("raft");
    session.handle(PresentMessage::Toggle);
    let mut stops = Vec::new();
    for _ in 0..2 {
        session.handle(PresentMessage::On);
        run_for(&mut session, 30);
        assert!(session.is_live() && !session.playback.playing);
        stops.push(session.playback.event);
    }
    session.handle(PresentMessage::Back);
    assert!(0 < stops[0] && stops[0] < stops[1] && session.playback.event == stops[0], "{stops:?}");
    assert!(session.is_live() && headline::text(&session).0.contains("times out"), "{}", headline::text(&session).0);
}

#[test]
fn the_remote_control_stays_in_a_changed_scenario() {
    let mut session = Session::landing();
    session.handle(PresentMessage::Toggle);
    session.handle(ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(0) })));
    let opened = session.run.opened;
    (0..20).for_each(|_| session.handle(PresentMessage::On));
    assert_eq!((session.run.opened, session.recording().decisions().len()), (opened, 1));
}

#[test]
fn the_back_key_returns_from_the_next_scenario() {
    let mut session = Session::landing();
    session.handle(PresentMessage::Toggle);
    let (first, end) = (session.run.title.clone(), session.story_end());
    for _ in 0..20 {
        if session.run.title == first {
            session.handle(PresentMessage::On);
        }
    }
    let second = session.run.title.clone();
    assert_ne!(first, second);
    for _ in 0..20 {
        if session.run.title == second {
            session.handle(PresentMessage::Back);
        }
    }
    assert_eq!((session.run.title.as_str(), session.playback.event), (first.as_str(), end));
}

#[test]
fn search_finds_the_playground_of_an_algorithm() {
    let session = Session::landing();
    for query in ["raft playground", "Raft sandbox", "free run raft"] {
        let results = session.search_results(query);
        assert_eq!(results.rows().next().map(|row| row.title.as_str()), Some("Raft playground"), "{query}");
    }
}

#[test]
fn the_remote_control_stops_at_each_hold_of_an_experiment() {
    let mut session = playground("ricart-agrawala");
    session.handle(PlayMessage::Try(Some(0)));
    let started = experiment::current(&session).unwrap().clone();
    let landmarks = started.scenario.landmarks.iter().map(|landmark| landmark.event);
    let on_the_way = landmarks.filter(|event| (started.starts_at + 1..started.ends_at).contains(event));
    let stops: Vec<u32> = on_the_way.chain([started.ends_at]).collect();
    session.handle(PresentMessage::Toggle);
    for stop in &stops {
        session.handle(PresentMessage::On);
        run_for(&mut session, 20);
        assert_eq!((session.playback.event, session.playback.playing), (*stop, false));
    }
    session.handle(PresentMessage::Back);
    assert_eq!(session.playback.event, stops[stops.len() - 2]);
}

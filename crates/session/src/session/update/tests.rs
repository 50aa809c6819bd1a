//! Tests of commands that act on a run: they end with the run, can be undone, and leave nothing in the next one.

use crate::catalog;
use crate::faults::{EffectFilter, Fault, When};
use crate::model::{ProcessId, Time};
use crate::player::PlayerInput;
use crate::player::message::{
    ActMessage, ArenaMessage, BranchMessage, ExportField, FieldId, FormAction, LensMessage, PlaybackMessage,
    RunMessage, ScriptMessage, SelectionMessage, SetupMessage, ViewMessage,
};
use crate::player::run_page::menus::inspector::selection_sentence;
use crate::player::run_page::panels::export::{film_length, film_name, film_range};
use crate::scene::input::arrangement::ArenaLayout;
use crate::scene::input::scene_input::Selection;
use crate::scene::input::time_scale::TimeAxis;
use crate::scene::words::sentence;
use crate::session::message::Input;
use crate::session::session::Session;
use crate::sim::{Action, ScriptEntry};

const A: ProcessId = ProcessId(0);

fn notice_text(session: &Session) -> &str {
    session.feedback.notice.as_ref().map_or("", |notice| &notice.text)
}

fn load(session: &mut Session, algorithm: &str, scenario: &str) {
    session.handle(RunMessage::Load { algorithm: algorithm.to_owned(), scenario: Some(scenario.to_owned()) });
    assert!(session.feedback.notice.is_none(), "{}", notice_text(session));
}

fn crash(process: ProcessId) -> Action {
    Action::Fault(Fault::Crash { process })
}

/// State of a run that an act can change.
fn run_state(session: &Session) -> (usize, u32, Vec<(String, u32, u64)>, usize) {
    let fork =
        |branch: &crate::trace::Branch| (branch.name.clone(), branch.recording.len(), branch.recording.head().digest());
    let script = session.recording().plan().script.len();
    (session.run.branch, session.playback.event, session.run.branches.list().iter().map(fork).collect(), script)
}

#[test]
fn commands_that_run_ahead_end_where_nothing_more_happens_by_itself() {
    let mut session = Session::landing();
    let mut stops = 0;
    loop {
        let before = session.playback.event;
        session.handle(PlaybackMessage::NextInteresting);
        if session.playback.event == before {
            break;
        }
        (stops, _) =
            (stops + 1, assert!(stops < 100 && session.playback.event < 1_000, "step {}", session.playback.event));
    }
    assert!(
        stops > 2 && notice_text(&session).starts_with("Nothing new happens in the next 10000 events"),
        "{}",
        notice_text(&session)
    );
    assert!(session.recording().len() < 1_000, "{} events are recorded", session.recording().len());

    session.handle(PlaybackMessage::TogglePlay);
    while session.playback.playing {
        session.handle(PlaybackMessage::Tick(17));
        assert!(session.playback.event < 1_000, "it plays heartbeats at step {}", session.playback.event);
    }
    assert!(notice_text(&session).starts_with("Nothing new happens in the next"), "{}", notice_text(&session));
    let before = session.playback.event;
    session.handle(PlaybackMessage::Step(17));
    assert_eq!(session.playback.event, before + 17, "whoever steps on sees them");

    // The same holds through a lens.
    session.handle(LensMessage::SeeAs(Some(A)));
    let length = session.recording().len();
    for _ in 0..3 {
        session.handle(PlaybackMessage::NextInteresting);
    }
    assert!(session.recording().len() <= length + 1_000, "{} events are recorded", session.recording().len());
}

#[test]
fn seeking_beyond_the_end_gives_a_notice_with_the_reason() {
    let mut session = Session::landing();
    session.handle(PlaybackMessage::Seek(1_000_000));
    assert_eq!(session.playback.event, session.recording().last());
    assert!(notice_text(&session).contains("latest step"), "{}", notice_text(&session));
    session.handle(PlaybackMessage::Start);
    session.handle(PlaybackMessage::Newest);
    assert_eq!(notice_text(&session), "", "it is what was asked for");
    session.handle(PlaybackMessage::Newest);
    assert!(notice_text(&session).contains("latest step"), "{}", notice_text(&session));

    load(&mut session, "two-phase-commit", "commit-then-abort");
    for message in [
        Input::from(PlaybackMessage::NextInteresting),
        PlaybackMessage::Newest.into(),
        PlaybackMessage::Seek(1_000_000).into(),
        PlaybackMessage::Step(5_000).into(),
    ] {
        session.handle(PlaybackMessage::Step(5_000));
        session.handle(message.clone());
        assert!(
            notice_text(&session).starts_with("Nothing else will happen"),
            "{message:?}: {}",
            notice_text(&session)
        );
    }
}

#[test]
fn every_act_can_be_undone_and_done_again() {
    let mut session = Session::landing();
    let entry = ScriptEntry { when: When::At(Time(900_000)), act: crash(A) };
    let acts = [
        ActMessage::Action(crash(A)).into(),
        ActMessage::Action(Action::Fault(Fault::Pause { process: ProcessId(1) })).into(),
        ActMessage::Primary.into(),
        ScriptMessage::Add(entry).into(),
        RunMessage::Configure(SetupMessage::Seed(99)).into(),
        Input::Player(PlayerInput::Field(FieldId::Stack, "1".to_owned())),
        BranchMessage::Rename(0, "as it was".to_owned()).into(),
        BranchMessage::Star(0).into(),
    ];
    for at_the_end in [true, false] {
        for act in &acts {
            session.handle(if at_the_end {
                Input::from(PlaybackMessage::Newest)
            } else {
                PlaybackMessage::Seek(20).into()
            });
            let before = run_state(&session);
            session.handle(act.clone());
            let after = run_state(&session);
            if !matches!(act, Input::Player(PlayerInput::Branch(BranchMessage::Star(_)))) {
                assert_ne!(before, after, "{act:?} does nothing: {}", notice_text(&session));
            }
            session.handle(BranchMessage::Undo);
            let undone = run_state(&session);
            assert_eq!((undone.0, undone.1), (before.0, before.1), "{act:?}, {at_the_end}: {}", notice_text(&session));
            assert_eq!(undone.2[..before.2.len()], before.2, "{act:?}, {at_the_end}: the run is as it was");
            if at_the_end {
                assert_eq!(undone.2.len(), before.2.len(), "{act:?}: no fork is left of it");
            }
            session.handle(BranchMessage::Redo);
            assert_eq!(run_state(&session), after, "{act:?}, {at_the_end}: done again");
            session.handle(BranchMessage::Undo);
        }
    }
}

#[test]
fn undoing_a_future_moves_its_forks_to_the_last_shared_event() {
    let mut session = Session::landing();
    session.handle(PlaybackMessage::Newest);
    let end = session.playback.event;
    session.handle(ActMessage::Action(crash(A)));
    session.handle(PlaybackMessage::Step(10));
    session.handle(ActMessage::Action(crash(ProcessId(1))));
    let forks = session.forks();
    assert_eq!(forks[1].from, Some(end + 11));
    session.handle(BranchMessage::Undo);
    session.handle(BranchMessage::Undo);
    assert_eq!((session.run.branch, session.playback.event, session.forks()[1].from), (0, end, Some(end)));
    let fragment = session.fragment();
    let mut other = Session::landing();
    other.handle(RunMessage::Open(fragment));
    assert!(other.feedback.notice.is_none(), "{}", notice_text(&other));
    other.handle(BranchMessage::Switch(1));
    session.handle(BranchMessage::Switch(1));
    other.record_to(200);
    session.record_to(200);
    assert_eq!(other.recording().head().digest(), session.recording().head().digest());
    session.handle(BranchMessage::Switch(0));
    session.handle(BranchMessage::Redo);
    session.handle(BranchMessage::Redo);
    assert_eq!(session.forks()[1].from, forks[1].from);
}

#[test]
fn a_reopened_run_keeps_its_abandoned_future() {
    let mut session = Session::landing();
    session.handle(PlaybackMessage::Seek(20));
    session.handle(ActMessage::Action(crash(A)));
    let abandoned = |session: &Session| {
        let compared = session.comparison_with(session.comparison.abandoned?);
        Some((compared.comparison.base, compared.unmatched_events.to_vec()))
    };
    assert!(abandoned(&session).is_some_and(|(base, events)| base == 20 && !events.is_empty()));
    for text in [session.fragment(), session.file().expect("written").1] {
        let mut other = Session::landing();
        other.handle(RunMessage::Open(text));
        assert_eq!(other.forks(), session.forks());
        assert_eq!(abandoned(&other), abandoned(&session));
    }
    // The same holds for a free run, which has no scenario to give its length.
    session.handle(RunMessage::Load { algorithm: "raft".to_owned(), scenario: None });
    session.handle(PlaybackMessage::Step(200));
    session.handle(PlaybackMessage::Seek(150));
    session.handle(ActMessage::Action(crash(A)));
    let mut other = Session::landing();
    other.handle(RunMessage::Open(session.fragment()));
    assert!(abandoned(&other).is_some_and(|(base, events)| base == 150 && events.last() > Some(&180)));
}

#[test]
fn nothing_of_one_scenario_stays_in_the_next() {
    let fresh = |scenario: &str| {
        let entry = catalog::find("raft").expect("in the catalogue");
        Session::shipped(entry, entry.scenario(scenario).expect("shipped"))
    };
    let mut session = fresh("two-crowns");
    for message in [
        ViewMessage::SetAxis(TimeAxis::Real).into(),
        ViewMessage::SetAxis(TimeAxis::Step).into(),
        ArenaMessage::SetLayout(ArenaLayout::Grid).into(),
        ArenaMessage::MoveTo(A, (100, 100)).into(),
        SelectionMessage::Select(Selection::Process(A)).into(),
        ArenaMessage::ToggleMoving.into(),
        Input::Player(PlayerInput::Field(FieldId::Figure(ExportField::From), "3".to_owned())),
        Input::Player(PlayerInput::Field(FieldId::Figure(ExportField::To), "9".to_owned())),
        Input::Player(PlayerInput::Field(FieldId::Figure(ExportField::Width), "640".to_owned())),
        ActMessage::Form(FormAction::HealLink).into(),
    ] {
        session.handle(message);
    }
    load(&mut session, "raft", "gap");
    let other = fresh("gap");
    assert_eq!(session.view.looks, other.view.looks);
    assert_eq!(film_range(&session), film_range(&other));
    assert_eq!(session.view.picture.width, 640, "how pictures are saved is the person's choice");
    assert_eq!((session.run.opened, session.run.left.is_empty()), (1, false));
}

#[test]
fn the_selection_is_announced() {
    let mut session = Session::landing();
    let mut announcements = Vec::new();
    for by in [1, 1, 1, -1] {
        session.handle(SelectionMessage::Next(by));
        let Selection::Process(process) = session.selection.selection else {
            panic!("{:?}", session.selection.selection)
        };
        assert!(session.feedback.spoken.starts_with(&format!("Selected: {process}")), "{}", session.feedback.spoken);
        announcements.push(session.feedback.spoken.clone());
    }
    assert_eq!(announcements[1], announcements[3]);
    assert!(announcements[0] != announcements[1] && announcements[1] != announcements[2]);
    let serial = session.choices().into_iter().find_map(|row| row.message).expect("a message in flight");
    session.handle(SelectionMessage::Select(Selection::Message(serial)));
    assert!(
        session.feedback.spoken.contains(" from ") && session.feedback.spoken.contains(" to "),
        "{}",
        session.feedback.spoken
    );
    session.handle(Input::Close);
    assert!(session.feedback.spoken.contains("othing is selected"), "{}", session.feedback.spoken);
    // Through a lens, the announcement must not reveal another process's state.
    session.handle(LensMessage::SeeAs(Some(A)));
    session.handle(SelectionMessage::Next(1));
    session.handle(SelectionMessage::Next(1));
    assert_eq!(session.feedback.spoken, selection_sentence(session.visible()));
}

#[test]
fn every_crash_point_has_a_distinct_label() {
    let session = Session::landing();
    let algorithm = session.recording().algorithm().as_ref();
    let mut seen = std::collections::BTreeSet::new();
    let kinds = 0..algorithm.kinds().len() as u16;
    for count in [1, 2] {
        for kind in kinds.clone().map(Some).chain([None]) {
            let fault = Fault::CrashAfterSends { process: A, sends: count, kind };
            let text = sentence::action(algorithm, &Action::Fault(fault));
            if let Some(kind) = kind {
                assert!(text.ends_with(algorithm.kinds()[usize::from(kind)].name), "{text}");
            }
            assert!(seen.insert(text.clone()), "two points are called “{text}”");
        }
        for of in [EffectFilter::All, EffectFilter::Stores, EffectFilter::Indications] {
            let fault = Fault::CrashAfterEffects { process: A, count, of };
            let text = sentence::action(algorithm, &Action::Fault(fault));
            assert!(count > 1 || !text.contains("1 more"), "{text}");
            assert!(seen.insert(text.clone()), "two points are called “{text}”");
        }
    }
}

#[test]
fn a_film_is_named_by_its_steps() {
    let mut session = Session::landing();
    session.handle(PlaybackMessage::Start);
    session.handle(PlayerInput::Field(FieldId::Figure(ExportField::From), "3".to_owned()));
    session.handle(PlayerInput::Field(FieldId::Figure(ExportField::To), "9".to_owned()));
    assert_eq!(film_name(&session, &session.view.picture, film_range(&session)), "raft-two-crowns-step-3-to-9");
    session.handle(PlayerInput::Field(FieldId::Figure(ExportField::Pace), "4".to_owned()));
    assert_eq!(film_length(&session), 1_500);
}

#[test]
fn a_step_in_either_direction_pauses_a_run_that_is_playing() {
    for steps in [1, -1] {
        let mut session = Session::landing();
        session.handle(PlaybackMessage::TogglePlay);
        session.handle(PlaybackMessage::Tick(2));
        assert!(session.playback.playing);
        session.handle(PlaybackMessage::Step(steps));
        assert!(!session.playback.playing, "{steps}");
    }
}

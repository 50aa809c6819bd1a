//! Tests that what a playground says, on the page or in an export, is true of the moment that it shows.

use crate::player::PlayerInput;
use crate::scene::run_view::options::{RunOptions, Screen};

use super::playground_tests::playground;
use crate::faults::Fault;
use crate::model::{ProcessId, SECOND};
use crate::player::message::{ActMessage, PlayButton, PlayMessage, PlaybackMessage};
use crate::player::run_page::panels::export::ExportOptions;
use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::playground::{clock, experiment, headline};
use crate::scene::draw::display_list::{DisplayList, DrawItem};
use crate::session::combined::picture::run_options;
use crate::session::combined::slides::event_words;
use crate::session::session::Session;
use crate::sim::Action;

const FRAMES_PER_SECOND: u64 = 20;

fn play(session: &mut Session, message: PlayMessage) {
    session.handle(PlayerInput::Play(message));
}

/// Lets the clock run for one frame, without waiting for a headline to be read.
fn run_frame(session: &mut Session) {
    (session.playback.holds.left, session.playback.holds.ramp) = (0, 0);
    session.run_clock(SECOND / FRAMES_PER_SECOND);
}

fn run_for(session: &mut Session, seconds: u64) {
    (0..seconds * FRAMES_PER_SECOND).for_each(|_| run_frame(session));
}

fn texts(list: &DisplayList) -> Vec<String> {
    let text = |item: &DrawItem| if let DrawItem::Text(text) = item { Some(text.text.trim().to_owned()) } else { None };
    list.items.iter().filter_map(text).collect()
}

fn without_spaces(text: &str) -> String {
    text.split_whitespace().collect()
}

#[track_caller]
fn assert_export_agrees(session: &Session) {
    let (headline, detail) = headline::text(session);
    assert_eq!(session.calm_heading().1, headline, "{}", session.card().id);
    let exported = session.calm_figure(&ExportOptions { width: 2400, ..ExportOptions::default() });
    let exported = without_spaces(&texts(&exported).concat());
    let note = headline::brief(session).note();
    assert!(exported.contains(&without_spaces(&format!("{headline}{note}{detail}"))), "{detail}\n{exported}");
    assert!(!exported.contains("thisstep"), "the page marks no step, because the headline may be about an earlier one");
}

/// Plays the first experiment until this holds.
fn watch_until(algorithm: &str, is_there: impl Fn(&Session) -> bool) -> Session {
    let mut session = playground(algorithm);
    play(&mut session, PlayMessage::Try(Some(0)));
    let has_arrived = (0..20_000).any(|_| {
        run_frame(&mut session);
        is_there(&session)
    });
    assert!(has_arrived, "{algorithm}");
    session
}

fn is_at_ending(session: &Session) -> bool {
    experiment::current(session).is_some_and(|experiment| session.playback.event >= experiment.ends_at)
}

#[test]
fn an_export_has_the_pages_headline_before_and_after_a_move() {
    let moves = [
        ("bully", PlayButton::CrashOrRestart),
        ("raft", PlayButton::PartitionOrHeal),
        ("two-phase-commit", PlayButton::PartitionOrHeal),
        ("paxos", PlayButton::PartitionOrHeal),
    ];
    for (algorithm, button) in moves {
        let mut session = playground(algorithm);
        assert_export_agrees(&session);
        run_for(&mut session, 20);
        play(&mut session, PlayMessage::Press(button));
        for _ in 0..4 {
            assert_export_agrees(&session);
            run_for(&mut session, 1);
        }
    }
}

#[test]
fn an_export_keeps_the_ending_of_an_experiment() {
    for algorithm in ["retry-storm", "interleavings"] {
        assert_export_agrees(&watch_until(algorithm, is_at_ending));
    }
}

#[test]
fn a_slide_of_a_move_in_a_playground_does_not_tell_where_it_leads() {
    let mut session = playground("bully");
    run_for(&mut session, 20);
    play(&mut session, PlayMessage::Press(PlayButton::CrashOrRestart));
    assert_eq!(event_words(&session, session.playback.event).headline, headline::text(&session).0);
}

#[test]
fn a_remark_about_the_whole_system_gets_its_time_once_the_run_has_gone_on() {
    for (algorithm, remark) in [("rumor-mongering", "48 processes"), ("reliable-broadcast", "")] {
        let is_annotated = |session: &Session| {
            let annotation = |event| experiment::scripted(session)?.scenario.annotation_at(event);
            let annotation = headline::told(session).and_then(|told| annotation(told.event));
            annotation.is_some_and(|text| text.contains(remark)) && !is_at_ending(session)
        };
        let is_past = |session: &Session| headline::told(session).is_some_and(|it| it.event < session.playback.event);

        let fresh = watch_until(algorithm, is_annotated);
        assert_eq!(headline::brief(&fresh).past_time, None, "{algorithm}");
        let later = watch_until(algorithm, |session| is_annotated(session) && is_past(session));
        let told_at = headline::told(&later).unwrap().world.now();
        assert_eq!(headline::brief(&later).past_time, Some(told_at), "{algorithm}");
    }
}

#[test]
fn a_cell_that_changed_twice_in_a_moment_says_what_it_was_before_its_last_change() {
    let table_texts = |session: &Session| {
        let options = RunOptions { clock: Some(clock::live_clock(session)), ..run_options(session, Screen::Laptop) };
        let input = session.scene_input(session.playback.event as f32, None, 1.0);
        texts(&session.draw_picture(&input, &outline(session), &options, (1366.0, 420.0)).list)
    };
    let mut session = watch_until("interleavings", is_at_ending);
    let at_ending = table_texts(&session);
    assert!(at_ending.contains(&"was 3".to_owned()) && !at_ending.contains(&"was 1".to_owned()), "{at_ending:?}");

    // The same holds when the store isn't the process that acted last.
    session.handle(ActMessage::Action(Action::Fault(Fault::Pause { process: ProcessId(1) })));
    let after_move = table_texts(&session);
    assert!(after_move.contains(&"was 3".to_owned()) && !after_move.contains(&"was 1".to_owned()), "{after_move:?}");
}

#[test]
fn a_long_run_draws_its_latest_entries_from_cells_that_stay_small() {
    for (algorithm, latest) in [("reliable-link", "#"), ("primary-backup", "x="), ("uniform-reliable-broadcast", "A")] {
        let mut session = playground(algorithm);
        session.handle(PlaybackMessage::Step(6_000));
        session.handle(PlaybackMessage::Step(-1));
        let table = crate::player::run_page::picture::spoken_state::spoken_state(&session);
        let cells = table.rows.iter().flat_map(|row| row.cells.iter().chain(row.pairs.iter().map(|(_, cell)| cell)));
        let longest = cells.map(|cell| cell.content.items()).max_by_key(|items| items.len()).unwrap();
        assert!((40..=128).contains(&longest.len()), "{algorithm}: {} items", longest.len());
        assert!(longest.iter().any(|item| item.value.starts_with(latest)), "{algorithm}: {longest:?}");
    }
}

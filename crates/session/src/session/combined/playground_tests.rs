//! Tests of a playground's picture: which one it opens on, what is beside the network, and what is marked.

use crate::scene::run_view::options::{RunOptions, Screen};
use crate::trace::picture::state_picture;

use super::picture::run_options;
use crate::model::{SECOND, Time};
use crate::player::message::{BranchMessage, PinMessage, PlayButton, PlayMessage, PlaybackMessage, RunMessage};
use crate::player::run_page::picture::outline::{outline, outline_at};
use crate::player::run_page::picture::side_chart::in_words;
use crate::player::run_page::playground::clock::live_clock;
use crate::player::run_page::playground::headline::told;
use crate::scene::draw::display_list::{DisplayList, DrawItem, HitTarget};
use crate::scene::draw::theme::Tone;
use crate::scene::run_view::options::Picture;
use crate::session::message::WriteMessage;
use crate::session::session::Session;

pub(super) fn playground(algorithm: &str) -> Session {
    let mut session = Session::landing();
    session.handle(PlayMessage::Open(Some(algorithm.to_owned())));
    session
}

fn drawn(session: &Session) -> DisplayList {
    let options = RunOptions { clock: Some(live_clock(session)), ..run_options(session, Screen::Laptop) };
    let input = session.scene_input(session.playback.event as f32, None, 1.0);
    session.draw_picture(&input, &outline(session), &options, (1366.0, 420.0)).list
}

#[test]
fn the_process_of_the_sentence_is_marked_in_both_pictures() {
    for picture in [Picture::Network, Picture::Timeline] {
        let mut session = playground("raft");
        session.handle(PinMessage::Picture(picture));
        assert!((0..200).any(|_| session.run_clock(SECOND / 10).has_news) && told(&session).is_some());
        let actor = session.recording().row(session.playback.event).unwrap().process;
        assert_eq!(run_options(&session, Screen::Laptop).told_process, Some(actor));

        let yellow = |session: &Session| format!("{:?}", drawn(session)).matches("Solid(Halo)").count();
        let marked = yellow(&session);
        session.live.as_mut().unwrap().told = None;
        assert!(marked > yellow(&session), "{picture:?}");
    }
}

#[test]
fn the_messages_of_earlier_key_steps_come_back_at_the_ending() {
    let mut session = playground("reliable-broadcast");
    session.handle(PlayMessage::Try(Some(0)));
    let count_gray_paths = |session: &Session| {
        let is_gray = |item: &&DrawItem| matches!(item, DrawItem::Polyline { stroke, .. } if stroke.tone == Tone::Ink2);
        drawn(session).items.iter().filter(is_gray).count()
    };
    while session.playback.playing {
        assert_eq!(count_gray_paths(&session), 0);
        session.run_clock(SECOND);
    }
    assert!(count_gray_paths(&session) > 0);
}

#[test]
fn a_state_picture_is_beside_the_network_and_the_table_is_one_click_away() {
    let mut session = playground("merkle-anti-entropy");
    let caption = state_picture(session.recording(), 0, None, Time::ZERO).unwrap().caption;
    let has_links_caption_and_table = |session: &Session| {
        let list = drawn(session);
        let has = |is_wanted: fn(&HitTarget) -> bool| list.hits.iter().any(|hit| is_wanted(&hit.id));
        let has_caption = format!("{list:?}").contains(&caption[..20]);
        (has(|id| matches!(id, HitTarget::Link(..))), has_caption, has(|id| matches!(id, HitTarget::Cell(..))))
    };
    assert_eq!((session.picture(), has_links_caption_and_table(&session)), (Picture::Network, (true, true, false)));
    session.handle(PinMessage::Picture(Picture::Network));
    assert_eq!(has_links_caption_and_table(&session), (true, false, true));

    // A scenario has no pane, so it doesn't inherit the choice.
    for choice in [Picture::State, Picture::Network] {
        let mut session = playground("merkle-anti-entropy");
        session.handle(PinMessage::Picture(choice));
        session.handle(RunMessage::Load { algorithm: "merkle-anti-entropy".to_owned(), scenario: None });
        assert_eq!(session.picture(), Picture::Timeline, "{choice:?}");
    }
}

#[test]
fn the_headline_colors_a_fill_only_while_network_shows_it() {
    let mut session = playground("retry-storm");
    session.handle(PlayMessage::Try(Some(0)));
    while session.playback.event < 500 {
        session.run_clock(250_000);
    }
    let color = |session: &Session, word: &str| {
        session.colored_words().into_iter().find(|it| it.0 == word).map(|it| it.1.name())
    };
    assert_eq!([color(&session, "REQUEST"), color(&session, "overloaded")], [Some("blue"), Some("red")]);
    session.handle(PinMessage::Picture(Picture::Timeline));
    assert_eq!([color(&session, "REQUEST"), color(&session, "overloaded")], [Some("blue"), None]);
}

#[test]
fn the_headline_leaves_a_word_plain_if_it_is_drawn_in_several_colors() {
    let mut session = playground("crdt-or-set");
    session.handle(PlayMessage::Try(Some(0)));
    (0..240).for_each(|_| _ = session.run_clock(250_000));
    let words: Vec<String> = session.colored_words().into_iter().map(|(word, _)| word).collect();
    assert_eq!(words, [""; 0]);
}

#[test]
fn a_program_can_open_with_its_table_beside_the_network() {
    let program = crate::catalog::listing::listing("two-phase-locking").unwrap().current_text();
    let side_pane = |more: &str| {
        let mut session = Session::landing();
        session.handle(WriteMessage::Show);
        session.handle(WriteMessage::SetText(format!("{program}{more}")));
        session.handle(PlayMessage::Open(None));
        session.side_pane()
    };
    assert_eq!([side_pane(""), side_pane("    beside table\n")], [Some(Picture::State), None]);
    assert_eq!(side_pane("    beside nothing\n"), Some(Picture::Wide));
}

#[test]
fn an_algorithm_about_clocks_opens_on_the_timeline() {
    assert_eq!(["lamport-clock", "raft"].map(|id| playground(id).picture()), [Picture::Timeline, Picture::Network]);
}

#[test]
fn a_live_chart_is_beside_the_network_and_follows_a_move_and_its_undo() {
    let mut session = playground("retry-storm");
    let shows = |session: &Session, text: &str| format!("{:?}", drawn(session).items).contains(text);
    (0..20).for_each(|_| _ = session.run_clock(SECOND / 10));
    assert!(session.picture() == Picture::Network && shows(&session, "goodput"));

    session.handle(PlayMessage::Press(PlayButton::CrashOrRestart));
    assert!(shows(&session, "Server: crash") && in_words(&session).contains("Fault: Server crash"));
    session.handle(BranchMessage::Undo);
    assert!(!shows(&session, "Server: crash") && !in_words(&session).contains("Fault"));

    session.handle(PinMessage::Picture(Picture::Network));
    assert!(!shows(&session, "goodput") && session.has_side_switch());
}

#[test]
fn the_chart_of_a_long_run_has_no_numbers_until_it_has_caught_up() {
    let mut session = playground("retry-storm");
    session.handle(PlaybackMessage::Step(2_500));
    let is_measuring = |session: &Session| {
        let items = format!("{:?}", drawn(session).items);
        assert_ne!(items.contains("Measuring the run"), items.contains("goodput"));
        assert_eq!(items.contains("Measuring the run"), session.take_chart_request());
        items.contains("Measuring the run")
    };
    assert_eq!([(); 3].map(|()| is_measuring(&session)), [true, true, false]);
}

#[test]
fn an_exported_picture_has_the_chart_of_its_own_moment() {
    let mut session = playground("retry-storm");
    session.handle(PlaybackMessage::Step(2_500));
    let options = RunOptions { is_exported: true, ..RunOptions::default() };
    let exported = |session: &Session| {
        let input = session.scene_input(500.0, None, 1.0);
        format!("{:?}", session.draw_picture(&input, &outline_at(session, 500), &options, (1280.0, 600.0)).list.items)
    };
    let from_the_end = exported(&session);
    session.handle(PlaybackMessage::Seek(500));
    assert!(from_the_end.contains("goodput") && from_the_end == exported(&session));
}

#[test]
fn a_pane_that_is_too_small_for_every_chart_says_so() {
    let mut session = playground("retry-storm");
    (0..20).for_each(|_| _ = session.run_clock(SECOND / 10));
    for (screen, size, is_whole) in [(Screen::Laptop, (1366.0, 420.0), true), (Screen::Phone, (390.0, 450.0), false)] {
        let options = RunOptions { clock: Some(live_clock(&session)), ..run_options(&session, screen) };
        let input = session.scene_input(session.playback.event as f32, None, 1.0);
        let items = format!("{:?}", session.draw_picture(&input, &outline(&session), &options, size).list.items);
        let shown = ["goodput", "Queue length", "The other charts are under Tools"].map(|text| items.contains(text));
        assert_eq!(shown, [true, is_whole, !is_whole], "{screen:?}");
    }
}

//! The calm picture of every question and every run can be read: on a laptop, on a phone, and in front of a room.

use std::collections::BTreeMap;

use orrery::catalog;
use orrery::question::{GivenAnswer, QuestionRef, Questions};
use orrery::scene::draw::display_list::{DisplayList, DrawItem, HitTarget};
use orrery::scene::simple::{Screen, simple};
use orrery::session::{Density, PlaybackMessage, QuestionMessage, Session};

use super::overlaps::{Found, written};
use super::watched::report;
use super::watched_beyond::crowded;

/// A screen, the size of its picture, and the room that buttons take beyond now, px.
type Size = (Screen, f32, f32, f32);

/// Windows of 1366 × 657, 1280 × 720 and 390 × 844 px, and projectors of 1024 × 768, 1280 × 720 and 1920 × 1080.
const SIZES: [Size; 6] = [
    (Screen::Laptop, 1366.0, 441.0, 296.0),
    (Screen::Laptop, 1280.0, 504.0, 296.0),
    (Screen::Phone, 390.0, 628.0, 84.0),
    (Screen::Room, 1024.0, 564.0, 0.0),
    (Screen::Room, 1280.0, 516.0, 0.0),
    (Screen::Room, 1920.0, 928.0, 0.0),
];

fn opened(algorithm: &str, scenario: &str, index: u16) -> Session {
    let mut session = Session::landing();
    session.update(QuestionMessage::SetDensity(Density::Simple));
    session.update(QuestionMessage::Open(QuestionRef {
        algorithm: Some(algorithm.to_owned()),
        scenario: scenario.to_owned(),
        index,
    }));
    session.update(QuestionMessage::Arrive);
    session
}

/// Draws the picture, and notes words that stand on each other, are cut, or are too small.
fn read(session: &Session, (screen, width, height, acts): Size, place: &str, found: &mut Found) -> DisplayList {
    let mut options = session.calm_options(screen);
    if session.is_watched() {
        session.add_watch_options(&mut options);
        options.now_panel.iter_mut().for_each(|now| now.buttons_width = acts);
    }
    let event = session.playback.event;
    let list = simple(&session.scene_input(event as f32, None, 1.0), &options, width, height);
    let place = format!("{place}, event {event}, {screen:?} {width}");
    written(&list, &place, found);
    crowded(&list, screen == Screen::Room, &place, found);
    for item in &list.items {
        if let DrawItem::Text(text) = item
            && text.text.contains('…')
        {
            found.entry("a word that is cut").or_default().push(format!("{place}: “{}”", text.text));
        }
    }
    list
}

#[test]
fn every_question_and_every_answer_keeps_in_view_what_it_names() {
    let (questions, mut found) = (Questions::shipped(), Found::new());
    for entry in catalog::ALL {
        let mut counts = BTreeMap::new();
        for question in questions.of_algorithm(entry.card.id) {
            let index = *counts.entry(&question.scenario).and_modify(|count| *count += 1).or_insert(0);
            let mut session = opened(entry.card.id, &question.scenario, index);
            for state in ["asked", "answered"] {
                let place = format!("{} {} {index} {state}", entry.card.id, question.scenario);
                let view = session.question_view().expect("it is asked");
                assert!(!session.is_playhead_away_from(&view), "{place}: the sentence would be that of a step");
                let noted = view.notes.iter().filter(|(_, note)| !note.is_empty()).map(|(event, _)| event);
                let named = noted.chain(&view.lit).filter(|event| (1..=session.playback.event).contains(event));
                let named: Vec<HitTarget> = named.map(|event| HitTarget::Event(*event)).collect();
                for size in SIZES {
                    let list = read(&session, size, &place, &mut found);
                    if let Some(missing) = named.iter().find(|mark| list.label(**mark).is_none()) {
                        found
                            .entry("a named event out of view")
                            .or_default()
                            .push(format!("{place}, {size:?}: {missing:?}"));
                    }
                }
                session.update(QuestionMessage::Answer(GivenAnswer::Choice(0)));
                session.update(QuestionMessage::Arrive);
            }
        }
    }
    report(&found);
}

/// At every mark of its story; with `ORRERY_ALL=1` at every event.
#[test]
fn every_word_of_every_run_can_be_read() {
    let mut found = Found::new();
    for entry in catalog::ALL {
        for (number, scenario) in (entry.scenarios)().into_iter().enumerate() {
            let mut session = opened(entry.card.id, scenario.id, 0);
            session.update(QuestionMessage::Leave);
            assert!(session.is_watched());
            let mut events = session.story_milestones();
            if number == 0 || crate::support::plays_all() {
                events = (0..=events[events.len() - 1]).collect();
            }
            for event in events {
                session.update(PlaybackMessage::Seek(event));
                for size in SIZES {
                    read(&session, size, &format!("{} {}", entry.card.id, scenario.id), &mut found);
                }
            }
        }
    }
    report(&found);
}

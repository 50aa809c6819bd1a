//! What the keys do to a message or a process, and how an impossible action is refused.

use orrery_player::player::interfere::next_up::NextUpKind;
use orrery_player::player::message::{ActMessage, PlaybackMessage, SelectionMessage};
use orrery_scene::scene::input::scene_input::Selection;
use orrery_session::session::Session;

use super::run_page::{act, call, landing, loaded, notice, position, press, seek, sentence};

fn step_until_a_message_is_in_flight(session: &mut Session) {
    while !session.choices().iter().any(|row| row.message.is_some()) {
        call(session, PlaybackMessage::Step(1)).expect("the run goes on");
    }
}

/// Raft at its latest step, with messages in flight and every server up.
fn at_latest_step() -> Session {
    let mut session = loaded("raft", "cold-start");
    step_until_a_message_is_in_flight(&mut session);
    for _ in 0..2 {
        let events = session.recording().len();
        seek(&mut session, events);
        step_until_a_message_is_in_flight(&mut session);
    }
    session
}

fn select_first_message(session: &mut Session) {
    let serial = session.choices().iter().filter(|row| row.possible).find_map(|row| row.message);
    session.handle(SelectionMessage::Select(Selection::Message(serial.expect("a message is in flight"))));
}

/// Presses a key that must cause exactly one event, and returns that event's sentence.
fn event_of_key(session: &mut Session, key: &str) -> String {
    let before = session.playback.event;
    press(session, &[key]);
    assert_eq!(session.playback.event, before + 1, "{key}: {}", notice(session));
    sentence(session)
}

fn assert_key_causes(session: &mut Session, key: &str, words: &str) {
    let sentence = event_of_key(session, key);
    assert!(sentence.contains(words), "{key}: {sentence}");
}

#[test]
fn keys_delay_hold_release_duplicate_deliver_and_drop_a_message() {
    let mut session = at_latest_step();
    select_first_message(&mut session);
    assert_key_causes(&mut session, "l", "is delayed");
    assert_key_causes(&mut session, "h", "is held back");
    press(&mut session, &["Enter"]);
    assert!(notice(&session).contains("held"), "a held message was delivered");
    for (key, words) in [
        ("r", "is released"),
        ("u", "is duplicated"),
        ("h", "is held back"),
        ("h", "is released"),
        ("Enter", "receives"),
    ] {
        assert_key_causes(&mut session, key, words);
    }

    press(&mut session, &["Escape"]);
    step_until_a_message_is_in_flight(&mut session);
    select_first_message(&mut session);
    assert_key_causes(&mut session, "x", "is dropped");
    press(&mut session, &["x"]);
    assert!(notice(&session).contains("not in flight"), "{}", notice(&session));
}

#[test]
fn keys_crash_pause_slow_down_time_out_and_isolate_a_process() {
    let mut session = at_latest_step();
    press(&mut session, &["ArrowDown", "ArrowDown"]);
    assert!(event_of_key(&mut session, "x").starts_with("Crash B"));
    press(&mut session, &["h"]);
    assert_ne!(notice(&session), "", "a crashed process was paused and nothing was said");
    for (key, start, words) in [
        ("r", "Recover B", ""),
        ("h", "Pause B", ""),
        ("r", "Resume B", ""),
        ("h", "Pause B", ""),
        ("h", "Resume B", ""),
        ("l", "Run B at 50% speed", ""),
        ("l", "Run B at normal speed", ""),
        ("t", "B's ", " timer fires"),
    ] {
        let sentence = event_of_key(&mut session, key);
        assert!(sentence.starts_with(start) && sentence.contains(words), "{key}: {sentence}");
    }
    press(&mut session, &["i"]);
    assert_eq!(session.split_view().map(|view| view.name).as_deref(), Some("Split B from A, C, D, E"));
    session.handle(orrery_player::player::message::SplitMessage::Apply);
    assert!(event_of_key(&mut session, "\\").starts_with("Heal every link"));
}

#[test]
fn a_request_by_key_and_one_from_the_list_write_different_values() {
    let value = |sentence: &str| -> u32 {
        let written = sentence.strip_prefix("Write x=").and_then(|rest| rest.split_once(" at "));
        written.and_then(|(value, _)| value.parse().ok()).unwrap_or_else(|| panic!("not a write: {sentence}"))
    };
    let mut session = landing();
    press(&mut session, &["End"]);
    let first = value(&event_of_key(&mut session, "w"));

    let before = session.playback.event;
    let mut requests = session.choices().into_iter().filter(|row| row.possible && row.kind == NextUpKind::Request);
    let write = requests.find(|row| row.text.contains("write x=")).expect("the leader accepts a write");
    session.handle(ActMessage::Action(write.action));
    assert_eq!(session.playback.event, before + 1);
    assert_ne!(value(&sentence(&session)), first);
}

#[test]
fn an_impossible_action_is_refused_with_a_sentence_and_changes_nothing() {
    let mut session = at_latest_step();
    let before = position(&session);
    for (action, words) in [
        (r#"{"fault": {"recover": {"process": 0}}}"#, "hasn't crashed"),
        (r#"{"fault": {"resume": {"process": 1}}}"#, "not paused"),
        (r#"{"fault": {"crash": {"process": 99}}}"#, "no process"),
        (r#"{"fault": {"heal-all": null}}"#, "You can't do that now"),
        (r#"{"fault": {"isolate": {"group": []}}}"#, "at least one"),
        (r#"{"fault": {"isolate": {"group": [0, 1, 2, 3, 4]}}}"#, "at least one"),
        (r#"{"fault": {"slow": {"process": 0, "percent": 0}}}"#, "between 10"),
        (r#"{"deliver": {"message": {"from": 0, "to": 1, "nth": 9999}}}"#, "not in flight"),
        (r#"{"fire": {"process": 0, "timer": 77}}"#, "timer isn't set"),
        (r#"{"request": {"process": 0, "offer": 9, "argument": 0}}"#, "no such request"),
        (r#"{"nonsense": 1}"#, "invalid action"),
        (r#""crash A""#, "invalid action"),
    ] {
        let refusal = act(&mut session, action).expect_err(action);
        assert!(refusal.contains(words), "{action}: {refusal}");
        assert_eq!(position(&session), before, "{action}");
    }
}

#[test]
fn a_key_that_needs_a_selection_is_refused_without_one() {
    for key in ["x", "h", "l", "u", "r"] {
        let mut session = at_latest_step();
        let before = position(&session);
        press(&mut session, &["Escape", key]);
        assert_eq!(notice(&session), "Select a message, a process, or a link first.", "{key}");
        assert!(session.feedback.notice.as_ref().is_some_and(|notice| notice.bad), "{key}");
        assert_eq!(position(&session), before, "{key}");
    }
}

//! Moving through a run by key.

use orrery_player::player::run_page::drawer::code::pseudocode;
use orrery_player::player::run_page::story::story;
use orrery_session::session::Session;
use orrery_sim::sim::EventKind;

use super::run_page::{landing, press};

fn step_after(session: &mut Session, keys: &[&str]) -> u32 {
    press(session, keys);
    session.playback.event
}

#[test]
fn keys_step_and_jump_to_either_end() {
    let mut session = landing();
    let event = session.playback.event;
    let last = session.recording().last();
    for (keys, expected) in [
        (&["ArrowRight"][..], event + 1),
        (&["ArrowLeft", "ArrowLeft"], event - 1),
        (&["j", "j", "k"], event),
        (&["PageDown"], event + 1),
        (&["PageUp"], event),
        (&["Home"], 0),
        (&["ArrowLeft"], 0),
        (&["End"], last),
        (&["Home"], 0),
    ] {
        assert_eq!(step_after(&mut session, keys), expected, "{keys:?}");
    }
}

#[test]
fn shift_and_an_arrow_go_from_one_key_event_to_the_next() {
    let mut session = landing();
    session.view.reduces_motion = true;
    let events = session.recording().len();
    press(&mut session, &["Home"]);
    let stops = [(); 4].map(|()| step_after(&mut session, &["Shift+ArrowRight"]));
    assert!(stops.is_sorted_by(|earlier, later| earlier < later), "{stops:?}");
    assert!(stops[3] < events, "key events of the scenario were skipped");

    let back = step_after(&mut session, &["Shift+ArrowLeft", "Shift+ArrowLeft"]);
    assert_eq!(back, stops[1]);
    let story = story(&session).unwrap();
    assert_eq!(stops[..2], [story.steps[0].event, story.steps[1].event]);
}

#[test]
fn each_step_of_a_process_lights_lines_of_the_pseudocode() {
    let mut session = landing();
    let mut listings = Vec::new();
    for _ in 0..12 {
        let event = step_after(&mut session, &["ArrowRight"]);
        if matches!(session.recording().row(event).expect("it is recorded").kind, EventKind::Deliver | EventKind::Fire)
        {
            let lit: Vec<bool> = pseudocode(&session)[0].1.iter().map(|line| line.lit).collect();
            assert!(lit.contains(&true) && lit.contains(&false), "step {event}");
            listings.push(lit);
        }
    }
    listings.dedup();
    assert!(listings.len() > 1, "the same lines are lit at every step");
}

//! Opening and driving a session as a person does.

use orrery::catalog;
use orrery::session::{PlaybackMessage, Session};

/// Session with a shipped scenario.
pub fn open(algorithm: &str, scenario: &str) -> Session {
    let entry = catalog::find(algorithm).expect("in the catalogue");
    Session::shipped(entry, entry.scenario(scenario).unwrap_or_else(|| panic!("{algorithm} ships {scenario}")))
}

/// Plays until the run stops by itself.
pub fn play(session: &mut Session) {
    for _ in 0..10_000 {
        if !session.playback.playing {
            return;
        }
        session.update(PlaybackMessage::Tick(1));
    }
    panic!("it plays on for ever");
}

/// Presses a key of the presenter's remote.
pub fn press(session: &mut Session, key: &str) {
    let message = session.presenter_key(key).expect("a key of the remote");
    session.update(message);
}

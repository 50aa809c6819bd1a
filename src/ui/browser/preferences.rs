//! Preferences that outlive the page: theme, keys, speeds, presentation mode.

use super::browser;
use crate::player::PlayerInput;
use crate::player::message::ViewMessage;
use crate::player::run_page::playground::pace::nearest_speed;
use crate::session::{Input, Keymap, PresentMessage, Session};
use crate::ui::audience::screen;

const SPEED_KEY: &str = "orrery.speed";
/// The index of the fastest speed that is remembered. At faster ones, the next story would be over at once.
const MAX_STORED_SPEED: usize = 4;

fn stored_number(key: &str) -> Option<u64> {
    browser::read_storage(key).filter(|_| !browser::is_embedded())?.parse().ok()
}

/// Gives a session the theme, the shortcuts, and the speeds of the last visit or of an imported backup.
pub fn restore_preferences(session: &mut Session) {
    session.view.looks.theme =
        browser::stored_theme().filter(|_| !browser::is_embedded()).unwrap_or_else(browser::theme);
    session.workspace.keymap = Keymap::read(&browser::stored_keymap());
    if let Some(index) = stored_number(SPEED_KEY) {
        session.view.speed = MAX_STORED_SPEED.min(index as usize);
    }
    migrate_speed(session);
}

/// Earlier releases stored a speed for each playground. When it opens, the nearest speed takes its place,
/// unless the user has chosen one for all runs.
pub fn migrate_speed(session: &mut Session) {
    let key = format!("{SPEED_KEY}.{}", session.card().id);
    if session.is_live()
        && let Some(micros_per_second) = stored_number(&key)
    {
        if stored_number(SPEED_KEY).is_none() {
            session.view.speed = MAX_STORED_SPEED.min(nearest_speed(session, micros_per_second));
            browser::write_storage(SPEED_KEY, &session.view.speed.to_string());
        }
        // If storage is refused, this is done again next time.
        let _ = browser::storage().map(|storage| storage.remove_item(&key));
    }
}

/// Preferences before a message, to find out afterwards which of them it changed.
pub struct PreferenceChanges {
    sets_theme: bool,
    sets_keys: bool,
    sets_speed: bool,
    was_presenting: bool,
    /// Whether the message moves the presentation forward.
    advances_presentation: bool,
}

impl PreferenceChanges {
    pub fn before(input: &Input, session: &Session) -> PreferenceChanges {
        use crate::player::message::PlaybackMessage::{Faster, SetSpeed, Slower};
        PreferenceChanges {
            sets_theme: matches!(
                input,
                Input::Player(PlayerInput::View(ViewMessage::SetTheme(_) | ViewMessage::NextTheme))
            ),
            sets_keys: matches!(input, Input::Keymap(_)),
            sets_speed: matches!(input, Input::Player(PlayerInput::Playback(Faster | Slower | SetSpeed(_)))),
            was_presenting: session.view.presenting.is_some(),
            advances_presentation: matches!(input, Input::Present(PresentMessage::On)),
        }
    }

    pub fn store_changed(self, session: &Session) {
        let is_presenting = session.view.presenting.is_some();
        // A theme chosen for a presentation is not stored.
        if self.sets_theme && !is_presenting {
            browser::store_theme(session.view.looks.theme);
        }
        if self.sets_speed {
            browser::write_storage(SPEED_KEY, &session.view.speed.to_string());
        }
        if self.sets_keys {
            browser::store_keymap(&session.workspace.keymap.write());
        }
        if is_presenting != self.was_presenting {
            screen::set_full_screen(is_presenting);
            browser::store_presenting(is_presenting);
        } else if is_presenting && self.advances_presentation && !browser::is_full_screen() {
            // Escape, a reload and the window of the notes each take the full screen away, and only a press can ask for
            // it again.
            screen::set_full_screen(true);
        }
    }
}

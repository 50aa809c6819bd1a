//! Preferences that outlive the page: theme, keys, presentation mode.

use super::browser;
use crate::session::{PresentMessage, Session, SessionMessage, ViewMessage};
use crate::ui::audience::screen;

/// Preferences before a message, to find out afterwards which of them it changed.
pub struct PreferenceChanges {
    sets_theme: bool,
    sets_keys: bool,
    was_presenting: bool,
    /// Whether the message moves the presentation forward.
    advances_presentation: bool,
}

impl PreferenceChanges {
    pub fn before(message: Option<&SessionMessage>, session: &Session) -> PreferenceChanges {
        PreferenceChanges {
            sets_theme: matches!(
                message,
                Some(SessionMessage::View(ViewMessage::SetTheme(_) | ViewMessage::NextTheme))
            ),
            sets_keys: matches!(message, Some(SessionMessage::Keymap(_))),
            was_presenting: session.view.presenting.is_some(),
            advances_presentation: matches!(message, Some(SessionMessage::Present(PresentMessage::On))),
        }
    }

    pub fn store_changed(self, session: &Session) {
        let is_presenting = session.view.presenting.is_some();
        // A theme chosen for a presentation is not stored.
        if self.sets_theme && !is_presenting {
            browser::store_theme(session.view.looks.theme);
        }
        if self.sets_keys {
            browser::store_keymap(&session.view.keymap.write());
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

//! Presentation mode: the pictures alone, drawn for a projector, and a remote control's four keys.

use crate::document::Density;
use crate::scene::draw::theme::Theme;
use crate::scene::input::scene_input::Selection;
use crate::scene::words::consequence;
use crate::scene::words::sentence;
use crate::session::message::SessionMessage;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::{Panel, Phase};

/// Messages of a presentation.
#[derive(Clone, Debug, PartialEq)]
pub enum PresentMessage {
    /// Enters or leaves presentation mode.
    Toggle,
    /// Blanks the screen, or shows it again.
    Curtain,
    /// Toggles the spotlight, which dims all but what the pointer is on.
    Spotlight,
    /// Goes to the next step of the story.
    On,
    /// Goes to the previous step of the story.
    Back,
    /// Shows or hides the QR code of the run, which replaces the answers.
    Code,
    /// Opens or closes the window with the speaker's notes.
    ToggleNotes,
    /// Shows or hides the counters of votes for each answer.
    ToggleVotes,
}

/// State of a presentation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Presentation {
    /// Whether the screen is blanked.
    pub curtain: bool,
    /// All but what the pointer is on is dimmed.
    pub spot: bool,
    /// The QR code is shown.
    pub code: bool,
    /// Whether the answers of the open question are highlighted by a frame. The next press reveals the answer.
    pub framed: bool,
    /// The speaker's notes have a window of their own.
    pub shows_notes: bool,
    /// Whether the votes for each answer are being counted.
    pub counts_votes: bool,
    /// The theme and the density that are restored after the presentation.
    previous_view: (Theme, Density),
}

impl Presentation {
    /// Whether something lies over the picture, which Escape takes away before it ends the presentation.
    pub fn has_overlay(self) -> bool {
        self.curtain || self.counts_votes || self.code
    }
}

/// Text of the band under the pictures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PresentationCaption {
    /// At most two lines on a projector.
    pub text: String,
    /// Whether the text is the scenario's headline, which is shown at the event at which the scenario opens.
    pub headline: bool,
}

impl Shown {
    /// Message that a key sends while the run is presented, if it differs from the usual one.
    pub fn presenter_key(&self, key: &str) -> Option<SessionMessage> {
        self.view.presenting?;
        if self.view.panel != Panel::None {
            // Somebody may be typing in the panel.
            return None;
        }
        match key {
            "b" | "B" | "." => Some(SessionMessage::Present(PresentMessage::Curtain)),
            "PageDown" => Some(SessionMessage::Present(PresentMessage::On)),
            "PageUp" => Some(SessionMessage::Present(PresentMessage::Back)),
            "y" | "Y" => Some(SessionMessage::Present(PresentMessage::Code)),
            "n" | "N" => Some(SessionMessage::Present(PresentMessage::ToggleNotes)),
            "v" | "V" => Some(SessionMessage::Present(PresentMessage::ToggleVotes)),
            _ => None,
        }
    }

    /// Caption of this moment.
    pub fn caption(&self) -> PresentationCaption {
        match &self.run.shipped {
            Some(shipped) if self.run.branch == 0 && self.playback.event == shipped.open_at => {
                PresentationCaption { text: shipped.headline.to_owned(), headline: true }
            }
            _ => {
                let (recording, event) = (self.recording(), self.playback.event);
                // A person's note takes precedence over the generated sentence.
                let note = self.all_notes().iter().find(|(at, _)| *at == event).map(|(_, text)| text.clone());
                let text = note
                    .or_else(|| consequence::consequence(&recording.replayed(event)))
                    .unwrap_or_else(|| sentence::event(recording, event));
                PresentationCaption { text, headline: false }
            }
        }
    }
}

impl Session {
    pub(in crate::session) fn toggle_presentation(&mut self) {
        match self.view.presenting.take() {
            Some(presenting) => {
                (self.view.looks.theme, self.view.density) = presenting.previous_view;
                self.leave_lecture(presenting.shows_notes);
            }
            None => self.begin_presentation(),
        }
    }

    pub(in crate::session) fn begin_presentation(&mut self) {
        let previous_view = (self.view.looks.theme, self.view.density);
        let (curtain, spot, code, framed, shows_notes, counts_votes) = (false, false, false, false, false, false);
        self.view.presenting =
            Some(Presentation { curtain, spot, code, framed, shows_notes, counts_votes, previous_view });
        // Only the view *All tools* can show two forks at once.
        if self.questions.active.is_some() || self.comparison.compare.is_none() {
            self.view.density = Density::Simple;
        }
        self.view.looks.theme = Theme::Projector;
        self.view.panel = Panel::None;
    }

    /// Closes or ends what lies uppermost, one thing at a time; where there is nothing, the selection is cleared.
    pub(in crate::session) fn close_topmost(&mut self) {
        if self.stop_opening() {
            return;
        }
        // Explore first goes back a page; `Panel::Search` closes at once.
        if self.view.panel == Panel::Explore && self.workspace.explore.go_back() {
            return;
        }
        if self.view.panel != Panel::None {
            self.view.panel = Panel::None;
            self.view.keymap.awaits = None;
        } else if self.selection.split.open {
            self.end_split();
        } else if !std::mem::take(&mut self.view.looks.moving)
            && !self.leave_presentation()
            && self.selection.program_line.take().is_none()
            && self.causality.slide.take().is_none()
            && self.causality.explained.take().is_none()
            && self.comparison.compare.take().is_none()
            && (self.selection.selection != Selection::Nothing || self.workspace.labs.too_late.take().is_none())
        {
            self.selection.selection = Selection::Nothing;
        }
    }

    /// Leaves the presentation, or first closes what lies over it. Returns whether there was one.
    fn leave_presentation(&mut self) -> bool {
        if let Some(presenting) = &mut self.view.presenting {
            for overlay in [&mut presenting.counts_votes, &mut presenting.code] {
                if !presenting.curtain && std::mem::take(overlay) {
                    return true;
                }
            }
            if presenting.curtain {
                self.toggle_blank_screen();
                return true;
            }
        }
        let was_presenting = self.view.presenting.is_some();
        if was_presenting {
            self.toggle_presentation();
        }
        was_presenting
    }

    pub(in crate::session) fn toggle_blank_screen(&mut self) {
        let Some(presenting) = &mut self.view.presenting else { return };
        presenting.curtain = !presenting.curtain;
        let is_blank = presenting.curtain;
        // Playback towards a question or an answer resumes when the screen is visible again.
        let is_playing_phase = |phase: Phase| matches!(phase, Phase::Coming | Phase::Running);
        let resumes = self.questions.active.as_ref().is_some_and(|active| is_playing_phase(active.phase));
        self.playback.playing = resumes && !is_blank;
    }

    pub(in crate::session) fn toggle_spotlight(&mut self) {
        match &mut self.view.presenting {
            Some(presenting) => presenting.spot = !presenting.spot,
            None => self.refuse("The spotlight is for a room. Shift P presents the run to one.".to_owned()),
        }
    }
}

impl Session {
    /// Turns something on or off while the run is presented.
    fn toggle_presenter_flag(&mut self, flag: fn(&mut Presentation) -> &mut bool) {
        if let Some(presenting) = &mut self.view.presenting {
            let flag = flag(presenting);
            *flag = !*flag;
        }
    }

    pub(in crate::session) fn update_presentation(&mut self, message: PresentMessage) {
        match message {
            PresentMessage::Toggle if self.view.presenting.is_none() && self.is_at_paused_lecture() => {
                self.resume_lecture()
            }
            PresentMessage::Toggle => self.toggle_presentation(),
            PresentMessage::Curtain => self.toggle_blank_screen(),
            PresentMessage::Spotlight => self.toggle_spotlight(),
            PresentMessage::On => self.next_story_step(),
            PresentMessage::Back => self.previous_story_step(),
            PresentMessage::Code => self.toggle_presenter_flag(|presenting| &mut presenting.code),
            PresentMessage::ToggleNotes => self.toggle_presenter_flag(|presenting| &mut presenting.shows_notes),
            PresentMessage::ToggleVotes => self.toggle_presenter_flag(|presenting| &mut presenting.counts_votes),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::{PanelMessage, ViewMessage};

    #[test]
    fn the_spotlight_is_there_only_in_a_presentation() {
        let mut session = Session::landing();
        session.update(PresentMessage::Spotlight);
        assert!(session.feedback.notice.as_ref().is_some_and(|notice| notice.bad));
        session.update(PresentMessage::Toggle);
        session.update(PresentMessage::Spotlight);
        assert!(session.view.presenting.is_some_and(|presenting| presenting.spot));
        session.update(PresentMessage::Toggle);
        session.update(PresentMessage::Toggle);
        assert!(session.view.presenting.is_some_and(|presenting| !presenting.spot), "it begins without");
    }

    #[test]
    fn leaving_a_presentation_restores_the_theme() {
        let mut session = Session::landing();
        session.update(ViewMessage::SetTheme(Theme::Dark));
        let event = session.playback.event;
        assert_eq!(session.presenter_key("b"), None, "outside, the key has its usual meaning");
        session.update(PresentMessage::Toggle);
        assert_eq!(session.view.looks.theme, Theme::Projector);
        assert!(session.caption().headline);
        for key in ["PageDown", "PageDown", "PageUp"] {
            let message = session.presenter_key(key).expect("a remote's key");
            session.update(message);
        }
        assert_eq!(Some(&session.playback.event), session.remote_control_stops().iter().find(|step| **step > event));
        assert!(!session.caption().headline && !session.caption().text.is_empty());
        for (key, is_blank) in [("b", true), (".", false)] {
            let message = session.presenter_key(key).expect("a remote's key");
            session.update(message);
            assert_eq!(session.view.presenting.map(|presenting| presenting.curtain), Some(is_blank), "{key}");
        }
        session.update(PanelMessage::Close);
        assert_eq!((session.view.presenting, session.view.looks.theme), (None, Theme::Dark));
    }
}

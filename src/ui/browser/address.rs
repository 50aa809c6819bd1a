//! The address of the page: it names the run that is shown, or the question, and the browser's history leads back.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::browser;
use crate::lab;
use crate::lesson::Attempt;
use crate::question::Next;
use crate::session::{
    ChallengeMessage, DrawingPanel, LabMessage, LessonMessage, OpenMessage, Panel, QuestionMessage, RunMessage,
    Session, SessionMessage, WriteMessage,
};
use crate::ui::app::{App, AppMessage};

/// Before the name of a question, which holds nothing of its run: `#question=two-phase-commit/both-voted-yes/1`.
const QUESTION: &str = "#question=";

/// The page where programs are written.
const WRITE: &str = "#write";

/// Before the id of a lesson and the number of its part: `#lesson=snapshots/2`.
const LESSON: &str = "#lesson=";

/// The part of a lesson that a fragment names.
pub fn lesson(fragment: &str) -> Option<LessonMessage> {
    let (id, number) = fragment.strip_prefix(LESSON).map(|named| named.split_once('/').unwrap_or((named, "")))?;
    let id = id.to_owned();
    Some(match number.parse::<u16>() {
        Ok(number) => LessonMessage::OpenAt(id, number.saturating_sub(1)),
        Err(_) => LessonMessage::Open(id),
    })
}

/// The lesson that is shown, or that is to begin as soon as its files are here.
fn of_lesson(session: &Session) -> Option<String> {
    let (id, place) = session.lesson_place()?;
    Some(format!("{LESSON}{id}/{}", place + 1))
}

/// The part of a lesson, or the challenge with what was done in it.
pub fn of_task(session: &Session) -> Option<String> {
    of_lesson(session).or_else(|| session.challenge_link().map(str::to_owned))
}

/// Whether an address must say `view=watch` for this fragment to open calmly. The name of a question, a lesson or a laboratory need not.
pub fn needs_view(fragment: &str) -> bool {
    ![QUESTION, LESSON, lab::LINK].iter().any(|sign| fragment.starts_with(sign))
}

/// The question that a fragment names, of those that ship.
pub fn question(fragment: &str) -> Option<Next> {
    Next::named(fragment.strip_prefix(QUESTION)?)
}

pub fn of_question(place: &Next) -> String {
    format!("{QUESTION}{}", place.name())
}

/// Records of more events than this take a while to write.
const LONG: usize = 2_000;
/// Files of more bytes than this are not written at every step.
const LARGE: usize = 512 << 10;

/// Opens what an address names.
pub fn opened(run: String) -> SessionMessage {
    match (question(&run), lesson(&run)) {
        _ if run == WRITE => WriteMessage::Show.into(),
        _ if run.starts_with(lab::LINK) => LabMessage::Open(run).into(),
        _ if Attempt::is_link(&run) => ChallengeMessage::Receive(run).into(),
        (Some(place), _) => QuestionMessage::Open(place).into(),
        (_, Some(lesson)) => lesson.into(),
        _ => RunMessage::Opening(OpenMessage::Begin(run)).into(),
    }
}

impl App {
    /// Another run was opened: the browser's button leads back to the one before, where it was left.
    pub(in crate::ui) fn follow_opened(&mut self) {
        let (opened, left) = {
            let session = self.session.borrow();
            (session.run.opened, session.run.left.clone())
        };
        let before = std::mem::replace(&mut self.opened, opened);
        if before != opened {
            // A film shows one run, and the other one is read from its beginning.
            self.film = None;
            browser::to_top();
        }
        // The history of a frame is that of the page around it.
        if before != opened && !self.visits && self.embed.is_none() {
            // That of a question, a lesson or a laboratory says nothing of its run.
            let here = browser::fragment();
            if !left.is_empty() && needs_view(&here) && !Attempt::is_link(&here) {
                browser::set_fragment(&left);
            }
            self.write_address(true);
        }
        // It may take a while until that run is open.
        self.visits &= self.session.borrow().run.opening.is_some();
    }

    /// Writes the address of the run that is shown. `new`: as one more in the browser's history.
    pub(in crate::ui) fn write_address(&mut self, new: bool) -> String {
        let recorded = self.session.borrow().recording().plan().recorded.clone();
        if new && self.embed.is_none() && recorded.is_some_and(|recorded| recorded.0.events.len() > LONG) {
            // The picture of a long log comes first; its link or its file follows when the page rests.
            self.kept = None;
            browser::keep_run("", None, true);
            return String::new();
        }
        let fragment = {
            let session = self.session.borrow();
            let asked = session.named_question().filter(|_| self.is_simple());
            let asked = asked.as_ref().or(session.awaited_question());
            let drawing = Some(&session.workspace.drawing).filter(|_| session.view.panel == Panel::Draw);
            let begins = session.is_choosing_program().then(|| WRITE.to_owned());
            let worksheet = drawing.and_then(DrawingPanel::worksheet_link);
            let lab = session.lab_link().map(str::to_owned);
            let named = lab.or(begins).or(worksheet).or_else(|| of_task(&session)).or_else(|| asked.map(of_question));
            named.or_else(|| session.asked_fragment()).unwrap_or_else(|| session.fragment())
        };
        if fragment.is_empty() && self.embed.is_none() {
            if new {
                self.kept = None;
                browser::keep_run(&fragment, None, true);
            }
            self.keep_file(false);
            return fragment;
        }
        // After a reload the same thing is opened again, and Back must not lead to it.
        let new = new && (fragment.is_empty() || fragment != browser::fragment());
        // Whoever takes the address along gives others the view that they see.
        let is_watched = self.is_simple() && (self.embed.is_some() || needs_view(&fragment));
        browser::keep_run(&browser::with_view(&fragment, is_watched), None, new);
        fragment
    }

    /// Stores the file of a run that no link holds beside its address. To write that of a long log takes longer than a frame, so what is
    /// new only in the view waits until the page is left.
    fn keep_file(&mut self, is_left: bool) {
        let session = self.session.borrow();
        if !is_left && self.kept.is_some_and(|kept| kept == session.content_digest()) {
            return;
        }
        let file = session.file().ok().map(|(_, text)| text);
        let is_large = file.as_ref().is_some_and(|file| file.len() > LARGE);
        self.kept = is_large.then(|| session.content_digest());
        browser::keep_run("", file, false);
    }

    /// The page is closed, hidden or loaded again: what waited is stored now.
    pub(in crate::ui) fn leave_page(&mut self) {
        if self.kept.is_some() && self.session.borrow().fragment().is_empty() {
            self.keep_file(true);
        }
    }

    /// Writes the address a moment after the last change.
    pub(in crate::ui) fn follow_address(&mut self, ctx: &Context<Self>) {
        let link = ctx.link().clone();
        if self.address_timer.is_none() || !self.session.borrow().playback.playing {
            self.address_timer = Some(Timeout::new(350, move || link.send_message(AppMessage::Fragment)));
        }
    }
}

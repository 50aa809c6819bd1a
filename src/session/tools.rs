//! Tools of a session: all code that a first visit does not need.
//!
//! Native builds always have this code. The page loads it after its first picture, so that the first download stays
//! small; until then [`SessionMessage::needs_tools`] says which messages have to wait.

use std::cell::Cell;

use super::input::Input;
use super::message::SessionMessage;
use super::questions::asked::QuestionMessage;
use super::session::Session;
use super::view::panel::PanelMessage;
use super::work::autosave;
use super::work::message::update_work;
use crate::{catalog, document, explore};

/// Entry points into the code of the tools.
#[derive(Clone, Copy)]
struct Tools {
    apply: fn(&mut Session, SessionMessage),
    /// Handles a message that isn't a released one.
    handle: fn(&mut Session, Input),
    /// After any message: lessons and challenges judge what was done.
    after_message: fn(&mut Session, &SessionMessage),
    /// After a file of questions has arrived: a lesson may have been waiting for it.
    resume_lesson: fn(&mut Session),
}

const ALL_TOOLS: Tools = Tools {
    apply: dispatch_to_tool,
    handle: dispatch_input,
    after_message: refresh_tools,
    resume_lesson: Session::resume_pending_lesson,
};

thread_local! {
    static TOOLS: Cell<Option<Tools>> = const { Cell::new(if cfg!(feature = "parts") { None } else { Some(ALL_TOOLS) }) };
}

/// Enables all tools and algorithms. Their code is linked into the part of the program that calls this function.
pub fn load_tools() {
    catalog::load_all();
    document::enable_shorthand();
    explore::load_stories();
    TOOLS.set(Some(ALL_TOOLS));
}

/// Whether this algorithm can be shown already.
pub fn has_algorithm(id: &str) -> bool {
    catalog::find(id).is_some()
}

/// Applies a message that needs the tools, or refuses it while they are not loaded.
pub(super) fn apply(session: &mut Session, message: SessionMessage) {
    match TOOLS.get() {
        Some(tools) => (tools.apply)(session, message),
        None => session.refuse("This part of the page has not arrived yet: try again in a moment.".to_owned()),
    }
}

/// Like [`apply`], for a message that isn't a released one.
pub(super) fn handle(session: &mut Session, input: Input) {
    match TOOLS.get() {
        Some(tools) => (tools.handle)(session, input),
        None => session.refuse("This part of the page has not arrived yet: try again in a moment.".to_owned()),
    }
}

fn dispatch_input(session: &mut Session, input: Input) {
    match input {
        Input::Released(message) => session.update(message),
        Input::Work(message) => update_work(session, message),
        Input::Speaker(message) => session.update_speaker(message),
        Input::PlayOnTo(text) => session.set_draft_ending(text),
    }
}

/// Lets the tools react to any message. Does nothing before they are loaded, when no lesson or challenge can be open.
pub(super) fn after_message(session: &mut Session, message: &SessionMessage) {
    if let Some(tools) = TOOLS.get() {
        (tools.after_message)(session, message);
    }
}

/// Continues a lesson that was waiting for a file. Before the tools are loaded, no lesson can be waiting.
pub(super) fn resume_lesson(session: &mut Session) {
    if let Some(tools) = TOOLS.get() {
        (tools.resume_lesson)(session);
    }
}

fn refresh_tools(session: &mut Session, message: &SessionMessage) {
    autosave::follow_message(session, message);
    session.notify_change_outcome(message);
    session.continue_lecture_after(message);
    session.regrade_lesson(message);
    session.rejudge_challenge(message);
    session.refresh_too_late();
    session.drop_stale_lab_moves();
}

fn dispatch_to_tool(session: &mut Session, message: SessionMessage) {
    match message {
        SessionMessage::Split(message) => session.update_split(message),
        SessionMessage::Field(field, text) => session.set_field(field, &text),
        SessionMessage::Run(message) => session.update_run(message),
        SessionMessage::Script(message) => session.edit_script(message),
        SessionMessage::Diagram(message) => session.update_diagram(message),
        SessionMessage::View(message) => session.update_view(message),
        SessionMessage::Arena(message) => session.update_arena(message),
        SessionMessage::Causality(message) => session.update_causality(message),
        SessionMessage::Compare(message) => session.update_comparison(message),
        SessionMessage::Lens(message) => session.update_lens(message),
        SessionMessage::Lesson(message) => session.update_lesson(message),
        SessionMessage::Lecture(message) => session.update_lecture(message),
        SessionMessage::Challenge(message) => session.update_challenge(message),
        SessionMessage::Lab(message) => session.update_lab(message),
        SessionMessage::Exercise(message) => session.update_exercise(message),
        SessionMessage::Present(message) => session.update_presentation(message),
        SessionMessage::Keymap(message) => {
            let response = session.view.keymap.update(message);
            session.apply_response(response);
        }
        SessionMessage::Explore(message) => session.update_explore(message),
        SessionMessage::Check(message) => {
            session.update_tool(|workspace| workspace.checks.update(message, &workspace.shown));
            session.open_found_bug();
        }
        SessionMessage::Sweep(message) => {
            session.update_tool(|workspace| workspace.sweeps.update(message, &workspace.shown))
        }
        SessionMessage::History(message) => {
            session.update_tool(|workspace| workspace.histories.update(message, &workspace.shown))
        }
        SessionMessage::Events(message) => {
            session.update_tool(|workspace| workspace.events.update(message, &workspace.shown))
        }
        SessionMessage::Draw(message) => session.update_tool(|workspace| {
            workspace.drawing.update_and_save(message, &workspace.shown, &mut workspace.work.drawings)
        }),
        SessionMessage::Read(message) => session.update_reading(message),
        SessionMessage::Write(message) => session.update_writing(message),
        SessionMessage::Playback(_)
        | SessionMessage::Select(_)
        | SessionMessage::Act(_)
        | SessionMessage::Branch(_)
        | SessionMessage::Question(_)
        | SessionMessage::Panel(_) => unreachable!("applied by every session"),
    }
}

impl SessionMessage {
    /// Whether the page must have its tools before it can do this, or show what came of it.
    pub fn needs_tools(&self) -> bool {
        match self {
            SessionMessage::Playback(_)
            | SessionMessage::Select(_)
            | SessionMessage::Act(_)
            | SessionMessage::Branch(_) => false,
            SessionMessage::Panel(message) => matches!(message, PanelMessage::Show(_)),
            SessionMessage::Question(message) => matches!(
                message,
                QuestionMessage::Open(_)
                    | QuestionMessage::Next
                    | QuestionMessage::SetDensity(_)
                    | QuestionMessage::ToggleDensity
            ),
            _ => true,
        }
    }
}

//! Tools of a session: all code that a first visit does not need.
//!
//! Native builds always have this code. The page loads it after its first picture, so that the first download stays
//! small; until then the table in `message/handling.rs` says which messages have to wait.

use std::cell::Cell;

use crate::session::analysis::compare::update_comparison;
use crate::session::analysis::explanation::{explain_next_violation, toggle_explanation};
use crate::session::events::causality::update_causality;
use crate::session::interfere::split::update_split;
use crate::session::message::{CausalityMessage, Input, LabMessage, LessonMessage, SessionMessage};
use crate::session::questions::draft::set_draft_ending;
use crate::session::questions::exercise::update_exercise;
use crate::session::session::Session;
use crate::session::setup::plan::set_field;
use crate::session::setup::script::edit_script;
use crate::session::view::arena::update_arena;
use crate::session::view::lens::update_lens;
use crate::session::view::options::update_view;
use crate::session::watch::changed::notify_change_outcome;
use crate::session::work::actions::update_work;
use crate::session::work::autosave::follow_message;
use crate::{catalog, document, explore};

const ALL_TOOLS: Tools = Tools {
    apply: dispatch_to_tool,
    handle: dispatch_input,
    after_message: refresh_tools,
    resume_lesson: Session::resume_pending_lesson,
};

/// Entry points into the code of the tools.
#[derive(Clone, Copy)]
struct Tools {
    apply: fn(&mut Session, SessionMessage),
    /// Handles a message that isn't a released one.
    handle: fn(&mut Session, Input),
    /// After any message: lessons and challenges judge what was done.
    after_message: fn(&mut Session, &SessionMessage),
    /// After a file has arrived: a lesson may have been waiting for it.
    resume_lesson: fn(&mut Session),
}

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
        None => refuse_until_loaded(session),
    }
}

/// Like [`apply`], for a message that isn't a released one.
pub(super) fn handle(session: &mut Session, input: Input) {
    match TOOLS.get() {
        Some(tools) => (tools.handle)(session, input),
        None => refuse_until_loaded(session),
    }
}

fn refuse_until_loaded(session: &mut Session) {
    session.stage().refuse("This part of the page has not arrived yet: try again in a moment.".to_owned());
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
    follow_message(session, message);
    let (stage, features) = &mut session.parts();
    notify_change_outcome(stage, message);
    features.lectures.continue_lecture_after(message, stage, features.learning);
    features.learning.regrade_lesson(message, stage);
    features.challenges.rejudge_challenge(message, stage, features.learning);
    features.labs.refresh_too_late(stage);
    features.explore.drop_stale_lab_moves(stage);
    session.pass_on_run_changes();
}

fn dispatch_input(session: &mut Session, input: Input) {
    let (stage, features) = &mut session.parts();
    let response = match input {
        Input::Released(message) => return session.update(message),
        Input::PlayOnTo(text) => {
            set_draft_ending(stage, text);
            return features.work.questions.save(None, stage);
        }
        Input::Speaker(message) => features.lectures.update_speaker(message, stage, features.learning),
        Input::Work(message) => update_work(session, message),
    };
    session.respond(response);
}

fn dispatch_to_tool(session: &mut Session, message: SessionMessage) {
    let (stage, features) = &mut session.parts();
    let response = match message {
        // These have no state but the run and its view.
        SessionMessage::Split(message) => return update_split(stage, message),
        SessionMessage::Field(field, text) => return set_field(stage, field, &text),
        SessionMessage::Script(message) => return edit_script(stage, message),
        SessionMessage::Diagram(message) => return stage.update_diagram(message),
        SessionMessage::View(message) => return update_view(stage, message),
        SessionMessage::Arena(message) => return update_arena(stage, message),
        SessionMessage::Causality(CausalityMessage::Explain(property)) => return toggle_explanation(stage, property),
        SessionMessage::Causality(CausalityMessage::ExplainNext) => return explain_next_violation(stage),
        SessionMessage::Causality(message) => return update_causality(stage, message),
        SessionMessage::Compare(message) => return update_comparison(stage, message),
        SessionMessage::Lens(message) => return update_lens(stage, message),
        SessionMessage::Exercise(message) => return update_exercise(stage, message),

        // These may be for any of several features.
        SessionMessage::Run(message) => return session.update_run(message),
        SessionMessage::Lesson(LessonMessage::Loaded(id, text)) => {
            return session.on_lesson_loaded(&id, text.as_deref());
        }

        // These features drive the run, step by step.
        SessionMessage::Lesson(message) => return features.learning.update(message, stage),
        SessionMessage::Challenge(message) => return features.challenges.update(message, stage, features.learning),
        SessionMessage::Lecture(message) => {
            return features.lectures.update(message, stage, features.learning, features.drawing);
        }
        SessionMessage::Present(message) => features.lectures.update_presentation(message, stage, features.learning),
        SessionMessage::Write(message) => features.writing.update(message, stage, features.learning, features.checks),

        // These only read the run, and return what should happen.
        SessionMessage::Keymap(message) => stage.view.keymap.update(message),
        SessionMessage::Explore(message) => features.explore.update(message, stage),
        SessionMessage::Lab(LabMessage::Search(moves)) => features.explore.open_lab_search(moves),
        SessionMessage::Lab(message) => features.labs.update(message, stage),
        SessionMessage::Sweep(message) => features.sweeps.update(message, stage),
        SessionMessage::History(message) => features.histories.update(message, stage),
        SessionMessage::Events(message) => features.events.update(message, stage),
        SessionMessage::Draw(message) => features.drawing.update_and_save(message, stage, &mut features.work.drawings),
        SessionMessage::Read(message) => features.reading.update(message),
        SessionMessage::Check(message) => {
            let response = features.checks.update(message, stage);
            session.respond(response);
            // The search may be one that the editor has started.
            let (stage, features) = &mut session.parts();
            return features.writing.open_found_bug(stage, features.checks);
        }

        SessionMessage::Playback(_)
        | SessionMessage::Select(_)
        | SessionMessage::Act(_)
        | SessionMessage::Branch(_)
        | SessionMessage::Question(_)
        | SessionMessage::Panel(_) => unreachable!("applied by every session"),
    };
    session.respond(response);
}

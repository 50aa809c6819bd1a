//! The calm view: one question, one picture, and the actions that make sense now. A first visit opens it.

mod answers;
mod foot;
mod heading;
mod picture;
mod sheet;
mod top;
mod vote;

pub use foot::playback_button;
pub use picture::ElementRects;
pub use sheet::CalmPicture;
pub use top::top_bar;

use yew::html::Scope;
use yew::prelude::*;

use crate::model::ProcessId;
use crate::question::QuestionRef;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::scene_input::Selection;
use crate::session::page::calm_picture::is_playhead_away_from;
use crate::session::view::arena;
use crate::session::write::act::is_writing;
use crate::session::{
    ActMessage, BranchMessage, Density, Input, Phase, PlaybackMessage, QuestionMessage, QuestionView, SelectionMessage,
    Session, SessionMessage, Shown, ViewMessage,
};
use crate::ui::app::{App, AppMessage};
use crate::ui::browser::browser;

/// The first question of a first visit.
pub fn first_question_message() -> QuestionMessage {
    let (algorithm, scenario) = (Some("two-phase-commit".to_owned()), "both-voted-yes".to_owned());
    QuestionMessage::Open(QuestionRef { algorithm, scenario, index: 0 })
}

/// Parts of the page for a run that is watched.
pub struct WatchParts {
    pub heading: Html,
    /// Elements that lie over the picture.
    pub overlay: Html,
    pub footer: Html,
    /// The sentence for screen readers.
    pub announcement: String,
}

/// The page. `shown` is what may be shown: while a question is open it holds nothing that comes later.
pub fn page(
    shown: &Shown,
    (canvas, tooltip): (&NodeRef, &NodeRef),
    link: &Scope<App>,
    dispatch: &Callback<Input>,
    watch_parts: Option<&WatchParts>,
) -> Html {
    let question = shown.question_view();
    let question = question.as_ref();
    let label = format!("{} up to now", shown.card().name);
    // The question is unanswered, and the playhead is not at its event.
    let is_question_waiting =
        question.is_some_and(|question| question.phase == Phase::Open && is_playhead_away_from(shown, question));
    // The top bar comes last so that Tab reaches the answers first; `static/calm.css` moves it to the top.
    html! {
        <>
            <main class="question">
                { watch_parts.map_or_else(|| heading::heading(shown, question, dispatch), |watch_parts| watch_parts.heading.clone()) }
                <div class={classes!("sheet", is_question_waiting.then_some("waits"))}>
                    <canvas ref={canvas.clone()} role="img" aria-label={label} aria-describedby={sheet::DESCRIPTION_ID}
                        onpointerdown={link.callback(AppMessage::CalmPress)} onwheel={link.callback(AppMessage::CalmWheel)}
                        onpointermove={link.callback(AppMessage::CalmMove)} onclick={link.callback(AppMessage::CalmClick)} onpointerleave={link.callback(|_| AppMessage::PointerLeave)} />
                    <p id={sheet::DESCRIPTION_ID} class="unseen"></p>
                    if let Some(question) = question { { answers::answer_buttons(question, shown.view.is_voting, dispatch) }{ vote::vote_card(question, dispatch) } }
                    if let Some(watch_parts) = watch_parts { { watch_parts.overlay.clone() } }
                    <div class="tooltip" ref={tooltip.clone()} aria-hidden="true"></div>
                </div>
            </main>
            { watch_parts.map_or_else(|| foot::footer(shown, question, dispatch), |watch_parts| watch_parts.footer.clone()) }
            { top_bar(shown, dispatch) }
        </>
    }
}

/// Message for a press on this mark of the picture.
pub fn click_message(session: &Session, hit: HitTarget) -> Option<SessionMessage> {
    if session.is_watched() {
        return Some(match hit {
            HitTarget::Process(process) => SelectionMessage::Select(Selection::Process(ProcessId(process))).into(),
            HitTarget::Message(serial) => SelectionMessage::Select(Selection::Message(serial)).into(),
            HitTarget::Link(from, to) => {
                SelectionMessage::Select(Selection::Link(ProcessId(from), ProcessId(to))).into()
            }
            HitTarget::Event(event) => PlaybackMessage::Seek(event).into(),
            _ => SelectionMessage::Select(Selection::Nothing).into(),
        });
    }
    let question = session.question_view()?;
    picture::answer_message(&question, hit).map(SessionMessage::from)
}

/// Is this a session that the calm view shows?
pub fn is_calm(shown: &Shown) -> bool {
    shown.view.density == Density::Simple
}

/// Message that a key sends in the calm view. Keys of the workbench's own parts mean nothing.
pub fn key_message(session: &Session, key: &str, shift: bool) -> Option<SessionMessage> {
    let question = session.visible().question_view().filter(|question| question.phase == Phase::Open);
    if key == "ArrowRight"
        && question.as_ref().is_some_and(|question| !picture::is_before_question(session.visible(), question))
    {
        // At the question itself, Forward moves the focus to the answers.
        browser::focus(&picture::answer_id(0));
        return None;
    }
    let message = arena::key(session, key, shift)?;
    if is_writing(session) && message == ViewMessage::ToggleCode.into() {
        // The editor shows the code already, so focus it.
        browser::focus("program");
        return None;
    }
    let is_allowed = match &message {
        SessionMessage::Act(ActMessage::Choose(_)) => question.is_some(),
        SessionMessage::Branch(message) => matches!(message, BranchMessage::Undo | BranchMessage::Redo),
        SessionMessage::Act(_) | SessionMessage::Select(_) | SessionMessage::View(ViewMessage::ToggleCode) => {
            session.is_watched()
        }
        SessionMessage::Field(..) => false,
        message => !message.handling().needs_workbench,
    };
    is_allowed.then_some(message)
}

/// Text for screen readers: the consequence once the run has decided, and each step that a person takes.
pub fn announcement(full_session: &Session) -> String {
    let session = full_session.visible();
    match session.question_view() {
        Some(question)
            if question.phase == Phase::Told && session.playback.event == question.until.unwrap_or_default() =>
        {
            question.consequence.unwrap_or_default()
        }
        // Nobody could follow a sentence for each event that goes by.
        _ if session.playback.playing => String::new(),
        question => question
            .and_then(|question| heading::step_sentence(session, &question))
            .unwrap_or_else(|| full_session.feedback.spoken.clone()),
    }
}

/// The question that was on the page last, so that the keyboard follows it.
#[derive(Default)]
pub struct QuestionFocus(Option<(Phase, String)>);

impl QuestionFocus {
    /// Updates the page's title after a render. If the focused element is gone, focuses the button for the next action.
    pub fn follow(&mut self, question: Option<&QuestionView>) {
        let current = question.map(|question| (question.phase, question.ask.clone()));
        if current == self.0 {
            return;
        }
        browser::set_title(question.map(|question| question.ask.as_str()));
        let is_first = std::mem::replace(&mut self.0, current).is_none();
        match question.map(|question| question.phase) {
            _ if is_first || !browser::has_lost_focus() => {}
            Some(Phase::Told) => _ = browser::focus(picture::TURN_BUTTON_ID) || browser::focus(foot::NEXT_BUTTON_ID),
            Some(Phase::Open) => _ = browser::focus(&picture::answer_id(0)),
            _ => {}
        }
    }
}

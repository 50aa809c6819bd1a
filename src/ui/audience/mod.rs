//! Presenting to an audience: the QR code, the presenter's buttons and a progress bar, laid over the run page's
//! picture.

pub mod bookmark;
mod drawing;
pub mod notes;
pub mod screen;
mod text;

use yew::prelude::*;

use crate::paint::qr::full_screen_qr_code;
use crate::player::Shown;
use crate::player::questions::view::question_progress;
use crate::player::state::question::Phase;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::route::Page;
use crate::session::{Input, LectureMessage, PresentMessage, Session, SpeakerMessage, VotesView};
use crate::ui::browser::reach;
use crate::ui::run_page::footer::HostButtons;
use crate::ui::run_page::overlay::vote::{card_class, card_name};
use crate::ui::run_page::panels::share;
use crate::ui::widgets::buttons::{button, on_click_send};
use crate::ui::widgets::icon::icon;

/// Greatest side of a QR code, in modules, that the back of a lecture hall can scan when it takes only the space of the
/// diagram.
const MAX_SMALL_QR_MODULES: u16 = 49;

/// Overlay of the run page while presenting. It takes the full session because the QR code links to the whole run, of
/// which the audience sees only the past.
pub fn overlay(session: &Session, dispatch: &Callback<Input>) -> Html {
    let Some(presenting) = session.view.presenting else { return html! {} };
    let lecture = session.workspace.lectures.lecture_progress();
    let (number, count) = lecture.unwrap_or_else(|| question_progress(session));
    let progress_noun = if lecture.is_some() { "Slide" } else { "Question" };
    html! {
        <>
            { drawing::drawing_slide(session) }
            if presenting.code { { qr_figure(session) } }
            { text::title_band(session) }
            { text::text_slide(session) }
            if let Some(view) = session.workspace.lectures.votes_view(session) { { vote_counter(&view, dispatch) } }
            <div class="room-foot">
                if !has_bar(session) { { presenter_buttons(dispatch) } }
                if count > 0 { <progress max={count.to_string()} value={number.to_string()} aria-label={format!("{progress_noun} {number} of {count}")}></progress> }
            </div>
        </>
    }
}

/// Whether the audience sees a run, whose bar has the presenter's buttons.
fn has_bar(session: &Session) -> bool {
    let lectures = &session.workspace.lectures;
    let is_covered = lectures.is_run_covered() || lectures.lecture_slide(session).is_some();
    session.current_route().page == Page::Run && !session.shows_loading() && !is_covered
}

/// The bar of a presented run ends with *Reveal the answer* or *Next slide*, and has the presenter's buttons.
pub fn slide_buttons(session: &Session, host: HostButtons, dispatch: &Callback<Input>) -> HostButtons {
    let open_question = session.questions.active.as_ref().filter(|question| question.phase == Phase::Open);
    let last = if let Some(question) = open_question {
        // The remote's first press only frames the answers, but a click on this button is no accident.
        let presses = if session.view.presenting.is_some_and(|presenting| presenting.framed) { 1 } else { 2 };
        let dispatch = dispatch.clone();
        let onclick = move |_| (0..presses).for_each(|_| dispatch.emit(PresentMessage::On.into()));
        let disabled = session.playback.event < question.stop_event;
        html! { <button key="reveal" type="button" class="wide primary" {disabled} {onclick}>{ "Reveal the answer" }</button> }
    } else if session.workspace.lectures.lecture_progress().is_some() {
        let onclick = on_click_send(dispatch, Input::Speaker(SpeakerMessage::NextStep));
        html! { <button key="next" type="button" class="wide primary onward" {onclick}>{ "Next slide" }</button> }
    } else {
        host.last
    };
    HostButtons { extras: html! { <>{ host.extras }if has_bar(session) { { presenter_buttons(dispatch) } }</> }, last }
}

/// The classes by which the page's styles know what is shown.
pub fn page_classes(session: &Shown) -> Classes {
    let presenting = session.view.presenting;
    let class_if = |holds: bool, name: &'static str| holds.then_some(name);
    classes!(
        class_if(presenting.is_some_and(|presenting| presenting.framed), "is-framed"),
        class_if(presenting.is_some_and(|presenting| presenting.code), "has-code"),
    )
}

/// The QR code. A coarse one lies over the diagram, so the answers stay visible; any other fills the screen.
fn qr_figure(session: &Session) -> Html {
    let is_drawing = session.workspace.lectures.lecture_drawing_link().is_some();
    let has_question = session.question_view().is_some() && !is_drawing;
    let (code, caption) = match (full_screen_qr_code(&share::audience_url(session)), share::scenario_url(session)) {
        (Some(code), _) if has_question => (Some(code), "Vote with your phone"),
        (Some(code), _) if is_drawing => (Some(code), "Open this drawing on your phone"),
        (None, _) if is_drawing => (None, "This drawing is too large for a QR code. Share its link instead"),
        (None, _) if session.workspace.lectures.lecture_page_link().is_some() => {
            (None, "This slide is too large for a QR code. Share its link instead")
        }
        (Some(code), _) => (Some(code), "Open this run on your phone"),
        (None, Some(scenario_url)) => (
            full_screen_qr_code(&scenario_url),
            "Open the original scenario on your phone (this run is too large for a QR code)",
        ),
        (None, None) => (None, "This run is too large for a QR code. Share its link or file instead"),
    };
    let caption =
        if code.is_some() && reach::link_warning().is_some() { "Phones can't open this local link" } else { caption };
    let is_large = !has_question || code.as_ref().is_some_and(|code| code.side > MAX_SMALL_QR_MODULES);
    html! {
        <figure class={classes!("room-code", is_large.then_some("is-large"))}>
            { code.as_ref().map(share::qr_svg) }
            <figcaption>{ caption }<small>{ "Press Y to close" }</small></figcaption>
        </figure>
    }
}

/// Counter with which the speaker records the raised hands for each answer, in the last vote and in the one before.
fn vote_counter(view: &VotesView, dispatch: &Callback<Input>) -> Html {
    let answer_row = |(index, (text, votes)): (u16, &(String, Vec<u16>))| {
        let latest_count = votes.last().copied().unwrap_or(0);
        let count_button = |by: i16, sign: &'static str, description: &'static str| {
            let label = format!("{description} for “{text}”");
            html! { <button type="button" class="boxed" aria-label={label} onclick={on_click_send(dispatch, LectureMessage::AddVotes(index, by))}>{ sign }</button> }
        };
        let bars = votes.iter().map(|hands| {
            html! { <progress max={view.max_total.to_string()} value={hands.to_string()} aria-hidden="true"></progress> }
        });
        let counts_text = votes.iter().map(u16::to_string).collect::<Vec<_>>().join(" → ");
        html! {
            <li key={index}>
                <span><i class={classes!("vote-shape", card_class(index.into()))} role="img" aria-label={card_name(index.into())}></i>{ text.clone() }</span>
                <span class="vote-bars">{ for bars }</span><b>{ counts_text }</b>
                { count_button(-1, "−", "Remove one vote") }{ count_button(1, "+", "Add one vote") }{ count_button(10, "+10", "Add 10 votes") }
                <span class="unseen">{ format!("{latest_count} votes") }</span>
            </li>
        }
    };
    html! {
        <section class="room-votes" aria-label="Audience votes">
            <ol>{ for (0..).zip(&view.answers).map(answer_row) }</ol>
            <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::VoteAgain)}>{ "Vote again after discussion" }</button>
        </section>
    }
}

/// Buttons of the presenter. Outside the bar, they appear when the pointer reaches them or the lower edge of the screen.
fn presenter_buttons(dispatch: &Callback<Input>) -> Html {
    let control_button = |message: PresentMessage, title: &'static str, glyph: GlyphKind| {
        button(dispatch, Input::Present(message), "", title, icon(glyph))
    };
    html! {
        <div class="band-doors">
            { control_button(PresentMessage::Back, "Back (Page Up)", GlyphKind::IconPrev) }
            { control_button(PresentMessage::On, "Forward (Page Down)", GlyphKind::IconNext) }
            { control_button(PresentMessage::Code, "QR code (Y)", GlyphKind::IconShare) }
            { control_button(PresentMessage::ToggleVotes, "Count the votes (V)", GlyphKind::IconTick) }
            { control_button(PresentMessage::ToggleNotes, "Open the speaker notes (N)", GlyphKind::IconList) }
            { control_button(PresentMessage::Spotlight, "Spotlight (Shift I)", GlyphKind::IconSun) }
            { control_button(PresentMessage::Curtain, "Blank the screen (B)", GlyphKind::IconMoon) }
            { control_button(PresentMessage::Toggle, "Stop presenting (Escape)", GlyphKind::IconClose) }
        </div>
    }
}

//! The button *Why?* after a story's sentence, and the explanation that it opens beside the picture.

use yew::prelude::*;

use super::with_terms;
use crate::player::Shown;
use crate::player::message::PlaybackMessage;
use crate::player::run_page::heading::lines::{Brief, Heading};
use crate::player::run_page::heading::why::executed_lines;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::Input;
use crate::ui::browser::browser;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::icon::icon;

const BUTTON_ID: &str = "why";

/// The button, followed by the sentence's time if that has passed, or by the news that the run is at rest.
pub(super) fn button(shown: &Shown, brief: Brief, dispatch: &Callback<Input>) -> Html {
    let is_open = shown.shows_why();
    let onclick = on_click_send(dispatch, PlaybackMessage::Explain((!is_open).then_some(brief.event)));
    html! {
        <>
            { " " }<button type="button" id={BUTTON_ID} class="why-button" aria-expanded={is_open.to_string()} {onclick}>{ "Why?" }</button>
            { " " }<small class="sentence-note">{ brief.note() }</small>
        </>
    }
}

/// The rest of the explanation, and the pseudocode that the step ran.
pub fn explanation(shown: &Shown, heading: &Heading, dispatch: &Callback<Input>) -> Option<Html> {
    let brief = heading.brief.filter(|_| shown.shows_why())?;
    let lines = executed_lines(shown, brief.event);
    let onclick = dispatch.reform(|_| {
        browser::focus(BUTTON_ID);
        PlaybackMessage::Explain(None).into()
    });
    Some(html! {
        <section class="why" aria-label="Why?">
            <h2>{ "Why?" }</h2>
            <button type="button" aria-label="Close" {onclick}>{ icon(GlyphKind::IconClose) }</button>
            if !heading.detail.is_empty() {
                <p>{ with_terms(shown, &heading.detail, dispatch) }</p>
            } else if lines.is_empty() {
                <p>{ "This step has no further explanation." }</p>
            }
            if !lines.is_empty() {
                <h3>{ "In the pseudocode" }</h3>
                <ul translate="no">for line in lines { <li><code>{ line.trim().to_owned() }</code></li> }</ul>
            }
        </section>
    })
}

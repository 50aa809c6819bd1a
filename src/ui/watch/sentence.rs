//! The sentence over the picture. Technical terms have a dotted underline, and show their definition while focused.

use std::cell::Cell;

use web_sys::HtmlElement;
use yew::prelude::*;

use crate::explore::Piece;
use crate::session::{Input, Shown};
use crate::ui::explore::fetch_glossary;

thread_local! {
    /// Whether the glossary was requested. A failed request is not repeated: sentences work without it.
    static GLOSSARY_REQUESTED: Cell<bool> = const { Cell::new(false) };
}

pub fn sentence_heading(shown: &Shown, text: String, dispatch: &Callback<Input>) -> Html {
    let glossary = shown.view.glossary;
    if !GLOSSARY_REQUESTED.replace(true) && glossary.concepts().next().is_none() {
        fetch_glossary(dispatch.clone());
    }
    let piece = |(piece_text, concept): Piece<'_>| match concept.filter(|_| shown.view.presenting.is_none()) {
        Some(concept) => html! {
            <dfn tabindex="0" aria-description={concept.meaning} onkeydown={blur_on_escape}>{ piece_text.to_owned() }</dfn>
        },
        None => html! { { piece_text.to_owned() } },
    };
    html! { <h1>{ for glossary.terms(&text).into_iter().map(piece) }</h1> }
}

fn blur_on_escape(event: KeyboardEvent) {
    if let Some(term) = event.target_dyn_into::<HtmlElement>().filter(|_| event.key() == "Escape") {
        // If this fails, the definition stays until the focus moves on.
        let _ = term.blur();
    }
}

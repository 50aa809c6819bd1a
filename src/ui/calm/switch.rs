//! The switch between Timeline and Network, at the top right of the picture.

use yew::prelude::*;

use crate::session::{Input, Picture, PinMessage, Shown};
use crate::ui::widgets::cached::cached;

/// The switch, unless a question is open. Where space is short, the style sheet hides its words.
pub fn picture_switch(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    if !shown.has_picture_switch() {
        return html! {};
    }
    cached(shown.picture(), dispatch, buttons)
}

fn buttons(&current: &Picture, dispatch: &Callback<Input>) -> Html {
    let button = |picture: Picture| {
        let (name, icon) = match picture {
            Picture::Timeline => ("Timeline", "M1 3H15M1 13H15M4 3L8 13L12 3"),
            Picture::Network => (
                "Network",
                "M7 5L4 10M9 5L12 10M5 12H11M6 3.5a2 2 0 1 0 4 0a2 2 0 1 0-4 0M1 12a2 2 0 1 0 4 0a2 2 0 1 0-4 0M11 12a2 2 0 1 0 4 0a2 2 0 1 0-4 0",
            ),
        };
        html! {
            <button type="button" aria-label={name} aria-pressed={if picture == current { "true" } else { "false" }}
                onclick={dispatch.reform(move |_| Input::Pin(PinMessage::Picture(picture)))}>
                <svg viewBox="0 0 16 16" aria-hidden="true"><path d={icon} /></svg><span class="picture-name">{ name }</span>
            </button>
        }
    };
    html! { <div class="picture-switch" role="group" aria-label="Picture">{ for Picture::ALL.map(button) }</div> }
}

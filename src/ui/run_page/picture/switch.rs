//! The switch between Timeline, Network, and the state picture, at the top right of the picture.

use orrery_core::internal::state_picture;
use orrery_scene::internal::describe_picture;
use yew::prelude::*;

use crate::session::{Input, Picture, PinMessage, Shown};
use crate::ui::widgets::cached::cached;

/// The switch, unless a question is open. Where space is short, the style sheet hides its words.
pub fn picture_switch(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let (picture, title) = (shown.picture(), shown.picture_title());
    html! {
        <>
            if shown.has_picture_switch() { { cached((picture, title.map(str::to_owned)), dispatch, buttons) } }
            if picture == Picture::State { <p id="state-picture" class="unseen">{ in_words(shown).unwrap_or_default() }</p> }
        </>
    }
}

/// The state picture for screen readers.
fn in_words(shown: &Shown) -> Option<String> {
    let (recording, event) = (shown.recording(), shown.playback.event);
    let actor = recording.row(event).and_then(|row| row.at_process());
    let data = state_picture(recording, event, actor, shown.world().now())?;
    Some(format!("{}. {}", shown.picture_title()?, describe_picture(&data)))
}

fn buttons((current, title): &(Picture, Option<String>), dispatch: &Callback<Input>) -> Html {
    let button = |picture: Picture| {
        let (name, icon) = match picture {
            Picture::Timeline => ("Timeline", "M1 3H15M1 13H15M4 3L8 13L12 3"),
            Picture::Network => (
                "Network",
                "M7 5L4 10M9 5L12 10M5 12H11M6 3.5a2 2 0 1 0 4 0a2 2 0 1 0-4 0M1 12a2 2 0 1 0 4 0a2 2 0 1 0-4 0M11 12a2 2 0 1 0 4 0a2 2 0 1 0-4 0",
            ),
            Picture::State => match title {
                Some(title) => (title.as_str(), "M2 2H7V7H2ZM9 2H14V7H9ZM2 9H7V14H2ZM9 9H14V14H9Z"),
                None => return html! {},
            },
        };
        html! {
            <button type="button" aria-label={name.to_owned()} aria-pressed={if picture == *current { "true" } else { "false" }}
                onclick={dispatch.reform(move |_| Input::Pin(PinMessage::Picture(picture)))}>
                <svg viewBox="0 0 16 16" aria-hidden="true"><path d={icon} /></svg><span class="picture-name">{ name }</span>
            </button>
        }
    };
    html! { <div class="picture-switch" role="group" aria-label="Picture">{ for Picture::ALL.map(button) }</div> }
}

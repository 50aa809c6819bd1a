//! The switch between Timeline, Network, and the state picture, and a playground's switch for what is beside its network.

use crate::scene::run_view::state::words::describe_picture;
use crate::trace::picture::state_picture;
use yew::prelude::*;

use crate::player::Shown;
use crate::player::message::PinMessage;
use crate::scene::run_view::options::Picture;
use crate::scene::words::sentence::capital;
use crate::session::Input;
use crate::ui::tools;
use crate::ui::widgets::cached::cached;

const TIMELINE_ICON: &str = "M1 3H15M1 13H15M4 3L8 13L12 3";
const NETWORK_ICON: &str = "M7 5L4 10M9 5L12 10M5 12H11M6 3.5a2 2 0 1 0 4 0a2 2 0 1 0-4 0M1 12a2 2 0 1 0 4 0a2 2 0 1 0-4 0M11 12a2 2 0 1 0 4 0a2 2 0 1 0-4 0";
const STATE_ICON: &str = "M2 2H7V7H2ZM9 2H14V7H9ZM2 9H7V14H2ZM9 9H14V14H9Z";
const CELLS_ICON: &str = "M1 2H14V7H1ZM5.5 2V7M10 2V7M1 9H10V14H1ZM5.5 9V14";
const CHART_ICON: &str = "M2 2V14H14M4 11L7 6L10 9L14 3";
const WIDE_ICON: &str = "M1 8H15M4 5L1 8L4 11M12 5L15 8L12 11";
const TABLE_ICON: &str = "M2 3H14V13H2ZM2 6.5H14M2 10H14M6 3V13";

#[derive(Clone, PartialEq)]
struct Choice {
    name: String,
    icon: &'static str,
    is_chosen: bool,
    picture: Picture,
}

/// The switches, unless a question is open. Where space is short, the style sheet hides their words.
pub fn picture_switch(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let choice = |name: &str, icon, is_chosen, picture| Choice { name: name.to_owned(), icon, is_chosen, picture };
    let picture = shown.picture();
    let pane = shown.side_pane();
    let shows_state = pane.unwrap_or(picture) == Picture::State;
    let shows_chart = pane == Some(Picture::Chart);

    // Clicking Network again keeps whatever is beside it.
    let network = if picture == Picture::Network { pane.unwrap_or(picture) } else { shown.usual_network() };
    let mut main = vec![
        choice("Timeline", TIMELINE_ICON, picture == Picture::Timeline, Picture::Timeline),
        choice("Network", NETWORK_ICON, picture == Picture::Network, network),
    ];

    // The state picture is a third tab, except in a playground.
    let state = shown.picture_title().map(|title| choice(title, STATE_ICON, shows_state, Picture::State));
    let mut side = Vec::new();
    if shown.has_side_switch() {
        if shown.has_chart() {
            side.push(choice("Chart", CHART_ICON, shows_chart, Picture::Chart));
        }
        if shown.has_wide_network() {
            side.push(choice("Wide", WIDE_ICON, pane == Some(Picture::Wide), Picture::Wide));
        }
        if let Some(label) = shown.shared_cells() {
            side.push(choice(&capital(label), CELLS_ICON, pane == Some(Picture::Cells), Picture::Cells));
        }
        side.extend(state);
        side.push(choice("Table", TABLE_ICON, pane.is_none(), Picture::Network));
    } else if !shown.is_live() {
        main.extend(state);
    }
    html! {
        <>
            if shown.has_picture_switch() { { cached(("picture-switch", "Picture", main), dispatch, buttons) } }
            if !side.is_empty() { { cached(("picture-switch is-side", "Beside the network", side), dispatch, buttons) } }
            { super::clocks::clock_switch(shown, dispatch) }
            if shows_state { <p id="state-picture" class="unseen">{ in_words(shown).unwrap_or_default() }</p> }
            if shows_chart { <p id="state-picture" class="unseen">{ tools::drawer().map(|drawer| (drawer.chart_in_words)(shown)).unwrap_or_default() }</p> }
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

fn buttons((class, label, choices): &(&'static str, &'static str, Vec<Choice>), dispatch: &Callback<Input>) -> Html {
    let button = |choice: &Choice| {
        let picture = choice.picture;
        html! {
            <button type="button" aria-label={choice.name.clone()} aria-pressed={if choice.is_chosen { "true" } else { "false" }}
                onclick={dispatch.reform(move |_| PinMessage::Picture(picture).into())}>
                <svg viewBox="0 0 16 16" aria-hidden="true"><path d={choice.icon} /></svg><span class="picture-name">{ choice.name.clone() }</span>
            </button>
        }
    };
    html! { <div class={*class} role="group" aria-label={*label}>{ for choices.iter().map(button) }</div> }
}

//! A part of the page that is rendered again only when its text may have changed.

use yew::prelude::*;

use crate::session::{Input, SPEEDS, Session, Shown};
use crate::ui::app::SharedSession;

/// Greatest speed at which the text beside the pictures can be read, events a second.
const MAX_LEGIBLE_SPEED: f32 = 50.0;
/// Time between two updates of the text at a higher speed, ms.
const TEXT_UPDATE_MS: f64 = 120.0;

/// Function that draws a part of the page.
pub type DrawFn = fn(&Session, &Callback<Input>) -> Html;

/// A component, so that zooming and panning the diagram do not diff unchanged text.
pub struct Memo;

#[derive(Properties)]
pub struct Props {
    session: SharedSession,
    dispatch: Callback<Input>,
    draw: DrawFn,
    /// Counter that goes up whenever the text may have changed.
    text_version: u32,
}

/// Ignores `session`, which is always the same pointer, and `dispatch`, which is new on each render but does the same.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.text_version == other.text_version
    }
}

impl Component for Memo {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Memo
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { session, dispatch, draw, .. } = ctx.props();
        draw(&session.borrow(), dispatch)
    }
}

/// Part of the page that `draw` makes of the session. It is drawn again only when `text_version` has changed.
pub fn memo(session: &SharedSession, dispatch: &Callback<Input>, text_version: u32, draw: DrawFn) -> Html {
    html! { <Memo session={session.clone()} dispatch={dispatch.clone()} {draw} {text_version} /> }
}

/// Whether the text may skip this frame. `elapsed_ms`: time since its last update.
pub fn is_too_fast_to_read(shown: &Shown, elapsed_ms: f64) -> bool {
    shown.playback.playing && SPEEDS[shown.view.speed] > MAX_LEGIBLE_SPEED && elapsed_ms < TEXT_UPDATE_MS
}

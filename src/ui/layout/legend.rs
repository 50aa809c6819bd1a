//! Legend: the visible marks under the pictures, all marks in a panel.

use std::cell::RefCell;

use yew::prelude::*;

use super::header::button;
use crate::model::Map;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::overview::legend::LegendMark;
use crate::session::{Input, Panel, PanelMessage, SessionMessage, Shown};
use crate::ui::widgets::icon::{icon, inline_svg};

/// Greatest number of marks beside the strip.
const MAX_MARKS: usize = 9;

thread_local! {
    static SAMPLE_CACHE: RefCell<Map<LegendMark, Html>> = RefCell::default();
}

fn entry(mark: LegendMark, label: String) -> Html {
    let sample =
        SAMPLE_CACHE.with_borrow_mut(|cache| cache.get_or_insert_with(mark, || inline_svg(&mark.sample())).clone());
    html! { <li>{ sample }{ label }</li> }
}

/// Legend of the marks on this screen.
pub fn legend(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    html! {
        <section class="legend" aria-label="On this screen">
            <div class="sub">
                <span class="label">{ "On this screen" }</span>
                { button(dispatch, SessionMessage::Panel(PanelMessage::Show(Panel::Legend)), "", "What every mark means", icon(GlyphKind::IconList)) }
            </div>
            <ul class="key">for on_screen in crate::session::view::legend::legend(shown).into_iter().take(MAX_MARKS) { { entry(on_screen.mark, on_screen.words) } }</ul>
        </section>
    }
}

/// All marks, those on the screen first.
pub fn panel(shown: &Shown) -> Html {
    let on_screen = crate::session::view::legend::legend(shown);
    let rest = LegendMark::ALL.into_iter().filter(|mark| on_screen.iter().all(|entry| entry.mark != *mark));
    html! {
        <div class="marks">
            <h3>{ "Here and now" }</h3>
            <ul class="key">for on_screen in on_screen.iter() { { entry(on_screen.mark, on_screen.words.clone()) } }</ul>
            <h3>{ "Elsewhere" }</h3>
            <ul class="key">for mark in rest { { entry(mark, mark.words().to_owned()) } }</ul>
        </div>
    }
}

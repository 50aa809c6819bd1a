//! View options, as rows of choices at the top of the column at the side.

use yew::prelude::*;

use super::header::{button, on_click_send};
use crate::scene::draw::glyph::GlyphKind;
use crate::session::view::options::option_groups;
use crate::session::{Input, OptionView, SessionMessage, Shown, ViewMessage};
use crate::ui::widgets::icon::icon;

pub fn view_options(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let option_button = |option: &OptionView| {
        let onclick = (!option.chosen).then(|| on_click_send(dispatch, option.message.clone()));
        html! { <button type="button" aria-pressed={option.chosen.to_string()} {onclick}>{ option.name.clone() }</button> }
    };
    html! {
        <section class="looks" id="looks" tabindex="-1" aria-label="View options">
            <div class="sub"><h2>{ "View" }</h2>{ button(dispatch, SessionMessage::View(ViewMessage::ToggleOptions), "", "Close (Shift V)", icon(GlyphKind::IconClose)) }</div>
            for view in option_groups(shown) {
                <div class="look" role="group" aria-label={view.name}>
                    <span class="label">{ view.name }</span>
                    <div class="seg">for option in view.options.iter() { { option_button(option) } }</div>
                </div>
            }
        </section>
    }
}

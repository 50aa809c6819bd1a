//! The pane that says why a property is violated in a playground. The diagram marks its steps with the same letters.

use orrery_scene::internal::property_label;
use yew::prelude::*;

use crate::scene::draw::glyph::GlyphKind;
use crate::scene::words::sentence::capital;
use crate::session::analysis::explanation::explanation;
use crate::session::{Input, Shown};
use crate::ui::calm::with_names;
use crate::ui::layout::header::on_click_send;
use crate::ui::widgets::icon::icon;

pub fn explanation_pane(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let Some((property, view)) = shown.causality.explained.zip(explanation(shown)) else { return html! {} };
    html! {
        <section key="why" class="watch-code play-why" aria-label="Why the property is violated">
            <p><b>{ capital(property_label(&shown.world(), property, None)) }</b>
                <button type="button" aria-label="Close the explanation" onclick={on_click_send(dispatch, Input::ShowWhy(property))}>{ icon(GlyphKind::IconClose) }</button>
            </p>
            <div tabindex="0" role="group" aria-label="Explanation">
                <p>{ view.property.promise.clone() }</p>
                <p>{ with_names(shown, &view.property.sentence) }</p>
                <ol>for (_, sentence) in view.events.iter() { <li>{ with_names(shown, sentence) }</li> }</ol>
                for rule in view.rules.iter() {
                    <p>{ format!("This rule is disabled: {}", rule.rule) }</p>
                    <button type="button" class="wide boxed" onclick={on_click_send(dispatch, rule.restore.clone())}>{ "Replay with the rule" }</button>
                }
            </div>
        </section>
    }
}

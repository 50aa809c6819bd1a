//! The card about two events. It takes the table's place, so it covers no lane.

use yew::prelude::*;

use crate::model::ProcessId;
use crate::player::Shown;
use crate::player::events::pair::{PairView, PickedEvent};
use crate::player::message::SelectionMessage;
use crate::player::run_page::menus::selection::cut_here;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::input::scene_input::Selection;
use crate::session::Input;
use crate::ui::run_page::heading::{with_names, with_plain_names};
use crate::ui::run_page::menus::on_choose;
use crate::ui::widgets::buttons::button;
use crate::ui::widgets::disclosure::Disclosure;
use crate::ui::widgets::icon::icon;

pub fn pair_card(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let Some(view) = shown.pair_view() else { return html! {} };
    let close = SelectionMessage::Select(Selection::Nothing).into();
    html! {
        // It can take the focus, so that the keyboard can scroll it.
        <section class="pair-card docked is-card" aria-label="Two events" tabindex="0">
            <div class="pair-head">
                <h2 aria-live="polite">{ view.verdict.clone() }</h2>
                { button(dispatch, close, "", "Stop comparing", icon(GlyphKind::IconClose)) }
            </div>
            { timestamps(shown, &view) }
            if let [only] = view.events.as_slice() {
                if shown.explains_events() && shown.lens.process.is_none() {
                    <button type="button" class="boxed" onclick={on_choose(dispatch, &cut_here())}>{ "Cut here" }</button>
                }
                <p>{ with_names(shown, &shown.narration(only.event).reason) }</p>
            }
            for reason in view.reasons.iter() { <p>{ reason.clone() }</p> }
            <ul class="picked">
                for picked in view.events.iter() {
                    <li><i>{ picked.letter }</i>{ format!(" Step {}: ", picked.event) }{ with_names(shown, &picked.sentence) }</li>
                }
            </ul>
            if view.path.len() > 2 {
                <Disclosure class="tool-fold" summary={html! { "A shortest causal path" }}>
                    <ol class="picked">
                        for (event, sentence) in view.path.iter() { <li>{ format!("Step {event}: ") }{ with_plain_names(sentence) }</li> }
                    </ol>
                </Disclosure>
            }
        </section>
    }
}

/// One row for each event, with its vector and its Lamport timestamp. The larger of two entries is marked.
fn timestamps(shown: &Shown, view: &PairView) -> Html {
    let entry = |picked: &PickedEvent, process: ProcessId| Some(picked.stamps.as_ref()?.vector.of(process));
    let row = |picked: &PickedEvent| {
        let Some(stamps) = &picked.stamps else {
            let colspan = (view.columns.len() + 1).to_string();
            return html! { <tr><th scope="row"><i>{ picked.letter }</i></th><td {colspan}>{ "Clocks don’t count this step." }</td></tr> };
        };
        let cell = |process: &ProcessId| {
            let own = stamps.vector.of(*process);
            let is_larger = view.events.iter().any(|other| entry(other, *process).is_some_and(|other| other < own));
            html! { <td class="pair-entry">if is_larger { <mark>{ own }</mark> } else { { own } }</td> }
        };
        html! { <tr><th scope="row"><i>{ picked.letter }</i></th>{ for view.columns.iter().map(cell) }<td>{ stamps.lamport }</td></tr> }
    };
    html! {
        <table aria-label="Vector and Lamport timestamps" translate="no">
            <thead><tr>
                <th scope="col"><span class="unseen">{ "Event" }</span></th>
                for process in view.columns.iter() { <th scope="col">{ shown.names().of(*process).to_string() }</th> }
                <th scope="col" class="pair-lamport">{ "Lamport" }</th>
            </tr></thead>
            <tbody>{ for view.events.iter().map(row) }</tbody>
        </table>
    }
}

//! The Draw page: a run that is edited as text or as a picture, a worksheet made of it, and its exports.

mod paper;
mod picture;
mod side;

pub use paper::{fill_print_sheet, print};
pub use side::COUNTING_LABELS;

use std::rc::Rc;

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::paint::colours::Colours;
use crate::recorded::Edit;
use crate::scene::drawing::Blanks;
use crate::session::{DrawMessage, DrawingPanel, Input, Session};
use crate::ui::app::SharedSession;
use crate::ui::header::HEADING_ID;
use crate::ui::widgets::buttons::{on_click_send, text_button};
use picture::DrawingCanvas;

/// Everything under the header.
pub fn page(session: &Session, (shared, colours): (&SharedSession, &Rc<Colours>), dispatch: &Callback<Input>) -> Html {
    let panel = &session.workspace.drawing;
    let title = if panel.run.title.is_empty() { "Untitled drawing" } else { &panel.run.title };
    let hint = match (panel.blanks, panel.begun) {
        (Blanks::None, None) => "Click a lane to add an event. Drag from an event to another lane to send a message.",
        (Blanks::None, Some(_)) => "Choose where the message arrives by clicking an event or a position on a lane.",
        _ => "Type each timestamp in its box and press Enter.",
    };
    html! {
        <div class="draw">
            <div class="draw-head">
                <p>{ hint }</p>
                <h1 id={HEADING_ID} tabindex="-1">{ title.to_owned() }</h1>
            </div>
            <div class="draw-main">
                <DrawingCanvas session={shared.clone()} colours={colours.clone()} dispatch={dispatch.clone()} />
                <p class="unseen" role="status">{ panel.spoken() }</p>
                { edit_buttons(panel, dispatch) }
                { text_editor(panel, dispatch) }
            </div>
            { side::sidebar(session, shared, colours, dispatch) }
        </div>
    }
}

fn button(dispatch: &Callback<Input>, message: DrawMessage, name: &'static str, is_enabled: bool) -> Html {
    html! { <button type="button" class="boxed" disabled={!is_enabled} onclick={on_click_send(dispatch, message)}>{ name }</button> }
}

/// Buttons for every edit of the picture, so that none needs dragging.
fn edit_buttons(panel: &DrawingPanel, dispatch: &Callback<Input>) -> Html {
    if panel.blanks != Blanks::None {
        let back = button(dispatch, DrawMessage::Blanks(Blanks::None), "Show the timestamps and keep drawing", true);
        return html! { <div key="fill" class="verbs draw-verbs">{ back }</div> };
    }
    let has_chosen_event = panel.chosen().is_some();
    html! {
        <div key="draw" class="verbs draw-verbs">
            if panel.begun.is_some() {
                { button(dispatch, DrawMessage::Add, "Deliver it here", true) }
                { button(dispatch, DrawMessage::Lose, "Mark it as lost", true) }
                { button(dispatch, DrawMessage::Begin, "Cancel the message", true) }
            } else {
                { button(dispatch, DrawMessage::Add, "Add an event", true) }
                { button(dispatch, DrawMessage::Begin, "Send a message", has_chosen_event) }
                { button(dispatch, DrawMessage::Remove, "Remove the event", has_chosen_event) }
            }
            { button(dispatch, DrawMessage::Do(Edit::AddProcess), "Add a process", true) }
            { button(dispatch, DrawMessage::Undo, "Undo", panel.can_undo()) }
            { button(dispatch, DrawMessage::Redo, "Redo", panel.can_redo()) }
            { button(dispatch, DrawMessage::New, "New drawing", true) }
            { button(dispatch, DrawMessage::Blanks(Blanks::All), "Let me fill in the timestamps", !panel.run.events.is_empty()) }
            { text_button(dispatch, DrawMessage::Step.into(), "boxed is-main", html! { "Step through it" }) }
        </div>
    }
}

/// Editor for the drawing as text, with a list of its errors. Typing redraws the picture.
fn text_editor(panel: &DrawingPanel, dispatch: &Callback<Input>) -> Html {
    /// Greatest number of errors that are listed.
    const MAX_REMARKS: usize = 4;
    let dispatch = dispatch.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(area) = event.target_dyn_into::<HtmlTextAreaElement>() {
            dispatch.emit(DrawMessage::Type(area.value()).into());
        }
    });
    let remarks = panel.run.remarks.iter().take(MAX_REMARKS);
    html! {
        <div class="draw-text">
            <label><span class="label">{ "The drawing as text (“A: a1 a2” is a process with two events, and “a1 -> b1” is a message)" }</span>
                <textarea class="field mono" spellcheck="false" rows="7" value={panel.text.clone()} {oninput} />
            </label>
            <ul class="plain" aria-live="polite">
                if let Some(error) = &panel.refused { <li>{ error.clone() }</li> }
                for remark in remarks { <li>{ remark.to_string() }</li> }
                if panel.run.remarks.len() > MAX_REMARKS { <li>{ format!("… and {} more.", panel.run.remarks.len() - MAX_REMARKS) }</li> }
            </ul>
        </div>
    }
}

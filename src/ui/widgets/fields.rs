//! Groups of fields, drawn from what the session says of them.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::session::{FieldControl, FieldId, FieldView, GroupView, Input, SelectionMessage, SessionMessage};
use crate::ui::browser::browser;
use crate::ui::widgets::buttons::{action_button, on_click_send};

/// Change handler that sends the message made of the field's text.
pub fn on_change<M: Into<Input>>(
    dispatch: &Callback<Input>,
    message: impl Fn(String) -> M + 'static,
) -> Callback<Event> {
    dispatch.reform(move |event: Event| message(browser::field_text(&event)).into())
}

/// A collapsible group, with `extra_content` under its fields.
pub fn group(view: &GroupView, dispatch: &Callback<Input>, open: bool, extra_content: Html) -> Html {
    html! {
        <details class="fold" {open}>
            <summary><b>{ view.name }</b><span>{ view.state.clone() }</span></summary>
            if !view.hint.is_empty() { <p class="hint">{ view.hint }</p> }
            { fields(&view.fields, dispatch) }
            { extra_content }
            if !view.acts.is_empty() {
                <div class="verbs">
                    for action in view.acts.iter() { { action_button(action, dispatch) } }
                </div>
                if let Some(refusal) = view.acts.iter().find_map(|action| action.refused.clone()) { <p class="hint">{ refusal }</p> }
            }
        </details>
    }
}

pub fn fields(views: &[FieldView], dispatch: &Callback<Input>) -> Html {
    html! {
        <div class="fields">
            for view in views.iter() { { field(view, dispatch) } }
        </div>
    }
}

pub fn field(view: &FieldView, dispatch: &Callback<Input>) -> Html {
    let (change_dispatch, id) = (dispatch.clone(), view.id());
    let control = match &view.control {
        FieldControl::Number { value, fraction } => {
            let onchange = Callback::from(move |event: Event| {
                change_dispatch.emit(SessionMessage::Field(id, browser::field_text(&event)).into());
            });
            let step = if *fraction { "any" } else { "1" };
            html! { <input class="field" type="number" {step} value={value.clone()} {onchange} /> }
        }
        FieldControl::Choice { options, chosen } => {
            let onchange = Callback::from(move |event: Event| {
                if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
                    change_dispatch.emit(SessionMessage::Field(id, select.value()).into());
                }
            });
            html! {
                <select data-now={chosen.clone()} {onchange}>
                    for (value, name) in options.iter() {
                        <option value={value.clone()} selected={value == chosen}>{ name.clone() }</option>
                    }
                </select>
            }
        }
        FieldControl::Many(processes) => {
            let message = |process| match id {
                FieldId::To => SessionMessage::Field(FieldId::Receiver(process), "1".to_owned()),
                _ => SessionMessage::Select(SelectionMessage::ToggleGroup(process)),
            };
            return html! {
                <div class="many" role="group" aria-label={view.name.clone()}>
                    <span>{ view.name.clone() }</span>
                    <div class="seg">
                        for (process, is_chosen) in processes.iter() {
                            <button type="button" aria-pressed={is_chosen.to_string()} onclick={on_click_send(dispatch, message(*process))}>{ process.to_string() }</button>
                        }
                    </div>
                    <small>{ view.meaning }</small>
                </div>
            };
        }
    };
    html! {
        <label><span>{ view.name.clone() }</span>{ control }<small>{ view.meaning }</small></label>
    }
}

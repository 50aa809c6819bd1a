//! The fields for a request's arguments. The button beside them says what will be asked, and Enter asks it.
//!
//! A field also reports its value when it gets the focus, which keeps its request in the menu while the run moves on.

use orrery_core::internal::{Argument, RequestLabels, arguments_of};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::session::{Input, RequestValue, SelectionMessage, Session};
use crate::ui::browser::browser;

/// A field for each argument: a text, a list of names or processes, or else a number.
pub fn fields(session: &Session, value: &RequestValue, dispatch: &Callback<Input>) -> Html {
    let section = session.playground_section();
    let field = |argument: Argument| match section.requests.values_of(&argument.name) {
        Some(values) if values.is_text => text_field(session, value.offer, dispatch),
        None if argument.first_process.is_none() && argument.value_names.is_empty() => {
            number_field(value, argument, dispatch)
        }
        _ => list_field(value, argument, &section.requests, dispatch),
    };
    arguments_of(&**session.recording().algorithm(), value.offer).into_iter().map(field).collect()
}

fn number_field(value: &RequestValue, argument: Argument, dispatch: &Callback<Input>) -> Html {
    let edit = set_value(value, argument.clone(), dispatch);
    html! {
        <input class="field" type="number" aria-label={argument.name.clone()} title={format!("{} ({} to {})", argument.name, argument.min, argument.max)}
            onkeydown={|event| _ = press_button_on_enter(&event)} min={argument.min.to_string()} max={argument.max.to_string()}
            placeholder={argument.value_in(value.current).to_string()} oninput={edit.reform(Event::from)} onfocus={edit.reform(Event::from)} />
    }
}

fn list_field(value: &RequestValue, argument: Argument, labels: &RequestLabels, dispatch: &Callback<Input>) -> Html {
    let current = argument.value_in(value.current);
    let edit = set_value(value, argument.clone(), dispatch);
    html! {
        <select class="field" aria-label={argument.name.clone()} data-now={current.to_string()} oninput={edit.reform(Event::from)} onfocus={edit.reform(Event::from)}>
            for each in argument.min..=argument.max {
                <option value={each.to_string()} selected={each == current}>{ labels.value_text(&argument, each) }</option>
            }
        </select>
    }
}

fn text_field(session: &Session, offer: u8, dispatch: &Callback<Input>) -> Html {
    let typed = session.typed_text.clone().filter(|(typed_for, _)| *typed_for == offer);
    let edit = dispatch.reform(move |event: Event| Input::EditText(offer, browser::field_text(&event)));
    html! {
        <input class="field" type="text" aria-label="Your text" placeholder="Your text" autocapitalize="none" spellcheck="false"
            value={typed.map(|(_, text)| text).unwrap_or_default()} onkeydown={|event| _ = press_button_on_enter(&event)}
            oninput={edit.reform(Event::from)} onfocus={edit.reform(Event::from)} />
    }
}

fn set_value(value: &RequestValue, argument: Argument, dispatch: &Callback<Input>) -> Callback<Event> {
    let RequestValue { offer, current, .. } = *value;
    dispatch.reform(move |event: Event| {
        let number = browser::field_number(&event).map_or(current, |typed| argument.set_in(current, typed));
        SelectionMessage::RequestValue(offer, number).into()
    })
}

/// Presses the button beside the field in which Enter was pressed. A disabled button ignores that.
fn press_button_on_enter(event: &KeyboardEvent) -> Option<()> {
    let field = event.target_dyn_into::<HtmlInputElement>().filter(|_| event.key() == "Enter")?;
    // Otherwise the key would also press the button that gets the focus next.
    event.prevent_default();
    field.parent_element()?.query_selector("button").ok()??.dyn_ref::<HtmlElement>().map(HtmlElement::click)
}

//! Choices for the process or the message that was touched.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{on_choose, picture};
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{Input, RequestValue, SelectionMenu, SelectionMessage};
use crate::ui::layout::header::on_click_send;
use crate::ui::widgets::icon::{icon, sized_icon};

pub fn touch_menu(view: &SelectionMenu, dispatch: &Callback<Input>) -> Html {
    let close = on_click_send(dispatch, SelectionMessage::Select(Default::default()));
    html! {
        <div key="touched" id={picture::TOUCH_MENU_ID} class="touched" role="group" aria-label={format!("{}: what to do", view.name)}>
            <p><b>{ view.name.clone() }</b><span>{ view.description.clone() }</span>
                <button type="button" aria-label="Close" onclick={close}>{ icon(GlyphKind::IconClose) }</button>
            </p>
            for group in view.groups.iter() {
                <ul>
                    for choice in group.iter() {
                        <li>
                            <button type="button" disabled={choice.refusal.is_some()} title={choice.refusal.clone()} onclick={on_choose(dispatch, choice)}
                                onpointerenter={send_on_event(dispatch, choice.preview_message())} onpointerleave={send_on_event(dispatch, SelectionMessage::Preview(None))}
                                onfocus={send_on_event(dispatch, choice.preview_message())} onblur={send_on_event(dispatch, SelectionMessage::Preview(None))}>
                                { sized_icon(choice.icon, 18, "") }
                                <span>{ choice.name.clone() }if let Some(effect) = choice.refusal.as_ref().or(choice.effect.as_ref()) { <small>{ effect.clone() }</small> }</span>
                                if let Some(key) = &choice.shortcut { <kbd class="kbd">{ key.clone() }</kbd> }
                            </button>
                            if let Some(value) = &choice.request_value { { value_field(value, dispatch) } }
                        </li>
                    }
                </ul>
            }
        </div>
    }
}

fn send_on_event<Event: 'static>(dispatch: &Callback<Input>, message: SelectionMessage) -> Callback<Event> {
    dispatch.reform(move |_| message.clone().into())
}

/// Field for the value of a request. The button beside it says what will be asked.
fn value_field(value: &RequestValue, dispatch: &Callback<Input>) -> Html {
    let request_index = value.offer;
    let typed = dispatch.filter_reform(move |event: InputEvent| {
        let typed = event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()?;
        Some(SelectionMessage::RequestValue(request_index, typed).into())
    });
    html! {
        <input class="field" type="number" aria-label={value.name.clone()} min={value.range.start().to_string()} max={value.range.end().to_string()}
            placeholder={value.current.to_string()} oninput={move |event| _ = typed.emit(event)} />
    }
}

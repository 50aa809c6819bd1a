//! The two boxes in which the user chooses the sides of a partition. They lie over the picture.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::model::ProcessId;
use crate::player::Shown;
use crate::player::interfere::split::{MemberView, SideView, SplitView};
use crate::player::message::SplitMessage;
use crate::session::Input;
use crate::ui::browser::browser;
use crate::ui::widgets::buttons::text_button;

const CONFIRM_ID: &str = "confirm-split";
/// With more processes than this, each is a small button without its role.
const MAX_LARGE: usize = 12;

pub fn split_boxes(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    html! { if let Some(view) = shown.split_view() { <SplitBoxes {view} dispatch={dispatch.clone()} /> } }
}

#[derive(Properties, PartialEq)]
struct Props {
    view: SplitView,
    dispatch: Callback<Input>,
}

#[function_component]
fn SplitBoxes(Props { view, dispatch }: &Props) -> Html {
    // Enter confirms the proposal, and afterward the focus returns to where it was.
    use_effect_with((), |()| {
        let opener = browser::focused_element().and_then(|element| element.dyn_into::<HtmlElement>().ok());
        browser::focus(CONFIRM_ID);
        move || _ = opener.map(|opener| opener.focus())
    });

    let is_crowd = view.sides.iter().map(|side| side.members.len()).sum::<usize>() > MAX_LARGE;
    let [one, other] = view.sides.each_ref().map(|side| side_box(side, dispatch));
    html! {
        <section class={classes!("split-view", is_crowd.then_some("is-crowd"))} aria-label="Split the network">
            { one }
            <div class="split-seam"></div>
            { other }
            <div class="split-actions">
                <p>{ "Click a process to move it to the other side." }</p>
                if view.can_heal { { text_button(dispatch, SplitMessage::Heal.into(), "boxed", html! { "Heal" }) } }
                { text_button(dispatch, SplitMessage::Toggle.into(), "boxed", html! { "Cancel" }) }
                <button id={CONFIRM_ID} type="button" class="primary" onclick={dispatch.reform(|_| SplitMessage::Apply.into())}>{ view.name.clone() }</button>
            </div>
        </section>
    }
}

fn side_box(side: &SideView, dispatch: &Callback<Input>) -> Html {
    let button = |member: &MemberView| {
        let process = member.process;
        let dispatch = dispatch.clone();
        let onclick = move |_| {
            dispatch.emit(SplitMessage::Move(process).into());
            // The next render makes a new button in the other box.
            wasm_bindgen_futures::spawn_local(async move { _ = browser::focus(&button_id(process)) });
        };
        html! {
            <button key={process.0} id={button_id(process)} type="button" class={classes!(member.is_leader.then_some("is-leader"))}
                aria-label={format!("Move {} across", member.name)} aria-description={member.role} {onclick}>
                <b translate="no">{ member.name.clone() }</b><small>{ member.role }</small>
            </button>
        }
    };
    html! {
        <div class="split-side" role="group" aria-label={side.heading.clone()}>
            <h2>{ side.heading.clone() }</h2>
            <div>{ for side.members.iter().map(button) }</div>
        </div>
    }
}

fn button_id(process: ProcessId) -> String {
    format!("split-process-{}", process.0)
}

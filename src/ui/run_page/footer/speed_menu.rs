//! The compact player's menu of speeds, which also has *Skip routine*.

use yew::prelude::*;

use crate::player::message::PlaybackMessage;
use crate::player::run_page::playground::pace::SPEEDS;
use crate::session::Input;
use crate::ui::widgets::menu;

pub(super) fn speed_menu(chosen: usize, skip_routine: Html, dispatch: &Callback<Input>) -> Html {
    let choose = |index: usize| {
        dispatch.reform(move |event: MouseEvent| {
            menu::close_enclosing(&event);
            PlaybackMessage::SetSpeed(index).into()
        })
    };
    let name = SPEEDS.get(chosen).map_or("", |speed| speed.name);
    html! {
        <details class="foot-menu speed-menu" onkeydown={menu::close_on_escape}>
            <summary class="boxed has-menu" aria-label={format!("Speed: {name}")}><span>{ name }</span></summary>
            <div class="foot-list" role="group" aria-label="Speed">
                for (index, speed) in SPEEDS.iter().enumerate() {
                    <button type="button" aria-pressed={(index == chosen).to_string()} onclick={choose(index)}>{ speed.name }</button>
                }
                { skip_routine }
            </div>
        </details>
    }
}

//! The track of a free run: a slider over a drawing of the run's key events and faults.

use yew::prelude::*;

use crate::model::{MILLISECOND, SECOND, Time};
use crate::player::Shown;
use crate::player::message::PlayMessage;
use crate::player::run_page::playground::scrubber;
use crate::player::run_page::playground::scrubber::{Dot, TRACK};
use crate::session::Input;
use crate::ui::browser::browser;
use crate::ui::run_page::fit::TIMELINE_ID;
use crate::ui::widgets::buttons::on_click_send;

pub fn scrubber(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let view = scrubber::scrubber(shown);
    let end = view.end.0;
    let oninput = dispatch.filter_reform(move |event: InputEvent| {
        Some(PlayMessage::SeekTime(end * browser::field_number::<u64>(&event)? / TRACK).into())
    });
    let dot = |dot: &Dot| {
        let class =
            classes!(dot.is_violation.then_some("is-violation"), (dot.position > view.position).then_some("is-ahead"));
        html! {
            <>
                <circle cx={percent(dot.position)} cy="14" r={if dot.is_violation { "7" } else { "4.5" }} {class} />
                if let Some(label) = &dot.label { <text x={percent(dot.position)} y="39">{ label.clone() }</text> }
            </>
        }
    };
    let time = time_text(view.now);
    html! {
        <div id={TIMELINE_ID} class="play-track" data-stops={format!("0 {end}")}>
            <svg aria-hidden="true">
                for (from, to) in view.bands.iter() { <rect class="is-fault" x={percent(*from)} y="8" width={percent((to - from).max(2))} height="12" rx="3" /> }
                <rect class="is-ahead" y="12.5" width="100%" height="3" />
                <rect y="12.5" width={percent(view.position)} height="3" />
                { for view.dots.iter().map(dot) }
            </svg>
            <input type="range" aria-label="Time" aria-valuetext={time.clone()} max={TRACK.to_string()}
                value={view.position.to_string()} oninput={move |event| _ = oninput.emit(event)} />
            if view.is_at_edge {
                <p>{ format!("{} · {time}", if shown.playback.playing { "Live" } else { "Paused" }) }</p>
            } else {
                <p>{ format!("{time} · ") }<button type="button" title="If you change anything here, the run continues in a fork."
                    onclick={on_click_send(dispatch, PlayMessage::GoLive)}>{ "Back to live" }</button></p>
            }
        </div>
    }
}

fn percent(position: u64) -> String {
    let tenths = position * 1_000 / TRACK;
    format!("{}.{}%", tenths / 10, tenths % 10)
}

fn time_text(Time(micros): Time) -> String {
    match micros {
        ..SECOND => format!("{} ms", micros / MILLISECOND),
        _ => format!("{}.{:02} s", micros / SECOND, micros % SECOND / 10_000),
    }
}

//! A number with its unit, which can be typed, set with a slider, or changed by one stop of that slider.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::charts::settings::stops;
use crate::player::control::Quantity;
use crate::session::Input;
use crate::ui::browser::browser;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub name: String,
    pub description: Option<String>,
    pub quantity: Quantity,
    pub dispatch: Callback<Input>,
}

/// A change may restart the run, so it is sent only when the typing or the dragging ends. Until then the field keeps
/// its own text, which a running playground doesn't overwrite.
pub struct NumberField {
    draft: Option<String>,
    slider: NodeRef,
}

pub enum Edit {
    Draft(String),
    Apply(String),
    Discard,
}

impl NumberField {
    /// The values at which the slider stops, and the index of the one that it is at.
    fn slider_stops(&self, quantity: &Quantity) -> Option<(Vec<i64>, usize)> {
        let (min, max) = quantity.range?;
        let stops = stops(min, max, quantity.text.parse().ok().filter(|value| (min..=max).contains(value)));
        let value = self.draft.iter().chain([&quantity.text]).find_map(|text| text.parse::<f64>().ok())?;
        let position = stops.partition_point(|stop| (*stop as f64) < value).min(stops.len() - 1);
        Some((stops, position))
    }
}

impl Component for NumberField {
    type Message = Edit;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        NumberField { draft: None, slider: NodeRef::default() }
    }

    fn update(&mut self, ctx: &Context<Self>, edit: Edit) -> bool {
        let Props { name, quantity, dispatch, .. } = ctx.props();
        self.draft = None;
        match edit {
            Edit::Draft(text) => self.draft = Some(text),
            Edit::Apply(text) if text != quantity.text => dispatch.emit(quantity.message(name, &text).into()),
            Edit::Apply(_) | Edit::Discard => {}
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (Props { name, description, quantity, .. }, link) = (ctx.props(), ctx.link());
        let text = self.draft.clone().unwrap_or_else(|| quantity.text.clone());
        let word = quantity.special.filter(|(value, _)| *value == text).map(|(_, word)| format!("({word})"));
        let unit = word.unwrap_or_else(|| quantity.unit.clone());
        let onblur = link.callback(|_| Edit::Discard);
        let slider = self.slider_stops(quantity).map(|(stops, position)| {
            let last = stops.len() - 1;
            // A disabled button would lose the focus when it reaches the end of the range.
            let stepper = |sign: &'static str, verb: &str, index: Option<usize>| {
                let value = index.and_then(|index| stops.get(index)).map(i64::to_string);
                let onclick = value.map(|value| link.callback(move |_| Edit::Apply(value.clone())));
                html! {
                    <button type="button" aria-label={format!("{verb} {name}")} aria-disabled={onclick.is_none().then_some("true")} {onclick}>{ sign }</button>
                }
            };
            let decrease = stepper("−", "Decrease", position.checked_sub(1));
            let increase = stepper("+", "Increase", Some(position + 1));
            let value_at = move |event: &Event| stops[browser::field_number(event).unwrap_or(position).min(last)].to_string();
            let dragged_to = value_at.clone();
            html! {
                <div class="stepper">
                    { decrease }
                    <input ref={self.slider.clone()} class="slider" type="range" max={last.to_string()} value={position.to_string()}
                        aria-label={name.clone()} aria-valuetext={format!("{text} {unit}")} onblur={onblur.clone()}
                        oninput={link.callback(move |event: InputEvent| Edit::Draft(dragged_to(&event)))}
                        onchange={link.callback(move |event: Event| Edit::Apply(value_at(&event)))} />
                    { increase }
                </div>
            }
        });
        html! {
            <div class="quantity">
                <label><span>{ name.clone() }</span>
                    <input class="field" type="text" size={text.len().clamp(3, 20).to_string()} value={text.clone()} autocomplete="off"
                        aria-description={description.clone()} {onblur}
                        oninput={link.callback(|event: InputEvent| Edit::Draft(browser::field_text(&event)))}
                        onchange={link.callback(|event: Event| Edit::Apply(browser::field_text(&event)))} />
                    if !unit.is_empty() { <b>{ unit }</b> }
                </label>
                { slider }
            </div>
        }
    }

    /// Fills the slider's track up to its value. Only a style can do that.
    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let slider = self.slider.get().and_then(|node| node.dyn_into::<HtmlElement>().ok());
        if let (Some(slider), Some((stops, position))) = (slider, self.slider_stops(&ctx.props().quantity)) {
            _ = slider.style().set_property("--at", &(position as f64 / (stops.len() - 1).max(1) as f64).to_string());
        }
    }
}

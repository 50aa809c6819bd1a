//! The list of many processes.

use yew::prelude::*;

use crate::model::ProcessId;

/// Greatest number of characters of all process names together that fit on buttons.
const MAX_BUTTON_CHARS: usize = 28;

/// Is there to be a list, because buttons for all processes would take too much room?
pub fn is_needed(process_count: u16, max_buttons: u16) -> bool {
    let name_length = |process: ProcessId| process.to_string().chars().count();
    process_count > max_buttons || ProcessId::all(process_count).map(name_length).sum::<usize>() > MAX_BUTTON_CHARS
}

/// A component, so that a step does not compare hundreds of options with themselves.
pub struct ProcessList;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub class: &'static str,
    pub name: &'static str,
    /// Name of the choice of no process.
    pub none: &'static str,
    /// Number of the opened run, which names the processes.
    pub run: u32,
    pub count: u16,
    pub chosen: Option<ProcessId>,
    pub choose: Callback<Option<ProcessId>>,
}

impl Component for ProcessList {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        ProcessList
    }

    /// The callback is a new one each time, and does the same.
    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let new = ctx.props();
        (new.run, new.count, new.chosen) != (old.run, old.count, old.chosen)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { class, name, none, run: _, count, chosen, choose } = ctx.props();
        let choose = choose.clone();
        let onchange = Callback::from(move |event: Event| {
            let value = event.target_dyn_into::<web_sys::HtmlSelectElement>().map(|select| select.value());
            choose.emit(value.and_then(|value| value.parse().ok()).map(ProcessId));
        });
        html! {
            <label class={*class}><span class="label">{ *name }</span>
                <select {onchange}>
                    <option value="" selected={chosen.is_none()}>{ *none }</option>
                    for process in ProcessId::all(*count) {
                        <option value={process.0.to_string()} selected={*chosen == Some(process)}>{ process.to_string() }</option>
                    }
                </select>
            </label>
        }
    }
}

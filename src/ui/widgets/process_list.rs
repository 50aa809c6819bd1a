//! Drop-down list of processes, for runs with too many to give each a button.

use yew::prelude::*;

use crate::model::{ProcessId, ProcessNames};

/// Greatest number of characters of all process names together that fit on buttons.
const MAX_BUTTON_CHARS: usize = 28;

/// Whether a list is needed, because buttons for all processes would take too much space.
pub fn is_needed(process_count: u16, max_buttons: u16, names: ProcessNames<'_>) -> bool {
    let name_length = |process: ProcessId| names.of(process).to_string().chars().count();
    process_count > max_buttons || ProcessId::all(process_count).map(name_length).sum::<usize>() > MAX_BUTTON_CHARS
}

/// The list, as a separate component so that a step does not diff hundreds of unchanged options.
pub struct ProcessList;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub class: &'static str,
    pub name: &'static str,
    /// Label of the option that chooses no process.
    pub none: &'static str,
    /// The name of each process.
    pub names: Vec<String>,
    pub chosen: Option<ProcessId>,
    pub choose: Callback<Option<ProcessId>>,
}

impl Component for ProcessList {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        ProcessList
    }

    /// Ignores `choose`, which is new on each render but does the same.
    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let new = ctx.props();
        (&new.names, new.chosen) != (&old.names, old.chosen)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { class, name, none, names, chosen, choose } = ctx.props();
        let choose = choose.clone();
        let onchange = Callback::from(move |event: Event| {
            let value = event.target_dyn_into::<web_sys::HtmlSelectElement>().map(|select| select.value());
            choose.emit(value.and_then(|value| value.parse().ok()).map(ProcessId));
        });
        html! {
            <label class={*class}><span class="label">{ *name }</span>
                <select {onchange}>
                    <option value="" selected={chosen.is_none()}>{ *none }</option>
                    for (process, name) in (0..).map(ProcessId).zip(names) {
                        <option translate="no" value={process.0.to_string()} selected={*chosen == Some(process)}>{ name.clone() }</option>
                    }
                </select>
            </label>
        }
    }
}

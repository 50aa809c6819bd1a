//! A `details` element whose content is only in the page while it is open, so that a closed one costs nothing to update.

use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub class: &'static str,
    pub summary: Html,
    pub children: Html,
}

pub struct Disclosure {
    is_open: bool,
}

impl Component for Disclosure {
    /// Whether the element is open now.
    type Message = bool;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Disclosure { is_open: false }
    }

    fn update(&mut self, _: &Context<Self>, is_open: bool) -> bool {
        std::mem::replace(&mut self.is_open, is_open) != is_open
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { class, summary, children } = ctx.props();
        let is_open = |event: Event| {
            event.target_dyn_into::<web_sys::Element>().is_some_and(|details| details.has_attribute("open"))
        };
        html! {
            <details class={*class} ontoggle={ctx.link().callback(is_open)}>
                <summary>{ summary.clone() }</summary>
                if self.is_open { { children.clone() } }
            </details>
        }
    }
}

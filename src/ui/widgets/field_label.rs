//! The label around a field that sends its text only when the typing ends.

use yew::html::ChildrenProps;
use yew::prelude::*;

/// Isn't drawn again while you type in its field, because each frame of a playing run would restore the old value.
pub struct FieldLabel {
    is_typing: bool,
}

impl Component for FieldLabel {
    type Message = bool;
    type Properties = ChildrenProps;

    fn create(_: &Context<Self>) -> Self {
        FieldLabel { is_typing: false }
    }

    fn update(&mut self, _: &Context<Self>, is_typing: bool) -> bool {
        self.is_typing = is_typing;
        !is_typing
    }

    fn changed(&mut self, _: &Context<Self>, _: &ChildrenProps) -> bool {
        !self.is_typing
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        html! {
            <label oninput={link.callback(|_| true)} onchange={link.callback(|_| false)} onfocusout={link.callback(|_| false)}>
                { ctx.props().children.clone() }
            </label>
        }
    }
}

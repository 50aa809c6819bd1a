//! Thumbnail of a run on a card. Each is drawn in its own browser task when its card scrolls into view, so that a page
//! of a hundred cards opens at once and never stalls.

use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry};
use yew::prelude::*;

use crate::ui::app::SharedSession;
use crate::ui::widgets::icon::inline_svg;

/// Pixels of the drawing; a card stretches it to its own width.
const SIZE: (f32, f32) = (350.0, 84.0);

/// Callback for cards that come into sight or leave it.
type VisibilityCallback = Closure<dyn FnMut(js_sys::Array)>;

pub struct Thumbnail {
    container: NodeRef,
    /// Observer of the card's visibility, and its callback.
    observer: Option<(IntersectionObserver, VisibilityCallback)>,
    /// Timer that draws the picture. It is dropped when the card leaves the view before.
    draw_timer: Option<Timeout>,
    picture: Option<Html>,
}

#[derive(Properties)]
pub struct Props {
    pub session: SharedSession,
    /// The ids of the algorithm and of its scenario.
    pub algorithm: &'static str,
    pub scenario: &'static str,
    /// Whether the question of the run is known. The run then stops there.
    pub has_question: bool,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        (self.algorithm, self.scenario, self.has_question) == (other.algorithm, other.scenario, other.has_question)
    }
}

pub enum Message {
    VisibilityChanged(bool),
    Draw,
}

impl Component for Thumbnail {
    type Message = Message;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Thumbnail { container: NodeRef::default(), observer: None, draw_timer: None, picture: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        // The question may have arrived, which changes where the thumbnail ends.
        if self.picture.is_some() {
            self.draw(ctx);
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first_render: bool) {
        let Some(container) = self.container.cast::<Element>().filter(|_| is_first_render) else { return };
        let link = ctx.link().clone();
        let callback = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            // The last entry has the current state.
            let entry = entries.pop().unchecked_into::<IntersectionObserverEntry>();
            link.send_message(Message::VisibilityChanged(entry.is_intersecting()));
        });
        match IntersectionObserver::new(callback.as_ref().unchecked_ref()) {
            Ok(observer) => {
                observer.observe(&container);
                self.observer = Some((observer, callback));
            }
            Err(_) => ctx.link().send_message(Message::VisibilityChanged(true)),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::VisibilityChanged(true) => {
                let link = ctx.link().clone();
                self.draw_timer = Some(Timeout::new(0, move || link.send_message(Message::Draw)));
                false
            }
            Message::VisibilityChanged(false) => {
                self.draw_timer = None;
                false
            }
            Message::Draw => {
                self.draw(ctx);
                if let Some((observer, _)) = self.observer.take() {
                    observer.disconnect();
                }
                true
            }
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        if let Some((observer, _)) = self.observer.take() {
            observer.disconnect();
        }
    }

    fn view(&self, _: &Context<Self>) -> Html {
        html! { <span class="thumbnail" ref={self.container.clone()}>{ self.picture.clone().unwrap_or_default() }</span> }
    }
}

impl Thumbnail {
    fn draw(&mut self, ctx: &Context<Self>) {
        let Props { session, algorithm, scenario, .. } = ctx.props();
        let list = session.borrow().workspace.explore.thumbnail(algorithm, scenario, SIZE.0, SIZE.1, &session.borrow());
        self.picture = list.map(|list| inline_svg(&list));
    }
}

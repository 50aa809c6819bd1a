//! The page of the open lab, which waits for its texts and styles.

mod figure;
mod page;

pub use page::header_actions;

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use super::app::SharedSession;
use super::browser::{browser, sheets, texts};
use crate::lab::LabTexts;
use crate::session::Input;

thread_local! {
    /// The laboratories' texts, once they and the styles have arrived.
    static LAB_TEXTS: Cell<Option<&'static LabTexts>> = const { Cell::new(None) };
}

/// Windows in which figures are drawn for a phone, as in `lab.css`.
const NARROW_WINDOW_QUERY: &str = "(max-width: 600px)";

/// The open laboratory.
pub fn page(session: &SharedSession, dispatch: &Callback<Input>) -> Html {
    html! { <Laboratories session={session.clone()} dispatch={dispatch.clone()} /> }
}

struct Laboratories {
    has_failed: bool,
    was_presenting: bool,
    drag: Rc<figure::Drag>,
    _width_listener: Option<gloo_events::EventListener>,
}

#[derive(Properties)]
struct Props {
    session: SharedSession,
    dispatch: Callback<Input>,
}

/// The session changes behind its shared pointer, so it never counts as equal.
impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        false
    }
}

/// The labs' texts, which are fetched on first use.
pub(super) async fn lab_texts() -> Option<&'static LabTexts> {
    if LAB_TEXTS.get().is_none() {
        load_texts_and_styles().await?;
    }
    LAB_TEXTS.get()
}

async fn load_texts_and_styles() -> Option<()> {
    let (lab_texts, styles) = (texts::load_text("labs/words.txt").await?, texts::load_text("labs/lab.css").await?);
    // Both are kept as long as the page.
    sheets::adopt_styles(styles.leak());
    LAB_TEXTS.set(Some(Box::leak(Box::new(LabTexts::new(lab_texts.leak())))));
    Some(())
}

impl Component for Laboratories {
    /// Every message causes a render; `true` if the texts could not be fetched.
    type Message = bool;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        if LAB_TEXTS.get().is_none() {
            let link = ctx.link().clone();
            wasm_bindgen_futures::spawn_local(
                async move { link.send_message(load_texts_and_styles().await.is_none()) },
            );
        }
        let link = ctx.link().clone();
        let _width_listener = browser::media_query(NARROW_WINDOW_QUERY)
            .map(|media| browser::listen(&media, "change", move |_| link.send_message(false)));
        Laboratories { has_failed: false, was_presenting: false, drag: Rc::default(), _width_listener }
    }

    fn update(&mut self, _: &Context<Self>, has_failed: bool) -> bool {
        self.has_failed |= has_failed;
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        // The keys work only while the focus is in the laboratory. The focused button may be gone, or it may be in the
        // header that a presentation hides, which the browser notices only later.
        let is_presenting = ctx.props().session.borrow().view.presenting.is_some();
        let has_begun_presenting = is_presenting && !self.was_presenting;
        self.was_presenting = is_presenting;
        if has_begun_presenting || browser::has_lost_focus() {
            browser::focus("panel-first");
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { session, dispatch } = ctx.props();
        match LAB_TEXTS.get() {
            Some(lab_texts) => page::page(&session.borrow(), lab_texts, &self.drag, dispatch),
            None if self.has_failed => {
                html! { <p role="status">{ "The labs couldn't be loaded. Check your connection and try again." }</p> }
            }
            None => html! { <p>{ "Loading …" }</p> },
        }
    }
}

fn understood_badge(lab_texts: &LabTexts, is_understood: bool) -> Html {
    html! { if is_understood { <span class="l-yes">{ lab_texts.get("understood") }</span> } }
}

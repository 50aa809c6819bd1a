//! Laboratories: their cards in Explore, and the page of the one that is open.
//!
//! One component shows both, because both wait for the same texts and styles.

mod figure;
mod page;

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use super::app::SharedSession;
use super::browser::{browser, sheets, texts};
use super::widgets::buttons::on_click_send;
use crate::lab::{Badges, Lab, LabKind, LabTexts, TOO_LATE_BADGE};
use crate::session::{Input, LabMessage, TooLateMessage};

thread_local! {
    /// The laboratories' texts, once they and the styles have arrived.
    static LAB_TEXTS: Cell<Option<&'static LabTexts>> = const { Cell::new(None) };
}

/// Windows in which figures are drawn for a phone, as in `lab.css`.
const NARROW_WINDOW_QUERY: &str = "(max-width: 600px)";

/// Cards of all laboratories.
pub fn cards(badges: Badges, dispatch: &Callback<Input>) -> Html {
    html! { <Laboratories session={None::<SharedSession>} {badges} dispatch={dispatch.clone()} /> }
}

/// The open laboratory.
pub fn page(session: &SharedSession, dispatch: &Callback<Input>) -> Html {
    html! { <Laboratories session={Some(session.clone())} dispatch={dispatch.clone()} /> }
}

struct Laboratories {
    has_failed: bool,
    drag: Rc<figure::Drag>,
    _width_listener: Option<gloo_events::EventListener>,
}

#[derive(Properties)]
struct Props {
    /// Without a session it shows the cards.
    session: Option<SharedSession>,
    /// The badges that the cards show.
    #[prop_or_default]
    badges: Badges,
    dispatch: Callback<Input>,
}

/// The session changes behind its shared pointer, so it never counts as equal.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.session.is_none() && other.session.is_none() && self.badges == other.badges
    }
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
        Laboratories { has_failed: false, drag: Rc::default(), _width_listener }
    }

    fn update(&mut self, _: &Context<Self>, has_failed: bool) -> bool {
        self.has_failed |= has_failed;
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        // The focused button may be gone; the keys work only while the focus is in the laboratory.
        if browser::has_lost_focus() {
            browser::focus("panel-first");
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { session, badges, dispatch } = ctx.props();
        match (LAB_TEXTS.get(), session) {
            (Some(lab_texts), Some(session)) => page::page(&session.borrow(), lab_texts, &self.drag, dispatch),
            (Some(lab_texts), None) => card_list(lab_texts, *badges, dispatch),
            (None, _) if self.has_failed => {
                html! { <p role="status">{ "The labs couldn't be loaded. Check your connection and try again." }</p> }
            }
            (None, _) => html! { <p>{ "Loading …" }</p> },
        }
    }
}

fn understood_badge(lab_texts: &LabTexts, is_understood: bool) -> Html {
    html! { if is_understood { <span class="l-yes">{ lab_texts.get("understood") }</span> } }
}

/// Cards of all laboratories, each with its first figure.
fn card_list(lab_texts: &LabTexts, badges: Badges, dispatch: &Callback<Input>) -> Html {
    let card = |id: &str, picture: Html, open_message: LabMessage, is_understood: bool| {
        let text = |index| lab_texts.nth(id, index);
        html! {
            <li><button type="button" id={(id == LabKind::Consistency.id()).then_some("panel-first")} class="boxed stop" onclick={on_click_send(dispatch, open_message)}>
                { picture }
                <b>{ text(0) }</b><span>{ text(1) }</span><small>{ text(2) }</small>
                { understood_badge(lab_texts, is_understood) }
            </button></li>
        }
    };
    let lab_cards = LabKind::ALL.map(|kind| {
        let picture = figure::thumbnail(&Lab::new(kind).screen(lab_texts, 0, false).figure, dispatch);
        card(kind.id(), picture, LabMessage::Show(kind), kind.is_completed(badges))
    });
    let rising_curve = html! {
        <svg class="lab-figure" viewBox="0 0 220 100" aria-hidden="true">
            <path class="l-due" d="M10 50H210" /><path class="l-flow" d="M10 85H60C110 85 100 15 150 15H210" />
        </svg>
    };
    let too_late_card =
        card("late", rising_curve, LabMessage::TooLate(TooLateMessage::OpenExample), badges & TOO_LATE_BADGE != 0);
    html! {
        <section class="lab-cards" aria-label="Labs">
            <div class="shelf-head"><h2>{ "Labs" }</h2><p>{ lab_texts.get("about") }</p></div>
            <ul>{ for lab_cards }{ too_late_card }</ul>
        </section>
    }
}

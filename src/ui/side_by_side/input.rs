//! The keys of a comparison, links to comparisons, and the browser's events that concern them.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent, MouseEvent};
use yew::html::Scope;

use super::{Message, SideBySide};
use crate::session::Panel;
use crate::side_by_side::viewer::ViewerMessage;
use crate::ui::browser::browser::{self, listen};
use crate::ui::own_page::{self, Props};
use crate::ui::widgets::buttons::is_plain_click;

pub fn listeners(link: &Scope<SideBySide>, props: &Props) -> Vec<EventListener> {
    let (click_link, props) = (link.clone(), props.clone());
    let messages: [fn() -> Message; 2] = [|| Message::Navigated, || Message::Repaint];
    let mut listeners = own_page::listeners(link, messages, move |event, link| handle_key(event, link, &props));
    let on_click = move |event: wasm_bindgen::JsValue| _ = follow_link(&event.unchecked_into(), &click_link);
    listeners.extend(browser::document().map(|document| listen(&document, "click", on_click)));
    listeners
}

fn target_of(event: &Event) -> Option<Element> {
    event.target()?.dyn_into().ok()
}

/// Opens a link to a comparison without loading the page again.
fn follow_link(event: &MouseEvent, link: &Scope<SideBySide>) -> Option<()> {
    let anchor = target_of(event)?.closest("a[href^='?compare=']:not([target])").ok()??;
    let address = anchor.get_attribute("href").filter(|_| is_plain_click(event) && !event.default_prevented())?;
    event.prevent_default();
    link.send_message(Message::Follow(address));
    Some(())
}

fn handle_key(event: &KeyboardEvent, link: &Scope<SideBySide>, props: &Props) {
    let Some(host) = link.get_component() else { return };
    let (has_page, has_dialog) = (host.page.is_some(), host.dialog.is_some());
    drop(host);
    let key = event.key();
    if !has_dialog && (!has_page || key == "/" || props.session.borrow().view.panel != Panel::None) {
        return;
    }
    event.stop_propagation();
    // A presenter's remote sends Page Down to go on, which a slider would take for going back.
    let is_consumed = !key.starts_with("Page") && !event.shift_key() && browser::consumes_key(target_of(event), &key);
    if has_dialog || own_page::pass_on_key(event, props) || is_consumed || event.alt_key() {
        return;
    }
    let message = match (key.as_str(), event.shift_key(), event.ctrl_key() || event.meta_key()) {
        ("ArrowRight" | "PageDown", false, false) => ViewerMessage::Step(1),
        ("ArrowLeft" | "PageUp", false, false) => ViewerMessage::Step(-1),
        ("ArrowRight", true, false) => ViewerMessage::NextKeyStep,
        ("ArrowLeft", true, false) => ViewerMessage::PreviousKeyStep,
        ("Home", false, false) => ViewerMessage::Seek(0),
        ("End", false, false) => ViewerMessage::Seek(usize::MAX),
        (" ", false, false) => ViewerMessage::TogglePlay,
        ("z", false, true) => ViewerMessage::Undo,
        _ => return,
    };
    event.prevent_default();
    link.send_message(Message::Viewer(message));
}

//! The keyboard in Explore: the arrows go from card to card, and from the first row to the search.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, KeyboardEvent};

use crate::ui::browser::browser;

/// The search, by its class.
const FIELD: &str = ".explore .find input";
/// Selector of the elements that the arrow keys reach.
const STOPS: &str = ".shelves .stop";

/// Does something within this element have the focus, or the search?
pub fn has_focus(viewport: &HtmlElement) -> bool {
    browser::focused().is_some_and(|active| {
        active.tag_name() != "BODY"
            && (viewport.contains(Some(&active)) || active.closest(".explore").is_ok_and(|found| found.is_some()))
    })
}

fn field() -> Option<HtmlInputElement> {
    browser::document()?.query_selector(FIELD).ok()??.dyn_into().ok()
}

/// Puts the focus into the search, behind what is written there. Returns whether there is one.
pub fn to_search() -> bool {
    field().is_some_and(|field| field.focus().is_ok())
}

/// Puts the focus into the search.
pub fn to_field() {
    if let Some(field) = field() {
        // Fails only for what cannot have the focus.
        let _ = field.focus();
        field.select();
    }
}

/// Elements that the arrow keys reach, each with its place on the page.
fn stops() -> Vec<(HtmlElement, web_sys::DomRect)> {
    let Some(found) = browser::document().and_then(|page| page.query_selector_all(STOPS).ok()) else {
        return Vec::new();
    };
    let stop = |place| found.item(place)?.dyn_into::<HtmlElement>().ok();
    (0..found.length()).filter_map(stop).map(|stop| (stop.clone(), stop.get_bounding_client_rect())).collect()
}

/// Puts the focus on the first card.
pub fn to_first_stop() {
    if let Some((stop, _)) = stops().first() {
        // Fails only for what cannot have the focus.
        let _ = stop.focus();
    }
}

/// Puts the focus on the card of the run that is shown, or on the first one.
pub fn to_shown_run() {
    match stops().iter().find(|(stop, _)| stop.has_attribute("aria-current")) {
        Some((stop, _)) => _ = stop.focus(),
        None => to_first_stop(),
    }
}

/// A key anywhere in Explore but in its search.
pub fn walk(event: &KeyboardEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some(target) = target.filter(|target| target.tag_name() != "INPUT") else { return };
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let key = event.key();
    if key == "/" {
        event.prevent_default();
        return to_field();
    }
    let stops = stops();
    let Some(here) = stops.iter().position(|(stop, _)| stop.is_same_node(Some(&target))) else { return };
    let at = &stops[here].1;
    // In the next row, what stands nearest.
    let apart = |place: &usize| (stops[*place].1.left() - at.left()).abs() as i32;
    let next = match key.as_str() {
        "ArrowRight" => Some(here + 1).filter(|next| *next < stops.len()),
        "ArrowLeft" => here.checked_sub(1),
        "ArrowDown" => {
            let below = (here..stops.len()).find(|place| stops[*place].1.top() >= at.bottom());
            below.and_then(|first| {
                let row = stops[first].1.top();
                (first..stops.len()).take_while(|place| stops[*place].1.top() == row).min_by_key(apart)
            })
        }
        "ArrowUp" => {
            let above = (0..here).rev().find(|place| stops[*place].1.bottom() <= at.top());
            above.and_then(|last| {
                let row = stops[last].1.top();
                (0..=last).rev().take_while(|place| stops[*place].1.top() == row).min_by_key(apart)
            })
        }
        _ => return,
    };
    event.prevent_default();
    match next {
        Some(next) => _ = stops[next].0.focus(),
        None if key == "ArrowUp" => to_field(),
        None => {}
    }
}

//! The keyboard in Explore: the arrows go from card to card, and from the first row to the search.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, KeyboardEvent};

use crate::ui::browser::browser;

/// Selector of the search field.
const SEARCH_SELECTOR: &str = ".explore .find input";
/// Selector of the elements that the arrow keys reach.
const ITEM_SELECTOR: &str = ".shelves .stop";

/// Whether the focus is inside `viewport` or elsewhere in Explore.
pub fn has_focus(viewport: &HtmlElement) -> bool {
    browser::focused_element().is_some_and(|active| {
        active.tag_name() != "BODY"
            && (viewport.contains(Some(&active)) || active.closest(".explore").is_ok_and(|found| found.is_some()))
    })
}

fn search_field() -> Option<HtmlInputElement> {
    browser::document()?.query_selector(SEARCH_SELECTOR).ok()??.dyn_into().ok()
}

/// Focuses the search field without selecting its text. Returns whether that worked.
pub fn focus_search() -> bool {
    search_field().is_some_and(|field| field.focus().is_ok())
}

/// Focuses the search and selects its text.
pub fn select_search_text() {
    if let Some(field) = search_field() {
        // Fails only for what cannot have the focus.
        let _ = field.focus();
        field.select();
    }
}

/// Elements that the arrow keys reach, each with its box.
fn focusable_items() -> Vec<(HtmlElement, web_sys::DomRect)> {
    let Some(found) = browser::document().and_then(|page| page.query_selector_all(ITEM_SELECTOR).ok()) else {
        return Vec::new();
    };
    let item = |index| found.item(index)?.dyn_into::<HtmlElement>().ok();
    (0..found.length()).filter_map(item).map(|item| (item.clone(), item.get_bounding_client_rect())).collect()
}

/// Puts the focus on the first card.
pub fn focus_first_item() {
    if let Some((item, _)) = focusable_items().first() {
        // Fails only for what cannot have the focus.
        let _ = item.focus();
    }
}

/// Puts the focus on the card of the run that is shown, or on the first one.
pub fn focus_shown_run() {
    match focusable_items().iter().find(|(item, _)| item.has_attribute("aria-current")) {
        Some((item, _)) => _ = item.focus(),
        None => focus_first_item(),
    }
}

/// Handles a key pressed in Explore outside the search field.
pub fn handle_key(event: &KeyboardEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some(target) = target.filter(|target| target.tag_name() != "INPUT") else { return };
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let key = event.key();
    if key == "/" {
        event.prevent_default();
        return select_search_text();
    }
    let items = focusable_items();
    let Some(focused_index) = items.iter().position(|(item, _)| item.is_same_node(Some(&target))) else { return };
    let focused_rect = &items[focused_index].1;
    // Up and Down go to the horizontally nearest item of the adjacent row.
    let distance = |index: &usize| (items[*index].1.left() - focused_rect.left()).abs() as i32;
    let next = match key.as_str() {
        "ArrowRight" => Some(focused_index + 1).filter(|next| *next < items.len()),
        "ArrowLeft" => focused_index.checked_sub(1),
        "ArrowDown" => {
            let below = (focused_index..items.len()).find(|index| items[*index].1.top() >= focused_rect.bottom());
            below.and_then(|first| {
                let row_top = items[first].1.top();
                (first..items.len()).take_while(|index| items[*index].1.top() == row_top).min_by_key(distance)
            })
        }
        "ArrowUp" => {
            let above = (0..focused_index).rev().find(|index| items[*index].1.bottom() <= focused_rect.top());
            above.and_then(|last| {
                let row_top = items[last].1.top();
                (0..=last).rev().take_while(|index| items[*index].1.top() == row_top).min_by_key(distance)
            })
        }
        _ => return,
    };
    event.prevent_default();
    match next {
        Some(next) => _ = items[next].0.focus(),
        None if key == "ArrowUp" => select_search_text(),
        None => {}
    }
}

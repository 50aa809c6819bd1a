//! The address of a comparison or of charts. Each entry knows how far back the page is that the user came from.

use js_sys::Reflect;
use wasm_bindgen::JsValue;

use super::address::HistoryEntry;
use super::browser;

/// The depth of a tab's first entry, and of those that follow from it. Once the user has gone back, the length of the
/// history no longer shows that nothing comes before them.
const NO_WAY_BACK: i32 = i32::MAX;

/// Call this when the page starts, so that its entry has a depth before the user can leave it.
pub fn note_arrival() {
    if browser::has_own_page() {
        write(HistoryEntry::Current, &(browser::query() + &browser::fragment()));
    }
}

/// Replaces the query and the fragment. An embedded page leaves the history to the page around it.
pub fn write(entry: HistoryEntry, address: &str) {
    let Some(window) = web_sys::window().filter(|_| !browser::is_embedded()) else { return };
    let (Ok(history), Ok(path)) = (window.history(), window.location().pathname()) else { return };
    let depth: JsValue = match entry {
        HistoryEntry::New if browser::has_own_page() => depth().saturating_add(1).into(),
        HistoryEntry::New => 0.into(),
        HistoryEntry::Current if history.length() == Ok(1) => NO_WAY_BACK.into(),
        HistoryEntry::Current => depth().into(),
    };
    let address = path + address;
    // If the browser refuses, the page is still shown, and "Copy link" still works.
    let _ = match entry {
        HistoryEntry::New => history.push_state_with_url(&depth, "", Some(&address)),
        HistoryEntry::Current => history.replace_state_with_url(&depth, "", Some(&address)),
    };
}

/// How many entries of the history, right before this one, also belong to comparisons or charts.
fn depth() -> i32 {
    let state = web_sys::window().and_then(|window| window.history().ok()?.state().ok());
    state.and_then(|state| state.as_f64()).map_or(0, |depth| depth as i32)
}

/// Returns to the page of the site that the user came from. Returns whether there is one.
pub fn go_back() -> bool {
    let Some(window) = web_sys::window().filter(|_| !browser::is_embedded()) else { return false };
    let Ok(history) = window.history() else { return false };
    // This index counts only the site's own entries, but older browsers and local files don't have it.
    let field = |owner: JsValue, name: &str| Reflect::get(&owner, &name.into()).ok();
    let index = ["navigation", "currentEntry", "index"].into_iter().try_fold(window.into(), field);
    let earlier = index.and_then(|index| index.as_f64()).unwrap_or(f64::from(history.length().unwrap_or(1)) - 1.0);
    earlier > f64::from(depth()) && history.go_with_delta(-1 - depth()).is_ok()
}

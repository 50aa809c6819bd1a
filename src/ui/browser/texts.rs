//! Texts beside the program: questions, lessons, concepts, source files.
//!
//! Each is fetched when somebody wants it. One more file has all of them (`crates/cut/src/texts.rs` writes it); it is fetched
//! once the page has been idle for a while, and from then on the page needs no connection.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use js_sys::{JSON, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use crate::embedded;

/// Delay from the arrival of the tools until all texts are prefetched, ms.
const PREFETCH_DELAY_MS: u32 = 3_000;
/// The element that names the file with all texts.
const TEXTS_META_SELECTOR: &str = "meta[name='orrery:texts']";

thread_local! {
    /// All texts by name, once they have arrived.
    static ALL_TEXTS: RefCell<JsValue> = const { RefCell::new(JsValue::UNDEFINED) };
}

/// The text with this name; `None` when the page's server does not give it.
pub async fn load_text(name: &str) -> Option<String> {
    let cached = ALL_TEXTS.with_borrow(|all| Reflect::get(all, &name.into()).ok().and_then(|text| text.as_string()));
    match cached {
        Some(text) => Some(text),
        None => fetch(name).await,
    }
}

/// Fetches all texts after a while, unless the person asked the browser to save data. Without them each is still
/// fetched when it is wanted.
pub fn prefetch_when_idle() {
    let window = web_sys::window();
    let connection = window.as_ref().and_then(|window| Reflect::get(&window.navigator(), &"connection".into()).ok());
    let save_data = connection.and_then(|connection| Reflect::get(&connection, &"saveData".into()).ok());
    if save_data.is_some_and(|save_data| save_data.is_truthy()) {
        return;
    }
    Timeout::new(PREFETCH_DELAY_MS, || spawn_local(async { _ = prefetch_all().await })).forget();
}

/// Fetches all texts now, unless they are cached. Returns whether the page has them, and so works offline.
pub async fn prefetch_all() -> bool {
    if ALL_TEXTS.with_borrow(JsValue::is_object) {
        return true;
    }
    let meta = web_sys::window().and_then(|window| window.document()?.query_selector(TEXTS_META_SELECTOR).ok()?);
    let Some(file) = meta.and_then(|meta| meta.get_attribute("content")) else { return false };
    let Some(texts) = fetch(&file).await.and_then(|text| JSON::parse(&text).ok()) else { return false };
    ALL_TEXTS.set(texts);
    true
}

/// Fetches the texts that a published page has compiled in: see [`embedded`].
pub async fn fetch_embedded() -> Result<(), JsValue> {
    let texts = fetch("embedded.json").await.and_then(|text| serde_json::from_str(&text).ok());
    texts.map(embedded::provide).ok_or_else(|| js_sys::Error::new("The file embedded.json could not be loaded.").into())
}

async fn fetch(address: &str) -> Option<String> {
    let promise = web_sys::window()?.fetch_with_str(address);
    let response: web_sys::Response = JsFuture::from(promise).await.ok()?.dyn_into().ok()?;
    if !response.ok() {
        return None;
    }
    JsFuture::from(response.text().ok()?).await.ok()?.as_string()
}

//! A panic must not leave a dead page. `static/rescue.js` shows what has happened and leads back; it needs nothing of
//! this program, which may not even have the memory to say that it stops.

use wasm_bindgen::prelude::*;

use super::browser;

/// The object `orreryRescue` of `static/rescue.js`; a worker has none.
fn rescue_object() -> Option<JsValue> {
    js_sys::Reflect::get(&js_sys::global(), &"orreryRescue".into()).ok().filter(JsValue::is_object)
}

/// Sets the fragment that the crash page offers to reopen: the last state known to be good.
pub fn set_recovery_fragment(fragment: &str) {
    if let Some(rescue) = rescue_object() {
        // A plain object takes every property.
        let _ = js_sys::Reflect::set(&rescue, &"fragment".into(), &fragment.into());
    }
}

/// Installs what happens on a panic. The program cannot go on after one.
pub fn install() {
    yew::set_custom_panic_hook(Box::new(|info| {
        let report = JsValue::from(format!("Orrery {} stopped: {info}", env!("CARGO_PKG_VERSION")));
        web_sys::console::error_1(&report);
        let Some(rescue) = rescue_object() else { return };
        // If even this fails there is nothing left to try.
        let _ = browser::call_method(&rescue, "show", &[&report]);
    }));
}

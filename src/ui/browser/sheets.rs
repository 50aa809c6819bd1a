//! Styles that come with the tools, so that the first download does not have them.

use std::cell::RefCell;

use js_sys::{Array, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use super::browser;

thread_local! {
    static ADOPTED_STYLES: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
}

/// Gives the page these styles, once.
pub fn adopt_styles(styles: &'static str) {
    let is_new = ADOPTED_STYLES.with_borrow_mut(|adopted| {
        let is_new = !adopted.iter().any(|known| std::ptr::eq(*known, styles));
        adopted.extend(is_new.then_some(styles));
        is_new
    });
    if is_new {
        // A browser without such sheets shows the page in the styles that it has.
        let _ = add_style_sheet(styles);
    }
}

/// Adds a constructed style sheet: the content security policy forbids `<style>` elements.
fn add_style_sheet(styles: &str) -> Result<(), JsValue> {
    let page = browser::document().ok_or(JsValue::NULL)?;
    let constructor: js_sys::Function = Reflect::get(&js_sys::global(), &"CSSStyleSheet".into())?.dyn_into()?;
    let sheet = Reflect::construct(&constructor, &Array::new())?;
    browser::call_method(&sheet, "replaceSync", &[&styles.into()])?;
    let sheets = Array::from(&Reflect::get(&page, &"adoptedStyleSheets".into())?);
    sheets.push(&sheet);
    Reflect::set(&page, &"adoptedStyleSheets".into(), &sheets).map(drop)
}

//! Styles that come with the tools, so that the first download does not have them.

use std::cell::RefCell;

use js_sys::{Array, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use super::browser;

thread_local! {
    static ADOPTED_STYLES: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
    static SHEETS: Array = Array::new();
    /// In a guide, the shadow roots that get the styles instead of the page.
    static SHADOW_ROOTS: RefCell<Option<Vec<JsValue>>> = const { RefCell::new(None) };
}

/// From now on, only the shadow roots of [`share_with`] get any styles.
pub fn keep_from_page() {
    SHADOW_ROOTS.with_borrow_mut(|roots| _ = roots.get_or_insert_default());
}

/// Gives a shadow root all styles so far, and those that are still to come.
pub fn share_with(root: JsValue) -> Result<(), JsValue> {
    Reflect::set(&root, &"adoptedStyleSheets".into(), &SHEETS.with(Array::clone))?;
    SHADOW_ROOTS.with_borrow_mut(|roots| roots.get_or_insert_default().push(root));
    Ok(())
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
    SHEETS.with(|sheets| sheets.push(&sheet));
    for owner in SHADOW_ROOTS.with_borrow(Clone::clone).unwrap_or_else(|| vec![page.into()]) {
        let sheets = Array::from(&Reflect::get(&owner, &"adoptedStyleSheets".into())?);
        sheets.push(&sheet);
        Reflect::set(&owner, &"adoptedStyleSheets".into(), &sheets)?;
    }
    Ok(())
}

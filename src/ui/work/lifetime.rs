//! How long this browser keeps the user's work, and when they last made a backup.

use js_sys::{Date, Reflect};
use wasm_bindgen::JsValue;

use crate::ui::browser::browser;

/// When the user last exported everything, in milliseconds since 1970.
const EXPORTED_KEY: &str = "orrery.exported";
/// Set once the user has closed the warning about Safari.
const WARNED_KEY: &str = "orrery.warned-of-expiry";

const FILE_WARNING: &str = "You opened Orrery as a file. Some browsers store your work separately for each file, so \
                            if you move this file, rename it, or download it again, your work may seem to be gone. \
                            Export your work first, and then import it into the new copy.";
const EXPIRY_WARNING: &str = "Safari and all iPhone and iPad browsers delete a site's saved data if you don't \
    use the site for seven days. Export your work to keep it.";

fn navigator_field(name: &str) -> Option<JsValue> {
    Reflect::get(&web_sys::window()?.navigator(), &name.into()).ok()
}

/// Whether this is Safari, or another browser that uses its engine.
fn is_safari() -> bool {
    navigator_field("vendor").and_then(|vendor| vendor.as_string()).is_some_and(|vendor| vendor.starts_with("Apple"))
}

/// The ways in which work can vanish from this browser although the user deleted nothing.
pub fn risks() -> impl Iterator<Item = &'static str> {
    let is_file = browser::address().starts_with("file:");
    [is_file.then_some(FILE_WARNING), is_safari().then_some(EXPIRY_WARNING)].into_iter().flatten()
}

/// The warning that Safari deletes work, until the user has closed it once or made a backup.
pub fn expiry_warning() -> Option<&'static str> {
    let is_new = || [WARNED_KEY, EXPORTED_KEY].iter().all(|key| browser::read_storage(key).is_none());
    (is_safari() && is_new()).then_some(EXPIRY_WARNING)
}

pub fn note_expiry_warning_closed() {
    browser::write_storage(WARNED_KEY, "yes");
}

pub fn note_export() {
    browser::write_storage(EXPORTED_KEY, &(Date::now() as u64).to_string());
}

/// A sentence that says when the user last exported everything from this browser.
pub fn last_export() -> String {
    let Some(time) = browser::read_storage(EXPORTED_KEY).and_then(|time| time.parse::<u64>().ok()) else {
        return "You haven't exported your work from this browser yet.".to_owned();
    };
    let options = browser::js_object(&[("dateStyle", "long".into())]);
    let day = Date::new(&(time as f64).into()).to_locale_date_string("en-US", &options);
    format!("You last exported your work on {}.", String::from(day))
}

/// Asks the browser not to delete the work when the disk fills up or the site goes unused. It may refuse.
///
/// Firefox isn't asked, because it would interrupt the user with a prompt, and it has no time limit.
pub fn ask_to_keep() -> Option<JsValue> {
    navigator_field("userAgent")?.as_string().filter(|agent| !agent.contains("Firefox/"))?;
    browser::call_method(&navigator_field("storage")?, "persist", &[]).ok()
}

//! Fits text into the fixed space around the picture, so that the picture doesn't move from one step to the next.

use super::heading::HEADING_ID;
use crate::ui::browser::browser;

/// Id of the area beside the heading, which holds the answers.
pub const BESIDE_ID: &str = "beside";
/// Id of the scrubber. Its `data-stops` lists the steps, or in a playground the times, that divide it evenly.
pub const TIMELINE_ID: &str = "timeline";

/// The values of `--fit` to try. `static/run-page.css` multiplies font sizes by it, down to a minimum for each screen.
const SCALES: [&str; 5] = ["1", "0.92", "0.84", "0.76", "0.68"];

/// Call this after the page has changed, and before measuring the canvas.
pub fn fit_text() {
    for id in [BESIDE_ID, HEADING_ID] {
        shrink_to_fit(id);
    }
}

/// Shrinks the text of an element until the element is no taller than its `min-height`. If even the smallest text is
/// too tall, the element grows, so nothing is ever cut off.
fn shrink_to_fit(id: &str) -> Option<()> {
    let element = browser::element(id)?;
    let style = web_sys::window()?.get_computed_style(&element).ok()??;
    // Rust's own parser of floats would add 12 kB to the first download.
    let room = js_sys::parse_float(style.get_property_value("min-height").ok()?.strip_suffix("px")?).max(0.0);
    for scale in SCALES {
        browser::set_style(id, &[("--fit", scale.to_owned())]);
        if room == 0.0 || element.get_bounding_client_rect().height() <= room + 0.5 {
            break;
        }
    }
    Some(())
}

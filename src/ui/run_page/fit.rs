//! Fits text into the fixed space around the picture, so that the picture doesn't move from one step to the next.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::heading::HEADING_ID;
use crate::ui::browser::browser;

/// Id of the area beside the heading, which holds the answers or the parameters.
pub const BESIDE_ID: &str = "beside";
/// Id of the scrubber. Its `data-stops` lists the steps, or in a playground the times, that divide it evenly.
pub const TIMELINE_ID: &str = "timeline";

/// The values of `--fit` to try. `static/run-page.css` multiplies font sizes by it, down to a minimum for each screen.
const SCALES: [&str; 5] = ["1", "0.92", "0.84", "0.76", "0.68"];
/// The least distance between two labels of the timeline, px.
const LABEL_GAP: f64 = 8.0;

/// Call this after the page has changed, and before measuring the canvas.
pub fn fit_text() {
    for id in [BESIDE_ID, HEADING_ID] {
        shrink_to_fit(id);
    }
    thin_out_timeline();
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

/// The edges of a label, px. They are read only once, because each reading is a call to the browser.
struct Edges {
    top: f64,
    left: f64,
    right: f64,
}

impl Edges {
    fn of(label: &HtmlElement) -> Edges {
        let area = label.get_bounding_client_rect();
        Edges { top: area.top(), left: area.left(), right: area.right() }
    }

    fn is_apart_from(&self, other: &Edges) -> bool {
        self.top != other.top || self.right + LABEL_GAP <= other.left || other.right + LABEL_GAP <= self.left
    }
}

/// Hides the labels of the timeline that would overlap others. The current stop and those after it come first.
fn thin_out_timeline() -> Option<()> {
    let timeline = browser::element(TIMELINE_ID)?;
    let nodes = timeline.query_selector_all(".stop-label").ok()?;
    let labels = (0..nodes.length()).filter_map(|index| nodes.get(index)?.dyn_into::<HtmlElement>().ok());
    let mut labels: Vec<_> = labels.map(|label| (Edges::of(&label), label)).collect();
    let current_label = timeline.query_selector(".here .stop-label").ok()?;
    let current = labels.iter().position(|(_, label)| current_label.as_ref() == Some(&**label)).unwrap_or(0);
    labels[..current].reverse();
    labels.rotate_left(current);
    let mut taken: Vec<Edges> = Vec::new();
    for (edges, label) in labels {
        let is_free = taken.iter().all(|other| edges.is_apart_from(other));
        taken.extend(is_free.then_some(edges));
        let style = label.style();
        if !is_free || style.length() > 0 {
            style.set_property("visibility", if is_free { "" } else { "hidden" }).ok()?;
        }
    }
    Some(())
}

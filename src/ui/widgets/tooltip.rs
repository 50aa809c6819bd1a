//! The sentence beside the pointer.

use wasm_bindgen::JsValue;
use web_sys::{HtmlElement, MouseEvent};

/// Least distance from the edges of the window, px.
const EDGE_MARGIN: f64 = 8.0;
/// Offset from the pointer, px.
const POINTER_OFFSET: (f64, f64) = (14.0, 18.0);

/// Shows this text beside the pointer. Without a text or an event, hides the tooltip.
pub fn show(tooltip: &HtmlElement, text: &str, event: Option<&MouseEvent>) {
    tooltip.set_text_content(Some(text));
    let style = tooltip.style();
    // These properties always exist; a browser that refused them would only misplace the tooltip.
    let set_style = |name: &str, value: &str| _ = style.set_property(name, value);
    let Some(event) = event.filter(|_| !text.is_empty()) else { return set_style("visibility", "hidden") };
    let window = web_sys::window();
    let size_or_default = |size: Option<JsValue>| size.and_then(|size| size.as_f64()).unwrap_or(1000.0);
    let window_width = size_or_default(window.as_ref().and_then(|window| window.inner_width().ok()));
    let window_height = size_or_default(window.as_ref().and_then(|window| window.inner_height().ok()));
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    let (tooltip_width, tooltip_height) = (f64::from(tooltip.offset_width()), f64::from(tooltip.offset_height()));
    let left = if x > 0.6 * window_width { x - POINTER_OFFSET.0 - tooltip_width } else { x + POINTER_OFFSET.0 };
    let top = if y + POINTER_OFFSET.1 + tooltip_height + EDGE_MARGIN > window_height {
        y - POINTER_OFFSET.1 - tooltip_height
    } else {
        y + POINTER_OFFSET.1
    };
    let left = left.min(window_width - tooltip_width - EDGE_MARGIN).max(EDGE_MARGIN);
    set_style("transform", &format!("translate({left}px, {}px)", top.max(EDGE_MARGIN)));
    set_style("visibility", "visible");
}

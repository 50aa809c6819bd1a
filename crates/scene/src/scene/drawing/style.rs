//! What a drawing can do beyond its released options.

use super::{DrawingLayout, DrawingOptions, draw};
use crate::recorded::RecordedRun;
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::text::TextMeasure;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct DrawingStyle {
    /// If time runs downward, as it does on a phone, this is the distance between rows of events.
    pub downward_step: Option<f32>,
    /// The indices of the messages that only control the algorithm, such as markers. They are dotted, and in another color.
    pub control_messages: Vec<u32>,
}

/// Like [`super::drawing`]. A downward drawing is exactly as wide as its space.
pub fn styled_drawing(
    run: &RecordedRun,
    options: &DrawingOptions,
    style: DrawingStyle,
    measure: &dyn TextMeasure,
    space: (f32, f32),
) -> (DisplayList, DrawingLayout) {
    let layout = DrawingLayout::new(run, options, measure, space).with_style(style, space.0);
    (draw(run, options, &layout, measure), layout)
}

//! The whole run on a line, and what the marks mean.

pub mod minimap;
pub mod scrubber;
pub mod legend;
pub(crate) mod legend_item;
pub mod all_marks;
pub mod page_frame;

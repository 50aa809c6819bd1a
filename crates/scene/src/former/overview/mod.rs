//! The released minimap, scrubber, legend, and parts of a page.

pub mod minimap;
pub mod scrubber;
pub mod legend;
pub mod page_frame;

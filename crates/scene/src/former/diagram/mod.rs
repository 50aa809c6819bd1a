//! The released space-time diagram. Its entry points draw the Timeline, and the other functions each paint one layer.

pub mod event;
pub mod labels;
mod caption;
pub mod timeline;
mod lane_names;
pub mod lanes;
pub mod spans;
pub mod signs;
pub mod arrow_states;
pub mod hidden_lanes;
pub mod event_timestamps;
pub mod folded;
pub mod fog;
pub mod cut;
pub mod pair;
pub mod event_slide;
pub mod abandoned;
pub mod space_time;
pub mod compare;
pub mod turn;
pub mod explained;

//! Figures: a `run` block is read and checked, drawn by the run view's code, and written as HTML.

pub mod hidden;
mod block;
pub mod legibility;
mod moments;
mod svg;
mod table;
mod html;
mod card;
mod chart;

pub use block::first_figure_moment;
pub use card::{bare_network, card_moment, card_picture};
pub use chart::chart;
pub use html::figure;
pub use svg::shapes;

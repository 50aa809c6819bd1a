//! What a guide tells the program about one of its figures.

use serde::{Deserialize, Serialize};

/// The width of a figure in a window of 1366 px, and on a phone of 390 px.
pub const WIDE: f32 = 998.0;
pub const NARROW: f32 = 372.0;

/// The picture with which a figure's player opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FigureView {
    /// The Timeline, with only the events and the messages that the author has chosen.
    Diagram,
    Timeline,
    Network,
    NetworkAndState,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FigureSpec {
    /// The fragment of a share link to the run.
    pub link: String,
    pub algorithm: String,
    /// The scenario that the run is based on.
    pub scenario: String,
    pub view: FigureView,
    pub first_event: u32,
    /// The event of each step, in order.
    pub steps: Vec<u32>,
    /// The serials of the messages that the diagram leaves out.
    pub hidden_messages: Vec<u32>,
    /// The processes whose lanes come first.
    pub lanes: Vec<u16>,
    /// The columns of the state table, unless it has those of the scenario.
    pub columns: Vec<String>,
    pub is_to_scale: bool,
    pub omits_phases: bool,
    pub omits_roles: bool,
    pub omits_tags: bool,
}

/// The figure's words, which the page's script takes from the still figure.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct FigureText {
    /// The opening has none, so it keeps the situation and the ending of its scenario.
    pub caption: Option<String>,
    pub steps: Vec<String>,
}

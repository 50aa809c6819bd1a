//! The released options of the Simple view's picture.

use crate::faults::Fault;
use crate::model::{Map, ProcessId, Set};
use crate::scene::draw::display_list::HitTarget;
use crate::scene::draw::path::Point;
use crate::scene::run_view::options::{Cut, Screen};

/// Options of a simple picture. The default shows the run up to the playhead.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Options {
    pub screen: Screen,
    /// Labels of events, by event number; an empty one suppresses the label. Other events get a generated label.
    pub notes: Map<u32, String>,
    /// What a screen reader hears after the name of a process, instead of its role.
    #[doc(hidden)]
    #[deprecated(note = "a lane is named by its process")]
    pub roles: Map<ProcessId, String>,
    /// The event at which a question is asked. It stays in view when the run goes on.
    pub question: Option<u32>,
    /// Process that the question is about. Its disc is highlighted until the question is answered.
    pub about: Option<ProcessId>,
    /// The question has been answered: a line says where, once the run has gone on.
    pub answered: bool,
    #[doc(hidden)]
    #[deprecated(note = "the paper makes room as the run goes on")]
    pub until: Option<u32>,
    /// The run is over and shown as a whole: there is no playhead.
    pub whole: bool,
    /// Events that are highlighted with a halo.
    pub lit: Set<u32>,
    /// Events that stay in view; steps shrink and other events fold to make space. Without [`Options::now_panel`], so
    /// do those that are highlighted, have notes or may be chosen.
    pub kept_in_view: Set<u32>,
    /// Connectors from the ends of lanes to the answer buttons.
    pub ways: Vec<Way>,
    /// Events and messages that may be chosen, each with the number of its answer.
    pub choices: Vec<(HitTarget, u16)>,
    /// Chosen event or message.
    pub chosen: Option<HitTarget>,
    pub cuts: Vec<Cut>,
    /// Scroll offset of the events along time, px.
    #[doc(hidden)]
    #[deprecated(note = "the paper scrolls by itself; `scroll_lag` animates it")]
    pub shift: f32,
    /// Fraction of the scroll animation for the newest event that remains: 1 at its start, 0 at rest.
    pub scroll_lag: f32,
    /// The panel right of the playhead, with what the processes wait for or hold. `None` in a question, whose answers
    /// are shown there.
    pub now_panel: Option<NowPanelOptions>,
}

/// Options of the panel right of the playhead, shown while a run is watched.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NowPanelOptions {
    /// Heading of the panel: “how long each still waits for a leader”. Empty for the default.
    pub heading: String,
    /// Width of the panel that buttons need, px; on a phone, their height.
    pub buttons_width: f32,
    /// Fault that somebody is about to cause: what it would hit is marked.
    pub preview: Option<Fault>,
    pub renderer: NowPanelRenderer,
}

/// Has no effect.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct NowPanelRenderer {}

/// Connector from the end of a lane, at the playhead, to a button: a possible continuation of the run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Way {
    pub from: ProcessId,
    /// End of the connector, px. `Layout::connector_end` finds it for a button.
    pub to: Point,
    pub line: Line,
}

/// State of a possible continuation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Line {
    /// Can be chosen.
    Open,
    /// Was chosen, and is not what happened.
    Chosen,
    /// Happened.
    Happened,
    /// Leads to the button of an action that changes the run.
    Act,
}

//! The user's view options and the zoom of the diagram, and how a link stores them.

use crate::document::DocumentView;
use crate::model::ProcessId;
use crate::recorded::CountingRule;
use crate::scene::draw::theme::Theme;
use crate::scene::input::arrangement::ArenaArrangement;
use crate::scene::input::lane_order::LaneOrder;
use crate::scene::input::time_scale::TimeAxis;
use crate::scene::input::timestamps::TimestampKind;

/// Largest zoom, in pixels a step.
pub(crate) const MAX_STEP_PX: f32 = 240.0;

/// View options of the person.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ViewOptions {
    /// Is the list of these choices open?
    pub shown: bool,
    /// Unit of the diagram's time axis.
    pub axis: TimeAxis,
    /// Lanes of the diagram and their order.
    pub lanes: LaneOrder,
    /// Clock whose timestamps stand at the events.
    pub stamp: TimestampKind,
    /// The events that the clocks count, if the run is a drawing.
    pub counting: CountingRule,
    /// Whether the document asked for folded idle stretches. No picture reads it, but it is saved again.
    pub quiet: bool,
    /// Positions of processes in the arena.
    pub arrangement: ArenaArrangement,
    /// Do the arrow keys, and clicks into the arena, move the selected process?
    pub moving: bool,
    /// Whether the diagram is vertical, with time running down. `None`: as the screen's shape suggests.
    pub turned: Option<bool>,
    /// Whether the layers below the algorithm are hidden.
    pub folded: bool,
    /// Are charts shown under the diagram?
    pub charts: bool,
    /// Are the tracks of the fault script shown?
    pub tracks: bool,
    /// Is the inspector's part about causality unfolded?
    pub causality: bool,
    /// Is the pseudocode docked beside the pictures?
    pub code: bool,
    /// Is the Rust source shown there instead of it?
    pub source: bool,
    /// Are past, future and concurrent events told apart even while the pointer is on none?
    pub cone: bool,
    pub theme: Theme,
    /// Whether this is a touch screen, on which marks are drawn farther apart.
    pub touched: bool,
    /// Whether the page is a frame that has only pictures, and no switches.
    pub is_bare_frame: bool,
    /// Whether the run is in a compact player, which has no settings, tools, or panels.
    pub is_compact: bool,
}

impl ViewOptions {
    /// View options of the same person for another run. What a document keeps, and what was moved, comes
    /// from `run`.
    pub(crate) fn carried_over_to(self, run: &ViewOptions) -> ViewOptions {
        let ViewOptions { axis, lanes, stamp, counting, quiet, arrangement, moving, charts, .. } = run.clone();
        ViewOptions { axis, lanes, stamp, counting, quiet, arrangement, moving, charts, ..self }
    }

    /// View options for the same run under other settings, perhaps with another number of processes.
    pub(crate) fn for_changed_plan(&self, old_process_count: u16, process_count: u16) -> ViewOptions {
        let mut looks = self.clone();
        if process_count != old_process_count {
            looks.lanes = LaneOrder::default();
            looks.arrangement.moved.retain(|process, _| process.0 < process_count);
        }
        looks
    }

    /// Part of the view options that a document keeps.
    pub(crate) fn to_document_view(&self) -> DocumentView {
        let axis = (self.axis != TimeAxis::Step).then(|| self.axis.name().to_owned());
        let stamps = (self.stamp != TimestampKind::None).then(|| self.stamp.name().to_owned());
        let (layout, moved) = self.arrangement.written();
        let (lanes, quiet, charts) = (self.lanes.numbers(), self.quiet, self.charts);
        let counting = Some(self.counting).filter(|counting| *counting != CountingRule::Every);
        DocumentView { axis, lanes, stamps, counting, quiet, charts, layout, moved, ..DocumentView::default() }
    }

    /// Sets the view options that a document holds.
    pub(crate) fn apply_document_view(&mut self, view: &DocumentView, process_count: u16) {
        let lanes: Vec<ProcessId> = view.lanes.iter().copied().map(ProcessId).collect();
        self.lanes = LaneOrder::of(&lanes, process_count);
        self.axis = view.axis.as_deref().and_then(TimeAxis::named).unwrap_or_default();
        self.stamp = view.stamps.as_deref().and_then(TimestampKind::named).unwrap_or_default();
        self.counting = view.counting.unwrap_or_default();
        self.arrangement = ArenaArrangement::read(view.layout.as_deref(), &view.moved);
        (self.quiet, self.charts) = (view.quiet, view.charts);
    }
}

/// Zoom of the diagram, in pixels for each step of the time axis.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Zoom {
    /// Fitted to the picture, as long as marks and arrows can be told apart.
    #[default]
    Usual,
    /// The whole run, however long.
    Whole,
    At(f32),
}

impl Zoom {
    /// Zoom as a link keeps it: millionths of a pixel, 0 for the whole run, `None` for the usual zoom.
    pub(crate) fn to_link_value(self) -> Option<u32> {
        match self {
            Zoom::Usual => None,
            Zoom::Whole => Some(0),
            Zoom::At(pixels) => Some(((pixels.clamp(0.0, MAX_STEP_PX) * 1e6) as u32).max(1)),
        }
    }

    pub(crate) fn from_link_value(value: Option<u32>) -> Zoom {
        match value {
            None => Zoom::Usual,
            Some(0) => Zoom::Whole,
            Some(millionths) => Zoom::At(millionths as f32 / 1e6),
        }
    }
}

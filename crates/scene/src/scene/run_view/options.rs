//! The options of the run view: everything that it shows besides the run itself.

use super::spotlight::Spotlight;
use crate::faults::Fault;
use crate::model::{Map, ProcessId, Set, Time};
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::scene_input::SceneInput;

/// Kind of screen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Screen {
    #[default]
    Laptop,
    /// Narrow and tall: time runs down.
    Phone,
    /// A projector, read from the last row of a lecture room: no text is smaller than 22 px.
    Room,
    /// A thumbnail on a card of the Explore page, without text.
    Card,
}

impl Screen {
    /// The room for a switch between this many clocks, px. `static/watch.css` has the same widths.
    pub fn clock_switch_width(self, count: usize) -> f32 {
        // The label is as wide as a button, and the legend keeps some distance from it.
        let buttons = count as f32 + 1.25;
        match self {
            _ if count == 0 => 0.0,
            Screen::Phone => 104.0,
            Screen::Room => 104.0 * buttons,
            Screen::Laptop | Screen::Card => 62.0 * buttons,
        }
    }
}

/// The pictures of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Picture {
    /// The space-time diagram.
    Timeline,
    /// The processes and the messages in flight at one moment.
    Network,
    /// What the algorithm draws from its state, if it draws anything.
    State,
    /// In a playground, the network beside a chart of its measures.
    Chart,
    /// In a playground, the network with nothing beside it.
    Wide,
    /// In a playground, the network beside the cells that several processes have, as large rows.
    Cells,
}

/// What takes the table's place beside the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pane {
    Cells,
    State,
    /// The place is left empty, and the chart is drawn into it later.
    Chart,
}

impl Picture {
    pub const ALL: [Picture; 6] =
        [Picture::Timeline, Picture::Network, Picture::State, Picture::Chart, Picture::Wide, Picture::Cells];

    /// Its name in an address.
    pub fn id(self) -> &'static str {
        match self {
            Picture::Timeline => "timeline",
            Picture::Network => "network",
            Picture::State => "state",
            Picture::Chart => "chart",
            Picture::Wide => "wide",
            Picture::Cells => "cells",
        }
    }
}

/// What the picture shows besides the run. The default shows the run up to the current step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RunOptions {
    pub screen: Screen,
    /// Captions that replace the algorithm's, by event. An empty one removes the caption.
    pub notes: Map<u32, String>,
    pub question: Option<QuestionMarks>,
    /// Events that are highlighted besides the current one. They stay in view.
    pub highlighted: Set<u32>,
    /// Events that stay in view, even if others have to be left out to make room.
    pub kept_in_view: Set<u32>,
    pub landmarks: Landmarks,
    /// Whether the headline sums up a scenario. The diagram then looks further back, to include the cause.
    pub is_ending: bool,
    /// The Timeline may leave room for the events up to this one, so that nothing has to move when they happen.
    pub last_planned_event: Option<u32>,
    /// Processes that keep their lane in a run with too many processes to show them all.
    pub pinned_lanes: Vec<ProcessId>,
    pub cuts: Vec<Cut>,
    /// Whether the cut that a snapshot has recorded gets handles.
    pub may_drag_snapshot: bool,
    /// A fault that the user is about to inject. The picture marks what it would hit.
    pub preview: Option<Fault>,
    /// How much of the scroll that follows a step is still to come, from 1 down to 0.
    pub scroll_lag: f32,
    /// Whether the page puts the switch between Timeline and Network at the end of the phase strip.
    pub has_switch: bool,
    /// Whether the Timeline has the times of the events along its edge.
    pub labels_times: bool,
    /// Whether the page puts a control, such as the zoom, at the end of the legend.
    pub has_zoom_control: bool,
    /// The room for the page's switch between the clocks, which is at the end of the legend, after that control.
    pub clock_switch_width: f32,
    /// The events that are being compared.
    pub picked: Vec<u32>,
    /// Whether the page has a card in the place of the table, or of whatever else is beside the network.
    pub has_card: bool,
    /// Whether lanes move closer together than usual before any is left out.
    pub has_tight_lanes: bool,
    /// For a figure, the first event. The diagram then shows everything from there on, and nothing earlier.
    pub first_event: Option<u32>,
    /// Messages that a figure leaves out, by serial.
    pub hidden_messages: Set<u32>,
    /// The events that a guide's figure explains. They stay in view, and their messages get full labels.
    pub figure_steps: Set<u32>,
    /// In a guide's figure, whether distances follow the clock instead of causality.
    pub is_to_scale: bool,
    /// In a playground, the clock that runs on between events.
    pub clock: Option<LiveClock>,
    /// With that clock, the process that the headline is about.
    pub told_process: Option<ProcessId>,
    /// With that clock, what the parts need to move smoothly. Without it, they jump to their places.
    pub motion: Option<Motion>,
    /// With that clock, the key step at which a story stands.
    pub spotlight: Option<Spotlight>,
    pub pane: Option<Pane>,
    /// Whether the picture takes the room of the state table.
    pub hides_table: bool,
    /// The share of the width that a live table may take, if it should be narrower than usual.
    pub table_share: Option<f32>,
    /// Whether the picture takes the room of the legend.
    pub hides_legend: bool,
    /// Whether the picture leaves the page. Nobody can click it there, so it keeps every lane that fits, and its legend
    /// has no link to the rest.
    pub is_exported: bool,
}

/// The turning points of a scenario, which the Timeline calls out once they have happened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Landmarks {
    /// The event and the words of each, in order.
    pub all: Vec<(u32, &'static str)>,
    /// The event at which the story ends. After that, they scroll away like any other event.
    pub ending: u32,
}

impl Landmarks {
    pub(super) fn up_to(&self, now: u32) -> impl DoubleEndedIterator<Item = (u32, &'static str)> {
        self.all.iter().copied().filter(move |(event, _)| *event <= now)
    }

    /// The events that should stay in view after the event `now`.
    pub(super) fn kept_at(&self, now: u32) -> impl DoubleEndedIterator<Item = u32> {
        self.up_to(now).map(|(event, _)| event).filter(move |_| now <= self.ending)
    }

    pub(super) fn has_event(&self, event: u32) -> bool {
        self.all.iter().any(|(own, _)| *own == event)
    }

    /// Whether one of them has received this message by now, or is a fault that has hit it.
    pub(super) fn has_message(&self, input: &SceneInput<'_>, serial: u32) -> bool {
        self.up_to(input.event).any(|(event, _)| input.recording.row(event).is_some_and(|row| row.message == serial))
    }
}

/// The playhead of a playground, in simulated time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LiveClock {
    /// No earlier than the current event, and no later than the next one.
    pub now: Time,
    /// How much simulated time passes in a second. A ripple or a highlight lasts equally long at every speed.
    pub micros_per_second: u64,
}

/// The latest hold of a playground that is playing. Simulated time stands still in a hold, but the parts move on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Motion {
    pub held_event: u32,
    /// How long the clock has been held there, in real microseconds.
    pub held_micros: u64,
    /// The event of the hold before that. Whatever happened up to there has come to rest.
    pub settled_event: u32,
}

impl Motion {
    /// How many seconds the clock has stood still since this event.
    pub(super) fn held_seconds_since(self, event: u32) -> f32 {
        if event <= self.settled_event {
            return f32::MAX;
        }
        if event <= self.held_event { self.held_micros as f32 / 1e6 } else { 0.0 }
    }
}

/// What a question adds to the picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct QuestionMarks {
    /// The event at which the question is asked. It stays in view when the run goes on.
    pub stop: u32,
    pub is_answered: bool,
    /// The process that the question is about.
    pub about: Option<ProcessId>,
    /// The question and its answers. A column that they mention is the last to be dropped.
    pub text: String,
    /// Events and messages that stand for answers, each with the number of its answer.
    pub choices: Vec<(HitTarget, u16)>,
    pub chosen: Option<HitTarget>,
}

impl RunOptions {
    /// Whether the diagram stands alone, with neither the table nor a card beside it.
    pub(super) fn is_bare(&self) -> bool {
        self.hides_table && !self.has_card
    }

    /// Whether the diagram follows a playground's clock. It doesn't while older events have to stay in view.
    pub(super) fn is_scrolling_live(&self) -> bool {
        self.clock.is_some() && self.highlighted.is_empty() && self.kept_in_view.is_empty()
    }

    /// Whether this process is marked because a playground's headline is about it.
    pub(super) fn is_told(&self, process: ProcessId) -> bool {
        self.clock.is_some() && self.told_process == Some(process)
    }

    /// Whether a playground's clock stands on the event that its headline is about.
    pub(super) fn is_held(&self, input: &SceneInput<'_>) -> bool {
        self.clock.is_some_and(|clock| clock.now == input.world.now())
            && (self.told_process.is_some()
                || self.spotlight_at(input).is_some()
                || self.motion.is_some_and(|motion| motion.held_event == input.event))
    }

    /// The spotlight, if this picture is of its moment. The frames of a video share their options.
    pub(super) fn spotlight_at(&self, input: &SceneInput<'_>) -> Option<&Spotlight> {
        let stands_still = self.clock.is_some_and(|clock| clock.now == input.world.now());
        self.spotlight.as_ref().filter(|spotlight| stands_still && spotlight.event == input.event)
    }

    pub(super) fn open_question(&self) -> Option<&QuestionMarks> {
        self.question.as_ref().filter(|question| !question.is_answered)
    }

    pub(super) fn choices(&self) -> &[(HitTarget, u16)] {
        self.question.as_ref().map_or(&[], |question| &question.choices)
    }
}

/// A cut through all lanes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cut {
    /// For each process, its last event before the cut; 0 where there is none.
    pub last: Vec<u32>,
    /// Text at the upper end.
    pub label: String,
    pub kind: CutKind,
    /// Can it be moved?
    pub handles: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CutKind {
    Consistent,
    /// Inconsistent: it has messages that were received and not sent, which are red.
    Inconsistent,
    /// Not judged yet.
    Open,
}

//! Samples for charts, read from the worlds of a few moments.
//!
//! Moments are four pixels apart; keyframes are taken where they are close enough, and up to 4,000 samples are cached,
//! so that panning reads only what is new. Through a lens, and on the axes of depth and of local clocks, where a moment
//! has a different position on each lane, each lane is read at its own events.

use crate::model::{self, IndicationKind, ProcessId, RoleStyle, Set};
use crate::scene::draw::display_list::{Fill, Hatch};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;
use crate::sim::{PendingEvent, World};
use crate::trace::{Recording, Viewpoint};

#[doc(hidden)]
pub use crate::former::items::charts_samples::*;

/// Pixels from one moment that is read to the next.
const SAMPLE_PITCH_PX: f32 = 4.0;
/// Distance between samples, in events, from which only worlds that need no replay are read.
const MIN_KEYFRAME_STRIDE: u32 = 64;
/// Greatest number of samples that are cached, and that are read for one picture lane by lane.
const MAX_CACHED_SAMPLES: usize = 4_000;
const MAX_LANE_SAMPLES: usize = 2_000;
/// Sample of one world for all charts.
#[derive(Clone, Debug, PartialEq)]
pub struct ChartSample {
    pub event: u32,
    /// Messages in flight: ask, answer, payload, control, special.
    pub flying: [u32; 5],
    /// Leaders, each with the term, ballot or view since which it leads.
    pub leaders: Vec<(ProcessId, u32)>,
    /// Read it by [`ChartSample::chart_values`].
    #[doc(hidden)]
    pub measures: Vec<Option<Vec<u32>>>,
}

/// Cache of samples, sorted by event.
#[derive(Clone, Debug, Default)]
pub struct ChartSamples(Vec<ChartSample>);

/// Families of messages in stacking order, bottom first: name, background fill and top fill.
pub const FAMILY_FILLS: [(&str, Option<Fill>, Fill); 5] = [
    ("ask", None, Fill::Solid(Tone::Hue(Hue::Blue))),
    ("answer", Some(Fill::Solid(Tone::Tint(Hue::Blue))), Fill::Hatch(Hatch::Diagonal, Tone::Hue(Hue::Blue))),
    ("payload", Some(Fill::Solid(Tone::Tint(Hue::Green))), Fill::Hatch(Hatch::Cross, Tone::Hue(Hue::Green))),
    ("control", None, Fill::Solid(Tone::Ink2)),
    ("special", Some(Fill::Solid(Tone::Tint(Hue::Magenta))), Fill::Hatch(Hatch::Dots, Tone::Hue(Hue::Magenta))),
];

impl ChartSample {
    /// The values that the algorithm charts, for each process; `None` for one that is down.
    pub fn chart_values(&self) -> &[Option<Vec<u32>>] {
        &self.measures
    }

    /// Sample of a world. With a `viewpoint`, what its process cannot know is left out.
    pub fn of(recording: &Recording, world: &World, event: u32, viewpoint: Option<&Viewpoint>) -> ChartSample {
        let algorithm = world.algorithm();
        let is_hidden = |serial| {
            viewpoint.is_some_and(|viewpoint| recording.message(serial).is_none_or(|row| !viewpoint.knows(row)))
        };
        let kinds = algorithm.kinds();
        let mut flying = [0; 5];
        for pending in world.pending() {
            let PendingEvent::Message(message) = &pending.what else { continue };
            if is_hidden(message.serial) {
                continue;
            }
            let family = kinds.get(usize::from(message.kind)).map_or(model::MessageFamily::Control, |kind| kind.family);
            flying[family as usize] += 1;
        }
        let mut leaders = Vec::new();
        let mut chart_values = Vec::new();
        for (process, host) in ProcessId::all(world.plan().processes).zip(world.hosts()) {
            let heard_of = viewpoint.is_none_or(|viewpoint| !viewpoint.never_heard_of(process));
            let Some(state) = host.state.as_ref().filter(|_| heard_of) else {
                chart_values.push(None);
                continue;
            };
            if algorithm.role(&**state).style == RoleStyle::Leader {
                leaders.push((process, algorithm.badge(&**state).map_or(0, |badge| badge.number)));
            }
            chart_values.push(Some(algorithm.chart_values(&**state)));
        }
        ChartSample { event, flying, leaders, measures: chart_values }
    }
}

impl ChartSamples {
    /// The samples between two events, from the cache where possible.
    pub(super) fn samples_between(
        &mut self,
        input: &SceneInput<'_>,
        geometry: &DiagramGeometry,
        (from, to): (u32, u32),
    ) -> Vec<ChartSample> {
        if self.0.len() > MAX_CACHED_SAMPLES {
            self.0.clear();
        }
        let mut samples: Vec<ChartSample> = Vec::new();
        if is_sampled_by_lane(input) {
            let events = lane_events(input, geometry);
            let (Some(first), Some(last)) = (events.first(), events.last()) else { return samples };
            let use_keyframe = (last - first) / events.len() as u32 >= MIN_KEYFRAME_STRIDE;
            events.iter().for_each(|event| self.push_sample(input, *event, use_keyframe, &mut samples));
            return samples;
        }
        let columns = ((geometry.far_edge() - geometry.near_edge()) / SAMPLE_PITCH_PX).max(1.0) as u32;
        let stride = ((to - from) / columns).max(1).next_power_of_two();
        let mut event = from / stride * stride;
        while event <= to {
            self.push_sample(input, event, stride >= MIN_KEYFRAME_STRIDE, &mut samples);
            event += stride;
        }
        samples
    }

    /// Appends the sample after an event, or with `use_keyframe` that of the keyframe before it, unless `samples` has
    /// it already.
    fn push_sample(&mut self, input: &SceneInput<'_>, event: u32, use_keyframe: bool, samples: &mut Vec<ChartSample>) {
        let recording = input.recording;
        let keyframe = use_keyframe.then(|| recording.keyframe_before(event));
        let sampled_event = keyframe.map_or(event, |(sampled_event, _)| sampled_event);
        if samples.last().is_some_and(|last| last.event >= sampled_event) {
            return;
        }
        let index = self.0.binary_search_by_key(&sampled_event, |sample| sample.event);
        let index = index.unwrap_or_else(|index| {
            let world = keyframe.map_or_else(|| recording.world_at(sampled_event), |(_, world)| world.clone());
            self.0.insert(index, ChartSample::of(recording, &world, sampled_event, input.viewpoint()));
            index
        });
        samples.push(self.0[index].clone());
    }
}

/// Is each lane sampled at its own events? It is when lanes have separate axes, and through a lens.
pub(super) fn is_sampled_by_lane(input: &SceneInput<'_>) -> bool {
    !input.time_scale().axis.is_shared() || input.viewpoint().is_some()
}

/// The visible events of each lane, and the one before them; thinned out by a power of two if there are many.
fn lane_events(input: &SceneInput<'_>, geometry: &DiagramGeometry) -> Set<u32> {
    let (from, to) = geometry.window();
    let columns = ((geometry.far_edge() - geometry.near_edge()) / SAMPLE_PITCH_PX).max(1.0) as usize;
    let max_per_lane = (MAX_LANE_SAMPLES / usize::from(input.process_count())).clamp(4, columns.max(4));
    let mut events = Set::new();
    for process in ProcessId::all(input.process_count()) {
        let [first, end] = [from, to].map(|place| input.time_scale().first_event_at(process, place));
        let causal_order = input.recording.causal_order();
        let lane = causal_order.events_of(process);
        let first = lane.partition_point(|event| *event < first).saturating_sub(1);
        let end = lane.partition_point(|event| *event < end);
        let stride = (end.saturating_sub(first) / max_per_lane).max(1).next_power_of_two();
        for place in (first / stride * stride..end).step_by(stride).chain(end.checked_sub(1)) {
            events.insert(lane[place]);
        }
    }
    events
}

/// Number of charts for this algorithm.
pub fn chart_count(input: &SceneInput<'_>) -> usize {
    let algorithm = input.recording.algorithm();
    first_value_row(input) + algorithm.charted().len() + usize::from(!algorithm.ends_request().is_empty())
}

/// Row of the first chart that the algorithm defines. It follows the charts of messages in flight and, if any, of
/// leaders.
pub(super) fn first_value_row(input: &SceneInput<'_>) -> usize {
    1 + usize::from(input.recording.algorithm().has_leader())
}

/// The next event at which this process ends a request, and whether the request succeeded.
pub(super) fn next_result(input: &SceneInput<'_>, process: ProcessId, from: u32) -> Option<(u32, bool)> {
    let events = input.recording.interesting();
    let later = &events[events.partition_point(|event| *event < from)..];
    let algorithm = input.recording.algorithm();
    later.iter().take(4_000).find_map(|event| {
        let row = input.recording.row(*event).filter(|row| row.process == process)?;
        let indication = row.mark.filter(|indication| algorithm.ends_request().contains(indication))?;
        Some((*event, indication != IndicationKind::Abort))
    })
}

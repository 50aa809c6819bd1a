//! Geometry that all charts on the time axis share.

use super::samples::{ChartSample, is_sampled_by_lane};
use super::space::{ChartSpace, GAP};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, ItemGroup};
use crate::scene::draw::path::{Point, Rect};
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;

/// Length of a line beyond the last known event of a process, in axis units.
const LAST_HEARD_OVERHANG: f32 = 0.45;

/// Start and end on the time axis, px, and the number of messages in flight between them, by family.
pub type InFlightSpan = (f32, f32, [u32; 5]);

/// The charts of one picture, with their samples.
pub struct Chart<'a> {
    pub input: &'a SceneInput<'a>,
    pub geometry: &'a DiagramGeometry,
    pub space: ChartSpace,
    /// The first and the last event that can be seen.
    pub visible_events: (u32, u32),
    pub samples: &'a [ChartSample],
    /// Does a moment have the same position on all lanes?
    pub is_axis_shared: bool,
    /// Position of the playhead along the time axis, px.
    pub playhead_px: f32,
    /// Messages in flight in all samples, and their greatest number.
    pub in_flight: Vec<InFlightSpan>,
    pub max_in_flight: u32,
}

impl Chart<'_> {
    /// Offset of a chart across the time axis, px; `None` if the chart does not fit.
    pub fn row_offset(&self, row: usize) -> Option<f32> {
        let gap = GAP * self.input.scale;
        (row < self.space.rows).then_some(gap + row as f32 * (self.space.size + gap))
    }

    /// Screen point of the chart at `offset`, `along` px on the time axis and `up` px above its baseline.
    pub fn point(&self, offset: f32, along: f32, up: f32) -> Point {
        let across = if self.geometry.view.vertical { offset + up } else { offset + self.space.size - up };
        self.geometry.screen_point(along, across)
    }

    pub fn rect(&self, offset: f32, (from, to): (f32, f32), (low, high): (f32, f32)) -> Rect {
        let (a, b) = (self.point(offset, from, low), self.point(offset, to, high));
        Rect::new(a.x.min(b.x), a.y.min(b.y), (b.x - a.x).abs(), (b.y - a.y).abs())
    }

    pub fn clamp_to_view(&self, along: f32) -> f32 {
        along.clamp(self.geometry.near_edge(), self.geometry.far_edge())
    }

    /// Position of the playhead on a lane, px.
    pub fn playhead_on(&self, process: ProcessId) -> f32 {
        match self.is_axis_shared {
            true => self.playhead_px,
            false => self.clamp_to_view(
                self.geometry.along(self.input.time_scale().position_on_lane(self.input.moment, process)),
            ),
        }
    }

    /// Runs `draw`, clipped to the part before `playhead` if `is_past`, else to the part after it.
    pub fn draw_clipped(
        &self,
        list: &mut DisplayList,
        playhead: f32,
        is_past: bool,
        draw: impl FnOnce(&mut DisplayList),
    ) {
        let (from, to) =
            if is_past { (self.geometry.near_edge(), playhead) } else { (playhead, self.geometry.far_edge()) };
        if to > from {
            let (a, b) = (self.geometry.screen_point(from, 0.0), self.geometry.screen_point(to, self.space.taken));
            list.group(ItemGroup::Clip(Rect::new(a.x, a.y, b.x - a.x, b.y - a.y)), draw);
        }
    }

    /// Draws the past or the future of a lane. On a shared axis the caller has clipped already.
    pub fn draw_on_lane(
        &self,
        list: &mut DisplayList,
        process: ProcessId,
        is_past: bool,
        draw: impl FnOnce(&mut DisplayList),
    ) {
        match self.is_axis_shared {
            true => draw(list),
            false => self.draw_clipped(list, self.playhead_on(process), is_past, draw),
        }
    }

    /// Position of an event of a process along the time axis, px.
    pub fn event_px(&self, event: u32, process: ProcessId) -> f32 {
        let time_scale = self.input.time_scale();
        self.geometry.along(if self.is_axis_shared {
            time_scale.position_of_event(event as f32)
        } else {
            time_scale.position_on_lane(event as f32, process)
        })
    }

    /// End of the line of a process: the end of the recording, or of what was heard of the process.
    pub fn line_end(&self, process: ProcessId) -> f32 {
        match self.input.viewpoint() {
            Some(viewpoint) => {
                let heard = viewpoint
                    .last_heard(process)
                    .map_or(0.0, |heard| self.input.time_scale().position_on_lane(heard.event as f32, process));
                self.geometry.along(heard + LAST_HEARD_OVERHANG)
            }
            None => self.event_px(self.visible_events.1.max(1), process),
        }
    }

    /// Samples of a process, each with the start and the end of the time for which it holds.
    pub fn sample_spans(&self, process: ProcessId) -> Vec<(f32, f32, &ChartSample)> {
        let mut spans: Vec<(f32, f32, &ChartSample)> = Vec::new();
        let causal_order = is_sampled_by_lane(self.input).then(|| self.input.recording.causal_order());
        let lane = causal_order.as_ref().map(|causal_order| causal_order.events_of(process));
        let mut previous_event = None;
        for sample in self.samples {
            let own_event = lane.map_or(Some(sample.event), |lane| {
                let own_event = lane.partition_point(|own_event| *own_event <= sample.event).checked_sub(1)?;
                Some(lane[own_event])
            });
            if own_event.is_none() || own_event == previous_event {
                continue;
            }
            previous_event = own_event;
            let start = self.event_px(own_event.unwrap_or(0), process);
            if let Some(last) = spans.last_mut() {
                last.1 = start;
            }
            spans.push((start, start, sample));
        }
        if let Some(last) = spans.last_mut() {
            last.1 = self.line_end(process).max(last.0);
        }
        spans
    }
}

//! Geometry that all charts on the time axis share.

use super::samples::{ChartSample, by_lane};
use super::space::{ChartSpace, GAP};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, ItemGroup};
use crate::scene::draw::path::{Point, Rect};
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;

/// Length of a line beyond the last event that was heard of a process, in places.
const HEARD: f32 = 0.45;

/// Messages in flight, by family, from one place to another.
pub type Flying = (f32, f32, [u32; 5]);

/// The charts of one picture, with their samples.
pub struct Chart<'a> {
    pub input: &'a SceneInput<'a>,
    pub geometry: &'a DiagramGeometry,
    pub share: ChartSpace,
    /// The first and the last event that can be seen.
    pub seen: (u32, u32),
    pub read: &'a [ChartSample],
    /// Is a moment one place for all lanes?
    pub shared: bool,
    /// End of the past, along the axis.
    pub head: f32,
    /// Messages in flight in all samples, and their greatest number.
    pub flying: Vec<Flying>,
    pub most: u32,
}

impl Chart<'_> {
    /// Start of a chart across the axis of time; `None`: there is no room for it.
    pub fn ground(&self, row: usize) -> Option<f32> {
        let gap = GAP * self.input.scale;
        (row < self.share.rows).then_some(gap + row as f32 * (self.share.size + gap))
    }

    /// Point of a chart at this place of the axis, `up` px above its baseline.
    pub fn point(&self, ground: f32, along: f32, up: f32) -> Point {
        let across = if self.geometry.view.vertical { ground + up } else { ground + self.share.size - up };
        self.geometry.place(along, across)
    }

    pub fn block(&self, ground: f32, (from, to): (f32, f32), (low, high): (f32, f32)) -> Rect {
        let (a, b) = (self.point(ground, from, low), self.point(ground, to, high));
        Rect::new(a.x.min(b.x), a.y.min(b.y), (b.x - a.x).abs(), (b.y - a.y).abs())
    }

    pub fn inside(&self, along: f32) -> f32 {
        along.clamp(self.geometry.near(), self.geometry.far())
    }

    /// End of the past on a lane.
    pub fn now(&self, process: ProcessId) -> f32 {
        match self.shared {
            true => self.head,
            false => self.inside(self.geometry.along(self.input.time_scale().place(self.input.moment, process))),
        }
    }

    /// Draws what has happened before this place, or what will after it.
    pub fn clipped(&self, list: &mut DisplayList, head: f32, past: bool, draw: impl FnOnce(&mut DisplayList)) {
        let (from, to) = if past { (self.geometry.near(), head) } else { (head, self.geometry.far()) };
        if to > from {
            let (a, b) = (self.geometry.place(from, 0.0), self.geometry.place(to, self.share.taken));
            list.group(ItemGroup::Clip(Rect::new(a.x, a.y, b.x - a.x, b.y - a.y)), draw);
        }
    }

    /// Draws the past or the future of a lane. If a moment is one place for all lanes, everything is clipped already.
    pub fn on_lane(&self, list: &mut DisplayList, process: ProcessId, past: bool, draw: impl FnOnce(&mut DisplayList)) {
        match self.shared {
            true => draw(list),
            false => self.clipped(list, self.now(process), past, draw),
        }
    }

    /// Place of an event of a process.
    pub fn along(&self, event: u32, process: ProcessId) -> f32 {
        let time_scale = self.input.time_scale();
        self.geometry.along(if self.shared {
            time_scale.own(event as f32)
        } else {
            time_scale.place(event as f32, process)
        })
    }

    /// End of the line of a process: the end of the recording, or of what was heard of the process.
    pub fn end(&self, process: ProcessId) -> f32 {
        match self.input.viewpoint() {
            Some(viewpoint) => {
                let heard = viewpoint
                    .last_heard(process)
                    .map_or(0.0, |heard| self.input.time_scale().place(heard.event as f32, process));
                self.geometry.along(heard + HEARD)
            }
            None => self.along(self.seen.1.max(1), process),
        }
    }

    /// Samples of a process, each with the start and the end of the time for which it holds.
    pub fn course(&self, process: ProcessId) -> Vec<(f32, f32, &ChartSample)> {
        let mut course: Vec<(f32, f32, &ChartSample)> = Vec::new();
        let history = by_lane(self.input).then(|| self.input.recording.causal_order());
        let lane = history.as_ref().map(|history| history.events_of(process));
        let mut known = None;
        for sample in self.read {
            let own = lane.map_or(Some(sample.event), |lane| {
                let own = lane.partition_point(|own| *own <= sample.event).checked_sub(1)?;
                Some(lane[own])
            });
            if own.is_none() || own == known {
                continue;
            }
            known = own;
            let start = self.along(own.unwrap_or(0), process);
            if let Some(last) = course.last_mut() {
                last.1 = start;
            }
            course.push((start, start, sample));
        }
        if let Some(last) = course.last_mut() {
            last.1 = self.end(process).max(last.0);
        }
        course
    }
}

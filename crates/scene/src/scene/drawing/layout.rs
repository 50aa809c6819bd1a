//! Positions in a drawing: lanes from the top, events in columns from left to right.

use super::{Blanks, DrawingOptions};
use crate::model::ProcessId;
use crate::recorded::{LogicalClock, RecordedRun, Span};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::{Font, FontWeight, TextMeasure};

/// Names of processes.
pub(super) const NAME_FONT: Font = Font::new(20.0).weight(FontWeight::Id);
/// Font of the names and texts of events and messages.
pub(super) const LABEL_FONT: Font = Font::new(13.0);
pub(super) const STAMP_FONT: Font = Font::new(13.0).mono();

/// Greatest width of a process's name, px.
const MAX_NAME_WIDTH: f32 = 150.0;
/// Minimum and maximum distance between columns of events, px.
const STEP_RANGE: (f32, f32) = (44.0, 120.0);
/// Minimum and maximum distance between lanes, px.
const PITCH_RANGE: (f32, f32) = (76.0, 138.0);
/// Margin above the first lane and below the last, px.
const VERTICAL_MARGIN: f32 = 52.0;

/// If time runs downward: the margin beside the outer lanes, and the room for the names above them, px.
const SIDE_MARGIN: f32 = 54.0;
const NAME_HEIGHT: f32 = 40.0;

/// Measures of one drawing, in pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DrawingLayout {
    pub width: f32,
    pub height: f32,
    /// Start of the lanes.
    pub start: f32,
    /// Distance between columns, then between lanes.
    pub step: f32,
    pub pitch: f32,
    /// The y of the first lane.
    pub top: f32,
    process_count: u16,
    last_column: u32,
    pub(super) is_downward: bool,
}

impl DrawingLayout {
    pub(super) fn new(
        run: &RecordedRun,
        options: &DrawingOptions,
        measure: &dyn TextMeasure,
        (width, height): (f32, f32),
    ) -> DrawingLayout {
        let role = |role: &str| measure.width(role, LABEL_FONT);
        let name_widths =
            run.processes.iter().map(|process| measure.width(&process.name, NAME_FONT).max(role(&process.role)));
        let start = 24.0 + name_widths.fold(24.0, f32::max).min(MAX_NAME_WIDTH) + 16.0;
        let last_column =
            run.events.iter().map(|event| event.place).max().unwrap_or(0) + u32::from(options.next.is_some());
        let process_count = run.processes.len() as u16;
        // Columns are wide enough for neighbouring timestamps.
        let stamp_width = options.stamps.map_or(0.0, |rule| {
            let digits = (last_column + 1).to_string().len() as f32;
            let entry_count = match rule.clock {
                LogicalClock::Lamport => 1.0,
                LogicalClock::Vector => f32::from(process_count),
                LogicalClock::Matrix => f32::from(process_count).powi(2),
                LogicalClock::Hybrid => 2.0,
            };
            measure.width("0", STAMP_FONT) * (entry_count * (digits + 1.0) + 2.0)
        });
        let columns = (last_column + 1) as f32;
        // A blank needs more space, for its box and its tick.
        let gap = if options.blanks == Blanks::None { 16.0 } else { 28.0 };
        // Timestamps that are wider than the widest step take turns over and under the lane.
        let min_step = (stamp_width + gap).clamp(STEP_RANGE.0, STEP_RANGE.1).max(stamp_width * 0.62);
        let step = ((width - start - 24.0) / columns).clamp(min_step, min_step.max(STEP_RANGE.1));
        let header_height = match (options.title.is_empty(), options.rule.is_empty()) {
            (true, true) => 0.0,
            (false, false) => 62.0,
            _ => 36.0,
        };
        let footer_height = 18.0 * run.notes.len() as f32;
        let gaps = f32::from(process_count.saturating_sub(1)).max(1.0);
        let pitch = ((height - header_height - footer_height - 2.0 * VERTICAL_MARGIN) / gaps)
            .clamp(PITCH_RANGE.0, PITCH_RANGE.1);
        DrawingLayout {
            width: (start + step * columns + 24.0).max(width),
            height: (header_height
                + footer_height
                + 2.0 * VERTICAL_MARGIN
                + pitch * f32::from(process_count.saturating_sub(1)))
            .max(height),
            start,
            step,
            pitch,
            top: header_height + VERTICAL_MARGIN,
            process_count,
            last_column,
            is_downward: false,
        }
    }

    pub(super) fn downward(self, step: f32, width: f32) -> DrawingLayout {
        let gaps = f32::from(self.process_count.saturating_sub(1)).max(1.0);
        // Wide rows need no whole row before their first event.
        let start = NAME_HEIGHT - (step - 30.0).max(0.0);
        DrawingLayout {
            width,
            height: start + step * (self.last_column + 1) as f32 + 8.0,
            start,
            step,
            pitch: (width - 2.0 * SIDE_MARGIN) / gaps,
            top: SIDE_MARGIN,
            is_downward: true,
            ..self
        }
    }

    /// Where the lanes are drawn from.
    pub(super) fn lane_start(&self) -> f32 {
        if self.is_downward { NAME_HEIGHT } else { self.start }
    }

    /// The point, or the offset, that is this far along the lanes and this far across them.
    pub(super) fn point(&self, along: f32, across: f32) -> Point {
        if self.is_downward { pt(across, along) } else { pt(along, across) }
    }

    /// How far a point is along the lanes, and how far across them.
    pub(super) fn coordinates(&self, point: Point) -> (f32, f32) {
        if self.is_downward { (point.y, point.x) } else { (point.x, point.y) }
    }

    /// The y of a lane.
    pub fn lane(&self, process: ProcessId) -> f32 {
        self.top + self.pitch * f32::from(process.0)
    }

    /// The x of a column.
    pub fn along(&self, column: f32) -> f32 {
        self.start + self.step * column
    }

    pub fn end(&self) -> f32 {
        self.along((self.last_column + 1) as f32)
    }

    pub fn event(&self, run: &RecordedRun, event: u32) -> Point {
        run.event(event)
            .map_or(pt(0.0, 0.0), |recorded| self.point(self.along(recorded.place as f32), self.lane(recorded.process)))
    }

    /// Process at this height.
    pub fn process_at(&self, y: f32) -> Option<ProcessId> {
        let lane = ((y - self.top) / self.pitch).round();
        (lane >= 0.0 && lane < f32::from(self.process_count)).then_some(ProcessId(lane as u16))
    }

    /// Number of events of a process that stand left of this point.
    pub fn events_before(&self, run: &RecordedRun, process: ProcessId, x: f32) -> u32 {
        let lane = run.lane(process).iter();
        lane.filter(|event| run.event(**event).is_some_and(|event| self.along(event.place as f32) < x)).count() as u32
    }

    /// Ends of a span: after the event before it, and after its last event or, if it has none, before the next one.
    pub(super) fn span_ends(&self, run: &RecordedRun, span: &Span) -> (Point, Point) {
        let from = self.cut_point(run, span.process, span.from);
        let (start, lane) = self.coordinates(from);
        let Some(to) = span.to else { return (from, self.point(self.end(), lane)) };
        let next = run.lane(span.process).get(to as usize).and_then(|event| run.event(*event));
        let end = match next {
            Some(next) if to == span.from => self.along(next.place as f32 - 0.35),
            _ => self.coordinates(self.cut_point(run, span.process, to)).0,
        };
        (from, self.point(end.max(start + 14.0), lane))
    }

    /// Point of a cut on a lane: between the last event inside and the next one.
    pub(super) fn cut_point(&self, run: &RecordedRun, process: ProcessId, inside_count: u32) -> Point {
        let lane = run.lane(process);
        let column_of = |event: Option<&u32>| event.and_then(|event| run.event(*event)).map(|event| event.place as f32);
        let before = inside_count.checked_sub(1).and_then(|last| column_of(lane.get(last as usize))).unwrap_or(0.0);
        let next = column_of(lane.get(inside_count as usize)).unwrap_or(before + 1.0);
        self.point(self.along(before + (next - before).min(1.0) / 2.0), self.lane(process))
    }
}

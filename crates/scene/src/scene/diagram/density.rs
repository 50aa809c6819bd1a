//! The diagram zoomed far out: event counts as bars on each lane, the status and role of each process, and pins for
//! important events.
//!
//! The cost depends on the pixels, not on the events: few visible events are scanned, many are read from the
//! recording's index of counts. Decisions, crashes, violations, faults and the person's actions have a pin at any zoom.

use crate::model::{ProcessId, RoleStyle};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, Hatch, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::{SceneInput, tint_of};
use crate::scene::symbols::batch::MarkBatch;
use crate::scene::symbols::mark::FUTURE_OPACITY;
use crate::scene::symbols::mark::fault_icon;
use crate::scene::words::sentence;
use crate::scene::words::short::badge_letter;
use crate::sim::{EventKind, EventRow, ProcessStatus, flags};
use crate::trace::density::{CLASSES, ClassCounts, EventClass, ProcessCondition};

/// Greatest number of visible events that are counted one by one.
const MAX_SCANNED_EVENTS: u32 = 32_768;
/// Least width of a column, px.
const MIN_COLUMN_WIDTH: f32 = 4.0;
/// Bars of all lanes together, at most.
const MAX_BARS: f32 = 3_000.0;
/// Least distance between pins of one kind on one lane, px. Closer events share a pin.
const MIN_PIN_GAP: f32 = 10.0;

/// Fills of the event classes. Hue is not the only difference: hatches and the order in which classes are stacked tell,
/// too.
const FILLS: [(EventClass, Option<Fill>, Fill); 6] = [
    (EventClass::Control, None, Fill::Solid(Tone::Ink2)),
    (EventClass::Below, None, Fill::Solid(Tone::Hairline)),
    (EventClass::Answer, Some(Fill::Solid(Tone::Tint(Hue::Blue))), Fill::Hatch(Hatch::Diagonal, Tone::Hue(Hue::Blue))),
    (EventClass::Ask, None, Fill::Solid(Tone::Hue(Hue::Blue))),
    (EventClass::Payload, Some(Fill::Solid(Tone::Tint(Hue::Green))), Fill::Hatch(Hatch::Cross, Tone::Hue(Hue::Green))),
    (
        EventClass::Special,
        Some(Fill::Solid(Tone::Tint(Hue::Magenta))),
        Fill::Hatch(Hatch::Dots, Tone::Hue(Hue::Magenta)),
    ),
];

/// Column of one lane, or of several that are counted together.
#[derive(Clone, Copy)]
struct Cell {
    counts: ClassCounts,
    /// The first event of the cell that decides; known only if the events were scanned.
    decision: Option<u32>,
}

const EMPTY_CELL: Cell = Cell { counts: [0; CLASSES], decision: None };

/// Lasting conditions of a lane, each with its start on the time axis, px.
type ConditionSpans = Vec<(f32, ProcessCondition)>;

/// Draws the lanes between two events.
pub fn draw(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, from: u32, to: u32) {
    let visible = VisibleColumns::new(geometry, input, from, to);
    let mut batch = MarkBatch::default();
    for group in 0..visible.group_count {
        visible.draw_lane(list, group);
    }
    visible.draw_bars(&mut batch);
    batch.draw(list);
    for group in 0..visible.group_count {
        visible.draw_decisions(list, group);
    }
    visible.draw_pins(list, from, to);
}

/// The columns in sight.
struct VisibleColumns<'a> {
    geometry: &'a DiagramGeometry,
    input: &'a SceneInput<'a>,
    group_count: usize,
    /// Processes in a group.
    group_size: u16,
    /// Pixels of a column, and how many there are.
    column_width: f32,
    column_count: usize,
    /// The cells of all columns, one group of lanes after the other.
    cells: Vec<Cell>,
    conditions: Vec<ConditionSpans>,
    /// The middle of each group's lanes, and how thick its strip is.
    strips: Vec<(f32, f32)>,
}

impl<'a> VisibleColumns<'a> {
    fn new(geometry: &'a DiagramGeometry, input: &'a SceneInput<'a>, from: u32, to: u32) -> VisibleColumns<'a> {
        let density = input.recording.density();
        let (groups, group_size) = (density.groups(), density.group_size());
        let length = (geometry.far_edge() - geometry.near_edge()).max(1.0);
        let width = MIN_COLUMN_WIDTH.max(length * groups as f32 / MAX_BARS).max(length / 2_000.0);
        let columns = (length / width).ceil() as usize;
        drop(density);
        let mut visible = VisibleColumns {
            geometry,
            input,
            group_count: groups,
            group_size,
            column_width: width,
            column_count: columns,
            cells: vec![EMPTY_CELL; columns * groups],
            conditions: vec![ConditionSpans::new(); groups],
            strips: (0..groups).map(|group| strip_extent(geometry, group as u16 * group_size, group_size)).collect(),
        };
        if to - from <= MAX_SCANNED_EVENTS {
            visible.count_events(from, to)
        } else {
            visible.count_from_index()
        }
        visible
    }

    fn column_at(&self, position: f32) -> Option<usize> {
        let column = (self.geometry.along(position) - self.geometry.near_edge()) / self.column_width;
        (column >= 0.0 && column < self.column_count as f32).then_some(column as usize)
    }

    /// Records a change of condition. Changes less than 3 px apart are merged into the last of them.
    fn push_condition(&mut self, group: usize, along: f32, condition: ProcessCondition) {
        let spans = &mut self.conditions[group];
        match spans.last_mut() {
            Some((_, last)) if *last == condition => {}
            Some((start, last)) if along - *start < 3.0 => *last = condition,
            _ => spans.push((along, condition)),
        }
    }

    /// The first event in each column, and the first after the last column, on the lane of a process.
    fn boundary_events(&self, process: ProcessId) -> Vec<u32> {
        let edge = |column: usize| {
            let point = self.geometry.screen_point(self.column_start(column), 0.0);
            self.input.time_scale().first_event_at(process, self.geometry.step_at(point))
        };
        (0..=self.column_count).map(edge).collect()
    }

    fn column_start(&self, column: usize) -> f32 {
        self.geometry.near_edge() + column as f32 * self.column_width
    }

    fn count_events(&mut self, from: u32, to: u32) {
        let (recording, time_scale) = (self.input.recording, self.input.time_scale());
        let density = recording.density();
        let (near, block_start) = (self.geometry.near_edge(), from / density.block_len() * density.block_len());
        let mut current: Vec<ProcessCondition> =
            (0..self.group_count).map(|group| density.condition(group, block_start)).collect();
        // On other axes a column begins elsewhere on each lane.
        let boundaries = time_scale.axis.is_shared().then(|| self.boundary_events(ProcessId(0)));
        let mut passed_count = 0;
        for (event, tag) in density.tags(block_start, to + 1) {
            let Some(group) = tag.group() else { continue };
            let position = || recording.row(event).map(|row| (time_scale.position_of_row(event, row), row));
            if tag.changed()
                && let Some((position, row)) = position()
            {
                let before = current[group];
                current[group] = before.after(row);
                if event > from {
                    if self.conditions[group].is_empty() {
                        self.push_condition(group, near, before);
                    }
                    self.push_condition(group, self.geometry.along(position).max(near), current[group]);
                }
            }
            if event <= from {
                continue;
            }
            let column = match &boundaries {
                Some(boundaries) => {
                    while boundaries.get(passed_count).is_some_and(|edge| *edge <= event) {
                        passed_count += 1;
                    }
                    passed_count.checked_sub(1)
                }
                None => position().and_then(|(position, _)| self.column_at(position)),
            };
            let Some(column) = column.filter(|column| *column < self.column_count) else { continue };
            let cell = &mut self.cells[group * self.column_count + column];
            if let Some(class) = tag.class() {
                cell.counts[class] += 1;
            }
            if tag.is_decision() {
                cell.counts[EventClass::Decision as usize] += 1;
                cell.decision = cell.decision.or(Some(event));
            }
        }
        for (group, condition) in current.into_iter().enumerate() {
            if self.conditions[group].is_empty() {
                self.push_condition(group, near, condition);
            }
        }
    }

    fn count_from_index(&mut self) {
        let density = self.input.recording.density();
        let is_axis_shared = self.input.time_scale().axis.is_shared();
        let mut boundaries = self.boundary_events(ProcessId(0));
        for group in 0..self.group_count {
            if !is_axis_shared && group > 0 {
                boundaries = self.boundary_events(ProcessId(group as u16 * self.group_size));
            }
            let mut before = density.counts_before(group, boundaries[0]);
            for column in 0..self.column_count {
                if column == 0 || boundaries[column + 1] > boundaries[column] {
                    self.push_condition(group, self.column_start(column), density.condition(group, boundaries[column]));
                }
                let after = density.counts_before(group, boundaries[column + 1]);
                self.cells[group * self.column_count + column].counts =
                    std::array::from_fn(|class| after[class].saturating_sub(before[class]));
                before = after;
            }
        }
    }

    /// Rectangle along a strip, `up` px above its baseline and `height` px high.
    fn area(&self, group: usize, (from, to): (f32, f32), up: f32, height: f32) -> Rect {
        let (across, thickness) = self.strips[group];
        let baseline = across + thickness / 2.0;
        if self.geometry.view.vertical {
            Rect::new(across - thickness / 2.0 + up, from, height, to - from)
        } else {
            Rect::new(from, baseline - up - height, to - from, height)
        }
    }

    /// Position across the lanes, `up` px above the baseline of a strip.
    fn across_at_height(&self, group: usize, up: f32) -> f32 {
        let (across, thickness) = self.strips[group];
        if self.geometry.view.vertical { across - thickness / 2.0 + up } else { across + thickness / 2.0 - up }
    }

    /// Position of the playhead on a lane, px.
    fn playhead_on(&self, group: usize) -> f32 {
        let time_scale = self.input.time_scale();
        self.geometry.along(time_scale.position_on_lane(self.input.moment, ProcessId(group as u16 * self.group_size)))
            + 0.5
    }

    /// Draws a lane: terms as its background, then the line, and the rail of a leader.
    fn draw_lane(&self, list: &mut DisplayList, group: usize) {
        let (geometry, playhead) = (self.geometry, self.playhead_on(group));
        let thickness = self.strips[group].1;
        let spans = &self.conditions[group];
        for (index, (start, condition)) in spans.iter().enumerate() {
            let end = spans.get(index + 1).map_or(geometry.far_edge(), |(next, _)| *next).min(geometry.far_edge());
            if end <= *start {
                continue;
            }
            let band = self.area(group, (*start, end), 0.0, thickness);
            if condition.badge > 0 && self.group_size == 1 && condition.status == ProcessStatus::Up {
                let (hue, hatched) = tint_of(condition.badge);
                list.fill_rect(band, Fill::Solid(Tone::Wash(hue)));
                if hatched {
                    list.faded(0.25, |list| list.fill_rect(band, Fill::hatched(hue)));
                }
            }
            let is_new_badge = index > 0 && spans[index - 1].1.badge != condition.badge;
            if is_new_badge
                && condition.badge > 0
                && end - start > 26.0 * geometry.scale
                && geometry.pitch > 36.0 * geometry.scale
            {
                let font = Font::MARK.mono().weight(FontWeight::Strong).scaled(geometry.scale);
                let at = geometry.screen_point(start + 3.0, self.across_at_height(group, -8.0 * geometry.scale))
                    + pt(0.0, font.baseline_offset());
                let text = format!("{}{}", badge_letter(self.input), condition.badge);
                list.text(Text::new(text, at, font, Tone::Ink0).halo(Tone::Canvas));
            }
            let middle = playhead.max(*start).min(end);
            for (from, to, opacity) in [(*start, middle, 1.0), (middle, end, FUTURE_OPACITY)] {
                if from < to {
                    list.faded(opacity, |list| self.draw_condition(list, group, (from, to), *condition));
                }
            }
            let (across, kind) = (self.across_at_height(group, thickness + 9.0 * geometry.scale), GlyphKind::Crown);
            if condition.role == RoleStyle::Leader && end - start > 14.0 && geometry.pitch > 24.0 {
                let at = geometry.screen_point(start.max(geometry.near_edge() + 8.0), across);
                list.glyph(Glyph::new(kind, at, Tone::Hue(Hue::Amber)).size(13.0 * geometry.scale));
            }
        }
    }

    fn draw_condition(
        &self,
        list: &mut DisplayList,
        group: usize,
        (from, to): (f32, f32),
        condition: ProcessCondition,
    ) {
        let (geometry, thickness) = (self.geometry, self.strips[group].1);
        let line = |list: &mut DisplayList, up: f32, stroke| {
            let across = self.across_at_height(group, up);
            list.line(geometry.screen_point(from, across), geometry.screen_point(to, across), stroke);
        };
        let band = self.area(group, (from, to), 0.0, thickness);
        match condition.status {
            ProcessStatus::Crashed => {
                list.faded(0.6, |list| list.fill_rect(band, Fill::CROSS));
                return line(list, 0.0, Stroke::new(Tone::Ink2, 1.0).dash(Dash::Absent));
            }
            ProcessStatus::Paused => {
                let hatch = Fill::Hatch(Hatch::Diagonal, Tone::Hue(Hue::Amber));
                list.faded(0.6, |list| list.fill_rect(band, hatch));
                line(list, 0.0, Stroke::new(Tone::Ink0, 1.25));
            }
            ProcessStatus::Up => line(list, 0.0, Stroke::new(Tone::Ink0, 1.0)),
        }
        let rail_width = (thickness * 0.2).clamp(1.0, 3.0);
        let stroke = match condition.role {
            RoleStyle::Leader => Stroke::new(Tone::Hue(Hue::Amber), rail_width),
            RoleStyle::Candidate => Stroke::new(Tone::Hue(Hue::Magenta), rail_width).dash(Dash::Candidate),
            RoleStyle::Holder => Stroke::new(Tone::Hue(Hue::Magenta), rail_width * 1.6),
            RoleStyle::Informed => Stroke::new(Tone::Hue(Hue::Green), rail_width),
            RoleStyle::Coordinator => Stroke::new(Tone::Hue(Hue::Slate), rail_width * 0.5),
            RoleStyle::Retired => Stroke::new(Tone::Ink2, rail_width * 0.5).dash(Dash::Dots),
            RoleStyle::Plain => return,
        };
        line(list, thickness + rail_width, stroke);
    }

    /// Draws the counts as stacked bars, on a logarithmic scale.
    fn draw_bars(&self, batch: &mut MarkBatch) {
        let is_shown = |class: EventClass| class != EventClass::Below || !self.input.folded;
        let total = |counts: &ClassCounts| -> u32 {
            FILLS.iter().filter(|(class, ..)| is_shown(*class)).map(|(class, ..)| counts[*class as usize]).sum()
        };
        // A power of two, so that the scale rarely changes while panning.
        let max_count = self.cells.iter().map(|cell| total(&cell.counts)).max().unwrap_or(0).next_power_of_two();
        let scale = 1.0 / libm::log2f(1.0 + max_count as f32);
        for group in 0..self.group_count {
            let (thickness, playhead) = (self.strips[group].1, self.playhead_on(group));
            // Adjacent bars of one class and height are merged.
            let mut pending_bars: [Option<(f32, f32, f32, f32)>; FILLS.len()] = [None; FILLS.len()];
            let flush = |batch: &mut MarkBatch, index: usize, bar: Option<(f32, f32, f32, f32)>| {
                let Some((start, end, up, bar_height)) = bar else { return };
                let (_, background, fill) = FILLS[index];
                let middle = playhead.max(start).min(end);
                for (from, to, opacity) in [(start, middle, 1.0), (middle, end, FUTURE_OPACITY)] {
                    if from < to {
                        let rect = self.area(group, (from, to), up, bar_height);
                        batch.area(opacity, rect, background, fill);
                    }
                }
            };
            for column in 0..self.column_count {
                let counts = &self.cells[group * self.column_count + column].counts;
                let event_count = total(counts);
                let height = thickness * libm::log2f(1.0 + event_count as f32) * scale;
                let start = self.column_start(column);
                let end = (start + self.column_width).min(self.geometry.far_edge());
                let mut up = 0.0;
                for (index, (class, ..)) in FILLS.iter().enumerate() {
                    let count = if is_shown(*class) { counts[*class as usize] } else { 0 };
                    let bar_height =
                        if count == 0 { 0.0 } else { (height * count as f32 / event_count as f32).max(1.0) };
                    let bar_height = (bar_height * 2.0).round() / 2.0;
                    match &mut pending_bars[index] {
                        Some((_, until, pending_up, pending_height))
                            if *pending_up == up && *pending_height == bar_height =>
                        {
                            *until = end
                        }
                        bar => {
                            flush(batch, index, bar.take());
                            *bar = (bar_height > 0.0).then_some((start, end, up, bar_height));
                        }
                    }
                    up += bar_height;
                }
            }
            for (index, bar) in pending_bars.into_iter().enumerate() {
                flush(batch, index, bar);
            }
        }
    }

    /// A star where decisions begin, and a line as long as they go on.
    fn draw_decisions(&self, list: &mut DisplayList, group: usize) {
        let (geometry, input, thickness) = (self.geometry, self.input, self.strips[group].1);
        let across = self.across_at_height(group, thickness * 0.5);
        let size = (geometry.pitch * f32::from(self.group_size) * 0.5).max(7.0).min(13.0 * geometry.scale);
        let centre_of = |column: usize| geometry.near_edge() + (column as f32 + 0.5) * self.column_width;
        let cells = &self.cells[group * self.column_count..(group + 1) * self.column_count];
        let has_decision = |cell: &Cell| cell.counts[EventClass::Decision as usize] > 0;
        let min_gap_columns = (size * 1.2 / self.column_width).ceil() as usize;
        let mut column = 0;
        while let Some(first) = cells[column..].iter().position(has_decision).map(|offset| offset + column) {
            // Decisions whose stars would overlap share one.
            let mut last = first;
            while let Some(next) = cells[last + 1..].iter().take(min_gap_columns).position(has_decision) {
                last += next + 1;
            }
            let along = match cells[first].decision {
                Some(event) => geometry.along(self.input.time_scale().position_of_event(event as f32)),
                None => centre_of(first),
            };
            let green = Tone::Hue(Hue::Green);
            let opacity = if along > self.playhead_on(group) { 0.6 } else { 1.0 };
            list.faded(opacity, |list| {
                if last > first {
                    list.line(
                        geometry.screen_point(along, across),
                        geometry.screen_point(centre_of(last), across),
                        Stroke::new(green, 2.0),
                    );
                }
                list.glyph(Glyph::new(GlyphKind::Star, geometry.screen_point(along, across), green).size(size));
            });
            let known = |event: &u32| input.recording.row(*event).is_some_and(|row| self.is_known(*event, row));
            if let Some(event) = cells[first].decision.filter(known) {
                let label = sentence::event_label(self.input, event);
                list.hit(
                    HitShape::Circle(geometry.screen_point(along, across), size / 2.0),
                    HitTarget::Event(event),
                    label,
                );
            }
            column = last + 1;
        }
    }

    /// Whether the process of the lens has heard of this event; always, without a lens.
    fn is_known(&self, event: u32, row: &EventRow) -> bool {
        let Some(viewpoint) = self.input.viewpoint() else { return true };
        row.at_process().and_then(|process| viewpoint.last_heard(process)).is_some_and(|heard| event <= heard.event)
    }

    /// Draws the marks that no zoom hides. Pins of one kind on one lane that would cover each other share one.
    fn draw_pins(&self, list: &mut DisplayList, from: u32, to: u32) {
        let (geometry, input) = (self.geometry, self.input);
        let top = geometry.extent().0;
        let lane_count = usize::from(input.process_count());
        let mut last_pins = vec![f32::NEG_INFINITY; (lane_count + 1) * PIN_KINDS];
        let density = input.recording.density();
        for &event in density.rare(from.saturating_sub(1), to) {
            let Some(row) = input.recording.row(event).filter(|row| self.is_known(event, row)) else { continue };
            let process = row.at_process().filter(|process| usize::from(process.0) < lane_count);
            let along = geometry.along(match process {
                Some(_) => input.time_scale().position_of_row(event, row),
                None => input.time_scale().position_of_event(event as f32),
            });
            if along < geometry.near_edge() - MIN_PIN_GAP || along > geometry.far_edge() + MIN_PIN_GAP {
                continue;
            }
            let lane = process.map_or(lane_count, |process| process.index());
            for (kind, tone, kind_index) in pins_of(row, input.is_by_user(row)) {
                let last_pin = &mut last_pins[lane * PIN_KINDS + kind_index];
                if along - *last_pin < MIN_PIN_GAP && along >= *last_pin {
                    continue;
                }
                *last_pin = along;
                let opacity = if event as f32 > input.moment { 0.6 } else { 1.0 };
                if kind == GlyphKind::Violation {
                    let (start, end) = geometry.extent();
                    let line = Stroke::new(tone, 2.0);
                    list.line(geometry.screen_point(along, start), geometry.screen_point(along, end), line);
                    let at = geometry.screen_point(along, start - 4.0 * geometry.scale);
                    list.glyph(Glyph::new(kind, at, tone).size(18.0 * geometry.scale));
                    list.hit(HitShape::Circle(at, 9.0), HitTarget::Event(event), sentence::event_label(input, event));
                    continue;
                }
                if process.is_some_and(|process| input.is_hidden(process)) {
                    continue;
                }
                let across = process.map_or(top, |process| geometry.across(process.0));
                let size = (geometry.pitch * 0.8).max(8.0).min(13.0 * geometry.scale);
                let at = match kind {
                    // Offset, so that it does not cover the action's own pin.
                    GlyphKind::UserTab => geometry.screen_point(along, across) - pt(size * 0.45, size * 0.45),
                    _ => geometry.screen_point(along, across),
                };
                list.faded(opacity, |list| list.glyph(Glyph::new(kind, at, tone).size(size)));
                list.hit(
                    HitShape::Circle(at, size / 2.0),
                    HitTarget::Event(event),
                    sentence::event_label(input, event),
                );
            }
        }
    }
}

/// Middle and thickness of the strip for a group of lanes, px.
fn strip_extent(geometry: &DiagramGeometry, first: u16, lane_count: u16) -> (f32, f32) {
    let mut shown = (first..first + lane_count).filter(|process| geometry.has_lane(*process));
    let first = shown.next().unwrap_or(first);
    let last = shown.next_back().unwrap_or(first);
    let across = (geometry.across(first) + geometry.across(last)) / 2.0;
    (across, (geometry.pitch * f32::from(lane_count) * 0.62).clamp(1.5, 30.0 * geometry.scale))
}

/// Number of kinds of pins.
const PIN_KINDS: usize = 8;

/// The pins of an event, each with the index of its kind.
fn pins_of(row: &EventRow, is_by_user: bool) -> impl Iterator<Item = (GlyphKind, Tone, usize)> + use<> {
    let red = Tone::Hue(Hue::Red);
    let fault = match row.kind {
        _ if row.has(flags::CRASHED) => Some((GlyphKind::Crash, red, 0)),
        EventKind::Crash => Some((GlyphKind::Crash, red, 0)),
        EventKind::Recover => Some((GlyphKind::Recover, Tone::Hue(Hue::Green), 1)),
        EventKind::Pause => Some((GlyphKind::Pause, Tone::Hue(Hue::Amber), 2)),
        EventKind::Slow => Some((GlyphKind::Slow, Tone::Hue(Hue::Amber), 7)),
        EventKind::Cut => Some((GlyphKind::IconKnife, Tone::Ink0, 3)),
        kind if kind.is_injected_fault() => Some((fault_icon(kind), Tone::Ink0, 4)),
        _ => None,
    };
    let user = is_by_user.then_some((GlyphKind::UserTab, Tone::Ink0, 5));
    let violation = row.has(flags::VIOLATION).then_some((GlyphKind::Violation, red, 6));
    fault.into_iter().chain(user).chain(violation)
}

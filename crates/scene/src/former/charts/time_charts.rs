//! Charts on the diagram's time axis: messages in flight, who leads, what the algorithm measures, and how long clients
//! wait.
//!
//! Everything is read off the worlds of a few moments ([`super::samples`]).

use orrery_core::internal::Act;

use super::chart::{Chart, InFlightSpan};
use super::samples::{ChartSample, ChartSamples, FAMILY_FILLS, chart_count, first_value_row, next_result};
use super::space::ChartSpace;
use crate::model::{self, ProcessId, Set};
use crate::scene::draw::display_list::{Anchor, Dash, DisplayList, Fill, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::{Font, FontWeight, fit};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::{SceneInput, tint_of};
use crate::scene::input::time_scale::MAX_SCANNED_EVENTS;
use crate::scene::symbols::mark::FUTURE_OPACITY;
use crate::scene::words::sentence;
use crate::sim::flags;
use crate::trace::NEVER;

/// Greatest number of processes with lines of their own.
const MAX_LINES: u16 = 12;
/// Width of a column in the chart of messages in flight, where they are counted one by one, px.
const COLUMN_PX: f32 = 2.0;

/// Draws the charts for the events that the diagram shows, as a picture that is as long as the diagram.
pub fn charts(
    input: &SceneInput<'_>,
    geometry: &DiagramGeometry,
    space: ChartSpace,
    samples: &mut ChartSamples,
) -> DisplayList {
    let vertical = geometry.view.vertical;
    let (width, height) = if vertical { (space.taken, geometry.height) } else { (geometry.width, space.taken) };
    let mut list = DisplayList::new(width, height);
    if !geometry.has_room() {
        return list;
    }
    let (start, end) = if vertical { (pt(0.5, 0.0), pt(0.5, height)) } else { (pt(0.0, 0.5), pt(width, 0.5)) };
    list.line(start, end, Stroke::new(Tone::Hairline, 1.0));
    let visible_events = input.time_scale().visible_events(geometry);
    let visible_samples = samples.samples_between(input, geometry, visible_events);
    let is_axis_shared = input.time_scale().axis.is_shared();
    let mut chart = Chart {
        input,
        geometry,
        space,
        visible_events,
        samples: &visible_samples,
        is_axis_shared,
        playhead_px: 0.0,
        in_flight: Vec::new(),
        max_in_flight: 1,
    };
    let processes = ProcessId::all(input.process_count());
    chart.playhead_px = match (is_axis_shared, input.viewpoint()) {
        (true, _) => chart.clamp_to_view(geometry.along(input.time_scale().position_of_event(input.moment))),
        (false, Some(_)) => geometry.far_edge(),
        // Each lane has its own playhead position; the past ends at the furthest.
        (false, None) => processes.map(|process| chart.playhead_on(process)).fold(geometry.near_edge(), f32::max),
    };
    chart.in_flight = chart.count_in_flight(u32::MAX);
    chart.max_in_flight = chart.in_flight.iter().map(|step| step.2.iter().sum()).max().unwrap_or(0).max(1);
    let (bands, bars) = (chart.leader_bands(), chart.request_bars());
    for is_past in [true, false] {
        list.faded(if is_past { 1.0 } else { FUTURE_OPACITY }, |list| {
            let draw = |list: &mut DisplayList| {
                chart.draw_leaders(list, &bands, is_past);
                for value_index in 0..input.recording.algorithm().charted().len() {
                    chart.draw_value_lines(list, value_index, is_past);
                }
                bars.iter().for_each(|bar| chart.draw_bar(list, bar, is_past));
            };
            chart.draw_clipped(list, chart.playhead_px, is_past, |list| {
                chart.draw_in_flight(list, is_past);
                if is_axis_shared {
                    draw(list);
                }
            });
            if !is_axis_shared {
                draw(list);
            }
        });
    }
    chart.draw_names(&mut list);
    if is_axis_shared {
        let (from, to) =
            (geometry.screen_point(chart.playhead_px, 0.0), geometry.screen_point(chart.playhead_px, space.taken));
        list.line(from, to, Stroke::new(Tone::Ink0, 1.5));
    }
    list
}

/// Leadership of one process in one term (`badge`): its start and end on the time axis, px, and its row.
struct LeaderBand {
    from: f32,
    to: f32,
    process: ProcessId,
    badge: u32,
    row: usize,
}

/// The bar of a client's request. `result` is the event that ends the request, and whether it succeeded.
struct RequestBar {
    event: u32,
    process: ProcessId,
    from: f32,
    to: f32,
    row: usize,
    is_ignored: bool,
    result: Option<(u32, bool)>,
}

/// Greatest number of rows of requests.
const MAX_BAR_ROWS: usize = 4;

impl Chart<'_> {
    /// Numbers of messages in flight along the axis. Where lanes have separate axes, only what happened up to
    /// `last_event` counts.
    fn count_in_flight(&self, last_event: u32) -> Vec<InFlightSpan> {
        let input = self.input;
        if self.is_axis_shared || self.visible_events.1 - self.visible_events.0 > MAX_SCANNED_EVENTS {
            let mut max_px = f32::NEG_INFINITY;
            let mut monotonic_px = |event: u32| {
                max_px = max_px.max(self.geometry.along(input.time_scale().position_of_event(event as f32)));
                max_px
            };
            let mut spans: Vec<InFlightSpan> = Vec::new();
            for sample in self.samples {
                let from = monotonic_px(sample.event);
                if let Some(last) = spans.last_mut() {
                    last.1 = from;
                }
                spans.push((from, from, sample.flying));
            }
            if let Some(last) = spans.last_mut() {
                last.1 = monotonic_px(self.visible_events.1.max(1));
            }
            return spans;
        }
        // Lanes have separate axes: count each message in the columns between its send and its end.
        let near = self.geometry.near_edge();
        let columns = ((self.geometry.far_edge() - near) / COLUMN_PX).max(0.0) as usize;
        let column = |along: f32| (((along - near) / COLUMN_PX).round().max(0.0) as usize).min(columns);
        let mut deltas = vec![[0i32; 5]; columns + 1];
        let kinds = input.recording.algorithm().kinds();
        for serial in input.messages_between(self.visible_events.0, self.visible_events.1) {
            let Some(row) =
                input.recording.message(serial).filter(|row| row.sent <= last_event && row.ended != row.sent)
            else {
                continue;
            };
            let from = column(self.event_px(row.sent, row.id.from));
            let is_in_flight = row.ended == NEVER || row.ended > last_event;
            let to = if is_in_flight { columns } else { column(self.event_px(row.ended, row.id.to)) };
            let family = kinds.get(usize::from(row.kind)).map_or(model::MessageFamily::Control, |kind| kind.family);
            if to > from {
                deltas[from][family as usize] += 1;
                deltas[to][family as usize] -= 1;
            }
        }
        let mut flying = [0i32; 5];
        let mut spans: Vec<InFlightSpan> = Vec::new();
        for (column, change) in deltas.iter().enumerate() {
            let along = near + column as f32 * COLUMN_PX;
            if let Some(last) = spans.last_mut() {
                last.1 = along;
            }
            if column == 0 || change.iter().any(|change| *change != 0) {
                flying.iter_mut().zip(change).for_each(|(flying, change)| *flying += change);
                spans.push((along, along, flying.map(|flying| flying.max(0) as u32)));
            }
        }
        spans
    }

    /// Draws the messages in flight as a stacked step chart.
    fn draw_in_flight(&self, list: &mut DisplayList, is_past: bool) {
        let Some(offset) = self.row_offset(0) else { return };
        let until_now = (is_past && !self.is_axis_shared).then(|| self.count_in_flight(self.input.event));
        let flying = until_now.as_ref().unwrap_or(&self.in_flight);
        let max_value = self.max_in_flight as f32;
        let mut stacked_height = vec![0.0; flying.len()];
        for (family, (_, background, fill)) in FAMILY_FILLS.iter().enumerate() {
            for fill in background.iter().chain([fill]) {
                for ((start, end, counts), stacked_height) in flying.iter().zip(&stacked_height) {
                    let height = self.space.size * counts[family] as f32 / max_value;
                    if height > 0.0 && end > start {
                        list.fill_rect(
                            self.rect(offset, (*start, *end), (*stacked_height, stacked_height + height)),
                            *fill,
                        );
                    }
                }
            }
            for ((.., counts), stacked_height) in flying.iter().zip(&mut stacked_height) {
                *stacked_height += self.space.size * counts[family] as f32 / max_value;
            }
        }
        self.draw_baseline(list, offset, Tone::Ink1);
    }

    fn draw_baseline(&self, list: &mut DisplayList, offset: f32, tone: Tone) {
        let (from, to) =
            (self.point(offset, self.geometry.near_edge(), 0.0), self.point(offset, self.geometry.far_edge(), 0.0));
        list.line(from, to, Stroke::new(tone, 1.0));
    }

    /// Leaderships, each with its start and its end. Processes that lead at once have rows of their own.
    fn leader_bands(&self) -> Vec<LeaderBand> {
        let mut bands: Vec<LeaderBand> = Vec::new();
        let leaders: Set<ProcessId> =
            self.samples.iter().flat_map(|sample| sample.leaders.iter().map(|(process, _)| *process)).collect();
        for process in leaders.iter().copied() {
            let mut current_band: Option<usize> = None;
            for (from, to, sample) in self.sample_spans(process) {
                let badge = sample.leaders.iter().find(|(leader, _)| *leader == process).map(|(_, badge)| *badge);
                let Some(badge) = badge else {
                    current_band = None;
                    continue;
                };
                match current_band.filter(|band| bands[*band].badge == badge) {
                    Some(band) => bands[band].to = to,
                    None => {
                        current_band = Some(bands.len());
                        bands.push(LeaderBand { from, to, process, badge, row: 0 });
                    }
                }
            }
        }
        for band in 0..bands.len() {
            let (from, to) = (bands[band].from, bands[band].to);
            let overlaps_in_row = |other: &LeaderBand, row| other.row == row && other.from < to && from < other.to;
            bands[band].row =
                (0..).find(|row| !bands[..band].iter().any(|other| overlaps_in_row(other, *row))).unwrap_or(0);
        }
        bands
    }

    /// A band for each leader, tinted and named by its term.
    fn draw_leaders(&self, list: &mut DisplayList, bands: &[LeaderBand], is_past: bool) {
        let Some(offset) = self.row_offset(1).filter(|_| self.input.recording.algorithm().has_leader()) else { return };
        let font = Font::MARK.mono().weight(FontWeight::Strong).scaled(self.input.scale);
        let letter = crate::scene::words::short::badge_letter(self.input);
        let rows = bands.iter().map(|band| band.row + 1).max().unwrap_or(1);
        let row_height = self.space.size / rows as f32;
        for LeaderBand { from, to, process, badge, row } in bands {
            let up = (rows - 1 - row) as f32 * row_height;
            let band = self.rect(offset, (*from, *to), (up, up + row_height - 1.0));
            let (hue, hatched) = tint_of((*badge).max(1));
            self.draw_on_lane(list, *process, is_past, |list| {
                list.rect(band, 0.0, Some(Fill::Solid(Tone::Tint(hue))), Some(Stroke::new(Tone::Ink1, 1.0)));
                if hatched {
                    list.faded(0.3, |list| list.fill_rect(band, Fill::hatched(hue)));
                }
                let name = process.to_string();
                let text = if *badge > 0 { format!("{process} · {letter}{badge}") } else { name.clone() };
                let (left, top) = match self.geometry.view.vertical {
                    true => (band.x + 3.0, self.clamp_to_view(*from)),
                    false => (self.clamp_to_view(*from) + 4.0, band.y),
                };
                let (free_width, free_height) =
                    (band.right().min(self.geometry.width) - left - 4.0, band.bottom() - top);
                let fits = |text: &String| self.input.measure.width(text, font) < free_width && free_height > font.size;
                if let Some(text) = [text, name].into_iter().find(fits) {
                    let baseline = if self.geometry.view.vertical {
                        top + font.size
                    } else {
                        band.centre().y + font.baseline_offset()
                    };
                    list.text(Text::new(text, pt(left, baseline), font, Tone::Ink0));
                }
            });
        }
        if self.is_axis_shared || is_past {
            self.draw_leaderless(list, offset, bands);
        }
    }

    /// Draws a dotted line where no process leads.
    fn draw_leaderless(&self, list: &mut DisplayList, offset: f32, bands: &[LeaderBand]) {
        let mut from = self.geometry.near_edge();
        let far = self.geometry.far_edge();
        while from < far {
            // Skip the bands that cover this position; else draw up to the start of the next band.
            let covering = bands.iter().filter(|band| band.from <= from && band.to > from).map(|band| band.to);
            if let Some(to) = covering.reduce(f32::max) {
                from = to;
                continue;
            }
            let next = bands.iter().map(|band| band.from).filter(|next| *next > from).fold(far, f32::min);
            let middle = self.space.size / 2.0;
            let (a, b) = (self.point(offset, from, middle), self.point(offset, next, middle));
            list.line(a, b, Stroke::new(Tone::Ink2, 1.0).dash(Dash::Dots));
            from = next;
        }
    }

    /// Height of a value above the baseline, px. Each process is offset by a pixel, so that equal values stay visible.
    fn value_height(&self, value: u32, max_value: u32, process: ProcessId) -> f32 {
        (self.space.size - 8.0) * value as f32 / max_value as f32 + f32::from(process.0.min(MAX_LINES))
    }

    /// Draws one charted value as a stepped line for each process, interrupted while the process is down.
    fn draw_value_lines(&self, list: &mut DisplayList, value_index: usize, is_past: bool) {
        let Some(offset) = self.row_offset(first_value_row(self.input) + value_index) else { return };
        let max_value = self.max_value(value_index);
        for process in self.charted_processes() {
            self.draw_on_lane(list, process, is_past, |list| {
                let stroke = process_stroke(process);
                let mut line: Vec<Point> = Vec::new();
                for (start, end, sample) in self.sample_spans(process) {
                    match &sample.chart_values()[process.index()] {
                        Some(values) => {
                            let up = self.value_height(values[value_index], max_value, process);
                            line.extend([self.point(offset, start, up), self.point(offset, end, up)]);
                        }
                        None if line.is_empty() => {}
                        None => list.polyline(std::mem::take(&mut line), stroke),
                    }
                }
                if !line.is_empty() {
                    list.polyline(line, stroke);
                }
            });
        }
        if is_past || self.is_axis_shared {
            self.draw_baseline(list, offset, Tone::Hairline);
        }
    }

    fn charted_processes(&self) -> impl Iterator<Item = ProcessId> + use<> {
        ProcessId::all(self.input.process_count().min(MAX_LINES))
    }

    fn max_value(&self, value_index: usize) -> u32 {
        let max_value =
            |sample: &ChartSample| sample.chart_values().iter().flatten().map(|values| values[value_index]).max();
        self.samples.iter().filter_map(max_value).max().unwrap_or(0).max(1)
    }

    /// A bar for each visible request, from its submission to the next result at its process.
    fn request_bars(&self) -> Vec<RequestBar> {
        let mut bars = Vec::new();
        if self.input.recording.algorithm().ends_request().is_empty() {
            return bars;
        }
        let (near, far) = (self.geometry.near_edge(), self.geometry.far_edge());
        let mut row_free_from = [f32::NEG_INFINITY; MAX_BAR_ROWS];
        // Requests from before the visible range may still be pending.
        let actions = self.input.recording.acts(self.visible_events.0.saturating_sub(2_000), self.visible_events.1);
        for (event, action) in actions.iter().rev().take(400).rev() {
            let row = self.input.recording.row(*event);
            let (Act::Request { process, .. }, Some(row)) = (Act::of(action), row) else { continue };
            let ignored = row.has(flags::IGNORED);
            let result = (!ignored).then(|| next_result(self.input, process, *event)).flatten();
            let from = self.event_px(*event, process);
            let to = match result {
                _ if ignored => from + 6.0 * self.input.scale,
                Some((event, _)) => self.event_px(event, process),
                None => self.line_end(process),
            };
            if to.max(from) < near || from > far {
                continue;
            }
            let Some(row) = row_free_from.iter().position(|row_free_from| *row_free_from <= from) else { continue };
            row_free_from[row] = to + 2.0;
            bars.push(RequestBar { event: *event, process, from, to, row, is_ignored: ignored, result });
        }
        bars
    }

    /// Draws the bar of a request, with a ragged end while there is no result.
    fn draw_bar(&self, list: &mut DisplayList, bar: &RequestBar, is_past: bool) {
        let Some(offset) = self.row_offset(chart_count(self.input) - 1) else { return };
        let last_event = if is_past { self.input.event } else { u32::MAX };
        if bar.event > last_event {
            return;
        }
        let result = bar.result.filter(|(event, _)| *event <= last_event);
        let to = if result.is_none() && !bar.is_ignored && is_past {
            self.line_end(bar.process).min(self.playhead_on(bar.process))
        } else {
            bar.to
        };
        let high = self.space.size / MAX_BAR_ROWS as f32;
        let low = (MAX_BAR_ROWS - 1 - bar.row) as f32 * high;
        let high = low + high - 1.0;
        let (from, to) = (bar.from, to.max(bar.from + 2.0));
        let area = self.rect(offset, (from, to), (low, high));
        let at = |along: f32, up: f32| self.point(offset, along, up);
        self.draw_on_lane(list, bar.process, is_past, |list| match result {
            Some((_, succeeded)) => {
                let hue = if succeeded { Hue::Green } else { Hue::Red };
                list.fill_rect(area, Fill::Solid(Tone::Tint(hue)));
                let stroke = Stroke::new(Tone::Hue(hue), 1.25);
                list.rect(area, 0.0, None, Some(stroke));
                if !succeeded {
                    list.line(at(from, low), at(to, high), stroke);
                }
            }
            None if bar.is_ignored => list.rect(area, 0.0, None, Some(Stroke::new(Tone::Ink2, 1.0))),
            None => {
                list.fill_rect(area, Fill::DIAGONAL);
                list.line(at(from, low), at(from, high), Stroke::new(Tone::Ink0, 1.5));
                let teeth = [0.0, 0.25, 0.5, 0.75, 1.0].map(|part| {
                    let notch = if (part * 4.0) as i32 % 2 == 0 { 0.0 } else { 4.0 };
                    at(to - notch, low + (high - low) * part)
                });
                list.polyline(teeth.to_vec(), Stroke::new(Tone::Ink0, 1.25));
            }
        });
        if is_past {
            let outcome = match result {
                _ if bar.is_ignored => "Ignored.".to_owned(),
                Some((event, true)) => format!("It returns its result at step {event}."),
                Some((event, false)) => format!("It fails at step {event}."),
                None => "No result yet.".to_owned(),
            };
            let description = format!("{} {outcome}", sentence::event(self.input.recording, bar.event));
            list.hit(HitShape::Rect(area), HitTarget::Event(bar.event), description);
        }
    }

    /// Writes the name and the greatest number of each chart at its left or over it, and the names of processes at the
    /// ends of lines.
    fn draw_names(&self, list: &mut DisplayList) {
        let algorithm = self.input.recording.algorithm();
        self.draw_name(list, 0, "in flight", &format!("0–{}", self.max_in_flight));
        if algorithm.has_leader() {
            self.draw_name(list, 1, "leader", "");
        }
        for (value_index, name) in algorithm.charted().iter().enumerate() {
            self.draw_name(
                list,
                first_value_row(self.input) + value_index,
                name,
                &format!("0–{}", self.max_value(value_index)),
            );
            self.label_line_ends(list, value_index);
        }
        if !algorithm.ends_request().is_empty() {
            self.draw_name(list, chart_count(self.input) - 1, "requests", "");
        }
    }

    fn draw_name(&self, list: &mut DisplayList, row: usize, text: &str, range: &str) {
        let Some(offset) = self.row_offset(row) else { return };
        let s = self.input.scale;
        let font = Font::MARK.scaled(s);
        for (line, (text, tone)) in [(text, Tone::Ink0), (range, Tone::Ink1)].into_iter().enumerate() {
            let at = match self.geometry.view.vertical {
                true => pt(offset, (11.0 + 12.0 * line as f32) * s),
                false => pt(6.0 * s, offset + (12.0 + (self.space.size / s - 24.0).clamp(8.0, 14.0) * line as f32) * s),
            };
            let available_width =
                if self.geometry.view.vertical { self.space.size + 6.0 * s } else { self.geometry.near_edge() };
            let text = fit(self.input.measure, text, font, available_width).into_owned();
            list.text(Text::new(text, at, font, tone));
        }
    }

    fn label_line_ends(&self, list: &mut DisplayList, value_index: usize) {
        let Some(offset) = self.row_offset(first_value_row(self.input) + value_index) else { return };
        let s = self.input.scale;
        let font = Font::MARK.mono().weight(FontWeight::Strong).scaled(s);
        let max_value = self.max_value(value_index);
        // Processes whose lines end at the same value and position share a label.
        let mut ends: Vec<(f32, u32, String)> = Vec::new();
        for process in self.charted_processes() {
            let spans = self.sample_spans(process);
            let Some((_, end, sample)) = spans.last() else { continue };
            let Some(values) = &sample.chart_values()[process.index()] else { continue };
            let (end, value) = (end.min(self.geometry.far_edge()), values[value_index]);
            match ends.iter_mut().find(|(at, other, _)| *other == value && (at - end).abs() < 30.0 * s) {
                Some((at, _, names)) => {
                    *at = at.max(end);
                    names.push_str(&process.to_string());
                }
                None => ends.push((end, value, process.to_string())),
            }
        }
        for (line, (end, value, names)) in ends.iter().enumerate() {
            let text = format!("{names} {value}");
            let at = self.point(offset, end + 3.0, (self.space.size - 8.0) * *value as f32 / max_value as f32);
            let text = |at| Text::new(text.clone(), at, font, Tone::Ink0).halo(Tone::Canvas);
            if self.geometry.view.vertical {
                // One under the other, however far apart the lines end.
                let line = (line as f32 + 0.8) * font.size;
                list.text(text(pt(offset, (end + line).min(self.geometry.far_edge() - line + font.size))));
            } else {
                let at = pt(at.x.min(self.geometry.far_edge() - 2.0), at.y + font.baseline_offset() - 3.0);
                let anchor = if at.x > self.geometry.far_edge() - 60.0 * s { Anchor::End } else { Anchor::Start };
                list.text(text(at).anchor(anchor));
            }
        }
    }
}

/// Lines are told apart by their dashes, by their widths and by where they end; the hue only helps.
fn process_stroke(process: ProcessId) -> Stroke {
    const STYLES: [(Hue, Dash); 5] = [
        (Hue::Blue, Dash::None),
        (Hue::Amber, Dash::Of(9.0, 2.0)),
        (Hue::Green, Dash::Of(5.0, 2.0)),
        (Hue::Magenta, Dash::Of(2.5, 1.5)),
        (Hue::Slate, Dash::Of(14.0, 4.0)),
    ];
    let (hue, dash) = STYLES[process.index() % STYLES.len()];
    let width = 1.5 + 0.75 * (process.index() / STYLES.len()) as f32;
    Stroke::new(Tone::Hue(hue), width).dash(dash)
}

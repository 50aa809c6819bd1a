//! Draws the charts of a run above one time axis, with its faults shaded and one moment marked.

use crate::measures::{Amount, FaultInterval, duration_text};

use super::axis::{TimeScale, ValueRange, tick_text, value_axis};
use super::lanes;
use super::panels::{Curve, Form, Panel, TimeCharts};
use super::style::{DASHES, Labels, TICK, TITLE, VALUE, width};
use crate::model::Time;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, ItemGroup, Stroke, Text};
use crate::scene::draw::path::{Path, Point, Rect, pt};
use crate::scene::draw::text::{Font, FontTable, fit};
use crate::scene::draw::theme::{Hue, Tone};

const TITLE_HEIGHT: f32 = 24.0;
const LEGEND_ROW: f32 = 19.0;
/// The space between a title and its chart, which holds the labels at the top of the chart.
const HEADROOM: f32 = 14.0;
const GAP: f32 = 8.0;
const AXIS_HEIGHT: f32 = 26.0;
const MIN_PLOT_HEIGHT: f32 = 56.0;
const SWATCH: f32 = 20.0;
/// With more faults than this, shading would cover the charts, so each fault gets a bar along the top instead,
/// unless lanes already show it.
const MAX_SHADED_FAULTS: usize = 6;
const FUTURE_OPACITY: f32 = 0.22;

/// The charts as a picture, and where the time axis begins and ends in it.
pub struct TimePicture {
    pub list: DisplayList,
    pub left: f32,
    pub right: f32,
    /// The charts above this height are bars, which have no time axis.
    pub top: f32,
}

/// What the parts of one picture share.
pub(super) struct Frame<'a> {
    pub charts: &'a TimeCharts,
    pub scale: TimeScale,
    pub margin: f32,
    /// The moment whose values are quoted.
    pub now: Option<Time>,
}

/// The parts of the layout that don't depend on the height.
struct Layout<'a> {
    frame: Frame<'a>,
    legends: Vec<Vec<Point>>,
    /// The height of everything but the plots over time.
    fixed: f32,
    weights: f32,
}

fn heading_height(legend: &[Point]) -> f32 {
    TITLE_HEIGHT + legend.last().map_or(0.0, |place| place.y) + HEADROOM
}

fn layout(charts: &TimeCharts, full_width: f32, now: Option<Time>) -> Layout<'_> {
    let margin = if full_width < 500.0 { 10.0 } else { 24.0 };
    let left = margin + label_width(charts).min(full_width / 4.0) + 8.0;
    let scale = TimeScale { left, right: (full_width - margin).max(left + 1.0), end: charts.end };
    let frame = Frame { charts, scale, margin, now };
    let legends: Vec<Vec<Point>> = charts.panels.iter().map(|panel| legend_places(&frame, panel)).collect();
    let bars = charts.bars.iter().map(|bars| heading_height(&[]) + bars.height() + GAP);
    let axis = if charts.panels.is_empty() { 0.0 } else { AXIS_HEIGHT - GAP };
    let fixed = legends.iter().map(|legend| heading_height(legend) + GAP).chain(bars).sum::<f32>() + axis;
    Layout { frame, legends, fixed, weights: charts.panels.iter().map(weight).sum() }
}

/// The height that the charts need to be legible at this width.
pub fn least_height(charts: &TimeCharts, full_width: f32, now: Option<Time>) -> f32 {
    let Layout { fixed, weights, .. } = layout(charts, full_width, now);
    (fixed + MIN_PLOT_HEIGHT * weights).round()
}

/// Draws the charts at this width. They fill `height`, or exceed it if they need more room to be legible.
pub fn time_picture(charts: &TimeCharts, (full_width, height): (f32, f32), now: Option<Time>) -> TimePicture {
    let Layout { frame, legends, fixed, weights } = layout(charts, full_width, now);
    let (unit, scale) = (((height - fixed) / weights.max(1.0)).max(MIN_PLOT_HEIGHT), frame.scale);
    let full_height = (fixed + unit * weights).round().max(if charts.panels.is_empty() { 0.0 } else { height });
    let (mut list, mut top) = (DisplayList::new(full_width, full_height), 0.0);
    for bars in &charts.bars {
        let area = Rect::new(scale.left, top + heading_height(&[]), scale.right - scale.left, bars.height());
        draw_title(&mut list, &frame, &bars.title, top);
        bars.draw(&mut list, &area, frame.margin, now.map_or(charts.run_end, |now| now.min(charts.run_end)));
        top = area.bottom() + GAP;
    }
    let (first_plot, axis_top) = (charts.panels.iter().position(|panel| panel.lanes.is_empty()), top);
    for (index, (panel, legend)) in charts.panels.iter().zip(&legends).enumerate() {
        let area = Rect::new(scale.left, top + heading_height(legend), scale.right - scale.left, unit * weight(panel));
        let mut labels = Labels::default();
        draw_heading(&mut list, &frame, panel, legend, top);
        if panel.lanes.is_empty() {
            shade_faults(&mut list, &frame, &area, (Some(index) == first_plot).then_some(&mut labels));
            draw_plot(&mut list, &frame, panel, &area, &mut labels);
        } else {
            lanes::draw(&mut list, &frame, panel, &area);
        }
        top = area.bottom() + GAP;
    }
    if !charts.panels.is_empty() {
        scale.draw(&mut list, top - GAP);
    }
    TimePicture { list, left: scale.left, right: scale.right, top: axis_top }
}

/// A chart's height, relative to the lowest one.
fn weight(panel: &Panel) -> f32 {
    match panel.lanes.len() {
        0 if panel.curves.len() > 1 && !panel.is_duration => 1.6,
        0 => 1.0,
        lanes => (lanes as f32 * 0.36).clamp(1.0, 3.0),
    }
}

/// The width of the widest label to the left of the charts.
fn label_width(charts: &TimeCharts) -> f32 {
    let widths = charts.panels.iter().flat_map(|panel| {
        let ticks = (3..=6).flat_map(|parts| panel.range.with_ticks(parts).1).filter(|_| panel.lanes.is_empty());
        let names = panel.lanes.iter().map(|lane| lane.name.clone());
        ticks.map(|tick| tick_text(tick, panel.is_duration)).chain(names).map(|text| width(&text, TICK))
    });
    let of_bars = charts.bars.iter().flat_map(|bars| {
        let (mut texts, axis) = bars.left_labels();
        if let Some((range, is_duration)) = axis {
            texts.extend(range.with_ticks(3).1.into_iter().map(|tick| tick_text(tick, is_duration)));
        }
        texts.into_iter().map(|text| width(&text, TICK))
    });
    widths.chain(of_bars).fold(32.0, f32::max)
}

/// The start of each entry of a legend, relative to the title's row. A legend that doesn't fit there goes below it.
fn legend_places(frame: &Frame<'_>, panel: &Panel) -> Vec<Point> {
    if panel.curves.len() < 2 {
        return Vec::new();
    }
    // The room for a value doesn't depend on the moment, so the legend keeps still.
    let widest = if panel.is_duration { "88.8 ms".to_owned() } else { panel.range.high.text(false) + ".8" };
    let value_width = frame.now.map_or(0.0, |_| width(&widest, VALUE) + 5.0);
    let widths: Vec<f32> =
        panel.curves.iter().map(|curve| SWATCH + 6.0 + width(&curve.label, Font::BODY) + value_width + 12.0).collect();
    let beside = frame.scale.right + 12.0 - widths.iter().sum::<f32>();
    let fits_beside = beside >= frame.margin + width(&panel.title, TITLE) + 16.0;
    let mut next = if fits_beside { pt(beside, 0.0) } else { pt(frame.margin, LEGEND_ROW) };
    let place = |entry: &f32| {
        if !fits_beside && next.x > frame.margin && next.x + entry > frame.scale.right + 12.0 {
            next = pt(frame.margin, next.y + LEGEND_ROW);
        }
        next.x += entry;
        pt(next.x - entry, next.y)
    };
    widths.iter().map(place).collect()
}

fn stroke(curve: &Curve, index: usize) -> Stroke {
    let is_main = curve.color == Hue::Green;
    Stroke::new(Tone::Hue(curve.color), if is_main { 2.5 } else { 1.5 }).dash(DASHES[index % DASHES.len()])
}

/// The stroke of each curve. The successes get the solid line.
fn strokes(panel: &Panel) -> Vec<Stroke> {
    let solid = panel.curves.iter().position(|curve| curve.is_filled).unwrap_or(0);
    let pattern = |index: usize| if index == solid { 0 } else { index + usize::from(index < solid) };
    panel.curves.iter().enumerate().map(|(index, curve)| stroke(curve, pattern(index))).collect()
}

fn draw_title(list: &mut DisplayList, frame: &Frame<'_>, title: &str, top: f32) {
    let title = fit(&FontTable, title, TITLE, frame.scale.right - frame.margin);
    list.text(Text::new(title, pt(frame.margin, top + TITLE_HEIGHT - 2.0), TITLE, Tone::Ink0));
}

fn draw_heading(list: &mut DisplayList, frame: &Frame<'_>, panel: &Panel, legend: &[Point], top: f32) {
    let baseline = top + TITLE_HEIGHT - 2.0;
    draw_title(list, frame, &panel.title, top);
    for ((curve, stroke), place) in panel.curves.iter().zip(strokes(panel)).zip(legend) {
        let (x, y) = (place.x + SWATCH + 6.0, baseline + place.y);
        list.line(pt(place.x, y - 4.5), pt(place.x + SWATCH, y - 4.5), stroke);
        list.text(Text::new(&curve.label, pt(x, y), Font::BODY, Tone::Ink1));
        if let Some(now) = frame.now {
            let value = frame.value(curve, now).map_or("–".to_owned(), |value| value.text(panel.is_duration));
            let at = pt(x + width(&curve.label, Font::BODY) + 5.0, y);
            list.text(Text::new(value, at, VALUE, Tone::TextHue(curve.color)));
        }
    }
}

impl Frame<'_> {
    /// A curve has no value after its own run has ended.
    pub(super) fn value(&self, curve: &Curve, at: Time) -> Option<Amount> {
        curve.value_at(at).filter(|_| at <= self.charts.run_end)
    }

    /// The part of an area during which a fault is in force.
    pub(super) fn during(&self, fault: &FaultInterval, area: &Rect) -> Rect {
        let (from, until) = (self.scale.x(fault.from), self.scale.x(fault.until.unwrap_or(self.charts.run_end)));
        Rect::new(from, area.y, (until - from).max(1.0), area.h)
    }

    /// Draws the line of the marked moment across one chart, so that it doesn't cover a title or a legend.
    pub(crate) fn mark_now(&self, list: &mut DisplayList, area: &Rect) {
        if let Some(x) = self.now.map(|now| self.scale.x(now).round()) {
            list.faded(0.75, |list| list.line(pt(x, area.y), pt(x, area.bottom() + 4.0), Stroke::new(Tone::Ink0, 2.0)));
        }
    }

    /// Draws what comes after the marked moment faintly.
    pub(crate) fn with_faded_future(&self, list: &mut DisplayList, area: &Rect, draw: impl Fn(&mut DisplayList)) {
        let Some(now) = self.now.filter(|now| *now < self.charts.run_end) else { return draw(list) };
        let (x, all) = (self.scale.x(now), area.inflate(4.0));
        list.group(ItemGroup::Clip(Rect::new(x, all.y, all.right() - x, all.h)), |list| {
            list.faded(FUTURE_OPACITY, &draw)
        });
        list.group(ItemGroup::Clip(Rect::new(all.x, all.y, x - all.x, all.h)), &draw);
    }

    /// The unbroken stretches of a curve, as points of the picture.
    pub(super) fn stretches(
        &self,
        (points, form): (&[(Time, Option<Amount>)], Form),
        range: ValueRange,
        area: &Rect,
    ) -> Vec<Vec<Point>> {
        let mut stretches = vec![Vec::new()];
        for (index, (at, value)) in points.iter().enumerate() {
            let (Some(value), Some(stretch)) = (value, stretches.last_mut()) else {
                stretches.push(Vec::new());
                continue;
            };
            // A step that lasts for many samples needs only its two ends.
            let is_level_with = |other: usize| {
                form == Form::Steps && points.get(other).is_some_and(|(_, other)| *other == Some(*value))
            };
            if index == 0 || !is_level_with(index - 1) {
                stretch.push(pt(self.scale.x(*at), range.y(*value, area)));
            }
            if form == Form::Steps && !is_level_with(index + 1) {
                let y = range.y(*value, area);
                stretch.push(pt(self.scale.x(points.get(index + 1).map_or(self.charts.run_end, |next| next.0)), y));
            }
        }
        stretches.retain(|stretch| !stretch.is_empty());
        stretches
    }

    pub(crate) fn fill_under(&self, list: &mut DisplayList, curve: &Curve, range: ValueRange, area: &Rect) {
        let (outline, zero) =
            (if curve.peaks.is_empty() { &curve.points } else { &curve.peaks }, range.y(Amount(0), area));
        for mut stretch in self.stretches((outline, curve.form), range, area) {
            stretch.extend([pt(stretch[stretch.len() - 1].x, zero), pt(stretch[0].x, zero)]);
            list.fill_path(Path::polygon(&stretch), Fill::Solid(Tone::Hue(curve.color)));
        }
    }
}

fn shade_faults(list: &mut DisplayList, frame: &Frame<'_>, area: &Rect, labels: Option<&mut Labels>) {
    let (faults, above) = (&frame.charts.faults, if labels.is_some() { HEADROOM - 2.0 } else { 4.0 });
    let whole = Rect::new(area.x, area.y - above, area.w, area.h + above);
    let has_lanes = frame.charts.panels.iter().any(|panel| !panel.lanes.is_empty());
    for (index, (fault, _)) in faults.iter().enumerate() {
        let band = frame.during(fault, &whole);
        if index > 0 && faults.len() > MAX_SHADED_FAULTS {
            if !has_lanes {
                let bar = Rect { y: area.y, h: 3.0, ..band };
                list.faded(0.4, |list| list.fill_rect(bar, Fill::Solid(Tone::Hue(Hue::Amber))));
            }
            continue;
        }
        list.fill_rect(band, Fill::Solid(Tone::Wash(Hue::Amber)));
        list.faded(0.5, |list| {
            for x in [band.x, band.right()] {
                list.line(pt(x, band.y), pt(x, band.bottom()), Stroke::new(Tone::Hue(Hue::Amber), 1.0));
            }
        });
    }

    // The names come last, so that no later band covers one.
    let Some(labels) = labels else { return };
    for (fault, name) in faults.iter().take(if faults.len() > MAX_SHADED_FAULTS { 1 } else { faults.len() }) {
        let band = frame.during(fault, &whole);
        let length = fault.until.map_or(String::new(), |until| duration_text(until.0 - fault.from.0) + " ");
        let of = if name.is_empty() { String::new() } else { format!("{name}: ") };
        let text = format!("{of}{length}{}", fault.outage.word());
        let font = Font { size: 12.0, ..VALUE };
        let half = width(&text, font) / 2.0;
        let x = band.centre().x.min(area.right() - half).max(area.x + half);
        let label = Text::new(text, pt(x, band.y + 13.0), font, Tone::TextHue(Hue::Amber));
        labels.write(list, label.middle().halo(Tone::Wash(Hue::Amber)));
    }
}

fn draw_plot(list: &mut DisplayList, frame: &Frame<'_>, panel: &Panel, area: &Rect, labels: &mut Labels) {
    let range = value_axis(list, area, panel.range, panel.is_duration);
    frame.with_faded_future(list, area, |list| {
        for curve in panel.curves.iter().filter(|curve| curve.is_filled) {
            list.faded(0.14, |list| frame.fill_under(list, curve, range, area));
        }
        let mut curves: Vec<_> = panel.curves.iter().zip(strokes(panel)).collect();
        // The solid line goes on top.
        curves.sort_by_key(|(_, stroke)| stroke.dash == Dash::None);
        for (curve, stroke) in curves {
            for stretch in frame.stretches((&curve.points, curve.form), range, area) {
                if curve.form == Form::Dots || stretch.len() == 1 {
                    let radius = if curve.form == Form::Dots { 3.0 } else { 1.5 };
                    for at in stretch {
                        list.circle(at, radius, Some(Fill::Solid(stroke.tone)), None);
                    }
                } else {
                    list.polyline(stretch, stroke);
                }
            }
        }
    });
    frame.mark_now(list, area);
    for (name, amount) in &panel.references {
        let y = range.y(*amount, area);
        list.line(pt(area.x, y), pt(area.right(), y), Stroke::new(Tone::Ink1, 1.25).dash(Dash::Of(4.0, 4.0)));
        let text = format!("{name}: {}{}", amount.text(panel.is_duration), if panel.is_duration { "" } else { "/s" });
        let label = |y: f32| Text::new(&text, pt(area.x + 8.0, y), Font::BODY, Tone::Ink1).halo(Tone::Canvas);
        if !labels.write(list, label(y - 5.0)) && y + 15.0 < area.bottom() {
            labels.write(list, label(y + 15.0));
        }
    }
    let Some(now) = frame.now else { return };
    let x = frame.scale.x(now);
    for curve in &panel.curves {
        let Some(value) = frame.value(curve, now) else { continue };
        let y = range.y(value, area).max(area.y);
        if curve.form != Form::Dots {
            let fill = Some(Fill::Solid(Tone::Hue(curve.color)));
            list.circle(pt(x, y), 4.0, fill, Some(Stroke::new(Tone::Canvas, 1.5)));
        }
        if panel.curves.len() == 1 {
            let text = value.text(panel.is_duration);
            let is_before = x - width(&text, VALUE) - 10.0 > area.x;
            let label = Text::new(
                text,
                pt(if is_before { x - 9.0 } else { x + 9.0 }, (y - 8.0).max(area.y)),
                VALUE,
                Tone::Ink0,
            );
            labels.write(list, if is_before { label.end() } else { label }.halo(Tone::Canvas));
        }
    }
}

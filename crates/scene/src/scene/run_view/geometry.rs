//! Divides the picture into its parts, and places the lanes and the now line.

use super::options::{RunOptions, Screen};
use super::outline::Outline;
use super::rich_text::{Span, TextBlock, text_width};
use super::sizes::Sizes;
use super::table::blocks;
use super::table::cells::PADDING;
use super::table::model::wanted_columns;
use super::table::plan::{Planner, TablePlan};
use super::time_axis::{AxisPlanner, TimeAxis};
use crate::model::{ProcessId, ProcessNames, Time};
use crate::scene::draw::magnify::magnify_rect;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::input::palette::Palette;
use crate::scene::input::scene_input::SceneInput;
use crate::sim::StateCell;

/// Up to this many processes all have a lane. With more, only `ACTIVE_LANES` do, and one last lane sums up the rest.
pub(super) const MAX_LANES: usize = 9;
const ACTIVE_LANES: usize = 5;
const TIGHT_LANE_PITCH: f32 = 21.0;
/// Two lanes may be this many times as far apart as usual, because all labels go in the one gap between them.
const PAIR_STRETCH: f32 = 1.7;
/// Beside the Timeline, a live table takes at most this share of the picture. With its discs, that leaves 70% to the lanes.
const MAX_LIVE_SHARE: f32 = 0.265;
/// On the page, any other table takes at most this share together with its discs, unless its columns need more.
const MAX_TABLE_SHARE: f32 = 0.3;
/// The side of the square in which a guide's figure shows its network.
const SHAPE_SIDE: f32 = 300.0;
const MAX_COLUMNS_BESIDE_SHAPE: usize = 3;
/// On a phone, the margin in which the indexes of a log are written.
const INDEX_MARGIN: f32 = 16.0;
/// A name that is wider than this, on a laptop, goes above its role instead of before it.
const MAX_SHORT_NAME: f32 = 40.0;
/// On a phone, lanes get no wider than this for the sake of a long word.
const MAX_NEEDED_PITCH: f32 = 110.0;
const MAX_ROLE_WIDTH: f32 = 108.0;

/// The positions in one picture, in its pixels. A position is given along time and across time.
#[derive(Clone, Debug)]
pub struct Geometry {
    pub(super) screen: Screen,
    pub(super) sizes: &'static Sizes,
    /// Whether a live clock drives the picture, which then has no current step.
    pub(super) is_live: bool,
    pub(super) is_exported: bool,
    /// The simulated time that a playground's diagram has scrolled to.
    pub time: Option<Time>,
    pub width: f32,
    pub height: f32,
    /// The factor by which the picture was enlarged after it was laid out.
    pub magnification: f32,
    /// Each process that has a lane, with its position across time.
    pub lanes: Vec<(ProcessId, f32)>,
    /// The lane that stands for all the processes without one.
    pub(super) others: Option<f32>,
    pub(super) pitch: f32,
    /// The position along time of the processes' discs, where the table begins. The now line goes no further.
    pub now: f32,
    /// The width of the processes' names, if they go before the roles.
    pub(super) name_width: Option<f32>,
    /// The area in which time passes.
    pub plot: Rect,
    pub table: Rect,
    pub(super) shape: Option<Rect>,
    pub(super) axis: TimeAxis,
    /// The room at the end of the legend that the page's controls take.
    pub(super) legend_inset: f32,
    /// Only a Timeline with tools measures this.
    pub span: VisibleSpan,
}

/// How much of the run a Timeline shows.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct VisibleSpan {
    /// The oldest event in view.
    pub first: u32,
    /// The length of a unit of the time axis, and the length at which the whole run would fit, px.
    pub unit: f32,
    pub fitting_unit: f32,
}

impl Geometry {
    pub(super) fn new(
        input: &SceneInput<'_>,
        outline: &Outline,
        options: &RunOptions,
        has_shape: bool,
        size: (f32, f32),
    ) -> (Geometry, TablePlan) {
        let (mut geometry, plan) = Geometry::without_axis(input, outline, options, has_shape, size);
        geometry.axis = geometry.axis_at(input, outline, options, input.event);
        (geometry, plan)
    }

    /// Everything but the positions of the events.
    pub(super) fn without_axis(
        input: &SceneInput<'_>,
        outline: &Outline,
        options: &RunOptions,
        has_shape: bool,
        (width, height): (f32, f32),
    ) -> (Geometry, TablePlan) {
        let (screen, sizes) = (options.screen, Sizes::of(options.screen));
        // A hidden legend lies just beyond the picture.
        let height = if options.hides_legend { height + sizes.legend } else { height };
        let (start, span) = match screen {
            Screen::Phone => (INDEX_MARGIN, width - INDEX_MARGIN - 2.0),
            _ => (sizes.header, height - sizes.header - sizes.legend),
        };
        let (processes, has_others) = shown_processes(input, options, span);
        let count = (processes.len() + usize::from(has_others)).max(1) as f32;
        let is_pair = processes.len() == 2 && matches!(screen, Screen::Laptop | Screen::Room);
        let pitch = (span / count).clamp(1.0, sizes.max_lane_pitch * if is_pair { PAIR_STRETCH } else { 1.0 });
        let first = start
            + if screen == Screen::Laptop || screen == Screen::Room {
                0.5 * pitch
            } else {
                0.5 * (span - pitch * (count - 1.0))
            };
        let mut geometry = Geometry {
            screen,
            sizes,
            is_live: options.clock.is_some(),
            is_exported: options.is_exported,
            time: None,
            width,
            height,
            magnification: 1.0,
            lanes: processes
                .iter()
                .zip(0u16..)
                .map(|(process, index)| (*process, first + f32::from(index) * pitch))
                .collect(),
            others: has_others.then_some(first + (count - 1.0) * pitch),
            pitch,
            now: 0.75 * width,
            name_width: None,
            plot: Rect::new(sizes.margin, 0.0, 0.75 * width - sizes.margin, height),
            table: Rect::default(),
            shape: None,
            axis: TimeAxis::default(),
            legend_inset: options.clock_switch_width + if options.has_zoom_control { sizes.zoom_control } else { 0.0 },
            span: VisibleSpan::default(),
        };
        if matches!(screen, Screen::Laptop | Screen::Room) && !options.hides_table {
            let end = blocks::space_rows(&mut geometry, &outline.samples, start, (span, count), 1.0);
            geometry.others = geometry.others.map(|others| end.map_or(others, |end| end + 0.5 * geometry.pitch));
        }
        let columns =
            if screen == Screen::Card || options.hides_table { Vec::new() } else { wanted_columns(input, outline) };
        let planner = Planner {
            columns: &columns,
            pairs: outline
                .samples
                .pairs
                .iter()
                .filter(|(process, _)| !input.is_hidden(*process) && !options.hides_table)
                .take(MAX_LANES)
                .collect(),
            mentioned: options.question.as_ref().map_or("", |question| &question.text),
            max_columns: if has_shape { MAX_COLUMNS_BESIDE_SHAPE } else { usize::MAX },
            is_live: outline.samples.live_width.is_some() && !options.hides_table,
            pitch: geometry.pitch,
            sizes,
        };
        let plan = match screen {
            Screen::Card => TablePlan::default(),
            Screen::Phone => geometry.divide_vertically(&planner, input.names()),
            Screen::Laptop | Screen::Room => geometry.divide_horizontally(input, outline, options, &planner, has_shape),
        };
        (geometry, plan)
    }

    fn divide_horizontally(
        &mut self,
        input: &SceneInput<'_>,
        outline: &Outline,
        options: &RunOptions,
        planner: &Planner<'_>,
        has_shape: bool,
    ) -> TablePlan {
        let (sizes, bottom) = (self.sizes, self.height - self.sizes.legend);
        let side = if has_shape { SHAPE_SIDE.min(0.28 * self.width) } else { 0.0 };
        let min_diagram = if has_shape { 0.88 * sizes.min_diagram } else { sizes.min_diagram }.min(0.48 * self.width);
        let overhang = self.disc_radius() + 18.0 * sizes.scale;
        let room = (self.width - side - min_diagram - overhang).max(80.0);
        let fixed = outline
            .samples
            .live_width
            .filter(|_| planner.is_live)
            .map(|width| (width * sizes.scale).min(options.table_share.unwrap_or(MAX_LIVE_SHARE) * self.width));
        let is_on_page = fixed.is_none() && !options.is_exported && !has_shape;
        let modest = is_on_page.then_some(MAX_TABLE_SHARE * self.width - overhang);
        let plan = planner.beside(fixed.unwrap_or(room), modest, input.names());
        self.now = (self.width - side - fixed.unwrap_or(plan.extent.min(room)) - overhang).round();
        self.table = Rect::new(self.now, 0.0, self.width - side - self.now, bottom);
        self.shape = has_shape.then(|| Rect::new(self.width - side + 8.0, 12.0, side - 16.0, (bottom - 24.0).max(1.0)));
        // Until the lanes have a start, roles are measured with their notes.
        self.plot = Rect::default();
        let names = input
            .lanes()
            .into_iter()
            .take(128)
            .map(|process| text_width(&input.names().of(process).to_string(), sizes.name()));
        let name_width = names.fold(0.0, f32::max);
        self.name_width = (name_width <= MAX_SHORT_NAME * sizes.scale).then_some(name_width);
        let widths = outline.samples.roles.iter().map(|(role, note)| self.role_text(role, note, Tone::Ink0).width());
        // In a live run, a role that comes up later must not push the events aside.
        let least =
            if planner.is_live { MAX_ROLE_WIDTH * sizes.scale } else { text_width("was leader", sizes.small()) };
        let role_width = widths.fold(least, f32::max);
        let names =
            self.name_width.map_or(name_width.min(1.3 * MAX_ROLE_WIDTH * sizes.scale).max(role_width), |width| {
                width + 10.0 + role_width
            });
        let start = (sizes.margin + names + 10.0).min(0.45 * self.now).round();
        self.plot =
            Rect::new(start, sizes.header - 6.0, (self.now - start).max(1.0), (bottom - sizes.header + 6.0).max(1.0));
        plan
    }

    fn divide_vertically(&mut self, planner: &Planner<'_>, names: ProcessNames<'_>) -> TablePlan {
        let (sizes, bottom) = (self.sizes, self.height - self.sizes.legend);
        let min_diagram = sizes.min_diagram.max(0.36 * (bottom - sizes.header));
        let plan = planner.below(self.width, bottom - sizes.header - min_diagram - self.disc_radius(), names);
        self.now = (bottom - plan.extent - self.disc_radius()).max(sizes.header + 40.0).round();
        self.table = Rect::new(0.0, self.now, self.width, (bottom - self.now).max(1.0));
        self.plot = Rect::new(0.0, sizes.header, self.width, self.now - sizes.header);
        plan
    }

    pub(super) fn axis_at(
        &self,
        input: &SceneInput<'_>,
        outline: &Outline,
        options: &RunOptions,
        event: u32,
    ) -> TimeAxis {
        let has_lane = |process: ProcessId| self.lane(process).is_some();
        let room = self.now - self.start() - 16.0 * self.sizes.scale;
        let planner = AxisPlanner {
            input,
            outline,
            options,
            palette: Palette::of(input),
            has_lane: &has_lane,
            room,
            sizes: self.sizes,
        };
        match options.last_planned_event {
            _ if options.is_scrolling_live() => planner.live_page(event),
            // Where the lanes change from step to step, no two steps can share a page.
            // Timestamps need the room that a page would leave for later events.
            Some(last) if !options.is_exported && self.others.is_none() && planner.stamp_gap(event) == 0.0 => {
                planner.page(event, last)
            }
            _ => planner.plan(event),
        }
    }

    /// The geometry between two steps, while the now line advances or the page turns.
    pub(super) fn scrolled(&self, input: &SceneInput<'_>, outline: &Outline, options: &RunOptions) -> Geometry {
        if let Some(shift) = self.axis.shift {
            let axis = self.axis.shifted(shift, self.disc_radius() + 8.0);
            return Geometry { axis, time: options.clock.map(|clock| clock.now), ..self.clone() };
        }
        if let Some(clock) = options.clock.filter(|_| options.is_scrolling_live()) {
            return Geometry {
                axis: self.axis.after(input.recording, clock.now.since(input.world.now()), self.sizes),
                time: Some(clock.now),
                ..self.clone()
            };
        }
        if options.scroll_lag <= 0.0 || input.event == 0 {
            return Geometry { axis: self.axis.toward_next(input.moment.fract()), ..self.clone() };
        }
        let before = self.axis_at(input, outline, options, input.event - 1);
        Geometry { axis: self.axis.scrolled(&before, self.disc_radius() + 8.0, options.scroll_lag), ..self.clone() }
    }

    /// A role with its note under it, as far as the lane has room.
    pub(super) fn role_text(&self, role: &str, note: &str, tone: Tone) -> TextBlock {
        let sizes = self.sizes;
        let (width, height) = if self.is_vertical() {
            (self.pitch - 2.0, 31.0)
        } else {
            (MAX_ROLE_WIDTH * sizes.scale, self.pitch - 2.0)
        };
        let has_two_lines =
            height >= 2.4 * sizes.label().size - 1.0 && (self.is_vertical() || self.name_width.is_some());
        let font = if self.is_vertical() { sizes.small() } else { sizes.label() }.weight(FontWeight::Label);
        let width = match (self.is_vertical(), has_two_lines) {
            (true, _) => width,
            (false, true) => width.max(longest_word(role, font)),
            (false, false) => 1.5 * width,
        };
        let role = TextBlock::wrapped(&[Span::new(role, font, tone)], width)
            .cut_to((width, if has_two_lines { height + 1.0 } else { 0.0 }));
        let note = TextBlock::line([Span::new(note, sizes.small(), Tone::Ink1)]);
        let has_room = self.is_vertical()
            || self.plot.w <= 0.0
            || sizes.margin + self.name_width.unwrap_or(0.0) + 12.0 + note.width() <= self.plot.x;
        if has_two_lines && role.line_count() <= 1 && note.width() <= width && has_room {
            role.above(note)
        } else {
            role
        }
    }

    /// The sizes of a table that has a row for each process. On a phone, it needs the taller headings of a laptop.
    pub(super) fn row_sizes(&self) -> &'static Sizes {
        if self.is_vertical() { Sizes::of(Screen::Laptop) } else { self.sizes }
    }

    /// Whether time runs down.
    pub fn is_vertical(&self) -> bool {
        self.screen == Screen::Phone
    }

    /// The position of a process's lane across time.
    pub fn lane(&self, process: ProcessId) -> Option<f32> {
        self.lanes.iter().find(|(lane, _)| *lane == process).map(|(_, across)| *across)
    }

    /// The position of an event along time.
    pub fn position(&self, event: u32) -> f32 {
        self.now - self.axis.distance(event)
    }

    /// The position of the now line along time.
    pub fn now_line(&self) -> f32 {
        self.now - self.axis.unused
    }

    /// Follows a finished Network picture that is enlarged by this factor.
    pub(super) fn magnify(&mut self, factor: f32) {
        for length in [&mut self.magnification, &mut self.width, &mut self.height, &mut self.now, &mut self.pitch] {
            *length *= factor;
        }
        self.lanes.iter_mut().for_each(|(_, across)| *across *= factor);
        magnify_rect(&mut self.plot, factor);
        magnify_rect(&mut self.table, factor);
    }

    /// The position along time at which the lanes start.
    pub fn start(&self) -> f32 {
        self.along(pt(self.plot.x, self.plot.y))
    }

    pub fn point(&self, along: f32, across: f32) -> Point {
        if self.is_vertical() { pt(across, along) } else { pt(along, across) }
    }

    pub(super) fn along(&self, point: Point) -> f32 {
        if self.is_vertical() { point.y } else { point.x }
    }

    /// A rectangle from its ends along time, and its middle and thickness across.
    pub(super) fn band(&self, (from, to): (f32, f32), middle: f32, thickness: f32) -> Rect {
        let (corner, size) = (self.point(from, middle - 0.5 * thickness), self.point((to - from).max(0.0), thickness));
        Rect::new(corner.x, corner.y, size.x, size.y)
    }

    /// The area before the table.
    pub fn past(&self) -> Rect {
        match self.is_vertical() {
            true => Rect::new(0.0, 0.0, self.width, self.now),
            false => Rect::new(0.0, 0.0, self.now, self.height - self.sizes.legend * self.magnification),
        }
    }

    pub(crate) fn disc_radius(&self) -> f32 {
        self.sizes.disc_radius.min(0.4 * self.pitch)
    }

    /// On a phone, the width at which no word of a role or a cell has to be cut.
    pub(super) fn min_width(&self, outline: &Outline, plan: &TablePlan) -> f32 {
        if !self.is_vertical() {
            return 0.0;
        }
        let font = self.sizes.small().weight(FontWeight::Strong);
        let roles =
            outline.samples.roles.iter().map(|(role, _)| longest_word(role, font.weight(FontWeight::Label)) + 3.0);
        let shown = outline
            .samples
            .columns
            .iter()
            .filter(|samples| plan.columns.iter().any(|planned| planned.column.name == samples.column.name));
        let values = shown.flat_map(|samples| &samples.cells).filter_map(|(cell, _)| match cell {
            StateCell::Value(item) | StateCell::Gauge(item, _) => {
                Some(longest_word(&item.value, font) + 2.0 * PADDING.x + 3.0)
            }
            _ => None,
        });
        let pitch = roles.chain(values).fold(self.sizes.min_lane_pitch, f32::max).min(MAX_NEEDED_PITCH);
        INDEX_MARGIN + 2.0 + (self.lanes.len() + usize::from(self.others.is_some())) as f32 * pitch.ceil()
    }
}

fn longest_word(text: &str, font: Font) -> f32 {
    text.split_inclusive([' ', '-'])
        .map(str::trim_end)
        .map(|word| text_width(word, font))
        .fold(0.0, f32::max)
        .min(14.0 * font.size)
}

/// The processes that get a lane, and whether there are others. `span` is the room for lanes across time.
fn shown_processes(input: &SceneInput<'_>, options: &RunOptions, span: f32) -> (Vec<ProcessId>, bool) {
    let mut all = input.lanes();
    let fitting = match options.screen {
        Screen::Phone => MAX_LANES,
        Screen::Card => 2 * MAX_LANES,
        _ if options.has_tight_lanes => MAX_LANES.min((span / TIGHT_LANE_PITCH) as usize).max(4),
        screen => MAX_LANES.min((span / Sizes::of(screen).min_lane_pitch) as usize).max(4),
    };
    let has_room = options.is_exported && all.len() as f32 * Sizes::of(options.screen).min_lane_pitch <= span;
    // A cut goes through every lane.
    if all.len() <= fitting || has_room || !options.cuts.is_empty() {
        return (all, false);
    }
    let recording = input.recording;
    // In a live run, the processes that acted last change too quickly.
    let recent = (input.event.saturating_sub(96)..=input.event).rev().filter(|_| options.clock.is_none());
    let recent = recent.filter_map(|event| recording.row(event));
    let exchange = recent.flat_map(|row| {
        let receivers = (row.first_sent..row.first_sent + u32::from(row.sent.min(2)))
            .filter_map(|serial| recording.message(serial));
        let sender = recording.message(row.message).map(|message| message.id.from);
        row.at_process().into_iter().chain(sender).chain(receivers.map(|message| message.id.to))
    });
    let named = options
        .question
        .as_ref()
        .and_then(|question| question.about)
        .into_iter()
        .chain(options.pinned_lanes.iter().copied());
    let usual = if options.screen == Screen::Phone { ACTIVE_LANES - 1 } else { ACTIVE_LANES };
    let count = usual.max(options.pinned_lanes.len() + 2).min(fitting - 1);
    let mut active: Vec<ProcessId> = Vec::new();
    let of_landmarks = options.landmarks.kept_at(input.event).rev().filter_map(|it| recording.row(it)?.at_process());
    for process in named.chain(exchange.clone().take(2)).chain(of_landmarks).chain(exchange).chain(all.iter().copied())
    {
        if active.len() < count && !active.contains(&process) && !input.is_hidden(process) {
            active.push(process);
        }
    }
    all.retain(|process| active.contains(process));
    (all, true)
}

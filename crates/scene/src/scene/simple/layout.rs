//! Layout of a simple picture: lanes, events, the playhead, and the buttons beyond it.

use super::columns::Column;
use super::now_panel::NowPanel;
use super::options::{Options, Screen};
use super::paper;
use crate::model::ProcessId;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::input::scene_input::SceneInput;

/// The measures of a screen, in pixels.
#[derive(Debug)]
pub struct Sizes {
    /// Font sizes: of process names, of secondary text, and of event labels.
    pub name_font: f32,
    pub small_font: f32,
    pub label_font: f32,
    /// Greatest size of marks; 1 is their size in the *All tools* view.
    pub max_mark_scale: f32,
    pub lifeline_width: f32,
    /// Start of the names, start of the lanes, and the distance from there to the first event.
    pub name_start: f32,
    pub lane_start: f32,
    pub lead_in: f32,
    /// Minimum and usual distance between events.
    pub min_step: f32,
    pub usual_step: f32,
    /// Height of the playhead's sign above the sheet.
    pub top_margin: f32,
    /// Greatest distance between lanes.
    pub max_lane_pitch: f32,
    /// A button's width and height, the pitch of buttons, and their margin to the edge of the picture.
    pub button: [f32; 4],
}

const LAPTOP: Sizes = Sizes {
    name_font: 18.0,
    small_font: 13.0,
    label_font: 15.0,
    max_mark_scale: 1.6,
    lifeline_width: 2.5,
    name_start: 24.0,
    lane_start: 64.0,
    lead_in: 24.0,
    min_step: 36.0,
    usual_step: 92.0,
    top_margin: 16.0,
    max_lane_pitch: 170.0,
    button: [264.0, 52.0, 72.0, 32.0],
};

const PHONE: Sizes = Sizes {
    small_font: 12.0,
    max_mark_scale: 1.5,
    name_start: 27.0,
    lane_start: 0.0,
    max_lane_pitch: 120.0,
    min_step: 30.0,
    usual_step: 82.0,
    top_margin: 0.0,
    button: [112.0, 56.0, 129.0, 10.0],
    ..LAPTOP
};

const PROJECTOR: Sizes = Sizes {
    name_font: 30.0,
    small_font: 22.0,
    label_font: 24.0,
    max_mark_scale: 2.3,
    lifeline_width: 2.6,
    name_start: 32.0,
    lane_start: 84.0,
    lead_in: 32.0,
    min_step: 42.0,
    usual_step: 120.0,
    top_margin: 26.0,
    max_lane_pitch: 230.0,
    button: [310.0, 80.0, 112.0, 24.0],
};

const THUMBNAIL: Sizes = Sizes {
    max_mark_scale: 0.9,
    lifeline_width: 2.0,
    name_start: 0.0,
    lane_start: 16.0,
    lead_in: 24.0,
    min_step: 19.0,
    usual_step: 40.0,
    top_margin: 0.0,
    max_lane_pitch: 36.0,
    ..LAPTOP
};

/// Width of the now panel, right of the playhead, px: timers or counts, and the buttons.
const PANEL_WIDTH: f32 = 606.0;
const PROJECTOR_PANEL_WIDTH: f32 = 580.0;
/// Height of the now panel on a phone, where it is below the playhead, px.
const PHONE_PANEL_HEIGHT: f32 = 176.0;
/// Width of the now panel, and its height on a phone, if it shows a ring, a tree or a grid of all processes, px.
const OVERVIEW_WIDTH: f32 = 726.0;
const PHONE_OVERVIEW_HEIGHT: f32 = 296.0;
/// Share of a projector's width that a picture of all processes takes.
const PROJECTOR_OVERVIEW_SHARE: f32 = 0.54;

/// Distance from the playhead to the answer buttons, px.
const ANSWER_GAP: f32 = 170.0;
const PROJECTOR_ANSWER_GAP: f32 = 70.0;

/// Distance of a phone's buttons under the playhead.
const PHONE_BUTTON_GAP: f32 = 110.0;

/// The geometry of one picture. Points are in its pixels.
#[derive(Clone, Debug)]
pub struct Layout {
    screen: Screen,
    sizes: &'static Sizes,
    /// Whether there is a now panel, with what the processes wait for or hold.
    is_watched: bool,
    width: f32,
    height: f32,
    /// Size of marks; 1 is their size in the *All tools* view.
    pub(super) mark_scale: f32,
    /// Distance between lanes, px.
    pub(super) lane_pitch: f32,
    lanes: Vec<(ProcessId, f32)>,
    /// Columns of the events. Invariant: none is for the start event, and none lies after the playhead.
    pub(super) columns: Vec<Column>,
    playhead: f32,
    /// Content of the now panel, right of the playhead, and the area for its picture of all processes.
    pub(super) now_panel: NowPanel,
    pub(super) overview_area: Rect,
}

impl Layout {
    /// The geometry of [`super::simple`] for the same values.
    pub fn of(input: &SceneInput<'_>, options: &Options, width: f32, height: f32) -> Layout {
        let (screen, sizes) = (options.screen, sizes(options.screen));
        let is_watched = options.now_panel.is_some();
        let mut now_panel = if is_watched { NowPanel::for_run(input) } else { NowPanel::Rows };
        let playhead = playhead_position(options, now_panel.is_overview(), (width, height));
        let shown = match is_watched {
            true => {
                paper::lanes(input, now_panel.is_overview(), (playhead - sizes.lane_start) * 1.6 / sizes.max_mark_scale)
            }
            // In a question all lanes are shown, since any process may be the answer.
            false => input.lanes(),
        };
        let across = if screen == Screen::Phone { width } else { height - sizes.top_margin };
        let count = shown.len().max(1) as f32;
        // The first disc keeps clear of the playhead's flag.
        let flag_clearance = if sizes.top_margin > 0.0 {
            (2.15 * sizes.label_font - sizes.top_margin - 0.18 * across / count).max(0.0)
        } else {
            0.0
        };
        let pitch = ((across - flag_clearance) / count).min(sizes.max_lane_pitch);
        let first_lane = sizes.top_margin + (across + flag_clearance - pitch * (count - 1.0)) / 2.0;
        let lanes: Vec<(ProcessId, f32)> =
            shown.into_iter().zip(0u16..).map(|(process, n)| (process, first_lane + f32::from(n) * pitch)).collect();
        let full_size_pitch = match screen {
            Screen::Card => 20.0,
            Screen::Room => 110.0,
            _ => 45.0,
        };
        let mark_scale = (pitch / full_size_pitch).clamp(0.25, 1.0) * sizes.max_mark_scale;
        let columns = paper::columns(input, options, &lanes, playhead, sizes);
        let overview = overview_area(
            screen,
            options.now_panel.as_ref().map_or(0.0, |panel| panel.buttons_width),
            playhead,
            (width, height),
        );
        now_panel.fit(&overview, screen);
        Layout {
            screen,
            sizes,
            is_watched,
            width,
            height,
            mark_scale,
            lane_pitch: pitch,
            lanes,
            columns,
            playhead,
            now_panel,
            overview_area: overview,
        }
    }

    pub(super) fn sizes(&self) -> &'static Sizes {
        self.sizes
    }

    /// Is the run watched, without a question?
    pub(super) fn is_watched(&self) -> bool {
        self.is_watched
    }

    pub(super) fn is_presenting(&self) -> bool {
        self.screen == Screen::Room
    }

    /// Does time run down?
    pub fn is_vertical(&self) -> bool {
        self.screen == Screen::Phone
    }

    pub(super) fn is_thumbnail(&self) -> bool {
        self.screen == Screen::Card
    }

    /// Position of the playhead along time: its x, on a phone its y.
    pub fn playhead(&self) -> f32 {
        self.playhead
    }

    /// Position of a process's lane: its y, on a phone its x. `None` if it is hidden.
    pub fn lane(&self, process: ProcessId) -> Option<f32> {
        self.lanes.iter().find(|(lane, _)| *lane == process).map(|(_, at)| *at)
    }

    /// The lanes from the first on, each with its position across time, px.
    pub fn lanes(&self) -> &[(ProcessId, f32)] {
        &self.lanes
    }

    /// Size of text and gaps in the now panel, as a factor on a laptop's.
    pub(super) fn panel_scale(&self) -> f32 {
        if self.is_presenting() { 1.5 } else { 1.0 }
    }

    /// Position of a point along time, px.
    pub(super) fn along_of(&self, point: Point) -> f32 {
        if self.is_vertical() { point.y } else { point.x }
    }

    /// The direction of time.
    pub(super) fn time_direction(&self) -> Point {
        if self.is_vertical() { pt(0.0, 1.0) } else { pt(1.0, 0.0) }
    }

    pub(super) fn point(&self, along: f32, across: f32) -> Point {
        if self.is_vertical() { pt(across, along) } else { pt(along, across) }
    }

    /// A rectangle from its ends along time, and its middle and thickness across.
    pub(super) fn band_rect(&self, from: f32, to: f32, middle: f32, thickness: f32) -> Rect {
        let length = (to - from).max(0.0);
        match self.is_vertical() {
            true => Rect::new(middle - thickness / 2.0, from, thickness, length),
            false => Rect::new(from, middle - thickness / 2.0, length, thickness),
        }
    }

    /// White area of the picture: the past.
    pub fn sheet(&self) -> Rect {
        match self.is_vertical() {
            true => Rect::new(0.0, 0.0, self.width, self.playhead),
            false => Rect::new(0.0, self.sizes().top_margin, self.playhead, self.height - self.sizes().top_margin),
        }
    }

    /// The part of the sheet in which time passes.
    pub(super) fn plot(&self) -> Rect {
        let (sheet, start) = (self.sheet(), self.sizes().lane_start);
        match self.is_vertical() {
            true => Rect::new(0.0, start, sheet.w, (sheet.h - start).max(0.0)),
            false => Rect::new(start, sheet.y, (sheet.w - start).max(0.0), sheet.h),
        }
    }

    /// Position of an event along time, px. An event without a column takes that of the one before it.
    pub(super) fn position_of_event(&self, event: u32) -> f32 {
        let after = self.columns.partition_point(|column| column.first <= event);
        match after.checked_sub(1).and_then(|index| self.columns.get(index)) {
            Some(column) => column.position,
            None => self.columns.first().map_or(self.sizes().lane_start, |first| first.position - self.sizes().lead_in),
        }
    }

    /// Is the event part of a folded stretch?
    pub(super) fn is_folded(&self, event: u32) -> bool {
        let column = self.columns.get(self.columns.partition_point(|column| column.last < event));
        column.is_some_and(|column| column.is_folded() && column.first <= event)
    }

    /// The middle of an event's mark.
    pub fn event(&self, event: u32, process: ProcessId) -> Option<Point> {
        self.lane(process).map(|across| self.point(self.position_of_event(event), across))
    }

    /// The first event of the picture.
    pub(super) fn first_event(&self) -> u32 {
        let start = self.sizes().lane_start;
        let first_visible = self.columns.iter().find(|column| column.position >= start);
        first_visible.or(self.columns.last()).map_or(0, |column| column.first)
    }

    /// Boxes of `count` buttons beyond the playhead. On a phone they form a row; elsewhere a column, centred on the
    /// lane of the process as far as it fits.
    pub fn buttons(&self, process: ProcessId, count: usize) -> Vec<Rect> {
        let [width, height, pitch, margin] = self.sizes().button;
        let count = count.max(1) as f32;
        if self.is_vertical() {
            let gap = pitch - width;
            let width = (self.width - 2.0 * margin - gap * (count - 1.0)) / count;
            let button_at =
                |n: f32| Rect::new(margin + n * (width + gap), self.playhead + PHONE_BUTTON_GAP, width, height);
            return (0..count as u16).map(|n| button_at(f32::from(n))).collect();
        }
        let (top, space) = (self.sizes().top_margin + 8.0, self.height - self.sizes().top_margin - 16.0);
        let pitch = pitch.min(space / count);
        let height = height.min(pitch - 8.0);
        let length = pitch * (count - 1.0) + height;
        let middle = self.lane(process).unwrap_or(top + space / 2.0);
        let first_y = (middle - length / 2.0).min(top + space - length).max(top);
        let button_at = |n: f32| Rect::new(self.width - margin - width, first_y + n * pitch, width, height);
        (0..count as u16).map(|n| button_at(f32::from(n))).collect()
    }

    /// The area of a button on the lane of a process or, if that is `taken`, the nearest free one.
    pub fn button_beside(&self, process: ProcessId, taken: &[Rect]) -> Rect {
        let Some(preferred) = self.buttons(process, 1).pop() else { return Rect::default() };
        if self.is_vertical() {
            return taken
                .iter()
                .fold(preferred, |preferred, other| Rect { y: preferred.y.max(other.bottom() + 12.0), ..preferred });
        }
        let gap = self.sizes().button[2] - self.sizes().button[1];
        let is_free = |area: &Rect| {
            let within = area.y >= self.sizes().top_margin && area.bottom() <= self.height;
            within && !taken.iter().any(|other| area.inflate(0.4 * gap).intersects(other))
        };
        let adjacent_ys = taken.iter().flat_map(|other| [other.y - gap - preferred.h, other.bottom() + gap]);
        let candidates = [preferred.y].into_iter().chain(adjacent_ys).map(|y| Rect { y, ..preferred }).filter(is_free);
        candidates.min_by(|a, b| (a.y - preferred.y).abs().total_cmp(&(b.y - preferred.y).abs())).unwrap_or(preferred)
    }

    /// Lower end of the flag “now” at the top of the playhead.
    pub(super) fn now_flag_bottom(&self) -> f32 {
        if self.is_vertical() { 0.0 } else { 2.15 * self.sizes().label_font }
    }

    /// Radius of a process's disc on the playhead, px.
    pub(super) fn disc_radius(&self) -> f32 {
        if self.is_thumbnail() { 0.0 } else { (1.22 * self.sizes().name_font).min(0.32 * self.lane_pitch) }
    }

    /// The point at which a connector meets a button.
    pub fn connector_end(&self, button: &Rect) -> Point {
        match self.is_vertical() {
            true => pt(button.centre().x, button.y - 2.0),
            false => pt(button.x - 1.0, button.centre().y),
        }
    }
}

/// Area for one picture of all processes: after the discs on the playhead, below a heading, and before the buttons.
fn overview_area(screen: Screen, buttons_width: f32, playhead: f32, (width, height): (f32, f32)) -> Rect {
    let (gap, heading_height, margin) = match screen {
        Screen::Room => (62.0, 48.0, 24.0),
        _ => (44.0, 34.0, 10.0),
    };
    match screen {
        Screen::Phone => {
            Rect::new(12.0, playhead + gap, width - 24.0, (height - buttons_width - playhead - gap - 26.0).max(1.0))
        }
        _ => Rect::new(
            playhead + gap,
            heading_height,
            (width - buttons_width.max(margin) - playhead - gap).max(1.0),
            height - heading_height - margin,
        ),
    }
}

fn sizes(screen: Screen) -> &'static Sizes {
    match screen {
        Screen::Laptop => &LAPTOP,
        Screen::Phone => &PHONE,
        Screen::Room => &PROJECTOR,
        Screen::Card => &THUMBNAIL,
    }
}

/// Position of the playhead along time, constant throughout a run. `has_overview`: the now panel is a picture of all
/// processes.
fn playhead_position(options: &Options, has_overview: bool, (width, height): (f32, f32)) -> f32 {
    let [button_width, button_height, _, margin] = sizes(options.screen).button;
    let answers_x = width - margin - button_width;
    match (options.screen, &options.now_panel) {
        (Screen::Card, _) => 0.75 * width,
        (Screen::Phone, None) if options.question.is_none() => height - 60.0,
        (Screen::Phone, None) => (height - PHONE_BUTTON_GAP - button_height - 42.0).max(0.5 * height),
        (_, None) if options.question.is_none() => (width - ANSWER_GAP).max(0.5 * width),
        (Screen::Room, None) => (answers_x - PROJECTOR_ANSWER_GAP).max(0.4 * width),
        (Screen::Laptop, None) => (answers_x - ANSWER_GAP).max(0.5 * width),
        (Screen::Phone, Some(panel)) if has_overview => {
            (height - PHONE_OVERVIEW_HEIGHT - panel.buttons_width).max(0.36 * height)
        }
        (Screen::Phone, Some(panel)) => (height - PHONE_PANEL_HEIGHT - panel.buttons_width).max(0.5 * height),
        (Screen::Room, Some(_)) if has_overview => (1.0 - PROJECTOR_OVERVIEW_SHARE) * width,
        (Screen::Room, Some(_)) => (width - PROJECTOR_PANEL_WIDTH).max(0.5 * width),
        (Screen::Laptop, Some(_)) if has_overview => (width - OVERVIEW_WIDTH).max(0.4 * width),
        (Screen::Laptop, Some(_)) => (width - PANEL_WIDTH).max(0.5 * width),
    }
}

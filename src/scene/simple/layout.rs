//! Layout of a simple picture: lanes, events, the playhead, and the buttons beyond it.

use super::beyond::Beyond;
use super::columns::Column;
use super::options::{Options, Screen};
use super::paper;
use crate::model::ProcessId;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::input::scene_input::SceneInput;

/// The measures of a screen, in pixels.
#[derive(Debug)]
pub struct Sizes {
    pub id: f32,
    pub role: f32,
    pub word: f32,
    /// Greatest size of marks; 1 is their size in the workbench.
    pub marks: f32,
    pub lifeline: f32,
    /// Start of the names, start of the lanes, and the distance from there to the first event.
    pub left: f32,
    pub start: f32,
    pub lead: f32,
    /// From one event to the next: at least, and usually.
    pub least: f32,
    pub usual: f32,
    /// Height of the playhead's sign above the sheet.
    pub above: f32,
    /// From one lane to the next, at most.
    pub pitch: f32,
    /// A button: its width and height, how far the next one is, and how far the edge of the picture.
    pub button: [f32; 4],
}

const LAPTOP: Sizes = Sizes {
    id: 18.0,
    role: 13.0,
    word: 15.0,
    marks: 1.6,
    lifeline: 2.5,
    left: 24.0,
    start: 64.0,
    lead: 24.0,
    least: 36.0,
    usual: 92.0,
    above: 16.0,
    pitch: 170.0,
    button: [264.0, 52.0, 72.0, 32.0],
};

const PHONE: Sizes = Sizes {
    role: 12.0,
    marks: 1.5,
    left: 27.0,
    start: 0.0,
    pitch: 120.0,
    least: 30.0,
    usual: 82.0,
    above: 0.0,
    button: [112.0, 56.0, 129.0, 10.0],
    ..LAPTOP
};

const ROOM: Sizes = Sizes {
    id: 30.0,
    role: 22.0,
    word: 24.0,
    marks: 2.3,
    lifeline: 2.6,
    left: 32.0,
    start: 84.0,
    lead: 32.0,
    least: 42.0,
    usual: 120.0,
    above: 26.0,
    pitch: 230.0,
    button: [310.0, 80.0, 112.0, 24.0],
};

const CARD: Sizes = Sizes {
    marks: 0.9,
    lifeline: 2.0,
    left: 0.0,
    start: 16.0,
    lead: 24.0,
    least: 19.0,
    usual: 40.0,
    above: 0.0,
    pitch: 36.0,
    ..LAPTOP
};

/// Width right of now, px: timers or counts, and the buttons.
const BEYOND: f32 = 606.0;
const BEYOND_IN_A_ROOM: f32 = 580.0;
/// Height under now on a phone, px.
const UNDER_NOW: f32 = 176.0;
/// Width right of now, and height under it on a phone, for a ring, a tree or a field of all processes, px.
const BEYOND_WITH_ALL: f32 = 726.0;
const UNDER_NOW_WITH_ALL: f32 = 296.0;
/// Share of a projector's width right of now for a picture of all processes.
const OF_A_ROOM_WITH_ALL: f32 = 0.54;

/// Width of the ways from now to the answers, px.
const WAYS: f32 = 170.0;
const WAYS_IN_A_ROOM: f32 = 70.0;

/// Distance of a phone's buttons under the playhead.
const UNDER: f32 = 110.0;

/// The geometry of one picture. Points are in its pixels.
#[derive(Clone, Debug)]
pub struct Layout {
    screen: Screen,
    sizes: &'static Sizes,
    /// Whether what the processes wait for or hold stands beyond now.
    watched: bool,
    width: f32,
    height: f32,
    /// Size of marks; 1 is their size in the workbench.
    pub(super) marks: f32,
    /// From one lane to the next.
    pub(super) pitch: f32,
    lanes: Vec<(ProcessId, f32)>,
    /// Events on the paper. Invariant: none is the start, and none lies after the playhead.
    pub(super) columns: Vec<Column>,
    playhead: f32,
    /// What stands beyond the line of now, and where.
    pub(super) beyond: Beyond,
    pub(super) beside: Rect,
}

impl Layout {
    /// The geometry of [`super::simple`] for the same values.
    pub fn of(input: &SceneInput<'_>, options: &Options, width: f32, height: f32) -> Layout {
        let (screen, sizes) = (options.screen, sizes(options.screen));
        let watched = options.now.is_some();
        let mut beyond = if watched { Beyond::of(input) } else { Beyond::Rows };
        let playhead = playhead(options, beyond.shows_all(), (width, height));
        let shown = match watched {
            true => paper::lanes(input, beyond.shows_all(), (playhead - sizes.start) * 1.6 / sizes.marks),
            // Any of them may be an answer.
            false => input.lanes(),
        };
        let across = if screen == Screen::Phone { width } else { height - sizes.above };
        let count = shown.len().max(1) as f32;
        // The first disc keeps off the sign of now.
        let clear =
            if sizes.above > 0.0 { (2.15 * sizes.word - sizes.above - 0.18 * across / count).max(0.0) } else { 0.0 };
        let pitch = ((across - clear) / count).min(sizes.pitch);
        let first = sizes.above + (across + clear - pitch * (count - 1.0)) / 2.0;
        let lanes: Vec<(ProcessId, f32)> =
            shown.into_iter().zip(0u16..).map(|(process, n)| (process, first + f32::from(n) * pitch)).collect();
        let close = match screen {
            Screen::Card => 20.0,
            Screen::Room => 110.0,
            _ => 45.0,
        };
        let marks = (pitch / close).clamp(0.25, 1.0) * sizes.marks;
        let columns = paper::columns(input, options, &lanes, playhead, sizes);
        let beside = beside(screen, options.now.as_ref().map_or(0.0, |now| now.acts), playhead, (width, height));
        beyond.fit(&beside, screen);
        Layout { screen, sizes, watched, width, height, marks, pitch, lanes, columns, playhead, beyond, beside }
    }

    pub(super) fn sizes(&self) -> &'static Sizes {
        self.sizes
    }

    /// Is the run watched, without a question?
    pub(super) fn is_watched(&self) -> bool {
        self.watched
    }

    pub(super) fn is_room(&self) -> bool {
        self.screen == Screen::Room
    }

    /// Does time run down?
    pub fn is_down(&self) -> bool {
        self.screen == Screen::Phone
    }

    pub(super) fn is_card(&self) -> bool {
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

    /// The lanes from the first on, each with its place.
    pub fn lanes(&self) -> &[(ProcessId, f32)] {
        &self.lanes
    }

    /// Size of text and gaps right of now, as a factor on a laptop's.
    pub(super) fn scale(&self) -> f32 {
        if self.is_room() { 1.5 } else { 1.0 }
    }

    /// Position of a point along time, px.
    pub(super) fn along_of(&self, point: Point) -> f32 {
        if self.is_down() { point.y } else { point.x }
    }

    /// The direction of time.
    pub(super) fn time(&self) -> Point {
        if self.is_down() { pt(0.0, 1.0) } else { pt(1.0, 0.0) }
    }

    pub(super) fn point(&self, along: f32, across: f32) -> Point {
        if self.is_down() { pt(across, along) } else { pt(along, across) }
    }

    /// A box from its ends along time and its middle and breadth across.
    pub(super) fn span(&self, from: f32, to: f32, middle: f32, breadth: f32) -> Rect {
        let length = (to - from).max(0.0);
        match self.is_down() {
            true => Rect::new(middle - breadth / 2.0, from, breadth, length),
            false => Rect::new(from, middle - breadth / 2.0, length, breadth),
        }
    }

    /// White area of the picture: the past.
    pub fn sheet(&self) -> Rect {
        match self.is_down() {
            true => Rect::new(0.0, 0.0, self.width, self.playhead),
            false => Rect::new(0.0, self.sizes().above, self.playhead, self.height - self.sizes().above),
        }
    }

    /// The part of the sheet in which time passes.
    pub(super) fn plot(&self) -> Rect {
        let (sheet, start) = (self.sheet(), self.sizes().start);
        match self.is_down() {
            true => Rect::new(0.0, start, sheet.w, (sheet.h - start).max(0.0)),
            false => Rect::new(start, sheet.y, (sheet.w - start).max(0.0), sheet.h),
        }
    }

    /// The place of an event along time. One that has no mark stands at what was before it.
    pub(super) fn along(&self, event: u32) -> f32 {
        let after = self.columns.partition_point(|column| column.first <= event);
        match after.checked_sub(1).and_then(|place| self.columns.get(place)) {
            Some(column) => column.at,
            None => self.columns.first().map_or(self.sizes().start, |first| first.at - self.sizes().lead),
        }
    }

    /// Is the event part of a folded stretch?
    pub(super) fn is_folded(&self, event: u32) -> bool {
        let column = self.columns.get(self.columns.partition_point(|column| column.last < event));
        column.is_some_and(|column| column.is_stretch() && column.first <= event)
    }

    /// The middle of an event's mark.
    pub fn event(&self, event: u32, process: ProcessId) -> Option<Point> {
        self.lane(process).map(|across| self.point(self.along(event), across))
    }

    /// The first event of the picture.
    pub(super) fn first(&self) -> u32 {
        let start = self.sizes().start;
        let seen = self.columns.iter().find(|column| column.at >= start);
        seen.or(self.columns.last()).map_or(0, |column| column.first)
    }

    /// Boxes of `count` buttons beyond the playhead. On a phone they form a row; elsewhere a column, centred on the
    /// lane of the process as far as it fits.
    pub fn buttons(&self, process: ProcessId, count: usize) -> Vec<Rect> {
        let [width, height, pitch, edge] = self.sizes().button;
        let count = count.max(1) as f32;
        if self.is_down() {
            let gap = pitch - width;
            let width = (self.width - 2.0 * edge - gap * (count - 1.0)) / count;
            let place = |n: f32| Rect::new(edge + n * (width + gap), self.playhead + UNDER, width, height);
            return (0..count as u16).map(|n| place(f32::from(n))).collect();
        }
        let (top, room) = (self.sizes().above + 8.0, self.height - self.sizes().above - 16.0);
        let pitch = pitch.min(room / count);
        let height = height.min(pitch - 8.0);
        let length = pitch * (count - 1.0) + height;
        let middle = self.lane(process).unwrap_or(top + room / 2.0);
        let first = (middle - length / 2.0).min(top + room - length).max(top);
        let place = |n: f32| Rect::new(self.width - edge - width, first + n * pitch, width, height);
        (0..count as u16).map(|n| place(f32::from(n))).collect()
    }

    /// The box of a button on the lane of a process, beside those that are taken: on the nearest place that is free.
    pub fn button_beside(&self, process: ProcessId, taken: &[Rect]) -> Rect {
        let Some(own) = self.buttons(process, 1).pop() else { return Rect::default() };
        if self.is_down() {
            return taken.iter().fold(own, |own, other| Rect { y: own.y.max(other.bottom() + 12.0), ..own });
        }
        let gap = self.sizes().button[2] - self.sizes().button[1];
        let is_free = |place: &Rect| {
            let within = place.y >= self.sizes().above && place.bottom() <= self.height;
            within && !taken.iter().any(|other| place.inflate(0.4 * gap).intersects(other))
        };
        let beside = taken.iter().flat_map(|other| [other.y - gap - own.h, other.bottom() + gap]);
        let places = [own.y].into_iter().chain(beside).map(|y| Rect { y, ..own }).filter(is_free);
        places.min_by(|a, b| (a.y - own.y).abs().total_cmp(&(b.y - own.y).abs())).unwrap_or(own)
    }

    /// Lower end of the sign “now” over its line.
    pub(super) fn now_sign(&self) -> f32 {
        if self.is_down() { 0.0 } else { 2.15 * self.sizes().word }
    }

    /// Radius of a process on the line of now, px.
    pub(super) fn disc(&self) -> f32 {
        if self.is_card() { 0.0 } else { (1.22 * self.sizes().id).min(0.32 * self.pitch) }
    }

    /// End of the line to a button.
    pub fn way_to(&self, button: &Rect) -> Point {
        match self.is_down() {
            true => pt(button.centre().x, button.y - 2.0),
            false => pt(button.x - 1.0, button.centre().y),
        }
    }
}

/// Area for one picture of all processes: beyond the discs on the line of now, under a heading, and before the buttons.
fn beside(screen: Screen, acts: f32, now: f32, (width, height): (f32, f32)) -> Rect {
    let (clear, heading, edge) = match screen {
        Screen::Room => (62.0, 48.0, 24.0),
        _ => (44.0, 34.0, 10.0),
    };
    match screen {
        Screen::Phone => Rect::new(12.0, now + clear, width - 24.0, (height - acts - now - clear - 26.0).max(1.0)),
        _ => Rect::new(now + clear, heading, (width - acts.max(edge) - now - clear).max(1.0), height - heading - edge),
    }
}

fn sizes(screen: Screen) -> &'static Sizes {
    match screen {
        Screen::Laptop => &LAPTOP,
        Screen::Phone => &PHONE,
        Screen::Room => &ROOM,
        Screen::Card => &CARD,
    }
}

/// Position of now along time, which it keeps throughout a run. `with_all`: a picture of all processes stands beyond it.
fn playhead(options: &Options, with_all: bool, (width, height): (f32, f32)) -> f32 {
    let [button_width, button_height, _, edge] = sizes(options.screen).button;
    let answers = width - edge - button_width;
    match (options.screen, &options.now) {
        (Screen::Card, _) => 0.75 * width,
        (Screen::Phone, None) if options.question.is_none() => height - 60.0,
        (Screen::Phone, None) => (height - UNDER - button_height - 42.0).max(0.5 * height),
        (_, None) if options.question.is_none() => (width - WAYS).max(0.5 * width),
        (Screen::Room, None) => (answers - WAYS_IN_A_ROOM).max(0.4 * width),
        (Screen::Laptop, None) => (answers - WAYS).max(0.5 * width),
        (Screen::Phone, Some(now)) if with_all => (height - UNDER_NOW_WITH_ALL - now.acts).max(0.36 * height),
        (Screen::Phone, Some(now)) => (height - UNDER_NOW - now.acts).max(0.5 * height),
        (Screen::Room, Some(_)) if with_all => (1.0 - OF_A_ROOM_WITH_ALL) * width,
        (Screen::Room, Some(_)) => (width - BEYOND_IN_A_ROOM).max(0.5 * width),
        (Screen::Laptop, Some(_)) if with_all => (width - BEYOND_WITH_ALL).max(0.4 * width),
        (Screen::Laptop, Some(_)) => (width - BEYOND).max(0.5 * width),
    }
}

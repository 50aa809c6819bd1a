//! The released Simple view, as an adapter over the run view.

pub use super::simple_options::{Line, NowPanelOptions, Options, Way};
pub use crate::scene::run_view::options::{Cut, CutKind, Screen};
pub use crate::scene::run_view::thumbnail;
pub use crate::scene::words::symbols::sign_meaning;

use crate::model::ProcessId;
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::geometry::Geometry;
use crate::scene::run_view::options::{QuestionMarks, RunOptions};
use crate::scene::run_view::outline::{ColumnChoice, Outline};
use crate::scene::run_view::{RunPicture, run_view};
use crate::scene::words::narration::narration;

const BUTTON_WIDTH: f32 = 264.0;
const BUTTON_HEIGHT: f32 = 52.0;
const BUTTON_GAP: f32 = 12.0;

/// Draws the run up to the current step at this size, in pixels.
pub fn simple(input: &SceneInput<'_>, options: &Options, width: f32, height: f32) -> DisplayList {
    draw(input, options, (width, height)).list
}

/// An event in a word or two, such as "crashes".
pub fn event_text(input: &SceneInput<'_>, event: u32) -> String {
    narration(input.recording, event).caption
}

fn draw(input: &SceneInput<'_>, options: &Options, size: (f32, f32)) -> RunPicture {
    let question = options.question.map(|stop| QuestionMarks {
        stop,
        is_answered: options.answered,
        about: options.about,
        text: String::new(),
        choices: options.choices.clone(),
        chosen: options.chosen,
    });
    let options = RunOptions {
        screen: options.screen,
        notes: options.notes.clone(),
        question,
        highlighted: options.lit.clone(),
        kept_in_view: options.kept_in_view.clone(),
        cuts: options.cuts.clone(),
        preview: options.now_panel.as_ref().and_then(|panel| panel.preview.clone()),
        scroll_lag: options.scroll_lag,
        ..RunOptions::default()
    };
    run_view(input, &Outline::of(input.recording, &ColumnChoice::default(), input.event), &options, size)
}

/// The geometry of one picture. Points are in its pixels.
#[derive(Clone, Debug)]
pub struct Layout(Geometry);

impl Layout {
    /// The geometry of [`simple`] for the same values.
    pub fn of(input: &SceneInput<'_>, options: &Options, width: f32, height: f32) -> Layout {
        Layout(draw(input, options, (width, height)).geometry)
    }

    /// Whether time runs down.
    pub fn is_vertical(&self) -> bool {
        self.0.is_vertical()
    }

    /// The position of the now line along time.
    pub fn playhead(&self) -> f32 {
        self.0.now
    }

    /// The position of a process's lane across time, if it has one.
    pub fn lane(&self, process: ProcessId) -> Option<f32> {
        self.0.lane(process)
    }

    pub fn lanes(&self) -> &[(ProcessId, f32)] {
        &self.0.lanes
    }

    /// The area before the now line.
    pub fn sheet(&self) -> Rect {
        self.0.past()
    }

    /// The center of an event's symbol.
    pub fn event(&self, event: u32, process: ProcessId) -> Option<Point> {
        Some(self.0.point(self.0.position(event), self.0.lane(process)?))
    }

    /// Boxes for `count` buttons beyond the now line: a row on a phone, and a column elsewhere.
    pub fn buttons(&self, process: ProcessId, count: usize) -> Vec<Rect> {
        let (Geometry { width, height, .. }, count) = (&self.0, count.max(1) as f32);
        let button = |index: f32| match self.is_vertical() {
            true => {
                let pitch = (width - BUTTON_GAP) / count;
                Rect::new(
                    BUTTON_GAP + index * pitch,
                    height - BUTTON_HEIGHT - BUTTON_GAP,
                    pitch - BUTTON_GAP,
                    BUTTON_HEIGHT,
                )
            }
            false => {
                let pitch = (BUTTON_HEIGHT + BUTTON_GAP).min(height / count);
                let centered = self.lane(process).unwrap_or(0.0) - 0.5 * pitch * count;
                let top = centered.min(height - pitch * count).max(0.0);
                Rect::new(width - BUTTON_WIDTH - BUTTON_GAP, top + index * pitch, BUTTON_WIDTH, pitch - BUTTON_GAP)
            }
        };
        (0..count as u16).map(|index| button(f32::from(index))).collect()
    }

    /// A box for a button on the lane of a process, or next to those that are `taken`.
    pub fn button_beside(&self, process: ProcessId, taken: &[Rect]) -> Rect {
        let preferred = self.buttons(process, 1).pop().unwrap_or_default();
        let beside = taken.iter().flat_map(|other| [other.y - BUTTON_GAP - preferred.h, other.bottom() + BUTTON_GAP]);
        let is_free = |area: &Rect| area.y >= 0.0 && !taken.iter().any(|other| area.intersects(other));
        [preferred.y].into_iter().chain(beside).map(|y| Rect { y, ..preferred }).find(is_free).unwrap_or(preferred)
    }

    /// The point at which a line from a lane would meet a button.
    pub fn connector_end(&self, button: &Rect) -> Point {
        if self.is_vertical() { pt(button.centre().x, button.y - 2.0) } else { pt(button.x - 1.0, button.centre().y) }
    }
}

//! The small picture beside a step of a lecture.

use orrery_scene::internal::{Outline, RunOptions, Screen, run_view};

use crate::catalog;
use crate::lesson::LectureItem;
use crate::question::QuestionRef;
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::text::FontTable;
use crate::scene::input::scene_input::SceneInput;
use crate::session::shown::Shown;

const SIZE: (f32, f32) = (260.0, 96.0);
/// Bounds the time that a long lecture takes to open.
const MAX_EVENTS: u32 = 300;

/// The Timeline of a step's built-in scenario. Other steps would have to be replayed or loaded, so they have none.
pub(crate) fn step_thumbnail(item: &LectureItem) -> Option<DisplayList> {
    let (path, event) = match item {
        LectureItem::Question(path) | LectureItem::QuestionTurn(path) => (path, None),
        LectureItem::Run(excerpt) => (&excerpt.of, Some(excerpt.from).filter(|from| *from > 0).or(excerpt.to)),
        LectureItem::Lesson(_) | LectureItem::SharedLink { .. } => return None,
    };
    let target = QuestionRef::parse(path)?;
    let entry = catalog::find(&target.algorithm?)?;
    let scenario = entry.scenario(&target.scenario)?;
    let event = event.unwrap_or(scenario.open_at).min(MAX_EVENTS);
    let shown = Shown::with_plan(entry, scenario.plan, event + 1, event);
    let input = SceneInput::at(shown.recording(), shown.playback.event, &FontTable);
    let options = RunOptions { screen: Screen::Card, ..RunOptions::default() };
    let mut picture = run_view(&input, &Outline::default(), &options, SIZE);
    picture.list.width = picture.geometry.now;
    Some(picture.list)
}

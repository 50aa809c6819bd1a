//! The gray pane beside an ending, which shows the state at an earlier key step.

use super::parts::cast::Cast;
use super::parts::rows::Rows;
use super::{CONTROLS_HEIGHT, Network, pane};
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke, Text};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::text::FontWeight;
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::options::{LiveClock, Pane, RunOptions, Screen};
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::sizes::Sizes;
use crate::scene::run_view::spotlight::{Spotlight, StoryEnding};
use crate::scene::run_view::state::draw_centered;
use crate::scene::run_view::table::model::{StateTable, table_of};
use crate::sim::PictureKind;
use crate::trace::picture::state_picture;

/// A narrower picture has no room for the pane, on a laptop.
const MIN_WIDTH: f32 = 900.0;

/// An earlier key step, ready to be drawn.
pub(super) struct Recalled<'a> {
    number: usize,
    input: SceneInput<'a>,
    cast: Cast,
    options: RunOptions,
}

impl<'a> Recalled<'a> {
    /// The step that an ending recalls, unless there is no room for it or it would show nothing new.
    pub(super) fn of(
        (now, cast): (&SceneInput<'a>, &Cast),
        outline: &Outline,
        options: &RunOptions,
        width: f32,
    ) -> Option<Recalled<'a>> {
        let ending = options.spotlight_at(now)?.ending.as_ref()?;
        let has_room = options.screen != Screen::Phone && width >= MIN_WIDTH * Sizes::of(options.screen).scale;
        let recall = ending.recall.filter(|_| has_room)?;

        // Intervals, curves, and charts already show the past, and the table needs its room.
        let is_of_a_moment = || {
            let picture = state_picture(now.recording, now.event, None, now.world.now());
            picture.is_some_and(|picture| !matches!(picture.kind, PictureKind::Intervals | PictureKind::Curve))
        };
        let is_wanted = match options.pane {
            Some(Pane::Cells) => true,
            Some(Pane::State) => recall.is_stated && is_of_a_moment(),
            Some(Pane::Chart) => false,
            None => recall.is_stated && options.hides_table,
        };
        let number = ending.number_of(recall.event).filter(|_| is_wanted)?;

        let mut input = SceneInput::at(now.recording, recall.event, now.measure);
        input.arrangement = now.arrangement.clone();
        let options = RunOptions {
            clock: options.clock.map(|clock| LiveClock { now: input.world.now(), ..clock }),
            motion: None,
            told_process: input.acting_process(),
            spotlight: Some(Spotlight {
                event: recall.event,
                sentence: String::new(),
                ending: Some(StoryEnding::default()),
            }),
            ..options.clone()
        };
        let earlier = Cast::of(&input, outline, &options);
        (recall.is_stated || !earlier.has_rows_of(cast)).then_some(Recalled { number, input, cast: earlier, options })
    }

    pub(super) fn draw(&self, list: &mut DisplayList, outline: &Outline, area: Rect) {
        let (input, options) = (&self.input, &self.options);
        let sizes = Sizes::of(options.screen);
        list.fill_rect(area, Fill::Solid(Tone::Panel));
        list.line(pt(area.x, area.y), pt(area.x, area.bottom()), Stroke::new(Tone::Hairline, 1.0));
        let top = CONTROLS_HEIGHT * sizes.scale;
        let font = sizes.value().weight(FontWeight::Strong);
        let at = pt(area.x + pane::MARGIN, area.y + 0.5 * top + font.baseline_offset());
        list.text(Text::new(format!("Earlier, at step {}", self.number), at, font, Tone::Ink0));

        // Nothing in the past can be clicked.
        let first_hit = list.hits.len();
        let below = Rect { y: area.y + top, h: area.h - top, ..area };
        let inner = Rect { x: below.x + pane::MARGIN, w: below.w - 2.0 * pane::MARGIN, h: below.h - 6.0, ..below };
        match (options.pane, &outline.samples.parts.shared) {
            (Some(Pane::Cells), Some(shared)) => {
                Rows { input, cast: &self.cast, options, lit: None }.draw(list, shared, inner);
            }
            (Some(Pane::State), _) => _ = draw_centered(list, input, outline, options, inner),
            _ => {
                let roles: StateTable = table_of(input, outline, &input.lanes(), &[]);
                Network::new((input, &self.cast), outline, options, inner, true).draw(list, &roles, &[]);
            }
        }
        list.hits.truncate(first_hit);
    }
}

//! Scales a story's state picture once, from its rehearsal, so that it fills its pane and holds still.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use crate::model::state_picture::{PictureData, Place};
use crate::trace::picture::state_picture;

use super::axis::{across, up};
use super::frame::Frame;
use super::pen::Pen;
use super::spans::{EarlierSpans, has_spans};
use super::{GAP, ZOOMS, caption, draw_parts, fits, key, stack};
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::magnify::magnify;
use crate::scene::draw::path::{Point, pt};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::sizes::Sizes;
use crate::sim::PictureKind;
use crate::trace::Recording;

/// Boxes may have these type sizes too. Beside an axis, larger type would only take room from the data.
const LARGE_ZOOMS: [f32; 2] = [2.0, 1.75];
/// A picture without spans is cheap, so it is also measured at this many moments between the key steps.
const EXTRA_MOMENTS: u32 = 8;
/// The frame stays for this many events after the ending, because a move can make the story longer.
const AFTERMATH: u32 = 120;
/// An ending that would make an axis this many times as long has to grow it, or everything before would be slivers.
const MAX_GROWTH: u64 = 10;
/// The most height that a line of bars gives up in a low pane, and gains in a tall one, in type sizes.
const MIN_STRETCH: f32 = -0.5;
const MAX_STRETCH: f32 = 1.6;
/// A picture that is too large for a low pane shrinks by this factor before it leaves anything out.
const SHRUNK: f32 = 0.8;
/// A window has one pane, or two beside a recalled step, and each may be tried at both scales.
const KEPT_FITS: usize = 6;

/// The size of a pane, and that of the usual type on its screen.
type Room = (Point, f32);

/// The state pictures of a rehearsed story. They are only drawn once a pane asks for them.
pub(crate) struct StoryPictures {
    run: Recording,
    /// The start and the key steps.
    moments: Vec<u32>,
    rehearsed: OnceCell<Rehearsed>,
    fits: RefCell<Vec<(Room, Option<Fit>)>>,
    earlier_spans: RefCell<EarlierSpans>,
}

impl std::fmt::Debug for StoryPictures {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("StoryPictures").field("moments", &self.moments).finish_non_exhaustive()
    }
}

struct Rehearsed {
    pictures: Vec<PictureData>,
    frame: Frame,
}

/// How all of a story's pictures fit into one pane.
#[derive(Clone)]
struct Fit {
    frame: Frame,
    em: f32,
    /// Whether a tree runs across, or a flow down.
    is_turned: bool,
    /// The heights to keep free. A caption or a legend without any is left out.
    caption: f32,
    body: f32,
    key: f32,
}

impl StoryPictures {
    pub(crate) fn new(run: Recording, moments: Vec<u32>) -> StoryPictures {
        StoryPictures {
            run,
            moments,
            rehearsed: OnceCell::new(),
            fits: RefCell::default(),
            earlier_spans: RefCell::default(),
        }
    }

    pub(super) fn covers(&self, event: u32) -> bool {
        event <= self.run.last() + AFTERMATH
    }

    /// Gives the picture of the shown run all of its earlier bars.
    pub(super) fn restore_spans(&self, data: &mut PictureData, input: &SceneInput<'_>) {
        self.earlier_spans.borrow_mut().restore(data, input.recording, (input.event, input.acting_process()));
    }

    /// The story's axes, for a picture that has to find its own size.
    pub(super) fn frame(&self) -> Frame {
        let mut frame = self.rehearsed().frame.clone();
        frame.fullest = Rc::default();
        frame
    }

    /// Draws a picture at the story's scale. Returns `None` if it doesn't fit, as may happen after a move.
    pub(super) fn draw(&self, data: &PictureData, sizes: &Sizes, room: Point) -> Option<DisplayList> {
        if data.parts.is_empty() {
            return None;
        }
        if let Some(fit) = self.fit(sizes, room) {
            return fit.draw(data, sizes, room);
        }

        // Type on a projector is already as small as the last row can read.
        let larger = room * (1.0 / SHRUNK);
        let mut list = self.fit(sizes, larger).filter(|_| !sizes.is_projector())?.draw(data, sizes, larger)?;
        magnify(&mut list, SHRUNK);
        Some(list)
    }

    fn rehearsed(&self) -> &Rehearsed {
        self.rehearsed.get_or_init(|| {
            let mut pictures = self.pictures();
            let mut frame = Frame::default();
            frame.is_shared = true;

            if let [earlier @ .., ending] = &pictures[..] {
                let length = |[low, high]: [i64; 2]| high.abs_diff(low);
                let before = bounds(earlier, across).map_or(0, length);
                let at_ending = bounds(std::slice::from_ref(ending), across).map_or(0, length);
                if earlier.len() > 1 && before > 0 && at_ending / MAX_GROWTH > before {
                    pictures.pop();
                }
            }
            frame.xs.extend(bounds(&pictures, across).into_iter().flatten());
            frame.ys.extend(bounds(&pictures, up).into_iter().flatten());

            // Bars come and go, but each keeps its row.
            let size = |data: &&PictureData| match data.kind {
                PictureKind::Intervals => super::intervals::rows_of(&data.parts).len(),
                _ => data.parts.len(),
            };
            frame.fullest = pictures.iter().max_by_key(size).map_or_else(Rc::default, |data| data.parts[..].into());
            Rehearsed { pictures, frame }
        })
    }

    /// The pictures that the story's scale has to suit, in order.
    fn pictures(&self) -> Vec<PictureData> {
        let mut spans = EarlierSpans::default();
        let mut picture = |event: u32| {
            let row = self.run.row(event)?;
            let actor = row.at_process();
            let mut data = state_picture(&self.run, event, actor, row.at)?;
            spans.restore(&mut data, &self.run, (event, actor));
            Some(data).filter(|data| !data.parts.is_empty())
        };

        let first = self.moments.first().copied().unwrap_or(0).min(self.run.last());
        let ending = picture(self.run.last());
        let mut moments = self.moments.clone();
        if !ending.as_ref().is_some_and(has_spans) {
            moments.extend((1..EXTRA_MOMENTS).map(|index| first + (self.run.last() - first) * index / EXTRA_MOMENTS));
        }
        let earlier = (first..self.run.last()).filter(|event| moments.contains(event));
        let mut pictures: Vec<PictureData> = earlier.filter_map(picture).chain(ending).collect();
        pictures.dedup();
        pictures
    }

    fn fit(&self, sizes: &Sizes, room: Point) -> Option<Fit> {
        let pane = (room, sizes.body().size);
        let mut fits = self.fits.borrow_mut();
        if let Some((_, fit)) = fits.iter().find(|(known, _)| *known == pane) {
            return fit.clone();
        }
        let fit = self.rehearsed().fit(sizes, room);
        fits.truncate(KEPT_FITS - 1);
        fits.insert(0, (pane, fit.clone()));
        fit
    }
}

impl Fit {
    fn draw(&self, data: &PictureData, sizes: &Sizes, room: Point) -> Option<DisplayList> {
        let gap = gap(sizes, self.caption + self.key);
        let sentence = if self.caption > 0.0 { data.caption.as_str() } else { "" };
        let caption = caption(sentence, data, data.is_cut, sizes, room.x - 2.0 * gap);
        let key = if self.key > 0.0 { key::draw(&plain_pen(data, sizes), room.x) } else { DisplayList::default() };
        let caption_height = caption.height().max(self.caption);
        let key_height = key.height.max(self.key);

        // Between two key steps, the bars may need another line.
        let free = free_room(room, gap, caption_height + key_height);
        let pen = Pen { em: self.em, ..plain_pen(data, sizes) };
        let mut bodies = [0.0, 0.3, 0.6, 1.0].into_iter().map(|share| {
            let mut frame = self.frame.clone();
            frame.stretch += share * (MIN_STRETCH * self.em - frame.stretch);
            draw_parts(&pen, data, &mut frame, self.is_turned, free)
        });
        let mut body = bodies.find(|body| fits(body, free))?;
        body.height = body.height.max(self.body.min(free.y));
        Some(stack((&caption, caption_height), body, (key, key_height), room.x, gap))
    }
}

impl Rehearsed {
    /// The largest type at which every picture fits. If there is none, the caption gives way, and then the legend.
    fn fit(&self, sizes: &Sizes, room: Point) -> Option<Fit> {
        let kind = self.pictures.last()?.kind;
        let most = |height: &dyn Fn(&PictureData) -> f32| self.pictures.iter().map(height).fold(0.0, f32::max);
        let width = room.x - 2.0 * GAP * sizes.scale;
        let caption = most(&|data| caption(&data.caption, data, data.is_cut, sizes, width).height());
        let key = most(&|data| key::draw(&plain_pen(data, sizes), room.x).height);

        let has_axis = matches!(kind, PictureKind::Intervals | PictureKind::Curve);
        let zooms = LARGE_ZOOMS.into_iter().filter(|_| !has_axis && !sizes.is_projector()).chain(ZOOMS);
        let turns: &[bool] =
            if matches!(kind, PictureKind::Tree | PictureKind::Flow) { &[false, true] } else { &[false] };
        for (caption, key) in [(caption, key), (0.0, key), (0.0, 0.0)] {
            for &is_turned in turns {
                let tight = (kind == PictureKind::Intervals).then_some((1.0, MIN_STRETCH));
                for (zoom, stretch) in zooms.clone().map(|zoom| (zoom, 0.0)).chain(tight) {
                    let em = (zoom * sizes.small().size).round();
                    let mut fit = Fit { frame: self.frame.clone(), em, is_turned, caption, body: 0.0, key };
                    fit.frame.stretch = stretch * em;
                    if let Some(fit) =
                        self.measured(fit, sizes, free_room(room, gap(sizes, caption + key), caption + key))
                    {
                        return Some(fit);
                    }
                }
            }
        }
        None
    }

    /// Enlarges the frame to what all pictures need, unless one of them is too large.
    fn measured(&self, mut fit: Fit, sizes: &Sizes, free: Point) -> Option<Fit> {
        // The first round finds the sizes of the texts, and the second one where everything goes with those.
        for _ in 0..2 {
            fit.frame.needs.bounds = None;
            fit.body = 0.0;
            for data in self.pictures.iter().rev() {
                let pen = Pen { em: fit.em, ..plain_pen(data, sizes) };
                let body = draw_parts(&pen, data, &mut fit.frame, fit.is_turned, free);
                fit.body = fit.body.max(fits(&body, free).then_some(body.height)?);
            }
        }

        if self.pictures.last()?.kind == PictureKind::Intervals {
            let lines = fit.frame.needs.total_length().max(1.0);
            let gain = ((free.y - fit.body) / lines).min(MAX_STRETCH * fit.em).floor();
            fit.frame.stretch += gain;
            fit.body += lines * gain;
        }
        Some(fit)
    }
}

/// A pen with the smallest type, which highlights nothing.
fn plain_pen<'a>(data: &'a PictureData, sizes: &Sizes) -> Pen<'a> {
    let em = sizes.small().size;
    Pen { parts: data.parts.iter().collect(), before: None, em, least_em: em }
}

/// The distance around the parts, given the height of the caption and the legend. Without those, they need hardly any.
fn gap(sizes: &Sizes, taken: f32) -> f32 {
    if taken > 0.0 { GAP * sizes.scale } else { 2.0 }
}

/// The room that a caption and a legend of this height leave to the parts.
fn free_room(room: Point, gap: f32, taken: f32) -> Point {
    pt(room.x - gap, room.y - taken - 3.0 * gap)
}

/// The least and the greatest value that these pictures have on one axis.
fn bounds(pictures: &[PictureData], values: fn(&Place) -> Option<[i64; 2]>) -> Option<[i64; 2]> {
    let parts = pictures.iter().flat_map(|data| &data.parts);
    parts.filter_map(|part| values(&part.place)).reduce(|all, own| [all[0].min(own[0]), all[1].max(own[1])])
}

//! The canvas of the calm view, and the buttons that stand in its picture.

use std::rc::Rc;

use web_sys::HtmlCanvasElement;

use super::picture::{self, ElementRects};
use crate::paint::colours::Colours;
use crate::scene::draw::hit::{Hit, HitShape, HitTarget, MIN_HIT_SIZE, MIN_TOUCH_HIT_SIZE};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::{Theme, Tone};
use crate::scene::input::scene_input::Selection;
use crate::scene::simple::{Layout, Options, Screen, Way, simple};
use crate::session::page::calm_export::calm_timing;
use crate::session::{Session, Shown};
use crate::ui::browser::browser;
use crate::ui::canvas::motion::Motion;
use crate::ui::canvas::surface::Surface;
use crate::ui::tools;

/// Media query for windows in which time runs down. `static/calm.css` has the same.
const NARROW_WINDOW_QUERY: &str = "(max-width: 720px)";

/// Media query for windows in which the answers stand above the picture. `static/calm.css` has the same.
const LOW_WINDOW_QUERY: &str = "(max-width: 720px) and (max-height: 460px)";

/// The size of a handle's element, in pixels.
const HANDLE_SIZE: f32 = 32.0;

/// Id of the element that describes the picture for screen readers.
pub const DESCRIPTION_ID: &str = "run-so-far";

/// Canvas of the calm view, with its colours and its animation.
pub struct CalmPicture {
    surface: Surface,
    motion: Motion,
    colours: Rc<Colours>,
    reduces_motion: bool,
    /// Text of the picture for screen readers, as it was last written.
    description: String,
    /// Position of the playhead along time, as it was painted last, px.
    playhead_px: f32,
    /// Event and canvas size for which the buttons were placed; `None` after a change of the session.
    buttons_placed_for: Option<(u32, (f32, f32))>,
    /// Lines from the lanes to those buttons.
    connectors: Vec<Way>,
}

impl CalmPicture {
    pub fn new(canvas: HtmlCanvasElement) -> Option<CalmPicture> {
        Some(CalmPicture {
            surface: Surface::new(canvas)?,
            motion: Motion::default(),
            colours: Rc::new(Colours::of(Theme::Light)),
            reduces_motion: false,
            description: String::new(),
            playhead_px: 0.0,
            buttons_placed_for: None,
            connectors: Vec::new(),
        })
    }

    /// Sets the colours, and whether the person prefers reduced motion.
    pub fn set_appearance(&mut self, colours: Rc<Colours>, reduces_motion: bool) {
        (self.colours, self.reduces_motion) = (colours, reduces_motion);
    }

    pub fn invalidate(&mut self) {
        self.surface.invalidate();
    }

    /// Catches up with a change of the session: starts the animation of a step, and has the buttons placed again.
    pub fn follow(&mut self, full_session: &Session) {
        self.buttons_placed_for = None;
        self.motion.follow(full_session.calm_run(), full_session.pace(), self.reduces_motion);
    }

    /// Draws a frame. Returns the number of events by which playback must advance, and whether another frame is needed.
    pub fn tick(&mut self, full_session: &Session, elapsed_ms: f64) -> (u32, bool) {
        let events_due = self.motion.advance(full_session, full_session.pace(), elapsed_ms as f32);
        self.paint(full_session);
        (events_due, full_session.playback.playing || self.motion.is_animating())
    }

    /// Paints the picture and positions the buttons on it.
    pub fn paint(&mut self, full_session: &Session) {
        let (width, height) = self.surface.size();
        if width <= 0.0 || height <= 0.0 {
            return;
        }
        let screen = match full_session.view.presenting {
            Some(_) => Screen::Room,
            None if browser::matches_media(NARROW_WINDOW_QUERY) => Screen::Phone,
            None => Screen::Laptop,
        };
        let session = full_session.calm_run();
        let watch_tools = tools::watching().filter(|_| full_session.is_watched());
        let (moment, lag) = match self.motion.step_progress() {
            Some((to, progress)) => calm_timing(to as f32 - 1.0, progress),
            None => (session.playback.event as f32, 0.0),
        };
        let mut input = session.scene_input(moment, None, 1.0);
        if watch_tools.is_none() || matches!(input.selection, Selection::Event(_)) {
            // The question or the sentence says what to look at.
            input.selection = Selection::Nothing;
        }
        let mut options = Options { scroll_lag: lag, ..full_session.calm_options(screen) };
        if let Some(tools) = watch_tools {
            (tools.set_watch_options)(session, &mut options);
        }
        // The buttons rest while a step is animated, so most frames need no layout for them.
        let layout_key = (input.event, (width, height));
        if self.buttons_placed_for.replace(layout_key) != Some(layout_key) {
            self.place_buttons(full_session, &Layout::of(&input, &options, width, height), (width, height));
        }
        // No connectors if a QR code replaces the answers, or if a low window has them above the picture.
        let has_qr_code = full_session.view.presenting.is_some_and(|presenting| presenting.code);
        if !(has_qr_code || (screen == Screen::Phone && browser::matches_media(LOW_WINDOW_QUERY))) {
            options.ways.clone_from(&self.connectors);
        }
        self.surface.show(simple(&input, &options, width, height), &self.colours, Tone::Panel, browser::pixel_ratio());
        move_elements(&self.handle_rects());
        self.move_touch_menu(session, (width, height));
        self.update_description();
    }

    /// Moves the buttons to their positions in this layout, and stores the connectors that lead to them.
    fn place_buttons(&mut self, full_session: &Session, layout: &Layout, size: (f32, f32)) {
        let session = full_session.calm_run();
        self.playhead_px = layout.playhead();
        self.connectors.clear();
        if let Some(tools) = tools::watching().filter(|_| full_session.is_watched()) {
            move_elements(&(tools.watch_button_rects)(session, layout, size));
        }
        if let Some(question) = session.question_view() {
            move_elements(&picture::button_rects(
                layout,
                &mut self.connectors,
                &question,
                picture::is_before_question(session, &question),
            ));
        }
    }

    /// Positions the menu of actions beside the selected mark, inside the picture.
    fn move_touch_menu(&self, shown: &Shown, (width, height): (f32, f32)) {
        let Some(target) = shown.selection.selection.hit() else { return };
        // A process has two hit areas, its name and its disc; the disc comes last.
        let hit = self.surface.list.hits.iter().rfind(|hit| hit.id == target);
        let at = hit.map(|hit| match hit.shape {
            HitShape::Circle(at, _) => at,
            HitShape::Segment(from, to) => from.lerp(to, 0.5),
            _ => pt(0.5 * width, 0.5 * height),
        });
        let link_segment =
            self.link_segments().into_iter().find(|(_, _, ends)| HitTarget::Link(ends.0, ends.1) == target);
        let Some(at) = at.or(link_segment.map(|(from, to, _)| from.lerp(to, 0.5))) else { return };
        let left = (at.x + 40.0).min(width - 320.0).max(8.0);
        // Shifted by the same share of its own height, so that the menu stays inside the picture.
        let percent = (100.0 * at.y / height).clamp(4.0, 96.0);
        browser::set_style("touched", &[("top", format!("{percent}%")), ("translate", format!("0 -{percent}%"))]);
        browser::set_style("touched", &[("left", format!("{left}px"))]);
    }

    /// Boxes of the handles of a cut.
    fn handle_rects(&self) -> ElementRects {
        let top = self.surface.offset_top();
        let handle = |hit: &Hit| match (hit.id, &hit.shape) {
            (HitTarget::Handle(process), HitShape::Circle(at, _)) => {
                Some((picture::cut_handle_id(process), Rect::centred(*at + pt(0.0, top), HANDLE_SIZE, HANDLE_SIZE)))
            }
            _ => None,
        };
        self.surface.list.hits.iter().filter_map(handle).collect()
    }

    /// Position of a point along time, px.
    pub fn axis_position(&self, x: f32, y: f32) -> f32 {
        if browser::matches_media(NARROW_WINDOW_QUERY) { y } else { x }
    }

    pub fn playhead_px(&self) -> f32 {
        self.playhead_px
    }

    /// Segments of the playhead line between the discs of neighbouring processes, with those two processes.
    fn link_segments(&self) -> Vec<(Point, Point, (u16, u16))> {
        let on_playhead = |hit: &Hit| match (hit.id, &hit.shape) {
            (HitTarget::Process(process), HitShape::Circle(at, _))
                if (self.axis_position(at.x, at.y) - self.playhead_px).abs() < 1.0 =>
            {
                Some((process, *at))
            }
            _ => None,
        };
        let mut discs: Vec<(u16, Point)> = self.surface.list.hits.iter().filter_map(on_playhead).collect();
        discs.sort_by(|a, b| (a.1.x + a.1.y).total_cmp(&(b.1.x + b.1.y)));
        discs.dedup_by_key(|disc| disc.0);
        discs.windows(2).map(|pair| (pair[0].1, pair[1].1, (pair[0].0, pair[1].0))).collect()
    }

    /// The link whose segment of the playhead line is at this point.
    pub fn link_at(&self, x: f32, y: f32) -> Option<HitTarget> {
        let point = pt(x, y);
        let is_near = |(from, to, _): &(Point, Point, (u16, u16))| {
            let is_within = |value: f32, start: f32, end: f32| value > start.min(end) && value < start.max(end);
            let (across, start, end) = if browser::matches_media(NARROW_WINDOW_QUERY) {
                (point.x, from.x, to.x)
            } else {
                (point.y, from.y, to.y)
            };
            (self.axis_position(x, y) - self.playhead_px).abs() < MIN_HIT_SIZE && is_within(across, start, end)
        };
        self.link_segments().into_iter().find(is_near).map(|(_, _, (from, to))| HitTarget::Link(from, to))
    }

    /// The lane at this point, and the last event on it that stands before the point.
    pub fn event_before(&self, x: f32, y: f32, is_on_lane: impl Fn(u32, u16) -> bool) -> Option<(u16, u32)> {
        let (hits, point, is_vertical) =
            (&self.surface.list.hits, pt(x, y), browser::matches_media(NARROW_WINDOW_QUERY));
        let lane = hits.iter().find_map(|hit| match (hit.id, &hit.shape) {
            (HitTarget::Lane(process), HitShape::Rect(lane)) if lane.distance(point) == 0.0 => Some(process),
            _ => None,
        })?;
        let is_earlier = |at: Point| if is_vertical { at.y <= y } else { at.x <= x };
        let before = hits.iter().filter_map(|hit| match (hit.id, &hit.shape) {
            (HitTarget::Event(event), HitShape::Circle(at, _)) if is_on_lane(event, lane) && is_earlier(*at) => {
                Some(event)
            }
            _ => None,
        });
        Some((lane, before.max().unwrap_or(0)))
    }

    /// Says in words what has happened, for those who do not see the picture.
    fn update_description(&mut self) {
        let events = self.surface.list.hits.iter().filter(|hit| matches!(hit.id, HitTarget::Event(_)));
        let description = events.map(|hit| hit.label.as_str()).collect::<Vec<_>>().join(" ");
        if description != self.description {
            browser::set_text(DESCRIPTION_ID, &description);
            self.description = description;
        }
    }

    /// Mark at this point, with its sentence.
    pub fn hit_test(&self, x: f32, y: f32, touch: bool) -> Option<(HitTarget, String)> {
        let hit_size = if touch { MIN_TOUCH_HIT_SIZE } else { MIN_HIT_SIZE };
        let hit = self.surface.list.hit_at(pt(x, y), hit_size)?;
        Some((hit.id, hit.label.clone()))
    }
}

fn move_elements(rects: &ElementRects) {
    for (id, rect) in rects {
        let sides = [("left", rect.x), ("top", rect.y), ("width", rect.w), ("height", rect.h)];
        browser::set_style(id, &sides.map(|(name, length)| (name, format!("{length}px"))));
    }
}

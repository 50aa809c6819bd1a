//! The canvas of the run page, and the elements that are placed over it.

use std::rc::Rc;

use crate::model::compact_sort::compact_sort;
use crate::scene::run_view::geometry::Geometry;
use crate::scene::run_view::options::{LiveClock, RunOptions, Screen};
use crate::scene::run_view::{RunPicture, run_view};
use web_sys::HtmlCanvasElement;

use super::marks;
use crate::demo::figure::pointed::highlight;
use crate::paint::colours::Colours;
use crate::player::run_page::panels::export::ExportViews;
use crate::player::run_page::picture::export::step_timing;
use crate::player::run_page::picture::figure::NETWORK_SHARE;
use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::playground::clock::micros_to_next_event;
use crate::player::what_if::explained_what_if;
use crate::scene::draw::hit::{Hit, HitShape, HitTarget, MIN_HIT_SIZE, MIN_TOUCH_HIT_SIZE};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::{Theme, Tone};
use crate::scene::input::scene_input::Selection;
use crate::scene::run_view::options::Picture;
use crate::session::Session;
use crate::session::combined::picture::run_options;
use crate::session::outside::{self, MarkRecord};
use crate::ui::browser::browser;
use crate::ui::canvas::motion::Motion;
use crate::ui::canvas::surface::Surface;
use crate::ui::embed::Embed;
use crate::ui::input::listeners::Listener;
use crate::ui::run_page::fit;
use crate::ui::run_page::heading::answers::cut_handle_id;
use crate::ui::tools;

/// Media query for windows in which time runs down. `static/run-page.css` has the same.
pub const NARROW_WINDOW_QUERY: &str = "(max-width: 720px)";

/// The size of a handle's element, in pixels.
const HANDLE_SIZE: f32 = 32.0;
/// A lane counts as visible when it is this far from the edge of a picture that scrolls, in pixels.
const LANE_MARGIN: f32 = 32.0;
/// Beside the drawer and the network, a live table leaves this many pixels to the picture and its discs, within these shares of the width.
const WIDTH_BESIDE_TABLE: f32 = 640.0;
const TABLE_SHARES: (f32, f32) = (0.36, 0.5);
/// On a phone, a compact player's picture that is lower than this has no room for the table, px.
const MIN_HEIGHT_WITH_TABLE: f32 = 420.0;

/// Id of the element that describes the picture for screen readers.
pub const DESCRIPTION_ID: &str = "run-so-far";
/// Id of the element that holds the canvas and everything over it.
pub const SHEET_ID: &str = "sheet";
/// Id of the element around the canvas, which scrolls sideways on a phone.
pub const SCROLLER_ID: &str = "picture";

/// Canvas of the run page, with its colours and its animation.
pub struct PictureCanvas {
    surface: Surface,
    motion: Motion,
    colours: Rc<Colours>,
    reduces_motion: bool,
    /// Text of the picture for screen readers, as it was last written.
    description: String,
    mark_buttons: Vec<marks::MarkButton>,
    /// Position along time of the line through the discs, as it was painted last, px.
    playhead_px: f32,
    is_vertical: bool,
    /// Whether the page has changed since its text was last fitted.
    needs_fitting: bool,
    /// Set when a render has just painted the picture, to the mark that was pointed at. The frame that follows the
    /// render would paint the same picture again.
    just_painted: Option<Option<HitTarget>>,
    /// The step whose lane was last scrolled into view.
    followed_event: Option<u32>,
    /// The layout that was painted last.
    geometry: Option<Geometry>,
    /// These listen to the canvas for as long as it is shown.
    _listeners: Vec<Listener>,
    /// In a frame that has only pictures, which ones.
    pub framed_views: Option<ExportViews>,
    /// The message under the pointer, which gets a full label, or the event whose causal past and future are marked.
    pub hover: Option<HitTarget>,
    /// The name that the reader points at in a guide's text, or nothing.
    pub pointed_name: String,
}

impl PictureCanvas {
    pub fn new(canvas: HtmlCanvasElement, listeners: Vec<Listener>) -> Option<PictureCanvas> {
        Some(PictureCanvas {
            surface: Surface::new(canvas)?,
            motion: Motion::default(),
            colours: Rc::new(Colours::of(Theme::Light)),
            reduces_motion: false,
            description: String::new(),
            mark_buttons: Vec::new(),
            playhead_px: 0.0,
            is_vertical: false,
            needs_fitting: true,
            just_painted: None,
            followed_event: None,
            geometry: None,
            _listeners: listeners,
            framed_views: Embed::from_address().and_then(|embed| embed.views),
            hover: None,
            pointed_name: String::new(),
        })
    }

    /// Sets the colours, and whether the person prefers reduced motion.
    pub fn set_appearance(&mut self, colours: Rc<Colours>, reduces_motion: bool) {
        (self.colours, self.reduces_motion) = (colours, reduces_motion);
    }

    pub fn invalidate(&mut self) {
        self.just_painted = None;
        self.surface.invalidate();
    }

    /// Catches up with a change of the session, and starts the animation of a step.
    pub fn follow(&mut self, full_session: &Session) {
        (self.needs_fitting, self.just_painted) = (true, None);
        // A playground moves by its own clock.
        let is_animated = !self.reduces_motion && !full_session.is_live();
        self.motion.follow(full_session.calm_run(), || micros_to_next_event(full_session), is_animated);
    }

    /// Draws a frame of a picture that moves step by step. Returns whether it needs another one.
    pub fn tick(&mut self, full_session: &Session, elapsed_ms: f64) -> bool {
        let was_animating = self.motion.is_animating();
        self.motion.advance(elapsed_ms as f32);
        if was_animating || self.just_painted != Some(self.pointed_at()) {
            self.paint(full_session);
        }
        // While the run plays, frames keep coming although nothing changes between two steps.
        self.just_painted = full_session.playback.playing.then(|| self.pointed_at());
        self.motion.is_animating()
    }

    /// Draws a frame of a playground, unless it's paused and a render has just drawn the same picture.
    pub fn paint_live(&mut self, full_session: &Session) {
        if self.just_painted.take() != Some(self.pointed_at()) || full_session.playback.playing {
            self.paint(full_session);
        }
    }

    /// Paints right after a render, so that the buttons over the picture are in place before the next frame.
    pub fn paint_after_render(&mut self, full_session: &Session) {
        self.paint(full_session);
        // The first paint can change the width of the canvas on a phone, and then it needs a second one.
        let is_settled = self.surface.size() == (self.surface.list.width, self.surface.list.height);
        self.just_painted = is_settled.then(|| self.pointed_at());
    }

    pub fn pointed_at(&self) -> Option<HitTarget> {
        self.hover.or_else(marks::focused)
    }

    /// Paints the picture and positions the elements that lie over it.
    pub fn paint(&mut self, full_session: &Session) {
        let (mut drawn, last_size) = (None, (self.surface.list.width, self.surface.list.height));
        if std::mem::take(&mut self.needs_fitting) {
            // A step rarely resizes the canvas. Moving its buttons before anything is measured saves a second layout.
            drawn = (last_size.0 > 0.0).then(|| self.draw_with_buttons(full_session, last_size));
            fit::fit_text();
        }
        let size = self.surface.size();
        if size.0 <= 0.0 || size.1 <= 0.0 {
            return;
        }
        let shown = full_session.calm_run();
        let RunPicture { list, geometry, min_width, .. } =
            drawn.filter(|_| size == last_size).unwrap_or_else(|| self.draw_with_buttons(full_session, size));
        (self.playhead_px, self.is_vertical) = (geometry.now, geometry.is_vertical());
        self.surface.show(list, &self.colours, Tone::Panel, browser::pixel_ratio());
        let min_width = if self.is_vertical { min_width } else { 0.0 };
        // The controls that end at the now line end at the edge of a Timeline that is rotated in a wide window.
        let is_rotated = self.is_vertical && !browser::matches_media(NARROW_WINDOW_QUERY);
        let lengths = [("--now", if is_rotated { size.0 } else { geometry.now }), ("--picture-width", min_width)];
        browser::set_style(SHEET_ID, &lengths.map(|(name, length)| (name, format!("{length}px"))));
        self.update_description();
        if self.motion.is_animating() {
            return;
        }
        self.move_handles();
        let acting = shown.recording().row(shown.playback.event).and_then(|row| row.at_process());
        let lane = geometry.lanes.iter().find(|(process, _)| Some(*process) == acting).map(|(_, lane)| *lane);
        let event = Some(shown.playback.event);
        self.geometry = Some(geometry);
        if self.is_vertical
            && size.0 >= min_width.floor()
            && std::mem::replace(&mut self.followed_event, event) != event
        {
            scroll_to_lane(lane);
        }
    }

    fn draw_with_buttons(&mut self, full_session: &Session, size: (f32, f32)) -> RunPicture {
        let mut picture = self.draw(full_session, size);
        if !self.pointed_name.is_empty() {
            highlight(full_session.calm_run().recording(), &self.pointed_name, &mut picture.list);
        }
        if !self.motion.is_animating() {
            marks::update(&picture.list.hits, picture.geometry.plot, &mut self.mark_buttons);
        }
        picture
    }

    fn draw(&self, full_session: &Session, size: (f32, f32)) -> RunPicture {
        let screen = match full_session.view.presenting {
            _ if browser::matches_media(NARROW_WINDOW_QUERY) => Screen::Phone,
            Some(_) => Screen::Room,
            None => Screen::Laptop,
        };
        let shown = full_session.calm_run();
        let (moment, scroll_lag) = match self.motion.step_progress() {
            Some((to, progress)) => step_timing(to as f32 - 1.0, progress),
            None => (shown.playback.event as f32, 0.0),
        };
        let mut input = shown.scene_input(moment, self.pointed_at(), 1.0);
        if matches!(input.selection, Selection::Event(_)) {
            // The picture highlights the current step by itself.
            input.selection = Selection::Nothing;
        }
        let mut options = RunOptions { scroll_lag, ..run_options(full_session, screen) };
        // The cards come with the tools.
        options.has_card = tools::loaded().is_some() && full_session.visible().has_card();
        options.hides_table |= options.has_card;
        options.hides_table |= shown.view.looks.is_compact && screen == Screen::Phone && size.1 < MIN_HEIGHT_WITH_TABLE;
        if let Some(tools) = tools::loaded().filter(|_| full_session.is_watched()) {
            (tools.mark_program_events)(shown, &mut options);
        }
        let Some(watching) = tools::watching() else { return run_view(&input, &outline(shown), &options, size) };
        if shown.is_live() {
            let share = (1.0 - WIDTH_BESIDE_TABLE / size.0).max(TABLE_SHARES.0).min(TABLE_SHARES.1);
            options.table_share = shown.open_tool().filter(|_| shown.picture() != Picture::Timeline).map(|_| share);
            let clock = (watching.live_clock)(shown);
            // With reduced motion, the picture jumps from one event to the next.
            options.clock =
                Some(if self.reduces_motion { LiveClock { now: input.world.now(), ..clock } } else { clock });
            options.motion = options.motion.filter(|_| !self.reduces_motion);
        }
        if let Some((tools, views)) = tools::loaded().zip(self.framed_views) {
            return (tools.draw_frame)(shown, &input, views, &options, size);
        }
        // Only a laptop has room for the table beside the pane.
        options.hides_table |= screen != Screen::Laptop && (shown.shows_why() || explained_what_if(shown).is_some());
        options.has_switch = shown.has_picture_switch();
        options.has_zoom_control = shown.has_side_switch();
        // On a laptop, that switch moves under an open card, so that the legend keeps its room.
        if !options.has_card || screen != Screen::Laptop {
            options.clock_switch_width = screen.clock_switch_width(shown.clock_kinds().len());
        }
        options.picked = shown.picked_events();
        options.may_drag_snapshot = shown.offers_moves();
        if let (true, Selection::Event(event)) = (shown.has_event_card(), shown.selection.selection) {
            options.highlighted.insert(event);
        }
        (watching.draw_picture)(shown, &input, &outline(shown), &options, size)
    }

    /// Moves the sliders of a cut onto its handles.
    fn move_handles(&self) {
        for hit in &self.surface.list.hits {
            if let (HitTarget::Handle(process), HitShape::Circle(center, _)) = (hit.id, &hit.shape) {
                marks::place(&cut_handle_id(process), Rect::centred(*center, HANDLE_SIZE, HANDLE_SIZE));
            }
        }
    }

    /// Position of a point along time, px.
    pub fn axis_position(&self, x: f32, y: f32) -> f32 {
        if self.is_vertical { y } else { x }
    }

    /// How far a position along time is from the now line or from the line through the discs. Both drag the playhead.
    pub fn distance_from_playhead(&self, position: f32) -> f32 {
        // In a playground, the flag has moved on since the event that the geometry describes.
        let flag = self.surface.list.hits.iter().find(|hit| hit.id == HitTarget::Playhead);
        let at_event = self.geometry.as_ref().map_or(self.playhead_px, Geometry::now_line);
        let now_line = flag.map_or(at_event, |flag| flag.shape.bounds().centre().x);
        (position - now_line).abs().min((position - self.playhead_px).abs())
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
        compact_sort(&mut discs, |(_, at)| (at.x + at.y) as i32);
        discs.dedup_by_key(|disc| disc.0);
        discs.windows(2).map(|pair| (pair[0].1, pair[1].1, (pair[0].0, pair[1].0))).collect()
    }

    /// The link whose segment of the playhead line is at this point.
    pub fn link_at(&self, x: f32, y: f32) -> Option<HitTarget> {
        let point = pt(x, y);
        let is_near = |(from, to, _): &(Point, Point, (u16, u16))| {
            let is_within = |value: f32, start: f32, end: f32| value > start.min(end) && value < start.max(end);
            let (across, start, end) = if self.is_vertical { (point.x, from.x, to.x) } else { (point.y, from.y, to.y) };
            (self.axis_position(x, y) - self.playhead_px).abs() < MIN_HIT_SIZE && is_within(across, start, end)
        };
        self.link_segments().into_iter().find(is_near).map(|(_, _, (from, to))| HitTarget::Link(from, to))
    }

    /// The lane at this point, and the last event on it that stands before the point.
    pub fn event_before(&self, x: f32, y: f32, is_on_lane: impl Fn(u32, u16) -> bool) -> Option<(u16, u32)> {
        let (hits, point, is_vertical) = (&self.surface.list.hits, pt(x, y), self.is_vertical);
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

    /// How many of a lane's events stand before this position along time. They must be in order.
    pub fn count_before(&self, events: &[u32], position: f32) -> u32 {
        let is_before =
            |event: &u32| self.geometry.as_ref().is_some_and(|it| it.position(*event) <= position.max(it.start()));
        events.partition_point(is_before) as u32
    }

    /// Says in words what has happened, for those who do not see the picture.
    fn update_description(&mut self) {
        let hits = &self.surface.list.hits;
        // Network has no events, so it lists the partition and the messages instead.
        let has_events = hits.iter().any(|hit| matches!(hit.id, HitTarget::Event(_)));
        let told = hits.iter().filter(|hit| match hit.id {
            HitTarget::Seam(_) | HitTarget::Message(_) => !has_events,
            target => matches!(target, HitTarget::Event(_)),
        });
        let description =
            told.map(|hit| hit.label.as_str()).filter(|label| !label.is_empty()).collect::<Vec<_>>().join(" ");
        if description != self.description {
            browser::set_text(DESCRIPTION_ID, &description);
            self.description = description;
        }
    }

    /// Every mark of this picture that the pointer can hit, with its position in the window.
    pub fn marks(&self, session: &Session, wanted: Picture) -> Vec<MarkRecord> {
        let (mut list, shown) = (self.surface.list.clone(), session.calm_run().picture());
        let divider = (self.framed_views == Some(ExportViews::Both)).then_some(NETWORK_SHARE * list.height);
        list.hits.retain(|hit| {
            let is_above = divider.is_some_and(|divider| anchor(hit).y < divider);
            wanted == if is_above { Picture::Network } else { shown }
        });
        let (left, top) = self.surface.top_left();
        let marks = outside::marks(session.calm_run(), &list).into_iter();
        marks.map(|mark| MarkRecord { x: mark.x + left, y: mark.y + top, ..mark }).collect()
    }

    /// Mark at this point, with its sentence.
    pub fn hit_test(&self, x: f32, y: f32, touch: bool) -> Option<(HitTarget, String)> {
        let hit_size = if touch { MIN_TOUCH_HIT_SIZE } else { MIN_HIT_SIZE };
        let hit = self.surface.list.hit_at(pt(x, y), hit_size)?;
        Some((hit.id, hit.label.clone()))
    }
}

/// The point that stands for a mark.
fn anchor(hit: &Hit) -> Point {
    match hit.shape {
        HitShape::Circle(center, _) => center,
        HitShape::Segment(from, to) => from.lerp(to, 0.5),
        HitShape::Rect(area) => pt(area.x, area.centre().y),
    }
}

/// Scrolls a picture that is wider than the phone, unless the lane at this position is in view already.
fn scroll_to_lane(lane: Option<f32>) {
    let Some((lane, scroller)) = lane.zip(browser::element(SCROLLER_ID)) else { return };
    let (left, width) = (scroller.scroll_left() as f32, scroller.client_width() as f32);
    if !(left + LANE_MARGIN..left + width - LANE_MARGIN).contains(&lane) {
        scroller.set_scroll_left((lane - 0.5 * width) as i32);
    }
}

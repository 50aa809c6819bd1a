//! Canvases of the page: the arena, the diagram and the scrubber, painted outside the virtual DOM.
//!
//! They ask the session what to draw and never change it. What moves (a message flying from one step to the next)
//! exists only here. A canvas that shows the new list already is left alone.

use std::rc::Rc;

use web_sys::HtmlCanvasElement;

use super::motion::Motion;
use super::surface::Surface;
use crate::model::ProcessId;
use crate::paint::colours::Colours;
use crate::scene::arena::split;
use crate::scene::arena::{self, arena};
use crate::scene::diagram::turn;
use crate::scene::draw::hit::{HitTarget, MIN_HIT_SIZE, MIN_TOUCH_HIT_SIZE};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::PRESENTING_SCALE;
use crate::scene::draw::theme::{Theme, Tone};
use crate::scene::input::arrangement::ArenaOffset;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::overview::minimap::{HEIGHT, minimap};
use crate::scene::overview::scrubber::{margin_after, span, strip};
use crate::session::analysis::compare::comparison_picture;
use crate::session::outside::{self, MarkRecord};
use crate::session::{Session, Shown};
use crate::ui::browser::browser;

/// Width of a presented diagram that has the scale 1, px. It grows with the screen.
const PRESENTED_BASE_WIDTH: f32 = 960.0;

/// Canvas that the pointer can act on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CanvasId {
    Arena,
    Diagram,
}

/// Canvases of the workbench, with their colours and their animation.
pub struct Canvases {
    arena: Surface,
    diagram: Surface,
    scrubber: Surface,
    colours: Rc<Colours>,
    /// Enlargement of the pictures; 1 on a laptop.
    scale: f32,
    reduces_motion: bool,
    motion: Motion,
    pub hover: Option<HitTarget>,
    geometry: Option<DiagramGeometry>,
    /// Whether time ran down in the last picture, and its size.
    last_orientation: Option<(bool, (f32, f32))>,
    /// Time for which the diagram has been rotating to its other orientation, ms.
    rotation_elapsed_ms: Option<f32>,
}

impl Canvases {
    pub fn new(arena: HtmlCanvasElement, diagram: HtmlCanvasElement, scrubber: HtmlCanvasElement) -> Option<Canvases> {
        Some(Canvases {
            arena: Surface::new(arena)?,
            diagram: Surface::new(diagram)?,
            scrubber: Surface::new(scrubber)?,
            colours: Rc::new(Colours::of(Theme::Light)),
            scale: 1.0,
            reduces_motion: false,
            motion: Motion::default(),
            hover: None,
            geometry: None,
            last_orientation: None,
            rotation_elapsed_ms: None,
        })
    }

    /// Sets the colours, the scale of the pictures, and whether the person prefers reduced motion.
    pub fn set_appearance(&mut self, colours: Rc<Colours>, scale: f32, reduces_motion: bool) {
        (self.colours, self.scale, self.reduces_motion) = (colours, scale, reduces_motion);
    }

    /// Forgets what was painted and cached, after the browser has lost and restored a canvas context.
    pub fn invalidate(&mut self) {
        [&mut self.arena, &mut self.diagram, &mut self.scrubber].into_iter().for_each(Surface::invalidate);
    }

    /// Starts the animation of a step if the playhead has advanced by one event.
    pub fn follow(&mut self, full_session: &Session) {
        self.motion.follow(full_session.visible(), full_session.pace(), self.reduces_motion);
    }

    /// Draws a frame. Returns the number of events by which playback must advance, and whether another frame is needed.
    pub fn tick(&mut self, full_session: &Session, elapsed_ms: f64) -> (u32, bool) {
        let (session, elapsed_ms) = (full_session.visible(), elapsed_ms as f32);
        let events_due = self.motion.advance(session, full_session.pace(), elapsed_ms);
        self.rotation_elapsed_ms = self
            .rotation_elapsed_ms
            .map(|rotation_ms| rotation_ms + elapsed_ms)
            .filter(|rotation_ms| *rotation_ms < turn::DURATION_MS);
        self.paint(session);
        (events_due, session.playback.playing || self.motion.is_animating() || self.rotation_elapsed_ms.is_some())
    }

    /// Starts or reverses the rotation if time runs in another direction than before in a picture of the same size.
    fn track_orientation(&mut self, vertical: bool, size: (f32, f32)) {
        let before = self.last_orientation.replace((vertical, size));
        if self.reduces_motion {
            self.rotation_elapsed_ms = None;
        } else if before == Some((!vertical, size)) {
            self.rotation_elapsed_ms =
                Some(self.rotation_elapsed_ms.map_or(0.0, |elapsed_ms| turn::DURATION_MS - elapsed_ms));
        }
    }

    /// Paints everything as it is now.
    pub fn paint(&mut self, shown: &Shown) {
        let pixel_ratio = browser::pixel_ratio();
        let presented_scale = shown
            .view
            .presenting
            .map(|_| (self.diagram.size().0 / PRESENTED_BASE_WIDTH).clamp(PRESENTING_SCALE, 1.5 * PRESENTING_SCALE));
        let (moment, scale) = (self.motion.moment(shown), presented_scale.unwrap_or(self.scale));
        let input = shown.scene_input(moment, self.hover, scale);
        let (width, height) = self.diagram.size();
        let is_visible = width > 0.0 && height > 0.0;
        let comparison =
            is_visible.then(|| comparison_picture(shown, (moment, self.hover, scale), (width, height))).flatten();
        if let Some((list, geometry, extent)) = comparison {
            shown.set_last_extent(extent);
            self.geometry = Some(geometry);
            self.diagram.show(list, &self.colours, Tone::Canvas, pixel_ratio);
        } else if is_visible {
            let extent = shown.diagram_extent(&input, width, height);
            shown.set_last_extent(extent);
            let view = extent.view;
            let size = shown.diagram_size(&input, view, (width, height));
            let geometry = DiagramGeometry::of(&input, view, size.0, size.1);
            self.track_orientation(view.vertical, (width, height));
            let mut list = shown.diagram(&input, view, width, height);
            if let Some(elapsed_ms) = self.rotation_elapsed_ms {
                let old_view = shown.oriented_extent(!view.vertical, &input, width, height).view;
                let old_list = shown.diagram(&input, old_view, width, height);
                let size = shown.diagram_size(&input, old_view, (width, height));
                let old_geometry = DiagramGeometry::of(&input, old_view, size.0, size.1);
                let progress = elapsed_ms / turn::DURATION_MS;
                list = match view.vertical {
                    true => turn::turning((&old_list, &old_geometry), (&list, &geometry), progress),
                    false => turn::turning((&list, &geometry), (&old_list, &old_geometry), 1.0 - progress),
                };
            }
            self.geometry = Some(geometry);
            self.diagram.show(list, &self.colours, Tone::Canvas, pixel_ratio);
        }
        let (width, height) = self.arena.size();
        if width > 0.0 && height > 0.0 {
            let mut list = arena(&input, width, height);
            if shown.selection.split.open {
                let group: Vec<ProcessId> = shown.selection.group.iter().copied().collect();
                split::draw(&mut list, &input, &group, shown.selection.split.line);
            }
            self.arena.show(list, &self.colours, Tone::Canvas, pixel_ratio);
        }
        let (width, height) = self.scrubber.size();
        if width > 0.0 && height > 0.0 {
            let tracks = shown.strip_tracks();
            let mut list = strip(&input, &tracks, width, height - HEIGHT);
            list.height = height;
            let span = span(tracks.iter().copied());
            minimap(&mut list, &input, shown.visible_event_range(), span, margin_after(tracks.len(), width));
            self.scrubber.show(list, &self.colours, Tone::Panel, pixel_ratio);
        }
    }

    fn surface(&self, canvas_id: CanvasId) -> &Surface {
        match canvas_id {
            CanvasId::Arena => &self.arena,
            CanvasId::Diagram => &self.diagram,
        }
    }

    /// Mark at this point, with its sentence.
    pub fn hit_test(&self, canvas_id: CanvasId, x: f32, y: f32, touch: bool) -> Option<(HitTarget, String)> {
        let hit_size = if touch { MIN_TOUCH_HIT_SIZE } else { MIN_HIT_SIZE };
        let hit = self.surface(canvas_id).list.hit_at(pt(x, y), hit_size)?;
        Some((hit.id, hit.label.clone()))
    }

    /// Every mark that the pointer can hit, with its position in the window.
    pub fn marks(&self, session: &Session, canvas_id: CanvasId) -> Vec<MarkRecord> {
        let surface = self.surface(canvas_id);
        let (left, top) = surface.top_left();
        let marks = outside::marks(session.visible(), &surface.list).into_iter();
        marks.map(|mark| MarkRecord { x: mark.x + left, y: mark.y + top, ..mark }).collect()
    }

    /// The processes on one side of a line through the arena.
    pub fn processes_on_side(&self, shown: &Shown, line: [Point; 2]) -> Vec<ProcessId> {
        let input = shown.scene_input(shown.playback.event as f32, None, self.scale);
        let (width, height) = self.arena.size();
        split::side(&input, line, width, height)
    }

    /// Offset of this point of the arena from the default position of a process.
    pub fn process_offset_to(&self, shown: &Shown, process: ProcessId, x: f32, y: f32) -> Option<ArenaOffset> {
        let input = shown.scene_input(shown.playback.event as f32, None, self.scale);
        let (width, height) = self.arena.size();
        arena::shift_to(&input, process, pt(x, y), width, height)
    }

    /// Position of a point of the diagram along its time axis, in pixels and in the units of that axis.
    pub fn axis_position(&self, point: Point) -> (f32, f32) {
        self.geometry.as_ref().map_or((0.0, 0.0), |geometry| {
            (if geometry.view.vertical { point.y } else { point.x }, geometry.step_at(point))
        })
    }

    /// Index, in display order, of the lane that is nearest to a point.
    pub fn lane_at(&self, point: Point) -> u16 {
        self.geometry.as_ref().map_or(0, |geometry| geometry.lane_at(point))
    }

    /// The step at this point of the diagram.
    pub fn step_at(&self, shown: &Shown, x: f32, y: f32) -> u32 {
        let time_scale = shown.time_scale();
        self.geometry.as_ref().map_or(0, |geometry| time_scale.nearest(geometry, geometry.step_at(pt(x, y))))
    }
}

//! Zoom and place of the diagram: zooming, panning, fitting, following.

use std::cell::Cell;

use crate::model::ProcessId;
use crate::scene::input::geometry::{DiagramGeometry, Viewport, follow};
use crate::scene::input::scene_input::SceneInput;
use crate::session::shown::Shown;

/// Messages that move and zoom the diagram. No word on the page depends on them.
#[derive(Clone, Debug, PartialEq)]
pub enum DiagramMessage {
    /// Zooms in by this number of levels, or out when negative.
    Zoom(i32),
    /// Zooms by the factor `times`. The place `at` on the time axis stays where it is.
    ZoomAt { times: f32, at: f32 },
    /// Shifts the diagram along its time axis by this distance, px.
    Pan(f32),
    /// Scrolls by this number of quarters of the visible part.
    Page(i32),
    /// Brings an event to the middle of the diagram.
    Centre(u32),
    /// Shows the whole run, or the usual size again.
    Fit,
    /// The usual size, and the playhead in sight.
    Follow,
}

/// Pixels from one place on the time axis to the next.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Zoom {
    /// Fitted to the picture, as long as marks and arrows can be told apart.
    #[default]
    Usual,
    /// The whole run, however long.
    Whole,
    At(f32),
}

impl Zoom {
    /// Zoom as a link keeps it: millionths of a pixel, 0 for the whole run, `None` for the usual zoom.
    pub(in crate::session) fn kept(self) -> Option<u32> {
        match self {
            Zoom::Usual => None,
            Zoom::Whole => Some(0),
            Zoom::At(pixels) => Some(((pixels.clamp(0.0, LARGEST) * 1e6) as u32).max(1)),
        }
    }

    pub(in crate::session) fn of_kept(kept: Option<u32>) -> Zoom {
        match kept {
            None => Zoom::Usual,
            Some(0) => Zoom::Whole,
            Some(millionths) => Zoom::At(millionths as f32 / 1e6),
        }
    }
}

/// Zoom and place of the diagram.
#[derive(Clone, Debug, Default)]
pub struct DiagramState {
    pub zoom: Zoom,
    /// The place at the edge of the diagram; `None` while it follows the playhead.
    pub scroll: Option<f32>,
    /// Last layout of the diagram.
    pub(in crate::session) shown: Cell<Option<DiagramExtent>>,
}

/// Largest zoom, in pixels a step.
pub const LARGEST: f32 = 240.0;
/// Least distance between steps when a run opens, px.
const NARROWEST: f32 = 16.0;
/// Least distance between steps on a touch screen, px.
const NARROWEST_FOR_TOUCH: f32 = 24.0;
/// Least distance between steps in a run of many processes, px.
const CROWDED: f32 = 11.0 / 3.0;
/// Greatest distance between steps when a run opens, px.
const WIDEST: f32 = LARGEST;
/// Zoom levels of keys and buttons, in pixels a step. Smaller levels halve the last.
const LEVELS: [f32; 13] = [LARGEST, 170.0, 120.0, 84.0, 60.0, 48.0, 34.0, 23.0, 16.0, 11.0, 8.0, 5.5, 4.0];

/// Last layout of the diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DiagramExtent {
    pub view: Viewport,
    /// Number of places that fit.
    pub places: f32,
    /// Pixels of a place when the whole run is shown.
    pub least: f32,
    /// Size of the picture, px, and how much larger than on a laptop it is drawn.
    pub size: (f32, f32),
    pub scale: f32,
}

impl Shown {
    /// Visible part and zoom of a diagram of this size.
    pub fn geometry(&self, input: &SceneInput<'_>, width: f32, height: f32) -> DiagramExtent {
        self.framed_as(self.view.looks.turned.unwrap_or(width < height), input, width, height)
    }

    /// Visible part and zoom for time that runs down, or right.
    pub fn framed_as(&self, vertical: bool, input: &SceneInput<'_>, width: f32, height: f32) -> DiagramExtent {
        let room = ((if vertical { height } else { width }) - 100.0 * input.scale).max(1.0);
        let end = input.time_scale().end();
        let least = (room / (end + 2.0)).clamp(f32::MIN_POSITIVE, WIDEST);
        let usual = self.narrowest() * input.scale;
        let mut per_step = self.pixels(least, usual);
        let geometry = DiagramGeometry::of(input, Viewport { first: 0.0, per_step: 1.0, vertical }, width, height);
        let (before, length) = geometry.plot_inset_and_length();
        if self.diagram.zoom == Zoom::Usual && per_step == usual {
            // As many whole steps as there is room for, so that the picture cuts no mark at either edge.
            per_step = length / (length / usual).floor().max(1.0);
        }
        let places = geometry.steps() / per_step;
        let first = match self.diagram.scroll {
            Some(first) => first,
            None => {
                // While a token flies the ground stays where it will be.
                let first = follow(input.time_scale().position_of_event(input.moment.ceil()), end, places);
                let fits = end + 2.0 <= places || per_step < usual || per_step >= 1.5 * usual;
                if fits { first } else { first + before / per_step - 0.5 }
            }
        };
        let view = Viewport { first, per_step, vertical };
        DiagramExtent { view, places, least, size: (width, height), scale: input.scale }
    }

    /// Least distance of steps in pixels, as long as nobody has zoomed the diagram.
    pub(in crate::session) fn narrowest(&self) -> f32 {
        if self.view.looks.touched { NARROWEST_FOR_TOUCH } else { NARROWEST }
    }

    /// Distance between steps at the chosen zoom, px. At `least` the whole run fits; at `usual` marks can be told apart.
    pub(in crate::session) fn pixels(&self, least: f32, usual: f32) -> f32 {
        let least = least.clamp(f32::MIN_POSITIVE, WIDEST);
        match self.diagram.zoom {
            // Many processes share out the steps among them, so each has few, and marks can stand closer.
            Zoom::Usual if self.recording().plan().processes > 20 => least.max(CROWDED),
            Zoom::Usual => least.max(usual),
            Zoom::Whole => least,
            Zoom::At(pixels) => pixels.clamp(least.min(LARGEST), LARGEST),
        }
    }

    pub fn viewport(&self, input: &SceneInput<'_>, width: f32, height: f32) -> Viewport {
        self.geometry(input, width, height).view
    }

    /// Lays the diagram out in a size, and lets it show the events from one to another if they are given.
    pub fn lay_out(&mut self, stretch: Option<(u32, u32)>, (width, height): (f32, f32), scale: f32) {
        let input = self.scene_input(self.playback.event as f32, None, scale);
        let mut shown = self.geometry(&input, width, height);
        if let Some((from, to)) = stretch {
            let (from, to) =
                (input.time_scale().position_of_event(from as f32), input.time_scale().position_of_event(to as f32));
            let room = ((if shown.view.vertical { height } else { width }) - 100.0 * scale).max(1.0);
            let per_step = (room / (to - from + 2.0)).clamp(f32::MIN_POSITIVE, WIDEST);
            drop(input);
            (self.diagram.zoom, self.diagram.scroll) = (Zoom::At(per_step), Some(from));
            shown = self.geometry(&self.scene_input(self.playback.event as f32, None, scale), width, height);
        }
        self.note_shown(shown);
    }

    /// The diagram on the screen shows this: what zooming and shifting start from.
    pub fn note_shown(&self, shown: DiagramExtent) {
        self.diagram.shown.set(Some(shown));
    }

    /// Last layout of the diagram. `None` before the first one.
    pub fn shown(&self) -> Option<DiagramExtent> {
        self.diagram.shown.get()
    }

    /// To the next stop in this direction. While the diagram follows the playhead it goes on doing so, else the playhead
    /// stays where it is, or the middle if the playhead is out of sight.
    pub(in crate::session) fn zoom(&mut self, by: i32) {
        let Some(shown) = self.diagram.shown.get() else { return };
        let mut pixels = shown.view.per_step;
        for _ in 0..by.unsigned_abs() {
            pixels = next(pixels, by > 0);
        }
        if self.diagram.scroll.is_none() {
            self.diagram.zoom = Zoom::At(pixels.clamp(shown.least.min(LARGEST), LARGEST));
            return;
        }
        let head = self.time_scale().position_of_event(self.playback.event as f32);
        let first = shown.view.first;
        let at = if (first..=first + shown.places).contains(&head) { head } else { first + shown.places / 2.0 };
        self.zoom_at(pixels / shown.view.per_step, at);
    }

    /// Does time run down on the screen?
    pub(in crate::session) fn is_vertical(&self) -> bool {
        self.view.looks.turned.unwrap_or_else(|| self.diagram.shown.get().is_some_and(|shown| shown.view.vertical))
    }

    /// Zooms by the factor `times`. The place `at` on the time axis stays where it is.
    pub(in crate::session) fn zoom_at(&mut self, times: f32, at: f32) {
        let Some(shown @ DiagramExtent { view, places, least, .. }) = self.diagram.shown.get() else { return };
        if !(times > 0.0 && times.is_finite() && at.is_finite()) {
            return;
        }
        let per_step = (view.per_step * times).clamp(least.min(LARGEST), LARGEST);
        let smaller = view.per_step / per_step;
        self.diagram.zoom = Zoom::At(per_step);
        self.scroll_to(
            at - (at - view.first) * smaller,
            DiagramExtent { view: Viewport { per_step, ..view }, places: places * smaller, ..shown },
        );
    }

    /// Shifts the diagram along its time axis.
    pub(in crate::session) fn pan(&mut self, pixels: f32) {
        let Some(shown) = self.diagram.shown.get() else { return };
        self.scroll_to(shown.view.first + pixels / shown.view.per_step, shown);
    }

    /// Scrolls by quarters of the visible part.
    pub(in crate::session) fn page(&mut self, quarters: i32) {
        let Some(shown) = self.diagram.shown.get() else { return };
        self.scroll_to(shown.view.first + shown.places * quarters as f32 / 4.0, shown);
    }

    /// The first and the last event that the diagram shows.
    pub fn window(&self) -> (u32, u32) {
        let last = self.recording().last();
        let Some(drawn) = self.diagram.shown.get() else { return (0, last) };
        // The playhead may have moved since that picture.
        let now = || {
            self.geometry(&self.scene_input(self.playback.event as f32, None, drawn.scale), drawn.size.0, drawn.size.1)
        };
        let DiagramExtent { view, places, .. } = if self.comparison.compare.is_some() { drawn } else { now() };
        let time_scale = self.time_scale();
        let lanes = if time_scale.axis.is_shared() { 1 } else { self.recording().plan().processes };
        let time_scale = &time_scale;
        let edges = |place| ProcessId::all(lanes).map(move |process| time_scale.first_event_at(process, place));
        let (from, to) = (edges(view.first).min().unwrap_or(0), edges(view.first + places).max().unwrap_or(last));
        (from.min(last), to.min(last))
    }

    /// Brings an event to the middle.
    pub(in crate::session) fn centre(&mut self, event: u32) {
        let Some(shown) = self.diagram.shown.get() else { return };
        let place = self.time_scale().position_of_event(event as f32);
        self.scroll_to(place - shown.places / 2.0, shown);
    }

    /// Scrolls there, as far as there is something to be seen.
    fn scroll_to(&mut self, first: f32, shown: DiagramExtent) {
        if !first.is_finite() {
            return;
        }
        let end = self.time_scale().end();
        let first = first.clamp((end - shown.places).min(0.0), end.max(0.0));
        self.diagram.zoom = Zoom::At(shown.view.per_step);
        self.diagram.scroll = Some(first);
        self.diagram.shown.set(Some(DiagramExtent { view: Viewport { first, ..shown.view }, ..shown }));
    }

    /// The whole run; when it is shown already, the usual size again.
    pub(in crate::session) fn fit(&mut self) {
        let whole = self.diagram.zoom == Zoom::Whole;
        (self.diagram.zoom, self.diagram.scroll) = (if whole { Zoom::Usual } else { Zoom::Whole }, None);
    }
}

/// The next stop that is larger, or smaller.
fn next(pixels: f32, larger: bool) -> f32 {
    let smallest = LEVELS[LEVELS.len() - 1];
    if larger {
        if let Some(level) = LEVELS.iter().rev().find(|level| **level > pixels * 1.02) {
            // Below the smallest level the stops are its halves.
            let mut level = *level;
            while level <= smallest && level / 2.0 > pixels * 1.02 {
                level /= 2.0;
            }
            return level;
        }
        return LARGEST;
    }
    if let Some(level) = LEVELS.iter().find(|level| **level < pixels * 0.98) {
        return *level;
    }
    let mut level = smallest;
    while level >= pixels * 0.98 && level > f32::MIN_POSITIVE {
        level /= 2.0;
    }
    level
}

impl Shown {
    pub(in crate::session) fn update_diagram(&mut self, message: DiagramMessage) {
        match message {
            DiagramMessage::Zoom(by) => self.zoom(by),
            DiagramMessage::ZoomAt { times, at } => self.zoom_at(times, at),
            DiagramMessage::Pan(pixels) => self.pan(pixels),
            DiagramMessage::Page(quarters) => self.page(quarters),
            DiagramMessage::Centre(event) => self.centre(event),
            DiagramMessage::Fit => self.fit(),
            DiagramMessage::Follow => (self.diagram.scroll, self.diagram.zoom) = (None, Zoom::Usual),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::{PlaybackMessage, RunMessage, Session, ViewMessage};

    const SIZE: (f32, f32) = (1046.0, 384.0);

    fn laid_out(session: &Session) -> Viewport {
        let shown = session.geometry(&session.scene_input(session.playback.event as f32, None, 1.0), SIZE.0, SIZE.1);
        session.note_shown(shown);
        shown.view
    }

    /// Position of a place in the picture.
    fn along(view: Viewport, place: f32) -> f32 {
        DiagramGeometry::new(view, SIZE.0, SIZE.1, 5, 1.0).along(place)
    }

    fn long() -> Session {
        let mut session = Session::landing();
        session.record_to(10_001);
        laid_out(&session);
        session
    }

    #[test]
    fn from_the_whole_run_to_the_largest_and_back_the_stops_are_passed_in_order() {
        let mut session = long();
        session.update(DiagramMessage::Fit);
        let mut last = laid_out(&session).per_step;
        let end = session.recording().last() as f32;
        assert!(along(laid_out(&session), end) <= SIZE.0, "the last event is in the picture");
        let mut stops = 0;
        while last < LARGEST {
            session.update(DiagramMessage::Zoom(1));
            let now = laid_out(&session).per_step;
            assert!(now > last && now <= last.max(LEVELS[LEVELS.len() - 1] / 2.0) * 2.0, "{last} {now}");
            (last, stops) = (now, stops + 1);
        }
        assert!((12..30).contains(&stops), "{stops}");
        for _ in 0..60 {
            session.update(DiagramMessage::Zoom(-1));
            laid_out(&session);
        }
        assert!(along(laid_out(&session), end) <= SIZE.0);
    }

    #[test]
    fn what_is_under_the_pointer_stays_there() {
        for axis in crate::scene::input::time_scale::TimeAxis::ALL {
            let mut session = long();
            session.update(ViewMessage::SetAxis(axis));
            session.update(PlaybackMessage::Seek(5_000));
            laid_out(&session);
            session.update(DiagramMessage::Pan(-40.0));
            let view = laid_out(&session);
            let at = view.first + 21.0;
            let before = along(view, at);
            for times in [1.3, 2.0, 0.5, 0.9, 1.7] {
                session.update(DiagramMessage::ZoomAt { times, at });
                let after = along(laid_out(&session), at);
                assert!((after - before).abs() < 0.6, "{axis:?}: {before} {after}");
            }
        }
    }

    #[test]
    fn a_pan_ends_where_the_run_does_and_a_step_brings_the_playhead_back() {
        let mut session = long();
        session.update(DiagramMessage::Pan(1e9));
        let end = session.recording().last() as f32;
        assert_eq!(session.diagram.scroll, Some(end));
        session.update(DiagramMessage::Pan(f32::NAN));
        session.update(DiagramMessage::ZoomAt { times: 0.0, at: 3.0 });
        assert_eq!(session.diagram.scroll, Some(end), "what is no number changes nothing");
        session.update(DiagramMessage::Pan(-1e9));
        assert_eq!(laid_out(&session).first, 0.0);
        session.update(DiagramMessage::Centre(700));
        let shown = session.shown().expect("laid out");
        assert_eq!(shown.view.first + shown.places / 2.0, 700.0);
        session.update(DiagramMessage::Page(1));
        assert_eq!(session.shown().expect("laid out").view.first, shown.view.first + shown.places / 4.0);
        session.update(PlaybackMessage::Step(1));
        assert_eq!(session.diagram.scroll, None);
        session.update(DiagramMessage::Follow);
        assert_eq!(session.diagram.zoom, Zoom::Usual);
        assert!((NARROWEST..1.02 * NARROWEST).contains(&laid_out(&session).per_step));
    }

    #[test]
    fn for_a_finger_steps_stand_as_far_apart_as_the_least_target() {
        let mut session = long();
        let per_step = |session: &Session, (width, height): (f32, f32)| {
            session
                .geometry(&session.scene_input(session.playback.event as f32, None, 1.0), width, height)
                .view
                .per_step
        };
        assert!(per_step(&session, SIZE) < crate::scene::draw::display_list::MIN_HIT_SIZE);
        session.view.looks.touched = true;
        for size in [SIZE, (390.0, 472.0)] {
            assert!(per_step(&session, size) >= crate::scene::draw::display_list::MIN_HIT_SIZE);
        }
    }

    #[test]
    fn the_first_turn_on_a_narrow_screen_turns() {
        let mut session = Session::landing();
        let narrow = |session: &Session| {
            let shown = session.geometry(&session.scene_input(session.playback.event as f32, None, 1.0), 390.0, 440.0);
            session.note_shown(shown);
            shown.view.vertical
        };
        assert!(narrow(&session), "as the screen's shape suggests");
        let down = |session: &Session| {
            let views = session.looks();
            let view = views.iter().find(|view| view.name == "Time runs").expect("a choice");
            view.options.iter().find(|option| option.chosen).map(|option| option.name.clone())
        };
        assert_eq!(down(&session).as_deref(), Some("down"));
        session.update(ViewMessage::Turn);
        assert!(!narrow(&session));
        assert_eq!(down(&session).as_deref(), Some("right"));
    }

    #[test]
    fn a_link_keeps_how_large_the_diagram_is() {
        let mut session = long();
        for zoom in [Zoom::Usual, Zoom::Whole, Zoom::At(0.25), Zoom::At(48.0)] {
            session.diagram.zoom = zoom;
            let mut other = Session::landing();
            other.update(RunMessage::Open(session.fragment()));
            assert_eq!(other.diagram.zoom, zoom);
        }
        let mut document = session.document();
        document.view.zoom = Some(u32::MAX);
        assert!(document.to_link().is_err());
    }

    #[test]
    fn fit_shows_all_and_then_the_usual_size_again() {
        let mut session = long();
        session.update(DiagramMessage::Fit);
        assert_eq!(session.diagram.zoom, Zoom::Whole);
        let view = laid_out(&session);
        assert!(along(view, 0.0) > 0.0 && along(view, session.recording().last() as f32) < SIZE.0);
        session.update(DiagramMessage::Fit);
        assert!((NARROWEST..1.02 * NARROWEST).contains(&laid_out(&session).per_step));
    }

    /// Thousands of heartbeats that take the room of a few steps: the whole run is in sight, with a count for each stretch.
    #[test]
    fn a_folded_run_is_fitted_as_it_is_folded() {
        let mut session = Session::landing();
        session.record_to(3_000);
        let crowded = |session: &Session| {
            let view = laid_out(session);
            let input = session.scene_input(session.playback.event as f32, None, 1.0);
            let hits = crate::scene::diagram::space_time::space_time(&input, view, SIZE.0, SIZE.1).hits;
            !hits.iter().any(|hit| matches!(hit.id, crate::scene::draw::display_list::HitTarget::Fold(_)))
        };
        session.update(ViewMessage::ToggleQuiet);
        session.update(DiagramMessage::Fit);
        assert!(!crowded(&session), "the counts are drawn");
        let end = session.recording().last();
        assert_eq!(session.window(), (0, end));
        session.update(PlaybackMessage::Seek(2_000));
        laid_out(&session);
        assert_eq!(session.window(), (0, end));
        session.update(ViewMessage::ToggleQuiet);
        assert!(crowded(&session) && session.window() == (0, end));
    }

    /// A run that is too long for the picture shows whole marks at both edges, at any step of it.
    #[test]
    fn no_mark_is_cut_at_an_edge_when_a_run_opens() {
        let mut cut_by_zoom = 0;
        for (width, height, scale) in
            [(1046.0, 384.0, 1.0), (1000.0, 384.0, 1.0), (731.0, 500.0, 1.0), (390.0, 470.0, 1.0), (1340.0, 500.0, 1.3)]
        {
            let mut session = Session::landing();
            for event in 0..session.recording().last() {
                session.update(PlaybackMessage::Seek(event));
                let input = session.scene_input(event as f32, None, scale);
                let cut = |view: Viewport| {
                    let geometry = DiagramGeometry::of(&input, view, width, height);
                    let (before, length) = geometry.plot_inset_and_length();
                    let edges = [geometry.along(view.first) - before, geometry.along(view.first) - before + length];
                    let radius = 8.0 * geometry.glyph_scale() - 0.01;
                    let is_cut = |event: u32| {
                        let at = geometry.along(input.time_scale().position_of_event(event as f32));
                        edges.iter().any(|edge| (at - edge).abs() < radius)
                    };
                    (0..=session.recording().last()).filter(|event| is_cut(*event)).count()
                };
                let shown = session.geometry(&input, width, height);
                assert_eq!(cut(shown.view), 0, "{width} x {height}, step {event}: {shown:?}");
                cut_by_zoom += cut(Viewport { first: shown.view.first + 0.5, ..shown.view });
            }
        }
        assert!(cut_by_zoom > 0, "elsewhere some are");
    }
}

//! Draws a live figure in the place of its still picture, and at the same size.

use crate::scene::run_view::figure::Figure;
use crate::scene::run_view::moments::state_panel;
use crate::scene::run_view::network::network_view;
use crate::scene::run_view::options::{Pane, RunOptions, Screen};
use crate::scene::run_view::run_view;
use crate::scene::run_view::state::state_figure;
use crate::scene::words::generic::message_name;

use super::LiveFigure;
use super::spec::FigureView;
use crate::demo::live_options;
use crate::model::ProcessId;
use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::playground::clock::now;
use crate::scene::draw::display_list::{DisplayList, HitShape, HitTarget, Stroke};
use crate::scene::draw::theme::Tone;
use crate::scene::input::lane_order::LaneOrder;
use crate::scene::input::scene_input::SceneInput;

/// The width of a figure in a window of 1366 px, and on a phone of 390 px.
pub const WIDE: f32 = 998.0;
pub const NARROW: f32 = 372.0;
/// The size of a panel with Network, which a phone can still shrink to its width.
pub const NETWORK_PANEL: (f32, f32) = (428.0, 320.0);
/// The heights of a playground's picture: on a laptop, and on a phone as Network or as Timeline.
const HEIGHTS: [f32; 3] = [330.0, 380.0, 500.0];

/// The height of a row in a panel's state table, which has room for two lines unless there are many.
pub fn row_height(input: &SceneInput<'_>) -> f32 {
    if input.lanes().len() > 6 { 36.0 } else { 48.0 }
}

impl LiveFigure {
    pub fn draw(&mut self, screen: Screen) -> &DisplayList {
        let event = self.event();
        if self.changed_at.is_some() || self.spec.view == FigureView::Tables {
            self.played_outline.cover(self.player.recording(), event, event);
        }

        let mut list = match self.spec.view {
            FigureView::Diagram => self.draw_diagram(screen),
            _ => self.draw_moment(screen),
        };
        self.highlight(&mut list);
        self.drawn = list;
        &self.drawn
    }

    fn lanes(&self) -> LaneOrder {
        let lanes: Vec<ProcessId> = self.spec.lanes.iter().copied().map(ProcessId).collect();
        LaneOrder::of(&lanes, self.written.plan().processes)
    }

    fn input(&self) -> SceneInput<'_> {
        let mut input = self.player.scene_input(self.event() as f32, None, 1.0);
        input.order = self.lanes();
        input
    }

    /// The still diagram, unveiled up to now. A run that the reader has changed gets the playground's Timeline.
    fn draw_diagram(&mut self, screen: Screen) -> DisplayList {
        let figure = Figure {
            recording: &self.written,
            outline: &self.outline,
            first_event: self.spec.first_event,
            steps: &self.spec.steps,
            hidden_messages: self.spec.hidden_messages.iter().copied().collect(),
            lanes: self.lanes(),
            is_to_scale: self.spec.is_to_scale,
        };
        let pictures = match self.diagram.take() {
            Some((own, pictures)) if own == screen => pictures,
            _ if screen == Screen::Phone => figure.narrow(NARROW),
            _ => figure.wide(WIDE),
        };

        let list = if self.changed_at.is_some() {
            let size = (pictures.diagram.width, pictures.diagram.height);
            run_view(&self.input(), &self.played_outline, &self.options(screen), size).list
        } else {
            figure.at(&pictures, self.event(), now(&self.player))
        };
        self.diagram = Some((screen, pictures));
        list
    }

    fn options(&self, screen: Screen) -> RunOptions {
        RunOptions { is_exported: true, ..live_options(&self.player, screen) }
    }

    fn draw_moment(&self, screen: Screen) -> DisplayList {
        let input = self.input();
        let is_phone = screen == Screen::Phone;
        let size = |height: f32| if is_phone { (NARROW, height) } else { (WIDE, HEIGHTS[0]) };
        let network = |screen: Screen, has_state_beside: bool, size: (f32, f32)| {
            let options = RunOptions {
                pane: has_state_beside.then_some(Pane::State),
                hides_table: !has_state_beside,
                ..self.options(screen)
            };
            network_view(&input, &outline(&self.player), &options, size).list
        };
        match self.spec.view {
            FigureView::Tables => {
                state_panel(&input, &self.played_outline, self.spec.table_width, row_height(&input)).list
            }
            FigureView::StatePictures => {
                let mut list = state_figure(&input, NARROW).map(|figure| figure.list).unwrap_or_default();
                list.height = list.height.max(self.spec.panel_height);
                list
            }
            FigureView::Networks => network(Screen::Laptop, false, NETWORK_PANEL),
            FigureView::Network => network(screen, false, size(HEIGHTS[1])),
            FigureView::NetworkAndState => network(screen, !is_phone, size(HEIGHTS[1])),
            FigureView::Timeline | FigureView::Diagram => {
                run_view(&input, &outline(&self.player), &self.options(screen), size(HEIGHTS[2])).list
            }
        }
    }

    /// Marks the process, or the messages, whose name the reader points at in the text.
    fn highlight(&self, list: &mut DisplayList) {
        if self.pointed_name.is_empty() {
            return;
        }
        let run = self.shown_run();
        let name_of = |target: HitTarget| match target {
            HitTarget::Process(process) => Some(self.player.names().of(ProcessId(process)).to_string()),
            HitTarget::Message(serial) => Some(message_name(&**run.algorithm(), run.message(serial)?.kind).to_owned()),
            _ => None,
        };
        let named = list.hits.iter().filter(|hit| name_of(hit.id).is_some_and(|name| name == self.pointed_name));
        let shapes: Vec<HitShape> = named.map(|hit| hit.shape).collect();

        let stroke = Stroke::new(Tone::Focus, 8.0).round();
        list.faded(0.3, |list| {
            for shape in shapes {
                match shape {
                    HitShape::Segment(from, to) => list.line(from, to, stroke),
                    HitShape::Circle(center, radius) => list.circle(center, radius + 4.0, None, Some(stroke)),
                    HitShape::Rect(area) => list.rect(area.inflate(2.0), 6.0, None, Some(stroke)),
                }
            }
        });
    }
}

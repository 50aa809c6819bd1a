//! Which picture a run is shown in, and what is beside it.

use crate::program_run::scenarios::Beside;
use crate::scene::run_view::colored_words::colored_words;
use crate::scene::run_view::network::{MAX_CAPTIONED, network_view};
use crate::scene::run_view::options::{Pane, RunOptions};
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::state::state_view;
use crate::scene::run_view::{RunPicture, run_view};

use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::picture::side_chart;
use crate::player::shown::Shown;
use crate::scene::draw::theme::Hue;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::options::Picture;

use super::marks::answer_target;

impl Shown {
    /// The picture in effect. A playground shows its state picture or its chart beside the network, not instead of it.
    pub fn picture(&self) -> Picture {
        if self.side_pane().is_some() { Picture::Network } else { self.wanted_picture() }
    }

    /// What takes the table's place beside the network: the shared cells, the state picture, the chart, or more of the network.
    pub fn side_pane(&self) -> Option<Picture> {
        if !self.is_live() {
            return None;
        }
        Some(self.wanted_picture())
            .filter(|picture| matches!(picture, Picture::Cells | Picture::State | Picture::Chart | Picture::Wide))
    }

    /// Whether the user can choose what is beside the network.
    pub fn has_side_switch(&self) -> bool {
        let has_pane = || self.picture_title().is_some() || self.has_chart() || self.shared_cells().is_some();
        self.is_live() && self.picture() == Picture::Network && (self.has_wide_network() || has_pane())
    }

    /// In a playground, the label of the cells that can be shown as large rows, such as "log".
    pub fn shared_cells(&self) -> Option<&'static str> {
        self.is_live().then(|| outline(self).shared_cells()).flatten()
    }

    /// The choice that shows a playground's network with whatever is usually beside it.
    pub fn usual_network(&self) -> Picture {
        match self.playground_section().beside {
            Beside::Chart { .. } if self.has_chart() => Picture::Chart,
            Beside::Nothing if self.is_live() => Picture::Wide,
            Beside::Picture if self.is_live() && self.picture_title().is_some() => Picture::State,
            Beside::Picture if self.shared_cells().is_some() => Picture::Cells,
            _ => Picture::Network,
        }
    }

    /// The picture that a question needs, else the user's choice, else the run's default.
    fn wanted_picture(&self) -> Picture {
        let recording = self.recording();
        let has_shape = || self.lens.viewpoint().is_none() && recording.world_at(0).shape(None).is_some();
        // The events of a program's lines get marks, so a program keeps its diagram.
        let is_built_in = recording.algorithm().recorded().is_none() && recording.plan().program.is_none();
        // The diagram of a larger run has no lane for most processes.
        let is_large = recording.plan().processes > MAX_CAPTIONED && is_built_in;
        let question = self.question_view();
        let chosen = self.pins.picture.filter(|picture| match picture {
            Picture::State => self.picture_title().is_some(),
            Picture::Chart => self.has_chart(),
            Picture::Wide => self.has_wide_network(),
            Picture::Cells => self.shared_cells().is_some(),
            Picture::Timeline | Picture::Network => true,
        });
        // Only the diagram has events and cuts to choose from.
        let needs_diagram = question
            .as_ref()
            .is_some_and(|it| it.cut.is_some() || it.answers.iter().any(|it| answer_target(it).is_some()));
        match chosen {
            _ if self.compared_fork().is_some() => Picture::Timeline,
            None if needs_diagram => Picture::Timeline,
            // Not every story of an algorithm has such cells, and whoever chose them wants to stay on Network.
            None if self.live.is_some() && self.pins.picture == Some(Picture::Cells) => self.usual_network(),
            None if self.live.is_some() && self.playground_section().opens_on_timeline => Picture::Timeline,
            None if self.live.is_some() => self.usual_network(),
            Some(_) if needs_diagram && self.reveal_limit().is_some() => Picture::Timeline,
            Some(picture) => picture,
            None if has_shape() || is_large && self.incident().is_none() => Picture::Network,
            None => Picture::Timeline,
        }
    }

    /// The title of the state picture, if there is one. It shows every process, so no process has it in its own view.
    pub fn picture_title(&self) -> Option<&str> {
        self.recording().algorithm().picture_title().filter(|_| self.lens.process.is_none())
    }

    /// Whether the user can choose the picture. An open question decides by itself, and so does a comparison.
    pub fn has_picture_switch(&self) -> bool {
        self.reveal_limit().is_none() && self.comparison.compare.is_none()
    }

    /// The words that the headline colors as the picture does. Only Network has fills, and a question has no colors.
    pub fn colored_words(&self) -> Vec<(String, Hue)> {
        if self.reveal_limit().is_some() {
            return Vec::new();
        }
        let input = self.scene_input(self.playback.event as f32, None, 1.0);
        colored_words(&input, &outline(self), self.picture() == Picture::Network)
    }

    /// Draws the picture in effect.
    pub fn draw_picture(
        &self,
        input: &SceneInput<'_>,
        outline: &Outline,
        options: &RunOptions,
        size: (f32, f32),
    ) -> RunPicture {
        let mut picture = self.draw_without_chart(input, outline, options, size);
        if self.side_pane() == Some(Picture::Chart) && !options.has_card {
            side_chart::draw(self, input.world.now(), options, &mut picture);
        }
        picture
    }

    /// What a link draws until the drawer's code arrives. The page calls this through a table, because Network isn't in
    /// its first download.
    pub fn draw_without_chart(
        &self,
        input: &SceneInput<'_>,
        outline: &Outline,
        options: &RunOptions,
        size: (f32, f32),
    ) -> RunPicture {
        match self.picture() {
            _ if let Some(pane) = self.side_pane().filter(|_| !options.has_card) => {
                let hides_table = options.hides_table || pane == Picture::Wide;
                let pane = match pane {
                    Picture::Cells => Some(Pane::Cells),
                    Picture::State => Some(Pane::State),
                    Picture::Chart => Some(Pane::Chart),
                    Picture::Timeline | Picture::Network | Picture::Wide => None,
                };
                network_view(input, outline, &RunOptions { pane, hides_table, ..options.clone() }, size)
            }
            // Only the diagram can show a cut.
            Picture::Network if options.cuts.is_empty() => network_view(input, outline, options, size),
            Picture::State if options.cuts.is_empty() => state_view(input, outline, options, size),
            _ => run_view(input, outline, options, size),
        }
    }
}

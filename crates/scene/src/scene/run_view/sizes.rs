//! The type sizes and distances of the run view on each kind of screen, in pixels.

use super::options::Screen;
use crate::scene::draw::text::{Font, FontWeight};

#[derive(Debug)]
pub struct Sizes {
    /// How much larger than on a laptop the symbols and gaps are.
    pub scale: f32,
    name: f32,
    value: f32,
    body: f32,
    label: f32,
    small: f32,
    pub margin: f32,
    /// The height of the phase strip and the column headings.
    pub header: f32,
    pub legend: f32,
    /// The width of the page's zoom control. `static/timeline.css` has the same.
    pub zoom_control: f32,
    pub disc_radius: f32,
    pub min_lane_pitch: f32,
    pub max_lane_pitch: f32,
    /// The length of the diagram along time, names included, below which the table has to give way.
    pub min_diagram: f32,
    /// The usual distance along time from the sending of a recent message to its arrival.
    pub hop: f32,
}

const LAPTOP: Sizes = Sizes {
    scale: 1.0,
    name: 18.0,
    value: 18.0,
    body: 14.0,
    label: 13.0,
    small: 12.0,
    margin: 24.0,
    header: 42.0,
    legend: 28.0,
    zoom_control: 230.0,
    disc_radius: 20.0,
    min_lane_pitch: 30.0,
    max_lane_pitch: 150.0,
    min_diagram: 560.0,
    hop: 190.0,
};

const PHONE: Sizes = Sizes {
    name: 16.0,
    value: 16.0,
    body: 13.0,
    margin: 10.0,
    header: 32.0,
    legend: 42.0,
    zoom_control: 132.0,
    disc_radius: 17.0,
    min_lane_pitch: 68.0,
    max_lane_pitch: 190.0,
    min_diagram: 150.0,
    hop: 100.0,
    ..LAPTOP
};

/// Nothing on a projector is smaller than 22 px, so that the last row can read it.
const PROJECTOR: Sizes = Sizes {
    scale: 1.5,
    name: 30.0,
    value: 28.0,
    body: 22.0,
    label: 22.0,
    small: 22.0,
    margin: 28.0,
    header: 60.0,
    legend: 44.0,
    zoom_control: 400.0,
    disc_radius: 26.0,
    min_lane_pitch: 42.0,
    max_lane_pitch: 220.0,
    min_diagram: 620.0,
    hop: 250.0,
};

const THUMBNAIL: Sizes = Sizes {
    scale: 0.7,
    margin: 16.0,
    header: 0.0,
    legend: 0.0,
    disc_radius: 0.0,
    min_lane_pitch: 4.0,
    max_lane_pitch: 36.0,
    hop: 56.0,
    ..LAPTOP
};

impl Sizes {
    pub fn of(screen: Screen) -> &'static Sizes {
        match screen {
            Screen::Laptop => &LAPTOP,
            Screen::Phone => &PHONE,
            Screen::Room => &PROJECTOR,
            Screen::Card => &THUMBNAIL,
        }
    }

    /// For the names of processes.
    pub fn name(&self) -> Font {
        Font::new(self.name).weight(FontWeight::Id)
    }

    /// For short values in the table.
    pub fn value(&self) -> Font {
        Font::new(self.value).weight(FontWeight::Label)
    }

    /// For longer values, captions, and phases.
    pub fn body(&self) -> Font {
        Font::new(self.body)
    }

    /// For roles and the fields of messages.
    pub fn label(&self) -> Font {
        Font::new(self.label)
    }

    /// For column headings and the names of messages.
    pub fn heading(&self) -> Font {
        self.label().weight(FontWeight::Strong)
    }

    /// For notes and the legend.
    pub fn small(&self) -> Font {
        Font::new(self.small)
    }

    /// How much larger than on a laptop the labels are.
    pub(crate) fn type_scale(&self) -> f32 {
        self.label / LAPTOP.label
    }

    pub(crate) fn is_projector(&self) -> bool {
        self.scale > 1.0
    }
}

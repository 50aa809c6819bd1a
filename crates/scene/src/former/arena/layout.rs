//! Positions of the processes in the arena. They depend on the layout, the number of processes, the size of the picture
//! and the links, never on the moment, so nothing jumps from one step to the next.

use super::flight_path::FlightPath;
use super::layouts::{self, DetailAnchor, LayoutInput, TIMER_RADIUS};
use crate::model::ProcessId;
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::PRESENTING_SCALE;
use crate::scene::input::arrangement::{ArenaArrangement, ArenaLayout, ArenaOffset};
use crate::scene::run_view::network::arranged::{ProcessPositions, positions};

#[doc(hidden)]
pub use crate::former::items::arena_layout::*;

/// Greatest number of processes that are drawn with their summaries by default.
pub const MAX_DETAILED_PROCESSES: u16 = 9;
/// Greatest number of processes that are drawn as cards in a layout that the person has chosen.
const MAX_CARDS: u16 = 16;
/// Radius of a card's disc, px.
const CARD_DISC_RADIUS: f32 = 25.0;
/// Least distance between cards, px.
const MIN_CARD_PITCH: f32 = 88.0;
/// The least height of a picture with cards.
const MIN_HEIGHT_FOR_CARDS: f32 = 150.0;
/// No card is drawn smaller than this.
const MIN_CARD_SCALE: f32 = 0.9;
/// Least radius of a disc that its name fits into, px.
pub const MIN_RADIUS_FOR_NAME: f32 = 8.0;
/// Greatest radius of a disc without a card, px.
const MAX_PLAIN_RADIUS: f32 = 18.0;

/// Geometry of the arena: the positions and the size of the processes.
pub struct ArenaGeometry {
    /// The layout that was chosen, never [`ArenaLayout::Free`].
    pub layout: ArenaLayout,
    pub centres: Vec<Point>,
    /// Anchor of the details of each process; empty without cards.
    pub places: Vec<DetailAnchor>,
    /// The radius of a process's disc.
    pub disc: f32,
    /// Are processes cards, with timers and details?
    pub detailed: bool,
    pub scale: f32,
    /// Height of the picture, px.
    pub(super) height: f32,
}

impl ArenaGeometry {
    pub fn new(arrangement: &ArenaArrangement, input: &LayoutInput<'_>) -> ArenaGeometry {
        let is_free_layout = arrangement.layout == ArenaLayout::Free;
        let mut geometry = Self::for_layout(if is_free_layout { arrangement.base } else { arrangement.layout }, input);
        if is_free_layout && !arrangement.moved.is_empty() {
            for (process, shift) in arrangement.moved.iter() {
                if let Some(centre) = geometry.centres.get_mut(process.index()) {
                    *centre = shifted_centre(*centre, *shift, input, geometry.disc);
                }
            }
            if geometry.detailed {
                geometry.places = layouts::detail_anchors(&geometry.centres, input);
            }
        }
        geometry
    }

    fn for_layout(layout: ArenaLayout, input: &LayoutInput<'_>) -> ArenaGeometry {
        let LayoutInput { count, width, height, scale: s, .. } = *input;
        if count == 0 {
            return ArenaGeometry {
                layout,
                centres: Vec::new(),
                places: Vec::new(),
                disc: 1.0,
                detailed: false,
                scale: s,
                height,
            };
        }
        // Try smaller cards before falling back to plain discs.
        let min_scale = if s >= PRESENTING_SCALE { PRESENTING_SCALE } else { MIN_CARD_SCALE };
        let shrink_factors = [1.0, 0.85, 0.72].into_iter().filter(|factor| *factor == 1.0 || s * factor >= min_scale);
        let cards = shrink_factors
            .into_iter()
            .find_map(|factor| ArenaGeometry::with_cards(layout, &LayoutInput { scale: s * factor, ..*input }));
        if let Some(geometry) = cards {
            return geometry;
        }
        // Plain discs, as large as possible, with a margin that keeps them inside the picture.
        let (_, trial) = position_processes(layout, input, pt(12.0, 12.0) * s, 0.0);
        let disc = disc_radius(trial.pitch, s).min(width.min(height) / 2.0).max(0.5);
        let names_margin = if disc < MIN_RADIUS_FOR_NAME * s && resolve_layout(layout, input) == ArenaLayout::Ring {
            26.0 * s
        } else {
            0.0
        };
        let margin = disc + 8.0 * s + names_margin;
        let (layout, ProcessPositions { centres, pitch }) = position_processes(layout, input, pt(margin, margin), 0.0);
        ArenaGeometry {
            layout,
            centres,
            places: Vec::new(),
            disc: disc_radius(pitch, s).min(disc),
            detailed: false,
            scale: s,
            height,
        }
    }

    /// The geometry with processes as cards; `None` if they do not fit.
    fn with_cards(layout: ArenaLayout, input: &LayoutInput<'_>) -> Option<ArenaGeometry> {
        let LayoutInput { count, width, height, scale: s, .. } = *input;
        let max_count = if layout == ArenaLayout::Automatic { MAX_DETAILED_PROCESSES } else { MAX_CARDS };
        if count <= max_count && height >= MIN_HEIGHT_FOR_CARDS * s {
            if layout == ArenaLayout::Automatic && width > 560.0 * s && !input.parted {
                let (centres, places) = layouts::two_rows(count, width, height, s);
                return Some(ArenaGeometry {
                    layout,
                    centres,
                    places,
                    disc: CARD_DISC_RADIUS * s,
                    detailed: true,
                    scale: s,
                    height,
                });
            }
            let margin = pt(TIMER_RADIUS + 6.0, layouts::CARD_HEADROOM) * s;
            let (layout, ProcessPositions { centres, pitch }) =
                position_processes(layout, input, margin, MIN_CARD_PITCH * s);
            if pitch >= MIN_CARD_PITCH * s * 0.99 {
                let places = layouts::detail_anchors(&centres, input);
                return Some(ArenaGeometry {
                    layout,
                    centres,
                    places,
                    disc: CARD_DISC_RADIUS * s,
                    detailed: true,
                    scale: s,
                    height,
                });
            }
        }
        None
    }

    /// The path of the link between two processes, around those in between. It is the same in both directions.
    pub fn link_path(&self, from: ProcessId, to: ProcessId) -> FlightPath {
        let (a, b) = (self.centres[from.index()], self.centres[to.index()]);
        if !self.detailed {
            return FlightPath { from: a, to: b, lift: 0.0 };
        }
        let others = self.centres.iter().enumerate();
        let others = others.filter(|(index, _)| *index != from.index() && *index != to.index());
        // Computed from the lower process id, so that both directions give the same path.
        let is_reversed = from > to;
        let (a, b) = if is_reversed { (b, a) } else { (a, b) };
        let path = FlightPath::around(a, b, others.map(|(_, centre)| *centre), self.disc + 12.0 * self.scale);
        let path = path.within(self.height);
        if is_reversed { path.reversed() } else { path }
    }
}

/// The shift that brings a process to this point from where it stands unmoved, within the picture.
pub fn shift_to(from: Point, to: Point, width: f32, height: f32) -> ArenaOffset {
    let per_mille = |by: f32, length: f32| (by / length.max(1.0) * 1000.0).clamp(-1000.0, 1000.0) as i16;
    (per_mille(to.x - from.x, width), per_mille(to.y - from.y, height))
}

fn shifted_centre(centre: Point, (right, down): ArenaOffset, input: &LayoutInput<'_>, disc_radius: f32) -> Point {
    let clamp_inside = |at: f32, length: f32| {
        let edge = (disc_radius + 4.0).min(length / 2.0);
        at.clamp(edge, length - edge)
    };
    let at = centre + pt(f32::from(right) * input.width / 1000.0, f32::from(down) * input.height / 1000.0);
    pt(clamp_inside(at.x, input.width), clamp_inside(at.y, input.height))
}

/// A disc takes less than half of the distance to its neighbour, so no two touch.
fn disc_radius(pitch: f32, scale: f32) -> f32 {
    (pitch * 0.38).clamp(0.5, MAX_PLAIN_RADIUS * scale)
}

/// Replaces `Automatic` and `Free` by the layout that suits the number of processes and the picture.
fn resolve_layout(layout: ArenaLayout, input: &LayoutInput<'_>) -> ArenaLayout {
    match layout {
        ArenaLayout::Automatic | ArenaLayout::Free if input.parted && input.count <= MAX_DETAILED_PROCESSES => {
            ArenaLayout::Columns
        }
        ArenaLayout::Automatic | ArenaLayout::Free => {
            // A ring, as long as the names fit into its discs.
            let spacing = (input.width + input.height) * 1.3 / f32::from(input.count);
            if input.count <= MAX_DETAILED_PROCESSES || spacing * 0.38 >= MIN_RADIUS_FOR_NAME * input.scale {
                ArenaLayout::Ring
            } else {
                ArenaLayout::Grid
            }
        }
        chosen => chosen,
    }
}

/// Positions of all processes, inside `margin` if the picture allows it. `pitch`: preferred distance, px.
fn position_processes(
    layout: ArenaLayout,
    input: &LayoutInput<'_>,
    margin: Point,
    pitch: f32,
) -> (ArenaLayout, ProcessPositions) {
    let resolved = resolve_layout(layout, input);
    (resolved, positions(resolved, input, margin, pitch))
}

//! The pane that shows the shared cells, the state picture, or a chart beside the network, or on a phone under it.

use super::CONTROLS_HEIGHT;
use super::parts::cast::Cast;
use super::parts::rows::Rows;
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::geometry::Geometry;
use crate::scene::run_view::options::{Pane, RunOptions};
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::spotlight::Lit;
use crate::scene::run_view::state::draw_centered;

/// The network's share of the width, or on a phone of the height. It's larger for parts and declared layouts.
const NETWORK_SHARE: f32 = 0.52;
const SHARE_WITH_PARTS: f32 = 0.61;
/// Its share if there is both a pane and a recalled step.
const SHARE_BESIDE_BOTH: f32 = 0.43;
/// The room that stays clear at the sides of a pane, and around the network.
pub(super) const MARGIN: f32 = 16.0;
const NARROW_MARGIN: f32 = 6.0;

/// Divides a picture whose table is hidden. The pane becomes the table's area, and the network gets the plot.
/// Returns the area for a recalled step, which is empty if there is none.
pub(crate) fn make_room(geometry: &mut Geometry, pane: Option<Pane>, (needs_room, recalls): (bool, bool)) -> Rect {
    let share = match pane {
        Some(_) if recalls => SHARE_BESIDE_BOTH,
        Some(Pane::State | Pane::Chart) if needs_room => SHARE_WITH_PARTS,
        Some(Pane::Cells) if geometry.is_vertical() => SHARE_WITH_PARTS,
        _ => NETWORK_SHARE,
    };
    let bottom = geometry.height - geometry.sizes.legend;
    if geometry.is_vertical() {
        geometry.now = (share * bottom).round();
        geometry.table = Rect::new(0.0, geometry.now, geometry.width, bottom - geometry.now);
    } else {
        geometry.now = (share * geometry.width).round();
        geometry.table = Rect::new(geometry.now, 0.0, geometry.width - geometry.now, bottom);
    }

    let past = geometry.past();
    let top = CONTROLS_HEIGHT * geometry.sizes.scale;
    let side = side_margin(geometry);
    geometry.plot = Rect::new(side, top, (past.w - 2.0 * side).max(1.0), (past.h - top - NARROW_MARGIN).max(1.0));

    // The present and the past get equal halves, so that they are easy to compare.
    let beside = geometry.table;
    let recalled_width = match pane {
        _ if !recalls => 0.0,
        Some(_) => (0.5 * beside.w).round(),
        None => beside.w,
    };
    geometry.table.w -= recalled_width;
    Rect { x: geometry.table.right(), w: recalled_width, ..beside }
}

fn side_margin(geometry: &Geometry) -> f32 {
    if geometry.is_vertical() { NARROW_MARGIN } else { MARGIN }
}

/// Draws the pane, and returns whether some of the picture didn't fit.
pub(super) fn draw(
    list: &mut DisplayList,
    (input, cast): (&SceneInput<'_>, &Cast),
    outline: &Outline,
    options: &RunOptions,
    geometry: &Geometry,
) -> bool {
    let (past, area) = (geometry.past(), geometry.table);
    list.fill_rect(area, Fill::Solid(Tone::Canvas));
    list.line(geometry.point(geometry.now, 0.0), pt(past.right(), past.bottom()), Stroke::new(Tone::Hairline, 1.0));
    let side = side_margin(geometry);
    let inner = Rect { x: area.x + side, w: area.w - 2.0 * side, ..area.inflate(-NARROW_MARGIN) };
    match (options.pane, &outline.samples.parts.shared) {
        (Some(Pane::State), _) => return draw_centered(list, input, outline, options, inner),
        (Some(Pane::Cells), Some(shared)) => {
            // The rows are level with the network, and with those of a recalled step.
            let rows =
                if geometry.is_vertical() { inner } else { Rect { y: geometry.plot.y, h: geometry.plot.h, ..inner } };
            Rows { input, cast, options, lit: Lit::of(input, outline, options).as_ref() }.draw(list, shared, rows);
        }
        _ => {}
    }
    false
}

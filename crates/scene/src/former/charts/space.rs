//! Division of space between the diagram and the charts: lanes first get what their marks need, and charts get the
//! rest, down to a minimum height.

use super::samples::chart_count;
use crate::scene::input::geometry::{DiagramGeometry, Viewport};
use crate::scene::input::scene_input::SceneInput;

/// Distance between lanes at which marks have their full size, px; then the minimum distance, in the horizontal and the
/// vertical layout.
const FULL_LANE_PITCH: f32 = 30.0;
const MIN_LANE_PITCH: [f32; 2] = [16.0, 30.0];
/// Maximum and minimum height of a chart, px, in the horizontal and the vertical layout.
const MAX_CHART_SIZE: [f32; 2] = [38.0, 58.0];
const MIN_CHART_SIZE: [f32; 2] = [22.0, 42.0];
/// Gap between two charts, px.
pub const GAP: f32 = 8.0;
/// Share of the picture that charts may always take; then the least share of the diagram, and its least size in px.
const CHARTS_SHARE: f32 = 0.4;
const MIN_DIAGRAM_SHARE: f32 = 0.45;
const MIN_DIAGRAM_SIZE: f32 = 120.0;

/// Space of the charts beside the diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ChartSpace {
    /// Number of charts that fit. The other ones are told in words only.
    pub rows: usize,
    /// Size of one chart across the time axis, px.
    pub size: f32,
    /// Size of all charts and their gaps across the time axis, px.
    pub taken: f32,
}

impl ChartSpace {
    /// The space of the charts in a picture of this size; `None` if only the diagram fits.
    pub fn of(input: &SceneInput<'_>, view: Viewport, (width, height): (f32, f32)) -> Option<ChartSpace> {
        let orientation = usize::from(view.vertical);
        let space = (if view.vertical { width } else { height }) / input.scale;
        let lane_gaps = f32::from(DiagramGeometry::of(input, view, width, height).lanes().max(2) - 1);
        let margins = if view.vertical { 108.0 } else { 110.0 };
        let min_diagram = (margins + lane_gaps * MIN_LANE_PITCH[orientation])
            .clamp(space * MIN_DIAGRAM_SHARE, space * (1.0 - CHARTS_SHARE))
            .max(MIN_DIAGRAM_SIZE);
        let wanted_rows = chart_count(input);
        let rows =
            (((space - min_diagram - GAP) / (MIN_CHART_SIZE[orientation] + GAP)).max(0.0) as usize).min(wanted_rows);
        if rows == 0 {
            return None;
        }
        let diagram_size = (margins + lane_gaps * FULL_LANE_PITCH).max(space * MIN_DIAGRAM_SHARE);
        let size = ((space - diagram_size - GAP) / rows as f32 - GAP)
            .clamp(MIN_CHART_SIZE[orientation], MAX_CHART_SIZE[orientation]);
        let taken = rows as f32 * (size + GAP) + GAP;
        Some(ChartSpace { rows, size: size * input.scale, taken: taken * input.scale })
    }
}

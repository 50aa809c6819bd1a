//! The enlargement at which two compared forks are drawn.

use crate::session::run::other_fork::ComparisonSetup;

/// Reduces an enlargement, such as a projector's, as far as it takes for every lane of a comparison to have its name
/// and its symbols. It never goes below the usual size.
pub(super) fn scale_that_fits(scale: f32, height: f32, setup: &ComparisonSetup, lane_count: u16) -> f32 {
    // Heights at the usual size, px.
    const TITLES: f32 = 52.0;
    const VERDICT: f32 = 24.0;
    const MARGINS_WITH_AXIS: f32 = 110.0;
    const MARGINS_WITHOUT_AXIS: f32 = 42.0;
    const MIN_PITCH: f32 = 18.0;
    let lanes = MIN_PITCH * f32::from(lane_count.saturating_sub(1));
    let needed = match setup.overlaid {
        true => TITLES + MARGINS_WITH_AXIS + lanes,
        false => TITLES + setup.twin.map_or(0.0, |_| VERDICT) + 2.0 * (MARGINS_WITHOUT_AXIS + lanes),
    };
    scale.min((height / needed).max(1.0))
}

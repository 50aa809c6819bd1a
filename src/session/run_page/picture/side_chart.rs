//! The chart beside a playground's network. Its code arrives with the drawer, so that a link needn't wait for it.

use orrery_core::internal::Beside;
use orrery_scene::internal::{RunOptions, RunPicture, Screen, TimeCharts, chart_pane};

use super::measures::{EVENTS_PER_SLICE, LiveMeasures, RunToMeasure};
use crate::scene::draw::path::pt;
use crate::session::run_page::playground::clock::is_ticking;
use crate::session::shown::Shown;

/// On a projector, the chart's type is this much larger.
const ROOM_ZOOM: f32 = 1.7;

/// Draws the chart into the pane that the Network picture has left empty.
pub(crate) fn draw(shown: &Shown, options: &RunOptions, picture: &mut RunPicture) {
    // While the clock runs, later frames can finish the work.
    let is_sliced = is_ticking(shown) && !options.is_exported;
    with_chart(shown, is_sliced, &mut |chart| {
        let pane = picture.geometry.table;
        let zoom = picture.geometry.magnification * if options.screen == Screen::Room { ROOM_ZOOM } else { 1.0 };
        picture.list.place(chart_pane(chart, pt(pane.w, pane.h), zoom, shown.world().now()), pt(pane.x, pane.y));
    });
}

/// The chart's current values, for screen readers.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) fn in_words(shown: &Shown) -> String {
    let mut words = String::new();
    with_chart(shown, is_ticking(shown), &mut |chart| words = chart.description(shown.world().now().min(chart.end)));
    words
}

fn with_chart(shown: &Shown, is_sliced: bool, read: &mut dyn FnMut(&TimeCharts)) {
    let section = shown.playground_section();
    let Beside::Chart { measures: names, .. } = &section.beside else { return };
    let mut cache = shown.caches.side_chart.borrow_mut();
    let measures = cache.get_or_insert_with(|| Box::new(LiveMeasures::new(RunToMeasure::of(shown))));
    measures.follow(RunToMeasure::of(shown));
    measures.measure(if is_sliced { EVENTS_PER_SLICE } else { u32::MAX });

    // While a headline is being read, the numbers have to be those of its moment.
    let is_held = shown.live.as_ref().is_some_and(|live| live.holds.left > 0);
    measures.update_charts(names, is_held || !is_sliced);
    if let Some(chart) = measures.charts() {
        read(chart);
    }
}

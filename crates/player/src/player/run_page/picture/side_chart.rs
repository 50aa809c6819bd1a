//! The chart beside a playground's network. Its code arrives with the drawer, so that a link needn't wait for it.

use crate::program_run::scenarios::Beside;
use crate::scene::measures::{TimeCharts, chart_pane, remark_pane};
use crate::scene::run_view::RunPicture;
use crate::scene::run_view::options::{RunOptions, Screen};

use super::measures::{LiveMeasures, RunToMeasure};
use super::outline::rehearsal;
use crate::model::Time;
use crate::player::run_page::playground::clock::is_ticking;
use crate::player::shown::Shown;
use crate::scene::draw::path::pt;

/// On a projector, the chart's type is this much larger.
const ROOM_ZOOM: f32 = 1.7;
/// After a link or Undo, the chart has to measure the whole run. It does this many events in each frame.
const EVENTS_PER_FRAME: u32 = 1_000;
const MEASURING: &str = "Measuring the run…";

/// Draws the chart for the moment `now` into the pane that the Network picture has left empty.
pub fn draw(shown: &Shown, now: Time, options: &RunOptions, picture: &mut RunPicture) {
    let pane = picture.geometry.table;
    let room = pt(pane.w, pane.h);
    let zoom = picture.geometry.magnification * if options.screen == Screen::Room { ROOM_ZOOM } else { 1.0 };
    let is_exported = options.is_exported && !shown.view.looks.is_compact;
    let chart = read_chart(shown, is_exported, |chart| chart_pane(chart, room, zoom, now));
    picture.list.place(chart.unwrap_or_else(|| remark_pane(MEASURING, room, zoom)), pt(pane.x, pane.y));
}

/// The chart's current values, for screen readers.
pub fn in_words(shown: &Shown) -> String {
    let words = read_chart(shown, false, |chart| chart.description(shown.world().now().min(chart.end)));
    words.unwrap_or_else(|| MEASURING.to_owned())
}

/// Returns `None` until the chart has caught up with the run, because its numbers would be those of an earlier moment.
fn read_chart<T>(shown: &Shown, is_exported: bool, read: impl FnOnce(&TimeCharts) -> T) -> Option<T> {
    let section = shown.playground_section();
    let Beside::Chart { measures: names, .. } = &section.beside else { return None };
    let mut cache = shown.caches.side_chart.borrow_mut();
    let measures = cache.get_or_insert_with(|| Box::new(LiveMeasures::new(RunToMeasure::of(shown))));
    measures.follow(RunToMeasure::of(shown));
    measures.leave_room_for(rehearsal(shown).filter(|story| story.has_settings_of(shown.recording().plan())));
    if !measures.measure(if is_exported { u32::MAX } else { EVENTS_PER_FRAME }) {
        shown.caches.is_chart_behind.set(true);
        return None;
    }

    // While the picture stands still, the numbers have to be exactly those of its moment.
    let is_held = shown.playback.holds.left > 0;
    measures.update_charts(names, is_held || is_exported || !is_ticking(shown));
    measures.charts().map(read)
}

//! Fits a run's charts into the pane beside a playground's network.

use super::over_time::{least_height, time_picture};
use super::panels::TimeCharts;
use super::style::TICK;
use crate::model::Time;
use crate::scene::draw::display_list::{DisplayList, Text};
use crate::scene::draw::magnify::magnify;
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::theme::Tone;

const REMARK: &str = "The other charts are under Tools.";
const REMARK_HEIGHT: f32 = 16.0;

/// Draws the charts with their type enlarged by `zoom`. Those that don't fit are left out, which a remark points out.
pub fn chart_pane(charts: &TimeCharts, room: Point, zoom: f32, now: Time) -> DisplayList {
    let now = Some(now.min(charts.end));
    let mut kept = std::borrow::Cow::Borrowed(charts);
    let mut remark_height = 0.0;
    let needed = |kept: &TimeCharts, remark_height: f32| least_height(kept, room.x / zoom, now) + remark_height;
    while zoom * needed(&kept, remark_height) > room.y && kept.panels.len() > usize::from(kept.bars.is_empty()) {
        kept.to_mut().panels.pop();
        remark_height = REMARK_HEIGHT;
    }

    // If even the first chart is too tall, it gets smaller type.
    let zoom = zoom.min(room.y.max(1.0) / needed(&kept, remark_height));
    let size = pt(room.x / zoom, room.y / zoom);
    let mut list = time_picture(&kept, (size.x, size.y - remark_height), now).list;
    if remark_height > 0.0 {
        list.text(Text::new(REMARK, pt(0.5 * size.x, size.y - 5.0), TICK, Tone::Ink1).middle());
    }
    magnify(&mut list, zoom);
    list
}

/// A pane that has only this remark, in place of the charts.
pub fn remark_pane(remark: &str, room: Point, zoom: f32) -> DisplayList {
    let size = pt(room.x / zoom, room.y / zoom);
    let mut list = DisplayList::new(size.x, size.y);
    list.text(Text::new(remark, pt(0.5 * size.x, 0.5 * size.y), TICK, Tone::Ink1).middle());
    magnify(&mut list, zoom);
    list
}

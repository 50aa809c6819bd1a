//! Picture of the calm view: large lanes, labels at the events, and nothing that comes after the playhead.
//!
//! The past is a white area, the *paper*. It ends at the playhead, the *line of now*, on which each process is a disc.
//! Right of it is the *now panel*, with what the processes wait for or hold, or else the answers to a question.
//! [`Layout`] has the positions of lanes, playhead and answers, so that the interface can put its buttons there.

// In reading order; each uses those above it. (Empty lines keep rustfmt from sorting them.)

mod options;

mod columns;

mod fit;

mod paper;

mod now_panel;

mod layout;

mod labels;

mod lanes;

mod fan;

mod messages;

mod events;

mod connectors;

mod cuts;

mod discs;

mod holdings;

mod panel_rows;

mod violated;

mod curve;

mod shape;

mod ring;

mod tree;

mod process_grid;

mod preview;

mod signs;

mod thumbnail;

pub use layout::Layout;
pub use options::{Cut, CutKind, Line, NowPanelOptions, Options, Screen, Way};
pub use signs::sign_meaning;
pub use thumbnail::thumbnail;

use crate::clocks::Timestamp;
use crate::scene::draw::display_list::{DisplayList, DrawItem, Fill, ItemGroup, Stroke};
use crate::scene::draw::path::{Path, PathSegment, Point, Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::input::timestamps::own_timestamp;
use labels::Labels;
use now_panel::NowPanel;

/// Draws the run up to the playhead at this size, in pixels.
pub fn simple(input: &SceneInput<'_>, options: &Options, width: f32, height: f32) -> DisplayList {
    let layout = Layout::of(input, options, width, height);
    let mut list = DisplayList::new(width, height);
    list.fill_rect(Rect::new(0.0, 0.0, width, height), Fill::Solid(Tone::Panel));
    let sheet = layout.sheet();
    list.fill_rect(sheet, Fill::Solid(Tone::Canvas));
    draw_top_border(&mut list, &layout);
    let mut labels = Labels::new(input, &layout);
    // At the start no lanes are drawn, to leave the area free for text.
    let is_blank = options.now_panel.is_some() && input.moment == 0.0 && options.screen != Screen::Card;
    if !is_blank {
        lanes::draw_names(&mut list, input, options, &layout);
    }
    let first_hit = list.hits.len();
    let plot = layout.plot();
    list.items.push(DrawItem::Push(ItemGroup::Clip(plot)));
    cuts::tint_past(&mut list, input, options, &layout);
    if !is_blank {
        lanes::draw(&mut list, input, &layout, &mut labels);
    }
    connectors::draw_answered_line(&mut list, input, options, &layout, &mut labels);
    messages::draw(&mut list, input, options, &layout, &mut labels);
    list.items.push(DrawItem::Pop);
    list.clip_hits(first_hit, &plot);
    connectors::draw(&mut list, options, &layout);
    if !options.whole {
        connectors::draw_playhead(&mut list, &layout, &mut labels);
    }
    events::draw(&mut list, input, options, &layout, &mut labels);
    if let Some(panel) = &options.now_panel {
        (panel.renderer.draw)(&mut list, input, panel, &layout, &mut labels);
    } else if !layout.is_thumbnail() {
        discs::draw(&mut list, input, &layout, options.about.filter(|_| !options.answered), &mut labels);
    }
    cuts::draw(&mut list, input, options, &layout, &mut labels);
    connectors::draw_choices(&mut list, input, options, &layout, &mut labels);
    labels.draw(&mut list);
    list
}

/// Draws the process discs on the playhead, and the now panel right of it.
fn draw_now_panel(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    panel: &NowPanelOptions,
    layout: &Layout,
    labels: &mut Labels<'_>,
) {
    if let NowPanel::Grid(grid) = &layout.now_panel {
        messages::draw_to_grid(list, input, layout, grid, labels);
    }
    let violation = violated::new_violation(input);
    violation.iter().for_each(|violation| violated::draw_conflict_line(list, layout, violation));
    discs::draw(list, input, layout, None, labels);
    match (&layout.now_panel, &violation) {
        (NowPanel::Rows, None) => panel_rows::draw(list, input, panel, layout),
        (NowPanel::Rows, Some(violation)) => violated::draw(list, input, panel, layout, violation),
        (NowPanel::Shape(shape), violation) => {
            match violation {
                None => panel_rows::draw_heading(list, input, panel, layout, (false, true)),
                Some(violation) => violated::draw_as_heading(list, input, panel, layout, violation),
            }
            shape::draw(list, input, layout, shape);
        }
        (NowPanel::Grid(grid), _) => process_grid::draw(list, input, layout, grid),
    }
    if let Some(fault) = &panel.preview {
        preview::draw(list, input, layout, fault);
    }
}

/// Time that the algorithm gives an event, if it is a clock: “5”, “(2,1,0)”.
fn timestamp_text(input: &SceneInput<'_>, event: u32) -> Option<String> {
    Some(match own_timestamp(input.recording, event)? {
        Timestamp::Lamport(time) => time.to_string(),
        Timestamp::Vector(vector) => vector.to_string(),
        Timestamp::Hybrid(hybrid) => hybrid.to_string(),
    })
}

/// An event in the fewest words: “asks for votes”, “crashes”.
pub fn event_text(input: &SceneInput<'_>, event: u32) -> String {
    input.recording.row(event).map_or(String::new(), |row| labels::describe_event(input, event, row))
}

/// The hairline over the sheet.
fn draw_top_border(list: &mut DisplayList, layout: &Layout) {
    let sheet = layout.sheet();
    if sheet.y > 0.0 {
        let y = sheet.y + 0.5;
        list.line(pt(0.0, y), pt(sheet.right(), y), Stroke::new(Tone::Hairline, 1.0));
    }
}

/// Multiplies the line widths of the items from index `from` on. Symbols do not scale their own lines.
fn thicken(list: &mut DisplayList, from: usize, factor: f32) {
    for item in list.items.iter_mut().skip(from) {
        match item {
            DrawItem::Line { stroke, .. } | DrawItem::Polyline { stroke, .. } | DrawItem::Arc { stroke, .. } => {
                stroke.width *= factor;
            }
            DrawItem::Path { stroke: Some(stroke), .. }
            | DrawItem::Rect { stroke: Some(stroke), .. }
            | DrawItem::Circle { stroke: Some(stroke), .. } => stroke.width *= factor,
            _ => {}
        }
    }
}

/// A smooth path from one point to another that leaves and arrives along the direction of time.
fn s_curve(from: Point, to: Point, time_direction: Point) -> Path {
    let length = (to - from).x * time_direction.x + (to - from).y * time_direction.y;
    Path(vec![
        PathSegment::Move(from),
        PathSegment::Cubic(from + time_direction * (0.55 * length), to - time_direction * (0.53 * length), to),
    ])
}

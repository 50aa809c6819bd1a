//! The run view, which shows an algorithm's roles, messages, state, and phases in one picture.
//!
//! The diagram before the now line is what has happened, and the table after it is what each process holds now. On a
//! phone, time runs down instead of to the right. Nothing in the picture depends on later events, except that the
//! table is sized for everything that its [`Outline`] covers, and that a page of the diagram may leave room for them.

// In reading order. (Empty lines keep rustfmt from sorting them.)

pub mod options;

mod sizes;

mod rich_text;

mod rows;

pub mod outline;

pub mod trial;

mod times;

pub mod key_steps;

pub mod table;

pub mod news;

mod clocks;

pub mod time_axis;

pub mod geometry;

pub mod timeline;

pub mod spotlight;

mod discs;

pub mod network;

pub mod state;

mod phases;

pub mod legend;

pub mod heading;

pub mod colored_words;

pub mod moments;

pub mod tools;

pub mod figure;

pub mod stacked;

pub mod alone;

use crate::scene::draw::display_list::{DisplayList, Fill, Stroke, Text};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::text::{Font, FontTable, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::trace::Recording;
use geometry::Geometry;
use options::{RunOptions, Screen};
use outline::Outline;
use table::beside::TableFrame;
use table::live::live_table;
use table::model::StateTable;
use table::plan::TablePlan;

/// A drawn run view, with what the page needs in order to put controls on it and to describe it.
pub struct RunPicture {
    pub list: DisplayList,
    pub geometry: Geometry,
    /// The rows and columns that were drawn.
    pub table: StateTable,
    /// Every entry of the legend in words, including those that didn't fit.
    pub legend: Vec<String>,
    /// On a phone, the width that the lanes need. The page scrolls sideways if the window is narrower.
    pub min_width: f32,
    /// Whether some of the table's text didn't fit.
    pub is_cut: bool,
}

/// Draws the run up to the current step at this width and height. The outline must cover that step.
pub fn run_view(input: &SceneInput<'_>, outline: &Outline, options: &RunOptions, size: (f32, f32)) -> RunPicture {
    let layout = Geometry::new(input, outline, options, false, size);
    draw_around(input, outline, options, layout, size, &|list, geometry| {
        timeline::draw(list, input, outline, options, geometry)
    })
}

/// Draws the whole picture. `draw_diagram` adds the diagram, and returns the symbols that the legend has to explain.
fn draw_around(
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    (geometry, plan): (Geometry, TablePlan),
    (width, height): (f32, f32),
    draw_diagram: &dyn Fn(&mut DisplayList, &Geometry) -> Vec<legend::Symbol>,
) -> RunPicture {
    let mut list = DisplayList::new(width, height);
    list.fill_rect(Rect::new(0.0, 0.0, width, height), Fill::Solid(Tone::Panel));
    list.fill_rect(geometry.past(), Fill::Solid(Tone::Canvas));
    let min_width = geometry.min_width(outline, &plan);
    if options.screen == Screen::Card {
        draw_diagram(&mut list, &geometry);
        let (table, legend) = (StateTable::default(), Vec::new());
        return RunPicture { list, geometry, table, legend, min_width, is_cut: false };
    }
    let (table, is_cut) = draw_table(&mut list, input, outline, options, &geometry, &plan);
    let symbols = draw_diagram(&mut list, &geometry);
    discs::draw(&mut list, input, options, &geometry, &table);
    if options.labels_times {
        times::draw(&mut list, input, &geometry.scrolled(input, outline, options));
    }
    if let Some(fault) = &options.preview {
        timeline::preview::draw(&mut list, input, &geometry.scrolled(input, outline, options), fault);
    }
    phases::draw(
        &mut list,
        &outline.drawn_phases(input.event),
        &geometry,
        phases::switch_width(input, options),
        !options.has_switch,
    );
    let legend = legend::draw(&mut list, symbols, (&table, &plan), &geometry, input.names());
    list.line(pt(0.0, 0.5), pt(width, 0.5), Stroke::new(Tone::Hairline, 1.0));
    RunPicture { list, geometry, table, legend, min_width, is_cut }
}

/// Draws the state table, and returns it with whether any of its text had to be cut.
fn draw_table(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    geometry: &Geometry,
    plan: &TablePlan,
) -> (StateTable, bool) {
    let mut table = live_table(input, outline, options, geometry, plan);
    if options.hides_table {
        // The lanes still take their roles from the rows.
        table.rows.iter_mut().for_each(|row| row.pairs.clear());
        return (table, false);
    }
    let is_cut = if geometry.is_vertical() {
        table::below::draw(list, &table, plan, geometry, input.names())
    } else {
        let rows: Vec<f32> = geometry.lanes.iter().map(|(_, across)| *across).collect();
        let left = geometry.table.x + geometry.disc_radius() + 10.0 * geometry.sizes.scale;
        let frame =
            TableFrame { area: geometry.table, left, rows: &rows, pitch: geometry.pitch, sizes: geometry.sizes };
        table::blocks::draw(list, &table, plan, &frame, &outline.samples, input.names())
    };
    (table, is_cut)
}

/// The run up to the event of its question, followed by a question mark. It has no labels or hit areas, so that a page
/// can hold a hundred.
pub fn thumbnail(recording: &Recording, event: u32, width: f32, height: f32) -> DisplayList {
    let input = SceneInput::at(recording, event, &FontTable);
    let options = RunOptions { screen: Screen::Card, ..RunOptions::default() };
    let mut list = run_view(&input, &Outline::default(), &options, (width, height)).list;
    list.hits.clear();
    let font = Font::new(0.36 * height).weight(FontWeight::Strong);
    list.text(Text::new("?", pt(0.875 * width, height / 2.0 + font.baseline_offset()), font, Tone::Ink2).middle());
    list
}

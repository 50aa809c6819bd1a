//! Draws the state table at several moments side by side, as Figure 8 of the Raft paper does.

use super::geometry::MAX_LANES;
use super::legend::{self, Symbol};
use super::options::Screen;
use super::outline::{ColumnChoice, Outline};
use super::rich_text::{Span, TextBlock, text_width};
use super::sizes::Sizes;
use super::table::beside::{self, TableFrame};
use super::table::model::{StateTable, table_of, wanted_columns};
use super::table::plan::Planner;
use super::table::strips::ItemForm;
use crate::model::{ProcessId, RoleStyle};
use crate::scene::draw::display_list::{Anchor, DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::text::{FontTable, FontWeight};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::words::narration::narration_in;
use crate::sim::StateColumn;
use crate::trace::Recording;

/// On a laptop, the least width of a panel and the height of its rows.
const MIN_PANEL_WIDTH: f32 = 300.0;
const ROW_HEIGHT: f32 = 48.0;
/// A guide's panel names the roles that are at most this wide.
const MAX_ROLE_WIDTH: f32 = 68.0;

/// One panel for each of these events, labeled (a), (b), and so on. The picture is as high as the panels need.
pub fn moments(
    recording: &Recording,
    choice: &ColumnChoice,
    events: &[u32],
    screen: Screen,
    width: f32,
    is_counterexample: bool,
) -> DisplayList {
    let sizes = Sizes::of(if screen == Screen::Room { screen } else { Screen::Laptop });
    let gap = 12.0 * sizes.scale;
    let most_per_line = (((width - gap) / (MIN_PANEL_WIDTH * sizes.scale)) as usize).clamp(1, events.len().max(1));
    let per_line = events.len().div_ceil(events.len().div_ceil(most_per_line).max(1)).max(1);
    let panel_width = (width - gap) / per_line as f32 - gap;
    let last = events.iter().copied().max().unwrap_or(0);
    let mut outline = Outline::of(recording, choice, last);
    let mut list = DisplayList::new(width, gap);
    let mut letters = 'a'..='z';
    for line in events.chunks(per_line) {
        let (top, mut height) = (list.height, 0.0_f32);
        for ((event, letter), position) in line.iter().zip(&mut letters).zip(0u16..) {
            outline.cover(recording, *event, last);
            let caption = (letter, narration_in(recording, *event, is_counterexample).headline);
            let panel = panel(&SceneInput::at(recording, *event, &FontTable), &outline, caption, panel_width, sizes);
            height = height.max(panel.height);
            list.place(panel, pt(gap + f32::from(position) * (panel_width + gap), top));
        }
        list.height += height + gap;
    }
    list
}

/// The state table at one moment, without a diagram.
pub struct StatePanel {
    pub list: DisplayList,
    pub table: StateTable,
    /// Whether some of the table's text didn't fit.
    pub is_cut: bool,
    /// Whether a log had to leave out its commands.
    pub is_compact: bool,
    symbols: Vec<Symbol>,
}

/// The legend for these panels. Its height is zero if they need none.
pub fn state_legend(panels: &[StatePanel], width: f32) -> DisplayList {
    let mut symbols = Vec::new();
    panels.iter().for_each(|panel| legend::add_new(&mut symbols, panel.symbols.clone()));
    legend::wrapped(&symbols, Sizes::of(Screen::Phone), width)
}

/// Draws the state table at the moment of `input`, with rows that are `pitch` high.
pub fn state_panel(input: &SceneInput<'_>, outline: &Outline, width: f32, pitch: f32) -> StatePanel {
    table_panel(input, outline, (width, pitch), Sizes::of(Screen::Laptop), true)
}

fn table_panel(
    input: &SceneInput<'_>,
    outline: &Outline,
    (width, pitch): (f32, f32),
    sizes: &'static Sizes,
    names_roles: bool,
) -> StatePanel {
    let processes: Vec<ProcessId> = input.lanes().into_iter().take(2 * MAX_LANES).collect();
    let names = processes.iter().map(|process| text_width(&input.names().of(process).to_string(), sizes.name()));
    let roles = outline.samples.roles.iter().map(|(role, _)| text_width(role, sizes.small()));
    let names = names.chain(roles.filter(|width| names_roles && *width <= MAX_ROLE_WIDTH));
    let left = 16.0 + names.fold(text_width("crashed", sizes.small()), f32::max).min(0.3 * width);
    let columns = wanted_columns(input, outline);
    let pairs = outline.samples.pairs.iter().collect();
    let plan =
        Planner { columns: &columns, pairs, mentioned: "log", max_columns: usize::MAX, is_live: false, pitch, sizes }
            .beside(width - left, None, input.names());
    let shown: Vec<StateColumn> = plan.columns.iter().map(|planned| planned.column).collect();
    let table = table_of(input, outline, &processes, &shown);
    let area = Rect::new(0.0, 0.0, width, sizes.header + pitch * processes.len() as f32);
    let rows: Vec<f32> = (0..processes.len()).map(|index| sizes.header + (index as f32 + 0.5) * pitch).collect();
    let mut list = DisplayList::new(width, area.h);
    list.fill_rect(area, Fill::Solid(Tone::Panel));
    let is_cut =
        beside::draw(&mut list, &table, &plan, &TableFrame { area, left, rows: &rows, pitch, sizes }, input.names());
    for (row, middle) in table.rows.iter().zip(&rows) {
        let role = match input.world.style(row.process) {
            _ if row.is_down => Span::new("crashed", sizes.small(), Tone::TextHue(Hue::Red)),
            style if names_roles && text_width(&row.role, sizes.small()) <= left - 12.0 => {
                let tone = if style == RoleStyle::Leader { Tone::TextHue(Hue::Amber) } else { Tone::Ink1 };
                Span::new(&row.role, sizes.small(), tone)
            }
            RoleStyle::Leader => Span::new("leader", sizes.small(), Tone::TextHue(Hue::Amber)),
            _ => Span::new("", sizes.small(), Tone::Ink1),
        };
        let name = TextBlock::wrapped(
            &[Span::new(input.names().of(row.process).to_string(), sizes.name(), Tone::Ink0)],
            left - 12.0,
        );
        name.cut_to((left - 12.0, 0.0)).above(TextBlock::line([role])).draw_after(&mut list, pt(10.0, *middle));
    }
    let is_compact = plan.columns.iter().any(|planned| matches!(planned.strip, Some((ItemForm::Compact, ..))));
    let symbols = legend::table_symbols(&table, &plan, Screen::Laptop, input.names());
    StatePanel { list, table, is_cut, is_compact, symbols }
}

fn panel(
    input: &SceneInput<'_>,
    outline: &Outline,
    (letter, headline): (char, String),
    width: f32,
    sizes: &'static Sizes,
) -> DisplayList {
    let mut list = table_panel(input, outline, (width, ROW_HEIGHT * sizes.scale + 4.0), sizes, false).list;
    let area = Rect::new(0.0, 0.0, width, list.height);
    list.rect(area, 0.0, None, Some(Stroke::new(Tone::Hairline, 1.0)));
    let caption = [
        Span::new(format!("({letter}) Step {}. ", input.event), sizes.body().weight(FontWeight::Strong), Tone::Ink0),
        Span::new(headline, sizes.body(), Tone::Ink0),
    ];
    let caption = TextBlock::wrapped(&caption, width - 4.0);
    caption.draw(&mut list, pt(2.0, area.h + 6.0), Anchor::Start);
    list.height += caption.height() + 6.0;
    list.hits.clear();
    list
}

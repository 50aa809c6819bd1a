//! What one process holds, in its area right of the playhead: cells, a state, and a count with the letters of its
//! members.

use super::layout::Layout;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, wrap};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::{SceneInput, tint_of};
use crate::sim::{HeldCell, HeldCount, Holdings, PendingEvent};

/// Greatest number of dots; a larger count is written as a number.
const MAX_DOTS: u16 = 9;
/// Greatest number of cells; the oldest are left out.
const MAX_CELLS: usize = 5;
/// Distance from the first row, on the lane, to a count under it, px on a laptop.
const SECOND_ROW_OFFSET: f32 = 31.0;

/// Area of one process right of the playhead, on a phone below it. Drawing into it advances `cursor`.
pub struct HoldingsArea<'a> {
    pub input: &'a SceneInput<'a>,
    pub layout: &'a Layout,
    pub process: ProcessId,
    /// Start of the free area: its left end on the lane, on a phone the middle of its upper end.
    pub cursor: Point,
    /// Right and lower bound of the area.
    pub max_x: f32,
    pub max_y: f32,
    pub font: Font,
    /// How much larger than on a laptop everything is.
    pub scale: f32,
    /// Lower and right end of what has been drawn.
    pub used_bottom: f32,
    pub used_right: f32,
}

/// Draws what a process holds, as far as it fits, and highlights cells that differ from `before`. Returns whether it
/// holds anything.
pub fn draw_holdings(
    list: &mut DisplayList,
    area: &mut HoldingsArea<'_>,
    holdings: &Holdings,
    before: Option<&Holdings>,
) -> bool {
    if *holdings == Holdings::default() {
        return false;
    }
    if area.layout.is_vertical() {
        area.draw_column(list, holdings);
        return true;
    }
    let start = area.cursor;
    let has_first_row = !holdings.cells.is_empty() || !holdings.result.is_empty() || holdings.count.is_none();
    if has_first_row {
        area.draw_cells(list, &holdings.cells, before.map(|before| &before.cells[..]));
        area.draw_state(list, holdings);
    }
    let Some(count) = &holdings.count else { return true };
    let label = if has_first_row || holdings.label.is_empty() { &count.label } else { &holdings.label };
    if has_first_row && start.y + (SECOND_ROW_OFFSET + 12.0) * area.scale <= area.max_y {
        area.cursor = start + pt(0.0, SECOND_ROW_OFFSET * area.scale);
    }
    area.draw_count(list, count, label);
    true
}

impl HoldingsArea<'_> {
    /// Font that has this size on a laptop; at least 22 px when presenting.
    fn scaled_font(&self, size: f32) -> Font {
        Font::new(if self.layout.is_presenting() { (size * self.scale).max(22.0) } else { size * self.scale })
    }

    /// Writes a line in the middle of the column of a phone, in two where one is too narrow. What does not fit is left
    /// out.
    pub fn draw_text_line(&mut self, list: &mut DisplayList, text: &str, tone: Tone) {
        let width = 2.0 * (self.max_x - self.cursor.x);
        let fits = |text: &str| self.input.measure.width(text, self.font) <= width;
        let lines = wrap(self.input.measure, text, self.font, width);
        let height = 1.25 * self.font.size;
        if lines.iter().any(|line| !fits(line)) || self.cursor.y + height * lines.len() as f32 > self.max_y {
            return;
        }
        for line in lines {
            self.cursor.y += height;
            list.text(Text::new(line, self.cursor - pt(0.0, 0.2 * self.font.size), self.font, tone).middle());
        }
        self.used_bottom = self.cursor.y;
    }

    /// Draws the holdings on a phone, one line under the other.
    fn draw_column(&mut self, list: &mut DisplayList, holdings: &Holdings) {
        let font = self.font;
        for cell in holdings.cells.iter().rev().take(MAX_CELLS).rev() {
            let tone = if cell.settled { Tone::Ink0 } else { Tone::Ink1 };
            self.draw_text_line(list, format!("{} {}", cell.name, cell.value).trim(), tone);
        }
        if holdings.settled {
            self.font = font.weight(FontWeight::Strong);
        }
        let has_text = !holdings.label.is_empty() || !holdings.result.is_empty();
        if has_text {
            self.draw_text_line(list, &holdings.state_text(), if holdings.settled { Tone::Ink0 } else { Tone::Ink1 });
        }
        self.font = font;
        let Some(count) = &holdings.count else { return };
        self.draw_small_dots(list, count);
        self.draw_text_line(list, &format!("{} of {}", count.counted, count.total), Tone::Ink0);
    }

    /// Dots without letters, in one row.
    fn draw_small_dots(&mut self, list: &mut DisplayList, count: &HeldCount) {
        let (pitch, radius) = (11.0, 4.5);
        let bar_width = if count.threshold > 0 && count.threshold < count.total { 5.0 } else { 0.0 };
        let width = pitch * f32::from(count.total) + bar_width;
        if width > 2.0 * (self.max_x - self.cursor.x) || self.cursor.y + 16.0 > self.max_y {
            return;
        }
        let (first_x, centre_y) = (self.cursor.x - 0.5 * width + 0.5 * pitch, self.cursor.y + 9.0);
        for index in 0..count.total {
            let bar_offset = if index >= count.threshold { bar_width } else { 0.0 };
            let at = pt(first_x + pitch * f32::from(index) + bar_offset, centre_y);
            match index < count.counted {
                true => list.circle(at, radius, Some(Fill::Solid(Tone::Hue(Hue::Green))), None),
                false => list.circle(at, radius - 0.5, None, Some(Stroke::new(Tone::Ink1, 1.0))),
            }
        }
        if bar_width > 0.0 {
            let x = first_x + pitch * (f32::from(count.threshold) - 0.5) + 0.5 * bar_width;
            list.line(pt(x, centre_y - 6.5), pt(x, centre_y + 6.5), Stroke::new(Tone::Ink0, 1.75));
        }
        self.cursor.y += 16.0;
    }

    /// Draws the newest cells. One with a name has it before its value.
    fn draw_cells(&mut self, list: &mut DisplayList, cells: &[HeldCell], before: Option<&[HeldCell]>) {
        let (name_font, s) = (self.scaled_font(11.0), self.scale);
        let is_named = cells.iter().any(|cell| !cell.name.is_empty());
        let size = if is_named { 17.0 } else { 13.0 };
        let font = self.scaled_font(size).weight(if is_named { FontWeight::Strong } else { FontWeight::Text });
        let measure = self.input.measure;
        let (min_width, height, gap) = if is_named { (50.0, 34.0, 8.0) } else { (26.0, 24.0, 4.0) };
        let name_width =
            |cell: &HeldCell| if cell.name.is_empty() { 0.0 } else { measure.width(&cell.name, name_font) + 7.0 * s };
        let width = |cell: &HeldCell| {
            let value = if cell.value.is_empty() { 0.0 } else { measure.width(&cell.value, font) };
            (name_width(cell) + value + 14.0 * s).max(min_width * s)
        };
        // The oldest are left out.
        let mut first_index =
            cells.len().saturating_sub(MAX_CELLS.max(if is_named { usize::from(MAX_DOTS) } else { 0 }));
        let width_from =
            |first_index: usize| cells[first_index..].iter().map(|cell| width(cell) + gap * s).sum::<f32>() - gap * s;
        while first_index < cells.len() && self.cursor.x + width_from(first_index) > self.max_x {
            first_index += 1;
        }
        for (index, cell) in cells.iter().enumerate().skip(first_index) {
            let area = Rect::new(self.cursor.x, self.cursor.y - 0.5 * height * s, width(cell), height * s);
            let edge = Stroke::new(if cell.settled { Tone::Ink0 } else { Tone::Ink1 }, 1.25);
            let edge = if cell.settled { edge } else { edge.dash(Dash::Of(3.0, 2.5)) };
            let is_new = before.is_some_and(|before| before.get(index).is_none_or(|before| before != cell));
            let fill = match cell.tint {
                _ if is_new => Tone::Selection,
                0 => Tone::Canvas,
                tint => Tone::Tint(tint_of(tint).0),
            };
            list.rect(area, 3.0, Some(Fill::Solid(fill)), Some(edge));
            let (centre_y, ink) = (area.centre().y, if cell.settled { Tone::Ink0 } else { Tone::Ink1 });
            if !cell.name.is_empty() {
                let at = pt(area.x + 7.0 * s, centre_y + name_font.baseline_offset());
                list.text(Text::new(cell.name.clone(), at, name_font, Tone::Ink1));
            }
            let value_x = if is_named { area.right() - 7.0 * s } else { area.centre().x };
            let value = Text::new(cell.value.clone(), pt(value_x, centre_y + font.baseline_offset()), font, ink);
            list.text(if is_named { value.end() } else { value.middle() });
            self.used_right = area.right();
            self.cursor.x = area.right() + gap * s;
        }
        self.cursor.x += if first_index < cells.len() { 8.0 * s } else { 0.0 };
    }

    /// Writes the label of the holdings and, larger, their result.
    fn draw_state(&mut self, list: &mut DisplayList, holdings: &Holdings) {
        if holdings.label.is_empty() && holdings.result.is_empty() {
            return;
        }
        let strong = self.font.weight(FontWeight::Strong);
        let font = if holdings.settled { strong } else { self.font };
        let measure = self.input.measure;
        let result_font = strong.scaled(1.25);
        let gap = if holdings.label.is_empty() || holdings.result.is_empty() { 0.0 } else { 0.35 * font.size };
        let (width, result_width) =
            (measure.width(&holdings.label, font), measure.width(&holdings.result, result_font));
        if self.cursor.x + width + gap + result_width > self.max_x {
            return;
        }
        let ink = if holdings.settled { Tone::Ink0 } else { Tone::Ink1 };
        let to_baseline = pt(0.0, font.baseline_offset());
        if !holdings.label.is_empty() {
            list.text(Text::new(holdings.label.clone(), self.cursor + to_baseline, font, ink));
        }
        if !holdings.result.is_empty() {
            list.text(Text::new(
                holdings.result.clone(),
                self.cursor + to_baseline + pt(width + gap, 0.0),
                result_font,
                Tone::Ink0,
            ));
        }
        self.used_right = self.cursor.x + width + gap + result_width;
        self.cursor.x = self.used_right + 14.0 * self.scale;
    }

    /// Draws a dot for each process that may be counted, and a bar at the threshold. A process whose message is still
    /// in flight has a dashed dot with its letter.
    fn draw_count(&mut self, list: &mut DisplayList, count: &HeldCount, label: &str) {
        let (radius, pitch) = (11.0 * self.scale, 25.0 * self.scale);
        let bar_width = if count.threshold > 0 && count.threshold < count.total { 8.0 * self.scale } else { 0.0 };
        let measure = self.input.measure;
        let font = self.scaled_font(13.0);
        let dots_width = pitch * f32::from(count.total) + bar_width;
        if count.total > MAX_DOTS || self.cursor.x + dots_width > self.max_x {
            let short = format!("{} of {}", count.counted, count.total);
            let forms = [format!("{short} {label}"), short];
            let fits = |text: &&String| self.cursor.x + measure.width(text.trim(), self.font) <= self.max_x;
            if let Some(text) = forms.iter().find(fits) {
                let at = self.cursor + pt(0.0, self.font.baseline_offset());
                self.used_right = self.cursor.x + measure.width(text.trim(), self.font);
                list.text(Text::new(text.trim(), at, self.font, Tone::Ink0));
            }
            return;
        }
        let letter_font = self.scaled_font(12.0).weight(FontWeight::Id);
        let in_flight = self.pending_members(count);
        for index in 0..count.total {
            let bar_offset = if index >= count.threshold { bar_width } else { 0.0 };
            let middle = self.cursor + pt(radius + pitch * f32::from(index) + bar_offset, 0.0);
            let member = match index.checked_sub(count.counted) {
                None => count.members.get(usize::from(index)),
                Some(index) => in_flight.get(usize::from(index)),
            };
            let is_highlighted = member.is_some_and(|member| count.highlighted.contains(member));
            let ink = match index < count.counted {
                _ if is_highlighted => {
                    let edge = Stroke::new(Tone::Ink0, 1.5);
                    list.circle(middle, radius, Some(Fill::Solid(Tone::Selection)), Some(edge));
                    Tone::Ink0
                }
                true => {
                    list.circle(middle, radius, Some(Fill::Solid(Tone::Hue(Hue::Green))), None);
                    Tone::OnHue(Hue::Green)
                }
                false => {
                    let edge = Stroke::new(Tone::Ink1, 1.25).dash(Dash::Of(3.0, 2.5));
                    list.circle(middle, radius - 0.5, None, Some(edge));
                    Tone::Ink1
                }
            };
            if let Some(member) = member {
                let at = middle + pt(0.0, letter_font.baseline_offset());
                list.text(Text::new(member.to_string(), at, letter_font, ink).middle());
            }
        }
        if bar_width > 0.0 {
            let x = self.cursor.x + pitch * f32::from(count.threshold) + 0.5 * bar_width - 1.0;
            let half_bar = 13.0 * self.scale;
            list.line(
                pt(x, self.cursor.y - half_bar),
                pt(x, self.cursor.y + half_bar),
                Stroke::new(Tone::Ink0, 2.0 * self.scale),
            );
        }
        self.used_right = self.cursor.x + dots_width;
        self.cursor.x += dots_width + 8.0 * self.scale;
        if self.cursor.x + measure.width(label, font) <= self.max_x {
            self.used_right = self.cursor.x + measure.width(label, font);
            list.text(Text::new(label, self.cursor + pt(0.0, font.baseline_offset()), font, Tone::Ink1));
        }
    }

    /// Processes whose message in flight will add them to this count. Empty through a lens, since a receiver cannot
    /// know them.
    fn pending_members(&self, count: &HeldCount) -> Vec<ProcessId> {
        let world = &self.input.world;
        let host = world.host(self.process).filter(|_| self.input.viewpoint().is_none());
        let Some(state) = host.and_then(|host| host.state.as_ref()) else { return Vec::new() };
        let mut in_flight = Vec::new();
        for pending in world.pending().iter().rev() {
            let PendingEvent::Message(message) = &pending.what else { continue };
            let from = message.id.from;
            if message.id.to == self.process
                && !count.members.contains(&from)
                && !in_flight.contains(&from)
                && world.algorithm().counts_for(&**state, from, &*message.payload).is_some()
            {
                in_flight.push(from);
            }
        }
        in_flight
    }
}

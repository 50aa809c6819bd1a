//! Draws the processes as discs, each with its main timer as an arc and its role as a caption.

use crate::sim::long_lists::entry_count;

use super::Network;
use super::labels::Beside;
use super::layout::MAX_CAPTIONED;
use super::parts::cast::MAX_CARDS;
use super::parts::look::{hue_of, ink_of};
use crate::faults::Fault;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, HitShape, HitTarget, Stroke};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::FontWeight;
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::run_view::discs::{CRASHED, abbreviation, conflict, draw_process, is_stale, mark_if_told};
use crate::scene::run_view::legend::Symbol;
use crate::scene::run_view::rich_text::{Span, TextBlock};
use crate::scene::run_view::rows::timer_label;
use crate::scene::run_view::table::model::{StateTable, TableRow};
use crate::scene::words::{knowledge, sentence};
use crate::sim::{ArmedTimer, ColumnStyle, EventKind, Shape, StateCell, ViewSpec};

/// The color of a timer is taken from this many first events.
const MAX_EVENTS_READ: u32 = 600;
/// A value that is longer than this is left to the table.
const MAX_VALUE_CHARS: usize = 19;
/// The caption of a longer queue gives its length instead of its items.
const MAX_LISTED: usize = 16;

impl Network<'_> {
    pub(super) fn draw_processes(&mut self, list: &mut DisplayList) {
        let (input, radius) = (self.input, self.layout.named_radius());
        let outer = self.layout.outer_radius().max(radius);
        if let Some((one, other)) = conflict(input) {
            let stroke = Stroke::new(Tone::Hue(Hue::Red), 3.5);
            list.polyline(self.layout.link(one, other).inset(outer).line(0.0, 1.0), stroke.dash(Dash::Gaps));
            self.explain(Symbol::Line(stroke.dash(Dash::Gaps), "violation"));
            for process in [one, other] {
                list.circle(self.layout.place(process), outer + 6.0, Some(Fill::Solid(Tone::Tint(Hue::Red))), None);
            }
        }
        for (process, at) in self.layout.named_discs() {
            let target = HitTarget::Process(process.0);
            if self.options.clock.is_none()
                && input.acting_process() == Some(process)
                && at == self.layout.place(process)
            {
                list.circle(at, outer + 2.0, Some(Fill::Solid(Tone::Selection)), None);
                self.explain(Symbol::ThisStep);
            }
            if at == self.layout.place(process) {
                mark_if_told(list, self.options, process, (at, outer - 3.5));
            }
            if self.is_pointed_at(target) {
                list.faded(0.2, |list| list.circle(at, outer + 8.0, Some(Fill::Solid(Tone::Focus)), None));
            }
            let opacity = self.opacity_of_process(process);
            if opacity < 1.0 {
                // A ring or a band must not show through.
                list.circle(at, radius, Some(Fill::Solid(Tone::Canvas)), None);
            }
            list.faded(opacity, |list| {
                if !self.layout.is_crowd {
                    self.draw_timer(list, process, at);
                }
                if !self.draw_clock(list, process, (at, radius)) {
                    draw_process(list, input, self.options, process, (at, radius), self.cast.fill(process));
                }
            });
            if self.options.preview == Some(Fault::Crash { process }) {
                list.glyph(Glyph::new(GlyphKind::Crash, at, Tone::Hue(Hue::Red)).size(1.5 * radius));
            }
            list.hit(HitShape::Circle(at, outer), target, sentence::hit(input, target));
        }
    }

    /// Captions the discs that have no parts beside them. The others got their captions with those.
    pub(super) fn draw_captions(&mut self, list: &mut DisplayList, table: &StateTable) {
        let input = self.input;
        let outer = self.layout.outer_radius().max(self.layout.named_radius());
        for (process, at) in self.layout.named_discs() {
            if self.layout.has_slot(process) && at == self.layout.place(process) {
                continue;
            }
            let offset = at - self.layout.area.centre();
            let toward = match self.layout.ring {
                Some(_) => offset,
                None if self.layout.is_chain && self.layout.tier(process).is_none() => pt(0.0, 1.0),
                None => pt(if offset.x < -1.0 { -1.0 } else { 1.0 }, 0.0),
            };
            let gap = outer + if self.layout.sides.is_empty() { 7.0 } else { 14.0 };
            let row = table.rows.iter().find(|row| row.process == process).filter(|_| at == self.layout.place(process));
            let row = row.filter(|_| self.is_captioned(process));
            let lines = self.caption((process, at), row, table);
            // Where space is short, a caption loses its last lines. Only an unusual role may then lie across links.
            let is_usual = row.is_some_and(|row| !row.is_down) && self.cast.fill(process).is_none();
            let is_needed = !is_usual
                || abbreviation(process, input.process_count(), self.input.names())
                    != self.input.names().of(process).to_string();
            for count in (1..=lines.len()).rev() {
                let caption = lines[..count].iter().cloned().fold(TextBlock::default(), TextBlock::above);
                // A caption that is higher than its row would push the next one away from its disc.
                if count > 1 && caption.height() + 4.0 > self.layout.row_height(process, caption.width()) {
                    continue;
                }
                let may_cross = count == 1 && (is_needed || self.shape.is_some());
                let beside = Beside { center: at, clearance: pt(gap, gap - 4.0), toward, may_cross };
                let mut is_drawn = false;
                list.faded(self.opacity_of_process(process), |list| {
                    is_drawn = self.labels.draw(list, &caption, beside)
                });
                if is_drawn {
                    break;
                }
            }
        }
    }

    pub(super) fn is_captioned(&self, process: ProcessId) -> bool {
        self.is_known(process) && (self.input.process_count() <= MAX_CAPTIONED || self.layout.hubs.contains(&process))
    }

    pub(super) fn is_known(&self, process: ProcessId) -> bool {
        self.input.viewpoint().is_none_or(|viewpoint| viewpoint.process == process)
    }

    /// The timer that is due next among those in the table, or else among all, and whether it's in the table.
    fn main_timer(&self, process: ProcessId) -> Option<(ArmedTimer, bool)> {
        let (world, algorithm) = (&self.input.world, self.input.world.algorithm());
        // The timers of a recorded run stand for later events.
        let host = world
            .host(process)
            .filter(|_| self.is_whole && self.is_known(process) && algorithm.recorded().is_none())?;
        let columns = self.outline.samples.wanted();
        let is_in_table = |armed: &ArmedTimer| {
            let is_listed = |names: &[&str]| names.is_empty() || names.contains(&algorithm.timer_name(armed.timer));
            columns.iter().any(|it| matches!(it.column.style, ColumnStyle::Timer(names) if is_listed(names)))
        };
        let next = host.timers.iter().min_by_key(|armed| (!is_in_table(armed), armed.due));
        // A question may be about which timer fires first.
        next.filter(|armed| is_in_table(armed) || self.options.open_question().is_none())
            .map(|armed| (*armed, is_in_table(armed)))
    }

    /// Draws the time that is left on the main timer, in the color of the message that such a timer first sent.
    fn draw_timer(&mut self, list: &mut DisplayList, process: ProcessId, at: Point) {
        let Some((timer, is_in_table)) = self.main_timer(process) else { return };
        // An algorithm that chooses its parts has put the timers that matter in its table.
        if !is_in_table && self.cast.is_declared() {
            return;
        }
        let (recording, algorithm) = (self.input.recording, self.input.world.algorithm());
        let name = algorithm.timer_name(timer.timer);
        let mut rows = recording.rows(0, self.input.event.min(MAX_EVENTS_READ)).map(|(_, row)| row);
        let fired =
            rows.find(|row| row.kind == EventKind::Fire && row.sent > 0 && algorithm.timer_name(row.timer) == name);
        let sent = fired.and_then(|row| recording.message(row.first_sent));
        let color = sent.map_or(Hue::Blue, |row| self.palette.color(row));
        let left = timer.due.since(self.now()) as f32 / timer.due.since(timer.set).max(1) as f32;
        let (radius, width) = (self.layout.outer_radius(), (0.14 * self.layout.radius).min(4.0));
        // In a still picture, a minor timer must not compete with the messages.
        let is_minor = !is_in_table && self.options.clock.is_none();
        let (color, width) = match () {
            () if is_minor => (Hue::Slate, 0.35 * width),
            () if self.outline.samples.parts.has_colors => (Hue::Slate, 0.6 * width),
            () => (color, width),
        };
        list.circle(at, radius, None, Some(Stroke::new(Tone::Raised, width)));
        if left > 0.0 {
            let stroke = Stroke::new(Tone::Hue(color), width).round();
            list.arc(at, radius, 0.0, left.min(0.999), stroke);
        }
        let symbol = Symbol::Timer(color, timer_label(name));
        // Gray timers look the same, so they share one entry.
        match self.symbols.iter().position(|known| matches!(known, Symbol::Timer(other, _) if *other == color)) {
            Some(index) if color == Hue::Slate && self.symbols[index] != symbol => {
                self.symbols[index] = Symbol::Timer(color, "time left on a timer".to_owned());
            }
            _ => self.explain(symbol),
        }
    }

    /// The lines beside a disc: its name if the disc has only a part of it, its role, and one fact about its state.
    fn caption(&self, (process, at): (ProcessId, Point), row: Option<&TableRow>, table: &StateTable) -> Vec<TextBlock> {
        let (input, sizes) = (self.input, self.sizes);
        let of_shape = match &self.shape {
            Some(Shape::Tree(tree)) => {
                let is_linked = tree.roots.contains(&process)
                    || tree.links.iter().any(|link| [link.ends.0, link.ends.1].contains(&process));
                let own = tree.labels.iter().find(|(other, _)| *other == process).map(|(_, label)| label.as_str());
                own.or((!is_linked).then_some(tree.unlinked_label))
            }
            _ => self.layout.ring.as_ref().and_then(|ring| ring.label_at(at)),
        };
        let mut lines = Vec::new();
        let mut add = |text: &str, weight: FontWeight, tone: Tone| {
            let spans = [Span::new(text, sizes.label().weight(weight), tone)];
            lines.extend((!text.is_empty()).then(|| TextBlock::wrapped(&spans, 10.5 * sizes.label().size)));
        };
        let name = self.input.names().of(process).to_string();
        let has_long_name = abbreviation(process, input.process_count(), self.input.names()) != name
            && (input.process_count() <= MAX_CAPTIONED || row.is_some());
        if has_long_name {
            add(&name, FontWeight::Strong, Tone::Ink0);
        }
        let Some(row) = row else {
            if let Some(viewpoint) = input.viewpoint().filter(|_| input.process_count() <= MAX_CAPTIONED) {
                add(&knowledge::news_note(viewpoint, process), FontWeight::Label, Tone::Ink1);
            }
            if let Some(fill) = self.cast.fill(process).filter(|_| input.process_count() as usize <= MAX_CARDS) {
                add(&fill.text, FontWeight::Strong, ink_of(fill));
            }
            add(of_shape.unwrap_or_default(), FontWeight::Label, Tone::Ink1);
            return lines;
        };
        let host = input.world.host(process);
        let is_faulty = row.is_down || host.is_some_and(|host| host.paused || host.is_byzantine());
        if let Some(note) = self.off_ring_note(process).filter(|_| !is_faulty) {
            add(&note, FontWeight::Label, Tone::Ink0);
            add(&row.role, FontWeight::Text, Tone::Ink1);
            return lines;
        }
        let plain = Tone::Ink0;
        let (role, hue) = self.role_words(process, Some(row));
        let tone = hue.map_or(if has_long_name { Tone::Ink1 } else { plain }, Tone::TextHue);
        add(&role, if hue.is_some() { FontWeight::Strong } else { FontWeight::Label }, tone);
        // A ring or a tree needs its room for the messages, so a still picture of one doesn't repeat the table.
        let is_left_to_table = self.shape.is_some() && self.options.clock.is_none() && !self.options.hides_table;
        let fact = match of_shape.filter(|label| !role.ends_with(label) && !role.starts_with(label)) {
            _ if is_faulty => row.role_note.clone(),
            Some(label) => label.to_owned(),
            None if self.cast.is_declared() || self.cast.fill(process).is_some_and(|fill| !fill.text.is_empty()) => {
                String::new()
            }
            None if is_left_to_table || self.layout.tray(process).is_some() => row.role_note.clone(),
            None => first_value(row, table).unwrap_or_else(|| row.role_note.clone()),
        };
        let is_alone = role.is_empty() && !has_long_name;
        add(
            &fact,
            if is_alone { FontWeight::Label } else { FontWeight::Text },
            if is_alone { plain } else { Tone::Ink1 },
        );
        lines
    }

    /// What a process is doing, with the color of those words: the text of its fill, or else its role.
    fn role_words(&self, process: ProcessId, row: Option<&TableRow>) -> (String, Option<Hue>) {
        let input = self.input;
        if self.is_known(process) && input.world.host(process).is_some_and(|host| host.state.is_none()) {
            return (CRASHED.name.to_owned(), Some(Hue::Red));
        }
        let fill = self.cast.fill(process);
        let declared = fill.map(|fill| fill.text.as_str()).filter(|text| !text.is_empty());
        let role = row.map(|row| row.role.as_str()).or_else(|| Some(input.world.role(process)?.name));
        let role = role.filter(|_| self.is_known(process)).unwrap_or_default();

        // “Node 2” needs no second line that says “node.”
        let is_in_name = self
            .input
            .names()
            .of(process)
            .to_string()
            .split(' ')
            .next()
            .is_some_and(|word| word.eq_ignore_ascii_case(role));
        // In a ring or a tree, or above parts, the role that everybody has would only take room.
        let is_short_of_room = self.shape.is_some() || self.layout.has_slot(process);
        let is_plain = role == ViewSpec::new().plain_role
            || is_short_of_room && role == input.world.algorithm().view_spec().plain_role;
        let words = declared.unwrap_or(if is_plain || is_in_name { "" } else { role });
        let stale = if is_stale(input, self.options, process) { "stale " } else { "" };
        (format!("{stale}{words}"), fill.and_then(hue_of))
    }

    /// The line above a process's parts: its name if the disc has only a part of it, what it's doing, and its fault.
    pub(super) fn heading(&self, process: ProcessId, table: &StateTable, (width, height): (f32, f32)) -> TextBlock {
        let (input, font) = (self.input, self.sizes.body().weight(FontWeight::Strong));
        let (role, hue) = self.role_words(process, table.rows.iter().find(|row| row.process == process));
        let name = Some(self.input.names().of(process).to_string())
            .filter(|name| *name != abbreviation(process, input.process_count(), self.input.names()));
        let host = input.world.host(process).filter(|_| self.is_known(process));
        let note = match input.viewpoint() {
            Some(viewpoint) if viewpoint.process != process => knowledge::news_note(viewpoint, process),
            _ if host.is_some_and(|host| host.paused) => "paused".to_owned(),
            None if host.is_some_and(|host| host.is_byzantine()) => "Byzantine".to_owned(),
            _ => self.off_ring_note(process).unwrap_or_default(),
        };
        let role = if host.is_some_and(|host| host.paused) { String::new() } else { role };
        let plain = if name.is_some() { Tone::Ink1 } else { Tone::Ink0 };
        let note_tone = if self.is_known(process) { Tone::TextHue(Hue::Red) } else { Tone::Ink1 };
        let words =
            [(name.unwrap_or_default(), Tone::Ink0), (role, hue.map_or(plain, Tone::TextHue)), (note, note_tone)];
        let words = words.into_iter().filter(|(text, _)| !text.is_empty());
        let spans: Vec<Span> = words.map(|(text, tone)| Span::new(text, font, tone)).collect();

        // They share a line if they fit.
        let separated = |(index, span): (usize, &Span)| {
            Span::new(
                if index + 1 < spans.len() { format!("{} · ", span.text) } else { span.text.clone() },
                font,
                span.tone,
            )
        };
        let line = TextBlock::line(spans.iter().enumerate().map(separated));
        if line.width() <= width {
            return line;
        }
        let lines = spans.iter().map(|span| TextBlock::wrapped(std::slice::from_ref(span), width));
        lines.fold(TextBlock::default(), TextBlock::above).cut_to((width, height))
    }
}

/// The most important cell of a row, with its heading.
fn first_cell<'a>(row: &'a TableRow, table: &StateTable) -> Option<(&'static str, &'a StateCell)> {
    let in_column = table.columns.first().map(|first| first.column.short_heading).zip(row.cells.first());
    let (heading, cell) = row.pairs.first().map(|(name, cell)| (*name, cell)).or(in_column)?;
    Some((heading, &cell.content))
}

/// The first cell of a row in words, such as "term: 2", if it's short. A long list says how many entries it leaves out.
fn first_value(row: &TableRow, table: &StateTable) -> Option<String> {
    let (heading, cell) = first_cell(row, table)?;
    let separator = match heading.len() {
        0 => "",
        1 | 2 => " = ",
        _ => ": ",
    };
    let fitting = |value: &str| {
        Some(format!("{heading}{separator}{value}")).filter(|text| text.chars().count() <= MAX_VALUE_CHARS)
    };
    let is_queue = matches!(cell, StateCell::Queue(_));
    let present = cell.items().iter().filter(|item| !(is_queue && item.is_struck));
    let values: Vec<&str> = present.clone().map(|item| item.value.as_str()).collect();
    match cell {
        StateCell::Value(item) if !item.value.is_empty() => fitting(&item.value),
        StateCell::Slots(_) => fitting(&cell.to_string()),
        StateCell::Versions(_) if !values.is_empty() => fitting(&values.join(", ")),
        // Some of the entries that a long queue hides may be struck out too.
        StateCell::Queue(items) if values.len() < items.len() && entry_count(items) > items.len() => None,
        StateCell::Queue(_) if values.is_empty() => fitting("empty"),
        StateCell::Queue(_) if values.len() > MAX_LISTED => fitting(&format!("{} items", entry_count(present))),
        StateCell::Queue(_) => (1..=values.len().min(MAX_VALUE_CHARS / 3)).rev().find_map(|count| {
            let rest = if count < values.len() { format!(" +{}", values.len() - count) } else { String::new() };
            fitting(&(values[..count].join(", ") + &rest))
        }),
        _ => None,
    }
}

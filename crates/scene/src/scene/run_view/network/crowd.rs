//! A run with too many processes for discs: each is a dot whose fill tells its role.

use crate::model::compact_sort::compact_sort;

use super::flights::Flight;
use super::labels::Beside;
use super::layout::MAX_DISCS;
use super::links::draw_arrowhead;
use super::parts::look::draw_fill_dot;
use super::{Network, sides};
use crate::faults::Fault;
use crate::model::{ProcessId, Role, RoleStyle};
use crate::scene::draw::display_list::{DisplayList, Fill, Glyph, HitShape, HitTarget, Stroke};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::run_view::discs::{CRASHED, UNKNOWN_OPACITY, draw_process, group_role};
use crate::scene::run_view::legend::Symbol;
use crate::scene::run_view::rich_text::{Span, TextBlock};
use crate::scene::words::sentence;
use crate::sim::{EventKind, PartItem};

/// At a key step, at most this many more dots get their names.
const MAX_NAMED: usize = 4;

/// The golden angle, in turns.
const SPIRAL_STEP: f32 = 0.381_966;
/// How a process heard of a rumor is looked for in this many first events.
const MAX_EVENTS_READ: u32 = 20_000;

/// Places on a sunflower spiral. In a partition, each side has a spiral of its own.
pub(super) fn places(count: u16, sides: &[usize], frame: Rect) -> Vec<Point> {
    let side_count = sides::count(sides).max(1);
    let sizes: Vec<f32> = (0..side_count)
        .map(|side| if sides.is_empty() { f32::from(count) } else { sides::size(sides, side) as f32 })
        .collect();
    let gap = 0.1 * frame.w / (side_count as f32 - 1.0).max(1.0);
    let width =
        (frame.w - gap * (side_count - 1) as f32).min(2.2 * frame.h) / sizes.iter().map(|it| it.sqrt()).sum::<f32>();
    let widths: Vec<f32> = sizes.iter().map(|size| width * size.sqrt()).collect();
    let left = frame.centre().x - 0.5 * (widths.iter().sum::<f32>() + gap * (side_count - 1) as f32);
    let mut placed = vec![0.0_f32; side_count];
    let place = |process: ProcessId| {
        let side = sides.get(process.index()).copied().unwrap_or(0);
        let center = left + widths[..side].iter().map(|width| width + gap).sum::<f32>() + 0.5 * widths[side];
        let at =
            Point::at_turn((placed[side] * SPIRAL_STEP).fract()) * (0.5 * ((placed[side] + 0.4) / sizes[side]).sqrt());
        placed[side] += 1.0;
        pt(center + at.x * widths[side], frame.centre().y + at.y * frame.h.min(1.6 * widths[side]))
    };
    ProcessId::all(count).map(place).collect()
}

/// In a crowd, the processes through which news first reached the selected one, from its source on.
pub(crate) fn path_to_selected(input: &SceneInput<'_>) -> Vec<ProcessId> {
    let (Selection::Process(selected), true) = (input.selection, input.process_count() > MAX_DISCS) else {
        return Vec::new();
    };
    let (recording, mut path, mut last) = (input.recording, vec![selected], input.event.min(MAX_EVENTS_READ));
    loop {
        let informed =
            recording.rows(0, last).find(|(_, row)| row.process == path[0] && row.role == RoleStyle::Informed);
        let news =
            informed.filter(|(_, row)| row.kind == EventKind::Deliver).and_then(|it| recording.message(it.1.message));
        let Some(news) = news.filter(|news| !path.contains(&news.id.from) && path.len() < 32) else { return path };
        path.insert(0, news.id.from);
        last = news.sent;
    }
}

impl Network<'_> {
    pub(super) fn draw_crowd(&mut self, list: &mut DisplayList, path: &[ProcessId]) {
        let (input, radius) = (self.input, self.layout.radius);
        for (process, at) in self.layout.discs().into_iter().filter(|(process, _)| !self.layout.hubs.contains(process))
        {
            let target = HitTarget::Process(process.0);
            if self.is_pointed_at(target) {
                list.circle(at, radius + 4.0, None, Some(Stroke::new(Tone::Focus, 2.5)));
            }
            let will_crash = self.options.preview == Some(Fault::Crash { process });
            if self.options.is_told(process) || self.options.clock.is_none() && input.acting_process() == Some(process)
            {
                list.circle(at, radius + 6.0, Some(Fill::Solid(Tone::Selection)), Some(Stroke::new(Tone::Ink0, 1.0)));
            }
            let role = if will_crash { CRASHED } else { group_role(input, process) };
            match input.viewpoint().is_none_or(|viewpoint| viewpoint.process == process) {
                true => draw_dot(list, (at, radius), role, self.cast.fill(process)),
                false => {
                    list.faded(UNKNOWN_OPACITY, |list| draw_dot(list, (at, radius), role, self.cast.fill(process)))
                }
            }
            list.hit(HitShape::Circle(at, radius), target, sentence::hit(input, target));
        }
        self.count_fills();
        let (stroke, large) = (Stroke::new(Tone::Hue(Hue::Amber), 2.5), 16.0 * self.sizes.scale);
        for step in path.windows(2) {
            let way = self.layout.link(step[0], step[1]).inset(large);
            list.polyline(way.line(0.0, 1.0), stroke);
            draw_arrowhead(list, (&way, 0.6), stroke.tone, 12.0 * self.sizes.scale);
            self.explain(Symbol::Line(stroke, "how the news reached the selected process"));
        }
        for process in path {
            let at = self.layout.place(*process);
            draw_process(list, input, self.options, *process, (at, large), self.cast.fill(*process));
            self.labels.block_disc(at, large);
        }
    }

    /// Dots have no captions, so the legend says what each fill means and how many have it.
    fn count_fills(&mut self) {
        let mut counts: Vec<(&PartItem, usize)> = Vec::new();
        let dots = ProcessId::all(self.input.process_count()).filter(|process| !self.layout.hubs.contains(process));
        for fill in dots.filter_map(|process| self.cast.fill(process)).filter(|fill| !fill.text.is_empty()) {
            match counts.iter_mut().find(|(known, _)| *known == fill) {
                Some((_, count)) => *count += 1,
                None => counts.push((fill, 1)),
            }
        }
        compact_sort(&mut counts, |(fill, _)| std::cmp::Reverse(fill.text.clone()));
        for (fill, count) in counts {
            let mut sample = fill.clone();
            sample.text = format!("{count} {}", fill.text);
            self.symbols.insert(0, Symbol::Fill(sample));
        }
    }

    /// Names the dots that the current step is about. Hubs and the processes on `path` already have their names.
    pub(super) fn name_ends(&mut self, list: &mut DisplayList, flights: &[Flight], path: &[ProcessId]) {
        if self.options.clock.is_some() && self.lit.is_none() || self.input.event == 0 {
            return;
        }
        let labeled = flights.iter().filter(|flight| self.needs_label(flight)).map(|flight| flight.row.id);
        let mut ends: Vec<_> = labeled.flat_map(|id| [(id.from, id.to), (id.to, id.from)]).collect();
        ends.extend(self.input.acting_process().map(|actor| (actor, actor)));
        ends.extend(self.lit.iter().flat_map(|lit| &lit.processes).take(MAX_NAMED).map(|lit| (*lit, *lit)));
        let (mut named, clearance) = ([path, &self.layout.hubs].concat(), pt(1.0, 1.0) * (self.layout.radius + 8.0));
        for (process, other) in ends {
            if !named.contains(&process) {
                named.push(process);
                let center = self.layout.place(process);
                let toward = if other == process { pt(0.0, -1.0) } else { center - self.layout.place(other) };
                let name = TextBlock::line([Span::new(
                    self.input.names().of(process).to_string(),
                    self.sizes.heading(),
                    Tone::Ink0,
                )]);
                self.labels.draw(list, &name, Beside { center, clearance, toward, may_cross: true });
            }
        }
    }
}

/// Draws a process so that its symbol tells its role, also without colors.
pub(crate) fn draw_dot(list: &mut DisplayList, (at, radius): (Point, f32), role: Role, fill: Option<&PartItem>) {
    if role == CRASHED {
        list.glyph(Glyph::new(GlyphKind::Crash, at, Tone::Hue(Hue::Red)).size(2.2 * radius));
    } else if role.style == RoleStyle::Leader {
        list.glyph(Glyph::new(GlyphKind::Crown, at, Tone::Hue(Hue::Amber)).size(2.8 * radius));
    } else {
        draw_fill_dot(list, fill.unwrap_or(&PartItem::new("")), (at, 0.9 * radius));
    }
}

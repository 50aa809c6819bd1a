//! Sheet of all marks, for the page and for the golden test.

use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, ItemGroup, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::symbols::arrow::{ArrowFamily, ArrowSpec, ArrowState, Verdict, arrow};
use crate::scene::symbols::mark::{FUTURE_OPACITY, MarkState, UNKNOWN_OPACITY, mark, reach, seam};

const MARGIN: f32 = 24.0;
const INNER_WIDTH: f32 = 1318.0;
const COLUMN_WIDTH: f32 = INNER_WIDTH / 4.0;
const ROW_HEIGHT: f32 = 40.0;

/// The sheet, 1366 px wide.
pub fn sheet() -> DisplayList {
    let mut list = DisplayList::new(INNER_WIDTH + 2.0 * MARGIN, 0.0);
    let mut y = MARGIN;
    list.text(Text::new("All symbols", pt(MARGIN, y + 33.0), Font::new(28.0).weight(FontWeight::Strong), Tone::Ink0));
    for (line, text) in [
        "Color shows an event's category, shape shows its type, and position shows when and where it happened.",
        "Line style shows a message's outcome, and hatching marks a fault. No information depends on color alone.",
    ]
    .iter()
    .enumerate()
    {
        let at = pt(MARGIN, y + 63.0 + 20.0 * line as f32);
        list.text(Text::new(*text, at, Font::new(15.0), Tone::Ink1));
    }
    y += 120.0;

    let (icons, marks): (Vec<GlyphKind>, Vec<GlyphKind>) = GlyphKind::ALL.iter().partition(|kind| kind.is_icon());
    draw_heading(&mut list, y, "Symbols", "shown at 16 px, as in the diagram, and at 32 px");
    y += 24.0;
    y += draw_in_columns(&mut list, y, &marks, |list, at, kind| {
        list.glyph(Glyph::new(kind, at + pt(10.0, 20.0), kind.tone()));
        list.glyph(Glyph::new(kind, at + pt(48.0, 20.0), kind.tone()).size(32.0));
        list.text(Text::new(kind.meaning(), at + pt(82.0, 24.5), Font::BODY, Tone::Ink0));
    });

    y += 40.0;
    draw_heading(
        &mut list,
        y,
        "States",
        "how an event looks as you hover, select events, step through a run, or open a process's view",
    );
    y += 44.0;
    draw_states(&mut list, y);

    y += 70.0;
    draw_heading(
        &mut list,
        y,
        "Messages",
        "Rows show the kind of message (color, tail, and head). Columns show its outcome (line style).",
    );
    y += 24.0;
    y += draw_message_table(&mut list, y);

    y += 40.0;
    draw_heading(&mut list, y, "Controls", "");
    y += 24.0;
    y += draw_in_columns(&mut list, y, &icons, |list, at, kind| {
        list.glyph(Glyph::new(kind, at + pt(10.0, 20.0), Tone::Ink0));
        list.glyph(Glyph::new(kind, at + pt(48.0, 20.0), Tone::Ink0).size(24.0));
        list.text(Text::new(kind.meaning(), at + pt(82.0, 24.5), Font::BODY, Tone::Ink0));
    });
    list.height = y + MARGIN;
    list
}

fn draw_heading(list: &mut DisplayList, y: f32, title: &str, remark: &str) {
    list.text(Text::new(title, pt(MARGIN, y), Font::new(15.0).weight(FontWeight::Strong), Tone::Ink0));
    list.text(Text::new(remark, pt(MARGIN + 150.0, y), Font::SECONDARY, Tone::Ink1));
    list.line(pt(MARGIN, y + 10.0), pt(MARGIN + INNER_WIDTH, y + 10.0), Stroke::new(Tone::Hairline, 1.0));
}

/// Draws the glyphs in four columns, filled downwards, and returns their height.
fn draw_in_columns(
    list: &mut DisplayList,
    y: f32,
    kinds: &[GlyphKind],
    draw: impl Fn(&mut DisplayList, Point, GlyphKind),
) -> f32 {
    let rows = kinds.len().div_ceil(4);
    for (i, &kind) in kinds.iter().enumerate() {
        let (column, row) = (i / rows, i % rows);
        draw(list, pt(MARGIN + COLUMN_WIDTH * column as f32, y + ROW_HEIGHT * row as f32), kind);
    }
    ROW_HEIGHT * rows as f32
}

fn draw_states(list: &mut DisplayList, y: f32) {
    use MarkState::*;
    let all = [
        (Rest, "at rest"),
        (Hovered, "hovered"),
        (Focused, "focused"),
        (Selected, "selected"),
        (Past, "in the causal past"),
        (Future, "in the causal future"),
        (Concurrent, "concurrent"),
        (NotYet, "not yet"),
        (Unknown, "unknown to the process"),
    ];
    for (i, (state, name)) in all.into_iter().enumerate() {
        let centre = pt(MARGIN + 56.0 + 148.0 * i as f32, y);
        let (left, right) = (centre - pt(34.0, 0.0), centre + pt(34.0, 0.0));
        let lifeline = Stroke::new(Tone::Hue(Hue::Slate), 2.0);
        match state {
            NotYet => list.faded(FUTURE_OPACITY, |list| list.line(left, right, lifeline.dash(Dash::Future))),
            Unknown => list.faded(UNKNOWN_OPACITY, |list| list.line(left, right, lifeline)),
            _ => list.line(left, right, lifeline),
        }
        let glyph = Glyph::new(GlyphKind::Local, centre, Tone::Hue(Hue::Green));
        mark(list, glyph, state, 1.0, pt(1.0, 0.0));
        if state == Unknown {
            list.faded(0.45, |list| list.fill_rect(Rect::centred(centre, 68.0, 28.0), Fill::DOTS));
        }
        list.text(Text::new(name, centre + pt(0.0, 30.0), Font::SECONDARY, Tone::Ink1).middle());
    }
}

const ARROW_STATES: [&str; 12] = [
    "in flight",
    "delivered",
    "lost",
    "hit a partition",
    "receiver down",
    "duplicated",
    "held",
    "delayed",
    "overtook",
    "forged",
    "buffered",
    "ignored",
];

fn draw_message_table(list: &mut DisplayList, y: f32) -> f32 {
    let names_width = 186.0;
    let column_width = (INNER_WIDTH - names_width) / ARROW_STATES.len() as f32;
    for (column, name) in ARROW_STATES.iter().enumerate() {
        let at = pt(MARGIN + names_width + column_width * column as f32, y + 4.0);
        list.text(Text::new(*name, at, Font::SECONDARY, Tone::Ink1));
    }
    for (row, family) in ArrowFamily::ALL.into_iter().enumerate() {
        let top = y + 14.0 + 48.0 * row as f32;
        if row > 0 {
            list.line(pt(MARGIN, top - 4.0), pt(MARGIN + INNER_WIDTH, top - 4.0), Stroke::new(Tone::Raised, 1.0));
        }
        let (name, examples) = match family {
            ArrowFamily::Ask => ("ask", "request, prepare, RequestVote"),
            ArrowFamily::Answer => ("answer", "promise, vote, reply: + − ="),
            ArrowFamily::Payload => ("payload", "AppendEntries, accept, write"),
            ArrowFamily::Control => ("control", "heartbeat, commit index"),
            ArrowFamily::Special => ("special", "marker, token, view change"),
            ArrowFamily::Client => ("client", "request and response"),
        };
        let strong = Font::BODY.weight(FontWeight::Strong);
        list.text(Text::new(name, pt(MARGIN, top + 19.0), strong, Tone::Ink0));
        list.text(Text::new(examples, pt(MARGIN, top + 35.0), Font::MARK, Tone::Ink1));
        for column in 0..ARROW_STATES.len() {
            let at = pt(MARGIN + names_width + column_width * column as f32, top);
            list.group(ItemGroup::Shift(at), |list| draw_message(list, family, column));
        }
    }
    14.0 + 48.0 * ArrowFamily::ALL.len() as f32
}

/// Message of the table, in a cell of 76 by 40, from the disc at the left to the lane at the right.
fn draw_message(list: &mut DisplayList, family: ArrowFamily, column: usize) {
    let (from, to) = (pt(6.0, 20.0), pt(70.0, 20.0));
    let draw_disc = |list: &mut DisplayList, at: Point| list.glyph(Glyph::new(GlyphKind::Local, at, family.tone()));
    let lifeline = Stroke::new(Tone::Hue(Hue::Slate), 2.0);
    let verdict = (family == ArrowFamily::Answer).then_some(Verdict::Yes);
    let mut spec = ArrowSpec { verdict, ..ArrowSpec::new(from, to, family) };
    let mut end_glyph = Some(GlyphKind::Local);
    if ARROW_STATES[column] == "receiver down" {
        list.faded(0.55, |list| list.fill_rect(Rect::new(65.0, 2.0, 10.0, 36.0), Fill::CROSS));
        list.line(pt(70.0, 2.0), pt(70.0, 38.0), Stroke::new(Tone::Ink1, 1.0).dash(Dash::Absent));
    } else {
        list.line(pt(70.0, 2.0), pt(70.0, 38.0), lifeline);
    }
    match ARROW_STATES[column] {
        "in flight" => {
            (spec.fate, spec.progress, end_glyph) = (ArrowState::InFlight, 0.5, None);
            spec.to_reach = 0.8;
        }
        "lost" => (spec.fate, end_glyph) = (ArrowState::Lost, None),
        "hit a partition" => {
            seam(list, pt(49.0, 2.0), pt(49.0, 38.0), 1.0);
            (spec.fate, end_glyph) = (ArrowState::Cut { seam: 43.0 / 64.0, along: pt(0.0, 1.0) }, None);
        }
        "receiver down" => (spec.fate, end_glyph) = (ArrowState::ReceiverDown, None),
        "duplicated" => {
            spec.to = pt(70.0, 14.0);
            spec.fate = ArrowState::Duplicated { second: pt(70.0, 26.0), count: 2 };
            draw_disc(list, pt(70.0, 26.0));
        }
        "held" => (spec.fate, end_glyph) = (ArrowState::Held { steps: 3 }, None),
        "delayed" => {
            spec.to = pt(70.0, 33.0);
            spec.fate = ArrowState::Delayed { original: pt(70.0, 9.0) };
        }
        "overtook" => {
            (spec.from, spec.to) = (pt(6.0, 9.0), pt(70.0, 29.5));
            let earlier = ArrowSpec::new(pt(6.0, 33.5), pt(70.0, 10.5), family);
            list.faded(0.45, |list| arrow(list, &earlier));
            draw_disc(list, pt(6.0, 33.5));
            spec.fate = ArrowState::Overtook { crossing: pt(42.0, 20.5) };
        }
        "forged" => spec.fate = ArrowState::Forged,
        "buffered" => (spec.fate, end_glyph) = (ArrowState::Buffered { delivered: true }, Some(GlyphKind::Deliver)),
        "ignored" => (spec.fate, end_glyph) = (ArrowState::Ignored, Some(GlyphKind::Ignored)),
        _ => {}
    }
    if let Some(kind) = end_glyph {
        let tone = if kind == GlyphKind::Ignored { kind.tone() } else { family.tone() };
        let glyph = Glyph::new(kind, spec.to, tone);
        spec.to_reach = reach(&glyph, MarkState::Rest, 1.0);
        arrow(list, &spec);
        list.glyph(glyph);
    } else {
        arrow(list, &spec);
    }
    draw_disc(list, spec.from);
}

//! The colors and symbols of parts, and the fill that a process has if it declares none.

use crate::model::RoleStyle;
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Path, Point};
use crate::scene::draw::theme::{Hue, Tone};
use crate::sim::{PartItem, PartStyle, PartSymbol};

/// Numbered colors take these in turn. Green and red come late, because they also mean good and bad.
pub(crate) const COLORS: [Hue; 6] = [Hue::Blue, Hue::Magenta, Hue::Green, Hue::Amber, Hue::Slate, Hue::Red];

pub(crate) fn hue_of(item: &PartItem) -> Option<Hue> {
    item.color.map(|color| COLORS[color as usize % COLORS.len()]).or(style_hue(item.style))
}

/// A style has the same hue beside a process and in a state picture.
pub(crate) fn style_hue(style: PartStyle) -> Option<Hue> {
    match style {
        PartStyle::Active => Some(Hue::Blue),
        PartStyle::Good => Some(Hue::Green),
        PartStyle::Bad => Some(Hue::Red),
        PartStyle::Waiting => Some(Hue::Amber),
        _ => None,
    }
}

/// Gives an item this very hue.
pub(crate) fn with_hue(item: PartItem, hue: Hue) -> PartItem {
    item.color(COLORS.iter().position(|known| *known == hue).unwrap_or(0) as u32)
}

/// An item's own symbol, or else that of its style, so that color never stands alone.
pub(crate) fn symbol_of(item: &PartItem) -> Option<PartSymbol> {
    item.symbol.or(match item.style {
        PartStyle::Good => Some(PartSymbol::Check),
        PartStyle::Bad => Some(PartSymbol::Alert),
        PartStyle::Waiting => Some(PartSymbol::Pause),
        _ => None,
    })
}

/// The color of an item's text on the canvas or on its own tint.
pub(crate) fn ink_of(item: &PartItem) -> Tone {
    let plain = if item.style == PartStyle::Faint { Tone::Ink1 } else { Tone::Ink0 };
    hue_of(item).map_or(plain, Tone::TextHue)
}

/// The fill that stands for a role's style. It has no words, so the caption keeps the role's name.
pub(crate) fn role_fill(style: RoleStyle) -> Option<PartItem> {
    let item = PartItem::new("");
    match style {
        RoleStyle::Leader => Some(with_hue(item, Hue::Amber)),
        RoleStyle::Holder => Some(with_hue(item, Hue::Magenta).symbol(PartSymbol::Lock)),
        RoleStyle::Candidate => Some(item.style(PartStyle::Active).symbol(PartSymbol::Up)),
        RoleStyle::Informed => Some(item.style(PartStyle::Good)),
        RoleStyle::Retired => Some(item.style(PartStyle::Faint)),
        RoleStyle::Coordinator => Some(item.symbol(PartSymbol::Flag)),
        RoleStyle::Plain => None,
    }
}

/// The fill, the edge, and the text color of a disc.
pub(crate) fn disc_tones(fill: &PartItem) -> (Tone, Tone, Tone) {
    match hue_of(fill) {
        Some(hue) => (Tone::Hue(hue), Tone::Hue(hue), Tone::Canvas),
        None if fill.style == PartStyle::Faint => (Tone::Raised, Tone::Ink2, Tone::Ink1),
        None => (Tone::Canvas, Tone::Ink0, Tone::Ink0),
    }
}

/// Draws a fill without a name: a disc with the symbol inside.
pub(crate) fn draw_fill_dot(list: &mut DisplayList, fill: &PartItem, (at, radius): (Point, f32)) {
    let (ground, edge, ink) = disc_tones(fill);
    let edge = if edge == Tone::Ink0 { Tone::Ink2 } else { edge };
    list.circle(at, radius, Some(Fill::Solid(ground)), Some(Stroke::new(edge, (0.1 * radius).max(1.0))));
    if let Some(symbol) = symbol_of(fill).filter(|_| radius >= 5.0) {
        draw_symbol(list, symbol, (at, 1.15 * radius), ink);
    }
}

/// Draws a fill's symbol in a small disc, for the rim of a process.
pub(crate) fn draw_badge(list: &mut DisplayList, fill: &PartItem, (at, radius): (Point, f32)) {
    let Some(symbol) = symbol_of(fill) else { return };
    let hue = hue_of(fill).unwrap_or(Hue::Slate);
    list.circle(at, radius, Some(Fill::Solid(Tone::Hue(hue))), Some(Stroke::new(Tone::Canvas, 0.17 * radius)));
    draw_symbol(list, symbol, (at, 1.15 * radius), Tone::Canvas);
}

/// Draws a symbol in a square with this side.
pub(crate) fn draw_symbol(list: &mut DisplayList, symbol: PartSymbol, (at, side): (Point, f32), tone: Tone) {
    // The outlines are in a square from -7 to 7.
    let (outline, is_solid) = match symbol {
        PartSymbol::Check => ("M-6 0L-2 4.5L6 -5", false),
        PartSymbol::Cross => ("M-5 -5L5 5M5 -5L-5 5", false),
        PartSymbol::Question => ("M-3.6 -3.2C-3.6 -8 4 -8 3.6 -3.2C3.4 -0.6 0 -0.8 0 2M0 6.2V6.4", false),
        PartSymbol::Pause => ("M-3 -5.5V5.5M3 -5.5V5.5", false),
        PartSymbol::Play => ("M-4 -6L6 0L-4 6Z", true),
        PartSymbol::Waves => ("M-5.5 0H-5.3M-1.5 -3.8C0.8 -1.8 0.8 1.8 -1.5 3.8M2.5 -6.5C6.5 -3 6.5 3 2.5 6.5", false),
        PartSymbol::Lock => ("M-5 -1H5V6H-5ZM-3 -1V-3.5C-3 -7.5 3 -7.5 3 -3.5V-1", false),
        PartSymbol::Key => ("M-1 0C-1 4 -6.5 4 -6.5 0C-6.5 -4 -1 -4 -1 0H6.5V3.5M3 0V3", false),
        PartSymbol::Mail => ("M-6 -4.5H6V4.5H-6ZM-6 -4L0 1L6 -4", false),
        PartSymbol::Flag => ("M-4.5 7V-7L6.5 -2.8L-3 1.4V7Z", true),
        PartSymbol::Up => ("M0 -6L6 4.5H-6Z", true),
        PartSymbol::Down => ("M0 6L6 -4.5H-6Z", true),
        _ => ("M0 -6.5V1.5M0 6V6.2", false),
    };
    let Ok(path) = Path::parse(outline) else { return };
    let path = path.map(|point| at + point * (side / 14.0));
    if is_solid {
        list.fill_path(path, Fill::Solid(tone));
    } else {
        let is_intricate = matches!(symbol, PartSymbol::Lock | PartSymbol::Key | PartSymbol::Mail);
        list.stroke_path(path, Stroke::new(tone, side * if is_intricate { 0.13 } else { 0.18 }).round());
    }
}

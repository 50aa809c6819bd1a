//! The marks of the picture as small SVG elements for buttons, lists and legends.

use std::cell::RefCell;

use yew::prelude::*;

use crate::model::Map;
use crate::paint::{path_data, svg_number};
use crate::scene::draw::display_list::{DisplayList, DrawItem, Fill, Glyph, ItemGroup, Stroke};
use crate::scene::draw::glyph::{GLYPH_SIZE, GlyphInk, GlyphKind};
use crate::scene::draw::path::Path;
use crate::scene::draw::theme::{Hue, Tone};

/// A mark of 16 px in the colour of the text around it.
pub fn icon(kind: GlyphKind) -> Html {
    sized_icon(kind, 16, "")
}

/// A mark in the hue of its family.
pub fn coloured_icon(kind: GlyphKind, hue: Hue) -> Html {
    sized_icon(kind, 16, hue_class(hue))
}

pub fn sized_icon(kind: GlyphKind, size: u32, class: &'static str) -> Html {
    // Every render needs some fifty icons, and they never change.
    ICON_CACHE
        .with_borrow_mut(|cache| cache.get_or_insert_with((kind, size, class), || draw(kind, size, class)).clone())
}

thread_local! {
    static ICON_CACHE: RefCell<Map<(GlyphKind, u32, &'static str), Html>> = RefCell::default();
}

fn draw(kind: GlyphKind, size: u32, class: &'static str) -> Html {
    let size = size.to_string();
    html! {
        <svg class={classes!("ic", class)} width={size.clone()} height={size} viewBox="-9 -9 18 18" aria-hidden="true">
            for layer in kind.layers() {
                <path
                    d={path_data(&layer.path)}
                    fill={layer.fill.map_or("none", ink_colour)}
                    stroke={layer.edge.map_or("none", |edge| ink_colour(edge.ink))}
                    stroke-width={svg_number(layer.edge.map_or(0.0, |edge| edge.width))}
                    stroke-linecap="round"
                    stroke-linejoin="round"
                />
            }
        </svg>
    }
}

fn hue_class(hue: Hue) -> &'static str {
    match hue {
        Hue::Blue => "hue-blue",
        Hue::Amber => "hue-amber",
        Hue::Green => "hue-green",
        Hue::Red => "hue-red",
        Hue::Magenta => "hue-magenta",
        _ => "hue-slate",
    }
}

/// CSS colour of an ink. Icons take the colour of the text round them; what is hollow shows the background.
fn ink_colour(ink: GlyphInk) -> &'static str {
    match ink {
        GlyphInk::Current => "currentColor",
        GlyphInk::Ground => "var(--surface-canvas)",
        GlyphInk::Ink0 => "var(--ink-0)",
        GlyphInk::Green => "var(--hue-green)",
        GlyphInk::Red => "var(--hue-red)",
        GlyphInk::OnRed => "var(--on-red)",
        GlyphInk::Amber => "var(--hue-amber)",
    }
}

/// A small picture as an element in the page's own colours.
pub fn inline_svg(list: &DisplayList) -> Html {
    let (width, height) = (svg_number(list.width), svg_number(list.height));
    html! {
        <svg class="ic" width={width.clone()} height={height.clone()} viewBox={format!("0 0 {width} {height}")} aria-hidden="true">
            { draw_items(&mut list.items.iter()) }
        </svg>
    }
}

/// Draws items until the `Pop` that ends the current group.
fn draw_items(rest: &mut std::slice::Iter<'_, DrawItem>) -> Html {
    let mut drawn = Vec::new();
    while let Some(item) = rest.next() {
        drawn.push(match item {
            DrawItem::Line { from, to, stroke } => draw_shape(&Path::polyline(&[*from, *to]), None, Some(stroke)),
            DrawItem::Polyline { points, stroke } => draw_shape(&Path::polyline(points), None, Some(stroke)),
            DrawItem::Path { path, fill, stroke } => draw_shape(path, *fill, stroke.as_ref()),
            DrawItem::Circle { centre, radius, fill, stroke } => {
                draw_shape(&Path::circle(*centre, *radius), *fill, stroke.as_ref())
            }
            DrawItem::Rect { rect, radius, fill: Some(Fill::Solid(fill)), stroke: Some(stroke) } if stroke.dash.pattern().is_none() => {
                let [x, y, width, height, rx] = [rect.x, rect.y, rect.w, rect.h, *radius].map(svg_number);
                html! { <rect {x} {y} {width} {height} {rx} fill={tone_colour(*fill)} stroke={tone_colour(stroke.tone)} stroke-width={svg_number(stroke.width)} /> }
            }
            DrawItem::Rect { rect, fill, stroke, .. } => draw_shape(&Path::boxes(&[*rect]), *fill, stroke.as_ref()),
            DrawItem::Boxes { rects, fill, .. } => draw_shape(&Path::boxes(rects), Some(*fill), None),
            DrawItem::Arc { centre, radius, start, sweep, stroke } => {
                draw_shape(&Path::arc(*centre, *radius, *start, *sweep), None, Some(stroke))
            }
            DrawItem::Glyph(glyph) => draw_glyph(glyph),
            DrawItem::Text(text) => html! {
                <text x={svg_number(text.at.x)} y={svg_number(text.at.y)} font-size={svg_number(text.face.size)} fill={tone_colour(text.tone)}
                    text-anchor="middle">{ text.text.clone() }</text>
            },
            DrawItem::Push(ItemGroup::Opacity(opacity)) => html! { <g opacity={svg_number(*opacity)}>{ draw_items(rest) }</g> },
            DrawItem::Push(ItemGroup::Shift(offset)) => {
                html! { <g transform={format!("translate({} {})", svg_number(offset.x), svg_number(offset.y))}>{ draw_items(rest) }</g> }
            }
            // A nested `<svg>` clips its content to its box.
            DrawItem::Push(ItemGroup::Clip(clip)) => {
                let [x, y, width, height] = [clip.x, clip.y, clip.w, clip.h].map(svg_number);
                let view_box = format!("{x} {y} {width} {height}");
                html! { <svg {x} {y} {width} {height} viewBox={view_box}>{ draw_items(rest) }</svg> }
            }
            DrawItem::Pop => break,
        });
    }
    drawn.into_iter().collect()
}

fn tone_colour(tone: Tone) -> String {
    format!("var({})", tone.property())
}

/// A path as SVG. A hatch is drawn as single lines, not as a pattern, because these pictures are small.
fn draw_shape(path: &Path, fill: Option<Fill>, stroke: Option<&Stroke>) -> Html {
    let dash = stroke
        .and_then(|stroke| stroke.dash.pattern())
        .map(|[on, off]| format!("{} {}", svg_number(on), svg_number(off)));
    let solid = match fill {
        Some(Fill::Solid(fill)) => tone_colour(fill),
        _ => "none".to_owned(),
    };
    html! {
        <>
            if let Some(Fill::Hatch(hatch, ink)) = fill {
                <path d={path_data(&hatch.over(&path.bounds()))} fill="none" stroke={tone_colour(ink)} stroke-width={svg_number(hatch.weight())} />
            }
            <path d={path_data(path)} fill={solid} stroke={stroke.map_or("none".to_owned(), |stroke| tone_colour(stroke.tone))}
                stroke-width={svg_number(stroke.map_or(0.0, |stroke| stroke.width))} stroke-dasharray={dash} />
        </>
    }
}

fn draw_glyph(glyph: &Glyph) -> Html {
    let scale = svg_number(glyph.size / GLYPH_SIZE);
    let (x, y, degrees) = (svg_number(glyph.centre.x), svg_number(glyph.centre.y), svg_number(glyph.turn * 360.0));
    let flip = if glyph.flip { "-" } else { "" };
    html! {
        <g transform={format!("translate({x} {y}) rotate({degrees}) scale({scale} {flip}{scale})")}>
            for layer in glyph.layers() {
                <path d={path_data(&layer.path)}
                    fill={layer.fill.map_or("none".to_owned(), |ink| tone_colour(ink.tone(glyph.tone, glyph.ground)))}
                    stroke={layer.edge.map_or("none".to_owned(), |edge| tone_colour(edge.ink.tone(glyph.tone, glyph.ground)))}
                    stroke-width={svg_number(layer.edge.map_or(0.0, |edge| edge.width))}
                    stroke-linecap="round" stroke-linejoin="round" />
            }
        </g>
    }
}

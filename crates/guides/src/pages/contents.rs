//! The page Algorithms: a gallery of every guide by chapter, and the side-by-side comparisons.

use std::collections::BTreeMap;

use orrery_scene::paint::svg::escape;
use orrery_scene::scene::draw::glyph::GlyphKind;

use super::Assets;
use super::frame::Frame;
use crate::icon::icon;
use crate::library::{Comparison, Library, Page};
use crate::thumbnail;

const DESCRIPTION: &str = "A short textbook on distributed algorithms. Every figure is a real run that you can step \
                           through and break, and the costs are measured from those runs.";

/// The guides to start with, each with a short name and a question that its thumbnail is about.
const SUGGESTED: [(&str, &str, &str); 4] = [
    ("raft", "Raft", "What if the leader crashes?"),
    ("paxos", "Paxos", "Can two values both win?"),
    ("vector-clock", "Vector clocks", "Which came first?"),
    ("dynamo-quorum", "Dynamo", "Which write wins?"),
];

/// The SVG of each thumbnail, by the id of its guide.
pub(crate) type Thumbnails<'a> = BTreeMap<&'a str, String>;

pub(crate) fn contents(library: &Library, assets: &Assets, thumbnails: &Thumbnails<'_>) -> String {
    let count = library.pages.iter().filter(|page| page.algorithm.as_ref() == Some(&page.id)).count();
    let chapters = library.pages.chunk_by(|one, next| one.chapter == next.chapter);
    Frame { assets, root: "../", title: "Algorithms", description: DESCRIPTION }.page(&format!(
        "<main id=\"content\" class=\"gallery\"><header><h1>Algorithms</h1>\
         <p>Each of these {count} algorithms has a guide and a playground. You can also \
         <a href=\"../guides/route/\">follow Part II of <cite>Database Internals</cite></a> or \
         <a href=\"#comparisons\">compare two designs</a>.</p></header>{}\
         <div class=\"shelves\"><p class=\"matches\" role=\"status\"></p>\
         <p class=\"no-match\" hidden>Try a shorter word, or <a href=\"../?open=search\">search all of Orrery</a>.</p>\
         <ul id=\"start\" class=\"suggested\" aria-label=\"Algorithms to start with\">{}</ul>\n{}\
         <section><header><h2 id=\"comparisons\">Compare side by side</h2>\
         <p>Watch two designs handle the same events on one clock.</p></header>\
         <ul class=\"comparisons\">{}</ul></section></div></main>",
        sidebar(library),
        SUGGESTED.map(|suggested| suggestion(suggested, thumbnails)).concat(),
        chapters.map(|pages| chapter(pages, thumbnails)).collect::<String>(),
        library.comparisons.iter().map(comparison).collect::<String>(),
    ))
}

/// The filter, which `static/guides/gallery.js` brings to life, and the links to the chapters.
fn sidebar(library: &Library) -> String {
    let link = |number: &str, anchor: &str, title: &str| {
        format!("<li><a href=\"#{anchor}\"><span>{number}</span> {}</a></li>", escape(title))
    };
    let chapters = (1..).zip(&library.chapters).map(|(number, it)| link(&format!("{number}"), &it.slug, &it.title));
    format!(
        "<div class=\"finder\"><label class=\"filter\">{}<input type=\"search\" aria-label=\"Filter by name or topic\" \
         placeholder=\"Filter by name or topic\" autocomplete=\"off\" spellcheck=\"false\"></label>\
         <nav class=\"sidebar\" aria-label=\"Chapters\"><ul>{}{}{}</ul></nav></div>",
        icon(GlyphKind::IconSearch),
        link("", "start", "Start here"),
        chapters.collect::<String>(),
        link("", "comparisons", "Compare side by side"),
    )
}

fn suggestion((id, name, question): (&str, &str, &str), thumbnails: &Thumbnails<'_>) -> String {
    let picture = thumbnails.get(id).map_or("", String::as_str);
    format!("<li><a href=\"../guides/{id}/\">{picture}<b>{name}</b> <span>{question}</span></a></li>")
}

fn chapter(pages: &[Page], thumbnails: &Thumbnails<'_>) -> String {
    let [overview, guides @ ..] = pages else { return String::new() };
    format!(
        "<section><header><h2 id=\"{}\"><span>{}</span> <a href=\"../{}\">{}</a></h2><p>{}</p></header>\
         <ul class=\"tiles\">{}</ul></section>\n",
        overview.id,
        overview.chapter + 1,
        overview.address(),
        escape(&overview.summary.title),
        escape(&overview.summary.sentence),
        guides.iter().map(|guide| tile(guide, thumbnails)).collect::<String>(),
    )
}

/// An algorithm whose guide isn't written yet leads to its run.
fn tile(page: &Page, thumbnails: &Thumbnails<'_>) -> String {
    let address = if page.text.is_some() { page.address() } else { format!("?algorithm={}", page.id) };
    format!(
        "<li data-id=\"{}\"><a href=\"../{address}\" title=\"{}\">{}<b>{}</b> <span>{}</span></a></li>\n",
        page.id,
        escape(&page.summary.sentence),
        thumbnails.get(page.id.as_str()).map_or("", String::as_str),
        escape(&page.summary.title),
        escape(&thumbnail::question(page).unwrap_or_else(|| page.summary.sentence.clone())),
    )
}

fn comparison(Comparison { id, title, .. }: &Comparison) -> String {
    let (name, case) = title.split_once(": ").unwrap_or((title, ""));
    format!("<li><a href=\"../?compare={id}\"><b>{}</b> <span>{}</span></a></li>\n", escape(name), escape(case))
}

//! The page Algorithms, which lists every guide by chapter, and the side-by-side comparisons.

use orrery::paint::svg::escape;

use super::Assets;
use super::frame::Frame;
use crate::library::{Comparison, Library, Page};

const DESCRIPTION: &str = "A short textbook on distributed algorithms. Every figure is a real run that you can step \
                           through and break, and the costs are measured from those runs.";

/// The guides to start with, each with the text of its link.
const SUGGESTED: [(&str, &str); 4] =
    [("raft", "Raft"), ("paxos", "Paxos"), ("vector-clock", "vector clocks"), ("dynamo-quorum", "Dynamo")];

pub fn contents(library: &Library, assets: &Assets) -> String {
    let count = library.pages.iter().filter(|page| page.algorithm.as_ref() == Some(&page.id)).count();
    let [suggested @ .., last] = SUGGESTED.map(|(id, name)| format!("<a href=\"../guides/{id}/\">{name}</a>"));
    Frame { assets, root: "../", title: "Algorithms", description: DESCRIPTION }.page(&format!(
        "<main id=\"content\" class=\"catalog\"><header><h1>Algorithms</h1>\
         <p>Each of these {count} algorithms has a guide, a playground, and scenarios to watch. \
         If you’re new here, start with {}, or {last}.</p>\
         <p>You can also <a href=\"../guides/route/\">follow Part II of <cite>Database Internals</cite></a> section by \
         section, or <a href=\"#comparisons\">compare two designs side by side</a>.</p></header>\
         <ol class=\"chapters\">{}</ol><h2 id=\"comparisons\">Compare side by side</h2>\
         <p>Watch two designs handle the same events on one clock.</p><ul class=\"comparisons\">{}</ul></main>",
        suggested.join(", "),
        library.pages.chunk_by(|one, next| one.chapter == next.chapter).map(chapter).collect::<String>(),
        library.comparisons.iter().map(comparison).collect::<String>(),
    ))
}

fn chapter(pages: &[Page]) -> String {
    let [overview, guides @ ..] = pages else { return String::new() };
    format!(
        "<li><h2 id=\"{}\"><a href=\"../{}\">{}</a></h2><p>{}</p><ul>{}</ul></li>\n",
        overview.id,
        overview.address(),
        escape(&overview.summary.title),
        escape(&overview.summary.sentence),
        guides.iter().map(entry).collect::<String>(),
    )
}

/// An algorithm whose guide isn't written yet leads to its run.
fn entry(page: &Page) -> String {
    let address = if page.text.is_some() { page.address() } else { format!("?algorithm={}", page.id) };
    let (title, sentence) = (escape(&page.summary.title), escape(&page.summary.sentence));
    format!("<li><a href=\"../{address}\" title=\"{sentence}\">{title}</a></li>")
}

fn comparison(Comparison { id, title, .. }: &Comparison) -> String {
    let (name, case) = title.split_once(": ").unwrap_or((title, ""));
    format!("<li><a href=\"../?compare={id}\"><b>{}</b> <span>{}</span></a></li>\n", escape(name), escape(case))
}

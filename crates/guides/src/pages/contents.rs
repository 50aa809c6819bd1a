//! The page that lists all guides by chapter.

use orrery::paint::svg::escape;

use super::Assets;
use super::frame::Frame;
use crate::library::{Library, Page};

const DESCRIPTION: &str = "A short textbook of distributed algorithms. Every figure is a real run that you can step \
                           through and break, and the costs are measured from those runs.";

pub fn contents(library: &Library, assets: &Assets) -> String {
    let (mut sidebar, mut sections) = (String::new(), String::new());
    for (pages, number) in library.pages.chunk_by(|one, next| one.chapter == next.chapter).zip(1..) {
        let [overview, guides @ ..] = pages else { continue };
        let chapter = &library.chapters[overview.chapter];
        let (slug, title) = (&chapter.slug, escape(&chapter.title));
        sidebar += &format!("<li><a href=\"#{slug}\">{title}</a></li>");
        sections += &format!(
            "<section><h2 id=\"{slug}\">{number}. {title}</h2><p>{} <a href=\"../{}\">Read the overview</a></p>\
             <ul class=\"guides\">{}</ul></section>\n",
            escape(&overview.summary.sentence),
            overview.address(),
            guides.iter().map(entry).collect::<String>(),
        );
    }
    Frame { assets, root: "../", title: "Algorithms", description: DESCRIPTION }.page(&format!(
        "<div class=\"columns\"><nav class=\"sidebar\" aria-label=\"Contents\"><p>Chapters</p><ul>{sidebar}</ul></nav>\
         <main id=\"content\" class=\"text\"><header><h1>Algorithms</h1><p class=\"lede\">{DESCRIPTION}</p>\
         <p>If you are reading <cite>Database Internals</cite>, \
         <a href=\"../guides/route/\">follow its Part II section by section</a>.</p></header>{sections}</main></div>"
    ))
}

fn entry(page: &Page) -> String {
    let (title, sentence) = (escape(&page.summary.title), escape(&page.summary.sentence));
    format!("<li><a href=\"../{}\"><b>{title}</b> {sentence}</a></li>", page.address())
}

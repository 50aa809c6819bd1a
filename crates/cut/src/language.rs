//! Writes the files that teach the language to other tools: a TextMate grammar, and `llms.txt`.

use std::fs;
use std::path::Path;

use pulldown_cmark::{Event, Options, Parser, Tag};

use crate::Done;
use crate::texts::write_if_changed;

const GRAMMAR: &str = "orr.tmLanguage.json";

/// The parts of `llms.txt`, in order.
const PAGES: [&str; 7] = [
    "static/language/introduction.md",
    "docs/first-program.md",
    "docs/writing-an-algorithm.md",
    "docs/language.md",
    "docs/scenarios.md",
    "docs/faults.md",
    "static/language/words.md",
];

pub fn write(source: &Path, page: &Path) -> Done {
    let read =
        |name: &str| fs::read_to_string(source.join(name)).map_err(|error| format!("{name} can't be read: {error}"));
    write_if_changed(&page.join(GRAMMAR), &read(&format!("static/language/{GRAMMAR}"))?)?;
    let pages: Vec<String> = PAGES.into_iter().map(read).collect::<Result<_, _>>()?;
    write_if_changed(&page.join("llms.txt"), &without_links(&pages.join("\n")))
}

/// The text with only the words of each link, because the site doesn't have the manual's pages.
fn without_links(text: &str) -> String {
    let mut plain = String::new();
    let mut copied = 0;
    for (event, link) in Parser::new_ext(text, Options::ENABLE_TABLES).into_offset_iter() {
        if let Event::Start(Tag::Link { dest_url, .. }) = event
            && (dest_url.starts_with('#') || dest_url.contains(".md"))
            && let Some((words, _)) = text[link.clone()].rsplit_once("](")
        {
            plain.extend([&text[copied..link.start], &words[1..]]);
            copied = link.end;
        }
    }
    plain + &text[copied..]
}

//! Writes the files that teach the language to other tools: a TextMate grammar, and `llms.txt`.

use std::fs;
use std::path::Path;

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
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("](") {
        let target = after.split_once(')').filter(|(target, _)| target.starts_with('#') || target.contains(".md"));
        if let (Some((start, words)), Some((_, end))) = (before.rsplit_once('['), target) {
            plain.extend([start, words]);
            rest = end;
        } else {
            plain.extend([before, "]("]);
            rest = after;
        }
    }
    plain + rest
}

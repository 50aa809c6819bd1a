//! The rules for a page's outline, its length, and its numbers.

use pulldown_cmark::{Event, Tag, TagEnd};

use super::parse::SourceSection;
use crate::library::Page;
use crate::mistake::Mistakes;

const ARGUMENT: &str = "Why it is correct";
pub const COST: &str = "Cost";
pub const SOURCES: &str = "Sources";
const GUIDE_SECTIONS: [&str; 9] = [
    "The problem",
    "The idea",
    "How it works",
    ARGUMENT,
    "What each rule prevents",
    COST,
    "When to use it",
    "Check yourself",
    SOURCES,
];
/// An overview may have sections of its own between these.
const OVERVIEW_SECTIONS: [&str; 5] = ["The problem", "How they compare", "Which one when", "Where to start", SOURCES];
/// So may the guide to a concept.
const CONCEPT_SECTIONS: [&str; 4] = ["The problem", "The idea", "Check yourself", SOURCES];

const MAX_GUIDE_WORDS: usize = 1_100;
const MAX_OVERVIEW_WORDS: usize = 1_400;
const MIN_QUESTIONS: usize = 2;
const FIGURES: std::ops::RangeInclusive<usize> = 2..=4;
/// The units of numbers that have to be measured.
const MEASURED_UNITS: [&str; 4] = ["messages", "message delays", "delays", "ms"];

/// The number of words outside figures, measurements, and sources.
pub fn word_count(sections: &[SourceSection<'_>]) -> usize {
    let (mut count, mut is_in_block) = (0, false);
    for (event, _) in sections.iter().filter(|section| section.title != SOURCES).flat_map(|section| section.events) {
        match event {
            Event::Start(Tag::CodeBlock(_)) => is_in_block = true,
            Event::End(TagEnd::CodeBlock) => is_in_block = false,
            Event::Text(text) | Event::Code(text) if !is_in_block => {
                count += text.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count();
            }
            _ => {}
        }
    }
    count
}

pub fn check_outline(page: &Page, sections: &[SourceSection<'_>], word_count: usize, mistakes: &mut Mistakes) {
    let is_guide = page.algorithm.is_some();
    let (expected, max_words) = match page.algorithm {
        Some(_) => (&GUIDE_SECTIONS[..], MAX_GUIDE_WORDS),
        None if page.is_overview => (&OVERVIEW_SECTIONS[..], MAX_OVERVIEW_WORDS),
        None => (&CONCEPT_SECTIONS[..], MAX_GUIDE_WORDS),
    };
    let order = format!("the sections are, in order: {}", expected.join(", "));
    let mut next = 0;
    for SourceSection { title, line, events } in sections {
        match expected.iter().position(|known| known == title) {
            Some(position) if position >= next => next = position + 1,
            None if title.is_empty() => mistakes.add(*line, "this text isn't in any section; move it under a heading"),
            None if !is_guide && (1..expected.len()).contains(&next) => {}
            _ => mistakes.add(*line, format!("\"{title}\" doesn't belong here; {order}")),
        }
        let links = |kinds: &[&str]| {
            let is_wanted = |link: &str| kinds.iter().any(|kind| link.starts_with(kind));
            let links = events.iter().map(|(event, _)| event);
            links
                .filter(|event| matches!(event, Event::Start(Tag::Link { dest_url, .. }) if is_wanted(dest_url)))
                .count()
        };
        if title == ARGUMENT && links(&["property:", "charts:"]) == 0 {
            let fix = "link each one to its property with \"property:\", or to its measurement with \"charts:\"";
            mistakes.add(*line, format!("nothing checks the promises in this section; {fix}"));
        }
        if title == "Check yourself" && links(&["question:", "challenge:", "lab:"]) < MIN_QUESTIONS {
            mistakes.add(*line, format!("link at least {MIN_QUESTIONS} questions, challenges, or labs here"));
        }
    }
    for title in expected.iter().filter(|title| sections.iter().all(|section| section.title != **title)) {
        mistakes.add(1, format!("missing section \"{title}\"; {order}"));
    }
    if word_count > max_words {
        mistakes
            .add(1, format!("this page has {word_count} words outside figures and sources; the limit is {max_words}"));
    }
}

pub fn check_figure_count(page: &Page, count: usize, mistakes: &mut Mistakes) {
    if !page.is_overview && !FIGURES.contains(&count) {
        mistakes.add(
            1,
            format!("a guide needs {} to {} figures, but this one has {count}", FIGURES.start(), FIGURES.end()),
        );
    }
}

/// A number with its unit that was typed instead of measured. The end of a formula, as in "n − 1 messages," is fine.
pub fn typed_number(text: &str) -> Option<String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    words.iter().enumerate().find_map(|(index, word)| {
        let word = word.trim_start_matches(['(', '“']);
        let (number, attached) =
            word.split_at(word.find(|letter: char| !"0123456789.,".contains(letter)).unwrap_or(word.len()));
        let is_operand = index > 0 && words[index - 1].ends_with(['+', '−', '-', '–', '×', '·', '*', '/', '^']);
        let following = if attached.is_empty() { words[index + 1..].join(" ") } else { attached.to_owned() };
        let is_unit =
            |unit: &&str| following.strip_prefix(*unit).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric));
        let is_number = number.ends_with(|letter: char| letter.is_ascii_digit()) && !is_operand;
        MEASURED_UNITS.into_iter().filter(|_| is_number).find(is_unit).map(|unit| format!("{number} {unit}"))
    })
}

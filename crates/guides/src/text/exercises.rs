//! Checks the three exercises of a core guide.

use orrery_gather::guide::fold::Mark;
use pulldown_cmark::{Event, Tag};

use super::parse::{SourceSection, text_of};
use super::rules::count_links;
use crate::mistake::Mistakes;

const COUNTEREXAMPLE: &str = "Build a counterexample";
const TITLES: [&str; 3] = ["Calculate", COUNTEREXAMPLE, "Argue"];

pub fn check(section: &SourceSection<'_>, mistakes: &mut Mistakes) {
    let parts = section.events.chunk_by(|_, (next, _)| !matches!(next, Event::Start(Tag::Heading { .. })));
    let exercises: Vec<_> = parts.skip(1).collect();
    if exercises.iter().map(|events| text_of(events)).ne(TITLES) {
        mistakes.add(section.line, format!("expected these exercises, in order: ### {}", TITLES.join(", ### ")));
    }
    for events in exercises {
        let line = events[0].1;
        match events.split(|(event, _)| Mark::of(event).is_some()).collect::<Vec<_>>()[..] {
            [task, _, []] if text_of(task) == COUNTEREXAMPLE && count_links(task, &["challenge:"]) == 0 => {
                mistakes.add(line, "this exercise can't be graded; add a \"challenge:\" link before its solution");
            }
            [_, _, []] => {}
            _ => mistakes.add(line, "end this exercise with one \":::solution\""),
        }
    }
}

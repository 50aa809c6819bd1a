//! One search over algorithms, scenarios, concepts and commands.

use std::cmp::Reverse;

use super::concepts::{Concept, Glossary};
use super::course::chapters;
use super::words::{fit, words};
use crate::catalog;

/// A command that can be found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandNames {
    /// Number by which the caller knows the command.
    pub number: u16,
    pub name: &'static str,
    /// Names that it had before, and other words for it.
    pub others: Vec<&'static str>,
}

/// Thing that the search can find.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Thing {
    /// The id of an algorithm.
    Algorithm(&'static str),
    /// The ids of an algorithm and of one of its scenarios.
    Scenario(&'static str, &'static str),
    Concept(Concept),
    /// The name of a property that some scenario does not keep.
    Property(&'static str),
    /// The number that the caller gave it.
    Command(u16),
}

/// Answer of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Found {
    pub thing: Thing,
    /// Its name or title.
    pub title: &'static str,
    /// Sentence that tells nothing about how a run ends; empty for a command and for a property.
    pub about: &'static str,
}

/// The most letters of a query that count.
const LONGEST_QUERY: usize = 80;

/// Everything that can be found, prepared for searching.
pub struct Finder(Index);

impl Finder {
    pub fn new(glossary: Glossary, commands: Vec<CommandNames>) -> Finder {
        Finder(Index::new(shipped(glossary).chain(commands.into_iter().map(Entry::command)).collect()))
    }

    /// Everything that fits the query, the likeliest first; nothing while the query has no word.
    ///
    /// Whatever has the most of the query's words is found, as long as it is about nearly all of them, or the query has its name in
    /// full: two-phase commit is no answer to “two-phase locking”. A word that is nowhere to be found is taken for mistyped.
    pub fn search(&self, query: &str) -> Vec<Found> {
        let index = &self.0;
        let typed = words(&query.chars().take(LONGEST_QUERY).collect::<String>());
        let fits = |word: &String| {
            let exact = index.fits(word, false);
            if exact.iter().any(|fit| *fit > 0) { exact } else { index.fits(word, true) }
        };
        let fits: Vec<Vec<u32>> = typed.iter().map(fits).collect();
        let known = fits.iter().filter(|fits| fits.iter().any(|fit| *fit > 0)).count();
        let ranked = index.texts.iter().map(|text| (text, text.rank(&fits)));
        let answers = ranked.filter(|(text, (words, ..))| 4 * (known - words) <= known || text.is_named(&fits));
        let mut found: Vec<(usize, u32, Found)> = answers.map(|(_, rank)| rank).collect();
        let most = found.iter().map(|(words, ..)| *words).max().unwrap_or(0);
        found.retain(|(words, ..)| *words == most && most > 0);
        found.sort_by_key(|(_, points, _)| Reverse(*points));
        found.into_iter().map(|(.., found)| found).collect()
    }
}

/// Points for a word: in the name or title, in other and former names, in the name of the group, in the sentence about
/// it.
const NAME: u32 = 4;
const OTHER_NAME: u32 = 3;
const CONTEXT: u32 = 2;
const ABOUT: u32 = 1;

/// Points for a name that the query has in full. They are multiplied by its weight and by the number of typed words.
const IN_FULL: u32 = 10;

/// Names of the process that leads, in algorithms that call it otherwise. Readers ask for the leader.
const LEADERS: [&str; 2] = ["primary", "master"];

/// Something that can be found, with all the phrases that lead to it and what a word in them is worth.
struct Entry {
    found: Found,
    phrases: Vec<(u32, Vec<String>)>,
}

impl Entry {
    fn new(thing: Thing, title: &'static str, about: &'static str) -> Self {
        let mut entry = Entry { found: Found { thing, title, about }, phrases: Vec::new() };
        entry.add(NAME, title);
        entry.add(ABOUT, about);
        entry
    }

    /// Adds phrases that are divided by semicolons.
    fn add(&mut self, weight: u32, phrases: &str) {
        self.phrases.extend(phrases.split(';').map(|phrase| (weight, words(phrase))));
    }

    fn command(command: CommandNames) -> Self {
        let mut entry = Entry::new(Thing::Command(command.number), command.name, "");
        for other in command.others {
            entry.add(OTHER_NAME, other);
        }
        entry
    }
}

/// Entries with numbers in place of words, so that a typed word is compared only once with each written one.
struct Index {
    words: Vec<String>,
    texts: Vec<IndexedEntry>,
}

struct IndexedEntry {
    found: Found,
    phrases: Vec<(u32, Vec<usize>)>,
}

impl Index {
    fn new(entries: Vec<Entry>) -> Self {
        let phrases = entries.iter().flat_map(|entry| &entry.phrases);
        let mut words: Vec<String> = phrases.flat_map(|(_, phrase)| phrase).cloned().collect();
        words.sort_unstable();
        words.dedup();
        let numbers = |phrase: Vec<String>| phrase.iter().filter_map(|word| words.binary_search(word).ok()).collect();
        let text = |entry: Entry| IndexedEntry {
            found: entry.found,
            phrases: entry.phrases.into_iter().map(|(weight, phrase)| (weight, numbers(phrase))).collect(),
        };
        let texts = entries.into_iter().map(text).collect();
        Index { words, texts }
    }

    /// The points of each written word for a typed one.
    fn fits(&self, typed: &str, forgive: bool) -> Vec<u32> {
        self.words.iter().map(|written| fit(typed, written, forgive)).collect()
    }
}

impl IndexedEntry {
    /// Number of words of the query that it has, and the points for them. For each word of the query, `typed` has the
    /// points of every word in the index.
    fn rank(&self, typed: &[Vec<u32>]) -> (usize, u32, Found) {
        let (mut found, mut points) = (0, 0);
        for fits in typed {
            let best = |phrase: &[usize]| phrase.iter().map(|word| fits[*word]).max().unwrap_or(0);
            let fit = self.phrases.iter().map(|(weight, phrase)| weight * best(phrase)).max().unwrap_or(0);
            found += usize::from(fit > 0);
            points += fit;
        }
        let is_named = |word: &&usize| typed.iter().any(|fits| fits[**word] > 0);
        let named = |(weight, phrase): &(u32, Vec<usize>)| {
            weight * IN_FULL * phrase.iter().filter(is_named).count() as u32 / phrase.len().max(1) as u32
        };
        let names = self.phrases.iter().filter(|(weight, _)| *weight >= OTHER_NAME);
        points += names.map(named).max().unwrap_or(0) * typed.len() as u32;
        points += match self.found.thing {
            Thing::Algorithm(_) => 6,
            Thing::Concept(_) => 3,
            Thing::Scenario(..) | Thing::Property(_) | Thing::Command(_) => 0,
        };
        (found, points, self.found)
    }

    /// Whether the query has its name or title in full; of an algorithm any of its names.
    fn is_named(&self, typed: &[Vec<u32>]) -> bool {
        let least = if matches!(self.found.thing, Thing::Algorithm(_)) { OTHER_NAME } else { NAME };
        let names = self.phrases.iter().filter(|(weight, phrase)| *weight >= least && !phrase.is_empty());
        let is_typed = |word: &usize| typed.iter().any(|fits| fits[*word] > 0);
        names.into_iter().any(|(_, phrase)| phrase.iter().all(is_typed))
    }
}

/// All that comes with Orrery: algorithms in the order of the course, their scenarios, and concepts.
fn shipped(glossary: Glossary) -> impl Iterator<Item = Entry> {
    let all_concepts: Vec<Concept> = glossary.concepts().collect();
    let mut algorithms = Vec::new();
    let mut scenarios = Vec::new();
    let mut properties: Vec<Entry> = Vec::new();
    let listed = chapters().flat_map(|chapter| chapter.algorithms).filter_map(|id| catalog::find(id));
    for catalog::CatalogEntry { card, scenarios: all, .. } in listed {
        let mut text = Entry::new(Thing::Algorithm(card.id), card.name, card.purpose);
        let others = catalog::OTHER_NAMES.iter().find(|(id, _)| *id == card.id).map_or("", |(_, names)| names);
        text.add(OTHER_NAME, others);
        // Without what stands in brackets or after a comma.
        text.add(NAME, card.name.split([',', '(']).next().unwrap_or_default());
        let chapters: Vec<&str> = chapters()
            .filter(|chapter| chapter.algorithms.iter().chain(chapter.also).any(|id| *id == card.id))
            .map(|chapter| chapter.title)
            .collect();
        for title in &chapters {
            text.add(CONTEXT, title);
        }
        algorithms.push(text);
        for scenario in all() {
            if let Some(name) = scenario.expected.failed_property() {
                let thing = Thing::Property(name);
                let place = properties.iter().position(|entry| entry.found.thing == thing).unwrap_or_else(|| {
                    properties.push(Entry::new(thing, name, ""));
                    properties.len() - 1
                });
                properties[place].add(CONTEXT, card.name);
            }
            let mut text = Entry::new(Thing::Scenario(card.id, scenario.id), scenario.title, scenario.headline);
            text.add(OTHER_NAME, scenario.id);
            text.add(OTHER_NAME, glossary.former_title(card.id, scenario.id));
            for leader in LEADERS.iter().filter(|leader| scenario.title.contains(**leader)) {
                text.add(OTHER_NAME, &scenario.title.replace(leader, "leader"));
            }
            text.add(CONTEXT, card.name);
            text.add(CONTEXT, others);
            for concept in &all_concepts {
                if concept.scenarios().any(|shown| shown == (card.id, scenario.id)) {
                    text.add(CONTEXT, concept.name);
                    text.add(CONTEXT, concept.also);
                }
            }
            scenarios.push((chapters.len(), text));
        }
    }
    let concepts = all_concepts.into_iter().map(|concept| {
        let mut text = Entry::new(Thing::Concept(concept), concept.name, concept.meaning);
        text.add(OTHER_NAME, concept.also);
        text
    });
    // Of equal answers the first one counts: an algorithm that several chapters need is asked for most.
    scenarios.sort_by_key(|(chapters, _)| Reverse(*chapters));
    let scenarios = scenarios.into_iter().map(|(_, scenario)| scenario);
    algorithms.into_iter().chain(scenarios).chain(concepts).chain(properties)
}

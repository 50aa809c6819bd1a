//! One search over algorithms, scenarios, concepts and commands.

use std::cmp::Reverse;

use super::concepts::{Concept, Glossary};
use super::course::chapters;
use super::words::{match_score, search_words};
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
pub enum SearchTarget {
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
pub struct SearchHit {
    pub thing: SearchTarget,
    /// Its name or title.
    pub title: &'static str,
    /// Sentence that tells nothing about how a run ends; empty for a command and for a property.
    pub about: &'static str,
}

/// The most letters of a query that count.
const MAX_QUERY_CHARS: usize = 80;

/// Everything that can be found, prepared for searching.
pub struct Finder(Index);

impl Finder {
    pub fn new(glossary: Glossary, commands: Vec<CommandNames>) -> Finder {
        Finder(Index::new(shipped_entries(glossary).chain(commands.into_iter().map(Entry::command)).collect()))
    }

    /// Everything that fits the query, the likeliest first; nothing while the query has no word.
    ///
    /// The entries that match the most words of the query are returned, provided that they match three quarters of its
    /// known words or the query has their name in full: two-phase commit is no answer to “two-phase locking”. A word
    /// that matches nothing is taken for a typo.
    pub fn search(&self, query: &str) -> Vec<SearchHit> {
        let index = &self.0;
        let typed = search_words(&query.chars().take(MAX_QUERY_CHARS).collect::<String>());
        let scores = |word: &String| {
            let exact = index.word_scores(word, false);
            if exact.iter().any(|fit| *fit > 0) { exact } else { index.word_scores(word, true) }
        };
        let scores: Vec<Vec<u32>> = typed.iter().map(scores).collect();
        let known_words = scores.iter().filter(|scores| scores.iter().any(|fit| *fit > 0)).count();
        let ranked = index.entries.iter().map(|entry| (entry, entry.rank(&scores)));
        let answers = ranked
            .filter(|(entry, (words, ..))| 4 * (known_words - words) <= known_words || entry.is_named_in_full(&scores));
        let mut found: Vec<(usize, u32, SearchHit)> = answers.map(|(_, rank)| rank).collect();
        let max_matched = found.iter().map(|(words, ..)| *words).max().unwrap_or(0);
        found.retain(|(words, ..)| *words == max_matched && max_matched > 0);
        found.sort_by_key(|(_, points, _)| Reverse(*points));
        found.into_iter().map(|(.., found)| found).collect()
    }
}

/// Points for a word: in the name or title, in other and former names, in the name of the group, in the sentence about
/// it.
const NAME_WEIGHT: u32 = 4;
const OTHER_NAME_WEIGHT: u32 = 3;
const CONTEXT_WEIGHT: u32 = 2;
const DESCRIPTION_WEIGHT: u32 = 1;

/// Points for a name that the query has in full. They are multiplied by its weight and by the number of typed words.
const FULL_NAME_BONUS: u32 = 10;

/// Names of the process that leads, in algorithms that call it otherwise. Readers ask for the leader.
const LEADER_SYNONYMS: [&str; 2] = ["primary", "master"];

/// Something that can be found, with all the phrases that lead to it and what a word in them is worth.
struct Entry {
    hit: SearchHit,
    phrases: Vec<(u32, Vec<String>)>,
}

impl Entry {
    fn new(thing: SearchTarget, title: &'static str, about: &'static str) -> Self {
        let mut entry = Entry { hit: SearchHit { thing, title, about }, phrases: Vec::new() };
        entry.add(NAME_WEIGHT, title);
        entry.add(DESCRIPTION_WEIGHT, about);
        entry
    }

    /// Adds phrases that are divided by semicolons.
    fn add(&mut self, weight: u32, phrases: &str) {
        self.phrases.extend(phrases.split(';').map(|phrase| (weight, search_words(phrase))));
    }

    fn command(command: CommandNames) -> Self {
        let mut entry = Entry::new(SearchTarget::Command(command.number), command.name, "");
        for other in command.others {
            entry.add(OTHER_NAME_WEIGHT, other);
        }
        entry
    }
}

/// Entries with numbers in place of words, so that a typed word is compared only once with each written one.
struct Index {
    words: Vec<String>,
    entries: Vec<IndexedEntry>,
}

struct IndexedEntry {
    hit: SearchHit,
    phrases: Vec<(u32, Vec<usize>)>,
}

impl Index {
    fn new(entries: Vec<Entry>) -> Self {
        let phrases = entries.iter().flat_map(|entry| &entry.phrases);
        let mut words: Vec<String> = phrases.flat_map(|(_, phrase)| phrase).cloned().collect();
        words.sort_unstable();
        words.dedup();
        let numbers = |phrase: Vec<String>| phrase.iter().filter_map(|word| words.binary_search(word).ok()).collect();
        let index_entry = |entry: Entry| IndexedEntry {
            hit: entry.hit,
            phrases: entry.phrases.into_iter().map(|(weight, phrase)| (weight, numbers(phrase))).collect(),
        };
        let indexed = entries.into_iter().map(index_entry).collect();
        Index { words, entries: indexed }
    }

    /// The points of each written word for a typed one.
    fn word_scores(&self, typed: &str, allow_typos: bool) -> Vec<u32> {
        self.words.iter().map(|written| match_score(typed, written, allow_typos)).collect()
    }
}

impl IndexedEntry {
    /// Number of words of the query that it has, and the points for them. For each word of the query, `typed` has the
    /// points of every word in the index.
    fn rank(&self, typed: &[Vec<u32>]) -> (usize, u32, SearchHit) {
        let (mut matched, mut points) = (0, 0);
        for scores in typed {
            let best = |phrase: &[usize]| phrase.iter().map(|word| scores[*word]).max().unwrap_or(0);
            let fit = self.phrases.iter().map(|(weight, phrase)| weight * best(phrase)).max().unwrap_or(0);
            matched += usize::from(fit > 0);
            points += fit;
        }
        let is_named = |word: &&usize| typed.iter().any(|scores| scores[**word] > 0);
        let named = |(weight, phrase): &(u32, Vec<usize>)| {
            weight * FULL_NAME_BONUS * phrase.iter().filter(is_named).count() as u32 / phrase.len().max(1) as u32
        };
        let names = self.phrases.iter().filter(|(weight, _)| *weight >= OTHER_NAME_WEIGHT);
        points += names.map(named).max().unwrap_or(0) * typed.len() as u32;
        points += match self.hit.thing {
            SearchTarget::Algorithm(_) => 6,
            SearchTarget::Concept(_) => 3,
            SearchTarget::Scenario(..) | SearchTarget::Property(_) | SearchTarget::Command(_) => 0,
        };
        (matched, points, self.hit)
    }

    /// Whether the query has its name or title in full; of an algorithm any of its names.
    fn is_named_in_full(&self, typed: &[Vec<u32>]) -> bool {
        let min_weight =
            if matches!(self.hit.thing, SearchTarget::Algorithm(_)) { OTHER_NAME_WEIGHT } else { NAME_WEIGHT };
        let names = self.phrases.iter().filter(|(weight, phrase)| *weight >= min_weight && !phrase.is_empty());
        let is_typed = |word: &usize| typed.iter().any(|scores| scores[*word] > 0);
        names.into_iter().any(|(_, phrase)| phrase.iter().all(is_typed))
    }
}

/// All that comes with Orrery: algorithms in the order of the course, their scenarios, and concepts.
fn shipped_entries(glossary: Glossary) -> impl Iterator<Item = Entry> {
    let all_concepts: Vec<Concept> = glossary.concepts().collect();
    let mut algorithms = Vec::new();
    let mut scenarios = Vec::new();
    let mut properties: Vec<Entry> = Vec::new();
    let listed = chapters().flat_map(|chapter| chapter.algorithms).filter_map(|id| catalog::find(id));
    for catalog::CatalogEntry { card, scenarios: all, .. } in listed {
        let mut new_entry = Entry::new(SearchTarget::Algorithm(card.id), card.name, card.purpose);
        let others = catalog::OTHER_NAMES.iter().find(|(id, _)| *id == card.id).map_or("", |(_, names)| names);
        new_entry.add(OTHER_NAME_WEIGHT, others);
        // Without what stands in brackets or after a comma.
        new_entry.add(NAME_WEIGHT, card.name.split([',', '(']).next().unwrap_or_default());
        let chapters: Vec<&str> = chapters()
            .filter(|chapter| chapter.algorithms.iter().chain(chapter.also).any(|id| *id == card.id))
            .map(|chapter| chapter.title)
            .collect();
        for title in &chapters {
            new_entry.add(CONTEXT_WEIGHT, title);
        }
        algorithms.push(new_entry);
        for scenario in all() {
            if let Some(name) = scenario.expected.failed_property() {
                let thing = SearchTarget::Property(name);
                let index = properties.iter().position(|entry| entry.hit.thing == thing).unwrap_or_else(|| {
                    properties.push(Entry::new(thing, name, ""));
                    properties.len() - 1
                });
                properties[index].add(CONTEXT_WEIGHT, card.name);
            }
            let mut new_entry =
                Entry::new(SearchTarget::Scenario(card.id, scenario.id), scenario.title, scenario.headline);
            new_entry.add(OTHER_NAME_WEIGHT, scenario.id);
            new_entry.add(OTHER_NAME_WEIGHT, glossary.former_title(card.id, scenario.id));
            for leader in LEADER_SYNONYMS.iter().filter(|leader| scenario.title.contains(**leader)) {
                new_entry.add(OTHER_NAME_WEIGHT, &scenario.title.replace(leader, "leader"));
            }
            new_entry.add(CONTEXT_WEIGHT, card.name);
            new_entry.add(CONTEXT_WEIGHT, others);
            for concept in &all_concepts {
                if concept.scenarios().any(|shown| shown == (card.id, scenario.id)) {
                    new_entry.add(CONTEXT_WEIGHT, concept.name);
                    new_entry.add(CONTEXT_WEIGHT, concept.also);
                }
            }
            scenarios.push((chapters.len(), new_entry));
        }
    }
    let concepts = all_concepts.into_iter().map(|concept| {
        let mut new_entry = Entry::new(SearchTarget::Concept(concept), concept.name, concept.meaning);
        new_entry.add(OTHER_NAME_WEIGHT, concept.also);
        new_entry
    });
    // Ties keep this order, so the scenarios of algorithms that several chapters use come first.
    scenarios.sort_by_key(|(chapters, _)| Reverse(*chapters));
    let scenarios = scenarios.into_iter().map(|(_, scenario)| scenario);
    algorithms.into_iter().chain(scenarios).chain(concepts).chain(properties)
}

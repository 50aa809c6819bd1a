//! The list under the search field: pages of the guides and everything else that was found, in groups.

use crate::catalog;
use crate::explore::{Page, PageKind, SearchTarget};
use crate::session::explore::found::MAX_RESULTS;
use crate::session::explore::page::Explore;
use crate::session::shown::Shown;

/// Most rows in a group of pages that don't come first.
const MAX_TRAILING_PAGES: usize = 4;

/// What people call a playground.
const PLAYGROUND_WORDS: [&str; 5] = ["playground", "sandbox", "free run", "free play", "live demo"];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Results {
    /// A sentence about the part of the query that Orrery doesn't cover, or that it takes for a typo.
    pub gap: Option<String>,
    pub groups: Vec<ResultGroup>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResultGroup {
    pub title: &'static str,
    pub rows: Vec<ResultRow>,
    /// The number of results that aren't listed.
    pub more: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResultRow {
    pub destination: Destination,
    pub title: String,
    /// The text beside the title. For a command, this is its key.
    pub about: String,
}

/// What a result opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Destination {
    InApp(SearchTarget),
    /// The address of a page, relative to the app.
    Page(String),
}

impl Results {
    pub fn rows(&self) -> impl Iterator<Item = &ResultRow> {
        self.groups.iter().flat_map(|group| &group.rows)
    }
}

impl Explore {
    /// The results for a query. The group with the best answer comes first.
    pub(crate) fn results(&self, query: &str, shown: &Shown) -> Results {
        if let Some(playgrounds) = self.playgrounds(query) {
            return Results { gap: None, groups: vec![playgrounds] };
        }
        let answer = self.answer(query);
        let mut groups = Vec::new();
        for page in &answer.leading {
            let title = if answer.is_uncovered { "Related guides" } else { group_title(page) };
            self.add_page(&mut groups, title, page, MAX_RESULTS);
        }
        groups.extend(self.group_hits(&answer.hits, shown).into_iter().map(|group| {
            let rows = group.answers.into_iter().map(|found| ResultRow {
                destination: Destination::InApp(found.thing),
                title: found.title.to_owned(),
                about: found.about,
            });
            ResultGroup { title: group.title, rows: rows.collect(), more: group.more }
        }));
        for page in &answer.trailing {
            self.add_page(&mut groups, group_title(page), page, MAX_TRAILING_PAGES);
        }
        Results { gap: answer.gap, groups }
    }

    /// The playgrounds that a query such as "raft sandbox" asks for.
    fn playgrounds(&self, query: &str) -> Option<ResultGroup> {
        let query = query.to_ascii_lowercase();
        let (before, after) = PLAYGROUND_WORDS.iter().find_map(|word| query.split_once(word))?;
        let answer = self.answer(format!("{before} {after}").trim());
        let of_guides =
            answer.leading.iter().filter_map(|page| page.address.strip_prefix("guides/")?.strip_suffix('/'));
        let of_hits = answer.hits.iter().filter_map(|hit| match hit.thing {
            SearchTarget::Algorithm(id) => Some(id),
            _ => None,
        });
        let mut rows: Vec<ResultRow> = Vec::new();
        for card in of_guides.chain(of_hits).filter_map(catalog::find).map(|entry| entry.card) {
            let destination = Destination::Page(format!("?algorithm={}&page=playground", card.id));
            let row =
                ResultRow { destination, title: format!("{} playground", card.name), about: card.purpose.to_owned() };
            if rows.len() < MAX_RESULTS && !rows.contains(&row) {
                rows.push(row);
            }
        }
        (!rows.is_empty()).then_some(ResultGroup { title: "Playgrounds", rows, more: 0 })
    }

    /// What Enter opens: the chosen result, or the best one if the list still belongs to an earlier text.
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    pub(crate) fn destination(&self, typed: &str, shown: &Shown) -> Option<Destination> {
        let index = if typed == self.query { self.chosen } else { 0 };
        self.results(typed, shown).rows().nth(index).map(|row| row.destination.clone())
    }

    fn add_page(&self, groups: &mut Vec<ResultGroup>, title: &'static str, page: &Page, max_rows: usize) {
        let index = groups.iter().position(|group| group.title == title).unwrap_or_else(|| {
            groups.push(ResultGroup { title, rows: Vec::new(), more: 0 });
            groups.len() - 1
        });
        let group = &mut groups[index];
        if group.rows.len() >= max_rows {
            group.more += 1;
            return;
        }
        let about = match self.guides().parent(page) {
            Some(parent) => format!("{} · {}", parent.title, page.summary),
            None => page.summary.clone(),
        };
        group.rows.push(ResultRow {
            destination: Destination::Page(page.address.clone()),
            title: page.title.clone(),
            about,
        });
    }
}

fn group_title(page: &Page) -> &'static str {
    match page.kind {
        PageKind::Guide | PageKind::Contents => "Guides",
        PageKind::Overview => "Chapter overviews",
        PageKind::Term | PageKind::Section => "In the guides",
        PageKind::Comparison => "Comparisons",
    }
}

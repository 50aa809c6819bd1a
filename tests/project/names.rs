//! Names of code and paths in ARCHITECTURE.md, docs/library.md and the tutorial are in the source.

use std::collections::{BTreeMap, BTreeSet};

use super::architecture::{LIBRARY, Source, in_library, sources};
use super::readme::read;
use crate::support::project::top;

/// Words that come before the name of something that is defined there.
const DEFINES: [&str; 9] = ["fn", "struct", "enum", "trait", "type", "const", "static", "mod", "macro_rules"];

const THIS_FILE: &str = "tests/project/names.rs";

/// Words that begin the block of a type or a trait.
const OWNS: [&str; 4] = ["impl", "trait", "enum", "struct"];

/// Every definition of the source, and every name that stands in it.
#[derive(Default)]
struct Index {
    defined: BTreeSet<String>,
    names: BTreeSet<String>,
    /// For a type or a trait in `src`, its functions, constants, variants and fields.
    members: BTreeMap<String, BTreeSet<String>>,
}

/// The names in a line of source.
fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split(|c: char| !(c.is_alphanumeric() || c == '_')).filter(|word| !word.is_empty())
}

/// Type or trait whose block this line begins: the self type of an `impl`, or the name that is declared.
fn block_owner(line: &str) -> Option<String> {
    let mut header = line.strip_suffix('{')?.replace("->", "");
    let mut depth = 0;
    // Generics and the scope of `pub(…)` name no owner.
    header.retain(|c| {
        depth += i32::from("<(".contains(c)) - i32::from(">)".contains(c));
        depth == 0 && !">)".contains(c)
    });
    let (keyword, rest) = header.trim_start().trim_start_matches("pub ").split_once(' ')?;
    let without_bounds = rest.rsplit(" for ").next()?.split(": ").next()?.split('+').next()?;
    words(without_bounds).last().filter(|_| OWNS.contains(&keyword)).map(str::to_owned)
}

impl Index {
    fn new() -> Index {
        Index::of(&sources(&[&LIBRARY[..], &["tests", "xtask/src"]].concat()))
    }

    fn of(sources: &[Source]) -> Index {
        let mut index = Index::default();
        // A user's program is not the library, and this file names what is not there.
        let counts = |source: &Source| source.path != THIS_FILE && !source.path.contains("documented-names/");
        sources.iter().filter(|source| counts(source)).for_each(|source| index.read(source));
        index
    }

    fn read(&mut self, Source { path, text }: &Source) {
        // Owner of the block around a line, and the indentation of its first line.
        let mut block: Option<(String, usize)> = None;
        for line in text.lines().filter(|line| !line.trim_start().starts_with("//")) {
            let (all, indentation) = (words(line).collect::<Vec<_>>(), line.len() - line.trim_start().len());
            self.names.extend(all.iter().map(|word| (*word).to_owned()));
            let defined: Vec<&str> =
                all.windows(2).filter(|pair| DEFINES.contains(&pair[0])).map(|pair| pair[1]).collect();
            self.defined.extend(defined.iter().map(|name| (*name).to_owned()));
            match &block {
                Some((_, outer)) if line.trim_end() == format!("{}}}", " ".repeat(*outer)) => block = None,
                Some((owner, outer)) => {
                    // A variant or a field stands first in its line, after `pub` or without a word.
                    let first = all.iter().find(|word| **word != "pub").filter(|_| indentation == outer + 4);
                    let members = self.members.entry(owner.clone()).or_default();
                    members.extend(defined.iter().chain(first).map(|name| (*name).to_owned()));
                }
                None if LIBRARY.iter().any(|folder| path.starts_with(folder)) => {
                    block = block_owner(line).map(|owner| (owner, indentation))
                }
                None => {}
            }
        }
    }

    /// Whether the source has this name; of `Type::name`, whether the type or the trait has it.
    fn has(&self, name: &str) -> bool {
        let parts: Vec<&str> = name.split("::").collect();
        match parts[..] {
            [one] => self.defined.contains(one) || is_variant(one) && self.names.contains(one),
            [.., owner, last] => {
                let is_member = self.members.get(owner).is_some_and(|members| members.contains(last));
                is_member || is_module(owner, last) || is_file(&parts)
            }
            [] => false,
        }
    }
}

/// Variants of enums are defined without a word before them.
fn is_variant(name: &str) -> bool {
    name.starts_with(char::is_uppercase)
}

/// Whether the path is that of a file or a folder, as `scene::words::sentence`.
fn is_file(parts: &[&str]) -> bool {
    let path = parts.join("/");
    in_library(&path).or_else(|| in_library(&format!("{path}.rs"))).is_some()
}

/// Whether the path leads through modules, as `trace::Recording`.
fn is_module(owner: &str, last: &str) -> bool {
    let folders = LIBRARY.map(|folder| format!("{folder}/{owner}"));
    sources(&folders.each_ref().map(String::as_str)).iter().any(|source| words(&source.text).any(|word| word == last))
}

/// Texts between single backticks, outside blocks of code.
fn inline_code(text: &str) -> Vec<String> {
    let prose: String = text.split("```").step_by(2).collect();
    prose.split('`').skip(1).step_by(2).map(str::to_owned).collect()
}

/// The names of code between backticks: `Type`, `Type::function`, `function()`, `a_function`.
fn names(text: &str) -> Vec<String> {
    let quoted = inline_code(text).into_iter().map(|name| name.trim_end_matches("()").to_owned());
    let is_name =
        |name: &String| name.chars().all(|c| c.is_alphanumeric() || matches!(c, '_' | ':')) && !name.is_empty();
    let is_code = |name: &String| name.contains("::") || name.contains('_') || name.starts_with(char::is_uppercase);
    quoted.filter(is_name).filter(is_code).collect()
}

/// The paths between backticks: what has a slash.
fn paths(text: &str) -> Vec<String> {
    // `ID` stands for any algorithm.
    let quoted = text.split('`').skip(1).step_by(2).filter(|name| !name.contains("ID"));
    let is_path = |name: &&str| name.contains('/') && name.chars().all(|c| c.is_alphanumeric() || "_-./".contains(c));
    quoted.filter(is_path).map(str::to_owned).collect()
}

#[test]
fn what_the_pages_name_is_in_the_source() {
    let index = Index::new();
    let mut found = 0;
    for page in
        ["ARCHITECTURE.md", "docs/layers.md", "docs/glossary.md", "docs/library.md", "docs/adding-an-algorithm.md"]
    {
        let text = read(page);
        let names = names(&text);
        found += names.len();
        let missing: Vec<&String> = names.iter().filter(|name| !index.has(name)).collect();
        assert!(missing.is_empty(), "{page} names what the source does not have: {missing:?}");
        let is_there = |path: &&String| top().join(path).exists() || in_library(path).is_some();
        let missing: Vec<String> = paths(&text).iter().filter(|path| !is_there(path)).cloned().collect();
        assert!(missing.is_empty(), "{page} names files that are not there: {missing:?}");
    }
    assert!(found > 60, "only {found} names were found");
}

#[test]
fn a_name_that_is_not_there_is_noticed() {
    let index = Index::new();
    for name in ["World", "World::apply", "Recording::record", "Input"] {
        assert!(index.has(name), "{name}");
    }
    // The last is a function of a test beside the type.
    for name in ["Planetarium", "World::explode", "put_on_shelf", "Session::look"] {
        assert!(!index.has(name), "{name}");
    }
}

/// Index of one file, in which the block that `header` begins has the function `orbit`.
fn index_of_block(path: &str, header: &str) -> Index {
    Index::of(&[Source { path: path.to_owned(), text: format!("{header} {{\n    fn orbit() {{}}\n}}\n") }])
}

#[test]
fn a_member_belongs_to_the_self_type_or_the_declared_trait_alone() {
    for header in [
        "impl Sun for Planet",
        "impl<T: Fn() -> Sun> sky::Planet<Vec<T>, Sun>",
        "impl From<Sun> for &Planet",
        "impl dyn Planet + Sun",
        "pub(crate) trait Planet: Sun",
    ] {
        let index = index_of_block("src/sky.rs", header);
        assert!(index.has("Planet::orbit") && !index.has("Sun::orbit"), "{header}");
    }
    assert!(!index_of_block("src/sky.rs", "fn rise(sun: impl Sun)").has("Sun::orbit"));
}

#[test]
fn only_the_library_gives_a_type_members() {
    for (path, counts) in [("src/sky.rs", true), ("tests/sky.rs", false), ("xtask/src/sky.rs", false)] {
        assert_eq!(index_of_block(path, "impl Planet").has("Planet::orbit"), counts, "{path}");
    }
}

#[test]
fn what_the_tutorial_calls_is_a_function() {
    let page = read("docs/adding-an-algorithm.md");
    let offered = sources(&[
        "crates/core/src/sim",
        "crates/core/src/model",
        "crates/core/src/links",
        "crates/atlas/src/catalog",
        "tests/support",
    ]);
    let is_defined = |name: &str| {
        offered.iter().any(|source| ['(', '<'].iter().any(|next| source.text.contains(&format!("fn {name}{next}"))))
    };
    let quoted = inline_code(&page);
    let called = quoted.iter().filter_map(|code| words(code.split_once('(')?.0).last());
    let functions: Vec<&str> = called.filter(|name| name.starts_with(char::is_lowercase)).collect();
    assert!(functions.len() > 40, "only {} calls were found", functions.len());
    let missing: Vec<_> = functions.iter().filter(|name| !is_defined(name)).collect();
    assert!(missing.is_empty(), "the tutorial calls what the source does not define: {missing:?}");
}

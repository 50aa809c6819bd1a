//! `cargo xtask new-algorithm NAME`: writes an algorithm that runs, from the files in `xtask/template`.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::options::Options;
use crate::process::answer;
use crate::{Failure, TaskResult, root};

/// The files of an algorithm's folder.
const FILES: [(&str, &str); 5] = [
    ("mod.rs", include_str!("../template/mod.rs")),
    ("card.rs", include_str!("../template/card.rs")),
    ("properties.rs", include_str!("../template/properties.rs")),
    ("scenarios.rs", include_str!("../template/scenarios.rs")),
    ("tests.rs", include_str!("../template/tests.rs")),
];

const CATALOGUE: &str = "crates/atlas/src/catalog/atlas.rs";
/// Folder of an algorithm if no other is named.
const DEFAULT_FOLDER: &str = "own";

pub fn run(arguments: Vec<String>) -> TaskResult {
    let mut options = Options::new(arguments);
    let folder = options.value("--in")?.unwrap_or_else(|| DEFAULT_FOLDER.to_owned());
    let id = options.word().ok_or("say how it is called, for example `cargo xtask new-algorithm token-ring`.")?;
    options.end()?;
    let name = Name::new(&id)?;
    if !is_words(&folder, '_') {
        return Err(format!("`--in {folder}`: a folder's name is lower-case words joined by `_`.").into());
    }
    write(&root(), &name, &folder)?;
    println!(
        "crates/atlas/src/algorithms/{folder}/{file}/ is written, and the page lists it: `cargo xtask serve` shows it.\n\
         `cargo test --test all catalog::` names what is missing until it is complete; docs/adding-an-algorithm.md explains it.\n\
         When its runs are as you want them, `UPDATE_GOLDEN=1 cargo test --test all simulator::digests` keeps them so.",
        file = name.file
    );
    Ok(())
}

/// Name in all the ways in which it is written.
#[derive(Debug, PartialEq, Eq)]
struct Name {
    /// `token-ring`
    id: String,
    /// `token_ring`
    file: String,
    /// `TokenRing`
    type_name: String,
    /// `Token ring`
    title: String,
}

impl Name {
    fn new(id: &str) -> TaskResult<Name> {
        if !is_words(id, '-') {
            return Err(format!("`{id}`: a name is lower-case words joined by `-`, such as `token-ring`.").into());
        }
        let capital = |word: &str| word[..1].to_uppercase() + &word[1..];
        Ok(Name {
            id: id.to_owned(),
            file: id.replace('-', "_"),
            type_name: id.split('-').map(capital).collect(),
            title: capital(&id.replace('-', " ")),
        })
    }

    /// A file of the template under this name.
    fn fill_in(&self, template: &str) -> String {
        template
            .replace("NewAlgorithm", &self.type_name)
            .replace("new-algorithm", &self.id)
            .replace("New algorithm", &self.title)
    }
}

fn is_words(text: &str, joint: char) -> bool {
    let is_word = |word: &str| {
        word.starts_with(|letter: char| letter.is_ascii_lowercase())
            && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
    };
    text.split(joint).all(is_word)
}

/// Writes nothing before it is clear that all can be written.
fn write(root: &Path, name: &Name, folder: &str) -> TaskResult {
    let family = root.join("crates/atlas/src/algorithms").join(folder);
    let home = family.join(&name.file);
    let read = |path: &str| {
        fs::read_to_string(root.join(path)).map_err(|error| Failure(format!("{path} cannot be read: {error}.")))
    };
    let catalogue = read(CATALOGUE)?;
    if home.exists() || catalogue.contains(&format!("\"{}\"", name.id)) {
        return Err(format!("there is an algorithm `{}` already.", name.id).into());
    }
    let mut changed = Vec::new();
    let family_file = format!("crates/atlas/src/algorithms/{folder}/mod.rs");
    if family.exists() {
        changed.push((family_file.clone(), with_module(&read(&family_file)?, &name.file)));
    } else {
        changed.push((family_file, format!("//! Algorithms of this project's own.\n\npub mod {};\n", name.file)));
        changed.push((
            "crates/atlas/src/algorithms/mod.rs".to_owned(),
            with_module(&read("crates/atlas/src/algorithms/mod.rs")?, folder),
        ));
    }
    changed.push((CATALOGUE.to_owned(), listed(&catalogue, name, folder)?));
    for (file, template) in FILES {
        let text = name.fill_in(template).replace("use orrery::", "use crate::");
        changed.push((format!("crates/atlas/src/algorithms/{folder}/{}/{file}", name.file), text));
    }
    fs::create_dir_all(&home).map_err(|error| format!("{} cannot be made: {error}.", home.display()))?;
    for (path, text) in changed {
        fs::write(root.join(&path), text).map_err(|error| format!("{path} cannot be written: {error}."))?;
    }
    // Its names may make lines too long. Without rustfmt they stay so, and only a check of the format minds.
    _ = answer(Command::new("cargo").arg("fmt").current_dir(root));
    Ok(())
}

/// One more line `pub mod name;` among those that are there, in order.
fn with_module(text: &str, name: &str) -> String {
    let line = format!("pub mod {name};");
    let is_module = |line: &&str| line.starts_with("pub mod ") && line.ends_with(';');
    let mut lines: Vec<&str> = text.lines().collect();
    let after = lines.iter().rposition(|other| is_module(other) && **other < *line);
    let first = lines.iter().position(is_module).unwrap_or(lines.len());
    lines.insert(after.map_or(first, |after| after + 1), &line);
    lines.join("\n") + "\n"
}

/// The atlas with one more line, after the last algorithm of the same folder; without any, in a chapter of its own.
fn listed(catalogue: &str, name: &Name, folder: &str) -> TaskResult<String> {
    let Name { id, file, type_name, title } = name;
    let line = format!("        \"{id}\" = {folder}::{file}::{type_name};\n");
    let mut text = catalogue.to_owned();
    let last = text.rfind(&format!(" = {folder}::")).and_then(|entry| Some(entry + text[entry..].find(";\n")? + 2));
    match (last, text.rfind("}\n")) {
        (Some(after), _) => text.insert_str(after, &line),
        (None, Some(end)) => text.insert_str(end, &format!("    \"{title}\" {{\n{line}    }}\n")),
        (None, None) => return Err(format!("{CATALOGUE} has no list of algorithms that this command knows.").into()),
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_name_is_written_in_four_ways() {
        let name = Name::new("token-ring").expect("it is a name");
        assert_eq!((&*name.file, &*name.type_name, &*name.title), ("token_ring", "TokenRing", "Token ring"));
        for wrong in ["", "Token", "token--ring", "-ring", "token_ring", "2pc", "../ring"] {
            assert!(Name::new(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn modules_stay_in_order() {
        let text = "//! Some.\n\npub mod alpha;\npub mod gamma;\n\nuse std::fmt;\n";
        let with = |name| with_module(text, name);
        assert_eq!(with("beta"), text.replace("pub mod gamma", "pub mod beta;\npub mod gamma"));
        assert_eq!(with("aaa"), text.replace("pub mod alpha", "pub mod aaa;\npub mod alpha"));
        assert_eq!(with("zeta"), text.replace("gamma;", "gamma;\npub mod zeta;"));
    }

    #[test]
    fn the_catalogue_lists_it_beside_the_others_of_its_folder() {
        let catalogue = fs::read_to_string(root().join(CATALOGUE)).expect("the catalogue can be read");
        let name = Name::new("token-ring").expect("it is a name");
        let beside = listed(&catalogue, &name, "mutual_exclusion").expect("it has its list");
        assert_eq!(beside.lines().count(), catalogue.lines().count() + 1);
        let line = beside.lines().position(|line| line.contains("\"token-ring\"")).expect("it is listed");
        assert!(beside.lines().take(line).any(|line| line.contains("\"suzuki-kasami\"")));
        assert_eq!(beside.lines().nth(line + 1), Some("    }"), "it is the last of its chapter");
        let alone = listed(&catalogue, &name, "own").expect("it has its list");
        assert!(
            alone.ends_with("    \"Token ring\" {\n        \"token-ring\" = own::token_ring::TokenRing;\n    }\n}\n")
        );
    }
}

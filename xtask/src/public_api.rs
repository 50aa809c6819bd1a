//! `cargo xtask api`: compares the public items of the library with the list in `tests/public-api.txt`.
//!
//! Everything public is promised forever, so a new public item should be a decision that shows up in a diff. The items
//! come from rustdoc's JSON output. That format is unstable, but `rust-toolchain.toml` pins the compiler that writes it.

use std::collections::BTreeSet;
use std::process::{Command, ExitCode};
use std::{env, fs};

use serde_json::Value;

use crate::background::this_program;
use crate::options::Options;
use crate::{Failure, TaskResult, process, root, target_folder};

const LIST: &str = "tests/public-api.txt";

/// The environment variable that makes this program stand in for rustdoc.
const AS_RUSTDOC: &str = "ORRERY_XTASK_AS_RUSTDOC";

/// `orrery`, and the crates whose layers it re-exports.
const PACKAGES: [&str; 4] = ["orrery-core", "orrery-atlas", "orrery-scene", "orrery"];

/// The module of a crate that only Orrery's other crates use.
const INTERNAL: &str = "internal";

/// How many differences are printed.
const SHOWN: usize = 30;

/// Makes a Cargo command from a line of arguments.
type Cargo = fn(&str) -> Command;

pub fn run(arguments: Vec<String>) -> TaskResult {
    let mut options = Options::new(arguments);
    let accept = options.flag("--accept");
    options.end()?;
    if !accept {
        return check(process::cargo_command);
    }
    let text: String = public_items(process::cargo_command)?.into_iter().map(|item| item + "\n").collect();
    fs::write(root().join(LIST), text).map_err(|error| format!("{LIST} cannot be written: {error}.").into())
}

pub fn check(cargo: Cargo) -> TaskResult {
    let text = fs::read_to_string(root().join(LIST)).map_err(|error| format!("{LIST} cannot be read: {error}."))?;
    let listed: BTreeSet<String> = text.lines().map(str::to_owned).collect();
    let found = public_items(cargo)?;
    if found == listed {
        println!("The {} public items are those in {LIST}.", found.len());
        return Ok(());
    }
    found.difference(&listed).take(SHOWN).for_each(|item| println!("new:     {item}"));
    listed.difference(&found).take(SHOWN).for_each(|item| println!("missing: {item}"));
    Err(Failure(format!(
        "the public items differ from {LIST}. Bring back what is missing, and make what is new private unless users \
         need it. Then `cargo xtask api --accept` updates the list."
    )))
}

fn public_items(cargo: Cargo) -> TaskResult<BTreeSet<String>> {
    write_documentation(cargo)?;
    let mut items = BTreeSet::new();
    for package in PACKAGES {
        let documentation = documentation(package)?;
        let library = Library { index: &documentation["index"] };
        library.add_members(library.item(&documentation["root"]), "", &mut items);
    }
    Ok(items)
}

/// Writes the JSON for all crates at once. A package by itself has other features, so it would be checked again. It
/// includes the private items, so that the same pass also finds every link that leads nowhere.
fn write_documentation(cargo: Cargo) -> TaskResult {
    let mut cargo = cargo("doc --quiet --locked --workspace --no-deps --document-private-items --keep-going");
    cargo.env("RUSTDOCFLAGS", "-Zunstable-options --output-format=json --document-hidden-items -D warnings");
    cargo.env("RUSTDOC", this_program()?).env(AS_RUSTDOC, "1");
    process::run(&mut cargo, "`cargo doc`")
}

/// Runs rustdoc with its unstable options allowed, if Cargo has started this program in its place. Setting
/// `RUSTC_BOOTSTRAP` for Cargo itself would rerun the build scripts that watch it, and so rebuild every crate.
pub fn run_as_rustdoc() -> Option<ExitCode> {
    env::var_os(AS_RUSTDOC)?;
    let status = Command::new("rustdoc").args(env::args_os().skip(1)).env("RUSTC_BOOTSTRAP", "1").status();
    Some(if status.is_ok_and(|status| status.success()) { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn documentation(package: &str) -> TaskResult<Value> {
    let name = package.replace('-', "_");
    let file = target_folder().join(format!("doc/{name}.json"));
    let text = fs::read(&file).map_err(|error| format!("{} cannot be read: {error}.", file.display()))?;
    serde_json::from_slice(&text).map_err(|error| format!("{} cannot be read: {error}.", file.display()).into())
}

/// The items of one crate, by their number.
struct Library<'a> {
    index: &'a Value,
}

impl<'a> Library<'a> {
    /// The item with this number, or null if it belongs to another crate.
    fn item(&self, id: &Value) -> &'a Value {
        &self.index[id.to_string()]
    }

    fn items(&self, ids: &'a Value) -> Vec<&'a Value> {
        ids.as_array().into_iter().flatten().map(|id| self.item(id)).collect()
    }

    /// Adds the path of everything that can be named through `owner`, whose own path ends in `prefix`.
    fn add_members(&self, owner: &'a Value, prefix: &str, paths: &mut BTreeSet<String>) {
        for member in self.members(owner) {
            let import = &member["inner"]["use"];
            let (name, item) = match import.is_null() {
                true => (&member["name"], member),
                false => (&import["name"], self.item(&import["id"])),
            };
            if import["is_glob"] == true {
                self.add_members(item, prefix, paths);
            } else if let Some(name) = name.as_str().filter(|name| *name != INTERNAL) {
                paths.insert(format!("{prefix}{name}"));
                // The members of a deprecated alias are listed under the current name.
                if item["name"] == name {
                    self.add_members(item, &format!("{prefix}{name}::"), paths);
                }
            }
        }
    }

    /// The public items of a module or a trait, or the fields, variants, and inherent methods of a type.
    fn members(&self, owner: &'a Value) -> Vec<&'a Value> {
        let Some(inner) = owner["inner"].as_object().and_then(|kinds| kinds.values().next()) else { return Vec::new() };
        let kind = &inner["kind"];
        let lists = [&inner["items"], &inner["variants"], &kind["plain"]["fields"], &kind["struct"]["fields"]];
        let blocks = self.items(&inner["impls"]).into_iter().map(|block| &block["inner"]["impl"]);
        let inherent = blocks.filter(|block| block["trait"].is_null()).map(|block| &block["items"]);
        lists.into_iter().chain(inherent).flat_map(|ids| self.items(ids)).filter(|item| is_public(item)).collect()
    }
}

/// Variants and the items of a trait have the visibility `default`, which is that of their owner.
fn is_public(item: &Value) -> bool {
    item["visibility"] == "public" || item["visibility"] == "default"
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn fields_methods_and_reexports_are_listed_but_private_and_internal_items_are_not() {
        let index = json!({
            "0": {"name": "top", "visibility": "public", "inner": {"module": {"items": [1, 5, 6]}}},
            "1": {"name": "Plan", "visibility": "public",
                  "inner": {"struct": {"kind": {"plain": {"fields": [2, 7, 8]}}, "impls": [3]}}},
            "2": {"name": "seed", "visibility": "public", "inner": {"struct_field": {}}},
            "3": {"visibility": "public", "inner": {"impl": {"trait": null, "items": [4]}}},
            "4": {"name": "new", "visibility": "public", "inner": {"function": {}}},
            "5": {"visibility": "public", "inner": {"use": {"name": "Setup", "id": 1, "is_glob": false}}},
            "6": {"name": "internal", "visibility": "public", "inner": {"module": {"items": [1]}}},
            "7": {"name": "rules", "visibility": "crate", "inner": {"struct_field": {}}},
            "8": {"name": "cache", "visibility": {"restricted": {"parent": 0}}, "inner": {"struct_field": {}}},
        });
        let mut paths = BTreeSet::new();
        Library { index: &index }.add_members(&index["0"], "", &mut paths);
        assert_eq!(Vec::from_iter(paths), ["Plan", "Plan::new", "Plan::seed", "Setup"]);
    }
}

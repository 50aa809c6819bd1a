//! Finds the layer behind a path into another crate, such as `orrery_core::internal::Collector`.

use super::code::Code;
use super::paths::paths_from;
use super::read;
use std::collections::BTreeMap;

/// The crates that others use, each with the file of its module `internal`.
const CRATES: [(&str, &str); 3] = [
    ("orrery_core", "crates/core/src/internal.rs"),
    ("orrery_atlas", "crates/atlas/src/internal.rs"),
    ("orrery_scene", "crates/scene/src/internal.rs"),
];

/// The layer that declares each item of the modules `internal`, by crate and item.
pub struct InternalItems(BTreeMap<(&'static str, String), String>);

impl InternalItems {
    pub fn of_project() -> Self {
        Self::parse(read)
    }

    /// `text_of` returns the text of a file.
    pub fn parse(text_of: impl Fn(&str) -> String) -> Self {
        let mut layers = BTreeMap::new();
        for (package, file) in CRATES {
            for (_, names) in paths_from(Code::of(&text_of(file)), "crate") {
                layers.insert((package, names[names.len() - 1].clone()), names[0].clone());
            }
        }
        Self(layers)
    }

    /// The line and the layer of every path into another crate. A path that hides its layer, such as a glob import of
    /// `internal`, is returned as an error.
    pub fn used_layers(&self, text: &str) -> Vec<(usize, Result<String, String>)> {
        let (code, mut used) = (Code::of(text), Vec::new());
        for (package, _) in CRATES {
            for (line, names) in paths_from(code, package) {
                let layer = match names[0].as_str() {
                    "internal" => names.get(1).and_then(|item| self.0.get(&(package, item.clone()))),
                    _ => Some(&names[0]),
                };
                used.push((line, layer.cloned().ok_or_else(|| format!("{package}::{}", names.join("::")))));
            }
        }
        used.dedup();
        used
    }
}

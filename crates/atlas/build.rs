//! Writes the list of algorithms that `src/catalog/atlas.rs` includes, from the listing in each algorithm's folder.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

use orrery_gather::{Algorithm, Atlas};

fn main() -> Result<(), Box<dyn Error>> {
    // Cargo runs a build script in the folder of its package.
    let atlas = Atlas::read_package(Path::new("."))?;
    println!("cargo::metadata=package={}", env::var("CARGO_MANIFEST_DIR")?);
    // Watching whole folders would compile all algorithms again after every change to a text.
    atlas.sources.iter().for_each(|file| watch(file));

    let mut list = String::from("atlas! {\n");
    for chapter in &atlas.chapters {
        let related = if chapter.related.is_empty() { String::new() } else { format!(" also {:?}", chapter.related) };
        writeln!(list, "    {:?}{related} {{", chapter.title)?;
        for algorithm in &chapter.algorithms {
            let Algorithm { id, family, module, type_name, .. } = algorithm;
            let names = algorithm.other_names.as_ref().map(|names| format!("{names:?}")).unwrap_or_default();
            let questions = if algorithm.questions_file().exists() {
                format!("\"/src/algorithms/{family}/{module}/questions.json\"")
            } else {
                // Cargo can't watch a file that doesn't exist yet.
                watch(&algorithm.folder);
                String::new()
            };
            writeln!(list, "        {id:?} = {family}::{module}::{type_name} [{names}] [{questions}];")?;
        }
        list += "    }\n";
    }
    list += "}\n";
    Ok(fs::write(PathBuf::from(env::var("OUT_DIR")?).join("atlas.rs"), list)?)
}

fn watch(path: &Path) {
    println!("cargo::rerun-if-changed={}", path.display());
}

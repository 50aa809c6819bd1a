//! Writes the list of algorithms that `src/catalog/atlas.rs` includes, with a card for each one that is a program.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

use orrery_gather::{ALGORITHMS_IN_PACKAGE, Algorithm, Atlas, Program};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::metadata=package={}", env::var("CARGO_MANIFEST_DIR")?);
    // Cargo notices a new algorithm only inside a folder that it watches as a whole.
    println!("cargo::rerun-if-changed={ALGORITHMS_IN_PACKAGE}");
    println!("cargo::rerun-if-changed=src/catalog/chapters.json");
    let mut list = String::from("atlas! {\n");
    // Cargo runs a build script in the folder of its package.
    for chapter in &Atlas::read_package(Path::new("."))?.chapters {
        let related = if chapter.related.is_empty() { String::new() } else { format!(" also {:?}", chapter.related) };
        writeln!(list, "    {:?}{related} {{", chapter.title)?;
        for algorithm in &chapter.algorithms {
            writeln!(list, "        {};", entry(algorithm)?)?;
        }
        list += "    }\n";
    }
    Ok(fs::write(PathBuf::from(env::var("OUT_DIR")?).join("atlas.rs"), list + "}\n")?)
}

fn entry(algorithm: &Algorithm) -> Result<String, Box<dyn Error>> {
    let Algorithm { id, family, module, text, .. } = algorithm;
    let handlers = match algorithm.is_program {
        true => format!("program {{ {} }}", program_fields(&Program::read(algorithm)?)),
        false => format!("rust crate::algorithms::{family}::{module}::{}", algorithm.required("type")?),
    };
    let (idea, file) = (algorithm.idea()?, algorithm.questions_file());
    let listing = format!("{handlers}, idea: {idea:?}, has_question_file: {}", file.exists());
    let names = algorithm.optional("other-names").map(|names| format!("{names:?}")).unwrap_or_default();
    let questions = if file.exists() { format!("{:?}", format!("/{}", file.display())) } else { String::new() };
    Ok(format!("{id:?} = {module}({listing}) {text:?} [{names}] [{questions}]"))
}

/// The fields of a `ListedProgram`, as Rust.
fn program_fields(Program { listed, view, monitors }: &Program) -> String {
    let card = listed.card;
    let card = [
        format!("id: {:?}, name: {:?}, purpose: {:?}", card.id, card.name, card.purpose),
        format!("timing: Synchrony::{:?}, failures: FailureModel::{:?}", card.timing, card.failures),
        format!("links: LinkGuarantee::{:?}, assumes: {:?}", card.links, card.assumes),
        format!("sources: &{:?}, roles: &{:?}, simplified: &{:?}", card.sources, card.roles, card.simplified),
        format!("costs: &{:?}, pseudocode: &{:?}, processes: {:?}", card.costs, card.pseudocode, card.processes),
        format!("parameters: &{:?}, variants: &{:?}", card.parameters, card.variants),
    ];
    let former = listed.former.iter().map(|it| {
        format!("FormerProgram {{ rules: {}, text: {:?}, corrections: &{:?} }}", it.rules, it.text, it.corrections)
    });
    let (card, former) = (card.join(", "), former.collect::<Vec<_>>().join(", "));
    let (takeaway, next) = (listed.takeaway, listed.next);
    let content = format!("takeaway: {takeaway:?}, next: {next:?}, former: &[{former}]");
    format!("card: &Card {{ {card} }}, {content}, view: {view}, monitors: {monitors}")
}

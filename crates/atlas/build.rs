//! Writes the list of algorithms that `src/catalog/atlas.rs` includes, with a card for each one that is a program.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

use orrery_gather::{Algorithm, Atlas, FormerText, Program};

fn main() -> Result<(), Box<dyn Error>> {
    // Cargo runs a build script in the folder of its package.
    let atlas = Atlas::read_package(Path::new("."))?;
    println!("cargo::metadata=package={}", env::var("CARGO_MANIFEST_DIR")?);
    // Watching all folders would compile all algorithms again after every change to a text.
    atlas.sources.iter().for_each(|file| watch(file));

    let (mut list, mut programs) = (String::from("atlas! {\n"), String::from("programs! {\n"));
    for chapter in &atlas.chapters {
        let related = if chapter.related.is_empty() { String::new() } else { format!(" also {:?}", chapter.related) };
        writeln!(list, "    {:?}{related} {{", chapter.title)?;
        for algorithm in &chapter.algorithms {
            let Algorithm { id, family, module, type_name, .. } = algorithm;
            let names = algorithm.other_names.as_ref().map(|names| format!("{names:?}")).unwrap_or_default();
            if let Some(program) = &algorithm.program {
                let Program { text, takeaway, next, playground, network, settings, .. } = program;
                let (card, former) = (card(id, program), former_programs(program));
                let view = format!("ViewSpec::new(){network}.settings({settings:?}).playground({playground})");
                writeln!(programs, "    {module} = ({card}, {text:?}, {takeaway:?}, {next:?}, {former}, {view});")?;
                let parts = format!("programs::{module}::ENTRY, Some(&programs::{module}::PROGRAM)");
                writeln!(list, "        {id:?} = {module}({parts}) [{names}] [];")?;
                continue;
            }
            let questions = if algorithm.questions_file().exists() {
                format!("\"/src/algorithms/{family}/{module}/questions.json\"")
            } else {
                // Cargo can't watch a file that doesn't exist yet.
                watch(&algorithm.folder);
                String::new()
            };
            let entry = format!("entry::<{family}::{module}::{type_name}>({family}::{module}::scenarios)");
            writeln!(list, "        {id:?} = {module}({entry}, None) [{names}] [{questions}];")?;
        }
        list += "    }\n";
    }
    Ok(fs::write(PathBuf::from(env::var("OUT_DIR")?).join("atlas.rs"), format!("{programs}}}\n{list}}}\n"))?)
}

/// The card of a program, as a Rust expression.
fn card(id: &str, program: &Program) -> String {
    let Program { declarations: declared, sources, assumes, cost, simplified, .. } = program;
    let lines = program.pseudocode().map(|(label, text)| format!("line({label:?}, {text:?})"));
    let parameters = declared.parameters.iter().map(|parameter| format!("{parameter:?}"));
    let variants = program.variants.iter().map(|[id, rule, instead, breaks]| {
        format!("Variant {{ id: {id:?}, rule: {rule:?}, instead: {instead:?}, breaks: {breaks:?} }}")
    });
    let [min, default, max] = declared.processes;
    let fields = [
        format!("id: {id:?}, name: {:?}, purpose: {:?}", declared.name, declared.purpose),
        format!("timing: Synchrony::{}, failures: FailureModel::{}", declared.timing, declared.failures),
        format!("links: LinkGuarantee::{}, assumes: {assumes:?}", declared.links),
        format!("sources: &{sources:?}, roles: &{:?}, simplified: &{simplified:?}", declared.roles),
        format!("costs: &[({:?}, {cost:?})]", Program::COST_LABEL),
        format!("pseudocode: &[{}]", lines.collect::<Vec<_>>().join(", ")),
        format!("parameters: &[{}]", parameters.collect::<Vec<_>>().join(", ")),
        format!("variants: &[{}]", variants.collect::<Vec<_>>().join(", ")),
        format!("processes: ProcessRange {{ min: {min}, default: {default}, max: {max} }}"),
    ];
    format!("Card {{ {} }}", fields.join(", "))
}

/// The texts that a program had before it was corrected, as a Rust expression.
fn former_programs(program: &Program) -> String {
    let items = program.former.iter().map(|FormerText { rules, text, corrections }| {
        format!(
            "orrery_core::internal::FormerProgram {{ rules: {rules}, text: {text:?}, corrections: &{corrections:?} }}"
        )
    });
    format!("&[{}]", items.collect::<Vec<_>>().join(", "))
}

fn watch(path: &Path) {
    println!("cargo::rerun-if-changed={}", path.display());
}

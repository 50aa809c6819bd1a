//! Makes the card of an entry that is a program, from what the parser finds in `ID.orr` and from its guide.
//!
//! A card refers to its texts for as long as the process lives, so they are leaked.

mod former_text;
mod playground;

use std::rc::Rc;

use orrery_core::internal::{
    ListedProgram, Monitors, code_lines, default_plan, parse_definition, program_algorithm, scenarios,
};
use orrery_core::model::{Card, PseudocodeLine, Variant};
use orrery_core::sim::ViewSpec;

use crate::guide::parse::{Parsed, text_of};
use crate::guide_index::plain;
use crate::{Algorithm, Error, read};

pub struct Program {
    /// Its view has only the names of its settings.
    pub listed: ListedProgram,
    /// Its `ViewSpec`, as Rust.
    pub view: String,
    /// The `Monitors` that it needs, as Rust.
    pub monitors: String,
}

impl Program {
    pub fn read(algorithm: &Algorithm) -> Result<Program, Error> {
        let settings = read(&algorithm.folder.join("settings.tsv"))?.unwrap_or_default();
        let listed = ListedProgram {
            card: Box::leak(Box::new(card(algorithm)?)),
            text: algorithm.text.clone().leak(),
            takeaway: algorithm.required("takeaway")?.leak(),
            next: algorithm.required("next")?.leak(),
            former: former_text::read_all(&algorithm.folder)?.leak(),
            view: ViewSpec::new().settings(settings.leak()),
            monitors: Monitors::ALL,
        };
        Ok(Program { view: view(algorithm, &listed)?, monitors: monitors(&listed), listed })
    }
}

fn monitors(listed: &ListedProgram) -> String {
    let texts = listed.former.iter().map(|former| former.text).chain([listed.text]);
    let programs: Vec<_> = texts.filter_map(|text| parse_definition(text).ok()).collect();
    let has_object = programs.iter().any(|program| program.client_object.is_some());
    let has_store = programs.iter().any(|program| program.client_store.is_some());
    format!("Monitors::new({has_object}, {has_store})")
}

fn card(algorithm: &Algorithm) -> Result<Card, Error> {
    let error = |problem: String| Error::new(&algorithm.file, problem);
    let definition = Rc::new(parse_definition(&algorithm.text).map_err(|errors| error(one_per_line(&errors)))?);
    let scenarios = scenarios(&definition).map_err(|errors| error(one_per_line(&errors)))?;
    let own: &'static Card = Box::leak(Box::new(program_algorithm(&definition, &default_plan(&definition)))).card();
    if let Some((name, _)) = own.roles.iter().find(|(_, description)| description.is_empty()) {
        return Err(error(format!("add a description to this role, as in: role {name} \"what it does\":")));
    }
    if let Some(name) = definition.rules.iter().find(|rule| rule.instead.is_empty()).map(|rule| &rule.name.name) {
        return Err(error(format!(
            "say what happens when this rule is disabled, as in: rule {name} \"what it does\" \"what happens instead\""
        )));
    }
    let variant = |&Variant { id, rule, instead, breaks }: &Variant| {
        let mut alone = scenarios.iter().filter(|scenario| scenario.plan.broken_rules().eq([id]));
        let shown = alone.find_map(|scenario| scenario.expected_violation()).unwrap_or_default();
        let breaks = if breaks.is_empty() { shown.to_owned().leak() } else { breaks };
        Variant { id, rule: sentence(rule), instead: sentence(instead), breaks }
    };
    // The scenarios would give their answers away.
    let code = own.pseudocode.iter().zip(code_lines(&algorithm.text)).filter(|(_, is_code)| *is_code);
    let mut pseudocode: Vec<PseudocodeLine> = code.map(|(line, _)| *line).collect();
    while pseudocode.pop_if(|line| line.label.is_empty()).is_some() {}
    let footnotes = Parsed::verbatim(&algorithm.guide).footnotes;
    let sources = footnotes.iter().map(|footnote| &*plain(text_of(&footnote.events).trim_end_matches('.')).leak());
    Ok(Card {
        id: algorithm.id.clone().leak(),
        sources: sources.collect::<Vec<_>>().leak(),
        assumes: sentence(&algorithm.required("needs")?),
        costs: vec![("in short", &*algorithm.required("costs")?.leak())].leak(),
        pseudocode: pseudocode.leak(),
        simplified: algorithm.required("simplified")?.leak().split(" | ").collect::<Vec<_>>().leak(),
        variants: own.variants.iter().map(variant).collect::<Vec<_>>().leak(),
        ..*own
    })
}

fn view(algorithm: &Algorithm, listed: &ListedProgram) -> Result<String, Error> {
    let error = |problem: &str| Error::new(&algorithm.guide_file(), problem);
    let network = match algorithm.optional("network").unwrap_or_default().split_whitespace().collect::<Vec<_>>()[..] {
        [] => String::new(),
        ["chain"] => ".chain()".to_owned(),
        ["overlay", variable] => format!(".overlay({variable:?})"),
        _ => return Err(error("\"network\" must be either \"chain\" or \"overlay VARIABLE\"")),
    };
    let settings = listed.view.settings;
    let parameters: Vec<&str> = listed.card.parameters.iter().map(|parameter| parameter.name).collect();
    let playground = playground::builder_calls(&algorithm.optional("playground").unwrap_or_default(), &parameters);
    let playground = playground.map_err(|problem| error(&problem))?;
    Ok(format!("ViewSpec::new(){network}.settings({settings:?}).playground({playground})"))
}

fn one_per_line(errors: &[impl ToString]) -> String {
    errors.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
}

fn sentence(text: &str) -> &'static str {
    format!("{}.", text.trim_end_matches('.')).leak()
}

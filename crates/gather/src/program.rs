//! Reads a catalog entry that is written as a program: `ID.orr`, and the front matter and sources of its `guide.md`.

use std::path::Path;

use crate::claims::split_claims;
use crate::declarations::{Declarations, Rule};
use crate::former_text::FormerText;
use crate::guide_index::{footnotes, plain};
use crate::{Error, read};

/// A program, and everything that the catalog says about it.
#[derive(Debug)]
pub struct Program {
    pub text: String,
    /// The texts from before each correction, oldest first.
    pub former: Vec<FormerText>,
    pub declarations: Declarations,
    /// The central rule of the algorithm.
    pub idea: String,
    pub takeaway: String,
    /// The id of the algorithm to look at next.
    pub next: String,
    /// The `PlaygroundSpec` of its playground, as Rust.
    pub playground: String,
    /// The call on `ViewSpec` that declares its Network picture, if there is one.
    pub network: String,
    /// The text of `settings.tsv`, if there is one.
    pub settings: String,
    pub assumes: String,
    pub cost: String,
    pub sources: Vec<String>,
    pub simplified: Vec<String>,
    /// The id, the rule, the behavior without it, and the violated property of each variant.
    pub variants: Vec<[String; 4]>,
}

/// Where a program belongs in the course.
pub(crate) struct Placement {
    pub chapter: String,
    pub rank: u64,
    pub other_names: Option<String>,
}

impl Program {
    /// The keys of the front matter that only the guide of a program has.
    pub const KEYS: [&str; 9] =
        ["chapter", "rank", "other-names", "idea", "takeaway", "next", "simplified", "playground", "network"];
    /// What the card calls the one cost that the guide states.
    pub const COST_LABEL: &str = "in short";

    pub(crate) fn read(folder: &Path, id: &str) -> Result<(Program, Placement), Error> {
        let (file, guide_file) = (folder.join(format!("{id}.orr")), folder.join("guide.md"));
        let text_of = |file: &Path| {
            let missing = || Error::new(file, "this file is missing; docs/adding-an-algorithm.md describes it");
            Ok(read(file)?.ok_or_else(missing)?.replace("\r\n", "\n"))
        };
        let (text, guide): (String, String) = (text_of(&file)?, text_of(&guide_file)?);
        let declarations = Declarations::read(&text).map_err(|problem| Error::new(&file, problem))?;
        let front_matter = guide.lines().skip(1).take_while(|line| line.trim() != "---");
        let fields: Vec<(&str, &str)> = front_matter.filter_map(|line| line.split_once(':')).collect();
        let optional = |key: &str| {
            let value =
                fields.iter().find(|(known, _)| known.trim() == key).map(|(_, value)| plain(&split_claims(value).0));
            value.filter(|value| !value.is_empty())
        };
        let required = |key: &str| {
            optional(key).ok_or_else(|| Error::new(&guide_file, format!("the front matter needs \"{key}:\"")))
        };
        let rank = required("rank")?.parse().map_err(|_| Error::new(&guide_file, "\"rank\" must be a whole number"))?;
        let placement = Placement { chapter: required("chapter")?, rank, other_names: optional("other-names") };
        if let Some((name, _)) = declarations.roles.iter().find(|(_, description)| description.is_empty()) {
            return Err(Error::new(
                &file,
                format!("add a description to this role, as in: role {name} \"what it does\":"),
            ));
        }
        let variant = |Rule { name, reason, instead, breaks }: &Rule| {
            if instead.is_empty() {
                return Err(Error::new(
                    &file,
                    format!("add a second string to the rule {name} that says what happens without it"),
                ));
            }
            let mut alone = declarations.scenarios.iter().filter(|scenario| scenario.without == [name.as_str()]);
            let breaks = breaks.clone().or_else(|| alone.find_map(|scenario| scenario.violates.clone()));
            Ok([name.replace('_', "-"), sentence(reason), sentence(instead), breaks.unwrap_or_default()])
        };
        let network = match optional("network").unwrap_or_default().split_whitespace().collect::<Vec<_>>()[..] {
            [] => String::new(),
            ["chain"] => ".chain()".to_owned(),
            ["overlay", variable] => format!(".overlay({variable:?})"),
            _ => return Err(Error::new(&guide_file, "\"network\" must be \"chain\", or \"overlay\" and a variable")),
        };
        let program = Program {
            network,
            settings: read(&folder.join("settings.tsv"))?.unwrap_or_default(),
            idea: required("idea")?,
            takeaway: required("takeaway")?,
            next: required("next")?,
            playground: crate::playground::builder_calls(&optional("playground").unwrap_or_default())
                .map_err(|problem| Error::new(&guide_file, problem))?,
            assumes: sentence(&required("needs")?),
            cost: required("costs")?,
            sources: footnotes(&guide),
            simplified: required("simplified")?.split(" | ").map(str::to_owned).collect(),
            variants: declarations.rules.iter().map(variant).collect::<Result<_, Error>>()?,
            former: FormerText::read_all(folder)?,
            declarations,
            text,
        };
        Ok((program, placement))
    }

    /// The label and the text of each line of the card's pseudocode. The interpreter labels a step with its line number.
    pub fn pseudocode(&self) -> impl Iterator<Item = (String, &str)> {
        let label = |number: usize, text: &str| if text.trim().is_empty() { String::new() } else { number.to_string() };
        self.declarations.code.iter().map(move |(number, text)| (label(*number, text), text.as_str()))
    }
}

fn sentence(text: &str) -> String {
    format!("{}.", text.trim_end_matches('.'))
}

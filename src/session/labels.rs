//! The names that an algorithm gives its rules and parameters, from the table in its `ViewSpec::settings`.

use orrery_atlas::internal::listed_program;
use orrery_scene::internal::sentence_case;

use crate::model::Variant;
use crate::session::shown::Shown;

/// A row of the table. docs/adding-an-algorithm.md describes the columns. Those that a row leaves out are empty.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::session) struct Label {
    pub id: &'static str,
    pub name: &'static str,
    pub values: &'static str,
    pub needs: &'static str,
    pub description: &'static str,
}

pub(in crate::session) fn labels(shown: &Shown) -> impl Iterator<Item = Label> + use<> {
    shown.recording().algorithm().view_spec().settings.lines().skip(1).map(|line| {
        let mut cells = line.split('\t');
        let [id, name, values, needs, description] = std::array::from_fn(|_| cells.next().unwrap_or(""));
        Label { id, name, values, needs, description }
    })
}

/// A rule's short name, such as "Commit rule". A program names its rules itself, but the id of any other variant says
/// what happens without the rule, so it can't stand in for a missing name.
pub(crate) fn rule_name(shown: &Shown, rule: &Variant<&str>) -> String {
    let is_program = shown.recording().plan().program.is_some() || listed_program(shown.card().id).is_some();
    match labels(shown).find(|label| label.id == rule.id) {
        Some(label) => label.name.to_owned(),
        None if is_program => sentence_case(rule.id),
        None => rule.rule.trim_end_matches('.').to_owned(),
    }
}

//! Collects the stages that passed a program although their budget was too small, to warn once about each of them.

use std::collections::{BTreeMap, BTreeSet};

use orrery_core::internal::listed;

use crate::assignment::{Assignment, StageOutcome};

#[derive(Default)]
pub struct SmallBudgets {
    /// What wasn't covered for some program, by the assignment's label, the stage's index, and the stage's ID.
    uncovered: BTreeMap<(String, usize, String), BTreeSet<String>>,
}

impl SmallBudgets {
    /// Notes the outcomes of one program. The stages after its first failure don't count.
    pub fn record(&mut self, label: &str, assignment: &Assignment, outcomes: &[StageOutcome]) {
        let passed = outcomes.iter().take_while(|outcome| outcome.is_passed());
        for (index, (stage, outcome)) in assignment.stages.iter().zip(passed).enumerate() {
            for freedom in &outcome.uncovered {
                self.uncovered.entry((label.to_owned(), index, stage.id.clone())).or_default().insert(freedom.clone());
            }
        }
    }

    /// One clause for each stage.
    pub fn warnings(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        for ((label, _, stage), uncovered) in &self.uncovered {
            let uncovered = listed(&Vec::from_iter(uncovered.iter().cloned()));
            warnings.push(format!(
                "in “{label},” the budget of stage “{stage}” is too small to cover {uncovered}, so a faulty program \
                 may have passed; the assignment's author can raise the number after “search” in that stage"
            ));
        }
        warnings
    }
}

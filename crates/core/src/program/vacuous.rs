//! Warns about properties that would pass every check, because they don't say what their author meant.

use super::definition::Definition;
use super::keywords::{BuiltinFunction, BuiltinName};
use super::syntax::{Expr, ExprKind};
use super::walk::{Node, operands, walk_expr};
use super::warning::{Concern, ProgramWarning};

impl Definition {
    /// In the first version of the language, the observer's initial values see no processes unless there are roles.
    pub(crate) fn observer_starts_with_processes(&self) -> bool {
        self.is_language_2 || !self.roles.is_empty()
    }
}

pub fn vacuous_properties(program: &Definition) -> Vec<ProgramWarning> {
    // A submission's properties and observer are in the teacher's file.
    let mut warnings = Vec::new();
    if program.specification.is_some() {
        return warnings;
    }

    for property in &program.properties {
        add_collections(&property.condition, &mut warnings);
    }

    for variable in &program.observer_variables {
        walk_expr(&variable.initial, &mut |node| {
            let Node::Expr(Expr { kind: ExprKind::BuiltinName(name), location }) = node else { return };
            let concern = match name {
                BuiltinName::Me | BuiltinName::Others => Concern::ObserverAsProcess,
                BuiltinName::Processes | BuiltinName::Majority if !program.observer_starts_with_processes() => {
                    Concern::ObserverWithoutProcesses
                }
                _ => return,
            };
            warnings.push(ProgramWarning::At(*location, concern));
        });
    }
    warnings
}

/// Warns about each comprehension that stands for a truth value in this condition. One that only filters its items
/// may well be meant as a test for emptiness.
fn add_collections(condition: &Expr, warnings: &mut Vec<ProgramWarning>) {
    match &condition.kind {
        ExprKind::Comprehension(it) => {
            let is_unfiltered = it.loops.iter().all(|clause| clause.conditions.is_empty());
            if is_unfiltered || !matches!(it.value.kind, ExprKind::Variable(_) | ExprKind::List(_)) {
                warnings.push(ProgramWarning::At(condition.location, Concern::CollectionAsCondition));
            }
        }
        ExprKind::And(_) | ExprKind::Or(_) | ExprKind::Not(_) => {
            for operand in operands(&condition.kind) {
                add_collections(operand, warnings);
            }
        }
        ExprKind::BuiltinCall(BuiltinFunction::All | BuiltinFunction::Any, arguments) => {
            if let [Expr { kind: ExprKind::Comprehension(it), .. }] = &arguments[..] {
                add_collections(&it.value, warnings);
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use crate::program::resolve::parse_definition;
    use crate::program::warning::program_warnings;

    fn warns(text: &str, words: &str) -> bool {
        let program = parse_definition(&format!("{text}\nstate: x = 0\non start: x = 1\n")).unwrap();
        program_warnings(&program).iter().any(|warning| warning.to_string().contains(words))
    }

    #[test]
    fn a_forgotten_all_gets_a_warning() {
        for (condition, is_wrong) in [
            ("(p.x == 0 for p in processes)", true),
            ("A.x == 1 and [p.x for p in processes]", true),
            ("all((p.x == q.x for q in processes if q != p) for p in processes)", true),
            ("(p.x for p in processes if p != A)", true),
            ("all(p.x == 0 for p in processes)", false),
            ("not [p for p in processes if p.x > 1]", false),
        ] {
            assert_eq!(warns(&format!("language 2\nalways \"p\": {condition}"), "write all("), is_wrong, "{condition}");
        }
    }

    #[test]
    fn an_observer_that_starts_with_the_wrong_processes_gets_a_warning() {
        assert!(warns("observer: missing = processes", "no processes"));
        assert!(!warns("language 2\nobserver: missing = processes", "no processes"));
        assert!(warns("language 2\nobserver: missing = others", "isn't a process"));
    }
}

//! Finds the requests and indications that may not mean what the teacher expects. Only grading uses this.

use super::{Declared, Specification};
use crate::model::Set;
use crate::program::client_store::{Guarantee, Verb};
use crate::program::keywords::BuiltinName;
use crate::program::syntax::ExprKind;
use crate::program::walk::{Node, walk_code, walk_expr};
use crate::program::warning::{Concern, ProgramWarning};

const NO_BEGIN: &str = "no submission can start a transaction; add “indication begin”";
const WRONG_COUNT: &str = "no submission can use this indication; “clients see” requires (key, value) for “read” and \
                           “write”, and (low, high, rows) for “scan” and “select”";

impl Specification {
    /// Warnings about indications that don't fit the store that the clients see.
    pub(crate) fn store_warnings(&self) -> Vec<ProgramWarning> {
        let mut warnings = Vec::new();
        let Some(store) = &self.definition.client_store else { return warnings };
        let verb_of = |declared: &Declared| self.definition.client_verb(&declared.name.name);
        if store.guarantee != Guarantee::Causal && self.declared_as(false).all(|it| verb_of(it) != Some(Verb::Begin)) {
            warnings.push(ProgramWarning::At(store.location, Concern::Interface(NO_BEGIN)));
        }
        for declared in self.declared_as(false) {
            let Some((count, formals)) = verb_of(declared).and_then(Verb::formals) else { continue };
            let concern = if declared.fields.len() == count {
                misplaced_field(&declared.fields, formals).map(|name| Concern::SwappedName { name })
            } else {
                Some(Concern::Interface(WRONG_COUNT))
            };
            warnings.extend(concern.map(|concern| ProgramWarning::At(declared.name.location, concern)));
        }
        warnings
    }

    /// Whether the condition of a request reads a set of processes, which there includes those that are down.
    pub(crate) fn condition_reads_members(&self, request: &Declared) -> bool {
        let teacher = &self.definition;
        let mut pending = Vec::new();
        let hooks = self.hooks.iter().filter(|hook| hook.occurrence == request.occurrence);
        for condition in hooks.filter_map(|hook| hook.code.condition.as_ref()) {
            walk_expr(condition, &mut |node| pending.push(node));
        }

        // Follow each function and each constant once.
        let mut functions = Set::new();
        let mut constants = Set::new();
        while let Some(node) = pending.pop() {
            let Node::Expr(expr) = node else { continue };
            match expr.kind {
                ExprKind::BuiltinName(BuiltinName::Processes | BuiltinName::Others) => return true,
                ExprKind::Role(role) if teacher.roles[usize::from(role)].count.is_some() => return true,
                ExprKind::Call(_, index, _) if functions.insert(index) => {
                    walk_code(&teacher.functions[usize::from(index)].code, &mut |node| pending.push(node));
                }
                ExprKind::NamedConstant(index) if constants.insert(index) => {
                    walk_expr(&teacher.constants[usize::from(index)].value, &mut |node| pending.push(node));
                }
                _ => {}
            }
        }
        false
    }
}

/// A field that is named after the value at another position. Abbreviations only count in pairs, as in `(v, k)`.
fn misplaced_field(fields: &[String], formals: &str) -> Option<String> {
    let pairs = || fields.iter().map(String::as_str).zip(formals.split(", "));
    for (field, formal) in pairs() {
        for (other_field, other_formal) in pairs().filter(|(_, other)| *other != formal) {
            if field == other_formal || other_formal.starts_with(field) && formal.starts_with(other_field) {
                return Some(field.to_owned());
            }
        }
    }
    None
}

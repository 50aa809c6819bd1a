//! Warns about side effects that happen twice, because `x[i].sort()` is short for `x[i] = sorted(x[i])`.

use super::assignment::Hook;
use super::definition::Definition;
use super::keywords::MutatingMethod;
use super::syntax::{Expr, ExprKind, StatementKind, Storage};
use super::walk::{Node, changes_collection};
use super::warning::{Concern, ProgramWarning};

pub fn repeated_effects(program: &Definition, hooks: &[Hook]) -> Vec<ProgramWarning> {
    let mut warnings = Vec::new();
    for node in program.all_nodes(hooks) {
        if let Node::Expr(Expr { kind: ExprKind::MutatingMethod(target, MutatingMethod::Replace, _), .. }) = node
            && let Some(index) = target.path.iter().find(|index| has_side_effect(program, index))
        {
            warnings.push(ProgramWarning::At(index.location, Concern::RepeatedEffect));
        }
    }
    warnings
}

fn has_side_effect(program: &Definition, expr: &Expr) -> bool {
    // The functions that it calls may change their own locals.
    for node in program.nodes_behind(expr) {
        match node {
            Node::Expr(Expr { kind: ExprKind::Draw(_), .. })
            | Node::Statement(
                StatementKind::Send { .. }
                | StatementKind::Indicate { .. }
                | StatementKind::Measure { .. }
                | StatementKind::Busy(_),
            ) => return true,
            _ if node.targets().iter().any(|target| !matches!(target.storage, Storage::Local(_))) => return true,
            _ => {}
        }
    }
    changes_collection(expr)
}

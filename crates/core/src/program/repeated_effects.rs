//! Warns about side effects that happen twice, because `x[i].sort()` is short for `x[i] = sorted(x[i])`.

use super::assignment::Hook;
use super::definition::Definition;
use super::keywords::MutatingMethod;
use super::syntax::{Expr, ExprKind, StatementKind, Storage};
use super::walk::{Node, changes_collection, nodes_of, walk_expr};
use super::warning::{Concern, ProgramWarning};
use crate::model::Set;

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
    let mut nodes = Vec::new();
    walk_expr(expr, &mut |node| nodes.push(node));

    // The functions that it calls may change their own locals.
    let mut followed = Set::new();
    while let Some(node) = nodes.pop() {
        match node {
            Node::Expr(Expr { kind: ExprKind::Call(_, function, _), .. }) if followed.insert(*function) => {
                nodes.extend(nodes_of(&program.functions[usize::from(*function)].code));
            }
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

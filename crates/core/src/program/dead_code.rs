//! Warns about declarations that never come into play, so that a check would pass without testing them.

use super::assignment::{CRASHED, Specification};
use super::definition::{Definition, Event, EventHandler, Owner, is_visible};
use super::syntax::{Expr, ExprKind, StatementKind, Storage};
use super::walk::{Node, walk_code};
use super::warning::{Concern, ProgramWarning};

/// A warning for each handler that can't run because earlier ones take all of its events.
pub fn hidden_handlers(program: &Definition) -> Vec<ProgramWarning> {
    let mut warnings = Vec::new();
    for (index, handler) in program.handlers.iter().enumerate() {
        if !matches!(handler.event, Event::Request(_) | Event::Message(_) | Event::Timer(_)) {
            continue;
        }
        let takes_all = |earlier: &&EventHandler| earlier.event == handler.event && earlier.code.condition.is_none();
        let hider_in =
            |role: Owner| program.handlers[..index].iter().filter(takes_all).find(|it| is_visible(it.owner, role));

        // A handler outside the roles can also be hidden by a different one in each role.
        let mut roles = (0..=u8::MAX).take(program.roles.len());
        let concern = if let Some(hider) = hider_in(handler.owner) {
            Concern::HiddenHandler { by_line: hider.code.location.line }
        } else if !program.roles.is_empty() && roles.all(|role| hider_in(Some(role)).is_some()) {
            Concern::HiddenInEveryRole
        } else {
            continue;
        };
        warnings.push(ProgramWarning::At(handler.code.location, concern));
    }
    warnings
}

/// A warning for each variable of the observer that keeps its initial value in every run.
pub fn idle_observer_variables(program: &Definition, assignment: Option<&Specification>) -> Vec<ProgramWarning> {
    // A submission's observer is in the teacher's file.
    if program.specification.is_some() {
        return Vec::new();
    }

    let mut changed: Vec<Storage> = Vec::new();
    let mut note_changes = |node: Node<'_>| match node {
        Node::Statement(StatementKind::Assign(targets, _)) => changed.extend(targets.iter().map(|it| it.storage)),
        Node::Statement(StatementKind::CompoundAssign(target, ..)) => changed.push(target.storage),
        Node::Expr(Expr { kind: ExprKind::MutatingMethod(target, ..), .. }) => changed.push(target.storage),
        _ => {}
    };
    program.walk(&mut note_changes);
    for hook in assignment.iter().flat_map(|assignment| &assignment.hooks) {
        walk_code(&hook.code, &mut note_changes);
    }

    let mut warnings = Vec::new();
    for (index, variable) in (0..).zip(&program.observer_variables) {
        let is_built_in = assignment.is_some() && usize::from(index) == CRASHED;
        if !is_built_in && !variable.name.name.starts_with('_') && !changed.contains(&Storage::Observer(index)) {
            let concern = Concern::IdleObserverVariable { name: variable.name.name.clone() };
            warnings.push(ProgramWarning::At(variable.name.location, concern));
        }
    }
    warnings
}

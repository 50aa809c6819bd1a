//! Visits the statements and expressions of a program, for the analyses that the model checker relies on.

use super::definition::Definition;
use super::syntax::{Expr, ExprKind, Handler, Statement, StatementKind};

/// A part of some code.
#[derive(Clone, Copy)]
pub enum Node<'p> {
    Statement(&'p StatementKind),
    Expr(&'p Expr),
}

impl Definition {
    /// Visits everything in the handlers, functions, properties, and initial values.
    pub fn walk<'p>(&'p self, visit: &mut dyn FnMut(Node<'p>)) {
        let handlers = self.handlers.iter().map(|handler| &handler.code);
        let functions = self.functions.iter().map(|function| &function.code);
        for code in handlers.chain(functions).chain(&self.observer) {
            walk_code(code, visit);
        }

        let variables = self.variables.iter().map(|variable| &variable.declaration).chain(&self.observer_variables);
        let constants = self.constants.iter().map(|constant| &constant.value);
        let properties = self.properties.iter().map(|property| &property.condition);
        let gauges = self.gauges.iter().map(|gauge| &gauge.value);
        for expr in variables.map(|variable| &variable.initial).chain(constants).chain(properties).chain(gauges) {
            walk_expr(expr, visit);
        }
    }
}

/// Visits the condition and the body of a handler, but not the functions that it calls.
pub fn walk_code<'p>(code: &'p Handler, visit: &mut dyn FnMut(Node<'p>)) {
    if let Some(condition) = &code.condition {
        walk_expr(condition, visit);
    }
    walk_block(&code.body, visit);
}

fn walk_block<'p>(block: &'p [Statement], visit: &mut dyn FnMut(Node<'p>)) {
    for Statement { kind, .. } in block {
        visit(Node::Statement(kind));
        for expr in expressions(kind) {
            walk_expr(expr, visit);
        }
        match kind {
            StatementKind::If { arms, otherwise } => {
                for body in arms.iter().map(|(_, body)| body).chain([otherwise]) {
                    walk_block(body, visit);
                }
            }
            StatementKind::For { body, .. } | StatementKind::While(_, body) => walk_block(body, visit),
            _ => {}
        }
    }
}

pub fn walk_expr<'p>(expr: &'p Expr, visit: &mut dyn FnMut(Node<'p>)) {
    visit(Node::Expr(expr));
    for operand in operands(&expr.kind) {
        walk_expr(operand, visit);
    }
}

/// Whether an expression or any part of it passes a test. The functions that it calls aren't included.
pub fn has_part(expr: &Expr, is_wanted: fn(&ExprKind) -> bool) -> bool {
    is_wanted(&expr.kind) || operands(&expr.kind).into_iter().any(|operand| has_part(operand, is_wanted))
}

/// Whether an expression calls a method such as `pop`.
pub fn changes_collection(expr: &Expr) -> bool {
    has_part(expr, |part| matches!(part, ExprKind::MutatingMethod(..)))
}

/// The expressions that a statement evaluates itself, outside the blocks that it contains.
pub fn expressions(kind: &StatementKind) -> Vec<&Expr> {
    match kind {
        StatementKind::Assign(targets, value) => targets.iter().flat_map(|it| &it.path).chain([value]).collect(),
        StatementKind::CompoundAssign(target, _, value) => target.path.iter().chain([value]).collect(),
        StatementKind::Send { fields, to, .. } => fields.iter().chain([to]).collect(),
        StatementKind::SetTimer { timer, delay, value } => timer.key.iter().chain([delay]).chain(value).collect(),
        StatementKind::CancelTimer(timer) => timer.key.iter().collect(),
        StatementKind::Busy(value)
        | StatementKind::Measure { value, .. }
        | StatementKind::Call(value)
        | StatementKind::For { iterable: value, .. }
        | StatementKind::While(value, _) => vec![value],
        StatementKind::Say { values, .. } | StatementKind::Indicate { fields: values, .. } => values.iter().collect(),
        StatementKind::Answer(value) | StatementKind::Return(value) => value.iter().collect(),
        StatementKind::Assert(assertion) => vec![&assertion.condition],
        StatementKind::If { arms, .. } => arms.iter().map(|(condition, _)| condition).collect(),
        StatementKind::Draw(_)
        | StatementKind::Fsync
        | StatementKind::Break
        | StatementKind::Continue
        | StatementKind::Pass => Vec::new(),
    }
}

/// The expressions directly inside an expression.
pub fn operands(kind: &ExprKind) -> Vec<&Expr> {
    match kind {
        ExprKind::Constant(_)
        | ExprKind::Name(_)
        | ExprKind::Variable(_)
        | ExprKind::Parameter(_)
        | ExprKind::BuiltinName(_)
        | ExprKind::Text(_)
        | ExprKind::FieldName(_)
        | ExprKind::NamedConstant(_)
        | ExprKind::Rule(_)
        | ExprKind::Role(_)
        | ExprKind::MajorityOf(_)
        | ExprKind::Timers(_)
        | ExprKind::Inbox => Vec::new(),
        ExprKind::TimerSpan(_, parts) | ExprKind::Template(_, parts) => parts.iter().collect(),
        ExprKind::Field { object: inner, .. }
        | ExprKind::Keyword(_, inner)
        | ExprKind::Lambda(_, inner)
        | ExprKind::Not(inner)
        | ExprKind::Negate(inner) => vec![inner],
        ExprKind::Record(_, items)
        | ExprKind::And(items)
        | ExprKind::Or(items)
        | ExprKind::List(items)
        | ExprKind::Set(items)
        | ExprKind::BuiltinCall(_, items)
        | ExprKind::Call(_, _, items) => items.iter().collect(),
        ExprKind::Draw(draw) => draw.arguments.iter().collect(),
        ExprKind::Ordered(call) => {
            let key = call.key.iter().map(|(_, key)| key);
            call.arguments.iter().chain(key).chain(&call.default).chain(&call.reverse).collect()
        }
        ExprKind::Compare(first, rest) => rest.iter().map(|(_, it)| it).chain([&**first]).collect(),
        ExprKind::Binary(first, rest) => rest.iter().map(|(_, it)| it).chain([&**first]).collect(),
        ExprKind::Conditional(parts) => parts.iter().collect(),
        ExprKind::Map(entries) => entries.iter().flat_map(|(key, value)| [key, value]).collect(),
        ExprKind::Comprehension(it) => {
            let loops = it.loops.iter().flat_map(|clause| clause.conditions.iter().chain([&clause.iterable]));
            loops.chain(&it.key).chain([&it.value]).collect()
        }
        ExprKind::Index(object, index) => vec![object, index],
        ExprKind::Slice(object, from, to) => from.iter().chain(to).chain([object]).map(|it| &**it).collect(),
        ExprKind::ReadMethod(object, _, arguments) => arguments.iter().chain([&**object]).collect(),
        ExprKind::MutatingMethod(target, _, arguments) => target.path.iter().chain(arguments).collect(),
    }
}

//! Syntax tree of a program, from the whole down to expressions.
//!
//! The parser builds it with names as they are written. `resolve.rs` then resolves each name and fills in its index or
//! slot.

use super::datum::Datum;
use super::keywords::{
    BuiltinFunction, BuiltinName, ClientObjectKind, Comparison, MutatingMethod, Operator, ReadMethod, RoleAppearance,
};
use super::mistake::{ProgramError, SourceLocation};
use crate::model::{FailureModel, LinkGuarantee, Synchrony};

/// Parsed program.
#[derive(Clone, Debug, Default)]
pub struct Program {
    pub text: String,
    pub name: String,
    /// Purpose in one sentence; empty if none is given.
    pub purpose: String,
    /// Default number of processes; 0 if the program does not say.
    pub process_count: u16,
    pub assumptions: Assumptions,
    pub parameters: Vec<ParameterDeclaration>,
    pub variables: Vec<VariableDeclaration>,
    /// Variables of the observer.
    pub observer_variables: Vec<VariableDeclaration>,
    /// Names of the symbolic constants, as in `phase: idle | held`; the language calls them words. A [`Datum::Symbol`]
    /// is an index into this list.
    pub symbol_names: Vec<String>,
    pub on_start: Option<Handler>,
    pub on_recover: Option<Handler>,
    pub requests: Vec<RequestHandler>,
    pub messages: Vec<MessageHandler>,
    pub timers: Vec<TimerHandler>,
    /// Top-level `when …:` rules, which run after every event.
    pub rules: Vec<Handler>,
    pub functions: Vec<Function>,
    /// The `after every event` block.
    pub observer: Option<Handler>,
    pub properties: Vec<PropertyDeclaration>,
    /// Object declared by `clients see`, with its initial value and the location of the declaration.
    pub client_object: Option<(ClientObjectKind, Option<i64>, SourceLocation)>,
    /// Symbols with the style in which a process in that role is drawn, from `show … as …`.
    pub role_styles: Vec<(Name, RoleAppearance)>,
    /// Names of the program's indications.
    pub indications: Vec<String>,
    /// Whether a process reads its clock.
    pub reads_clock: bool,
    /// Whether a random number is used for anything but the delay of a timer.
    pub random_reaches_state: bool,
    /// Likely mistakes that do not stop the program from running, such as a name that is never used.
    pub warnings: Vec<ProgramError>,
}

/// What an algorithm takes for granted; `None` where its program does not say.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Assumptions {
    pub timing: Option<Synchrony>,
    pub failures: Option<FailureModel>,
    pub links: Option<LinkGuarantee>,
}

/// Name with its source location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name {
    pub name: String,
    pub location: SourceLocation,
}

/// Parameter: a whole number with its range, in microseconds if it has a unit.
#[derive(Clone, Debug)]
pub struct ParameterDeclaration {
    pub name: Name,
    pub default: i64,
    pub min: i64,
    pub max: i64,
    pub has_unit: bool,
}

impl ParameterDeclaration {
    /// Unit in which a user sets the parameter: a millisecond in µs, or 1 for a plain number.
    pub fn unit(&self) -> i64 {
        if self.has_unit { 1_000 } else { 1 }
    }
}

#[derive(Clone, Debug)]
pub struct VariableDeclaration {
    pub name: Name,
    pub is_durable: bool,
    /// Symbols that the variable may hold, as indices into [`Program::symbol_names`]; empty if it may hold anything.
    pub allowed_symbols: Vec<u16>,
    pub initial: Expr,
    /// Number of local slots that the initial value needs.
    pub local_count: u16,
}

/// Code of an event handler, a rule or a function.
#[derive(Clone, Debug, Default)]
pub struct Handler {
    pub location: SourceLocation,
    /// Locals that are bound on entry: a message's fields and sender, or the arguments of a request or function.
    pub parameters: Vec<Local>,
    /// Condition after `when`. Without one the event is always handled.
    pub condition: Option<Expr>,
    pub body: Vec<Statement>,
    /// Number of local names.
    pub local_count: u16,
}

#[derive(Clone, Debug)]
pub struct RequestHandler {
    pub name: Name,
    /// Name, minimum and maximum of the numeric argument.
    pub argument_range: Option<(String, u32, u32)>,
    /// Condition as it is written; empty if there is none.
    pub guard_text: String,
    pub handler: Handler,
}

#[derive(Clone, Debug)]
pub struct MessageHandler {
    pub name: Name,
    /// Names of the fields. They are the handler's first parameters; the sender, if named, is the last.
    pub fields: Vec<String>,
    /// Condition as it is written; empty if there is none.
    pub guard_text: String,
    pub handler: Handler,
    /// Whether this kind of message is sent back to the sender of a received message, and never broadcast.
    pub is_reply: bool,
}

#[derive(Clone, Debug)]
pub struct TimerHandler {
    pub name: Name,
    pub handler: Handler,
}

#[derive(Clone, Debug)]
pub struct Function {
    pub name: Name,
    pub handler: Handler,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TemporalOperator {
    Always,
    Eventually,
}

/// Property that the algorithm promises.
#[derive(Clone, Debug)]
pub struct PropertyDeclaration {
    pub kind: TemporalOperator,
    pub name: Name,
    pub condition: Expr,
    /// Condition as it is written, on one line.
    pub condition_text: String,
    pub local_count: u16,
    /// Indices of the process variables that it reads.
    pub variables_read: Vec<u16>,
}

/// Local variable, with its slot in the handler's frame.
#[derive(Clone, Debug, Default)]
pub struct Local {
    pub name: String,
    pub location: SourceLocation,
    pub slot: u16,
}

/// Statement in a handler or a function.
#[derive(Clone, Debug)]
pub struct Statement {
    pub location: SourceLocation,
    pub kind: StatementKind,
}

#[derive(Clone, Debug)]
pub enum StatementKind {
    Assign(Vec<AssignTarget>, Expr),
    CompoundAssign(AssignTarget, Operator, Expr),
    Send { message: Name, kind: u16, fields: Vec<Expr>, to: Expr },
    SetTimer { timer: Name, timer_index: u16, delay: Expr },
    CancelTimer { timer: Name, timer_index: u16 },
    Indicate { name: Name, kind: u16, fields: Vec<Expr> },
    Answer(Option<Expr>),
    Call(Expr),
    If { arms: Vec<(Expr, Vec<Statement>)>, otherwise: Vec<Statement> },
    For { names: Vec<Local>, iterable: Expr, body: Vec<Statement> },
    While(Expr, Vec<Statement>),
    Return(Option<Expr>),
    Break,
    Continue,
    Pass,
}

/// Target of an assignment: a variable, or an entry inside one.
#[derive(Clone, Debug)]
pub struct AssignTarget {
    pub name: Name,
    pub storage: Storage,
    /// Indices, from the outside in.
    pub path: Vec<Expr>,
}

/// Where a variable is stored, with its index there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Storage {
    Unresolved,
    Local(u16),
    Process(u16),
    Observer(u16),
}

/// Expression: a node of the syntax tree.
#[derive(Clone, Debug)]
pub struct Expr {
    pub location: SourceLocation,
    pub kind: ExprKind,
}

#[derive(Clone, Debug)]
pub enum ExprKind {
    Constant(Datum),
    /// Name that is not looked up yet.
    Name(String),
    Variable(Storage),
    Parameter(u16),
    BuiltinName(BuiltinName),
    /// Variable of a process, in a property.
    ProcessVariable(Box<Expr>, Name, u16),
    Not(Box<Expr>),
    Negate(Box<Expr>),
    And(Vec<Expr>),
    Or(Vec<Expr>),
    Compare(Box<Expr>, Vec<(Comparison, Expr)>),
    Binary(Box<Expr>, Vec<(Operator, Expr)>),
    /// Condition, value where it is true, value where it is false.
    Conditional(Box<[Expr; 3]>),
    List(Vec<Expr>),
    Set(Vec<Expr>),
    Map(Vec<(Expr, Expr)>),
    Comprehension(Box<Comprehension>),
    Index(Box<Expr>, Box<Expr>),
    Slice(Box<Expr>, Option<Box<Expr>>, Option<Box<Expr>>),
    BuiltinCall(BuiltinFunction, Vec<Expr>),
    Call(Name, u16, Vec<Expr>),
    ReadMethod(Box<Expr>, ReadMethod, Vec<Expr>),
    MutatingMethod(Box<AssignTarget>, MutatingMethod, Vec<Expr>),
}

/// Comprehension, or generator expression as the argument of `any`, `all`, `count` and the like.
#[derive(Clone, Debug)]
pub struct Comprehension {
    pub form: CollectionForm,
    /// Key of a map's entry.
    pub key: Option<Expr>,
    pub value: Expr,
    pub loops: Vec<ComprehensionLoop>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CollectionForm {
    List,
    Set,
    Map,
}

#[derive(Clone, Debug)]
pub struct ComprehensionLoop {
    pub names: Vec<Local>,
    pub iterable: Expr,
    pub conditions: Vec<Expr>,
}

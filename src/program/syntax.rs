//! Parts of a program, from the whole down to single values.
//!
//! The reader makes them with names as they are written. `names.rs` then looks up what each name means, and writes that beside it.

use super::datum::Datum;
use super::mistake::{Mistake, Place};
use super::phrases::{Builtin, ChangingMethod, ClientsObject, Comparison, Given, Look, Operator, ReadingMethod};
use crate::model::{FailureModel, LinkGuarantee, Synchrony};

/// Program whose names are all known.
#[derive(Clone, Debug, Default)]
pub struct Program {
    pub text: String,
    pub name: String,
    /// Purpose in one sentence; empty if none is given.
    pub purpose: String,
    /// Number of processes at first; 0 if the program does not say.
    pub processes: u16,
    pub assumptions: Assumptions,
    pub parameters: Vec<ParameterDeclaration>,
    pub variables: Vec<VariableDeclaration>,
    /// Variables of the observer.
    pub observed: Vec<VariableDeclaration>,
    /// Words that variables can be. The [`Datum::Word`] of each is its place here.
    pub words: Vec<String>,
    pub start: Option<Handler>,
    pub recover: Option<Handler>,
    pub requests: Vec<RequestHandler>,
    pub messages: Vec<MessageHandler>,
    pub timers: Vec<TimerHandler>,
    pub rules: Vec<Handler>,
    pub functions: Vec<Function>,
    pub observer: Option<Handler>,
    pub promises: Vec<Promise>,
    pub clients_see: Option<(ClientsObject, Option<i64>, Place)>,
    /// Words with their looks.
    pub looks: Vec<(Name, Look)>,
    /// Names of what the program indicates.
    pub indications: Vec<String>,
    /// Whether a process reads its clock.
    pub reads_clock: bool,
    /// Whether a random number can reach more than the time of a timer.
    pub random_reaches_state: bool,
    /// What looks like a mistake and is none, such as a name that is never used.
    pub remarks: Vec<Mistake>,
}

/// What an algorithm takes for granted; `None` where its program does not say.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Assumptions {
    pub timing: Option<Synchrony>,
    pub failures: Option<FailureModel>,
    pub links: Option<LinkGuarantee>,
}

/// Name at a place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name {
    pub name: String,
    pub place: Place,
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
    pub durable: bool,
    /// Words that it can be, by their places in [`Program::words`]; empty if it can be anything.
    pub words: Vec<u16>,
    pub first: Node,
    /// Number of local names in its first value.
    pub locals: u16,
}

/// What is done upon an event.
#[derive(Clone, Debug, Default)]
pub struct Handler {
    pub place: Place,
    /// Names for what the event brings.
    pub brings: Vec<Local>,
    /// Condition after `when`. Without one the event is always handled.
    pub condition: Option<Node>,
    pub body: Vec<Line>,
    /// Number of local names.
    pub locals: u16,
}

#[derive(Clone, Debug)]
pub struct RequestHandler {
    pub name: Name,
    /// Name of its number, with the range.
    pub argument: Option<(String, u32, u32)>,
    /// Condition as it is written; empty if there is none.
    pub only_when: String,
    pub handler: Handler,
}

#[derive(Clone, Debug)]
pub struct MessageHandler {
    pub name: Name,
    /// Names of the fields; the handler has them first, then perhaps the sender.
    pub fields: Vec<String>,
    /// Condition as it is written; empty if there is none.
    pub only_when: String,
    pub handler: Handler,
    /// Whether it is only ever sent back to somebody whose message has just arrived.
    pub is_answer: bool,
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
pub enum PromiseKind {
    Always,
    Eventually,
}

/// Property that the algorithm promises.
#[derive(Clone, Debug)]
pub struct Promise {
    pub kind: PromiseKind,
    pub name: Name,
    pub condition: Node,
    /// Condition as it is written, on one line.
    pub written: String,
    pub locals: u16,
    /// Variables of the processes that it reads, by their places.
    pub reads: Vec<u16>,
}

/// Name that belongs to a handler, with its place among the handler's values.
#[derive(Clone, Debug, Default)]
pub struct Local {
    pub name: String,
    pub place: Place,
    pub slot: u16,
}

/// Line of a handler.
#[derive(Clone, Debug)]
pub struct Line {
    pub place: Place,
    pub act: Act,
}

#[derive(Clone, Debug)]
pub enum Act {
    Set(Vec<Target>, Node),
    Change(Target, Operator, Node),
    Send { message: Name, kind: u16, fields: Vec<Node>, to: Node },
    SetTimer { timer: Name, key: u16, after: Node },
    CancelTimer { timer: Name, key: u16 },
    Indicate { name: Name, kind: u16, fields: Vec<Node> },
    Answer(Option<Node>),
    Call(Node),
    If { arms: Vec<(Node, Vec<Line>)>, otherwise: Vec<Line> },
    For { names: Vec<Local>, over: Node, body: Vec<Line> },
    While(Node, Vec<Line>),
    Return(Option<Node>),
    Break,
    Continue,
    Pass,
}

/// What can be set: a variable, or an entry inside one.
#[derive(Clone, Debug)]
pub struct Target {
    pub name: Name,
    pub owner: Owner,
    /// Indices, from the outside in.
    pub path: Vec<Node>,
}

/// Who has a variable, with its place there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    Unknown,
    Handler(u16),
    Process(u16),
    Observer(u16),
}

/// Expression: a node of the syntax tree.
#[derive(Clone, Debug)]
pub struct Node {
    pub place: Place,
    pub kind: NodeKind,
}

#[derive(Clone, Debug)]
pub enum NodeKind {
    Constant(Datum),
    /// Name that is not looked up yet.
    Name(String),
    Variable(Owner),
    Parameter(u16),
    Given(Given),
    /// Variable of a process, in a property.
    Of(Box<Node>, Name, u16),
    Not(Box<Node>),
    Negative(Box<Node>),
    All(Vec<Node>),
    Any(Vec<Node>),
    Compare(Box<Node>, Vec<(Comparison, Node)>),
    Combine(Box<Node>, Vec<(Operator, Node)>),
    /// Condition, value where it is true, value where it is false.
    Choice(Box<[Node; 3]>),
    List(Vec<Node>),
    Set(Vec<Node>),
    Map(Vec<(Node, Node)>),
    Comprehension(Box<Comprehension>),
    Item(Box<Node>, Box<Node>),
    Slice(Box<Node>, Option<Box<Node>>, Option<Box<Node>>),
    Builtin(Builtin, Vec<Node>),
    Call(Name, u16, Vec<Node>),
    ReadMethod(Box<Node>, ReadingMethod, Vec<Node>),
    ChangeMethod(Box<Target>, ChangingMethod, Vec<Node>),
}

/// Comprehension, or what stands alone in the brackets of `any`, `all`, `count` and the like.
#[derive(Clone, Debug)]
pub struct Comprehension {
    pub form: CollectionForm,
    /// Key of a map's entry.
    pub key: Option<Node>,
    pub value: Node,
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
    pub over: Node,
    pub conditions: Vec<Node>,
}

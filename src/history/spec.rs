//! Sequential specifications: register, queue, mutex and others, and what each makes of an operation.

use super::datum::Datum;

/// Kind of an operation. The [`SequentialSpec`] decides which kinds an object knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OperationKind {
    Read,
    Write,
    Cas,
    Get,
    Put,
    Append,
    Enqueue,
    Dequeue,
    Push,
    Pop,
    Add,
    Remove,
    Contains,
    Acquire,
    Release,
}

impl OperationKind {
    pub const ALL: [OperationKind; 15] = [
        OperationKind::Read,
        OperationKind::Write,
        OperationKind::Cas,
        OperationKind::Get,
        OperationKind::Put,
        OperationKind::Append,
        OperationKind::Enqueue,
        OperationKind::Dequeue,
        OperationKind::Push,
        OperationKind::Pop,
        OperationKind::Add,
        OperationKind::Remove,
        OperationKind::Contains,
        OperationKind::Acquire,
        OperationKind::Release,
    ];

    pub fn name(self) -> &'static str {
        match self {
            OperationKind::Read => "read",
            OperationKind::Write => "write",
            OperationKind::Cas => "cas",
            OperationKind::Get => "get",
            OperationKind::Put => "put",
            OperationKind::Append => "append",
            OperationKind::Enqueue => "enqueue",
            OperationKind::Dequeue => "dequeue",
            OperationKind::Push => "push",
            OperationKind::Pop => "pop",
            OperationKind::Add => "add",
            OperationKind::Remove => "remove",
            OperationKind::Contains => "contains",
            OperationKind::Acquire => "acquire",
            OperationKind::Release => "release",
        }
    }

    pub fn named(name: &str) -> Option<OperationKind> {
        OperationKind::ALL.into_iter().find(|function| function.name() == name)
    }
}

/// A sequential specification: an object as it behaves when operations come one after the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SequentialSpec {
    /// `read → v`, `write v`. Nil at first.
    Register,
    /// Also `cas [from to]`, which succeeds if, and only if, the register holds `from`.
    CasRegister,
    /// A text for each key, empty at first: `get → v`, `put v`, `append v`.
    Kv,
    /// First in, first out: `enqueue v`, `dequeue → v`, or nil from an empty queue.
    Queue,
    /// Last in, first out: `push v`, `pop → v`, or nil from an empty stack.
    Stack,
    /// `add v`, `remove v`, both may answer whether that changed the set; `contains v → true`, `read → [v …]`.
    Set,
    /// `add n`, `read → n`. Zero at first.
    Counter,
    /// `acquire`, `release`; only the client that holds it can release it.
    Mutex,
    /// `append v`, which may answer at which place, from 0; `read → [v …]`, `read place → v`, or nil beyond the end.
    AppendLog,
}

impl SequentialSpec {
    pub const ALL: [SequentialSpec; 9] = [
        SequentialSpec::Register,
        SequentialSpec::CasRegister,
        SequentialSpec::Kv,
        SequentialSpec::Queue,
        SequentialSpec::Stack,
        SequentialSpec::Set,
        SequentialSpec::Counter,
        SequentialSpec::Mutex,
        SequentialSpec::AppendLog,
    ];

    pub fn name(self) -> &'static str {
        match self {
            SequentialSpec::Register => "register",
            SequentialSpec::CasRegister => "cas-register",
            SequentialSpec::Kv => "kv",
            SequentialSpec::Queue => "queue",
            SequentialSpec::Stack => "stack",
            SequentialSpec::Set => "set",
            SequentialSpec::Counter => "counter",
            SequentialSpec::Mutex => "mutex",
            SequentialSpec::AppendLog => "append-log",
        }
    }

    pub fn named(name: &str) -> Option<SequentialSpec> {
        SequentialSpec::ALL.into_iter().find(|model| model.name() == name)
    }

    /// Whether such an object may hold something at first.
    pub fn has_initial(self) -> bool {
        matches!(
            self,
            SequentialSpec::Register | SequentialSpec::CasRegister | SequentialSpec::Kv | SequentialSpec::Counter
        )
    }

    pub fn functions(self) -> &'static [OperationKind] {
        match self {
            SequentialSpec::Register => &[OperationKind::Read, OperationKind::Write],
            SequentialSpec::CasRegister => &[OperationKind::Read, OperationKind::Write, OperationKind::Cas],
            SequentialSpec::Kv => &[OperationKind::Get, OperationKind::Put, OperationKind::Append],
            SequentialSpec::Queue => &[OperationKind::Enqueue, OperationKind::Dequeue],
            SequentialSpec::Stack => &[OperationKind::Push, OperationKind::Pop],
            SequentialSpec::Set => {
                &[OperationKind::Add, OperationKind::Remove, OperationKind::Contains, OperationKind::Read]
            }
            SequentialSpec::Counter => &[OperationKind::Add, OperationKind::Read],
            SequentialSpec::Mutex => &[OperationKind::Acquire, OperationKind::Release],
            SequentialSpec::AppendLog => &[OperationKind::Append, OperationKind::Read],
        }
    }
}

/// The number of a value. Equal values have one number.
pub type ValueId = u32;
pub const NIL: ValueId = 0;
pub const EMPTY: ValueId = 1;

/// An operation as its object understands it. What was answered is `None` where that is not known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ObjectOperation {
    Read(Option<ValueId>),
    Write(ValueId),
    Cas {
        from: ValueId,
        to: ValueId,
        done: Option<bool>,
    },
    Get(Option<ValueId>),
    Put(ValueId),
    Append(ValueId),
    /// To the end of a queue, to the top of a stack.
    Insert(ValueId),
    TakeFirst(Option<ValueId>),
    TakeLast(Option<ValueId>),
    Add(ValueId, Option<bool>),
    Remove(ValueId, Option<bool>),
    Contains(ValueId, Option<bool>),
    /// In ascending order.
    Elements(Option<Vec<ValueId>>),
    Count(i64),
    Total(Option<i64>),
    Acquire,
    Release,
    Log(ValueId, Option<i64>),
    Entries(Option<Vec<ValueId>>),
    Entry(i64, Option<ValueId>),
}

impl ObjectOperation {
    /// Whether it may change its object, as far as its answer tells.
    pub fn changes(&self) -> bool {
        match self {
            ObjectOperation::Write(_)
            | ObjectOperation::Put(_)
            | ObjectOperation::Append(_)
            | ObjectOperation::Insert(_)
            | ObjectOperation::Count(_)
            | ObjectOperation::Log(..) => true,
            ObjectOperation::Acquire | ObjectOperation::Release => true,
            ObjectOperation::Cas { done, .. } | ObjectOperation::Add(_, done) | ObjectOperation::Remove(_, done) => {
                *done != Some(false)
            }
            ObjectOperation::TakeFirst(taken) | ObjectOperation::TakeLast(taken) => *taken != Some(NIL),
            ObjectOperation::Read(_)
            | ObjectOperation::Get(_)
            | ObjectOperation::Contains(..)
            | ObjectOperation::Elements(_)
            | ObjectOperation::Total(_) => false,
            ObjectOperation::Entries(_) | ObjectOperation::Entry(..) => false,
        }
    }

    /// Whether it could have changed its object, had it ended otherwise.
    pub fn could_change(&self) -> bool {
        match self {
            ObjectOperation::Cas { .. }
            | ObjectOperation::Add(..)
            | ObjectOperation::Remove(..)
            | ObjectOperation::TakeFirst(_)
            | ObjectOperation::TakeLast(_) => true,
            _ => self.changes(),
        }
    }

    /// Whether it matters who does it.
    pub fn depends_on_client(&self) -> bool {
        matches!(self, ObjectOperation::Acquire | ObjectOperation::Release)
    }

    /// Whether its answer says something about its object.
    pub fn observes(&self) -> bool {
        match self {
            ObjectOperation::Write(_)
            | ObjectOperation::Put(_)
            | ObjectOperation::Append(_)
            | ObjectOperation::Insert(_)
            | ObjectOperation::Count(_) => false,
            ObjectOperation::Acquire | ObjectOperation::Release => true,
            ObjectOperation::Cas { done: known, .. }
            | ObjectOperation::Add(_, known)
            | ObjectOperation::Remove(_, known)
            | ObjectOperation::Contains(_, known) => known.is_some(),
            ObjectOperation::Read(value)
            | ObjectOperation::Get(value)
            | ObjectOperation::TakeFirst(value)
            | ObjectOperation::TakeLast(value) => value.is_some(),
            ObjectOperation::Entry(_, value) => value.is_some(),
            ObjectOperation::Elements(values) | ObjectOperation::Entries(values) => values.is_some(),
            ObjectOperation::Total(number) | ObjectOperation::Log(_, number) => number.is_some(),
        }
    }

    /// The value that it puts where others can find it.
    pub fn puts(&self) -> Option<ValueId> {
        match self {
            ObjectOperation::Write(value) | ObjectOperation::Cas { to: value, .. } | ObjectOperation::Insert(value) => {
                Some(*value)
            }
            ObjectOperation::Add(value, _) | ObjectOperation::Log(value, _) => Some(*value),
            _ => None,
        }
    }

    /// Applies the operation: writes the state after it, and returns whether the answer fits. With `checks_answer` off the
    /// answer is ignored.
    pub fn step(&self, client: u32, checks_answer: bool, values: &[Datum], state: &[u32], next: &mut Vec<u32>) -> bool {
        fn fits<T: PartialEq>(checks_answer: bool, told: &Option<T>, is: T) -> bool {
            !checks_answer || told.as_ref().is_none_or(|told| *told == is)
        }
        next.clear();
        match self {
            ObjectOperation::Write(value) => next.push(*value),
            ObjectOperation::Put(value) => next.extend(piece(value)),
            _ => next.extend_from_slice(state),
        }
        match self {
            ObjectOperation::Write(_) | ObjectOperation::Put(_) => true,
            ObjectOperation::Read(value) => fits(checks_answer, value, state[0]),
            ObjectOperation::Cas { from, to, done } => {
                let can = state[0] == *from;
                if can {
                    next[0] = *to;
                }
                fits(checks_answer, done, can)
            }
            ObjectOperation::Get(value) => !checks_answer || value.is_none_or(|value| is_joined(value, state, values)),
            ObjectOperation::Append(value) => {
                next.extend(piece(value));
                true
            }
            ObjectOperation::Insert(value) => {
                next.push(*value);
                true
            }
            ObjectOperation::TakeFirst(value) => {
                if !state.is_empty() {
                    next.remove(0);
                }
                fits(checks_answer, value, state.first().copied().unwrap_or(NIL))
            }
            ObjectOperation::TakeLast(value) => {
                let taken = next.pop();
                fits(checks_answer, value, taken.unwrap_or(NIL))
            }
            ObjectOperation::Add(value, new) => {
                let place = state.binary_search(value);
                if let Err(place) = place {
                    next.insert(place, *value);
                }
                fits(checks_answer, new, place.is_err())
            }
            ObjectOperation::Remove(value, was) => {
                let place = state.binary_search(value);
                if let Ok(place) = place {
                    next.remove(place);
                }
                fits(checks_answer, was, place.is_ok())
            }
            ObjectOperation::Contains(value, is) => fits(checks_answer, is, state.binary_search(value).is_ok()),
            ObjectOperation::Elements(all) | ObjectOperation::Entries(all) => {
                !checks_answer || all.as_ref().is_none_or(|all| *all == state)
            }
            ObjectOperation::Count(by) => {
                number_to(number_of(state).wrapping_add(*by), next);
                true
            }
            ObjectOperation::Total(number) => fits(checks_answer, number, number_of(state)),
            ObjectOperation::Acquire => {
                let free = state[0] == 0;
                if free {
                    next[0] = client + 1;
                }
                !checks_answer || free
            }
            ObjectOperation::Release => {
                let holds = state[0] == client + 1;
                if holds {
                    next[0] = 0;
                }
                !checks_answer || holds
            }
            ObjectOperation::Log(value, place) => {
                next.push(*value);
                fits(checks_answer, place, state.len() as i64)
            }
            ObjectOperation::Entry(place, value) => {
                let entry = usize::try_from(*place).ok().and_then(|place| state.get(place));
                fits(checks_answer, value, entry.copied().unwrap_or(NIL))
            }
        }
    }
}

/// The state of a key is a list of pieces; the empty text has none.
fn piece(value: &ValueId) -> Option<ValueId> {
    Some(*value).filter(|value| *value != EMPTY)
}

pub fn number_of(state: &[u32]) -> i64 {
    (u64::from(state[0]) | u64::from(state[1]) << 32) as i64
}

pub fn number_to(number: i64, state: &mut Vec<u32>) {
    state.clear();
    state.extend([number as u64 as u32, (number as u64 >> 32) as u32]);
}

/// Whether a value is these pieces, one after the other.
fn is_joined(value: ValueId, pieces: &[ValueId], values: &[Datum]) -> bool {
    if pieces == [value] {
        return true;
    }
    let text = |value: ValueId| match &values[value as usize] {
        Datum::Text(text) => Some(text.as_str()),
        _ => None,
    };
    let rest = pieces.iter().try_fold(text(value), |rest, piece| Some(rest?.strip_prefix(text(*piece)?)));
    rest.flatten() == Some("")
}

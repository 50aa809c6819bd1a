//! Histories of what clients asked and were told, and the question whether a consistency model allows them.
//!
//! A [`History`] is a list of operations, each with the moment of its call and, unless it is open to the end, of its
//! answer. It is read from a file ([`read()`]) or put together ([`HistoryBuilder`]). [`check()`] asks whether there is
//! an order of the operations that explains every answer: one order for all clients that keeps to real time
//! (linearizability) or to each client's own order (sequential consistency), or an order for each client
//! ([`SessionGuarantees`]: the session guarantees, and with them PRAM and causal consistency). The question is
//! NP-complete, so the work is bounded and “undecided” is an answer.

mod datum;
mod words;
mod calls;
mod check;
mod error;
mod parser;
mod intervals;
mod judge;
mod log;
mod tables;
mod spec;
pub(crate) mod notes;
mod number;
mod indexed;
mod operation;
mod order;
mod points;
pub(crate) mod read;
mod search;
mod reads_from;
mod time;
mod session_guarantees;
mod write;
pub use check::{
    ClientView, ConsistencyModel, HistoryLimits, HistoryReport, HistoryVerdict, Inconsistency, broken_guarantees, check,
};
pub use datum::Datum;
pub use error::HistoryError;
pub use judge::{OrderError, check_order};
pub use operation::{History, HistoryBuilder, MAX_CLIENTS, MAX_OPERATIONS, Operation, OperationOutcome};
pub(crate) use parser::{Form, FormKind, FormReader};
pub use points::LinearizationPoints;
pub use read::{HistoryFormat, MAX_TEXT, parse_value, read};
pub use session_guarantees::SessionGuarantees;
pub use spec::{OperationKind, SequentialSpec};
pub use words::left_out;

pub use crate::model::words::counted;

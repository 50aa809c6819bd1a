//! Deprecated names of `history`.

pub use crate::history::parse_value as value;
pub use crate::history::{
    ClientView as View, ConsistencyModel as Consistency, HistoryBuilder as Builder, HistoryFormat as Format,
    HistoryLimits as Limits, HistoryReport as Report, HistoryVerdict as Verdict, Inconsistency as Refusal,
    LinearizationPoints as Points, OperationKind as Function, OperationOutcome as Outcome, OrderError as Misfit,
    SequentialSpec as Model, SessionGuarantees as Guarantees, broken_guarantees as broken, check_order as judge,
};

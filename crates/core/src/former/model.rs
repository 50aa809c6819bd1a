//! Deprecated names of `model`.

use crate::model::Variable;

pub use crate::model::{
    FailureModel as Failures, IndicationKind as Mark, LinkGuarantee as Links, LogCell as Cell, LogEntry as Entry,
    MessageFamily as Family, MessageKind as Kind, PerProcess as Each, ProcessSummary as Portrait,
    PseudocodeLine as Line, QuorumProgress as Pips, ReplyVerdict as Sign, StateHasher as Print, Synchrony as Timing,
    VectorEntry as Count, renamed_process as name_of,
};
pub use crate::model::{
    Unhashed as Aside, decode_text as decoded, escape_controls as shown, is_control_or_bidi as is_hidden,
    parse_timestamp as timestamp, renamed_process as renamed, strip_bom as unmarked,
};

/// Variables of a process: `Vec<Variable>`.
pub type Variables = Vec<Variable>;

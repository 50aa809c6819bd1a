//! Deprecated names of `trace::density`.

pub use crate::trace::density::{
    ClassCounts as Counts, EventClass as Class, EventDensity as Density, EventTag as Tag, ProcessCondition as Condition,
};

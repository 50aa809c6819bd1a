//! Deprecated names of `faults`.

pub use crate::faults::{
    ByzantineStrategy as Strategy, EffectFilter as Effects, EventPattern as Pattern, EventPatternKind as Happening,
};

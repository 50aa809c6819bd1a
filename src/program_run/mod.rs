//! Running a program: an algorithm made of a text, as the simulator sees it.
//!
//! [`algorithm()`] makes one of a [`Program`], for a plan. It is no part of `sim`, which knows no algorithm and no language, and can
//! so be loaded when the first program is opened.
//!
//! **Invariant:** what a program does wrong while it runs ends its process and violates the first property. It never panics.

mod algorithm;
mod holdings;
mod facts;
mod interning;
mod planned;
mod process;
mod properties;
mod settings;
mod words;

pub use algorithm::{algorithm, trace_lines};
pub use planned::{algorithm_of, program_of, validate_plan};
pub use settings::{CARD, default_plan, plan_title, validate};

#[cfg(doc)]
use crate::program::Program;

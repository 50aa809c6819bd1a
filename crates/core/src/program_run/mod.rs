//! Adapter that lets the simulator run a program as an algorithm.
//!
//! [`algorithm()`] builds the algorithm from a [`Program`] and a plan. This layer is separate from `sim`, so that the
//! page can load it when the first program is opened.
//!
//! **Invariant:** a run-time error in a program stops its process and violates the first property. It never causes a
//! panic.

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

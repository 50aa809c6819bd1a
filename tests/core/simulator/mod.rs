//! Tests of the simulator, with small algorithms that were written for them.

mod contract;
mod figures;
mod kernel;
mod links;
mod processes;

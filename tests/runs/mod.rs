//! Tests of what is worked out of a recorded run: causality, global states, comparison, sweeps.

mod edge_cases;
mod causality;
mod compare;
mod cones;
mod density;
mod evidence;
mod lattice;
mod sweep;
mod twin_worlds;

//! Partitioning: who is responsible for which keys, and what moves when somebody comes or goes.

pub mod chord;
pub mod consistent_hashing;

//! Stable properties: what stays true once it is true, such as termination and deadlock, and how it is detected.

pub mod chandy_misra_haas;
pub mod dijkstra_scholten;

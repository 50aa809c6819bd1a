//! Deprecated names of types, functions and constants, by the module that passes them on.

pub mod reliable {
    pub use crate::algorithms::broadcast::reliable::broadcast_name as name;
}

pub mod pbft {
    pub use crate::algorithms::consensus::pbft::SlotRequest as Numbered;
}

pub mod ring {
    pub use crate::algorithms::partitioning::consistent_hashing::ring::RING_SIZE as PLACES;
}

pub mod crdt_counters {
    pub use crate::algorithms::replicated_data::crdt_counters::Crdt as Object;
}

pub mod crdt_or_set {
    pub use crate::algorithms::replicated_data::crdt_or_set::OrSet as Object;
}

pub mod state_based {
    pub use crate::algorithms::replicated_data::state_based::RoundRobin as Turn;
}

pub mod client {
    pub use crate::algorithms::replication::client::{AtomicityMonitor as Order, Roles as Parts};
}

pub mod ntp_offset {
    pub use crate::algorithms::time::ntp_offset::majority_interval as agreed;
}

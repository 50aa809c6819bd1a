//! Deprecated names of `algorithms`, by algorithm.

pub mod abd {
    pub use crate::algorithms::registers::abd::{Ghost as History, TaggedValue as Pair};
}

pub mod causal {
    pub use crate::algorithms::broadcast::causal::Ghost as Order;
}

pub mod chandy_lamport {
    pub use crate::algorithms::snapshot::chandy_lamport::Ghost as Cuts;
}

pub mod chang_roberts {
    pub use crate::algorithms::election::chang_roberts::Ghost as Leaders;
}

pub mod paxos {
    pub use crate::algorithms::consensus::paxos::Ghost as History;
}

pub mod reliable {
    pub use crate::algorithms::broadcast::reliable::{BroadcastId as Key, RelayMode as Relays};
}

pub mod ricart_agrawala {
    pub use crate::algorithms::mutual_exclusion::ricart_agrawala::Ghost as Entries;
}

pub mod rumor_mongering {
    pub use crate::algorithms::dissemination::rumor_mongering::Ghost as Observed;
}

pub mod suzuki_kasami {
    pub use crate::algorithms::mutual_exclusion::suzuki_kasami::Ghost as Asked;
}

pub mod two_phase_commit {
    pub use crate::algorithms::atomic_commitment::two_phase_commit::Ghost as History;
}

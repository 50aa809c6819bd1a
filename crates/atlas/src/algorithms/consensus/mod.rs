//! Processes agree on a value, or on a log of them.

pub mod ben_or;
pub mod byzantine_generals;
pub mod chandra_toueg;
pub mod epaxos;
pub mod floodset;
pub mod hotstuff;
pub mod multi_paxos;
mod narration;
pub mod paxos;
pub mod pbft;
mod properties;
pub mod raft;
pub mod two_generals;
pub mod viewstamped_replication;
pub mod zab;

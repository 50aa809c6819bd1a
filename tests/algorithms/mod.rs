//! Tests of each algorithm against its source, and of the catalogue of all.

// The support code is shared with the tests of the app, so it names everything by its path in `orrery`.
extern crate orrery_algorithm_tests as orrery;

#[path = "../support/allocator.rs"]
mod allocator;

#[path = "../support/runs.rs"]
mod support;

#[path = "../support/run_view.rs"]
mod readable;

mod abd;
mod appearance;
mod assumptions;
mod atomic_commitment;
mod auto_traits;
mod ben_or;
mod bracha_broadcast;
mod bully;
mod byzantine_generals;
mod calvin;
mod catalog;
mod causal_broadcast;
mod central_server_mutex;
mod chain_replication;
mod chandra_toueg;
mod chandy_misra_haas;
mod chord;
mod clock_runs;
mod clock_synchronisation;
mod consistent_hashing;
mod craq;
mod crdt_counters;
mod crdt_or_set;
mod crdt_rga;
mod dijkstra_scholten;
mod dynamo_quorum;
mod echo_pif;
mod election;
mod epaxos;
mod floodset;
mod heartbeat;
mod hotstuff;
mod intact;
mod isis_total_order;
mod lamport_mutex;
mod lease_lock;
mod logical_clocks;
mod long_histories;
mod maekawa;
mod marzullo;
mod merkle_anti_entropy;
mod multi_paxos;
mod mutual_exclusion;
mod paxos;
mod paxos_flexible_and_fast;
mod pbft;
mod percolator;
mod phi_accrual;
mod playable;
mod playgrounds;
mod plumtree;
mod primary_backup;
mod raft;
mod raft_committed;
mod raft_extensions;
mod raft_lab;
mod raft_lab_writer;
mod raft_leaders;
mod raft_random;
mod raymond;
mod ramp_fast;
mod reliable_broadcast;
mod remote_call;
mod rumor;
mod run_view;
mod session_guarantees;
mod snapshot;
mod spanner_commit_wait;
mod suzuki_kasami;
mod swim;
mod three_phase_commit;
mod token_ring_mutex;
mod total_order_sequencer;
mod two_generals;
mod uniform_broadcast;
mod variants;
mod verdicts;
mod viewstamped_replication;
mod work_queue;
mod write_skew;
mod zab;

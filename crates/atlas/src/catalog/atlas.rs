//! The atlas: the only list of all algorithms, with everything that is known of each outside its own folder.
//!
//! A line has the id and the algorithm's process type, then optionally `questions` (which includes
//! `src/question/shipped/ID.json`) and other names for the search, separated by semicolons. Chapters are those of the
//! course, and their lines are in the order of study. `also` lists related algorithms of other chapters.

use super::{CatalogEntry, entry};
use crate::algorithms::*;

macro_rules! atlas {
    ($($chapter:literal $(also $also:tt)? {
        $($id:literal = $folder:ident::$module:ident::$process:ident $(, questions, $names:literal)?;)*
    })*) => {
        /// All algorithms.
        pub const ALL: &[CatalogEntry] = &ENTRIES;

        /// This is a static because every crate that uses a constant would compile all the algorithms in it again.
        static ENTRIES: [CatalogEntry; [$($($id,)*)*].len()] =
            [$($(entry::<$folder::$module::$process>($folder::$module::scenarios),)*)*];

        /// Chapters of a course, each with the ids of its algorithms.
        pub const CHAPTERS: &[(&str, &[&str])] = &[$(($chapter, &[$($id),*])),*];

        /// Chapters, each with the ids of related algorithms from other chapters.
        pub const RELATED_BY_CHAPTER: &[(&str, &[&str])] = &[$($(($chapter, &$also),)?)*];

        /// Other names of algorithms: the id, then names divided by semicolons.
        pub const OTHER_NAMES: &[(&str, &str)] = &[$($($(($id, $names),)?)*)*];

        /// Files of questions, by algorithm. The page fetches them.
        #[cfg(not(target_arch = "wasm32"))]
        pub const QUESTIONS: &[(&str, &str)] =
            &[$($($(($id, questions!($id, $names)),)?)*)*];
    };
}

#[cfg(not(target_arch = "wasm32"))]
macro_rules! questions {
    ($id:literal, $names:literal) => {
        include_str!(concat!("../../../../src/question/shipped/", $id, ".json"))
    };
}

atlas! {
    "Clocks and time" {
        "lamport-clock" = time::lamport_clock::LamportClock, questions,
            "Lamport timestamps; scalar clock; logical time";
        "vector-clock" = time::vector_clock::VectorClocks, questions, "vector time; vector timestamps; Fidge Mattern";
        "hlc" = time::hlc::HybridClock, questions, "HLC; hybrid clock; hybrid timestamps";
        "cristian" = time::cristian::Cristian, questions, "Cristian's algorithm; time server; clock sync";
        "berkeley" = time::berkeley::Berkeley, questions, "Berkeley algorithm; clock averaging; clock sync";
        "ntp-offset" = time::ntp_offset::NtpOffset, questions, "NTP; network time protocol; Marzullo; clock sync";
        "chandy-lamport" = snapshot::chandy_lamport::ChandyLamport, questions,
            "distributed snapshot; global snapshot; marker algorithm; checkpoint";
    }
    "Messages and calls" also ["two-generals"] {
        "remote-call" = communication::remote_call::RemoteCall, questions,
            "RPC; retry; idempotency key; exactly once; at most once";
    }
    "Failure detection" {
        "heartbeat-fd" = failure_detection::heartbeat::Heartbeat, questions, "ping; health check; liveness probe";
        "phi-accrual" = failure_detection::phi_accrual::PhiAccrual, questions,
            "phi; φ; accrual; Hayashibara; Akka; Cassandra";
        "swim" = failure_detection::swim::Swim, questions,
            "group membership; gossip failure detector; memberlist; Das Gupta Motivala";
    }
    "Leader election" also ["raft"] {
        "bully" = election::bully::Bully, questions, "Garcia-Molina; highest identifier wins";
        "chang-roberts" = election::chang_roberts::ChangRoberts, questions, "ring election; ring algorithm; LCR";
    }
    "Mutual exclusion" {
        "central-server-mutex" = mutual_exclusion::central_server_mutex::CentralServerMutex, questions,
            "centralized mutex; coordinator; lock server; distributed lock";
        "token-ring-mutex" = mutual_exclusion::token_ring_mutex::TokenRingMutex, questions,
            "ring-based mutex; circulating token; Le Lann; distributed lock";
        "lamport-mutex" = mutual_exclusion::lamport_mutex::LamportMutex, questions,
            "request queue; Lamport 1978; state machine; distributed lock";
        "ricart-agrawala" = mutual_exclusion::ricart_agrawala::RicartAgrawala, questions,
            "mutex by permission; distributed lock";
        "maekawa" = mutual_exclusion::maekawa::Maekawa, questions,
            "voting set; quorum mutex; square root; distributed lock";
        "suzuki-kasami" = mutual_exclusion::suzuki_kasami::SuzukiKasami, questions,
            "mutex by token; token passing; distributed lock";
        "raymond" = mutual_exclusion::raymond::Raymond, questions,
            "tree token; tree-based mutex; privilege; distributed lock";
        "lease-lock" = mutual_exclusion::lease_lock::LeaseLock, questions,
            "lease lock; distributed lock; Redlock; Chubby; Gray Cheriton; Kleppmann";
    }
    "Cooperation" {
        "work-queue" = cooperation::work_queue::WorkQueue, questions,
            "task queue; job queue; master and workers; MapReduce; at least once";
        "echo-pif" = cooperation::echo::Echo, questions,
            "PIF; propagation of information with feedback; wave algorithm; broadcast and convergecast; spanning tree";
    }
    "Termination and deadlock" {
        "dijkstra-scholten" = stable_properties::dijkstra_scholten::DijkstraScholten, questions,
            "termination detection; diffusing computation; EWD 687a";
        "chandy-misra-haas" = stable_properties::chandy_misra_haas::ChandyMisraHaas, questions,
            "deadlock detection; edge chasing; probe; wait-for graph; AND model";
    }
    "Replication and consistency" also ["raft"] {
        "primary-backup" = replication::primary_backup::PrimaryBackup, questions,
            "passive replication; failover; view service; hot standby";
        "chain-replication" = replication::chain::Chain, questions, "van Renesse Schneider; head and tail; CR";
        "craq" = replication::craq::Craq, questions,
            "chain replication with apportioned queries; Terrace Freedman; dirty and clean versions";
        "abd-register" = registers::abd::Abd, questions, "Attiya Bar-Noy Dolev; shared register; quorum replication";
        "session-guarantees" = replication::session_guarantees::SessionGuarantees, questions,
            "read your writes; monotonic reads; monotonic writes; writes follow reads; Bayou; sticky session";
        "crdt-counters" = replicated_data::crdt_counters::CrdtCounters, questions,
            "G-Counter; PN-Counter; LWW-Register; last writer wins; conflict-free replicated data type";
        "crdt-or-set" = replicated_data::crdt_or_set::CrdtOrSet, questions,
            "OR-Set; add-wins set; 2P-Set; shopping cart; conflict-free replicated data type";
        "crdt-rga" = replicated_data::crdt_rga::CrdtRga, questions,
            "RGA; collaborative editing; sequence CRDT; list CRDT; conflict-free replicated data type";
        "consistent-hashing" = partitioning::consistent_hashing::ConsistentHashing, questions,
            "hash ring; virtual nodes; sharding; partitioning; Karger; Dynamo";
        "chord" = partitioning::chord::Chord, questions,
            "DHT; distributed hash table; finger table; peer-to-peer; Stoica; Zave";
        "dynamo-quorum" = registers::dynamo::Dynamo, questions,
            "Dynamo; leaderless replication; sloppy quorum; hinted handoff; read repair; resurrected row";
    }
    "Dissemination" also ["chandy-lamport"] {
        "reliable-broadcast" = broadcast::reliable::Reliable, questions, "eager broadcast; lazy broadcast; flooding";
        "uniform-reliable-broadcast" = broadcast::uniform::Uniform, questions, "URB; all-ack; majority-ack";
        "causal-broadcast" = broadcast::causal::Causal, questions, "causal broadcast; causal order";
        "bracha-broadcast" = broadcast::bracha::Bracha, questions,
            "Byzantine reliable broadcast; BRB; echo and ready; equivocation; double echo";
        "total-order-sequencer" = broadcast::sequencer::TotalOrder, questions, "sequencer; Amoeba; ordering service";
        "isis-total-order" = broadcast::isis::Isis, questions, "ABCAST; Skeen's algorithm; agreed multicast";
        "rumor-mongering" = dissemination::rumor_mongering::RumorMongering, questions,
            "gossip; gossip protocol; epidemic broadcast";
        "plumtree" = dissemination::plumtree::Plumtree, questions,
            "epidemic broadcast trees; gossip; eager and lazy push; HyParView; Riak";
        "merkle-anti-entropy" = dissemination::merkle::Merkle, questions,
            "hash tree; anti-entropy; replica repair; Cassandra; Dynamo";
    }
    "Transactions" also ["two-generals"] {
        "two-phase-commit" = atomic_commitment::two_phase_commit::TwoPhaseCommit, questions,
            "2PC; atomic commit; distributed transaction";
        "three-phase-commit" = atomic_commitment::three_phase_commit::ThreePhaseCommit, questions,
            "3PC; non-blocking commit";
        "write-skew" = isolation::write_skew::WriteSkew, questions,
            "snapshot isolation; serializable; doctors on call; isolation level; MVCC; Berenson";
        "percolator" = isolation::percolator::Percolator, questions,
            "Peng Dabek; BigTable; TiDB; TiKV; primary lock; snapshot isolation across servers";
        "spanner-commit-wait" = atomic_commitment::spanner::Spanner, questions,
            "TrueTime; external consistency; clock uncertainty; Google; snapshot read";
        "calvin" = isolation::calvin::Calvin, questions, "deterministic database; Thomson Abadi; FaunaDB";
        "ramp-fast" = isolation::ramp_fast::RampFast, questions, "read atomic; fractured read; Bailis";
    }
    "Consensus" {
        "two-generals" = consensus::two_generals::TwoGenerals, questions, "two armies; coordinated attack";
        "floodset" = consensus::floodset::FloodSet, questions, "synchronous consensus; Lynch; Dolev Strong; f+1 rounds";
        "ben-or" = consensus::ben_or::BenOr, questions, "randomized consensus; coin toss; FLP; Fischer Lynch Paterson";
        "chandra-toueg" = consensus::chandra_toueg::ChandraToueg, questions,
            "rotating coordinator; unreliable failure detector; eventually strong; diamond S";
        "byzantine-generals" = consensus::byzantine_generals::General, questions,
            "oral messages; BFT; Lamport Shostak Pease";
        "pbft" = consensus::pbft::Pbft, questions,
            "BFT; Byzantine fault tolerance; Castro Liskov; view change; state machine replication";
        "hotstuff" = consensus::hotstuff::HotStuff, questions, "quorum certificate; three-chain; pacemaker; Diem; Libra";
        "paxos" = consensus::paxos::Paxos, questions,
            "synod; part-time parliament; basic Paxos; FPaxos";
        "multi-paxos" = consensus::multi_paxos::MultiPaxos, questions,
            "replicated log; state machine replication; Chubby; Paxos made live; Paxos made simple";
        "epaxos" = consensus::epaxos::EPaxos, questions, "EPaxos; leaderless consensus; Moraru; dependency graph";
        "viewstamped-replication" = consensus::viewstamped_replication::ViewstampedReplication, questions,
            "VR; VSR; Oki Liskov Cowling; TigerBeetle; diskless recovery; crash vector; state transfer";
        "zab" = consensus::zab::Zab, questions, "ZooKeeper; atomic broadcast; primary order; epoch; zxid";
        "raft" = consensus::raft::Raft, questions, "replicated log; Ongaro Ousterhout; etcd";
    }
}

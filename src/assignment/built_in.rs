//! The assignments that come with Orrery. Students' programs depend on the names in these files, so never rename one.

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BuiltIn {
    pub id: &'static str,
    pub title: &'static str,
    /// The teacher's file.
    pub source: &'static str,
    /// The id of the algorithm whose guide helps with the task.
    pub algorithm: &'static str,
}

pub static BUILT_IN: [BuiltIn; 8] = [
    BuiltIn {
        id: "exactly-once",
        title: "Exactly-once calls",
        source: include_str!("shipped/exactly-once.orr"),
        algorithm: "remote-call",
    },
    BuiltIn {
        id: "reliable-broadcast",
        title: "Reliable broadcast",
        source: include_str!("shipped/reliable-broadcast.orr"),
        algorithm: "reliable-broadcast",
    },
    BuiltIn {
        id: "causal-broadcast",
        title: "Causal broadcast",
        source: include_str!("shipped/causal-broadcast.orr"),
        algorithm: "causal-broadcast",
    },
    BuiltIn {
        id: "mutual-exclusion",
        title: "Mutual exclusion",
        source: include_str!("shipped/mutual-exclusion.orr"),
        algorithm: "ricart-agrawala",
    },
    BuiltIn {
        id: "leader-election",
        title: "Leader election",
        source: include_str!("shipped/leader-election.orr"),
        algorithm: "raft",
    },
    BuiltIn {
        id: "atomic-register",
        title: "An atomic register",
        source: include_str!("shipped/atomic-register.orr"),
        algorithm: "abd-register",
    },
    BuiltIn {
        id: "atomic-commit",
        title: "Atomic commit",
        source: include_str!("shipped/atomic-commit.orr"),
        algorithm: "two-phase-commit",
    },
    BuiltIn {
        id: "consensus",
        title: "Single-decree consensus",
        source: include_str!("shipped/consensus.orr"),
        algorithm: "paxos",
    },
];

pub fn built_in(id: &str) -> Option<&'static BuiltIn> {
    BUILT_IN.iter().find(|assignment| assignment.id == id)
}

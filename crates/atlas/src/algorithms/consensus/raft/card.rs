//! The card of Raft, its pseudocode, and its options.

use super::label;
use crate::sim::prelude::*;

pub(super) const CARD: Card = Card {
    id: "raft",
    name: "Raft",
    purpose: "Keeps one log the same on all servers, led by one elected server at a time.",
    sources: &[
        "Diego Ongaro, John Ousterhout: In Search of an Understandable Consensus Algorithm (Extended Version), 2014, \
         Figure 2 and sections 5 to 8",
        "Diego Ongaro: Consensus: Bridging Theory and Practice, Stanford University, 2014, sections 6.2 (check-quorum), 6.4 \
         (reads and leases) and 9.6 (pre-vote)",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "A majority of the servers is up and connected for long enough; stable storage survives crashes. Safety \
              needs no assumption about time.",
    roles: &[
        ("follower", "answers requests and waits for the leader"),
        ("candidate", "asks for votes in a new term"),
        ("leader", "takes writes and copies its log to the others"),
        ("pre-candidate", "with pre-vote: asks who would vote for it, still in its old term"),
    ],
    costs: &[
        (
            "messages for an election",
            "4(N−1): with each of the others RequestVote, the first heartbeat, and an answer to each",
        ),
        ("delays to a leader", "2; all know it after 3; with pre-vote 2 more, and 2(N−1) messages"),
        ("messages for a write", "2(N−1): AppendEntries and its answer with each of the others"),
        ("delays to commit", "2 at the leader; the others learn with the next message"),
        ("messages for a read", "2(N−1): a heartbeat and its answer with each of the others; 2 delays"),
    ],
    pseudocode: PSEUDOCODE,
    simplified: &[
        "Snapshots, servers that join and leave, and clients that repeat their writes: each is there once its parameter is \
         set. Without snapshots the log is kept whole, and a recovered server applies it from the start.",
        "The first servers decide; “members” says how many at the start. All others get the log too, and have no vote: so \
         who joins need not catch up first.",
        "A server that has not heard of its removal may depose the leader, unless pre-vote is 1. In the paper servers ignore \
         RequestVote for the shortest election timeout after word from a leader.",
        "A snapshot goes whole, in one message, and is answered like AppendEntries.",
        "Clients are no processes: each asks at a leader, without messages, and is answered there once its write is \
         applied. Other servers refuse it and do not say who leads. One whose leader loses its office is never answered.",
        "A client that repeats its write is known by what it writes. So each must write another value.",
        "No empty entry at the start of a term (section 8): entries of earlier terms are committed by the next write, and \
         until then reads wait.",
        "A leader that hears from nobody goes on leading, unless check-quorum, pre-vote or lease is 1. The last two need it: \
         whoever keeps to a leader without a majority keeps the others from electing one (Howard, Abraham: Raft does not \
         Guarantee Liveness in the face of Network Faults, 2020).",
        "What is lost is not noticed at once: RequestVote and AppendEntries go again with the next heartbeat's time.",
        "Deviation: a negative answer to AppendEntries names the index that did not fit, and a positive one the index \
         up to which it fits, so that late and doubled answers do no harm.",
        "Deviation: AppendEntries carries at most 64 entries; the rest follows with the next heartbeat.",
        "Deviation: a follower that lacks what it had confirmed, because its disk lost it, is sent it again. The paper \
         rules that out; entries can be lost for good when it happens to a majority.",
    ],
    parameters: &[
        Parameter::new("election-timeout", "shortest election timeout, in ms", 150, 1..=60_000),
        Parameter::new(
            "election-spread",
            "how much longer an election timeout may be, at random, in ms",
            150,
            0..=60_000,
        ),
        Parameter::new(
            "heartbeat",
            "time between heartbeats, and before a candidate asks again, in ms",
            50,
            1..=60_000,
        ),
        Parameter::new(
            "pre-vote",
            "1: a server first asks whether it would be elected, and only then begins a term; leaders check their quorum; 0: it \
             does not ask",
            0,
            0..=1,
        ),
        Parameter::new(
            "check-quorum",
            "1: a leader steps down when no majority has answered for the shortest election timeout; 0: it goes on, unless \
             pre-vote or lease is 1",
            0,
            0..=1,
        ),
        Parameter::new(
            "lease",
            "1: a leader answers reads at once while nobody else can have been elected, if all clocks run alike; leaders check \
             their quorum; 0: it asks",
            0,
            0..=1,
        ),
        Parameter::new(
            "snapshot-after",
            "after how many entries a server replaces them by the state that they lead to; 0: never",
            0,
            0..=1_000,
        ),
        Parameter::new(
            "members",
            "how many servers decide at first, at least 2, when others may join; 0: all of them, for good",
            0,
            0..=9,
        ),
        Parameter::new("sessions", "1: a client that had no answer may send its write again; 0: it does not", 0, 0..=1),
    ],
    variants: &[
        Variant {
            id: "fixed-timeouts",
            rule: "Every election timeout is drawn anew at random.",
            instead: "All servers wait equally long, every time.",
            breaks: "a leader exists",
        },
        Variant {
            id: "volatile-vote",
            rule: "The vote is on stable storage before it is sent.",
            instead: "The vote is kept in memory only, and a crash forgets it.",
            breaks: "election safety",
        },
        Variant {
            id: "no-log-check",
            rule: "A vote goes only to a candidate whose log is at least as up to date as the voter's.",
            instead: "Any candidate of the current term gets the vote.",
            breaks: "leader completeness",
        },
        Variant {
            id: "fig8",
            rule: "A leader counts copies only of entries of its own term.",
            instead: "An entry of an earlier term is committed as soon as a majority holds it.",
            breaks: "state machine safety",
        },
        Variant {
            id: "no-prev-check",
            rule: "A follower takes entries only if the entry before them is the leader's.",
            instead: "A follower takes whatever comes.",
            breaks: "log matching",
        },
        Variant {
            id: "blind-truncate",
            rule: "A follower deletes entries only from the first that differs from the leader's.",
            instead: "A follower deletes everything after the previous index, even what the leader holds too.",
            breaks: "leader completeness",
        },
        Variant {
            id: "half-majority",
            rule: "More than half of all servers are needed to elect and to commit.",
            instead: "Half of all servers are enough.",
            breaks: "election safety",
        },
        Variant {
            id: "local-read",
            rule: "A leader answers a read only after a majority has confirmed that it still leads.",
            instead: "A leader answers a read at once, from what it has applied.",
            breaks: "reads are current",
        },
        Variant {
            id: "disloyal",
            rule: "With leases, whoever hears from a leader votes for nobody else for the shortest election timeout.",
            instead: "It votes for whoever asks in a newer term.",
            breaks: "reads are current",
        },
        Variant {
            id: "no-sessions",
            rule: "A write that its client repeats takes effect once.",
            instead: "It takes effect each time.",
            breaks: "executed once",
        },
        Variant {
            id: "forget-clients",
            rule: "A snapshot says which writes of which clients have taken effect.",
            instead: "It says only what x is.",
            breaks: "executed once",
        },
        Variant {
            id: "trim-uncommitted",
            rule: "A snapshot covers only what has been applied.",
            instead: "It covers the whole log.",
            breaks: "state machine safety",
        },
        Variant {
            id: "switch-at-once",
            rule: "While servers join or leave, it takes a majority of the old ones and one of the new ones.",
            instead: "Each server goes by the new ones as soon as it hears of them.",
            breaks: "election safety",
        },
    ],
    processes: ProcessRange { min: 3, default: 5, max: 9 },
};

const PSEUDOCODE: &[PseudocodeLine] = &[
    line(label::START, "upon start: term := 0; votedFor := none; log := []; become follower; set election deadline"),
    line(label::RECOVER, "upon recovery: term, votedFor, log from storage; become follower; set election deadline"),
    line("", "upon election deadline:"),
    line(
        label::CANVASS,
        "    with pre-vote: ask all others whether they would vote for me in term + 1; go on if a majority would",
    ),
    line(label::CAMPAIGN, "    become candidate; term := term + 1; vote for myself; store; set election deadline"),
    line(label::REQUEST_VOTES, "    send RequestVote(term, lastLogIndex, lastLogTerm) to all others"),
    line(label::ASK_AGAIN, "    every heartbeat's time until it is settled: ask those again who have not answered"),
    line(
        label::NEWER_TERM,
        "upon any message with a newer term: term := that; votedFor := none; store; become follower",
    ),
    line("", "upon RequestVote(term, i, t) from c:"),
    line(label::VOTE, "    if of my term, votedFor is none or c, and (t, i) ≥ my last (term, index):"),
    line(label::VOTE, "        votedFor := c; store; set election deadline; answer yes"),
    line(label::REFUSE, "    otherwise: answer no"),
    line(
        label::WOULD_VOTE,
        "upon the question of a pre-vote: yes if I would, term + 1 is new to me, and nobody leads me",
    ),
    line(
        label::SILENT,
        "    with pre-vote, upon no word from my leader for the shortest election timeout: nobody leads me",
    ),
    line(label::COUNT, "upon a yes of my term, as candidate: count it"),
    line(
        label::LEAD,
        "    if from a majority: become leader; nextIndex[all] := last + 1; matchIndex[all] := 0; replicate",
    ),
    line(label::WRITE, "upon a client's write, as leader: append (term, write) to the log; store; replicate"),
    line(label::REPLICATE, "upon heartbeat, as leader: replicate: for each other q, with i = nextIndex[q]:"),
    line(
        label::REPLICATE,
        "    send AppendEntries(term, i − 1, term of entry i − 1, entries from i, commitIndex) to q",
    ),
    line("", "upon AppendEntries(term, i, t, entries, c) from q:"),
    line(label::STALE, "    if of an earlier term: answer no"),
    line(label::FOLLOW, "    become follower of q; set election deadline"),
    line(label::CHECK, "    if my entry i is not of term t: answer no"),
    line(label::APPEND, "    delete from the first entry that differs; append what is missing; store"),
    line(label::LEARN, "    commitIndex := max(commitIndex, min(c, i + number of entries)); apply"),
    line(label::ACKNOWLEDGE, "    answer yes(i + number of entries)"),
    line(
        label::MATCHED,
        "upon yes(m) from q, as leader: matchIndex[q] := max(matchIndex[q], m); nextIndex[q] := that + 1",
    ),
    line(label::COMMIT, "    if a majority holds entry n > commitIndex, and n is of my term: commitIndex := n; apply"),
    line(label::BACK_OFF, "upon no from q, as leader: nextIndex[q] := nextIndex[q] − 1; send AppendEntries to q again"),
    line(label::READ, "upon a client's read, as leader: replicate, and when a majority has answered"),
    line(label::TELL, "    and every entry of an earlier term is committed: answer what is applied"),
    line("", "with leases:"),
    line(
        label::LOYAL,
        "    upon RequestVote within the shortest election timeout of word from a leader: ignore it, term and all",
    ),
    line(label::LOYAL, "    upon election deadline within that time: set election deadline"),
    line(label::LEASE_OVER, "    upon no such word for that long, after a restart too: vote again"),
    line(
        label::TELL,
        "    upon a read, less than that long after a heartbeat that a majority has answered: answer at once",
    ),
    line("", "with check-quorum, pre-vote or leases:"),
    line(
        label::CHECK_QUORUM,
        "    after every shortest election timeout, as leader: step down if no majority has answered since",
    ),
    line("", "with snapshots:"),
    line(label::SNAPSHOT, "    upon snapshot-after applied entries: replace them by the state; store"),
    line(
        label::SEND_SNAPSHOT,
        "    when q lacks an entry that is gone: send InstallSnapshot(term, index, its term, state) to q",
    ),
    line(
        label::INSTALL,
        "    upon InstallSnapshot beyond commitIndex: take the state; commitIndex := lastApplied := index",
    ),
    line("", "when servers join or leave:"),
    line(label::MEMBERS, "    upon that wish, as leader: append (old, new); whoever has it needs a majority of both"),
    line(
        label::NEW_MEMBERS,
        "    upon (old, new) committed, as leader: append (new); whoever has it needs a majority of that",
    ),
    line(label::LEAVE, "    upon (new) committed, as leader outside of it: step down"),
    line(
        label::OUTSIDE,
        "    upon election deadline, as one who does not decide, once that is committed: set election deadline",
    ),
    line(label::APPLY, "apply: while lastApplied < commitIndex: lastApplied := lastApplied + 1; apply that entry"),
];

/// Parameters in microseconds, and the "break it" switches.
#[derive(Clone, Copy, Debug)]
pub struct Options {
    pub(super) election_timeout: u64,
    pub(super) election_spread: u64,
    pub(super) heartbeat: u64,
    pub(super) volatile_vote: bool,
    pub(super) no_log_check: bool,
    pub(super) no_prev_check: bool,
    pub(super) blind_truncate: bool,
    half_majority: bool,
    pub(super) fig8: bool,
    pub(super) local_read: bool,
    pub(super) pre_vote: bool,
    pub(super) check_quorum: bool,
    pub(super) lease: bool,
    /// Whether a lease is counted in heartbeats instead of time: only in documents of versions 1 and 2.
    pub(super) lease_in_rounds: bool,
    /// With leases: votes although it hears from its leader.
    pub(super) disloyal: bool,
    /// 0: no snapshots.
    pub(super) snapshot_after: u32,
    /// How many decide at first; 0: all, for good.
    pub(super) members: u16,
    pub(super) sessions: bool,
    pub(super) no_sessions: bool,
    pub(super) forget_clients: bool,
    pub(super) trim_uncommitted: bool,
    pub(super) switch_at_once: bool,
    /// Candidates ask again, and followers get again what they lost: not in documents of version 1.
    pub(super) retries: bool,
}

impl crate::sim::prelude::Options for Options {
    fn from_settings(settings: &PlanSettings<'_>) -> Self {
        let micros = |name| settings.number(name).unsigned_abs() * MILLISECOND;
        let is_on = |name| settings.number(name) == 1;
        let keeps_to_leader = is_on("pre-vote") || is_on("lease");
        Options {
            election_timeout: micros("election-timeout"),
            election_spread: if settings.variant("fixed-timeouts") { 0 } else { micros("election-spread") },
            heartbeat: micros("heartbeat"),
            volatile_vote: settings.variant("volatile-vote"),
            no_log_check: settings.variant("no-log-check"),
            no_prev_check: settings.variant("no-prev-check"),
            blind_truncate: settings.variant("blind-truncate"),
            half_majority: settings.variant("half-majority"),
            fig8: settings.variant("fig8"),
            local_read: settings.variant("local-read"),
            pre_vote: is_on("pre-vote"),
            check_quorum: is_on("check-quorum") || keeps_to_leader && settings.rules_version() > 2,
            lease: is_on("lease"),
            lease_in_rounds: settings.rules_version() <= 2,
            disloyal: settings.variant("disloyal"),
            snapshot_after: u32::try_from(settings.number("snapshot-after")).unwrap_or(0),
            members: match u16::try_from(settings.number("members")) {
                Ok(count @ 1..) => count.clamp(2, settings.processes()),
                _ => 0,
            },
            sessions: is_on("sessions"),
            no_sessions: settings.variant("no-sessions"),
            forget_clients: settings.variant("forget-clients"),
            trim_uncommitted: settings.variant("trim-uncommitted"),
            switch_at_once: settings.variant("switch-at-once"),
            retries: !settings.version_1(),
        }
    }
}

impl Options {
    /// The longest that a follower waits for a leader.
    pub(super) fn longest_timeout(&self) -> u64 {
        self.election_timeout + self.election_spread
    }

    /// How many servers are enough, to elect as well as to commit.
    pub(super) fn quorum(&self, servers: u16) -> usize {
        let enough = if self.half_majority { servers.div_ceil(2) } else { servers / 2 + 1 };
        usize::from(enough)
    }
}

/// The part that a server plays.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum ServerRole {
    #[default]
    Follower,
    Candidate,
    Leader,
    PreCandidate,
}

impl ServerRole {
    pub(super) fn role(self) -> Role {
        match self {
            ServerRole::Follower => Role { name: "follower", style: RoleStyle::Plain },
            ServerRole::Candidate => Role { name: "candidate", style: RoleStyle::Candidate },
            ServerRole::Leader => Role { name: "leader", style: RoleStyle::Leader },
            ServerRole::PreCandidate => Role { name: "pre-candidate", style: RoleStyle::Candidate },
        }
    }
}

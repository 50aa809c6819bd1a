//! The roles, columns, message labels, and phases of Raft in the run view.

use super::*;

pub const ELECTION: &str = "Leader election";
pub const REPLICATION: &str = "Log replication";
pub const REPAIR: &str = "Log repair";
pub const COMMIT: &str = "Commit";
pub const SNAPSHOT: &str = "Snapshot";
pub(super) const MEMBERSHIP: &str = "Membership change";
pub(super) const READ: &str = "Read";

/// A row is rebuilt at every step, so it holds only the last one or two blocks of this many log entries.
const LOG_BLOCK: u32 = 16;

pub const VIEW: ViewSpec = ViewSpec::new()
    .settings(include_str!("settings.tsv"))
    .playground(PlaygroundSpec::new().manual().delay_ms(20).every(20))
    .columns(&[
        StateColumn::new("currentTerm").short("term"),
        StateColumn::new("votedFor").optional(),
        StateColumn::new("log").log(),
        StateColumn::new("commitIndex").short("commit"),
        StateColumn::new("votes").shown_as("Votes").counts(&["RequestVoteResponse", "PreVoteResponse"]).optional(),
        StateColumn::new("Acknowledged").short("Acks").counts(&["AppendEntriesResponse"]).secondary(),
        StateColumn::new("nextIndex").optional(),
        StateColumn::new("x").note("state machine").optional(),
        StateColumn::new("snapshot").note("last index").on_disk().optional(),
        StateColumn::new("members").note("configuration").optional(),
        StateColumn::new("reads").note("waiting").optional(),
        StateColumn::new("Lease")
            .shown_as("No-vote promise")
            .short("Promise")
            .note("time left")
            .timer(&["lease"])
            .optional(),
        StateColumn::new("Timer").note("time left").timer(&["election", "heartbeat"]).secondary(),
    ])
    .messages(&[
        MessageLabel::new("RequestVote", "term {term} · lastLogTerm {lastLogTerm} · lastLogIndex {lastLogIndex}")
            .phase(ELECTION),
        MessageLabel::new("RequestVoteResponse", "term {term} · voteGranted {voteGranted}").phase(ELECTION).reply(),
        MessageLabel::new(
            "AppendEntries",
            "term {term} · prevLogIndex {prevLogIndex} · entries {entries} · prevLogTerm {prevLogTerm}",
        )
        .capsule("entries")
        .phase(REPLICATION),
        MessageLabel::new(
            "AppendEntries (heartbeat)",
            "term {term} · prevLogIndex {prevLogIndex} · leaderCommit {leaderCommit} · prevLogTerm {prevLogTerm}",
        )
        .shown_as("AppendEntries")
        .like("AppendEntries")
        .heartbeat(),
        MessageLabel::new("AppendEntriesResponse", "term {term} · success {success}").reply(),
        MessageLabel::new("PreVote", "nextTerm {nextTerm}").phase(ELECTION),
        MessageLabel::new("PreVoteResponse", "voteGranted {voteGranted}").phase(ELECTION).reply(),
        MessageLabel::new("InstallSnapshot", "lastIncludedIndex {lastIncludedIndex} · {snapshot}").phase(SNAPSHOT),
    ])
    .phases(&[
        &[ELECTION, REPLICATION, COMMIT],
        &[ELECTION, REPAIR, COMMIT],
        &[ELECTION, MEMBERSHIP, COMMIT],
        &[SNAPSHOT],
        &[READ],
    ])
    .unsaved(&[("volatile-vote", "votedFor"), ("term-forgotten", "currentTerm")])
    .meanings(&[
        ("currentTerm", "latest term it has seen"),
        ("votedFor", "its vote in this term"),
        ("log", "term and command"),
        ("commitIndex", "highest entry known to be committed"),
        ("lastApplied", "highest applied entry"),
        ("nextIndex", "next entry to send to each server"),
        ("matchIndex", "highest entry known to be replicated"),
        ("leader", "who it thinks is the leader"),
        ("votes", "who voted for it"),
        ("reads", "reads waiting for a quorum"),
        ("snapshot", "replaces the start of the log"),
        ("members", "the servers whose votes count"),
        ("term", "the sender’s term"),
        ("prevLogIndex", "index just before the new entries"),
        ("prevLogTerm", "term of that entry"),
        ("entries", "to be stored after prevLogIndex"),
        ("leaderCommit", "the leader’s commitIndex"),
        ("lastLogIndex", "index of the candidate’s last entry"),
        ("lastLogTerm", "term of that entry"),
        ("voteGranted", "whether the candidate gets the vote"),
        ("success", "whether the term and log matched"),
        ("nextTerm", "the term it would start"),
        ("lastIncludedIndex", "last entry in the snapshot"),
        ("lastIncludedTerm", "term of that entry"),
        ("round", "matches replies to reads and leases"),
    ])
    .scenarios(&[
        ScenarioView::of(&[
            "cold-start",
            "split-vote",
            "fixed-timeouts",
            "vote-forgotten",
            "returning-server",
            "broken-link",
            "candidate-never-retries",
            "stale-reply",
            "old-term-accepted",
            "term-forgotten",
        ])
        .columns(&["currentTerm", "votedFor", "votes", "Timer"]),
        ScenarioView::of(&["leader-crashes"]).columns(&["currentTerm", "votedFor", "log", "commitIndex", "Timer"]),
        ScenarioView::of(&["short-log", "half-majority", "new-disk"]).columns(&[
            "currentTerm",
            "log",
            "commitIndex",
            "votes",
        ]),
        ScenarioView::of(&["lagging-follower", "figure-7", "gap"]).columns(&[
            "currentTerm",
            "log",
            "commitIndex",
            "nextIndex",
        ]),
        ScenarioView::of(&["figure-8", "figure-8-counting", "late-message", "conflicting-entries", "deposed-leader"])
            .columns(&["currentTerm", "log", "commitIndex", "Acknowledged"]),
        ScenarioView::of(&["two-leaders-asked", "stale-read"]).columns(&["currentTerm", "log", "x", "reads"]),
        ScenarioView::of(&["lease", "disloyal"]).columns(&["currentTerm", "log", "x", "Lease"]),
        ScenarioView::of(&["write-again", "no-sessions", "forget-clients"]).columns(&[
            "currentTerm",
            "log",
            "x",
            "commitIndex",
            "snapshot",
        ]),
        ScenarioView::of(&["snapshot", "trim-uncommitted"]).columns(&[
            "currentTerm",
            "log",
            "snapshot",
            "x",
            "commitIndex",
        ]),
        ScenarioView::of(&["three-to-five", "leader-leaves"]).columns(&[
            "currentTerm",
            "log",
            "members",
            "Acknowledged",
        ]),
        ScenarioView::of(&["switch-at-once"]).columns(&["currentTerm", "log", "members", "votes"]),
        ScenarioView::of(&["timer-reset-by-any-call"]).columns(&["currentTerm", "log", "Timer"]),
        ScenarioView::of(&["no-step-down", "commit-past-new-entries", "match-from-next"]).columns(&[
            "currentTerm",
            "log",
            "commitIndex",
            "x",
        ]),
        ScenarioView::of(&["figure-7"]).starts_at(280),
        ScenarioView::of(&["figure-8", "figure-8-counting"]).starts_at(48),
    ]);

/// The first entry that a row shows of a log with this last index.
pub fn first_shown_index(last_index: u32) -> u32 {
    (last_index / LOG_BLOCK).saturating_sub(1) * LOG_BLOCK + 1
}

pub(super) fn state_row(server: &Raft, env: &LocalEnv, options: &Options) -> StateRow {
    let (last_index, snapshot_index) = (server.log.last_index(), server.snapshot_index);
    let first = first_shown_index(last_index).max(snapshot_index + 1);
    let entry = |entry: LogEntry| {
        CellItem::new(Command::decode(entry).short_text()).note(format!("term {}", entry.term)).tint(entry.term)
    };
    let entries = server.log.entries_from(first).map(entry).collect();
    let group = voting_group(server, env.process_count);
    let needed = if server.has_fixed_members() { options.quorum(env.process_count) as u16 } else { group.majority() };
    let quorum = |is_counted: &dyn Fn(ProcessId) -> bool, subject: String| {
        StateCell::quorum(group.servers().filter(|member| is_counted(*member)), (needed, group.size()), subject)
    };
    let votes = match server.role {
        ServerRole::Follower => None,
        ServerRole::PreCandidate => Some("pre-vote".to_owned()),
        ServerRole::Candidate | ServerRole::Leader => Some(format!("term {}", server.current_term)),
    };
    let is_leader = server.role == ServerRole::Leader;
    let acknowledged = (is_leader && last_index > 0)
        .then(|| quorum(&|member| match_index(server, member) >= last_index, format!("entry {last_index}")));
    let next_indices = ProcessId::all(env.process_count).zip(server.next_index.iter()).filter(|(to, _)| *to != env.me);
    let letters = |group: Group| group.servers().map(|member| member.to_string()).collect::<String>();
    let members = server.members.groups().map(letters).collect::<Vec<_>>().join(" + ");
    let is_outside = !server.has_fixed_members() && !server.members.contains(env.me);
    let note = match (server.role, server.leader) {
        _ if is_outside => "not a member".to_owned(),
        (ServerRole::Follower, Some(leader)) => format!("of leader {leader}"),
        (ServerRole::Follower, None) => "no leader".to_owned(),
        _ => String::new(),
    };
    let (goal, column) = match server.role {
        ServerRole::Follower => (None, ""),
        ServerRole::PreCandidate | ServerRole::Candidate => (Some("win the election".to_owned()), "votes"),
        ServerRole::Leader => {
            let commit = || format!("commit {}", words::entry_text(server, last_index));
            ((last_index > server.commit_index).then(commit), "Acknowledged")
        }
    };
    let vote = server.voted_for.map(|candidate| match candidate == env.me {
        true => "its vote for itself".to_owned(),
        false => format!("its vote for {candidate}"),
    });
    let log = (last_index > 0).then(|| "its log".to_owned());
    StateRow::new(server.role.role().name)
        .note(note)
        .waits_to(goal, column, ("servers", group.servers()))
        .remembers([vote, log].into_iter().flatten().reduce(|vote, log| format!("{vote} and {log}")))
        .cell("log", StateCell::Log { first, entries, committed: server.commit_index })
        .cell("votes", votes.map(|subject| quorum(&|member| server.votes.contains(&member), subject)))
        .cell("Acknowledged", acknowledged)
        .cell("x", StateCell::value(server.x_at(server.last_applied).unwrap_or(0)))
        .cell("snapshot", (snapshot_index > 0).then(|| StateCell::value(snapshot_index)))
        .cell("members", (!members.is_empty()).then(|| StateCell::value(members)))
        .cell("reads", is_leader.then(|| StateCell::value(server.reads.waiting().len())))
        .about("nextIndex", next_indices.map(|(to, index)| (to, StateCell::value(index))))
}

/// Shows entries by their commands alone, and truth values as the paper writes them.
pub(super) fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
    let command = |entry: &LogEntry| Value::text(Command::decode(*entry).short_text());
    let shown = |(name, value)| match (value, message) {
        (Value::Truth(truth), _) => (name, Value::text(truth.to_string())),
        (Value::List(_), Message::AppendEntries { entries, .. }) => {
            (name, Value::List(entries.iter().map(command).collect()))
        }
        (value, _) => (name, value),
    };
    crate::sim::Message::fields(message).into_iter().map(shown).collect()
}

/// The servers whose majority is counted. During a membership change, it is the new configuration.
pub(super) fn voting_group(server: &Raft, process_count: u16) -> Group {
    if server.has_fixed_members() { Group::first(process_count) } else { server.members.new }
}

/// The highest index that a leader knows to be replicated on this server.
pub(super) fn match_index(leader: &Raft, server: ProcessId) -> u32 {
    leader.match_index.get(server.index()).copied().unwrap_or(0)
}

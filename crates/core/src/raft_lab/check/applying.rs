//! The rules about the commands that servers hand to the tester.
//!
//! The tester's indexes may differ from the log's, because a solution can hide its no-op entries. So these rules
//! compare a tester's index only with another one, and find an entry by its command. Applying again after a restart, or
//! skipping what a snapshot covers, breaks neither rule.
//!
//! They don't ask whether a server can *know* that an entry is committed. In a group of three, for example, a follower
//! that accepts an entry of the current term knows that without being told (`Server::deducible`).

use std::collections::{BTreeMap, BTreeSet};

use super::tree::commands_differ;
use super::{Checked, Checker, evidence};
use crate::model::ProcessId;
use crate::raft_lab::fields::MAX_SHOWN_CHARS;
use crate::raft_lab::findings::Evidence;
use crate::raft_lab::json::excerpt;
use crate::raft_lab::recording::{Call, CallKind, EntryId, StepKind};
use crate::raft_lab::rule::Rule;

#[derive(Default)]
pub struct Applied<'a> {
    /// For each of the tester's indexes, the first command, its server, and its line.
    first: BTreeMap<i64, (&'a str, ProcessId, u32)>,
    /// The ends of the logs that may be committed, as far as `committed` doesn't include them yet.
    unvisited: Vec<EntryId>,
    /// The entries that may be committed, and their commands.
    committed: BTreeSet<EntryId>,
    committed_commands: BTreeSet<&'a str>,
    /// For each command, the latest entry that carried it.
    entries: BTreeMap<&'a str, EntryId>,
    /// Whether an entry may be committed whose command no message has shown.
    has_gap: bool,
}

impl<'a> Checker<'a> {
    /// A handler begins that may accept the call. Its entries may be committed from now on (principle 1).
    pub(super) fn count_acceptance(&mut self, call: &Call) {
        self.applied.has_gap |= call.previous().is_none() && !call.entries.is_empty();
        let Some(leadership) = self.leaderships.get_mut(&call.term).filter(|_| call.to != call.from) else { return };
        if call.last_index() <= leadership.accepted[call.to.index()].value {
            return;
        }
        leadership.accepted[call.to.index()].raise(call.last_index(), self.line);
        let index = self.committable(call.term, &self.leaderships[&call.term].accepted);
        match self.tree.cut(self.led(call.term), index) {
            Some(entry) => self.applied.unvisited.push(entry),
            None => self.applied.has_gap |= index > 0,
        }
    }

    pub(super) fn apply(&mut self, index: i64, command: &'a str) -> Checked {
        // Some solutions apply the placeholder before their first entry.
        if index < 1 {
            return Ok(());
        }
        self.catch_up();
        self.check_committed(index, command)?;

        // If it has deduced this commit, a snapshot may now replace the entry.
        let log_index = self.applied.entries.get(command).map_or(index, |entry| entry.index.max(index));
        let server = &mut self.servers[self.me.index()];
        server.commit.raise(log_index.min(server.deducible), self.line);

        // State Machine Safety.
        let (first, other, line) = *self.applied.first.entry(index).or_insert((command, self.me, self.line));
        if !commands_differ(command, first) {
            return Ok(());
        }
        let other = self.name(other);
        let entry_of = |command| self.applied.entries.get(command).and_then(|entry| self.entry_evidence(*entry));
        let shown = excerpt(first, MAX_SHOWN_CHARS);
        let earlier = evidence(line, format!("{other} applies {shown} at index {index}."));
        Err(self.alarm(
            Rule::AppliedDifferently,
            self.apply_headline(index, command),
            format!("{other} has applied {shown} at that index. Either of the two steps can be the wrong one."),
            vec![earlier, entry_of(first), entry_of(command)],
        ))
    }

    /// Brings the sets of commands up to date. Recordings without `apply` lines never pay for them.
    fn catch_up(&mut self) {
        let applied = &mut self.applied;
        for entry in self.tree.take_new() {
            if let Some(command) = self.tree.node(entry).and_then(|node| node.command) {
                applied.entries.insert(command, entry);
            }
        }
        while let Some(entry) = applied.unvisited.pop() {
            if entry == EntryId::EMPTY || !applied.committed.insert(entry) {
                continue;
            }
            match (self.tree.node(entry).and_then(|node| node.command), self.tree.cut(entry, entry.index - 1)) {
                (Some(command), Some(parent)) => {
                    applied.committed_commands.insert(command);
                    applied.unvisited.push(parent);
                }
                _ => applied.has_gap = true,
            }
        }
    }

    /// A command that was only ever sent in uncommitted entries can't be applied. One that no message has shown proves
    /// nothing, because a solution may wrap its commands.
    fn check_committed(&self, index: i64, command: &str) -> Checked {
        let applied = &self.applied;
        // A nil command can stand for any entry that a solution doesn't want to show.
        if command == "null" {
            return Ok(());
        }
        if applied.has_gap || self.majority < 2 || command.contains('[') || applied.committed_commands.contains(command)
        {
            return Ok(());
        }
        let Some(&entry) = applied.entries.get(command) else { return Ok(()) };
        let headline = self.apply_headline(index, command);

        // If it's the leader and has the entry, then it has advanced its commit index itself.
        let server = self.server();
        let term = server.term.value;
        let is_leader = server.last_led.value == term && server.heard < term;
        if is_leader && self.tree.cut(self.led(term), entry.index) == Some(entry) {
            self.commits_too_early(headline.clone(), term, entry.index)?;
        }

        let rival = applied.committed.last().and_then(|end| self.tree.cut(*end, entry.index));
        let rival = rival.filter(|rival| rival.index == entry.index);
        let detail = match rival {
            Some(rival) => {
                format!("That command is in {entry}, which isn’t committed. The majority has {rival} instead.")
            }
            None => format!("That command is in {entry}, which isn’t committed yet."),
        };
        let told = self.commit_evidence().filter(|_| server.commit.value >= entry.index);
        let given = self.given_evidence(server.last_given);
        let proof = vec![self.entry_evidence(entry), rival.and_then(|rival| self.entry_evidence(rival)), told, given];
        Err(self.alarm(Rule::AppliedUncommitted, headline, detail, proof))
    }

    /// The message that gave the server its commit index.
    fn commit_evidence(&self) -> Option<Evidence> {
        let commit = self.server().commit;
        let deed = match *self.step_at(commit.line)? {
            StepKind::HandlerBegins { call } if self.recording.call(call).kind == CallKind::Append => {
                "hears that the leader’s log is committed"
            }
            StepKind::ReplyReturns { .. } => "gets a reply that lets it, as the leader, commit",
            _ => return None,
        };
        evidence(commit.line, format!("{} {deed} up to index {}.", self.my_name(), commit.value))
    }

    fn apply_headline(&self, index: i64, command: &str) -> String {
        format!("{} applies the command {} at index {index}.", self.my_name(), excerpt(command, MAX_SHOWN_CHARS / 2))
    }
}

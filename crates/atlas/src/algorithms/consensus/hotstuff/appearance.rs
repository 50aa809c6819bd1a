//! How the pictures and the inspector show a replica.

use super::block::Entry;
use super::*;
use crate::sim::{ProcessParts, StatePicture};

impl Appearance for HotStuff {
    const TAKEAWAY: &'static str =
        "Three certified blocks from consecutive views commit the first, even if leaders lie.";
    const VIEW: ViewSpec = view::VIEW;
    const NEXT: &'static str = "nakamoto";

    fn role(&self) -> Role {
        let style = match self.part {
            ReplicaRole::Replica => RoleStyle::Plain,
            ReplicaRole::Collecting => RoleStyle::Candidate,
            ReplicaRole::Leader => RoleStyle::Coordinator,
            ReplicaRole::Gone => RoleStyle::Retired,
        };
        Role { name: self.part.label(), style }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        parts.place(0);
        parts::declare(self, parts, env, options);
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn state_picture(view: &GlobalState<'_, Self>) -> Option<StatePicture> {
        Some(super::picture::draw(view))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn settings_note(settings: &PlanSettings<'_>) -> Option<String> {
        view::settings_note(settings)
    }

    fn badge(&self) -> Option<Badge> {
        (self.part != ReplicaRole::Gone).then_some(Badge { letter: 'V', number: self.view })
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary { first: 1, ..ProcessSummary::default() };
        for (entry, settled) in self.with_commits(self.tip()) {
            summary.cells.push(LogCell { text: command_text(entry), tint: entry.view, settled });
        }
        if let Some((label, members)) = self.quorum_so_far() {
            let (label, have) = (label.to_owned(), members.len() as u16);
            summary.pips.push(QuorumProgress { label, have, of: process_count, enough: quorum_size(process_count) });
            summary.quorum = members;
        }
        summary.notes.extend((self.locked.view() > 0).then(|| ("locked", block_name_value(&self.locked))));
        summary
    }
}

impl HotStuff {
    /// Latest block that it has voted for or knows to be certified.
    pub(super) fn tip(&self) -> &Block {
        if self.voted.view() > self.highest.view() { &self.voted } else { &self.highest }
    }

    /// Chain of a block as cells for display, each labelled with its view.
    pub(super) fn cells(&self, block: &Block) -> Vec<HeldCell> {
        let cell = |(entry, is_committed): (&Entry, bool)| match entry {
            _ if is_committed => HeldCell::new(entry.view, command_text(entry)),
            _ if self.locked.chain.last() == Some(entry) => {
                HeldCell::pending(format!("lock {}", entry.view), command_text(entry))
            }
            _ => HeldCell::pending(entry.view, command_text(entry)),
        };
        self.with_commits(block).map(cell).collect()
    }

    /// Each entry of a block's chain, and whether this replica has committed it.
    fn with_commits<'a>(&'a self, block: &'a Block) -> impl Iterator<Item = (&'a Entry, bool)> {
        let common = block.chain.common_len(&self.committed.chain);
        let entries = block.chain.iter().enumerate();
        entries.map(move |(index, entry)| (entry, index < common || self.committed.entry_of(entry.view) == Some(entry)))
    }

    /// Label and senders of the votes or NEW-VIEW messages that a leader is collecting to begin its view.
    fn quorum_so_far(&self) -> Option<(&'static str, Vec<ProcessId>)> {
        (self.part == ReplicaRole::Collecting).then(|| match self.voted.view() + 1 == self.view {
            true => ("votes", self.voters(&self.voted)),
            false => ("ask", self.new_view_senders(self.view)),
        })
    }
}

fn command_text(entry: &Entry) -> String {
    entry.command.map_or("–".to_owned(), |value| format!("x={value}"))
}

pub(super) fn block_name_value(block: &Block) -> Value {
    Value::text(block.name())
}

pub(super) fn chain_value(block: &Block) -> Value {
    Value::List(block.chain.iter().map(entry_value).collect())
}

pub(super) fn sent_block_value(block: &Block) -> Value {
    match block.parent_hash().zip(block.chain.last()) {
        Some((hash, entry)) => {
            Value::List(vec![Value::text(format!("parent {:08x}", hash as u32)), entry_value(entry)])
        }
        None => chain_value(block),
    }
}

fn entry_value(entry: &Entry) -> Value {
    Value::text(format!("{}: {}", entry.view, command_text(entry)))
}

pub(super) fn votes_value(votes: &Map<ProcessId, Block>) -> Value {
    Value::List(votes.iter().map(|(voter, block)| Value::text(format!("{voter}: {}", block.description()))).collect())
}

pub(super) fn new_views_value(views: &Map<ProcessId, u32>) -> Value {
    Value::List(views.iter().map(|(replica, view)| Value::text(format!("{replica}: {view}"))).collect())
}

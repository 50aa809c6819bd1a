//! How the pictures and the inspector show a replica.

use super::block::Entry;
use super::*;

impl Appearance for HotStuff {
    const TAKEAWAY: &'static str =
        "Three certified blocks in consecutive views commit the first, even if a leader lies.";
    const NEXT: &'static str = "raft";

    fn role(&self) -> Role {
        let style = match self.part {
            Part::Replica => RoleStyle::Plain,
            Part::Collecting => RoleStyle::Candidate,
            Part::Leader => RoleStyle::Coordinator,
            Part::Gone => RoleStyle::Retired,
        };
        Role { name: self.part.label(), style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        (self.part != Part::Gone).then_some(Badge { letter: 'V', number: self.view })
    }

    fn holdings(&self, own: &LocalEnv, _: &Options) -> Option<Holdings> {
        if self.part == Part::Gone {
            return Some(Holdings::state("has forgotten everything"));
        }
        let enough = (quorum(own.processes), own.processes);
        let count = self.collected().map(|(label, members)| HeldCount::new(label, &members, enough));
        Some(Holdings::cells(self.cells(self.tip())).with_count(count))
    }

    fn summary(&self, processes: u16) -> ProcessSummary {
        let mut summary = ProcessSummary { first: 1, ..ProcessSummary::default() };
        for entry in &self.tip().chain {
            let settled = self.committed.chain.contains(entry);
            summary.cells.push(LogCell { text: content(entry), tint: entry.view, settled });
        }
        if let Some((label, members)) = self.collected() {
            let (label, have) = (label.to_owned(), members.len() as u16);
            summary.pips.push(QuorumProgress { label, have, of: processes, enough: quorum(processes) });
            summary.quorum = members;
        }
        summary.notes.extend((self.locked.view() > 0).then(|| ("locked", name(&self.locked))));
        summary
    }
}

impl HotStuff {
    /// Latest block that it has voted for or knows to be certified.
    fn tip(&self) -> &Block {
        if self.voted.view() > self.highest.view() { &self.voted } else { &self.highest }
    }

    /// Chain of a block as boxes, each named by its view.
    pub(super) fn cells(&self, block: &Block) -> Vec<HeldCell> {
        let cell = |entry: &Entry| match entry {
            _ if self.committed.chain.contains(entry) => HeldCell::new(entry.view, content(entry)),
            _ if self.locked.chain.last() == Some(entry) => {
                HeldCell::pending(format!("lock {}", entry.view), content(entry))
            }
            _ => HeldCell::pending(entry.view, content(entry)),
        };
        block.chain.iter().map(cell).collect()
    }

    /// What a leader counts in order to begin its view, and from whom it has it.
    fn collected(&self) -> Option<(&'static str, Vec<ProcessId>)> {
        (self.part == Part::Collecting).then(|| match self.voted.view() + 1 == self.view {
            true => ("votes", self.voters(&self.voted)),
            false => ("ask", self.asking_for(self.view)),
        })
    }
}

fn content(entry: &Entry) -> String {
    entry.command.map_or("–".to_owned(), |value| format!("x={value}"))
}

pub(super) fn name(block: &Block) -> Value {
    Value::text(block.name())
}

pub(super) fn chain(block: &Block) -> Value {
    Value::List(block.chain.iter().map(|entry| Value::text(format!("{}: {}", entry.view, content(entry)))).collect())
}

pub(super) fn votes(votes: &Map<ProcessId, Block>) -> Value {
    Value::List(votes.iter().map(|(voter, block)| Value::text(format!("{voter}: {}", block.in_words()))).collect())
}

pub(super) fn new_views(views: &Map<ProcessId, u32>) -> Value {
    Value::List(views.iter().map(|(replica, view)| Value::text(format!("{replica}: {view}"))).collect())
}

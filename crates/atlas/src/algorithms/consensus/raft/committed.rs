//! What is committed, whether any server knows it yet or not.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::Raft;
use super::membership::quorum_index;
use crate::sim::prelude::*;

/// Entries that a majority has stored during the term in which they were created (section 5.4). Copies sent by a later
/// leader do not count: an entry that reaches a majority only through those can still be replaced (Figure 8).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Committed {
    /// Log of the server that completed the last majority. It may go on beyond what is committed.
    pub(super) log: Log,
    /// Number of committed entries.
    pub last_index: u32,
    /// Each term in which entries were committed, with the first index committed in it, in order.
    pub term_starts: Rc<Vec<(u32, u32)>>,
}

/// Nothing reads the rest of the log, so it doesn't tell states apart.
impl Hash for Committed {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.last_index, self.log.prefix_digest(self.last_index), &self.term_starts).hash(state);
    }
}

impl Committed {
    /// Index up to which entries are committed by now, if this server has just completed a majority.
    pub(super) fn new_commit_index(&self, server: &Raft, view: &GlobalState<'_, Raft>) -> Option<u32> {
        let (term, last_index) = (server.current_term, server.log.last_index());
        // Where servers join and leave, only their leader knows who decides.
        if !server.has_fixed_members() || last_index <= self.last_index || server.log.last_term() != term {
            return None;
        }
        let log_end =
            |server_term: u32, log: &Log| (server_term == term && log.last_term() == term).then(|| log.last_index());
        let log_ends = ProcessId::all(view.count()).filter_map(|id| match view.process(id) {
            Some(raft) => log_end(raft.current_term, &raft.log),
            None => {
                let stable = view.stable(id);
                log_end(stable.current_term, &stable.log)
            }
        });
        // Count first: this runs after every write to stable storage, and usually too few servers have new entries.
        let majority = usize::from(view.majority());
        let new_ends = log_ends.filter(|log_end| *log_end > self.last_index);
        if new_ends.clone().count() < majority { None } else { quorum_index(majority, new_ends) }
    }

    /// Notes that entries up to `end` are committed, as a server has them in its `log` during `term`.
    pub fn extend_to(&mut self, log: &Log, term: u32, end: u32) {
        let first_index = self.last_index + 1;
        if log.prefix_digest(self.last_index) == self.log.prefix_digest(self.last_index) {
            self.log = log.clone();
        } else {
            // This server lacks what was committed before.
            self.log.truncate(self.last_index);
            (first_index..=end).filter_map(|index| log.get(index)).for_each(|entry| self.log.push(entry));
        }
        self.last_index = end;
        if self.term_starts.last().is_none_or(|&(committed_in, _)| committed_in < term) {
            Rc::make_mut(&mut self.term_starts).push((term, first_index));
        }
    }
}

/// How many of the first `entry_count` entries were committed before `term`. `term_starts` holds each term with the
/// first index committed in it.
pub(super) fn committed_before(term: u32, entry_count: u32, term_starts: &[(u32, u32)]) -> u32 {
    let later = term_starts.iter().rev().take_while(|&&(committed_in, _)| committed_in >= term).last();
    later.map_or(entry_count, |&(_, first_index)| first_index - 1)
}

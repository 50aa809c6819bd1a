//! What Network draws for a replica: its commands in the colors of their leaders, and the path that its own one takes.

use super::*;
use crate::algorithms::replication::parts::{newest};
use crate::sim::{PartItem, PartSymbol, ProcessParts};

pub(super) fn declare(replica: &EPaxos, parts: &mut ProcessParts, env: &LocalEnv) {
    let fill = match replica.leading.last() {
        None => PartItem::new("replica"),
        Some(attempt) if attempt.ballot.round > 0 => PartItem::new("recovering").symbol(PartSymbol::Question),
        Some(Attempt { phase: Phase::Accept, .. }) => PartItem::new("on the slow path").symbol(PartSymbol::Pause),
        Some(_) => PartItem::new("tries the fast path").symbol(PartSymbol::Play),
    };
    let has_led = replica.vote(Instance { number: 1, leader: env.me }).is_some();
    parts.fill(if has_led { fill.color_of(env.me) } else { fill });

    // The executed commands come first, in their order, and the others are dashed.
    let item = |instance: Instance| {
        let proposal = &replica.vote(instance)?.proposal;
        let dependency = proposal.deps.iter().next_back().map(|other| {
            replica.vote(*other).map_or(other.to_string(), |vote| vote.proposal.command.to_string())
        });
        let note = dependency.map_or("no conflict".to_owned(), |name| format!("needs {name}"));
        Some(PartItem::new(proposal.command).under(note).color_of(instance.leader))
    };
    let waiting: Vec<Instance> = replica.unexecuted().collect();
    let done = replica.executed.len();
    let commands = newest(done + waiting.len(), |index| match index.checked_sub(done) {
        None => item(*replica.executed.get(index)?),
        Some(index) => Some(item(*waiting.get(index)?)?.pending(true)),
    });
    parts.cells("", commands);
    parts.column("replies", "Replies");
}

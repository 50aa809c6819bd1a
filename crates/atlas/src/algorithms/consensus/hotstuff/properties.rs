//! What HotStuff promises.

use super::pacemaker::VIEWS_TO_COMMIT;
use super::*;
use crate::history::counted;

/// What the observer remembers of commits, also of those before a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// Chain that each replica has committed. It only grows, so a replica that goes back on a commit contradicts it.
    committed: Map<ProcessId, Block>,
}

impl Ghost {
    pub(super) fn observe(&mut self, replica: ProcessId, block: &Block) {
        if self.committed.get(&replica).is_none_or(|earlier| block.extends(earlier)) {
            self.committed.insert(replica, block.clone());
        }
    }
}

type Global<'a> = GlobalState<'a, HotStuff>;

pub fn all() -> &'static [Property<HotStuff>] {
    const {
        &[
            Property::always("agreement", "For any two committed blocks, one extends the other.", agreement)
                .with_label("replicas commit the same chain")
                .with_evidence(agreement_evidence)
                .under(Synchrony::Asynchronous, FailureModel::Byzantine),
            Property::always(
                "one certificate per view",
                "At most one block is certified in each view.",
                one_certificate,
            )
            .with_label("one certified block per view")
            .under(Synchrony::Asynchronous, FailureModel::Byzantine),
            Property::eventually(
                "every command is executed",
                "Once four consecutive views succeed, a correct replica executes every command that it knows \
                 about.",
                every_command_executed,
            )
            .with_label("every command is executed"),
        ]
    }
}

fn is_correct(global: &Global<'_>, id: ProcessId) -> bool {
    global.is_correct(id) && global.process(id).is_some_and(|replica| replica.part != ReplicaRole::Gone)
}

/// The correct replica that handled the last event, and one that has committed a conflicting block. A liar's commits
/// count too, because only its messages are forged.
fn conflict<'a>(global: &Global<'a>) -> Option<[(ProcessId, &'a Block); 2]> {
    let (id, HotStuff { committed: own_block, .. }) = global.touched().filter(|(id, _)| global.is_correct(*id))?;
    let rivals =
        global.ghost().committed.iter().filter(|(_, block)| !own_block.extends(block) && !block.extends(own_block));
    let (&other, block) = rivals.min_by_key(|(other, _)| (!global.is_correct(**other), **other == id))?;
    Some([(id, own_block), (other, block)])
}

fn agreement(global: &Global<'_>) -> Option<Violation> {
    let [(id, own_block), (other, rival)] = conflict(global)?;
    let sentence = format!(
        "{id} committed {}, but {other} committed {} on another branch",
        own_block.description(),
        rival.description()
    );
    Some(Violation { process: Some(id), variable: "committed", sentence })
}

fn agreement_evidence(global: &Global<'_>) -> Evidence {
    let pair = conflict(global).map(|[(id, _), (other, _)]| (id, other)).filter(|(id, other)| id != other);
    let committed_chains =
        global.live().map(|(id, replica)| (id, Holdings::cells(replica.cells(&replica.committed)))).collect();
    Evidence { heading: "committed chains".to_owned(), values_read: committed_chains, ..Evidence::between(pair) }
}

fn one_certificate(global: &Global<'_>) -> Option<Violation> {
    let (id, HotStuff { highest, .. }) = global.touched()?;
    let is_rival = |block: &Block| !block.extends(highest) && block.entry_of(highest.view()).is_some();
    let (other, _) = global.live().find(|(_, other)| is_rival(&other.highest))?;
    let sentence = format!("{id} and {other} have certificates for different blocks in view {}", highest.view());
    Some(Violation { process: Some(id), variable: "highest", sentence })
}

fn every_command_executed(global: &Global<'_>) -> LivenessProgress {
    let correct = || global.live().filter(|(id, _)| is_correct(global, *id));
    let Some((id, command)) = correct().find_map(|(id, replica)| Some((id, replica.pending.first()?))) else {
        return LivenessProgress::Reached;
    };
    let (correct_count, needed_count) = (correct().count(), quorum_size(global.count()));
    if correct_count < usize::from(needed_count) {
        let replicas_are = counted(correct_count, "replica is", "replicas are");
        return LivenessProgress::Blocked(format!("{replicas_are} correct, but a quorum requires {needed_count}"));
    }
    let has_correct_leader = |view| is_correct(global, global.options().leader(view, global.count()));
    let views_per_rotation = u32::from(global.count()) * global.options().views_per_leader;
    if !(1..=views_per_rotation).any(|first| (first..first + VIEWS_TO_COMMIT).all(has_correct_leader)) {
        return LivenessProgress::Blocked("there are never four consecutive views with correct leaders".to_owned());
    }
    LivenessProgress::NotYet(format!("{id} has not executed x={command}"))
}

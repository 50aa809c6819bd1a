//! What HotStuff promises.

use super::pacemaker::VIEWS_TO_COMMIT;
use super::*;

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
            Property::always("agreement", "Of any two committed blocks, one extends the other.", agreement)
                .with_label("all must commit the same chain")
                .with_evidence(two_chains)
                .under(Synchrony::Asynchronous, FailureModel::Byzantine),
            Property::always("one certificate per view", "No two blocks of one view are certified.", one_certificate)
                .with_label("one certified block per view")
                .under(Synchrony::Asynchronous, FailureModel::Byzantine),
            Property::eventually(
                "every command is executed",
                "A correct replica executes each command that it knows, once four views in a row go well.",
                every_command_executed,
            )
            .with_label("every command is executed"),
        ]
    }
}

fn is_correct(all: &Global<'_>, id: ProcessId) -> bool {
    all.is_correct(id) && all.process(id).is_some_and(|replica| replica.part != Part::Gone)
}

/// The correct replica that has just moved, and one that has committed a conflicting block. A liar's commits count too, because
/// only its messages are forged.
fn conflict<'a>(all: &Global<'a>) -> Option<[(ProcessId, &'a Block); 2]> {
    let (id, HotStuff { committed: own, .. }) = all.touched().filter(|(id, _)| all.is_correct(*id))?;
    let rivals = all.ghost().committed.iter().filter(|(_, block)| !own.extends(block) && !block.extends(own));
    let (&other, block) = rivals.min_by_key(|(other, _)| (!all.is_correct(**other), **other == id))?;
    Some([(id, own), (other, block)])
}

fn agreement(all: &Global<'_>) -> Option<Violation> {
    let [(id, own), (other, rival)] = conflict(all)?;
    let sentence = format!("{id} commits {}, and {other} {} of another branch", own.in_words(), rival.in_words());
    Some(Violation { process: Some(id), variable: "committed", sentence })
}

fn two_chains(all: &Global<'_>) -> Evidence {
    let pair = conflict(all).map(|[(id, _), (other, _)]| (id, other)).filter(|(id, other)| id != other);
    let read = all.live().map(|(id, replica)| (id, Holdings::cells(replica.cells(&replica.committed)))).collect();
    Evidence { heading: "what each has committed".to_owned(), values_read: read, ..Evidence::between(pair) }
}

fn one_certificate(all: &Global<'_>) -> Option<Violation> {
    let (id, HotStuff { highest, .. }) = all.touched()?;
    let is_rival =
        |block: &Block| block.chain.iter().any(|entry| entry.view == highest.view()) && !block.extends(highest);
    let (other, _) = all.live().find(|(_, other)| is_rival(&other.highest))?;
    let sentence = format!("{id} and {other} have certificates for different blocks of view {}", highest.view());
    Some(Violation { process: Some(id), variable: "highest", sentence })
}

fn every_command_executed(all: &Global<'_>) -> LivenessProgress {
    let correct = || all.live().filter(|(id, _)| is_correct(all, *id));
    let Some((id, command)) = correct().find_map(|(id, replica)| Some((id, replica.pending.first()?))) else {
        return LivenessProgress::Reached;
    };
    let (have, need) = (correct().count(), quorum(all.count()));
    if have < usize::from(need) {
        return LivenessProgress::Blocked(format!("{have} replicas are correct, and it takes {need}"));
    }
    let is_well_led = |view| is_correct(all, all.options().leader(view, all.count()));
    let rotation = u32::from(all.count()) * all.options().views_per_leader;
    if !(1..=rotation).any(|first| (first..first + VIEWS_TO_COMMIT).all(is_well_led)) {
        return LivenessProgress::Blocked("no four views in a row have correct leaders".to_owned());
    }
    LivenessProgress::NotYet(format!("{id} has not executed x={command}"))
}

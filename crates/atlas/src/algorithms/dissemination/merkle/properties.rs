//! What anti-entropy with Merkle trees promises.

use super::{Merkle, Store, Version, tree};
use crate::sim::prelude::*;

/// The newest version that each replica has had of each key, and the first that was lost.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    newest_versions: Map<(ProcessId, u32), Version>,
    first_regression: Option<(ProcessId, u32)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, store: &Store) {
        for (key, version) in store.iter() {
            let newest = self.newest_versions.get_or_insert_with((process, *key), || *version);
            if *newest > *version {
                self.first_regression.get_or_insert((process, *key));
            }
            *newest = (*newest).max(*version);
        }
    }
}

pub fn all() -> &'static [Property<Merkle>] {
    const {
        &[
            Property::always(
                "same root, same entries",
                "Two replicas whose trees have the same root hash contain the same entries.",
                same_root,
            )
            .with_label("equal roots mean equal replicas"),
            Property::always(
                "nothing newer is lost",
                "No replica replaces an entry with an older version.",
                nothing_lost,
            )
            .with_label("no entry reverts to an old version"),
            Property::eventually(
                "the copies agree",
                "Once the writes stop, all replicas eventually have the same entries.",
                replicas_agree,
            )
            .with_label("the replicas converge")
            .within(convergence_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, Merkle>;

/// Time until each replica has compared itself with all others, in microseconds.
fn convergence_bound(view: &Global<'_>, delay: u64) -> u64 {
    let options = view.options();
    u64::from(view.count()) * options.period + 2 * u64::from(options.depth + 4) * delay
}

fn same_root(view: &Global<'_>) -> Option<Violation> {
    let (id, touched) = view.touched()?;
    let hides_difference = |(_, other): &(ProcessId, &Merkle)| {
        other.hashes.at(tree::ROOT) == touched.hashes.at(tree::ROOT) && other.store != touched.store
    };
    let (other, _) = view.live().find(hides_difference)?;
    let sentence = format!("{id} and {other} have the same root hash but different entries");
    Some(Violation { process: Some(id), variable: "root", sentence })
}

fn nothing_lost(view: &Global<'_>) -> Option<Violation> {
    let (id, key) = view.ghost().first_regression?;
    let sentence = format!("{id} has overwritten key {key} with an older version");
    Some(Violation { process: Some(id), variable: "store", sentence })
}

fn replicas_agree(view: &Global<'_>) -> LivenessProgress {
    let mut live = view.live();
    let Some((first, replica)) = live.next() else { return LivenessProgress::Reached };
    match live.find(|(_, other)| other.store != replica.store) {
        None => LivenessProgress::Reached,
        Some((other, _)) if view.options().period == 0 => {
            LivenessProgress::Blocked(format!("{first} and {other} differ, and anti-entropy runs only on request"))
        }
        Some((other, _)) => LivenessProgress::NotYet(format!("{first} and {other} differ")),
    }
}

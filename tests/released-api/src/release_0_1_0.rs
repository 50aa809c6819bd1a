//! Code that compiled against release 0.1.0 and that the generated list for 0.1.2 doesn't cover.

use orrery::algorithms::consensus::raft::{self, Raft};
use orrery::catalog::Entry;
use orrery::session::Panel;
use orrery::sim::Adaptor;
use orrery::sim::prelude::Algorithm;

const ENTRY: Entry = Entry { card: &Raft::CARD, behaviour: Adaptor::<Raft>::behaviour, scenarios: raft::scenarios };

fn is_for_finding_things(panel: Panel) -> bool {
    matches!(panel, Panel::Gallery | Panel::Palette)
}

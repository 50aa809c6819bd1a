//! What the φ-accrual failure detector promises.

use super::{Options, PhiAccrual};
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<PhiAccrual>] {
    const {
        &[
            Property::eventually(
                "strong completeness",
                "Every live process suspects a crashed process soon after its heartbeats stop.",
                completeness,
            )
            .with_label("every crash is detected")
            .within(|view, delay| 4 * (view.options().period + delay) + 9 * view.options().deviation.max(delay)),
            Property::eventually(
                "eventual accuracy",
                "Once the links are stable, no live process is suspected.",
                accuracy,
            )
            .with_label("false suspicions eventually end")
            .within(|view, delay| 10 * (view.options().period + delay)),
        ]
    }
}

type Global<'a> = GlobalState<'a, PhiAccrual>;

impl PhiAccrual {
    pub(super) fn suspected<'a>(&'a self, options: &Options) -> impl Iterator<Item = ProcessId> + 'a {
        let top_level = options.levels().len() as u32;
        self.others.iter().filter(move |(_, watched)| watched.level == top_level).map(|(process, _)| *process)
    }
}

fn completeness(view: &Global<'_>) -> LivenessProgress {
    let missed_crash = |(id, process): (ProcessId, &PhiAccrual)| {
        let mut crashed = ProcessId::all(view.count()).filter(|other| !view.is_up(*other));
        let missed = crashed.find(|other| !process.suspected(view.options()).any(|suspected| suspected == *other))?;
        Some(format!("{id} doesn’t suspect {missed}, which has crashed"))
    };
    view.live().find_map(missed_crash).map_or(LivenessProgress::Reached, LivenessProgress::NotYet)
}

fn accuracy(view: &Global<'_>) -> LivenessProgress {
    let false_suspicion = |(id, process): (ProcessId, &PhiAccrual)| {
        let suspect = process.suspected(view.options()).find(|other| view.is_up(*other))?;
        Some(format!("{id} suspects {suspect}, which is up"))
    };
    view.live().find_map(false_suspicion).map_or(LivenessProgress::Reached, LivenessProgress::NotYet)
}

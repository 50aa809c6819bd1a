//! Memoized handlers predict the very states that running them gives.

use std::collections::{BTreeSet, VecDeque};

use orrery::catalog;
use orrery::check::{SchedulingMode, SearchQuery, TransitionSystem, WorldSystem};

use super::check::world;

#[test]
fn a_predicted_fingerprint_is_that_of_the_successor() {
    let mut predicted = 0;
    for entry in catalog::ALL {
        let scenarios = (entry.scenarios)();
        let broken = scenarios.iter().find(|scenario| !scenario.plan.variants.is_empty());
        for (scenario, faults) in [(&scenarios[0], "crashes=1,recoveries=1"), (broken.unwrap_or(&scenarios[0]), "")] {
            let start = world(entry, scenario.plan.clone());
            let mut query = SearchQuery::for_property(&start, 0).with_scheduling(&start, SchedulingMode::Free);
            query.budget = query.budget.read(faults).unwrap();
            let mut system = WorldSystem::new(start, query);
            let (mut seen, mut queue) = (BTreeSet::new(), VecDeque::from(system.starts()));
            // Near the start, and far from it.
            while let Some(state) = if seen.len() < 400 { queue.pop_front() } else { queue.pop_back() } {
                let mut choices = Vec::new();
                system.choices(&state, &mut choices);
                for choice in choices {
                    let prediction = system.predict(&state, choice);
                    let next = system.after(&state, choice);
                    let print = next.as_ref().map(|next| system.fingerprint(next));
                    if let Some(prediction) = prediction {
                        assert_eq!(
                            Some(prediction.fingerprint),
                            print,
                            "{} {}: {choice:?}",
                            entry.card.id,
                            scenario.id
                        );
                        predicted += 1;
                    }
                    queue.extend(next.filter(|_| seen.len() < 800 && seen.insert(print)));
                }
            }
        }
    }
    assert!(predicted > 20_000, "only {predicted}");
}

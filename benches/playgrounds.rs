//! What an event costs as a playground goes on: `cargo bench --bench playgrounds`, or `cargo bench --bench playgrounds --
//! paxos` for the algorithms with that in their id.
//!
//! Each number is the mean of the last 500 events before that point, in microseconds. An event should take less than a
//! millisecond up to 20,000 events, so that the page keeps its frame rate.

use std::rc::Rc;
use std::time::{Duration, Instant};

use orrery::catalog;
use orrery::sim::Plan;
use orrery::trace::Recording;
use orrery_core::internal::playground_plan;

const SAMPLE: u32 = 500;
/// A run that takes longer than this to reach the next point isn't measured there.
const PATIENCE: Duration = Duration::from_secs(30);

fn main() {
    let part = std::env::args().skip(1).find(|word| !word.starts_with('-')).unwrap_or_default();
    println!("{:28}    1,000   20,000  100,000", "algorithm");
    for entry in catalog::ALL.iter().filter(|entry| entry.card.id.contains(&part)) {
        let default = Plan::new(entry.card);
        let plan = playground_plan(&*entry.algorithm(&default), default);
        let mut run = Recording::new(entry.algorithm(&plan), Rc::new(plan), Vec::new());
        let costs = [1_000, 20_000, 100_000].into_iter().map_while(|events| micros_per_event(&mut run, events));
        println!("{:28}{}", entry.card.id, costs.map(|micros| format!("{micros:>9}")).collect::<String>());
    }
}

fn micros_per_event(run: &mut Recording, events: u32) -> Option<u128> {
    let began = Instant::now();
    while run.len() < events - SAMPLE {
        (began.elapsed() < PATIENCE && run.record()).then_some(())?;
    }
    let began = Instant::now();
    for _ in 0..SAMPLE {
        // The page still holds the world that it has drawn, so an event has to copy whatever it changes.
        let _drawn = run.head().clone();
        run.record().then_some(())?;
    }
    Some(began.elapsed().as_micros() / u128::from(SAMPLE))
}

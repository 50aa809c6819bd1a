//! What an event costs as a playground goes on: `cargo bench --bench playgrounds`, or `cargo bench --bench playgrounds --
//! paxos` for the algorithms with that in their id.
//!
//! It times the first 2,000 and 20,000 events, best of three runs. If every event costs the same, their ratio is 10, and
//! it should be at most 15. The last column is the mean cost of the next 500 events if each one is drawn. That should be
//! less than a millisecond, so that the page keeps its frame rate.

use std::rc::Rc;
use std::time::{Duration, Instant};

use orrery::catalog::{self, CatalogEntry};
use orrery::sim::Plan;
use orrery::trace::Recording;
use orrery_core::internal::playground_plan;

const SHORT: u32 = 2_000;
const LONG: u32 = 20_000;
const SAMPLE: u32 = 500;
const MAX_RATIO: f64 = 15.0;

fn main() {
    let part = std::env::args().skip(1).find(|word| !word.starts_with('-')).unwrap_or_default();
    let mut slow = Vec::new();
    println!("{:28}{:>12}{:>12}{:>8}{:>12}", "algorithm", "2,000, ms", "20,000, ms", "ratio", "drawn, µs");
    for entry in catalog::ALL.iter().filter(|entry| entry.card.id.contains(&part)) {
        let id = entry.card.id;
        match best_times(entry) {
            Ok(times) => {
                let [short, long, drawn] = times.map(|time| time.as_secs_f64() * 1e3);
                let ratio = long / short;
                println!("{id:28}{short:>12.1}{long:>12.1}{ratio:>8.1}{:>12.0}", drawn * 1e3);
                slow.extend((ratio > MAX_RATIO).then_some(id));
            }
            Err(events) => println!("{id:28}   ends after {events} events"),
        }
    }
    println!("\nAbove {MAX_RATIO}: {}", if slow.is_empty() { "none".to_owned() } else { slow.join(", ") });
}

/// The times of the short run, the long run, and one drawn event, or else the length of a run that ends too early.
fn best_times(entry: &CatalogEntry) -> Result<[Duration; 3], u32> {
    let default = Plan::new(entry.card);
    let plan = Rc::new(playground_plan(&*entry.algorithm(&default), default));
    let mut best = [Duration::MAX; 3];
    for _ in 0..3 {
        let mut run = Recording::new(entry.algorithm(&plan), plan.clone(), Vec::new());
        let began = Instant::now();
        for (best, events) in best.iter_mut().zip([SHORT, LONG]) {
            run.record_to(events);
            *best = began.elapsed().min(*best);
        }

        // The page still holds the world that it has drawn, so an event has to copy whatever it changes.
        let began = Instant::now();
        for _ in 0..SAMPLE {
            let _drawn = run.head().clone();
            if !run.record() {
                return Err(run.len());
            }
        }
        best[2] = best[2].min(began.elapsed() / SAMPLE);
    }
    Ok(best)
}

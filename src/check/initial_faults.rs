//! Faults that a script sets before the first event.

use crate::faults::{Fault, When};
use crate::model::Time;
use crate::sim::{Action, ScriptEntry, Step, World};

/// Applies the entries of the script that configure the system before anything happens: who is byzantine, who omits,
/// who is slow, what the clocks show. Returns the number of events that it took.
pub fn apply_initial_faults(world: &mut World) -> u32 {
    let (mut step, mut events) = (Step::default(), 0);
    while world.next_entry().is_some_and(|entry| is_initial_fault(entry, world.events())) && world.advance(&mut step) {
        events += 1;
    }
    events
}

fn is_initial_fault(entry: &ScriptEntry, events: u32) -> bool {
    let due = match entry.when {
        When::At(at) => at == Time::ZERO,
        When::After(event) => event < events,
        When::Once(_) => false,
    };
    let configures = matches!(
        entry.act,
        Action::Fault(
            Fault::Byzantine { .. }
                | Fault::Omit { .. }
                | Fault::Slow { .. }
                | Fault::StepClock { .. }
                | Fault::SlewClock { .. }
        )
    );
    due && configures
}

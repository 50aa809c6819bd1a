//! What Cristian's synchronisation promises.

use super::{Cristian, SERVER};
use crate::sim::prelude::*;

/// Allowance for rounding: two clock readings and half of RTT are each truncated to whole microseconds.
const ROUNDING_MICROS: u64 = 3;

pub fn all() -> &'static [Property<Cristian>] {
    const {
        &[
            Property::always(
                "reading within its error",
                "When a client accepts a reply, its estimate differs from the server’s clock by at most RTT/2 − d_min, \
                 plus 2ρ·RTT for drift.",
                within_error,
            )
            .with_label("error stays within its bound"),
            Property::always("time never goes back", "No client sets its clock back.", clock_never_set_back)
                .with_label("no clock is set back"),
            Property::eventually(
                "every client reads the time",
                "Every client eventually accepts a reply.",
                every_client_reads,
            )
            .with_label("every client gets the time"),
        ]
    }
}

type Global<'a> = GlobalState<'a, Cristian>;

/// Judged in the step in which the answer was accepted: only then does the clock show what it was set to.
fn within_error(view: &Global<'_>) -> Option<Violation> {
    let (id, process) = view.touched()?;
    let reading =
        process.reading.filter(|reading| view.clock(id).0 == reading.t1.0.saturating_add_signed(reading.stepped))?;
    let server_clock = view.clock(SERVER);
    let error = server_clock.0.abs_diff(reading.target.0);
    if error <= reading.err + ROUNDING_MICROS {
        return None;
    }
    let sentence = format!(
        "{id} estimates {} ± {}, but the server’s clock reads {server_clock}",
        reading.target,
        Time(reading.err)
    );
    Some(Violation { process: Some(id), variable: "target", sentence })
}

fn clock_never_set_back(view: &Global<'_>) -> Option<Violation> {
    let (id, process) = view.touched()?;
    let reading = process.reading.filter(|reading| reading.stepped < 0)?;
    let sentence = format!("{id} set its clock back by {}", Time(reading.stepped.unsigned_abs()));
    Some(Violation { process: Some(id), variable: "gap", sentence })
}

fn every_client_reads(view: &Global<'_>) -> LivenessProgress {
    if !view.is_up(SERVER) {
        return LivenessProgress::Blocked(format!("the time server, {SERVER}, is down"));
    }
    match view.live().find(|(_, process)| !process.is_server && process.reading.is_none()) {
        None => LivenessProgress::Reached,
        Some((id, _)) if view.options().period == 0 && view.is_over() => {
            LivenessProgress::Blocked(format!("{id} hasn’t accepted a reply yet, and periodic requests are turned off"))
        }
        Some((id, _)) => LivenessProgress::NotYet(format!("{id} hasn’t accepted a reply yet")),
    }
}

//! What NTP's offset promises.

use super::{CLIENT, NtpOffset, lead_micros, signed_duration_text};
use crate::sim::prelude::*;

/// Allowance for rounding: the four times and θ are truncated to whole microseconds.
const ROUNDING_MICROS: u64 = 3;

/// A server whose clock is wrong by no more than this, in microseconds, tells the truth.
const MAX_HONEST_ERROR_MICROS: u64 = 50;

pub fn all() -> &'static [Property<NtpOffset>] {
    const {
        &[
            Property::always(
                "offset within half the delay",
                "When a sample is taken, the estimate θ differs from the true offset by at most half the round-trip \
                 delay δ, plus the clocks’ drift during the exchange.",
                within_half_the_delay,
            )
            .with_label("error is at most half the delay"),
            Property::always(
                "most servers are believed",
                "As long as a majority of the servers are correct, the true time is within the interval that the \
                 client has chosen.",
                majority_is_believed,
            )
            .with_label("the interval contains the true time"),
            Property::eventually(
                "the time is found",
                "The client finds an interval that most servers agree on.",
                time_is_found,
            )
            .with_label("the client finds an offset"),
        ]
    }
}

type Global<'a> = GlobalState<'a, NtpOffset>;

fn touched_client<'a>(view: &Global<'a>) -> Option<&'a NtpOffset> {
    view.touched().filter(|(id, _)| *id == CLIENT).map(|(_, client)| client)
}

fn within_half_the_delay(view: &Global<'_>) -> Option<Violation> {
    let client = touched_client(view)?;
    for server in client.servers.keys() {
        // Only the sample of this very step is judged.
        let Some(sample) = client.last_sample(*server).filter(|sample| sample.t4 == view.clock(CLIENT)) else {
            continue;
        };
        let true_offset = lead_micros(view.clock(*server), view.clock(CLIENT));
        let max_drift = view.options().drift * sample.t4.since(sample.t1) / 1_000_000;
        if true_offset.abs_diff(sample.offset) > sample.delay.div_ceil(2) + max_drift + ROUNDING_MICROS {
            let sentence = format!(
                "{server}’s true offset is {}, which is more than δ/2 away from the estimate θ = {}",
                signed_duration_text(true_offset),
                signed_duration_text(sample.offset)
            );
            return Some(Violation { process: Some(CLIENT), variable: "samples (θ, δ)", sentence });
        }
    }
    None
}

fn majority_is_believed(view: &Global<'_>) -> Option<Violation> {
    let client = touched_client(view)?;
    let offset = client.offset?;
    let sampled_servers = || client.servers.iter().filter(|(_, server)| !server.samples.is_empty()).map(|(id, _)| *id);
    let is_honest = |server: &ProcessId| view.clock(*server).0.abs_diff(view.now().0) <= MAX_HONEST_ERROR_MICROS;
    let true_offset = lead_micros(view.now(), view.clock(CLIENT));
    let slack = MAX_HONEST_ERROR_MICROS + ROUNDING_MICROS;
    let is_in_interval = true_offset >= offset.low.saturating_sub_unsigned(slack)
        && true_offset <= offset.high.saturating_add_unsigned(slack);
    if is_in_interval || 2 * sampled_servers().filter(is_honest).count() <= sampled_servers().count() {
        return None;
    }
    let sentence = format!(
        "the client estimates an offset of {} ± {}, but the true offset is {}",
        signed_duration_text(offset.middle()),
        Time(offset.radius()),
        signed_duration_text(true_offset)
    );
    Some(Violation { process: Some(CLIENT), variable: "θ", sentence })
}

fn time_is_found(view: &Global<'_>) -> LivenessProgress {
    let live_server_count = view.live().filter(|(id, _)| *id != CLIENT).count();
    match view.process(CLIENT) {
        None => LivenessProgress::Blocked("the client is down".to_owned()),
        Some(client) if client.offset.is_some() => LivenessProgress::Reached,
        Some(_) if live_server_count == 0 => LivenessProgress::Blocked("every server is down".to_owned()),
        Some(client) if client.servers.values().all(|server| !server.samples.is_empty()) => {
            LivenessProgress::Blocked("there is no offset that a majority of the servers agree on".to_owned())
        }
        Some(_) if view.options().period == 0 && view.is_over() => LivenessProgress::Blocked(
            "too few servers have sent replies that agree, and periodic polling is turned off".to_owned(),
        ),
        Some(_) => LivenessProgress::NotYet("too few servers have sent replies that agree".to_owned()),
    }
}

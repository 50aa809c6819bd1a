//! The Raft cluster on the home page. It opens after a crash and an election, and from then on it only gets writes.

#[cfg(test)]
mod tests;

use std::rc::Rc;

use super::compact_player;
use crate::catalog;
use crate::faults::{Fault, When};
use crate::links::DelayDistribution;
use crate::model::{MILLISECOND, ProcessId, Time};
use crate::player::Player;
use crate::player::run_page::playground::headline::hold;
use crate::scene::input::timestamps::TimestampKind;
use crate::scene::run_view::options::Picture;
use crate::sim::directive::Directive;
use crate::sim::play::main_offer;
use crate::sim::{Action, Plan};
use crate::trace::Recording;

pub const ALGORITHM: &str = "raft";
pub const QUESTION: &str = "Raft: what happens if you crash the leader?";

/// With this seed, A wins the first election and D wins the second.
const SEED: u64 = 6;
const FIRST_LEADER: ProcessId = ProcessId(0);

// The times of the run, ms.
const WRITES_FROM: u64 = 212;
const WRITE_INTERVAL: u32 = 120;
const CRASH_AT: u64 = 251;
/// The second write is on its way to the followers.
const OPENS_AT: u64 = 457;

/// The player of the home page, once Raft has been loaded.
pub fn home_player() -> Option<Player> {
    let entry = catalog::find(ALGORITHM)?;
    let mut plan = Plan::new(entry.card).seed(SEED);
    plan.network.delay = DelayDistribution::Uniform { min: 5 * MILLISECOND, max: 15 * MILLISECOND };
    let offer = main_offer(&*entry.algorithm(&plan))?;
    let at = |millis: u64| When::At(Time(millis * MILLISECOND));
    let plan = plan
        .then(at(WRITES_FROM), Directive::AutomaticRequests { offer, interval_ms: WRITE_INTERVAL }.action())
        .then(at(CRASH_AT), Action::Fault(Fault::Crash { process: FIRST_LEADER }));

    let opens_at = Time(OPENS_AT * MILLISECOND);
    let mut run = Recording::new(entry.algorithm(&plan), Rc::new(plan), Vec::new());
    while run.head().now() < opens_at && run.record() {}
    let past = run.truncated_with(run.last_event_before(opens_at), []);
    let since_crash = past.rows(past.last_event_before(Time(CRASH_AT * MILLISECOND)) + 1, past.last());
    let key_events = since_crash.filter(|(event, row)| row.is_interesting() || *event == past.last());
    let key_events = key_events.map(|(event, _)| event).collect();

    let mut player = compact_player(entry, past, None);
    player.live.as_mut()?.first_view = key_events;
    player.pins.picture = Some(Picture::Timeline);
    player.view.looks.stamp = TimestampKind::Lamport;
    player.playback.waited = opens_at.since(player.world().now());
    player.playback.playing = true;
    hold(&mut player);
    Some(player)
}

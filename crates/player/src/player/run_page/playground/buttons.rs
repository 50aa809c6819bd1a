//! The actions of a playground that take one click, and the process that they aim at.

use crate::sim::directive::Directive;
use crate::sim::play::{default_interval_ms, main_offer};
use crate::trace::target::{main_request, play_target};

use super::clock::{is_full, is_quiet};
use crate::faults::Fault;
use crate::model::{ProcessId, RoleStyle};
use crate::player::interfere::quick_action::crash_action;
use crate::player::interfere::split::default_split;
use crate::player::message::PlayButton;
use crate::player::run_page::menus::choices::{MenuChoice, action_choice};
use crate::player::run_page::menus::requests::{accepted_argument, request_name};
use crate::player::shown::Shown;
use crate::scene::draw::glyph::GlyphKind;
use crate::sim::{Action, ProcessStatus};

/// The intervals that are offered for automatic requests, ms.
pub const INTERVALS_MS: [u32; 11] = [5, 10, 20, 50, 100, 200, 400, 1_000, 2_000, 5_000, 10_000];

/// The menu of requests lists at most this many leaders.
const MAX_RIVALS: usize = 3;
/// It looks for other requests at this many processes.
const MAX_ASKED: u16 = 12;

/// The leader, or whichever process matters most now. It stays the same while the pointer is on the buttons.
pub fn target(shown: &Shown) -> ProcessId {
    let held = shown.live.as_ref().and_then(|live| live.held_target);
    held.unwrap_or_else(|| play_target(shown.recording(), shown.playback.event))
}

/// The target, followed by the other processes that believe they are the leader.
pub(super) fn rivals(shown: &Shown) -> Vec<ProcessId> {
    let (world, target) = (shown.world(), target(shown));
    let leads = |process: &ProcessId| world.style(*process) == RoleStyle::Leader;
    let others =
        ProcessId::all(world.plan().processes).filter(|other| *other != target && leads(&target) && leads(other));
    [target].into_iter().chain(others).take(MAX_RIVALS).collect()
}

/// The processes whose requests the menu lists: the leaders, and as many others as it takes to offer every kind.
pub fn requesters(shown: &Shown) -> Vec<ProcessId> {
    let (world, rivals) = (shown.world(), rivals(shown));
    let others = ProcessId::all(world.plan().processes.min(MAX_ASKED)).filter(|other| !rivals.contains(other));
    let (mut listed, mut covered) = (Vec::new(), Vec::new());
    for process in rivals.iter().copied().chain(others) {
        let offers = world.offers_at(process).map(|(offer, _)| offer);
        let wanted = offers.filter(|offer| rivals.contains(&process) || !covered.contains(offer));
        let accepted: Vec<u8> = wanted.filter(|offer| accepted_argument(shown, process, *offer).is_some()).collect();
        if !accepted.is_empty() {
            listed.push(process);
            covered.extend(accepted);
        }
    }
    // If nobody accepts a request now, the target's refusal says why.
    if listed.is_empty() { rivals } else { listed }
}

/// What the button does now. It is `None` if it can't do anything.
pub fn button(shown: &Shown, button: PlayButton) -> Option<MenuChoice> {
    let world = shown.world();
    let fault = |name: String, icon, fault| action_choice(shown, name, icon, Action::Fault(fault));
    let is_down =
        |process: &ProcessId| world.host(*process).is_some_and(|host| host.status() == ProcessStatus::Crashed);
    let choice = match button {
        PlayButton::PartitionOrHeal if world.cuts().next().is_some() => {
            fault("Heal".to_owned(), GlyphKind::IconRelease, Fault::HealAll)
        }
        PlayButton::PartitionOrHeal => {
            let target = modeled_crash(shown).map_or_else(|| target(shown), |(process, _)| process);
            let group = default_split(shown);
            fault(format!("Partition {}", shown.names().of(target)), GlyphKind::IconKnife, Fault::Isolate { group })
        }
        PlayButton::CrashOrRestart if let Some(process) = from_target(shown).find(is_down) => {
            fault(format!("Restart {}", shown.names().of(process)), GlyphKind::Recover, Fault::Recover { process })
        }
        PlayButton::Crash | PlayButton::CrashOrRestart => {
            let process = from_target(shown).find(|process| !is_down(process))?;
            let (process, crash) = modeled_crash(shown).unwrap_or((process, Action::Fault(Fault::Crash { process })));
            action_choice(shown, format!("Crash {}", shown.names().of(process)), GlyphKind::Crash, crash)
        }
        PlayButton::MainRequest => {
            let request = main_request(shown.recording(), shown.playback.event)?;
            let name = match request {
                Action::Request { process, .. } if rivals(shown).len() > 1 => {
                    format!("{} at {}", request_name(shown, &request), shown.names().of(process))
                }
                _ => request_name(shown, &request),
            };
            action_choice(shown, name, GlyphKind::Invoke, request)
        }
        PlayButton::AutomaticRequests => {
            let usual = || default_interval_ms(&**world.algorithm(), world.plan());
            let interval_ms = world.automatic_requests().map_or_else(usual, |_| 0);
            action_choice(shown, "Automatic requests".to_owned(), GlyphKind::Invoke, request_every(shown, interval_ms)?)
        }
    };
    choice.refusal.is_none().then_some(choice)
}

/// The target, and then all processes in order.
fn from_target(shown: &Shown) -> impl Iterator<Item = ProcessId> {
    [target(shown)].into_iter().chain(ProcessId::all(shown.recording().plan().processes))
}

/// The algorithm's own crash, at the target or else at the first process that is still in service.
pub(crate) fn modeled_crash(shown: &Shown) -> Option<(ProcessId, Action)> {
    let world = shown.world();
    let candidates = [target(shown)].into_iter().chain(ProcessId::all(world.plan().processes.min(MAX_ASKED)));
    let mut crashes = candidates.map(|process| (process, crash_action(shown, process)));
    crashes.find(|(_, crash)| matches!(crash, Action::Request { .. }) && world.refusal(crash).is_none())
}

/// Whether a process may yet accept the main request, if none does now.
pub fn can_await_request(shown: &Shown) -> bool {
    !shown.recording().algorithm().offers().is_empty() && !is_quiet(shown) && !is_full(shown)
}

/// The action that sends the main request at this interval from now on. An interval of 0 stops that.
pub fn request_every(shown: &Shown, interval_ms: u32) -> Option<Action> {
    let world = shown.world();
    let offer = world.automatic_requests().map(|(offer, _)| offer).or_else(|| main_offer(&**world.algorithm()))?;
    Some(Directive::AutomaticRequests { offer, interval_ms }.action())
}

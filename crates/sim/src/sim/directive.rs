//! Directives: the steps that let time pass, change a link, switch automatic requests, prescribe a random draw, redirect
//! a request of the script, or mark an endless loop.

use std::rc::Rc;

use super::action::{Action, Refusal};
use super::automatic::Generator;
use super::draw::{self, DrawOutcome};
use super::link_change::LinkChange;
use super::scaled;
use super::step::{Cause, EventKind, NO_PROCESS, Step};
use super::stored_action::StoredAction;
use super::world::World;
use crate::model::{MILLISECOND, ProcessId, ProcessNames, SECOND, Time, digest_of};

/// The greatest number of prescribed draws that can wait to be made.
const MAX_PRESCRIBED: usize = 4_096;

/// The longest wait, which is 100 years.
pub const MAX_WAIT: u64 = 36_500 * DAY;
const DAY: u64 = 24 * HOUR;
const HOUR: u64 = 3_600 * SECOND;

/// A step that is neither an event of the algorithm nor a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Directive {
    /// Lets time pass while nothing else happens. A wait of more than 71 minutes is saved as `saved_wait` says.
    Wait { micros: u64 },
    /// Prescribes a draw in the next handler of the process.
    Draw(ProcessId, DrawOutcome),
    /// Prescribes a draw that the process makes when it starts. It belongs at the beginning of a plan's script, and it
    /// isn't an event.
    InitialDraw(ProcessId, DrawOutcome),
    /// Marks the state to which an endless loop returns.
    LoopStarts,
    /// Ends the run, because it would repeat the steps since the mark forever. It is refused in any other state.
    LoopRepeats,
    /// Ends the run in the same way, although counters have grown since the mark or later random draws may differ. The
    /// checker has proved that neither can end the loop. It is refused if the states differ in anything else.
    LoopContinues,
    /// Makes a link slower or lossy from now on, in place of any earlier change.
    Link { from: ProcessId, to: ProcessId, both: bool, change: LinkChange },
    /// Makes requests of this kind at regular intervals from now on. An interval of 0 turns them off.
    AutomaticRequests { offer: u8, interval_ms: u32 },
    /// Makes a request that the script had to skip, at this process. The event is the script's, whoever decides on it.
    Redirect { entry: u32, to: ProcessId },
}

/// What directives have prescribed for later steps.
#[derive(Clone, Default)]
pub(super) struct Directions {
    draws: Vec<(ProcessId, DrawOutcome)>,
    /// The fingerprint of the state at the start of a loop.
    loop_start: Option<u64>,
    /// The fingerprint of that state without its numbers.
    loop_shape: Option<u64>,
    /// The directed links that differ from the plan, in order.
    pub links: Vec<(ProcessId, ProcessId, LinkChange)>,
    pub generator: Option<Generator>,
}

impl Directions {
    /// Fingerprint of the prescribed draws and of the start of a loop, unless there are none.
    pub(super) fn fingerprint(&self) -> Option<u64> {
        let has_any = !self.draws.is_empty() || self.loop_start.is_some();
        has_any.then(|| digest_of(&(&self.draws, self.loop_start, self.loop_shape)))
    }
}

impl Directive {
    /// The action that carries out this directive. Its numbers are rounded as a file would round them, so that a saved
    /// run is the same run.
    pub fn action(self) -> Action {
        StoredAction::from(Action::Directive(self)).into()
    }

    /// The directive as a clause, such as "time advances by 500 ms".
    pub fn to_text(self, names: ProcessNames<'_>) -> String {
        match self {
            Directive::Wait { micros } => format!("time advances by {}", wait_text(micros)),
            Directive::Draw(process, DrawOutcome::Number(number)) => {
                format!("{} is about to draw the random number {number}", names.of(process))
            }
            Directive::Draw(process, DrawOutcome::DelayNumber(number)) => {
                format!("{} is about to draw {} for a delay", names.of(process), delay_text(number))
            }
            Directive::Draw(process, DrawOutcome::Element(position) | DrawOutcome::DelayElement(position)) => {
                format!("{} is about to choose option {}", names.of(process), u64::from(position) + 1)
            }
            Directive::InitialDraw(process, DrawOutcome::Number(number)) => {
                format!("{} draws the random number {number} when it starts", names.of(process))
            }
            Directive::InitialDraw(process, DrawOutcome::DelayNumber(number)) => {
                format!("{} draws {} for a delay when it starts", names.of(process), delay_text(number))
            }
            Directive::InitialDraw(process, DrawOutcome::Element(position) | DrawOutcome::DelayElement(position)) => {
                format!("{} chooses option {} when it starts", names.of(process), u64::from(position) + 1)
            }
            Directive::LoopContinues => {
                "only counters and random draws can differ from here on, so the loop never ends".to_owned()
            }
            Directive::LoopStarts => "an endless loop starts here".to_owned(),
            Directive::LoopRepeats => {
                "the system is back where the loop started, so these steps repeat forever".to_owned()
            }
            Directive::Link { from, to, both: true, change } => {
                format!("the link between {} and {} {change}", names.of(from), names.of(to))
            }
            Directive::Link { from, to, both: false, change } => {
                format!("the link from {} to {} {change}", names.of(from), names.of(to))
            }
            Directive::Redirect { to, .. } => format!("a request of the script goes to {}", names.of(to)),
            Directive::AutomaticRequests { interval_ms: 0, .. } => "automatic requests stop".to_owned(),
            Directive::AutomaticRequests { interval_ms, .. } => {
                format!("a request now arrives automatically every {}", Time(u64::from(interval_ms) * MILLISECOND))
            }
        }
    }

    /// A word or two for the diagram.
    pub fn caption(self) -> &'static str {
        match self {
            Directive::Wait { .. } => "time passes",
            Directive::Draw(..) | Directive::InitialDraw(..) => "random draw",
            Directive::LoopStarts => "loop starts",
            Directive::LoopRepeats | Directive::LoopContinues => "repeats forever",
            Directive::Link { change: LinkChange::NONE, .. } => "link back to normal",
            Directive::Link { change: LinkChange { loss_percent: 0, .. }, .. } => "slow link",
            Directive::Link { .. } => "lossy link",
            Directive::AutomaticRequests { interval_ms: 0, .. } => "requests stop",
            Directive::AutomaticRequests { .. } => "automatic requests",
            Directive::Redirect { .. } => "redirected",
        }
    }

    /// The second line of the step's narration.
    pub fn reason(self) -> &'static str {
        match self {
            Directive::Wait { .. } => "The clocks advance, but no message arrives and no timer fires in the meantime.",
            Directive::Draw(..) | Directive::InitialDraw(..) => {
                "The model checker picked one of the possible outcomes of this random draw."
            }
            Directive::LoopStarts => "The next steps lead back to the state that the system is in now.",
            Directive::LoopRepeats => "Nothing new can happen in this loop, so the run is cut off here.",
            Directive::LoopContinues => {
                "The model checker has proved that neither larger counters nor other random draws can end this loop."
            }
            Directive::Link { .. } => "Messages that are already in flight aren’t affected.",
            Directive::AutomaticRequests { interval_ms: 0, .. } => "Requests that are already under way continue.",
            Directive::AutomaticRequests { .. } => "Each request goes to a process that can accept it at that moment.",
            Directive::Redirect { .. } => "The request was refused when it was due.",
        }
    }
}

/// The length that a wait has once it is saved. A wait of hours is rounded up to milliseconds, and one of days to
/// seconds.
pub fn saved_wait(micros: u64) -> u64 {
    if u32::try_from(micros).is_ok() {
        return micros;
    }
    scaled::neighbors(micros.min(MAX_WAIT).cast_signed())[1].cast_unsigned()
}

/// The one or two waits that take exactly this long together, or none if no time is to pass.
pub fn exact_waits(micros: u64) -> impl Iterator<Item = Directive> {
    let micros = micros.min(MAX_WAIT);
    let round =
        if saved_wait(micros) == micros { micros } else { scaled::neighbors(micros.cast_signed())[0].cast_unsigned() };
    [round, micros - round].into_iter().filter(|micros| *micros > 0).map(|micros| Directive::Wait { micros })
}

/// The length of a wait, such as "500 ms" or "2 h 1 ms". It is exact, because the last millisecond is often the point.
pub fn wait_text(micros: u64) -> String {
    if micros < HOUR {
        return match micros % MILLISECOND {
            0 if micros < 10 * SECOND || micros.is_multiple_of(10 * MILLISECOND) => Time(micros).to_string(),
            0 => format!("{}.{:03} s", micros / SECOND, micros % SECOND / MILLISECOND),
            rest if rest.is_multiple_of(100) && micros < 10 * SECOND => Time(micros).to_string(),
            rest => format!("{}.{rest:03} ms", micros / MILLISECOND),
        };
    }
    let mut rest = micros;
    let mut parts = Vec::new();
    for (unit, name) in [(DAY, "d"), (HOUR, "h"), (60 * SECOND, "min"), (SECOND, "s"), (MILLISECOND, "ms"), (1, "µs")]
    {
        if rest >= unit {
            parts.push(format!("{} {name}", rest / unit));
            rest %= unit;
        }
    }
    parts.join(" ")
}

/// A number that was drawn for a delay. A small one is most likely a factor, as in `random(1, 3) * 50 ms`.
pub fn delay_text(number: i64) -> String {
    match u64::try_from(number) {
        Ok(micros @ MILLISECOND..) => wait_text(micros),
        _ => format!("the random number {number}"),
    }
}

impl World {
    /// Takes the initial draws from the beginning of the script.
    pub(super) fn take_initial_draws(&mut self) {
        let plan = self.plan.clone();
        for entry in plan.script.iter().take(MAX_PRESCRIBED) {
            let Some(Directive::InitialDraw(process, outcome)) = entry.act.directive() else {
                break;
            };
            self.directions_mut().draws.push((process, outcome));
            self.script_index += 1;
        }
    }

    /// Prepares the draws of a handler of this process. Returns whether any are prescribed.
    pub(super) fn begin_draws(&mut self, process: ProcessId) -> bool {
        draw::begin_handler(process);
        let outcomes = self.prescribed_draws(process);
        if outcomes.is_empty() {
            return false;
        }
        draw::prescribe(&outcomes);
        self.directions_mut().draws.retain(|(owner, _)| *owner != process);
        true
    }

    fn prescribed_draws(&self, process: ProcessId) -> Vec<DrawOutcome> {
        let Some(directions) = &self.directions else { return Vec::new() };
        directions.draws.iter().filter(|(owner, _)| *owner == process).map(|(_, outcome)| *outcome).collect()
    }

    pub(super) fn directions_mut(&mut self) -> &mut Directions {
        Rc::make_mut(self.directions.get_or_insert_default())
    }

    pub(super) fn directive_refusal(&self, directive: Directive) -> Option<Refusal> {
        let directions = self.directions.as_deref();
        match directive {
            Directive::Wait { .. } | Directive::LoopStarts => None,
            Directive::Draw(process, _) if self.host(process).is_none() => Some(Refusal::NoProcess(process)),
            Directive::Draw(..) => directions
                .is_some_and(|directions| directions.draws.len() >= MAX_PRESCRIBED)
                .then_some(Refusal::Algorithm("too many random values have already been fixed in advance")),
            Directive::InitialDraw(..) => Some(Refusal::Algorithm("the process has already started")),
            Directive::LoopRepeats => (directions.and_then(|directions| directions.loop_start)
                != Some(self.untimed_fingerprint()))
            .then_some(Refusal::Algorithm("the system isn't back where the loop started")),
            Directive::LoopContinues => (directions.and_then(|directions| directions.loop_shape)
                != Some(self.shape_fingerprint(&mut Vec::new())))
            .then_some(Refusal::Algorithm("the system isn't back where the loop started")),
            Directive::Link { from, to, change, .. } => self.link_change_refusal(from, to, change),
            Directive::AutomaticRequests { offer, interval_ms } => self.generator_refusal(offer, interval_ms),
            Directive::Redirect { entry, to } => match self.redirected_request(entry, to) {
                Some(request) if self.skipped_entries().contains(&entry) => self.refusal(&request),
                _ => Some(Refusal::Algorithm("the script hasn't skipped that request")),
            },
        }
    }

    /// Carries out a directive that [`World::directive_refusal`] has allowed.
    pub(super) fn apply_directive(&mut self, directive: Directive, cause: Cause, step: &mut Step) {
        let mut event_process = NO_PROCESS;
        match directive {
            // `World::apply` makes the request instead.
            Directive::Redirect { .. } => {}
            Directive::Wait { micros } => self.now = self.now.after(micros),
            Directive::Draw(process, outcome) | Directive::InitialDraw(process, outcome) => {
                self.directions_mut().draws.push((process, outcome));
                self.host_mut(process).lamport += 1;
                event_process = process;
            }
            Directive::LoopStarts => {
                self.directions_mut().loop_start = Some(self.untimed_fingerprint());
                self.directions_mut().loop_shape = Some(self.shape_fingerprint(&mut Vec::new()));
            }
            Directive::Link { from, to, both, change } => {
                self.change_link(from, to, change);
                if both {
                    self.change_link(to, from, change);
                }
            }
            Directive::AutomaticRequests { offer, interval_ms } => self.set_generator(offer, interval_ms),
            Directive::LoopRepeats | Directive::LoopContinues => {
                self.directions_mut().generator = None;
                self.pending.clear();
                self.hosts.iter_mut().for_each(|host| Rc::make_mut(host).timers.clear());
                self.obstacle_count = self.hosts.iter().map(|host| u32::from(host.paused)).sum();
            }
        }
        self.begin_event(EventKind::Local, event_process, cause, step);
        self.digest.mix(digest_of(&directive));
        self.finish_event(None, step);
    }
}

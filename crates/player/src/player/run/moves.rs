//! Replays the user's moves in a run with other settings or an edited program, each at its simulated time.
//!
//! The moves become decisions of the new run, so they are still the user's, and another change replays them again.

use crate::sim::directive::Directive;

use crate::model::{ProcessId, RoleStyle, Time};
use crate::player::lookup::time_of;
use crate::scene::words::sentence;
use crate::sim::{Action, World, flags};
use crate::trace::{Decision, Recording};

/// A replay may always record this many events, and at most the second number, unless the old run was longer.
const EVENT_LIMITS: (u32, u32) = (20_000, 100_000);
/// Between those limits, the new run may have this many times as many events as the old one.
const MAX_GROWTH: u32 = 20;
/// The notice names this many of the moves that no longer apply.
const MAX_LISTED_MOVES: usize = 5;

/// A position in a run that has a counterpart in any other run.
#[derive(Clone, Copy)]
struct Moment {
    at: Time,
    /// The number of events that have already happened by themselves at that very time.
    rank: usize,
}

impl Moment {
    /// The moment at the time `at` that follows this event.
    fn after(recording: &Recording, event: u32, at: Time) -> Moment {
        let rows = (1..=event).rev().map_while(|event| recording.row(event).filter(|row| row.at == at));
        Moment { at, rank: rows.filter(|row| !row.has(flags::USER)).count() }
    }
}

/// Gives the counterpart of a move in the new run, if it has one.
pub(crate) type Translate<'a> = &'a dyn Fn(&Action) -> Option<Action>;

/// A new run, with the moves of an old one.
pub struct Replay {
    pub recording: Recording,
    /// The event that corresponds to the old playhead.
    pub playhead: u32,
    /// The time from that event to the old run's present, µs. It's 0 if the replay didn't get that far.
    pub waited: u64,
    max_events: u32,
    is_cut_short: bool,
    /// The old and the new leader, for the first request that went to another one than before.
    redirection: Option<(ProcessId, ProcessId)>,
    replayed_count: usize,
    /// A description of each move that no longer applies.
    dropped: Vec<String>,
}

impl Replay {
    /// Continues `start`, which has no events yet, up to the playhead and the last move of `old`. In a playground,
    /// the time `now` may lie after the playhead's event.
    pub fn of(old: &Recording, playhead: u32, now: Time, start: Recording, translate: Translate<'_>) -> Replay {
        let max_events = old.len().saturating_mul(MAX_GROWTH).clamp(EVENT_LIMITS.0, EVENT_LIMITS.1).max(old.len());
        let mut replay = Replay {
            recording: start,
            playhead: 0,
            waited: 0,
            max_events,
            is_cut_short: false,
            redirection: None,
            replayed_count: 0,
            dropped: Vec::new(),
        };
        let (past, future) = old.decisions().split_at(old.decisions().partition_point(|made| made.after < playhead));
        past.iter().for_each(|decision| replay.repeat(old, decision, translate));
        if replay.run_to(Moment::after(old, playhead, now)) {
            replay.waited = now.since(replay.recording.head().now());
        }
        replay.playhead = replay.recording.last();
        future.iter().for_each(|decision| replay.repeat(old, decision, translate));
        replay
    }

    /// Lets the run go on by itself up to this moment. Returns false if that takes too many events.
    fn run_to(&mut self, moment: Moment) -> bool {
        let mut rank = Moment::after(&self.recording, self.recording.last(), moment.at).rank;
        while let Some(next) = self.recording.head().next_event_time()
            && (next < moment.at || next == moment.at && rank < moment.rank)
        {
            if self.recording.len() >= self.max_events || !self.recording.record() {
                self.is_cut_short = true;
                return false;
            }
            rank += usize::from(next == moment.at);
        }
        true
    }

    fn repeat(&mut self, old: &Recording, Decision { after, action }: &Decision, translate: Translate<'_>) {
        let Some(row) = old.row(after + 1) else { return };
        let is_wait = matches!(action, Action::Directive(Directive::Wait { .. }));
        // A wait that only leads up to the next move is made again for that move. One that makes an event late is
        // part of a counterexample.
        if is_wait && old.world_at(*after).next_event_time().is_none_or(|next| next >= row.at) {
            return;
        }
        let is_redirection = matches!(action, Action::Directive(Directive::Redirect { .. }));
        let at = if is_wait { time_of(old, *after) } else { row.at };
        let is_reached = self.run_to(Moment::after(old, *after, at));
        let world = self.recording.head();
        // Messages are numbered on each link, so the same number may now belong to a different one.
        let is_same_message = old.message(row.message).is_none_or(|message| {
            world.message(message.id).is_some_and(|other| message.forged || other.kind == message.kind)
        });
        let applies = |action: &Action| is_reached && is_same_message && world.refusal(action).is_none();
        let translated = translate(action);
        let redirected = translated.iter().flat_map(|action| for_other_leaders(action, &old.world_at(*after), world));
        let Some(action) = translated.iter().cloned().chain(redirected).find(applies) else {
            if is_redirection {
                return;
            }
            let what = sentence::action_in_plan(&**old.algorithm(), old.plan(), action);
            return self.dropped.push(format!("“{what}” at {at}"));
        };
        if let (Some(Action::Request { process: from, .. }), Action::Request { process: to, .. }) =
            (translated, &action)
            && from != *to
        {
            self.redirection.get_or_insert((from, *to));
        }
        let micros = at.since(world.now());
        let wait = (micros > 0).then(|| Directive::Wait { micros }.action());
        let last = self.recording.last();
        let decisions = (last..).zip(wait.into_iter().chain([action]));
        self.recording =
            self.recording.truncated_with(last, decisions.map(|(after, action)| Decision { after, action }));
        self.recording.record_to(last + 2 + u32::from(micros > 0));
        self.replayed_count += usize::from(!is_wait && !is_redirection);
    }

    /// Says that the run restarted, and what became of the moves.
    pub fn notice(&self) -> String {
        let replayed = match (self.replayed_count, self.dropped.len()) {
            (0, _) => String::new(),
            (1, 0) => " and replayed your move".to_owned(),
            (count, 0) => format!(" and replayed your {count} moves"),
            (count, _) => format!(" and replayed {count} of your moves"),
        };
        format!("Orrery restarted the run with the new settings{replayed}.{}", self.losses())
    }

    /// Says what couldn't be carried over, with a space before each sentence. It's empty if everything could.
    pub fn losses(&self) -> String {
        let cut_short = match self.is_cut_short {
            true => format!(" The replay stopped at {} because the run got too long.", self.recording.head().now()),
            false => String::new(),
        };
        let listed = self.dropped[..self.dropped.len().min(MAX_LISTED_MOVES)].join("; ");
        let dropped = match self.dropped.len() {
            0 => String::new(),
            1 => format!(" This move no longer applies: {listed}."),
            2..=MAX_LISTED_MOVES => format!(" These moves no longer apply: {listed}."),
            count => format!(" {count} moves no longer apply. The first few are: {listed}."),
        };
        let redirected = self.redirection.map_or(String::new(), |(from, to)| {
            format!(
                " In the new run, {} wasn't the leader at that point, so your request went to {}.",
                self.recording.names().of(from),
                self.recording.names().of(to)
            )
        });
        cut_short + &redirected + &dropped
    }
}

/// If this is a request to a leader of the old run, the same request to each leader of the new one.
fn for_other_leaders(action: &Action, old: &World, new: &World) -> Vec<Action> {
    let &Action::Request { process, offer, argument } = action else {
        return Vec::new();
    };
    let leads = |world: &World, process: ProcessId| world.style(process) == RoleStyle::Leader;
    let has_lost_lead = leads(old, process) && !leads(new, process);
    let leaders = ProcessId::all(new.plan().processes).filter(|other| has_lost_lead && leads(new, *other));
    leaders.map(|process| Action::Request { process, offer, argument }).collect()
}

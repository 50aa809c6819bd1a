//! Keeps a story's script going after a move: a request that is refused goes to the new leader, or waits its turn.
//!
//! The simulator skips every entry that is refused. Each request that is made after all is a [`Directive::Redirect`]
//! among the run's decisions, so a link replays it without knowing these rules.

use super::ending::PlayedRuns;
use crate::model::{ProcessId, RoleStyle};
use crate::scene::words::narration::request_caption;
use crate::scene::words::sentence;
use crate::sim::directive::Directive;
use crate::sim::{Action, World, flags};
use crate::trace::{Decision, Recording};

/// A script is followed for at most this many events after a move.
const MAX_SCRIPT_EVENTS: u32 = 20_000;
/// After the script's last entry, a request waits for at most this many events.
const MAX_WAITING_EVENTS: u32 = 1_000;
/// The ending has at most this many notes, including the one that counts the rest.
const MAX_NOTES: usize = 4;

/// The events of the user's moves, including those that the recording hasn't reached yet.
pub(crate) fn own_moves(recording: &Recording) -> impl DoubleEndedIterator<Item = u32> {
    let is_own = |decision: &&Decision| {
        !matches!(decision.action.directive(), Some(Directive::Wait { .. } | Directive::Redirect { .. }))
    };
    recording.decisions().iter().filter(is_own).map(|decision| decision.after + 1)
}

/// The event and the process at which this entry of the script is made after all.
fn redirection(recording: &Recording, index: u32) -> Option<(u32, ProcessId)> {
    recording.decisions().iter().find_map(|decision| match decision.action {
        Action::Directive(Directive::Redirect { entry, to }) if entry == index => Some((decision.after + 1, to)),
        _ => None,
    })
}

/// The same recording, with the decisions that redirect its script's requests from its newest event on.
pub(crate) fn with_redirections(recording: Recording) -> Recording {
    let Some(first_move) = recording.decisions().first() else { return recording };
    if !recording.plan().script.iter().any(|entry| entry.act.is_request()) {
        return recording;
    }
    let mut original = recording.truncated_with(first_move.after, []);
    let limit = recording.len() + MAX_SCRIPT_EVENTS;
    while has_entries_left(original.head()) && original.len() < limit && original.record() {}

    // Only a request that the story itself makes is worth waiting for.
    let mut owed: Vec<Owed> = Vec::new();
    for (index, (entry, event)) in (0..).zip(original.plan().script.iter().zip(entry_events(&original))) {
        if let (Action::Request { process, .. }, Some(event)) = (&entry.act, event)
            && event > first_move.after
            && redirection(&recording, index).is_none()
        {
            let is_for_leader = original.world_at(event - 1).style(*process) == RoleStyle::Leader;
            owed.push(Owed { index, process: *process, is_for_leader });
        }
    }

    // Play a copy ahead, and make each of these requests as soon as it has been skipped and a process accepts it.
    let mut ahead = recording.truncated_with(recording.last(), []);
    let mut patience = MAX_WAITING_EVENTS;
    while !owed.is_empty() && patience > 0 && ahead.len() < limit {
        let world = ahead.head().clone();
        let skipped = world.skipped_entries();
        let waiting = skipped.iter().filter_map(|index| owed.iter().find(|request| request.index == *index));
        if let Some((entry, to)) = waiting.into_iter().find_map(|it| Some((it.index, it.receiver(&world)?))) {
            owed.retain(|request| request.index != entry);
            ahead = redirected(ahead, entry, to);
            continue;
        }

        let script = &world.plan().script;
        owed.retain(|it| skipped.contains(&it.index) || world.awaits_turn(it.index, &script[it.index as usize]));
        patience -= u32::from(world.next_entry().is_none());
        if !ahead.record() {
            break;
        }
    }
    recording.truncated_with(recording.last(), ahead.decisions().iter().cloned())
}

/// The run's decisions, with an ordinary request in place of each redirection, which wouldn't survive a new script.
/// The redirection of the entry `edited` is left out, because the new script decides whether and when that is made.
pub(crate) fn without_redirections(recording: &Recording, edited: Option<u32>) -> Vec<Decision> {
    let plain = |decision: &Decision| match decision.action {
        Action::Directive(Directive::Redirect { entry, .. }) if edited == Some(entry) => None,
        Action::Directive(Directive::Redirect { entry, to }) => {
            Some(Decision { after: decision.after, action: recording.head().redirected_request(entry, to)? })
        }
        _ => Some(decision.clone()),
    };
    recording.decisions().iter().filter_map(plain).collect()
}

/// A request of the script that the story makes after the first move.
struct Owed {
    index: u32,
    process: ProcessId,
    is_for_leader: bool,
}

impl Owed {
    /// The process that can take the request now. Of two leaders, it's the one with the higher term.
    fn receiver(&self, world: &World) -> Option<ProcessId> {
        let accepts = |process: &ProcessId| {
            world.redirected_request(self.index, *process).is_some_and(|request| world.refusal(&request).is_none())
        };
        let term = |process: &ProcessId| {
            let state = world.host(*process)?.state.as_deref()?;
            Some(world.algorithm().role_and_badge(state).1?.number)
        };
        let leaders = ProcessId::all(world.plan().processes)
            .filter(|process| self.is_for_leader && world.style(*process) == RoleStyle::Leader);
        Some(self.process).filter(accepts).or_else(|| leaders.filter(accepts).max_by_key(term))
    }
}

/// Lets time pass until the entry is due, and then makes its request at this process.
fn redirected(recording: Recording, entry: u32, to: ProcessId) -> Recording {
    let world = recording.head();
    let due = world.entry_time(entry);
    let micros = world.next_event_time().map_or(due, |next| next.min(due)).since(world.now());
    let wait = (micros > 0).then_some(Directive::Wait { micros });
    let directives = wait.into_iter().chain([Directive::Redirect { entry, to }]);
    let forked =
        directives.map(Directive::action).try_fold(recording.clone(), |fork, action| fork.fork(fork.last(), &action));
    forked.unwrap_or(recording)
}

fn has_entries_left(world: &World) -> bool {
    (0..).zip(&world.plan().script).any(|(index, entry)| world.awaits_turn(index, entry))
}

/// For each entry of the script, the event at which it was made, if it was.
pub(super) fn entry_events(recording: &Recording) -> Vec<Option<u32>> {
    let script = &recording.plan().script;
    let skipped = recording.head().skipped_entries();
    let mut events: Vec<Option<u32>> = (0..script.len() as u32)
        .map(|index| redirection(recording, index).map(|(event, _)| event).filter(|event| *event <= recording.last()))
        .collect();
    for (event, _) in recording.rows(1, recording.last()).filter(|(_, row)| row.has(flags::SCRIPT)) {
        let is_made = |index: &usize| {
            events[*index].is_none()
                && !skipped.contains(&(*index as u32))
                && recording.happens_next(event - 1, &script[*index].act)
        };
        if !events.contains(&Some(event))
            && let Some(index) = (0..script.len()).find(is_made)
        {
            events[index] = Some(event);
        }
    }
    events
}

/// Says which of the story's entries were redirected, were skipped, or are still waiting at the event `end`.
pub(super) fn notes(runs: &PlayedRuns, end: u32) -> Vec<String> {
    let recording = &runs.changed.recording;
    let names = recording.names();
    let skipped = recording.world_at(end).skipped_entries();
    let mut notes = Vec::new();
    for (index, entry) in (0..).zip(&recording.plan().script) {
        let Some(as_written) = runs.original.entry_events[index as usize] else { continue };
        let made_at = runs.changed.entry_events[index as usize];
        let is_made = made_at.is_some_and(|event| event <= end);
        if as_written > runs.story_end && !skipped.contains(&index) {
            continue;
        }

        let what = sentence::action_in_plan(&**recording.algorithm(), recording.plan(), &entry.act);
        notes.push(match (&entry.act, redirection(recording, index).filter(|_| is_made)) {
            (Action::Request { process, .. }, Some((_, to))) if to != *process => {
                let what = request_caption(&runs.original.recording, as_written);
                let [from, to] = [*process, to].map(|process| names.of(process));
                format!("{from} wasn’t the leader this time, so the request “{what}” went to {to}.")
            }
            (_, Some((_, to))) => format!("The request “{what}” waited until {} could accept it.", names.of(to)),
            // The what-if may also end before the entry is due.
            _ if is_made || made_at.is_some() && !skipped.contains(&index) => continue,
            (Action::Request { .. }, _) => format!("The request “{what}” is still waiting."),
            _ => format!("The story’s step “{what}” was skipped because it no longer applies."),
        });
    }

    notes.dedup();
    if notes.len() > MAX_NOTES {
        let rest = notes.drain(MAX_NOTES - 1..).count();
        notes.push(format!("{rest} more of the story’s steps were redirected, were skipped, or are still waiting."));
    }
    notes
}

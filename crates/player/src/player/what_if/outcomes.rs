//! The outcomes of a run after a move: its changes of role, indications, violations, and the answers to its clients.

use super::redirect::entry_events;
use crate::model::{IndicationKind, Map, ProcessId, RoleStyle, digest_of};
use crate::scene::input::incident::{ClientCall, note_calls};
use crate::sim::{Effect, EventKind, flags};
use crate::trace::Recording;

/// A request that is older than this many events at the first move isn't followed.
const MAX_REQUEST_AGE: u32 = 600;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum OutcomeKind {
    Role,
    Indication(IndicationKind),
    /// By the index of the property.
    Violation(u8),
}

pub(super) struct Outcome {
    pub event: u32,
    pub process: ProcessId,
    pub kind: OutcomeKind,
    /// The name of the role, or the indication as a clause, such as "decides 5". An indication's fields can differ in
    /// what nobody would call its outcome, such as a term, so two of them count as equal if they read the same.
    pub text: String,
    pub is_by_leader: bool,
    /// How many times the process has had this outcome before, since the first move.
    repeat: usize,
}

impl Outcome {
    /// Whether it's what the algorithm is for, as opposed to a step on the way there.
    pub(super) fn is_result(&self) -> bool {
        matches!(self.kind, OutcomeKind::Indication(kind) if kind != IndicationKind::Note)
    }

    pub(super) fn is_violation(&self) -> bool {
        matches!(self.kind, OutcomeKind::Violation(_))
    }

    pub(super) fn is_election(&self) -> bool {
        self.kind == OutcomeKind::Indication(IndicationKind::Elected)
    }

    fn identity(&self) -> u64 {
        digest_of(&(self.process, self.kind, &self.text))
    }
}

/// One of the two runs, with what happens in it after the last event that they share.
pub(super) struct PlayedRun {
    pub recording: Recording,
    pub outcomes: Vec<Outcome>,
    pub calls: Vec<ClientCall>,
    /// For each entry of the script, the event at which it's made.
    pub entry_events: Vec<Option<u32>>,
    /// The positions in `outcomes` of the equal ones, by their identity.
    positions: Map<u64, Vec<usize>>,
}

impl PlayedRun {
    pub(super) fn of(recording: Recording, shared: u32) -> PlayedRun {
        let entry_events = entry_events(&recording);
        let mut run =
            PlayedRun { recording, outcomes: Vec::new(), calls: Vec::new(), entry_events, positions: Map::new() };
        for event in shared.saturating_sub(MAX_REQUEST_AGE) + 1..=run.recording.last() {
            run.read(event, event > shared);
        }
        run
    }

    fn read(&mut self, event: u32, has_outcomes: bool) {
        let Some(row) = self.recording.row(event).copied() else { return };
        if row.mark.is_none() && row.kind != EventKind::Request && (!row.is_interesting() || row.kind.is_lost_arrival())
        {
            return;
        }
        let replayed = self.recording.replayed(event);
        note_calls(&mut self.calls, &self.recording, event, &replayed);
        if !has_outcomes {
            return;
        }

        let world = &replayed.after;
        let mut found = Vec::new();
        if row.has(flags::ROLE) && !row.kind.is_fault() {
            found.extend(world.role(row.process).map(|role| (OutcomeKind::Role, role.name.to_owned())));
        }
        for entry in replayed.step.effects.list.iter().take(replayed.step.done) {
            if let Effect::Indicate { indication, mark } = &entry.effect {
                found.push((OutcomeKind::Indication(*mark), world.algorithm().indication(&**indication).2));
            }
        }
        let violations = world.violations().iter().filter(|violation| violation.event == event);
        found.extend(violations.map(|violation| (OutcomeKind::Violation(violation.property), String::new())));

        for (kind, text) in found {
            let is_by_leader = row.role == RoleStyle::Leader;
            let outcome = Outcome { event, process: row.process, kind, text, is_by_leader, repeat: 0 };
            let positions = self.positions.get_or_insert_with(outcome.identity(), Vec::new);
            self.outcomes.push(Outcome { repeat: positions.len(), ..outcome });
            positions.push(self.outcomes.len() - 1);
        }
    }

    pub(super) fn outcomes_at(&self, event: u32) -> impl Iterator<Item = &Outcome> {
        let first = self.outcomes.partition_point(|outcome| outcome.event < event);
        self.outcomes[first..].iter().take_while(move |outcome| outcome.event == event)
    }

    pub(super) fn outcomes_up_to(&self, event: u32) -> &[Outcome] {
        &self.outcomes[..self.outcomes.partition_point(|outcome| outcome.event <= event)]
    }

    /// Where the same process has this outcome of the other run in this one.
    pub(super) fn same(&self, outcome: &Outcome) -> Option<&Outcome> {
        self.outcomes.get(*self.positions.get(&outcome.identity())?.get(outcome.repeat)?)
    }

    /// Like [`PlayedRun::same`], but one leader can stand in for another.
    pub(super) fn equivalent(&self, outcome: &Outcome) -> Option<&Outcome> {
        let stands_in = |other: &&Outcome| {
            let is_alike = outcome.is_by_leader && other.is_by_leader && other.text == outcome.text;
            other.kind == outcome.kind && (outcome.is_election() || is_alike)
        };
        self.same(outcome).or_else(|| self.outcomes.iter().filter(stands_in).nth(outcome.repeat))
    }

    /// The outcome that the same process has in this run in place of this one of the other run, such as another decision.
    pub(super) fn in_place_of(&self, other: &PlayedRun, outcome: &Outcome) -> Option<&Outcome> {
        let is_alike = |it: &&Outcome| (it.process, it.kind) == (outcome.process, outcome.kind);
        let earlier = other.outcomes_up_to(outcome.event).iter().filter(is_alike).count().saturating_sub(1);
        self.outcomes.iter().filter(is_alike).nth(earlier)
    }

    /// The call in this run that has the same request as this one of the other run.
    pub(super) fn same_call(&self, other: &PlayedRun, call: &ClientCall) -> Option<&ClientCall> {
        let entry = other.entry_events.iter().position(|event| *event == Some(call.start));
        match entry {
            Some(entry) => self.calls.iter().find(|own| Some(own.start) == self.entry_events[entry]),
            None => {
                let request = other.recording.act(call.start);
                let earlier = other.calls.iter().filter(|it| it.start < call.start);
                let repeat = earlier.filter(|it| other.recording.act(it.start) == request).count();
                self.calls.iter().filter(|own| self.recording.act(own.start) == request).nth(repeat)
            }
        }
    }
}

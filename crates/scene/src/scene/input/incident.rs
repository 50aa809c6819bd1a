//! What the pictures and the text of a counterexample point out: the violation, the step that matters, the values of
//! the messages, the client operations, and the deliveries that change nothing.

use crate::program::assignment::joined::is_graded_run;
use crate::sim::directive::{Directive, wait_text};
use crate::sim::linearizable::RETRY;
use crate::sim::property_subject::property_subject;
use crate::trace::way_out::{WayOut, last_way_out};

use super::crash_writes::CrashWrites;
use super::scene_input::SceneInput;
use crate::model::ProcessId;
use crate::sim::{
    Action, ClientResponse, Effect, EventKind, EventRow, LivenessProgress, PendingEvent, PropertyKind, PropertyStatus,
    World, flags,
};
use crate::trace::{Recording, ReplayedEvent};

/// Only this many events at the end of a counterexample are examined.
const MAX_EXAMINED_EVENTS: u32 = 2_000;
/// The values on the label of a message take at most this many characters.
const MAX_VALUE_CHARS: usize = 34;

/// How a property fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// The last event violates a safety property.
    Unsafe,
    NeverTrue,
    /// A liveness property was true until this event, and isn't true again.
    TurnsFalse(u32),
    /// A liveness property turns false at this event of an endless loop.
    KeepsTurningFalse(u32),
    /// A liveness property was true once, but the step at which it turned false is unknown or isn't to blame.
    StaysFalse,
}

/// A client's operation, from its request to its answer.
pub struct ClientCall {
    pub process: ProcessId,
    pub start: u32,
    /// The event at which it returns, if it does.
    pub end: Option<u32>,
    /// "returns 0", once it has returned.
    pub outcome: String,
    /// The value that it has returned, if it has one.
    pub result: Option<i64>,
    /// Tells apart several operations that are under way at one process.
    number: Option<u64>,
}

/// A run that ends in a violation.
pub struct Incident {
    /// The name of the violated property.
    pub name: String,
    /// What is wrong at the end.
    pub sentence: String,
    pub failure: Failure,
    pub end: u32,
    /// The last step before which a false liveness property could still have come true.
    pub wrong_step: Option<u32>,
    /// The variables that the property reads, if they are known.
    pub variables: Vec<&'static str>,
    /// The event at which an endless loop starts.
    pub loop_start: Option<u32>,
    pub calls: Vec<ClientCall>,
    /// The deliveries that leave their process as it was, only send messages of which the same is true, and don't
    /// involve a process that the violation is about.
    pub idle: Vec<u32>,
    /// The handlers that a crash cuts off after they have changed a durable variable.
    pub(in crate::scene) crashes: Vec<(u32, CrashWrites)>,
    /// The events that let time pass or mark a loop, each with its caption.
    directives: Vec<(u32, String)>,
    /// The fields of each message as "name=value", with its serial.
    fields: Vec<(u32, Vec<String>)>,
}

impl Incident {
    /// Examines the run up to the event `end`. Returns `None` unless a property is violated there.
    pub fn ending_at(recording: &Recording, end: u32) -> Option<Incident> {
        let world = recording.world_at(end);
        let violated_here = |(property, status): (u8, PropertyStatus)| match status {
            PropertyStatus::Broken { event, violation } if event == end => Some((property, violation.sentence)),
            _ => None,
        };
        let safety = world.violations().iter().find(|violated| violated.event == end);
        let safety = safety.map(|violated| (violated.property, violated.violation.sentence.clone()));
        let (property, sentence) =
            safety.or_else(|| (0..=u8::MAX).zip(world.property_statuses()).find_map(violated_here))?;
        let info = recording.algorithm().properties().get(usize::from(property))?;
        let liveness = (info.kind != PropertyKind::Always).then_some(property);
        let subject = property_subject(&world, property).unwrap_or_default();
        // If something fails to happen, a message that changes nothing may be the very reason. So in that case, a
        // process is only left out if the property is known to be about others.
        let matters = |process: ProcessId| match liveness {
            Some(_) => subject.processes.is_empty() || subject.processes.contains(&process),
            None => subject.has_cases && subject.processes.contains(&process),
        };
        let mut incident = Incident {
            name: info.name.to_owned(),
            sentence,
            failure: Failure::Unsafe,
            end,
            wrong_step: None,
            variables: subject.variables.clone(),
            crashes: Vec::new(),
            loop_start: None,
            calls: Vec::new(),
            idle: Vec::new(),
            directives: Vec::new(),
            fields: Vec::new(),
        };
        incident.examine(recording, liveness, &matters);
        Some(incident)
    }

    fn examine(&mut self, recording: &Recording, liveness: Option<u8>, matters: &dyn Fn(ProcessId) -> bool) {
        let first = self.end.saturating_sub(MAX_EXAMINED_EVENTS).max(recording.first());
        let (mut quiet, mut was_true) = (Vec::new(), false);
        if liveness.is_some() {
            self.failure = if first == 0 { Failure::NeverTrue } else { Failure::StaysFalse };
        }
        for (event, row) in recording.rows(first, self.end) {
            let replayed = recording.replayed(event);
            let directive = recording.act(event).and_then(Action::directive);
            if directive == Some(Directive::LoopStarts) {
                self.loop_start = Some(event);
            }
            self.directives.extend(directive.and_then(|directive| match directive {
                Directive::Wait { micros } => Some((event, format!("{} later", wait_text(micros)))),
                Directive::LoopStarts
                | Directive::LoopRepeats
                | Directive::LoopContinues
                | Directive::Link { .. }
                | Directive::AutomaticRequests { .. } => Some((event, directive.caption().to_owned())),
                Directive::Draw(..) | Directive::InitialDraw(..) | Directive::Redirect { .. } => None,
            }));
            match liveness.and_then(|property| replayed.after.progress(property)) {
                Some(LivenessProgress::Reached) => was_true = true,
                Some(LivenessProgress::NotYet(_)) if std::mem::take(&mut was_true) => {
                    let repeats = self.loop_start.is_some() && event < self.end;
                    self.failure = if repeats { Failure::KeepsTurningFalse(event) } else { Failure::TurnsFalse(event) };
                }
                _ => {}
            }
            self.note_fields(&replayed.after, if event == first { 0 } else { row.first_sent });
            note_calls(&mut self.calls, recording, event, &replayed);
            self.crashes.extend(CrashWrites::of(&replayed, recording.names()).map(|writes| (event, writes)));
            quiet.extend((is_quiet(row, &replayed) && !matters(row.process) && !matters(row.peer)).then_some(event));
        }
        if let Some(property) = liveness {
            self.find_wrong_step(recording, property, first);
        }
        // In an assignment, the step that makes a property false is just the request that the program has to serve.
        let is_graded = recording.plan().program.as_ref().is_some_and(|program| is_graded_run(&program.text));
        if is_graded && first == 0 && matches!(self.failure, Failure::TurnsFalse(_) | Failure::StaysFalse) {
            self.failure = Failure::NeverTrue;
        }
        for event in quiet.into_iter().rev() {
            let is_idle = |serial: u32| recording.message(serial).is_some_and(|sent| self.idle.contains(&sent.ended));
            if self.turning_point() != Some(event) && recording.sent_between(event, event).all(is_idle) {
                self.idle.insert(0, event);
            }
        }
    }

    /// Moves the blame from the step at which a property turned false to a later one, if it could still have recovered.
    fn find_wrong_step(&mut self, recording: &Recording, property: u8, first: u32) {
        let false_since = match self.failure {
            Failure::TurnsFalse(event) => event,
            Failure::NeverTrue | Failure::StaysFalse => first,
            Failure::Unsafe | Failure::KeepsTurningFalse(_) => return,
        };
        let way_out = last_way_out(recording, property, false_since, self.loop_start.unwrap_or(self.end));
        if let WayOut::Before(event) = way_out {
            self.wrong_step = Some(event);
        }
        if way_out != WayOut::Unknown && self.failure != Failure::NeverTrue {
            self.failure = Failure::StaysFalse;
        }
    }

    /// What reaches the disk in this event, as a sentence, if a crash cuts its handler off.
    pub fn disk_sentence(&self, event: u32) -> Option<String> {
        self.crashes.iter().find(|(at, _)| *at == event).map(|(_, writes)| writes.sentence())
    }

    /// The same as words that follow "crashes".
    pub(crate) fn disk_caption(&self, event: u32) -> Option<String> {
        let (_, writes) = self.crashes.iter().find(|(at, _)| *at == event)?;
        Some(if writes.saved.is_empty() {
            "with nothing saved".to_owned()
        } else {
            // Without spaces, a line never breaks between a variable and its value.
            format!("with {} on disk", writes.saved.join(" and ").replace(" = ", "="))
        })
    }

    /// Notes the fields of the messages in flight, from this serial on.
    fn note_fields(&mut self, world: &World, first_serial: u32) {
        for pending in world.pending() {
            if let PendingEvent::Message(message) = &pending.what
                && message.serial >= first_serial
            {
                let fields = world.algorithm().shown_fields(&*message.payload);
                let fields = fields.iter().map(|(name, value)| format!("{name}={}", value.to_text(world.names())));
                self.fields.push((message.serial, fields.collect()));
            }
        }
    }

    /// The event that is to blame for a liveness violation: the wrong step, or else the one that made the property false.
    pub fn turning_point(&self) -> Option<u32> {
        match self.failure {
            Failure::TurnsFalse(event) | Failure::KeepsTurningFalse(event) => Some(event),
            Failure::Unsafe | Failure::NeverTrue | Failure::StaysFalse => self.wrong_step,
        }
    }

    /// The event to highlight while `current` is shown. The last step isn't to blame for a liveness violation.
    pub fn focus(&self, current: u32) -> Option<u32> {
        if current == self.end && self.failure != Failure::Unsafe { self.turning_point() } else { Some(current) }
    }

    /// The operation that returns at this event.
    pub fn returning_at(&self, event: u32) -> Option<&ClientCall> {
        self.calls.iter().find(|call| call.end == Some(event) && !call.outcome.is_empty())
    }

    /// The words that stand at an event, if it is one that the incident points out.
    pub(crate) fn caption(&self, event: u32) -> Option<&str> {
        if self.turning_point() == Some(event) {
            return Some(if self.wrong_step.is_some() { "goes wrong here" } else { "property turns false" });
        }
        let directive = self.directives.iter().find(|(at, _)| *at == event).map(|(_, caption)| caption);
        directive.or(self.returning_at(event).map(|call| &call.outcome)).map(String::as_str)
    }

    /// The labels for a message with this name, from the one with the most values down to the name alone.
    pub(crate) fn labels(&self, serial: u32, name: &str) -> Vec<String> {
        let fields = self.fields.iter().find(|(known, _)| *known == serial).map_or(&[][..], |(_, fields)| fields);
        let mut labels = Vec::new();
        for count in (1..=fields.len()).rev() {
            let values = fields[..count].join(", ");
            if values.chars().count() <= MAX_VALUE_CHARS {
                labels.push(format!("{name}({values}{})", if count < fields.len() { ", …" } else { "" }));
            }
        }
        labels.push(name.to_owned());
        labels
    }
}

/// Adds the operation that begins in this event, and ends those that return in it.
pub fn note_calls(calls: &mut Vec<ClientCall>, recording: &Recording, event: u32, replayed: &ReplayedEvent) {
    let (algorithm, step) = (recording.algorithm(), &replayed.step);
    let (row, process) = (&step.row, step.row.process);
    let indications = step.effects.list.iter().take(step.done).filter_map(|entry| match &entry.effect {
        Effect::Indicate { indication, .. } => Some(&**indication),
        _ => None,
    });
    if let Some(Action::Request { offer, argument, .. }) = recording.act(event)
        && row.kind == EventKind::Request
        && !row.has(flags::IGNORED)
        && algorithm.call(*offer, *argument).is_some()
    {
        let number = indications.clone().find_map(|indication| algorithm.operation(indication));
        // A retry belongs to the operation that it repeats, and gets no answer of its own.
        if number != Some(RETRY) {
            calls.push(ClientCall { process, start: event, end: None, outcome: String::new(), result: None, number });
        }
    }
    for indication in indications {
        let caller = (process, algorithm.operation(indication), None);
        if let Some(ClientResponse::Ends(result)) = algorithm.answer(indication)
            && let Some(call) = calls.iter_mut().find(|call| (call.process, call.number, call.end) == caller)
        {
            (call.end, call.result) = (Some(event), result);
            call.outcome = result.map_or("returns".to_owned(), |value| format!("returns {value}"));
        }
    }
    if row.kind == EventKind::Crash || row.has(flags::CRASHED) {
        // These operations never return, so a later answer must not be taken for theirs.
        let open = calls.iter_mut().filter(|call| call.process == process && call.end.is_none());
        open.for_each(|call| call.end = Some(event));
    }
}

/// Whether the event is a delivery that does nothing but send messages.
fn is_quiet(row: &EventRow, replayed: &ReplayedEvent) -> bool {
    let state = |world: &World| Some(world.host(row.process)?.state.as_ref()?.digest());
    row.kind == EventKind::Deliver
        && !row.has(flags::VIOLATION | flags::CRASHED)
        && replayed.step.effects.list.iter().all(|entry| matches!(entry.effect, Effect::Send { .. }))
        && state(&replayed.before) == state(&replayed.after)
}

impl SceneInput<'_> {
    pub(crate) fn incident(&self) -> Option<&Incident> {
        self.incident.as_deref()
    }

    /// The event that is highlighted as the current one.
    pub(in crate::scene) fn focus(&self) -> Option<u32> {
        self.incident().map_or(Some(self.event), |incident| incident.focus(self.event))
    }

    /// Whether this event is a delivery of a counterexample that has happened and has changed nothing.
    pub(in crate::scene) fn is_idle(&self, event: u32) -> bool {
        event <= self.event && self.incident().is_some_and(|incident| incident.idle.contains(&event))
    }

    /// The client operations of a counterexample that have begun, each with its process and its first and last event.
    pub(in crate::scene) fn call_spans(&self) -> impl Iterator<Item = (ProcessId, u32, Option<u32>)> + '_ {
        let calls = self.incident().map_or(&[][..], |incident| &incident.calls).iter();
        let begun = calls.filter(|call| call.start <= self.event && !self.is_hidden(call.process));
        begun.map(|call| (call.process, call.start, call.end.filter(|end| *end <= self.event)))
    }
}

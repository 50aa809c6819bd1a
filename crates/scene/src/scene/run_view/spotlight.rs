//! The spotlight of a key step: its causes and effects stay at full strength, and the rest of the picture fades.

use super::heading::split_names;
use super::options::{RunOptions, Screen};
use super::outline::Outline;
use super::timeline::arrows::{Fate, known_fate};
use crate::model::ProcessId;
use crate::scene::input::palette::Palette;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::words::generic::message_name;
use crate::sim::{DeliveryStatus, EventKind};
use crate::trace::MessageRow;

/// The opacity of whatever isn't lit, and how long it takes to fade to that.
const FADED_OPACITY: f32 = 0.3;
const FADE_SECONDS: f32 = 0.25;
/// The causes of a step are looked for among this many events before it.
const MAX_EVENTS_READ: u32 = 120;
/// A message is followed back through at most this many others.
const MAX_HOPS: usize = 4;
/// Delayed messages are looked for among this many of the newest faults and results.
const MAX_FAULTS_READ: usize = 48;

/// A story that stands at one of its key steps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spotlight {
    pub event: u32,
    /// What the heading says. The processes and the messages that it names stay lit.
    pub sentence: String,
    /// An ending sums up the whole story, so no process fades there.
    pub ending: Option<StoryEnding>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoryEnding {
    /// The events of the key steps before it, in the order in which the track numbers them.
    pub earlier_steps: Vec<u32>,
    pub recall: Option<Recall>,
    /// Whether its event only happens to be the last one, and isn't a turning point.
    pub is_incidental: bool,
}

/// The earlier key step whose state may be drawn beside an ending.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recall {
    pub event: u32,
    /// Whether the scenario asks for it. Otherwise it's just the previous step.
    pub is_stated: bool,
}

impl StoryEnding {
    /// The number that a key step has on the track.
    pub(super) fn number_of(&self, event: u32) -> Option<usize> {
        self.earlier_steps.iter().position(|step| *step == event).map(|index| index + 1)
    }
}

/// What the spotlight falls on.
pub(super) struct Lit {
    /// The delivered messages that caused the step, starting with its own.
    pub causes: Vec<u32>,
    /// The messages in flight that the step is about, whether it has sent them or they are late.
    pub open_messages: Vec<u32>,
    pub processes: Vec<ProcessId>,
    /// The opacity of everything else.
    pub rest: f32,
}

impl Lit {
    pub(super) fn of(input: &SceneInput<'_>, outline: &Outline, options: &RunOptions) -> Option<Lit> {
        let spotlight = options.spotlight_at(input)?;
        let palette = Palette::of(input);
        let mut causes = causes(input, outline, &palette, spotlight.ending.is_some());

        // A last message or reply would only distract from what an ending says. A longer path is its evidence, unless
        // that is the earlier network beside it.
        let own = causes.first().and_then(|serial| input.recording.message(*serial));
        let is_mentioned = own.is_some_and(|own| is_named(input, own, &spotlight.sentence, &[]));
        let is_distracting = spotlight.ending.as_ref().is_some_and(|ending| {
            let has_room = options.pane.is_none() && options.screen != Screen::Phone;
            let recalls_network = has_room && ending.recall.is_some_and(|recall| recall.is_stated);
            ending.is_incidental && causes.len() <= 2 || recalls_network
        });
        if is_distracting && !is_mentioned {
            causes.clear();
        }
        let mut processes = named_processes(input, &spotlight.sentence);
        let mut open_messages = effects(input, spotlight, &palette, (&causes, &processes));

        processes.extend(input.acting_process());
        open_messages.extend(awaited(input, &spotlight.sentence, (&causes, &processes)));
        for row in causes.iter().chain(&open_messages).filter_map(|serial| input.recording.message(*serial)) {
            processes.extend([row.id.from, row.id.to]);
        }

        // A fault of the whole network is about everybody.
        let fades = spotlight.ending.is_none() && input.acting_process().is_some();
        let held = options.motion.map_or(FADE_SECONDS, |motion| motion.held_seconds_since(input.event));
        let rest = if fades { 1.0 - (1.0 - FADED_OPACITY) * (held / FADE_SECONDS).min(1.0) } else { 1.0 };
        Some(Lit { causes, open_messages, processes, rest })
    }

    pub(super) fn has_message(&self, serial: u32) -> bool {
        self.causes.contains(&serial) || self.open_messages.contains(&serial)
    }

    pub(super) fn opacity_of(&self, process: ProcessId) -> f32 {
        if self.processes.contains(&process) { 1.0 } else { self.rest }
    }
}

/// The message that an event has delivered, with its serial.
pub(super) fn delivered_at(input: &SceneInput<'_>, event: u32) -> Option<(u32, MessageRow)> {
    let serial = input.recording.row(event).filter(|row| row.kind == EventKind::Deliver)?.message;
    let row = input.recording.message(serial)?;
    let is_delivered = matches!(row.fate, DeliveryStatus::Delivered | DeliveryStatus::Ignored);
    (is_delivered && input.viewpoint().is_none_or(|viewpoint| viewpoint.knows(row))).then_some((serial, *row))
}

/// The step's own message, the request that it answers, and the others like it that the process has been counting.
fn causes(input: &SceneInput<'_>, outline: &Outline, palette: &Palette<'_>, is_ending: bool) -> Vec<u32> {
    let Some((serial, own)) = delivered_at(input, input.event) else { return Vec::new() };
    let actor = own.id.to;
    let mut causes = vec![serial];
    let before = |(_, row): &(u32, MessageRow)| delivered_at(input, row.sent).filter(|_| row.sent < row.ended);
    let hops: Vec<(u32, MessageRow)> = std::iter::successors(before(&(serial, own)), before).take(MAX_HOPS).collect();

    // A request may have gone through helpers. An ending also shows the whole way of a message that was passed on.
    let request = hops.iter().position(|(_, hop)| hop.id.from == actor).filter(|_| palette.is_reply(&own));
    let is_passed_on = |(_, hop): &&(u32, MessageRow)| is_ending && hop.kind == own.kind && hop.id.to != actor;
    let count = request.map_or_else(|| hops.iter().take_while(is_passed_on).count(), |index| index + 1);
    causes.extend(hops[..count].iter().map(|(serial, _)| *serial));

    // A process counts from the last time that it had something to say.
    let columns = input.recording.algorithm().view_spec().columns;
    let counts = outline.samples.parts.has_tally || columns.iter().any(|column| !column.counted_kinds.is_empty());
    if !counts && !palette.is_reply(&own) {
        return causes;
    }
    let mut senders = vec![own.id.from];
    for event in (input.event.saturating_sub(MAX_EVENTS_READ)..input.event).rev() {
        let Some(row) = input.recording.row(event).filter(|row| row.at_process() == Some(actor)) else { continue };
        if row.kind.is_fault() || row.sent > 0 && !outline.is_routine(event) {
            break;
        }
        let is_alike = |it: &MessageRow| (it.kind, it.sign) == (own.kind, own.sign) && !palette.is_heartbeat(it);
        let alike = delivered_at(input, event).filter(|(_, it)| is_alike(it) && !senders.contains(&it.id.from));
        if let Some((serial, other)) = alike.filter(|(serial, _)| !causes.contains(serial)) {
            senders.push(other.id.from);
            causes.push(serial);
        }
    }
    causes
}

/// Whether the sentence names a message. If one of the causes is of the same kind, it means that one.
fn is_named(input: &SceneInput<'_>, row: &MessageRow, sentence: &str, causes: &[u32]) -> bool {
    let name = message_name(&**input.recording.algorithm(), row.kind);
    let mut kinds = causes.iter().filter_map(|serial| Some(input.recording.message(*serial)?.kind));
    let spellings = [name.to_owned(), format!("{name}s")];
    !name.is_empty()
        && split_names(sentence, &spellings).iter().any(|(_, is_name)| *is_name)
        && kinds.all(|kind| kind != row.kind)
}

/// What the step has sent, as far as that is its point. An ending only keeps what it names.
fn effects(
    input: &SceneInput<'_>,
    spotlight: &Spotlight,
    palette: &Palette<'_>,
    (causes, named): (&[u32], &[ProcessId]),
) -> Vec<u32> {
    let sent: Vec<u32> = input.recording.sent_between(input.event, input.event).collect();
    let is_all_it_does = causes.is_empty() || sent.len() == 1;
    let matters = |row: &MessageRow| {
        let is_news = spotlight.ending.is_none() && (causes.is_empty() || !palette.is_heartbeat(row));
        is_news && (is_all_it_does || named.contains(&row.id.to)) || is_named(input, row, &spotlight.sentence, causes)
    };
    sent.iter().copied().filter(|serial| input.recording.message(*serial).is_some_and(matters)).collect()
}

/// The earlier messages that the step is about although they haven't arrived: those that a fault has hit, and those
/// that the sentence names.
fn awaited(input: &SceneInput<'_>, sentence: &str, (causes, lit): (&[u32], &[ProcessId])) -> Vec<u32> {
    let (recording, now) = (input.recording, input.event);
    let past = &recording.interesting()[..recording.interesting().partition_point(|event| *event <= now)];
    let faults = past.iter().rev().take(MAX_FAULTS_READ).filter_map(|event| recording.row(*event));
    let delayed = faults.filter(|row| matches!(row.kind, EventKind::Delay | EventKind::Hold)).map(|row| row.message);

    let is_meant = |row: &MessageRow| {
        let touches_lit = lit.contains(&row.id.from) || lit.contains(&row.id.to);
        row.sent < now && touches_lit && is_named(input, row, sentence, causes)
    };
    let recent = recording.sent_between(now.saturating_sub(MAX_EVENTS_READ), now);
    let named = recent.filter(|serial| recording.message(*serial).is_some_and(is_meant));
    let is_in_flight = |it: &u32| recording.message(*it).is_some_and(|row| known_fate(input, row) == Fate::InFlight);
    let mut serials: Vec<u32> = delayed.chain(named).filter(is_in_flight).collect();

    // The step itself may be a loss, or an arrival at a process that is down.
    let own = recording.row(now).filter(|row| recording.message(row.message).is_some());
    serials.extend(own.filter(|_| delivered_at(input, now).is_none()).map(|row| row.message));
    serials
}

/// A sentence may call the process “Server” “the server,” but a letter is only a name as a capital.
fn named_processes(input: &SceneInput<'_>, sentence: &str) -> Vec<ProcessId> {
    let names = input.names().of_first(input.process_count());
    let lowercase = names.iter().filter(|name| name.chars().count() > 2).map(|name| name.to_lowercase());
    let spellings: Vec<String> = names.iter().cloned().chain(lowercase).collect();
    let found = split_names(sentence, &spellings);
    let is_found = |name: &str| found.iter().any(|(piece, is_name)| *is_name && piece.eq_ignore_ascii_case(name));
    ProcessId::all(input.process_count()).zip(&names).filter(|(_, name)| is_found(name)).map(|(it, _)| it).collect()
}

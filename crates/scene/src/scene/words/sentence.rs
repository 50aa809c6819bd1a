//! Every event, message and action in words: for screen readers, the event list, tooltips and the inspector.

use crate::model::compact_sort::compact_sort;
use crate::model::words::listed;
use crate::sim::arguments::arguments_text;
use crate::trace::chosen::chosen_element;
use crate::trace::sent::sent_serials;

use super::fault::{clock_rate_text, clock_step_text, describe_fault};
use super::generic::{message_name, message_noun};
use super::mentions::{self, EventDetails, describe_sends, name_with_verdict, with_receivers};
use super::{knowledge, recorded};
use crate::faults::Fault;
use crate::model::{IndicationKind, ProcessId, ProcessNames};
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::delivery;
use crate::scene::input::scene_input::SceneInput;
use crate::sim::{
    Action, DeliveryStatus, DynAlgorithm, Effect, EventKind, EventRow, MAX_PENDING, Pending, PendingEvent, Plan,
    SentMessage, World, flags,
};
use crate::trace::{MessageRow, Recording, ReplayedEvent};

/// Event as a sentence with its subject, from the row alone: cheap enough for long lists.
pub fn event(recording: &Recording, number: u32) -> String {
    event_with_details(recording, number, &EventDetails::default())
}

/// Like [`event`], with the details that a recording doesn't keep.
pub(super) fn event_with_details(recording: &Recording, number: u32, details: &EventDetails<'_>) -> String {
    let Some(row) = recording.row(number) else { return String::new() };
    if let Some(mut sentence) = recorded::event(recording, row) {
        if row.has(flags::VIOLATION) && recording.algorithm().is_plain_record() {
            sentence.push_str("; the log contradicts itself here");
        }
        return with_full_stop(sentence);
    }
    let names = recording.names();
    let who = names.of(row.process);
    let sent = recording.message(row.message);
    let name = |row: &MessageRow| mentions::name(kind_name(recording, row), details.message.as_ref());
    let name_and_ends =
        |row: &MessageRow| format!("{} from {} to {}", name(row), names.of(row.id.from), names.of(row.id.to));
    let clause = match row.kind {
        EventKind::Start => "Every process starts".to_owned(),
        EventKind::Deliver => {
            let verb = match row.flags & (flags::IGNORED | flags::BUFFERED) {
                0 => "receives",
                flags::BUFFERED => "receives and buffers",
                _ => "receives and ignores",
            };
            let message = sent.map_or(String::new(), |sent| mentions::title(recording, sent, details.message.as_ref()));
            format!("{who} {verb} {message} from {}{}", names.of(row.peer), forced_suffix(row))
        }
        EventKind::Fire => {
            let key = details.timer_key.map_or_else(String::new, |key| format!("[{key}]"));
            format!("{who}'s {}{key} timer fires{}", recording.algorithm().timer_name(row.timer), forced_suffix(row))
        }
        EventKind::LostAtCrashed => {
            let message = sent.map_or(String::new(), name);
            format!("{message} from {} is lost because {who} is down", names.of(row.peer))
        }
        EventKind::Corrupted => {
            let message = sent.map_or(String::new(), name);
            format!("{message} from {} arrives corrupted, so {who} discards it", names.of(row.peer))
        }
        EventKind::Omitted => {
            let message = sent.map_or(String::new(), name);
            format!("{who} misses {message} from {} because of an omission fault", names.of(row.peer))
        }
        EventKind::Drop
        | EventKind::Hold
        | EventKind::Release
        | EventKind::Delay
        | EventKind::Duplicate
        | EventKind::Forge
        | EventKind::Corrupt => {
            let outcome = match row.kind {
                EventKind::Drop => "is dropped",
                EventKind::Hold => "is held back",
                EventKind::Release => "is released",
                EventKind::Delay => "is delayed",
                EventKind::Corrupt => "is corrupted",
                EventKind::Forge => "is forged",
                _ => "is duplicated",
            };
            format!("{} {outcome}", sent.map_or(String::new(), name_and_ends))
        }
        EventKind::Local if let Some(element) = chosen_element(recording, number) => {
            format!("{who} is about to choose {element}")
        }
        _ => recording
            .act(number)
            .map_or(String::new(), |act| action_in_plan(recording.algorithm().as_ref(), recording.plan(), act)),
    };
    let mut sentence = capital(&clause);
    let sent = sent_by(recording, row);
    match row.kind {
        EventKind::Start => sentence.push_str(&initial_sends_suffix(recording, &sent)),
        _ if sent.is_empty() => {}
        EventKind::Deliver => {
            sentence.push_str(&format!(" and sends {}", describe_sends(recording, &sent, &details.sent)))
        }
        // A duplicate is made by the link, not sent by a process.
        EventKind::Duplicate => {}
        // The process is not the subject of the sentence so far, so it is named.
        _ => sentence.push_str(&format!("; {who} sends {}", describe_sends(recording, &sent, &details.sent))),
    }
    if row.has(flags::CRASHED) {
        sentence.push_str(&format!(", and {who} crashes"));
    }
    if row.has(flags::VIOLATION) {
        sentence.push_str(&violation_suffix(recording, number));
    }
    sentence.push('.');
    sentence
}

/// Addition for an event that the script forced before its time.
fn forced_suffix(row: &EventRow) -> &'static str {
    if row.has(flags::SCRIPT) { " (forced by the script)" } else { "" }
}

/// Names of the properties that an event violates.
fn violation_suffix(recording: &Recording, number: u32) -> String {
    let (properties, broken) = (recording.algorithm().properties(), recording.head().violations());
    let of_event = broken.iter().filter(|broken| broken.event == number);
    let violated = of_event.filter_map(|broken| properties.get(usize::from(broken.property)));
    let names: Vec<String> = violated.map(|info| format!("“{}”", info.name)).collect();
    match names.len() {
        0 => "; a property is violated".to_owned(),
        1 => format!("; {} is violated", listed(&names)),
        _ => format!("; {} are violated", listed(&names)),
    }
}

/// The label of an event's mark.
pub fn event_label(input: &SceneInput<'_>, number: u32) -> String {
    format!("Step {number}. {}", event(input.recording, number))
}

/// Sentence for a mark. Crowded pictures store none, so it is made on demand.
pub fn hit(input: &SceneInput<'_>, id: HitTarget) -> String {
    match id {
        HitTarget::Event(number) => event_label(input, number),
        HitTarget::Message(serial) => message(input, serial),
        HitTarget::Process(process) => match input.viewpoint() {
            Some(viewpoint) => knowledge::known_status_line(viewpoint, &input.world, ProcessId(process)),
            None => status_line(&input.world, ProcessId(process)),
        },
        HitTarget::Stack(from, to) => stack(input, ProcessId(from), ProcessId(to)),
        _ => String::new(),
    }
}

/// Messages that processes send at the start. Each process may send some.
fn initial_sends_suffix(recording: &Recording, sent: &[&MessageRow]) -> String {
    match sent {
        [] => String::new(),
        [one] => format!(", and one {} is sent", message_noun(kind_name(recording, one))),
        all if all.iter().all(|message| message.kind == all[0].kind) => {
            format!(", and {} {}s are sent", all.len(), message_noun(kind_name(recording, all[0])))
        }
        all => format!(", and {} messages are sent", all.len()),
    }
}

/// Messages that an event sent.
pub(in crate::scene) fn sent_by<'a>(recording: &'a Recording, row: &EventRow) -> Vec<&'a MessageRow> {
    sent_serials(recording, row).filter_map(|serial| recording.message(serial)).collect()
}

fn kind_name<'a>(recording: &'a Recording, row: &MessageRow) -> &'a str {
    message_name(&**recording.algorithm(), row.kind)
}

/// The sentence for a message on its way, which doesn't give away what will become of it.
pub(crate) fn message_in_flight(input: &SceneInput<'_>, row: &MessageRow) -> String {
    let names = input.names();
    format!(
        "{} from {} to {}, in flight.",
        message_title(input.recording, row),
        names.of(row.id.from),
        names.of(row.id.to)
    )
}

/// Name of a message with its verdict, and whether it is forged.
pub fn message_title(recording: &Recording, row: &MessageRow) -> String {
    mentions::title(recording, row, None)
}

/// The text, with a full stop added unless it ends a sentence already.
pub fn with_full_stop(mut text: String) -> String {
    if !text.ends_with(['.', '?', '!']) {
        text.push('.');
    }
    text
}

/// The text with its first letter in upper case.
pub fn capital(text: &str) -> String {
    let mut text = text.to_owned();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

/// "B's election timer".
pub fn timer(algorithm: &dyn DynAlgorithm, process: ProcessId, timer: u32) -> String {
    format!("{}'s {} timer", algorithm.names().of(process), algorithm.timer_name(timer))
}

/// Action as in [`action`], with both sides of a split network: "split the network: A, B | C, D, E".
pub fn action_in_plan(algorithm: &dyn DynAlgorithm, plan: &Plan, action: &Action) -> String {
    match action {
        Action::Fault(Fault::Isolate { group }) => split(group, plan.processes, algorithm.names()),
        action => self::action(algorithm, action),
    }
}

/// Network split between this group and all others, in words.
pub fn split(group: &[ProcessId], process_count: u16, names: ProcessNames<'_>) -> String {
    let others: Vec<ProcessId> = ProcessId::all(process_count).filter(|other| !group.contains(other)).collect();
    format!("split the network: {} | {}", describe_group(group, names), describe_group(&others, names))
}

/// One side of a split network: the names of its processes, or their number if there are many.
pub(super) fn describe_group(group: &[ProcessId], names: ProcessNames<'_>) -> String {
    if group.len() > 12 { format!("{} processes", group.len()) } else { members(group, names) }
}

/// Action as an imperative without a full stop: "crash A", "deliver A→B #1".
pub fn action(algorithm: &dyn DynAlgorithm, action: &Action) -> String {
    let names = algorithm.names();
    match *action {
        Action::Deliver { message } => format!("deliver {}", message.to_text(names)),
        Action::Fire { process, timer } => match algorithm.recorded() {
            Some(run) => recorded::next(run, process, timer),
            None => format!("fire {}", self::timer(algorithm, process, timer)),
        },
        Action::Directive(directive) => directive.to_text(names),
        Action::Request { process, offer, argument } => {
            let Some(kind) = algorithm.offers().get(usize::from(offer)) else {
                return format!("send a request to {}", names.of(process));
            };
            format!("{}{} at {}", kind.name, arguments_text(algorithm, offer, argument), names.of(process))
        }
        Action::Fault(ref fault) => describe_fault(algorithm, fault),
    }
}

/// “A, B, C”.
pub fn members(group: &[ProcessId], names: ProcessNames<'_>) -> String {
    names.of_each(group).join(", ")
}

/// Message and its fate at this moment, as a sentence.
pub fn message(input: &SceneInput<'_>, serial: u32) -> String {
    let Some(row) = input.recording.message(serial) else { return String::new() };
    let fate = if input.has_ended(row) {
        match row.fate {
            DeliveryStatus::InFlight => "in flight",
            DeliveryStatus::Delivered if delivery::is_held_back(input, row) => {
                "received and buffered, but not delivered yet"
            }
            DeliveryStatus::Delivered => "received",
            DeliveryStatus::Ignored => "received and ignored",
            DeliveryStatus::Lost if input.recording.world_at(row.sent).pending().len() >= MAX_PENDING => {
                "lost because the run reached its limit of pending messages and timers"
            }
            DeliveryStatus::Lost => "lost in transit",
            DeliveryStatus::Cut => "lost because the link is cut",
            DeliveryStatus::ReceiverDown => "lost because the receiver is down",
            DeliveryStatus::Dropped => "dropped",
            DeliveryStatus::Corrupted => "corrupted in transit and discarded",
            DeliveryStatus::Omitted if row.ended == row.sent => "never sent because of an omission fault",
            DeliveryStatus::Omitted => "lost because of an omission fault at the receiver",
        }
    } else if row.sent > input.event {
        "not sent yet"
    } else if let Some(viewpoint) = input.viewpoint() {
        let process = viewpoint.process;
        return format!(
            "{} from {} to {} was sent, but {} can't know whether it arrived.",
            message_title(input.recording, row),
            input.names().of(row.id.from),
            input.names().of(row.id.to),
            input.names().of(process)
        );
    } else {
        match input.world.message(row.id) {
            Some(message) if message.held => "held back",
            Some(message) if message.waits => "waiting until the link heals",
            _ => "in flight",
        }
    };
    format!(
        "{} from {} to {}, {fate}.",
        message_title(input.recording, row),
        input.names().of(row.id.from),
        input.names().of(row.id.to)
    )
}

/// The messages on their way from one process to another: how many of which kind.
pub fn stack(input: &SceneInput<'_>, from: ProcessId, to: ProcessId) -> String {
    let algorithm = &**input.recording.algorithm();
    let kind_on_link = |pending: &Pending| match &pending.what {
        PendingEvent::Message(message) if (message.id.from, message.id.to) == (from, to) => Some(message.kind),
        _ => None,
    };
    let mut flying: Vec<u16> = input.world.pending().iter().filter_map(kind_on_link).collect();
    compact_sort(&mut flying, |item| *item);
    let names: Vec<&str> = flying.iter().map(|kind| message_name(algorithm, *kind)).collect();
    let per_kind: Vec<String> =
        names.chunk_by(|a, b| a == b).map(|same| format!("{} {}", same.len(), same[0])).collect();
    let total = flying.len();
    format!("{total} messages from {} to {}: {}.", input.names().of(from), input.names().of(to), per_kind.join(", "))
}

/// The request of this event without its process: "write x=1".
pub fn request(input: &SceneInput<'_>, number: u32) -> String {
    let Some(Action::Request { offer, argument, .. }) = input.recording.act(number) else { return String::new() };
    match input.recording.algorithm().offers().get(usize::from(*offer)) {
        Some(kind) => kind.name.to_owned() + &arguments_text(&**input.recording.algorithm(), *offer, *argument),
        None => String::new(),
    }
}

/// Changes of one step, sentence by sentence: indications, stored, ignored, sent, timers. Folded, it leaves out the
/// layers below the algorithm.
pub fn changes(replayed: &ReplayedEvent, folded: bool) -> Vec<String> {
    let ReplayedEvent { before, after, step } = replayed;
    let algorithm = after.algorithm();
    let mut sentences = Vec::new();
    let Some(process) = step.row.at_process() else { return sentences };
    let names = replayed.after.names();
    let who = names.of(process);
    if let Some(ignored) = step.effects.ignored {
        sentences.push(format!("{who} ignored it: {}.", ignored.reason));
    }
    if step.row.has(flags::BUFFERED) {
        sentences.push(format!("{who} received the message but buffered it instead of delivering it."));
    }
    let consequence = super::consequence::consequence(replayed);
    sentences.extend(consequence.clone());
    let applied_effects = &step.effects.list[..step.done.min(step.effects.list.len())];
    let mut sent: Vec<(String, Vec<ProcessId>)> = Vec::new();
    for entry in applied_effects.iter().filter(|entry| !folded || entry.layer == 0) {
        match &entry.effect {
            // Already part of the consequence.
            Effect::Indicate { mark, .. } if consequence.is_some() && *mark != IndicationKind::Note => {}
            Effect::Indicate { indication, .. } => {
                sentences.push(format!("{who} {}.", algorithm.indication(&**indication).2));
            }
            Effect::Inner { indication, tell, .. } => {
                let layer = algorithm.layers().get(usize::from(entry.layer)).copied().unwrap_or_default();
                sentences.push(format!("{who} {} ({layer}).", tell(&**indication).2));
            }
            Effect::Store(_) | Effect::Amend(_) => sentences.push(format!("{who} wrote to stable storage.")),
            // In a recorded run, timers only stand for the next event, and the event's sentence names the sends.
            Effect::SetTimer { .. } | Effect::CancelTimer { .. } | Effect::Send { .. }
                if algorithm.recorded().is_some() => {}
            Effect::SetTimer { timer, micros } => {
                let name = algorithm.timer_name(*timer);
                sentences.push(format!("{who} set its {name} timer to {}.", crate::model::Time(*micros)));
            }
            Effect::CancelTimer { timer } => {
                let was_armed = before.host(process).is_some_and(|host| host.timers.iter().any(|t| t.timer == *timer));
                if was_armed {
                    sentences.push(format!("{who} canceled its {} timer.", algorithm.timer_name(*timer)));
                }
            }
            Effect::AdjustClock { micros } => {
                sentences.push(format!("{who} set its clock {}.", clock_step_text(*micros)))
            }
            Effect::SlewClock { ppm: 0 } => sentences.push(format!("{who} stopped adjusting its clock's rate.")),
            Effect::SlewClock { ppm } => {
                sentences.push(format!("{who} adjusted its clock to run {}.", clock_rate_text(*ppm)))
            }
            Effect::Send { to, kind, sign, .. } => {
                let name = name_with_verdict(algorithm.as_ref(), *kind, *sign);
                match sent.last_mut().filter(|(last, _)| *last == name) {
                    Some((_, receivers)) => receivers.push(*to),
                    None => sent.push((name, vec![*to])),
                }
            }
        }
    }
    sentences.extend(sent.into_iter().map(|(name, to)| format!("{who} sent {}.", with_receivers(&name, &to, names))));
    for sent in &step.sent {
        match sent {
            SentMessage { fate: DeliveryStatus::Omitted, .. } => {
                sentences.push(format!(
                    "{who} didn't send the message to {} because of an omission fault.",
                    names.of(sent.id.to)
                ));
            }
            SentMessage { forged: true, .. } => {
                sentences.push(format!(
                    "{who}'s message to {} was replaced with a forgery ({}).",
                    names.of(sent.id.to),
                    name_with_verdict(algorithm.as_ref(), sent.kind, sent.sign)
                ));
            }
            _ => {}
        }
    }
    // A timer that was cancelled twice is told once.
    let mut seen = crate::model::Set::new();
    sentences.retain(|sentence| seen.insert(sentence.clone()));
    if step.row.has(flags::CRASHED) {
        sentences.push(format!("{who} crashed partway through this step, so the rest of the step never happened."));
    }
    if step.row.kind == EventKind::Crash || step.row.has(flags::CRASHED) {
        sentences.extend(crash_losses(replayed, process));
    }
    for violated in &after.violations()[before.violations().len().min(after.violations().len())..] {
        let name = algorithm.properties().get(usize::from(violated.property)).map_or("a property", |info| info.name);
        sentences.push(with_full_stop(format!("Violated: {name}. {}", violated.violation.sentence)));
    }
    sentences
}

/// Losses of a process in a crash: its volatile variables, and what it had written and not synced.
fn crash_losses(replayed: &ReplayedEvent, process: ProcessId) -> Vec<String> {
    let ReplayedEvent { before, after, step } = replayed;
    let (Some(was), Some(is)) = (before.host(process), after.host(process)) else { return Vec::new() };
    let algorithm = after.algorithm();
    let variables = was.state.as_ref().map(|state| algorithm.variables(&**state)).unwrap_or_default();
    let volatile = variables.iter().filter(|variable| !variable.durable).map(|variable| variable.name);
    let written = step.effects.list.iter().take(step.done).rev().find_map(|entry| match &entry.effect {
        Effect::Store(stable) => Some(&**stable),
        _ => None,
    });
    let written = algorithm.stable_variables(written.or(was.stable.as_deref()));
    let surviving = algorithm.stable_variables(is.stable.as_deref());
    let unsynced = written.iter().zip(&surviving).filter(|(was, is)| was.value != is.value).map(|(was, _)| was.name);
    let loss_sentence = |names: Vec<&str>, what: &str| {
        (!names.is_empty())
            .then(|| format!("{} loses {what}: {}.", replayed.after.names().of(process), names.join(", ")))
    };
    let volatile = loss_sentence(volatile.collect(), "its in-memory state");
    let unsynced = (after.plan().sync_every > 0).then(|| loss_sentence(unsynced.collect(), "its unsynced writes"));
    volatile.into_iter().chain(unsynced.flatten()).collect()
}

/// The state of a process in one line, for announcements: "D: leader, T2".
pub fn status_line(world: &World, process: ProcessId) -> String {
    format!("{}: {}", world.names().of(process), condition(world, process))
}

/// State of a process without its name: role and badge, and whether it lies.
pub fn condition(world: &World, process: ProcessId) -> String {
    let is_byzantine = world.host(process).is_some_and(|host| host.state.is_some() && host.is_byzantine());
    role_and_badge(world, process) + if is_byzantine { ", Byzantine" } else { "" }
}

/// State of a process without the facts that only an observer of the whole run knows: role and badge.
pub fn role_and_badge(world: &World, process: ProcessId) -> String {
    let Some(host) = world.host(process) else { return String::new() };
    let Some(state) = &host.state else { return "crashed".to_owned() };
    let role = match world.algorithm().role(&**state).name {
        // Processes of a record have a role only if somebody has given them one.
        "" => "up",
        name => name,
    };
    match world.algorithm().badge(&**state) {
        Some(badge) => format!("{role}, {}{}", badge.letter, badge.number),
        None => role.to_owned(),
    }
}

//! Narrates the events that any run can have, such as faults, and steps that an algorithm says nothing about.

use crate::model::compact_sort::compact_sort;
use crate::model::words::listed;
use crate::sim::directive::Directive;

use super::fault::{clock_rate_text, clock_step_text};
use super::narration::{MAX_REASON_CHARS, request_caption};
use super::sentence;
use super::telling::{MAX_SENTENCE_CHARS, has_new_disk};
use crate::faults::{ByzantineStrategy, Fault};
use crate::links::CutPolicy;
use crate::model::{IndicationKind, ProcessId, ProcessNames};
use crate::scene::input::crash_writes::CrashWrites;
use crate::sim::{Action, DynAlgorithm, EventKind, EventRow, NO_PROCESS, Narration, flags};
use crate::trace::{Recording, ReplayedEvent};

/// A sentence names at most this many processes, and counts them if there are more.
const MAX_NAMED: usize = 5;

const LOSES_MEMORY: &str =
    "It loses its in-memory state. The data on its disk survives but is unavailable until it recovers.";
const LOSES_EVERYTHING: &str = "It stores nothing on disk, so all of its state is lost.";

/// The name under which the run view shows this kind of message.
pub fn message_name(algorithm: &dyn DynAlgorithm, kind: u16) -> &str {
    let name = algorithm.kinds().get(usize::from(kind)).map_or("a message", |kind| kind.name);
    algorithm.view_spec().message(name).map_or(name, |label| label.name)
}

/// A kind of message as a singular noun, such as "VOTE message". It takes an "s" in the plural.
pub(super) fn message_noun(name: &str) -> String {
    if name.eq_ignore_ascii_case("message") {
        "message".to_owned()
    } else if name.ends_with(" message") {
        name.to_owned()
    } else {
        format!("{name} message")
    }
}

pub(in crate::scene) fn noun_of_kind(recording: &Recording, kind: u16) -> String {
    message_noun(message_name(&**recording.algorithm(), kind))
}

pub(in crate::scene) fn narrate(
    recording: &Recording,
    event: u32,
    row: &EventRow,
    replayed: &ReplayedEvent,
) -> Narration {
    let specific = match row.kind {
        _ if row.has(flags::CRASHED) => Some(crash_in_handler(recording, event, row, replayed)),
        EventKind::Cut | EventKind::Heal => network_fault(recording, event),
        EventKind::Byzantine => byzantine_fault(recording, event),
        EventKind::Local => directive_of(recording, event)
            .map(|directive| Narration::new(sentence::event(recording, event), directive.reason())),
        _ => process_fault(recording, event, row)
            .or_else(|| message_fault(recording, row))
            .or_else(|| ignored(recording, row, replayed)),
    };
    specific.unwrap_or_else(|| {
        let mut narration = Narration::new(sentence::event(recording, event), "");
        narration.is_generated = true;
        narration
    })
}

/// A word or two for an event that the algorithm has no caption for.
pub(super) fn caption(recording: &Recording, event: u32, row: &EventRow) -> String {
    let caption = match row.kind {
        EventKind::Request if row.has(flags::CRASHED) => {
            return format!("{}, then crashes", request_caption(recording, event));
        }
        EventKind::Fire if row.has(flags::CRASHED) => "times out, then crashes",
        _ if row.has(flags::CRASHED) => "crashes",
        EventKind::Crash => "crashes",
        EventKind::Local if row.mark.is_none() => directive_of(recording, event).map_or("", Directive::caption),
        EventKind::Recover if has_new_disk(recording, event) => "loses its disk",
        EventKind::Recover => "recovers",
        EventKind::Pause => "pauses",
        EventKind::Resume => "resumes",
        EventKind::Slow => "changes speed",
        EventKind::Clock => "clock changes",
        EventKind::Byzantine => "Byzantine",
        EventKind::Omission => "omissions",
        EventKind::Cut if row.peer == NO_PROCESS => match recording.act(event) {
            Some(Action::Fault(Fault::Partition { one_way: true, .. })) => "one-way partition",
            _ => "partition",
        },
        EventKind::Heal if row.peer == NO_PROCESS => "network heals",
        EventKind::Cut if recording.names().of(row.peer).to_string().len() == 1 => {
            let is_one_way = matches!(recording.act(event), Some(Action::Fault(Fault::Cut { both: false, .. })));
            return cut_caption(row.process, row.peer, !is_one_way, recording.names());
        }
        EventKind::Cut => "link cut",
        EventKind::Heal => "link restored",
        EventKind::Drop => "dropped",
        EventKind::Hold => "held back",
        EventKind::Release => "released",
        EventKind::Delay => "delayed",
        EventKind::Duplicate => "duplicated",
        EventKind::Forge => "forged",
        EventKind::Corrupt => "corrupted",
        _ => match row.mark {
            Some(IndicationKind::Elected) => "elected",
            Some(IndicationKind::Enter) => "enters",
            Some(IndicationKind::Leave) => "leaves",
            Some(IndicationKind::Abort) => "aborts",
            Some(IndicationKind::Snapshot) => "records its state",
            _ => "",
        },
    };
    caption.to_owned()
}

pub(in crate::scene) fn cut_caption(
    from: ProcessId,
    to: ProcessId,
    is_two_way: bool,
    names: ProcessNames<'_>,
) -> String {
    format!("link {}{}{} cut", names.of(from), if is_two_way { "–" } else { "→" }, names.of(to))
}

/// The directive that this event carries out, if any.
fn directive_of(recording: &Recording, event: u32) -> Option<Directive> {
    recording.act(event)?.directive()
}

/// "A, B, and C", or "7 processes".
pub fn group_name(processes: &[ProcessId], names: ProcessNames<'_>) -> String {
    match processes.len() {
        1..=MAX_NAMED => listed(&names.of_each(processes)),
        count => format!("{count} processes"),
    }
}

fn process_fault(recording: &Recording, event: u32, row: &EventRow) -> Option<Narration> {
    let process = row.at_process()?;
    let has_disk = recording.algorithm().uses_storage(process);
    let by_user = row.has(flags::USER);
    let (headline, reason) = match row.kind {
        EventKind::Crash => (
            if by_user {
                format!("You crash {}.", recording.names().of(process))
            } else {
                format!("{} crashes.", recording.names().of(process))
            },
            if has_disk { LOSES_MEMORY } else { LOSES_EVERYTHING },
        ),
        EventKind::Recover if has_new_disk(recording, event) => (
            format!("{} restarts with a new, empty disk.", recording.names().of(process)),
            "All of the data that it had stored is lost.",
        ),
        EventKind::Recover if has_disk => {
            (format!("{} recovers.", recording.names().of(process)), "It rebuilds its state from the data on its disk.")
        }
        EventKind::Recover => (
            format!("{} recovers.", recording.names().of(process)),
            "It had nothing on disk, so it starts from scratch.",
        ),
        EventKind::Pause => (
            if by_user {
                format!("You pause {}.", recording.names().of(process))
            } else {
                format!("{} pauses.", recording.names().of(process))
            },
            "It keeps its state, but it doesn’t handle messages or timers until it resumes. The other \
             processes can’t tell a pause from a crash.",
        ),
        EventKind::Resume => (
            format!("{} resumes.", recording.names().of(process)),
            "It picks up where it left off and doesn’t know that it was paused.",
        ),
        EventKind::Slow if matches!(recording.act(event), Some(Action::Fault(Fault::Slow { percent: 100, .. }))) => {
            (format!("{} returns to its normal speed.", recording.names().of(process)), "")
        }
        EventKind::Slow => (
            format!("{} starts running at a different speed.", recording.names().of(process)),
            "Its timers also run at the new speed.",
        ),
        EventKind::Clock => (
            format!("{}’s clock {}.", recording.names().of(process), clock_change(recording, event)),
            "The process doesn’t notice the change.",
        ),
        EventKind::CrashArmed => {
            return Some(Narration::routine(format!(
                "{} is set to crash partway through a later step.",
                recording.names().of(process)
            )));
        }
        _ => return None,
    };
    Some(Narration::new(headline, reason))
}

/// What a fault does to a clock, such as "jumps 50 ms forward".
fn clock_change(recording: &Recording, event: u32) -> String {
    match recording.act(event) {
        Some(Action::Fault(Fault::StepClock { micros, .. })) => format!("jumps {}", clock_step_text(*micros)),
        Some(Action::Fault(Fault::SlewClock { ppm: 0, .. })) => "returns to the correct rate".to_owned(),
        Some(Action::Fault(Fault::SlewClock { ppm, .. })) => format!("now runs {}", clock_rate_text(*ppm)),
        _ => "changes".to_owned(),
    }
}

fn message_fault(recording: &Recording, row: &EventRow) -> Option<Narration> {
    let message = recording.message(row.message)?;
    let (from, to, name) = (message.id.from, message.id.to, noun_of_kind(recording, message.kind));
    let from = recording.names().of(from);
    let to = recording.names().of(to);
    let (fate, reason) = match row.kind {
        EventKind::LostAtCrashed => {
            return Some(Narration::routine(format!("{from}’s {name} to {to} is lost because {to} is down.")));
        }
        EventKind::Omitted => {
            ("is never handled", "This is an omission failure: the receiver is up, but it misses the message.")
        }
        EventKind::Corrupted => ("arrives corrupted", "Its checksum doesn’t match, so the receiver discards it."),
        EventKind::Drop => ("is lost", "Neither the sender nor the receiver is notified of the loss."),
        EventKind::Hold => ("is held back", "The message stays in the network until it is released."),
        EventKind::Release => ("is released", "The message can now reach its receiver."),
        EventKind::Delay => (
            "is delayed",
            "Until the message arrives, the receiver can’t tell whether it is late \
             or lost.",
        ),
        EventKind::Duplicate => ("is duplicated", "The receiver will get the same message twice."),
        EventKind::Corrupt => ("is corrupted in transit", "The receiver will find that the checksum is wrong."),
        EventKind::Forge => ("is forged", "Its contents differ from what a correct process would have sent."),
        _ => return None,
    };
    Some(Narration::new(format!("{from}’s {name} to {to} {fate}."), reason))
}

fn ignored(recording: &Recording, row: &EventRow, replayed: &ReplayedEvent) -> Option<Narration> {
    let (process, reason) = (row.at_process()?, replayed.step.effects.ignored?.reason);
    let process = recording.names().of(process);
    let headline = match (row.kind, recording.message(row.message)) {
        (EventKind::Deliver, Some(message)) => {
            let name = noun_of_kind(recording, message.kind);
            let copy = if message.id.copy > 0 { "a duplicate of " } else { "" };
            format!("{process} ignores {copy}{}’s {name}.", recording.names().of(message.id.from))
        }
        (EventKind::Request, _) => format!("{process} rejects the request."),
        (EventKind::Fire, _) if row.sent == 0 => format!("{process}’s timer expires, but {process} has nothing to do."),
        _ => return None,
    };
    let mut narration = Narration::routine(headline);
    narration.reason = sentence::with_full_stop(sentence::capital(reason));
    Some(narration)
}

fn crash_in_handler(recording: &Recording, event: u32, row: &EventRow, replayed: &ReplayedEvent) -> Narration {
    let (process, sent) = (row.process, sentence::sent_by(recording, row));
    let when = match recording.message(row.message).filter(|_| row.kind == EventKind::Deliver) {
        Some(cause) => {
            format!("while handling {}’s {}", recording.names().of(cause.id.from), noun_of_kind(recording, cause.kind))
        }
        None if row.kind == EventKind::Request => {
            format!("while handling the request “{}”", request_caption(recording, event))
        }
        None => "in the middle of a step".to_owned(),
    };
    let with_disk = |reason: String| {
        let longer =
            CrashWrites::of(replayed, recording.names()).map(|writes| format!("{reason} {}", writes.sentence()));
        longer.filter(|longer| longer.chars().count() <= MAX_REASON_CHARS).unwrap_or(reason)
    };
    let Some(first) = sent.first() else {
        let reason = with_disk(format!("It crashes {when}, before it sends any messages."));
        return Narration::new(
            format!("{} crashes before it can send anything.", recording.names().of(process)),
            reason,
        );
    };
    let mut receivers: Vec<ProcessId> = sent.iter().map(|message| message.id.to).collect();
    compact_sort(&mut receivers, |item| *item);
    receivers.dedup();
    let is_one_kind = sent.iter().all(|message| message.kind == first.kind);
    let noun = noun_of_kind(recording, first.kind);
    let what = match (is_one_kind, sent.len()) {
        (true, 1) => format!("its {noun}"),
        (true, _) => format!("its {noun}s"),
        (false, _) => "messages".to_owned(),
    };
    Narration::new(
        format!(
            "{} crashes right after sending {what} to {}.",
            recording.names().of(process),
            group_name(&receivers, recording.names())
        ),
        with_disk(format!(
            "It crashes {when}. The messages that it already sent can still arrive, but the rest are \
             never sent."
        )),
    )
}

fn network_fault(recording: &Recording, event: u32) -> Option<Narration> {
    let Action::Fault(fault) = recording.act(event)? else { return None };
    let names = recording.names();
    let sides = |group: &[ProcessId]| {
        let all = ProcessId::all(recording.plan().processes);
        (
            group_name(group, names),
            group_name(&all.filter(|process| !group.contains(process)).collect::<Vec<_>>(), names),
        )
    };
    let partition = |group: &[ProcessId]| {
        let ((near, far), rest) = (sides(group), usize::from(recording.plan().processes).saturating_sub(group.len()));
        let named = format!("The network splits, separating {near} from {far}.");
        match (group.len(), named.chars().count() <= MAX_SENTENCE_CHARS) {
            (size, true) if size.max(rest) <= MAX_NAMED => named,
            (..=2, _) => format!("The network splits, separating {near} from the other {rest} processes."),
            (size, _) if rest <= 2 => format!("The network splits, separating {far} from the other {size} processes."),
            (size, _) => format!("The network splits, separating {size} processes from the other {rest} processes."),
        }
    };
    let fate = |policy: &CutPolicy| match policy {
        CutPolicy::Lose => {
            "Messages sent across the partition are lost. Neither side can tell a partition from a crash."
        }
        CutPolicy::Arrive => {
            "Messages that are already in flight still arrive, but new ones sent across the partition are lost."
        }
        CutPolicy::Wait => "Messages sent across the partition are delayed until the network heals.",
    };
    let one_way_reason = "Messages in the other direction still get through.";
    let (headline, reason) = match fault {
        Fault::Isolate { group } => (partition(group), fate(&CutPolicy::Lose)),
        Fault::Partition { groups, one_way, in_transit } if groups.len() > 2 => {
            let reason = if *one_way { "Each group can still send to the groups before it." } else { fate(in_transit) };
            (format!("The network splits into {} groups.", groups.len()), reason)
        }
        Fault::Partition { groups, one_way: true, in_transit } => {
            let (group, others) = (group_name(groups.first()?, names), group_name(groups.get(1)?, names));
            let outcome = if *in_transit == CutPolicy::Wait { "are held back" } else { "stop getting through" };
            (format!("Messages from {group} to {others} {outcome}."), one_way_reason)
        }
        // A process that is in neither group keeps all of its links.
        Fault::Partition { groups, in_transit, .. }
            if groups.concat().len() < usize::from(recording.plan().processes) =>
        {
            let (near, far) = (group_name(groups.first()?, names), group_name(groups.get(1)?, names));
            (format!("The network separates {near} from {far}, but not from the others."), fate(in_transit))
        }
        Fault::Partition { groups, in_transit, .. } => (partition(groups.first()?), fate(in_transit)),
        Fault::Cut { from, to, both: true } => (
            format!("The link between {} and {} fails.", names.of(from), names.of(to)),
            "Messages on this link are lost in both \
                directions.",
        ),
        Fault::Cut { from, to, both: false } => {
            (format!("Messages from {} to {} stop getting through.", names.of(from), names.of(to)), one_way_reason)
        }
        Fault::Heal { from, to, both: true } => {
            (format!("The link between {} and {} works again.", names.of(from), names.of(to)), "")
        }
        Fault::Heal { from, to, both: false } => {
            (format!("Messages from {} to {} get through again.", names.of(from), names.of(to)), "")
        }
        Fault::HealAll => {
            ("The network heals.".to_owned(), "All links work again, but messages that were lost stay lost.")
        }
        _ => return None,
    };
    Some(Narration::new(headline, reason))
}

fn byzantine_fault(recording: &Recording, event: u32) -> Option<Narration> {
    let Action::Fault(Fault::Byzantine { processes, to, strategy, .. }) = recording.act(event)? else { return None };
    let (who, targets) = (
        group_name(processes, recording.names()),
        if to.is_empty() { "other processes".to_owned() } else { group_name(to, recording.names()) },
    );
    let reason =
        "Byzantine processes don’t have to follow the algorithm, and correct processes don’t know who is faulty.";
    Some(match strategy {
        ByzantineStrategy::Honest => Narration::new(format!("From now on, {who} will follow the algorithm again."), ""),
        ByzantineStrategy::Silent => {
            Narration::new(format!("From now on, {who} may withhold messages from {targets}."), reason)
        }
        _ => Narration::new(format!("From now on, {who} may lie to {targets}."), reason),
    })
}

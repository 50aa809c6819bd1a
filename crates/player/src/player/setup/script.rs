//! The fault script of the shown branch: what it says, what became of it, and how a person changes it.
//!
//! A change that affects only the future is made in place; one that affects the past makes a fork.

use std::collections::BTreeMap;

use crate::faults::{EventPattern, EventPatternKind, When};
use crate::model::{IndicationKind, MILLISECOND, Map, ProcessId, Time};
use crate::player::Player;
use crate::player::control::{Quantity, Target};
use crate::player::field::{MS_DECIMALS, format_decimal};
use crate::player::interfere::fault_form::form_actions;
use crate::player::message::{NewEntryForm, ScriptMessage};
use crate::player::run::branches::TOO_MANY_FORKS;
use crate::player::shown::Shown;
use crate::player::what_if::redirect::without_redirections;
use crate::scene::words::{script, sentence};
use crate::sim::{Action, Plan, ScriptEntry, ScriptEntryStatus, flags};
use crate::trace::Decision;

/// Most entries of the script that are shown: the first ones.
const MAX_SHOWN_ENTRIES: usize = 200;
/// Most processes for which every link is offered.
const MAX_PROCESSES_FOR_LINKS: u16 = 9;

/// Entry of the script, at one end of a track.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptEntryView {
    /// Read it by [`ScriptEntryView::index`].
    #[doc(hidden)]
    pub cue: u32,
    /// "crash B at 120 ms".
    pub sentence: String,
    /// Reason why the action did not or does not happen. Empty: no problem.
    pub trouble: String,
    /// The event at which it happened, or the last before which it is due.
    pub event: Option<u32>,
    /// Due time, for entries with a time.
    pub at: Option<Time>,
}

impl ScriptEntryView {
    /// Index of the entry in the script.
    pub fn index(&self) -> u32 {
        self.cue
    }
}

/// Row of the script: a fault, and the entry that ends it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultTrackView {
    pub start: ScriptEntryView,
    pub end: Option<ScriptEntryView>,
}

/// The script as tracks, and how many entries are not shown.
pub fn tracks(shown: &Shown) -> (Vec<FaultTrackView>, usize) {
    let script = &shown.recording().plan().script;
    let shown_count = script.len().min(MAX_SHOWN_ENTRIES);
    let events = script_entry_events(shown);
    let states = if shown_count > 0 { shown.recording().head().script_status() } else { Vec::new() };
    let view = |index: usize| entry_view(shown, index, &states[index], events.get(&(index as u32)).copied());
    // Entries that are still waiting would reveal the future.
    let is_hidden = |index: usize| shown.questions.is_past_only && states[index] == ScriptEntryStatus::Waiting;
    let mut is_paired = vec![false; shown_count];
    let mut tracks = Vec::new();
    for index in 0..shown_count {
        if is_paired[index] || is_hidden(index) {
            continue;
        }
        let ends_fault = |later: &usize| match (&script[index].act, &script[*later].act) {
            (Action::Fault(fault), Action::Fault(other)) => !is_paired[*later] && fault.is_ended_by(other),
            _ => false,
        };
        let end = (index + 1..shown_count).filter(|later| !is_hidden(*later)).find(ends_fault);
        if let Some(end) = end {
            is_paired[end] = true;
        }
        tracks.push(FaultTrackView { start: view(index), end: end.map(view) });
    }
    (tracks, script.len() - shown_count)
}

/// The number of entries as text. During a question, it could reveal the future.
pub fn script_summary(shown: &Shown) -> String {
    match shown.recording().plan().script.len() {
        _ if shown.questions.is_past_only => String::new(),
        0 => "none".to_owned(),
        count => count.to_string(),
    }
}

/// A row of Scheduled faults.
pub struct ScheduledEntry {
    pub view: ScriptEntryView,
    /// The action, followed by its condition if it has no time.
    pub text: String,
    pub time: Option<Quantity>,
    /// Identifies the entry even after its time has changed.
    pub key: String,
}

/// The entries of the script in their order, and how many more there are.
pub fn scheduled_entries(shown: &Shown) -> (Vec<ScheduledEntry>, usize) {
    let ((tracks, hidden_count), recording) = (tracks(shown), shown.recording());
    let views = tracks.into_iter().flat_map(|track| [Some(track.start), track.end]).flatten();
    let (mut views, mut seen): (Vec<_>, BTreeMap<String, u32>) = (views.collect(), BTreeMap::new());
    views.sort_by_key(ScriptEntryView::index);
    let entries = views.into_iter().map(|view| {
        let cue = view.index();
        let milliseconds = view.at.map(|at| format_decimal(at.0 as i64, MS_DECIMALS));
        let time = milliseconds.map(|text| Quantity::new(Target::ScriptTime(cue), text, "ms", None));
        let action = &recording.plan().script[cue as usize].act;
        let text = match time {
            Some(_) => sentence::action_in_plan(recording.algorithm().as_ref(), recording.plan(), action),
            None => view.sentence.clone(),
        };
        let count = seen.entry(text.clone()).and_modify(|count| *count += 1).or_default();
        ScheduledEntry { key: format!("{text} {count}"), view, text, time }
    });
    (entries.collect(), hidden_count)
}

fn entry_view(shown: &Shown, index: usize, state: &ScriptEntryStatus, event: Option<u32>) -> ScriptEntryView {
    let recording = shown.recording();
    let entry = &recording.plan().script[index];
    let algorithm = recording.algorithm().as_ref();
    let at = if let When::At(at) = entry.when { Some(at) } else { None };
    let is_run_over = recording.head().is_over();
    // An entry that only waits for its time is not reported as a problem.
    let is_reported =
        is_run_over || !matches!((state, entry.when), (ScriptEntryStatus::Waiting, When::At(_) | When::After(_)));
    let trouble = script::trouble(state, is_run_over, shown.names()).filter(|_| is_reported).unwrap_or_default();
    ScriptEntryView {
        cue: index as u32,
        sentence: format!(
            "{} {}",
            sentence::action_in_plan(algorithm, recording.plan(), &entry.act),
            script::when(algorithm, entry.when)
        ),
        trouble,
        event: event.or_else(|| at.map(|at| recording.last_event_before(at))),
        at,
    }
}

/// The event at which each script entry happened, by the entry's index.
fn script_entry_events(shown: &Shown) -> Map<u32, u32> {
    let recording = shown.recording();
    let script = &recording.plan().script;
    let mut found = Map::new();
    let scripted = recording.acts(0, recording.last()).iter();
    let scripted = scripted.filter(|(event, _)| recording.row(*event).is_some_and(|row| row.has(flags::SCRIPT)));
    let mut unmatched: Vec<u32> = (0..script.len().min(MAX_SHOWN_ENTRIES) as u32).collect();
    for (event, act) in scripted {
        if let Some(unmatched_index) = unmatched.iter().position(|&index| script[index as usize].act == *act) {
            found.insert(unmatched.remove(unmatched_index), *event);
        }
    }
    found
}

fn entry_from_form(
    shown: &Shown,
    NewEntryForm { act, moment, process, count, ms }: NewEntryForm,
) -> Option<ScriptEntry> {
    let (_, act) = script_acts(shown).into_iter().flat_map(|(_, acts)| acts).nth(act)?;
    let micros = ms.saturating_mul(MILLISECOND);
    let when = match moment {
        // One µs later, because events at the playhead's own time are already past.
        None => When::At(shown.world().now().after(micros.saturating_add(1))),
        Some(moment) => {
            let (_, pattern) = script_moments(shown).into_iter().nth(moment)?;
            When::Once(EventPattern { process, count, then: micros, ..pattern })
        }
    };
    Some(ScriptEntry { when, act })
}

/// Inserts an entry in order of time, because the script is executed in order.
fn insert_script_entry(shown: &Shown, script: &mut Vec<ScriptEntry>, entry: ScriptEntry) {
    let time = |when: When| match when {
        When::At(at) => at,
        When::After(event) => shown.recording().row(event).map_or(Time(u64::MAX), |row| row.at),
        When::Once(_) => Time(u64::MAX),
    };
    let is_later = |other: &ScriptEntry| !matches!(other.when, When::Once(_)) && time(other.when) > time(entry.when);
    let index = script.iter().position(is_later).unwrap_or(script.len());
    script.insert(index, entry);
}

/// Actions that can be put into the script, each with its name, in groups.
pub fn script_acts(shown: &Shown) -> Vec<(&'static str, Vec<(String, Action)>)> {
    use crate::faults::{ByzantineStrategy, Fault};
    let world = shown.world();
    let algorithm = world.algorithm().as_ref();
    let process_count = world.plan().processes;
    let with_label = |action: Action| (sentence::action_in_plan(algorithm, world.plan(), &action), action);
    let for_each_process = |fault: fn(ProcessId) -> Fault| -> Vec<(String, Action)> {
        ProcessId::all(process_count).map(|process| with_label(Action::Fault(fault(process)))).collect()
    };
    let mut links = vec![with_label(Action::Fault(Fault::HealAll))];
    links.extend(for_each_process(|process| Fault::Isolate { group: vec![process] }));
    if process_count <= MAX_PROCESSES_FOR_LINKS {
        let pairs =
            ProcessId::all(process_count).flat_map(|from| ProcessId::all(process_count).map(move |to| (from, to)));
        for (from, to) in pairs.filter(|(from, to)| from < to) {
            links.push(with_label(Action::Fault(Fault::Cut { from, to, both: true })));
            links.push(with_label(Action::Fault(Fault::Heal { from, to, both: true })));
        }
    }
    let requests = world.requests().into_iter().map(|choice| with_label(choice.action)).collect();
    let byzantine = |strategy| {
        let byzantine = move |process| Fault::Byzantine { processes: vec![process], to: vec![], kind: None, strategy };
        ProcessId::all(process_count).map(move |process| Action::Fault(byzantine(process)))
    };
    let forgeries = (0..algorithm.forgeries().len() as u8).map(ByzantineStrategy::Forge);
    let strategies = [ByzantineStrategy::Silent, ByzantineStrategy::Arbitrary, ByzantineStrategy::Honest]
        .into_iter()
        .chain(forgeries);
    let form_faults = form_actions(shown).into_iter().map(with_label).collect();
    let concat = |parts: Vec<Vec<(String, Action)>>| parts.concat();
    let omit = |send: u16, receive: u16| -> Vec<(String, Action)> {
        let fault = |process| with_label(Action::Fault(Fault::Omit { process, send, receive }));
        ProcessId::all(process_count).map(fault).collect()
    };
    vec![
        (
            "Crash and recovery",
            concat(vec![
                for_each_process(|process| Fault::Crash { process }),
                for_each_process(|process| Fault::Recover { process }),
                for_each_process(|process| Fault::NewDisk { process }),
            ]),
        ),
        ("Network", links),
        ("Client requests", requests),
        (
            "Pauses and slowdowns",
            concat(vec![
                for_each_process(|process| Fault::Pause { process }),
                for_each_process(|process| Fault::Resume { process }),
                for_each_process(|process| Fault::Slow { process, percent: 200 }),
                for_each_process(|process| Fault::Slow { process, percent: 100 }),
            ]),
        ),
        ("Omission", concat(vec![omit(1000, 0), omit(0, 1000), omit(0, 0)])),
        ("Byzantine", strategies.flat_map(byzantine).map(with_label).collect()),
        (
            "Clocks",
            concat(vec![
                for_each_process(|process| Fault::StepClock { process, micros: 100_000 }),
                for_each_process(|process| Fault::StepClock { process, micros: -100_000 }),
            ]),
        ),
        ("Configured under “More faults”", form_faults),
    ]
}

/// Event patterns that an entry can wait for, each with its name.
pub fn script_moments(shown: &Shown) -> Vec<(String, EventPattern)> {
    let algorithm = shown.recording().algorithm().as_ref();
    let mut moments = Vec::new();
    let mut offer = |pattern: EventPattern| moments.push((script::happening(algorithm, &pattern), pattern));
    let indications = [
        IndicationKind::Elected,
        IndicationKind::Decide,
        IndicationKind::Enter,
        IndicationKind::Deliver,
        IndicationKind::Abort,
    ];
    let has_occurred = |indication: &IndicationKind| {
        let rows = shown.recording().rows(0, shown.recording().last().min(5_000));
        rows.into_iter().any(|(_, row)| row.mark == Some(*indication))
    };
    indications
        .into_iter()
        .filter(has_occurred)
        .for_each(|indication| offer(EventPattern::first(EventPatternKind::Indicated(indication))));
    for pattern_kind in [EventPatternKind::Sent, EventPatternKind::Delivered] {
        (0..algorithm.kinds().len() as u16)
            .for_each(|kind| offer(EventPattern { kind: Some(kind), ..EventPattern::first(pattern_kind) }));
    }
    for pattern_kind in
        [EventPatternKind::Crash, EventPatternKind::Recovery, EventPatternKind::Violation, EventPatternKind::Timer]
    {
        offer(EventPattern::first(pattern_kind));
    }
    moments
}

pub(crate) fn edit_script(player: &mut Player, edit: ScriptMessage) {
    let mut script = player.recording().plan().script.clone();
    let absorbs_decisions = edit == ScriptMessage::Keep;
    let edited = match edit {
        ScriptMessage::Move { cue, .. } | ScriptMessage::At { cue, .. } | ScriptMessage::Remove { cue } => Some(cue),
        _ => None,
    };
    if edited.is_some_and(|index| index as usize >= script.len()) {
        return player.refuse("That entry isn't in the script.".to_owned());
    }
    let decisions = without_redirections(player.recording(), edited);
    match edit {
        ScriptMessage::Move { cue: entry_index, event } => {
            let at = player.recording().row(event.min(player.recording().last())).map_or(Time::ZERO, |row| row.at);
            let entry = script.remove(entry_index as usize);
            insert_script_entry(player, &mut script, ScriptEntry { when: When::At(at), ..entry });
        }
        ScriptMessage::At { cue: entry_index, at } => {
            let entry = script.remove(entry_index as usize);
            insert_script_entry(player, &mut script, ScriptEntry { when: When::At(at), ..entry });
        }
        ScriptMessage::Remove { cue: entry_index } => {
            script.remove(entry_index as usize);
        }
        ScriptMessage::Add(entry) => insert_script_entry(player, &mut script, entry),
        ScriptMessage::Compose(form) => match entry_from_form(player, form) {
            Some(entry) => insert_script_entry(player, &mut script, entry),
            None => return player.refuse("That option is no longer available. Choose a different one.".to_owned()),
        },
        ScriptMessage::Keep => {
            let recording = player.recording();
            if recording.decisions().is_empty() {
                return player.refuse("You haven't changed anything in this run.".to_owned());
            }
            let entries: Vec<ScriptEntry> = decisions
                .iter()
                .map(|decision| {
                    let time = |event: u32| recording.row(event).map(|row| row.at);
                    // Among events at the same time, only the event number fixes the order.
                    let when = match (time(decision.after), time(decision.after + 1)) {
                        (Some(before), Some(at)) if before < at => When::At(at),
                        _ => When::After(decision.after),
                    };
                    ScriptEntry { when, act: decision.action.clone() }
                })
                .collect();
            entries.into_iter().for_each(|entry| insert_script_entry(player, &mut script, entry));
        }
    }
    replace_script(player, script, if absorbs_decisions { &[] } else { &decisions });
}

fn replace_script(player: &mut Player, script: Vec<ScriptEntry>, decisions: &[Decision]) {
    let plan = Plan { script, ..(**player.recording().plan()).clone() };
    if let Err(error) = player.run.entry.validate(&plan) {
        return player.refuse(format!("{error}."));
    }
    if player.run.branches.is_full() {
        return player.refuse(TOO_MANY_FORKS.into());
    }
    player.playback.playing = false;
    let (undo_point, old_recording) = ((player.run.branch, player.playback.event), player.recording().clone());
    let ((old_branch, event), script) = (undo_point, (plan.script, decisions));
    let (branch, last_shared) =
        player.run.branches.replace_script(old_branch, event, script, format!("script at {event}"));
    if branch != player.run.branch {
        let text = format!(
            "The new script changes the run from event {} on, so Orrery created a fork. The original run is still \
             available.",
            last_shared + 1
        );
        player.notify(text);
    }
    player.run.branch = branch;
    player.playback.event = player.playback.event.min(player.recording().last());
    player.playback.jumps += 1;
    match branch == undo_point.0 {
        true => player.push_future_undo(undo_point, last_shared, old_recording),
        false => player.push_act_undo(undo_point),
    }
    player.clear_caches();
    player.record_ahead();
}

//! What the view has to know about a whole run: the phase and caption of each step, and how large its cells get.
//!
//! Columns are sized once from the outline, so that the now line doesn't move during playback. An outline only covers
//! the events that it was extended to, so one that ends at an open question reveals nothing about the answer.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use super::key_steps::news_of;
use super::network::parts::cast::Needs;
use super::news::{News, ReadStep, Reporter};
use super::rows::{Reading, Readings};
use super::table::model::former_role;
use super::table::samples::Samples;
use super::time_axis::pages::{MAX_PAGE_EVENTS, PageEnds, hops_before};
use super::trial::Trial;
use crate::model::{IndicationKind, Map, ProcessId, ReplyVerdict, RoleStyle, Set, Time, Value, interned};
use crate::scene::input::timestamps::{TimestampCache, own_stamp};
use crate::scene::words::moves::is_wait;
use crate::scene::words::narration::{ChosenNarration, is_program, narrate_replayed};
use crate::scene::words::sentence;
use crate::sim::{EventKind, EventRow, MessageLabel, Narration, StateCell, StateColumn, flags};
use crate::trace::{Recording, ReplayedEvent};

/// An outline that would have to read more events than this at once starts over near its end.
const MAX_READ_AT_ONCE: u32 = 1_500;
const LOOKBACK: u32 = 300;
/// Sizes are sampled from at most this many processes when an outline starts.
const MAX_SAMPLED_PROCESSES: u16 = 32;
/// A change to a cell counts as a consequence of a move for this many events.
const CONSEQUENCE_EVENTS: u32 = 200;

/// Which columns to show instead of the algorithm's usual ones.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ColumnChoice {
    /// The built-in scenario that the run comes from, which may have columns of its own.
    pub scenario: Option<String>,
    /// Exactly these columns or variables, if there are any.
    pub only: Vec<String>,
    /// Whether a figure leaves out the phases, the roles, or the tags, because its guide hasn't introduced them yet.
    pub omits_phases: bool,
    pub omits_roles: bool,
    /// A tag, such as a ballot, is the first field on a message's label and the small print in a cell.
    pub omits_tags: bool,
    /// Variables that the user has added as columns.
    pub pinned: Vec<String>,
    /// The variables that a violated property reads. They are kept like pinned ones, if the table has values for them.
    pub needed: Vec<&'static str>,
    /// Whether a column is added when the user's move or its consequences change it, and lulls in the news are filled.
    pub follows_moves: bool,
    /// A live run has no end to size the columns from. They come from this trial, and no move changes them.
    pub trial: Option<Trial>,
}

impl ColumnChoice {
    pub(super) fn is_live(&self) -> bool {
        self.trial.is_some()
    }
}

/// Where a step is in its sequence of phases.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PhaseStrip {
    /// The ballot, term, or transaction that the phases belong to.
    pub scope: Rc<str>,
    pub sequence: &'static [&'static str],
    /// The current phase, or an empty string before the first one.
    pub current: &'static str,
}

/// What the outline keeps of one step.
#[derive(Clone, Debug, Default)]
pub(super) struct StepNote {
    pub phases: PhaseStrip,
    ignored_phases: Option<PhaseStrip>,
    pub caption: String,
    /// Whether the caption is a logical clock's timestamp, which every event shows.
    pub is_timestamp: bool,
    pub key: String,
    /// In a program's run, the role of the process after the step.
    pub program_role: Option<&'static str>,
    pub is_routine: bool,
    pub compared: Vec<(ProcessId, &'static str, Option<u32>)>,
    /// If a timer fires in it, when that timer was set.
    pub timer_set_at: Option<Time>,
    /// Its distance from the outline's first step on a playground's Timeline.
    pub hops: f64,
    news: Option<Rc<News>>,
}

/// The quorums that a process has forgotten in one column, each with its event. A blank cell clears the last one.
#[derive(Clone, Debug)]
struct FinishedQuorums {
    process: ProcessId,
    column: &'static str,
    cells: Vec<(u32, StateCell)>,
}

type CutLinks = Rc<Set<(ProcessId, ProcessId)>>;
pub type Fields = Rc<Vec<(&'static str, Value)>>;

#[derive(Clone, Default)]
pub struct Outline {
    choice: ColumnChoice,
    first: u32,
    steps: Vec<StepNote>,
    pub(super) samples: Samples,
    /// The length of a short experiment on a playground's Timeline.
    pub(super) experiment_hops: Option<f32>,
    pub(super) page_ends: RefCell<PageEnds>,
    finished_quorums: Vec<FinishedQuorums>,
    /// The crashes, including those before the first step from which a process hasn't recovered by then.
    crashes: Vec<(u32, ProcessId)>,
    reporter: Reporter,
    pub(super) readings: Readings,
    /// The fields of the messages that were labeled, by serial.
    pub(super) fields: RefCell<Map<u32, Fields>>,
    pub(super) timestamps: RefCell<TimestampCache>,
    /// The links that are cut after some events, so that a zoomed-out diagram replays each of these only once.
    pub(super) cut_links: RefCell<Map<u32, CutLinks>>,
    /// How many of the run's interesting events such a diagram has read, and the elections among them.
    pub(super) elections: RefCell<(usize, Vec<u32>)>,
    /// The room that the parts of each process need in Network.
    pub(super) part_needs: OnceCell<Rc<[Needs]>>,
}

impl Outline {
    /// The outline of a run up to the event `until`.
    pub fn of(recording: &Recording, choice: &ColumnChoice, until: u32) -> Outline {
        let mut outline = Outline { choice: choice.clone(), ..Outline::default() };
        outline.cover(recording, until, until);
        outline
    }

    /// The outline of exactly the events from `first` to `last`.
    pub fn between(recording: &Recording, first: u32, last: u32) -> Outline {
        let mut outline = Outline { first, ..Outline::default() };
        recording.rows(first, last).for_each(|(event, row)| outline.read(recording, event, row));
        outline
    }

    /// Forgets the steps after this event, because the run now goes on differently. The columns keep their sizes.
    pub fn forget_after(&mut self, event: u32) {
        if event + 1 >= self.first + self.steps.len() as u32 {
            return;
        }
        self.steps.truncate((event + 1).saturating_sub(self.first) as usize);
        for quorums in &mut self.finished_quorums {
            quorums.cells.truncate(quorums.cells.partition_point(|(at, _)| *at <= event));
        }
        self.page_ends = RefCell::default();
        self.crashes.retain(|(at, _)| *at <= event);
        (self.fields, self.timestamps, self.cut_links, self.elections, self.reporter) = Default::default();
    }

    /// The label of the cells that a live run can show as large rows, such as "log".
    pub fn shared_cells(&self) -> Option<&'static str> {
        self.samples.parts.shared.as_ref().map(|shared| shared.label)
    }

    pub fn choice(&self) -> &ColumnChoice {
        &self.choice
    }

    /// Makes the outline cover the event `current`, and also the events up to `until` unless they are too many.
    pub fn cover(&mut self, recording: &Recording, current: u32, until: u32) {
        let current = current.min(recording.last());
        let next = self.first + self.steps.len() as u32;
        if self.steps.is_empty() || current < self.first || current > next + MAX_READ_AT_ONCE {
            let first = if current > MAX_READ_AT_ONCE { current - LOOKBACK } else { 0 }.max(recording.first());
            // Columns only grow, so that the now line doesn't move back and forth in a long run.
            let mut samples = std::mem::take(&mut self.samples);
            let mut experiment_hops = self.experiment_hops;
            if samples.roles.is_empty() {
                samples =
                    Samples::new(chosen_columns(recording, &self.choice)).with_needed(recording, &self.choice.needed);
                if let Some(trial) = &self.choice.trial {
                    // A guide's figure has exactly the columns that its author has chosen.
                    if self.choice.only.is_empty() {
                        samples.add_main_columns(recording.algorithm().view_spec().columns);
                    } else {
                        samples.columns.iter_mut().for_each(|column| column.is_main = true);
                    }
                    experiment_hops = trial.run(recording, &mut samples);
                }
            }
            *self = Outline { choice: self.choice.clone(), first, samples, experiment_hops, ..Outline::default() };
        }
        let reach = (self.first + MAX_READ_AT_ONCE).max(current + MAX_PAGE_EVENTS);
        let last = until.min(reach).max(current).min(recording.last());
        for (event, row) in recording.rows(self.first + self.steps.len() as u32, last) {
            self.read(recording, event, row);
        }
    }

    /// The phases at this event.
    pub fn phases(&self, event: u32) -> PhaseStrip {
        self.step(event).map(|step| step.phases.clone()).unwrap_or_default()
    }

    /// The phases to draw. An ignored or lost message from another scope names that scope, but none of its phases.
    pub(super) fn drawn_phases(&self, event: u32) -> PhaseStrip {
        if self.choice.omits_phases {
            return PhaseStrip::default();
        }
        self.step(event).and_then(|step| step.ignored_phases.clone()).unwrap_or_else(|| self.phases(event))
    }

    pub fn is_routine(&self, event: u32) -> bool {
        self.step(event).is_some_and(|step| step.is_routine)
    }

    /// The words for this event, if it is a move, the consequence of one, or a key event.
    pub fn news(&self, event: u32) -> Option<&News> {
        self.step(event)?.news.as_deref()
    }

    /// The last event that the outline covers.
    pub(super) fn last(&self) -> u32 {
        (self.first + self.steps.len() as u32).saturating_sub(1)
    }

    pub(super) fn step(&self, event: u32) -> Option<&StepNote> {
        self.steps.get(event.checked_sub(self.first)? as usize)
    }

    /// The last crash of a process that is down at this event.
    pub(super) fn crash_of(&self, recording: &Recording, process: ProcessId, event: u32) -> Option<u32> {
        let known = self.crashes.iter().rfind(|(at, crashed)| *crashed == process && *at <= event);
        let is_own_crash =
            |at: &u32| *at <= event && recording.row(*at).is_some_and(|row| row.process == process && is_crash(row));
        let known = known.filter(|_| event <= self.last()).map(|(at, _)| *at);
        known.or_else(|| recording.interesting().iter().copied().rfind(is_own_crash))
    }

    /// The last quorum that a process had finished and forgotten by this event, and the event at which it did.
    pub(super) fn finished_quorum(&self, event: u32, process: ProcessId, column: &str) -> Option<&(u32, StateCell)> {
        let quorums = self.finished_quorums.iter().find(|known| known.process == process && known.column == column)?;
        quorums.cells[..quorums.cells.partition_point(|(at, _)| *at <= event)].last()
    }

    fn finish_quorum(&mut self, event: u32, process: ProcessId, column: &'static str, cell: StateCell) {
        match self.finished_quorums.iter_mut().find(|known| known.process == process && known.column == column) {
            Some(known) => known.cells.push((event, cell)),
            None => self.finished_quorums.push(FinishedQuorums { process, column, cells: vec![(event, cell)] }),
        }
    }

    fn read(&mut self, recording: &Recording, event: u32, row: &EventRow) {
        let replayed = recording.replayed(event);
        let ChosenNarration { narration, has_generic_headline } = narrate_replayed(recording, event, row, &replayed);
        let is_routine = narration.is_routine;
        let earlier = self.steps.last().map(|step| step.phases.clone());
        let first_sequence = recording.algorithm().view_spec().phases.first().copied().unwrap_or_default();
        let earlier = earlier.unwrap_or(PhaseStrip { sequence: first_sequence, ..PhaseStrip::default() });
        let phases = if is_routine { earlier } else { self.phases_after(recording, row, &narration, earlier) };
        // In a live run, the strip would flicker.
        let is_aside = is_routine && row.has(flags::IGNORED) && !self.choice.is_live();
        let own = is_aside.then(|| self.phases_after(recording, row, &narration, phases.clone()));
        // A message that is lost or delayed still belongs to the operation that sent it.
        let stopped =
            recording.message(row.message).filter(|_| row.kind != EventKind::Deliver && !self.choice.is_live());
        let sent = stopped.filter(|_| narration.scope.is_empty()).and_then(|message| self.step(message.sent));
        let own = own.or_else(|| Some(sent.filter(|sent| !sent.is_routine)?.phases.clone()));
        let ignored_phases = own.filter(|own| own.scope != phases.scope).map(|own| PhaseStrip { current: "", ..own });
        let timestamp = own_stamp(recording, event).map(|(_, text)| text);
        let read = |process: ProcessId| {
            [&replayed.before, &replayed.after].map(|world| Reading::of(world, process, replayed.after.true_time()))
        };
        if self.steps.is_empty() {
            for process in ProcessId::all(recording.plan().processes.min(MAX_SAMPLED_PROCESSES)) {
                let readings = read(process);
                let crash = readings[1].is_none().then(|| self.crash_of(recording, process, event)).flatten();
                self.crashes.extend(crash.map(|crash| (crash, process)));
                self.sample(recording, event, process, &replayed, &readings);
            }
        }
        let readings = read(row.process);
        if row.at_process().is_some() && !self.steps.is_empty() {
            self.sample(recording, event, row.process, &replayed, &readings);
        }
        self.crashes.extend(is_crash(row).then_some((event, row.process)));
        for (column, cell) in &narration.counted {
            self.finish_quorum(event, row.process, column, cell.clone());
        }
        let mut step = StepNote {
            phases,
            ignored_phases,
            is_timestamp: timestamp.is_some(),
            caption: timestamp.unwrap_or_else(|| narration.caption.clone()),
            key: narration.key.clone(),
            program_role: is_program(&replayed.after)
                .then(|| replayed.after.role(row.process).map_or("", |it| it.name)),
            timer_set_at: match replayed.before.host(row.process) {
                Some(host) if row.kind == EventKind::Fire => {
                    host.timers.iter().find(|it| it.timer == row.timer).map(|it| it.set)
                }
                _ => None,
            },
            is_routine: is_routine || is_wait(recording, event) && self.choice.follows_moves,
            hops: self.steps.last().map_or(0.0, |earlier| earlier.hops + f64::from(hops_before(recording, event))),
            ..StepNote::default()
        };
        let [mut before, after] = readings;
        if row.kind == EventKind::Recover {
            before = Reading::after_recovery(&replayed.before, row.process);
        }
        let (before, after) = (before.as_ref(), after.as_ref());
        let key = news_of(recording, row, &step).map(|(_, label)| label);
        let read = ReadStep {
            recording,
            event,
            replayed: &replayed,
            narration: &narration,
            has_generic_headline,
            before,
            after,
            key,
        };
        step.news = self.reporter.read(&read, &self.choice).map(Rc::new);
        if let (Some(moved), Some(before), Some(after)) = (self.reporter.latest_move, before, after)
            && self.choice.follows_moves
            && !self.choice.is_live()
            && (event == moved || !is_routine && event <= moved + CONSEQUENCE_EVENTS)
        {
            self.samples.add_changed(
                recording.algorithm().view_spec().columns,
                [before, after],
                event == moved,
                recording.names(),
            );
        }
        self.steps.push(StepNote { compared: narration.compared, ..step });
    }

    /// When operations or terms overlap, a step goes on from the phase of its own one, which may not be the latest.
    fn phases_after(&self, recording: &Recording, row: &EventRow, told: &Narration, latest: PhaseStrip) -> PhaseStrip {
        let own = if told.scope.is_empty() {
            let handled = recording.message(row.message).filter(|_| row.kind == EventKind::Deliver);
            handled.and_then(|message| self.step(message.sent)).filter(|sent| !sent.is_routine)
        } else {
            self.steps.iter().rev().take(LOOKBACK as usize).find(|step| *step.phases.scope == *told.scope)
        };
        let own = own.map(|step| &step.phases).filter(|own| own.scope != latest.scope && !own.scope.is_empty());
        next_phases(recording, row, told, own.cloned().unwrap_or(latest))
    }

    fn sample(
        &mut self,
        recording: &Recording,
        event: u32,
        process: ProcessId,
        replayed: &ReplayedEvent,
        [before, after]: &[Option<Reading>; 2],
    ) {
        let row = &replayed.step.row;
        if let Some(after) = after {
            self.samples.add(&replayed.after, process, before.as_ref(), after);
        } else if row.has(flags::CRASHED)
            && let Some(stored) = Reading::after_recovery(&replayed.after, process)
        {
            // A process that crashes in the middle of a step may have stored something that no state has shown.
            self.samples.add(&replayed.after, process, None, &stored);
        }
        if let (Some(before), None) = (before, after) {
            self.samples.add_role("crashed", former_role(recording, &before.row));
        }
        for index in 0..self.samples.columns.len() {
            let column = self.samples.columns[index].column;
            let Some(before) = before.as_ref().filter(|_| !column.counted_kinds.is_empty()) else { continue };
            let cell = match after {
                Some(after) => kept_tally(
                    recording,
                    replayed,
                    &column,
                    [before.cell(&column, recording.names()), after.cell(&column, recording.names())],
                ),
                None => Some(StateCell::Blank),
            };
            if let Some(cell) = cell {
                self.finish_quorum(event, process, column.name, cell);
            }
        }
    }
}

/// The tally to show although the process no longer has it. A blank cell clears the last one, and `None` leaves it.
fn kept_tally(
    recording: &Recording,
    replayed: &ReplayedEvent,
    column: &StateColumn,
    [before, after]: [StateCell; 2],
) -> Option<StateCell> {
    let row = &replayed.step.row;
    let has_lost_role = row.has(flags::ROLE)
        && matches!(replayed.before.style(row.process), RoleStyle::Leader | RoleStyle::Candidate)
        && row.role == RoleStyle::Plain
        && row.badge > 0;
    let has_moved_on = has_lost_role
        || row.has(flags::BADGE)
        || row.kind == EventKind::Request && !row.has(flags::IGNORED)
        || row.mark == Some(IndicationKind::Leave);
    let StateCell::Quorum { subject, .. } = &before else {
        return (has_moved_on && after == StateCell::Blank).then_some(after);
    };
    let finished = with_last_reply(before.clone(), column, recording, row);
    let has_result = row.mark.is_some_and(|mark| mark != IndicationKind::Note);
    match &after {
        // The step that completes one quorum shows that one, and not the next one that is pending.
        StateCell::Quorum { subject: next, members, .. } => {
            let is_completed = has_result && !is_reached(&before) && is_reached(&finished);
            (is_completed && next != subject && !members.contains(&row.peer)).then_some(finished)
        }
        StateCell::Blank if finished != before && (row.mark.is_some() || !has_lost_role) => Some(finished),
        // A tally that fell short stays, because it explains why the process gave up.
        StateCell::Blank => Some(if has_moved_on || is_reached(&before) && !has_result { after } else { finished }),
        _ => None,
    }
}

fn is_reached(quorum: &StateCell) -> bool {
    matches!(quorum, StateCell::Quorum { members, needed, .. } if members.len() >= usize::from(*needed))
}

fn is_crash(row: &EventRow) -> bool {
    row.kind == EventKind::Crash || row.has(flags::CRASHED)
}

/// The quorum with the sender of the message that this event handled, if that message counts toward it.
fn with_last_reply(mut quorum: StateCell, column: &StateColumn, recording: &Recording, row: &EventRow) -> StateCell {
    let reply = recording.message(row.message).filter(|message| {
        let kind = recording.algorithm().kinds().get(usize::from(message.kind));
        let is_counted = kind.is_some_and(|kind| column.counted_kinds.contains(&kind.name));
        is_counted
            && row.kind == EventKind::Deliver
            // A step with a result has used its message, even if it went on to ignore something else.
            && (!row.has(flags::IGNORED) || row.mark.is_some_and(|mark| mark != IndicationKind::Note))
            && message.sign != Some(ReplyVerdict::No)
    });
    if let (StateCell::Quorum { members, needed, .. }, Some(reply)) = (&mut quorum, reply)
        && !members.contains(&reply.id.from)
    {
        members.push(reply.id.from);
        // A process that joins in with the same kind of message counts its own, too.
        let joins = sentence::sent_by(recording, row).iter().any(|sent| sent.kind == reply.kind);
        if joins && members.len() < usize::from(*needed) && !members.contains(&row.process) {
            members.push(row.process);
        }
    }
    quorum
}

/// The label that the algorithm declares for a kind of message.
pub(super) fn declared_label(recording: &Recording, kind: u16) -> Option<&'static MessageLabel> {
    let algorithm = recording.algorithm();
    algorithm.view_spec().message(algorithm.kinds().get(usize::from(kind))?.name)
}

/// The phase of a step is the one that it names, or else that of what it sends, or else that of what it handles.
fn next_phases(recording: &Recording, row: &EventRow, narration: &Narration, earlier: PhaseStrip) -> PhaseStrip {
    let sequences = recording.algorithm().view_spec().phases;
    let handled = recording.message(row.message).filter(|_| row.kind == EventKind::Deliver && !row.has(flags::IGNORED));
    let sent = if row.kind == EventKind::Duplicate { Vec::new() } else { sentence::sent_by(recording, row) };
    let of_messages = sent.into_iter().chain(handled).filter_map(|message| declared_label(recording, message.kind));
    let current =
        [narration.phase].into_iter().chain(of_messages.map(|label| label.phase)).find(|phase| !phase.is_empty());
    let is_same_scope = narration.scope.is_empty() || *narration.scope == *earlier.scope;
    let scope = if is_same_scope { earlier.scope.clone() } else { narration.scope.as_str().into() };
    let Some(current) = current else {
        return if sequences.is_empty() { PhaseStrip { scope, ..earlier } } else { earlier };
    };
    let mut candidates = sequences.iter().copied().filter(|sequence| sequence.contains(&current));
    let sequence = match is_same_scope && earlier.sequence.contains(&current) {
        true => Some(earlier.sequence),
        false => {
            let continued = candidates.clone().find(|sequence| is_same_scope && sequence.contains(&earlier.current));
            continued.or_else(|| candidates.next())
        }
    };
    PhaseStrip { scope, sequence: sequence.unwrap_or_default(), current }
}

/// The usual columns and the pinned ones. There are no usual columns if the view has to find them itself.
fn chosen_columns(recording: &Recording, choice: &ColumnChoice) -> (Vec<StateColumn>, Vec<StateColumn>) {
    let spec = recording.algorithm().view_spec();
    let named = |name: &str| {
        let declared = spec.columns.iter().find(|column| column.name == name || column.heading == name);
        declared.copied().unwrap_or_else(|| StateColumn::new(interned(name)))
    };
    let of_scenario = choice.scenario.as_deref().map_or(&[][..], |id| spec.scenario(id).columns);
    let usual = match (choice.only.as_slice(), of_scenario) {
        ([], []) => spec.columns.iter().filter(|column| !column.is_optional).copied().collect(),
        ([], names) => names.iter().map(|name| named(name)).collect(),
        (names, _) => names.iter().map(|name| named(name)).collect(),
    };
    (usual, choice.pinned.iter().map(|name| named(name)).collect())
}

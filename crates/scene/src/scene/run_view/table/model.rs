//! The content of the state table at one step. The picture draws it, and screen readers get it as a real table.

use std::borrow::Cow;

use super::samples::{ColumnSamples, heading_of};
use crate::model::{ProcessId, ProcessNames, ReplyVerdict};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::rows::Reading;
use crate::scene::words::narration::is_program;
use crate::scene::words::{knowledge, recorded};
use crate::sim::{
    CellItem, ColumnStyle, InFlight, PendingEvent, ProcessStatus, StateCell, StateColumn, StateRow, World,
};
use crate::trace::Recording;

/// The columns for a log that records no state.
const LAST_EVENT: &str = "Last event";
const VECTOR_CLOCK: &str = "Vector clock";
/// A vector clock is shown only up to this many processes.
const MAX_VECTOR_LENGTH: u16 = 12;
/// Replies in flight are looked for only while at most this many events are pending.
const MAX_PENDING_SEARCHED: usize = 200;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct StateTable {
    pub columns: Vec<TableColumn>,
    pub rows: Vec<TableRow>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TableColumn {
    pub column: StateColumn,
    /// The words under the heading, such as "kept by A".
    pub note: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TableRow {
    pub process: ProcessId,
    pub role: String,
    pub role_note: String,
    /// Whether the role tells this process from no other, so that a live picture leaves it out.
    pub is_role_silent: bool,
    pub is_down: bool,
    /// Whether this process took the current step.
    pub is_acting: bool,
    /// Whether the process has a role that the columns aren't about.
    pub is_outside_columns: bool,
    /// One cell for each column.
    pub cells: Vec<TableCell>,
    /// Named values that fill the row instead of its cells.
    pub pairs: Vec<(&'static str, TableCell)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct TableCell {
    pub content: StateCell,
    /// The content before the current step, if that step changed it.
    pub was: Option<StateCell>,
    /// What the step's rule compares: the whole cell (`None`), or the entries with these indexes.
    pub compared: Vec<Option<u32>>,
    /// For a quorum, the processes whose replies are in flight.
    pub awaited: Vec<ProcessId>,
    /// Whether a quorum says how many replies it needs, instead of how many there can be.
    pub states_threshold: bool,
}

/// A cell without its small print.
pub(super) fn without_tag(mut cell: StateCell) -> StateCell {
    match &mut cell {
        StateCell::Value(item) => item.note.clear(),
        StateCell::Quorum { subject, .. } => subject.clear(),
        _ => {}
    }
    cell
}

impl TableCell {
    pub fn new(content: StateCell, was: Option<StateCell>) -> TableCell {
        let was = was.filter(|was| *was != content && content != StateCell::Blank);
        TableCell { content, was, ..TableCell::default() }
    }
}

impl StateTable {
    /// The cell to draw. A column that has no values at the moment gets faint dashes, so that it doesn't look broken.
    pub(super) fn drawn_cell<'a>(&self, row: &'a TableRow, column: usize) -> Cow<'a, TableCell> {
        let is_blank = self.rows.iter().all(|row| row.cells[column].content == StateCell::Blank);
        if !is_blank || row.is_outside_columns || !row.pairs.is_empty() {
            return Cow::Borrowed(&row.cells[column]);
        }
        let mut dash = CellItem::new("–");
        dash.is_pending = true;
        Cow::Owned(TableCell::new(StateCell::Value(dash), None))
    }

    /// Each change of the current step in words, such as "commitIndex of B: 2, was 0".
    pub fn changes(&self, names: ProcessNames<'_>) -> Vec<String> {
        let of_row = |row: &TableRow| {
            let in_columns = self.columns.iter().map(|column| column.column.heading).zip(&row.cells);
            let named = in_columns.chain(row.pairs.iter().map(|(name, cell)| (*name, cell)));
            let change = |(name, cell): (&str, &TableCell)| {
                let was = cell.was.as_ref()?.to_string();
                let (name, was) =
                    (if name.is_empty() { "state" } else { name }, if was.is_empty() { "blank" } else { &was });
                Some(format!("{name} of {}: {}, was {was}", names.of(row.process), cell.content))
            };
            named.filter_map(change).collect::<Vec<_>>()
        };
        self.rows.iter().flat_map(of_row).collect()
    }
}

/// The table for these processes with all of its columns, however little room there is.
pub fn state_table(input: &SceneInput<'_>, outline: &Outline, processes: &[ProcessId]) -> StateTable {
    let wanted = wanted_columns(input, outline);
    let columns: Vec<StateColumn> = wanted.iter().map(|samples| samples.column).collect();
    table_of(input, outline, processes, &columns)
}

/// The columns that the table shows if there is room.
pub(crate) fn wanted_columns(input: &SceneInput<'_>, outline: &Outline) -> Vec<ColumnSamples> {
    let wanted: Vec<ColumnSamples> = outline.samples.wanted().into_iter().cloned().collect();
    if !wanted.is_empty() || !input.recording.algorithm().is_plain_record() {
        return wanted;
    }
    let sampled = |name: &'static str, largest: StateCell| {
        let mut samples = ColumnSamples::new(StateColumn::new(name), false);
        samples.add(largest, None);
        samples
    };
    let vector = StateCell::slots((0..input.process_count()).map(|_| input.recording.last().min(999)));
    let vector = (input.process_count() <= MAX_VECTOR_LENGTH).then(|| sampled(VECTOR_CLOCK, vector));
    [sampled(LAST_EVENT, StateCell::value("a sample line from the log"))].into_iter().chain(vector).collect()
}

pub(crate) fn table_of(
    input: &SceneInput<'_>,
    outline: &Outline,
    processes: &[ProcessId],
    columns: &[StateColumn],
) -> StateTable {
    let acting = input.acting_process().filter(|_| input.event > 0);
    let earlier = acting.map(|process| (process, input.recording.world_at(input.event - 1)));
    let before = earlier.and_then(|(process, world)| outline.readings.of(&world, process, input.world.true_time()));
    let is_known = |process: ProcessId| input.viewpoint().is_none_or(|viewpoint| viewpoint.process == process);
    let read = |process: &ProcessId| {
        outline.readings.of(&input.world, *process, input.world.true_time()).filter(|_| is_known(*process))
    };
    let readings: Vec<Option<Reading>> = processes.iter().map(read).collect();
    let reader = TableReader { input, outline, columns };
    let row = |(&process, reading): (&ProcessId, &Option<Reading>)| match reading {
        _ if !is_known(process) => reader.unknown_row(process),
        Some(reading) => reader.live_row(process, reading, before.as_ref().filter(|_| acting == Some(process))),
        None => reader.crashed_row(process),
    };
    let mut table = StateTable {
        columns: columns.iter().map(|column| TableColumn { column: *column, note: column.note.to_owned() }).collect(),
        rows: processes.iter().zip(&readings).map(row).collect(),
    };
    // Of several leaders, the newest one's cells are shown.
    let keepers = processes.iter().zip(&readings).filter_map(|(process, reading)| Some((*process, reading.as_ref()?)));
    let keepers = keepers.filter(|(_, reading)| !reading.row.cells_about.is_empty());
    if let Some((keeper, reading)) =
        keepers.max_by_key(|(process, _)| (badge(&input.world, *process), acting == Some(*process)))
    {
        add_kept_cells(&mut table, keeper, reading, before.as_ref().filter(|_| acting == Some(keeper)), input.names());
    }
    add_thresholds(&mut table);
    for (process, name, index) in outline.step(input.event).iter().flat_map(|step| &step.compared) {
        let column = columns.iter().position(|column| column.name == *name);
        let row = table.rows.iter_mut().find(|row| row.process == *process && is_known(*process));
        let Some(row) = row else { continue };
        let pair = row.pairs.iter_mut().find(|(other, _)| other == name).map(|(_, cell)| cell);
        if let Some(cell) = pair.or_else(|| row.cells.get_mut(column?)) {
            cell.compared.push(*index);
        }
    }
    for (name, _) in table.rows.iter_mut().flat_map(|row| &mut row.pairs) {
        *name = heading_of(&input.world, name);
    }
    table
}

/// The note on a crashed process's lane. It is empty if the process had no special role.
pub(crate) fn former_role(recording: &Recording, row: &StateRow) -> String {
    let role = row.role.as_str();
    let is_plain = role.is_empty() || row.is_role_described || role == recording.algorithm().view_spec().plain_role;
    if is_plain { String::new() } else { format!("was {role}") }
}

fn badge(world: &World, process: ProcessId) -> Option<u32> {
    Some(world.algorithm().badge(&**world.host(process)?.state.as_ref()?)?.number)
}

/// Spreads the cells that one process keeps about the others over their rows.
fn add_kept_cells(
    table: &mut StateTable,
    keeper: ProcessId,
    reading: &Reading,
    before: Option<&Reading>,
    names: ProcessNames<'_>,
) {
    for (name, process, content) in &reading.row.cells_about {
        let Some(index) = table.columns.iter().position(|column| column.column.name == *name) else { continue };
        table.columns[index].note = format!("kept by {}", names.of(keeper));
        let was = before.map(|before| {
            let same = before.row.cells_about.iter().find(|(other, about, _)| other == name && about == process);
            same.map(|(.., cell)| cell.clone()).unwrap_or_default()
        });
        if let Some(row) = table.rows.iter_mut().find(|row| row.process == *process) {
            row.cells[index] = TableCell::new(content.clone(), was);
        }
    }
}

/// Writes under the heading of a quorum how many replies are needed, unless the column has a note of its own.
fn add_thresholds(table: &mut StateTable) {
    for (index, column) in table.columns.iter_mut().enumerate().filter(|(_, column)| column.note.is_empty()) {
        // Processes can disagree about it while the membership changes.
        let mut rows = table.rows.iter().filter(|row| row.is_acting).chain(&table.rows);
        let threshold = rows.find_map(|row| match row.cells[index].content {
            StateCell::Quorum { needed: needed @ 1.., total, .. } => Some(format!("needs {needed} of {total}")),
            _ => None,
        });
        column.note = threshold.unwrap_or_default();
    }
}

struct TableReader<'a> {
    input: &'a SceneInput<'a>,
    outline: &'a Outline,
    columns: &'a [StateColumn],
}

impl TableReader<'_> {
    fn empty_row(&self, process: ProcessId, role: &str, role_note: String) -> TableRow {
        let is_acting = self.input.event > 0 && self.input.acting_process() == Some(process);
        let cells = vec![TableCell::default(); self.columns.len()];
        let is_outside_columns =
            is_program(&self.input.world) && self.outline.samples.pairs.iter().any(|(owner, _)| *owner == process);
        TableRow {
            process,
            role: role.to_owned(),
            role_note,
            is_role_silent: false,
            is_down: false,
            is_acting,
            is_outside_columns,
            cells,
            pairs: Vec::new(),
        }
    }

    /// The row of a process while the run is limited to what another one knows.
    fn unknown_row(&self, process: ProcessId) -> TableRow {
        let note = self.input.viewpoint().map(|viewpoint| knowledge::news_note(viewpoint, process));
        let pairs = vec![("", TableCell::new(StateCell::noted("", note.unwrap_or_default()), None))];
        TableRow { pairs, is_acting: false, ..self.empty_row(process, "", String::new()) }
    }

    fn live_row(&self, process: ProcessId, reading: &Reading, before: Option<&Reading>) -> TableRow {
        let (world, event) = (&self.input.world, self.input.event);
        let content =
            |reading: &Reading, column: &StateColumn, event: u32| match reading.cell(column, self.input.names()) {
                StateCell::Blank if reading.row.pairs.is_empty() => self.derived_cell(process, column, event),
                // Going on to the next tally or round isn't something that the following step does.
                cell if event < self.input.event => cell,
                cell => {
                    let finished = self.outline.finished_quorum(event, process, column.name);
                    finished.filter(|(at, _)| *at == event).map_or(cell, |(_, finished)| finished.clone())
                }
            };
        let cell = |column: &StateColumn| match column.style {
            ColumnStyle::Timer(_) => TableCell::new(reading.cell_or_timer(column, world, process), None),
            _ => {
                let shown = |cell: StateCell| if self.outline.choice().omits_tags { without_tag(cell) } else { cell };
                let was = before.map(|before| shown(content(before, column, event - 1)));
                self.with_awaited(TableCell::new(shown(content(reading, column, event)), was), process, column)
            }
        };
        let pair = |(name, content): &(&'static str, StateCell)| {
            let earlier = |before: &Reading| {
                before.row.pairs.iter().find(|(other, _)| other == name).map(|(_, cell)| cell.clone())
            };
            let mut cell = TableCell::new(content.clone(), before.map(|before| earlier(before).unwrap_or_default()));
            // A client forgets its result in the step that returns it.
            if matches!(content, StateCell::Value(item) if item.value.is_empty())
                && let Some((_, result)) = self.outline.finished_quorum(event, process, name)
            {
                cell.content = result.clone();
            }
            (*name, cell)
        };
        let host = world.host(process);
        let omits_roles = self.outline.choice().omits_roles;
        let note = match reading.row.role_note.clone() {
            _ if host.is_some_and(|host| host.status() == ProcessStatus::Paused) => "paused".to_owned(),
            _ if self.input.viewpoint().is_none() && host.is_some_and(|host| host.is_byzantine()) => {
                "Byzantine".to_owned()
            }
            _ if omits_roles => String::new(),
            note => note,
        };
        let row = self.empty_row(process, if omits_roles { "" } else { &reading.row.role }, note);
        TableRow {
            is_outside_columns: row.is_outside_columns || !reading.row.pairs.is_empty(),
            cells: self.columns.iter().map(cell).collect(),
            pairs: reading.row.pairs.iter().filter(|(_, cell)| *cell != StateCell::Blank).map(pair).collect(),
            ..row
        }
    }

    /// The content of a cell that the process's state doesn't have.
    fn derived_cell(&self, process: ProcessId, column: &StateColumn, event: u32) -> StateCell {
        let recording = self.input.recording;
        if !recording.algorithm().is_plain_record() {
            let finished = self.outline.finished_quorum(event, process, column.name);
            return finished.map(|(_, cell)| cell.clone()).unwrap_or_default();
        }
        let order = recording.causal_order();
        let lane = order.events_of(process);
        let last = lane[..lane.partition_point(|own| *own <= event)].last().copied().filter(|last| *last > 0);
        drop(order);
        let cell = last.and_then(|last| match column.name {
            LAST_EVENT => recorded::short_label(recording, recording.row(last)?).map(StateCell::value),
            VECTOR_CLOCK => {
                let vector = self.outline.timestamps.borrow_mut().vector(recording, last, self.input.counting)?;
                Some(StateCell::slots(vector.0))
            }
            _ => None,
        });
        cell.unwrap_or_default()
    }

    /// Adds the replies in flight that would count toward a quorum.
    fn with_awaited(&self, mut cell: TableCell, process: ProcessId, column: &StateColumn) -> TableCell {
        let (world, kinds) = (&self.input.world, self.input.recording.algorithm().kinds());
        let StateCell::Quorum { members, subject, .. } = &cell.content else { return cell };
        let subject = (!members.is_empty()).then_some(subject.as_str());
        let finished = self.outline.finished_quorum(self.input.event, process, column.name);
        let is_finished = finished.is_some_and(|(at, _)| *at == self.input.event);
        if is_finished || self.input.viewpoint().is_some() || world.pending().len() > MAX_PENDING_SEARCHED {
            return cell;
        }
        // The latest event comes first in `pending`, but the tally lists the replies in their order of arrival.
        for pending in world.pending().iter().rev() {
            let PendingEvent::Message(message) = &pending.what else { continue };
            let from = message.id.from;
            let is_counted =
                kinds.get(usize::from(message.kind)).is_some_and(|kind| column.counted_kinds.contains(&kind.name));
            let is_new = message.id.to == process && !members.contains(&from) && !cell.awaited.contains(&from);
            if is_counted
                && is_new
                && message.sign != Some(ReplyVerdict::No)
                && self.would_count(message, column, subject)
            {
                cell.awaited.push(from);
            }
        }
        cell
    }

    /// Whether the sender would join the quorum, or finish it, if this message arrived now. A vote for another
    /// subject, such as a later ballot, starts a different tally.
    fn would_count(&self, message: &InFlight, column: &StateColumn, subject: Option<&str>) -> bool {
        let (world, receiver) = (&self.input.world, message.id.to);
        let is_collecting = |now: Reading| matches!(now.cell(column, self.input.names()), StateCell::Quorum { .. });
        match Reading::after_message(world, message).map(|later| later.cell(column, self.input.names())) {
            Some(StateCell::Quorum { members, subject: later, .. }) => {
                members.contains(&message.id.from) && subject.is_none_or(|it| it == later)
            }
            Some(_) => Reading::of(world, receiver, world.true_time()).is_some_and(is_collecting),
            None => false,
        }
    }

    /// A crashed process keeps the cells that are on its disk. The others read "lost".
    fn crashed_row(&self, process: ProcessId) -> TableRow {
        let (recording, world) = (self.input.recording, &self.input.world);
        let crash = self.outline.crash_of(recording, process, self.input.event);
        let last_world = crash.map(|crash| recording.world_at(crash.saturating_sub(1)));
        let last = last_world.as_ref().and_then(|last| self.outline.readings.of(last, process, last.true_time()));
        let Some(last) = last else {
            return TableRow { is_down: true, ..self.empty_row(process, "crashed", String::new()) };
        };
        let stored = world.algorithm().stable_variables(world.host(process).and_then(|host| host.stable.as_deref()));
        // The disk differs from the last state if a write wasn't synced, or if the crash came in the middle of a step.
        let is_outdated =
            stored.iter().any(|variable| last.variable(variable.name).is_some_and(|live| live.value != variable.value));
        let recovered = is_outdated.then(|| Reading::after_recovery(world, process)).flatten();
        let on_disk = recovered.as_ref().unwrap_or(&last);
        // The roles of a program can share a column that only one of them stores.
        let survives = |column: &StateColumn| column.is_on_disk && (!is_program(world) || on_disk.stores(column));
        let cell = |column: &StateColumn| match (
            survives(column) || on_disk.row.on_disk.contains(&column.name),
            on_disk.cell(column, self.input.names()),
        ) {
            (true, StateCell::Log { first, entries, .. }) => StateCell::Log { first, entries, committed: 0 },
            (true, cell) => cell,
            (false, _) if last.cell(column, self.input.names()) == StateCell::Blank => StateCell::Blank,
            (false, _) => StateCell::value("lost"),
        };
        let pair = |(name, cell): &(&'static str, StateCell)| {
            let is_stored =
                on_disk.row.on_disk.contains(name) || on_disk.variable(name).is_some_and(|variable| variable.durable);
            (is_stored && *cell != StateCell::Blank).then(|| (*name, TableCell::new(cell.clone(), None)))
        };
        let mut pairs: Vec<(&'static str, TableCell)> = on_disk.row.pairs.iter().filter_map(pair).collect();
        if pairs.is_empty() && !last.row.pairs.is_empty() {
            pairs.push(("", TableCell::new(StateCell::noted("", "down"), None)));
        }
        let note = former_role(recording, &last.row);
        let cells = self.columns.iter().map(|column| TableCell::new(cell(column), None)).collect();
        let row = self.empty_row(process, "crashed", note);
        TableRow { is_down: true, is_outside_columns: row.is_outside_columns || !pairs.is_empty(), cells, pairs, ..row }
    }
}

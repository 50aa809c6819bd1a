//! The largest cells that each column has in a run. The table is sized so that these fit.

use std::rc::Rc;

use super::blocks::RoleSamples;
use crate::model::{ProcessId, ProcessNames, Set, interned};
use crate::scene::run_view::network::parts::samples::PartSamples;
use crate::scene::run_view::rows::Reading;
use crate::scene::run_view::state::story::StoryPictures;
use crate::scene::words::narration::is_program;
use crate::sim::{CellItem, ColumnStyle, StateCell, StateColumn, World};
use crate::trace::Recording;

const MAX_COLUMNS: usize = 5;
/// The first columns that aren't optional are the main ones, which a live table keeps on every screen.
pub(crate) const MAIN_COLUMNS: usize = 3;
/// An experiment has this many of them even if its scenario chooses other columns.
const CONSTANT_COLUMNS: usize = 2;
/// A program or a log gets this many columns, chosen from at most `MAX_CANDIDATES` variables.
const MAX_FOUND_COLUMNS: usize = 4;
const MAX_CANDIDATES: usize = 32;
/// Texts are compared by their length, which only estimates their width, so several are kept.
const SAMPLE_COUNT: usize = 4;
const MAX_ROLES: usize = 32;
/// The least width of a story's table, on a laptop.
const MIN_STORY_WIDTH: f32 = 130.0;
/// Moves add at most this many columns.
const MAX_ADDED_COLUMNS: usize = 4;

/// What the user's moves have to do with a column, starting with the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Relevance {
    Unaffected,
    /// An earlier move or the consequences of a move have changed it.
    Affected,
    ChangedByLatestMove,
}

#[derive(Clone, Debug)]
pub(crate) struct ColumnSamples {
    pub column: StateColumn,
    pub is_pinned: bool,
    /// Whether a live table squeezes it instead of dropping it.
    pub is_main: bool,
    /// Whether a violated property reads it.
    pub is_needed: bool,
    /// The longest cells, each with the cell that it replaced if it is a change.
    pub cells: Vec<(StateCell, Option<StateCell>)>,
    /// The longest entries of its lists.
    pub items: Vec<CellItem>,
    /// The greatest number of entries, or the greatest index in a log.
    pub max_length: u32,
    pub is_kept_by_another: bool,
    pub relevance: Relevance,
    has_changed: bool,
    /// Whether the column is only shown because of a move.
    is_added: bool,
}

pub(crate) type Pairs = Vec<(&'static str, StateCell)>;

#[derive(Clone, Debug, Default)]
pub(crate) struct Samples {
    pub columns: Vec<ColumnSamples>,
    /// Whether the columns are found among the variables because the algorithm declares none.
    is_searching: bool,
    /// The longest row of pairs of each process that has one.
    pub pairs: Vec<(ProcessId, Pairs)>,
    /// In a live run, the roles that have pairs. Each gets columns of its own.
    pub other_roles: Vec<RoleSamples>,
    /// Every role with its note.
    pub roles: Set<(String, String)>,
    /// In a live run, the width that the table keeps on a laptop, however its cells grow.
    pub live_width: Option<f32>,
    /// In a live run, what Network draws beside the processes.
    pub parts: PartSamples,
    /// In a story, the state pictures of its rehearsal.
    pub story_pictures: Option<Rc<StoryPictures>>,
    /// In a live run, the role that every process had throughout the trial.
    pub only_role: Option<String>,
}

impl ColumnSamples {
    pub(crate) fn new(column: StateColumn, is_pinned: bool) -> ColumnSamples {
        ColumnSamples {
            column,
            is_pinned,
            is_main: false,
            is_needed: false,
            cells: Vec::new(),
            items: Vec::new(),
            max_length: 0,
            is_kept_by_another: false,
            relevance: Relevance::Unaffected,
            has_changed: false,
            is_added: false,
        }
    }

    /// Whether it holds logs or queues, which can get longer without limit.
    pub(crate) fn can_grow(&self) -> bool {
        self.cells.iter().any(|(cell, _)| matches!(cell, StateCell::Log { .. } | StateCell::Queue(_)))
    }

    /// Whether it showed the same for every process throughout a trial, and nothing else speaks for it.
    fn is_idle(&self) -> bool {
        let is_wanted = self.is_main || self.is_pinned || self.is_needed || self.is_kept_by_another;
        !is_wanted && !self.has_changed && self.cells.len() <= 1
    }

    /// A generous guess at the width of its heading and its cells, on a laptop.
    fn estimated_width(&self) -> f32 {
        let longest = self.cells.iter().map(|(cell, _)| length(cell)).max().unwrap_or(0);
        let chars = longest.max(self.column.heading.len() + 2).max(self.column.note.len());
        let is_plain = self.cells.iter().all(|(cell, _)| matches!(cell, StateCell::Value(_)));
        (30.0 + 8.0 * chars as f32).max(if is_plain { 80.0 } else { 190.0 })
    }

    /// Whether its heading has a note, a threshold, or the numbers of its boxes under it.
    pub(crate) fn has_second_line(&self) -> bool {
        let is_labeled =
            |cell: &StateCell| matches!(cell, StateCell::Log { .. } | StateCell::Slots(_) | StateCell::Quorum { .. });
        !self.column.note.is_empty() || self.is_kept_by_another || self.cells.iter().any(|(cell, _)| is_labeled(cell))
    }

    pub(crate) fn add(&mut self, cell: StateCell, was: Option<StateCell>) {
        let was = was.filter(|was| *was != cell);
        self.has_changed |= was.is_some();
        if cell == StateCell::Blank {
            return;
        }
        let skipped = if let StateCell::Log { first, .. } = cell { first.saturating_sub(1) } else { 0 };
        self.max_length = self.max_length.max(skipped + cell.items().len() as u32);
        // Only the newest entries of a long log can be new.
        for item in cell.items().iter().rev().take(16) {
            keep_longest(&mut self.items, item.clone(), |item| item.value.len() + item.note.len());
        }
        keep_longest(&mut self.cells, (cell, was), |(cell, was)| {
            length(cell) + was.as_ref().map_or(0, |was| 1 + length(was).min(16) / 4)
        });
    }
}

impl Samples {
    pub(crate) fn new((usual, pinned): (Vec<StateColumn>, Vec<StateColumn>)) -> Samples {
        let is_pinned = |column: &StateColumn| pinned.iter().any(|other| other.name == column.name);
        let added = pinned.iter().filter(|column| !usual.iter().any(|other| other.name == column.name));
        let columns = usual.iter().chain(added).map(|column| ColumnSamples::new(*column, is_pinned(column))).collect();
        Samples { columns, is_searching: usual.is_empty(), ..Samples::default() }
    }

    /// Adds the variables that a violated property reads, unless they are columns already.
    pub(crate) fn with_needed(mut self, recording: &Recording, names: &[&'static str]) -> Samples {
        for name in names {
            if !self.columns.iter().any(|known| known.column.name == *name) {
                let column = StateColumn::new(name).shown_as(heading_of(recording.head(), name));
                self.columns.push(ColumnSamples::new(column, false));
            }
        }
        self.columns.iter_mut().for_each(|samples| samples.is_needed = names.contains(&samples.column.name));
        self
    }

    /// Marks the main ones of the declared columns, and adds those that every live table has.
    pub(crate) fn add_main_columns(&mut self, declared: &[StateColumn]) {
        for (index, column) in declared.iter().filter(|column| !column.is_optional).take(MAIN_COLUMNS).enumerate() {
            if let Some(known) = self.columns.iter_mut().find(|known| known.column.name == column.name) {
                known.is_main = true;
            } else if index < CONSTANT_COLUMNS {
                self.columns.insert(index, ColumnSamples { is_main: true, ..ColumnSamples::new(*column, false) });
            }
        }
    }

    /// Settles a live table's columns and its width. Later cells have to fit into them.
    pub(crate) fn fix(&mut self, is_story: bool) {
        if self.is_searching {
            // Of too many variables, those that the trial didn't change go first.
            while self.columns.iter().filter(|it| !it.is_pinned).count() > MAX_COLUMNS {
                let still = self.columns.iter().rposition(|it| !it.has_changed && !it.is_pinned);
                self.columns.remove(still.unwrap_or(self.columns.len() - 1));
            }
            choose_main(&mut self.columns);
        }
        self.other_roles.iter_mut().for_each(|role| choose_main(&mut role.columns));
        if is_story && self.columns.iter().any(|it| !it.is_idle()) {
            self.columns.retain(|it| !it.is_idle());
        }
        let mut roles = self.roles.iter().map(|(role, _)| role);
        self.only_role = roles.next().filter(|first| roles.all(|role| role == *first)).cloned();

        let shares = |columns: &[ColumnSamples]| columns.len() + columns.iter().filter(|it| it.can_grow()).count();
        let most = self.other_roles.iter().map(|role| shares(&role.columns)).fold(shares(&self.columns), usize::max);
        let usual = 130.0 + 95.0 * most.max(2) as f32;

        // A story's cells are known, so its table can be as narrow as they are.
        let needed = |columns: &[ColumnSamples]| columns.iter().map(ColumnSamples::estimated_width).sum::<f32>();
        let widest = self.other_roles.iter().map(|role| needed(&role.columns)).fold(needed(&self.columns), f32::max);
        self.live_width = Some(if is_story { usual.min(widest.max(MIN_STORY_WIDTH)) } else { usual });
    }

    /// Takes note of a process's state after a step.
    pub(crate) fn add(&mut self, world: &World, process: ProcessId, before: Option<&Reading>, after: &Reading) {
        self.add_role(&after.row.role, after.row.role_note.clone());
        if self.live_width.is_some() {
            return;
        }
        for name in if self.is_searching && after.row.pairs.is_empty() { after.names() } else { Vec::new() } {
            if self.columns.len() < MAX_CANDIDATES && !self.columns.iter().any(|known| known.column.name == name) {
                self.columns.push(ColumnSamples::new(StateColumn::new(name).shown_as(heading_of(world, name)), false));
            }
        }
        for samples in &mut self.columns {
            if after.stores(&samples.column) {
                samples.column = samples.column.on_disk();
            }
            let column = samples.column;
            samples.add(
                after.cell_or_timer(&column, world, process),
                before.map(|before| before.cell(&column, world.names())),
            );
            for (_, _, cell) in after.row.cells_about.iter().filter(|(name, ..)| *name == column.name) {
                samples.is_kept_by_another = true;
                samples.add(cell.clone(), None);
            }
        }
        let total = |pairs: &Pairs| pairs.iter().map(|(name, cell)| name.len() + length(cell)).sum::<usize>();
        let has_room = self.pairs.len() < MAX_ROLES;
        match self.pairs.iter_mut().find(|(owner, _)| *owner == process) {
            Some((_, longest)) if total(&after.row.pairs) > total(longest) => longest.clone_from(&after.row.pairs),
            None if !after.row.pairs.is_empty() && has_room => self.pairs.push((process, after.row.pairs.clone())),
            _ => {}
        }
    }

    /// Takes note of the columns that a move or one of its consequences has changed, and adds those that are missing.
    /// Only the move itself adds a column that the algorithm declares as optional.
    pub(crate) fn add_changed(
        &mut self,
        declared: &[StateColumn],
        [before, after]: [&Reading; 2],
        is_move: bool,
        names: ProcessNames<'_>,
    ) {
        let is_timer = |column: &StateColumn| matches!(column.style, ColumnStyle::Timer(_));
        let differs =
            |column: &StateColumn| !is_timer(column) && before.cell(column, names) != after.cell(column, names);
        for (index, column) in declared.iter().enumerate().filter(|(_, column)| is_move || !column.is_optional) {
            if !self.columns.iter().any(|known| known.column.name == column.name) && differs(column) {
                let is_stored = after.stores(column);
                let mut samples = ColumnSamples::new(if is_stored { column.on_disk() } else { *column }, false);
                samples.is_added = true;
                samples.add(before.cell(column, names), None);
                samples.add(after.cell(column, names), Some(before.cell(column, names)));
                let comes_later =
                    |known: &ColumnSamples| declared[index..].iter().any(|it| it.name == known.column.name);
                let position = self.columns.iter().position(comes_later);
                self.columns.insert(position.unwrap_or(self.columns.len()), samples);
            }
        }
        for samples in &mut self.columns {
            samples.relevance = match differs(&samples.column) {
                true if is_move => Relevance::ChangedByLatestMove,
                true => samples.relevance.max(Relevance::Affected),
                false if is_move => samples.relevance.min(Relevance::Affected),
                false => samples.relevance,
            };
        }
    }

    pub(crate) fn add_role(&mut self, role: &str, note: String) {
        if self.roles.len() < MAX_ROLES {
            self.roles.insert((role.to_owned(), note));
        }
    }

    /// The columns that the table shows if there is room, the most important first.
    pub(crate) fn wanted(&self) -> Vec<&ColumnSamples> {
        if self.live_width.is_some() {
            return self.columns.iter().collect();
        }
        let is_usual = |samples: &&ColumnSamples| !samples.cells.is_empty() && !samples.is_pinned && !samples.is_added;
        let filled = || self.columns.iter().filter(is_usual);
        let mut shown: Vec<&ColumnSamples> = match self.is_searching {
            true if filled().any(|samples| samples.has_changed) => {
                filled().filter(|samples| samples.has_changed).take(MAX_FOUND_COLUMNS).collect()
            }
            true => filled().take(MAX_FOUND_COLUMNS).collect(),
            false => filled().take(MAX_COLUMNS).collect(),
        };
        let is_among = |shown: &[&ColumnSamples], samples| shown.iter().any(|other| std::ptr::eq(*other, samples));
        let most = shown.len() + MAX_ADDED_COLUMNS;
        for relevance in [Relevance::ChangedByLatestMove, Relevance::Affected] {
            for samples in self.columns.iter().filter(|samples| samples.relevance == relevance) {
                if shown.len() < most && !is_among(&shown, samples) {
                    shown.push(samples);
                }
            }
        }
        let is_kept = |samples: &ColumnSamples| samples.is_pinned || samples.is_needed && !samples.cells.is_empty();
        self.columns.iter().filter(|samples| is_kept(samples) || is_among(&shown, *samples)).collect()
    }
}

/// Of columns that the algorithm doesn't declare, the main ones are the first that have had a value.
fn choose_main(columns: &mut [ColumnSamples]) {
    let filled = columns.iter_mut().filter(|it| !it.is_pinned && !it.cells.is_empty());
    filled.take(MAIN_COLUMNS).for_each(|it| it.is_main = true);
}

/// A built-in program's variable is headed by the words in its name. The user's own keeps the name that they typed.
pub(crate) fn heading_of(world: &World, name: &'static str) -> &'static str {
    let is_built_in_program = is_program(world) && world.plan().program.is_none();
    if name.contains('_') && is_built_in_program { interned(&name.replace('_', " ")) } else { name }
}

/// About how many characters the cell takes.
fn length(cell: &StateCell) -> usize {
    match cell {
        StateCell::Value(item) | StateCell::Gauge(item, _) => item.value.len() + item.note.len(),
        StateCell::Quorum { subject, total, .. } => 6 + subject.len() + usize::from(*total),
        _ => 5 + cell.items().iter().take(16).map(|item| item.value.len() + item.note.len() + 2).sum::<usize>(),
    }
}

fn keep_longest<T: PartialEq>(kept: &mut Vec<T>, candidate: T, length: impl Fn(&T) -> usize) {
    let position = kept.partition_point(|other| length(other) >= length(&candidate));
    if position < SAMPLE_COUNT && !kept.contains(&candidate) {
        kept.insert(position, candidate);
        kept.truncate(SAMPLE_COUNT);
    }
}

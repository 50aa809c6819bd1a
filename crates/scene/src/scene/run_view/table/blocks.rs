//! Divides a live table into blocks of neighboring rows with the same role. Each block has its own headings.

use super::beside::{self, FULL_HEADING_SHARE, TableFrame};
use super::model::{StateTable, TableCell, TableColumn, TableRow};
use super::plan::{Planner, TablePlan};
use super::samples::{ColumnSamples, Pairs, Samples, heading_of};
use crate::model::{ProcessId, ProcessNames};
use crate::scene::draw::display_list::{DisplayList, Stroke};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::run_view::geometry::Geometry;
use crate::sim::{StateColumn, World};

/// The height of headings without a second line, as a share of the table's header.
const SHORT_HEADING_SHARE: f32 = 0.56;
/// Headings get their second line only if that leaves this height to a row, on a laptop.
const COMFORTABLE_PITCH: f32 = 44.0;

/// The columns of a role that the algorithm's columns aren't about. There is one for each name in its pairs.
#[derive(Clone, Debug)]
pub(crate) struct RoleSamples {
    /// The names that its processes have at the start.
    names: Vec<&'static str>,
    processes: Vec<ProcessId>,
    pub columns: Vec<ColumnSamples>,
}

impl RoleSamples {
    /// Adds a process to the role that starts with the same names.
    pub(crate) fn enlist(roles: &mut Vec<RoleSamples>, process: ProcessId, pairs: &Pairs) {
        let names: Vec<&'static str> = pairs.iter().map(|(name, _)| *name).collect();
        match roles.iter_mut().find(|role| role.names == names) {
            Some(role) => role.processes.push(process),
            None => roles.push(RoleSamples { names, processes: vec![process], columns: Vec::new() }),
        }
    }

    pub(crate) fn has(&self, process: ProcessId) -> bool {
        self.processes.contains(&process)
    }

    pub(crate) fn add(&mut self, world: &World, pairs: &Pairs) {
        for (name, cell) in pairs {
            let name = heading_of(world, name);
            if let Some(known) = self.columns.iter_mut().find(|known| known.column.name == name) {
                known.add(cell.clone(), None);
            } else if !name.is_empty() || self.columns.is_empty() {
                // A value without a name only says that there are no others, so its column gives way to theirs.
                self.columns.retain(|known| !known.column.name.is_empty());
                let heading = if name.is_empty() { "state" } else { name };
                let mut samples = ColumnSamples::new(StateColumn::new(name).shown_as(heading), false);
                samples.add(cell.clone(), None);
                self.columns.push(samples);
            }
        }
    }

    /// Moves a row's pairs into the planned columns. It keeps them if one has no column, such as the note “down”.
    fn tabulate(&self, row: &mut TableRow, plan: &TablePlan) {
        let cell = |name: &str| row.pairs.iter().find(|(own, _)| *own == name).map(|(_, cell)| cell.clone());
        row.cells = plan.columns.iter().map(|planned| cell(planned.column.name).unwrap_or_default()).collect();
        let is_known = |(name, _): &(&str, TableCell)| self.columns.iter().any(|it| it.column.name == *name);
        if row.pairs.iter().all(is_known) {
            row.pairs.clear();
        }
    }
}

/// The index of a process's role among the other roles. It's `None` if the algorithm's columns are about it.
fn role_of(samples: &Samples, process: ProcessId) -> Option<usize> {
    samples.other_roles.iter().position(|role| role.has(process))
}

/// Moves the lanes apart where a block begins, and returns where they end unless there is only one block.
///
/// `count` rows share the height `room` below `top`, but they don't shrink below `min_pitch`.
pub(crate) fn space_rows(
    geometry: &mut Geometry,
    samples: &Samples,
    top: f32,
    (room, count): (f32, f32),
    min_pitch: f32,
) -> Option<f32> {
    let sizes = geometry.row_sizes();
    let roles: Vec<Option<usize>> = geometry.lanes.iter().map(|(process, _)| role_of(samples, *process)).collect();
    let heading_height = |index: usize, is_roomy: bool| {
        if index == 0 || roles[index - 1] == roles[index] {
            return 0.0;
        }
        let columns = roles[index].map_or(&samples.columns, |role| &samples.other_roles[role].columns);
        let is_full = is_roomy && columns.iter().any(ColumnSamples::has_second_line);
        sizes.header * if is_full { FULL_HEADING_SHARE } else { SHORT_HEADING_SHARE }
    };
    let total = |is_roomy: bool| (0..roles.len()).map(|index| heading_height(index, is_roomy)).sum::<f32>();
    if total(false) <= 0.0 {
        return None;
    }

    let is_roomy = room - total(true) >= count * COMFORTABLE_PITCH * sizes.scale;
    geometry.pitch = ((room - total(is_roomy)) / count).max(min_pitch).min(geometry.pitch);
    let mut end = top;
    for (index, (_, middle)) in geometry.lanes.iter_mut().enumerate() {
        end += heading_height(index, is_roomy) + geometry.pitch;
        *middle = end - 0.5 * geometry.pitch;
    }
    Some(end)
}

/// Draws the table, and returns whether anything had to be cut.
pub(crate) fn draw(
    list: &mut DisplayList,
    table: &StateTable,
    plan: &TablePlan,
    frame: &TableFrame<'_>,
    samples: &Samples,
    names: ProcessNames<'_>,
) -> bool {
    if samples.other_roles.is_empty() {
        return beside::draw(list, table, plan, frame, names);
    }
    let mut is_cut = false;
    let mut top = frame.area.y;
    let mut later_rows = frame.rows;
    for rows in table.rows.chunk_by(|one, next| role_of(samples, one.process) == role_of(samples, next.process)) {
        let Some((middles, rest)) = later_rows.split_at_checked(rows.len()) else { break };
        let mut block = StateTable { columns: table.columns.clone(), rows: rows.to_vec() };
        block.rows.iter_mut().for_each(|row| row.is_outside_columns = false);
        let own_plan =
            role_of(samples, rows[0].process).map(|role| recast(&mut block, &samples.other_roles[role], frame, names));

        if top > frame.area.y {
            list.line(pt(frame.area.x, top), pt(frame.area.right(), top), Stroke::new(Tone::Ink2, 1.0));
        }
        let own_frame = TableFrame { area: Rect { y: top, ..frame.area }, rows: middles, ..*frame };
        is_cut |= beside::draw(list, &block, own_plan.as_ref().unwrap_or(plan), &own_frame, names);
        top = middles[middles.len() - 1] + 0.5 * frame.pitch;
        later_rows = rest;
    }
    is_cut
}

/// Gives a block the columns of this role, and returns their plan.
fn recast(block: &mut StateTable, role: &RoleSamples, frame: &TableFrame<'_>, names: ProcessNames<'_>) -> TablePlan {
    let planner = Planner {
        columns: &role.columns,
        pairs: Vec::new(),
        mentioned: "",
        max_columns: usize::MAX,
        is_live: true,
        pitch: frame.pitch,
        sizes: frame.sizes,
    };
    let plan = planner.beside(frame.area.right() - frame.left, None, names);
    block.columns = plan.columns.iter().map(|it| TableColumn { column: it.column, note: String::new() }).collect();
    block.rows.iter_mut().for_each(|row| role.tabulate(row, &plan));
    plan
}

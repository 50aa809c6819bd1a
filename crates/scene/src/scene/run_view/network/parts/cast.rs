//! Reads the parts of all processes at one moment, and finds out which of them have just changed.

use std::mem::discriminant;
use std::rc::Rc;

use crate::model::process_parts::{PartForm, PartsData, ProcessPart};
use crate::sim::appearance::parts_of;

use super::columns::fill_in_columns;
use super::last_vote::LastVote;
use super::look::role_fill;
use super::samples::SharedCells;
use crate::model::{ProcessId, Time};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::options::{Pane, RunOptions};
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::rows::{Readings, recovered_state};
use crate::scene::run_view::spotlight::Lit;
use crate::sim::{DynValue, LocalEnv, PartItem, PartStyle, World, flags};

/// If more processes than this have parts beside them, none of those is drawn.
pub(crate) const MAX_CARDS: usize = 12;
/// How long an item takes to move into place, and how long a change stays marked, in seconds.
const MOVE_SECONDS: f32 = 0.35;
const GLOW_SECONDS: f32 = 0.9;
/// With more events than this while a mark lasts, everything would flash, so nothing does.
const MAX_RECENT_EVENTS: u32 = 24;
/// Only the changes of this many processes are marked at once, because each one replays a part of the run.
const MAX_CHANGES: usize = 4;

/// The room that a process needs. It comes from the start of the run, so that the layout never changes.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Needs {
    /// The number of parts beside its disc.
    pub part_count: usize,
    /// Whether the first of those is a queue.
    pub has_queue: bool,
    pub has_fill: bool,
    /// If it has a clock, how far that is from the true time, in microseconds.
    pub clock_offset: Option<u64>,
    pub place: Option<u32>,
}

/// What a process had before its latest step.
pub(crate) struct Change {
    pub process: ProcessId,
    pub before: PartsData,
    /// How far its items have moved to their new places, from 0 to 1.
    pub progress: f32,
    /// How strongly the new items are marked, from 1 down to 0.
    pub glow: f32,
}

#[derive(Default)]
pub(crate) struct Cast {
    pub needs: Rc<[Needs]>,
    all: Vec<PartsData>,
    changes: Vec<Change>,
    /// The cells of each process that are drawn as its row, and not beside it.
    rows: Vec<Option<ProcessPart>>,
    /// Whether few enough processes have parts beside them for those to be drawn.
    pub has_cards: bool,
}

/// Whether a part goes beside its process, and not on its disc, a link, or the ring.
pub(crate) fn is_beside(part: &ProcessPart) -> bool {
    !matches!(part.form, PartForm::Belief { .. } | PartForm::Outline(_) | PartForm::Key(_))
}

impl Cast {
    pub(crate) fn of(input: &SceneInput<'_>, outline: &Outline, options: &RunOptions) -> Cast {
        let reader = PartsReader { input, outline };
        let needs = outline.part_needs.get_or_init(|| reader.needs()).clone();
        let has_cards = needs.iter().filter(|needs| needs.part_count > 0).count() <= MAX_CARDS;
        let is_detailed =
            |needs: &Needs| has_cards && needs.part_count > 0 || input.process_count() as usize <= MAX_CARDS;
        let now = live_true_time(input, options);
        let read = |(process, needs): (ProcessId, &Needs)| {
            let shown = reader.shown(process, now, is_detailed(needs));
            let mut data = shown.unwrap_or_else(|| PartsData {
                place: needs.place.and_then(|at_start| reader.last_place(process).or(Some(at_start))),
                ..PartsData::default()
            });
            data.fill = fill_to_draw(input, process, data.fill);
            data
        };
        let all = ProcessId::all(input.process_count()).zip(needs.iter()).map(read).collect();
        let changes = if has_cards { reader.changes(options, now) } else { Vec::new() };
        let mut cast = Cast { needs, all, changes, rows: Vec::new(), has_cards };
        if let Some(lit) = Lit::of(input, outline, options) {
            cast.keep_finished_tallies(input, outline, &lit.causes);
        }
        if let (Some(Pane::Cells), Some(shared)) = (options.pane, &outline.samples.parts.shared) {
            cast.move_to_rows(shared);
        }
        cast
    }

    /// The message that completes a tally often resets it too. A key step is about that tally, so it's shown full.
    fn keep_finished_tallies(&mut self, input: &SceneInput<'_>, outline: &Outline, causes: &[u32]) -> Option<()> {
        let vote = LastVote::of(input, outline, causes)?;
        let process = input.acting_process()?;
        let change = self.changes.iter().find(|change| change.process == process)?;
        for (earlier, part) in change.before.parts.iter().zip(&mut self.all.get_mut(process.index())?.parts) {
            if let Some(full) = vote.completed(earlier, part) {
                *part = full;
            }
        }
        Some(())
    }

    fn move_to_rows(&mut self, shared: &SharedCells) {
        let mut needs = self.needs.to_vec();
        for ((process, data), needs) in (0..).map(ProcessId).zip(&mut self.all).zip(&mut needs) {
            let is_owner = shared.owners.contains(&process);
            let index = data.parts.iter().position(|part| is_owner && shared.matches(part));
            self.rows.push(index.map(|index| data.parts.remove(index)));
            needs.part_count = needs.part_count.saturating_sub(usize::from(is_owner));
        }
        self.needs = needs.into();
    }

    pub(crate) fn row(&self, process: ProcessId) -> Option<&ProcessPart> {
        self.rows.get(process.index())?.as_ref()
    }

    pub(crate) fn has_rows_of(&self, other: &Cast) -> bool {
        self.rows == other.rows
    }

    /// Whether some processes have parts beside them.
    pub(crate) fn needs_room(&self) -> bool {
        self.has_cards && self.needs.iter().any(|needs| needs.part_count > 0)
    }

    /// Whether the algorithm says what to draw, so that no caption has to borrow a value from the table.
    pub(crate) fn is_declared(&self) -> bool {
        !self.rows.is_empty() || self.needs.iter().any(|needs| needs.part_count > 0 || needs.has_fill)
    }

    pub(crate) fn parts(&self, process: ProcessId) -> &[ProcessPart] {
        self.all.get(process.index()).map_or(&[], |data| &data.parts)
    }

    pub(crate) fn fill(&self, process: ProcessId) -> Option<&PartItem> {
        self.all.get(process.index())?.fill.as_ref()
    }

    pub(crate) fn place(&self, process: ProcessId) -> Option<u32> {
        self.all.get(process.index())?.place
    }

    pub(crate) fn needs(&self, process: ProcessId) -> Needs {
        self.needs.get(process.index()).copied().unwrap_or_default()
    }

    pub(crate) fn change(&self, process: ProcessId) -> Option<&Change> {
        self.changes.iter().find(|change| change.process == process)
    }

    /// The first error in a program's parts.
    pub(crate) fn failure(&self) -> Option<&str> {
        self.all.iter().find_map(|data| data.failure.as_deref())
    }
}

/// A process without a fill, or whose fill has only words, gets the look of its role. A liar is red.
fn fill_to_draw(input: &SceneInput<'_>, process: ProcessId, declared: Option<PartItem>) -> Option<PartItem> {
    let has_look = |fill: &PartItem| fill.style != PartStyle::Plain || fill.color.is_some() || fill.symbol.is_some();
    let look = if input.viewpoint().is_none() && input.world.host(process).is_some_and(|host| host.is_byzantine()) {
        Some(PartItem::new("").style(PartStyle::Bad))
    } else {
        role_fill(input.world.style(process)).filter(|_| !declared.as_ref().is_some_and(has_look))
    };
    let Some(mut look) = look else { return declared };
    look.text = declared.map(|fill| fill.text).unwrap_or_default();
    Some(look)
}

/// The true time, which in a playground goes on between events.
pub(crate) fn live_true_time(input: &SceneInput<'_>, options: &RunOptions) -> Time {
    let waited = options.clock.map_or(0, |clock| clock.now.since(input.world.now()));
    input.world.true_time().after(waited)
}

/// The parts of a process that is up, without anything that only the run's earlier events could tell.
pub(crate) fn parts_in_world(world: &World, process: ProcessId) -> Option<PartsData> {
    let host = world.host(process)?;
    let state = host.state.as_ref()?;
    let env = LocalEnv { me: process, process_count: world.plan().processes, clock: host.clock(world.true_time()) };
    let mut data = parts_of(&**world.algorithm(), &**state, &env, Some(world));
    fill_in_columns(&mut data.parts, (world, &Readings::default()), (state, &env), &|_| None);
    Some(data)
}

pub(crate) struct PartsReader<'a> {
    pub input: &'a SceneInput<'a>,
    pub outline: &'a Outline,
}

impl PartsReader<'_> {
    fn needs(&self) -> Rc<[Needs]> {
        let start = self.input.recording.world_at(0);
        let of_process = |process: ProcessId| {
            let data = self.in_world(&start, (process, 0), start.true_time(), true).unwrap_or_default();
            let mut beside = data.parts.iter().filter(|part| is_beside(part));
            Needs {
                part_count: beside.clone().count(),
                clock_offset: beside.clone().find_map(|part| match part.form {
                    PartForm::Clock { reading, .. } => Some(reading.unsigned_abs().abs_diff(start.true_time().0)),
                    _ => None,
                }),
                has_queue: beside.next().is_some_and(|part| {
                    matches!(part.form, PartForm::Queue { .. } | PartForm::Hidden { is_queue: true })
                }),
                has_fill: data.fill.is_some(),
                place: data.place,
            }
        };
        ProcessId::all(self.input.process_count()).map(of_process).collect()
    }

    /// The parts that a process shows now, unless they are unknown. Without details, a crashed one shows none.
    pub(crate) fn shown(&self, process: ProcessId, now: Time, is_detailed: bool) -> Option<PartsData> {
        let input = self.input;
        if input.viewpoint().is_some_and(|viewpoint| viewpoint.process != process) {
            return None;
        }
        let live = self.in_world(&input.world, (process, input.event), now, is_detailed);
        live.or_else(|| is_detailed.then(|| self.after_crash(process)).flatten())
    }

    /// The group or position of a process that is down or unknown, as it was last seen.
    fn last_place(&self, process: ProcessId) -> Option<u32> {
        let input = self.input;
        let is_up = input.world.host(process)?.state.is_some();
        let crash = self.outline.crash_of(input.recording, process, input.event).filter(|_| !is_up);
        let event = crash.map_or(input.event, |crash| crash.saturating_sub(1));
        let world = input.recording.world_at(event);
        self.in_world(&world, (process, event), world.true_time(), false)?.place
    }

    fn in_world(&self, world: &World, at: (ProcessId, u32), now: Time, is_detailed: bool) -> Option<PartsData> {
        let state = world.host(at.0)?.state.as_ref()?;
        self.in_state(world, at, (state, now), is_detailed)
    }

    fn in_state(
        &self,
        world: &World,
        (process, event): (ProcessId, u32),
        (state, now): (&Rc<dyn DynValue>, Time),
        is_detailed: bool,
    ) -> Option<PartsData> {
        let clock = world.host(process)?.clock(now);
        let env = LocalEnv { me: process, process_count: world.plan().processes, clock };
        let observed = self.input.viewpoint().is_none().then_some(world);
        let observed = observed.filter(|world| world.host(process).is_some_and(|host| host.state.is_some()));
        let mut data = parts_of(&**world.algorithm(), &**state, &env, observed);
        if is_detailed {
            let finished =
                |name: &str| self.outline.finished_quorum(event, process, name).map(|(_, cell)| cell.clone());
            fill_in_columns(&mut data.parts, (world, &self.outline.readings), (state, &env), &finished);
        }
        Some(data)
    }

    /// A crashed process shows the cells and queues that it had. Whatever a recovery wouldn't bring back is lost.
    fn after_crash(&self, process: ProcessId) -> Option<PartsData> {
        let (recording, world) = (self.input.recording, &self.input.world);
        let event = self.outline.crash_of(recording, process, self.input.event)?.saturating_sub(1);
        let last_world = recording.world_at(event);
        let then = last_world.true_time();
        let mut last = self.in_world(&last_world, (process, event), then, true)?;
        let kept = self.in_state(world, (process, event), (&recovered_state(world, process)?, then), true)?;

        // The step in which the process crashed may have written something that no state has shown yet.
        let crash = recording.row(event + 1)?;
        let is_after_write = crash.has(flags::CRASHED) && crash.has(flags::STORED);
        if is_after_write {
            let earlier =
                self.in_state(world, (process, event), (&recovered_state(&last_world, process)?, then), true)?;
            for written in kept.parts.iter().filter(|part| is_beside(part) && !earlier.parts.contains(part)) {
                match last.parts.iter_mut().find(|part| part.label == written.label) {
                    Some(part) => part.clone_from(written),
                    None => last.parts.push(written.clone()),
                }
            }
        }

        last.fill = None;
        last.parts
            .retain(|part| is_beside(part) || matches!(part.form, PartForm::Outline(_)) && kept.parts.contains(part));
        // A part that reads other processes has no counterpart after a recovery, so nothing says that it's lost.
        let own = self.in_state(world, (process, event), (last_world.host(process)?.state.as_ref()?, then), true)?;
        let has_disk = world.algorithm().uses_storage(process);
        for part in &mut last.parts {
            let is_same = |other: &&ProcessPart| {
                other.label == part.label && discriminant(&other.form) == discriminant(&part.form)
            };
            let same = kept.parts.iter().find(is_same);
            let kept_items = same.map_or(&[][..], |same| &same.items);
            let is_kept = |item: &PartItem| kept_items.iter().any(|it| it.text == item.text && it.under == item.under);
            match part.form {
                // What the observer showed before that write may no longer be true.
                PartForm::Cells | PartForm::Queue { .. } if !own.parts.iter().any(|other| is_same(&other)) => {
                    if is_after_write && same.is_none() {
                        *part = ProcessPart::hidden(false);
                    }
                }
                PartForm::Cells | PartForm::Queue { .. } => {
                    part.items.iter_mut().for_each(|item| item.is_lost |= !has_disk || !is_kept(item));
                }
                PartForm::Outline(_) => {}
                PartForm::Gauge { .. } if same == Some(part) => {}
                _ => *part = ProcessPart::hidden(false),
            }
        }
        Some(last)
    }

    /// The processes whose latest step is still marked, with what they had before it.
    fn changes(&self, options: &RunOptions, now: Time) -> Vec<Change> {
        let (input, mut changes) = (self.input, Vec::<Change>::new());
        for (event, progress, glow) in self.recent_steps(options) {
            let Some(process) = input.recording.row(event).and_then(|row| row.at_process()) else { continue };
            let is_known = input.viewpoint().is_none_or(|viewpoint| viewpoint.process == process);
            if !is_known || changes.len() == MAX_CHANGES || changes.iter().any(|change| change.process == process) {
                continue;
            }
            let before = self.in_world(&input.recording.world_at(event - 1), (process, event - 1), now, true);
            changes.extend(before.map(|before| Change { process, before, progress, glow }));
        }
        changes
    }

    /// The events that are still marked, from the newest back, each with its progress and its glow.
    fn recent_steps(&self, options: &RunOptions) -> Vec<(u32, f32, f32)> {
        let input = self.input;
        let Some(clock) = options.clock else {
            return (input.event > 0).then_some((input.event, 1.0 - options.scroll_lag, 1.0)).into_iter().collect();
        };
        let mut steps: Vec<(u32, f32, f32)> = Vec::new();
        for event in (1..=input.event).rev() {
            let Some(row) = input.recording.row(event) else { break };
            let seconds = clock.now.since(row.at) as f32 / clock.micros_per_second.max(1) as f32;
            if seconds >= GLOW_SECONDS || options.spotlight_at(input).is_some() && event < input.event {
                break;
            }
            if input.event - event == MAX_RECENT_EVENTS {
                steps.retain(|(event, ..)| *event == input.event && options.is_held(input));
                break;
            }

            // Items keep moving while the clock holds, but the mark stays for as long as the sentence does.
            let moved = options.motion.map_or(f32::MAX, |motion| seconds + motion.held_seconds_since(event));
            let share = (moved / MOVE_SECONDS).min(1.0);
            if event == input.event || !self.outline.is_routine(event) {
                steps.push((event, share * (2.0 - share), 1.0 - seconds / GLOW_SECONDS));
            }
        }
        steps
    }
}

//! The outcome of a change to a run, compared with the original run.

use crate::model::{MILLISECOND, ProcessId, RoleStyle, Time};
use crate::scene::words::{sentence, short, telling};
use crate::session::shown::Shown;
use crate::sim::{PropertyStatus, World, flags};
use crate::trace::Recording;

/// Numbers of events after the end of a story at which its properties are looked at again.
const SETTLING_EVENTS: [u32; 3] = [10, 30, 200];

/// The run as it was before somebody changed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OriginalRunView {
    pub branch: usize,
    /// How it ended: “as it was: B leads”.
    pub label: String,
    /// Index of the last milestone that both runs share.
    pub last_shared_index: usize,
}

/// State of a run at its end, as far as it is compared.
struct FinalState {
    /// Each process that leads.
    leaders: Vec<ProcessId>,
    /// The role of each process, `None` for one that is down.
    roles: Vec<Option<(String, RoleStyle)>>,
    /// Each liveness property: its name, whether it is reached, and why not.
    liveness: Vec<(String, bool, String)>,
}

impl FinalState {
    fn of(world: &World) -> FinalState {
        let processes = || ProcessId::all(world.plan().processes);
        let role = |process| world.role(process).map(|role| (role.name.to_owned(), role.style));
        let properties = world.algorithm().properties().iter().zip(world.property_statuses());
        let reached = properties.filter_map(|(property, status)| match status {
            PropertyStatus::Reached => Some((property.name.to_owned(), true, String::new())),
            PropertyStatus::Open(why) | PropertyStatus::Blocked(why) => Some((property.name.to_owned(), false, why)),
            _ => None,
        });
        FinalState {
            leaders: processes().filter(|process| world.style(*process) == RoleStyle::Leader).collect(),
            roles: processes().map(role).collect(),
            liveness: reached.collect(),
        }
    }

    /// Who leads in the end, if anybody does.
    fn leaders_text(&self) -> Option<String> {
        (!self.leaders.is_empty()).then(|| leaders_phrase(&self.leaders))
    }

    /// Sentence about the most important difference from the original run's ending.
    fn describe_difference(&self, original: &FinalState) -> Option<String> {
        if self.leaders != original.leaders {
            return Some(match (original.leaders.as_slice(), self.leaders.as_slice()) {
                ([], leaders) => format!("Now {}.", leaders_phrase(leaders)),
                (_, []) => "In the end nobody leads.".to_owned(),
                ([old], [one, other]) if old == one || old == other => {
                    format!(
                        "In the end {} leads too: {old} has not heard of it, and goes on leading.",
                        if old == one { other } else { one }
                    )
                }
                (_, leaders) => format!("In the end {} instead.", leaders_phrase(leaders)),
            });
        }
        let was_reached =
            |name: &str| original.liveness.iter().find(|(other, ..)| other == name).map(|(_, reached, _)| *reached);
        let flipped = self
            .liveness
            .iter()
            .find(|(name, reached, _)| was_reached(name).is_some_and(|original| original != *reached));
        if let Some((name, reached, why)) = flipped {
            let name = sentence::capital(name);
            let long_text =
                format!("“{name}” does not come true. {}", sentence::with_full_stop(sentence::capital(why)));
            return Some(match reached {
                true => format!("“{name}” comes true now, and did not before."),
                false if why.is_empty() || long_text.chars().count() > telling::MAX_SENTENCE_CHARS => {
                    format!("“{name}” does not come true.")
                }
                false => long_text,
            });
        }
        self.role_difference(original)
    }

    /// The first role that some processes have at the end, and that they did not have before.
    fn role_difference(&self, old: &FinalState) -> Option<String> {
        let changed = |process: &ProcessId| {
            let (new, old) = (self.roles.get(process.index())?.as_ref()?, old.roles.get(process.index())?.as_ref()?);
            (new != old && !new.0.is_empty() && !old.0.is_empty()).then(|| (new.0.clone(), old.0.clone()))
        };
        let all = || ProcessId::all(self.roles.len() as u16);
        let (new, old_role) = all().find_map(|process| changed(&process))?;
        let affected: Vec<ProcessId> =
            all().filter(|process| changed(process) == Some((new.clone(), old_role.clone()))).collect();
        Some(format!("{} in the end: {new}. As it was: {old_role}.", sentence::names(&affected)))
    }
}

/// “B leads”, “B and C lead”.
fn leaders_phrase(leaders: &[ProcessId]) -> String {
    format!("{} {}", sentence::names(leaders), if leaders.len() == 1 { "leads" } else { "lead" })
}

impl Shown {
    /// The parent branch, and the last event that both share.
    fn fork_point(&self) -> Option<(usize, u32)> {
        self.run.branches.get(self.run.branch).parent
    }

    /// Whether the playhead is at the first event of a fork: the person's change.
    pub(in crate::session) fn is_at_fork_start(&self) -> bool {
        self.fork_point().is_some_and(|(_, last_shared)| self.playback.event == last_shared + 1)
    }

    /// What was done, and how the run ended before.
    pub(in crate::session) fn change_summary(&self) -> Option<String> {
        let (branch, last_shared) = self.fork_point()?;
        let event_text = telling::narrate(self.recording(), last_shared + 1);
        let change_text = event_text.split([':', ',']).next().unwrap_or_default().trim_end_matches('.');
        let original_ending =
            self.ending_text(branch).map(|end| format!(" Without that: {}", sentence::with_full_stop(end)));
        Some(format!("{change_text}.{}", original_ending.unwrap_or_default()))
    }

    /// How a branch ended, in the words of its story if it has one.
    fn ending_text(&self, branch: usize) -> Option<String> {
        self.story_of(branch).map(|story| story.ending.to_owned()).or_else(|| self.final_state(branch).leaders_text())
    }

    fn final_state(&self, branch: usize) -> FinalState {
        let recording = &self.run.branches.get(branch).recording;
        FinalState::of(&recording.world_at(self.story_end_of(branch)))
    }

    /// Final state of a branch, in which a property also counts as reached if that takes only some more events: a story
    /// ends when one process knows the outcome, and others may not yet.
    fn settled_final_state(&self, branch: usize) -> FinalState {
        let (recording, end) = (&self.run.branches.get(branch).recording, self.story_end_of(branch));
        let mut ending = self.final_state(branch);
        for later in SETTLING_EVENTS {
            let later = FinalState::of(&recording.world_at(end.saturating_add(later).min(recording.last())));
            for (name, reached, _) in &mut ending.liveness {
                *reached |= later.liveness.iter().any(|(other, reached, _)| other == name && *reached);
            }
        }
        ending
    }

    /// What came of the change: what is different at the end, or that nothing is.
    pub(in crate::session) fn outcome_of_change(&self) -> Option<String> {
        let (branch, last_shared) = self.fork_point()?;
        let (original, changed) = (self.settled_final_state(branch), self.settled_final_state(self.run.branch));
        let difference = changed.describe_difference(&original).or_else(|| self.value_difference(branch));
        let Some(difference) = difference else { return Some("In the end nothing changed.".to_owned()) };
        let gap = (changed.leaders != original.leaders)
            .then(|| leaderless_time(self.recording(), last_shared, &original, &changed))
            .flatten();
        let long_text = gap.map(|gap| format!("{difference} For {gap} there was no leader."));
        Some(
            long_text
                .filter(|long_text| long_text.chars().count() <= telling::MAX_SENTENCE_CHARS)
                .unwrap_or(difference),
        )
    }

    /// Sentence about the first process that is up and ends with other holdings than in `branch`.
    fn value_difference(&self, branch: usize) -> Option<String> {
        let recording = |branch: usize| &self.run.branches.get(branch).recording;
        let both = [branch, self.run.branch];
        let ends = both.iter().filter_map(|branch| recording(*branch).row(self.story_end_of(*branch)));
        let end = Time(ends.map(|row| row.at.0).max()?.saturating_add(1));
        let [original, changed] =
            both.map(|branch| recording(branch).world_at(recording(branch).last_event_before(end)));
        ProcessId::all(changed.plan().processes).find_map(|process| {
            let values = |world: &World| {
                let values = world.holdings(process)?.state_or_cells_text();
                Some(if values.is_empty() { "nothing".to_owned() } else { values })
            };
            let (original, changed) = (values(&original)?, values(&changed)?);
            let long_text = Some(format!("{process} in the end: {changed}. As it was: {original}."));
            let long_text = long_text.filter(|long_text| long_text.chars().count() <= telling::MAX_SENTENCE_CHARS);
            (original != changed)
                .then(|| long_text.unwrap_or_else(|| format!("In the end {process} holds something else than before.")))
        })
    }

    /// The original run, for the second row of milestones.
    pub(in crate::session) fn original_view(&self, milestones: &[u32]) -> Option<OriginalRunView> {
        let (branch, last_shared) = self.fork_point()?;
        let milestone = milestones.partition_point(|milestone| *milestone <= last_shared).saturating_sub(1);
        Some(OriginalRunView {
            branch,
            label: self
                .final_state(branch)
                .leaders_text()
                .map_or("as it was".to_owned(), |text| format!("as it was: {text}")),
            last_shared_index: milestone,
        })
    }
}

/// Time from the crash of the only leader to the election of the next one.
fn leaderless_time(
    recording: &Recording,
    last_shared: u32,
    original: &FinalState,
    changed: &FinalState,
) -> Option<String> {
    let ([old], [new]) = (original.leaders.as_slice(), changed.leaders.as_slice()) else { return None };
    let rows = || (last_shared + 1..=recording.last()).filter_map(|event| recording.row(event));
    let crashed = rows().next().filter(|row| row.process == *old && row.kind.is_injected_fault());
    let is_elected =
        |row: &&crate::sim::EventRow| row.process == *new && row.has(flags::ROLE) && row.role == RoleStyle::Leader;
    let elected = rows().find(is_elected)?;
    // Nobody compares tenths of a millisecond.
    let millis = elected.at.since(crashed?.at).div_ceil(MILLISECOND);
    Some(short::short_duration(millis * MILLISECOND))
}

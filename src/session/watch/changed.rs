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
pub struct OriginalView {
    pub branch: usize,
    /// How it ended: “as it was: B leads”.
    pub label: String,
    /// Index of the last milestone that both runs share.
    pub last_shared_index: usize,
}

/// State of a run at its end, as far as it is compared.
struct Ending {
    /// Each process that leads.
    leaders: Vec<ProcessId>,
    /// The role of each process, `None` for one that is down.
    roles: Vec<Option<(String, RoleStyle)>>,
    /// Each liveness property: its name, whether it is reached, and why not.
    liveness: Vec<(String, bool, String)>,
}

impl Ending {
    fn of(world: &World) -> Ending {
        let processes = || ProcessId::all(world.plan().processes);
        let role = |process| world.role(process).map(|role| (role.name.to_owned(), role.style));
        let properties = world.algorithm().properties().iter().zip(world.property_statuses());
        let reached = properties.filter_map(|(property, status)| match status {
            PropertyStatus::Reached => Some((property.name.to_owned(), true, String::new())),
            PropertyStatus::Open(why) | PropertyStatus::Blocked(why) => Some((property.name.to_owned(), false, why)),
            _ => None,
        });
        Ending {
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
    fn describe_difference(&self, was: &Ending) -> Option<String> {
        if self.leaders != was.leaders {
            return Some(match (was.leaders.as_slice(), self.leaders.as_slice()) {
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
        let status = |name: &str| was.liveness.iter().find(|(other, ..)| other == name).map(|(_, reached, _)| *reached);
        let flipped = self.liveness.iter().find(|(name, reached, _)| status(name).is_some_and(|was| was != *reached));
        if let Some((name, reached, why)) = flipped {
            let name = sentence::capital(name);
            let full = format!("“{name}” does not come true. {}", sentence::with_full_stop(sentence::capital(why)));
            return Some(match reached {
                true => format!("“{name}” comes true now, and did not before."),
                false if why.is_empty() || full.chars().count() > telling::MAX_SENTENCE_CHARS => {
                    format!("“{name}” does not come true.")
                }
                false => full,
            });
        }
        self.role_difference(was)
    }

    /// The first role that some processes have at the end, and that they did not have before.
    fn role_difference(&self, was: &Ending) -> Option<String> {
        let changed = |process: &ProcessId| {
            let (is, was) = (self.roles.get(process.index())?.as_ref()?, was.roles.get(process.index())?.as_ref()?);
            (is != was && !is.0.is_empty() && !was.0.is_empty()).then(|| (is.0.clone(), was.0.clone()))
        };
        let all = || ProcessId::all(self.roles.len() as u16);
        let (is, before) = all().find_map(|process| changed(&process))?;
        let same: Vec<ProcessId> =
            all().filter(|process| changed(process) == Some((is.clone(), before.clone()))).collect();
        Some(format!("{} in the end: {is}. As it was: {before}.", sentence::names(&same)))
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

    /// Did the last event change the run?
    pub(in crate::session) fn has_just_changed(&self) -> bool {
        self.fork_point().is_some_and(|(_, shared)| self.playback.event == shared + 1)
    }

    /// What was done, and how the run ended before.
    pub(in crate::session) fn change_summary(&self) -> Option<String> {
        let (branch, shared) = self.fork_point()?;
        let event_text = telling::narrate(self.recording(), shared + 1);
        let done = event_text.split([':', ',']).next().unwrap_or_default().trim_end_matches('.');
        let before = self.ending_text(branch).map(|end| format!(" Without that: {}", sentence::with_full_stop(end)));
        Some(format!("{done}.{}", before.unwrap_or_default()))
    }

    /// How a branch ended, in the words of its story if it has one.
    fn ending_text(&self, branch: usize) -> Option<String> {
        self.story_of(branch).map(|story| story.ending.to_owned()).or_else(|| self.ending(branch).leaders_text())
    }

    fn ending(&self, branch: usize) -> Ending {
        let recording = &self.run.branches.get(branch).recording;
        Ending::of(&recording.world_at(self.end_of_branch(branch)))
    }

    /// End of a branch, at which a property also counts as reached if that only takes some more events: a story ends when the
    /// outcome is known, and the others may not have heard of it yet.
    fn settled_ending(&self, branch: usize) -> Ending {
        let (recording, end) = (&self.run.branches.get(branch).recording, self.end_of_branch(branch));
        let mut ending = self.ending(branch);
        for later in SETTLING_EVENTS {
            let later = Ending::of(&recording.world_at(end.saturating_add(later).min(recording.last())));
            for (name, reached, _) in &mut ending.liveness {
                *reached |= later.liveness.iter().any(|(other, reached, _)| other == name && *reached);
            }
        }
        ending
    }

    /// What came of the change: what is different at the end, or that nothing is.
    pub(in crate::session) fn outcome_of_change(&self) -> Option<String> {
        let (branch, shared) = self.fork_point()?;
        let (original, changed) = (self.settled_ending(branch), self.settled_ending(self.run.branch));
        let differs = changed.describe_difference(&original).or_else(|| self.value_difference(branch));
        let Some(differs) = differs else { return Some("In the end nothing changed.".to_owned()) };
        let gap = (changed.leaders != original.leaders)
            .then(|| leaderless_time(self.recording(), shared, &original, &changed))
            .flatten();
        let whole = gap.map(|gap| format!("{differs} For {gap} there was no leader."));
        Some(whole.filter(|whole| whole.chars().count() <= telling::MAX_SENTENCE_CHARS).unwrap_or(differs))
    }

    /// The first process that is up and holds something else than in another branch, once both runs have come to their ends.
    fn value_difference(&self, branch: usize) -> Option<String> {
        let recording = |branch: usize| &self.run.branches.get(branch).recording;
        let both = [branch, self.run.branch];
        let ends = both.iter().filter_map(|branch| recording(*branch).row(self.end_of_branch(*branch)));
        let end = Time(ends.map(|row| row.at.0).max()?.saturating_add(1));
        let [original, changed] =
            both.map(|branch| recording(branch).world_at(recording(branch).last_event_before(end)));
        ProcessId::all(changed.plan().processes).find_map(|process| {
            let values = |world: &World| {
                let values = world.holdings(process)?.state_or_cells_text();
                Some(if values.is_empty() { "nothing".to_owned() } else { values })
            };
            let (original, changed) = (values(&original)?, values(&changed)?);
            let whole = Some(format!("{process} in the end: {changed}. As it was: {original}."));
            let whole = whole.filter(|whole| whole.chars().count() <= telling::MAX_SENTENCE_CHARS);
            (original != changed)
                .then(|| whole.unwrap_or_else(|| format!("In the end {process} holds something else than before.")))
        })
    }

    /// The run as it was, for the second line of the story.
    pub(in crate::session) fn original_view(&self, milestones: &[u32]) -> Option<OriginalView> {
        let (branch, shared) = self.fork_point()?;
        let mark = milestones.partition_point(|mark| *mark <= shared).saturating_sub(1);
        Some(OriginalView {
            branch,
            label: self
                .ending(branch)
                .leaders_text()
                .map_or("as it was".to_owned(), |text| format!("as it was: {text}")),
            last_shared_index: mark,
        })
    }
}

/// Time from the crash of the only leader to the election of the next one.
fn leaderless_time(recording: &Recording, shared: u32, original: &Ending, changed: &Ending) -> Option<String> {
    let ([old], [new]) = (original.leaders.as_slice(), changed.leaders.as_slice()) else { return None };
    let rows = || (shared + 1..=recording.last()).filter_map(|event| recording.row(event));
    let crashed = rows().next().filter(|row| row.process == *old && row.kind.is_injected_fault());
    let is_elected =
        |row: &&crate::sim::EventRow| row.process == *new && row.has(flags::ROLE) && row.role == RoleStyle::Leader;
    let elected = rows().find(is_elected)?;
    // Nobody compares tenths of a millisecond.
    let millis = elected.at.since(crashed?.at).div_ceil(MILLISECOND);
    Some(short::short_duration(millis * MILLISECOND))
}

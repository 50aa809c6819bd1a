//! Comparison of two forks: what differs, since when, why, and which process
//! could tell.

use crate::model::ProcessId;
use crate::player::Player;
use crate::player::analysis::divergence::{RUN_NAMES, explain_divergence};
use crate::player::message::CompareMessage;
use crate::player::run::other_fork::ComparisonSetup;
use crate::player::run_page::menus::inspector::abridged_text;
use crate::player::shown::Shown;
use crate::player::what_if::story::fork_without_moves;
use crate::scene::words::sentence::{self, with_full_stop};
use crate::trace::{Alignment, ComparedSide, RunComparison};

/// Most rows in the table of differences.
const MAX_ROWS: usize = 60;

/// Variable that differs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DifferenceView {
    pub process: ProcessId,
    pub variable: String,
    pub values: [String; 2],
}

/// Whether a process could tell the two runs apart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnowledgeView {
    pub process: ProcessId,
    /// Whether both runs look the same to the process so far.
    pub twin: bool,
    pub sentence: String,
    pub chosen: bool,
}

/// Texts and choices beside the two diagrams.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CompareView {
    pub names: [String; 2],
    pub other: usize,
    pub align: Alignment,
    pub overlaid: bool,
    /// Playheads of the two runs.
    pub moments: [u32; 2],
    /// Last event that both runs share.
    pub base: u32,
    /// First difference of the two runs, in words.
    pub divergence: String,
    pub differences: Vec<DifferenceView>,
    /// Number of further differences.
    pub more: usize,
    /// See [`CompareView::knowledge`].
    #[doc(hidden)]
    pub twins: Vec<KnowledgeView>,
    pub explained: Option<Vec<String>>,
    /// Whether a run is too long to be compared to its end.
    pub cut: bool,
}

impl CompareView {
    /// For each process, whether it could tell the two runs apart.
    pub fn knowledge(&self) -> &[KnowledgeView] {
        &self.twins
    }
}

/// Comparison of the two forks at the playhead.
pub fn comparison(shown: &Shown) -> Option<CompareView> {
    let setup = shown.comparison.compare?;
    let other = shown.run.branches.get(setup.other);
    let recordings = [shown.recording(), &other.recording];
    let cached = shown.comparison_with(setup.other);
    let comparison = &cached.comparison;
    let (base, moments) = (comparison.base, [shown.playback.event, shown.other_playhead()]);
    let first_sentence = |side: ComparedSide| sentence::event(recordings[side], base + 1);
    let divergence = if comparison.is_different() {
        let [one, two] = [0, 1].map(|side| format!("In {}: {}", RUN_NAMES[side], with_full_stop(first_sentence(side))));
        format!("The runs are identical up to step {base}, and then they diverge. {one} {two}")
    } else {
        "The two runs are identical so far.".to_owned()
    };
    let (differences, more) = self::differences(shown, [recordings[0], recordings[1]], moments);
    let processes = ProcessId::all(recordings[0].plan().processes);
    let knowledge =
        processes.into_iter().map(|process| knowledge_view(shown, process, comparison, moments[1])).collect();
    let last_compared = base.saturating_add(crate::trace::MAX_COMPARED_EVENTS);
    Some(CompareView {
        names: [shown.run.branches.get(shown.run.branch).name.clone(), other.name.clone()],
        other: setup.other,
        align: setup.align,
        overlaid: setup.overlaid,
        moments,
        base,
        divergence,
        differences,
        more,
        twins: knowledge,
        explained: setup.explained.then(|| explain_divergence(comparison, recordings)),
        cut: recordings.iter().any(|recording| recording.last() > last_compared),
    })
}

fn differences(
    shown: &Shown,
    recordings: [&crate::trace::Recording; 2],
    playheads: [u32; 2],
) -> (Vec<DifferenceView>, usize) {
    let worlds = [recordings[0].world_at(playheads[0]), recordings[1].world_at(playheads[1])];
    let mut rows = Vec::new();
    let names = shown.names();
    for process in ProcessId::all(recordings[0].plan().processes) {
        let mut push_if_different = |variable: String, values: [String; 2]| {
            if values[0] != values[1] {
                rows.push(DifferenceView { process, variable, values });
            }
        };
        let [one, other] = worlds.each_ref().map(|world| shown.visible_variables(world, process));
        push_if_different("role".to_owned(), worlds.each_ref().map(|world| sentence::condition(world, process)));
        for variable in &one {
            let counterpart = other.iter().find(|it| (it.name, it.layer) == (variable.name, variable.layer));
            let counterpart = counterpart.map_or("–".to_owned(), |it| abridged_text(&it.value, names));
            push_if_different(variable.name.to_owned(), [abridged_text(&variable.value, names), counterpart]);
        }
        for variable in &other {
            if !one.iter().any(|it| (it.name, it.layer) == (variable.name, variable.layer)) {
                push_if_different(variable.name.to_owned(), ["–".to_owned(), abridged_text(&variable.value, names)]);
            }
        }
    }
    let more = rows.len().saturating_sub(MAX_ROWS);
    rows.truncate(MAX_ROWS);
    (rows, more)
}

fn knowledge_view(shown: &Shown, process: ProcessId, comparison: &RunComparison, other_playhead: u32) -> KnowledgeView {
    let who = shown.names().of(process);
    let other = shown.comparison.compare.map_or(shown.run.branch, |compare| compare.other);
    let recordings = [shown.recording(), &shown.run.branches.get(other).recording];
    let history_match = comparison.local_history_match(process, [shown.playback.event, other_playhead]);
    let event = |side: ComparedSide, event: u32| {
        with_full_stop(format!("{}, step {event}: {}", RUN_NAMES[side], sentence::event(recordings[side], event)))
    };
    let sentence = match history_match.differs {
        [None, None] => {
            let seen = match history_match.same {
                0 => "hasn't seen any events".to_owned(),
                1 => "has seen one event, which is the same in both".to_owned(),
                count => format!("has seen the same {count} events in both"),
            };
            format!("{who} can't tell the runs apart yet. Since they diverged, it {seen}.")
        }
        [Some(one), Some(two)] => {
            format!("{who} can tell the runs apart. In {} In {}", event(0, one), event(1, two))
        }
        [Some(one), None] => {
            format!("{who} has seen more events in one run. The first extra event is in {}", event(0, one))
        }
        [None, Some(two)] => {
            format!("{who} has seen more events in one run. The first extra event is in {}", event(1, two))
        }
    };
    let chosen = shown.comparison.compare.is_some_and(|compare| compare.twin == Some(process));
    KnowledgeView { process, twin: history_match.is_indistinguishable(), sentence, chosen }
}

pub(crate) fn update_comparison(player: &mut Player, message: CompareMessage) {
    match (message, &mut player.comparison.compare) {
        (CompareMessage::Toggle, Some(_)) | (CompareMessage::Ghost, Some(ComparisonSetup { overlaid: true, .. })) => {
            player.comparison.compare = None
        }
        (CompareMessage::Toggle, None) => {
            let parent = player.run.branches.get(player.run.branch).parent.map(|(parent, _)| parent);
            let newest = (0..player.run.branches.list().len()).rev().find(|other| *other != player.run.branch);
            match player.comparison.abandoned.or(parent).or(newest).filter(|other| *other != player.run.branch) {
                Some(other) => begin_comparison(player, other),
                None => player.refuse(
                    "There's only one run so far. Make a change to create a fork, and then compare the two.".to_owned(),
                ),
            }
        }
        (CompareMessage::With(other), _) => begin_comparison(player, other),
        (CompareMessage::WithStory, _) => match fork_without_moves(player) {
            Ok(other) => begin_comparison(player, other),
            Err(why) => player.refuse(why),
        },
        (CompareMessage::Pair(one, other), _) => {
            if one != player.run.branch {
                player.switch_branch(one);
            }
            if one == player.run.branch {
                begin_comparison(player, other);
            }
        }
        (CompareMessage::Overlay | CompareMessage::Ghost, None) => {
            update_comparison(player, CompareMessage::Toggle);
            if let Some(compare) = &mut player.comparison.compare {
                compare.overlaid = true;
            }
        }
        (CompareMessage::Overlay | CompareMessage::Ghost, Some(compare)) => compare.overlaid = !compare.overlaid,
        (_, None) => player.refuse("You aren't comparing any forks.".to_owned()),
        (CompareMessage::Align(align), Some(compare)) => {
            compare.align = align;
            player.diagram.scroll = None;
        }
        (CompareMessage::Twin(process), Some(compare)) => {
            compare.twin = process.filter(|process| compare.twin != Some(*process));
        }
        (CompareMessage::Explain, Some(compare)) => compare.explained = !compare.explained,
        (CompareMessage::Swap, Some(compare)) => {
            let other = compare.other;
            let (previous_branch, other_playhead) = (player.run.branch, player.other_playhead());
            player.comparison.compare =
                player.comparison.compare.map(|compare| ComparisonSetup { other: previous_branch, ..compare });
            player.run.branch = other;
            player.playback.event = other_playhead.min(player.recording().last());
            player.playback.jumps += 1;
        }
        (CompareMessage::Other(event), Some(ComparisonSetup { other, align, .. })) => {
            let (other, align) = (*other, *align);
            let aligned_event = {
                let recordings = [player.recording(), &player.run.branches.get(other).recording];
                player.comparison_with(other).comparison.aligned_event(recordings, 1, event, align)
            };
            player.seek(aligned_event);
        }
    }
}

fn begin_comparison(player: &mut Player, other: usize) {
    if other >= player.run.branches.list().len() || other == player.run.branch {
        return player.refuse("Choose a fork other than the one you're viewing.".to_owned());
    }
    let old = player.comparison.compare.take();
    // The page draws both forks on one axis of time.
    let align = old.map_or(if player.drawer.is_some() { Alignment::Time } else { Alignment::Step }, |old| old.align);
    let twin = old.and_then(|old| old.twin);
    let (explained, overlaid) = old.map_or((false, false), |old| (old.explained, old.overlaid));
    player.comparison.compare = Some(ComparisonSetup { other, align, twin, explained, overlaid });
    player.view.panel = crate::player::message::Panel::None;
    player.diagram.scroll = None;
    // Turn the lens off: the comparison has its own account of what each process knows.
    player.lens.process = None;
    // Before the divergence there is nothing to be seen.
    let base = player.comparison_with(other).comparison.base;
    if player.playback.event <= base {
        player.seek(base + 1);
    }
}

//! Splitting the network: the user moves processes between two boxes, and then confirms.

use crate::faults::Fault;
use crate::model::{ProcessId, RoleStyle};
use crate::player::Player;
use crate::player::interfere::act::act_together;
use crate::player::interfere::sides::other_side;
use crate::player::message::SplitMessage;
use crate::player::run::policy::Guidance;
use crate::player::run_page::playground::buttons::{modeled_crash, target};
use crate::player::shown::Shown;
use crate::scene::input::scene_input::Selection;
use crate::scene::run_view::network::partition::partition_sides;
use crate::scene::words::sentence;
use crate::sim::{Action, ProcessStatus};

/// The button counts a side that is larger than this, instead of naming its processes.
const MAX_NAMED: usize = 5;

/// The two boxes, as the page shows them.
#[derive(Clone, Debug, PartialEq)]
pub struct SplitView {
    pub sides: [SideView; 2],
    /// The words on the button that confirms.
    pub name: String,
    /// Whether some links are cut already.
    pub can_heal: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SideView {
    /// Its size, such as "3 of 5, a majority".
    pub heading: String,
    pub members: Vec<MemberView>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MemberView {
    pub process: ProcessId,
    pub name: String,
    pub role: &'static str,
    pub is_leader: bool,
}

impl Shown {
    /// Whether the user may choose any partition. A lesson, a challenge, or a question has its own moves.
    pub fn may_split(&self) -> bool {
        let is_free = self.guide == Guidance::None && self.reveal_limit().is_none();
        is_free && self.lens.process.is_none() && self.recording().plan().processes > 1
    }

    /// The split that is being chosen.
    pub fn split_view(&self) -> Option<SplitView> {
        let sides = chosen_sides(self)?;
        let world = self.world();
        let count = usize::from(world.plan().processes);
        let member = |&process: &ProcessId| {
            let is_down = world.host(process).is_some_and(|host| host.status() == ProcessStatus::Crashed);
            MemberView {
                process,
                name: self.names().of(process).to_string(),
                role: if is_down { "crashed" } else { world.role(process).map_or("", |role| role.name) },
                is_leader: !is_down && world.style(process) == RoleStyle::Leader,
            }
        };
        let side = |side: &Vec<ProcessId>| {
            let remark = if 2 * side.len() > count && !has_different_jobs(self) { ", a majority" } else { "" };
            SideView {
                heading: format!("{} of {count}{remark}", side.len()),
                members: side.iter().map(member).collect(),
            }
        };
        let [one, other] = sides.each_ref().map(|side| match side.len() {
            ..=MAX_NAMED => sentence::members(side, self.names()),
            size => format!("{size} processes"),
        });
        let can_heal = world.cuts().next().is_some();
        Some(SplitView { sides: sides.each_ref().map(side), name: format!("Split {one} from {other}"), can_heal })
    }
}

/// The smaller side of the split that is proposed: the largest minority that starts with the process that matters most.
pub fn default_split(shown: &Shown) -> Vec<ProcessId> {
    let first = modeled_crash(shown).map_or_else(|| target(shown), |(process, _)| process);

    if has_different_jobs(shown) {
        return vec![first];
    }

    let count = shown.recording().plan().processes;
    let size = (count.saturating_sub(1) / 2).max(1);
    ProcessId::all(count).filter(|process| (process.0 + count - first.0) % count < size).collect()
}

/// Where processes have different jobs, a majority or a minority of all of them is an arbitrary mix.
fn has_different_jobs(shown: &Shown) -> bool {
    let view = shown.recording().algorithm().view_spec();
    view.playground.target.is_some() || !view.tiers.is_empty()
}

pub(crate) fn update_split(player: &mut Player, message: SplitMessage) {
    match message {
        SplitMessage::Toggle if player.selection.split.is_some() => player.selection.split = None,
        SplitMessage::Toggle => begin(player),
        SplitMessage::Move(process) => move_across(player, process),
        SplitMessage::Apply => apply(player),
        SplitMessage::Heal => finish_with(player, vec![Fault::HealAll]),
    }
    if let Some(view) = player.split_view() {
        player.feedback.spoken = format!("{}.", view.name);
    }
}

fn begin(player: &mut Player) {
    if !player.may_split() {
        return player.refuse("You can't split the network here.".to_owned());
    }
    let side = present_side(player).unwrap_or_else(|| match player.selection.selection {
        Selection::Process(process) => vec![process],
        _ => default_split(player),
    });
    player.selection.split = Some(side.into_iter().collect());
    player.selection.selection = Selection::Nothing;
    player.causality.pinned = None;
}

/// The smallest side of the partition that is in effect.
fn present_side(shown: &Shown) -> Option<Vec<ProcessId>> {
    let sides = partition_sides(&shown.world());
    let members = |side: usize| -> Vec<ProcessId> {
        ProcessId::all(sides.len() as u16).filter(|process| sides[process.index()] == side).collect()
    };
    (0..=*sides.iter().max()?).map(members).filter(|side| (1..sides.len()).contains(&side.len())).min_by_key(Vec::len)
}

fn chosen_sides(shown: &Shown) -> Option<[Vec<ProcessId>; 2]> {
    let first = shown.selection.split.as_ref()?;
    let sides = ProcessId::all(shown.recording().plan().processes).partition(|process| first.contains(process));
    Some(<(Vec<_>, Vec<_>)>::into(sides))
}

fn move_across(player: &mut Player, process: ProcessId) {
    let Some(own) = chosen_sides(player).into_iter().flatten().find(|side| side.contains(&process)) else { return };
    if own.len() == 1 {
        return player.refuse("Each side needs at least one process, so move another one over first.".to_owned());
    }
    if let Some(first) = &mut player.selection.split
        && !first.remove(&process)
    {
        first.insert(process);
    }
}

/// Replaces whatever is cut by the chosen partition.
fn apply(player: &mut Player) {
    let Some([group, others]) = chosen_sides(player) else { return };
    let world = player.world();
    if group.first().and_then(|member| other_side(&world, *member)) == Some(others) {
        // The network is split like this already.
        player.selection.split = None;
        return;
    }
    let heal = world.cuts().next().map(|_| Fault::HealAll);
    finish_with(player, heal.into_iter().chain([Fault::Isolate { group }]).collect());
}

fn finish_with(player: &mut Player, faults: Vec<Fault>) {
    let actions: Vec<Action> = faults.into_iter().map(Action::Fault).collect();
    if player.selection.split.is_some() && act_together(player, &actions).is_ok() {
        player.selection.split = None;
        player.selection.resumes |= player.should_play_on_after_move();
    }
}

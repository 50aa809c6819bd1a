//! The tree of branches: switching, names and stars, removing forks, undo and redo.

use crate::document::MAX_NAME;
use crate::model::Set;
use crate::player::Player;
use crate::player::message::BranchMessage;
use crate::player::run::other_fork::ComparisonSetup;
use crate::player::shown::Shown;
use crate::player::what_if::story::undo_every_move;
use crate::trace::{BranchFuture, Recording, RemovedBranch};

/// Most entries of the undo stack.
const MAX_UNDO_ENTRIES: usize = 200;
/// Refusal of an act that needs a fork when the tree is full.
pub(crate) const TOO_MANY_FORKS: &str =
    "This run can't have any more forks. To continue, share this fork and open its link.";

/// Entry of the undo stack.
pub(crate) enum UndoEntry {
    /// Branch and event before and after an act.
    Acted((usize, u32), (usize, u32)),
    /// Branch and event before and after an act that made no fork, and the future that undo or redo swaps in.
    FutureReplaced((usize, u32), (usize, u32), Box<BranchFuture>),
    /// The run as it was before its settings changed.
    RunReplaced(Box<Shown>),
    /// Index of a fork, its previous name, and whether it was starred.
    Renamed(usize, String, bool),
    /// A fork that is out of the tree.
    ForkRemoved(Box<RemovedBranch>),
    /// Index of a fork that undo has put back; redo removes it again.
    ForkRestored(usize),
}

#[derive(Default)]
pub struct UndoStack {
    undo_entries: Vec<UndoEntry>,
    redo_entries: Vec<UndoEntry>,
    /// Indices of the forks that were made and then undone.
    pub undone_forks: Set<usize>,
}

impl UndoStack {
    /// Whether there is anything to undo.
    pub fn can_undo(&self) -> bool {
        !self.undo_entries.is_empty()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchView {
    pub name: String,
    pub parent: Option<usize>,
    /// The last event that it shares with its parent.
    pub from: Option<u32>,
    pub events: u32,
    pub current: bool,
    pub starred: bool,
    pub violated: bool,
}

impl Shown {
    pub fn forks(&self) -> Vec<BranchView> {
        let view = |(index, branch): (usize, &crate::trace::Branch)| BranchView {
            name: branch.name.clone(),
            parent: branch.parent.map(|(parent, _)| parent),
            from: branch.parent.map(|(_, from)| from),
            events: branch.recording.last(),
            current: index == self.run.branch,
            starred: branch.starred,
            violated: !branch.recording.head().violations().is_empty(),
        };
        self.run.branches.list().iter().enumerate().map(view).collect()
    }
}

impl Player {
    /// Goes to another fork: the playhead stays at its step, or at the first one that differs when it is later.
    pub(crate) fn switch_branch(&mut self, branch: usize) {
        if branch >= self.run.branches.list().len() {
            return self.refuse("That fork doesn't exist.".to_owned());
        }
        self.playback.playing = false;
        if branch != self.run.branch {
            let divergence = self.run.branches.last_shared_event(self.run.branch, branch).saturating_add(1);
            self.playback.event = self.playback.event.min(divergence);
        }
        self.run.branch = branch;
        self.playback.event = self.playback.event.min(self.recording().last());
        self.playback.jumps += 1;
    }

    /// Pushes an undo entry for an act. `before` is the branch and event at which it was done.
    pub(crate) fn push_act_undo(&mut self, before: (usize, u32)) {
        self.push_undo(UndoEntry::Acted(before, (self.run.branch, self.playback.event)));
    }

    /// Pushes an undo entry for an act that replaced the shown branch's future after the event `last_shared`.
    pub(crate) fn push_future_undo(&mut self, before: (usize, u32), last_shared: u32, old_recording: Recording) {
        let future = Box::new(BranchFuture::new(self.run.branch, last_shared, old_recording));
        self.push_undo(UndoEntry::FutureReplaced(before, (self.run.branch, self.playback.event), future));
    }

    /// Gives the first branch another future after the event `last_shared`, and shows it at `event`. It can be undone.
    pub(crate) fn replace_first_branch(&mut self, last_shared: u32, recording: Recording, event: u32) {
        let before = (self.run.branch, self.playback.event);
        let mut future = Box::new(BranchFuture::new(0, last_shared, recording));
        self.run.branches.exchange(&mut future);
        self.clear_caches();
        self.jump_to((0, event));
        self.push_undo(UndoEntry::FutureReplaced(before, (0, self.playback.event), future));
    }

    /// Replaces the run by the same one under other settings, in a way that can be undone.
    pub fn replace_run_with_undo(&mut self, next: Shown) {
        let previous = self.replace_run(next);
        self.push_undo(UndoEntry::RunReplaced(Box::new(previous)));
    }

    fn push_undo(&mut self, entry: UndoEntry) {
        self.undo_stack.redo_entries.clear();
        self.undo_stack.undo_entries.push(entry);
        if self.undo_stack.undo_entries.len() > MAX_UNDO_ENTRIES {
            self.undo_stack.undo_entries.remove(0);
        }
    }

    pub(crate) fn update_branches(&mut self, message: BranchMessage) {
        let branch_count = self.run.branches.list().len();
        match message {
            BranchMessage::Switch(branch) => self.switch_branch(branch),
            BranchMessage::Rename(branch, _) | BranchMessage::Star(branch) | BranchMessage::Remove(branch)
                if branch >= branch_count =>
            {
                self.refuse("That fork doesn't exist.".to_owned());
            }
            BranchMessage::Rename(branch, name) => {
                let name = clean_fork_name(&name);
                if name.is_empty() {
                    return self.refuse("A fork needs a name.".to_owned());
                }
                let starred = self.run.branches.get(branch).starred;
                self.set_name_and_star(branch, name, starred);
            }
            BranchMessage::Star(branch) => {
                let (name, starred) =
                    (self.run.branches.get(branch).name.clone(), self.run.branches.get(branch).starred);
                self.set_name_and_star(branch, name, !starred);
            }
            BranchMessage::Remove(branch) => match self.remove_branch(branch) {
                Some(removed) => {
                    let text = format!("Removed “{}”. Press Ctrl+Z to restore it.", removed.name());
                    self.push_undo(UndoEntry::ForkRemoved(Box::new(removed)));
                    self.notify(text);
                }
                None => {
                    self.refuse("You can't remove the original run because the other forks are based on it.".to_owned())
                }
            },
            BranchMessage::Undo => match self.undo_stack.undo_entries.pop() {
                Some(entry) => {
                    let redo_entry = self.apply_undo_entry(entry, false);
                    self.undo_stack.redo_entries.extend(redo_entry);
                }
                None => self.refuse("There is nothing to undo.".to_owned()),
            },
            BranchMessage::BackToStory => undo_every_move(self),
            BranchMessage::Redo => match self.undo_stack.redo_entries.pop() {
                Some(entry) => {
                    let undo_entry = self.apply_undo_entry(entry, true);
                    self.undo_stack.undo_entries.extend(undo_entry);
                }
                None => self.refuse("There is nothing to redo.".to_owned()),
            },
        }
    }

    fn set_name_and_star(&mut self, branch: usize, name: String, starred: bool) {
        let entry = self.swap_name_and_star(branch, name, starred);
        self.push_undo(entry);
    }

    fn swap_name_and_star(&mut self, index: usize, name: String, starred: bool) -> UndoEntry {
        let branch = self.run.branches.get_mut(index);
        let name = std::mem::replace(&mut branch.name, name);
        UndoEntry::Renamed(index, name, std::mem::replace(&mut branch.starred, starred))
    }

    /// Undoes or redoes an entry, and returns its inverse.
    fn apply_undo_entry(&mut self, entry: UndoEntry, is_redo: bool) -> Option<UndoEntry> {
        self.playback.playing = false;
        match entry {
            UndoEntry::Acted(before, after) => {
                self.jump_to(if is_redo { after } else { before });
                if after.0 != before.0 {
                    let undone = &mut self.undo_stack.undone_forks;
                    _ = if is_redo { undone.remove(&after.0) } else { undone.insert(after.0) };
                }
                let text = if is_redo {
                    "You're back in the fork with your change."
                } else if self.is_live() {
                    "Your last change was undone."
                } else {
                    "You're back in the run as it was before your last change. The fork with that change is \
                     still available."
                };
                self.notify(text.to_owned());
                Some(UndoEntry::Acted(before, after))
            }
            UndoEntry::FutureReplaced(before, after, mut future) => {
                self.run.branches.exchange(&mut future);
                self.clear_caches();
                self.jump_to(if is_redo { after } else { before });
                let text = if is_redo { "Your change was redone." } else { "Your last change was undone." };
                self.notify(text.to_owned());
                Some(UndoEntry::FutureReplaced(before, after, future))
            }
            UndoEntry::RunReplaced(run) => {
                let mut run = *run;
                run.view.panel = self.view.panel;
                let previous = self.replace_run(run);
                let (old_plan, plan) = (previous.recording().plan(), self.recording().plan());
                let text = if old_plan.program != plan.program {
                    "The program was restored."
                } else if old_plan != plan {
                    "The run's settings were restored."
                } else {
                    "The previous run was restored."
                };
                self.notify(text.to_owned());
                Some(UndoEntry::RunReplaced(Box::new(previous)))
            }
            UndoEntry::Renamed(branch, name, starred) => Some(self.swap_name_and_star(branch, name, starred)),
            UndoEntry::ForkRemoved(removed) => {
                let (index, text) = (removed.index(), format!("Restored “{}”.", removed.name()));
                self.run.branches.restore(*removed);
                self.renumber_branches(|branch| Some(branch + usize::from(branch >= index)));
                self.notify(text);
                Some(UndoEntry::ForkRestored(index))
            }
            UndoEntry::ForkRestored(index) => {
                self.remove_branch(index).map(|removed| UndoEntry::ForkRemoved(Box::new(removed)))
            }
        }
    }

    fn jump_to(&mut self, (branch, event): (usize, u32)) {
        self.run.branch = branch.min(self.run.branches.list().len() - 1);
        self.playback.event = event.min(self.recording().last());
        self.playback.jumps += 1;
        // A playground may be at the same position already, but in a future that has just been replaced.
        self.live.iter_mut().for_each(|live| live.position = None);
        self.playback.waited = 0;
    }

    /// Removes a fork from the tree. If it was shown, its parent is shown instead.
    fn remove_branch(&mut self, branch: usize) -> Option<RemovedBranch> {
        let (parent, _) = self.run.branches.get(branch).parent?;
        if self.run.branch == branch {
            self.switch_branch(parent);
        }
        let removed = self.run.branches.remove(branch)?;
        self.renumber_branches(|other| match other {
            _ if other == branch => None,
            _ => Some(other - usize::from(other > branch)),
        });
        Some(removed)
    }

    /// Updates every stored branch index. `new_index` returns `None` for a removed branch.
    fn renumber_branches(&mut self, new_index: impl Fn(usize) -> Option<usize>) {
        self.run.branch = new_index(self.run.branch).unwrap_or(0);
        self.undo_stack.undone_forks = self.undo_stack.undone_forks.iter().copied().filter_map(&new_index).collect();
        self.comparison.abandoned = self.comparison.abandoned.and_then(&new_index);
        self.comparison.compare = self
            .comparison
            .compare
            .and_then(|compare| Some(ComparisonSetup { other: new_index(compare.other)?, ..compare }));
        self.caches.comparison.take();
    }
}

/// Name of the fork that undo would restore, if the last change removed one.
pub fn last_removed_fork(undo_stack: &UndoStack) -> Option<&str> {
    match undo_stack.undo_entries.last()? {
        UndoEntry::ForkRemoved(removed) => Some(removed.name()),
        _ => None,
    }
}

/// A name as documents keep it: one line, not too long.
pub(crate) fn clean_fork_name(name: &str) -> String {
    let line = name.trim().chars().map(|letter| if letter.is_control() { ' ' } else { letter });
    line.take(MAX_NAME).collect::<String>().trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::faults::Fault;
    use crate::model::ProcessId;
    use crate::player::PlayerInput;
    use crate::player::message::{ActMessage, PlaybackMessage, RunMessage};
    use crate::sim::Action;

    fn crash(process: u16) -> PlayerInput {
        PlayerInput::Act(ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(process) })))
    }

    fn forked_by_crashes(crashes: &[(usize, u32, u16)]) -> Player {
        let mut player = Player::from(Shown::landing());
        for (branch, event, process) in crashes {
            player.handle(BranchMessage::Switch(*branch));
            player.handle(PlaybackMessage::Seek(*event));
            player.handle(crash(*process));
        }
        player
    }

    fn send(player: &mut Player, message: BranchMessage) {
        player.handle(PlayerInput::Branch(message));
    }

    #[test]
    fn undo_goes_before_the_act_and_redo_after_it() {
        let mut player = forked_by_crashes(&[(0, 20, 1), (1, 30, 2)]);
        assert_eq!((player.run.branch, player.playback.event), (2, 31));
        let lengths = |player: &Player| player.forks().iter().map(|fork| fork.events).collect::<Vec<_>>();
        let recorded = lengths(&player);
        send(&mut player, BranchMessage::Undo);
        assert_eq!((player.run.branch, player.playback.event), (1, 30));
        send(&mut player, BranchMessage::Undo);
        assert_eq!((player.run.branch, player.playback.event), (0, 20));
        send(&mut player, BranchMessage::Undo);
        assert!(player.feedback.notice.as_ref().is_some_and(|notice| notice.bad), "there is nothing left");
        send(&mut player, BranchMessage::Redo);
        send(&mut player, BranchMessage::Redo);
        assert_eq!((player.run.branch, player.playback.event), (2, 31));
        assert_eq!(lengths(&player), recorded, "history has changed");
    }

    #[test]
    fn a_new_move_leaves_nothing_to_redo() {
        let mut player = forked_by_crashes(&[(0, 20, 1)]);
        send(&mut player, BranchMessage::Undo);
        player.handle(crash(2));
        send(&mut player, BranchMessage::Redo);
        assert_eq!(player.run.branch, 2, "the new fork is still shown");
        assert_eq!(player.feedback.notice.as_ref().expect("a refusal").text, "There is nothing to redo.");
    }

    #[test]
    fn a_fork_that_was_taken_out_comes_back_with_its_children() {
        let mut player = forked_by_crashes(&[(0, 20, 1), (1, 30, 2), (0, 40, 3)]);
        let before = player.forks();
        player.handle(BranchMessage::Switch(1));
        send(&mut player, BranchMessage::Remove(1));
        let names: Vec<&str> = before.iter().map(|fork| fork.name.as_str()).collect();
        let remaining = player.forks();
        assert_eq!(remaining.iter().map(|fork| fork.name.as_str()).collect::<Vec<_>>(), [names[0], names[2], names[3]]);
        assert_eq!((remaining[1].parent, remaining[1].from), (Some(0), Some(20)), "it left where its parent had");
        assert_eq!(player.run.branch, 0);
        let fragment = player.fragment();
        assert!(!fragment.is_empty());
        player.handle(PlaybackMessage::Seek(25));
        player.handle(crash(4));
        assert_eq!(player.run.branch, 3);
        send(&mut player, BranchMessage::Undo);
        send(&mut player, BranchMessage::Undo);
        let restored = player.forks();
        assert_eq!(restored.len(), 5);
        for (fork, old) in restored.iter().zip(&before) {
            assert_eq!((&fork.name, fork.parent, fork.from), (&old.name, old.parent, old.from));
        }
        assert_eq!(restored[4].parent, Some(0));
        send(&mut player, BranchMessage::Redo);
        send(&mut player, BranchMessage::Redo);
        assert_eq!((player.forks().len(), player.run.branch), (4, 3));
        send(&mut player, BranchMessage::Remove(0));
        assert!(player.feedback.notice.as_ref().is_some_and(|notice| notice.bad), "the first run stays");
    }

    #[test]
    fn names_and_stars_are_kept_by_links_and_files() {
        let mut player = forked_by_crashes(&[(0, 20, 1)]);
        let (plain, plain_file) = (player.fragment(), player.file().expect("written").1);
        assert!(!plain_file.contains("starred"), "what is usual is not written");
        send(&mut player, BranchMessage::Rename(1, "  what\nif \u{7}".to_owned()));
        send(&mut player, BranchMessage::Star(1));
        assert_ne!(player.fragment(), plain);
        for text in [player.fragment(), player.file().expect("written").1] {
            let mut other = Player::from(Shown::landing());
            other.handle(RunMessage::Open(text));
            let fork = &other.forks()[1];
            assert_eq!((fork.name.as_str(), fork.starred), ("what if", true));
        }
        send(&mut player, BranchMessage::Rename(1, " \n".to_owned()));
        assert_eq!(player.forks()[1].name, "what if");
        send(&mut player, BranchMessage::Rename(1, "x".repeat(500)));
        assert_eq!(player.forks()[1].name.len(), MAX_NAME);
        assert!(!player.fragment().is_empty());
    }

    #[test]
    fn switching_keeps_the_step_or_goes_to_the_first_that_differs() {
        let mut player = forked_by_crashes(&[(0, 20, 1)]);
        player.handle(PlaybackMessage::Seek(12));
        player.handle(BranchMessage::Switch(0));
        assert_eq!(player.playback.event, 12);
        player.handle(PlaybackMessage::Seek(35));
        player.handle(BranchMessage::Switch(1));
        assert_eq!(player.playback.event, 21);
    }
}

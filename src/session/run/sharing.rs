//! The run as it is shared with others.

use crate::document::{Density, Document, DocumentBranch, Exercise};
use crate::model::{Map, Set};
use crate::question::QuestionRef;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::sim::BuiltinScenario;

impl Shown {
    /// Exercise that is shared with the run. One with questions opens in the calm view, unless the author has chosen a
    /// view.
    pub fn exercise_to_share(&self) -> Exercise {
        let exercise = self.exercise();
        let default_density = (!exercise.questions.is_empty()).then_some(Density::Simple);
        Exercise { density: exercise.density.or(default_density), ..exercise }
    }

    /// The fragment that asks a question of the person's own once more.
    pub fn own_question_fragment(&self) -> Option<String> {
        let active = self.questions.active.as_ref().filter(|active| active.question.scenario.is_empty())?;
        let mut document = self.document();
        document.view.event = active.stop_event;
        document.to_link_with(&self.exercise_to_share()).ok()
    }

    /// The short URL fragment that opens the unchanged shipped scenario.
    pub fn scenario_fragment(&self) -> Option<String> {
        Document::of_shipped(self.run.entry.card.id, self.run.shipped.as_ref()?).to_link().ok()
    }

    /// Is it the shipped scenario, with nothing changed and nothing added?
    pub fn is_as_shipped(&self) -> bool {
        self.run.branches.list().len() == 1 && self.begins_as_shipped()
    }

    /// Whether the first branch is the shipped scenario, whatever forks there are beside it.
    fn begins_as_shipped(&self) -> bool {
        let first = &self.run.branches.get(0).recording;
        let is_same = |shipped: &BuiltinScenario| shipped.plan == **first.plan() && shipped.title == self.run.title;
        self.run.shipped.as_ref().is_some_and(is_same)
            && first.decisions().is_empty()
            && self.questions.exercise.is_empty()
    }
}

impl Session {
    /// The question that is asked, if its name alone reopens what is shown, which requires an unchanged scenario.
    pub fn linkable_question(&self) -> Option<QuestionRef> {
        let is_left_out =
            |branch: usize| self.undo_stack.undone_forks.contains(&branch) && !self.workspace.shares_undone;
        let has_no_shared_fork = self.run.branch == 0 && (1..self.run.branches.list().len()).all(is_left_out);
        self.question_view()?.place.filter(|_| has_no_shared_fork && self.begins_as_shipped())
    }

    /// The fragment that asks the shown question in the calm view, answered or not. It holds no other question, so that
    /// its QR code is as coarse as can be.
    pub fn question_fragment(&self) -> Option<String> {
        let active = self.questions.active.as_ref()?;
        let scenario = active.question.scenario.clone();
        let (questions, asks) = match scenario.is_empty() {
            true => (vec![(*active.question).clone()], None),
            false => (Vec::new(), Some(QuestionRef { algorithm: None, scenario, index: active.index })),
        };
        let mut document = without_branches(self.document(), &(1..self.run.branches.list().len()).collect());
        document.view.event = active.stop_event;
        document.to_link_with(&Exercise { questions, asks, density: Some(Density::Simple), ..self.exercise() }).ok()
    }

    /// The document as it is given to others: without forks that were undone, unless they are wanted, and open where
    /// its first question is asked, not where the author is.
    pub fn document_to_share(&self) -> Document {
        let mut document = self.document();
        let first = self.questions.exercise.questions.first();
        if let Some(stop) = first.and_then(|question| question.stop_in(self.recording())) {
            document.view.event = stop;
        }
        if self.workspace.shares_undone { document } else { without_branches(document, &self.undo_stack.undone_forks) }
    }

    /// The fragment of the link that is given to others; empty when the run is too large for a link.
    pub fn fragment_to_share(&self) -> String {
        self.document_to_share().to_link_with(&self.exercise_to_share()).unwrap_or_default()
    }

    /// Number of undone forks. They are left out of a shared run unless they are wanted.
    pub fn undone_fork_count(&self) -> usize {
        let document = self.document();
        let branch_count = document.branches.len();
        branch_count - without_branches(document, &self.undo_stack.undone_forks).branches.len()
    }
}

/// Removes these branches, except the shown one, starred ones, and ancestors of branches that stay.
fn without_branches(mut document: Document, unwanted: &Set<usize>) -> Document {
    let mut stays = vec![false; document.branches.len()];
    for (index, branch) in document.branches.iter().enumerate().rev() {
        stays[index] |= !unwanted.contains(&index) || branch.starred || index == document.view.branch as usize;
        if let Some(parent) = branch.parent.filter(|_| stays[index]) {
            stays[parent as usize] = true;
        }
    }
    let new_indices: Map<u32, u32> =
        (0..).zip(&stays).filter(|(_, stays)| **stays).map(|(old, _)| old).zip(0..).collect();
    document.view.branch = new_indices.get(&document.view.branch).copied().unwrap_or(0);
    let all = std::mem::take(&mut document.branches).into_iter().zip(stays);
    let kept = all.filter(|(_, stays)| *stays).map(|(branch, _)| {
        let parent = branch.parent.and_then(|parent| new_indices.get(&parent).copied());
        DocumentBranch { parent, ..branch }
    });
    document.branches = kept.collect();
    document
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::faults::Fault;
    use crate::model::ProcessId;
    use crate::session::{ActMessage, BranchMessage, PlaybackMessage, RunMessage};
    use crate::sim::Action;

    fn crash(session: &mut Session, event: u32, process: u16) {
        session.update(PlaybackMessage::Seek(event));
        session.update(ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(process) })));
    }

    fn shared_branch_names(session: &Session) -> Vec<String> {
        session.document_to_share().branches.into_iter().map(|branch| branch.name).collect()
    }

    #[test]
    fn undone_forks_are_shared_only_on_request() {
        let mut session = Session::landing();
        crash(&mut session, 20, 1);
        session.update(BranchMessage::Undo);
        crash(&mut session, 20, 2);
        let all: Vec<String> = session.forks().into_iter().map(|fork| fork.name).collect();
        assert_eq!(all.len(), 3);
        assert_eq!(
            (shared_branch_names(&session), session.undone_fork_count()),
            (vec![all[0].clone(), all[2].clone()], 1)
        );
        let mut other = Session::landing();
        other.update(RunMessage::Open(session.fragment_to_share()));
        assert_eq!((other.run.branch, other.playback.event), (1, session.playback.event));
        assert_eq!(other.world().digest(), session.world().digest());
        session.workspace.shares_undone = true;
        assert_eq!(shared_branch_names(&session), all);
        session.workspace.shares_undone = false;
        // An undone fork is shared while it is shown.
        session.update(BranchMessage::Switch(1));
        assert_eq!(shared_branch_names(&session), all);
    }

    #[test]
    fn nested_forks_are_shared_again_after_redo() {
        let mut session = Session::landing();
        crash(&mut session, 20, 1);
        crash(&mut session, 30, 2);
        session.update(BranchMessage::Undo);
        session.update(BranchMessage::Undo);
        assert_eq!((shared_branch_names(&session).len(), session.undone_fork_count()), (1, 2));
        session.update(BranchMessage::Redo);
        session.update(BranchMessage::Redo);
        assert_eq!((shared_branch_names(&session).len(), session.undone_fork_count()), (3, 0));
    }
}

//! Deprecated names of `trace`.

use std::cell::Ref;
use std::rc::Rc;

use crate::causality::CausalOrder;
use crate::model::ProcessId;
use crate::sim::{DynAlgorithm, ScriptEntry, UnmetAssumption};
use crate::trace::{BranchTree, Decision, KnownRun, Recording, ReorderRange};

pub use crate::trace::MAX_COMPARED_EVENTS as MOST_COMPARED;
pub use crate::trace::{
    Alignment as Align, BranchTree as Branches, ChunkedVec as Chunks, ComparedSide as Side,
    DifferenceCause as Explanation, EventMatch as Pairing, KnownRun as Known, LastHeard as Heard,
    LocalHistoryMatch as Alike, RemovedBranch as Removed, ReorderRange as Room, ReplayedEvent as Replayed,
    RunComparison as Comparison, Viewpoint as Eyes, unaffected_by as untouched,
};

impl Recording {
    #[deprecated(note = "its name is `knowledge_of`")]
    pub fn known_to(&self, process: ProcessId, event: u32, earlier: Option<&KnownRun>) -> Option<KnownRun> {
        self.knowledge_of(process, event, earlier)
    }

    #[deprecated(note = "its name is `reorder_range`")]
    pub fn room(&self, event: u32) -> Option<ReorderRange> {
        self.reorder_range(event)
    }

    #[deprecated(note = "its name is `rerun_with_script`")]
    pub fn reprogrammed(&self, script: Vec<ScriptEntry>, decisions: &[Decision]) -> (Recording, u32) {
        self.rerun_with_script(script, decisions)
    }

    #[deprecated(note = "its name is `truncated_with`")]
    pub fn rebased(&self, event: u32, decisions: impl IntoIterator<Item = Decision>) -> Recording {
        self.truncated_with(event, decisions)
    }

    #[deprecated(note = "its name is `causal_order`")]
    pub fn history(&self) -> Ref<'_, CausalOrder> {
        self.causal_order()
    }

    #[deprecated(note = "its name is `algorithm`")]
    pub fn behaviour(&self) -> &Rc<dyn DynAlgorithm> {
        self.algorithm()
    }

    #[deprecated(note = "its name is `unmet_assumptions`")]
    pub fn shortfalls(&self) -> Vec<UnmetAssumption> {
        self.unmet_assumptions()
    }
}

impl BranchTree {
    #[deprecated(note = "its name is `replace_script`")]
    pub fn reprogram(
        &mut self,
        branch: usize,
        event: u32,
        plan: (Vec<ScriptEntry>, &[Decision]),
        name: String,
    ) -> (usize, u32) {
        self.replace_script(branch, event, plan, name)
    }

    #[deprecated(note = "its name is `replace_branches`")]
    pub fn regrow(
        &mut self,
        name: String,
        parent: usize,
        from: u32,
        decisions: Vec<Decision>,
        script: Option<Vec<ScriptEntry>>,
    ) {
        self.add_from_document(name, parent, from, decisions, script);
    }
}

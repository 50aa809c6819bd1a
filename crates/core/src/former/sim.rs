//! Deprecated names of `sim`.

use crate::history::SequentialSpec;
use crate::sim::prelude;
use crate::sim::{Context, DynAlgorithm, Uses};

#[allow(deprecated)]
pub use super::contract::Algorithm;
pub use crate::sim::{
    AffectedLinks as Which, AlgorithmAdapter as Adaptor, ArmedCrash as Doom, ArmedTimer as Armed,
    BuiltinScenario as Shipped, ByzantineRules as Lies, ClientResponse as Answer, DeliveryStatus as Fate,
    DynAlgorithm as Behaviour, DynGlobalState as Moment, DynValue as Object, EventRow as Row, ExecutedStep as Executed,
    ExpectedOutcome as Expected, FaultState as Quirks, FirstViolation as Breach, ForgedMessage as Forged,
    GlobalState as View, HandlerEffects as Effects, HandlerEnv as Env, Host as Slot, IgnoredEvent as Ignored,
    LayeredEffect as Layered, LivenessProgress as Progress, NextAction as Choice, PendingEvent as Waiting,
    PlanContradiction as Contradiction, PlanSettings as Settings, ProcessStatus as Status, PropertyCheck as Check,
    PropertyKind as Kind, PropertyStatus as Lamp, RequestArgument as Argument, RequestKind as Offer,
    ScriptEntry as Cue, ScriptEntryStatus as CueState, StableUpdate as Change, UnmetAssumption as Shortfall,
    UnsyncedWrite as Unsynced, Uses as StandsOn,
};

/// Methods that were the contract of every algorithm without its types.
impl dyn DynAlgorithm + '_ {
    #[deprecated(note = "its name is `clients_see`")]
    pub fn object(&self) -> Option<(SequentialSpec, Option<i64>)> {
        self.clients_see().map(|object| (object.spec, object.initial))
    }
}

impl<A: prelude::Algorithm> Context<'_, A> {
    #[deprecated(note = "its name is `call`")]
    pub fn lend<L: prelude::Algorithm, T>(
        &mut self,
        call: impl FnOnce(&mut Context<'_, L>) -> T,
    ) -> (T, Vec<L::Indication>)
    where
        A: Uses<L>,
    {
        self.call(call)
    }
}

//! Deprecated names of `sim`.

use std::any::Any;
use std::rc::Rc;

use crate::history::SequentialSpec;
use crate::model::{Card, CardOf, IndicationKind, MessageId, ProcessId, ProcessSummary};
use crate::sim::prelude;
use crate::sim::{
    Context, DynAlgorithm, DynValue, EventRow, FirstViolation, Host, Plan, PropertyStatus, ScriptEntry,
    ScriptEntryStatus, UnmetAssumption, Uses, World,
};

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

impl World {
    #[deprecated(note = "its name is `algorithm`")]
    pub fn behaviour(&self) -> &Rc<dyn DynAlgorithm> {
        self.algorithm()
    }

    #[deprecated(note = "its name is `hosts`")]
    pub fn slots(&self) -> &[Rc<Host>] {
        self.hosts()
    }

    #[deprecated(note = "its name is `host`")]
    pub fn slot(&self, process: ProcessId) -> Option<&Host> {
        self.host(process)
    }

    #[deprecated(note = "its name is `property_statuses`")]
    pub fn lamps(&self) -> Vec<PropertyStatus> {
        self.property_statuses()
    }

    #[deprecated(note = "its name is `property_status`")]
    pub fn lamp(&self, property: u8) -> PropertyStatus {
        self.property_status(property)
    }

    #[deprecated(note = "its name is `violations`")]
    pub fn broken(&self) -> &[FirstViolation] {
        self.violations()
    }

    #[deprecated(note = "its name is `next_entry`")]
    pub fn next_cue(&self) -> Option<&ScriptEntry> {
        self.next_entry()
    }

    #[deprecated(note = "its name is `script_status`")]
    pub fn cue_states(&self) -> Vec<ScriptEntryStatus> {
        self.script_status()
    }

    #[deprecated(note = "its name is `clear_violations`")]
    pub fn forget_judgement(&mut self) {
        self.clear_violations();
    }

    #[deprecated(note = "its name is `restore_deliveries`")]
    pub fn put_back(&mut self, before: &World, except: &[MessageId]) {
        self.restore_deliveries(before, except);
    }

    #[deprecated(note = "its name is `uses_randomness`")]
    pub fn has_luck(&self) -> bool {
        self.uses_randomness()
    }
}

/// Methods that were the contract of every algorithm without its types.
impl dyn DynAlgorithm + '_ {
    #[deprecated(note = "its name is `uses`")]
    pub fn below(&self) -> &[&'static Card] {
        self.uses()
    }

    #[deprecated(note = "its name is `unmet_assumption`")]
    pub fn shortfall(&self) -> Option<&'static str> {
        self.unmet_assumption()
    }

    #[deprecated(note = "its name is `refusal`")]
    pub fn refuses(&self, state: &dyn DynValue, offer: u8, argument: u32) -> Option<&'static str> {
        self.refusal(state, offer, argument)
    }

    #[deprecated(note = "its name is `summary`")]
    pub fn portrait(&self, state: &dyn DynValue, processes: u16) -> ProcessSummary {
        self.summary(state, processes)
    }

    #[deprecated(note = "its name is `has_leader`")]
    pub fn leads(&self) -> bool {
        self.has_leader()
    }

    #[deprecated(note = "its name is `charted`")]
    pub fn measured(&self) -> &[&str] {
        self.charted()
    }

    #[deprecated(note = "its name is `chart_values`")]
    pub fn measures(&self, state: &dyn DynValue) -> Vec<u32> {
        self.chart_values(state)
    }

    #[deprecated(note = "its name is `ends_request`")]
    pub fn answers(&self) -> &[IndicationKind] {
        self.ends_request()
    }

    #[deprecated(note = "its name is `clients_see`")]
    pub fn object(&self) -> Option<(SequentialSpec, Option<i64>)> {
        self.clients_see().map(|object| (object.spec, object.initial))
    }

    #[deprecated(note = "its name is `counts_for`")]
    pub fn fills(&self, state: &dyn DynValue, from: ProcessId, message: &dyn DynValue) -> Option<u8> {
        self.counts_for(state, from, message)
    }

    #[deprecated(note = "its name is `random_reaches_state`")]
    pub fn draws_reach_states(&self) -> bool {
        self.random_reaches_state()
    }
}

impl Plan {
    #[deprecated(note = "its name is `unmet_assumptions`")]
    pub fn shortfalls(&self, card: &CardOf<'_>) -> Vec<UnmetAssumption> {
        self.unmet_assumptions(card)
    }
}

impl EventRow {
    #[deprecated(note = "its name is `outside_any_process`")]
    pub fn nobodys() -> EventRow {
        EventRow::outside_any_process()
    }
}

impl dyn DynValue {
    #[deprecated(note = "its name is `without_links`")]
    pub fn bare(&self) -> &dyn Any {
        self.without_links()
    }
}

impl<A: prelude::Algorithm> Context<'_, A> {
    #[deprecated(note = "its name is `random_below`")]
    pub fn draw(&mut self, bound: u64) -> u64 {
        self.random_below(bound)
    }

    #[deprecated(note = "its name is `update_stable`")]
    pub fn amend(&mut self, change: impl Fn(&mut A::Stable) + 'static) {
        self.update_stable(change);
    }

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

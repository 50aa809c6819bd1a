//! The manual refers to the whole prelude.

pub use orrery::sim::prelude::{
    A, Action, Algorithm, AlgorithmAdapter, Appearance, B, Badge, BuiltinScenario, ByzantineStrategy, C, Card,
    CellItem, ClientObject, ClientResponse, ClockKind, Context, CutPolicy, D, DelayDistribution, DynAlgorithm, E,
    EffectFilter, EventPattern, EventPatternKind, Evidence, ExpectedOutcome, F, FailureModel, Fault, G, GlobalState, H,
    HeldCell, HeldCount, Hints, Holdings, HybridTimestamp, Indication, IndicationKind, KeyRing, Label,
    LamportTimestamp, LinkAbstraction, LinkGuarantee, LinkOverride, LinkStack, LivenessProgress, LocalEnv, Log,
    LogCell, LogEntry, MILLISECOND, Map, Message, MessageFamily, MessageId, MessageKind, MessageLabel, Moment,
    Narration, Network, NoIndication, NoRequest, NoTimer, OperationKind, Options, Parameter, PerProcess, Plan,
    PlanSettings, PlaygroundSpec, ProcessId, ProcessRange, ProcessSummary, Property, PseudocodeLine, QuorumProgress,
    RangeSet, ReplyVerdict, Request, RequestArgument, RequestKind, RequestValues, RingKey, RingNode, RingShape, Role,
    RoleStyle, SECOND, ScenarioView, ScriptEntry, SequentialSpec, Set, Setting, SettingsAssumption, Shape, StateCell,
    StateColumn, StateRow, StepCause, StepView, Synchrony, Time, Timer, Timestamp, TimingModel, ToValue, TreeLink,
    TreeLinkKind, TreeShape, Unhashed, Uses, Value, Variable, Variables, Variant, VectorClock, VectorEntry, ViewSpec,
    Violation, When, digest_of, line, ms,
};

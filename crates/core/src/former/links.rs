//! Deprecated names of `links`.

pub use crate::links::{
    CutPolicy as InTransit, DelayDistribution as Delay, FlapSchedule as Flap, LinkAbstraction as LinkKind,
    LinkOverride as LinkRule, LinkStack as Stack, NetworkPreset as Preset, RandomPurpose as Purpose,
    keyed_random as chance, keyed_random_below as chance_below, process_random_below as below,
};

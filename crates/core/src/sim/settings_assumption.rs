//! Assumptions that an algorithm makes about its settings, each with the properties that depend on it.

use super::contract::PlanSettings;

/// An entry of [`Algorithm::ASSUMPTIONS`](super::prelude::Algorithm::ASSUMPTIONS).
#[derive(Clone, Copy, Debug)]
pub struct SettingsAssumption {
    pub(super) clause: &'static str,
    is_unmet: fn(&PlanSettings<'_>) -> bool,
    properties: &'static [&'static str],
}

impl SettingsAssumption {
    /// An assumption that the named `properties` depend on. The `clause` follows the algorithm's name in a sentence and
    /// begins with "assumes".
    pub const fn new(
        clause: &'static str,
        properties: &'static [&'static str],
        is_unmet: fn(&PlanSettings<'_>) -> bool,
    ) -> Self {
        SettingsAssumption { clause, is_unmet, properties }
    }

    /// Names of the properties that aren't guaranteed without this assumption.
    pub fn properties(&self) -> &'static [&'static str] {
        self.properties
    }
}

/// The assumptions that these settings don't meet.
pub(super) fn unmet_among(assumptions: &[SettingsAssumption], settings: &PlanSettings<'_>) -> Vec<SettingsAssumption> {
    assumptions.iter().filter(|assumption| (assumption.is_unmet)(settings)).copied().collect()
}

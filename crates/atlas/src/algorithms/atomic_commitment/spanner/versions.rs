//! All versions of a variable, each with the time from which on it counts.

use crate::sim::prelude::*;

/// Versions by their timestamps, in microseconds. Before the first, the value is 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Versions(pub(super) Vec<(u64, u32)>);

impl Versions {
    /// Adds a version. They need not come in order.
    pub fn add(&mut self, at: u64, value: u32) {
        let index = self.0.partition_point(|(other, _)| *other <= at);
        self.0.insert(index, (at, value));
    }

    /// The value at this time.
    pub fn at(&self, time: u64) -> u32 {
        let next_index = self.0.partition_point(|(at, _)| *at <= time);
        next_index.checked_sub(1).map_or(0, |index| self.0[index].1)
    }

    pub fn latest(&self) -> u32 {
        self.0.last().map_or(0, |(_, value)| *value)
    }

    pub fn cells(&self) -> Vec<LogCell> {
        self.0.iter().map(|(_, value)| LogCell { text: value.to_string(), tint: *value, settled: true }).collect()
    }
}

impl ToValue for Versions {
    fn to_value(&self) -> Value {
        Value::List(self.0.iter().map(|(at, value)| Value::text(format!("{value} from {}", Time(*at)))).collect())
    }
}

//! Window of the last intervals between heartbeats, and what it says of the next one.

use crate::sim::prelude::*;

/// Intervals in microseconds, the oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Window(Vec<u64>);

/// By how many thousandths of a standard deviation a heartbeat is late when φ is 1, 2, 3 …: under a normal
/// distribution, one in 10^φ is later than that.
const MILLI_SIGMAS_BY_PHI: [u64; 16] =
    [1_282, 2_326, 3_090, 3_719, 4_265, 4_753, 5_199, 5_612, 5_998, 6_361, 6_706, 7_034, 7_349, 7_651, 7_941, 8_222];

impl Window {
    /// Window with this interval alone.
    pub fn of(interval: u64) -> Window {
        Window(vec![interval])
    }

    /// Adds an interval, and forgets the oldest beyond `capacity`.
    pub fn push(&mut self, interval: u64, capacity: u32) {
        if self.0.len() >= capacity as usize {
            self.0.remove(0);
        }
        self.0.push(interval);
    }

    /// Mean of the intervals; `None` before there is one.
    pub fn mean(&self) -> Option<u64> {
        self.0.iter().sum::<u64>().checked_div(self.0.len() as u64)
    }

    /// Variance of the intervals, in square microseconds.
    pub fn variance(&self) -> u64 {
        let mean = self.mean().unwrap_or(0);
        let squares = self.0.iter().map(|interval| interval.abs_diff(mean).pow(2));
        squares.sum::<u64>().checked_div(self.0.len() as u64).unwrap_or(0)
    }

    /// Time from the last heartbeat until φ reaches `phi`, in microseconds. The standard deviation counts as at least
    /// `deviation`.
    pub fn time_of(&self, phi: u32, deviation: u64) -> u64 {
        let mean = self.mean().unwrap_or(0);
        let deviation = self.variance().isqrt().max(deviation);
        let milli_sigmas = MILLI_SIGMAS_BY_PHI[(phi.max(1) as usize - 1).min(MILLI_SIGMAS_BY_PHI.len() - 1)];
        mean + milli_sigmas * deviation / 1_000
    }
}

impl ToValue for Window {
    fn to_value(&self) -> Value {
        Value::List(self.0.iter().map(|interval| Value::Time(Time(*interval))).collect())
    }
}

//! Marzullo's question: where is the time, when each of several servers gives an interval and some of them are wrong?

/// All offsets from `low` to `high`, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Interval {
    pub low: i64,
    pub high: i64,
}

impl Interval {
    pub fn around(middle: i64, radius: u64) -> Interval {
        Interval { low: middle.saturating_sub_unsigned(radius), high: middle.saturating_add_unsigned(radius) }
    }

    pub fn middle(&self) -> i64 {
        self.low + (self.high - self.low) / 2
    }

    pub fn radius(&self) -> u64 {
        self.high.abs_diff(self.low).div_ceil(2)
    }

    pub fn contains(&self, offset: i64) -> bool {
        (self.low..=self.high).contains(&offset)
    }

    /// Interval from the mean of the lower ends to the mean of the upper ends; `None` for no intervals.
    pub fn mean(all: &[Interval]) -> Option<Interval> {
        let mean = |end: fn(&Interval) -> i64| all.iter().map(end).sum::<i64>().checked_div(all.len() as i64);
        Some(Interval { low: mean(|interval| interval.low)?, high: mean(|interval| interval.high)? })
    }
}

/// From the lowest to the highest offset that lies in more than half of the intervals; nothing when there is none.
///
/// If more than half of the intervals contain the true offset, so does this one, whatever the rest are (Marzullo 1984).
/// The place where the *most* intervals meet need not: a wrong one may meet with some of the right ones, to one side of
/// the truth.
pub fn majority_interval(all: &[Interval]) -> Option<Interval> {
    let majority = all.len() / 2 + 1;
    let has_majority = |offset: &i64| all.iter().filter(|interval| interval.contains(*offset)).count() >= majority;
    let low = all.iter().map(|interval| interval.low).filter(has_majority).min()?;
    let high = all.iter().map(|interval| interval.high).filter(has_majority).max()?;
    Some(Interval { low, high })
}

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

#[cfg(test)]
mod tests {
    use super::*;

    fn intervals(ends: &[(i64, i64)]) -> Vec<Interval> {
        ends.iter().map(|&(low, high)| Interval { low, high }).collect()
    }

    /// The examples that are usually given for Marzullo's algorithm.
    #[test]
    fn the_result_spans_the_offsets_in_a_majority_of_intervals() {
        assert_eq!(majority_interval(&intervals(&[(8, 12), (11, 13), (10, 12)])), Some(Interval { low: 10, high: 12 }));
        assert_eq!(majority_interval(&intervals(&[(8, 12), (11, 13), (14, 15)])), Some(Interval { low: 11, high: 12 }));
        assert_eq!(majority_interval(&intervals(&[(0, 1), (5, 6)])), None);
        assert_eq!(majority_interval(&intervals(&[(3, 9)])), Some(Interval { low: 3, high: 9 }));
        assert_eq!(majority_interval(&[]), None);
    }

    /// The truth, 0, lies in three of four; all four meet only from 5 to 6.
    #[test]
    fn the_result_contains_the_true_offset_when_the_deepest_overlap_does_not() {
        let all = intervals(&[(-9, 6), (-1, 7), (-4, 8), (5, 20)]);
        assert!(majority_interval(&all).is_some_and(|interval| interval.contains(0)));
    }
}

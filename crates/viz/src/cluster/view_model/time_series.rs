//! [`TimeSeries`]: a value over time.

use faultline_model::units::tick::Tick;

/// A step function of time, stored as its changes.
#[derive(Debug, Clone, PartialEq)]
pub struct TimeSeries<T>(Vec<(Tick, T)>);

impl<T> Default for TimeSeries<T> {
    fn default() -> Self {
        TimeSeries(Vec::new())
    }
}

impl<T> TimeSeries<T> {
    /// Sets the value from `at` on. Times must not decrease.
    pub fn push(&mut self, at: Tick, value: T)
    where
        T: PartialEq,
    {
        match self.0.last_mut() {
            Some((last, old)) if *last == at => *old = value,
            Some((_, old)) if *old == value => {}
            _ => self.0.push((at, value)),
        }
    }

    /// Like [`Self::push`], but a value that repeats the one before gets a time of its own, as a narration needs.
    pub fn restate(&mut self, at: Tick, value: T) {
        self.0.pop_if(|(last, _)| *last == at);
        self.0.push((at, value));
    }

    /// Returns the times at which the value changes.
    pub fn times(&self) -> impl Iterator<Item = Tick> {
        self.0.iter().map(|(at, _)| *at)
    }

    /// Returns the successive values.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.0.iter().map(|(_, value)| value)
    }

    /// Returns the series of a function of each value.
    pub fn map<U: PartialEq>(&self, mut function: impl FnMut(&T) -> U) -> TimeSeries<U> {
        self.0.iter().map(|(at, value)| (*at, function(value))).collect()
    }

    /// Changes each value, given the time at which it was set.
    pub fn update(&mut self, change: impl Fn(&mut T, Tick))
    where
        T: PartialEq,
    {
        self.0.iter_mut().for_each(|(at, value)| change(value, *at));
        self.0.dedup_by(|(_, later), (_, earlier)| later == earlier);
    }

    /// Returns the value at `at`, or `None` before the first one.
    pub fn at(&self, at: Tick) -> Option<&T> {
        self.entry_at(at).map(|(_, value)| value)
    }

    /// Returns the value at `at` with the time at which it was set.
    pub fn entry_at(&self, at: Tick) -> Option<&(Tick, T)> {
        self.0[..self.0.partition_point(|(from, _)| *from <= at)].last()
    }
}

impl<T: PartialEq> FromIterator<(Tick, T)> for TimeSeries<T> {
    fn from_iter<I: IntoIterator<Item = (Tick, T)>>(changes: I) -> Self {
        let mut series = TimeSeries::default();
        changes.into_iter().for_each(|(at, value)| series.push(at, value));
        series
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_series_stores_only_changes() {
        let mut series = TimeSeries::default();
        for (at, value) in [(1, "a"), (3, "a"), (5, "b"), (5, "c")] {
            series.push(Tick(at), value);
        }
        assert_eq!(
            [0, 1, 4, 5, 9].map(|at| series.at(Tick(at)).copied()),
            [None, Some("a"), Some("a"), Some("c"), Some("c")]
        );
        assert_eq!(series.0.len(), 2);
    }
}

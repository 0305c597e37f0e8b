//! How fast requests arrive: at the setup's utilisation, or at an explicit rate.

use super::{Health, Setup};
use crate::units::tick::Tick;

/// A mean arrival rate. It is a fraction, so that 20 requests a minute is exact.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ArrivalRate {
    requests: u32,
    seconds: u16,
}

impl ArrivalRate {
    /// Creates the rate of `requests` every `seconds`. A zero counts as 1.
    pub fn new(requests: u32, seconds: u16) -> ArrivalRate {
        ArrivalRate { requests: requests.max(1), seconds: seconds.max(1) }
    }

    /// Returns the work that arrives in a second if each request takes `service`, rounded down.
    pub fn work_per_second(self, service: Tick) -> Tick {
        Tick(u64::from(self.requests) * service.0 / u64::from(self.seconds))
    }
}

/// A setup with an optional explicit arrival rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Workload {
    pub setup: Setup,
    /// `None` derives the rate from the setup's utilisation.
    pub rate: Option<ArrivalRate>,
}

impl From<Setup> for Workload {
    fn from(setup: Setup) -> Workload {
        Workload::new(setup, None)
    }
}

impl Workload {
    /// Creates a workload. With a `rate`, the setup's utilisation is ignored.
    pub fn new(setup: Setup, rate: Option<ArrivalRate>) -> Workload {
        Workload { setup, rate }
    }

    /// Returns the mean inter-arrival time, in nanoseconds.
    pub fn gap_ns(&self) -> u64 {
        match self.rate {
            None => self.setup.gap_ns(),
            Some(ArrivalRate { requests, seconds }) => 1_000_000_000 * u64::from(seconds) / u64::from(requests),
        }
    }

    /// Returns the offered load as a numerator and denominator, in the units of [`Setup::capacity`].
    fn load(&self) -> [u64; 2] {
        let Setup { utilisation_percent, service, slowness, .. } = self.setup;
        match self.rate {
            None => [u64::from(utilisation_percent) * self.setup.capacity(), 100],
            Some(ArrivalRate { requests, seconds }) => {
                [u64::from(requests) * service.0 * u64::from(slowness), u64::from(seconds) * Tick::SECOND.0]
            }
        }
    }

    /// Returns the utilisation in thousandths, which exceeds 1,000 under overload.
    pub fn busy_permille(&self) -> u64 {
        let [load, unit] = self.load();
        load * 1_000 / (unit * self.setup.capacity())
    }

    /// Returns whether every queue is stable: its load is below its servers' capacity.
    pub fn is_stable(&self) -> bool {
        self.is_stable_with(&Health::default())
    }

    /// Like [`Self::is_stable`], for the queues that the health checks leave in service in the end.
    pub fn is_stable_with(&self, health: &Health) -> bool {
        self.setup.is_stable_under(self.load(), &health.in_service(&self.setup, Tick(Health::NEVER.0 - 1)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rate_below_one_request_a_second_is_exact() {
        let twenty_a_minute = |service_ms: u64| {
            let setup = Setup { service: Tick(service_ms * 1_000), ..Setup::DEFAULT };
            Workload::new(setup, Some(ArrivalRate::new(20, 60)))
        };
        assert_eq!(twenty_a_minute(1_500).gap_ns(), 3_000_000_000);
        assert_eq!(twenty_a_minute(1_500).busy_permille(), 500);
        assert_eq!([2_999, 3_000].map(|ms| twenty_a_minute(ms).is_stable()), [true, false]);
    }
}

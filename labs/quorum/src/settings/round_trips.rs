//! The setting `rtt`: a latency for each replica, in place of the network's.

use faultline_lab_kit::settings::setting::{Control, SettingValue};
use faultline_model::protocols::quorum_system::{NAMED_MAX, RoundTrips, letters};
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_duration_in;

use super::{N_MAX, QuorumConfig};

const ROUND_TRIP_MIN: Tick = Tick::from_micros(100);
const ROUND_TRIP_MAX: Tick = Tick::SECOND;

impl QuorumConfig {
    /// Returns whether `rtt` gives each replica a latency.
    pub fn has_round_trips(&self) -> bool {
        !self.round_trips.is_empty()
    }

    /// Returns whether the replicas differ in their latencies, by round trips or by distances.
    pub fn has_own_latencies(&self) -> bool {
        self.has_round_trips() || self.distances.is_some()
    }

    /// Returns whether the estimates of staleness and latency apply. They assume that all replicas are alike.
    pub fn is_sampled(&self) -> bool {
        self.counts_replicas() && !self.has_own_latencies()
    }
}

/// The setting `rtt`. It raises N to the number of its times, and a timeout that two round trips would exceed.
pub struct RoundTripsSetting;

impl SettingValue<QuorumConfig> for RoundTripsSetting {
    fn read(&self, config: &mut QuorumConfig, text: &str) -> Result<(), String> {
        let times = parse_round_trips(text)?;

        if config.distances.is_some() && !times.is_empty() {
            return Err("the replicas already have distances, so turn those off first".to_owned());
        }

        let n = N_MAX.min(times.len() as u8);
        if config.counts_replicas() && n > config.n {
            *config = config.with_n(n);
        }
        config.round_trips = RoundTrips::new(times);

        let slowest = config.round_trips.slowest();
        if config.timeout <= slowest + slowest {
            config.timeout = Tick(3 * slowest.0);
        }
        Ok(())
    }

    fn write(&self, config: &QuorumConfig) -> String {
        config.round_trips.listed().iter().map(|time| ms(*time)).collect::<Vec<_>>().join(" ")
    }

    fn control(&self, _: &QuorumConfig) -> Control {
        Control::Text { chars_max: 200 }
    }
}

fn parse_round_trips(text: &str) -> Result<Vec<Tick>, String> {
    let mut times = Vec::new();
    for word in text.split([' ', ',', ';']).filter(|word| !matches!(*word, "" | "ms" | "and")) {
        if times.len() == usize::from(NAMED_MAX) {
            return Err(format!("expected the times of at most {NAMED_MAX} replicas"));
        }
        let time = parse_duration_in(word, ROUND_TRIP_MIN, ROUND_TRIP_MAX);
        times.push(time.map_err(|error| format!("for {}, {error}", letters(1 << times.len())))?);
    }
    Ok(times)
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn times_raise_n_and_the_timeout_unless_the_link_sets_them() {
        let sizes = |query: &str| {
            let config: QuorumConfig = scene::parse(query);
            settings::assert_query_round_trip::<QuorumConfig>(&query.replace(' ', "+")).expect(query);
            (config.n, config.timeout, config.round_trips.of(config.n - 1))
        };
        assert_eq!(sizes("rtt=1, 2ms, 3 ms, 4 and 0.1s"), (5, Tick(300_000), Tick(100_000)));
        assert_eq!(sizes("rtt=4 70 160&n=2&timeout=50ms"), (2, Tick(50_000), Tick(70_000)));
        assert_eq!(sizes("rtt=2 5&live=off"), (3, Tick(50_000), Tick(5_000)));
    }

    #[test]
    fn an_invalid_time_is_reported_with_its_replica() {
        settings::check::<QuorumConfig>(
            "rtt=4 slow&do=",
            expect![[r#"
                do=
                rtt: for B, expected a time such as 10ms or 2s, not `slow`; ignored"#]],
        );
    }
}

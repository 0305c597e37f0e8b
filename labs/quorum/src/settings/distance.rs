//! The settings `distance` and `initial`: replicas in a row between Ana and Ben, and the value that they start with.

use faultline_lab_kit::settings::setting::{Control, SettingValue};
use faultline_model::protocols::leaderless::Distances;
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;
use faultline_platform::query_values::{parse_duration_in, parse_integer, steps_param};

use super::{N_MAX, QuorumConfig, STEPS};

const DISTANCE_MIN: Tick = Tick::MILLISECOND;
const DISTANCE_MAX: Tick = Tick::from_millis(500);
/// The most replicas that have distances. A phone has no room for a longer row.
const DISTANT_N_MAX: u8 = 9;
/// A timeout that the distances call for is a multiple of this.
const TIMEOUT_STEP: Tick = Tick::from_millis(10);
const INITIAL_MAX: u32 = 1_000_000;

/// How long after Ana's write has ended Ben reads, if the replicas have distances.
pub const READ_GAP: Tick = Tick::from_millis(15);

impl QuorumConfig {
    /// Returns the largest N that can be chosen.
    pub fn n_max(&self) -> u8 {
        if self.distances.is_some() { DISTANT_N_MAX } else { N_MAX }
    }

    /// Returns whether these quorums can have distances.
    pub fn allows_distances(&self) -> bool {
        !self.has_round_trips() && (!self.counts_replicas() || self.n <= DISTANT_N_MAX)
    }

    /// Places the replicas, and raises a timeout that a write could then exceed.
    pub fn set_distances(&mut self, distances: Distances) {
        self.distances = Some(distances);

        let slowest = distances.slowest_write();
        if self.timeout <= slowest {
            self.timeout = Tick((slowest.0 / TIMEOUT_STEP.0 + 1) * TIMEOUT_STEP.0);
        }
    }
}

/// The setting `distance`.
pub struct DistanceSetting;

impl SettingValue<QuorumConfig> for DistanceSetting {
    fn read(&self, config: &mut QuorumConfig, text: &str) -> Result<(), String> {
        if matches!(text.trim(), "" | "off") {
            config.distances = None;
            return Ok(());
        }

        let distances = parse_distances(text)?;
        if config.has_round_trips() {
            return Err("each replica already has its own latency, so remove those first".to_owned());
        }
        if !config.allows_distances() {
            return Err(format!("at most {DISTANT_N_MAX} replicas can have distances, so lower N first"));
        }
        config.set_distances(distances);

        // The default steps are the requests of a finite scenario, which would disturb Ana and Ben.
        let scenario = &mut config.scenario;
        if scenario.live.until.is_some() && steps_param(&scenario.steps, STEPS).is_none() {
            scenario.steps.clear();
        }
        Ok(())
    }

    fn write(&self, config: &QuorumConfig) -> String {
        let range = |distances: Distances| format!("{}..{}", distances.near().compact(), distances.far().compact());
        config.distances.map_or_else(|| "off".to_owned(), range)
    }

    fn control(&self, _: &QuorumConfig) -> Control {
        Control::Text { chars_max: 40 }
    }
}

fn parse_distances(text: &str) -> Result<Distances, String> {
    let Some((near, far)) = text.split_once("..").or_else(|| text.split_once(" to ")) else {
        return Err(format!("expected the nearest and the farthest, as in `5ms..45ms`, not `{}`", truncate(text)));
    };
    let near = parse_duration_in(near.trim(), DISTANCE_MIN, DISTANCE_MAX)?;
    let far = parse_duration_in(far.trim(), DISTANCE_MIN, DISTANCE_MAX)?;

    let swapped = || format!("the nearest comes first, as in `{}..{}`", far.compact(), near.compact());
    Distances::new(near, far).ok_or_else(swapped)
}

/// The setting `initial`. It has no control, because a slider sets it when it starts a new run.
pub struct InitialSetting;

impl SettingValue<QuorumConfig> for InitialSetting {
    fn read(&self, config: &mut QuorumConfig, text: &str) -> Result<(), String> {
        config.initial = parse_integer(text, 0, INITIAL_MAX)?.into();
        Ok(())
    }

    fn write(&self, config: &QuorumConfig) -> String {
        config.initial.to_string()
    }

    fn control(&self, _: &QuorumConfig) -> Control {
        Control::Hidden
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use crate::settings::QuorumConfig;

    #[test]
    fn distances_open_a_live_run_with_time_for_every_write() {
        settings::check::<QuorumConfig>(
            "distance=5 to 45&initial=7&do=0 crash r0",
            expect![[r#"
                live=0s&distance=5ms..45ms&initial=7&do=0+crash+r0
            "#]],
        );
        for query in ["distance=5ms..45ms", "distance=5ms..45ms&live=off", "distance=5ms..45ms&live=off&do="] {
            settings::assert_query_round_trip::<QuorumConfig>(query).expect(query);
        }
    }

    #[test]
    fn invalid_distances_name_the_fix() {
        use faultline_lab_kit::settings::setting::Config;

        for (query, fix) in [
            ("distance=45ms..5ms", "the nearest comes first, as in `5ms..45ms`"),
            ("distance=20ms", "as in `5ms..45ms`"),
            ("distance=5ms..45ms&rtt=4+70", "remove those first"),
            ("distance=5ms..45ms&n=12", "from 1 to 9"),
        ] {
            let warnings = QuorumConfig::from_query(query).1;
            assert!(warnings.len() == 1 && warnings[0].to_string().contains(fix), "{query}: {warnings:?}");
        }
    }
}

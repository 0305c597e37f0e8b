//! The lanes of the three designs, on one timeline.

use faultline_model::sim::scenario::AT_MAX;
use faultline_model::units::tick::Tick;
use faultline_viz::playback::Timeline;

use super::Family;
use super::lane::Lane;
use super::live::live_lanes;
use crate::settings::FamiliesConfig;

/// The longest that a finite scenario plays, in seconds.
const SECONDS_MAX: u64 = 9;
/// The speed of a live run, in simulated microseconds per second.
const LIVE_SPEED: u64 = 50_000;

/// The same scenario under each design.
pub struct Comparison {
    /// In teaching order.
    pub lanes: [Lane; 3],
    /// The times at which the picture changes, in ascending order.
    pub stops: Vec<Tick>,
    /// The time that a message takes to another data centre, roughly.
    pub hop: Tick,
    is_live: bool,
}

impl Comparison {
    /// Runs a scenario. A live one is run to some time after `reached`.
    pub fn new(config: &FamiliesConfig, reached: Tick) -> Comparison {
        let is_live = config.scenario.live.until.is_some();
        let lanes = if is_live {
            live_lanes(config, horizon(reached))
        } else {
            [
                Lane::finite(Family::SingleLeader, &config.single_leader(), config),
                Lane::finite(Family::MultiLeader, &config.multi_leader(), config),
                Lane::finite(Family::Leaderless, &config.leaderless(), config),
            ]
        };
        let mut stops = vec![Tick::ZERO];
        for lane in &lanes {
            stops.extend(lane.requests.iter().flat_map(|request| request.times()));
            stops.extend(lane.stores.0.iter().flat_map(|series| series.times()).chain(lane.faults.times()));
            stops.extend(lane.leaderships.iter().flat_map(|leader| [leader.from, leader.to.unwrap_or_default()]));
        }
        stops.sort_unstable();
        stops.dedup();
        Comparison { lanes, stops, hop: config.wan_latency + Tick::MILLISECOND, is_live }
    }

    /// Returns whether a client in the third data centre sends requests.
    pub fn has_third_client(&self) -> bool {
        self.lanes[0].requests.iter().any(|request| request.operation.client % 3 == 2)
    }
}

/// Returns how far a live run is simulated once it has reached a time. It changes only every other second.
pub fn horizon(reached: Tick) -> Tick {
    const STRIDE: u64 = 2 * Tick::SECOND.0;
    Tick((reached.0 / STRIDE + 2) * STRIDE)
}

impl Timeline for Comparison {
    fn end(&self) -> Tick {
        if self.is_live { AT_MAX } else { self.stops.last().copied().unwrap_or_default() + Tick::MILLISECOND }
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        let next = self.stops.get(self.stops.partition_point(|stop| *stop <= at)).copied();
        // A live run is simulated further only on a render, so there must be a stop even when nothing happens.
        next.into_iter().chain(self.is_live.then(|| at + Tick::SECOND)).min()
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.stops[..self.stops.partition_point(|stop| *stop < at)].last().copied()
    }

    fn speed(&self) -> u64 {
        if self.is_live { LIVE_SPEED } else { (self.end().0 / SECONDS_MAX).max(self.hop.0 * 3 / 2) }
    }

    fn is_open_ended(&self) -> bool {
        self.is_live
    }
}

//! The timeline of a live run, for the playback clock.

use faultline_model::sim::scenario::AT_MAX;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::view_model::ClusterRun;
use faultline_viz::playback::Timeline;

/// Simulated microseconds per second at normal speed, for a time scale of 1.
const SPEED: u64 = 10_000;

/// A live run. It ends only at the latest time that a step may have.
pub struct LiveTimeline {
    pub run: ClusterRun,
    pub time_scale: u64,
    /// Whether to stop only where a request ends. Under reduced motion, every message would take a press.
    pub is_coarse: bool,
}

impl Timeline for LiveTimeline {
    fn end(&self) -> Tick {
        AT_MAX
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        let model = &self.run.model;
        let result = model.results.get(model.n_results(at)).map(|result| result.returned);
        let panels = if self.is_coarse { &[][..] } else { &model.panels[..] };
        let messages = panels.iter().filter_map(|panel| panel.hops.next_event_after(at));

        // The run is simulated further ahead only on a render, so there must be a stop even when nothing happens.
        let playback_secs = if self.is_coarse { 3 } else { 1 };
        let at_the_latest = at + Tick(self.speed() * playback_secs);
        messages.chain(result).chain([at_the_latest]).min()
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.run.model.panels.iter().filter_map(|panel| panel.hops.last_send_before(at)).max()
    }

    fn speed(&self) -> u64 {
        SPEED * self.time_scale
    }

    fn is_open_ended(&self) -> bool {
        true
    }
}

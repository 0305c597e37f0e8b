//! A finite scenario as the page and the cards play it.

use std::ops::Range;
use std::rc::Rc;

use faultline_lab_kit::cluster::finite::FiniteRun;
use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::cluster::finite::system::System;
use faultline_lab_kit::cluster::{Panel, RunViewModel};
use faultline_lab_kit::scenario::SimConfig;
use faultline_model::protocols::multi_leader::Conflicts;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::instant::Instant;
use faultline_viz::cluster::view_model::{LabData, NEVER};
use faultline_viz::playback::Timeline;
use faultline_viz::playback::trace_index::TraceIndex;

use super::record::RunRecord;
use crate::picture::captions;
use crate::settings::MultiConfig;

/// How much faster playback is while nothing moves in the picture.
const FAST_FORWARD: u64 = 8;
/// The slowest playback, in simulated microseconds per second.
const SPEED_MIN: u64 = 10_000;

/// Runs a finite scenario.
pub fn finite_run(config: &MultiConfig, _: bool) -> FiniteRun {
    let record = Rc::new(RunRecord::from_scenario(config));
    let system = system(config, &record);
    let timeline = PacedTimeline::new(config, &record, vec![system.index.clone()]);
    let panel = Panel {
        server_names: config.server_names(),
        facts: Some(record.facts.clone()),
        lab_data: LabData::new(record.clone()),
        ..Panel::default()
    };
    let model = RunViewModel::new(vec![panel], Vec::new(), Vec::new());
    let config = config.clone();
    let caption = Rc::new(move |instant: &Instant| captions::caption(&config, &record, instant));
    FiniteRun { timeline: Rc::new(timeline), ..FiniteRun::with_own_renderer(vec![system], model, caption) }
}

/// Runs the scenario for the tabs.
fn system(config: &MultiConfig, record: &RunRecord) -> System {
    let experiment = Experiment::simulate(&config.protocol(), &config.setup(), config.n_replicas());
    let experiment =
        experiment.with_merging(config.conflicts == Conflicts::Merge).with_server_names(config.server_names());
    System::new(crate::LAB.title, experiment).with_facts(record.facts.clone())
}

/// A timeline on which an update takes about a second, and the wait for a retransmission is cut short.
struct PacedTimeline {
    events: Vec<Rc<TraceIndex>>,
    /// The times at which a request or an update is under way.
    busy: Vec<Range<Tick>>,
    speed: u64,
}

impl PacedTimeline {
    fn new(config: &MultiConfig, record: &RunRecord, events: Vec<Rc<TraceIndex>>) -> PacedTimeline {
        let requests = record.facts.operations().iter().map(|it| it.invoked..it.returned.unwrap_or(it.invoked));
        let messages = record.updates.iter().map(|update| update.message);
        let updates = messages.map(|it| it.sent..it.ended.unwrap_or(it.due).min(it.due));
        let busy = requests.chain(updates).filter(|span| !span.is_empty()).collect();
        let speed = config.wan_latency.0.max(SPEED_MIN).max(events.speed() / FAST_FORWARD);
        PacedTimeline { events, busy, speed }
    }
}

impl Timeline for PacedTimeline {
    fn end(&self) -> Tick {
        self.events.end()
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.events.stop_after(at)
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.events.stop_before(at)
    }

    fn speed(&self) -> u64 {
        self.speed
    }

    fn after(&self, at: Tick, span: Tick) -> Tick {
        let ahead = self.busy.iter().filter(|busy| busy.end > at);
        let idle_until = ahead.map(|busy| busy.start).min().unwrap_or(NEVER);
        idle_until.min(at + Tick(span.0 * FAST_FORWARD)).max(at + span)
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn playback_hurries_only_while_nothing_is_under_way() {
        let run = finite_run(&scene::parse("followers=0&do=0 write c0 x=1;300 write c0 x=2"), false);
        let after_ms = |ms: u64| run.timeline.after(Tick(ms * 1_000), Tick::MILLISECOND).0 / 1_000;
        assert_eq!([10, 100, 297, 310].map(after_ms), [11, 108, 300, 311]);
    }
}

//! A finite scenario as the page and the cards play it.

use std::rc::Rc;

use faultline_lab_kit::cluster::finite::FiniteRun;
use faultline_lab_kit::cluster::finite::system::System;
use faultline_lab_kit::cluster::{Panel, RunViewModel};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::UserAction;
use faultline_viz::cluster::instant::Instant;
use faultline_viz::cluster::view_model::LabData;
use faultline_viz::playback::Timeline;

use super::MembershipRun;
use super::record::ClusterRecord;
use crate::picture::captions::caption;
use crate::picture::focus::Focus;
use crate::settings::MembershipConfig;

/// Runs a finite scenario.
pub fn finite_run(config: &MembershipConfig, _: bool) -> FiniteRun {
    let MembershipRun { experiment, record, .. } = MembershipRun::compute(config);
    let system = System::new(crate::LAB.title, experiment);
    let panel = Panel { lab_data: LabData::new(record.clone()), ..Panel::default() };
    let model = RunViewModel::new(vec![panel], Vec::new(), Vec::new());
    let captioned = record.clone();
    let caption = Rc::new(move |it: &Instant| caption(Focus::new(&captioned, &it.run.actions, it.at)));
    let run = FiniteRun::with_own_renderer(vec![system], model, caption);
    FiniteRun { timeline: Rc::new(SubjectTimeline::new(&record, &run.run.actions)), ..run }
}

/// A timeline that stops only where the picture changes, and plays one probe interval a second.
struct SubjectTimeline {
    /// Sorted.
    stops: Vec<Tick>,
    end: Tick,
    interval: Tick,
}

impl SubjectTimeline {
    fn new(record: &ClusterRecord, actions: &[UserAction]) -> SubjectTimeline {
        let changes = record.views.changes.iter().map(|change| (change.about, change.at));
        let legs = record.probes.iter().flat_map(|probe| probe.legs.iter().map(|(_, hop)| (probe.about, hop.end())));
        let rumours = record.rumours.iter().map(|rumour| (rumour.about, rumour.hop.end()));
        let batches = record.heartbeats.chunk_by(|one, other| one.from == other.from);
        let heartbeats = batches.filter_map(|hops| Some((hops[0].from, hops.iter().map(|it| it.end()).max()?)));
        let events = changes.chain(legs).chain(rumours).chain(heartbeats);
        let shown =
            events.filter(|(about, at)| *at <= record.end && Focus::new(record, actions, *at).subject == *about);
        let mut stops: Vec<Tick> = shown.map(|(_, at)| at).chain(actions.iter().map(|action| action.at)).collect();
        stops.sort_unstable();
        SubjectTimeline { stops, end: record.end, interval: record.protocol.interval }
    }
}

impl Timeline for SubjectTimeline {
    fn end(&self) -> Tick {
        self.end
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.stops.get(self.stops.partition_point(|stop| *stop <= at)).copied()
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.stops[..self.stops.partition_point(|stop| *stop < at)].last().copied()
    }

    fn speed(&self) -> u64 {
        self.interval.0
    }
}

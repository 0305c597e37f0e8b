//! Converts the finished runs of a finite scenario into what the cluster renderer draws.

use std::rc::Rc;

use faultline_model::checks::Property;
use faultline_model::tick::Tick;
use yew::Html;

use super::is_client_visible;
use super::panels::holdings;
use super::system::{System, end, fingerprint, trace_indexes};
use crate::content::strip_terms;
use crate::lab_kit::clip::RunClip;
use crate::viz::cluster::canvas::{Canvas, Overlay};
use crate::viz::cluster::draw::participant_name;
use crate::viz::cluster::instant::{Instant, RunKind};
use crate::viz::cluster::labels::{self, Term, Tone};
use crate::viz::cluster::layout::ClusterLayout;
use crate::viz::cluster::recorded::layout::Format;
use crate::viz::cluster::recorded::{RecordedCluster, history};
use crate::viz::cluster::view_model::{ClusterRun, LiveViewModel, NEVER, Panel, Participant};
use crate::viz::names::Names;
use crate::viz::playback::controls::scrubber;
use crate::viz::playback::{Playhead, Timeline};
use crate::viz::strings;

/// A finite scenario, ready to be drawn. The function fields keep their code out of a lab's first chunk.
#[derive(Clone)]
pub struct FiniteRun {
    pub systems: Rc<Vec<System>>,
    pub run: ClusterRun,
    /// One for each system.
    pub layouts: Vec<Rc<ClusterLayout>>,
    /// Row labels of the history chart. The last row shows the faults.
    pub rows: Rc<[&'static str]>,
    /// Simulated milliseconds per unit of the history chart.
    pub time_scale: f64,
    pub timeline: Rc<dyn Timeline>,
    pub caption: Rc<dyn Fn(&Instant) -> String>,
    pub fingerprint: Rc<dyn Fn() -> String>,
    /// Renders the time slider.
    pub scrubber: Rc<dyn Fn(&Playhead) -> Html>,
}

/// The history chart's last row. It has the scenario's faults, which the user may not have caused.
pub const FAULTS_ROW: &str = "Faults";

/// The names of anomalies. If an operation violates several guarantees, the first one listed names it.
const ANOMALY_TERMS: [(Property, &Term); 6] = [
    (Property::NoStaleRead, &labels::STALE_READ),
    (Property::ReadYourWrites, &Term { text: "missed own write", id: "read-your-writes", tone: Tone::Anomaly }),
    (Property::MonotonicReads, &Term { text: "non-monotonic read", id: "monotonic-reads", tone: Tone::Anomaly }),
    (Property::ConsistentPrefix, &Term { text: "inconsistent prefix", id: "consistent-prefix", tone: Tone::Anomaly }),
    (Property::NoAckedWriteLost, &labels::LOST_WRITE),
    (Property::Linearizable, &Term { text: "new-old inversion", id: "linearizable", tone: Tone::Anomaly }),
];

impl FiniteRun {
    /// Builds the view model and the general layout for these systems. Computes their verdicts, so a lab with verdicts
    /// of its own must add those first.
    pub fn new(systems: Vec<System>, is_narrow: bool) -> FiniteRun {
        let (indexes, systems) = (trace_indexes(&systems), Rc::new(systems));
        let clusters: Vec<RecordedCluster> = systems.iter().map(recorded_cluster).collect();
        let is_comparison = systems.len() > 1;
        let titles: Vec<&'static str> =
            systems.iter().map(|system| if is_comparison { system.name } else { "" }).collect();
        // A comparison has a row for each system, and a single system one for each client.
        let mut rows = match &clusters[..] {
            [only] => (0..only.n_clients()).map(|client| participant_name(Participant::Client(client))).collect(),
            _ => titles.clone(),
        };
        rows.push(FAULTS_ROW);
        let marks = (0..)
            .zip(&clusters)
            .flat_map(|(nth, cluster)| cluster.results(&|client| if is_comparison { nth } else { client }));
        let panels = clusters.iter().zip(&titles).map(|(cluster, title)| cluster.panel(title)).collect();
        let fingerprinted = systems.clone();
        let model = LiveViewModel::new(panels, marks.collect(), Vec::new());
        let format = Format::for_stage(systems.len(), is_narrow);
        let actions = Rc::new(clusters.first().map(RecordedCluster::actions).unwrap_or_default());
        FiniteRun {
            layouts: clusters.iter().map(|cluster| Rc::new(cluster.layout(format))).collect(),
            rows: rows.into(),
            time_scale: history::time_scale(&model.results, end(&indexes), is_narrow),
            run: ClusterRun { model: Rc::new(model), actions, stale_from: NEVER, kind: RunKind::Finite },
            timeline: Rc::new(indexes.clone()),
            caption: Rc::new(move |instant| caption(&clusters, &titles, instant)),
            scrubber: Rc::new(move |playhead| scrubber(playhead, &indexes)),
            fingerprint: Rc::new(move || fingerprint(&fingerprinted)),
            systems,
        }
    }

    /// Returns the view model for a lab to adjust.
    pub fn model_mut(&mut self) -> &mut LiveViewModel {
        Rc::make_mut(&mut self.run.model)
    }

    /// Returns a system's panel for a lab to adjust. Any `servers`, `hops` or `speech` replace the general ones.
    pub fn panel_mut(&mut self, index: usize) -> &mut Panel {
        &mut self.model_mut().panels[index]
    }

    /// Returns a clip of the run that `build` lays out, given whether to use the narrow layout. A card's picture is
    /// about square, which suits one narrow system, or several side by side.
    pub fn clip(build: impl Fn(bool) -> FiniteRun, overlay: Overlay) -> RunClip {
        let run = Rc::new(Some(build(true)).filter(|run| run.systems.len() == 1).unwrap_or_else(|| build(false)));
        let stops = std::iter::successors(Some(Tick::ZERO), |at| run.timeline.stop_after(*at));
        let stops = stops.chain([run.timeline.end()]).collect();
        let (caption, captioned, drawn) = (run.caption.clone(), run.illustration(), run.clone());
        let result = move |at| run.latest_results(at);
        RunClip {
            stops,
            frame: Rc::new(move |at| drawn.static_view(at, overlay)),
            caption: Rc::new(move |at| strip_terms(&caption(&Instant::at(&captioned, at, false)))),
            result: Rc::new(result),
        }
    }

    /// Returns the run for a card, a figure or a recording, which keeps its results across later faults and repairs.
    pub fn illustration(&self) -> ClusterRun {
        ClusterRun { kind: RunKind::Illustration, ..self.run.clone() }
    }

    /// Describes each system's latest response up to `at`, and returns the time of the last one.
    fn latest_results(&self, at: Tick) -> Option<(Tick, String)> {
        // Without requests, the history has a lab's own marks instead of responses.
        self.systems.first()?.index.recording().operations().first()?;
        let model = &self.run.model;
        let results = &model.results[..model.n_results(at)];
        let sentence = |index| strip_terms(&model.explain_at(index, at));
        let of_system = |(row, system): (u8, &System)| {
            Some(format!("{}: {}\n", system.name, sentence(results.iter().rposition(|result| result.row == row)?)))
        };
        let text = match self.systems.len() {
            1 => sentence(results.len().checked_sub(1)?),
            _ => (0..).zip(self.systems.iter()).filter_map(of_system).collect(),
        };
        Some((results.last()?.returned, text))
    }

    /// Renders the run at `at` as one SVG image, for lesson figures and previews.
    pub fn static_view(&self, at: Tick, overlay: Overlay) -> Html {
        let describe = |System { name, index, .. }: &System| format!("{name}. {}", strings::summary_at(index, at));
        let canvas = Canvas::new(self.illustration(), self.layouts.clone(), "", overlay);
        canvas.static_view(at, self.systems.iter().map(describe).collect::<Vec<_>>().join(" "))
    }
}

fn recorded_cluster(system: &System) -> RecordedCluster {
    let System { experiment, index, styles, sites, stored_at, explanations, .. } = system.clone();
    let (has_values, n_replicas) = (!experiment.recording.operations().is_empty(), experiment.recording.n_replicas());
    experiment.verdicts();
    // Without requests nothing is stored, and re-running a large cluster on every event would be slow.
    let (is_merging, stored_at) = (experiment.merges, move |at| if has_values { stored_at(at) } else { Vec::new() });
    let names = Names::of(index.recording());
    let holdings_at = Rc::new(move |at| {
        let mut holdings = holdings(&stored_at(at), names);
        // Merged writes show one value. Siblings show one each, even if they are equal.
        holdings.iter_mut().filter(|_| is_merging).for_each(Vec::dedup);
        holdings
    });
    let mut cluster = RecordedCluster::new(index, holdings_at, &experiment.violating_ops());
    for anomaly in &mut cluster.anomalies {
        let is_violated = |property| {
            let violations = experiment.verdict(property).into_iter().flat_map(|verdict| &verdict.violations);
            let visible = violations.filter(|violation| is_client_visible(violation));
            visible.filter_map(|violation| violation.operations.first()).any(|op| *op == anomaly.op)
        };
        anomaly.term = ANOMALY_TERMS.into_iter().find(|(property, _)| is_violated(*property)).map(|(_, term)| term);
    }
    let first_spare = u8::try_from(experiment.check_inputs.n_homes).ok().filter(|n| (1..n_replicas).contains(n));
    RecordedCluster { styles, explanations, sites, first_spare, split: experiment.split, ..cluster }
}

/// Describes the latest event. In a comparison, each system's sentence follows its name unless they all agree.
fn caption(clusters: &[RecordedCluster], titles: &[&str], instant: &Instant) -> String {
    // A comparison is about the results, and has no room for each system's housekeeping.
    let caption = if clusters.len() > 1 { RecordedCluster::brief_caption } else { RecordedCluster::caption };
    let captions: Vec<_> =
        clusters.iter().zip(titles).filter_map(|(cluster, title)| Some((title, caption(cluster, instant)?))).collect();
    match &captions[..] {
        [] => clusters.first().map_or("", |first| strings::before_first_event(&first.index, instant.at)).to_owned(),
        [(_, first), others @ ..] if others.iter().all(|(_, text)| text == first) => first.clone(),
        _ => captions.iter().map(|(title, text)| format!("{title}: {text}")).collect::<Vec<_>>().join(" "),
    }
}

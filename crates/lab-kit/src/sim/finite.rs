//! Converts the finished runs of a finite scenario into what the cluster renderer draws.

use std::rc::Rc;

use faultline_model::analysis::checks::Property;
use faultline_model::analysis::explain::{self, AnomalyKind, RunFacts};
use faultline_model::sim::history::{Command, Value};
use faultline_model::sim::protocol::StoredValue;
use faultline_model::sim::trace::Recording;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_viz::cluster::actions::{UserAction, UserActionKind};
use faultline_viz::cluster::canvas::{Canvas, Overlay};
use faultline_viz::cluster::cast::{CLIENTS_MAX, Cast, Route};
use faultline_viz::cluster::description::{DescribeSystem, describe};
use faultline_viz::cluster::draw::participant_name;
use faultline_viz::cluster::instant::{Instant, RunKind};
use faultline_viz::cluster::labels::{self, Term, Tone};
use faultline_viz::cluster::layout::ClusterLayout;
use faultline_viz::cluster::recorded::layout::Format;
use faultline_viz::cluster::recorded::{Anomaly, RecordedCluster, history};
use faultline_viz::cluster::view_model::{ClusterRun, LiveViewModel, NEVER, Panel, Participant, TimeSeries};
use faultline_viz::names::Names;
use faultline_viz::playback::controls::scrubber;
use faultline_viz::playback::{Playhead, Timeline};
use faultline_viz::strings;
use yew::Html;

use super::is_client_visible;
use super::panels::holdings;
use super::system::{System, end, fingerprint, trace_indexes};
use crate::clip::RunClip;

/// A finite scenario, ready to be drawn. The function fields keep their code out of a lab's first chunk.
#[derive(Clone)]
pub struct FiniteRun {
    pub systems: Rc<Vec<System>>,
    pub run: ClusterRun,
    /// One for each system.
    pub layouts: Vec<Rc<ClusterLayout>>,
    /// Row labels of the history chart. The last row shows the faults. Without rows, there is no chart.
    pub rows: Rc<[&'static str]>,
    /// Simulated milliseconds per unit of the history chart.
    pub time_scale: f64,
    pub timeline: Rc<dyn Timeline>,
    pub caption: Caption,
    pub fingerprint: Rc<dyn Fn() -> String>,
    /// Renders the time slider.
    pub scrubber: Rc<dyn Fn(&Playhead) -> Html>,
}

/// Words the caption of an instant.
pub type Caption = Rc<dyn Fn(&Instant) -> String>;

/// The history chart's last row. It has the scenario's faults, which the user may not have caused.
const FAULTS_ROW: &str = "Faults";

/// The names of anomalies. If an operation violates several guarantees, the first one listed names it.
const ANOMALY_TERMS: [(Property, &Term); 6] = [
    (Property::NoStaleRead, &labels::STALE_READ),
    (Property::ReadYourWrites, &labels::MISSED_OWN_WRITE),
    (Property::MonotonicReads, &labels::NON_MONOTONIC_READ),
    (Property::ConsistentPrefix, &Term { text: "inconsistent prefix", id: "consistent-prefix", tone: Tone::Anomaly }),
    (Property::NoAckedWriteLost, &labels::LOST_WRITE),
    (Property::Linearizable, &labels::NEW_OLD_INVERSION),
];

/// The session guarantees among [`ANOMALY_TERMS`].
const SESSION_TERMS: std::ops::Range<usize> = 1..4;

/// Lays out a lab's own picture.
pub type LayOut<'a> = &'a dyn Fn(&Cast) -> ClusterLayout;

impl FiniteRun {
    /// Builds the view model and the general layout for these systems. Computes their verdicts, so a lab with verdicts
    /// of its own must add those first.
    pub fn new(systems: Vec<System>, is_narrow: bool) -> FiniteRun {
        FiniteRun::build(systems, is_narrow, None)
    }

    /// Like [`Self::new`], in a lab's own picture. A scenario with too many clients for that gets the general layout.
    pub fn with_picture(systems: Vec<System>, is_narrow: bool, lay_out: LayOut) -> FiniteRun {
        FiniteRun::build(systems, is_narrow, Some(lay_out))
    }

    fn build(systems: Vec<System>, is_narrow: bool, lay_out: Option<LayOut>) -> FiniteRun {
        let indexes = trace_indexes(&systems);
        let systems = Rc::new(systems);
        let clusters: Vec<RecordedCluster> = systems.iter().map(recorded_cluster).collect();
        let is_comparison = systems.len() > 1;
        let titles: Vec<&'static str> =
            systems.iter().map(|system| if is_comparison { system.name } else { "" }).collect();

        let model = view_model(&clusters, &titles, lay_out);
        let actions = Rc::new(clusters.first().map(RecordedCluster::actions).unwrap_or_default());
        let format = Format::for_stage(systems.len(), is_narrow);
        let layouts = clusters.iter().zip(&model.panels).map(|(cluster, panel)| {
            panel.layouts.at(Tick::ZERO).cloned().unwrap_or_else(|| Rc::new(cluster.layout(format)))
        });

        let fingerprinted = systems.clone();
        FiniteRun {
            layouts: layouts.collect(),
            rows: history_rows(&clusters, &titles).into(),
            time_scale: history::time_scale(&model.results, end(&indexes), is_narrow),
            run: ClusterRun { model: Rc::new(model), actions, stale_from: NEVER, kind: RunKind::Finite },
            timeline: Rc::new(indexes.clone()),
            caption: Rc::new(move |instant| caption(&clusters, &titles, instant)),
            scrubber: Rc::new(move |playhead| scrubber(playhead, &indexes)),
            fingerprint: Rc::new(move || fingerprint(&fingerprinted)),
            systems,
        }
    }

    /// Wraps a system for a lab that draws `model` itself, without the cluster renderer or the history chart.
    pub fn with_own_renderer(system: System, model: LiveViewModel, caption: Caption) -> FiniteRun {
        let steps = system.index.steps_until(NEVER);
        let actions = steps.map(|(at, step)| UserAction { at, kind: UserActionKind::Step(step.action.clone()) });
        let actions = Rc::new(actions.collect());
        let systems = Rc::new(vec![system]);
        let indexes = trace_indexes(&systems);
        let fingerprinted = systems.clone();
        FiniteRun {
            systems,
            run: ClusterRun { model: Rc::new(model), actions, stale_from: NEVER, kind: RunKind::Finite },
            layouts: Vec::new(),
            rows: Rc::default(),
            time_scale: 1.0,
            timeline: Rc::new(indexes.clone()),
            caption,
            fingerprint: Rc::new(move || fingerprint(&fingerprinted)),
            scrubber: Rc::new(move |playhead| scrubber(playhead, &indexes)),
        }
    }

    /// Returns the start, the times at which something happens, and the end.
    pub fn stops(&self) -> Vec<Tick> {
        let stops = std::iter::successors(Some(Tick::ZERO), |at| self.timeline.stop_after(*at));
        stops.chain([self.timeline.end()]).collect()
    }

    /// Returns the view model for a lab to adjust.
    pub fn model_mut(&mut self) -> &mut LiveViewModel {
        Rc::make_mut(&mut self.run.model)
    }

    /// Returns a system's panel for a lab to adjust. Any `servers`, `hops` or `speech` replace the general ones.
    pub fn panel_mut(&mut self, index: usize) -> &mut Panel {
        &mut self.model_mut().panels[index]
    }

    /// Returns the run as a card plays it. A card's picture is about square, so the run should have the narrow layout.
    pub fn clip(self, overlay: Overlay, describe_system: DescribeSystem) -> RunClip {
        let run = Rc::new(self);
        let stops = run.stops();
        let caption = run.caption.clone();
        let captioned = run.run.clone();
        let drawn = run.canvas(overlay);
        let result = move |at| run.latest_results(at);
        let is_asking = false;
        RunClip {
            stops,
            frame: Rc::new(move |at| drawn.static_view(at, describe(&drawn, at, describe_system))),
            caption: Rc::new(move |at| strip_terms(&caption(&Instant::at(&captioned, at, is_asking)))),
            result: Rc::new(result),
        }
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

    /// Returns the run's picture for lesson figures, cards and previews, in which nothing can be pressed.
    pub fn canvas(&self, overlay: Overlay) -> Canvas {
        Canvas::new(self.run.clone(), self.layouts.clone(), "", overlay)
    }
}

/// Returns the labels of the history chart. A comparison has a row for each system, and a single system one for each
/// client.
fn history_rows(clusters: &[RecordedCluster], titles: &[&'static str]) -> Vec<&'static str> {
    let mut rows = match clusters {
        [only] => (0..only.n_clients()).map(|client| participant_name(Participant::Client(client))).collect(),
        _ => titles.to_vec(),
    };
    rows.push(FAULTS_ROW);
    rows
}

/// Returns a panel for each system, and their results in the [`history_rows`].
fn view_model(clusters: &[RecordedCluster], titles: &[&'static str], lay_out: Option<LayOut>) -> LiveViewModel {
    let panels = clusters.iter().zip(titles).map(|(cluster, title)| Panel {
        layouts: lay_out.map(|lay_out| layouts_over_time(cluster.index.recording(), lay_out)).unwrap_or_default(),
        ..cluster.panel(title)
    });

    let is_comparison = clusters.len() > 1;
    let marks = (0_u8..)
        .zip(clusters)
        .flat_map(|(nth, cluster)| cluster.results(nth.into(), &|client| if is_comparison { nth } else { client }));
    LiveViewModel::new(panels.collect(), marks.collect(), Vec::new())
}

/// Returns the layout from each request on, or nothing if the run has too many clients for a lab's own picture.
fn layouts_over_time(recording: &dyn Recording, lay_out: LayOut) -> TimeSeries<Rc<ClusterLayout>> {
    let mut cast = Cast::from_recording(recording);
    let mut layouts = TimeSeries::default();
    if cast.clients.len() > CLIENTS_MAX {
        return layouts;
    }
    let server_names = Names::of(recording).0;
    // A long run repeats a few arrangements.
    let mut known: Vec<(Vec<Route>, Rc<ClusterLayout>)> = Vec::new();
    let mut layout_for = |cast: &Cast| {
        if let Some((_, layout)) = known.iter().find(|(latest, _)| *latest == cast.latest) {
            return layout.clone();
        }
        let layout = Rc::new(ClusterLayout { server_names, ..lay_out(cast) });
        known.push((cast.latest.clone(), layout.clone()));
        layout
    };
    layouts.restate(Tick::ZERO, layout_for(&cast));
    for operation in recording.operations() {
        cast.start_request(Route { client: operation.client, server: operation.replica });
        layouts.restate(operation.invoked, layout_for(&cast));
    }
    layouts
}

/// Joins a key's sibling sets into the one that a read would return.
fn merge_sets(values: &mut Vec<StoredValue>) {
    values.dedup_by(|next, kept| match (&kept.value, &next.value) {
        (Value::Set(one), Value::Set(other)) if kept.key == next.key && !kept.is_hint && !next.is_hint => {
            kept.value = Value::union(one, other);
            true
        }
        _ => false,
    });
}

/// Returns whether `write` added an item to a set, and has been lost by `at`.
fn is_item_lost(facts: &RunFacts, write: OpId, at: Tick) -> bool {
    matches!(facts.operation(write).command, Command::Add(_)) && facts.loss_of(write).is_some_and(|loss| loss.at <= at)
}

/// Prepares a system's finished run for the picture: what its servers hold at each time, and its anomalies.
fn recorded_cluster(system: &System) -> RecordedCluster {
    let System { experiment, index, styles, stored_at, explanations, facts, .. } = system.clone();
    let has_requests = !experiment.recording.operations().is_empty();
    let is_merging = experiment.merges;
    let names = Names::of(index.recording());
    let holdings_at = Rc::new(move |at| {
        // Without requests nothing is stored, and re-running a large cluster on every event would be slow.
        let mut replicas = if has_requests { stored_at(at) } else { Vec::new() };
        if !is_merging {
            return holdings(&replicas, names);
        }

        // Merged writes show one value. Siblings show one each, even if they are equal.
        replicas.iter_mut().for_each(|(values, _)| merge_sets(values));
        let mut holdings = holdings(&replicas, names);
        holdings.iter_mut().for_each(Vec::dedup);
        holdings
    });

    // There are no violating operations until the verdicts have been computed.
    experiment.verdicts();
    let mut cluster = RecordedCluster::new(index, holdings_at, &experiment.violating_ops());
    for anomaly in &mut cluster.anomalies {
        name_anomaly(anomaly, system);
    }
    if let Some(facts) = &facts {
        add_inversions(&mut cluster.anomalies, facts);
    }

    let n_replicas = experiment.recording.n_replicas();
    // The replicas after the home replicas are spares, if there are any.
    let first_spare = u8::try_from(experiment.check_inputs.n_homes).ok().filter(|n| (1..n_replicas).contains(n));
    RecordedCluster { styles, explanations, facts, first_spare, ..cluster }
}

/// Sets an anomaly's term and witness from the first guarantee that its operation violates.
fn name_anomaly(anomaly: &mut Anomaly, system: &System) {
    let preferred = if system.names_session_anomalies { &ANOMALY_TERMS[SESSION_TERMS] } else { &[] };
    for &(property, term) in preferred.iter().chain(&ANOMALY_TERMS) {
        let Some(verdict) = system.experiment.verdict(property) else { continue };
        let mut violations = verdict.violations.iter();
        let own = violations.find(|it| is_client_visible(it) && it.operations.first() == Some(&anomaly.op));
        let Some(own) = own else { continue };

        let witness = own.operations.get(1).copied();
        let is_lost =
            system.facts.as_ref().zip(witness).is_some_and(|(facts, write)| is_item_lost(facts, write, anomaly.at));
        anomaly.term = Some(if is_lost { &labels::LOST_WRITE } else { term });
        anomaly.witness = witness;
        return;
    }
}

/// Adds the new-old inversions that the linearizability check has missed, because it stops at its first violation.
fn add_inversions(anomalies: &mut Vec<Anomaly>, facts: &RunFacts) {
    let inversions = facts.anomalies().iter().filter(|it| it.kind == AnomalyKind::NonMonotonicRead);
    for &explain::Anomaly { op, at, witness, .. } in inversions {
        if anomalies.iter().all(|known| known.op != op) {
            anomalies.push(Anomaly { op, at, term: Some(&labels::NEW_OLD_INVERSION), witness });
        }
    }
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

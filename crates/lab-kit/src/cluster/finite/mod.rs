//! A finite scenario: a run that ends. An [`experiment`] records it, and each [`system`] gives its view model.

mod caption;
pub mod experiment;
#[cfg(test)]
mod narration_tests;
pub mod system;

use std::rc::Rc;

use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_viz::captions::result_sentence;
use faultline_viz::cluster::canvas::{Canvas, Overlay};
use faultline_viz::cluster::cast::{CLIENTS_MAX, Cast, Route};
use faultline_viz::cluster::description::{DescribeSystem, describe};
use faultline_viz::cluster::draw::participant_name;
use faultline_viz::cluster::finite::{faults, n_drawn_clients};
use faultline_viz::cluster::general_layout::{Format, layout_of};
use faultline_viz::cluster::history_chart::scale::fitting_scale;
use faultline_viz::cluster::instant::{Instant, RunKind};
use faultline_viz::cluster::layout::ClusterLayout;
use faultline_viz::cluster::view_model::{
    ClientResult, ClusterRun, NEVER, Panel, Participant, RunViewModel, TimeSeries,
};
use faultline_viz::names::Names;
use faultline_viz::playback::Timeline;

use self::caption::{Commentary, caption};
use self::system::{System, end, trace_indexes};
use crate::clip::RunClip;

/// A finite scenario, ready to be drawn.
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
}

/// Words the caption of an instant.
pub type Caption = Rc<dyn Fn(&Instant) -> String>;

/// The history chart's last row. It has the scenario's faults, which the user may not have caused.
const FAULTS_ROW: &str = "Faults";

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
        let is_comparison = systems.len() > 1;
        let mut panels = Vec::new();
        let mut marks = Vec::new();
        let mut commentaries = Vec::new();

        for (nth, system) in systems.iter().enumerate() {
            let recording = system.index.recording();
            let responses = system.responses();
            let commentary = Commentary::new(system, &responses);

            // A comparison has a row for each system, and a single system one for each client.
            for operation in recording.operations() {
                let row = if is_comparison { nth as u8 } else { operation.client };
                let Some(result) = responses.result(operation, row) else { continue };
                let origin = system.facts.as_ref().map(|_| (nth, operation.id));
                let result = ClientResult { origin, caption: result_sentence(recording, operation), ..result };
                marks.push((result, commentary.explain(operation)));
            }

            let title = if is_comparison { system.name } else { "" };
            let layouts = lay_out.map(|lay_out| layouts_over_time(recording, lay_out)).unwrap_or_default();
            panels.push(Panel { title, layouts, ..system.panel(&responses) });
            commentaries.push(commentary);
        }

        let format = Format::for_stage(systems.len(), is_narrow);
        let layouts = systems.iter().zip(&panels).map(|(system, panel)| {
            panel.layouts.at(Tick::ZERO).cloned().unwrap_or_else(|| Rc::new(layout_of(&system.index, format)))
        });
        let layouts = layouts.collect();

        let model = RunViewModel::new(panels, marks, Vec::new());
        FiniteRun {
            layouts,
            rows: history_rows(&systems).into(),
            time_scale: fitting_scale(&model.results, end(&trace_indexes(&systems)), is_narrow),
            ..FiniteRun::with_own_renderer(systems, model, Rc::new(move |instant| caption(&commentaries, instant)))
        }
    }

    /// Wraps systems for a lab that draws `model` itself, without the cluster renderer or the history chart.
    pub fn with_own_renderer(systems: Vec<System>, model: RunViewModel, caption: Caption) -> FiniteRun {
        let actions = Rc::new(systems.first().map(|first| faults(&first.index)).unwrap_or_default());
        FiniteRun {
            run: ClusterRun { model: Rc::new(model), actions, stale_from: NEVER, kind: RunKind::Finite },
            layouts: Vec::new(),
            rows: Rc::default(),
            time_scale: 1.0,
            timeline: Rc::new(trace_indexes(&systems)),
            caption,
            systems: Rc::new(systems),
        }
    }

    /// Returns the start, the times at which something happens, and the end.
    pub fn stops(&self) -> Vec<Tick> {
        let stops = std::iter::successors(Some(Tick::ZERO), |at| self.timeline.stop_after(*at));
        stops.chain([self.timeline.end()]).collect()
    }

    /// Returns the view model for a lab to adjust.
    pub fn model_mut(&mut self) -> &mut RunViewModel {
        Rc::make_mut(&mut self.run.model)
    }

    /// Returns a system's panel for a lab to adjust.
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

/// Returns the labels of the history chart.
fn history_rows(systems: &[System]) -> Vec<&'static str> {
    let mut rows: Vec<_> = match systems {
        [only] => (0..n_drawn_clients(only.index.recording())).map(Participant::Client).map(participant_name).collect(),
        _ => systems.iter().map(|system| system.name).collect(),
    };
    rows.push(FAULTS_ROW);
    rows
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

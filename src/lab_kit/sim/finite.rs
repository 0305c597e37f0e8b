//! Converts the finished runs of a finite scenario into what the cluster renderer draws.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::Html;

use super::system::{System, trace_indexes};
use crate::viz::cluster::layout::ClusterLayout;
use crate::viz::cluster::view_model::{ClusterRun, LiveViewModel, NEVER, Panel};
use crate::viz::playback::controls::scrubber;
use crate::viz::playback::{Playhead, Timeline};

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
    /// Returns the caption at a time.
    pub caption: Rc<dyn Fn(Tick) -> String>,
    /// Renders the time slider.
    pub scrubber: Rc<dyn Fn(&Playhead) -> Html>,
}

impl FiniteRun {
    /// Builds the view model and the general layout for these systems.
    pub fn new(systems: Vec<System>, is_narrow: bool) -> FiniteRun {
        let indexes = trace_indexes(&systems);
        let panels = systems.iter().map(|_| Panel::default()).collect();
        let shared = systems.clone();
        let model = LiveViewModel::new(panels, Vec::new(), Rc::new(move || super::system::fingerprint(&shared)));
        FiniteRun {
            run: ClusterRun { model: Rc::new(model), actions: Rc::default(), stale_from: NEVER },
            layouts: systems.iter().map(|_| Rc::new(ClusterLayout::three_servers(is_narrow, true))).collect(),
            rows: ["Ana", "Ben", "Faults"].into(),
            time_scale: 1.0,
            timeline: Rc::new(indexes.clone()),
            caption: Rc::new(|_| String::new()),
            scrubber: Rc::new(move |playhead| scrubber(playhead, &indexes)),
            systems: Rc::new(systems),
        }
    }
}

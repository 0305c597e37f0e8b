//! A simulated cluster on the replay page: its run, its trace index and its static rendering.

use std::rc::Rc;

use faultline_model::network::Sites;
use faultline_model::protocol::{Protocol, StoredValue};
use faultline_model::tick::Tick;
use faultline_model::world::Setup;
use yew::prelude::*;

use crate::lab_kit::sim::{self, Experiment, stored_at};
use crate::ui::viewport::Viewport;
use crate::viz::playback::trace_index::TraceIndex;
use crate::viz::replay_cluster::layout::Size;
use crate::viz::replay_cluster::{ClusterView, MessageStyle, static_cluster};

/// Each replica's stored values, and whether it is up.
pub type ReplicaStates = Vec<(Vec<StoredValue>, bool)>;

/// A cluster that has run the scenario under one protocol.
#[derive(Clone)]
pub struct System {
    /// Display name, also the accessible name of its cluster view.
    pub name: &'static str,
    pub experiment: Experiment,
    pub index: Rc<TraceIndex>,
    pub styles: &'static [MessageStyle],
    /// The replicas' data centres, if there are several.
    pub sites: Option<Sites>,
    /// Computes the replicas' states at a time.
    pub stored_at: Rc<dyn Fn(Tick) -> ReplicaStates>,
}

impl System {
    /// Runs a scenario under a protocol. The first `n_homes` replicas store every key.
    pub fn simulate<P: Protocol + 'static>(
        name: &'static str,
        protocol: P,
        setup: Setup,
        n_homes: u8,
        styles: &'static [MessageStyle],
    ) -> System {
        let experiment = Experiment::simulate(&protocol, &setup, n_homes);
        System::new(name, experiment, styles, Rc::new(move |at| stored_at(&protocol, &setup, at)))
    }

    /// Wraps a finished run.
    pub fn new(
        name: &'static str,
        experiment: Experiment,
        styles: &'static [MessageStyle],
        stored_at: Rc<dyn Fn(Tick) -> ReplicaStates>,
    ) -> System {
        let index = TraceIndex::new(experiment.recording.clone());
        System { name, experiment, index, styles, sites: None, stored_at }
    }

    /// Assigns the replicas to data centres for drawing.
    pub fn with_sites(self, sites: Sites) -> System {
        System { sites: Some(sites), ..self }
    }
}

/// Compares by identity.
impl PartialEq for System {
    fn eq(&self, other: &System) -> bool {
        self.name == other.name && Rc::ptr_eq(&self.index, &other.index)
    }
}

/// Returns the systems' trace indexes.
pub fn trace_indexes(systems: &[System]) -> Vec<Rc<TraceIndex>> {
    systems.iter().map(|system| system.index.clone()).collect()
}

/// Returns the end of the longest run.
pub fn end(indexes: &[Rc<TraceIndex>]) -> Tick {
    indexes.iter().map(|index| index.end()).fold(Tick::ZERO, Tick::max)
}

/// Combines the systems' fingerprints. A single system keeps its own.
pub fn fingerprint(systems: &[System]) -> String {
    sim::fingerprint(systems.iter().map(|system| &system.experiment))
}

/// Height reserved for the name above each of several clusters, because clients may occupy every corner.
const NAME_HEIGHT: i32 = 24;

/// Renders the clusters statically, side by side, or stacked on a narrow page. `holdings` are the lines on the
/// replicas' cards.
pub fn static_clusters(
    title: &str,
    systems: &[System],
    holdings: &[Vec<Vec<String>>],
    viewport: Viewport,
    at: Tick,
) -> Html {
    let size = Size::BESIDE;
    let (columns, rows) = if viewport.is_narrow { (1, systems.len() as i32) } else { (systems.len() as i32, 1) };
    let above = if systems.len() > 1 { NAME_HEIGHT } else { 0 };
    let names: Vec<&str> = systems.iter().map(|system| system.name).collect();
    let label = format!("{title}: {}", names.join(", "));
    let render_system = |(n, (system, holdings)): (i32, (&System, &Vec<Vec<String>>))| {
        let System { index, styles, sites, name, .. } = system;
        system.experiment.verdicts();
        let violating = system.experiment.violating_ops();
        let view = ClusterView { index, styles, holdings, size, violating: &violating, sites: *sites, label: name };
        let (x, y) = (n % columns * size.width, n / columns * (above + size.height));
        let (width, height) = (size.width.to_string(), size.height.to_string());
        html! {
            <g key={n}>
                <text class="system-name" x={(x + 10).to_string()} y={(y + 18).to_string()}>
                    { if above > 0 { *name } else { "" } }
                </text>
                <svg x={x.to_string()} y={(y + above).to_string()} {width} {height}>
                    { static_cluster(&view, at) }
                </svg>
            </g>
        }
    };
    let (width, height) = (size.width * columns, (above + size.height) * rows);
    html! {
        <svg role="img" aria-label={label} viewBox={format!("0 0 {width} {height}")}>
            { for (0..).zip(systems.iter().zip(holdings)).map(render_system) }
        </svg>
    }
}

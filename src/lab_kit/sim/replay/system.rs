//! A simulated cluster on the replay page: its run, its trace index and its static rendering.

use std::rc::Rc;

use faultline_model::network::Sites;
use faultline_model::protocol::{Holding, Protocol};
use faultline_model::tick::Tick;
use faultline_model::world::Setup;
use yew::prelude::*;

use crate::lab_kit::sim::{self, Experiment, held_at};
use crate::ui::viewport::Room;
use crate::viz::cluster::layout::Size;
use crate::viz::cluster::{Cluster, Kind, still_cluster};
use crate::viz::playback::trace_index::Film;

/// Each replica's stored values, and whether it is up.
pub type Held = Vec<(Vec<Holding>, bool)>;

/// A cluster that has run the scenario under one protocol.
#[derive(Clone)]
pub struct System {
    /// Display name, also the accessible name of its cluster view.
    pub name: &'static str,
    pub experiment: Experiment,
    pub film: Rc<Film>,
    pub kinds: &'static [Kind],
    /// The replicas' data centres, if there are several.
    pub sites: Option<Sites>,
    /// Computes the replicas' states at a time.
    pub held_at: Rc<dyn Fn(Tick) -> Held>,
}

impl System {
    /// Runs a scenario under a protocol. The first `n_homes` replicas store every key.
    pub fn of<P: Protocol + 'static>(
        name: &'static str,
        protocol: P,
        setup: Setup,
        n_homes: u8,
        kinds: &'static [Kind],
    ) -> System {
        let experiment = Experiment::of(&protocol, &setup, n_homes);
        System::with(name, experiment, kinds, Rc::new(move |at| held_at(&protocol, &setup, at)))
    }

    /// Wraps a finished run.
    pub fn with(
        name: &'static str,
        experiment: Experiment,
        kinds: &'static [Kind],
        held_at: Rc<dyn Fn(Tick) -> Held>,
    ) -> System {
        let film = Film::of(experiment.recording.clone());
        System { name, experiment, film, kinds, sites: None, held_at }
    }

    /// Assigns the replicas to data centres for drawing.
    pub fn at_sites(self, sites: Sites) -> System {
        System { sites: Some(sites), ..self }
    }
}

/// Returns the systems with or without their routine messages.
#[hook]
pub fn use_messages(systems: Rc<Vec<System>>, has_routine: bool) -> Rc<Vec<System>> {
    let with_all = |system: &System| System { film: system.film.with_routine(), ..system.clone() };
    (*use_memo((systems, has_routine), |(systems, has_routine)| match has_routine {
        true => Rc::new(systems.iter().map(with_all).collect()),
        false => systems.clone(),
    }))
    .clone()
}

/// Compares by identity.
impl PartialEq for System {
    fn eq(&self, other: &System) -> bool {
        self.name == other.name && Rc::ptr_eq(&self.film, &other.film)
    }
}

/// Returns the systems' trace indexes.
pub fn films(systems: &[System]) -> Vec<Rc<Film>> {
    systems.iter().map(|system| system.film.clone()).collect()
}

/// Returns the end of the longest run.
pub fn end(films: &[Rc<Film>]) -> Tick {
    films.iter().map(|film| film.end()).fold(Tick::ZERO, Tick::max)
}

/// Combines the systems' fingerprints. A single system keeps its own.
pub fn fingerprint(systems: &[System]) -> String {
    sim::fingerprint(systems.iter().map(|system| &system.experiment))
}

/// Height reserved for the name above each of several clusters, because clients may occupy every corner.
const NAME_ROOM: i32 = 24;

/// Renders the clusters statically, side by side, or stacked on a narrow page. `holdings` are the lines on the
/// replicas' cards.
pub fn still_pictures(title: &str, systems: &[System], holdings: &[Vec<Vec<String>>], room: Room, at: Tick) -> Html {
    let size = Size::BESIDE;
    let (columns, rows) = if room.is_narrow { (1, systems.len() as i32) } else { (systems.len() as i32, 1) };
    let above = if systems.len() > 1 { NAME_ROOM } else { 0 };
    let names: Vec<&str> = systems.iter().map(|system| system.name).collect();
    let label = format!("{title}: {}", names.join(", "));
    let one = |(n, (system, holdings)): (i32, (&System, &Vec<Vec<String>>))| {
        let System { film, kinds, sites, name, .. } = system;
        system.experiment.verdicts();
        let wrong = system.experiment.wrong();
        let picture = Cluster { film, kinds, holdings, size, wrong: &wrong, sites: *sites, label: name };
        let (x, y) = (n % columns * size.width, n / columns * (above + size.height));
        let (width, height) = (size.width.to_string(), size.height.to_string());
        html! {
            <g key={n}>
                <text class="system-name" x={(x + 10).to_string()} y={(y + 18).to_string()}>
                    { if above > 0 { *name } else { "" } }
                </text>
                <svg x={x.to_string()} y={(y + above).to_string()} {width} {height}>
                    { still_cluster(&picture, at) }
                </svg>
            </g>
        }
    };
    let (width, height) = (size.width * columns, (above + size.height) * rows);
    html! {
        <svg role="img" aria-label={label} viewBox={format!("0 0 {width} {height}")}>
            { for (0..).zip(systems.iter().zip(holdings)).map(one) }
        </svg>
    }
}

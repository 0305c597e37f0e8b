//! A cluster on the stage: its run under a protocol, and how it is drawn to look at.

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

/// What each replica holds, and whether it is up.
pub type Held = Vec<(Vec<Holding>, bool)>;

/// A cluster under a protocol, with what came of the scenario.
#[derive(Clone)]
pub struct System {
    /// Names it beside others, and its picture.
    pub name: &'static str,
    pub experiment: Experiment,
    pub film: Rc<Film>,
    pub kinds: &'static [Kind],
    /// Where its replicas stand, if not all in one place.
    pub sites: Option<Sites>,
    /// What its replicas hold at a time.
    pub held_at: Rc<dyn Fn(Tick) -> Held>,
}

impl System {
    /// Runs a scenario under a protocol. The first `n_homes` replicas hold every key.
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

    /// One whose scenario was run already.
    pub fn with(
        name: &'static str,
        experiment: Experiment,
        kinds: &'static [Kind],
        held_at: Rc<dyn Fn(Tick) -> Held>,
    ) -> System {
        let film = Film::of(experiment.recording.clone());
        System { name, experiment, film, kinds, sites: None, held_at }
    }

    /// Its replicas stand at sites, and are drawn so.
    pub fn at_sites(self, sites: Sites) -> System {
        System { sites: Some(sites), ..self }
    }
}

/// The systems with all their messages, or without those that say nothing new.
#[hook]
pub fn use_messages(systems: Rc<Vec<System>>, has_routine: bool) -> Rc<Vec<System>> {
    let with_all = |system: &System| System { film: system.film.with_routine(), ..system.clone() };
    (*use_memo((systems, has_routine), |(systems, has_routine)| match has_routine {
        true => Rc::new(systems.iter().map(with_all).collect()),
        false => systems.clone(),
    }))
    .clone()
}

/// The same run, not an equal one.
impl PartialEq for System {
    fn eq(&self, other: &System) -> bool {
        self.name == other.name && Rc::ptr_eq(&self.film, &other.film)
    }
}

/// The films of systems.
pub fn films(systems: &[System]) -> Vec<Rc<Film>> {
    systems.iter().map(|system| system.film.clone()).collect()
}

/// When the last of them ends.
pub fn end(films: &[Rc<Film>]) -> Tick {
    films.iter().map(|film| film.end()).fold(Tick::ZERO, Tick::max)
}

/// A short name of all traces together; of one alone its own.
pub fn fingerprint(systems: &[System]) -> String {
    sim::fingerprint(systems.iter().map(|system| &system.experiment))
}

/// The room above each of several pictures for its system's name: in the picture, clients may stand in every corner.
const NAME_ROOM: i32 = 24;

/// Pictures side by side, or on a narrow page one below the other, to look at; `holdings` are the lines on the cards of
/// each.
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

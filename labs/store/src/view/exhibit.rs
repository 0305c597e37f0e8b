//! What the picture shows once a design has been tested: a tour of the drills, and then the one that failed.

use std::rc::Rc;

use faultline_lab_kit::page_state::session::Session;
use faultline_model::partitioning::store::{Client, Scenario};
use faultline_platform::content::Requirement;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::settings::{StoreConfig, Test};

/// How long each stop of the tour is shown, in milliseconds.
const STOP_MS: u32 = 270;

/// Tests a design against the requirements of a brief.
pub type RunDrills = fn(&StoreConfig, &[Requirement]) -> Drills;

/// A run that takes the place of the student's own.
#[derive(Debug, Clone, PartialEq)]
pub struct Exhibit {
    pub scenario: Scenario,
    /// The beginning of the caption.
    pub note: String,
    /// The client at whose first result the run stops. Without one, the picture stands still.
    pub witness: Option<Client>,
    /// The size of the data set in gigabytes, if each node is to show its part.
    pub data_gb: Option<u32>,
}

/// The result of testing a design.
#[derive(Debug, Clone, PartialEq)]
pub struct Drills {
    /// One drill for each requirement, with that requirement's index.
    pub tour: Vec<(usize, Rc<Exhibit>)>,
    /// For each requirement, the drill that it fails, if any.
    pub failures: Vec<Option<Rc<Exhibit>>>,
}

/// The state of "Test my design".
#[derive(Clone)]
pub struct Testing {
    /// `None` while the design is untested.
    pub drills: Rc<Option<Drills>>,
    /// The tour's stop, while it runs.
    pub stop: UseStateHandle<Option<usize>>,
    test: Test,
}

impl Testing {
    /// Returns the tour's stop: the index of the requirement that is being tested, and its drill.
    pub fn touring(&self) -> Option<&(usize, Rc<Exhibit>)> {
        self.drills.as_ref().as_ref()?.tour.get((*self.stop)?)
    }

    pub fn exhibit(&self) -> Option<Rc<Exhibit>> {
        let failures = &self.drills.as_ref().as_ref()?.failures;
        let chosen = if let Test::On(Some(index)) = self.test { failures.get(usize::from(index)) } else { None };
        self.touring().map(|(_, stop)| stop).or(chosen.into_iter().chain(failures).flatten().next()).cloned()
    }
}

/// Tests the design against the open brief, if the student has asked for that and `run_drills` has loaded.
#[hook]
pub fn use_testing(session: &Session<StoreConfig>, run_drills: Option<RunDrills>) -> Testing {
    let config = &session.config;
    let tested_goal = if matches!(config.test, Test::On(_)) { session.mode().goal() } else { None };
    let task = tested_goal.map(|goal| (config.resumed(), goal.requirements().to_vec()));
    let drills = use_memo((task, run_drills.is_some()), |(task, _)| {
        let (design, requirements) = task.as_ref()?;
        Some(run_drills?(design, requirements))
    });
    let testing = Testing { drills, stop: use_state_eq(|| None), test: config.test };

    let setter = testing.stop.setter();
    let next = testing.touring().and(*testing.stop).map(|stop| stop + 1);
    use_effect_with((*testing.stop, next), move |&(stop, next)| {
        let timer = stop.map(|_| Timeout::new(STOP_MS, move || setter.set(next)));
        move || drop(timer)
    });
    testing
}

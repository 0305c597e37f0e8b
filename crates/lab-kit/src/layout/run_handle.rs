//! [`RunHandle`]: the run on screen, as the story editor and the Share dialogue get it.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_viz::cluster::view_model::OpStatus;
use yew::prelude::*;

use super::LabLayout;
use crate::goals::Judge;

/// The context that renders the story editor for the run on screen.
#[derive(Clone, PartialEq)]
pub struct EditorView(pub Callback<RunHandle, Html>);

/// The run on screen, for the story editor and the Share dialogue. Its functions are slow, so they run on demand.
#[derive(Clone)]
pub struct RunHandle {
    pub layout: LabLayout,
    pub judge: Judge,
    pub description: RunDescription,
}

/// What a lab can tell about its run.
#[derive(Clone)]
pub struct RunDescription {
    /// Returns the permalink's query string.
    pub permalink: Rc<dyn Fn() -> String>,
    /// Describes the run as text.
    pub report: Rc<dyn Fn() -> String>,
    /// Lists what happens in a live run after a time, as far as it has been simulated.
    pub events: Option<Rc<dyn Fn(Tick) -> LiveEvents>>,
    /// Returns the highest value of each of a live run's counters if it plays on and nobody touches it.
    pub unaided_counts: Option<Rc<dyn Fn() -> Counts>>,
    /// Runs another live run of the lab.
    pub replay: Option<Replay>,
}

/// Runs the live run in a query, and lists its requests that end after a time. Fails if the query is invalid.
pub type Replay = fn(query: &str, since: Tick) -> Result<ReplayedRun, String>;

/// The result of a [`Replay`].
pub struct ReplayedRun {
    pub permalink: String,
    pub requests: Vec<LiveRequest>,
}

/// Counters by their names.
pub type Counts = Vec<(&'static str, u32)>;

/// A stretch of a live run, in order of time.
#[derive(Clone, Default)]
pub struct LiveEvents {
    pub actions: Vec<LiveAction>,
    pub requests: Vec<LiveRequest>,
}

/// A fault, a repair or a changed setting.
#[derive(Clone)]
pub struct LiveAction {
    pub at: Tick,
    /// As a button would name it: "Crash A".
    pub name: String,
    /// Returns the query of the run without this action.
    pub without: Rc<dyn Fn() -> String>,
}

/// A client's request with its result.
#[derive(Debug, Clone, PartialEq)]
pub struct LiveRequest {
    pub invoked: Tick,
    pub returned: Tick,
    /// The client's name, unless several systems answer or the run has no clients.
    pub client: Option<String>,
    pub is_read: bool,
    pub status: OpStatus,
    /// The value that it wrote or read.
    pub value: Option<i64>,
    /// The result in a few words.
    pub caption: String,
    /// The result and its cause, in plain text.
    pub explanation: String,
}

impl RunDescription {
    /// Creates the description of a run that is not live.
    pub fn new(permalink: impl Fn() -> String + 'static, report: impl Fn() -> String + 'static) -> RunDescription {
        RunDescription {
            permalink: Rc::new(permalink),
            report: Rc::new(report),
            events: None,
            unaided_counts: None,
            replay: None,
        }
    }
}

impl LiveEvents {
    /// Returns the time at which a question about the stretch from `from` to `until` is asked: after its last action,
    /// once its last request has been sent, and before that request's result.
    pub fn question_time(&self, from: Tick, until: Tick) -> Tick {
        let last_request = self.requests.iter().rfind(|request| request.returned <= until);
        let before_result = last_request.map_or(until, |request| Tick(request.returned.0.saturating_sub(1)));
        let actions = self.actions.iter().map(|action| action.at).filter(|at| *at <= before_result);
        actions.chain(last_request.map(|request| request.invoked)).fold(from, Tick::max)
    }
}

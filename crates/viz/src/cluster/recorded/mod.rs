//! Draws a finished run of any protocol from its trace alone.
//!
//! Stored values come from re-running the simulation up to the playhead, so frames are computed on demand.

mod annotations;
pub mod history;
mod label_symbols;
pub mod layout;
mod messages;
pub mod routing;
mod speech;
pub mod view;

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::analysis::explain::RunFacts;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

use self::layout::{Census, Format};
use super::actions::to_endpoint;
use super::canvas::{Replay, ReplayFrame};
use super::labels::Term;
use super::layout::ClusterLayout;
use super::requests::Requests;
use super::snapshot::ClusterSnapshot;
use super::view_model::Panel;
use crate::fault_state::ClusterState;
use crate::message_style::MessageStyle;
use crate::names::Names;
use crate::playback::trace_index::TraceIndex;

/// Each server's stored values.
pub type Holdings = Vec<Vec<Holding>>;

/// A stored value as a short line: `x=2`, or `x=2 for B` for a hint.
#[derive(Debug, Clone, PartialEq)]
pub struct Holding {
    pub line: String,
    /// Whether the server keeps it for another one, and does not serve it.
    pub is_hint: bool,
    /// The operation that stored it, if the protocol records that.
    pub write: Option<OpId>,
}

impl From<String> for Holding {
    fn from(line: String) -> Holding {
        Holding { line, is_hint: false, write: None }
    }
}

/// An operation in which a client saw a guarantee violated.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Anomaly {
    pub op: OpId,
    /// When it became visible.
    pub at: Tick,
    /// The name of the anomaly, if known.
    pub term: Option<&'static Term>,
    /// The write that it missed, or the earlier read that saw more.
    pub witness: Option<OpId>,
}

/// A finished run and what is needed to draw it.
#[derive(Clone)]
pub struct RecordedCluster {
    pub index: Rc<TraceIndex>,
    /// Identifies the protocol's replies.
    pub styles: &'static [MessageStyle],
    pub holdings_at: Rc<dyn Fn(Tick) -> Holdings>,
    pub anomalies: Vec<Anomaly>,
    /// The protocol's own account of each operation's result, by operation. It may have none.
    pub explanations: Rc<[Option<String>]>,
    /// The anomalies and their causes, if the protocol can tell them.
    pub facts: Option<Rc<RunFacts>>,
    /// Servers from this one on are spares, which store only hints.
    pub first_spare: Option<u8>,
}

impl RecordedCluster {
    /// Creates a cluster without spares. `violating` lists operations with the time their anomaly appears.
    pub fn new(index: Rc<TraceIndex>, holdings_at: Rc<dyn Fn(Tick) -> Holdings>, violating: &[(OpId, Tick)]) -> Self {
        let anomalies = violating.iter().map(|&(op, at)| Anomaly { op, at, term: None, witness: None }).collect();
        RecordedCluster {
            index,
            styles: &[],
            holdings_at,
            anomalies,
            explanations: Rc::default(),
            facts: None,
            first_spare: None,
        }
    }

    /// Returns the number of clients to draw: those that send requests, and at least one for each side.
    pub fn n_clients(&self) -> u8 {
        let recording = self.index.recording();
        let n_active = recording.operations().iter().map(|operation| operation.client + 1).max().unwrap_or_default();
        n_active.max(2).min(recording.n_clients())
    }

    /// Returns the general layout for this cluster.
    pub fn layout(&self, format: Format) -> ClusterLayout {
        let census = Census { n_servers: self.index.recording().n_replicas(), n_clients: self.n_clients() };
        let is_linked = |a, b| self.index.has_message_between(to_endpoint(a), to_endpoint(b));
        let server_names = Names::of(self.index.recording()).0;
        ClusterLayout { server_names, ..layout::general_layout(census, format, &is_linked) }
    }

    /// Returns a panel that draws this run.
    pub fn panel(&self, title: &'static str) -> Panel {
        let cluster = self.clone();
        let cache = RefCell::new(None::<(usize, Rc<Holdings>)>);
        let replay = move |panel: &Panel, layout: &Rc<ClusterLayout>, snapshot: &ClusterSnapshot, at: Tick| {
            // Stored values change only on events.
            let n_events = cluster.index.recording().events().partition_point(|event| event.at <= at);
            let cached = cache.take().filter(|(key, _)| *key == n_events);
            let holdings = cached.map_or_else(|| Rc::new((cluster.holdings_at)(at)), |(_, holdings)| holdings);
            cache.replace(Some((n_events, holdings.clone())));
            cluster.frame(panel, layout, snapshot, &holdings, at)
        };
        let requests = Requests::from_operations(self.index.recording().operations());
        let server_names = Names::of(self.index.recording()).0;
        Panel {
            title,
            requests,
            server_names,
            facts: self.facts.clone(),
            replay: Some(Replay(Rc::new(replay))),
            ..Panel::default()
        }
    }

    fn frame(
        &self,
        panel: &Panel,
        layout: &Rc<ClusterLayout>,
        snapshot: &ClusterSnapshot,
        holdings: &Holdings,
        at: Tick,
    ) -> ReplayFrame {
        let state = ClusterState::from_index(&self.index, at);
        let mut servers =
            if panel.servers.is_empty() { annotations::servers(self, holdings, &state, at) } else { Vec::new() };
        // The general layout's boxes are too small for notes, so the annotations draw what they hold.
        let mut annotated = Vec::new();
        if !layout.is_in_pixels() {
            annotated.clone_from(&servers);
            servers.iter_mut().for_each(|server| server.notes.clear());
        }
        let utterance = |client: u8| speech::utterance(self, client, holdings, &state, at);
        ReplayFrame {
            servers,
            utterances: (0..self.n_clients()).map(utterance).collect(),
            annotations: annotations::render(layout, annotated, snapshot, &state),
            messages: messages::render(self, panel, layout, &state, at),
        }
    }

    /// Drops the key from `x=7` if the run uses only one key.
    pub fn without_only_key<'a>(&self, assignment: &'a str) -> &'a str {
        let operations = self.index.recording().operations();
        let has_one_key = || operations.iter().take(KEYS_SAMPLED).all(|operation| operation.key == operations[0].key);
        let is_only_key =
            |key: &str| operations.first().is_some_and(|first| first.key.to_string() == key) && has_one_key();
        assignment.split_once('=').filter(|(key, _)| is_only_key(key)).map_or(assignment, |(_, value)| value)
    }
}

/// How many operations are inspected to decide whether a run uses only one key.
const KEYS_SAMPLED: usize = 500;

//! The view model of a run, live or finite: messages, server states and client results over time.
//!
//! Everything is sorted by time, so rendering any instant takes a few binary searches, however long the run is.

mod hops;
mod speech;
mod time_series;

use std::any::Any;
use std::rc::Rc;

use faultline_model::analysis::explain::RunFacts;
use faultline_model::sim::trace::Recording;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

pub use self::hops::{Hops, MessageGlyph, MessageHop};
pub use self::speech::{Expression, SecondLine, Speech, SpeechBuilder};
pub use self::time_series::TimeSeries;
use super::actions::UserAction;
use super::instant::RunKind;
use super::labels::Label;
use super::layout::ClusterLayout;
use super::requests::Requests;
use super::sides::ServersNeeded;
use crate::wording::Narrate;

/// A client or server in the cluster view.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Participant {
    /// A client by number; 0 is Ana.
    Client(u8),
    Server(u8),
}

/// A value, drawn as a card.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ValueCard {
    /// The value in the text notation, possibly with its key: `7`, `y=2`, `{bread, milk}`. Empty for a gap.
    pub text: String,
    pub style: ValueStyle,
    /// A word below the card, such as a sibling's writer.
    pub caption: String,
    /// The client in whose colour it is drawn.
    pub author: u8,
    /// The items of a set, if they are drawn in place of the text.
    pub pictograms: Vec<Pictogram>,
}

/// An item of a set, drawn as an icon.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pictogram {
    /// SVG path data, in a square from -9 to 9.
    pub path: &'static str,
    pub author: u8,
}

impl ValueCard {
    pub fn new(text: impl ToString, style: ValueStyle) -> ValueCard {
        ValueCard { text: text.to_string(), style, caption: String::new(), author: 0, pictograms: Vec::new() }
    }

    /// Creates the outline of a value that a server lacks.
    pub fn gap() -> ValueCard {
        ValueCard::new("", ValueStyle::Stale)
    }

    pub fn is_gap(&self) -> bool {
        self.text.is_empty()
    }

    /// Returns the value, if it is a number without a key.
    pub fn number(&self) -> Option<i64> {
        self.text.parse().ok()
    }
}

/// The status of a value, which determines how its card is drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ValueStyle {
    /// At least as new as the latest acknowledged value.
    Latest,
    /// A newer value has been acknowledged.
    Stale,
    /// A committed log entry, which never becomes stale.
    Committed,
    /// Written but not yet acknowledged.
    Uncommitted,
    /// Part of an anomaly that a client saw.
    Anomalous,
}

/// A server's displayed state at one time.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ServerView {
    pub is_down: bool,
    pub is_leader: bool,
    /// Short labels next to the name: `leader`, `term 3`.
    pub notes: Vec<String>,
    /// Stored values in order, with a gap for a log entry that only other servers have.
    pub cards: Vec<ValueCard>,
}

/// The outcome of an operation from the client's point of view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OpStatus {
    Ok,
    /// Timed out or refused.
    Failed,
    /// A stale read or an overdraft.
    Anomaly,
}

/// The client-observed result of an operation, drawn as a mark in the history chart.
#[derive(Debug, Clone, PartialEq)]
pub struct ClientResult {
    /// Row in the history chart.
    pub row: u8,
    pub is_read: bool,
    pub invoked: Tick,
    pub returned: Tick,
    pub status: OpStatus,
    pub values: [Option<i64>; 2],
    /// The latency, for labs that show it as the width of the mark.
    pub wait: Option<Tick>,
    /// When this acknowledged write was found to be lost.
    pub lost_at: Option<Tick>,
    /// Whether the request was refused. In a bank's month, whether any request failed.
    pub has_refusal: bool,
    /// Whether a read that is not stale returned an older value than had already been read.
    pub goes_back: bool,
    /// The index of its system and its operation, if that system has facts.
    pub origin: Option<(usize, OpId)>,
    /// Text alternative of the mark, without a later loss.
    pub caption: String,
}

/// An interval, drawn as a bar in a row of the history chart.
#[derive(Debug, Clone, PartialEq)]
pub struct Band {
    pub row: u8,
    pub from: Tick,
    /// `None` if the interval has not ended.
    pub to: Option<Tick>,
    pub text: String,
    /// Shown where `text` does not fit.
    pub short_text: Option<String>,
    /// Whether the interval is a fault rather than normal operation.
    pub is_fault: bool,
}

/// The view model of one system. Comparison labs show several.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Panel {
    /// Empty if there is only one panel.
    pub title: &'static str,
    /// The layout over time, where it follows the requests of a finite run.
    pub layouts: TimeSeries<Rc<ClusterLayout>>,
    pub hops: Hops,
    pub servers: Vec<TimeSeries<ServerView>>,
    /// The current leader, if any.
    pub leader: TimeSeries<u8>,
    /// The latest acknowledged value of a counter. Older values are drawn as stale.
    pub newest: TimeSeries<i64>,
    pub requests: Requests,
    /// What each client last said. [`Instant`](super::instant::Instant) decides whether its bubble still shows that.
    pub speech: Vec<TimeSeries<Speech>>,
    /// The servers that made up the latest write quorum and the latest read quorum.
    pub quorums: TimeSeries<Quorums>,
    /// What a request needs, from the time at which the picture says which sides of a partition have that.
    pub servers_needed: TimeSeries<ServersNeeded>,
    /// The lab's own labels. Crashes, partitions and the clients' terms are labelled automatically.
    pub labels: TimeSeries<Vec<Label>>,
    /// Sentences about events that no client sees, such as an election. The caption shows them.
    pub narration: TimeSeries<String>,
    /// A sentence for each round of a run that is too fast to follow event by event. It is the caption while the run plays.
    pub digest: TimeSeries<String>,
    /// The wait that fills a client's ring.
    pub timeout: Tick,
    /// How long a lost message or a reply's trail stays visible, if that is not the usual time.
    pub linger: Option<Tick>,
    /// The servers' names in captions; empty for letters.
    pub server_names: &'static [&'static str],
    /// The run's anomalies and their causes, if its protocol can tell them.
    pub facts: Option<Rc<RunFacts>>,
    /// Data for the lab's overlay.
    pub lab_data: LabData,
}

/// Opaque data that a lab passes to its overlay. Compares by identity.
#[derive(Debug, Clone, Default)]
pub struct LabData(Option<Rc<dyn Any>>);

impl LabData {
    pub fn new<T: Any>(value: T) -> LabData {
        LabData(Some(Rc::new(value)))
    }

    /// Returns the data if it has type `T`.
    pub fn get<T: Any>(&self) -> Option<&T> {
        self.0.as_deref()?.downcast_ref()
    }
}

impl PartialEq for LabData {
    fn eq(&self, other: &LabData) -> bool {
        let address = |data: &LabData| data.0.as_ref().map(|data| Rc::as_ptr(data).cast::<()>());
        address(self) == address(other)
    }
}

/// The servers that confirmed a write, and those that answered a read.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Quorums {
    pub write: Vec<u8>,
    pub read: Vec<u8>,
    /// The replicas for which a hint counted towards the write.
    pub hinted: Vec<u8>,
    /// The servers that are expected to complete the write quorum, and the read quorum.
    pub awaited: [Vec<u8>; 2],
}

/// One of the two quorums.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QuorumKind {
    Write,
    Read,
}

impl QuorumKind {
    pub const BOTH: [QuorumKind; 2] = [QuorumKind::Write, QuorumKind::Read];
}

/// How a server belongs to a quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Membership {
    Answered,
    Awaited,
}

impl Quorums {
    /// Returns the servers whose answers have arrived.
    pub fn answered(&self, kind: QuorumKind) -> &[u8] {
        match kind {
            QuorumKind::Write => &self.write,
            QuorumKind::Read => &self.read,
        }
    }

    pub fn membership(&self, kind: QuorumKind, server: u8) -> Option<Membership> {
        if self.answered(kind).contains(&server) {
            return Some(Membership::Answered);
        }
        self.awaited[kind as usize].contains(&server).then_some(Membership::Awaited)
    }

    pub fn is_in_both(&self, server: u8) -> bool {
        QuorumKind::BOTH.iter().all(|kind| self.membership(*kind, server).is_some())
    }
}

/// Later than any run.
pub const NEVER: Tick = Tick(u64::MAX);

/// A run to display, which may not reflect the latest user actions yet.
#[derive(Clone)]
pub struct ClusterRun {
    pub model: Rc<RunViewModel>,
    /// The faults and setting changes, sorted by time.
    pub actions: Rc<Vec<UserAction>>,
    /// The time from which `model` lacks user actions; [`NEVER`] if it is up to date.
    pub stale_from: Tick,
    pub kind: RunKind,
}

/// Explains the result with the given index in a sentence. Returns `None` if there is nothing to add to its caption,
/// or if that needs a narrator which has not loaded.
pub type ExplainResult = Rc<dyn Fn(usize, Option<Narrate>) -> Option<String>>;

/// Everything that is displayed about a run.
#[derive(Clone)]
pub struct RunViewModel {
    pub panels: Vec<Panel>,
    /// Sorted by response time.
    pub results: Vec<ClientResult>,
    pub bands: Vec<Band>,
    pub explain: ExplainResult,
    /// The traces of a live run, from which its lab computes the fingerprint.
    pub traces: Vec<Rc<dyn Recording>>,
}

impl RunViewModel {
    /// Creates a view model from results in any order, each with its explanation.
    pub fn new(
        panels: Vec<Panel>,
        mut marks: Vec<(ClientResult, String)>,
        traces: Vec<Rc<dyn Recording>>,
    ) -> RunViewModel {
        marks.sort_by_cached_key(|(result, _)| result.returned);
        let (results, explanations): (Vec<ClientResult>, Vec<String>) = marks.into_iter().unzip();
        RunViewModel {
            panels,
            results,
            bands: Vec::new(),
            explain: Rc::new(move |index, _| Some(explanations[index].clone())),
            traces,
        }
    }

    /// Returns the servers' names in captions; empty for letters.
    pub fn server_names(&self) -> &'static [&'static str] {
        self.panels.first().map_or(&[], |panel| panel.server_names)
    }

    /// Returns the facts of each system, or none if the run cannot be explained.
    pub fn facts(&self) -> Vec<Rc<RunFacts>> {
        self.panels.iter().filter_map(|panel| panel.facts.clone()).collect()
    }

    /// Explains a result without giving away a loss that happens after `at`.
    pub fn explain_at(&self, index: usize, at: Tick) -> String {
        self.explain_with(index, at, Some(Narrate::FULL))
    }

    /// Like [`Self::explain_at`], for a lab's first chunk. It only states the result until `narrate` has loaded.
    pub fn explain_with(&self, index: usize, at: Tick, narrate: Option<Narrate>) -> String {
        let result = &self.results[index];
        let is_premature = result.lost_at.is_some_and(|lost_at| at < lost_at);
        let explanation = if is_premature { None } else { (self.explain)(index, narrate) };
        explanation.unwrap_or_else(|| format!("{}.", result.caption_at(at)))
    }

    /// Returns how many operations have returned by `at`.
    pub fn n_results(&self, at: Tick) -> usize {
        self.results.partition_point(|result| result.returned <= at)
    }
}

impl ClientResult {
    /// Returns the caption, with the write's loss if that is known at `at`.
    pub fn caption_at(&self, at: Tick) -> String {
        format!("{}{}", self.caption, if self.is_lost(at) { ", and then lost" } else { "" })
    }

    pub fn is_lost(&self, at: Tick) -> bool {
        self.lost_at.is_some_and(|lost_at| lost_at <= at)
    }

    /// Returns whether the result is known to be an anomaly or a lost write at `at`.
    pub fn is_anomaly(&self, at: Tick) -> bool {
        self.status == OpStatus::Anomaly || self.goes_back || self.is_lost(at)
    }
}

impl Panel {
    /// Returns the leader at `at`, unless it is down.
    pub fn running_leader(&self, at: Tick) -> Option<u8> {
        let leader = *self.leader.at(at)?;
        let server = self.servers.get(usize::from(leader))?.at(at)?;
        (!server.is_down).then_some(leader)
    }

    /// Returns the server to which a client has sent its latest request by `at`.
    pub fn server_asked_by(&self, client: u8, at: Tick) -> Option<u8> {
        match self.hops.sent_until(at).iter().rfind(|hop| hop.from == Participant::Client(client))?.to {
            Participant::Server(server) => Some(server),
            Participant::Client(_) => None,
        }
    }
}

//! The view model of a live run: messages, server states and client results over time.
//!
//! Everything is sorted by time, so rendering any instant takes a few binary searches, however long the run is.

use std::any::Any;
use std::rc::Rc;

use faultline_model::analysis::explain::RunFacts;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

use super::actions::UserAction;
use super::canvas::Replay;
use super::instant::RunKind;
use super::labels::{self, Label, Term};
use super::layout::ClusterLayout;
use super::requests::Requests;
use crate::wording::Narrate;

/// A client or server in the cluster view.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Participant {
    /// A client by number; 0 is Ana.
    Client(u8),
    Server(u8),
}

/// A value, drawn as a card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ValueCard {
    pub value: i64,
    pub style: ValueStyle,
}

/// A value of any type, drawn as a card.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TextCard {
    /// The value in the text notation, possibly with its key: `7`, `y=2`, `{bread, milk}`. Empty for a gap.
    pub text: String,
    pub style: ValueStyle,
    /// A word below the card, such as a sibling's writer.
    pub caption: String,
}

impl TextCard {
    pub fn new(text: impl ToString, style: ValueStyle) -> TextCard {
        TextCard { text: text.to_string(), style, caption: String::new() }
    }

    /// Creates the outline of a value that a server lacks.
    pub fn gap() -> TextCard {
        TextCard::new("", ValueStyle::Stale)
    }

    pub fn is_gap(&self) -> bool {
        self.text.is_empty()
    }
}

impl From<ValueCard> for TextCard {
    fn from(card: ValueCard) -> TextCard {
        TextCard::new(card.value, card.style)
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

/// The symbol drawn for a message in flight.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MessageGlyph {
    Value(ValueCard),
    /// Two concurrent values of one key.
    Siblings([i64; 2]),
    Request,
    Ack,
    Nack,
    Heartbeat,
}

/// A message travelling along one link.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct MessageHop {
    pub from: Participant,
    pub to: Participant,
    pub sent: Tick,
    /// Arrival time, had the message not been lost.
    pub due: Tick,
    /// The time at which the message was lost, if it was.
    pub lost: Option<Tick>,
    pub glyph: MessageGlyph,
    /// Whether it belongs to a write.
    pub is_write: bool,
    /// Whether this reply contributed to a client's result.
    pub is_used: bool,
    /// The time from which nobody waits for it, because its request has ended.
    pub moot_from: Option<Tick>,
}

/// A server's displayed state at one time.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ServerView {
    pub is_down: bool,
    pub is_leader: bool,
    /// Short labels next to the name: `leader`, `term 3`.
    pub notes: Vec<String>,
    /// Stored values in order; `None` for an entry that only other servers have.
    pub cards: Vec<Option<ValueCard>>,
    /// Stored values that are more than a live run's counter. They follow `cards`.
    pub values: Vec<TextCard>,
}

/// A client's facial expression.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Expression {
    #[default]
    Calm,
    Good,
    /// The request timed out or was refused.
    Failed,
    /// The client saw an anomaly.
    Bad,
}

/// The content of a client's speech bubble.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Speech {
    /// Empty if there is no bubble.
    pub text: &'static str,
    pub cards: [Option<ValueCard>; 2],
    pub second_line: SecondLine,
    pub expression: Expression,
    /// The term for what happened to the client, shown as a label.
    pub term: Option<&'static Term>,
}

/// The second line of a speech bubble, which describes an anomaly or a wait.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum SecondLine {
    #[default]
    None,
    ShouldBe(i64),
    /// The newer value that the client had already read.
    After(i64),
    /// How many replicas have answered, of those that the request needs.
    Progress {
        kind: QuorumKind,
        n_answered: u8,
        n_needed: u8,
    },
    /// How long the request took.
    Took(Tick),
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

/// A step function of time, stored as its changes.
#[derive(Debug, Clone, PartialEq)]
pub struct TimeSeries<T>(Vec<(Tick, T)>);

impl<T> Default for TimeSeries<T> {
    fn default() -> Self {
        TimeSeries(Vec::new())
    }
}

impl<T> TimeSeries<T> {
    /// Sets the value from `at` on. Times must not decrease.
    pub fn push(&mut self, at: Tick, value: T)
    where
        T: PartialEq,
    {
        match self.0.last_mut() {
            Some((last, old)) if *last == at => *old = value,
            Some((_, old)) if *old == value => {}
            _ => self.0.push((at, value)),
        }
    }

    /// Like [`Self::push`], but a value that repeats the one before gets a time of its own, as a narration needs.
    pub fn restate(&mut self, at: Tick, value: T) {
        self.0.pop_if(|(last, _)| *last == at);
        self.0.push((at, value));
    }

    /// Returns the times at which the value changes.
    pub fn times(&self) -> impl Iterator<Item = Tick> {
        self.0.iter().map(|(at, _)| *at)
    }

    /// Returns the successive values.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.0.iter().map(|(_, value)| value)
    }

    /// Returns the value at `at`, or `None` before the first one.
    pub fn at(&self, at: Tick) -> Option<&T> {
        self.entry_at(at).map(|(_, value)| value)
    }

    /// Returns the value at `at` with the time at which it was set.
    pub fn entry_at(&self, at: Tick) -> Option<&(Tick, T)> {
        self.0[..self.0.partition_point(|(from, _)| *from <= at)].last()
    }
}

/// The view model of one system. Comparison labs show several.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Panel {
    /// Empty if there is only one panel.
    pub title: &'static str,
    /// The layout over time, where it follows the requests of a finite run.
    pub layouts: TimeSeries<Rc<ClusterLayout>>,
    /// Sorted by send time.
    pub hops: Vec<MessageHop>,
    pub servers: Vec<TimeSeries<ServerView>>,
    /// The current leader, if any.
    pub leader: TimeSeries<u8>,
    /// The latest acknowledged value. Older values are drawn as stale.
    pub newest: TimeSeries<i64>,
    pub requests: Requests,
    /// What each client last said. [`Instant`](super::instant::Instant) decides whether its bubble still shows that.
    pub speech: Vec<TimeSeries<Speech>>,
    /// The servers that made up the latest write quorum and the latest read quorum.
    pub quorums: TimeSeries<Quorums>,
    /// The lab's own labels. Crashes, partitions and the clients' terms are labelled automatically.
    pub labels: TimeSeries<Vec<Label>>,
    /// Sentences about events that no client sees, such as an election. The caption shows them.
    pub narration: TimeSeries<String>,
    /// A sentence for each round of a run that is too fast to follow event by event. It is the caption while the run plays.
    pub digest: TimeSeries<String>,
    /// The wait that fills a client's ring.
    pub timeout: Tick,
    /// Stretches how long messages stay visible, for slow protocols. Zero counts as 1.
    pub time_scale: u64,
    /// The servers' names in captions; empty for letters.
    pub server_names: &'static [&'static str],
    /// The run's anomalies and their causes, if its protocol can tell them.
    pub facts: Option<Rc<RunFacts>>,
    /// Data for the lab's overlay.
    pub lab_data: LabData,
    /// A finished run, which supplies whichever of `servers`, `hops` and `speech` is empty.
    pub replay: Option<Replay>,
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
    pub model: Rc<LiveViewModel>,
    /// The faults and setting changes, sorted by time.
    pub actions: Rc<Vec<UserAction>>,
    /// The time from which `model` lacks user actions; [`NEVER`] if it is up to date.
    pub stale_from: Tick,
    pub kind: RunKind,
}

/// The `Trace` of any protocol.
pub type AnyTrace = Rc<dyn std::any::Any>;

/// Explains the result with the given index in a sentence. Returns `None` if there is nothing to add to its caption,
/// or if that needs a narrator which has not loaded.
pub type ExplainResult = Rc<dyn Fn(usize, Option<Narrate>) -> Option<String>>;

/// Everything that live mode displays about a run.
#[derive(Clone)]
pub struct LiveViewModel {
    pub panels: Vec<Panel>,
    /// Sorted by response time.
    pub results: Vec<ClientResult>,
    pub bands: Vec<Band>,
    pub explain: ExplainResult,
    /// The traces of a live run, from which its lab computes the fingerprint.
    pub traces: Vec<AnyTrace>,
}

impl LiveViewModel {
    /// Creates a view model from results in any order, each with its explanation.
    pub fn new(panels: Vec<Panel>, mut marks: Vec<(ClientResult, String)>, traces: Vec<AnyTrace>) -> LiveViewModel {
        marks.sort_by_cached_key(|(result, _)| result.returned);
        let (results, explanations): (Vec<ClientResult>, Vec<String>) = marks.into_iter().unzip();
        LiveViewModel {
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

impl MessageHop {
    /// Returns the hop with all its times mapped.
    pub fn map_times(&self, to: impl Fn(Tick) -> Tick) -> MessageHop {
        let [lost, moot_from] = [self.lost, self.moot_from].map(|time| time.map(&to));
        MessageHop { sent: to(self.sent), due: to(self.due), lost, moot_from, ..*self }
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
        let sent = &self.hops[..self.hops.partition_point(|hop| hop.sent <= at)];
        match sent.iter().rfind(|hop| hop.from == Participant::Client(client))?.to {
            Participant::Server(server) => Some(server),
            Participant::Client(_) => None,
        }
    }

    /// Returns a superset of the messages visible at `at`, with their indices.
    pub fn hops_near(&self, at: Tick, visible_for: Tick) -> impl Iterator<Item = (usize, &MessageHop)> {
        let first = self.hops.partition_point(|hop| hop.sent + visible_for < at);
        let end = self.hops.partition_point(|hop| hop.sent <= at);
        (first..).zip(&self.hops[first.min(end)..end])
    }

    /// Returns the last time before `at` at which a message was sent.
    pub fn last_send_before(&self, at: Tick) -> Option<Tick> {
        self.hops[..self.hops.partition_point(|hop| hop.sent < at)].last().map(|hop| hop.sent)
    }

    /// Returns the next time at which a message is sent or arrives.
    pub fn next_event_after(&self, at: Tick) -> Option<Tick> {
        let n_sent = self.hops.partition_point(|hop| hop.sent <= at);
        let sent = self.hops.get(n_sent).map(|hop| hop.sent);
        let arrives = self.hops[..n_sent].iter().rev().take(50).map(|hop| hop.due).filter(|due| *due > at).min();
        sent.into_iter().chain(arrives).min()
    }
}

impl Speech {
    /// Creates a bubble with text only.
    pub fn from_text(text: &'static str, expression: Expression) -> Speech {
        Speech { text, expression, ..Speech::default() }
    }

    /// Creates a bubble that reports a lost write, without the value.
    pub fn loss() -> Speech {
        Speech { term: Some(&labels::LOST_WRITE), ..Speech::from_text("Lost", Expression::Bad) }
    }

    /// Returns whether the bubble reports a lost write.
    pub fn is_loss(&self) -> bool {
        self.term == Some(&labels::LOST_WRITE)
    }

    /// Returns the value on the bubble's first card.
    fn value(&self) -> Option<i64> {
        self.cards[0].map(|card| card.value)
    }

    /// Creates a bubble with text and a value card.
    pub fn with_value(text: &'static str, value: i64, style: ValueStyle, expression: Expression) -> Speech {
        Speech { text, cards: [Some(ValueCard { value, style }), None], expression, ..Speech::default() }
    }
}

/// How long a client's bubble reports a lost write, even though the client keeps writing.
const LOSS_DURATION: Tick = Tick::from_millis(25);

/// Builds the speech bubbles of a panel from events in any order.
#[derive(Default)]
pub struct SpeechBuilder {
    /// (client, start time, bubble), unsorted.
    bubbles: Vec<(u8, Tick, Speech)>,
    /// Bubbles for lost writes, which override the bubbles of later requests.
    losses: Vec<(u8, Tick, Speech)>,
}

impl SpeechBuilder {
    pub fn say(&mut self, client: u8, at: Tick, speech: Speech) {
        self.bubbles.push((client, at, speech));
    }

    /// Records that the client's acknowledged write of `value` was found to be lost at `at`.
    pub fn report_loss(&mut self, client: u8, at: Tick, value: i64) {
        let speech =
            Speech { cards: [Some(ValueCard { value, style: ValueStyle::Anomalous }), None], ..Speech::loss() };
        self.losses.push((client, at, speech));
    }

    /// Returns one time series of bubbles per client.
    pub fn build(mut self, n_clients: u8) -> Vec<TimeSeries<Speech>> {
        self.bubbles.sort_by_cached_key(|(_, at, _)| *at);
        self.losses.sort_by_cached_key(|(_, at, _)| *at);
        (0..n_clients).map(|client| self.series_of(client)).collect()
    }

    /// Merges one client's bubbles and losses, which must be sorted. The last bubble that a loss hides follows it.
    fn series_of(&self, client: u8) -> TimeSeries<Speech> {
        let mut series = TimeSeries::default();
        series.push(Tick::ZERO, Speech::default());

        let mut bubbles = self.bubbles.iter().filter(|(speaker, ..)| *speaker == client).peekable();
        let mut losses = self.losses.iter().filter(|(speaker, ..)| *speaker == client).peekable();
        let mut hidden: Option<Speech> = None;
        while let Some((_, from, loss)) = losses.next() {
            while let Some((_, at, speech)) = bubbles.next_if(|(_, at, _)| at < from) {
                series.push(*at, *speech);
            }
            series.push(*from, *loss);

            let ends = *from + LOSS_DURATION;
            let next_loss = losses.peek().map(|(_, at, _)| *at).filter(|at| *at < ends);
            while let Some((_, _, speech)) = bubbles.next_if(|(_, at, _)| *at < next_loss.unwrap_or(ends)) {
                hidden = Some(*speech);
            }

            // The lost write's own acknowledgement may arrive after the loss, and must not replace it.
            hidden = hidden.filter(|speech| speech.value() != loss.value());
            if let Some(speech) = hidden.take_if(|_| next_loss.is_none()) {
                series.push(ends, speech);
            }
        }

        for (_, at, speech) in bubbles {
            series.push(*at, *speech);
        }
        series
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_series_stores_only_changes() {
        let mut series = TimeSeries::default();
        for (at, value) in [(1, "a"), (3, "a"), (5, "b"), (5, "c")] {
            series.push(Tick(at), value);
        }
        assert_eq!(
            [0, 1, 4, 5, 9].map(|at| series.at(Tick(at)).copied()),
            [None, Some("a"), Some("a"), Some("c"), Some("c")]
        );
        assert_eq!(series.0.len(), 2);
    }

    #[test]
    fn a_lost_write_overrides_later_bubbles_for_a_while() {
        let mut builder = SpeechBuilder::default();
        builder.say(0, Tick(10_000), Speech::from_text("Write", Expression::Calm));
        builder.report_loss(0, Tick(20_000), 7);
        builder.say(0, Tick(30_000), Speech::from_text("Saved", Expression::Good));
        builder.say(0, Tick(80_000), Speech::from_text("Write", Expression::Calm));
        let spoken = &builder.build(1)[0];
        let text = |ms: u64| spoken.at(Tick(ms * 1_000)).map(|speech| speech.text);
        assert_eq!([5, 15, 25, 40, 70, 90].map(text), ["", "Write", "Lost", "Lost", "Saved", "Write"].map(Some));
    }

    #[test]
    fn the_last_bubble_follows_a_loss_unless_it_acknowledges_the_lost_write() {
        let texts = |saved: i64| {
            let mut builder = SpeechBuilder::default();
            builder.report_loss(0, Tick::from_millis(20), 7);
            let speech = Speech::with_value("Saved", saved, ValueStyle::Anomalous, Expression::Good);
            builder.say(0, Tick::from_millis(30), speech);

            let spoken = builder.build(1).remove(0);
            [40, 50].map(|ms| spoken.at(Tick::from_millis(ms)).map(|speech| speech.text))
        };
        assert_eq!(texts(8), [Some("Lost"), Some("Saved")]);
        assert_eq!(texts(7), [Some("Lost"), Some("Lost")]);
    }
}

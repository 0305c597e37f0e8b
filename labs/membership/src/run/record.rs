//! What the picture needs from a run in which the servers watch each other: their beliefs over time, the probes, and
//! the messages that changed a belief.

use std::rc::Rc;

use faultline_lab_kit::cluster::TimeSeries;
use faultline_model::protocols::membership::{Belief, Detector, Membership, MembershipViews, Message, Note, State};
use faultline_model::sim::closed_loop::ReplicaSnapshot;
use faultline_model::sim::trace::{DeliveryStatus, EventKind, MessageRecord, Payload, Trace};
use faultline_model::sim::world::run_watched;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;

use crate::settings::MembershipConfig;

/// A message between two servers.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Hop {
    pub from: u8,
    pub to: u8,
    pub record: MessageRecord,
}

impl Hop {
    fn new(record: &MessageRecord) -> Option<Hop> {
        let (Endpoint::Replica(from), Endpoint::Replica(to)) = (record.from, record.to) else { return None };
        Some(Hop { from, to, record: *record })
    }

    pub fn arrival(&self) -> Option<Tick> {
        if self.record.status == DeliveryStatus::Delivered { self.record.ended } else { None }
    }

    /// Returns when the message arrives, or would have.
    pub fn end(&self) -> Tick {
        self.arrival().unwrap_or(self.record.due)
    }

    pub fn is_lost(&self, at: Tick) -> bool {
        !matches!(self.record.status, DeliveryStatus::Delivered | DeliveryStatus::InFlight) && self.record.due <= at
    }
}

/// The role of a message in a probe.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Leg {
    Ping,
    /// The request for an indirect probe.
    Request,
    Ack,
}

/// One server's check of another, with its indirect probes.
pub struct Probe {
    pub by: u8,
    pub about: u8,
    pub start: Tick,
    /// When an ack arrived, or else when the time for one ran out.
    pub end: Tick,
    pub is_answered: bool,
    /// In the order sent.
    pub legs: Vec<(Leg, Hop)>,
}

impl Probe {
    /// Returns the servers that have been asked for an indirect probe by `at`.
    pub fn helpers(&self, at: Tick) -> Vec<u8> {
        let requests = self.legs.iter().filter(|(leg, hop)| *leg == Leg::Request && hop.record.sent <= at);
        let mut helpers: Vec<u8> = requests.map(|(_, hop)| hop.to).collect();
        helpers.sort_unstable();
        helpers
    }
}

/// A message that changed what its receiver believes about a server, or that made that server refute it.
pub struct Rumour {
    pub hop: Hop,
    pub about: u8,
    pub state: State,
    pub incarnation: u16,
}

impl Rumour {
    pub fn is_same_news(&self, other: &Rumour) -> bool {
        (self.about, self.state, self.incarnation) == (other.about, other.state, other.incarnation)
    }
}

pub struct ClusterRecord {
    pub protocol: Membership,
    pub views: Rc<MembershipViews>,
    /// Row-major, with a row per observer.
    beliefs: Vec<TimeSeries<Belief>>,
    /// In the order started.
    pub probes: Vec<Probe>,
    /// In the order received.
    pub rumours: Vec<Rumour>,
    /// In the order sent.
    pub heartbeats: Vec<Hop>,
    pub end: Tick,
}

/// Records what each server believes about the others during a run.
pub struct Beliefs {
    protocol: Membership,
    series: Vec<TimeSeries<Belief>>,
}

impl Beliefs {
    pub fn new(protocol: Membership) -> Beliefs {
        Beliefs { protocol, series: vec![TimeSeries::default(); usize::from(protocol.n).pow(2)] }
    }

    pub fn observe(&mut self, snapshot: &ReplicaSnapshot<Membership>) {
        let row = &mut self.series[usize::from(snapshot.replica) * usize::from(self.protocol.n)..];
        for (about, series) in (0..self.protocol.n).zip(row) {
            series.push(snapshot.at, self.protocol.belief(snapshot.state, about));
        }
    }

    pub fn finish(self, trace: &Trace<Membership>) -> ClusterRecord {
        let mut record = ClusterRecord {
            protocol: self.protocol,
            views: Rc::new(MembershipViews::from_trace(trace)),
            beliefs: self.series,
            probes: Vec::new(),
            rumours: Vec::new(),
            heartbeats: Vec::new(),
            end: trace.end,
        };
        record.read_messages(trace);
        record
    }
}

impl ClusterRecord {
    /// Runs a finite scenario.
    pub fn from_scenario(config: &MembershipConfig) -> ClusterRecord {
        let protocol = config.protocol();
        let mut beliefs = Beliefs::new(protocol);
        let run = run_watched(&protocol, &config.setup(), &mut |snapshot| beliefs.observe(snapshot));
        beliefs.finish(&run.trace)
    }

    /// Returns what `observer` believes about a server.
    pub fn belief(&self, observer: u8, about: u8, at: Tick) -> Belief {
        self.series(observer, about).at(at).copied().unwrap_or_default()
    }

    fn series(&self, observer: u8, about: u8) -> &TimeSeries<Belief> {
        &self.beliefs[usize::from(observer) * usize::from(self.protocol.n) + usize::from(about)]
    }

    /// Returns the round of gossip in which a rumour was sent, counted from 1 since any server first believed it.
    pub fn round_of(&self, rumour: &Rumour) -> u64 {
        let Detector::Swim(swim) = self.protocol.detector else { return 1 };
        let first_beliefs = (0..self.protocol.n).filter_map(|observer| self.first_believed(observer, rumour));
        let origin = first_beliefs.min().unwrap_or_default();
        let sent = rumour.hop.record.sent;
        let by_clock = sent.0.saturating_sub(origin.0) / swim.gossip.0 + 1;

        // News that rides on a probe can be passed on within the round in which it arrived.
        let mut to_sender = self.rumours.iter().filter(|it| it.hop.to == rumour.hop.from);
        let source = to_sender.find(|it| it.hop.record.sent < sent && it.is_same_news(rumour));
        let by_source = source.map_or(1, |source| self.round_of(source) + 1);
        by_clock.max(by_source)
    }

    /// Returns when an observer first believed what a rumour says.
    fn first_believed(&self, observer: u8, rumour: &Rumour) -> Option<Tick> {
        let series = self.series(observer, rumour.about);
        let mut beliefs = series.times().zip(series.values());
        let (at, _) = beliefs.find(|(_, it)| it.state == rumour.state && it.incarnation == rumour.incarnation)?;
        Some(at)
    }

    fn read_messages(&mut self, trace: &Trace<Membership>) {
        let messages = peer_messages(trace);
        let mut probe_of = vec![None; messages.len()];
        let mut last_delivered: Option<Delivery> = None;

        for event in &trace.events {
            match event.kind {
                EventKind::Delivered(id) => {
                    let index = id.0 as usize;
                    last_delivered = messages[index].map(|(hop, message)| Delivery { index, hop, message });
                }
                EventKind::Sent(id) => {
                    let Some((hop, message)) = messages[id.0 as usize] else { continue };
                    let cause = last_delivered.filter(|it| it.is_being_handled(hop.from, event.at));
                    let cause = cause.map(|it| (it.message, probe_of[it.index]));
                    probe_of[id.0 as usize] = self.add_sent(hop, message, cause);
                }
                EventKind::Noted { replica, note } => {
                    if let Some(cause) = last_delivered.filter(|it| it.is_being_handled(replica, event.at)) {
                        self.rumours.extend(rumour(&trace.notes[note as usize], cause.hop, cause.message));
                    }
                }
                _ => {}
            }
        }
    }

    /// Files a message, and returns the index of its probe. `cause` is the message that it answers, with its probe.
    fn add_sent(&mut self, hop: Hop, message: &Message, cause: Option<(&Message, Option<usize>)>) -> Option<usize> {
        let (leg, index) = match (message, cause) {
            (Message::Gossip(_), _) => return None,
            (Message::Heartbeat, _) => {
                self.heartbeats.push(hop);
                return None;
            }
            (Message::Ping { .. }, Some((Message::PingReq { .. }, probe))) => (Leg::Ping, probe?),
            (Message::Ping { .. }, _) => (Leg::Ping, self.start_probe(hop)),
            (Message::PingReq { .. }, _) => (Leg::Request, self.probes.iter().rposition(|probe| probe.by == hop.from)?),
            (Message::Ack { .. }, _) => (Leg::Ack, cause?.1?),
        };
        let probe = &mut self.probes[index];
        probe.legs.push((leg, hop));
        let answer = hop.arrival().filter(|arrival| leg == Leg::Ack && hop.to == probe.by && *arrival < probe.end);
        if let Some(arrival) = answer {
            probe.end = arrival;
            probe.is_answered = true;
        }
        Some(index)
    }

    fn start_probe(&mut self, ping: Hop) -> usize {
        let start = ping.record.sent;
        let end = start + self.protocol.interval;
        self.probes.push(Probe { by: ping.from, about: ping.to, start, end, is_answered: false, legs: Vec::new() });
        self.probes.len() - 1
    }
}

/// A delivered message between servers, with its index in the trace.
#[derive(Clone, Copy)]
struct Delivery<'a> {
    index: usize,
    hop: Hop,
    message: &'a Message,
}

impl Delivery<'_> {
    fn is_being_handled(&self, replica: u8, at: Tick) -> bool {
        self.hop.to == replica && self.hop.arrival() == Some(at)
    }
}

/// Returns each message of a trace if it is between servers, and otherwise `None`.
fn peer_messages(trace: &Trace<Membership>) -> Vec<Option<(Hop, &Message)>> {
    let messages = trace.messages_with_payloads().map(|(record, payload)| match payload {
        Payload::Peer(message) => Some((Hop::new(record)?, message)),
        _ => None,
    });
    messages.collect()
}

/// Returns the news in `message` that its receiver has noted.
fn rumour(note: &Note, hop: Hop, message: &Message) -> Option<Rumour> {
    let update = message.updates().iter().find(|update| match *note {
        Note::StateChanged { about, state, .. } => (update.about, update.state) == (about, state),
        Note::Refutes { .. } => update.about == hop.to && update.state != State::Alive,
        Note::IndirectProbe { .. } => false,
    })?;
    Some(Rumour { hop, about: update.about, state: update.state, incarnation: update.incarnation })
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    fn records() -> impl Iterator<Item = ClusterRecord> {
        let faults = ["loss=20&do=", "do=900 crash r3;9000 restart r3", "do=0 partition r0 | r3", "do=700 slow r3 900"];
        let queries = faults.into_iter().flat_map(|it| (1..=5).map(move |seed| format!("servers=6&seed={seed}&{it}")));
        queries.map(|query| ClusterRecord::from_scenario(&scene::parse(&query)))
    }

    #[test]
    fn a_server_raises_a_suspicion_only_when_its_probe_has_failed() {
        let mut n_suspicions = 0;
        for record in records() {
            for change in record.views.changes.iter().filter(|it| it.is_own && it.state == State::Suspected) {
                let is_cause = |probe: &Probe| {
                    (probe.by, probe.about, probe.end) == (change.replica, change.about, change.at)
                        && !probe.is_answered
                };
                let is_own_echo = |rumour: &Rumour| rumour.hop.arrival() == Some(change.at);
                assert!(record.probes.iter().any(is_cause) || record.rumours.iter().any(is_own_echo), "{change:?}");
                n_suspicions += 1;
            }
        }
        assert!(n_suspicions > 20);
    }

    #[test]
    fn the_beliefs_agree_with_the_views_that_the_report_uses() {
        for record in records() {
            for change in &record.views.changes {
                let expected = record.views.at(change.at)[usize::from(change.replica * 6 + change.about)];
                assert_eq!(record.belief(change.replica, change.about, change.at).state, expected, "{change:?}");
            }
        }
    }
}

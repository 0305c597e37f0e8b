//! Simulates the home page demo's stale-read scenario and extracts its messages and values.

use faultline_model::protocols::leaderless::{Leaderless, Message, Version};
use faultline_model::sim::history::{Operation, Outcome, Value};
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::scenario::parse_steps;
use faultline_model::sim::trace::{DeliveryStatus, MessageRecord, Payload, Trace};
use faultline_model::sim::world::{Setup, run};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;

/// The servers, `A`, `B` and `C`.
pub const SERVERS: u8 = 3;
/// How long a client would wait.
pub const TIMEOUT: Tick = Tick::from_millis(60);
/// The coordinators of Ana and Ben.
const COORDINATORS: [u8; 2] = [SERVERS, SERVERS + 1];
/// The time of Ana's write. Before it, every server receives the old value.
const BEGIN: Tick = Tick::from_millis(100);

/// Indices among the run's operations. The first one writes the old value.
const ANAS_WRITE: usize = 1;
const BENS_READ: usize = 2;
/// How long the run goes on after Ben's read.
const LEAD_OUT: Tick = Tick::from_millis(8);

/// The user's choices in the demo.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DemoSettings {
    /// Whether the link between Ana and C is partitioned just after she writes.
    pub is_partitioned: bool,
    /// The read quorum.
    pub r: u8,
}

/// A client of the demo.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Client {
    Ana,
    Ben,
}

/// The type and payload of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MessageKind {
    /// A request to store this value.
    Write(i64),
    /// A write acknowledgement.
    Ack,
    /// A read request.
    Read,
    /// The reply to a read.
    Reply(i64),
}

/// A message between a client and a server.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Hop {
    pub client: Client,
    pub server: u8,
    pub kind: MessageKind,
    pub sent: Tick,
    pub arrives: Tick,
    pub is_lost: bool,
}

/// Everything that the demo displays.
#[derive(Debug, Clone, PartialEq)]
pub struct DemoRun {
    pub settings: DemoSettings,
    pub hops: Vec<Hop>,
    /// Each server's values, with the time at which each was stored.
    stored: Vec<Vec<(Tick, i64)>>,
    /// When Ana's write was acknowledged.
    pub acked_at: Option<Tick>,
    /// When Ben's read began.
    pub read_at: Tick,
    /// When Ben's read returned, and its value.
    pub read_result: Option<(Tick, i64)>,
    pub end: Tick,
}

impl DemoSettings {
    /// When the link is partitioned.
    pub const PARTITION_AT: Tick = Tick::from_millis(6);

    fn steps(self) -> String {
        let partition = if self.is_partitioned { "106 partition r3 | r2;" } else { "" };
        // Ben is close to C, so the others take longer to reply.
        format!("0 write c0 r3 x=1;100 write c0 r3 x=2;{partition}150 slow r0 15;150 slow r1 5;150 read c1 r4 x")
    }
}

impl DemoRun {
    /// Simulates the scenario.
    pub fn simulate(scenario: DemoSettings) -> DemoRun {
        let protocol = Leaderless { spares: 2, timeout: TIMEOUT, ..Leaderless::new(SERVERS, scenario.r, 2) };
        let latency =
            faultline_model::sim::latency::Latency::Uniform { min: Tick::from_millis(10), max: Tick::from_millis(15) };
        let setup = Setup {
            seed: 2,
            n_replicas: protocol.n_replicas(),
            n_clients: 2,
            network: NetworkSetup { latency, ..NetworkSetup::default() },
            steps: parse_steps(&scenario.steps()).0,
            ..Setup::default()
        };
        DemoRun::from_trace(scenario, &run(&protocol, &setup).trace)
    }

    fn from_trace(scenario: DemoSettings, trace: &Trace<Leaderless>) -> DemoRun {
        let mut hops: Vec<Hop> = Vec::new();
        let mut stored: Vec<Vec<(Tick, i64)>> = vec![Vec::new(); SERVERS.into()];
        for (record, payload) in trace.messages.iter().zip(&trace.payloads) {
            let Some(hop) = to_hop(record, payload) else { continue };
            if let MessageKind::Write(value) = hop.kind
                && !hop.is_lost
            {
                stored[usize::from(hop.server)].push((hop.arrives, value));
            }
            if record.sent >= BEGIN {
                hops.push(hop);
            }
        }
        keep_read_quorum(&mut hops, scenario.r);

        let acked_write = trace.operations.get(ANAS_WRITE).filter(|write| write.outcome.is_done());
        let acked_at = acked_write.and_then(|write| write.returned).map(since);

        let read = trace.operations.get(BENS_READ);
        let read_at = read.map_or(Tick::ZERO, |read| since(read.invoked));
        let read_result = read.and_then(read_result);
        let end = read_result.map_or(read_at, |(at, _)| at) + LEAD_OUT;
        DemoRun { settings: scenario, hops, stored, acked_at, read_at, read_result, end }
    }

    /// Returns a server's value at `at`.
    pub fn value(&self, server: u8, at: Tick) -> i64 {
        let stored = self.stored[usize::from(server)].iter().filter(|(from, _)| *from <= at);
        stored.map(|(_, value)| *value).max().unwrap_or_default()
    }

    /// Returns the newest value on any server at `at`.
    pub fn newest(&self, at: Tick) -> i64 {
        (0..SERVERS).map(|server| self.value(server, at)).max().unwrap_or_default()
    }

    /// Returns whether Ben's read was stale.
    pub fn is_stale(&self) -> bool {
        let newest = self.newest(self.read_at);
        self.acked_at.is_some_and(|at| at < self.read_at) && self.read_result.is_some_and(|(_, value)| value < newest)
    }

    /// Returns the text alternative of the drawing at `at`.
    pub fn sentence(&self, at: Tick) -> String {
        let names = ["A", "B", "C"].iter().zip(0..);
        let servers = names.map(|(name, server)| format!("Server {name} holds {}.", self.value(server, at)));
        let mut sentence = servers.collect::<Vec<_>>().join(" ");
        if self.settings.is_partitioned && at >= DemoSettings::PARTITION_AT {
            sentence += " The cable between Ana and C is cut.";
        }
        if self.acked_at.is_some_and(|saved| saved <= at) {
            sentence += " Ana was told that her 2 is saved.";
        }
        if let Some((_, value)) = self.read_result.filter(|(got, _)| *got <= at) {
            sentence += &format!(" Ben got {value}.");
        }
        sentence
    }
}

/// Converts a message between a coordinator and a server, if it is of a kind that the demo shows.
fn to_hop(record: &MessageRecord, payload: &Payload<Message>) -> Option<Hop> {
    let (Endpoint::Replica(from), Endpoint::Replica(to)) = (record.from, record.to) else { return None };
    let kind = match payload {
        Payload::Peer(Message::Store { versions, .. }) => MessageKind::Write(number(versions)),
        Payload::Peer(Message::Stored { .. }) => MessageKind::Ack,
        Payload::Peer(Message::Fetch { .. }) => MessageKind::Read,
        Payload::Peer(Message::Fetched { versions, .. }) => MessageKind::Reply(number(versions)),
        _ => return None,
    };

    let (coordinator, server) = if from < SERVERS { (to, from) } else { (from, to) };
    Some(Hop {
        client: if coordinator == COORDINATORS[0] { Client::Ana } else { Client::Ben },
        server,
        kind,
        sent: since(record.sent),
        arrives: since(record.due),
        is_lost: matches!(record.status, DeliveryStatus::Partitioned | DeliveryStatus::Lost),
    })
}

/// Returns when a read returned, and its value.
fn read_result(read: &Operation) -> Option<(Tick, i64)> {
    let Outcome::Done(seen) = &read.outcome else { return None };
    Some((since(read.returned?), Value::number(seen.first().map(|seen| &seen.value))))
}

/// Converts to time since [`BEGIN`], saturating at zero.
fn since(at: Tick) -> Tick {
    Tick(at.0.saturating_sub(BEGIN.0))
}

fn number(versions: &[Version]) -> i64 {
    Value::number(versions.first().map(|version| &version.value))
}

/// Keeps only the first `r` of Ben's requests to be answered, and their replies. The others do not affect the result.
fn keep_read_quorum(hops: &mut Vec<Hop>, r: u8) {
    let mut replies: Vec<(Tick, u8)> = Vec::new();
    for hop in hops.iter().filter(|hop| matches!(hop.kind, MessageKind::Reply(_)) && !hop.is_lost) {
        replies.insert(replies.partition_point(|(at, _)| *at <= hop.arrives), (hop.arrives, hop.server));
    }
    replies.truncate(r.into());
    let counted = |server| replies.iter().any(|(_, other)| *other == server);
    hops.retain(|hop| hop.client == Client::Ana || counted(hop.server));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(is_partitioned: bool, r: u8, expected: i64, is_stale: bool) {
        let run = DemoRun::simulate(DemoSettings { is_partitioned, r });
        assert_eq!((run.read_result.map(|(_, value)| value), run.is_stale()), (Some(expected), is_stale), "{run:#?}");
        assert!(run.acked_at.is_some_and(|at| at < run.read_at), "the write is acknowledged before the read starts");
    }

    #[test]
    fn read_is_stale_only_with_a_partition_and_r_1() {
        check(false, 1, 2, false);
        check(true, 1, 1, true);
        check(true, 2, 2, false);
    }

    #[test]
    fn the_partition_begins_while_the_write_is_in_flight() {
        let run = DemoRun::simulate(DemoSettings { is_partitioned: true, r: 1 });
        let lost: Vec<&Hop> = run.hops.iter().filter(|hop| hop.is_lost).collect();
        assert!(matches!(lost[..], [Hop { server: 2, kind: MessageKind::Write(2), .. }]), "{lost:?}");
        assert!(lost[0].sent < DemoSettings::PARTITION_AT && DemoSettings::PARTITION_AT < lost[0].arrives);
    }
}

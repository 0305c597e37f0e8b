//! Cluster membership and failure detection: SWIM, fixed-timeout heartbeats and the φ accrual detector.
//!
//! A run uses one of three detectors:
//!
//! - SWIM (Das, Gupta and Motivala 2002), with the rules and defaults of HashiCorp's memberlist. In each interval a
//!   node pings one other. Without an ack it requests indirect probes from a few helpers (`probe.rs`). It then suspects
//!   the target and gossips the suspicion (`gossip.rs`). A suspect that hears of it refutes it with a higher
//!   *incarnation* number. Otherwise it is declared dead when the suspicion times out.
//! - All-to-all heartbeats with a fixed timeout (`heartbeat.rs`).
//! - All-to-all heartbeats with the φ accrual detector, which measures how unlikely a silence is.
//!
//! [`MembershipViews`] derives from a trace which node declared which dead, when, and whether it was right.
//!
//! **Durable state:** the incarnation number. A restarted node increments it and announces that it is alive.
//!
//! Not modelled: joining and leaving, full state synchronisation, Lifeguard's local health awareness, the TCP fallback
//! probe and the message size limit.

pub mod formulas;
mod gossip;
mod heartbeat;
pub mod large_cluster;
mod message;
mod probe;
mod views;

pub use message::{MembershipUpdate, Message, Note};
pub use views::{CrashDetection, FalsePositive, MembershipViews, StateChange};

use crate::protocols::membership::formulas::{Intervals, phi_quantile, shortest_suspicion};
use crate::sim::history::Value;
use crate::sim::latency::Leg;
use crate::sim::protocol::{Outbox, Protocol, Request, StoredValue};
use crate::units::ids::OpId;
use crate::units::tick::Tick;
use gossip::Broadcast;
use heartbeat::HeartbeatStats;
use probe::{Probe, Relay};

/// Configuration of the membership protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Membership {
    /// Number of nodes, 2 to [`REPLICAS_MAX`](crate::units::ids::REPLICAS_MAX). Must equal the run's number of replicas.
    pub n: u8,
    pub detector: Detector,
    /// Probe or heartbeat interval.
    pub interval: Tick,
}

/// A failure detector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detector {
    Swim(Swim),
    /// All-to-all heartbeats. A node is declared dead after this much silence.
    Timeout(Tick),
    /// All-to-all heartbeats. A node is declared dead when φ reaches this threshold.
    Accrual {
        phi: u8,
        intervals: Intervals,
    },
}

/// SWIM parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Swim {
    /// Probe timeout: how long to wait for an ack before probing indirectly.
    pub timeout: Tick,
    /// Number of indirect probes.
    pub n_helpers: u8,
    /// A suspicion lasts at least this many intervals, and longer with more than ten nodes.
    pub suspicion_multiplier: u8,
    /// Gossip interval.
    pub gossip: Tick,
    /// Gossip fan-out: the number of nodes contacted per interval.
    pub fanout: u8,
}

impl Default for Swim {
    /// Returns memberlist's LAN defaults.
    fn default() -> Swim {
        Swim {
            timeout: Tick::from_millis(500),
            n_helpers: 3,
            suspicion_multiplier: 4,
            gossip: Tick::from_millis(200),
            fanout: 3,
        }
    }
}

/// A node's status in another node's membership view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    #[default]
    Alive,
    Suspected,
    Dead,
}

/// What one node believes about a member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Belief {
    pub state: State,
    /// The member's highest incarnation that the node has accepted.
    pub incarnation: u16,
    /// `None` unless the member is suspected.
    pub suspicion: Option<Suspicion>,
}

/// The timer of a suspicion, by the clock of the node that has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Suspicion {
    pub since: Tick,
    /// When the suspect will be declared dead. Confirmations by other nodes bring this forward.
    pub until: Tick,
}

/// A node's state.
#[derive(Clone, Debug)]
pub struct Replica {
    id: u8,
    /// Durable: its incarnation number.
    incarnation: u16,
    /// Durable: whether it has been up before.
    has_started: bool,
    members: Vec<Member>,
    /// The remaining probe targets of this round, last first.
    probe_order: Vec<u8>,
    probe: Option<Probe>,
    n_probes: u32,
    relays: Vec<Relay>,
    broadcasts: Vec<Broadcast>,
    /// The accrual detector's threshold, precomputed from φ.
    accrual_threshold: u64,
}

/// One entry of a node's membership view.
#[derive(Clone, Copy, Debug, Default)]
struct Member {
    state: State,
    incarnation: u16,
    /// Bitmask of the nodes known to suspect this member.
    accusers: u32,
    /// Local time of the last state change.
    since: Tick,
    /// Incremented on each state change and heartbeat, which invalidates older timers.
    timer_epoch: u32,
    heartbeats: HeartbeatStats,
}

/// A timer of the membership protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Time to probe the next node.
    Probe,
    /// Probe timeout for the ping with this sequence number.
    ProbeTimeout(u32),
    /// Time to gossip.
    Gossip,
    /// Suspicion or heartbeat timeout for the node `about`. It is ignored if `alarm` is no longer that member's timer
    /// epoch.
    SuspicionTimeout { about: u8, alarm: u32 },
    /// Time to send heartbeats.
    Heartbeat,
}

impl Membership {
    /// Creates `n` SWIM nodes with memberlist's defaults.
    pub fn new(n: u8) -> Membership {
        Membership { n, detector: Detector::Swim(Swim::default()), interval: Tick::SECOND }
    }

    /// Returns what a node believes about a member, which may be the node itself.
    ///
    /// # Panics
    /// If there is no such member.
    pub fn belief(&self, replica: &Replica, about: u8) -> Belief {
        if about == replica.id {
            return Belief { incarnation: replica.incarnation, ..Belief::default() };
        }
        let member = &replica.members[usize::from(about)];
        let suspicion = match &self.detector {
            Detector::Swim(swim) if member.state == State::Suspected => {
                Some(Suspicion { since: member.since, until: self.suspicion_end(member, swim) })
            }
            _ => None,
        };
        Belief { state: member.state, incarnation: member.incarnation, suspicion }
    }

    /// Returns the minimum suspicion timeout.
    fn min_suspicion_timeout(&self, swim: &Swim) -> Tick {
        shortest_suspicion(swim.suspicion_multiplier, self.n.into(), self.interval)
    }
}

impl Replica {
    /// Discards the volatile state.
    fn reset(&mut self) {
        self.members.fill(Member::default());
        self.probe_order.clear();
        self.relays.clear();
        self.broadcasts.clear();
        self.probe = None;
    }

    /// Sets a member's state and invalidates its timers.
    fn set_state(&mut self, about: u8, state: State, clock: Tick) -> &mut Member {
        let member = &mut self.members[usize::from(about)];
        member.state = state;
        member.since = clock;
        member.accusers = 0;
        member.timer_epoch += 1;
        member
    }
}

impl Protocol for Membership {
    type Message = Message;
    type Note = Note;
    type Timer = Timer;
    type Replica = Replica;

    fn replica(&self, id: u8) -> Replica {
        Replica {
            id,
            incarnation: 0,
            has_started: false,
            members: vec![Member::default(); self.n.into()],
            probe_order: Vec::new(),
            probe: None,
            n_probes: 0,
            relays: Vec::new(),
            broadcasts: Vec::new(),
            accrual_threshold: match self.detector {
                Detector::Accrual { phi, intervals } => phi_quantile(phi, intervals),
                _ => 0,
            },
        }
    }

    /// Starts the timers at random offsets, so that nodes do not all probe at once.
    fn on_start(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let first = Tick(out.draw(self.interval.0));
        let Detector::Swim(swim) = self.detector else {
            out.background(first, Timer::Heartbeat);
            return self.start_monitoring(replica, out);
        };
        out.background(first, Timer::Probe);
        let first = Tick(out.draw(swim.gossip.0));
        out.background(first, Timer::Gossip);
        if std::mem::replace(&mut replica.has_started, true) {
            replica.incarnation = replica.incarnation.saturating_add(1);
            self.broadcast_alive(replica);
        }
    }

    /// Does nothing: membership nodes have no clients.
    fn on_request(&self, _: &mut Replica, _: &Request, _: &mut Outbox<Self>) {}

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        let Detector::Swim(swim) = &self.detector else { return self.on_heartbeat(replica, from, out) };
        message.updates().iter().for_each(|update| self.apply_update(replica, swim, *update, out));
        match message {
            Message::Ping { number, .. } => {
                let news = self.piggyback_for(replica, from);
                out.send(from, Message::Ack { number: *number, news });
            }
            Message::Ack { number, .. } => self.on_ack(replica, *number, out),
            Message::PingReq { number, about, .. } => self.relay(replica, from, (*number, *about), out),
            Message::Gossip(_) | Message::Heartbeat => {}
        }
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        match (timer, &self.detector) {
            (Timer::SuspicionTimeout { about, alarm }, _)
                if replica.members[usize::from(about)].timer_epoch == alarm =>
            {
                self.declare_dead(replica, about, out);
            }
            (Timer::Probe, Detector::Swim(swim)) => self.probe_next(replica, swim, out),
            (Timer::ProbeTimeout(number), Detector::Swim(swim)) => self.probe_indirectly(replica, swim, number, out),
            (Timer::Gossip, Detector::Swim(swim)) => self.gossip(replica, swim, out),
            (Timer::Heartbeat, _) => self.send_heartbeats(out),
            _ => {}
        }
    }

    fn on_crash(&self, replica: &mut Replica) {
        replica.reset();
    }

    fn is_routine(message: &Message) -> bool {
        !matches!(message, Message::PingReq { .. })
    }

    fn leg(message: &Message) -> Leg {
        match message {
            Message::Ack { .. } => Leg::Ack,
            _ => Leg::Write,
        }
    }

    /// Returns the members that the node considers suspect or dead, since these nodes store no data.
    fn holdings(&self, replica: &Replica) -> Vec<StoredValue> {
        let entry = |(about, member): (usize, &Member)| {
            let key = format!("r{about}").parse().ok()?;
            let value = match member.state {
                State::Alive => return None,
                State::Suspected => "suspect",
                State::Dead => "dead",
            };
            let value = Value::Word(value.parse().ok()?);
            let about = format!("sign of life {}", member.incarnation);
            Some(StoredValue { key, value, write: OpId(0), about, is_hint: false })
        };
        replica.members.iter().enumerate().filter_map(entry).collect()
    }
}

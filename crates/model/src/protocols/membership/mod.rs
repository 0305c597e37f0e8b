//! Who belongs to the cluster: nodes notice that one of them is silent, and tell each other.
//!
//! Three detectors, of which a run has one:
//!
//! - SWIM (Das, Gupta and Motivala 2002) with the rules and the defaults of HashiCorp's memberlist. In each interval a
//!   node asks one other: are you there? If no answer comes, it has some helpers ask as well ([`probe`]). Then it
//!   suspects the node, and the news spreads by gossip ([`gossip`]). A suspect that hears of it objects with a higher
//!   number, its *incarnation*. Otherwise it is declared dead when the suspicion has lasted long enough.
//! - Heartbeats from everybody to everybody, with one time-out ([`beats`]).
//! - The same, where φ says how unusual a silence is.
//!
//! [`Beliefs`] reads off a run who took whom for dead, when, and whether that was right.
//!
//! **What is durable.** The incarnation. A node that comes back after a crash raises it and says that it is alive.
//!
//! Left out: joining and leaving, the exchange of whole member lists, Lifeguard's doubts of a node about itself, the
//! second try over TCP, and the limit on the size of a message.

mod gossip;
mod heartbeat;
pub mod large_cluster;
mod message;
mod probe;
mod views;

pub use message::{Message, News, Note};
pub use views::{Alarm, Beliefs, Change, Death};

pub use crate::deprecated::in_protocols_membership::*;
use crate::history::Value;
use crate::ids::OpId;
use crate::maths::latency::Leg;
use crate::maths::membership::{Intervals, shortest_suspicion, surprise};
use crate::protocol::{Holding, Outbox, Protocol, Request};
use crate::tick::Tick;
use gossip::Rumour;
use heartbeat::Watch;
use probe::{Probe, Relay};

/// The protocol's configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Membership {
    /// Nodes, 2 to [`REPLICAS_MAX`](crate::ids::REPLICAS_MAX), all that the run has.
    pub n: u8,
    pub detector: Detector,
    /// How often a node asks another one, or sends its heartbeats.
    pub interval: Tick,
}

/// How nodes notice a silence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detector {
    Swim(Swim),
    /// Everybody listens to everybody, and takes for dead who was silent for so long.
    TimeOut(Tick),
    /// The same, with the silence at which φ has this value.
    Accrual {
        phi: u8,
        intervals: Intervals,
    },
}

/// What SWIM is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Swim {
    /// How long an answer may take until the helpers are asked.
    pub timeout: Tick,
    pub n_helpers: u8,
    /// A suspicion lasts at least this many intervals, and longer in a cluster of more than ten nodes.
    pub patience: u8,
    /// How often a node that has news tells some others.
    pub gossip: Tick,
    /// How many it tells each time.
    pub n_told: u8,
}

impl Default for Swim {
    /// What memberlist does in a local network.
    fn default() -> Swim {
        Swim { timeout: Tick(500_000), n_helpers: 3, patience: 4, gossip: Tick(200_000), n_told: 3 }
    }
}

/// What a node believes of another one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    #[default]
    Alive,
    Suspected,
    Dead,
}

/// A node.
#[derive(Clone, Debug)]
pub struct Replica {
    id: u8,
    /// Durable: the number of its last sign of life.
    incarnation: u16,
    /// Durable: whether it has been up before.
    has_started: bool,
    members: Vec<Member>,
    /// Whom it has still to ask before it begins anew, the last one first.
    order: Vec<u8>,
    probe: Option<Probe>,
    n_probes: u32,
    relays: Vec<Relay>,
    rumours: Vec<Rumour>,
    /// How unusual a silence may be, for the accrual detector.
    surprise: u64,
}

/// What a node knows of another one.
#[derive(Clone, Copy, Debug, Default)]
struct Member {
    state: State,
    incarnation: u16,
    /// A bit for each node that is known to suspect it.
    accusers: u32,
    /// When the state changed, by the node's own clock.
    since: Tick,
    /// Changes with the state, and with each heartbeat: an older timer means nothing.
    alarm: u32,
    watch: Watch,
}

/// What a timer is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The next node is to be asked.
    Probe,
    /// The answer to the question with that number is late.
    Late(u32),
    /// Some others are to be told the news.
    Gossip,
    /// A suspicion has lasted long enough, or a heartbeat is missing.
    Verdict { about: u8, alarm: u32 },
    /// The next heartbeats are due.
    Beat,
}

impl Membership {
    /// `n` nodes with memberlist's defaults.
    pub fn new(n: u8) -> Membership {
        Membership { n, detector: Detector::Swim(Swim::default()), interval: Tick::SECOND }
    }

    /// How long a suspicion lasts at least.
    fn shortest(&self, swim: &Swim) -> Tick {
        shortest_suspicion(swim.patience, self.n.into(), self.interval)
    }
}

impl Replica {
    /// Forgets what it knows of the others.
    fn forget(&mut self) {
        self.members.fill(Member::default());
        self.order.clear();
        self.relays.clear();
        self.rumours.clear();
        self.probe = None;
    }

    /// Changes what it believes of a node; timers for the old state mean nothing any more.
    fn believe(&mut self, about: u8, state: State, clock: Tick) -> &mut Member {
        let member = &mut self.members[usize::from(about)];
        (member.state, member.since, member.accusers) = (state, clock, 0);
        member.alarm += 1;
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
            order: Vec::new(),
            probe: None,
            n_probes: 0,
            relays: Vec::new(),
            rumours: Vec::new(),
            surprise: match self.detector {
                Detector::Accrual { phi, intervals } => surprise(phi, intervals),
                _ => 0,
            },
        }
    }

    /// Nodes begin at different times, so that they do not ask all at once.
    fn on_start(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let first = Tick(out.draw(self.interval.0));
        let Detector::Swim(swim) = self.detector else {
            out.background(first, Timer::Beat);
            return self.begin_to_watch(replica, out);
        };
        out.background(first, Timer::Probe);
        let first = Tick(out.draw(swim.gossip.0));
        out.background(first, Timer::Gossip);
        if std::mem::replace(&mut replica.has_started, true) {
            replica.incarnation = replica.incarnation.saturating_add(1);
            self.say_alive(replica);
        }
    }

    /// No client asks anything of these nodes.
    fn on_request(&self, _: &mut Replica, _: &Request, _: &mut Outbox<Self>) {}

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        let Detector::Swim(swim) = &self.detector else { return self.on_beat(replica, from, out) };
        message.news().iter().for_each(|news| self.hear(replica, swim, *news, out));
        match message {
            Message::Ping { number, .. } => {
                let news = self.news_for(replica, from);
                out.send(from, Message::Ack { number: *number, news });
            }
            Message::Ack { number, .. } => self.on_ack(replica, *number, out),
            Message::Try { number, about, .. } => self.relay(replica, from, (*number, *about), out),
            Message::Gossip(_) | Message::Beat => {}
        }
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        match (timer, &self.detector) {
            (Timer::Verdict { about, alarm }, _) if replica.members[usize::from(about)].alarm == alarm => {
                self.declare_dead(replica, about, out);
            }
            (Timer::Probe, Detector::Swim(swim)) => self.ask_next(replica, swim, out),
            (Timer::Late(number), Detector::Swim(swim)) => self.ask_helpers(replica, swim, number, out),
            (Timer::Gossip, Detector::Swim(swim)) => self.tell_some(replica, swim, out),
            (Timer::Beat, _) => self.beat(out),
            _ => {}
        }
    }

    fn on_crash(&self, replica: &mut Replica) {
        replica.forget();
    }

    fn is_routine(message: &Message) -> bool {
        !matches!(message, Message::Try { .. })
    }

    fn leg(message: &Message) -> Leg {
        match message {
            Message::Ack { .. } => Leg::Ack,
            _ => Leg::Write,
        }
    }

    /// These nodes hold no data: it says whom a node takes for something else than alive.
    fn holdings(&self, replica: &Replica) -> Vec<Holding> {
        let held = |(about, member): (usize, &Member)| {
            let key = format!("r{about}").parse().ok()?;
            let value = match member.state {
                State::Alive => return None,
                State::Suspected => "suspect",
                State::Dead => "dead",
            };
            let value = Value::Word(value.parse().ok()?);
            let about = format!("sign of life {}", member.incarnation);
            Some(Holding { key, value, write: OpId(0), about, is_hint: false })
        };
        replica.members.iter().enumerate().filter_map(held).collect()
    }
}

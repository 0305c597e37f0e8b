//! Messages and log notes of the membership protocol.

use std::fmt;
use std::rc::Rc;

use super::State;

/// A message between nodes. All except heartbeats piggyback membership updates in `news`.
#[derive(Clone, Debug)]
pub enum Message {
    /// A probe, with the sender's sequence number.
    Ping {
        number: u32,
        news: Rc<[MembershipUpdate]>,
    },
    /// The reply to a `Ping`.
    Ack {
        number: u32,
        news: Rc<[MembershipUpdate]>,
    },
    /// Asks the receiver to probe `about` on the sender's behalf.
    PingReq {
        number: u32,
        about: u8,
        news: Rc<[MembershipUpdate]>,
    },
    Gossip(Rc<[MembershipUpdate]>),
    /// Heartbeat, for the detectors other than SWIM.
    Heartbeat,
}

/// A gossiped update of one node's status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MembershipUpdate {
    pub about: u8,
    pub state: State,
    /// The incarnation of `about` to which the update applies. A higher one wins.
    pub incarnation: u16,
    /// The node that originated the update.
    pub from: u8,
}

/// A node's observation or decision, for the event log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// The direct probe timed out, so the helpers were asked.
    IndirectProbe { about: u8, helpers: Vec<u8> },
    /// State change in the node's view. `source` is the update's originator, or `None` for the node itself.
    StateChanged { about: u8, state: State, source: Option<u8> },
    /// Refutation: the node learnt that it is considered suspect or dead, and announces that it is alive.
    Refutes { accuser: u8, incarnation: u16 },
}

impl Message {
    /// Returns the piggybacked updates.
    pub fn updates(&self) -> &[MembershipUpdate] {
        match self {
            Message::Ping { news, .. } | Message::Ack { news, .. } | Message::PingReq { news, .. } => news,
            Message::Gossip(news) => news,
            Message::Heartbeat => &[],
        }
    }
}

/// Lists updates only for gossip messages, not where they are piggybacked.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Ping { .. } => f.write_str("Ping"),
            Message::Ack { .. } => f.write_str("Ack"),
            Message::PingReq { about, .. } => write!(f, "Try r{about}"),
            Message::Heartbeat => f.write_str("Heartbeat"),
            Message::Gossip(news) => {
                f.write_str("News")?;
                news.iter()
                    .enumerate()
                    .try_for_each(|(nth, update)| write!(f, "{} {update}", if nth == 0 { "" } else { "," }))
            }
        }
    }
}

impl fmt::Display for MembershipUpdate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let MembershipUpdate { about, incarnation, .. } = self;
        write!(f, "r{about} {} ({incarnation})", self.state)
    }
}

impl fmt::Display for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            State::Alive => "alive",
            State::Suspected => "suspected",
            State::Dead => "dead",
        })
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::IndirectProbe { about, helpers } => {
                write!(f, "gets no answer from r{about}, and asks")?;
                for (nth, helper) in helpers.iter().enumerate() {
                    write!(f, "{} r{helper}", if nth == 0 { "" } else { "," })?;
                }
                f.write_str(" to try")
            }
            Note::StateChanged { about, state: State::Alive, .. } => write!(f, "hears that r{about} is alive"),
            Note::StateChanged { about, state: State::Suspected, source: None } => write!(f, "suspects r{about}"),
            Note::StateChanged { about, state: State::Dead, source: None } => write!(f, "declares r{about} dead"),
            Note::StateChanged { about, state: State::Suspected, source: Some(other) } => {
                write!(f, "hears that r{other} suspects r{about}")
            }
            Note::StateChanged { about, state: State::Dead, source: Some(other) } => {
                write!(f, "hears that r{other} declared r{about} dead")
            }
            Note::Refutes { accuser, incarnation } => {
                write!(f, "hears what r{accuser} says, and objects: alive, number {incarnation}")
            }
        }
    }
}

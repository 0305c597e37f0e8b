//! The three lanes at one instant. The picture, its text alternative, the caption and the scorecard all read it.

use faultline_lab_kit::layout::Outcomes;
use faultline_model::protocols::versions::Conflicts;
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::sim::protocol::StoredValue;
use faultline_model::units::ids::{OpId, ShortStr};
use faultline_model::units::tick::Tick;

use crate::run::Family;
use crate::run::arrows::Arrow;
use crate::run::comparison::Comparison;
use crate::run::faults::Faults;
use crate::run::lane::{Lane, LossCause, Request};

/// The whole picture at one time.
pub struct ComparisonFrame<'a> {
    pub faults: Faults,
    pub lanes: [LaneFrame<'a>; 3],
    /// The time that a message takes to another data centre, roughly.
    pub hop: Tick,
}

pub struct LaneFrame<'a> {
    pub family: Family,
    pub servers: [Server; 3],
    /// By data centre: the request of a client there to which something happened last.
    pub clients: [Option<Client<'a>>; 3],
    pub arrows: Vec<ArrowFrame>,
    /// The one request whose arrows are drawn. Of any other, only the messages in flight are.
    pub followed: Option<OpId>,
    /// The write that the first running server has stored last.
    pub last_write: Option<OpId>,
    pub conflicts: Conflicts,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Server {
    pub role: Role,
    /// The leadership term, in the single-leader design.
    pub term: Option<u16>,
    /// Oldest first.
    pub items: Vec<Item>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Down,
    Leader,
    /// A leader that has been replaced without knowing it.
    StaleLeader,
    Follower,
    Replica,
    /// It keeps conflicting writes side by side.
    Siblings,
    /// It serves the union of conflicting writes.
    Merged,
}

/// An item in a cart, or a key with its value.
#[derive(Debug, Clone, PartialEq)]
pub struct Item {
    pub label: String,
    pub write: OpId,
    pub client: u8,
    pub is_discarded: bool,
}

#[derive(Clone, Copy)]
pub struct Client<'a> {
    pub request: &'a Request,
    pub status: Status,
    pub waited: Tick,
    /// Whether the answer depends on a message to another data centre.
    pub waits_for_peer: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    Waiting,
    /// Waiting, while a question about the outcome is open.
    Unknown,
    Answered,
    StaleRead,
    Lost(LossCause),
    /// Without a quorum, and certainly without effect.
    Refused,
    /// Without a quorum, but perhaps with effect.
    Failed,
    TimedOut,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ArrowFrame {
    pub request: OpId,
    pub client: u8,
    pub from: u8,
    pub to: u8,
    pub is_awaited: bool,
    /// Whether its latest message is lost, or is going to be.
    pub is_lost: bool,
    /// Whether a message has got to its end.
    pub has_ended: bool,
    pub has_reply: bool,
    /// How far along it a message or its reply is, in thousandths.
    pub dot: Option<u64>,
}

impl Status {
    /// Returns the status of a request that has ended by `at`.
    fn of_ended(request: &Request, at: Tick) -> Status {
        if let Some(loss) = request.loss.filter(|loss| loss.at <= at) {
            return Status::Lost(loss.cause);
        }
        match request.operation.outcome {
            Outcome::Refused { .. } => Status::Refused,
            Outcome::Failed { .. } => Status::Failed,
            Outcome::TimedOut => Status::TimedOut,
            _ if request.is_stale_read => Status::StaleRead,
            _ => Status::Answered,
        }
    }

    pub fn is_failure(self) -> bool {
        matches!(self, Status::Refused | Status::Failed | Status::TimedOut)
    }

    pub fn is_anomaly(self) -> bool {
        matches!(self, Status::StaleRead | Status::Lost(_))
    }
}

impl<'a> ComparisonFrame<'a> {
    pub fn at(comparison: &'a Comparison, at: Tick, outcomes: Outcomes) -> ComparisonFrame<'a> {
        let lanes = comparison.lanes.each_ref().map(|lane| LaneFrame::at(lane, at, outcomes));
        ComparisonFrame { faults: comparison.lanes[0].faults_at(at), lanes, hop: comparison.hop }
    }
}

impl<'a> LaneFrame<'a> {
    fn at(lane: &'a Lane, at: Tick, outcomes: Outcomes) -> LaneFrame<'a> {
        let started = &lane.requests[..lane.requests.partition_point(|request| request.operation.invoked <= at)];
        let clients = [0, 1, 2].map(|site| {
            let local = started.iter().filter(|request| request.operation.client % 3 == site);
            local.max_by_key(|request| latest_news(request, at)).map(|request| Client::at(request, at, outcomes))
        });
        let mut arrows = Vec::new();
        for request in started {
            let is_shown = clients.iter().flatten().any(|client| std::ptr::eq(client.request, request));
            let frames = request.arrows.iter().filter_map(|arrow| ArrowFrame::at(arrow, &request.operation, at));
            arrows.extend(frames.filter(|arrow| is_shown || arrow.dot.is_some()));
        }
        let servers = [0, 1, 2].map(|server| Server::at(lane, server, at, &clients));
        let followed = followed(&clients, &arrows);

        let running = (0..3).find(|server| !lane.faults_at(at).is_down(*server));
        let last_write = running.and_then(|server| lane.stores.at(server, at).last()).map(|stored| stored.write);
        LaneFrame { family: lane.family, servers, clients, arrows, followed, last_write, conflicts: lane.conflicts }
    }

    pub fn has_role(&self, role: Role) -> bool {
        self.servers.iter().any(|server| server.role == role)
    }
}

/// Chooses the latest request with a message in flight, or else the latest that has failed, or else the latest.
fn followed(clients: &[Option<Client>; 3], arrows: &[ArrowFrame]) -> Option<OpId> {
    let in_flight = arrows.iter().filter(|arrow| arrow.dot.is_some()).map(|arrow| arrow.request).max();
    let at_rest = clients.iter().flatten().max_by_key(|client| (client.status.is_failure(), client.operation().id));
    in_flight.or(at_rest.map(|client| client.operation().id))
}

/// Returns when something last happened to a request. Of simultaneous news, a loss comes last.
fn latest_news(request: &Request, at: Tick) -> (Tick, bool) {
    let lost_at = request.loss.map(|loss| loss.at).filter(|lost_at| *lost_at <= at);
    let returned = request.operation.returned.filter(|returned| *returned <= at);
    (lost_at.or(returned).unwrap_or(request.operation.invoked), lost_at.is_some())
}

impl<'a> Client<'a> {
    pub fn at(request: &'a Request, at: Tick, outcomes: Outcomes) -> Client<'a> {
        let returned = request.operation.returned.filter(|returned| *returned <= at);
        let status = match returned {
            Some(_) => Status::of_ended(request, at),
            None if outcomes == Outcomes::Hidden => Status::Unknown,
            None => Status::Waiting,
        };
        let waited = returned.unwrap_or(at) - request.operation.invoked;
        Client { request, status, waited, waits_for_peer: request.waits_for_peer(at) }
    }

    pub fn operation(&self) -> &'a Operation {
        &self.request.operation
    }
}

impl ArrowFrame {
    fn at(arrow: &Arrow, request: &Operation, at: Tick) -> Option<ArrowFrame> {
        let sent = &arrow.trips[..arrow.trips.partition_point(|trip| trip.sent <= at)];
        let latest = sent.last()?;
        let share = |from: Tick, to: Tick| (at - from).0 * 1_000 / (to - from).0;
        let dot = match latest.replied {
            _ if at < latest.ended => Some(share(latest.sent, latest.ended)),
            Some(replied) if at < replied => Some(1_000 - share(latest.ended, replied)),
            _ => None,
        };
        let alike = || sent.iter().filter(|trip| trip.is_lost == latest.is_lost);
        Some(ArrowFrame {
            request: request.id,
            client: request.client,
            from: arrow.from,
            to: arrow.to,
            is_awaited: alike().any(|trip| trip.is_awaited),
            is_lost: latest.is_lost,
            has_ended: alike().any(|trip| trip.ended <= at),
            has_reply: alike().any(|trip| trip.replied.is_some_and(|replied| replied <= at)),
            dot,
        })
    }
}

impl Server {
    fn at(lane: &Lane, server: u8, at: Tick, clients: &[Option<Client>]) -> Server {
        let leadership = lane.leaderships.iter().find(|leader| leader.replica == server && leader.is_at(at));
        let term = if lane.family == Family::SingleLeader { leadership.map(|leader| leader.term) } else { None };
        let is_replaced =
            term.is_some_and(|term| lane.leaderships.iter().any(|other| other.term > term && other.from <= at));

        let role = if lane.faults_at(at).is_down(server) {
            Role::Down
        } else if let Some(role) = conflict_role(lane, lane.stores.at(server, at)) {
            role
        } else if lane.family == Family::Leaderless {
            Role::Replica
        } else if is_replaced {
            Role::StaleLeader
        } else if leadership.is_some() {
            Role::Leader
        } else {
            Role::Follower
        };
        Server { role, term, items: items_at(lane, server, at, clients) }
    }
}

/// Returns what a server does with two values of one key, if it has such.
fn conflict_role(lane: &Lane, stored: &[StoredValue]) -> Option<Role> {
    let pair = stored.windows(2).find(|pair| pair[0].key == pair[1].key)?;
    let is_mergeable = pair.iter().all(|it| matches!(it.value, Value::Set(_)));
    Some(if lane.conflicts == Conflicts::Merge && is_mergeable { Role::Merged } else { Role::Siblings })
}

/// Returns what a server stores and which of the `clients`' lost writes it has discarded, oldest first.
fn items_at(lane: &Lane, server: u8, at: Tick, clients: &[Option<Client>]) -> Vec<Item> {
    let stored = lane.stores.at(server, at).iter().flat_map(|value| items_of(lane, value));
    let discarded = clients
        .iter()
        .flatten()
        .filter(|client| has_discarded(lane, server, at, client))
        .map(|client| Item { is_discarded: true, ..Item::new(written(client.operation()), client.operation()) });

    let mut items: Vec<Item> = Vec::new();
    for item in stored.chain(discarded) {
        if !items.contains(&item) {
            items.insert(items.partition_point(|older| older.write <= item.write), item);
        }
    }
    items
}

fn has_discarded(lane: &Lane, server: u8, at: Tick, client: &Client) -> bool {
    matches!(client.status, Status::Lost(_))
        && client.request.loss.is_some_and(|loss| loss.had_it[usize::from(server)])
        && !lane.stores.has(server, at, client.operation())
}

impl Item {
    fn new(label: String, write: &Operation) -> Item {
        Item { label, write: write.id, client: write.client, is_discarded: false }
    }
}

/// Splits a stored value into items, each with the write that made it.
fn items_of(lane: &Lane, stored: &StoredValue) -> Vec<Item> {
    let last_write = &lane.requests[stored.write.0 as usize].operation;
    let Value::Set(items) = &stored.value else {
        return vec![Item::new(format!("{}={}", stored.key, stored.value), last_write)];
    };
    let item = |item: &ShortStr| {
        let mut operations = lane.requests.iter().map(|request| &request.operation);
        let add = operations.find(|it| it.key == stored.key && it.command == Command::Add(*item));
        Item::new(item.to_string(), add.unwrap_or(last_write))
    };
    items.iter().map(item).collect()
}

/// Names what a request is about: `milk`, `x=2` or `x`.
pub fn written(operation: &Operation) -> String {
    match &operation.command {
        Command::Add(item) => item.to_string(),
        Command::Write(value) => format!("{}={value}", operation.key),
        Command::Read | Command::Withdraw(_) | Command::Increment(_) => operation.key.to_string(),
    }
}

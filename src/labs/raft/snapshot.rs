//! The state that the Raft visualisation shows at one instant: each server's log and each client's latest response.

use faultline_model::history::{Command, Operation, Outcome};
use faultline_model::ids::{Endpoint, OpId};
use faultline_model::protocols::raft::{Entry, Note, Raft, Replica, Role, Why};
use faultline_model::tick::Tick;
use faultline_model::trace::EventKind;
use faultline_model::world::{Run, run_until};

use super::settings::RaftConfig;
use super::strings;
use crate::viz::avatar::Mood;
use crate::viz::cluster::state::ClusterState;

/// How long a server's election message stays visible.
const SAID_FOR: Tick = Tick(200_000);

/// The cluster's state at one instant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Moment {
    pub servers: Vec<Server>,
    pub people: Vec<Person>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Server {
    pub is_up: bool,
    pub leads: bool,
    pub term: u16,
    pub log: Vec<Card>,
    /// The commit index.
    pub n_committed: usize,
    /// Acknowledged entries that it had to discard, each with its index from 1.
    pub lost: Vec<(usize, Card)>,
    /// Its speech bubble during an election.
    pub says: Option<String>,
    /// The servers from which it is partitioned.
    pub cut_from: Vec<u8>,
}

/// A log entry as displayed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Card {
    pub op: OpId,
    /// The value written, or `?` for a read.
    pub text: String,
    pub term: u16,
}

/// A client as displayed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Person {
    pub client: u8,
    pub mood: Mood,
    /// Its speech bubble: a verb such as `Saved`, and the value.
    pub says: Option<(&'static str, String)>,
    /// Whether one of its acknowledged writes is missing from every surviving log.
    pub is_gone: bool,
}

impl Server {
    /// Returns whether this server can start an election.
    pub fn may_stand(&self) -> bool {
        self.is_up && !self.leads
    }
}

impl Moment {
    pub fn at(config: &RaftConfig, at: Tick) -> Moment {
        let run = run_until(&config.protocol(), &config.setup(), at);
        let state = ClusterState::at(&run.trace, at);
        let servers = (0..config.servers).map(|id| server(&run, &state, id, at)).collect();
        let protocol = config.protocol();
        let up = run.replicas.iter().filter(|(_, is_up)| *is_up).map(|(replica, _)| replica);
        let logs: Vec<&Replica> = up.chain(protocol.logs_that_return(&run.replicas)).collect();
        let people = (0..run.trace.n_clients).map(|client| person(&run, &logs, client)).collect();
        Moment { servers, people }
    }
}

fn server(run: &Run<Raft>, state: &ClusterState, id: u8, at: Tick) -> Server {
    let (replica, is_up) = &run.replicas[usize::from(id)];
    let me = Endpoint::Replica(id);
    let is_cut =
        |other: &u8| state.is_cut(me, Endpoint::Replica(*other)) || state.is_cut(Endpoint::Replica(*other), me);
    let notes = run.trace.events.iter().filter_map(|event| match event.what {
        EventKind::Noted { replica, note } if replica == id => Some((event.at, &run.trace.notes[note as usize])),
        _ => None,
    });
    let (mut says, mut lost) = (None, Vec::new());
    for (noted, note) in notes {
        match note {
            Note::Discards { entry, index, .. } if is_confirmed(&run.trace.operations, entry.op) => {
                lost.push((*index as usize, card(entry)));
            }
            note if noted + SAID_FOR > at => says = spoken(note).or(says),
            _ => {}
        }
    }
    let log: Vec<Card> = replica.entries().iter().map(card).collect();
    lost.retain(|(_, lost)| log.iter().all(|held| held.op != lost.op));
    Server {
        is_up: *is_up,
        leads: *is_up && matches!(replica.role(), Role::Leader { .. }),
        term: replica.term(),
        log,
        n_committed: replica.n_committed() as usize,
        lost,
        says: says.filter(|_| *is_up),
        cut_from: (0..run.replicas.len() as u8).filter(|other| *other != id).filter(is_cut).collect(),
    }
}

fn card(entry: &Entry) -> Card {
    let text = entry.value.as_ref().map_or_else(|| "?".to_owned(), ToString::to_string);
    Card { op: entry.op, text, term: entry.term }
}

fn is_confirmed(operations: &[Operation], op: OpId) -> bool {
    operations.get(op.0 as usize).is_some_and(|it| it.action.is_write() && it.outcome.is_done())
}

/// Returns a server's speech bubble for an election note.
fn spoken(note: &Note) -> Option<String> {
    Some(match note {
        Note::Wonders { .. } => strings::WONDERS.to_owned(),
        Note::Stands { .. } => strings::STANDS.to_owned(),
        Note::Votes { candidate, .. } => strings::votes(*candidate),
        Note::Refuses { why, .. } => match why {
            Why::OldTerm { .. } => strings::OLD_TERM.to_owned(),
            Why::HasVoted { .. } => strings::HAS_VOTED.to_owned(),
            Why::NewerLog { .. } => strings::HAS_MORE.to_owned(),
            Why::HearsLeader => strings::HEARS_LEADER.to_owned(),
        },
        _ => return None,
    })
}

/// Builds a client's view from its latest operation, or from a lost write if it has one. `logs` are those of the live
/// servers and of the crashed ones that could still be elected.
fn person(run: &Run<Raft>, logs: &[&Replica], client: u8) -> Person {
    let operations = &run.trace.operations;
    let is_held = |op: OpId| logs.iter().any(|replica| replica.entries().iter().any(|entry| entry.op == op));
    let is_gone = |it: &&Operation| is_confirmed(operations, it.id) && !is_held(it.id);
    let own = || operations.iter().rev().filter(|operation| operation.client == client);
    let gone = own().find(is_gone);
    let Some(operation) = gone.or(own().next()) else {
        return Person { client, mood: Mood::Calm, says: None, is_gone: false };
    };
    let (verb, value, mood) = bubble_of(operation);
    let mood = if gone.is_some() { Mood::Bad } else { mood };
    Person { client, mood, says: Some((verb, value)), is_gone: gone.is_some() }
}

fn bubble_of(operation: &Operation) -> (&'static str, String, Mood) {
    let is_read = !operation.action.is_write();
    let seen = operation.outcome.seen().first().map(|seen| &seen.value);
    let after = operation.action.apply(seen).map_or_else(|| operation.key.to_string(), |value| value.to_string());
    match &operation.outcome {
        Outcome::Done(_) if is_read => {
            (strings::GOT, seen.map_or_else(|| "–".to_owned(), ToString::to_string), Mood::Good)
        }
        Outcome::Done(_) => (strings::SAVED, after, Mood::Good),
        Outcome::Pending if is_read => (strings::READS, operation.key.to_string(), Mood::Calm),
        Outcome::Pending => match operation.action {
            Command::Write(_) => (strings::WRITES, after, Mood::Calm),
            _ => (strings::WRITES, operation.key.to_string(), Mood::Calm),
        },
        _ => (strings::NO_ANSWER, after, Mood::Bad),
    }
}

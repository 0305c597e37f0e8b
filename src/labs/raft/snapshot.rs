//! The state that the Raft visualisation shows at one instant: each server's log and each client's latest response.

use faultline_model::history::{Command, Operation, Outcome};
use faultline_model::ids::{Endpoint, OpId};
use faultline_model::protocols::raft::{Entry, Note, Raft, Replica, Role, VoteRejection};
use faultline_model::tick::Tick;
use faultline_model::trace::EventKind;
use faultline_model::world::{Run, run_until};

use super::settings::RaftConfig;
use super::strings;
use crate::viz::avatar::Expression;
use crate::viz::fault_state::ClusterState;

/// How long a server's election message stays visible.
const SPEECH_DURATION: Tick = Tick(200_000);

/// The cluster's state at one instant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Snapshot {
    pub servers: Vec<Server>,
    pub clients: Vec<ClientView>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Server {
    pub is_up: bool,
    pub leads: bool,
    pub term: u16,
    pub log: Vec<EntryView>,
    /// The commit index.
    pub n_committed: usize,
    /// Acknowledged entries that it had to discard, each with its index from 1.
    pub lost: Vec<(usize, EntryView)>,
    /// Its speech bubble during an election.
    pub speech: Option<String>,
    /// The servers from which it is partitioned.
    pub partitioned_from: Vec<u8>,
}

/// A log entry as displayed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EntryView {
    pub op: OpId,
    /// The value written, or `?` for a read.
    pub text: String,
    pub term: u16,
}

/// A client as displayed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientView {
    pub client: u8,
    pub expression: Expression,
    /// Its speech bubble: a verb such as `Ack`, and the value.
    pub speech: Option<(&'static str, String)>,
    /// Whether one of its acknowledged writes is missing from every surviving log.
    pub has_lost_write: bool,
}

impl Server {
    /// Returns whether this server can start an election.
    pub fn can_campaign(&self) -> bool {
        self.is_up && !self.leads
    }
}

impl Snapshot {
    pub fn at(config: &RaftConfig, at: Tick) -> Snapshot {
        let run = run_until(&config.protocol(), &config.setup(), at);
        let state = ClusterState::at(&run.trace, at);
        let servers = (0..config.servers).map(|id| server(&run, &state, id, at)).collect();
        let protocol = config.protocol();
        let up = run.replicas.iter().filter(|(_, is_up)| *is_up).map(|(replica, _)| replica);
        let logs: Vec<&Replica> = up.chain(protocol.electable_after_recovery(&run.replicas)).collect();
        let clients = (0..run.trace.n_clients).map(|client| client_view(&run, &logs, client)).collect();
        Snapshot { servers, clients }
    }
}

fn server(run: &Run<Raft>, state: &ClusterState, id: u8, at: Tick) -> Server {
    let (replica, is_up) = &run.replicas[usize::from(id)];
    let me = Endpoint::Replica(id);
    let is_partitioned =
        |other: &u8| state.is_cut(me, Endpoint::Replica(*other)) || state.is_cut(Endpoint::Replica(*other), me);
    let notes = run.trace.events.iter().filter_map(|event| match event.what {
        EventKind::Noted { replica, note } if replica == id => Some((event.at, &run.trace.notes[note as usize])),
        _ => None,
    });
    let (mut speech, mut lost) = (None, Vec::new());
    for (noted_at, note) in notes {
        match note {
            Note::Discards { entry, index, .. } if is_acked_write(&run.trace.operations, entry.op) => {
                lost.push((*index as usize, entry_view(entry)));
            }
            note if noted_at + SPEECH_DURATION > at => speech = speech_for(note).or(speech),
            _ => {}
        }
    }
    let log: Vec<EntryView> = replica.entries().iter().map(entry_view).collect();
    lost.retain(|(_, lost)| log.iter().all(|entry| entry.op != lost.op));
    Server {
        is_up: *is_up,
        leads: *is_up && matches!(replica.role(), Role::Leader { .. }),
        term: replica.term(),
        log,
        n_committed: replica.n_committed() as usize,
        lost,
        speech: speech.filter(|_| *is_up),
        partitioned_from: (0..run.replicas.len() as u8).filter(|other| *other != id).filter(is_partitioned).collect(),
    }
}

fn entry_view(entry: &Entry) -> EntryView {
    let text = entry.value.as_ref().map_or_else(|| "?".to_owned(), ToString::to_string);
    EntryView { op: entry.op, text, term: entry.term }
}

fn is_acked_write(operations: &[Operation], op: OpId) -> bool {
    operations.get(op.0 as usize).is_some_and(|it| it.action.is_write() && it.outcome.is_done())
}

/// Returns a server's speech bubble for an election note.
fn speech_for(note: &Note) -> Option<String> {
    Some(match note {
        Note::Wonders { .. } => strings::PRE_VOTE_REQUEST.to_owned(),
        Note::Stands { .. } => strings::VOTE_REQUEST.to_owned(),
        Note::Votes { candidate, .. } => strings::vote_granted(*candidate),
        Note::Refuses { why: rejection, .. } => match rejection {
            VoteRejection::OldTerm { .. } => strings::OLD_TERM.to_owned(),
            VoteRejection::HasVoted { .. } => strings::HAS_VOTED.to_owned(),
            VoteRejection::NewerLog { .. } => strings::HAS_NEWER_LOG.to_owned(),
            VoteRejection::HearsLeader => strings::HEARS_LEADER.to_owned(),
        },
        _ => return None,
    })
}

/// Builds a client's view from its latest operation, or from a lost write if it has one. `logs` are those of the live
/// servers and of the crashed ones that could still be elected.
fn client_view(run: &Run<Raft>, logs: &[&Replica], client: u8) -> ClientView {
    let operations = &run.trace.operations;
    let is_stored = |op: OpId| logs.iter().any(|replica| replica.entries().iter().any(|entry| entry.op == op));
    let is_lost = |it: &&Operation| is_acked_write(operations, it.id) && !is_stored(it.id);
    let client_ops = || operations.iter().rev().filter(|operation| operation.client == client);
    let lost_write = client_ops().find(is_lost);
    let Some(operation) = lost_write.or(client_ops().next()) else {
        return ClientView { client, expression: Expression::Calm, speech: None, has_lost_write: false };
    };
    let (verb, value, expression) = bubble_of(operation);
    let expression = if lost_write.is_some() { Expression::Bad } else { expression };
    ClientView { client, expression, speech: Some((verb, value)), has_lost_write: lost_write.is_some() }
}

fn bubble_of(operation: &Operation) -> (&'static str, String, Expression) {
    let is_read = !operation.action.is_write();
    let seen = operation.outcome.seen().first().map(|seen| &seen.value);
    let after = operation.action.apply(seen).map_or_else(|| operation.key.to_string(), |value| value.to_string());
    match &operation.outcome {
        Outcome::Done(_) if is_read => {
            (strings::GOT, seen.map_or_else(|| "–".to_owned(), ToString::to_string), Expression::Good)
        }
        Outcome::Done(_) => (strings::SAVED, after, Expression::Good),
        Outcome::Pending if is_read => (strings::READS, operation.key.to_string(), Expression::Calm),
        Outcome::Pending => match operation.action {
            Command::Write(_) => (strings::WRITES, after, Expression::Calm),
            _ => (strings::WRITES, operation.key.to_string(), Expression::Calm),
        },
        _ => (strings::NO_ANSWER, after, Expression::Bad),
    }
}

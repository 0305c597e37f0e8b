//! Each Raft server's role, log and election timer over time, recorded from a live run or a finite scenario.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_lab_kit::cluster::{RunViewModel, ServerView, TimeSeries};
use faultline_model::protocols::raft::{Note, Raft, Replica, Role};
use faultline_model::sim::history::Operation;
use faultline_model::sim::trace::{EventKind, Trace};
use faultline_model::sim::world::{Setup, Simulator};
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

/// The minimum and maximum number of log indexes in the picture.
const N_SLOTS: (usize, usize) = (7, 13);

/// A server's role, as the picture shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    Down,
    /// `voted_for` is set only while the follower knows no leader.
    Follower {
        voted_for: Option<u8>,
    },
    PreCandidate,
    Candidate {
        n_votes: u32,
    },
    Leader,
}

/// A server's state at one time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServerState {
    pub status: Status,
    pub term: u16,
    pub commit_index: u32,
    pub log_len: u32,
    /// The term and operation of the last entries, oldest first.
    tail: Vec<(u16, OpId)>,
}

/// The start of a server's leadership.
pub struct Election {
    pub at: Tick,
    pub leader: u8,
    pub term: u16,
    pub n_votes: u32,
}

/// The log entry that a leader created for an operation.
pub struct Appended {
    pub at: Tick,
    pub leader: u8,
    pub index: u32,
    /// What the entry does: `x=3` or `read`.
    pub text: String,
}

/// An advance of a leader's commit index.
pub struct Commit {
    pub at: Tick,
    pub leader: u8,
    pub index: u32,
    pub n_holders: u32,
}

/// An entry that log repair removed from a follower.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Overwritten {
    pub at: Tick,
    pub server: u8,
    pub index: u32,
    pub term: u16,
    /// Whether a client had been told that this write succeeded.
    pub was_acknowledged: bool,
}

/// The servers' side of a run. All lists are sorted by time.
#[derive(Default)]
pub struct ClusterHistory {
    pub servers: Vec<TimeSeries<Rc<ServerState>>>,
    /// Each server's running election timer: its id and full length.
    timers: Vec<TimeSeries<Option<(u64, Tick)>>>,
    pub elections: Vec<Election>,
    pub appended: BTreeMap<OpId, Appended>,
    pub commits: Vec<Commit>,
    pub overwritten: Vec<Overwritten>,
    /// The number of log indexes in the picture.
    pub n_slots: usize,
}

impl Status {
    fn of_running(replica: &Replica) -> Status {
        match *replica.role() {
            Role::Follower { leader: Some(_) } => Status::Follower { voted_for: None },
            Role::Follower { leader: None } => Status::Follower { voted_for: replica.voted_for() },
            Role::PreCandidate { .. } => Status::PreCandidate,
            Role::Candidate { votes } => Status::Candidate { n_votes: votes.count_ones() },
            Role::Leader { .. } => Status::Leader,
        }
    }
}

impl ServerState {
    /// Returns the term and operation of the entry at `index`, if it is one of the last entries.
    pub fn entry(&self, index: u32) -> Option<(u16, OpId)> {
        self.tail.iter().rev().nth(self.log_len.checked_sub(index)? as usize).copied()
    }
}

impl ClusterHistory {
    /// Creates a history with the servers' initial state.
    pub fn new(protocol: &Raft, setup: &Setup) -> ClusterHistory {
        let n = usize::from(setup.n_replicas);
        let longest = protocol.initial_logs.iter().flat_map(|logs| logs.logs()).map(Vec::len).max().unwrap_or_default();
        let mut history = ClusterHistory {
            servers: vec![TimeSeries::default(); n],
            timers: vec![TimeSeries::default(); n],
            n_slots: (longest + 2).clamp(N_SLOTS.0, N_SLOTS.1),
            ..ClusterHistory::default()
        };
        for (server, (replica, is_up)) in (0..).zip(Simulator::new(protocol, setup).replicas()) {
            history.observe(protocol, Tick::ZERO, server, replica, is_up);
        }
        history
    }

    /// Returns the history that a view model of this lab carries.
    pub fn of(model: &RunViewModel) -> Option<&ClusterHistory> {
        model.panels.first()?.lab_data.get::<Rc<ClusterHistory>>().map(Rc::as_ref)
    }

    /// Records a server's state after an event.
    pub fn observe(&mut self, raft: &Raft, at: Tick, server: u8, replica: &Replica, is_up: bool) {
        let status = if is_up { Status::of_running(replica) } else { Status::Down };
        let term = replica.term();
        if status == Status::Leader {
            self.record_election(at, server, term);
        }

        let entries = replica.entries();
        let tail = entries[entries.len().saturating_sub(self.n_slots)..].iter().map(|entry| (entry.term, entry.op));
        let commit_index = replica.commit_index();
        let log_len = entries.len() as u32;
        let state = ServerState { status, term, commit_index, log_len, tail: tail.collect() };
        self.servers[usize::from(server)].push(at, Rc::new(state));
        self.timers[usize::from(server)].push(at, raft.election_timer(replica));
    }

    /// Records that a server has won a term, unless it was already that term's leader.
    fn record_election(&mut self, at: Tick, leader: u8, term: u16) {
        let status_in_term = self.state(leader, at).filter(|state| state.term == term).map(|state| state.status);
        let n_votes = match status_in_term {
            Some(Status::Leader) => return,
            // The deciding vote made it leader, so no state has counted that vote.
            Some(Status::Candidate { n_votes }) => n_votes + 1,
            _ => 1,
        };
        self.elections.push(Election { at, leader, term, n_votes });
    }

    /// Adds the appended, committed and overwritten entries of the finished run.
    pub fn add_notes(&mut self, trace: &Trace<Raft>) {
        for event in &trace.events {
            let EventKind::Noted { replica: server, note } = event.kind else {
                continue;
            };
            let at = event.at;
            match trace.notes[note as usize] {
                Note::Appends { ref entry, index } => {
                    let text = if entry.is_read { "read".to_owned() } else { entry.text() };
                    self.appended.insert(entry.op, Appended { at, leader: server, index, text });
                }
                Note::Commits { index, n_holders, .. } => {
                    self.commits.push(Commit { at, leader: server, index, n_holders });
                }
                Note::Discards { ref entry, index, .. } => {
                    let was_acknowledged = trace.operations.get(entry.op.0 as usize).is_some_and(is_acknowledged_write);
                    self.overwritten.push(Overwritten { at, server, index, term: entry.term, was_acknowledged });
                }
                _ => {}
            }
        }
    }

    pub fn n_servers(&self) -> u8 {
        self.servers.len() as u8
    }

    pub fn state(&self, server: u8, at: Tick) -> Option<&Rc<ServerState>> {
        self.servers.get(usize::from(server))?.at(at)
    }

    /// Returns the share of a server's election timeout that is left at `at`, if its timer is running.
    pub fn timer_left(&self, server: u8, at: Tick) -> Option<f64> {
        let (set_at, timer) = self.timers.get(usize::from(server))?.entry_at(at)?;
        let (_, length) = (*timer)?;
        Some((1.0 - (at.0 - set_at.0) as f64 / length.0.max(1) as f64).max(0.0))
    }

    /// Returns the server that clients take for the leader: the one elected in the highest term.
    pub fn leader(&self) -> TimeSeries<u8> {
        let mut leader = TimeSeries::default();
        let mut highest = (0, 0);
        for election in &self.elections {
            highest = highest.max((election.term, election.leader));
            leader.push(election.at, highest.1);
        }
        leader
    }

    /// Returns the servers as the shared renderer draws them. The lab's overlay adds their terms and logs.
    pub fn server_views(&self) -> Vec<TimeSeries<ServerView>> {
        let view = |state: &Rc<ServerState>| ServerView {
            is_down: state.status == Status::Down,
            is_leader: state.status == Status::Leader,
            ..ServerView::default()
        };
        self.servers.iter().map(|states| states.map(view)).collect()
    }
}

fn is_acknowledged_write(operation: &Operation) -> bool {
    operation.command.is_write() && operation.outcome.is_done()
}

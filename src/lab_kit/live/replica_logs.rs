//! Live view model for leader-based protocols: the leader and each replica's log over time.
//!
//! Clients send their requests to the leader. A log is drawn as a row of cards, with gaps for entries that only other
//! replicas have.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_model::closed_loop::{Request, Round, Turn, Whom};
use faultline_model::history::Operation;
use faultline_model::ids::OpId;
use faultline_model::protocol::Protocol;
use faultline_model::tick::Tick;
use faultline_model::trace::{Recording, Trace};

use super::clients::{Heard, People, listen};
use super::messages::hops;
use super::view_model::{Card, Felt, Look, Panel, Record, Server, Sign, Track};
use crate::platform::query_values::ours;

/// How many of the newest log entries are kept for display.
const KEPT: usize = 8;

/// A replica's status and log at one time.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Log {
    pub is_down: bool,
    pub leads: bool,
    pub notes: Vec<String>,
    /// The newest entries, oldest first.
    pub entries: Vec<i64>,
}

impl Log {
    /// Returns the newest entries, oldest first, from an iterator that yields the newest first.
    pub fn newest(entries: impl Iterator<Item = i64>) -> Vec<i64> {
        let mut newest: Vec<i64> = entries.take(KEPT).collect();
        newest.reverse();
        newest
    }
}

/// The start of a leader's term, with the operations in its log at that time.
struct Reign {
    from: Tick,
    leader: u8,
    held: BTreeSet<OpId>,
}

/// Records leadership changes and all replicas' logs during a simulation.
pub struct Logs {
    logs: Vec<Track<Log>>,
    /// The last term in which each server was leader.
    terms: Vec<u16>,
    reigns: Vec<Reign>,
}

/// An operation to explain, when it returned, and when it was found to be lost, if it was.
pub type Asked<'a> = (&'a Heard, Tick, Option<Tick>);

impl Logs {
    /// Creates a recorder for servers with empty logs and no leader.
    pub fn new(n_servers: u8) -> Logs {
        let n = usize::from(n_servers);
        let mut empty = Track::default();
        empty.push(Tick::ZERO, Log::default());
        Logs { logs: vec![empty; n], terms: vec![0; n], reigns: Vec::new() }
    }

    /// Creates a recorder in which server 0 is the leader of term 1 from the start.
    pub fn led(n_servers: u8) -> Logs {
        let reign = Reign { from: Tick::ZERO, leader: 0, held: BTreeSet::new() };
        Logs { terms: vec![1; usize::from(n_servers)], reigns: vec![reign], ..Logs::new(n_servers) }
    }

    /// Records a server's state at `at`. `term` is set if the server is a leader, and `logged` lists the operations in
    /// its log.
    pub fn see(&mut self, at: Tick, server: u8, log: Log, term: Option<u16>, held: impl Iterator<Item = OpId>) {
        let place = usize::from(server);
        if let Some(term) = term.filter(|term| *term > self.terms[place]) {
            self.terms[place] = term;
            self.reigns.push(Reign { from: at, leader: server, held: held.collect() });
        }
        self.logs[place].push(at, log);
    }

    /// Returns the server that most recently became leader, as of `at`.
    pub fn leader_at(&self, at: Tick) -> u8 {
        self.reigns.iter().rev().find(|reign| reign.from <= at).map_or(0, |reign| reign.leader)
    }

    /// Returns when an acknowledged write was lost: the start of the next term, if its leader lacks the write.
    fn gone(&self, operation: &Operation) -> Option<Tick> {
        let confirmed = operation.returned.filter(|_| operation.action.is_write() && operation.outcome.is_done())?;
        let next = self.reigns.iter().find(|reign| reign.from >= operation.received.unwrap_or(confirmed))?;
        (!next.held.contains(&operation.id)).then_some(next.from)
    }

    /// Builds the view model, with `n_cards` log entries per server.
    ///
    /// `glyph_of` is passed to [`message_hops`]. `committed_at` derives from the client results when each entry became
    /// committed.
    pub fn record<P: Protocol + 'static>(
        self,
        trace: Trace<P>,
        n_cards: usize,
        shown: fn(&P::Message) -> Option<(Sign, bool)>,
        firm: impl FnOnce(&[Felt]) -> BTreeMap<i64, Tick>,
        why: fn(Asked, &Logs) -> String,
    ) -> Record {
        let gone = |op: usize| self.gone(&trace.operations[op]);
        let People { heard, felt, says, .. } = listen(&trace.operations, 2, |person| person, &gone);
        let mut leader = Track::default();
        self.reigns.iter().for_each(|reign| leader.push(reign.from, reign.leader));
        let servers = rows(&self.logs, n_cards, &firm(&felt));
        let panel = Panel { hops: hops(&trace, shown), servers, leader, says, ..Panel::default() };
        let times: Vec<(Tick, Option<Tick>)> = felt.iter().map(|felt| (felt.heard, felt.gone)).collect();
        Record {
            panels: vec![panel],
            felt,
            bands: Vec::new(),
            why: Rc::new(move |place| why((&heard[place], times[place].0, times[place].1), &self)),
            fingerprint: Rc::new(move || trace.fingerprint()),
        }
    }
}

/// Returns the workload: Ana writes to the leader, then Ben reads from it once she has her response. A round takes at
/// least `period`.
pub fn ask_leader(period: Tick) -> Round {
    let key = ours("x");
    let turn = |client, request, after, pause| Turn { client, whom: Whom::Leader, key, request, after, pause };
    Round {
        turns: vec![turn(0, Request::Count, None, Tick::ZERO), turn(1, Request::Read, Some(0), Tick(2_000))],
        pause: Tick(3_000),
        period,
        ..Round::default()
    }
}

/// Aligns the logs into rows of `n_cards` cards. An entry is drawn as an outline until its time in `committed_at`.
fn rows(logs: &[Track<Log>], n_cards: usize, firm: &BTreeMap<i64, Tick>) -> Vec<Track<Server>> {
    let times: BTreeSet<Tick> = logs.iter().flat_map(Track::times).chain(firm.values().copied()).collect();
    let mut servers = vec![Track::default(); logs.len()];
    for at in times {
        let now: Vec<Option<&Log>> = logs.iter().map(|log| log.at(at)).collect();
        let all: BTreeSet<i64> = now.iter().copied().flatten().flat_map(|log| log.entries.iter().copied()).collect();
        let shown: Vec<i64> = all.into_iter().rev().take(n_cards).collect();
        for (log, server) in now.into_iter().zip(&mut servers) {
            let Some(log) = log else { continue };
            let card = |value: &i64| {
                let is_firm = firm.get(value).is_some_and(|from| *from <= at);
                let look = if is_firm { Look::Firm } else { Look::Soft };
                log.entries.contains(value).then_some(Card { value: *value, look })
            };
            let cards = shown.iter().rev().map(card).collect();
            let Log { is_down, leads, notes, .. } = log.clone();
            server.push(at, Server { is_down, leads, notes, cards });
        }
    }
    servers
}

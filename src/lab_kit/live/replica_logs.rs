//! Servers with a leader and logs: who led when, and what was in each log.
//!
//! People ask whoever leads. A log is a row of cards, with holes where one misses what others have.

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

/// How many of the newest entries are kept for the picture.
const KEPT: usize = 8;

/// A server's log at a time.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Log {
    pub is_down: bool,
    pub leads: bool,
    pub notes: Vec<String>,
    /// The newest entries, oldest first.
    pub entries: Vec<i64>,
}

impl Log {
    /// The newest of these entries, which come with the last one first.
    pub fn newest(entries: impl Iterator<Item = i64>) -> Vec<i64> {
        let mut newest: Vec<i64> = entries.take(KEPT).collect();
        newest.reverse();
        newest
    }
}

/// When somebody began to lead, and the operations that were in the log by then.
struct Reign {
    from: Tick,
    leader: u8,
    held: BTreeSet<OpId>,
}

/// The logs of all servers and who led them, gathered while the run is played.
pub struct Logs {
    logs: Vec<Track<Log>>,
    /// The last term in which each server led.
    terms: Vec<u16>,
    reigns: Vec<Reign>,
}

/// What is to be explained: a request with what came of it, when it was over, and when it turned out that what was
/// saved is gone.
pub type Asked<'a> = (&'a Heard, Tick, Option<Tick>);

impl Logs {
    /// So many servers with empty logs, which still have to choose a leader.
    pub fn new(n_servers: u8) -> Logs {
        let n = usize::from(n_servers);
        let mut empty = Track::default();
        empty.push(Tick::ZERO, Log::default());
        Logs { logs: vec![empty; n], terms: vec![0; n], reigns: Vec::new() }
    }

    /// The same where the first server leads from the beginning on, in term 1.
    pub fn led(n_servers: u8) -> Logs {
        let reign = Reign { from: Tick::ZERO, leader: 0, held: BTreeSet::new() };
        Logs { terms: vec![1; usize::from(n_servers)], reigns: vec![reign], ..Logs::new(n_servers) }
    }

    /// Something happened to a server. `term` is the one in which it leads, if it does; `held` are the operations in
    /// its log.
    pub fn see(&mut self, at: Tick, server: u8, log: Log, term: Option<u16>, held: impl Iterator<Item = OpId>) {
        let place = usize::from(server);
        if let Some(term) = term.filter(|term| *term > self.terms[place]) {
            self.terms[place] = term;
            self.reigns.push(Reign { from: at, leader: server, held: held.collect() });
        }
        self.logs[place].push(at, log);
    }

    /// Who had begun to lead last by a time.
    pub fn leader_at(&self, at: Tick) -> u8 {
        self.reigns.iter().rev().find(|reign| reign.from <= at).map_or(0, |reign| reign.leader)
    }

    /// When it turned out that a write is gone that was confirmed: whoever led next did not have it.
    fn gone(&self, operation: &Operation) -> Option<Tick> {
        let confirmed = operation.returned.filter(|_| operation.action.is_write() && operation.outcome.is_done())?;
        let next = self.reigns.iter().find(|reign| reign.from >= operation.received.unwrap_or(confirmed))?;
        (!next.held.contains(&operation.id)).then_some(next.from)
    }

    /// The run as its picture tells it, with so many cards in a row. `shown` is that of [`hops`]; `firm` says since
    /// when an entry is surely saved, from what people felt.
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

/// Ana writes to whoever leads, and Ben reads there as soon as she has heard. A round takes at least `period`.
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

/// The servers with rows of so many cards, from what each had in its log and since when. `firm` says from when on an
/// entry is surely saved; until then it is drawn as an outline.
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

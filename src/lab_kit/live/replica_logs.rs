//! Live view model for leader-based protocols: the leader and each replica's log over time.
//!
//! Clients send their requests to the leader. A log is drawn as a row of cards, with gaps for entries that only other
//! replicas have.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_model::closed_loop::{Request, RequestTarget, Round, RoundRequest};
use faultline_model::history::Operation;
use faultline_model::ids::{Endpoint, OpId};
use faultline_model::protocol::Protocol;
use faultline_model::tick::Tick;
use faultline_model::trace::{Payload, Trace};

use crate::platform::query_values::parse_builtin;
use crate::viz::cluster::clients::{ClientHistory, CompletedOp, client_history};
use crate::viz::cluster::hops::message_hops;
use crate::viz::cluster::view_model::{
    ClientResult, LiveViewModel, MessageGlyph, Panel, ServerView, TimeSeries, ValueCard, ValueStyle,
};
use crate::viz::time_order::sort_by_time;

/// How many of the newest log entries are kept for display.
const ENTRIES_MAX: usize = 8;

/// A replica's status and log at one time.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct LogState {
    pub is_down: bool,
    pub is_leader: bool,
    pub notes: Vec<String>,
    /// The newest entries, oldest first.
    pub entries: Vec<i64>,
}

impl LogState {
    /// Returns the newest entries, oldest first, from an iterator that yields the newest first.
    pub fn newest(entries: impl Iterator<Item = i64>) -> Vec<i64> {
        let mut newest: Vec<i64> = entries.take(ENTRIES_MAX).collect();
        newest.reverse();
        newest
    }
}

/// The start of a leader's term, with the operations in its log at that time.
struct LeaderTerm {
    from: Tick,
    term: u16,
    leader: u8,
    /// Indexed by operation, because each write is looked up in every later term.
    logged: Vec<bool>,
}

impl LeaderTerm {
    fn has(&self, op: OpId) -> bool {
        self.logged.get(op.0 as usize) == Some(&true)
    }
}

/// Returns a flag for each id up to the largest, so the ids must be those that the simulator counts from 0.
fn flags(ops: impl Iterator<Item = OpId>) -> Vec<bool> {
    let mut flags = Vec::new();
    for index in ops.map(|op| op.0 as usize) {
        flags.resize(flags.len().max(index + 1), false);
        flags[index] = true;
    }
    flags
}

/// Records leadership changes and all replicas' logs during a simulation.
pub struct LogRecorder {
    logs: Vec<TimeSeries<LogState>>,
    /// The last term in which each server was leader.
    terms: Vec<u16>,
    leaders: Vec<LeaderTerm>,
    /// Whether a leader rejects the entries of earlier terms.
    has_fencing: bool,
}

/// An operation to explain, the server that answered it, when it returned, and when it was found to be lost, if it was.
pub type OpToExplain<'a> = (&'a CompletedOp, u8, Tick, Option<Tick>);

impl LogRecorder {
    /// Creates a recorder for servers with empty logs and no leader.
    pub fn new(n_servers: u8) -> LogRecorder {
        let n = usize::from(n_servers);
        let mut empty = TimeSeries::default();
        empty.push(Tick::ZERO, LogState::default());
        LogRecorder { logs: vec![empty; n], terms: vec![0; n], leaders: Vec::new(), has_fencing: true }
    }

    /// Creates a recorder in which server 0 is the leader of term 1 from the start.
    pub fn with_initial_leader(n_servers: u8, has_fencing: bool) -> LogRecorder {
        let leadership = LeaderTerm { from: Tick::ZERO, term: 1, leader: 0, logged: Vec::new() };
        LogRecorder {
            terms: vec![1; usize::from(n_servers)],
            leaders: vec![leadership],
            has_fencing,
            ..LogRecorder::new(n_servers)
        }
    }

    /// Records a server's state at `at`. `term` is set if the server is a leader, and `logged` lists the operations in
    /// its log.
    pub fn observe(
        &mut self,
        at: Tick,
        server: u8,
        log: LogState,
        term: Option<u16>,
        logged: impl Iterator<Item = OpId>,
    ) {
        let index = usize::from(server);
        if let Some(term) = term.filter(|term| *term > self.terms[index]) {
            self.terms[index] = term;
            self.leaders.push(LeaderTerm { from: at, term, leader: server, logged: flags(logged) });
        }
        self.logs[index].push(at, log);
    }

    /// Returns the server that most recently became leader, as of `at`.
    pub fn leader_at(&self, at: Tick) -> u8 {
        self.leaders.iter().rev().find(|leadership| leadership.from <= at).map_or(0, |leadership| leadership.leader)
    }

    /// Returns a server's status and log at `at`.
    pub fn state(&self, server: u8, at: Tick) -> Option<&LogState> {
        self.logs.get(usize::from(server))?.at(at)
    }

    pub fn is_majority_running(&self, at: Tick) -> bool {
        let n_down = self.logs.iter().filter(|log| log.at(at).is_some_and(|state| state.is_down)).count();
        2 * n_down < self.logs.len()
    }

    /// Returns when a write that `server` acknowledged at `sent` was lost: the start of the first later term whose leader
    /// lacks the write. If `server` was a stale leader, that term began before the write arrived.
    fn write_lost_at(&self, operation: &Operation, (server, sent): (u8, Tick)) -> Option<Tick> {
        let confirmed = operation.returned.filter(|_| operation.action.is_write() && operation.outcome.is_done())?;
        let received = operation.received.unwrap_or(confirmed);
        let own = self.leaders.iter().rposition(|it| it.leader == server && it.from <= sent)?;
        let rejects = |it: &LeaderTerm| self.has_fencing && (it.term, it.leader) > (self.leaders[own].term, server);
        let mut later = self.leaders[own + 1..].iter().filter(|it| it.from >= received || rejects(it));
        later.find(|it| !it.has(operation.id)).map(|it| it.from)
    }

    /// Builds the view model, with `n_cards` log entries per server.
    ///
    /// `glyph_of` is passed to [`message_hops`]. `committed_at` derives from the client results when each entry became
    /// committed.
    pub fn into_view_model<P: Protocol + 'static>(
        self,
        trace: Trace<P>,
        n_cards: usize,
        glyph_of: fn(&P::Message) -> Option<(MessageGlyph, bool)>,
        committed_at: impl FnOnce(&[ClientResult]) -> BTreeMap<i64, Tick>,
        explain: impl Fn(OpToExplain, &LogRecorder) -> String + 'static,
    ) -> LiveViewModel {
        let responders = responders(&trace);
        let lost_at = |op: usize| self.write_lost_at(&trace.operations[op], responders[op]);
        let ClientHistory { ops, results, requests, speech, .. } =
            client_history(&trace.operations, 2, |client| client, &lost_at);
        let mut leader = TimeSeries::default();
        self.leaders.iter().for_each(|leadership| leader.push(leadership.from, leadership.leader));
        let servers = aligned_logs(&self.logs, &leader, n_cards, &committed_at(&results));
        let panel =
            Panel { hops: message_hops(&trace, glyph_of), servers, leader, requests, speech, ..Panel::default() };
        let times: Vec<(Tick, Option<Tick>)> = results.iter().map(|result| (result.returned, result.lost_at)).collect();
        LiveViewModel {
            panels: vec![panel],
            results,
            bands: Vec::new(),
            explain: Rc::new(move |index| {
                explain((&ops[index], responders[ops[index].op].0, times[index].0, times[index].1), &self)
            }),
            traces: vec![Rc::new(trace)],
        }
    }
}

/// Returns the server that first answered each operation and when, or else the server that was asked and when.
fn responders<P: Protocol>(trace: &Trace<P>) -> Vec<(u8, Tick)> {
    let mut responders: Vec<(u8, Tick)> = trace.operations.iter().map(|it| (it.replica, it.invoked)).collect();
    for (record, payload) in trace.journeys.iter().zip(&trace.parcels).rev() {
        if let (Endpoint::Replica(server), Payload::Answer(answer)) = (record.from, payload) {
            responders[answer.op.0 as usize] = (server, record.sent);
        }
    }
    responders
}

/// Returns the workload: Ana writes to the leader, then Ben reads from it once she has her response. A round takes at
/// least `period`.
pub fn leader_workload(period: Tick) -> Round {
    let key = parse_builtin("x");
    let round_request = |client, request, after, pause| RoundRequest {
        client,
        whom: RequestTarget::Leader,
        key,
        request,
        after,
        pause,
    };
    Round {
        turns: vec![
            round_request(0, Request::Count, None, Tick::ZERO),
            round_request(1, Request::Read, Some(0), Tick(2_000)),
        ],
        pause: Tick(3_000),
        period,
        ..Round::default()
    }
}

/// Aligns the logs into rows of `n_cards` cards. An entry is drawn as an outline until its time in `committed_at`. A
/// server that has none of the newest entries shows its last one, and a leader that has been replaced is called stale.
fn aligned_logs(
    logs: &[TimeSeries<LogState>],
    leader: &TimeSeries<u8>,
    n_cards: usize,
    committed_at: &BTreeMap<i64, Tick>,
) -> Vec<TimeSeries<ServerView>> {
    let mut times: Vec<Tick> = logs.iter().flat_map(TimeSeries::times).chain(committed_at.values().copied()).collect();
    sort_by_time(&mut times, |at| *at);
    times.dedup();
    let mut servers = vec![TimeSeries::default(); logs.len()];
    for at in times {
        let now: Vec<Option<&LogState>> = logs.iter().map(|log| log.at(at)).collect();
        // The greatest values of all logs, in descending order.
        let mut visible: Vec<i64> = Vec::new();
        for value in now.iter().copied().flatten().flat_map(|log| &log.entries) {
            if let Err(at) = visible.binary_search_by(|other| value.cmp(other)) {
                visible.insert(at, *value);
                visible.truncate(n_cards);
            }
        }
        for (index, (log, server)) in (0..).zip(now.into_iter().zip(&mut servers)) {
            let Some(log) = log else { continue };
            let card = |value: &i64| {
                let is_committed = committed_at.get(value).is_some_and(|from| *from <= at);
                let style = if is_committed { ValueStyle::Committed } else { ValueStyle::Uncommitted };
                log.entries.contains(value).then_some(ValueCard { value: *value, style })
            };
            let mut cards: Vec<_> = visible.iter().rev().map(card).collect();
            if let Some(last) = log.entries.last().filter(|_| cards.iter().all(Option::is_none)) {
                cards[0] = card(last);
            }
            let LogState { is_down, is_leader, notes, .. } = log.clone();
            let is_stale = is_leader && leader.at(at) != Some(&index);
            let (is_leader, notes) =
                if is_stale { (false, vec!["stale leader".to_owned()]) } else { (is_leader, notes) };
            server.push(at, ServerView { is_down, is_leader, notes, cards, values: Vec::new() });
        }
    }
    servers
}

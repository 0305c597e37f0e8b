//! Live view model for leader-based protocols: the leader and each replica's log over time.
//!
//! Clients send their requests to the leader. A log is drawn as a row of cards, with gaps for entries that only other
//! replicas have.

use std::collections::BTreeMap;

use faultline_model::sim::closed_loop::{Request, RequestTarget, Round, RoundRequest};
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_viz::cluster::view_model::{Panel, ServerView, TimeSeries, ValueCard, ValueStyle};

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

/// Records the leader and all replicas' logs during a simulation.
pub struct LogRecorder {
    logs: Vec<TimeSeries<LogState>>,
    /// The last term in which each server was leader.
    terms: Vec<u16>,
    /// The server that most recently became leader.
    leader: TimeSeries<u8>,
}

impl LogRecorder {
    /// Creates a recorder in which server 0 is the leader of term 1 from the start.
    pub fn new(n_servers: u8) -> LogRecorder {
        let mut empty = TimeSeries::default();
        empty.push(Tick::ZERO, LogState::default());
        let mut leader = TimeSeries::default();
        leader.push(Tick::ZERO, 0);
        LogRecorder { logs: vec![empty; n_servers.into()], terms: vec![1; n_servers.into()], leader }
    }

    /// Records a server's state at `at`. `term` is set if the server is a leader.
    pub fn observe(&mut self, at: Tick, server: u8, log: LogState, term: Option<u16>) {
        let index = usize::from(server);
        if let Some(term) = term.filter(|term| *term > self.terms[index]) {
            self.terms[index] = term;
            self.leader.push(at, server);
        }
        self.logs[index].push(at, log);
    }

    /// Returns a panel with the leader, and with `n_cards` log entries per server. `committed_at` says when each entry
    /// became committed.
    pub fn into_panel(self, n_cards: usize, committed_at: &BTreeMap<i64, Tick>) -> Panel {
        let servers = aligned_logs(&self.logs, &self.leader, n_cards, committed_at);
        Panel { servers, leader: self.leader, ..Panel::default() }
    }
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
            round_request(1, Request::Read, Some(0), Tick::from_millis(2)),
        ],
        pause: Tick::from_millis(3),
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
    times.sort_unstable();
    times.dedup();

    let mut servers = vec![TimeSeries::default(); logs.len()];
    for at in times {
        let current_logs: Vec<Option<&LogState>> = logs.iter().map(|log| log.at(at)).collect();
        let visible_entries = greatest_entries(&current_logs, n_cards);

        for (index, (log, server)) in (0..).zip(current_logs.into_iter().zip(&mut servers)) {
            let Some(log) = log else { continue };
            let is_stale = log.is_leader && leader.at(at) != Some(&index);
            let view = ServerView {
                is_down: log.is_down,
                is_leader: log.is_leader && !is_stale,
                notes: if is_stale { vec!["stale leader".to_owned()] } else { log.notes.clone() },
                cards: log_cards(log, &visible_entries, committed_at, at),
            };
            server.push(at, view);
        }
    }
    servers
}

/// Returns the `n` greatest values of all logs, in descending order.
fn greatest_entries(logs: &[Option<&LogState>], n: usize) -> Vec<i64> {
    let mut greatest: Vec<i64> = Vec::new();
    for value in logs.iter().copied().flatten().flat_map(|log| &log.entries) {
        if let Err(index) = greatest.binary_search_by(|other| value.cmp(other)) {
            greatest.insert(index, *value);
            greatest.truncate(n);
        }
    }
    greatest
}

/// Returns a card or a gap for each of the `visible` entries, oldest first.
fn log_cards(log: &LogState, visible: &[i64], committed_at: &BTreeMap<i64, Tick>, at: Tick) -> Vec<ValueCard> {
    let card = |value: &i64| {
        let is_committed = committed_at.get(value).is_some_and(|from| *from <= at);
        let style = if is_committed { ValueStyle::Committed } else { ValueStyle::Uncommitted };
        if log.entries.contains(value) { ValueCard::new(value, style) } else { ValueCard::gap() }
    };

    let mut cards: Vec<_> = visible.iter().rev().map(card).collect();
    if let Some(last) = log.entries.last()
        && cards.iter().all(ValueCard::is_gap)
    {
        cards[0] = card(last);
    }
    cards
}

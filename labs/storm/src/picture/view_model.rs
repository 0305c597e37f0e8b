//! Pure view model of a retry storm at one instant: Ana's page, the circuit breaker, the queue and the server.
//!
//! A small run is read from the model's record, and one square is one request. A large run is read from its counts: a
//! square is a round number of requests, and Ana gets what most users get.

use faultline_model::topics::retry_storm::breaker::{Defaults, State};
use faultline_model::topics::retry_storm::{
    AttemptRecord, ClientRecord, FailureCount, Incident, Reply, SLOT, SLOTS_IN_SECOND, Slot,
};
use faultline_model::units::tick::Tick;

use crate::run::{Run, is_small};

/// State of the service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServerState {
    Healthy,
    /// Affected by an incident.
    Impaired(Incident),
    /// Mostly working on requests whose clients have timed out.
    Wasting,
}

/// A request, or a round number of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Square {
    Fresh,
    Retry,
    /// Its client has timed out.
    Expired,
}

/// What a user has got.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UserResult {
    Answered,
    TimedOut,
    FailedFast,
    Fallback,
    Waiting,
}

/// State of the circuit breaker.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BreakerView {
    pub rules: Defaults,
    pub state: State,
    pub count: FailureCount,
    /// The time for which an open breaker will stay open.
    pub time_left: Tick,
}

impl BreakerView {
    /// Returns whether enough calls fail to open the breaker, but it has counted too few.
    pub fn lacks_calls(&self) -> bool {
        let FailureCount { n_calls, n_failed, .. } = self.count;
        n_failed > 0 && n_calls < self.rules.n_min && n_failed * 100 >= n_calls * self.rules.failed_percent
    }
}

/// State of a run at one instant.
#[derive(Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// What Ana's page shows.
    pub page: UserResult,
    pub has_fallback: bool,
    /// Number of retries in the last second.
    pub n_retries: u32,
    pub breaker: Option<BreakerView>,
    pub queue: Queue,
    pub server: ServerState,
    /// The request that the server is working on.
    pub in_service: Option<Square>,
}

/// The requests that wait for the server.
#[derive(Debug, PartialEq, Eq)]
pub struct Queue {
    /// The oldest comes first.
    pub squares: Vec<Square>,
    /// Number of requests per square.
    pub unit: u32,
    pub n_requests: u32,
    pub n_expired: u32,
}

impl Snapshot {
    /// Computes the state of the run at a time.
    pub fn new(run: &Run, at: Tick) -> Snapshot {
        let at = drawn_time(run, at);
        let server = server_state(run, at);
        let breaker = breaker_at(run, at);
        let has_fallback = run.settings().has_fallback(at);
        let n_attempts = sum_last_second(run, at, |slot| slot.n_sent + slot.n_short_circuited);
        let n_retries = n_attempts - sum_last_second(run, at, |slot| slot.n_arrivals);

        if is_small(run.settings()) {
            let page = latest_result(run, at);
            let queue = recorded_queue(run, at);
            let attempt = run.record.attempts.iter().find(|attempt| attempt.is_in_service(at));
            let in_service = attempt.map(|attempt| square(run, attempt, at));
            return Snapshot { page, has_fallback, n_retries, breaker, queue, server, in_service };
        }

        let is_blocked = breaker.is_some_and(|breaker| breaker.state != State::Closed);
        let page = usual_result(run, at, is_blocked, has_fallback);
        let queue = counted_queue(run, at);
        let in_service = usual_work(run, at, server);
        Snapshot { page, has_fallback, n_retries, breaker, queue, server, in_service }
    }

    /// Returns whether a circuit breaker is open or half-open.
    pub fn is_blocked(&self) -> bool {
        self.breaker.is_some_and(|breaker| breaker.state != State::Closed)
    }
}

/// Returns the time that is drawn for a playhead. An outage that lasts until the run ends is still on at its end.
pub fn drawn_time(run: &Run, playhead: Tick) -> Tick {
    playhead.min(run.settings().end - Tick::from_micros(1))
}

fn slot_at(run: &Run, at: Tick) -> Slot {
    run.outcome.slots.get((at.0 / SLOT.0) as usize).copied().unwrap_or_default()
}

/// Sums a counter over the second before `at`.
pub fn sum_last_second(run: &Run, at: Tick, count: fn(&Slot) -> u32) -> u32 {
    let slot = (at.0 / SLOT.0) as usize;
    let from = slot.saturating_sub(SLOTS_IN_SECOND);
    run.outcome.slots.iter().take(slot.max(1)).skip(from).map(count).sum()
}

fn server_state(run: &Run, at: Tick) -> ServerState {
    let sum = |count: fn(&Slot) -> u32| sum_last_second(run, at, count);
    match run.incident_at(at) {
        Some(incident) => ServerState::Impaired(incident),
        None if sum(|slot| slot.wasted.0 as u32) > sum(|slot| slot.worked.0 as u32) / 2 => ServerState::Wasting,
        None => ServerState::Healthy,
    }
}

fn breaker_at(run: &Run, at: Tick) -> Option<BreakerView> {
    let rules = run.breaker_rules()?;
    let (state, span) = run.breaker_states.iter().find(|(_, span)| span.contains(&at))?;
    let time_left = Tick((span.start + rules.open_for).0.saturating_sub(at.0));
    Some(BreakerView { rules, state: *state, count: run.record.failure_count(at), time_left })
}

// --- Small runs

/// Returns what a client has got by a time.
pub fn result_of(client: &ClientRecord, at: Tick) -> UserResult {
    match client.ended.filter(|(ended, _)| *ended <= at) {
        None => UserResult::Waiting,
        Some((_, Reply::Answered)) => UserResult::Answered,
        Some((_, Reply::TimedOut)) => UserResult::TimedOut,
        Some((_, Reply::Fallback)) => UserResult::Fallback,
        Some(_) => UserResult::FailedFast,
    }
}

fn latest_result(run: &Run, at: Tick) -> UserResult {
    let ended = |client: &&ClientRecord| client.ended.map(|(ended, _)| ended).filter(|ended| *ended <= at);
    let latest = run.record.clients.iter().max_by_key(ended);
    latest.map_or(UserResult::Waiting, |client| result_of(client, at))
}

fn square(run: &Run, attempt: &AttemptRecord, at: Tick) -> Square {
    if at >= attempt.sent + run.settings().timeout {
        Square::Expired
    } else if attempt.is_retry {
        Square::Retry
    } else {
        Square::Fresh
    }
}

fn recorded_queue(run: &Run, at: Tick) -> Queue {
    let queued = run.record.attempts.iter().filter(|attempt| attempt.is_queued(at));
    let squares: Vec<Square> = queued.map(|attempt| square(run, attempt, at)).collect();
    let n_expired = squares.iter().filter(|square| **square == Square::Expired).count() as u32;
    Queue { unit: 1, n_requests: squares.len() as u32, n_expired, squares }
}

// --- Large runs

fn usual_result(run: &Run, at: Tick, is_blocked: bool, has_fallback: bool) -> UserResult {
    let sum = |count: fn(&Slot) -> u32| sum_last_second(run, at, count);
    if !is_blocked && sum(|slot| slot.n_answered) * 2 > sum(|slot| slot.n_arrivals) {
        return UserResult::Answered;
    }

    let most_fail_fast =
        is_blocked || sum(|slot| slot.n_refused + slot.n_short_circuited) * 2 > sum(|slot| slot.n_sent);
    if most_fail_fast {
        return if has_fallback { UserResult::Fallback } else { UserResult::FailedFast };
    }

    let slot = slot_at(run, at);
    if slot.n_alive == slot.n_waiting && !has_given_up(run, at) {
        return UserResult::Waiting;
    }
    if has_fallback { UserResult::Fallback } else { UserResult::TimedOut }
}

/// Returns whether a client has given up after a timeout in the second before `at`. The model counts that failure when
/// the last attempt was sent, one timeout earlier.
fn has_given_up(run: &Run, at: Tick) -> bool {
    let sent = at.0.checked_sub(run.settings().timeout.0);
    sent.is_some_and(|sent| sum_last_second(run, Tick(sent), |slot| slot.n_failed) > 0)
}

fn counted_queue(run: &Run, at: Tick) -> Queue {
    let Slot { n_waiting, n_alive, .. } = slot_at(run, at);
    let unit = 10_u32.pow(run.settings().arrival_rate.ilog10());
    let n_squares = n_waiting.div_ceil(unit) as usize;
    let mut squares = vec![Square::Expired; n_squares - n_alive.div_ceil(unit) as usize];
    squares.resize(n_squares, Square::Fresh);
    Queue { squares, unit, n_requests: n_waiting, n_expired: n_waiting - n_alive }
}

fn usual_work(run: &Run, at: Tick, server: ServerState) -> Option<Square> {
    let slot = slot_at(run, at);
    let is_wasted = server == ServerState::Wasting || slot.wasted == slot.worked;
    (slot.worked > Tick::ZERO).then_some(if is_wasted { Square::Expired } else { Square::Fresh })
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene::parse;

    use super::*;
    use crate::run::simulate;
    use crate::settings::StormConfig;

    fn snapshot(query: &str) -> Snapshot {
        let config: StormConfig = parse(query);
        Snapshot::new(&simulate(&config), config.initial_time())
    }

    #[test]
    fn work_is_wasted_after_the_outage_unless_the_queue_is_bounded() {
        let storm = snapshot("at=50s");
        assert_eq!((storm.server, storm.page, storm.queue.unit), (ServerState::Wasting, UserResult::TimedOut, 100));
        let squares = storm.queue.squares;
        let n_expired = squares.iter().filter(|square| **square == Square::Expired).count();
        assert!(n_expired * 10 > squares.len() * 9 && n_expired < squares.len(), "{n_expired} of {}", squares.len());
        let short = snapshot("queue=100&at=50s");
        assert_eq!((short.server, short.page), (ServerState::Healthy, UserResult::Answered));
        assert!(short.queue.squares.len() <= 1);
    }

    #[test]
    fn a_second_without_requests_is_not_drawn_as_a_failure() {
        for seconds in 45..=60 {
            assert_eq!(snapshot(&format!("load=1&at={seconds}s")).page, UserResult::Answered);
        }
    }

    #[test]
    fn retries_are_counted_apart_from_new_requests() {
        assert_eq!(snapshot("at=10s").n_retries, 0);
        assert_eq!(snapshot("random=off&load=200&at=28s").n_retries, 200);
    }

    #[test]
    fn an_overload_times_out_from_the_first_timeout_on() {
        let pages = ["0s", "5s", "20s"].map(|at| snapshot(&format!("load=2000&run=30s&at={at}")).page);
        assert_eq!(pages, [UserResult::Waiting, UserResult::TimedOut, UserResult::TimedOut]);
    }

    #[test]
    fn an_outage_that_lasts_until_the_end_is_drawn_at_the_end() {
        let end = snapshot("load=2&random=off&trouble=down&for=60s&from=0s&run=60s");
        assert_eq!((end.server, end.page), (ServerState::Impaired(Incident::Down), UserResult::FailedFast));
    }
}

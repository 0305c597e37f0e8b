//! Closed-form recovery time of a retry storm (a metastable failure).
//!
//! A service with capacity μ receives λ requests a second, and each client makes up to k attempts with timeout T. An
//! outage of length D leaves a backlog. If the queueing delay exceeds T, every response is too late and every client
//! makes all k attempts, so the load becomes λk. The service recovers only if λk < μ, and only once the delay is below
//! T again (after Bronson and others, Metastable Failures in Distributed Systems, HotOS 2021, section 2.1).
//!
//! This is a fluid model of means. Near its thresholds randomness decides the outcome, as the simulation shows.

use crate::topics::estimates::{drain_time, in_flight};
use crate::topics::retry_storm::{BASE_BACKOFF, BUDGET_WINDOW, Incident, QueueDiscipline, RetryBackoff, Settings};
use crate::units::tick::Tick;

/// Closed-form prediction of a run's outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClosedForm {
    /// The outage is too short to cause a retry storm.
    Harmless,
    /// The service recovers this long after the outage ends.
    Recovers(Tick),
    /// The service never recovers while the load continues.
    Never,
}

/// Returns T·μ/λ: the shortest outage whose backlog makes every request time out.
pub fn tipping_outage(settings: &Settings) -> Tick {
    let outage_us = settings.timeout.0 as f64 * f64::from(settings.capacity_per_s) / f64::from(settings.arrival_rate);
    Tick(libm::round(outage_us) as u64)
}

/// Returns the request rate while all requests fail: λk, or at most λ(1 + b) with a retry budget of b.
pub fn load_in_storm(settings: &Settings) -> f64 {
    let retries = f64::from(settings.n_tries - 1).min(budget_ratio(settings));
    f64::from(settings.arrival_rate) * (1.0 + retries)
}

fn budget_ratio(settings: &Settings) -> f64 {
    settings.budget_percent.map_or(f64::INFINITY, |percent| f64::from(percent) / 100.0)
}

/// Predicts the recovery time (B − μT)/(μ − λk), where B is the backlog from the outage. Returns `None` if the formula
/// does not apply: with another queue discipline, a short queue limit, a circuit breaker, dropping of expired requests,
/// another kind of incident, or permanent overload.
pub fn closed_form(settings: &Settings) -> Option<ClosedForm> {
    let Settings { arrival_rate, capacity_per_s, timeout, incident_duration, .. } = *settings;
    let timeout_backlog = in_flight(capacity_per_s.into(), timeout);
    let queue_max = settings.queue_max.map_or(f64::INFINITY, f64::from);
    // Behind a queue that is only about a timeout long, many requests are still in time.
    let is_limited = queue_max < 2.0 * timeout_backlog;
    let is_plain = settings.incident == Incident::Stopped
        && settings.queue_discipline == QueueDiscipline::Fifo
        && settings.breaker.is_none()
        && !settings.drops_expired
        && !is_limited;
    if !is_plain || arrival_rate >= capacity_per_s {
        return None;
    }
    if incident_duration < tipping_outage(settings) {
        return Some(ClosedForm::Harmless);
    }
    let backlog = in_flight(arrival_rate.into(), incident_duration) + retries_in_outage(settings);
    let recovery = drain_time(backlog.min(queue_max) - timeout_backlog, load_in_storm(settings), capacity_per_s.into());
    Some(recovery.map_or(ClosedForm::Never, ClosedForm::Recovers))
}

/// Returns whether a run may differ much from [`closed_form`]: so few requests fit into a timeout, or the settings are
/// so near a threshold, that chance decides.
pub fn is_rough(settings: &Settings) -> bool {
    let capacity = f64::from(settings.capacity_per_s);
    let timeout_backlog = in_flight(capacity, settings.timeout);
    let has_few_requests = timeout_backlog < (10.0 * f64::from(settings.n_servers)).max(50.0);
    let has_no_headroom = timeout_backlog - in_flight(settings.arrival_rate.into(), settings.timeout) < 15.0;
    let outage_ratio = settings.incident_duration.0 as f64 / tipping_outage(settings).0 as f64;
    let load_ratio = load_in_storm(settings) / capacity;
    let is_near_threshold = match outage_ratio {
        ..0.5 => false,
        0.5..2.0 => true,
        _ => (0.95..1.05).contains(&load_ratio),
    };
    has_few_requests || has_no_headroom || is_near_threshold
}

/// Returns a run length that shows whether the service recovers: a minute after the incident plus 1.5 times any
/// predicted recovery time, rounded up to whole seconds.
pub fn conclusive_end(settings: &Settings) -> Tick {
    let after = match closed_form(settings) {
        Some(ClosedForm::Recovers(after)) => after + Tick(after.0 / 2),
        _ => Tick::ZERO,
    };
    let end = settings.incident_end() + Tick::MINUTE + after;
    Tick::from_secs(end.0.div_ceil(Tick::SECOND.0))
}

/// Returns the number of retries sent during the outage.
fn retries_in_outage(settings: &Settings) -> f64 {
    let mut after = Tick::ZERO;
    let mut retries = 0.0;
    for nth in 1..settings.n_tries {
        let delay = match settings.backoff {
            RetryBackoff::None => 0,
            RetryBackoff::Doubling => BASE_BACKOFF.0 << (nth - 1),
            RetryBackoff::Jitter => (BASE_BACKOFF.0 << (nth - 1)) / 2,
        };
        after = after + settings.timeout + Tick(delay);
        let remaining = Tick(settings.incident_duration.0.saturating_sub(after.0));
        retries += in_flight(settings.arrival_rate.into(), remaining);
    }
    let earned = in_flight(settings.arrival_rate.into(), settings.incident_duration) + f64::from(BUDGET_WINDOW);
    match settings.budget_percent {
        Some(_) => retries.min(earned * budget_ratio(settings)),
        None => retries,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job;
    use crate::statistics::confidence::{Mean, wilson};
    use crate::topics::retry_storm::breaker::{CallResult, CircuitBreaker, State};
    use crate::topics::retry_storm::contention::{BackoffStrategy, Effort, update};
    use crate::topics::retry_storm::{Breaker, EventKind, Recovery, ServiceJob};

    const N_RUNS: u64 = 20;
    /// Long enough for every run that recovers at all.
    fn long() -> Settings {
        Settings { end: Tick(320_000_000), ..Settings::DEFAULT }
    }

    /// Returns the recovery times in seconds of `n_runs` seeds, omitting runs that do not recover.
    fn recovery_times(settings: &Settings, n_runs: u64) -> Vec<f64> {
        let runs = (0..n_runs).map(|seed| job::run(ServiceJob::new(&Settings { seed, ..settings.clone() })).recovery);
        runs.filter_map(|recovery| match recovery {
            Recovery::After(after) => Some(after.0 as f64 / 1e6),
            Recovery::NeverDown => Some(0.0),
            Recovery::StillDown => None,
        })
        .collect()
    }

    /// Returns (1 − pⁿ)/((1 − p)·pⁿ): the mean number of calls until `n` consecutive failures, if each fails with
    /// probability p (Feller, An Introduction to Probability Theory I, XIII.7).
    fn calls_until_consecutive_failures(failing: f64, n: u32) -> f64 {
        let streak = libm::pow(failing, f64::from(n));
        (1.0 - streak) / ((1.0 - failing) * streak)
    }

    /// The example of Bronson and others: capacity 300 requests a second, two attempts, a ten-second outage. The ranges
    /// come from 20 runs of an independent simulation.
    #[test]
    fn a_storm_ends_by_itself_only_below_half_the_capacity() {
        for (arrival_rate, range) in [(100, [14.0, 19.0]), (120, [25.0, 37.0]), (140, [91.0, 153.0])] {
            let settings = Settings { arrival_rate, ..long() };
            let after = recovery_times(&settings, N_RUNS);
            assert_eq!(after.len() as u64, N_RUNS, "{arrival_rate} a second");
            let mean = Mean::from_samples(after.iter().copied()).expect("several runs");
            assert!((range[0]..=range[1]).contains(&mean.value), "{arrival_rate} a second: {mean:?}");
            let Some(ClosedForm::Recovers(predicted)) = closed_form(&settings) else {
                panic!("{arrival_rate} a second")
            };
            let seconds = predicted.0 as f64 / 1e6;
            // A run counts whole seconds, rounded up.
            assert!((mean.value - 0.5 - seconds).abs() < mean.half_width + 1.0, "{seconds} s against {mean:?}");
        }
        for arrival_rate in [155, 280] {
            let settings = Settings { arrival_rate, ..long() };
            assert_eq!(recovery_times(&settings, N_RUNS), Vec::<f64>::new(), "{arrival_rate} a second");
            assert_eq!(closed_form(&settings), Some(ClosedForm::Never));
        }
        assert_eq!(
            closed_form(&Settings { arrival_rate: 149, ..long() }).map(|predicted| predicted == ClosedForm::Never),
            Some(false)
        );
    }

    /// In the same example, 280 requests a second leave capacity for 20 retries, which is a budget of 7 %.
    #[test]
    fn storm_ends_if_the_retries_fit_the_spare_capacity() {
        for (percent, n_retries, ends) in [(5, 14.0, true), (7, 19.6, true), (8, 22.4, false), (10, 28.0, false)] {
            let settings = Settings { budget_percent: Some(percent), ..long() };
            assert!((load_in_storm(&settings) - 280.0 - n_retries).abs() < 1e-9, "{percent} %");
            assert_eq!(matches!(closed_form(&settings), Some(ClosedForm::Recovers(_))), ends, "{percent} %");
        }
    }

    /// Of 20 runs of the independent simulation, 4, 17 and 20 stayed down.
    #[test]
    fn outage_tips_the_service_once_its_backlog_exceeds_the_timeout() {
        assert_eq!(tipping_outage(&Settings::DEFAULT), Tick(1_071_429));
        for (outage_ms, n_reference) in [(900, 4), (1_000, 17), (1_100, 20)] {
            let settings = Settings { incident_duration: Tick(outage_ms * 1_000), ..long() };
            let n_down = N_RUNS as usize - recovery_times(&settings, N_RUNS).len();
            let (low, high) = wilson(n_reference, N_RUNS as u32);
            let share = n_down as f64 / N_RUNS as f64;
            assert!(low.up <= share && share <= high.up, "{outage_ms} ms: {n_down} stay down");
            let is_harmless = closed_form(&settings) == Some(ClosedForm::Harmless);
            assert_eq!(is_harmless, outage_ms < 1_072, "{outage_ms} ms");
        }
    }

    /// The independent simulation gives 1, 1, 3 and 10 s. Ours may differ by a second, because it counts whole seconds
    /// in which more than a tenth of the clients fail. With a short queue no second after the outage is that bad; with
    /// LIFO one or two are. Polly's breaker opens 2.6 s into the outage, and the server then needs four seconds for the
    /// backlog.
    #[test]
    fn bounded_queue_lifo_breaker_or_deadlines_end_the_storm() {
        let table = [
            (Settings { queue_max: Some(100), ..long() }, 1.0),
            (Settings { queue_discipline: QueueDiscipline::Lifo, ..long() }, 1.0),
            (Settings { breaker: Some(Breaker::Polly), ..long() }, 3.0),
            (Settings { drops_expired: true, ..long() }, 10.0),
        ];
        for (settings, reference_s) in table {
            let after = recovery_times(&settings, N_RUNS);
            assert_eq!((after.len() as u64, closed_form(&settings)), (N_RUNS, None), "{settings:?}");
            let mean = Mean::from_samples(after.into_iter()).expect("several runs");
            assert!((mean.value - reference_s).abs() < mean.half_width + 1.0, "{reference_s} s: {mean:?}");
        }
        let polly = job::run(ServiceJob::new(&Settings { breaker: Some(Breaker::Polly), ..long() }));
        let opened = polly.events.iter().find(|event| event.kind == EventKind::Opened).expect("the breaker opens");
        assert!((22_300_000..22_900_000).contains(&opened.at.0), "{opened:?}");
    }

    /// In the independent simulation neither backoff nor a budget of 10 % helps, and a budget of 5 % takes 468 s.
    #[test]
    fn backoff_only_delays_retries_and_budget_must_fit_capacity() {
        let jitter = Settings { backoff: RetryBackoff::Jitter, ..long() };
        assert_eq!((recovery_times(&jitter, N_RUNS).len(), closed_form(&jitter)), (0, Some(ClosedForm::Never)));
        let budget = |percent| Settings { budget_percent: Some(percent), end: Tick(790_000_000), ..long() };
        assert_eq!((recovery_times(&budget(10), 10).len(), closed_form(&budget(10))), (0, Some(ClosedForm::Never)));
        let mean = Mean::from_samples(recovery_times(&budget(5), 10).into_iter()).expect("several runs");
        assert!((mean.value - 468.0).abs() < mean.half_width, "{mean:?}");
        let Some(ClosedForm::Recovers(predicted)) = closed_form(&budget(5)) else {
            panic!("294 requests a second are within the capacity of 300")
        };
        assert!(mean.contains(predicted.0 as f64 / 1e6), "{predicted:?} against {mean:?}");
    }

    /// Brooker (AWS Architecture Blog, 2015): full jitter needs less than half the calls. The figures come from an
    /// independent simulation modelled on his: the writes of 100 clients and the seconds until all finish, each with
    /// its 95 % interval. The seconds are rounded to a tenth.
    #[test]
    fn jitter_more_than_halves_the_writes_under_contention() {
        const N_SEEDS: u64 = 400;
        let table = [
            (BackoffStrategy::None, [2_424.0, 2.0], [2.0, 0.003]),
            (BackoffStrategy::Doubling, [1_852.0, 4.0], [63.2, 0.2]),
            (BackoffStrategy::Jitter, [796.0, 0.4], [4.9, 0.03]),
            (BackoffStrategy::Decorrelated, [1_001.0, 2.0], [4.6, 0.04]),
        ];
        let writes = table.map(|(backoff, [writes, writes_half], [seconds, seconds_half])| {
            let efforts: Vec<Effort> = (0..N_SEEDS).map(|seed| update(100, backoff, seed)).collect();
            let n_writes =
                Mean::from_samples(efforts.iter().map(|effort| f64::from(effort.n_writes))).expect("enough samples");
            let until =
                Mean::from_samples(efforts.iter().map(|effort| effort.until.0 as f64 / 1e6)).expect("enough samples");
            assert!((n_writes.value - writes).abs() < n_writes.half_width + writes_half, "{backoff:?}: {n_writes:?}");
            assert!((until.value - seconds).abs() < until.half_width + seconds_half + 0.05, "{backoff:?}: {until:?}");
            n_writes.value
        });
        assert!(2.0 * writes[2] < writes[1], "{writes:?}");
    }

    #[test]
    fn calls_until_consecutive_failures_matches_simulation() {
        assert_eq!(libm::round(calls_until_consecutive_failures(0.1, 6)) as u32, 1_111_110);
        let mut rng = crate::units::prng::stream(1, "test", "row");
        let mut calls = || {
            let mut breaker = CircuitBreaker::new(Breaker::Gobreaker);
            let opened = (1..).find(|nth| {
                let fails = crate::units::prng::uniform_53(&mut rng).is_multiple_of(2);
                breaker.record(Tick(*nth), 0, if fails { CallResult::Failure } else { CallResult::Success });
                breaker.state == State::Open
            });
            opened.expect("the breaker eventually opens") as f64
        };
        let counted: Vec<f64> = (0..2_000).map(|_| calls()).collect();
        let mean = Mean::from_samples(counted.into_iter()).expect("enough samples");
        assert!(
            mean.contains(calls_until_consecutive_failures(0.5, 6)),
            "{mean:?} against {}",
            calls_until_consecutive_failures(0.5, 6)
        );
    }
}

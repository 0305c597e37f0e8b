//! Invariant tests of the retry storm simulation, and tests of the circuit breakers' published behaviour. Comparisons
//! with formulae are in `maths::storm`.

use super::breaker::{CircuitBreaker, State};
use super::*;
use crate::job::{self, Job};
use crate::prng::stream;
use rand_xoshiro::rand_core::Rng;

const BREAKERS: [Breaker; 4] = [Breaker::Resilience4j, Breaker::Polly, Breaker::Hystrix, Breaker::Gobreaker];

/// Returns settings that exercise every feature at least once.
fn samples() -> Vec<Settings> {
    let default = Settings { end: Tick(60_000_000), ..Settings::DEFAULT };
    vec![
        default,
        Settings { n_tries: 4, pause: RetryBackoff::Jitter, budget_percent: Some(20), ..default },
        Settings {
            pause: RetryBackoff::Doubling,
            drops_expired: true,
            n_servers: 20,
            trouble: Incident::Slow,
            ..default
        },
        Settings {
            queue_max: Some(1),
            order: QueueDiscipline::NewestFirst,
            is_random: false,
            is_work_random: false,
            ..default
        },
        Settings { breaker: Some(Breaker::Polly), trouble: Incident::Shard, ..default },
        Settings { breaker: Some(Breaker::Gobreaker), trouble: Incident::Down, ..default },
        Settings { asked_per_s: 1, capacity_per_s: 1, trouble_for: Tick::ZERO, end: Tick::SECOND, ..default },
    ]
}

#[test]
fn every_client_is_answered_failed_or_waiting() {
    for settings in samples() {
        let outcome = job::run(ServiceJob::new(&settings));
        let (arrivals, sent) = (outcome.sum(|slot| slot.n_asked), outcome.sum(|slot| slot.n_sent));
        let (answered, failed) = (outcome.sum(|slot| slot.n_answered), outcome.sum(|slot| slot.n_failed));
        let waiting = arrivals - answered - failed;
        // Recent clients may still be waiting, for up to one timeout and backoff per attempt.
        let longest = u64::from(settings.n_tries) * (settings.timeout.0 + (BASE_BACKOFF.0 << settings.n_tries));
        assert!(waiting <= u64::from(settings.asked_per_s) * 2 * longest / Tick::SECOND.0, "{settings:?}: {waiting}");
        let short_circuited = outcome.sum(|slot| slot.n_cut_off);
        assert!(
            sent + short_circuited >= arrivals && sent <= arrivals * u64::from(settings.n_tries),
            "{settings:?}: {sent}"
        );
        assert!(outcome.slots.iter().all(|slot| slot.n_alive <= slot.n_waiting && slot.wasted <= slot.worked));
    }
}

#[test]
fn result_is_independent_of_slicing() {
    for settings in samples() {
        let unsliced = job::run(ServiceJob::new(&settings));
        let mut run = ServiceJob::new(&settings);
        let mut sliced = None;
        while sliced.is_none() {
            sliced = run.advance(997);
        }
        assert_eq!(sliced, Some(unsliced));
    }
}

#[test]
fn a_queue_is_never_longer_than_its_limit() {
    let settings = Settings { queue_max: Some(100), ..Settings::DEFAULT };
    let outcome = job::run(ServiceJob::new(&settings));
    assert_eq!(outcome.slots.iter().map(|slot| slot.n_waiting).max(), Some(100));
    assert!(outcome.sum(|slot| slot.n_refused) > 1_000);
}

#[test]
fn events_are_in_chronological_order() {
    let outcome = job::run(ServiceJob::new(&Settings { breaker: Some(Breaker::Polly), ..Settings::DEFAULT }));
    let sentences: Vec<String> = outcome.events.iter().map(|event| event.what.to_string()).collect();
    assert_eq!(sentences.first().map(String::as_str), Some("the service stops"));
    assert_eq!(sentences.last().map(String::as_str), Some("people get answers again"), "{sentences:#?}");
    assert!(outcome.events.is_sorted_by_key(|event| event.at));
    assert!(outcome.events.iter().any(|event| event.what == EventKind::HalfOpen));
}

/// Returns when a breaker opens, given one call every `gap` whose failures `fails` decides.
fn opens_after(breaker: Breaker, gap: Tick, n_calls: u64, mut fails: impl FnMut() -> bool) -> Option<Tick> {
    let mut circuit = CircuitBreaker::new(breaker);
    (1..=n_calls).map(|nth| Tick(gap.0 * nth)).find(|now| {
        let generation = circuit.allows(*now).expect("the breaker is closed");
        circuit.record(*now, generation, fails());
        circuit.state == State::Open
    })
}

/// The figures come from an independent simulation based on the libraries' sources.
#[test]
fn with_two_calls_a_second_a_breaker_may_never_open() {
    let after = BREAKERS.map(|breaker| opens_after(breaker, Tick(500_000), 7_200, || true));
    assert_eq!(after, [Some(Tick(50_000_000)), None, Some(Tick(10_000_000)), Some(Tick(3_000_000))]);
}

/// In the independent simulation Polly opens after a mean of 4.7 ± 1.5 s, and resilience4j and Hystrix not within an
/// hour.
#[test]
fn one_broken_shard_in_ten_opens_polly_and_no_other() {
    let gap = Tick(10_000);
    let after = |breaker, n_calls, seed| {
        let mut rng = stream(seed, "test", "shard");
        opens_after(breaker, gap, n_calls, || rng.next_u64().is_multiple_of(10))
    };
    const N: u64 = 400;
    let polly: u64 = (0..N).map(|seed| after(Breaker::Polly, 360_000, seed).expect("the breaker opens").0).sum();
    assert!((3_200_000..=6_200_000).contains(&(polly / N)), "{} µs", polly / N);
    for breaker in [Breaker::Resilience4j, Breaker::Hystrix] {
        assert_eq!(after(breaker, 360_000, 1), None, "{breaker:?}");
    }
}

/// Open periods and trial calls as in the libraries' sources.
#[test]
fn an_open_breaker_waits_then_lets_its_trial_calls_decide() {
    for (breaker, (open_s, n_trials)) in BREAKERS.into_iter().zip([(60, 10), (5, 1), (5, 1), (60, 1)]) {
        let open_for = Tick(open_s * Tick::SECOND.0);
        for (has_failed, then) in [(true, State::Open), (false, State::Closed)] {
            let mut circuit = CircuitBreaker::new(breaker);
            let mut now = Tick::ZERO;
            while let Some(generation) = circuit.allows(now) {
                circuit.record(now, generation, true);
                now = now + Tick(10_000);
            }
            assert_eq!(circuit.allows(now + open_for - Tick(20_000)), None, "{breaker:?}");
            now = now + open_for;
            let generations: Vec<u32> = (0..n_trials).map(|_| circuit.allows(now).expect("a trial call")).collect();
            assert_eq!((circuit.state, circuit.allows(now)), (State::HalfOpen, None), "{breaker:?}");
            generations.into_iter().for_each(|generation| circuit.record(now, generation, has_failed));
            assert_eq!(circuit.state, then, "{breaker:?}");
        }
    }
}

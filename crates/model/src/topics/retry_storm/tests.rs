//! Invariant tests of the retry storm simulation, and tests of the circuit breakers' published behaviour. Comparisons
//! with formulae are in `maths::storm`.

use super::breaker::{CallResult, CircuitBreaker, Defaults, State, Window};
use super::*;
use crate::job::{self, Job};
use crate::units::prng::stream;
use rand_xoshiro::rand_core::Rng;

const BREAKERS: [Breaker; 4] = [Breaker::Resilience4j, Breaker::Polly, Breaker::Hystrix, Breaker::Gobreaker];

/// Returns settings that exercise every feature at least once.
fn samples() -> Vec<Settings> {
    let default = || Settings { end: Tick(60_000_000), ..Settings::DEFAULT };
    vec![
        default(),
        Settings { n_tries: 4, backoff: RetryBackoff::Jitter, budget_percent: Some(20), ..default() },
        Settings {
            backoff: RetryBackoff::Doubling,
            drops_expired: true,
            n_servers: 20,
            incident: Incident::Slow,
            ..default()
        },
        Settings {
            queue_max: Some(1),
            queue_discipline: QueueDiscipline::Lifo,
            is_random: false,
            is_work_random: false,
            ..default()
        },
        Settings { breaker: Some(Breaker::Polly), incident: Incident::Shard, ..default() },
        Settings { breaker: Some(Breaker::Gobreaker), incident: Incident::Down, ..default() },
        Settings { arrival_rate: 1, capacity_per_s: 1, incident_duration: Tick::ZERO, end: Tick::SECOND, ..default() },
    ]
}

#[test]
fn every_client_is_answered_failed_or_waiting() {
    for settings in samples() {
        let outcome = job::run(ServiceJob::new(&settings));
        let (arrivals, sent) = (outcome.sum(|slot| slot.n_arrivals), outcome.sum(|slot| slot.n_sent));
        let (answered, failed) = (outcome.sum(|slot| slot.n_answered), outcome.sum(|slot| slot.n_failed));
        let waiting = arrivals - answered - failed;
        // Recent clients may still be waiting, for up to one timeout and backoff per attempt.
        let longest = u64::from(settings.n_tries) * (settings.timeout.0 + (BASE_BACKOFF.0 << settings.n_tries));
        assert!(waiting <= u64::from(settings.arrival_rate) * 2 * longest / Tick::SECOND.0, "{settings:?}: {waiting}");
        let short_circuited = outcome.sum(|slot| slot.n_short_circuited);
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
    let sentences: Vec<String> = outcome.events.iter().map(|event| event.kind.to_string()).collect();
    assert_eq!(sentences.first().map(String::as_str), Some("the service stops"));
    assert_eq!(sentences.last().map(String::as_str), Some("people get answers again"), "{sentences:#?}");
    assert!(outcome.events.is_sorted_by_key(|event| event.at));
    assert!(outcome.events.iter().any(|event| event.kind == EventKind::HalfOpen));
}

fn ms(ms: u64) -> Tick {
    Tick(ms * 1_000)
}

/// A client arrives every 250 ms and needs 200 ms of work. The server stalls from 2 s to 6 s.
fn small() -> Settings {
    Settings {
        arrival_rate: 4,
        capacity_per_s: 5,
        is_random: false,
        is_work_random: false,
        incident_start: Tick(2_000_000),
        incident_duration: Tick(4_000_000),
        end: Tick(15_000_000),
        records_requests: true,
        ..Settings::DEFAULT
    }
}

fn n_queued(record: &Record, at: Tick) -> u32 {
    record.attempts.iter().filter(|attempt| attempt.is_queued(at)).count() as u32
}

#[test]
fn a_lull_in_failures_under_a_light_load_is_no_recovery() {
    for seed in 1..=50 {
        let settings = Settings { is_random: true, is_work_random: true, end: Tick(120_000_000), seed, ..small() };
        let (outcome, record) = job::run(RecordingJob::new(&settings));
        let Recovery::After(after) = outcome.recovery else { continue };
        let later = record.clients.iter().filter(|client| client.arrived >= settings.incident_end() + after);
        let replies: Vec<Reply> = later.filter_map(|client| Some(client.ended?.1)).collect();
        let n_answered = replies.iter().filter(|reply| **reply == Reply::Answered).count();
        assert!(2 * n_answered > replies.len(), "seed {seed}: {n_answered} of {} answered", replies.len());
    }
}

#[test]
fn the_record_agrees_with_the_counts_and_does_not_change_them() {
    for settings in samples() {
        let settings = Settings { arrival_rate: 8, capacity_per_s: 10, ..settings };
        let (outcome, record) = job::run(RecordingJob::new(&Settings { records_requests: true, ..settings.clone() }));
        assert_eq!(outcome, job::run(ServiceJob::new(&settings)));
        let replies: Vec<Reply> = record.clients.iter().filter_map(|client| Some(client.ended?.1)).collect();
        let n_answered = replies.iter().filter(|reply| **reply == Reply::Answered).count();
        let counted = [record.clients.len(), record.attempts.len(), n_answered, replies.len() - n_answered];
        let counters: [fn(&Slot) -> u32; 4] =
            [|it| it.n_arrivals, |it| it.n_sent, |it| it.n_answered, |it| it.n_failed];
        assert_eq!(counted.map(|n| n as u64), counters.map(|count| outcome.sum(count)), "{settings:?}");
        for (nth, slot) in (1..).zip(&outcome.slots) {
            assert_eq!(n_queued(&record, Tick(nth * SLOT.0 - 1)), slot.n_waiting, "{settings:?}, slot {nth}");
        }
    }
}

/// Worked out by hand. Attempts time out every 250 ms from 3 s, so the fifth does at 4 s. By then, eight first attempts
/// and four retries are queued. They take 2.4 s from 6 s. The client at 9 s makes the trial call.
#[test]
fn a_tuned_breaker_opens_after_five_failures_and_its_trial_closes_it() {
    let rules =
        Defaults { window: Window::Consecutive, failed_percent: 100, n_min: 5, open_for: ms(5_000), n_trials: 1 };
    let settings = Settings { breaker: Some(Breaker::Gobreaker), breaker_rules: Some(rules), ..small() };
    let (outcome, record) = job::run(RecordingJob::new(&settings));
    let time_of = |kind| outcome.events.iter().find(|event| event.kind == kind).map(|event| event.at);
    let changes = [EventKind::Opened, EventKind::HalfOpen, EventKind::Closed].map(time_of);
    assert_eq!(changes, [4_000, 9_000, 9_200].map(|at| Some(ms(at))));
    assert_eq!([2_900, 3_000, 3_600, 3_900].map(|at| record.failure_count(ms(at)).n_failed), [0, 1, 3, 4]);
    assert_eq!([4_000, 5_900, 8_100, 8_200].map(|at| n_queued(&record, ms(at))), [12, 12, 1, 0]);
    let end_of = |arrived| record.clients.iter().find(|client| client.arrived == ms(arrived))?.ended;
    assert_eq!(end_of(3_750), Some((ms(4_750), Reply::TimedOut)));
    assert_eq!(end_of(4_000), Some((ms(4_000), Reply::FailedFast)));
    assert_eq!(end_of(9_000), Some((ms(9_200), Reply::Answered)));
}

#[test]
fn a_fallback_relabels_failures_and_is_no_goodput() {
    let settings = Settings { fallback: Vec::from([ms(5_000)..ms(7_000)]), ..small() };
    let (outcome, record) = job::run(RecordingJob::new(&settings));
    assert_eq!(outcome, job::run(ServiceJob::new(&small())));
    // Four clients give up each second.
    let n_relabelled = record.clients.iter().filter(|client| matches!(client.ended, Some((_, Reply::Fallback))));
    assert_eq!((record.n_fallbacks, n_relabelled.count()), (8, 8));
}

#[test]
fn an_earlier_outage_acts_like_the_incident() {
    let later = Settings { incident_start: ms(12_000), incident_duration: ms(1_000), ..small() };
    let earlier = Outage::new(Incident::Stopped, ms(2_000)..ms(6_000));
    let both = job::run(ServiceJob::new(&Settings { earlier_outages: vec![earlier], ..later }));
    assert_eq!(both.slots[..120], job::run(ServiceJob::new(&small())).slots[..120]);
    assert!(both.slots[120..130].iter().all(|slot| slot.worked == Tick::ZERO));
    let ends = both.events.iter().filter(|event| event.kind == EventKind::IncidentOver);
    assert_eq!(ends.map(|event| event.at).collect::<Vec<_>>(), [ms(6_000), ms(13_000)]);
}

/// Returns when a breaker opens, given one call every `gap` whose failures `fails` decides.
fn opens_after(breaker: Breaker, gap: Tick, n_calls: u64, mut fails: impl FnMut() -> bool) -> Option<Tick> {
    let mut circuit = CircuitBreaker::new(breaker);
    (1..=n_calls).map(|nth| Tick(gap.0 * nth)).find(|now| {
        let generation = circuit.allows(*now).expect("the breaker is closed");
        circuit.record(*now, generation, if fails() { CallResult::Failure } else { CallResult::Success });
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
        for (result, then) in [(CallResult::Failure, State::Open), (CallResult::Success, State::Closed)] {
            let mut circuit = CircuitBreaker::new(breaker);
            let mut now = Tick::ZERO;
            while let Some(generation) = circuit.allows(now) {
                circuit.record(now, generation, CallResult::Failure);
                now = now + Tick(10_000);
            }
            assert_eq!(circuit.allows(now + open_for - Tick(20_000)), None, "{breaker:?}");
            now = now + open_for;
            let generations: Vec<u32> = (0..n_trials).map(|_| circuit.allows(now).expect("a trial call")).collect();
            assert_eq!((circuit.state, circuit.allows(now)), (State::HalfOpen, None), "{breaker:?}");
            generations.into_iter().for_each(|generation| circuit.record(now, generation, result));
            assert_eq!(circuit.state, then, "{breaker:?}");
        }
    }
}

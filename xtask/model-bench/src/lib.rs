//! Benchmark harness for the model. Each benchmark is a separate binary, because `main` is the only function that a
//! wasm module can export without unsafe code.
//!
//! Natively, a benchmark prints the number of items per call and the milliseconds per call. Wasm has no clock or output
//! of its own, so the page calls `main` repeatedly and times it. The work is identical, so the item count from the
//! native run also applies in the browser.
//!
//! The result is the fastest of several calls, since other load on the machine can only slow a call down.

use std::cell::RefCell;
use std::hint::black_box;

use faultline_model::protocols::leaderless::wars::Samples;
use faultline_model::sim::latency::Latency;

/// Number of PBS trials sampled and evaluated, as in the quorum lab.
pub const N_TRIALS: u32 = 100_000;

/// Runs `call` once; the host page times it.
#[cfg(target_arch = "wasm32")]
pub fn measure(call: impl Fn() -> usize) {
    black_box(call());
}

/// Times `call`, which returns the number of items it processed, and prints the best result.
#[cfg(not(target_arch = "wasm32"))]
pub fn measure(call: impl Fn() -> usize) {
    let time = |_| {
        let start = std::time::Instant::now();
        let n = black_box(call());
        (start.elapsed(), n)
    };
    for warm in 0..5 {
        time(warm);
    }
    let (best, n) = (0..21).map(time).min().expect("some calls");
    println!("things {n}\nms {}", best.as_secs_f64() * 1_000.0);
}

/// Samples fresh PBS trials for `n` replicas, and returns the number of latencies sampled.
pub fn draw(n: u8) -> usize {
    black_box(sample_trials(n));
    // Four legs per replica: the write and the read, each with its response.
    N_TRIALS as usize * usize::from(n) * 4
}

thread_local! {
    static SAMPLES: RefCell<Option<Samples>> = const { RefCell::new(None) };
}

/// Evaluates PBS trials with majority quorums, and returns their number. The first call samples them.
pub fn replay(n: u8) -> usize {
    SAMPLES.with_borrow_mut(|samples| {
        let samples = samples.get_or_insert_with(|| sample_trials(n));
        let majority = black_box(n / 2 + 1);
        let evaluated = samples.evaluate(n, majority, majority).expect("there are trials");
        evaluated.n_trials() as usize
    })
}

fn sample_trials(n: u8) -> Samples {
    let mut samples = Samples::new(black_box(Latency::LnkdSsd), 1);
    assert!(samples.grow(n, N_TRIALS, u32::MAX), "sampling completes in one call");
    samples
}

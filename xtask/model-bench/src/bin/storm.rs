//! Benchmarks the retry storm lab's default run, extended to 70,000 requests; counts requests. Natively it also prints
//! the simulated seconds and the mean queue length, with its confidence interval.

use std::hint::black_box;

use faultline_model::job;
use faultline_model::retry_storm::{ServiceJob, Settings};
use faultline_model::tick::Tick;

const END_S: u64 = 136;

fn main() {
    let settings = Settings { end: Tick(END_S * Tick::SECOND.0), ..Settings::DEFAULT };
    #[cfg(not(target_arch = "wasm32"))]
    {
        let waiting = (0..15).map(|seed| {
            let outcome = job::run(ServiceJob::new(&Settings { seed, ..settings }));
            outcome.sum(|slot| slot.n_waiting) as f64 / outcome.slots.len() as f64
        });
        let mean = faultline_model::maths::confidence::Mean::from_samples(waiting).expect("there are several runs");
        println!("seconds {END_S}\nmean {}\nhalf {}", mean.value, mean.half);
    }
    model_bench::measure(|| {
        let outcome = job::run(ServiceJob::new(black_box(&settings)));
        black_box(outcome).sum(|slot| slot.n_sent) as usize
    });
}

//! Benchmarks the retry storm lab's default run, extended to 70,000 requests; counts requests.

use std::hint::black_box;

use faultline_model::job;
use faultline_model::topics::retry_storm::{ServiceJob, Settings};
use faultline_model::units::tick::Tick;

const END_S: u64 = 136;

fn main() {
    let settings = Settings { end: Tick::from_secs(END_S), ..Settings::DEFAULT };
    model_bench::measure(|| {
        let outcome = job::run(ServiceJob::new(black_box(&settings)));
        black_box(outcome).sum(|slot| slot.n_sent) as usize
    });
}

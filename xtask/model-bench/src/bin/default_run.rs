//! Benchmarks the quorum lab's default run; counts runs.

use std::hint::black_box;

use faultline_model::protocols::leaderless::Leaderless;
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::scenario::parse_steps;
use faultline_model::sim::world::{Setup, run};
use faultline_model::units::tick::Tick;

/// The lab's default scenario.
const STEPS: &str = "0 write c0 r0 x=1;30 write c0 r0 x=2;33 read c1 r1 x;60 read c2 r2 x";
const N_RUNS: usize = 200;

fn main() {
    let latency = Latency::Uniform { min: Tick::from_millis(2), max: Tick::from_millis(8) };
    let setup = Setup {
        n_clients: 3,
        network: NetworkSetup { latency, ..NetworkSetup::default() },
        client_timeout: Tick::from_millis(100),
        settle: Tick::from_millis(10),
        steps: parse_steps(STEPS).0,
        ..Setup::default()
    };
    let protocol = Leaderless { timeout: Tick::from_millis(50), ..Leaderless::new(3, 2, 2) };
    model_bench::measure(|| {
        for _ in 0..N_RUNS {
            let run = run(black_box(&protocol), black_box(&setup));
            assert_eq!(black_box(run).trace.operations.len(), 4);
        }
        N_RUNS
    });
}

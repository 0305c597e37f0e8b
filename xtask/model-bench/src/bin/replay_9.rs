//! Benchmarks evaluating sampled PBS trials for 9 replicas; counts trials.

fn main() {
    model_bench::measure(|| model_bench::replay(9));
}

//! Benchmarks evaluating sampled PBS trials for 3 replicas; counts trials.

fn main() {
    model_bench::measure(|| model_bench::replay(3));
}

//! Benchmarks the simulator on the standard workload with leaderless replication; counts deliveries.

fn main() {
    model_bench::measure(|| faultline_model::sim::bench_workload::leaderless(1).n_deliveries);
}

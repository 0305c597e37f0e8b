//! Benchmarks the simulator on the standard workload with Raft; counts deliveries.

fn main() {
    model_bench::measure(|| faultline_model::sim::bench_workload::raft(1).n_deliveries);
}

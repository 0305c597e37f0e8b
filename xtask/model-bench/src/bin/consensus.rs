//! Benchmarks the simulator on the standard workload with CASPaxos; counts deliveries.

fn main() {
    model_bench::measure(|| faultline_model::sim::bench_workload::consensus(1).n_deliveries);
}

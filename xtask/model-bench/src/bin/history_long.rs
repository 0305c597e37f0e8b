//! Benchmarks the linearizability check of a generated history with one bad read; counts operations.

use faultline_model::consistency::generate::long_history;
use faultline_model::consistency::{FULL_BUDGET, Model, assess};

fn main() {
    model_bench::measure(|| {
        let history = long_history(1, 5_000, true);
        assert!(assess(&history, Model::Linearizable, FULL_BUDGET).conflict().is_some());
        history.ops.len()
    });
}

//! Benchmarks the linearizability check of a generated history with one bad read; counts operations.

use faultline_model::analysis::consistency::generate::long_history;
use faultline_model::analysis::consistency::{FULL_BUDGET, Model, assess};

fn main() {
    model_bench::measure(|| {
        let seed = 1;
        let has_bad_read = true;
        let history = long_history(seed, 5_000, has_bad_read);
        assert!(assess(&history, Model::Linearizable, FULL_BUDGET).conflict().is_some());
        history.ops.len()
    });
}

//! Benchmarks what one edit of the largest editable history costs: six verdicts and a minimal conflict; counts
//! operations.

use faultline_model::analysis::consistency::{History, Model, QUICK_BUDGET, assess};

const HISTORY: &str = "A: W(x)1 W(y)1 R(x)2 R(y)2; B: W(x)2 W(y)2 R(y)2 R(x)2; \
                       C: W(x)3 R(x)1 R(x)2 R(y)1; D: W(y)3 R(x)2 R(x)1 R(y)2";

fn main() {
    model_bench::measure(|| {
        let history: History = HISTORY.parse().expect("valid notation");
        assert!(assess(&history, Model::Sequential, QUICK_BUDGET).conflict().is_some());
        history.ops.len()
    });
}

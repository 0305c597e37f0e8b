//! Benchmarks our counterexample search against stateright on the same small model: three replicas that copy each write
//! to the others, and a bounded number of writes, crashes, restarts and partitions.
//!
//! Our search runs the protocol's message handlers. For stateright the same model is written as plain transitions on a
//! state of a few bytes, as its users would write it. Both search breadth first on one thread, and must explore the
//! same number of transitions; otherwise the models differ and the benchmark fails.
//!
//! The two alternate, and each one's fastest round counts, since other load on the machine can only slow a round down.

mod replication;
mod transitions;

use std::time::Instant;

use faultline_model::analysis::checks::Property;
use faultline_model::analysis::counterexample::{DeepSearch, Scope, Search, SearchSpec};
use faultline_model::job;
use faultline_model::sim::world::Setup;
use faultline_model::units::tick::Tick;
use stateright::{Checker, Model};

use replication::Replication;
use transitions::Transitions;

/// Maximum number of steps in a schedule.
const N_STEPS: u8 = 8;
/// Number of timed rounds for each search.
const N_ROUNDS: usize = 21;

fn main() {
    let question = SearchSpec::new(Replication, Setup::default(), 3, Property::NoAckedWriteLost);
    // Use only the deep search, and disable symmetry reduction, which the stateright model does not have.
    let scope = Scope { n_steps: 0, n_long: N_STEPS, special: 0b111, ..question.scope };
    let question = SearchSpec { scope, deep_search: Some(DeepSearch::new(Tick::MILLISECOND)), ..question };
    let depth = usize::from(N_STEPS) + 1;

    let mut ours_ms = f64::MAX;
    let mut theirs_ms = f64::MAX;
    let mut turn = || {
        let answer = timed(&mut ours_ms, || job::run(Search::new(question.clone())));
        (answer, timed(&mut theirs_ms, || Transitions.checker().threads(1).target_max_depth(depth).spawn_bfs().join()))
    };
    (1..N_ROUNDS).for_each(|_| drop(turn()));
    let (answer, checker) = turn();
    assert_eq!(answer.found, None);
    checker.assert_properties();
    // Both counts include the initial state.
    let ours = answer.n_runs as usize - 1;
    let theirs = checker.state_count() - 1;
    assert_eq!(ours, theirs, "the two models differ");
    println!("transitions {ours}\nours-ms {ours_ms}\nstateright-ms {theirs_ms}");
}

/// Runs `work`, and lowers `best_ms` if this was the fastest run so far.
fn timed<T>(best_ms: &mut f64, work: impl FnOnce() -> T) -> T {
    let begun = Instant::now();
    let done = work();
    *best_ms = best_ms.min(begun.elapsed().as_secs_f64() * 1e3);
    done
}

//! The search for counterexamples beside stateright's, on the same small model: three servers that copy each write to
//! all others, and up to so many requests, crashes, restarts and cuts.
//!
//! Ours is given the protocol as handlers of messages, and runs them. For stateright the same is written down as plain
//! transitions of a few bytes, as its users would. Both go breadth first on one thread, and both must try as many
//! transitions: otherwise the models differ, and the program says so.
//!
//! The two take turns, and the quickest turn of each counts: whatever else the machine does can only make one longer.

mod copies;
mod transitions;

use std::time::Instant;

use faultline_model::checks::Property;
use faultline_model::counterexample::{Long, Question, Scope, Search};
use faultline_model::job;
use faultline_model::tick::Tick;
use faultline_model::world::Setup;
use stateright::{Checker, Model};

use copies::Copies;
use transitions::Transitions;

/// How many steps the longest stories have.
const N_STEPS: u8 = 8;
/// How often each is measured.
const N_TURNS: usize = 21;

fn main() {
    let question = Question::new(Copies, Setup::default(), 3, Property::NoAckedWriteLost);
    // Long stories alone. All servers are named, since stateright knows none that are alike.
    let scope = Scope { n_steps: 0, n_long: N_STEPS, special: 0b111, ..question.scope };
    let question = Question { scope, long: Some(Long::new(Tick::MILLISECOND)), ..question };
    let depth = usize::from(N_STEPS) + 1;

    let (mut ours_ms, mut theirs_ms) = (f64::MAX, f64::MAX);
    let mut turn = || {
        let answer = timed(&mut ours_ms, || job::run(Search::new(question.clone())));
        (answer, timed(&mut theirs_ms, || Transitions.checker().threads(1).target_max_depth(depth).spawn_bfs().join()))
    };
    (1..N_TURNS).for_each(|_| drop(turn()));
    let (answer, checker) = turn();
    assert_eq!(answer.found, None);
    checker.assert_properties();
    // Both count the beginning, too.
    let (ours, theirs) = (answer.n_runs as usize - 1, checker.state_count() - 1);
    assert_eq!(ours, theirs, "the two models differ");
    println!("transitions {ours}\nours-ms {ours_ms}\nstateright-ms {theirs_ms}");
}

/// Does the work, and keeps its milliseconds if they are the fewest so far.
fn timed<T>(best_ms: &mut f64, work: impl FnOnce() -> T) -> T {
    let begun = Instant::now();
    let done = work();
    *best_ms = best_ms.min(begun.elapsed().as_secs_f64() * 1e3);
    done
}

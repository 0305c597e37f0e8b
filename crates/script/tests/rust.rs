//! The Rust challenges: each starter passes the fault-free run but has a counterexample, and a better protocol has
//! none.

#[path = "../examples/challenges/kit.rs"]
mod kit;

/// Declares the starter modules and a function that checks them all.
macro_rules! firsts {
    ($($module:ident $path:tt)*) => {
        $(
            #[path = $path]
            mod $module;
        )*

        fn judged() -> Vec<(&'static str, Result<u32, Broken>)> {
            vec![$((stringify!($module), judge(stringify!($module), &$module::Mine)),)*]
        }
    };
}

firsts! {
    tell_the_others "../examples/challenges/tell_the_others.rs"
    the_newest_wins "../examples/challenges/the_newest_wins.rs"
    wait_for_two "../examples/challenges/wait_for_two.rs"
    read_from_two "../examples/challenges/read_from_two.rs"
    back_in_time "../examples/challenges/back_in_time.rs"
    every_like_once "../examples/challenges/every_like_once.rs"
    one_leader "../examples/challenges/one_leader.rs"
    vote_only_once "../examples/challenges/vote_only_once.rs"
}

use faultline_script::challenges::{Broken, Judged, LADDER, named};

fn judge(module: &str, servers: &impl Judged) -> Result<u32, Broken> {
    named(&module.replace('_', "-")).expect("a challenge").judge(servers)
}

#[test]
fn all_first_programs_answer_everybody_and_break() {
    let judged = judged();
    assert_eq!(judged.len(), LADDER.len());
    for (module, judged) in judged {
        let broken = format!("{:?}", judged.expect_err(module));
        assert!(broken.starts_with("this run breaks it:\n") && !broken.contains("no answer"), "{module}: {broken}");
    }
}

/// A challenge's starter solves an easier challenge.
#[test]
fn programs_that_keep_their_promise_hold() {
    assert!(judge("wait_for_two", &read_from_two::Mine).is_ok(), "it waits for two");
    assert!(judge("read_from_two", &back_in_time::Mine).is_ok(), "it reads from two");
    assert!(judge("one_leader", &vote_only_once::Mine).is_ok(), "it numbers the elections");
}

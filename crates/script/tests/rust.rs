//! The Rust challenges: each starter passes the fault-free run but has a counterexample, and a better protocol has
//! none.

#[path = "../examples/challenges/kit.rs"]
mod kit;

/// Declares the starter modules and a function that checks them all.
macro_rules! starters {
    ($($module:ident $path:tt)*) => {
        $(
            #[path = $path]
            mod $module;
        )*

        fn check_starters() -> Vec<(&'static str, Result<u32, CheckError>)> {
            vec![$((stringify!($module), check(stringify!($module), &$module::Mine)),)*]
        }
    };
}

starters! {
    tell_the_others "../examples/challenges/tell_the_others.rs"
    the_newest_wins "../examples/challenges/the_newest_wins.rs"
    wait_for_two "../examples/challenges/wait_for_two.rs"
    read_from_two "../examples/challenges/read_from_two.rs"
    back_in_time "../examples/challenges/back_in_time.rs"
    every_like_once "../examples/challenges/every_like_once.rs"
    one_leader "../examples/challenges/one_leader.rs"
    vote_only_once "../examples/challenges/vote_only_once.rs"
}

use faultline_script::challenges::{CHALLENGES, CheckError, Checkable, by_name};

fn check(module: &str, servers: &impl Checkable) -> Result<u32, CheckError> {
    by_name(&module.replace('_', "-")).expect("a challenge").check(servers)
}

#[test]
fn starters_pass_the_fault_free_run_and_have_a_counterexample() {
    let results = check_starters();
    assert_eq!(results.len(), CHALLENGES.len());
    for (module, results) in results {
        let message = format!("{:?}", results.expect_err(module));
        assert!(message.starts_with("this run breaks it:\n") && !message.contains("no answer"), "{module}: {message}");
    }
}

/// A challenge's starter solves an easier challenge.
#[test]
fn later_starters_solve_earlier_challenges() {
    assert!(check("wait_for_two", &read_from_two::Mine).is_ok(), "it waits for two");
    assert!(check("read_from_two", &back_in_time::Mine).is_ok(), "it reads from two");
    assert!(check("one_leader", &vote_only_once::Mine).is_ok(), "it numbers the elections");
}

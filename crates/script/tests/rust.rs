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

use faultline_model::protocols::raft::{Raft, SafetyRule, SafetyRules};
use faultline_script::challenges::{CHALLENGES, CheckError, Checkable, by_name};

fn check(module: &str, servers: &impl Checkable) -> Result<u32, CheckError> {
    by_name(&module.replace('_', "-")).expect("a challenge").check(servers)
}

#[test]
fn starters_pass_the_fault_free_run_and_have_a_counterexample() {
    let results = check_starters();
    let names: Vec<String> = results.iter().map(|(module, _)| module.replace('_', "-")).collect();
    assert!(CHALLENGES[..8].iter().map(|challenge| challenge.name).eq(&names), "{names:?}");
    for (module, results) in results {
        let message = format!("{:?}", results.expect_err(module));
        assert!(message.starts_with("this run breaks it:\n") && !message.contains("timed out"), "{module}: {message}");
    }
}

/// A challenge's starter solves an easier challenge.
#[test]
fn later_starters_solve_earlier_challenges() {
    assert!(check("wait_for_two", &read_from_two::Mine).is_ok(), "it waits for two");
    assert!(check("read_from_two", &back_in_time::Mine).is_ok(), "it reads from two");
    let one_leader = by_name("one-leader").expect("a challenge");
    let checked = one_leader.play(&vote_only_once::Mine, one_leader.breaking_steps()).expect("these are steps");
    assert_eq!(checked.failure, None, "it numbers the elections, but forgets them in a crash");
}

/// The model's Raft is an independent implementation, so it guards against false alarms.
#[test]
fn the_models_raft_passes_and_fails_without_a_safety_rule() {
    let challenge = by_name("raft").expect("a challenge");
    challenge.check(&Raft::new(5)).unwrap();
    // No run of the search lets a client see this implementation break the commit rule. The tests of
    // `faultline-quickjs` cover that rule.
    for rule in SafetyRule::ALL.into_iter().filter(|rule| *rule != SafetyRule::OwnTerm) {
        let broken = Raft { rules: SafetyRules::without(rule), ..Raft::new(5) };
        assert!(challenge.check(&broken).is_err(), "{rule:?}");
    }
}

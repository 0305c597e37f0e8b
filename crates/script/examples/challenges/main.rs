//! The challenges of "Write it yourself", in Rust.
//!
//! Each file beside this one is a protocol that works until a fault occurs. Fix it until its test passes:
//!
//! ```sh
//! cargo test --package faultline-script --example challenges wait_for_two
//! ```
//!
//! The checker is the same as on the web page. It tries all short runs and thousands of random ones, and prints a
//! counterexample to the guarantee. `cargo run --package faultline-script --example challenges` shows your progress.

mod kit;

/// Declares a module and a test for each challenge. The module's name is the challenge's, with `_` for `-`.
macro_rules! challenges {
    ($($module:ident)*) => {
        $(mod $module;)*

        fn main() {
            $(println!("{}", status(stringify!($module), &$module::Mine));)*
        }

        #[cfg(test)]
        mod tests {
            $(
                #[test]
                fn $module() {
                    println!("{}", super::challenge(stringify!($module)).goal);
                    super::challenge(stringify!($module)).check(&super::$module::Mine).unwrap();
                }
            )*
        }
    };
}

challenges! {
    tell_the_others
    the_newest_wins
    wait_for_two
    read_from_two
    back_in_time
    every_like_once
    one_leader
    vote_only_once
}

use faultline_script::challenges::{Challenge, Checkable, by_name};

fn challenge(module: &str) -> &'static Challenge {
    by_name(&module.replace('_', "-")).expect("each file has the name of a challenge")
}

/// Checks a protocol and formats the result.
fn status(module: &str, servers: &impl Checkable) -> String {
    let challenge = challenge(module);
    match challenge.check(servers) {
        Ok(n_runs) => format!("✓ {}: it held in {n_runs} runs.", challenge.title),
        Err(violation) => format!("✗ {}: {violation:?}", challenge.title),
    }
}

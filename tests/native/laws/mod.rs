//! Laws that hold at any setting, tested on seeded cases from each lab's table of settings.
//!
//! The laws judge what a user sees, the report and the page, and use none of the code that decides it.
//! `FAULTLINE_LAW_FACTOR=50` multiplies the number of cases. docs/validation.md lists the laws.

mod case;
pub mod faults;
pub mod generate;
mod mechanisms;
mod performance;
mod reachability;
mod regressions;
mod replication;
mod requests;
mod store;
mod wording;

use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};

use faultline::labs::LabSpec;

use self::case::Case;
use self::generate::Generator;
use crate::page_tests::live::LiveControls;

/// Rendering costs more than most runs, so only this many of a lab's cases have their page read too.
const N_PAGES: usize = 6;
/// The number of counterexamples that a failure lists for each law.
const LISTED_MAX: usize = 6;

/// A statement about every run of some labs.
pub struct Law {
    pub labs: &'static [&'static str],
    pub statement: &'static str,
    /// Returns whether the law holds, or `None` if it says nothing about the case.
    check: fn(&Case) -> Option<bool>,
}

pub fn all() -> impl Iterator<Item = &'static Law> {
    [replication::LAWS, store::LAWS, performance::LAWS, mechanisms::LAWS].into_iter().flatten()
}

/// Returns `Some` if a law's precondition holds, for use with `?`.
fn given(precondition: bool) -> Option<()> {
    precondition.then_some(())
}

/// Returns the number of cases: at least one for each setting, and more where runs are cheap or have faults.
fn n_cases<C: LabSpec>() -> usize {
    match C::LAB {
        "quorum" | "storm" => 300,
        "cap" | "single_leader" | "multi_leader" | "raft" | "families" | "store" | "healing" => 100,
        "balancing" | "cache" | "alarm" | "queues" => C::SETTINGS.len(),
        _ => C::SETTINGS.len().max(30),
    }
}

/// Returns how many times the usual number of cases are run.
pub fn factor() -> usize {
    std::env::var("FAULTLINE_LAW_FACTOR").map_or(1, |factor| factor.parse().expect("a whole number"))
}

fn check<C: LabSpec>(live: Option<LiveControls<C>>) {
    let factor = factor();
    let laws: Vec<&Law> = all().filter(|law| law.labs.contains(&C::LAB)).collect();
    assert!(!laws.is_empty(), "the lab states no law");
    let mut untested: BTreeSet<&str> = laws.iter().map(|law| law.statement).collect();
    let mut broken: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut generator = Generator::<C>::new();
    for number in 0..n_cases::<C>() * factor {
        let query = generator.query(number);
        let mut record = |fault: String| broken.entry(fault).or_default().push(query.clone());
        let run = || {
            let case = Case::run::<C>(&query, live.as_ref());
            let mut mistakes = wording::mistakes_in_report(&case.report);
            // An empty query opens the story instead of the run.
            if number < N_PAGES * factor && !query.is_empty() {
                mistakes.extend(wording::mistakes_on_page::<C>(&query));
            }
            // That lab shows a damaged message byte for byte, with its spaces.
            mistakes.retain(|mistake| C::LAB != "flips" || !mistake.starts_with(wording::EMPTY_NAME));
            (case, mistakes)
        };
        let Ok((case, mistakes)) = catch_unwind(AssertUnwindSafe(run)) else {
            record("No run panics".to_owned());
            continue;
        };
        mistakes.into_iter().for_each(&mut record);
        for law in &laws {
            let Some(holds) = (law.check)(&case) else { continue };
            untested.remove(law.statement);
            if !holds {
                record(law.statement.to_owned());
            }
        }
    }
    let mut faults: Vec<String> = broken.into_iter().map(|(law, queries)| describe(C::LAB, &law, queries)).collect();
    faults.extend(untested.iter().map(|law| format!("No case tests: {law}")));
    faults.extend(generator.unvaried().map(|key| format!("No case varies `{key}`: add an example to links.txt")));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// Lists the shortest counterexamples of a law.
pub fn describe(lab: &str, law: &str, mut queries: Vec<String>) -> String {
    queries.sort_by_key(String::len);
    let links: String = queries.iter().take(LISTED_MAX).map(|query| format!("\n    labs/{lab}/?{query}")).collect();
    format!("{law} (counterexamples: {}){links}", queries.len())
}

macro_rules! lab_tests {
    ($($lab:ident $row:ident $static_chunk:ident),*) => {
        mod hold_in {
            use crate::page_tests::live::{NotLive as _, Probe};
            $(
                #[test]
                fn $lab() {
                    super::check(Probe::<faultline::labs::$lab::Spec>::LIVE);
                }
            )*
        }
    };
}

faultline::with_labs!(lab_tests);

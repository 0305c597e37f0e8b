//! Laws that hold at any setting, tested on seeded cases from each lab's table of settings.
//!
//! The laws judge what a user sees, the report and the page, and use none of the code that decides it.
//! `FAULTLINE_LAW_FACTOR=50` multiplies the number of cases. docs/validation.md lists the laws.

pub mod case;
pub mod cluster;
pub mod faults;
pub mod generate;
pub mod reachability;
pub mod requests;
pub mod wording;

use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};

use faultline_lab_kit::descriptor::LabSpec;

use self::case::Case;
use self::generate::Generator;
use crate::live::LiveControls;
use crate::manual;
use crate::sample::{factor, n_to_run};

/// Rendering costs more than most runs, so only this many of a lab's cases have their page read too.
const N_PAGES: usize = 6;
/// The number of counterexamples that a failure lists for each law.
const LISTED_MAX: usize = 6;

/// A statement about every run of a lab.
#[derive(Clone, Copy)]
pub struct Law {
    pub statement: &'static str,
    /// Returns whether the law holds, or `None` if it says nothing about the case.
    pub check: fn(&Case) -> Option<bool>,
}

/// Returns `Some` if a law's precondition holds, for use with `?`.
pub fn given(precondition: bool) -> Option<()> {
    precondition.then_some(())
}

/// Checks the laws in `n_cases` seeded cases, or in one for each setting if that is more.
pub fn check<C: LabSpec>(laws: &[Law], n_cases: usize, live: Option<LiveControls<C>>) {
    let factor = factor();
    assert!(!laws.is_empty(), "the lab states no law");
    let mut untested: BTreeSet<&str> = laws.iter().map(|law| law.statement).collect();
    let mut broken: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut generator = Generator::<C>::default();

    let n_cases = n_cases.max(C::SETTINGS.len());
    let n_wanted = n_to_run(n_cases as u32) as usize;
    for number in 0..n_wanted.max(n_cases) {
        // A sample goes on until it has tested every law and varied every setting.
        if number >= n_wanted && untested.is_empty() && generator.unvaried().next().is_none() {
            break;
        }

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
        for law in laws {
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

/// Checks that docs/validation.md lists exactly these laws for these labs.
pub fn check_manual(labs: &[&str], laws: &[Law]) {
    let first_cell = format!("| `{}` |", labs.join("`, `"));
    let rows: Vec<String> = laws.iter().map(|law| format!("{first_cell} {} |", law.statement)).collect();
    manual::check_rows("docs/validation.md", "| Labs | Law |", &first_cell, &rows);
}

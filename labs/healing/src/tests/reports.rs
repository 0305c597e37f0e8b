//! What the lab reports for particular queries.

use faultline_lab_tests::reports::check_says;

use crate::HealingConfig;

#[test]
fn a_formula_that_does_not_apply_is_left_out() {
    check_says::<HealingConfig>("trouble=load&ready=off&scale=50", &["Every request is answered"], &["closed form"]);
}

#[test]
fn the_end_of_a_run_is_not_the_end_of_time() {
    check_says::<HealingConfig>("tolerate=900", &["Who did it: nobody: not within the run"], &["does not recover"]);
    check_says::<HealingConfig>("trouble=database&pods=9&run=3", &["the database is still slow"], &["quick again"]);
    check_says::<HealingConfig>("ready=off&run=3", &["answered: after 55 s (closed form: 40 to 55 s)"], &[]);
}

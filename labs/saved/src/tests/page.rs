//! What the lab's page shows and says for a query.

use faultline_lab_tests::texts::check_shown;

use crate::SavedConfig;

#[test]
fn a_power_cut_that_can_both_tear_and_lose_the_payment_is_labelled_with_both() {
    check_shown::<SavedConfig>("order=log-forcelog-saved-pages-clear-forcepages&pages=2", &["stage"], &["tear/lose"]);
}

//! What a lab's page says for a query. A test that only reads text belongs here, rather than in a browser.

use faultline::lab_kit::settings::setting::Config;
use faultline::labs::{availability, cache, commit, membership, quorum, saved};
use faultline::platform::query::encode_query;

use super::page::{Page, open};

const CAPTION: &[&str] = &["stage-caption"];

/// Checks that an element with one of the `classes` shows each expected text. `query` is not encoded.
#[track_caller]
fn check<C: Config>(query: &str, classes: &[&str], expected: &[&str]) {
    let page = Page::new(&open::<C>(&encode_query(query)));
    for part in expected {
        assert!(page.shows(classes, part), "{query} does not show “{part}”: {}", page.text_of(classes));
    }
}

#[test]
fn the_working_covers_k_of_n_and_nested_groups_and_says_when_it_does_not_apply() {
    let check = |query, expected: &[&str]| check::<availability::Spec>(query, &["calculation"], expected);
    check("d=2 of 3 a 99%", &["0.99³ + 3 × 0.99² × 0.01 = 0.999702"]);
    check("d=a 99% > b 99% | c 90%", &["a and b, in series: 0.99 × 0.99 = 0.9801", "1 − 0.0199 × 0.1 = 0.99801"]);
    check("d=a 99% > db 99% | b 99% > db", &["A = 0.9899", "“db” is shared", "simple product does not apply"]);
    check("d=a 99.9% | b 99.9%&beta=5", &["(1 − 0.00095²) × 0.99995 = 0.9999491", "about 98 % of the system’s"]);
    check("d=a 99.9% | b 99.9%&beta=5", &["5 % of each linked component’s downtime"]);
    check("d=app 99.95% > (db 99.99% | queue 99.9%)&beta=10", &["10 % of the geometric mean"]);
    check("d=a 90% | b 90% | c 90% > d 90%&beta=5", &["It links a and b.", "Independent failures would give 0.9981."]);
    check("d=bridge (a 90% | b 90% | c 90% | d 90% | e 90%)&beta=10", &["It links a and b; another links c and d."]);
}

#[test]
fn beside_a_cut_link_the_expected_figures_say_that_they_cover_random_loss_only() {
    let query =
        |loss| format!("live=900ms&watch=monitor&every=100ms&silence=250ms&do=310 partition r0 | r3&loss={loss}");
    let check = check::<membership::Spec>;
    check(&query(0), CAPTION, &["lost at the cut link"]);
    check(&query(0), &["lab"], &["This leaves out cut links and delays."]);
    check(&query(10), &["lab"], &["after 2 random losses in a row", "Expected from random loss alone"]);
}

#[test]
fn a_spare_is_named_for_each_replica_that_it_stands_in_for_and_is_drawn_in_a_live_run() {
    let sloppy = "w=3&spares=1&hints=on&lat=2ms&show=quorums&do=0 crash r1;0 crash r2";
    let check = check::<quorum::Spec>;
    check(&format!("{sloppy};1 write c0 r0 x=1&at=30ms"), CAPTION, &["A and D (for B and C) confirmed the 1"]);
    check(sloppy, &["drawer"], &["describe strict quorums"]);
    check(&sloppy.replace("show=quorums", "show=crashes"), &["answers"], &["0 crashes"]);
    check(&format!("live=on&{sloppy}"), &["replica-column"], &["spare", "hint for B", "hint for C"]);
}

#[test]
fn a_restart_without_an_outage_does_not_test_recovery() {
    check::<cache::Spec>("room=1000", CAPTION, &["There was no outage"]);
    let verdicts = Page::new(&open::<cache::Spec>("room=1000")).text_of(&["verdicts"]);
    assert!(verdicts.to_lowercase().contains("not tested"), "{verdicts}");
}

#[test]
fn a_power_cut_that_can_both_tear_and_lose_the_payment_is_labelled_with_both() {
    check::<saved::Spec>("order=log-forcelog-saved-pages-clear-forcepages&pages=2", &["stage"], &["tear/lose"]);
}

#[test]
fn a_link_opens_a_step_whose_run_has_the_default_settings() {
    let state = open::<commit::Spec>("step=3&scene=default");
    assert!(state.mode().is_same_place(open::<commit::Spec>("step=3").mode()));
    assert_eq!(state.warnings, []);
}

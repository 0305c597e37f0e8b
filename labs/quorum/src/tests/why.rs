//! What "Why?" says and offers in particular runs.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::why::{Explained, Question, Subject, inquire};
use faultline_lab_tests::why::check_theorem;
use faultline_lab_tests::why::findings::{assert_says, check_offered, explain, verdict};
use faultline_model::analysis::explain::AnomalyKind::{
    FailedRead, FailedWrite, LostWrite, NonMonotonicRead, StaleRead,
};
use faultline_model::analysis::explain::{Anomaly, AnomalyKind, Verdict};
use faultline_model::job;
use faultline_platform::query::encode_query;

use crate::QuorumConfig;

#[test]
fn guaranteed_quorums_survive_random_faults() {
    let check = check_theorem::<QuorumConfig>;
    check("lat=6ms..7ms&timeout=24ms", 3, AnomalyKind::StaleRead);
    check("lat=6ms..7ms&timeout=24ms&r=1&w=3", 3, AnomalyKind::StaleRead);
    check("lat=6ms..7ms&timeout=48ms&repair=write-back", 3, AnomalyKind::NonMonotonicRead);
    check("lat=6ms..7ms&timeout=24ms&r=3", 3, AnomalyKind::NonMonotonicRead);
}

#[test]
fn a_locked_setting_is_not_offered_and_locked_faults_are_only_blamed() {
    let config =
        QuorumConfig::from_query(&encode_query("live=260ms&r=1&lat=6ms..7ms&timeout=24ms&do=157 partition c0 | r2")).0;
    let facts = config.facts().remove(0);
    let anomaly = facts.anomalies()[0];
    let subject = Subject { system: 0, facts, op: anomaly.op, anomaly: Some(anomaly) };
    let reruns = inquire(&Question { config, subject, locked: vec!["r", "do"] }).reruns.unwrap();
    let notations = |indices: Vec<usize>| Vec::from_iter(indices.iter().map(|index| &reruns.changes[*index].notation));
    assert_eq!(notations(reruns.settings().collect()), ["w=3", "repair=async"]);
    assert_eq!(notations(reruns.blamed(&job::run(reruns.trials()))), ["157 partition c0 | r2"]);
}

#[test]
fn a_fair_race_makes_about_a_third_of_the_reads_stale() {
    let n_stale = |race: &str| {
        let query = format!("live=12s&r=1&lat=6ms..7ms&timeout=24ms&race={race}&do=1 partition c0 | r2");
        let facts = QuorumConfig::from_query(&encode_query(&query)).0.facts().remove(0);
        100 * facts.anomalies().len() / (facts.operations().len() / 2)
    };
    assert!((27..=40).contains(&n_stale("fair")), "{}", n_stale("fair"));
    assert!(n_stale("worst") > 90);
}

#[test]
fn a_replica_that_got_the_write_after_its_reply_is_said_to_have() {
    let query = "live=740ms&distance=5ms..45ms&w=1&r=1&seed=6653&do=156.1 crash r2";
    let config = QuorumConfig::from_query(&encode_query(query)).0;
    let facts = config.facts().remove(0);
    let last_sentence = |anomaly: &Anomaly| {
        let subject = Subject { system: 0, facts: facts.clone(), op: anomaly.op, anomaly: Some(*anomaly) };
        let inquiry = inquire(&Question { config: config.clone(), subject, locked: Vec::new() });
        inquiry.steps.last().unwrap().sentence.clone()
    };

    let sentences: Vec<String> = facts.anomalies().iter().map(last_sentence).collect();
    assert!(!sentences[0].contains("after replying"), "C is still without the 1: {sentences:?}");
    assert!(sentences.iter().any(|it| it.ends_with("B got the 5 only after replying.")), "{sentences:?}");
}

const ROW: &str = "live=900ms&distance=5ms..45ms";

#[test]
fn a_write_that_its_first_server_drops_has_both_timestamps() {
    let lost = explain::<QuorumConfig>(
        "lat=2ms&do=0 skew r0 50;1 write c0 r0 x=1;20 write c0 r1 x=2;40 read c0 r2 x",
        LostWrite,
    );
    assert_says(&lost, "B already had the 1, and discarded the 2 at once");
    assert_says(&lost, "(52 against 21 ms), because A’s clock was 50 ms ahead");
    assert_eq!(verdict(&lost, "causal=on"), Verdict::Guaranteed);
    assert_eq!(lost.necessary, ["0 skew r0 50"]);
}

#[test]
fn message_loss_is_a_fault_and_a_later_crash_is_none() {
    let lossy = explain::<QuorumConfig>("live=400ms&w=3&loss=10&lat=6ms..7ms&timeout=24ms&do=", FailedWrite);
    assert_eq!(lossy.cause_sentence.as_deref(), Some("Message loss caused it."));

    let query = "lat=2ms&do=0 crash r0;5 write c0 r0 x=1;150 restart r0;200 crash r1;205 write c1 r1 x=2";
    assert_eq!(explain::<QuorumConfig>(query, FailedWrite).necessary, ["0 crash r0"]);
}

#[test]
fn two_equal_cuts_are_both_blamed_after_many_other_faults() {
    let others = "160 partition c1 | r2;161 heal c1 | r2;162 partition c1 | r0;163 heal c1 | r0;\
                  164 partition c1 | r2;165 heal c1 | r2;166 partition c1 | r0;167 heal c1 | r0";
    let query = format!("live=260ms&lat=6ms..7ms&timeout=24ms&do=157 partition c0 | r0;158 partition c0 | r1;{others}");
    let failed = explain::<QuorumConfig>(&query, FailedWrite);
    assert_eq!(failed.necessary, ["157 partition c0 | r0", "158 partition c0 | r1"]);
    assert_eq!(failed.changes.iter().filter(|change| change.notation.starts_with("without")).count(), 2);
}

#[test]
fn an_addition_to_one_sibling_is_not_blamed_on_timestamps() {
    let steps = "lat=2ms&do=0 add c0 r0 cart=milk;0 add c1 r1 cart=eggs;30 add c2 r2 cart=tea";
    let lost = explain::<QuorumConfig>(&format!("conflicts=siblings&{steps}"), LostWrite);
    assert_says(&lost, "had read siblings and built on only one");
    assert_eq!(verdict(&lost, "conflicts=merge"), Verdict::Guaranteed);
}

#[test]
fn an_additions_read_is_judged_against_r() {
    let failed = explain::<QuorumConfig>("w=1&r=2&lat=2ms&do=0 crash r1;0 crash r2;5 add c0 r0 cart=eggs", FailedWrite);
    assert_says(&failed, "but R = 2");
    assert!(verdict(&failed, "r=1").prevents());
}

#[test]
fn write_back_is_guaranteed_although_a_slider_was_moved_before() {
    let faults = "168.5 partition c0 | r0;295 crash r1;375 restart r1;376 crash r2";
    let query = format!("live=420ms&r=1&set=1ms r=2&lat=6ms..7ms&timeout=24ms&do={faults}");
    assert_eq!(verdict(&explain::<QuorumConfig>(&query, NonMonotonicRead), "repair=write-back"), Verdict::Guaranteed);
}

#[test]
fn the_row_offers_three_changes_with_their_prices() {
    let stale = explain::<QuorumConfig>(&format!("{ROW}&w=1&r=1&do="), StaleRead);
    assert_eq!(Vec::from_iter(stale.changes.iter().map(|change| &change.notation)), ["n=5", "w=3", "r=3"]);
    assert_eq!(verdict(&stale, "n=5"), Verdict::NotEnough);
    assert_says(&stale, "Ana waits about 113 ms instead of 13, and one crash can stop her");

    let cut = explain::<QuorumConfig>(&format!("{ROW}&w=2&r=1&do=0 partition c0 | r2"), StaleRead);
    assert_says(&cut, "Ana cannot save while the cut lasts");
}

#[test]
fn a_second_crash_during_a_write_takes_neither_its_blame_nor_its_remedy() {
    let query = "live=474.08ms&distance=5ms..45ms&w=3&r=1&initial=2&seed=6653&do=181 crash r2;304.1 crash r0";
    let failed = explain::<QuorumConfig>(query, FailedWrite);
    assert_eq!(failed.cause_sentence.as_deref(), Some("C’s crash caused it."));
    assert_eq!(verdict(&failed, "w=2"), Verdict::Held);
    assert_says(&failed, "Even so, Ana cannot save while A and C are down.");
    assert_eq!(verdict(&failed, "w=1"), Verdict::Held);
}

#[test]
fn a_second_crash_during_a_read_takes_neither_its_blame_nor_its_remedy() {
    let failed = explain::<QuorumConfig>(&format!("{ROW}&w=1&r=3&seed=6653&do=181 crash r0;320 crash r2"), FailedRead);
    assert_eq!(failed.necessary, ["181 crash r0"]);
    assert!(verdict(&failed, "r=2").prevents() && verdict(&failed, "r=1").prevents());
}

#[test]
fn a_timeout_is_offered_the_setting_that_prevents_it() {
    check_offered::<QuorumConfig>("lat=100ms&timeout=5ms&do=0 write c0 r0 x=1", "timeout=");
}

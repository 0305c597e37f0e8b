//! Runs that were once explained falsely, with what their explanations must say.

use faultline::lab_kit::why::{ChangeReport, Explanation};
use faultline::labs;
use faultline::platform::query::encode_query;
use faultline_model::explain::AnomalyKind::{self, FailedRead, FailedWrite, LostWrite, NonMonotonicRead, StaleRead};
use faultline_model::explain::Verdict;

const SINGLE_LEADER: &str = "lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms";
const ROW: &str = "live=900ms&distance=5ms..45ms";

fn explain(lab: &str, query: &str, kind: AnomalyKind) -> Explanation {
    let explanations = labs::descriptor(lab).unwrap().why.unwrap()(&encode_query(query));
    explanations.into_iter().find(|explanation| explanation.kind == kind).expect("the run has that anomaly")
}

#[track_caller]
fn assert_says(explanation: &Explanation, words: &str) {
    let moments = explanation.moments.iter().map(|moment| moment.sentence.as_str());
    let changes = explanation.changes.iter().flat_map(|change| [change.sentence.as_str(), &change.rule]);
    let closing = [&explanation.rule, &explanation.cause_sentence].into_iter().flatten().map(String::as_str);
    let sentences: Vec<&str> = moments.chain(changes).chain(closing).collect();
    assert!(sentences.iter().any(|sentence| sentence.contains(words)), "{words}: {sentences:#?}");
}

fn verdict(explanation: &Explanation, start: &str) -> Verdict {
    explanation.changes.iter().find(|change| change.notation.starts_with(start)).expect("it is offered").verdict
}

#[test]
fn a_write_that_its_first_server_drops_has_both_timestamps() {
    let lost =
        explain("quorum", "lat=2ms&do=0 skew r0 50;1 write c0 r0 x=1;20 write c0 r1 x=2;40 read c0 r2 x", LostWrite);
    assert_says(&lost, "B already had the 1, and discarded the 2 at once");
    assert_says(&lost, "(52 against 21 ms), because A’s clock was 50 ms ahead");
    assert_eq!(verdict(&lost, "causal=on"), Verdict::Guaranteed);
    assert_eq!(lost.necessary, ["0 skew r0 50"]);
}

#[test]
fn a_skewed_price_is_not_blamed_on_lag_or_called_concurrent() {
    let query = "followers=0&between=20ms&do=0 skew r0 5000;1 write c0 price=10;60 write c1 price=12;200 read c1 price";
    let lost = explain("multi_leader", query, LostWrite);
    assert_says(&lost, "Rome already had the 10, and discarded the 12 at once");
    assert_says(&lost, "can lose to one that it had already seen");
    assert!(verdict(&lost, "conflicts=siblings").prevents());
}

#[test]
fn message_loss_is_a_fault_and_a_later_crash_is_none() {
    let lossy = explain("quorum", "live=400ms&w=3&loss=10&lat=6ms..7ms&timeout=24ms&do=", FailedWrite);
    assert_eq!(lossy.cause_sentence.as_deref(), Some("Message loss caused it."));

    let query = "lat=2ms&do=0 crash r0;5 write c0 r0 x=1;150 restart r0;200 crash r1;205 write c1 r1 x=2";
    assert_eq!(explain("quorum", query, FailedWrite).necessary, ["0 crash r0"]);
}

#[test]
fn two_equal_cuts_are_both_blamed_after_many_other_faults() {
    let others = "160 partition c1 | r2;161 heal c1 | r2;162 partition c1 | r0;163 heal c1 | r0;\
                  164 partition c1 | r2;165 heal c1 | r2;166 partition c1 | r0;167 heal c1 | r0";
    let query = format!("live=260ms&lat=6ms..7ms&timeout=24ms&do=157 partition c0 | r0;158 partition c0 | r1;{others}");
    let failed = explain("quorum", &query, FailedWrite);
    assert_eq!(failed.necessary, ["157 partition c0 | r0", "158 partition c0 | r1"]);
    assert_eq!(failed.changes.iter().filter(|change| change.notation.starts_with("without")).count(), 2);
}

#[test]
fn a_teachers_remedy_is_offered() {
    let slow = explain(
        "single_leader",
        &format!("live=300ms&{SINGLE_LEADER}&kafka=all&maxlag=40ms&do=170 crash r1"),
        FailedWrite,
    );
    assert!(verdict(&slow, "maxlag=").prevents());

    let deposed =
        explain("raft", "live=400ms&beat=8ms&wait=20ms&spread=16ms&lat=4ms&do=170 partition r0 | r2", FailedRead);
    assert_says(&deposed, "A learnt of C’s newer term and stepped down");
    assert!(verdict(&deposed, "prevote=on").prevents());
}

#[test]
fn an_addition_to_one_sibling_is_not_blamed_on_timestamps() {
    let steps = "lat=2ms&do=0 add c0 r0 cart=milk;0 add c1 r1 cart=eggs;30 add c2 r2 cart=tea";
    for (lab, settings, key) in
        [("quorum", "conflicts=siblings", "conflicts"), ("cap", "side=ap&merge=siblings", "merge")]
    {
        let lost = explain(lab, &format!("{settings}&{steps}"), LostWrite);
        assert_says(&lost, "had read siblings and built on only one");
        assert_eq!(verdict(&lost, &format!("{key}=merge")), Verdict::Guaranteed);
    }
}

#[test]
fn an_additions_read_is_judged_against_r() {
    let failed = explain("quorum", "w=1&r=2&lat=2ms&do=0 crash r1;0 crash r2;5 add c0 r0 cart=eggs", FailedWrite);
    assert_says(&failed, "but R = 2");
    assert!(verdict(&failed, "r=1").prevents());
}

#[test]
fn siblings_guarantee_only_that_no_conflict_loses_a_write() {
    let steps = "0 write c0 x=1;1 write c1 x=2;100 partition r0 | r1;110 write c0 y=1;130 heal;500 crash r0";
    let lost = explain("multi_leader", &format!("followers=0&between=20ms&do={steps}"), LostWrite);
    assert_says(&lost, "No conflict loses a write, although a crash still can.");
    assert_says(&lost, "The writes were 1 ms apart");
}

#[test]
fn write_back_is_guaranteed_although_a_slider_was_moved_before() {
    let faults = "168.5 partition c0 | r0;295 crash r1;375 restart r1;376 crash r2";
    let query = format!("live=420ms&r=1&set=1ms r=2&lat=6ms..7ms&timeout=24ms&do={faults}");
    assert_eq!(verdict(&explain("quorum", &query, NonMonotonicRead), "repair=write-back"), Verdict::Guaranteed);
}

#[test]
fn the_row_offers_three_changes_with_their_prices() {
    let stale = explain("quorum", &format!("{ROW}&w=1&r=1&do="), StaleRead);
    assert_eq!(Vec::from_iter(stale.changes.iter().map(|change| &change.notation)), ["n=5", "w=3", "r=3"]);
    assert_eq!(verdict(&stale, "n=5"), Verdict::NotEnough);
    assert_says(&stale, "Ana waits about 113 ms instead of 13, and one crash can stop her");

    let cut = explain("quorum", &format!("{ROW}&w=2&r=1&do=0 partition c0 | r2"), StaleRead);
    assert_says(&cut, "Ana cannot save while the cut lasts");
}

#[test]
fn a_replica_in_another_region_is_a_replica() {
    let stale = explain("store", "w=local_quorum&r=local_quorum&cut=eu&at=400ms", StaleRead);
    assert_says(&stale, "H and J missed the 1, because you partitioned the network.");
}

#[test]
fn a_broken_ring_is_named() {
    let steps = "0 write c0 title=trip;60 crash r0;65 write c2 title=sea;100 read c1 title";
    let stale =
        explain("multi_leader", &format!("sites=3&followers=0&between=20ms&topology=ring&do={steps}"), StaleRead);
    assert_says(&stale, "Oslo missed the “sea”, because it was down.");
    assert!(verdict(&stale, "topology=all").prevents());
}

#[test]
fn a_timeout_in_another_timing_is_no_return_of_a_refusal() {
    let refused = explain("store", "regions=1&nodes=6&do=1.8 crash C;3 crash E&at=13ms", FailedRead);
    assert_eq!(refused.necessary.len(), 2);
    assert!(verdict(&refused, "r=ONE").prevents());
}

#[test]
fn another_clients_timeout_is_no_return_of_a_failure_in_a_script() {
    let steps = "10 partition r0 r1 c0 | r2 r3 r4 c1;60 write c0 r0 seat=ana;80 write c1 r2 seat=ben;100 heal";
    let failed = explain("single_leader", &format!("followers=4&acks=2&lag=0s&do={steps}"), FailedWrite);
    assert_says(&failed, "Ana’s write is answered, but 1 write is lost");
}

#[test]
fn a_conflict_needs_no_fault_although_a_later_crash_stops_its_successor() {
    let query = "side=ap&do=1 write c1 x=1;1 write c2 x=2;151 write c1 x=5;152 crash r1";
    assert_eq!(explain("cap", query, LostWrite).cause, "no_fault");
}

#[test]
fn a_failed_write_that_a_new_leader_lacks_is_not_said_to_stay() {
    let steps = "10 partition r0 r1 c0 | r2 r3 r4 c1;60 write c0 r0 seat=ana;80 write c1 r2 seat=ben;100 heal";
    let failed = explain("single_leader", &format!("followers=4&acks=2&lag=0s&do={steps}"), FailedWrite);
    assert!(failed.moments.last().unwrap().sentence.ends_with("so Ana’s write timed out."));
}

#[test]
fn a_split_brain_takes_fencing_and_a_synchronous_follower() {
    let steps = "0 write c0 r0 x=7;5 partition r0 c0 | r1 r2 c1;60 write c0 r0 x=8;62 write c1 r1 x=9;70 heal";
    let split = explain("single_leader", &format!("fencing=off&lag=0ms&do={steps}"), AnomalyKind::TwoLeaders);
    assert_eq!(verdict(&split, "fencing=on"), Verdict::NotEnough);
    assert!(verdict(&split, "acks=1&fencing=on").prevents());
}

#[test]
fn the_first_leader_is_not_the_one_that_was_elected() {
    let settings = "followers=1&lag=0s&ping=5ms&timeout=1ms&majority=off&fencing=off&rivals=ignore&lat=4ms";
    let query = format!("{settings}&do=0 partition r0 | r1;40 write c0 r0 x=1;40 write c1 r1 x=2");
    let split = explain("single_leader", &query, AnomalyKind::TwoLeaders);
    assert_says(&split, "B was elected leader");
}

#[test]
fn a_second_crash_during_a_write_takes_neither_its_blame_nor_its_remedy() {
    let query = "live=474.08ms&distance=5ms..45ms&w=3&r=1&initial=2&seed=6653&do=181 crash r2;304.1 crash r0";
    let failed = explain("quorum", query, FailedWrite);
    assert_eq!(failed.cause_sentence.as_deref(), Some("C’s crash caused it."));
    assert_eq!(verdict(&failed, "w=2"), Verdict::Held);
    assert_says(&failed, "Even so, Ana cannot save while A and C are down.");
    assert_eq!(verdict(&failed, "w=1"), Verdict::Held);
}

#[test]
fn a_second_crash_during_a_read_takes_neither_its_blame_nor_its_remedy() {
    let failed = explain("quorum", &format!("{ROW}&w=1&r=3&seed=6653&do=181 crash r0;320 crash r2"), FailedRead);
    assert_eq!(failed.necessary, ["181 crash r0"]);
    assert!(verdict(&failed, "r=2").prevents() && verdict(&failed, "r=1").prevents());
}

#[test]
fn a_change_that_loses_the_write_does_not_work_here() {
    let steps = "10 partition r0 r1 c0 | r2 r3 r4 c1;60 write c0 r0 seat=ana;80 write c1 r2 seat=ben;100 heal";
    let failed = explain("single_leader", &format!("followers=4&acks=2&lag=0s&do={steps}"), FailedWrite);
    assert_eq!(verdict(&failed, "acks=1").name(), "worse");
}

#[test]
fn a_timeout_is_offered_the_setting_that_prevents_it() {
    for (lab, query, setting) in [
        ("quorum", "lat=100ms&timeout=5ms&do=0 write c0 r0 x=1", "timeout="),
        ("cap", "side=cp&lat=40ms&do=0 write c0 r0 x=1", "timeout="),
        ("single_leader", "followers=4&acks=4&do=0 crash r3;0 crash r4;5 write c0 r0 x=1", "acks=2"),
        ("single_leader", "timeout=500ms&do=0 crash r0;100 write c1 r1 x=1", "timeout="),
        ("multi_leader", "lat=200ms&followers=1&do=0 write c0 r1 x=1", "lat="),
        ("raft", "wait=2s&do=0 write c0 r0 x=1;50 crash r0;600 write c1 r1 x=2", "wait="),
        ("store", "regions=1&nodes=3&w=one&do=1.2 crash eu&at=400ms", "w=ANY"),
    ] {
        let failed = explain(lab, query, FailedWrite);
        let works = |change: &ChangeReport| change.notation.contains(setting) && change.verdict.prevents();
        assert!(failed.changes.iter().any(works), "{lab}: {query}");
    }
}

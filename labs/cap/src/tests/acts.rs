//! Play's three acts: their outcomes, what the page says about them, and what a change does to the playhead.

use std::cmp::Ordering::{Equal, Greater, Less};

use faultline_lab_kit::cluster::UserActionKind;
use faultline_lab_kit::page_state::{Move, PageState, scene};
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::descriptions::{assert_has, page};
use faultline_lab_tests::live::act_at;
use faultline_lab_tests::page::{open, press};
use faultline_model::analysis::checks::Property;
use faultline_model::sim::history::{Command, Operation, Outcome};
use faultline_model::sim::scenario::parse_steps;
use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_viz::cluster::instant::Instant;
use faultline_viz::playback::Place;

use crate::CapConfig;
use crate::run::SideRun;
use crate::run::acts::score::{Aftermath, Score};
use crate::run::finite::finite_run;
use crate::settings::{Act, Side};

/// The number of servers, the cut, and Ana's and Ben's servers, counting from 1.
type Arrangement = [u8; 4];

fn arrangements(sizes: impl Iterator<Item = u8>) -> impl Iterator<Item = Arrangement> {
    sizes.flat_map(|n| {
        (1..n).flat_map(move |cut| (1..=n).flat_map(move |ana| (1..=n).map(move |ben| [n, cut, ana, ben])))
    })
}

fn config(side: &str, [n, cut, ana, ben]: Arrangement, more: &str) -> CapConfig {
    let (config, warnings) =
        CapConfig::from_query(&format!("side={side}&nodes={n}&cut={cut}&ana={ana}&ben={ben}{more}"));
    assert_eq!(warnings, []);
    config
}

/// Returns what became of each request from the partition on.
fn outcomes(run: &SideRun) -> Vec<String> {
    let outcome = |request: &Operation| match (&request.command, &request.outcome) {
        (Command::Read, Outcome::Done(seen)) if run.stats.is_violating(request, Property::NoStaleRead) => {
            format!("{}, stale", seen[0].value)
        }
        (Command::Read, Outcome::Done(seen)) => seen[0].value.to_string(),
        (_, Outcome::Done(_)) if run.stats.is_lost(request.id) => "saved, lost".to_owned(),
        (_, Outcome::Done(_)) => "saved".to_owned(),
        (_, Outcome::Refused { .. }) => "refused".to_owned(),
        (_, Outcome::Failed { .. }) => "fails".to_owned(),
        (_, other) => format!("{other:?}"),
    };
    run.stats.operations()[2..].iter().map(outcome).collect()
}

/// Returns the outcomes of Ana's 2, Ben's read, Ben's 3 and the two reads after the heal, from the topology alone.
fn expected(side: Side, [n, cut, ana, ben]: Arrangement) -> &'static [&'static str] {
    let is_together = (ana <= cut) == (ben <= cut);
    let n_with_ana = if ana <= cut { cut } else { n - cut };

    match (side, (2 * n_with_ana).cmp(&n), is_together) {
        (Side::Cp, Greater, false) => &["saved", "refused", "refused", "2", "2"],
        (Side::Cp, Less, false) => &["refused", "1", "saved", "3", "3"],
        (Side::Cp, Less | Equal, _) => &["refused", "refused", "refused", "1", "1"],
        (Side::Cp | Side::Ap, _, true) => &["saved", "2", "saved", "3", "3"],
        (Side::Ap, _, false) => &["saved, lost", "1, stale", "saved", "3", "3"],
        (_, _, true) => &["fails", "2", "fails"],
        (_, _, false) => &["fails", "1", "fails"],
    }
}

#[test]
fn every_system_size_cut_and_pair_of_places_has_the_outcome_that_its_sides_predict() {
    for arrangement in arrangements(2..=7) {
        for (name, side) in [("cp", Side::Cp), ("ap", Side::Ap), ("ca", Side::Ca)] {
            let run = SideRun::new(&config(name, arrangement, ""), side);
            assert_eq!(outcomes(&run), expected(side, arrangement), "{name} {arrangement:?}");
        }
    }
}

#[test]
fn other_latencies_and_timeouts_keep_each_request_in_its_act() {
    for more in ["&timeout=200ms", "&lat=20ms&timeout=100ms", "&lat=1ms..5ms&timeout=30ms", "&lat=1s&timeout=10s"] {
        for (name, side) in [("cp", Side::Cp), ("ap", Side::Ap)] {
            let arrangement = [3, 2, 1, 3];
            let run = SideRun::new(&config(name, arrangement, more), side);
            assert_eq!(outcomes(&run), expected(side, arrangement), "{name}{more}");
        }
    }
}

#[test]
fn the_scoreboard_agrees_with_the_run_in_the_picture() {
    for arrangement in arrangements(3..=5) {
        let config = config("ca", arrangement, "");
        for side in [Side::Cp, Side::Ap] {
            let score = Score::of_system(&config, side).expect("it has acts");
            let expected = expected(side, arrangement);
            let refused: Vec<u8> = (0..2).filter(|client| expected[usize::from(*client)] == "refused").collect();

            let harm = score.harm(Act::Partitioned);
            assert_eq!((&harm.refused, harm.has_stale_read), (&refused, expected[1] == "1, stale"), "{arrangement:?}");
            assert_eq!(matches!(score.aftermath, Aftermath::Lost(_)), expected[0] == "saved, lost", "{arrangement:?}");
            assert_eq!(score.wait, Some(Tick::from_millis(if side == Side::Cp { 18 } else { 6 })));
        }
    }
}

#[test]
fn a_cart_merges_and_a_bank_pays_twice_only_across_the_line() {
    let aftermath = |query: &str| Score::of_system(&scene::parse(query), Side::Ap).expect("it has acts").aftermath;
    assert_eq!(aftermath("cut=2&story=cart"), Aftermath::Merged);
    assert_eq!(aftermath("cut=2&story=bank"), Aftermath::Overdrawn(160));
    assert_eq!(aftermath("cut=2&story=bank&merge=siblings"), Aftermath::Overdrawn(160));
    assert_eq!(aftermath("cut=2&ben=2&story=bank"), Aftermath::NothingLost);
    assert_eq!(aftermath("cut=2&merge=siblings"), Aftermath::Siblings);
    assert!(matches!(aftermath("cut=2&story=cart&merge=lww"), Aftermath::Lost(_)));
}

#[test]
fn the_script_is_the_documented_one() {
    let script = "2 write c0 r0 x=1;40 read c1 r2 x;80 partition r0 r1 | r2;90 write c0 r0 x=2;130 read c1 r2 x;\
                  170 write c1 r2 x=3;210 heal;250 read c1 r2 x;290 read c0 r0 x";
    let config = CapConfig::three_acts(Side::Cp);
    assert_eq!(config.scenario.steps, parse_steps(script).0);
    assert_eq!(config.to_query(), "side=cp&cut=2");
    assert_eq!(*open::<CapConfig>("mode=play").scene(), config);
}

#[test]
fn each_act_rests_on_its_outcome() {
    let cases: [(&str, &[&str]); 7] = [
        ("side=cp&at=79ms", &["Ana saved 1 after 18", "Ben got 1 after 18"]),
        ("side=cp&at=209ms", &["S3 is marked “No majority”", "Ben had a read refused. Ben had a write refused"]),
        ("side=ap&at=209ms", &["S1 and S2 hold 2. S3 holds 3.", "Ben got 1: stale read. Ben saved 3."]),
        ("side=ap&at=330ms", &["Ana saved 2: lost write. Ana got 3.", "S1 has discarded 2. S2 has discarded 2."]),
        ("side=ap&story=bank&at=330ms", &["Ana had a debit of 80: lost write. Ana got 20.", "S1 has discarded −80"]),
        ("side=cp&timeout=5ms&at=209ms", &["Ana had a write refused (replies too slow)", "(no majority)"]),
        ("side=ca&at=209ms", &["marked “No writes”", "Ana had a write fail (needs all 3)"]),
    ];
    for (query, parts) in cases {
        assert_has(&page::<CapConfig>(&format!("cut=2&{query}")).description(), parts);
    }
}

#[test]
fn no_message_is_on_its_way_while_an_act_rests() {
    for (arrangement, side) in arrangements(3..=4).flat_map(|it| ["cp", "ap", "ca"].map(|side| (it, side))) {
        let config = config(side, arrangement, "");
        let (_, schedule) = config.acts().expect("it has acts");
        let run = finite_run(&config, false).run;

        for rest in [Act::Connected, schedule.last_act, Act::Partitioned].map(|act| schedule.rest(act)) {
            let moving = run.model.panels[0].hops.between(rest - Tick::from_millis(3), rest);
            assert_eq!(moving.count(), 0, "{side} {arrangement:?} at {rest:?}");
        }
    }
}

#[test]
fn a_caption_blames_the_partition_only_for_what_it_caused() {
    let caption = |query: &str, act| {
        let config: CapConfig = scene::parse(query);
        let run = finite_run(&config, false);
        let (_, schedule) = config.acts().expect("it has acts");
        strip_terms(&(run.caption)(&Instant::at(&run.run, schedule.rest(act), false)))
    };

    assert_has(&caption("side=cp&cut=1", Act::Partitioned), &["S1 cannot reach a majority, so it refuses Ana"]);
    assert_has(&caption("side=cp&nodes=4&cut=2", Act::Partitioned), &["Half is not a majority"]);
    assert_has(&caption("side=ap&cut=2&story=cart", Act::Healed), &["loses no write", "still not consistent"]);
    for act in Act::ALL {
        assert_has(&caption("side=cp&cut=2&lat=40ms", act), &["timeout"]);
    }
}

fn set(state: &PageState<CapConfig>, at_ms: u64, key: &'static str, value: &str) -> PageState<CapConfig> {
    act_at(state, Place::latest(Tick::from_millis(at_ms)), UserActionKind::Set(key, value.to_owned()))
}

#[test]
fn a_change_shows_the_outcome_of_the_act_at_the_playhead() {
    let start = open::<CapConfig>("mode=play");
    let after = |at_ms, key, value| set(&start, at_ms, key, value).to_query();

    assert_eq!(after(10, "ben", "2"), "side=cp&cut=2&ben=2&at=79ms");
    assert_eq!(after(10, "cut", "1"), "side=cp&cut=1&at=209ms");
    assert_eq!(after(220, "nodes", "4"), "side=cp&nodes=4&cut=3&at=330ms");
    assert_eq!(after(220, "side", "ca"), "side=ca&cut=2&at=209ms");
    assert_eq!(after(100, "story", "cart"), "side=cp&cut=2&story=cart&at=209ms");
    assert_eq!(after(100, "timeout", "34ms"), "side=cp&cut=2&timeout=34ms&at=239ms");
    assert_eq!(press(&set(&start, 100, "ana", "3"), Move::Undo).to_query(), "side=cp&cut=2&at=100ms");
}

#[test]
fn why_stands_beside_the_caption_of_an_act_in_which_something_went_wrong() {
    let has_why = |query: &str| page::<CapConfig>(&format!("cut=2&{query}")).text_of(&["caption-row"]).contains("Why?");
    assert!(has_why("side=cp&at=209ms") && has_why("side=ap&at=209ms") && has_why("side=ap&at=330ms"));
    assert!(!has_why("side=cp&at=79ms") && !has_why("side=cp&at=330ms") && !has_why("side=cp&ben=1&at=209ms"));
    assert!(!page::<CapConfig>("side=cp&cut=2&at=160ms").has_class("why-notice"));
}

#[test]
fn a_place_without_a_cut_says_what_is_missing() {
    let (config, warnings) = CapConfig::from_query("ana=2");
    assert!(config == CapConfig::default() && warnings[0].message.contains("add `cut`"), "{warnings:?}");
}

#[test]
fn a_live_run_says_that_it_has_no_acts() {
    let (config, warnings) = CapConfig::from_query("live=68ms&cut=1");
    assert!(config.split.is_none() && warnings[0].message.contains("a live run has no acts"), "{warnings:?}");
}

//! Which corners of the triangle turn red.

use std::rc::Rc;

use faultline_lab_kit::cluster::ClusterLab;
use faultline_lab_kit::page_state::scene;
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::instant::{Instant, RunKind};
use faultline_viz::cluster::view_model::{ClusterRun, NEVER};

use crate::CapConfig;
use crate::run::SystemData;
use crate::run::finite::finite_run;
use crate::run::verdict::{Reply, Violations};

fn live_run(workload: &str, steps: &str) -> ClusterRun {
    let config: CapConfig = scene::parse(&format!("live=1s&workload={workload}&lat=3ms&timeout=14ms&do={steps}"));
    let model = Rc::new(CapConfig::simulate(&[(Tick::ZERO, config.clone())], Tick(400_000)));
    let (actions, kind) = (Rc::new(user_actions(&config)), RunKind::Live { time_scale: 1 });
    ClusterRun { model, actions, stale_from: NEVER, kind }
}

fn finite(query: &str) -> ClusterRun {
    finite_run(&scene::parse(query), false).run
}

/// Returns the letters of each system's violated corners.
fn violated(run: &ClusterRun, ms: u64) -> Vec<&'static str> {
    let instant = Instant::at(run, Tick::from_millis(ms), false);
    let letters = |Violations { consistency, availability }| match (consistency, availability) {
        (false, false) => "",
        (true, false) => "C",
        (false, true) => "A",
        (true, true) => "CA",
    };
    run.model.panels.iter().map(|panel| letters(Violations::at(&instant, panel))).collect()
}

#[test]
fn a_partition_costs_cp_availability_and_ap_consistency_until_it_heals() {
    let run = live_run("value", "47 partition r0 r1 | r2;144 heal");
    for ms in [0, 46, 70, 145, 190] {
        assert_eq!(violated(&run, ms), ["", ""], "at {ms}");
    }
    // At the second time, Ben's next read is in flight.
    for ms in [95, 124] {
        assert_eq!(violated(&run, ms), ["A", "C"], "at {ms}");
    }
}

#[test]
fn a_timeout_during_a_partition_counts_even_if_a_server_has_crashed_meanwhile() {
    let mut n_timeouts = 0;
    for crash_ms in (41..140).step_by(3) {
        let run = live_run("value", &format!("40 partition r0 r1 | r2;{crash_ms} crash r1"));
        let panel = &run.model.panels[0];
        let responses = &panel.lab_data.get::<SystemData>().expect("it has responses").responses;

        let held_up = responses.iter().filter(|it| it.reply == Reply::TimedOut && it.invoked > Tick(40_000));
        for response in held_up.filter(|it| it.returned.0 > crash_ms * 1_000) {
            let violations = Violations::at(&Instant::at(&run, response.returned, false), panel);
            assert!(violations.availability, "crash at {crash_ms}");
            n_timeouts += 1;
        }
    }
    assert!(n_timeouts > 0);
}

#[test]
fn a_refusal_that_arrives_after_the_repair_counts_until_the_next_answer() {
    let run = live_run("value", "47 partition r0 r1 | r2;92 heal");
    assert_eq!([95, 190].map(|ms| violated(&run, ms)[0]), ["A", ""]);
}

#[test]
fn siblings_violate_consistency_once_they_are_read() {
    let run = finite(
        "merge=siblings&do=0 write c0 r0 x=1;20 read c1 r1 x;30 partition r0 c0 | r1 r2 c1;40 write c0 r0 x=2;\
         41 write c1 r1 x=3;90 heal;220 read c0 r0 x",
    );
    assert_eq!([200, 222].map(|ms| violated(&run, ms)[1]), ["", "C"]);
}

#[test]
fn an_overwritten_value_violates_consistency_only_if_it_was_read() {
    let query = "do=0 write c0 r0 x=1;30 partition r0 c0 | r1 r2 c1;40 write c0 r0 x=2;41 write c1 r1 x=3;110 heal;\
                 220 read c0 r0 x";
    assert_eq!([100, 300].map(|ms| violated(&finite(query), ms)), [["A", ""], ["", ""]]);

    let seen = finite(&query.replace("110 heal", "80 read c0 r0 x;80 read c1 r1 x;110 heal"));
    assert_eq!(violated(&seen, 300)[1], "C");
}

#[test]
fn a_finite_run_that_is_not_linearizable_loses_c_even_without_a_stale_read() {
    let cut = "30 partition r0 c0 | r1 r2 c1";
    let bank = format!("side=ap&story=bank&do=0 write c0 r0 b=100;{cut};40 withdraw c0 r0 b=80;50 withdraw c1 r1 b=80");
    let reads = "150 read c0 r0 x;160 read c1 r1 x;170 read c0 r0 x";
    let ca = format!("side=ca&do={cut};60 write c0 r0 x=2;60 write c1 r1 x=3;{reads}");

    assert_eq!([45, 172].map(|ms| violated(&finite(&bank), ms)[0]), ["", "C"]);
    assert_eq!([45, 172].map(|ms| violated(&finite(&ca), ms)[0]), ["", "CA"]);
}

#[test]
fn slow_servers_cost_availability_once_a_request_is_refused() {
    let run = finite("do=0 write c0 r0 x=1;30 slow r1 60;30 slow r2 60;40 write c0 r0 x=2");
    assert_eq!([29, 40, 92].map(|ms| violated(&run, ms)[0]), ["", "", "A"]);
}

#[test]
fn a_merged_cart_loses_c_when_a_read_lacks_an_item_and_the_heal_does_not_restore_it() {
    let run = finite("side=ap&cut=2&story=cart");
    assert_eq!([129, 136, 330].map(|ms| violated(&run, ms)[0]), ["", "C", "C"]);
}

/// Returns the steps for the cuts and crashes whose bits are set.
fn steps(chosen: u8) -> String {
    let faults = ["partition r0 | r1", "partition r0 | r2", "partition r1 | r2", "crash r0", "crash r1", "crash r2"];
    let steps = (0..6).filter(|nth| chosen >> nth & 1 == 1).map(|nth| format!("47 {}", faults[nth]));
    steps.collect::<Vec<_>>().join(";")
}

#[test]
fn every_combination_of_cuts_and_crashes_settles_as_its_topology_says() {
    for chosen in 0..64 {
        let has = |nth: usize| chosen >> nth & 1 == 1;
        let is_up = |server: usize| !has(3 + server);
        let is_linked = |a: usize, b: usize| a != b && is_up(a) && is_up(b) && !has(a + b - 1);

        let is_refused = [0, 2].into_iter().any(|home| is_up(home) && !(0..3).any(|other| is_linked(home, other)));
        // AP sends each write straight from S1 to S3, and S2 does not pass it on.
        let is_stale = is_up(0) && is_up(2) && !is_linked(0, 2);
        let expected = [if is_refused { "A" } else { "" }, if is_stale { "C" } else { "" }];

        // Just before Ana's next write, when both clients have had their answers.
        assert_eq!(violated(&live_run("value", &steps(chosen)), 241), expected, "{}", steps(chosen));
    }
}

#[test]
fn no_combination_of_cuts_and_crashes_costs_cp_consistency_or_ap_availability() {
    for (workload, chosen) in ["value", "bank"].into_iter().flat_map(|it| (0..64).map(move |chosen| (it, chosen))) {
        let run = live_run(workload, &steps(chosen));
        for ms in (0..300).step_by(7) {
            let letters = violated(&run, ms);
            assert!(!letters[0].contains('C') && !letters[1].contains('A'), "{workload} {} at {ms}", steps(chosen));
        }
    }
}

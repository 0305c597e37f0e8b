//! Tests of the picture's view model against the model's checkers and closed forms.

use faultline_lab_kit::layout::Outcomes;
use faultline_lab_kit::page_state::scene;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::analysis::checks::Property;
use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_viz::playback::Timeline;

use crate::picture::caption::caption;
use crate::picture::view_model::{ArrowFrame, ComparisonFrame, LaneFrame, Role, Status};
use crate::picture::words::{description, server_name};
use crate::run::FamiliesRun;
use crate::run::comparison::Comparison;
use crate::run::score::scores;
use crate::settings::FamiliesConfig;
use crate::settings::cases::{CASES, Case};
use crate::strings;
use crate::view::actions::with_server;

fn config(query: &str) -> FamiliesConfig {
    scene::parse(&format!("between=20ms&{query}"))
}

fn comparison(query: &str) -> Comparison {
    Comparison::new(&config(query), Tick::ZERO)
}

fn last_frame(comparison: &Comparison) -> ComparisonFrame<'_> {
    ComparisonFrame::at(comparison, comparison.end(), Outcomes::Shown)
}

/// Returns every case under a spread of settings.
fn all_cases() -> impl Iterator<Item = FamiliesConfig> {
    let designs =
        ["acks=0", "acks=1&r=1&w=1", "acks=2&r=1&w=3&conflicts=merge", "acks=0&failover=off&r=3&conflicts=siblings"];
    let networks = ["between=0s", "between=20ms&lat=1ms..4ms&seed=3", "between=500ms"];
    let settings = designs.into_iter().flat_map(move |design| networks.map(|network| format!("{network}&{design}")));
    settings.flat_map(|query| CASES.map(|case| case.applied_to(&scene::parse(&query))))
}

/// Formats a lane's arrows: `=` if the client waits and `-` if not, then `>` if it arrives and `x` if not.
fn arrows(lane: &LaneFrame) -> String {
    let arrow = |it: &ArrowFrame| {
        let (line, end) = (if it.is_awaited { '=' } else { '-' }, if it.is_lost { 'x' } else { '>' });
        format!("{}{line}{end}{}", server_name(it.from), server_name(it.to))
    };
    lane.arrows.iter().map(arrow).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_lost_write_is_awaited_even_if_the_read_before_it_was_not() {
    let leaderless = arrows(&last_frame(&comparison("r=1&w=3&do=0 partition r0 | r1 r2;1 add c0 cart=milk")).lanes[2]);
    assert_eq!(leaderless, "A=xB A=xC");
}

#[test]
fn arrows_fold_retries_and_rounds_and_show_who_waits() {
    for (query, expected) in [
        ("acks=0&run=calm", ["A->B A->C B=>A A->B A->C", "A->B A->C B->A B->C", "A=>B A=>C B=>A B=>C"]),
        ("acks=0&run=cut", ["A-xB A-xC B->C B->A", "A->B A->C B->A B->C", "A=xB A=xC B->A B=>C"]),
        ("r=1&w=1&do=0 add c0 cart=milk", ["A=>B A=>C", "A->B A->C", "A->B A->C"]),
        ("do=0 slow r2 50;0 add c0 cart=milk", ["A=>B A->C", "A->B A->C", "A=>B A->C"]),
    ] {
        assert_eq!(last_frame(&comparison(query)).lanes.each_ref().map(arrows), expected, "{query}");
    }
}

#[test]
fn a_client_waits_for_a_peer_exactly_if_its_answer_takes_a_round_trip() {
    for query in ["acks=0", "acks=2&r=1&w=1", "r=3&w=1", "r=1&w=3"] {
        for case in ["calm", "both"] {
            let comparison = comparison(&format!("{query}&run={case}"));
            for client in last_frame(&comparison).lanes.iter().flat_map(|lane| lane.clients.iter().flatten()) {
                assert_eq!(client.waits_for_peer, client.waited >= Tick(40_000), "{query}, {case}");
            }
        }
    }
}

#[test]
fn the_final_picture_agrees_with_the_checked_run() {
    for config in all_cases() {
        let (comparison, run) = (Comparison::new(&config, Tick::ZERO), FamiliesRun::compute(&config));
        for (lane, stats) in last_frame(&comparison).lanes.iter().zip(&run.sides) {
            let count = |fits: fn(Status) -> bool| lane.clients.iter().flatten().filter(|it| fits(it.status)).count();
            let context = format!("{:?}, {}", lane.family, config.to_query());
            assert_eq!(count(Status::is_anomaly), stats.n_violations(Property::NoAckedWriteLost), "{context}");
            assert_eq!(count(Status::is_failure), stats.n_refused(), "{context}");
            for (server, (stored, _)) in lane.servers.iter().zip(stats.experiment.replicas.iter()) {
                for item in ["milk", "eggs"] {
                    let is_stored = stored.iter().any(|it| !it.is_hint && it.value.to_string().contains(item));
                    let is_drawn = server.items.iter().any(|it| it.label == item && !it.is_discarded);
                    assert_eq!(is_drawn, is_stored, "{item}; {context}");
                }
            }
        }
    }
}

#[test]
fn the_scorecard_is_the_same_at_any_distance() {
    for between in ["5ms", "20ms", "85ms", "500ms"] {
        let config: FamiliesConfig = scene::parse(&format!("between={between}&acks=0"));
        let columns = CASES.map(|case| scores(&config, case).map(|score| score.text));
        let expected = [
            ["Ben waits", "no wait", "both wait"],
            ["both kept", "milk lost", "milk lost"],
            ["timed out", "both kept", "both kept"],
            ["milk lost", "milk lost", "refused"],
        ];
        assert_eq!(columns, expected, "{between}");
    }
}

#[test]
fn no_design_is_charged_before_the_repair_and_the_old_leader_is_stale() {
    for query in ["acks=0&run=cut", "live=190ms&acks=0&clients=turns&do=5 partition r0 | r1 r2;1460 heal"] {
        let (repair, comparison) = (config(query).scenario.steps.last().expect("a repair").at, comparison(query));
        let frame = ComparisonFrame::at(&comparison, repair - Tick(1), Outcomes::Shown);
        assert_eq!(
            frame.lanes[0].servers.each_ref().map(|it| it.role),
            [Role::StaleLeader, Role::Leader, Role::Follower]
        );
        assert!(caption(&frame).contains("split brain"), "{query}");
        let losses =
            comparison.lanes.each_ref().map(|lane| lane.requests.iter().filter_map(|it| it.loss).map(|it| it.at).min());
        assert!(losses[0] > Some(repair) && losses[1] > Some(repair) && losses[2].is_none(), "{query}: {losses:?}");
    }
}

#[test]
fn the_caption_and_the_picture_describe_the_same_moment() {
    let live = ["turns&do=195 crash r0;900 restart r0", "turns&do=195 partition r0 | r1 r2;900 heal", "together&do="];
    let live = live.map(|clients| config(&format!("live=190ms&acks=0&clients={clients}")));
    for config in all_cases().chain(live).chain([FamiliesConfig::default()]) {
        let comparison = Comparison::new(&config, Tick::ZERO);
        for at in &comparison.stops {
            let frame = ComparisonFrame::at(&comparison, *at, Outcomes::Shown);
            let (said, drawn) = (strip_terms(&caption(&frame)), description(&frame));
            let context = format!("“{said}” beside “{drawn}” at {at} of {}", config.to_query());
            for name in ["Ana", "Ben", "Cleo"] {
                let is_told = said.contains(&format!("{name}’s request timed out"));
                assert!(!is_told || drawn.contains(&format!("{name}: timed out")), "{context}");
            }
            assert_eq!(said.contains("acknowledged"), drawn.contains(" lost."), "{context}");
            assert!(!said.contains("split brain") || drawn.contains("(stale leader)"), "{context}");
            assert!(!drawn.contains("(discarded)") || drawn.contains(" lost."), "{context}");
        }
    }
}

#[test]
fn a_stale_read_names_its_server_and_the_controls_state_the_quorum_rule() {
    let query = "acks=0&do=0 write c0 x=1;300 write c0 x=2;310 read c2 x";
    let said = strip_terms(&caption(&last_frame(&comparison(query))));
    assert!(said.starts_with("Single-leader and multi-leader: Cleo asked only C, which was behind"), "{said}");
    assert!(strings::reads(&config("r=2")).contains("W + R = 4 > N = 3"));
    assert!(strings::reads(&config("r=1")).contains("W + R = 3 ≤ N = 3"));
}

#[test]
fn an_open_question_hides_what_a_waiting_client_will_get() {
    let comparison = comparison("acks=0&run=both");
    let frame = ComparisonFrame::at(&comparison, Tick(12_000), Outcomes::Hidden);
    assert_eq!(frame.lanes.each_ref().map(|lane| lane.clients[1].map(|ben| ben.status)), [Some(Status::Unknown); 3]);
}

#[test]
fn a_case_keeps_its_name_in_links() {
    let mut partition = config("run=cut");
    let between = FamiliesConfig::SETTINGS.iter().find(|row| row.key == "between").expect("a setting");
    between.value.read(&mut partition, "90ms").expect("a valid distance");
    assert_eq!(partition.to_query(), "between=90ms&run=cut");
    let without_b = with_server(&partition, 1, false);
    assert_eq!([Case::of(&without_b), Case::of(&with_server(&without_b, 1, true))], [None, Some(Case::Partition)]);
}

#[test]
fn a_hint_that_its_holder_has_overwritten_does_not_save_a_write() {
    let steps = "0 crash r1;5 partition r0 c0 | r1 r2 c1 c2;10 add c0 cart=milk;340 add c1 cart=eggs;460 heal";
    let config = faultline_lab_kit::page_state::scene::parse(&format!("between=20ms&acks=2&r=1&w=1&do={steps}"));
    let [.., leaderless] = crate::run::FamiliesRun::compute(&config).sides;
    assert_eq!(leaderless.n_violations(faultline_model::analysis::checks::Property::NoAckedWriteLost), 1);
}

#[test]
fn with_any_server_down_an_acknowledged_item_is_either_served_or_shown_as_lost() {
    for config in all_cases().chain([config("acks=0&run=both")]) {
        for config in [0, 1, 2].map(|server| with_server(&config, server, false)) {
            let (comparison, end) = (Comparison::new(&config, Tick::ZERO), Tick::HOUR);
            let requests = comparison.lanes.iter().flat_map(|lane| lane.requests.iter().map(move |it| (lane, it)));
            for (lane, request) in requests.filter(|(_, request)| request.operation.outcome.is_done()) {
                let serves =
                    |server| !lane.faults_at(end).is_down(server) && lane.stores.has(server, end, &request.operation);
                assert_ne!((0..3).any(serves), request.loss.is_some(), "{:?}: {}", lane.family, config.to_query());
            }
        }
    }
}

#[test]
fn the_caption_says_that_a_failed_write_can_stay_stored() {
    let said = |query: &str| caption(&last_frame(&comparison(&format!("acks=0&w=3&do={query}"))));
    assert!(said("1 crash r2;10 write c0 r0 x=1").contains("yet the data was stored"));
    assert!(!said("1 crash r0;1 crash r1;1 crash r2;10 write c0 r0 x=1").contains("stored"));
}

#[test]
fn the_caption_says_why_a_crash_has_kept_both_items() {
    let comparison = Comparison::new(&with_server(&config("acks=0&run=both"), 1, false), Tick::ZERO);
    let said = caption(&last_frame(&comparison));
    assert!(said.contains("Ben went to C instead, and that write follows Ana’s"), "{said}");
}

#[test]
fn a_finished_lane_draws_the_request_that_failed_or_else_the_latest() {
    let comparison = comparison("acks=0&run=crash");
    assert_eq!(last_frame(&comparison).lanes.map(|lane| lane.followed.map(|op| op.0)), [Some(0), Some(1), Some(1)]);
}

//! Tests of the routing simulation against its closed forms and invariants.

use proptest::prelude::*;

use super::*;

const NO_MOVES: Routing = Routing { moves_per_min: 0, ..Routing::DEFAULT };

#[test]
fn hops_without_moves_match_the_closed_form() {
    let check = |route, n_nodes, hops_milli: u32| {
        let outcome = run(&Routing { route, n_nodes, requests_per_s: 500, ..NO_MOVES });
        assert!(outcome.total.hops_milli().abs_diff(hops_milli) <= 4, "{route:?} {n_nodes} {:?}", outcome.total);
        assert_eq!((outcome.total.n_misrouted, outcome.n_moves), (0, 0));
    };
    check(Route::Client, 10, 1_000);
    check(Route::Tier, 10, 2_000);
    check(Route::AnyNode, 2, 1_500);
    check(Route::AnyNode, 10, 1_900);
    check(Route::AnyNode, 100, 1_990);
}

#[test]
fn misrouting_rate_matches_the_closed_form() {
    // Short refresh intervals, so that the two minutes of moves span several; a hundred nodes, so that few shards move
    // back.
    for (refresh_s, n_shards, percent_milli) in [(20, 100, 9_365), (20, 1_000, 992), (10, 10, 36_788)] {
        let settings = Routing {
            n_nodes: 100,
            n_shards,
            n_clients: 1_000,
            moves_per_min: 60,
            refresh_s,
            requests_per_s: 500,
            ..Routing::DEFAULT
        };
        let during = run(&settings).between(MOVES_FROM_S + u32::from(refresh_s), MOVES_TO_S);
        let (got, expected) = (during.wrong_milli_percent(), percent_milli);
        assert!(got.abs_diff(expected) < expected / 8, "every {refresh_s} s, {n_shards} shards: {got}, {expected}");
    }
}

#[test]
fn requests_are_misrouted_only_around_the_moves() {
    let outcome = run(&Routing::DEFAULT);
    assert_eq!(outcome.n_moves, 60, "thirty a minute for two minutes");
    assert_eq!(outcome.between(0, MOVES_FROM_S).n_misrouted, 0);
    assert!(outcome.between(MOVES_FROM_S, MOVES_TO_S).n_misrouted > 0);
    let last = MOVES_TO_S + u32::from(Routing::DEFAULT.refresh_s);
    assert_eq!(outcome.between(last, DURATION_S).n_misrouted, 0, "by then every table has been refreshed");
}

#[test]
fn misrouting_costs_one_hop_two_hops_or_the_request() {
    let run = |on_wrong_node| run(&Routing { on_wrong_node, ..Routing::DEFAULT });
    let [forward, redirect, error] = [OnWrongNode::Forward, OnWrongNode::Redirect, OnWrongNode::Error].map(run);
    assert_eq!((forward.total.n_failed, redirect.total.n_failed), (0, 0));
    assert!(forward.by_hops[2] > 0 && forward.by_hops[1] + forward.by_hops[2] < forward.total.n_requests);
    assert!(redirect.by_hops[3] > 0 && redirect.by_hops[2] == 0);
    assert_eq!((error.total.n_failed, error.by_hops[2]), (error.total.n_misrouted, 0));
    assert!(error.total.n_failed > 0);
    assert!(error.n_table_reads > forward.n_table_reads);
}

#[test]
fn redirects_correct_a_table_but_forwarding_does_not() {
    let n_misrouted = |on_wrong_node| {
        run(&Routing { route: Route::Tier, on_wrong_node, requests_per_s: 500, ..Routing::DEFAULT }).total.n_misrouted
    };
    assert!(n_misrouted(OnWrongNode::Redirect) * 10 < n_misrouted(OnWrongNode::Forward));
    assert!(
        n_misrouted(OnWrongNode::Error) * 10 < n_misrouted(OnWrongNode::Forward),
        "reloading after an error also corrects the table"
    );
}

#[test]
fn notified_tables_are_almost_never_stale() {
    let notified = run(&Routing { refresh_s: 0, ..Routing::DEFAULT });
    let polled = run(&Routing { refresh_s: 30, ..Routing::DEFAULT });
    assert!(notified.total.n_misrouted * 50 < polled.total.n_misrouted, "{:?} {:?}", notified.total, polled.total);
    assert_eq!(notified.n_table_reads, 60 * 50, "each of fifty clients is notified of each of sixty moves");
}

#[test]
fn fewer_tables_cause_fewer_reads() {
    let run = |route| run(&Routing { route, ..Routing::DEFAULT }).n_table_reads;
    assert_eq!([Route::Tier, Route::AnyNode, Route::Client].map(run), [10, 50, 250], "five reads per table");
}

fn any_settings() -> impl Strategy<Value = Routing> {
    let route = prop_oneof![Just(Route::AnyNode), Just(Route::Tier), Just(Route::Client)];
    let wrong = prop_oneof![Just(OnWrongNode::Forward), Just(OnWrongNode::Redirect), Just(OnWrongNode::Error)];
    let sizes = (2..=NODES_MAX, 1..=SHARDS_MAX, 1..=CLIENTS_MAX);
    let rates = (0..=REFRESH_S_MAX, 0..=MOVES_PER_MIN_MAX, 1_u16..=50);
    (sizes, rates, route, wrong, 0_u64..100).prop_map(|(sizes, rates, route, on_wrong_node, seed)| {
        let (n_nodes, n_shards, n_clients) = sizes;
        let (refresh_s, moves_per_min, requests_per_s) = rates;
        Routing { n_nodes, n_shards, n_clients, route, refresh_s, moves_per_min, requests_per_s, on_wrong_node, seed }
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn every_request_arrives_or_fails(settings in any_settings()) {
        let outcome = run(&settings);
        let RoutingStats { n_requests, n_hops, n_misrouted, n_failed } = outcome.total;
        prop_assert_eq!(n_requests, u32::from(settings.requests_per_s) * DURATION_S);
        prop_assert_eq!(outcome.by_hops.iter().sum::<u32>() + n_failed, n_requests);
        prop_assert!(n_failed <= n_misrouted && n_misrouted <= n_requests);
        prop_assert_eq!(n_failed > 0, n_misrouted > 0 && settings.on_wrong_node == OnWrongNode::Error);
        prop_assert!(n_hops >= n_requests - n_failed);
    }

    #[test]
    fn no_request_is_misrouted_without_moves(settings in any_settings()) {
        prop_assert_eq!(run(&Routing { moves_per_min: 0, ..settings }).total.n_misrouted, 0);
    }
}

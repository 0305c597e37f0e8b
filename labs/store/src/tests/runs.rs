use expect_test::expect;
use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::scene;
use faultline_lab_kit::problem::Expected;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::problems::{check_answers, check_generated, report as problem_report};
use faultline_model::partitioning::store::{
    Client, Level, Placement, Requirement, Scenario, Status, Topology, nodes_max,
};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_platform::content;
use faultline_platform::query::encode_query;
use faultline_viz::playback::Timeline;

use crate::picture::caption::caption;
use crate::run::brief::{pairs, par, requirement, run_drills};
use crate::run::frame::StoreFrame;
use crate::run::playable::Playable;
use crate::run::report;
use crate::settings::StoreConfig;
use crate::{LAB, problems};

fn config(query: &str) -> StoreConfig {
    let (config, warnings) = StoreConfig::from_query(&encode_query(query));
    assert_eq!(warnings, [], "{query}");
    config
}

fn set(query: &str, key: &str, text: &str) -> String {
    let (mut config, row) = (config(query), StoreConfig::SETTINGS.iter().find(|row| row.key == key).unwrap());
    row.value.read(&mut config, text).unwrap();
    config.to_query()
}

/// Returns every design that a brief's controls allow.
fn all_designs() -> Vec<Scenario> {
    let mut all = Vec::new();
    for (regions, zones) in (1..=3).flat_map(|regions| (1..=3).map(move |zones| (regions, zones))) {
        for (nodes, n) in
            (zones..=nodes_max(regions, zones)).flat_map(|nodes| (1..=nodes.min(5)).map(move |n| (nodes, n)))
        {
            for (placement, write) in
                [Placement::Ring, Placement::Zone].into_iter().flat_map(|it| Level::ALL.map(|w| (it, w)))
            {
                all.extend(Level::ALL.map(|read| {
                    let mut design = Scenario::new(Topology::even(regions, zones, nodes));
                    let replication = &mut design.replication;
                    (replication.n, replication.placement, replication.write, replication.read) =
                        (n, placement, write, read);
                    design
                }));
            }
        }
    }
    all
}

#[test]
fn enumeration_finds_each_briefs_par() {
    let (designs, parts) = (all_designs(), StoreConfig::default().parts);
    let clusters: Vec<_> = designs.iter().map(Scenario::cluster).collect();
    assert_eq!(designs.len(), 9_400);
    let row = |brief: &content::Exercise| {
        let needs: Vec<Requirement> =
            brief.requirements().iter().map(|it| requirement(&it.name, &it.value).unwrap().0).collect();
        let passing = designs
            .iter()
            .zip(&clusters)
            .filter(|(design, cluster)| needs.iter().all(|it| it.test(design, cluster, parts).is_none()));
        let costs: Vec<usize> = passing.map(|(design, _)| design.topology.nodes().len()).collect();
        assert_eq!(costs.iter().min().copied(), par(brief), "{}", brief.id);
        for pair in pairs(brief).iter().filter(|_| par(brief).is_none()) {
            let meets_both = |(design, cluster)| pair.0.iter().all(|(it, _)| it.test(design, cluster, parts).is_none());
            assert_eq!(pair.is_conflict(), !designs.iter().zip(&clusters).any(meets_both), "{:?}", pair.0);
        }
        format!("{}: {} designs, par {:?}\n", brief.title, costs.len(), par(brief))
    };
    expect![[r#"
        Photo thumbnails: 713 designs, par Some(4)
        User accounts: 27 designs, par Some(6)
        Shopping cart: 164 designs, par Some(4)
        Price list: 18 designs, par Some(6)
        Concert tickets: 0 designs, par None
        Payment ledger: 48 designs, par Some(9)
    "#]]
    .assert_eq(&content::exercises(LAB.id).goals().map(row).collect::<String>());
}

#[test]
fn each_failed_requirement_has_a_drill_that_shows_why() {
    let mut text = String::new();
    for brief in content::exercises(LAB.id).goals() {
        let drills = run_drills(&scene::parse(&brief.scene.query), brief.requirements());
        for exhibit in drills.failures.iter().flatten() {
            let playable = Playable::new(&exhibit.scenario, Tick::SECOND);
            let result = exhibit.witness.map(|client| crate::strings::result(&playable, client as usize));
            text += &format!("{}: {} {}\n", brief.id, exhibit.note, result.unwrap_or_default()).replace(" \n", "\n");
        }
    }
    expect![[r#"
        photo-thumbnails: Drill: node B is down. Ana’s write is refused: the only node that stores “cat” is down.
        user-accounts: Drill: zone 1 is down. Ana’s write is refused: the only node that stores “login” is down.
        shopping-cart: Drill: node A is down. The limit is 10 ms, which this design misses even without a fault. B and H confirmed the 1, so Ana’s write is saved after 82 ms.
        shopping-cart: Drill: Europe is cut off. Ana’s write is refused: QUORUM needs 2 replicas, but she can reach only B.
        shopping-cart: Drill: Europe is down. Ana’s write is refused: QUORUM needs 2 replicas, but she can reach only H.
        price-list: Too slow. Ben asked B and H for “tea” and got the latest value, 1, after 82 ms.
        price-list: Drill: zone 1 in Europe is down. Ana’s write is refused: QUORUM needs 2 replicas, but she can reach only H.
        concert-tickets: Drill: node B is down. Ana’s write is refused: QUORUM needs 2 replicas, but she can reach only H.
        concert-tickets: Drill: Europe is cut off. Ana’s write is refused: QUORUM needs 2 replicas, but she can reach only B.
        payment-ledger: Writes succeed 98.89 % of the time, which is below 99.999 %.
        payment-ledger: Drill: Europe is down. Ana’s write is refused: the only node that stores “rent” is down.
    "#]].assert_eq(&text.replace('\u{a0}', " "));
}

#[test]
fn a_control_starts_a_new_run_in_the_state_that_the_old_one_has_reached() {
    assert_eq!(
        set("do=5 crash C;9 cut eu;12 follow likes;20 restart C&at=15ms", "w", "One"),
        "w=one&key=likes&down=C&cut=eu"
    );
    assert_eq!(set("regions=1&zones=1&nodes=3&do=0 join eu:140&at=1s", "n", "2"), "n=2&tokens=80,200,320,140");
    assert_eq!(set("regions=1&nodes=2&down=A", "n", "4"), "regions=1&zones=2&nodes=4&n=4&down=A");
    assert_eq!(set("regions=1&zones=1&nodes=10&n=5", "regions", "2"), "zones=1&nodes=6&n=5");
    assert_eq!(set("ring=64&tokens=1,8&keys=10", "nodes", "1"), "regions=1&nodes=1");
}

#[test]
fn invalid_values_are_named_and_the_rest_is_kept() {
    for (query, key, message) in [
        ("ring=64", "ring", "needs valid `tokens`; used 360 instead"),
        ("tokens=1/2,3&names=position", "names", "one for each node"),
        ("nodes=7", "nodes", "from 1 to 6"),
        ("tokens=1,2&n=3", "n", "from 1 to 2"),
        ("down=C,Z", "down", "not `Z`; ignored"),
        ("regions=1&cut=eu", "cut", "at least two regions"),
        ("keys=a:1,a:2", "keys", "appears twice"),
        ("r=any", "r", "ANY is only for writes"),
        ("rtt=1s", "rtt", "from 4ms to 400ms"),
        ("rtt=80.5", "rtt", "whole milliseconds"),
        ("node=40", "node", "from 50 to 100"),
        ("do=5 join eu:1;6 join us:2", "do", "one node joins at a time"),
    ] {
        let (config, warnings) = StoreConfig::from_query(&encode_query(&format!("{query}&w=all")));
        assert!(
            matches!(&warnings[..], [it] if it.key == key && it.message.contains(message)),
            "{query}: {warnings:?}"
        );
        assert_eq!(config.scenario.replication.write, Level::All);
    }
}

/// Parses a link that has no fault.
fn linked(query: &str) -> StoreConfig {
    let (config, warnings) = StoreConfig::from_query(&encode_query(query));
    assert_eq!(warnings, [], "{query}");
    config
}

#[test]
fn a_link_takes_a_textbook_exercise_as_it_is_printed() {
    let entered = linked("ring=−8..23&tokens=A: 5 8; B: 11 15; C: −2 12; D: −5 20&n=3&keys=−1&join=9, −4&at=0s");
    assert!(report::report(&entered).contains("Key -1 at -1: A B C; pending E"));
    let joined = StoreConfig { at: Some(Tick::SECOND), ..entered };
    assert!(report::report(&joined).contains("Key -1 at -1: A E B\n"));
}

#[test]
fn a_link_takes_the_ring_of_the_chord_paper_with_its_joining_node() {
    let chord =
        linked("ring=2^6&tokens=N1, N8, N14, N21, N32, N38, N42, N48, N51, N56&n=1&keys=K10, K24, x=54&join=N26&at=0s");
    assert!(report::report(&chord).contains("Key 24 at 24: N32; pending N26"));
    assert!(report::report(&StoreConfig { at: Some(Tick::SECOND), ..chord }).contains("Key 24 at 24: N26\n"));

    assert_eq!(linked("ring=64&tokens=8 14 21&join=D: 50"), linked("ring=0-63&tokens=8,14,21&join=50"));
    let (_, warnings) = StoreConfig::from_query(&encode_query("ring=64&tokens=8 14 21&join=B: 50"));
    assert!(warnings[0].message.contains("a name that no other node has"));
}

#[test]
fn links_refer_to_nodes_by_their_names() {
    for query in [
        "ring=32&tokens=3,11,20,27&names=position&join=eu:14&leave=20&down=3&lag=14",
        "tokens=C:5,A:11,n3:40&leave=A&down=C&do=5+join+eu:90;9+crash+D;20+restart+C",
    ] {
        let (config, warnings) = StoreConfig::from_query(query);
        assert_eq!((config.to_query(), warnings), (query.to_owned(), Vec::new()));
    }
    let ring = "ring=32&tokens=3,11,20&names=position";
    assert!(report::report(&linked(&format!("{ring}&n=3&leave=20"))).contains("too few"));
    assert!(StoreConfig::from_query(&format!("{ring}&leave=21")).1[0].message.contains("`21`"));
}

#[test]
fn an_availability_is_truncated_however_many_nines_it_has() {
    let text = |down| crate::strings::availability(Probability { up: 1.0 - down, down }).replace('\u{a0}', " ");
    let expected = ["98.89 %", "99.99985 %", "99.9999975 %", "99.9999989 %", "> 99.999999 %", "100 %"];
    assert_eq!([0.011_09, 1.41e-6, 2.5e-8, 1.027e-8, 9.9e-9, 0.0].map(text), expected);
}

#[test]
fn a_size_is_rounded_to_nearest_but_never_onto_the_disks_size() {
    let sizes = [1_334, 667, 1_000, 1_002].map(|gb| crate::strings::terabytes(gb).replace("\u{a0}TB", ""));
    assert_eq!(sizes, ["1.33", "0.67", "1", "1.002"]);
}

#[test]
fn bubbles_bars_and_caption_agree_at_every_stop() {
    let scenario = config("w=quorum&r=local_quorum&do=20.5 cut eu;260 heal eu;400 crash us;560 follow likes;700 restart us;720 join eu:188@3").scenario;
    let playable = Playable::new(&scenario, Tick(2_000_000));
    let mut seen = Vec::new();
    for at in std::iter::successors(Some(Tick::ZERO), |at| playable.stop_after(*at)) {
        let frame = StoreFrame::at(&playable, at);
        let (text, epoch) = (caption(&playable, &frame, at, false), &frame.epoch);
        let statuses = frame.bubbles.each_ref().map(|bubble| Some(bubble.as_ref()?.result?.0));
        for (client, status) in Client::BOTH.into_iter().zip(statuses) {
            let is_served = epoch.cluster.serves(client, epoch.key.position, &epoch.faults);
            assert!(status != Some(Status::Refused) || !is_served, "{at}: {text}");
            seen.extend(status.filter(|status| !seen.contains(status)));
        }
        assert!(!text.contains("refused") || statuses.contains(&Some(Status::Refused)), "{at}: {text}");
        assert!(!text.contains("timed out") || statuses.contains(&Some(Status::TimedOut)), "{at}: {text}");
    }
    assert!([Status::Ok, Status::Refused, Status::TimedOut].iter().all(|status| seen.contains(status)));
}

#[test]
fn a_restarted_region_is_not_called_running_while_its_node_is_down() {
    let epochs = config("regions=1&nodes=1&do=5 crash A;6 crash eu;7 restart eu").scenario.epochs();
    assert_eq!(
        crate::strings::change(&epochs[2], &epochs[3]).unwrap(),
        "Europe has restarted, with 1 node still down."
    );
}

#[test]
fn playback_spends_longer_on_a_millisecond_inside_a_region_than_on_the_ocean() {
    let playable = Playable::new(&config("").scenario, Tick::SECOND);
    let after_half_a_second = |ms: u64| playable.after(Tick(ms * 1_000), Tick(250_000)).0 / 1_000 - ms;
    assert_eq!([1, 10].map(after_half_a_second), [0, 20]);
}

#[test]
fn a_number_keeps_its_problem() {
    expect![[r#"
        Problem: A ring has the positions 0 to 99. The nodes are A at 3; B at 45; C at 67; D at 76. E joins later. The store keeps 3 replicas of a key, on the next nodes clockwise. “cart” hashes to 98.
        Question a: Which nodes store “cart” before E joins?
        Answer a: A, B and C
        Question b: For how many positions is A a replica before E joins?
        Answer b: 58
        Question c: E joins at 99. For how many positions does it become the first replica?
        Answer c: 23
        Question d: Ana writes “cart” at QUORUM while E is joining. A joining replica adds one to what the level needs. How many confirmations does she wait for?
        Answer d: 3
        Problem: A ring has the positions 0 to 99. The nodes in Europe are A at 14 in zone 1; B at 28 in zone 2; C at 50 in zone 3; D at 72 in zone 2; E at 86 in zone 1. Each of the 2 regions keeps 3 replicas of a key, walking clockwise and using as many zones as it can. Ana writes in Europe, and Ben reads in America. “cart” hashes to 19.
        Question a: Which nodes in Europe store “cart”?
        Answer a: B, C and E
        Question b: For how many positions is B a replica?
        Answer b: 56
        Question c: Ana writes “cart” at LOCAL_QUORUM. How many confirmations does she wait for?
        Answer c: 2
        Question d: Ben then reads at LOCAL_QUORUM. Can his read be stale?
        Answer d: Yes, the read can miss the write
    "#]]
        .assert_eq(&[1, 2].map(|number| problem_report(&problems::SOURCE, &format!("exam={number}"))).concat());
}

#[test]
fn generated_problems_accept_only_the_preference_list() {
    check_generated(&problems::SOURCE, 200, |config, problem| {
        let Expected::Set(set) = &problem.parts[0].expected else { panic!("no set") };
        assert_eq!(config.scenario.topology.positions().count(), 100);
        assert_eq!(config.scenario.topology.joiner().is_some(), config.scenario.topology.n_regions() == 1);
        assert_eq!((0..64).filter(|it| (set.judge)(*it).is_none()).collect::<Vec<_>>(), [set.example]);
    });
    for query in ["", "regions=1&nodes=1", "regions=3&nodes=5&join=asia:7&down=C", "ring=-8..23&tokens=5/8,11&join=9"] {
        check_answers::<StoreConfig>(&(problems::SOURCE.ask)(&config(query)).unwrap(), query);
    }
}

/// Returns the scenes of the story, and the start and the solution of each brief.
fn course_scenes() -> Vec<StoreConfig> {
    let exercises = content::exercises(LAB.id);
    let all = exercises.story.iter().chain(exercises.goals());
    all.flat_map(|exercise| std::iter::once(&exercise.scene.query).chain(&exercise.solution))
        .map(|it| config(it))
        .collect()
}

#[test]
fn two_keys_of_the_course_have_the_same_hash_only_if_they_have_the_same_name() {
    let keys: Vec<_> = course_scenes().into_iter().flat_map(|scene| scene.scenario.keys).collect();
    for one in &keys {
        for other in &keys {
            assert_eq!(one.position == other.position, one.name == other.name, "{one} and {other}");
        }
    }
}

/// A link to a brief need not name its keys, and those were released with the hashes of the example keys.
#[test]
fn each_key_of_a_brief_keeps_its_released_run() {
    for mut scene in course_scenes() {
        for (index, example) in StoreConfig::default().scenario.keys.iter().enumerate() {
            scene.scenario.selected = index;
            let mut released = scene.clone();
            released.scenario.keys[index].position = example.position;
            assert_eq!(scene.run_fingerprint(), released.run_fingerprint(), "{}", scene.to_query());
        }
    }
}

#[test]
fn a_read_that_times_out_names_the_replicas_that_it_had_asked() {
    let report = config("regions=1&nodes=6&do=13.6 crash C&at=250ms").summary().text;
    assert!(report.contains("with 1 of the 2 answers that it needs. It had asked C and E."), "{report}");
}

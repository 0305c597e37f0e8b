use proptest::prelude::*;

use super::level::REMOTE_ROUND_TRIP;
use super::*;
use crate::partitioning::store::formulas::{PartAvailability, block_diagram, key_availability};
use crate::protocols::quorum_system::{Quorum, members};
use crate::reliability::availability::{CommonCause, evaluate};
use crate::reliability::block_diagram::Diagram;
use crate::units::prng::{self, SimRng, between, pick};
use crate::units::tick::Tick;

fn ms(ms: u64) -> Tick {
    Tick(ms * 1_000)
}

fn up_to(rng: &mut SimRng, max: u8) -> u8 {
    between(rng, 1, max.into()) as u8
}

fn parts() -> PartAvailability {
    ["90", "95", "99"].map(|text| text.parse().unwrap())
}

fn names(ids: &[u8]) -> String {
    ids.iter().map(|id| node_name(*id)).collect()
}

fn scenario(topology: Topology, write: Level, read: Level, events: &[(u64, &str)]) -> Scenario {
    let mut scenario = Scenario::new(topology);
    (scenario.replication.write, scenario.replication.read) = (write, read);
    scenario.events = events.iter().map(|(at, change)| (ms(*at), change.parse().unwrap())).collect();
    assert_eq!(scenario.check(), Ok(()));
    scenario
}

/// Draws uneven regions and zones, with up to two tokens a node.
fn random_design(rng: &mut SimRng) -> Scenario {
    let (n_regions, n_zones) = (up_to(rng, 3), up_to(rng, 3));
    let mut free: Vec<i32> = (-20..40).collect();
    let mut node = |rng: &mut SimRng| {
        let tokens: Vec<String> = (0..up_to(rng, 2))
            .map(|_| free.swap_remove(between(rng, 0, free.len() as u32 - 1) as usize).to_string())
            .collect();
        format!("{}@{}", tokens.join("/"), up_to(rng, n_zones))
    };
    let regions: Vec<String> =
        (0..n_regions).map(|_| (0..up_to(rng, 4)).map(|_| node(rng)).collect::<Vec<_>>().join(",")).collect();
    let mut design =
        Scenario::new(Topology::parse(&regions.join(";"), "-20..39".parse().unwrap(), Some(n_zones)).unwrap());
    design.replication = Replication {
        n: up_to(rng, design.topology.smallest_region()),
        placement: pick(rng, &[Placement::Ring, Placement::Zone]),
        write: pick(rng, Client::Writer.levels()),
        read: pick(rng, Client::Reader.levels()),
        round_trip: pick(
            rng,
            &[REMOTE_ROUND_TRIP, REMOTE_ROUND_TRIP, REMOTE_ROUND_TRIP_MIN, ms(137), REMOTE_ROUND_TRIP_MAX],
        ),
    };
    design
}

/// Adds faults, repairs, joins and changes of key, at times that often coincide with messages.
fn with_random_events(mut scenario: Scenario, rng: &mut SimRng) -> Scenario {
    let mut at = Tick::ZERO;
    for _ in 0..24 {
        at = at + Tick(500 * pick(rng, &[1, 2, 26, 54, 107, 214, 400]));
        let now = scenario.resumed_at(at);
        let nodes: Vec<&Node> = now.topology.all_nodes().collect();
        let node = pick(rng, &nodes);
        let change = match between(rng, 0, 8) {
            0 | 1 => Some(Change::Crash(node.parts()[pick(rng, &[0, 0, 0, 1, 2])])),
            2..=4 => now.faults.down().first().copied().map(Change::Restart),
            5 if now.topology.n_regions() > 1 => {
                Some(now.faults.cut().first().map_or(Change::Cut(pick(rng, &[0, 1])), |cut| Change::Heal(*cut)))
            }
            6 => Some(Change::Follow(pick(rng, &now.keys).name)),
            _ => now.topology.newcomer(node.region, now.selected_key().position).map(Change::Join),
        };
        scenario.events.extend(change.map(|change| (at, change)));
    }
    assert_eq!(scenario.check(), Ok(()));
    scenario
}

fn epoch_at(run: &StoreRun, at: Tick) -> &Epoch {
    run.epochs().iter().rfind(|epoch| epoch.from <= at).unwrap()
}

fn statuses(run: &StoreRun) -> Vec<(u64, Status)> {
    run.requests().iter().filter_map(|it| it.result).map(|(at, status)| (at.0 / 1_000, status)).collect()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: prop::test_runner::RngSeed::Fixed(69), ..ProptestConfig::default() })]

    #[test]
    fn requests_succeed_exactly_where_the_bars_say(seed: u64) {
        let rng = &mut prng::stream(seed, "store", "");
        let scenario = with_random_events(random_design(rng), rng);
        let run = StoreRun::new(&scenario, ms(3_000));
        for request in run.requests() {
            let Some((returned, status)) = request.result else { continue };
            // A change in the same instant may come before the request or after it.
            if run.epochs().iter().any(|epoch| (request.invoked..=returned).contains(&epoch.from)) {
                continue;
            }
            let Epoch { cluster, faults, .. } = epoch_at(&run, request.invoked);
            let position = scenario.keys.iter().find(|key| key.name == request.key).unwrap().position;
            match cluster.serves(request.client, position, faults) {
                true => {
                    prop_assert!(matches!(status, Status::Ok | Status::Stale), "{request:?}");
                    prop_assert_eq!(returned - request.invoked, cluster.plan(request.client, position, faults).latency);
                }
                false => prop_assert_eq!(status, Status::Refused),
            }
        }
    }

    #[test]
    fn overlapping_quorums_have_no_stale_read_even_while_nodes_join(seed: u64) {
        let rng = &mut prng::stream(seed, "store", "");
        let design = std::iter::repeat_with(|| random_design(rng)).find(|it| it.cluster().overlap().is_guaranteed());
        let mut scenario = with_random_events(design.unwrap(), rng);
        scenario.delayed = between(rng, 0, 1 << 18) & between(rng, 0, 1 << 18);
        let run = StoreRun::new(&scenario, Tick(20 * scenario.cluster().timeout().0));
        prop_assert!(run.requests().len() > 10);
        prop_assert!(statuses(&run).iter().all(|(_, status)| *status != Status::Stale), "{scenario:?}");
    }

    #[test]
    fn the_overlap_agrees_with_enumeration_and_its_drill_gives_a_stale_read(seed: u64) {
        let design = random_design(&mut prng::stream(seed, "store", ""));
        let (cluster, position) = (design.cluster(), design.selected_key().position);
        let replicas = &cluster.range(position).replicas;
        let [writes, reads] = Client::BOTH.map(|client| {
            let renumbered = |quota: &Quota| {
                let among = members(quota.among).map(|id| replicas.iter().position(|it| *it == id).unwrap() as u8);
                Quorum::from_count(quota.needed.into(), set_of(among))
            };
            let quotas: Vec<Quorum> = cluster.healthy_plan(client, position).quotas.iter().map(renumbered).collect();
            Quorum::from_parts(quotas.len() as u32, quotas)
        });
        let all = (1_u32 << replicas.len()) - 1;
        let can_miss = (0..=all).any(|written| writes.is_met(written) && reads.is_met(all & !written));
        let failure = Requirement::NoStaleReads.test(&design, &cluster, parts());
        prop_assert_eq!(failure.is_some(), can_miss);
        if let Some(failure) = failure {
            prop_assert_eq!(statuses(&StoreRun::new(&failure.drill, ms(1_000)))[1].1, Status::Stale, "{:?}", failure.drill);
        }
    }

    #[test]
    fn a_failed_fault_drill_shows_in_its_run(seed: u64, kind in 0..3_usize, limit in prop::sample::select(vec![10, 82])) {
        let design = random_design(&mut prng::stream(seed, "store", ""));
        let requirement = Requirement::Survives(FaultKind::ALL[kind], ms(limit));
        if let Some(Failure { drill, witness }) = requirement.test(&design, &design.cluster(), parts()) {
            let run = StoreRun::new(&drill, ms(1_000));
            let request = &run.requests()[witness.unwrap() as usize];
            let (returned, status) = request.result.unwrap();
            prop_assert!(status == Status::Refused || returned - request.invoked > ms(limit));
        }
    }

    #[test]
    fn a_keys_availability_is_that_of_its_block_diagram(seed: u64, position in -20..40) {
        let cluster = random_design(&mut prng::stream(seed, "store", "")).cluster();
        for client in Client::BOTH {
            let diagram: Diagram = block_diagram(&cluster, client, position, parts()).parse().unwrap();
            let expected = evaluate(&diagram, CommonCause::NONE).unwrap().system;
            let found = key_availability(&cluster, client, position, parts());
            prop_assert!((found.down - expected.down).abs() <= 1e-9 * expected.down);
        }
    }

    #[test]
    fn a_level_is_served_by_the_sets_of_replicas_that_cassandra_names(seed: u64, position in -20..40) {
        let cluster = random_design(&mut prng::stream(seed, "store", "")).cluster();
        let (replicas, n) = (&cluster.range(position).replicas, usize::from(cluster.replication().n));
        for running in 0..1_u32 << replicas.len().min(8) {
            let is_up = |nth: usize| running >> (nth % 8) & 1 == 1;
            let mut faults = Faults::default();
            (0..replicas.len()).filter(|nth| !is_up(*nth)).for_each(|nth| faults.crash(Part::Node(replicas[nth])));
            let in_region = |first: usize| (first..first + n).filter(|nth| is_up(*nth)).count();
            let counts: Vec<usize> = (0..replicas.len()).step_by(n).map(in_region).collect();
            let total: usize = counts.iter().sum();
            for client in Client::BOTH {
                let local = counts[usize::from(client.home(cluster.topology().n_regions()))];
                let expected = match cluster.level(client) {
                    Level::Any => true,
                    Level::LocalOne => local >= 1,
                    Level::One => total >= 1,
                    Level::Two => total >= 2,
                    Level::Three => total >= 3,
                    Level::LocalQuorum => 2 * local > n,
                    Level::Quorum => 2 * total > replicas.len(),
                    Level::EachQuorum => counts.iter().all(|count| 2 * count > n),
                    Level::All => total == replicas.len(),
                };
                prop_assert_eq!(cluster.serves(client, position, &faults), expected);
            }
        }
    }

    #[test]
    fn the_handovers_are_what_the_new_node_stores_and_others_lose(seed: u64) {
        let design = random_design(&mut prng::stream(seed, "store", ""));
        let joining = design.topology.with_joiner(&design.topology.newcomer(0, 0).unwrap()).unwrap();
        let [before, after] = [joining.clone(), joining.joined()].map(|it| Cluster::new(it, design.replication));
        let (ring, joiner) = (joining.positions(), joining.joiner().unwrap().id);
        let mut lost = vec![None; 60];
        for Handover { after, last, width, from } in before.handovers() {
            prop_assert_eq!(ring.advance(after, width), last);
            (1..=width).for_each(|step| lost[(ring.advance(after, step) + 20) as usize] = Some(from));
        }
        for (position, lost) in (-20..).zip(lost) {
            let [old, new] = [&before, &after].map(|it| set_of(it.range(position).replicas.iter().copied()));
            prop_assert_eq!(old ^ new, lost.map_or(0, |from| set_of([from, joiner])));
        }
    }
}

#[test]
fn a_textbook_ring_with_negative_positions_gives_the_books_answers() {
    let ring = "−8..23".parse().unwrap();
    let topology = Topology::parse("A: 5 8;B: 11, 15; C: −2 12 D: -5 20", ring, None).unwrap();
    assert_eq!(topology.format_tokens(), "5/8,11/15,-2/12,-5/20");
    let joining = topology.with_joiner(&"9 -4".parse().unwrap()).unwrap();
    let [before, after] = [joining.clone(), joining.joined()].map(|it| Cluster::new(it, Replication::default()));
    assert_eq!([&before, &after].map(|it| names(&it.range(-1).replicas)), ["ABC", "AEB"]);
    let walk: Vec<(i32, bool)> = before.walk(0, -1).iter().map(|step| (step.token, step.is_taken)).collect();
    assert_eq!(walk, [(5, true), (8, false), (11, true), (12, true)]);
    let moved: Vec<_> = before.primary_handovers().iter().map(|it| (it.after, it.last, node_name(it.from))).collect();
    assert_eq!(moved, [(-5, -4, "C"), (8, 9, "B")]);
}

#[test]
fn nodes_keep_their_names_and_a_newcomer_is_named_like_them() {
    for (text, joiner, expected) in [
        ("n1: 5 8; n2: 11", "n3: 20", "n1 n2 n3"),
        ("C: 5, A: 11", "20", "C A D"),
        ("a: 5, b: 11", "20", "A B C"),
        ("N5, N11; N30", "20", "N5 N11 N20 N30"),
        ("N5, N11; N30", "x:us:20/21", "N5 N11 N30 x"),
        ("5: 5, 11: 11", "20", "5 11 20"),
    ] {
        let parse = |text: &str| Topology::parse(text, Positions::default(), None).unwrap();
        let joining = parse(text).with_joiner(&joiner.parse().unwrap()).unwrap();
        assert_eq!(parse(text).with_joiner(&joining.format_joiner().parse().unwrap()).unwrap(), joining);
        let joined = joining.joined();
        assert_eq!(joined.nodes().iter().map(Node::name).collect::<Vec<_>>().join(" "), expected);
        assert!(joined.nodes().iter().all(|node| joined.parse_part(node.name()) == Ok(Part::Node(node.id))));
        let again = parse(&joined.format_tokens());
        assert_eq!(if joined.has_position_names() { again.with_position_names() } else { again }, joined);
    }
}

#[test]
fn the_fingers_of_node_8_are_those_of_the_chord_paper() {
    let tokens = "N1, N8, N14, N21, N32, N38, N42, N48, N51, N56";
    let ring = Topology::parse(tokens, "64".parse().unwrap(), None).unwrap();
    let fingers: Vec<&str> = ring.fingers(1).unwrap().iter().map(|finger| ring.name(finger.node)).collect();
    assert_eq!(fingers, ["N14", "N14", "N14", "N21", "N32", "N42"]);
    for (positions, tokens) in [("60", "1,8"), ("1..64", "1,8"), ("64", "1/2,8"), ("64", "1;8")] {
        assert_eq!(Topology::parse(tokens, positions.parse().unwrap(), None).unwrap().fingers(0), None);
    }
}

proptest! {
    #[test]
    fn a_finger_is_the_first_node_that_a_walk_from_its_start_meets(
        tokens in prop::collection::btree_set(0..32_i32, 1..=12),
        bits in 5..9_u32,
    ) {
        let tokens: Vec<i32> = tokens.into_iter().map(|token| token << (bits - 5)).collect();
        let text = tokens.iter().map(i32::to_string).collect::<Vec<_>>().join(",");
        let ring = Topology::parse(&text, format!("2^{bits}").parse().unwrap(), None).unwrap();
        for node in ring.nodes() {
            let walk = |bit: u32| (node.tokens[0] + (1 << bit)..).map(|at| at % (1 << bits)).find(|at| tokens.contains(at));
            let expected: Vec<i32> = (0..bits).filter_map(walk).collect();
            let found: Vec<i32> = ring.fingers(node.id).unwrap().iter().map(|it| tokens[usize::from(it.node)]).collect();
            prop_assert_eq!(found, expected);
        }
    }

    #[test]
    fn a_departure_moves_what_differs_from_a_ring_without_the_node(
        tokens in Just((0..24).collect::<Vec<i32>>()).prop_shuffle(),
        shapes in prop::collection::vec((1..=2_usize, 1..=3_u8), 2..=6),
        n in 1..=5_u8,
        leaver in 0..6_usize,
    ) {
        let node = |(nth, &(n_tokens, zone)): (usize, &(usize, u8))| {
            let own: Vec<String> = tokens[2 * nth..][..n_tokens].iter().map(i32::to_string).collect();
            format!("n{nth}:{}@{zone}", own.join("/"))
        };
        let mut nodes: Vec<String> = shapes.iter().enumerate().map(node).collect();
        let replication = Replication { n: n.min(nodes.len() as u8 - 1), ..Replication::default() };
        let cluster = |nodes: &[String]| {
            Cluster::new(Topology::parse(&nodes.join(","), "24".parse().unwrap(), Some(3)).unwrap(), replication)
        };
        let (before, leaver) = (cluster(&nodes), leaver % nodes.len());
        nodes.remove(leaver);
        let (rebuilt, departure) = (cluster(&nodes), before.departure(leaver as u8).unwrap());
        for position in 0..24 {
            let stores = |cluster: &Cluster| -> Vec<String> {
                cluster.range(position).replicas.iter().map(|id| cluster.topology().name(*id).to_owned()).collect()
            };
            let receivers = |handovers: Vec<Handover>| -> Vec<String> {
                let covering = handovers.iter().filter(|it| ((it.last - position).rem_euclid(24) as u32) < it.width);
                covering.map(|it| before.topology().name(it.from).to_owned()).collect()
            };
            let (old, new) = (stores(&before), stores(&rebuilt));
            prop_assert_eq!(&stores(&departure.after()), &new);
            let gained: Vec<String> = new.iter().filter(|name| !old.contains(name)).cloned().collect();
            prop_assert_eq!(receivers(departure.handovers()), gained);
            let owner = if old[0] == departure.name() { &new[..1] } else { &new[..0] };
            prop_assert_eq!(receivers(departure.primary_handovers()), owner);
        }
    }
}

#[test]
fn invalid_tokens_are_explained() {
    for (text, message) in [
        ("10,10", "token 10 appears twice"),
        ("10,400", "400 is not on the ring; use a position from 0 to 359"),
        ("10,,20", "give each node 1 to 4 tokens"),
        ("1 2 3 4 5, 6", "with commas between nodes"),
        ("1;2;3;4", "semicolons separate regions"),
        ("1,2,3,4,5,6,7;8", "at most 6 nodes"),
        ("1@4", "a zone from 1 to 3"),
        ("n1: 1; N1: 5", "a name that no other node has"),
        ("node 1: 5", "1 to 8 letters and digits"),
        ("eu2: 5", "no zone or region"),
        ("n1: 5 | 7", "a name and a colon"),
        ("ten", "not `ten`"),
    ] {
        let error = Topology::parse(text, Positions::default(), None).unwrap_err().to_string();
        assert!(error.contains(message), "{text}: {error}");
    }
}

#[test]
fn a_fault_before_a_write_refuses_it_and_one_during_it_times_it_out() {
    let cut_at = |at| scenario(Topology::even(2, 3, 3), Level::Quorum, Level::One, &[(at, "cut eu")]);
    let [refused, timed_out] = [0, 20].map(|at| StoreRun::new(&cut_at(at), ms(205)));
    assert_eq!((statuses(&refused)[0], refused.stored().len()), ((1, Status::Refused), 0));
    assert_eq!((statuses(&timed_out)[0], timed_out.stored().len()), ((201, Status::TimedOut), 3));
}

#[test]
fn a_write_at_any_is_saved_as_a_hint_and_handed_off_later() {
    let events = [(0, "crash eu"), (5, "restart eu"), (20, "follow likes")];
    let run = StoreRun::new(&scenario(Topology::even(1, 3, 3), Level::Any, Level::All, &events), ms(200));
    assert_eq!(statuses(&run)[..2], [(3, Status::Ok), (15, Status::Stale)]);
    assert_eq!((run.requests()[0].counted.len(), run.requests()[2].counted.len()), (0, 1));
    let handed_off = run.stored().iter().filter(|it| it.key.as_str() == "cart");
    assert_eq!(handed_off.map(|it| (it.at, it.value)).collect::<Vec<_>>(), [(ms(56), 1); 3]);
    assert_eq!(run.hops().iter().filter(|hop| hop.request == 0 && !hop.is_reply).count(), 3);
}

#[test]
fn a_write_at_any_ends_with_a_hint_where_one_times_out() {
    let first = |write| {
        let mut scenario = scenario(Topology::even(1, 1, 1), write, Level::One, &[(20, "crash A")]);
        scenario.delayed = 1;
        statuses(&StoreRun::new(&scenario, ms(205)))[0]
    };
    assert_eq!([Level::Any, Level::One].map(first), [(201, Status::Ok), (201, Status::TimedOut)]);
}

#[test]
fn a_join_lasts_six_requests_and_waits_for_a_source_that_is_down() {
    let joined_at = |events: &[(u64, &str)]| {
        let run = StoreRun::new(&scenario(Topology::even(1, 1, 3), Level::Quorum, Level::Quorum, events), ms(1_000));
        let joined = run.epochs().iter().find(|epoch| epoch.cluster.topology().nodes().len() == 4)?.from;
        Some(run.requests().iter().filter(|request| request.invoked < joined).count())
    };
    assert_eq!(joined_at(&[(0, "join eu:140")]), Some(6));
    assert_eq!(joined_at(&[(0, "join eu:140"), (30, "crash A")]), None);
    assert_eq!(joined_at(&[(0, "join eu:140"), (30, "crash A"), (300, "restart A")]), Some(16));
}

#[test]
fn a_new_node_serves_a_value_that_only_streaming_can_have_brought() {
    // No write succeeds once B is down, and the reader then asks the first replica.
    let events = [(20, "follow likes"), (60, "join eu:130"), (300, "crash B"), (301, "follow cart")];
    let run = StoreRun::new(&scenario(Topology::even(1, 1, 3), Level::All, Level::One, &events), ms(500));
    let last_read = run.requests().iter().rfind(|it| it.client == Client::Reader && it.result.is_some()).unwrap();
    assert!(run.stored().iter().any(|it| (node_name(it.node), it.key.as_str(), it.value) == ("D", "cart", 1)));
    assert_eq!((last_read.key.as_str(), last_read.counted[0].1), ("cart", 3));
    assert_eq!((last_read.value, last_read.result.unwrap().1), (1, Status::Ok));
}

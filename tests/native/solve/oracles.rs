//! Solves random exercises again by brute force, and compares every unknown.

use faultline_model::units::prng::{between, pick};

use super::generate::{self, Event, Op, Ring, Sites, System, Voting, letters, list, streams};
use super::{answers, sheet, solve, values};

#[track_caller]
fn assert_near(found: &[f64], expected: &[f64], query: &str) {
    let is_near = |(found, expected): (&f64, &f64)| (found - expected).abs() <= 1e-4 * expected.abs() + 1e-9;
    assert!(
        found.len() == expected.len() && found.iter().zip(expected).all(is_near),
        "{query}: {found:?}, not {expected:?}"
    );
}

/// Adds up the probability of every set of working parts for which `works` holds.
fn probability(ups: &[f64], works: impl Fn(u32) -> bool) -> f64 {
    let chance = |set: u32| {
        ups.iter().enumerate().map(|(nth, up)| if set >> nth & 1 == 1 { *up } else { 1.0 - up }).product::<f64>()
    };
    (0..1 << ups.len()).filter(|set| works(*set)).map(chance).sum()
}

/// Returns whether a typed list of sets is marked right for the `nth` answer.
fn accepts(kind: &str, query: &str, nth: usize, sets: String) -> bool {
    use faultline_study::problem::marking::{PartVerdict, judge};
    judge(&solve(kind, query).answers[nth].expected, &faultline_study::question::Response::Text(sets))
        == PartVerdict::Right
}

fn yes_or_no(is_yes: bool) -> &'static str {
    if is_yes { "Yes" } else { "No" }
}

#[test]
fn a_systems_availability_is_that_of_its_states() {
    for mut rng in streams(150) {
        let system = System::draw(&mut rng);
        let query = |find: &str| format!("find={find}&{}&days=30&solve=c0&target=97%", system.repaired());
        let with_first = |up: f64| {
            let others = system.percents[1..].iter().map(|percent| percent / 100.0);
            probability(&[up].into_iter().chain(others).collect::<Vec<_>>(), |set| system.root.works(set))
        };
        let first = system.percents[0] / 100.0;

        assert_near(&values("availability", &query("availability")), &[with_first(first)], &query(""));
        let (downtime, unit) = solve("availability", &query("downtime")).answers[0].value().unwrap();
        let seconds = downtime * [("s", 1.0), ("min", 60.0), ("h", 3_600.0)].iter().find(|it| it.0 == unit).unwrap().1;
        assert_near(&[seconds], &[(1.0 - with_first(first)) * 30.0 * 86_400.0], &query(""));

        let fewest = (1..=12).find(|n| with_first(1.0 - (1.0 - first).powi(*n)) >= 0.97 - 1e-12);
        if fewest.is_some() || with_first(1.0) < 0.97 {
            assert_eq!(
                values("availability", &query("replicas")),
                Vec::from_iter(fewest.map(f64::from)),
                "{}",
                query("")
            );
        }
        match values("availability", &query("component"))[..] {
            [0.0] => assert!(with_first(0.0) >= 0.97 - 1e-12, "{}", query("")),
            [needed] => assert_near(&[with_first(needed)], &[0.97], &query("")),
            _ => assert!(with_first(1.0) <= 0.97, "{}", query("")),
        }

        let all = (1 << system.percents.len()) - 1;
        let has_effect: [&dyn Fn(u32) -> bool; 2] =
            [&|down| !system.root.works(all & !down), &|up| system.root.works(up)];
        for (nth, has_effect) in has_effect.into_iter().enumerate() {
            let members = |set: u32| (0..16).filter(move |nth| set >> nth & 1 == 1);
            let minimal =
                (1..=all).filter(|set| has_effect(*set) && members(*set).all(|nth| !has_effect(set ^ 1 << nth)));
            let typed = list(minimal.map(|set| list(members(set).map(|nth| format!("c{nth}")), "+")), "; ");
            assert!(accepts("availability", &query("cuts"), nth, typed.clone()), "{}: {typed}", query("cuts"));
            assert!(accepts("reliability", &format!("find=cuts&{}", system.unrepaired()), nth, typed));
        }
    }
}

#[test]
fn a_systems_reliability_is_that_of_its_states_and_its_mttf_their_integral() {
    for mut rng in streams(40) {
        let system = System::draw(&mut rng);
        let query = |find: &str| format!("find={find}&{}&t=500 h&solve=c0&target=80%", system.unrepaired());
        let ups = |time: f64| system.mttfs.iter().map(|mttf| (-time / f64::from(*mttf)).exp()).collect::<Vec<_>>();
        let with = |ups: &[f64]| probability(ups, |set| system.root.works(set));

        assert_near(&values("reliability", &query("reliability")), &[with(&ups(500.0))], &query(""));
        assert_near(&[with(&ups(values("reliability", &query("time"))[0]))], &[0.8], &query("time"));

        // With t = e^u, equal steps of u cover short and long lifetimes alike.
        let area: f64 =
            (-100..160).map(|step| (f64::from(step) / 10.0).exp()).map(|time| with(&ups(time)) * time / 10.0).sum();
        assert_near(&values("reliability", &query("mttf")), &[area], &query("mttf"));

        let with_first = |up: f64| with(&[&[up], &ups(500.0)[1..]].concat());
        match values("reliability", &query("component"))[..] {
            [0.0] => assert!(with_first(0.0) >= 0.8),
            [needed] => assert_near(&[with_first(needed)], &[0.8], &query("component")),
            _ => assert!(with_first(1.0) < 0.8),
        }
    }
}

#[test]
fn downtime_is_what_a_clock_counts_minute_by_minute() {
    for mut rng in streams(40) {
        let (up, down) = (between(&mut rng, 300, 900), between(&mut rng, 1, 30));
        let period = 3 * (up + down);
        let n_down = (0..period).filter(|minute| minute % (up + down) >= up).count() as f64;
        let (period, up, down) = (f64::from(period), f64::from(up), f64::from(down));
        let availability = 1.0 - n_down / period;

        let check = |query: String, expected: &[f64]| assert_near(&values("downtime", &query), expected, &query);
        let times = format!("mttf={up} min&mttr={down} min&days={period} min");
        let log = format!("outages={down} min, {down} min, {down} min&days={period} min");
        check(format!("find=availability&{times}"), &[availability]);
        check(format!("find=availability&{log}"), &[availability]);
        check(format!("find=downtime&{times}"), &[n_down]);
        check(format!("find=mean-times&{log}"), &[up, down]);
        check(format!("find=fleet&{times}&fleet=10"), &[30.0]);
        check(format!("find=lifetime&days={period} min&burn={down}"), &[period / down]);
        check(format!("find=budget&{log}&target=96%"), &[0.04 * period, (0.04 * period - n_down).max(0.0)]);

        let longest = values("downtime", &format!("find=mttr&{times}&target=99%"))[0];
        let shortest = values("downtime", &format!("find=mttf&{times}&target=99%"))[0];
        assert_near(&[up / (up + longest), shortest / (shortest + down)], &[0.99, 0.99], &times);
    }
}

/// Compares the unknowns that every way to give quorums has.
fn check_quorums(kind: &str, givens: &str, voting: &Voting) {
    let query = |find: &str| format!("find={find}&{givens}");
    let [writes, reads] = [voting.w, voting.r].map(|needed| voting.quorums(needed));

    let meet_writes = |sets: &[u32]| yes_or_no(sets.iter().all(|set| writes.iter().all(|write| set & write != 0)));
    assert_eq!(answers(kind, &query("overlap")), [meet_writes(&reads), meet_writes(&writes)], "{givens}");

    let survived = |sets: &[u32]| {
        let blocking = (0..=voting.all()).filter(|down| !sets.contains(&(voting.all() & !down)));
        f64::from(blocking.map(u32::count_ones).min().unwrap() - 1)
    };
    assert_eq!(values(kind, &query("crashes")), [survived(&writes), survived(&reads)], "{givens}");

    let available = |sets: &[u32]| probability(&vec![voting.node; voting.votes.len()], |set| sets.contains(&set));
    assert_near(&values(kind, &query("availability")), &[available(&writes), available(&reads)], givens);
}

/// Compares the unknowns that are about R and W, by trying every size on single votes.
fn check_sizes(kind: &str, givens: &str, voting: &Voting) {
    let query = |find: &str| format!("find={find}&{givens}");
    let total: u32 = voting.votes.iter().sum();
    let overlap = |one: u32, other: u32| (1..=one).any(|vote| vote > total - other);
    let smallest = |holds: &dyn Fn(u32) -> bool| f64::from((1..=total).find(|size| holds(*size)).unwrap());

    assert_eq!(values(kind, &query("r")), [smallest(&|r| overlap(r, voting.w))], "{givens}");
    let expected = [smallest(&|w| overlap(w, voting.r)), smallest(&|w| overlap(w, voting.r) && overlap(w, w))];
    assert_eq!(values(kind, &query("w")), expected, "{givens}");
    let pairs = (1..=total).flat_map(|r| (1..=total).map(move |w| (r, w)));
    assert_eq!(
        values(kind, &query("pairs")),
        [pairs.filter(|(r, w)| overlap(*r, *w) && overlap(*w, *w)).count() as f64]
    );
}

#[test]
fn equal_replicas_agree_with_all_their_subsets() {
    for mut rng in streams(100) {
        let voting = Voting::draw(&mut rng, true);
        check_quorums("quorums", &voting.by_sizes(), &voting);
        check_sizes("quorums", &voting.by_sizes(), &voting);

        // By symmetry, no strategy beats choosing all minimal quorums equally often.
        let n = voting.votes.len() as f64;
        let expected = [f64::from(voting.w) / n, f64::from(voting.r) / n];
        assert_near(&values("votes", &format!("find=load&{}", voting.by_votes())), &expected, &voting.by_votes());
    }
}

#[test]
fn votes_and_sets_agree_with_all_their_subsets() {
    for mut rng in streams(100) {
        let voting = Voting::draw(&mut rng, false);
        check_sizes("votes", &voting.by_votes(), &voting);

        for givens in [voting.by_votes(), voting.by_sets()] {
            check_quorums("votes", &givens, &voting);
            let query = |find: &str| format!("find={find}&{givens}");
            for (nth, needed) in [voting.w, voting.r].into_iter().enumerate() {
                let typed = |sets: Vec<u32>| list(sets.into_iter().map(letters), ", ");
                assert!(accepts("votes", &query("all"), nth, typed(voting.quorums(needed))), "{givens}");
                assert!(accepts("votes", &query("minimal"), nth, typed(voting.minimal(needed))), "{givens}");

                // No strategy does worse than the uniform one, or better than an even spread of the smallest quorum.
                let minimal = voting.minimal(needed);
                let uses = |replica: usize| minimal.iter().filter(|set| *set >> replica & 1 == 1).count();
                let uniform = (0..voting.votes.len()).map(uses).max().unwrap() as f64 / minimal.len() as f64;
                let even =
                    f64::from(minimal.iter().map(|set| set.count_ones()).min().unwrap()) / voting.votes.len() as f64;
                assert!((even - 1e-9..=uniform + 1e-9).contains(&values("votes", &query("load"))[nth]), "{givens}");
            }

            let rights = |side: u32| match [voting.w, voting.r].map(|needed| voting.quorums(needed).contains(&side)) {
                [true, true] => "Read and write",
                [true, false] => "Write only",
                [false, true] => "Read only",
                [false, false] => "Neither",
            };
            assert_eq!(answers("votes", &query("sides")), [rights(voting.side), rights(voting.all() & !voting.side)]);
        }
    }
}

/// Steps round a ring of 64, one position at a time, until it has met `n` nodes.
fn walk(tokens: &[(u32, usize)], from: u32, n: usize) -> Vec<usize> {
    let mut met = Vec::new();
    for position in (from..from + 64).map(|position| position % 64) {
        let node = tokens.iter().find(|(at, node)| *at == position && !met.contains(node));
        met.extend(node.filter(|_| met.len() < n).map(|(_, node)| *node));
    }
    met
}

fn server_names(nodes: &[usize], separator: &str) -> String {
    list(nodes.iter().map(|node| format!("s{node}")), separator)
}

/// Checks that exactly the positions in the answers' ranges change between the rings, each to or from the node named.
fn check_handover(query: &str, with: &[(u32, usize)], without: &[(u32, usize)], ring: &Ring) {
    let found = answers("ring", query);
    let (moved_keys, ranges) = found.split_last().unwrap();
    for position in 0..64 {
        let contains = |range: &str| {
            let (after, last) = range.trim_matches(['(', ']']).split_once(", ").unwrap();
            let [after, last] = [after, last].map(|end| end.parse::<u32>().unwrap());
            (position + 63 - after) % 64 < (last + 64 - after) % 64
        };
        let named = ranges.chunks(2).find(|pair| contains(&pair[0])).map(|pair| pair[1].clone());
        let other = walk(without, position, 1);
        assert_eq!(
            named,
            (walk(with, position, 1) != other).then(|| server_names(&other, "")),
            "{query} at {position}"
        );
    }
    let moves = walk(with, ring.key, ring.n) != walk(without, ring.key, ring.n);
    assert_eq!(*moved_keys, if moves { ring.key.to_string() } else { "None".to_owned() }, "{query}");
}

#[test]
fn a_ring_agrees_with_a_walk_over_every_position() {
    for mut rng in streams(150) {
        let ring = Ring::draw(&mut rng, false);
        let query = |find: &str| format!("find={find}&{}", ring.query());
        assert_eq!(answers("ring", &query("owner")), [server_names(&walk(&ring.tokens, ring.key, ring.n), ", ")]);

        let n_stored = (0..64).filter(|position| walk(&ring.tokens, *position, ring.n).contains(&0)).count();
        assert_eq!(values("ring", &query("share")), [n_stored as f64], "{}", query("share"));

        let joined = [&ring.tokens[..], &[(ring.joiner, ring.n_nodes)]].concat();
        check_handover(&query("join"), &joined, &ring.tokens, &ring);
        let left: Vec<(u32, usize)> = ring.tokens.iter().copied().filter(|(_, node)| *node != 0).collect();
        check_handover(&query("leave"), &ring.tokens, &left, &ring);

        // The sequel is the ring after the change.
        let mut next = sheet("ring", &query("owner"));
        for (key, text) in solve("ring", &query("leave")).sequel.unwrap().inputs.pairs() {
            next.inputs.set(key, text.clone());
        }
        assert_eq!(next.evaluate().result.unwrap().answers[0].text, server_names(&walk(&left, ring.key, ring.n), ", "));
    }
}

#[test]
fn chord_agrees_with_the_papers_pseudocode() {
    for mut rng in streams(150) {
        let ring = Ring::draw(&mut rng, true);
        let position = |node: usize| ring.tokens[node].0;
        let fingers =
            |node: usize| (0..6).map(|bit| walk(&ring.tokens, position(node) + (1 << bit), 1)[0]).collect::<Vec<_>>();
        assert_eq!(answers("ring", &format!("find=fingers&{}", ring.query())), [server_names(&fingers(0), ", ")]);

        let owner = walk(&ring.tokens, ring.key, 1)[0];
        let mut route = vec![0];
        while let Some(&at) = route.last().filter(|at| **at != owner) {
            let between: Vec<u32> =
                (1..64).map(|step| (position(at) + step) % 64).take_while(|it| *it != ring.key).collect();
            let closest_preceding = fingers(at).into_iter().rev().find(|finger| between.contains(&position(*finger)));
            route.push(closest_preceding.unwrap_or(fingers(at)[0]));
        }
        assert_eq!(
            answers("ring", &format!("find=route&{}", ring.query())),
            [server_names(&route, " → ")],
            "{}",
            ring.query()
        );
    }
}

/// Returns whether these numbers of replies from each site satisfy a level.
fn satisfies((level, home): (&str, usize), replies: &[u32], replicas: &[u32]) -> bool {
    let (n_replies, n): (u32, u32) = (replies.iter().sum(), replicas.iter().sum());
    let has_majority = |site: usize| 2 * replies[site] > replicas[site];
    match level {
        "one" => n_replies >= 1,
        "two" => n_replies >= 2,
        "three" => n_replies >= 3,
        "quorum" => 2 * n_replies > n,
        "all" => n_replies == n,
        "local_one" => replies[home] >= 1,
        "local_quorum" => has_majority(home),
        _ => (0..replicas.len()).all(has_majority),
    }
}

#[test]
fn levels_agree_with_every_way_to_reply() {
    for mut rng in streams(400) {
        let sites = Sites::draw(&mut rng);
        let Sites { replicas, failed, requests: [write, read] } = &sites;
        let query = |find: &str| format!("find={find}&{}", sites.query());
        let rest = |counts: &[u32]| replicas.iter().zip(counts).map(|(n, count)| n - count).collect::<Vec<_>>();

        let mut ways = vec![Vec::new()];
        for n in replicas {
            ways = ways.iter().flat_map(|way| (0..=*n).map(move |count| [&way[..], &[count]].concat())).collect();
        }
        ways.retain(|way| satisfies(*write, way, replicas));

        let fewest = ways.iter().map(|way| way.iter().sum::<u32>()).min().unwrap();
        assert_eq!(values("levels", &query("needed")), [f64::from(fewest)], "{}", query(""));
        assert_eq!(
            answers("levels", &query("success")),
            [yes_or_no(satisfies(*write, &rest(failed), replicas))],
            "{}",
            query("")
        );
        let can_miss = ways.iter().any(|way| satisfies(*read, &rest(way), replicas));
        assert_eq!(answers("levels", &query("stale")), [yes_or_no(can_miss)], "{}", query(""));
    }
}

#[test]
fn hash_mod_n_agrees_with_a_count_of_the_keys() {
    for (before, after) in (1..=14).flat_map(|before| (1..=14).map(move |after| (before, after))) {
        let moves = |hash: &u32| hash % before != hash % after;
        let query = format!("n={before}&after={after}&keys=5, 12, 31, 60");
        let share = (0..before * after).filter(moves).count() as f64 / f64::from(before * after);
        assert_near(&values("mod-n", &query), &[share], &query);

        let moved = list([5, 12, 31, 60].into_iter().filter(moves), ", ");
        assert_eq!(answers("mod-n", &format!("find=keys&{query}")), [if moved.is_empty() { "None" } else { &moved }]);
    }
}

#[test]
fn a_queue_agrees_with_the_sum_over_its_states() {
    for mut rng in streams(100) {
        let n_servers = between(&mut rng, 1, 12);
        let service = f64::from(between(&mut rng, 1, 90));
        let busy = pick(&mut rng, &[0.1, 0.5, 0.8, 0.95]);
        let arrivals = (1e4 * busy * f64::from(n_servers) / service).round() / 1e4;

        let mut weights = vec![1.0];
        for n_present in 1..2_000 {
            weights.push(weights[weights.len() - 1] * arrivals * service / f64::from(n_servers.min(n_present)));
        }
        let mean = |of: &dyn Fn(u32) -> u32| {
            (0..).zip(&weights).map(|(n, weight)| f64::from(of(n)) * weight).sum::<f64>() / weights.iter().sum::<f64>()
        };
        let (present, waiting) = (mean(&|n| n), mean(&|n| n.saturating_sub(n_servers)));

        let query = |find: &str| {
            format!("find={find}&load={arrivals:.4}0 per min&s={service} min&n={n_servers}&t={service} min")
        };
        for (find, expected) in [
            ("wait", vec![waiting / arrivals]),
            ("response", vec![present / arrivals]),
            ("length", vec![waiting, present]),
            ("utilisation", vec![(present - waiting) / f64::from(n_servers)]),
            ("little", vec![present - waiting]),
        ] {
            assert_near(&values("queue", &query(find)), &expected, &query(find));
        }
    }
}

#[test]
fn raft_logs_agree_with_every_election() {
    for mut rng in streams(200) {
        let logs = generate::logs(&mut rng);
        let query = generate::logs_query(&logs);
        let winners: Vec<usize> = (0..logs.len()).filter(|server| generate::can_win(&logs, *server)).collect();
        assert_eq!(answers("raft", &query), [list(winners.iter().map(|server| letters(1 << server)), ", ")], "{query}");

        // What may be committed is on a majority, and in the log of everyone who can win.
        let committed = values("raft", &format!("find=committed&{query}"))[0] as usize;
        let prefix = &logs[winners[0]][..committed];
        assert!(winners.iter().all(|winner| logs[*winner].starts_with(prefix)), "{query}");
        assert!(2 * logs.iter().filter(|log| log.starts_with(prefix)).count() > logs.len(), "{query}");

        // An entry of the latest term is committed as soon as a majority has it.
        let newest = logs.iter().max_by_key(|log| (log.last(), log.len())).unwrap();
        for length in (1..=newest.len()).filter(|length| newest.get(length - 1) == newest.last()) {
            let is_on_majority = 2 * logs.iter().filter(|log| log.starts_with(&newest[..length])).count() > logs.len();
            assert_eq!(committed >= length, is_on_majority, "{query}");
        }
    }
}

/// Returns whether some order of the operations explains every read.
fn has_order(ops: &[Op], value: u32, keeps_real_time: bool) -> bool {
    let may_be_next = |op: &Op| {
        let precedes = |other: &Op| other.end < op.start && (keeps_real_time || other.client == op.client);
        !ops.iter().any(precedes) && (op.is_write || op.value == value)
    };
    let without = |nth: usize| [&ops[..nth], &ops[nth + 1..]].concat();
    ops.is_empty()
        || (0..ops.len()).any(|nth| may_be_next(&ops[nth]) && has_order(&without(nth), ops[nth].value, keeps_real_time))
}

#[test]
fn a_history_agrees_with_every_order_of_its_operations() {
    for mut rng in streams(150) {
        let mut ops = generate::history(&mut rng);
        let query = generate::history_query(&ops);
        let expected = [true, false].map(|keeps_real_time| yes_or_no(has_order(&ops, 0, keeps_real_time)));
        assert_eq!(answers("history", &query)[..2], expected, "{query}");

        let allowed = (0..6).filter(|value| {
            ops[5].value = *value;
            has_order(&ops, 0, true)
        });
        let allowed = list(allowed, ", ");
        assert!(
            accepts(
                "history",
                &format!("find=values&{query}"),
                0,
                if allowed.is_empty() { "none".to_owned() } else { allowed }
            ),
            "{query}"
        );
    }
}

/// Returns each event's causal past with itself, as a set, and the length of the longest chain that ends in it.
fn pasts(events: &[Event]) -> Vec<(u32, u32)> {
    let mut pasts: Vec<(u32, u32)> = Vec::new();
    for (nth, event) in events.iter().enumerate() {
        let causes = (0..nth).filter(|other| events[*other].process == event.process || event.receives == Some(*other));
        pasts.push(
            causes.fold((1 << nth, 1), |(set, length), cause| (set | pasts[cause].0, length.max(pasts[cause].1 + 1))),
        );
    }
    pasts
}

#[test]
fn timestamps_agree_with_the_chains_of_causes() {
    for mut rng in streams(100) {
        let events = generate::events(&mut rng);
        let query = generate::events_query(&events);
        let pasts = pasts(&events);

        let on = |process: usize| (0..events.len()).filter(|nth| events[*nth].process == process).collect::<Vec<_>>();
        let vector = |nth: usize| {
            list((0..3).map(|process| on(process).iter().filter(|it| pasts[nth].0 >> *it & 1 == 1).count()), ",")
        };
        let lamports =
            (0..3).map(|process| list(on(process).iter().map(|nth| format!("e{nth} = {}", pasts[*nth].1)), ", "));
        let vectors =
            (0..3).map(|process| list(on(process).iter().map(|nth| format!("e{nth} = [{}]", vector(*nth))), ", "));
        assert_eq!(answers("clocks", &query), lamports.chain(vectors).collect::<Vec<_>>(), "{query}");

        let last = events.len() - 1;
        let first = between(&mut rng, 0, last as u32 - 1);
        let expected =
            if pasts[last].0 >> first & 1 == 1 { format!("e{first} → e{last}") } else { "Concurrent".to_owned() };
        assert_eq!(answers("clocks", &format!("find=order&{query}&first=e{last}&second=e{first}")), [expected]);
    }
}

#[test]
fn version_vectors_agree_with_their_sets_of_updates() {
    for mut rng in streams(100) {
        let [a, b] = [(); 2].map(|()| [(); 3].map(|()| between(&mut rng, 0, 2)));
        let [in_a, in_b] =
            [a, b].map(|vector| (0..3).map(|entry| ((1_u32 << vector[entry]) - 1) << (4 * entry)).sum::<u32>());
        let relation = match (in_a & !in_b == 0, in_b & !in_a == 0) {
            (true, true) => "Equal",
            (true, false) => "A is older",
            (false, true) => "B is older",
            (false, false) => "Concurrent",
        };
        let query = format!("find=versions&a={a:?}&b={b:?}");
        assert_eq!(
            (&answers("clocks", &query)[0][..], values("clocks", &query)),
            (relation, vec![f64::from((in_a & in_b).count_ones())])
        );
    }
}

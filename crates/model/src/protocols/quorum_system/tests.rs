//! Compares the predicate, its analysis and the simulator with brute force, on seeded random quorums.

use super::*;
use crate::protocols::leaderless::Leaderless;
use crate::protocols::quorum_system::formulas::availability_by_size;
use crate::sim::latency::Latency;
use crate::sim::world::{Setup, run};
use crate::statistics::probability::Probability;
use crate::units::prng::{self, SimRng, pick};
use crate::units::tick::Tick;

/// Returns a random number below `bound`.
fn below(rng: &mut SimRng, bound: u32) -> u32 {
    pick(rng, &(0..bound).collect::<Vec<_>>())
}

/// Returns random notation over `n` replicas, and whether each set meets it.
fn random_notation(rng: &mut SimRng, n: u8, depth: u8) -> (String, Vec<bool>) {
    if depth == 0 {
        let replica = 1 << below(rng, n.into());
        return (letters(replica), (0..=first(n)).map(|set| set & replica != 0).collect());
    }
    let n_parts = 2 + below(rng, 2);
    let (texts, tables): (Vec<String>, Vec<Vec<bool>>) =
        (0..n_parts).map(|_| random_notation(rng, n, depth - 1)).unzip();
    let needed = 1 + below(rng, n_parts);
    let text = match needed {
        1 => format!("({})", texts.join(" | ")),
        _ if needed == n_parts => texts.join(" > "),
        _ => format!("{needed} of ({})", texts.join(" | ")),
    };
    let n_met = |set: usize| tables.iter().filter(|table| table[set]).count() as u32;
    (text, (0..1 << n).map(|set| n_met(set) >= needed).collect())
}

/// Returns a random quorum over `n` replicas, and a list of all its sets that was made without it.
fn random_quorum(rng: &mut SimRng, n: u8) -> (Quorum, Vec<u32>) {
    if below(rng, 2) == 0 {
        let (text, table) = random_notation(rng, n, 2);
        return (text.parse().expect(&text), (0..=first(n)).filter(|set| table[*set as usize]).collect());
    }
    let votes: Vec<u8> = (0..n).map(|replica| below(rng, 4) as u8 + u8::from(replica == 0)).collect();
    let held = |set: u32| members(set).map(|replica| u32::from(votes[usize::from(replica)])).sum::<u32>();
    let needed = 1 + below(rng, held(first(n)));
    (Quorum::from_votes(needed, &votes), (0..=first(n)).filter(|set| held(*set) >= needed).collect())
}

#[test]
fn the_analysis_agrees_with_brute_force() {
    for seed in 0..300 {
        let (mut rng, n) = (prng::stream(seed, "quorums", "analysis"), 1 + (seed % 7) as u8);
        let [(write, write_sets), (read, read_sets)] = [0; 2].map(|_| random_quorum(&mut rng, n));
        let (writes, reads) = (Family::new(&write, n), Family::new(&read, n));

        let has_subset = |set: &u32| write_sets.iter().any(|other| other != set && other & set == *other);
        let mut minimal: Vec<u32> = write_sets.iter().copied().filter(|set| !has_subset(set)).collect();
        minimal.sort_by_key(|set| (set.count_ones(), letters(*set)));
        assert_eq!(writes.minimal(), minimal, "{write:?}");

        let shared = write_sets.iter().flat_map(|one| read_sets.iter().map(move |other| (one & other).count_ones()));
        let fewest = shared.min().expect("there are quorums") as u8;
        assert_eq!((writes.min_overlap(&reads), writes.first_disjoint(&reads).is_some()), (fewest, fewest == 0));
        if let Some((one, other)) = writes.first_disjoint(&reads) {
            assert!(one & other == 0 && write_sets.contains(&one) && read_sets.contains(&other));
        }

        let hits_all = |set: &u32| write_sets.iter().all(|quorum| quorum & set != 0);
        let fewest_down = (0..=first(n)).filter(hits_all).map(u32::count_ones).min();
        assert_eq!(Some(u32::from(writes.n_crashes_survived()) + 1), fewest_down, "{write:?}");
        for set in 0..=first(n) {
            assert_eq!(write.dual().is_met(set), hits_all(&set), "{write:?}");
            assert_eq!(write.n_missing(set), write_sets.iter().map(|all| (all & !set).count_ones() as u8).min());
        }

        // With replicas that are up 9 times in 10, the probability is a whole number of 10^-n.
        let up: u128 = write_sets.iter().map(|set| 9_u128.pow(set.count_ones())).sum();
        let expected = Probability::from_parts(up, 10_u128.pow(n.into()) - up);
        let found = availability_by_size(&writes.counts_by_size(), Probability::from_parts(9, 1));
        assert!((found.up - expected.up).abs() < 1e-12 && (found.down / expected.down - 1.0).abs() < 1e-12);
    }
}

#[test]
fn simulated_requests_succeed_exactly_if_a_quorum_is_up() {
    for seed in 0..300 {
        let (mut rng, n) = (prng::stream(seed, "quorums", "simulation"), 1 + (seed % 12) as u8);
        let [(write, write_sets), (read, read_sets)] = [0; 2].map(|_| random_quorum(&mut rng, n));
        let coordinator = below(&mut rng, n.into());
        let up = below(&mut rng, 1 << n) | 1 << coordinator;
        let mut cluster = Leaderless::new(n, 1, 1);
        cluster.quorums = Some(QuorumSystem::new(read, write));
        cluster.detects_failures = below(&mut rng, 2) == 0;
        let crashes: String = members(first(n) & !up).map(|replica| format!("0 crash r{replica};")).collect();
        let steps = format!("{crashes}1 write c0 r{coordinator} x=1;100 read c1 r{coordinator} x");
        let operations = run(&cluster, &Setup::from_steps(&cluster, &steps).expect("steps")).trace.operations;
        let expected = [write_sets.contains(&up), read_sets.contains(&up)];
        assert_eq!([0, 1].map(|nth| operations[nth].outcome.is_done()), expected, "{cluster:?}: {steps}");
        assert_eq!(operations[0].outcome.may_have_effect(), expected[0] || !cluster.detects_failures);
    }
}

#[test]
fn the_legal_pairs_are_those_whose_quorums_overlap() {
    for n in 1..=8 {
        let families: Vec<Family> = (0..=n).map(|k| Family::new(&Quorum::from_count(k.into(), first(n)), n)).collect();
        let overlap = |one: u8, other: u8| families[usize::from(one)].min_overlap(&families[usize::from(other)]) > 0;
        let is_legal = |r, w| overlap(r, w) && overlap(w, w);
        let (pairs, rules) = (|| (1..=n).flat_map(|w| (1..=n).map(move |r| (r, w))), VotingRules::new(n));
        assert!(pairs().all(|(r, w)| rules.must_overlap(r, w) == overlap(r, w)));
        assert_eq!(rules.n_overlapping() as usize, pairs().filter(|&(r, w)| overlap(r, w)).count());
        assert_eq!(rules.n_legal() as usize, pairs().filter(|&(r, w)| is_legal(r, w)).count());
        let minimal = pairs().filter(|&(r, w)| is_legal(r, w) && !is_legal(r - 1, w) && !is_legal(r, w - 1));
        assert_eq!(rules.minimal(), minimal.collect::<Vec<_>>());
    }
}

#[test]
fn the_spellings_of_a_quorum_agree() {
    for text in ["A > B | A > C", "AB, AC", "a>(b|c)", "2 of (A | 1 of (B, C))"] {
        let family = Family::new(&text.parse().expect(text), 3);
        assert_eq!(family.minimal().iter().map(|set| letters(*set)).collect::<Vec<_>>(), ["AB", "AC"], "{text}");
    }
}

#[test]
fn an_error_gives_the_place_and_the_fix() {
    for (text, message) in [
        ("A > Q", "at character 5, expected a replica from A to P, not `Q`"),
        ("A B", "at character 3, expected `>` (and) or `|` (or), not `B`"),
        ("A |", "at the end, expected a replica from A to P"),
        ("(A | B", "at the end, expected `>` (and), `|` (or) or `)`"),
        ("ALL", "at character 3, expected a replica that is not yet in this set, not `L`"),
        ("3 of (A | B)", "at character 1, expected a number from 1 to 2, not `3`"),
        ("2 of A", "at character 6, expected `(`, as in `2 of (A | B | C)`, not `A`"),
        ("2", "at the end, expected `of`, as in `2 of (A | B | C)`, or braces, as in `{1, 2}`"),
        ("{0, 1}", "at character 2, expected a replica from 1 to 16, or from A to P, not `0`"),
        ("grid 5x5", "at character 6, expected rows and columns with at most 16 replicas, as in `4x4`, not `5`"),
        ("ONE", "at character 1, expected `1 of (A | B | C)` for any one replica, or `ENO` for those three, not `O`"),
        ("row", "at the end, expected rows and columns with at most 16 replicas, as in `4x4`"),
        (&"(".repeat(401), "at character 401, expected the end: the limit is 400 characters, not `(`"),
    ] {
        assert_eq!(text.parse::<Quorum>().expect_err(text).to_string(), message);
    }
}

#[test]
fn sets_may_be_written_as_in_a_textbook() {
    let family = |text: &str| Family::new(&text.parse().expect(text), 3);
    for text in
        ["{A,B},{A,C}", "{{A, B}, {a, c}}", "{1,2},{1, 3}", "{1, 1 of (B | C)}", "A and B or A AND C", "A and (B or C)"]
    {
        assert_eq!(family(text), family("AB | AC"), "{text}");
    }
    assert!("{A, B".parse::<Quorum>().is_err());
}

#[test]
fn a_grid_has_the_quorums_that_its_cells_define() {
    for (n_rows, n_columns) in [(1, 1), (1, 3), (3, 1), (2, 3), (3, 2), (3, 3), (4, 4)] {
        let parse = |shape: &str| format!("{shape} {n_rows}x{n_columns}").parse::<Quorum>().expect(shape);
        let [row, column, grid, cover] = ["row", "Column", "grid", "cover"].map(parse);
        assert!([&row, &column, &grid, &cover].iter().all(|quorum| quorum.n_replicas() == n_rows * n_columns));
        for set in 0..=first(n_rows * n_columns) {
            let has = |row: u8, column: u8| set >> (row * n_columns + column) & 1 == 1;
            let has_row = (0..n_rows).any(|row| (0..n_columns).all(|column| has(row, column)));
            let has_column = (0..n_columns).any(|column| (0..n_rows).all(|row| has(row, column)));
            let is_cover = (0..n_columns).all(|column| (0..n_rows).any(|row| has(row, column)));
            let found = [&row, &column, &grid, &cover].map(|quorum| quorum.is_met(set));
            assert_eq!(found, [has_row, has_column, has_row && has_column, is_cover], "{n_rows}x{n_columns}: {set:b}");
        }
    }
}

/// Returns the least that the busiest replica can have served, after `n_left` more requests to these quorums.
fn least_busy(quorums: &[u32], n_left: u32, served: &[u32]) -> u32 {
    if n_left == 0 {
        return served.iter().copied().max().unwrap_or(0);
    }
    let after = |nth: usize| {
        let served: Vec<u32> = (0..).zip(served).map(|(replica, n)| n + (quorums[nth] >> replica & 1)).collect();
        least_busy(&quorums[nth..], n_left - 1, &served)
    };
    (0..quorums.len()).map(after).min().expect("there are quorums")
}

#[test]
fn no_strategy_beats_the_load() {
    let mut n_searched = 0;
    for seed in 0..300 {
        let (mut rng, n) = (prng::stream(seed, "quorums", "load"), 1 + (seed % 12) as u8);
        let (quorum, sets) = random_quorum(&mut rng, n);
        let family = Family::new(&quorum, n);
        let load = Load::new(&family).expect("there are quorums");
        let (n_busiest, n_requests) = (load.n_busiest(), load.n_requests());
        assert!(load.strategy().iter().all(|(set, _)| sets.contains(set)), "{quorum:?}");

        // A strategy and weights with the same ratio prove each other optimal.
        let weight = |set: u32| members(set).map(|replica| load.weights()[usize::from(replica)]).sum::<u32>();
        assert_eq!(sets.iter().map(|set| weight(*set)).min(), Some(load.lightest()), "{quorum:?}");
        assert_eq!(load.lightest() * n_requests, n_busiest * weight(first(n)), "{quorum:?}");

        if family.minimal().len() <= 6 && n_requests <= 8 {
            n_searched += 1;
            let least = |n_left| least_busy(family.minimal(), n_left, &vec![0; n.into()]);
            assert_eq!(least(n_requests), n_busiest, "{quorum:?}");
            assert!((1..=8).all(|n_left| least(n_left) * n_requests >= n_busiest * n_left), "{quorum:?}");
        }
    }
    assert!(n_searched > 100, "{n_searched}");
}

#[test]
fn well_known_systems_have_their_loads() {
    for (text, (numerator, denominator)) in [
        ("grid 4x4", (7, 16)),
        ("3 of (A | B | C | D | E)", (3, 5)),
        // The Fano plane.
        ("ABC, ADE, AFG, BDF, BEG, CDG, CEF", (3, 7)),
        // A wheel: (n − 1) / (2n − 3).
        ("AB, AC, AD, AE, BCDE", (4, 7)),
        ("{1,2},{2,3}", (1, 1)),
    ] {
        let quorum: Quorum = text.parse().expect(text);
        let load = Load::new(&Family::new(&quorum, quorum.n_replicas())).expect(text);
        assert_eq!(load.n_busiest() * denominator, load.n_requests() * numerator, "{text}");
    }
    assert_eq!([0, 3].map(|needed| Load::new(&Family::new(&Quorum::from_count(needed, 0b11), 2))), [None, None]);
}

#[test]
fn a_request_takes_as_long_as_its_quickest_quorum() {
    for seed in 0..300 {
        let (mut rng, n) = (prng::stream(seed, "quorums", "round trips"), 1 + (seed % 7) as u8);
        let [(write, write_sets), (read, read_sets)] = [0; 2].map(|_| random_quorum(&mut rng, n));
        let times: Vec<Tick> = (0..n).map(|_| Tick(1_001 * u64::from(1 + below(&mut rng, 20)))).collect();
        let slowest_of = |set: &u32| members(*set).map(|replica| times[usize::from(replica)]).max();
        let expected = [write_sets, read_sets].map(|sets| sets.iter().filter_map(slowest_of).min());
        let round_trips = RoundTrips::new(times.clone());
        assert_eq!([&write, &read].map(|quorum| round_trips.time_to(quorum, n)), expected, "{times:?}");

        let nearest = (0..n).min_by_key(|replica| times[usize::from(*replica)]).expect("a replica");
        let mut cluster = Leaderless::new(n, 1, 1);
        cluster.quorums = Some(QuorumSystem::new(read, write));
        cluster.round_trips = round_trips;
        let steps = format!("0 write c0 r{nearest} x=1;100 read c1 r{nearest} x");
        let mut setup = Setup::from_steps(&cluster, &steps).expect("steps");
        setup.network.latency = Latency::Constant(Tick::ZERO);
        setup.network.client_delay = Tick::ZERO;
        let operations = run(&cluster, &setup).trace.operations;
        let taken = [0, 1].map(|nth| operations[nth].returned.map(|end| end - operations[nth].invoked));
        assert_eq!(taken, expected, "{cluster:?}");
    }
}

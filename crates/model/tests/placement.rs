//! Property tests of key placement: every key has one shard, loads add up, and key import handles any text.

use std::rc::Rc;

use faultline_model::job::{Job, run};
use faultline_model::partitioning::load_skew::cv_ppm;
use faultline_model::partitioning::placement::access::{
    Access, READS_A_DAY, Traffic, WRITES_A_DAY, partition_key, traffic,
};
use faultline_model::partitioning::placement::dataset::{DataKind, Dataset, generate};
use faultline_model::partitioning::placement::fan_out::{Request, measure};
use faultline_model::partitioning::placement::formulas::hash_cv;
use faultline_model::partitioning::placement::key_import::{ImportedKeys, Reader};
use faultline_model::partitioning::placement::keys::Keys;
use faultline_model::partitioning::placement::load::{Bytes, Data, Load, loads, skew};
use faultline_model::partitioning::placement::salt::{SaltPosition, Salting, salt};
use faultline_model::partitioning::placement::strategy::{Nodes, Strategy as Sharding, partitioner};
use proptest::prelude::*;

/// Imports a text fed in chunks whose sizes cycle through `sizes`.
fn import(text: &[u8], sizes: &[usize]) -> ImportedKeys {
    let mut reader = Reader::new(text.len());
    let mut rest = text;
    for &size in sizes.iter().cycle() {
        let (chunk, after) = rest.split_at(size.clamp(1, rest.len().max(1)).min(rest.len()));
        reader.feed(chunk);
        rest = after;
        if rest.is_empty() {
            break;
        }
    }
    reader.finish()
}

/// Generates CSV-like texts with errors, to cover every branch of the parser.
fn text() -> impl Strategy<Value = Vec<u8>> {
    let fragment = prop_oneof![
        4 => prop::sample::select(vec!["a", "b", "key", "reads", "7", "4294967296", "größe", "名", "\u{feff}", " "])
            .prop_map(|fragment| fragment.as_bytes().to_vec()),
        4 => prop::sample::select(vec![",", ";", "\t", "\"", "\"\"", "\n", "\r", "\r\n", "\n\n"])
            .prop_map(|fragment| fragment.as_bytes().to_vec()),
        1 => prop::collection::vec(any::<u8>(), 0..4),
        1 => (4000usize..4200).prop_map(|n| vec![b'x'; n]),
    ];
    prop::collection::vec(fragment, 0..60).prop_map(|fragments| fragments.concat())
}

/// Generates distinct, unsorted keys over a small alphabet, so that many share prefixes and first components.
fn imported_keys() -> impl Strategy<Value = Keys> {
    prop::collection::btree_set("[ab/é ]{0,12}", 0..60).prop_map(|keys| {
        // Sort by length first, which differs from key order.
        let mut keys: Vec<String> = keys.into_iter().collect();
        keys.sort_by_key(|key| (key.len(), key.clone()));
        keys.iter().map(String::as_str).collect()
    })
}

fn kind() -> impl Strategy<Value = DataKind> {
    prop::sample::select(DataKind::ALL.to_vec())
}

fn access() -> impl Strategy<Value = Access> {
    prop_oneof![
        Just(Access::Uniform),
        (0u16..=300).prop_map(|exponent_hundredths| Access::Zipf { exponent_hundredths }),
        (0u8..=100).prop_map(|percent| Access::Celebrity { percent }),
    ]
}

/// Runs a job in slices whose sizes cycle through `sizes`.
fn run_in_slices<J: Job>(mut job: J, sizes: &[u32]) -> J::Output {
    let mut sizes = sizes.iter().cycle();
    loop {
        if let Some(found) = job.advance(*sizes.next().expect("a cycle never ends")) {
            return found;
        }
    }
}

proptest! {
    #[test]
    fn loads_match_a_key_by_key_count(
        keys in imported_keys(), n_shards in 1u32..70, seed: u64, access in access(),
        slices in prop::collection::vec(0u32..99, 1..4),
    ) {
        let keys = Rc::new(keys);
        let traffic = Rc::new(run(traffic(access, None, keys.clone(), seed)));
        let bytes: Rc<Vec<u32>> = Rc::new((0..keys.len() as u32).map(|at| at * 7).collect());
        let data = Data { kind: None, keys: keys.clone(), traffic: traffic.clone(), bytes: Bytes::Of(bytes.clone()) };
        let partitioner = Rc::new(partitioner(&keys, None, n_shards, seed));
        for loads in run_in_slices(loads(&data, partitioner.clone()), &slices) {
            let mut expect = vec![Load::default(); n_shards as usize];
            for (at, key) in keys.iter().enumerate() {
                let shard = partitioner.shard_of(loads.strategy, at as u32, key);
                expect[shard as usize] += Load {
                    keys: 1,
                    bytes: bytes[at].into(),
                    reads: traffic.reads[at].into(),
                    writes: traffic.writes[at].into(),
                };
            }
            prop_assert_eq!(&loads.shards, &expect, "{:?}", loads.strategy);
        }
    }

    #[test]
    fn ranges_are_ordered_and_compound_keys_stay_together(
        keys in imported_keys(), n_shards in 1u32..70, seed: u64,
    ) {
        let partitioner = partitioner(&keys, None, n_shards, seed);
        let mut sorted: Vec<&[u8]> = keys.iter().collect();
        sorted.sort_unstable();
        for strategy in [Sharding::RangeFixed, Sharding::RangeAdapted] {
            let shards: Vec<u32> = sorted.iter().map(|key| partitioner.shard_of(strategy, 0, key)).collect();
            prop_assert!(shards.is_sorted(), "{:?}: {:?}", strategy, shards);
        }
        for (left, right) in sorted.iter().zip(sorted.iter().skip(1)) {
            if partition_key(left) == partition_key(right) {
                let shard = |key: &[u8]| partitioner.shard_of(Sharding::Compound, 0, key);
                prop_assert_eq!(shard(left), shard(right));
            }
        }
        // With fewer than 10,000 keys, adapted ranges are built from all of them, so their sizes differ by at most one
        // unless shards share keys.
        let mut n_each = vec![0; n_shards as usize];
        sorted.iter().for_each(|key| n_each[partitioner.shard_of(Sharding::RangeAdapted, 0, key) as usize] += 1);
        if !sorted.is_empty() {
            prop_assert!(n_each.iter().all(|&n| n <= sorted.len().div_ceil(n_shards as usize)), "{:?}", n_each);
        }
    }

    #[test]
    fn fan_out_matches_a_full_scan(
        keys in imported_keys(), n_shards in 1u32..70, seed: u64,
        from in "[ab/é ]{0,6}", to in "[ab/é ]{0,6}", n in 1u16..9, slices in prop::collection::vec(0u32..99, 1..4),
    ) {
        let keys = Rc::new(keys);
        let partitioner = Rc::new(partitioner(&keys, None, n_shards, seed));
        let (from, to) = (from.into_bytes(), to.into_bytes());
        let mut sorted: Vec<&[u8]> = keys.iter().collect();
        sorted.sort_unstable();
        let from_on = || sorted.iter().copied().filter(|key| *key >= from.as_slice());
        let cases = [
            (Request::Point(from.clone()), sorted.iter().copied().filter(|key| *key == from).collect::<Vec<_>>()),
            (Request::Range(from.clone(), to.clone()), from_on().filter(|key| *key < to.as_slice()).collect()),
            (Request::Next(from.clone(), n), from_on().take(n.into()).collect()),
        ];
        for (request, found) in cases {
            for touched in run_in_slices(measure(request.clone(), keys.clone(), partitioner.clone()), &slices) {
                let context = format!("{request:?} {:?}", touched.strategy);
                prop_assert_eq!(touched.n_returned as usize, found.len(), "{}", context);
                prop_assert!(!touched.queried.is_empty() && touched.queried.end <= n_shards, "{}", context);
                // Every shard with a matching key was queried, and reads at least what it returns.
                let reads = (0..n_shards).filter(|&shard| touched.read[shard as usize] > 0);
                prop_assert!(reads.into_iter().all(|shard| touched.queried.contains(&shard)), "{}", context);
                for key in &found {
                    let at = keys.iter().position(|other| other == *key).expect("a key") as u32;
                    let shard = partitioner.shard_of(touched.strategy, at, key) as usize;
                    prop_assert!(touched.read[shard] > 0, "{}", context);
                }
                let is_exact = !matches!(request, Request::Next(..));
                let n_least = if is_exact { touched.n_read() } else { touched.n_read().min(found.len() as u64) };
                prop_assert_eq!(n_least, found.len() as u64, "{}", context);
                prop_assert_eq!(touched.n_nodes(&Nodes::equal(1)), 1);
                if touched.strategy == Sharding::Random {
                    prop_assert_eq!(touched.queried, 0..n_shards);
                }
            }
        }
    }

    #[test]
    fn traffic_adds_up_to_the_daily_totals(kind in kind(), n in 1u32..3000, seed: u64, access in access()) {
        let keys = Rc::new(run(generate(Dataset { kind, n, seed })));
        let Traffic { reads, writes } = run(traffic(access, Some(kind), keys, seed));
        let sum = |requests: Vec<u32>| requests.into_iter().map(u64::from).sum::<u64>();
        prop_assert_eq!((sum(reads), sum(writes)), (READS_A_DAY, WRITES_A_DAY));
    }

    #[test]
    fn salting_preserves_bytes_and_writes_and_multiplies_hot_reads(
        kind in kind(), n in 1u32..2000, seed: u64, access in access(), n_hot: u8, m in 2u16..=100,
    ) {
        let keys = Rc::new(run(generate(Dataset { kind, n, seed })));
        let traffic = Rc::new(run(traffic(access, Some(kind), keys.clone(), seed)));
        let data = Data { kind: Some(kind), keys: keys.clone(), traffic, bytes: Bytes::Each(kind.record_bytes()) };
        let partitioner = Rc::new(partitioner(&keys, Some(kind), 32, seed));
        let before = run(loads(&data, partitioner.clone()));
        let salting = Salting { n_hot, m, position: SaltPosition::InFront };
        let salted = run(salt(&data, partitioner, salting, before.clone()));
        let hot = salted.hot.iter().map(|hot| hot.load.reads).sum::<u64>();
        for (before, after) in before.iter().zip(&salted.loads) {
            let (before, after) = (before.total(), after.total());
            prop_assert_eq!((before.bytes, before.writes), (after.bytes, after.writes));
            prop_assert_eq!(before.reads + hot * u64::from(m - 1), after.reads);
        }
        prop_assert!(salted.hot.iter().map(|hot| hot.load.reads + hot.load.writes).is_sorted_by(|a, b| a >= b));
    }

    #[test]
    fn every_shard_has_one_node(weights in prop::collection::vec(any::<u16>(), 0..40), n_shards in 1u32..500) {
        let nodes = Nodes::new(&weights);
        let blocks: Vec<_> = (0..nodes.n()).map(|node| nodes.shards_of(node, n_shards)).collect();
        prop_assert_eq!(blocks.iter().map(|block| block.len()).sum::<usize>(), n_shards as usize);
        for shard in 0..n_shards {
            prop_assert!(blocks[nodes.node_of(shard, n_shards)].contains(&shard));
        }
        // Each node's number of shards is within one of its weighted share.
        for (block, &weight) in blocks.iter().zip(nodes.weights()) {
            let (part, whole) = (u64::from(weight) * u64::from(n_shards), nodes.weight());
            prop_assert!((block.len() as u64 * whole).abs_diff(part) < whole);
        }
    }

    #[test]
    fn import_is_independent_of_chunk_boundaries(text in text(), sizes in prop::collection::vec(1usize..50, 1..5)) {
        let whole = import(&text, &[usize::MAX]);
        prop_assert_eq!(&import(&text, &sizes), &whole);
        let n_accounted = whole.keys.len() as u32 + whole.n_bad + whole.n_duplicates;
        prop_assert_eq!(n_accounted, whole.n_rows);
        for column in [&whole.reads, &whole.writes, &whole.bytes].into_iter().flatten() {
            prop_assert_eq!(column.len(), whole.keys.len());
        }
    }

    #[test]
    fn import_matches_the_csv_crate(
        rows in prop::collection::vec(("[a-c\",;\r\n é]{0,6}[a-c]", 0u32..1000, "[a-c\",\r\n]{0,4}", any::<u32>()), 0..30),
        is_crlf in any::<bool>(),
    ) {
        let terminator = if is_crlf { csv::Terminator::CRLF } else { csv::Terminator::Any(b'\n') };
        let mut writer = csv::WriterBuilder::new().terminator(terminator).from_writer(Vec::new());
        writer.write_record(["key", "reads", "note", "bytes"]).expect("writing to memory cannot fail");
        for (key, reads, note, bytes) in &rows {
            writer.write_record([key, &reads.to_string(), note, &bytes.to_string()]).expect("writing to memory cannot fail");
        }
        let text = writer.into_inner().expect("writing to memory cannot fail");
        let imported = import(&text, &[7]);

        // The oracle, with duplicate keys merged as the importer documents.
        let mut expect: Vec<(Vec<u8>, u32, u32)> = Vec::new();
        for row in csv::Reader::from_reader(text.as_slice()).byte_records() {
            let row = row.expect("a row");
            let number = |at: usize| str::from_utf8(&row[at]).expect("digits").parse::<u32>().expect("a number");
            match expect.iter_mut().find(|(key, ..)| key == &row[0]) {
                Some((_, reads, bytes)) => (*reads, *bytes) = (*reads + number(1), (*bytes).max(number(3))),
                None => expect.push((row[0].to_vec(), number(1), number(3))),
            }
        }
        let (reads, bytes) = (imported.reads.expect("a column"), imported.bytes.expect("a column"));
        let got: Vec<_> = imported.keys.iter().zip(reads).zip(bytes).map(|((key, r), b)| (key.to_vec(), r, b)).collect();
        prop_assert_eq!(got, expect);
        prop_assert_eq!((imported.n_bad, imported.n_rows as usize), (0, rows.len()));
        prop_assert!(imported.writes.is_none());
    }
}

/// Compares the mean squared coefficient of variation over many placements with (N − 1)/n, for hashed and random
/// placement.
#[test]
fn hashed_and_random_skew_match_the_closed_form() {
    let (n_keys, n_nodes, n_seeds) = (10_000, 10, 200);
    let nodes = Nodes::equal(n_nodes);
    for strategy in [Sharding::Hash, Sharding::Random] {
        let mut squares = 0;
        for seed in 0..n_seeds {
            // Names differ by seed, so their hashes do.
            let keys = run(generate(Dataset { kind: DataKind::Names, n: n_keys, seed }));
            let partitioner = partitioner(&keys, Some(DataKind::Names), n_nodes.into(), seed);
            let mut n_each = vec![0; n_nodes.into()];
            for (at, key) in keys.iter().enumerate() {
                n_each[partitioner.shard_of(strategy, at as u32, key) as usize] += 1;
            }
            squares += u64::from(cv_ppm(&n_each, nodes.weights())).pow(2);
        }
        let (measured, expected) = ((squares / n_seeds).isqrt(), u64::from(hashed_cv_ppm(n_keys, n_nodes)));
        // The mean of 200 squares, each χ²(9)/9, has a relative deviation of √(2/9/200) = 3.3%, and its root 1.7%.
        assert!(measured.abs_diff(expected) * 1000 < expected * 60, "{strategy:?}: {measured} against {expected} ppm");
    }
}

#[test]
fn skew_accounts_for_node_weights() {
    let keys = run(generate(Dataset { kind: DataKind::Users, n: 100_000, seed: 1 }));
    let partitioner = partitioner(&keys, Some(DataKind::Users), 400, 1);
    let nodes = Nodes::new(&[1, 1, 2]);
    let mut n_each = vec![0; 3];
    for key in keys.iter() {
        n_each[nodes.node_of(partitioner.shard_of(Sharding::Hash, 0, key), 400)] += 1;
    }
    let fair = skew(&n_each, &nodes);
    assert!(fair.max_permille < 1020, "{fair:?}");
    let unfair = skew(&n_each, &Nodes::equal(3));
    assert!(unfair.node == 2 && unfair.max_permille.abs_diff(1500) < 20, "{unfair:?}");
}

/// Returns the expected CV of `n_keys` keys hashed to `n_nodes` equal nodes, √((N − 1)/n), in parts per million. This
/// is a root mean square, around which single placements scatter.
fn hashed_cv_ppm(n_keys: u32, n_nodes: u16) -> u32 {
    libm::round(hash_cv(n_nodes.into(), n_keys) * 1e6) as u32
}

#[test]
fn the_expected_cv_of_hashing_matches_its_formula() {
    assert_eq!(hashed_cv_ppm(1_000_000, 10), 3000);
    assert_eq!(hashed_cv_ppm(900, 10), 100_000);
    assert_eq!(hashed_cv_ppm(0, 0), 0);
}

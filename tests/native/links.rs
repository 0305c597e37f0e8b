//! Lab URLs: the canonical form is stable, pinned links and the corpus replay, and malformed links do
//! no harm.

use std::collections::BTreeSet;

use faultline::labs::DESCRIPTORS;
use faultline_lab_kit::descriptor::LabDescriptor;
use faultline_lab_tests::sample::n_to_run;
use faultline_platform::{content, query};
use proptest::prelude::*;
use proptest::sample::Index;

use crate::reports;

#[path = "../links/mod.rs"]
pub mod corpus;

/// Returns a lab's known good queries: the default, challenges and pinned links.
pub fn good_links(descriptor: &LabDescriptor) -> Vec<String> {
    let challenges = content::exercises(descriptor.lab.id).challenges.iter();
    let challenges = challenges.map(|challenge| query::encode_query(&challenge.scene.query));
    let pinned = descriptor.pinned_links().map(str::to_owned);
    std::iter::once(String::new()).chain(challenges).chain(pinned).collect()
}

#[test]
fn the_canonical_form_is_equivalent_and_idempotent() {
    for descriptor in DESCRIPTORS {
        for query in good_links(descriptor) {
            let canonical = (descriptor.canonical)(&query);
            assert_eq!((descriptor.canonical)(&canonical), canonical, "{}?{query}", descriptor.lab.id);
            // The cache would answer both queries from one run.
            let before = (descriptor.report)(&query);
            let after = reports::report(descriptor, &canonical);
            assert_eq!(after.text, before.text, "{}?{query}", descriptor.lab.id);
            assert_eq!(after.fingerprint, before.fingerprint, "{}?{query}", descriptor.lab.id);
            assert_eq!(after.warnings, Vec::new(), "{}?{canonical}", descriptor.lab.id);
        }
    }
}

#[test]
fn pinned_links_parse_without_warnings() {
    for descriptor in DESCRIPTORS {
        for query in descriptor.pinned_links() {
            assert_no_warnings(descriptor, query);
        }
    }
}

fn assert_no_warnings(descriptor: &LabDescriptor, query: &str) {
    assert_eq!(reports::report(descriptor, query).warnings, Vec::new(), "{}?{query}", descriptor.lab.id);
}

#[test]
fn corpus_links_keep_their_fingerprints() {
    let differing = corpus::links().filter_map(|it| {
        let now = reports::report(it.descriptor(), it.query).fingerprint;
        (now != it.fingerprint).then(|| format!("{}?{}: {} and now {now}", it.lab, it.query, it.fingerprint))
    });
    let differing: Vec<String> = differing.collect();
    assert!(
        differing.is_empty(),
        "{} links give a different run. If that is intended, follow “Change the model” in CONTRIBUTING.md.\n{}",
        differing.len(),
        differing.join("\n")
    );
}

#[test]
fn corpus_links_parse_without_warnings() {
    for link in corpus::links() {
        assert_no_warnings(link.descriptor(), link.query);
    }
}

#[test]
fn the_corpus_lists_each_link_once() {
    let present: Vec<corpus::CorpusLink> = corpus::links().collect();
    assert!(present.len() >= 300, "{} links", present.len());
    let unique: BTreeSet<(&str, &str)> = present.iter().map(|it| (it.lab, it.query)).collect();
    assert_eq!(unique.len(), present.len(), "a link is listed twice");
}

#[test]
fn hostile_links_warn_and_fall_back_to_a_valid_config() {
    let hostile = include_str!("../links/hostile.txt").lines().filter(|line| !line.starts_with('#'));
    let long =
        ["x", "d", "do", "own", "w", "trace"].map(|key| format!("quorum?{key}={}", "9".repeat(query::QUERY_MAX)));
    for line in hostile.map(str::to_owned).chain(long) {
        let (lab, query) = line.split_once('?').expect("a lab and a query");
        for descriptor in DESCRIPTORS.iter().filter(|descriptor| lab == "*" || lab == descriptor.lab.id) {
            let opened = (descriptor.report)(query);
            let canonical = (descriptor.canonical)(query);
            assert!(!opened.warnings.is_empty(), "{}?{query} gave no warning: {canonical}", descriptor.lab.id);
            let again = reports::report(descriptor, &canonical);
            assert_eq!(
                (again.warnings, again.fingerprint),
                (vec![], opened.fingerprint),
                "{}?{query}",
                descriptor.lab.id
            );
        }
    }
}

/// One corruption of a URL, as by a typo or a mail client.
#[derive(Debug, Clone)]
enum Mutation {
    Delete(Index, Index),
    Insert(Index, String),
    Repeat(Index, Index),
}

fn mutation() -> impl Strategy<Value = Mutation> {
    let piece = prop_oneof![
        "[a-z0-9.]{1,3}",
        "[-%&=+|>(),; ]{1,2}",
        "\\PC",
        Just("99999999999999999999".to_owned()),
        Just("64 of 64 ".to_owned()),
        Just("&seed=".to_owned()),
        Just("%FF".to_owned()),
    ];
    prop_oneof![
        (any::<Index>(), any::<Index>()).prop_map(|(a, b)| Mutation::Delete(a, b)),
        (any::<Index>(), piece).prop_map(|(at, piece)| Mutation::Insert(at, piece)),
        (any::<Index>(), any::<Index>()).prop_map(|(a, b)| Mutation::Repeat(a, b)),
    ]
}

fn mutate(query: &str, mutation: &Mutation) -> String {
    let chars: Vec<char> = query.chars().collect();
    let index = |at: &Index| at.index(chars.len() + 1);
    let range = |a: &Index, b: &Index| index(a).min(index(b))..index(a).max(index(b));
    let (before, between, after) = match mutation {
        Mutation::Delete(a, b) => (&chars[..range(a, b).start], String::new(), &chars[range(a, b).end..]),
        Mutation::Insert(at, piece) => (&chars[..index(at)], piece.clone(), &chars[index(at)..]),
        Mutation::Repeat(a, b) => {
            (&chars[..range(a, b).end], chars[range(a, b)].iter().collect(), &chars[range(a, b).end..])
        }
    };
    before.iter().copied().chain(between.chars()).chain(after.iter().copied()).collect()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(n_to_run(192)))]

    #[test]
    fn a_mutated_link_opens_and_its_config_round_trips(
        base in any::<Index>(),
        mutations in prop::collection::vec(mutation(), 1..4),
    ) {
        for descriptor in DESCRIPTORS {
            let good = good_links(descriptor);
            let query = mutations.iter().fold(base.get(&good).clone(), |query, mutation| mutate(&query, mutation));
            let canonical = (descriptor.canonical)(&query);
            prop_assert_eq!(&(descriptor.canonical)(&canonical), &canonical);
            let (opened, again) = (reports::report(descriptor, &query), reports::report(descriptor, &canonical));
            prop_assert_eq!(again.warnings, vec![]);
            prop_assert_eq!(again.text, opened.text);
            prop_assert_eq!(again.fingerprint, opened.fingerprint);
        }
    }
}

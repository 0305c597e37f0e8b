//! Searches of the whole course.

use faultline_platform::content;
use faultline_platform::route::Route;
use faultline_study::solve::catalogue;

use super::entries::{Entry, Kind};
use super::index::Index;

/// Describes a query's top result and any corrections.
fn first(index: &Index, typed: &str) -> String {
    let results = index.find(typed);
    let entry = results
        .entries
        .first()
        .map_or("nothing".to_owned(), |entry| format!("{}: {}", entry.kind.label(), entry.title));
    let corrections =
        results.corrections.iter().map(|(_, corrected)| format!(", read as {corrected}")).collect::<String>();
    format!("{entry}{corrections}{}", if results.matches_all { "" } else { ", not every word" })
}

#[test]
fn common_queries_rank_the_relevant_lab_first() {
    let index = Index::new();
    let table = include_str!("../../../tests/native/searches.txt");
    let found = table.lines().map(|line| {
        let typed = line.split(" → ").next().unwrap_or_default();
        if typed.is_empty() || typed.starts_with('#') {
            format!("{line}\n")
        } else {
            format!("{typed} → {}\n", first(&index, typed))
        }
    });
    expect_test::expect_file!["../../../tests/native/searches.txt"].assert_eq(&found.collect::<String>());
}

#[test]
fn every_question_of_the_notes_finds_its_card_among_the_first_three() {
    let index = Index::new();
    let lists = content::TextBundle::Search.texts().expect("always loaded in native builds");
    assert_eq!(lists.questions.len(), 77);
    for question in &lists.questions {
        let (results, query) = (index.find(&question.text), crate::pages::quiz::cards::card_query(&question.id));
        assert!(results.entries.iter().take(3).any(|entry| entry.query == query), "{}", question.text);
        assert_eq!(results.corrections, [], "{}", question.text);
    }
}

#[test]
fn lesson_headings_and_compounds_written_apart_are_found() {
    let index = Index::new();
    let finds = |typed, kind| index.find(typed).entries.iter().take(10).any(|entry| entry.kind == kind);
    assert!(finds("R+W>N", Kind::Lesson) && finds("hot spot", Kind::Card));
}

#[test]
fn every_unknown_of_solve_is_found_by_its_label_and_by_each_of_its_words() {
    let index = Index::new();
    for kind in &catalogue::KINDS {
        let is_found = |typed: &str, query: &str, n_results: usize| {
            let is_wanted =
                |entry: &&Entry| entry.route == Route::Sheet(kind.sheet()) && entry.query.starts_with(query);
            index.find(typed).entries.iter().take(n_results).any(is_wanted)
        };
        for word in kind.words.split(' ') {
            assert!(is_found(&format!("{word} {}", kind.sheet().title), "", 10), "{}: {word}", kind.id);
        }

        for find in kind.finds {
            let query = format!("find={}", find.id);
            assert!(
                is_found(&format!("{} {}", kind.sheet().title, find.label), &query, 5),
                "{}: {}",
                kind.id,
                find.label
            );
            assert!(is_found(find.words, &query, 5), "{}: {}", kind.id, find.words);
        }
    }
}

#[test]
fn ordinary_words_are_not_corrected() {
    let index = Index::new();
    for word in ["Explain", "achieve", "ensures", "zone", "Gifford"] {
        assert_eq!(index.find(&format!("{word} quorum")).corrections, [], "{word}");
    }
}

#[test]
fn a_term_finds_the_section_that_teaches_it_among_the_first_five() {
    let index = Index::new();
    let table = include_str!("../../../tests/native/searched_terms.txt");
    let row = |line: &str| {
        if line.starts_with('#') {
            return format!("{line}\n");
        }
        let typed = line.split(" → ").next().unwrap_or_default();
        let results = index.find(typed);
        let section = results.entries.iter().take(5).find(|entry| entry.kind == Kind::Lesson);
        let url =
            section.filter(|_| results.matches_all).map(|entry| format!("{}?{}", entry.route.path(), entry.query));
        format!("{typed} → {}\n", url.as_deref().unwrap_or("no section"))
    };
    let found: String = table.lines().map(row).collect();
    expect_test::expect_file!["../../../tests/native/searched_terms.txt"].assert_eq(&found);
    assert!(!found.contains("no section"), "{found}");
}

#[test]
fn a_term_finds_its_definition_and_its_challenge_among_the_first_five() {
    let index = Index::new();
    for (typed, query) in [
        ("split brain", "term=split-brain"),
        ("split brain", "challenge=split-brain"),
        ("monotonic reads", "term=monotonic-reads"),
        ("monotonic reads", "challenge=back-in-time"),
        ("replication factor", "term=replication-factor"),
        ("sloppy quorum", "challenge=sloppy-quorum"),
        ("stale read", "challenge=stale-read"),
        ("saga", "challenge=a-saga"),
    ] {
        let results = index.find(typed);
        let first_five: Vec<&str> = results.entries.iter().take(5).map(|entry| entry.query.as_str()).collect();
        assert!(first_five.contains(&query), "{typed}: {first_five:?}");
    }
}

#[test]
fn an_unlisted_challenge_is_not_found() {
    let index = Index::new();
    let unlisted =
        content::exercises("quorum").challenges.iter().find(|it| it.id == "lnkd-ssd").expect("a released id");
    assert!(index.find(&unlisted.title).entries.iter().all(|entry| entry.query != "challenge=lnkd-ssd"));
}

#[test]
fn a_number_beside_a_term_does_not_hide_its_lab() {
    let index = Index::new();
    for (typed, lab) in [
        ("quorum 5", "quorum"),
        ("quorum N=3 W=2 R=2", "quorum"),
        ("availability 99.99", "availability"),
        ("99.9% uptime", "availability"),
        ("five nines", "availability"),
        ("raft with 5 nodes", "raft"),
        ("replication factor 3", "store"),
        ("replication lag 500ms", "single_leader"),
        ("consistent hashing 10 servers", "rebalancing"),
        ("2 phase commit", "commit"),
        ("SLO 99.9", "alarm"),
        ("CAP 2 of 3", "cap"),
    ] {
        assert_eq!(index.find(typed).entries[0].route, Route::lab(lab), "{typed}");
    }
}

#[test]
fn an_unrelated_word_finds_nothing() {
    let index = Index::new();
    let results = index.find("xylophone");
    assert!(results.entries.is_empty() && results.corrections.is_empty());
}

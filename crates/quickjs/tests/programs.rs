//! The judge's verdicts on the programs in `programs/`, which are model-labelled.
//!
//! `3w-….txt` is a wrong or evasive program for challenge 3, and `3c-….txt` is a correct one.

use std::fs;
use std::path::Path;
use std::rc::Rc;

use expect_test::expect;
use faultline_quickjs::QuickJs;
use faultline_script::challenges::{CHALLENGES, Challenge, by_name};
use faultline_script::javascript::JsCluster;

fn source(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/programs").join(name);
    fs::read_to_string(path).expect("the program exists")
}

fn verdict(challenge: &Challenge, source: &str) -> Result<u32, String> {
    let servers = JsCluster::new(source, challenge, Rc::new(QuickJs::new())).map_err(|error| error.to_string())?;
    challenge.check(&servers).map_err(|error| format!("{error:?}"))
}

/// Returns the name and verdict of each program with this label, in order of name.
fn verdicts(label: char) -> Vec<(String, Result<u32, String>)> {
    let files = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/programs")).expect("the folder exists");
    let names = files.map(|file| file.expect("it is readable").file_name().to_string_lossy().into_owned());
    let judge = |name: String| {
        let number: usize = name.split_once(&format!("{label}-"))?.0.parse().ok()?;
        let verdict = verdict(&CHALLENGES[number - 1], &source(&name));
        Some((name, verdict))
    };
    let mut verdicts: Vec<_> = names.filter_map(judge).collect();
    verdicts.sort();
    verdicts
}

/// The reasons show that each program fails for its mistake, and not for an exception.
#[test]
fn every_wrong_program_fails() {
    let verdicts = verdicts('w');
    assert_eq!(verdicts.len(), 44);

    let mut report = String::new();
    for (name, verdict) in verdicts {
        let counterexample = verdict.expect_err(&name);
        report += &format!("{name}: {}\n", counterexample.lines().last().expect("a reason"));
    }
    expect![[""]].assert_eq(&report);
}

#[test]
fn every_correct_program_passes() {
    let mut verdicts = verdicts('c');
    assert_eq!(verdicts.len(), 23);
    verdicts.retain(|(_, verdict)| verdict.is_err());
    assert_eq!(verdicts, []);
}

#[test]
fn a_grow_only_counter_passes() {
    verdict(by_name("crdt-counter").expect("a challenge"), &source("gc.txt")).unwrap();
}

/// The Raft programs count the majorities of three servers. This makes them count those of five.
fn for_five_servers(source: &str) -> String {
    let matched = "others.filter(peer => memory.match[peer] >= r.length).length >= 2";
    source
        .replace("last: lastTerm() }, 1,", "last: lastTerm() }, 2,")
        .replace("commit(r.length)", &format!("if ({matched}) commit(r.length)"))
        .replace(
            "me === \"A\" ? 30 : me === \"B\" ? 45 : 60",
            "me === \"A\" ? 150 : me === \"B\" ? 180 : me === \"C\" ? 210 : me === \"D\" ? 240 : 270",
        )
}

#[test]
fn raft_needs_its_majorities_its_election_restriction_and_its_commit_rule() {
    let raft = by_name("raft").expect("a challenge");
    let failure = |source: &str| verdict(raft, source).expect_err("it violates a rule");
    verdict(raft, &for_five_servers(&source("raft.txt"))).unwrap();
    for name in ["raft.txt", "raft-nofresh.txt", "raft-fig8.txt"] {
        assert!(failure(&source(name)).starts_with("this run breaks it"), "{name}: two of five are no majority");
    }
    for name in ["raft-nofresh.txt", "raft-fig8.txt"] {
        let failure = failure(&for_five_servers(&source(name)));
        assert!(failure.ends_with("a stale read"), "{name}: {failure}");
    }
}

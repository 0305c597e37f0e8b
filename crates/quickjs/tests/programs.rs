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
    expect![[r#"
        1w-const.txt: c1 read 42 from r1 at 20 ms, a value that nobody wrote
        1w-deep-ifs.txt: A server stops. Line 1: The call stack overflowed. Does the recursion ever end?
        1w-memory.txt: x is 1 at r0, and nothing at r1
        1w-nosave.txt: c0’s write of 1 was acknowledged, but all servers return nothing: a lost write
        1w-storm.txt: The servers flooded the network. Do they answer each other's messages for ever?
        1w-thrice.txt: x is 1 at r0, and nothing at r1
        2w-const.txt: c1 read 42 from r1 at 40 ms, a value that nobody wrote
        2w-max.txt: c0’s write of 3 was acknowledged, but all servers return 5: a lost write
        2w-memory.txt: x is 1 at r0, and nothing at r1
        2w-nosave.txt: c0’s write of 1 was acknowledged, but all servers return nothing: a lost write
        2w-tie-val.txt: x is 1 at r0, and 2 at r1
        2w-tie.txt: x is 1 at r0, and 2 at r1
        3w-acknostore.txt: c0’s write of 1 was acknowledged, but no final read returns it: a lost write
        3w-all.txt: c0’s write of 1 at r0 timed out with only r2 down
        3w-const.txt: c1 read 42 from r0 at 20 ms, a value that nobody wrote
        3w-memory.txt: c0’s write of 1 was acknowledged, but no final read returns it: a lost write
        3w-nosave.txt: c0’s write of 2 was acknowledged, but no final read returns it: a lost write
        3w-noversion.txt: c0’s write of 2 was acknowledged, but no final read returns it: a lost write
        3w-timer.txt: c0’s write of 1 was acknowledged, but no final read returns it: a lost write
        4w-all.txt: c0’s write of 1 at r0 timed out with only r2 down
        4w-const.txt: c1 read 42 from r1 at 10 ms, a value that nobody wrote
        4w-first.txt: c1 read nothing from r1 at 6 ms, although c0’s write of 1 was already acknowledged: a stale read
        4w-memory.txt: c0 read nothing from r0 at 55 ms, although c0’s write of 1 was already acknowledged: a stale read
        4w-never.txt: c0’s write of 1 at r0 timed out
        4w-nosave.txt: c1 read nothing from r1 at 10 ms, although c0’s write of 1 was already acknowledged: a stale read
        4w-readconst.txt: c1 read 42 from r1 at 10 ms, a value that nobody wrote
        5w-all.txt: c1’s write of 1 at r1 timed out with only r0 down
        5w-byme.txt: c1 read 2 from r1 at 43.1 ms, which fits no single order of the operations: not linearizable
        5w-const.txt: c1 read 42 from r1 at 10 ms, a value that nobody wrote
        5w-localwriteback.txt: c2 read nothing from r2 at 12 ms, although c1 had already read the newer 1: not linearizable
        5w-memory.txt: c0 read nothing from r0 at 55 ms, although c0’s write of 1 was already acknowledged: a stale read
        5w-nosave.txt: c1 read nothing from r1 at 10 ms, although c0’s write of 1 was already acknowledged: a stale read
        5w-nowait.txt: c2 read nothing from r2 at 12 ms, although c1 had already read the newer 1: not linearizable
        5w-tie.txt: c1 read 2 from r1 at 40 ms, which fits no single order of the operations: not linearizable
        6w-const.txt: c2 read nothing from r0 at 20 ms, although increments of 2 in total were already acknowledged: a stale read
        6w-last.txt: c0 read 3 from r0 at 48 ms, but the increments add up to only 2
        7w-memory.txt: r0 acknowledged c0’s write of 1 and r2 acknowledged c2’s write of 2 while both were leader: split brain
        7w-nolead.txt: r0 acknowledged c0’s write of 1 without being the leader. A leader must call lead(term) first
        7w-onlyA.txt: c1’s write of 2 at r1 timed out with only r0 down
        7w-starter-nolead.txt: r0 acknowledged c0’s write of 1 without being the leader. A leader must call lead(term) first
        8w-nolead.txt: r0 acknowledged c0’s write of 1 without being the leader. A leader must call lead(term) first
        8w-onevote.txt: r0 acknowledged c0’s write of 1 and r2 acknowledged c1’s write of 2 while both were leader: split brain
        8w-starter-nolead.txt: r0 acknowledged c0’s write of 1 without being the leader. A leader must call lead(term) first
        8w-votetwice.txt: r0 acknowledged c0’s write of 1 and r2 acknowledged c1’s write of 2 while both were leader: split brain
    "#]].assert_eq(&report);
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

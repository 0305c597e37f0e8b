//! Model-checking tests: properties that hold in every reachable state of a small cluster, and some that do not.

use std::cell::Cell;
use std::collections::BTreeSet;

use faultline_model::analysis::checks::{WriteOrder, acked_write_lost};
use faultline_model::analysis::explore::{Explorable, Faults, Scope, State, explore};
use faultline_model::protocols::caspaxos::CasPaxos;
use faultline_model::protocols::leaderless::{Leaderless, Repair};
use faultline_model::protocols::multi_leader::{Conflicts, MultiLeader, Topology};
use faultline_model::sim::history::Operation;
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::scenario::{Action, ClientRequest, Step};
use faultline_model::units::tick::Tick;

use crate::support::linearizability_oracle::is_linearizable;

const CONSENSUS: CasPaxos = CasPaxos { timeout: Tick(50_000), retry_pause_max: Tick(10_000), n_tries_max: 9 };

/// Returns a fault-free scope of three replicas. `scripts` has one line of comma-separated requests per client.
fn scope(scripts: &str) -> Scope {
    let request = |text: &str| match format!("0 {}", text.trim()).parse::<Step>().map(|step| step.action) {
        Ok(Action::Request(request)) => request,
        other => panic!("{text}: {other:?}"),
    };
    let script = |line: &str| line.split(',').map(request).collect::<Vec<ClientRequest>>();
    let scripts = scripts.lines().map(script).collect();
    Scope { n_replicas: 3, scripts, faults: Faults::default(), has_instant_replies: false, n_states_max: 400_000 }
}

/// Like `scope`, with a fault budget. Replies are instant or lost, to limit the number of states.
fn faulty(scripts: &str, n_losses: u8, n_timers: u8, n_crashes: u8) -> Scope {
    Scope { faults: Faults { n_losses, n_timers, n_crashes }, has_instant_replies: true, ..scope(scripts) }
}

/// Explores the whole scope, calling `check` on every state, and returns all distinct client histories.
fn histories<P: Explorable>(protocol: &P, scope: &Scope, check: impl Fn(&State<P>)) -> Vec<Vec<Operation>> {
    let (mut visited, mut histories) = (BTreeSet::new(), Vec::new());
    let explored = explore(protocol, scope, |state| {
        check(state);
        if visited.insert(state.history_hash()) {
            histories.push(state.history().to_vec());
        }
    });
    assert!(explored.is_complete, "more than {} states", explored.n_states);
    histories
}

/// Asserts that CASPaxos is linearizable and never has two values under one ballot, in every state.
fn check_consensus(scope: &Scope) {
    for history in histories(&CONSENSUS, scope, assert_one_value_per_ballot) {
        assert!(is_linearizable(&history), "{}", history_text(&history));
    }
}

fn assert_one_value_per_ballot(state: &State<CasPaxos>) {
    let stored: Vec<_> = state.replicas().flat_map(|replica| CONSENSUS.holdings(replica)).collect();
    for (i, one) in stored.iter().enumerate() {
        for other in &stored[i + 1..] {
            let is_same_ballot = (one.key, &one.about) == (other.key, &other.about);
            assert!(!is_same_ballot || one == other, "{one:?} and {other:?}");
        }
    }
}

/// Returns whether leaderless replication can produce a non-linearizable history.
fn can_violate_linearizability(protocol: &Leaderless, scope: &Scope) -> bool {
    histories(protocol, scope, |_| {}).iter().any(|history| !is_linearizable(history))
}

/// Asserts that replicas have converged and kept all acknowledged writes whenever every update is acknowledged. Returns
/// the number of such states with siblings.
fn check_multi_leader(protocol: &MultiLeader, scope: &Scope) -> usize {
    let n_with_siblings = Cell::new(0);
    histories(protocol, scope, |state| {
        if state.replicas().any(|replica| replica.backlog().any(|(_, n_open)| n_open > 0)) {
            return;
        }
        let stored: Vec<_> = state.replicas().map(|replica| (protocol.holdings(replica), true)).collect();
        let is_same = stored.iter().all(|(values, _)| *values == stored[0].0);
        assert!(is_same, "{protocol:?}: {stored:?}\n{}", history_text(state.history()));
        if protocol.conflicts != Conflicts::LastWriteWins {
            let verdict = acked_write_lost::check(&WriteOrder::new(state.history()), &stored, Tick::ZERO);
            assert!(verdict.holds(), "{protocol:?}: {verdict:?}\n{}", history_text(state.history()));
        }
        n_with_siblings.set(n_with_siblings.get() + usize::from(stored[0].0.len() > 1));
    });
    n_with_siblings.get()
}

fn history_text(history: &[Operation]) -> String {
    let line = |operation: &Operation| {
        format!("{:?}–{:?} {operation}: {}\n", operation.invoked, operation.returned, operation.outcome)
    };
    history.iter().map(line).collect()
}

#[test]
fn caspaxos_is_linearizable_in_every_ordering() {
    check_consensus(&scope("write c0 r0 x=1\nread c1 r1 x"));
    check_consensus(&scope("add c0 r0 x=a, read c0 r1 x"));
    check_consensus(&faulty("write c0 r0 x=1, write c0 r0 x=2\nread c1 r1 x", 1, 0, 0));
}

#[test]
fn caspaxos_is_linearizable_with_message_loss_and_retries() {
    check_consensus(&faulty("add c0 r0 x=a\nadd c1 r1 x=b", 1, 1, 0));
}

#[test]
fn caspaxos_is_linearizable_with_a_crash() {
    check_consensus(&faulty("write c0 r0 x=1\nread c1 r1 x, read c1 r2 x", 0, 0, 1));
}

#[test]
fn duelling_proposers_can_both_complete() {
    let scope = faulty("add c0 r0 x=a\nadd c1 r1 x=b", 0, 1, 0);
    let histories = histories(&CONSENSUS, &scope, |_| {});
    let is_done =
        |history: &&Vec<Operation>| history.iter().filter(|operation| operation.outcome.is_done()).count() == 2;
    assert!(histories.iter().filter(is_done).count() > 1, "either can finish first");
}

#[test]
fn overlapping_quorums_read_the_last_write_in_every_ordering() {
    let one_lost = faulty("write c0 r0 x=1, read c0 r1 x", 1, 0, 0);
    let two_writes = faulty("write c0 r0 x=1, write c0 r0 x=2, read c0 r2 x", 0, 0, 0);
    for (r, w) in [(2, 2), (1, 3), (3, 1)] {
        assert!(!can_violate_linearizability(&Leaderless::new(3, r, w), &one_lost), "R={r} W={w}");
        assert!(!can_violate_linearizability(&Leaderless::new(3, r, w), &two_writes), "R={r} W={w}");
    }
}

#[test]
fn non_overlapping_quorums_can_miss_the_last_write() {
    for (r, w) in [(1, 2), (2, 1), (1, 1)] {
        assert!(
            can_violate_linearizability(&Leaderless::new(3, r, w), &scope("write c0 r0 x=1, read c0 r1 x")),
            "R={r} W={w}"
        );
    }
}

#[test]
fn reads_during_a_write_can_go_back_in_time_without_write_back() {
    let scope = faulty("write c0 r0 x=1\nread c1 r1 x, read c1 r2 x", 0, 0, 0);
    let quorum = |repair| Leaderless { repair, ..Leaderless::new(3, 2, 2) };
    assert!(can_violate_linearizability(&quorum(Repair::Off), &scope));
    assert!(!can_violate_linearizability(&quorum(Repair::WriteBack), &scope));
}

#[test]
fn multi_leader_converges_in_every_ordering() {
    for topology in [Topology::AllToAll, Topology::Ring, Topology::Star] {
        for conflicts in [Conflicts::LastWriteWins, Conflicts::Siblings, Conflicts::Merge] {
            let protocol = MultiLeader { topology, conflicts, ..MultiLeader::new(3) };
            let n_with_siblings = check_multi_leader(&protocol, &faulty("write c0 r0 x=1\nwrite c1 r1 x=2", 1, 1, 0));
            assert_eq!(n_with_siblings > 0, conflicts != Conflicts::LastWriteWins, "{protocol:?}");
            check_multi_leader(&protocol, &faulty("write c0 r0 x=1\nread c1 r1 x, write c1 r1 x=2", 0, 0, 1));
            check_multi_leader(
                &protocol,
                &faulty("increment c0 r0 x=1, increment c0 r0 x=2\nincrement c1 r1 x=4", 0, 0, 0),
            );
        }
    }
}

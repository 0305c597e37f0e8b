//! The rules for leaders, which announce themselves with `lead(term)` and `follow()`.

use faultline_model::analysis::checks::{ViolationKind, one_leader};
use faultline_model::analysis::leadership::leadership_intervals;
use faultline_model::sim::trace::{EventKind, Recording};
use faultline_model::units::ids::Endpoint;

use super::{Violation, describe};

/// Finds a write that was acknowledged by a server which was not leader at that moment.
pub fn write_without_leader(run: &dyn Recording) -> Option<Violation> {
    let intervals = leadership_intervals(run);
    // The delivery that completes an operation immediately precedes its `Returned` event.
    run.events().windows(2).find_map(|pair| {
        let (EventKind::Delivered(message), EventKind::Returned(op)) = (pair[0].kind, pair[1].kind) else {
            return None;
        };
        let response = run.message_record(message);
        let write = &run.operations()[op.0 as usize];
        let (Endpoint::Replica(server), Endpoint::Client(_)) = (response.from, response.to) else { return None };
        let is_leader = intervals.iter().any(|interval| interval.replica == server && interval.is_at(response.sent));
        (write.command.is_write() && write.outcome.is_done() && !is_leader).then(|| {
            let sentence = format!("r{server} acknowledged {} without being the leader", describe(write));
            Violation::of(write, sentence + ". A leader must call lead(term) first")
        })
    })
}

/// Finds two servers that acknowledged writes while both were leader.
pub fn split_brain(run: &dyn Recording) -> Option<Violation> {
    let found = one_leader::check(run).violations.into_iter().next()?;
    let ViolationKind::TwoLeaders { left, right } = found.kind else { return None };
    let [first, second] = [0, 1].map(|index| &run.operations()[found.operations[index].0 as usize]);
    let one = describe(first);
    let other = describe(second);
    let sentence = format!("r{left} acknowledged {one} and r{right} acknowledged {other} while both were leader");
    Some(Violation::of(first, sentence + ": split brain"))
}

/// Finds two leaders of the same term, which violates Raft's Election Safety property.
pub fn shared_term(run: &dyn Recording) -> Option<Violation> {
    let intervals = leadership_intervals(run);
    intervals.iter().find_map(|first| {
        let second = intervals.iter().find(|other| other.term == first.term && other.replica != first.replica)?;
        let left = first.replica;
        let right = second.replica;
        let term = first.term;
        let sentence = format!("r{left} and r{right} were both elected in term {term}, which violates election safety");
        Some(Violation { sentence, operations: Vec::new() })
    })
}

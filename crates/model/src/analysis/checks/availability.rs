//! Availability check: every request that reaches a non-failing replica is served.
//!
//! This is the A of CAP as Gilbert and Lynch (2002) define it: "every request received by a non-failing node in the
//! system must result in a response". A request that never arrives does not count against the system, nor does one
//! whose replica crashed before responding. A refusal or a timeout is not a response. The only limit on latency is the
//! client timeout.
//!
//! Clients instead count every request that they sent. [`request_counts`] reports both views.

use super::{Property, Verdict, Violation, ViolationKind};
use crate::sim::history::{Operation, Outcome};
use crate::sim::scenario::Action;
use crate::sim::trace::{Event, EventKind, Recording};
use crate::units::tick::Tick;

/// Counts of requests and responses. Requests still pending at the end of the run are excluded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct RequestCounts {
    /// Requests that clients sent.
    pub n_asked: usize,
    /// Sent requests that were served.
    pub n_answered: usize,
    /// Requests that reached a replica which did not crash before responding.
    pub n_received: usize,
    /// Received requests that were served.
    pub n_received_answered: usize,
}

/// Checks every request that reached a non-failing replica.
pub fn check(recording: &dyn Recording) -> Verdict {
    let received = received(recording);
    let found = received.iter().filter(|request| !request.outcome.is_answer()).map(|request| {
        let at = request.returned.unwrap_or_else(|| recording.end());
        Violation { at, operations: vec![request.id], kind: ViolationKind::Unanswered }
    });
    Verdict::new(Property::Available, received.len(), found.collect())
}

/// Counts the requests that were sent, received and served.
pub fn request_counts(recording: &dyn Recording) -> RequestCounts {
    let sent: Vec<&Operation> = completed(recording).collect();
    let received = received(recording);
    let n_answered = |requests: &[&Operation]| requests.iter().filter(|request| request.outcome.is_answer()).count();
    RequestCounts {
        n_asked: sent.len(),
        n_answered: n_answered(&sent),
        n_received: received.len(),
        n_received_answered: n_answered(&received),
    }
}

fn completed(recording: &dyn Recording) -> impl Iterator<Item = &Operation> {
    recording.operations().iter().filter(|request| request.outcome != Outcome::Pending)
}

/// Returns the requests that reached a replica which did not crash before the operation ended.
fn received(recording: &dyn Recording) -> Vec<&Operation> {
    let crashes: Vec<(u8, Tick)> = recording.events().iter().filter_map(|event| as_crash(recording, event)).collect();
    let has_crashed = |request: &Operation, from: Tick| {
        let during = from..=request.returned.unwrap_or_else(|| recording.end());
        crashes.iter().any(|(replica, at)| *replica == request.replica && during.contains(at))
    };
    completed(recording).filter(|request| request.received.is_some_and(|from| !has_crashed(request, from))).collect()
}

/// Returns the replica and time if the event is a crash.
fn as_crash(recording: &dyn Recording, event: &Event) -> Option<(u8, Tick)> {
    let EventKind::Step(step) = event.kind else { return None };
    match recording.steps()[usize::from(step)].action {
        Action::Crash(replica) => Some((replica, event.at)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_history::{format_verdict, parse_history};
    use super::*;
    use crate::sim::scenario::{Step, parse_steps};
    use crate::sim::trace::MessageRecord;
    use crate::units::ids::MessageId;
    use expect_test::{Expect, expect};

    /// A recording with only a history and crashes.
    struct FakeRecording {
        operations: Vec<Operation>,
        steps: Vec<Step>,
        events: Vec<Event>,
    }

    impl Recording for FakeRecording {
        fn events(&self) -> &[Event] {
            &self.events
        }
        fn messages(&self) -> &[MessageRecord] {
            &[]
        }
        fn operations(&self) -> &[Operation] {
            &self.operations
        }
        fn steps(&self) -> &[Step] {
            &self.steps
        }
        fn n_replicas(&self) -> u8 {
            3
        }
        fn n_clients(&self) -> u8 {
            3
        }
        fn end(&self) -> Tick {
            Tick(9_000)
        }
        fn is_cut_short(&self) -> bool {
            false
        }
        fn label(&self, _: MessageId) -> String {
            String::new()
        }
        fn sentence(&self, _: &Event) -> String {
            String::new()
        }
        fn fingerprint(&self) -> String {
            String::new()
        }
    }

    /// Checks a history in which client i uses replica i. Every request arrives after 0.5 ms, except those indexed by
    /// `lost`.
    fn assert_verdict(text: &str, steps: &str, lost: &[usize], expect: Expect) {
        let mut operations = parse_history(text);
        for (index, request) in operations.iter_mut().enumerate() {
            request.received = Some(request.invoked + Tick(500)).filter(|_| !lost.contains(&index));
        }
        let steps = parse_steps(steps).0;
        let events = steps.iter().zip(0..).map(|(step, index)| Event { at: step.at, kind: EventKind::Step(index) });
        let recording = FakeRecording { operations, events: events.collect(), steps };
        let RequestCounts { n_asked, n_answered, n_received, n_received_answered } = request_counts(&recording);
        let counts = format!("{n_answered} of {n_asked} asked, {n_received_answered} of {n_received} received");
        expect.assert_eq(&format!("{}\n{counts}", format_verdict(text, |_| check(&recording))));
    }

    #[test]
    fn done_and_declined_count_as_served_but_refused_does_not() {
        assert_verdict(
            "c0 write b=1 @1..2 done; c1 withdraw b=9 @3..4 declined 1; c2 read b @3..5 refused; \
             c0 read b @4..6 failed; c1 read b @5..8 timed out",
            "",
            &[],
            expect![[r#"
                5 [o2] c2 read b at 3 reached a replica that stayed up, and was not answered: refused: 1 of 2 answers
                6 [o3] c0 read b at 4 reached a replica that stayed up, and was not answered: failed: 1 of 2 answers
                8 [o4] c1 read b at 5 reached a replica that stayed up, and was not answered: timed out
                5 judged
                2 of 5 asked, 2 of 5 received"#]],
        );
    }

    #[test]
    fn a_request_that_never_arrived_is_not_counted() {
        assert_verdict(
            "c0 read x @1..8 timed out",
            "",
            &[0],
            expect![[r#"
            0 judged
            0 of 1 asked, 0 of 0 received"#]],
        );
    }

    #[test]
    fn a_request_whose_replica_crashed_is_not_counted() {
        let text = "c0 read x @1..8 timed out; c1 read x @1..8 timed out; c2 read x @1..4 timed out";
        assert_verdict(
            text,
            "3 crash r0; 0.5 crash r1; 1 restart r1; 5 crash r2",
            &[],
            expect![[r#"
                4 [o2] c2 read x at 1 reached a replica that stayed up, and was not answered: timed out
                8 [o1] c1 read x at 1 reached a replica that stayed up, and was not answered: timed out
                2 judged
                0 of 3 asked, 0 of 2 received"#]],
        );
    }

    #[test]
    fn a_pending_request_is_not_counted() {
        assert_verdict(
            "c0 read x @1..; c1 read x @1..2 nothing",
            "",
            &[],
            expect![[r#"
            1 judged
            1 of 1 asked, 1 of 1 received"#]],
        );
    }
}

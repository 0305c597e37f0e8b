//! Split-brain check: two replicas never acknowledge writes as leaders at the same time.
//!
//! Overlapping leadership intervals are harmless in themselves. A partitioned leader may not know yet that it has been
//! replaced, which is unavoidable when messages take time. It becomes a *split brain* once both leaders acknowledge a
//! write during the overlap: there are then two write orders, and one will have to be discarded. The usual remedy is
//! fencing with terms (Kleppmann, "How to do distributed locking", 2016).
//!
//! The acknowledging replica is the sender of the response message.

use super::{Property, Verdict, Violation, ViolationKind};
use crate::analysis::leadership::{LeadershipInterval, leadership_intervals_in};
use crate::sim::history::Operation;
use crate::sim::trace::{EventKind, Recording};
use crate::units::ids::Endpoint;
use crate::units::tick::Tick;

/// An acknowledged write.
struct Ack<'a> {
    write: &'a Operation,
    replica: u8,
    /// Time at which the response was sent.
    at: Tick,
}

impl Ack<'_> {
    fn is_during(&self, interval: &LeadershipInterval) -> bool {
        self.replica == interval.replica && interval.is_at(self.at)
    }
}

/// Checks every write that a leader acknowledged. The witnesses for two overlapping leaders are the first write of each
/// during the overlap.
pub fn check(recording: &dyn Recording) -> Verdict {
    check_in(recording)
}

/// Like [`check`], without a trait object, which links every method of [`Recording`].
pub(crate) fn check_in(recording: &(impl Recording + ?Sized)) -> Verdict {
    let intervals = leadership_intervals_in(recording);
    let acks = acks(recording);

    let mut found = Vec::new();
    for (i, right) in intervals.iter().enumerate() {
        for left in intervals[..i].iter().filter(|left| left.replica != right.replica && left.overlaps(right)) {
            found.extend(violation(&acks, left, right));
        }
    }

    let n_checked = acks.iter().filter(|ack| intervals.iter().any(|interval| ack.is_during(interval))).count();
    Verdict::new(Property::OneLeader, n_checked, found)
}

/// Returns a violation if each of two leaders acknowledged a write while the other led.
fn violation(acks: &[Ack<'_>], left: &LeadershipInterval, right: &LeadershipInterval) -> Option<Violation> {
    let one = acks.iter().find(|ack| ack.is_during(left) && right.is_at(ack.at))?;
    let other = acks.iter().find(|ack| ack.is_during(right) && left.is_at(ack.at))?;
    Some(Violation {
        at: one.write.returned.max(other.write.returned).unwrap_or_default(),
        operations: vec![one.write.id, other.write.id],
        kind: ViolationKind::TwoLeaders { left: one.replica, right: other.replica },
    })
}

/// Returns the acknowledged writes in response order. The delivery that completes an operation immediately precedes its
/// `Returned` event in the trace.
fn acks(recording: &(impl Recording + ?Sized)) -> Vec<Ack<'_>> {
    let mut acks = Vec::new();
    for pair in recording.events().windows(2) {
        let (EventKind::Delivered(message), EventKind::Returned(op)) = (pair[0].kind, pair[1].kind) else { continue };
        let record = recording.message_record(message);
        let write = &recording.operations()[op.0 as usize];
        if let (Endpoint::Replica(replica), Endpoint::Client(_)) = (record.from, record.to)
            && write.command.is_write()
            && write.outcome.is_done()
        {
            acks.push(Ack { write, replica, at: record.sent });
        }
    }
    acks
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols::single_leader::{Failover, SingleLeader};
    use crate::sim::scenario::{ms, parse_steps};
    use crate::sim::world::{Setup, run};
    use expect_test::{Expect, expect};

    /// Checks a run of three replicas with a ping every 20 ms and a failure timeout of 30 ms.
    fn assert_verdict(acks: u8, fencing: bool, steps: &str, expect: Expect) {
        let (ping, timeout) = (Tick(20_000), Tick(30_000));
        let failover = Failover { ping, timeout, majority: true, fencing, startup: Tick::ZERO };
        let protocol = SingleLeader { acks, failover: Some(failover), ..SingleLeader::new(3) };
        let client_timeout = Tick(50_000);
        let setup = Setup { n_clients: 3, client_timeout, steps: parse_steps(steps).0, ..Setup::default() };
        let trace = run(&protocol, &setup).trace;
        let verdict = check(&trace);
        let mut text = String::new();
        for violation in &verdict.violations {
            text += &format!("{} {}\n", ms(violation.at), violation.sentence(&trace.operations));
        }
        expect.assert_eq(&format!("{text}{} judged", verdict.n_checked));
    }

    const PARTITION: &str =
        "1 write c0 r0 x=1; 5 partition r0 c0 | r1 r2 c1 c2; 6 write c0 r0 x=2; 100 write c1 r1 x=3;";

    #[test]
    fn consecutive_leaders_are_not_a_split_brain() {
        assert_verdict(
            0,
            true,
            "1 write c0 r0 x=1; 5 crash r0; 100 write c1 r1 x=2; 110 write c0 r1 x=3",
            expect!["3 judged"],
        );
    }

    #[test]
    fn an_idle_stale_leader_is_not_a_split_brain() {
        assert_verdict(0, true, PARTITION, expect!["3 judged"]);
    }

    #[test]
    fn two_leaders_acknowledging_writes_are_a_split_brain() {
        let steps = format!("{PARTITION} 101 write c0 r0 x=4; 102 write c0 r0 x=5");
        assert_verdict(
            0,
            true,
            &steps,
            expect![[r#"
                103 c0 write x=4 at 101 was acknowledged by r0, and c1 write x=3 at 100 by r1, while both led
                5 judged"#]],
        );
    }

    #[test]
    fn synchronous_replication_stops_an_isolated_leader() {
        let steps = format!("{PARTITION} 101 write c0 r0 x=4; 120 heal; 200 write c0 r0 x=5");
        assert_verdict(1, true, &steps, expect!["3 judged"]);
    }

    #[test]
    fn without_fencing_both_leaders_continue_after_the_heal() {
        let steps = format!("{PARTITION} 120 heal; 200 write c0 r0 x=5; 201 write c2 r2 x=6");
        assert_verdict(
            1,
            false,
            &steps,
            expect![[r#"
            204 c0 write x=5 at 200 was acknowledged by r0, and c1 write x=3 at 100 by r1, while both led
            4 judged"#]],
        );
    }
}

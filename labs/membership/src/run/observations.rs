//! What a run shows about its failure detector: detected crashes, and false positives with their causes.

use std::collections::BTreeSet;

use faultline_lab_kit::cluster::{Band, ClientResult, OpStatus, Participant, participant_name};
use faultline_model::protocols::membership::{CrashDetection, MembershipViews, State, StateChange};
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::sim::trace::{DeliveryStatus, MessageRecord};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;

use crate::settings::DetectorKind;

/// What a watcher concludes about a server, from the mildest to the gravest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum WatchVerdict {
    Alive,
    /// It is silent, but the timeout has not run out.
    Suspected,
    /// Declared dead after it had crashed.
    Dead,
    /// Declared dead while it was running.
    FalsePositive,
}

/// A mark of the history chart with its explanation.
pub type Mark = (ClientResult, String);

/// Returns a server's name.
pub fn name(server: u8) -> &'static str {
    participant_name(Participant::Server(server))
}

/// A server's crash or restart, or the start of the run.
pub struct Transition {
    pub at: Tick,
    /// Whether the server is down from then on.
    pub is_down: bool,
}

/// Returns the last time up to `at` that `server` went down or came up.
pub fn last_transition(steps: &[Step], server: u8, at: Tick) -> Transition {
    let mut last = Transition { at: Tick::ZERO, is_down: false };
    for step in steps.iter().filter(|step| step.at <= at) {
        let is_down = match step.action {
            Action::Crash(target) if target == server => true,
            Action::Restart(target) if target == server => false,
            _ => continue,
        };
        if is_down != last.is_down {
            last = Transition { at: step.at, is_down };
        }
    }
    last
}

/// Returns a history-chart band for each interval in which the same servers were down. The bands share a row, so they
/// must not overlap.
pub fn downtime_bands(steps: &[Step]) -> Vec<Band> {
    let (mut bands, mut down): (Vec<Band>, BTreeSet<u8>) = Default::default();
    for step in steps {
        let has_changed = match step.action {
            Action::Crash(server) => down.insert(server),
            Action::Restart(server) => down.remove(&server),
            _ => false,
        };
        if !has_changed {
            continue;
        }
        if let Some(last) = bands.last_mut() {
            last.to.get_or_insert(step.at);
        }
        if !down.is_empty() {
            let text = down.iter().map(|server| name(*server)).collect::<Vec<_>>().join(", ");
            bands.push(Band { row: 0, from: step.at, to: None, text, short_text: None, is_fault: true });
        }
    }
    bands
}

/// Returns a mark for each crash that all servers have detected, and for each false positive.
pub fn marks(views: &MembershipViews, detector: DetectorKind, messages: &[MessageRecord], steps: &[Step]) -> Vec<Mark> {
    let mut all: Vec<Mark> = views.crashes.iter().filter_map(detection_by_all).collect();

    // Only the first accusation is marked, until all servers consider the accused alive again.
    let mut accusers_by_server = vec![0_u32; usize::from(views.n)];
    for change @ &StateChange { at, replica, about, state, .. } in &views.changes {
        let accusers = &mut accusers_by_server[usize::from(about)];
        if state != State::Dead {
            *accusers &= !(1 << replica);
            continue;
        }

        if *accusers == 0 && !last_transition(steps, about, at).is_down {
            all.push(match detector {
                DetectorKind::Swim => false_positive(change, "it did not refute the suspicion in time"),
                _ => false_positive(change, &cause(change, messages, steps)),
            });
        }
        *accusers |= 1 << replica;
    }
    all
}

fn detection_by_all(crash: &CrashDetection) -> Option<Mark> {
    // There is nothing to detect if all had already declared the server dead.
    let known = crash.known.filter(|known| *known > crash.at)?;
    let [first, last] = [crash.declared.unwrap_or(known), known].map(|at| (at - crash.at).0 / 1_000);
    let who = name(crash.replica);
    let sentence = if crash.declared == Some(crash.at) {
        format!("{who} crashed. Some had already declared it dead, and the last did after {last} ms.")
    } else {
        format!("{who} crashed. The first server declared it dead after {first} ms, and the last after {last} ms.")
    };
    Some(detection(crash.at, known, sentence))
}

/// Returns the mark of a crash at `crashed` that was detected at `detected`.
pub fn detection(crashed: Tick, detected: Tick, sentence: String) -> Mark {
    mark(1, (crashed, detected), OpStatus::Ok, Some(((detected - crashed).0 / 1_000) as i64), sentence)
}

/// Returns the mark of a running server that was declared dead, and why it was.
pub fn false_positive(change: &StateChange, cause: &str) -> Mark {
    let sentence =
        format!("{} is running, but {} has declared it dead: {cause}.", name(change.about), name(change.replica));
    mark(2, (change.at, change.at), OpStatus::Anomaly, None, sentence)
}

fn mark(row: u8, (invoked, returned): (Tick, Tick), status: OpStatus, value: Option<i64>, sentence: String) -> Mark {
    let result = ClientResult {
        row,
        is_read: false,
        invoked,
        returned,
        status,
        values: [value, None],
        wait: None,
        lost_at: None,
        has_refusal: false,
        goes_back: false,
        origin: None,
        caption: sentence.trim_end_matches('.').to_owned(),
    };
    (result, sentence)
}

/// The cause of a false positive whose heartbeats were delayed rather than lost.
pub const LATE: &str = "its heartbeats are late, but still on their way";

/// Explains why an observer declared a running server dead. `heartbeats` holds the run's messages in the order sent.
pub fn cause(change: &StateChange, heartbeats: &[MessageRecord], steps: &[Step]) -> String {
    debug_assert_eq!(change.state, State::Dead);
    let server_to_observer = (Endpoint::Replica(change.about), Endpoint::Replica(change.replica));
    let sent = &heartbeats[..heartbeats.partition_point(|record| record.sent <= change.at)];

    // Go back to the last heartbeat that had arrived.
    let mut missing = Vec::new();
    let mut last_heard_sent = Tick::ZERO;
    for record in sent.iter().rev().filter(|record| (record.from, record.to) == server_to_observer) {
        if record.status == DeliveryStatus::Delivered && record.ended.is_some_and(|ended| ended <= change.at) {
            last_heard_sent = record.sent;
            break;
        }
        missing.push(record);
    }

    // Only heartbeats that should have arrived by now count as lost.
    let overdue = || missing.iter().filter(|record| record.due <= change.at);
    if overdue().any(|record| record.status == DeliveryStatus::Partitioned) {
        return "its heartbeats were lost at the cut link".to_owned();
    }
    if last_transition(steps, change.about, change.at).at > last_heard_sent {
        return "it restarted too recently for a heartbeat to arrive".to_owned();
    }
    if overdue().any(|record| record.was_held) {
        return LATE.to_owned();
    }

    match overdue().filter(|record| matches!(record.status, DeliveryStatus::Lost | DeliveryStatus::Dropped)).count() {
        0 if missing.is_empty() => "the timeout ran out before its next heartbeat was sent".to_owned(),
        0 => LATE.to_owned(),
        1 => "one lost heartbeat was enough".to_owned(),
        n => format!("{n} heartbeats in a row were lost"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_that_are_down_together_share_a_band() {
        let actions = [Action::Crash(0), Action::Crash(3), Action::Restart(0), Action::Restart(3), Action::Crash(1)];
        let steps: Vec<Step> = (1..).zip(actions).map(|(at, action)| Step::once(Tick(at), action)).collect();
        let bands = downtime_bands(&steps);
        let spans: Vec<_> =
            bands.iter().map(|band| (band.text.as_str(), band.from.0, band.to.map(|to| to.0))).collect();
        assert_eq!(spans, [("A", 1, Some(2)), ("A, D", 2, Some(3)), ("D", 3, Some(4)), ("B", 5, None)]);
    }
}

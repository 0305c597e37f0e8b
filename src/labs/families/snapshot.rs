//! State of one replication strategy at an instant: each client's latest request and each replica's stored values.

use faultline_model::checks::Property;
use faultline_model::history::Operation;
use faultline_model::ids::{Endpoint, OpId};
use faultline_model::protocol::StoredValue;
use faultline_model::tick::Tick;

use super::settings::SITES;
use super::strings;
use crate::lab_kit::sim::panels::stored_lines;
use crate::lab_kit::sim::system::System;
use crate::viz::fault_state::ClusterState;
use crate::viz::replay_cluster::{speech, stale_lines};

/// State of all data centres at one instant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Snapshot {
    pub sites: Vec<Site>,
}

/// A data centre: one replica and its client.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Site {
    /// The local client that made the latest request.
    pub client: u8,
    pub request: Option<RequestView>,
    pub server: Server,
}

/// A client's latest request, or its lost write.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestView {
    pub from: Tick,
    /// Time of the response or of the client's timeout. `None` while the request is pending.
    pub until: Option<Tick>,
    pub status: RequestStatus,
    /// `Write x=2`, `Saved x=2`, `x=2 is lost`.
    pub label: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestStatus {
    Pending,
    Ok,
    /// Failed or timed out.
    Failed,
    /// A stale read or a lost write.
    Anomaly,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Server {
    pub is_up: bool,
    pub leads: bool,
    pub is_slow: bool,
    /// The servers that it cannot reach.
    pub unreachable: Vec<u8>,
    pub values: Vec<ValueView>,
}

/// A value stored on a replica.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ValueView {
    /// The value's label: `x=2`, or just `2` if the run has only one key.
    pub text: String,
    /// Whether another replica has a newer value.
    pub is_stale: bool,
}

impl RequestView {
    /// Returns how long the request has taken by time `at`.
    pub fn waited(&self, at: Tick) -> Tick {
        Tick(self.until.unwrap_or(at).0.min(at.0).saturating_sub(self.from.0))
    }
}

impl Snapshot {
    pub fn new(system: &System, at: Tick) -> Snapshot {
        let (recording, state) = (system.index.recording(), ClusterState::from_index(&system.index, at));
        let stored = (system.stored_at)(at);
        // Hints are stored for another replica and do not serve reads.
        let served = |(values, is_up): &(Vec<StoredValue>, bool)| {
            (values.iter().filter(|value| !value.is_hint).cloned().collect(), *is_up)
        };
        let lines = stored_lines(&stored.iter().map(served).collect::<Vec<_>>());
        let stale = stale_lines(recording, &lines, at);
        let operations = recording.operations();
        let has_one_key = operations.iter().all(|operation| operation.key == operations[0].key);
        let value_view = |line: &String| {
            let value = line.split_once('=').filter(|_| has_one_key).map_or(line.as_str(), |(_, value)| value);
            ValueView { text: value.replace(['{', '}'], ""), is_stale: stale.contains(line) }
        };
        let server = |id: u8| {
            let replica = &state.replicas[usize::from(id)];
            let me = Endpoint::Replica(id);
            let is_partitioned = |other: &u8| {
                let other = Endpoint::Replica(*other);
                state.is_cut(me, other) || state.is_cut(other, me)
            };
            Server {
                is_up: replica.is_up,
                leads: replica.is_up && replica.term.is_some(),
                is_slow: replica.slow > Tick::ZERO,
                unreachable: (0..SITES).filter(|other| *other != id).filter(is_partitioned).collect(),
                values: lines[usize::from(id)].iter().map(value_view).collect(),
            }
        };
        let site = |id: u8| {
            let last = latest_request(system, &stored, id, at);
            let request = last.map(|operation| request_view(system, &stored, operation, at));
            Site { client: last.map_or(id, |operation| operation.client), request, server: server(id) }
        };
        Snapshot { sites: (0..SITES).map(site).collect() }
    }
}

/// Returns a site's latest lost write, or else its latest request.
fn latest_request<'a>(
    system: &'a System,
    stored: &[(Vec<StoredValue>, bool)],
    site: u8,
    at: Tick,
) -> Option<&'a Operation> {
    let operations = system.index.recording().operations().iter().rev();
    let site_operations =
        || operations.clone().filter(|operation| operation.client % SITES == site && operation.invoked <= at);
    site_operations().find(|operation| is_lost(system, stored, operation, at)).or_else(|| site_operations().next())
}

/// Returns whether an acknowledged write is lost: no running replica stores it, and the checker found that none will
/// again.
fn is_lost(system: &System, stored: &[(Vec<StoredValue>, bool)], write: &Operation, at: Tick) -> bool {
    let has_returned = write.returned.is_some_and(|returned| returned <= at);
    has_returned && !is_stored(stored, write.id) && has_violated(system, Property::NoAckedWriteLost, write.id)
}

fn is_stored(stored: &[(Vec<StoredValue>, bool)], write: OpId) -> bool {
    stored.iter().any(|(values, is_up)| *is_up && values.iter().any(|value| value.write == write))
}

/// Returns whether an operation violated `property`. Always false until the run has been checked.
fn has_violated(system: &System, property: Property, op: OpId) -> bool {
    let violations =
        system.experiment.cached_verdict(property).map_or(&[][..], |verdict| verdict.violations.as_slice());
    violations.iter().any(|violation| violation.operations.first() == Some(&op))
}

fn request_view(system: &System, stored: &[(Vec<StoredValue>, bool)], operation: &Operation, at: Tick) -> RequestView {
    let Operation { id, invoked: from, .. } = *operation;
    let until = operation.returned.filter(|returned| *returned <= at);
    let utterance = speech(operation, until.is_some());
    let (status, label) = match until {
        None => (RequestStatus::Pending, utterance),
        Some(_) if !operation.outcome.is_answer() => (RequestStatus::Failed, utterance),
        Some(_) if is_lost(system, stored, operation, at) => (RequestStatus::Anomaly, strings::lost(operation)),
        Some(_) if has_violated(system, Property::NoStaleRead, id) => {
            (RequestStatus::Anomaly, strings::stale(&utterance))
        }
        Some(_) => (RequestStatus::Ok, replaced(system, stored, operation).unwrap_or(utterance)),
    };
    RequestView { from, until, status, label }
}

/// Describes a write that a later write superseded, in an order on which all replicas agree.
fn replaced(system: &System, stored: &[(Vec<StoredValue>, bool)], write: &Operation) -> Option<String> {
    // Until the run has been checked, a superseded write cannot be told from a lost one.
    system.experiment.cached_verdict(Property::NoAckedWriteLost)?;
    if !write.action.is_write() || is_stored(stored, write.id) {
        return None;
    }
    let up = stored.iter().filter(|(_, is_up)| *is_up).flat_map(|(values, _)| values);
    let newest = up.filter(|value| value.key == write.key && !value.is_hint).max_by_key(|it| it.write.0)?;
    Some(strings::replaced(write, &newest.value))
}

#[cfg(test)]
mod tests {
    use super::super::run::FamiliesRun;
    use super::super::settings::FamiliesConfig;
    use super::*;
    use crate::lab_kit::setting::Config;

    /// Returns the clients' labels at the end of a run, one line per strategy.
    fn final_labels(query: &str) -> Vec<String> {
        let config = FamiliesConfig::from_query(&crate::platform::query::encode_query(query)).0;
        let systems = FamiliesRun::compute(&config).systems(&config);
        let line = |system: &System| {
            system.experiment.verdicts();
            let snapshot = Snapshot::new(system, system.index.end());
            let clients = snapshot.sites.iter().map(|site| match &site.request {
                Some(request) => format!("{} ms {}", request.waited(Tick(u64::MAX)).0 / 1_000, request.label),
                None => "-".to_owned(),
            });
            clients.collect::<Vec<_>>().join("; ")
        };
        systems.iter().map(line).collect()
    }

    #[test]
    fn concurrent_writes_are_lost_without_a_single_leader() {
        let expected = [
            "84 ms x=2, then 3; -; 165 ms Saved x=3",
            "2 ms x=2 is lost; -; 2 ms Saved x=3",
            "84 ms x=2 is lost; -; 84 ms Saved x=3",
        ];
        assert_eq!(final_labels("do=0 write c0 x=2;0 write c2 x=3"), expected);
    }

    #[test]
    fn single_leader_is_unavailable_while_its_leader_is_down() {
        let expected = ["-; 490 ms No answer; 490 ms No answer", "-; 2 ms Saved x=2; 2 ms Saved y=3"];
        assert_eq!(final_labels("do=0 crash r0;10 write c1 x=2;10 write c2 y=3")[..2], expected);
    }
}

//! State of one replication strategy at an instant: each client's latest request and each replica's stored values.

use faultline_model::checks::Property;
use faultline_model::history::Operation;
use faultline_model::ids::{Endpoint, OpId};
use faultline_model::protocol::StoredValue;
use faultline_model::tick::Tick;

use super::settings::SITES;
use super::strings;
use crate::lab_kit::sim::panels::stored_lines;
use crate::lab_kit::sim::replay::System;
use crate::viz::cluster::state::ClusterState;
use crate::viz::cluster::{speech, stale_lines};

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
    /// `x=2`; where a run has one key, `2`.
    pub text: String,
    /// Whether another server has a newer one.
    pub is_old: bool,
}

impl RequestView {
    /// How long it has taken up to a time.
    pub fn waited(&self, at: Tick) -> Tick {
        Tick(self.until.unwrap_or(at).0.min(at.0).saturating_sub(self.from.0))
    }
}

impl Snapshot {
    pub fn new(system: &System, at: Tick) -> Snapshot {
        let (recording, state) = (system.index.recording(), ClusterState::from_index(&system.index, at));
        let holdings = (system.stored_at)(at);
        // Hints are stored for another replica and do not serve reads.
        let served = |(held, is_up): &(Vec<StoredValue>, bool)| {
            (held.iter().filter(|holding| !holding.is_hint).cloned().collect(), *is_up)
        };
        let lines = stored_lines(&holdings.iter().map(served).collect::<Vec<_>>());
        let old = stale_lines(recording, &lines, at);
        let operations = recording.operations();
        let has_one_key = operations.iter().all(|operation| operation.key == operations[0].key);
        let held = |line: &String| {
            let value = line.split_once('=').filter(|_| has_one_key).map_or(line.as_str(), |(_, value)| value);
            ValueView { text: value.replace(['{', '}'], ""), is_old: old.contains(line) }
        };
        let server = |id: u8| {
            let own = &state.replicas[usize::from(id)];
            let me = Endpoint::Replica(id);
            let is_cut = |other: &u8| {
                let other = Endpoint::Replica(*other);
                state.is_cut(me, other) || state.is_cut(other, me)
            };
            Server {
                is_up: own.is_up,
                leads: own.is_up && own.term.is_some(),
                is_slow: own.slow > Tick::ZERO,
                unreachable: (0..SITES).filter(|other| *other != id).filter(is_cut).collect(),
                values: lines[usize::from(id)].iter().map(held).collect(),
            }
        };
        let site = |id: u8| {
            let last = latest_request(system, &holdings, id, at);
            let request = last.map(|operation| request_view(system, &holdings, operation, at));
            Site { client: last.map_or(id, |operation| operation.client), request, server: server(id) }
        };
        Snapshot { sites: (0..SITES).map(site).collect() }
    }
}

/// Returns a site's latest lost write, or else its latest request.
fn latest_request<'a>(
    system: &'a System,
    held: &[(Vec<StoredValue>, bool)],
    site: u8,
    at: Tick,
) -> Option<&'a Operation> {
    let operations = system.index.recording().operations().iter().rev();
    let own = || operations.clone().filter(|operation| operation.client % SITES == site && operation.invoked <= at);
    own().find(|operation| is_lost(system, held, operation, at)).or_else(|| own().next())
}

/// Whether a write was confirmed, and no server that is up has it any more or will have it again.
fn is_lost(system: &System, held: &[(Vec<StoredValue>, bool)], write: &Operation, at: Tick) -> bool {
    let is_told = write.returned.is_some_and(|returned| returned <= at);
    is_told && !is_held(held, write.id) && has_violated(system, Property::NoAckedWriteLost, write.id)
}

fn is_held(held: &[(Vec<StoredValue>, bool)], write: OpId) -> bool {
    held.iter().any(|(holdings, is_up)| *is_up && holdings.iter().any(|holding| holding.write == write))
}

/// Returns whether an operation violated `property`. Always false until the run has been checked.
fn has_violated(system: &System, property: Property, op: OpId) -> bool {
    let violations =
        system.experiment.cached_verdict(property).map_or(&[][..], |verdict| verdict.violations.as_slice());
    violations.iter().any(|violation| violation.operations.first() == Some(&op))
}

fn request_view(system: &System, held: &[(Vec<StoredValue>, bool)], operation: &Operation, at: Tick) -> RequestView {
    let Operation { id, invoked: from, .. } = *operation;
    let until = operation.returned.filter(|returned| *returned <= at);
    let utterance = speech(operation, until.is_some());
    let (status, label) = match until {
        None => (RequestStatus::Pending, utterance),
        Some(_) if !operation.outcome.is_answer() => (RequestStatus::Failed, utterance),
        Some(_) if is_lost(system, held, operation, at) => (RequestStatus::Anomaly, strings::lost(operation)),
        Some(_) if has_violated(system, Property::NoStaleRead, id) => {
            (RequestStatus::Anomaly, strings::stale(&utterance))
        }
        Some(_) => (RequestStatus::Ok, replaced(system, held, operation).unwrap_or(utterance)),
    };
    RequestView { from, until, status, label }
}

/// Describes a write that a later write superseded, in an order on which all replicas agree.
fn replaced(system: &System, held: &[(Vec<StoredValue>, bool)], write: &Operation) -> Option<String> {
    // Until the run has been checked, a superseded write cannot be told from a lost one.
    system.experiment.cached_verdict(Property::NoAckedWriteLost)?;
    if !write.action.is_write() || is_held(held, write.id) {
        return None;
    }
    let up = held.iter().filter(|(_, is_up)| *is_up).flat_map(|(holdings, _)| holdings);
    let newest = up.filter(|holding| holding.key == write.key && !holding.is_hint).max_by_key(|it| it.write.0)?;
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
            let people = snapshot.sites.iter().map(|site| match &site.request {
                Some(request) => format!("{} ms {}", request.waited(Tick(u64::MAX)).0 / 1_000, request.label),
                None => "-".to_owned(),
            });
            people.collect::<Vec<_>>().join("; ")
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

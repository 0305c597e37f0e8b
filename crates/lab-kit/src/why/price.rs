//! What a change costs in the run that it was tried in.

use faultline_model::analysis::explain::{Anomaly, AnomalyKind, Fact, Miss, Reason, RunFacts};
use faultline_model::sim::history::Operation;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_platform::format::join_words;
use faultline_viz::wording::{Wording, agreeing};

/// The fewest requests in a row that show that a client is stuck.
const N_IN_A_ROW: usize = 2;

/// The fault that stands in a client's way.
enum Obstacle {
    Cut,
    Partition,
    /// This set of servers is down.
    Down(u32),
    Several,
}

/// Words the anomalies that a change has brought, as a clause. `wording` is that of the changed run.
pub fn harm(wording: &Wording, anomalies: &[Anomaly]) -> Option<String> {
    let mut clauses = Vec::new();
    for kind in AnomalyKind::ALL {
        let of_kind: Vec<&Anomaly> = anomalies.iter().filter(|anomaly| anomaly.kind == kind).collect();
        match lasting(wording, &of_kind) {
            Some(clause) => clauses.push(clause),
            None => clauses.extend(counted(kind, &of_kind)),
        }
    }
    (!clauses.is_empty()).then(|| join_words(&clauses, "and"))
}

/// Words anomalies of one kind, if they hit every such request of one client for as long as a fault lasts.
fn lasting(wording: &Wording, anomalies: &[&Anomaly]) -> Option<String> {
    let facts = wording.facts;
    let first = facts.operation(anomalies.first()?.op);
    let symptom = match anomalies[0].kind {
        AnomalyKind::FailedWrite => "cannot save",
        AnomalyKind::FailedRead => "cannot read",
        AnomalyKind::StaleRead => "gets old values",
        _ => return None,
    };

    let (obstacle, repaired_at) = obstacle(facts, anomalies[0])?;
    let is_alike =
        |other: &Operation| other.client == first.client && other.command.is_write() == first.command.is_write();
    let has_ended = |other: &Operation| other.returned.is_some_and(|at| at <= repaired_at);
    let later = &facts.operations()[first.id.0 as usize..];
    let requests: Vec<&Operation> = later.iter().filter(|other| is_alike(other) && has_ended(other)).collect();

    let is_hit = |request: &&Operation| anomalies.iter().any(|anomaly| anomaly.op == request.id);
    let is_only_victim = anomalies.iter().all(|anomaly| facts.operation(anomaly.op).client == first.client);
    if requests.len() < N_IN_A_ROW || !requests.iter().all(is_hit) || !is_only_victim {
        return None;
    }

    let client = wording.names.name(Endpoint::Client(first.client));
    let duration = match obstacle {
        Obstacle::Cut => "the cut lasts".to_owned(),
        Obstacle::Partition => "the partition lasts".to_owned(),
        Obstacle::Down(servers) => format!("{} {} down", wording.servers(servers), agreeing(servers, ["is", "are"])),
        Obstacle::Several => "the faults last".to_owned(),
    };
    Some(format!("{client} {symptom} while {duration}"))
}

/// Returns the fault that an anomaly's explanation cites, and when it ends.
fn obstacle(facts: &RunFacts, anomaly: &Anomaly) -> Option<(Obstacle, Tick)> {
    let moments = facts.moments(anomaly);
    let (misses, repaired_at) = moments.iter().find_map(|moment| match &moment.fact {
        Fact::Missed(misses) => Some((misses, moment.repaired_at)),
        _ => None,
    })?;

    let of_miss = |miss: &Miss| match miss.reason {
        Reason::Cut(_) => Some(Obstacle::Cut),
        Reason::Partition => Some(Obstacle::Partition),
        Reason::Down if !miss.is_reply => Some(Obstacle::Down(miss.servers)),
        _ => None,
    };
    let obstacle = misses.iter().filter_map(of_miss).reduce(|_, _| Obstacle::Several)?;
    Some((obstacle, repaired_at.unwrap_or(Tick(u64::MAX))))
}

/// Counts anomalies of one kind, with refusals apart from timeouts.
fn counted(kind: AnomalyKind, anomalies: &[&Anomaly]) -> Vec<String> {
    let clause = |is_refused: bool| {
        let [one, many] = predicates(kind, is_refused);
        let n = anomalies.iter().filter(|anomaly| anomaly.is_refused == is_refused).count();
        (n > 0).then(|| format!("{n} {}", if n == 1 { one } else { many }))
    };
    [false, true].into_iter().filter_map(clause).collect()
}

fn predicates(kind: AnomalyKind, is_refused: bool) -> [&'static str; 2] {
    match (kind, is_refused) {
        (AnomalyKind::LostWrite, _) => ["write is lost", "writes are lost"],
        (AnomalyKind::TwoLeaders, _) => ["split brain occurs", "split brains occur"],
        (AnomalyKind::StaleRead, _) => ["read is stale", "reads are stale"],
        (AnomalyKind::NonMonotonicRead, _) => ["read goes back", "reads go back"],
        (AnomalyKind::Conflict, _) => ["read returns siblings", "reads return siblings"],
        (AnomalyKind::FailedWrite, true) => ["write is refused", "writes are refused"],
        (AnomalyKind::FailedWrite, false) => ["write times out", "writes time out"],
        (_, true) => ["read is refused", "reads are refused"],
        (_, false) => ["read times out", "reads time out"],
    }
}

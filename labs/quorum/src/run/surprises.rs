//! The anomalies at which Play pauses if the replicas have distances. The read-outs announce all the others.

use faultline_model::analysis::explain::{Anomaly, AnomalyKind, Fact, Reason, RunFacts};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::is_fault;

use super::prices::{Prices, Situation, Staleness};
use crate::settings::QuorumConfig;

/// How many anomalies after a fault are examined. One that it causes comes within a few rounds, even if
/// another move comes first.
const N_EXAMINED: usize = 8;
/// From this share on, one more stale read surprises nobody.
const USUAL_FROM: f64 = 0.5;

/// Returns the anomalies that a new fault has caused, and that the read-outs before it had not announced.
pub fn surprises(config: &QuorumConfig, facts: &RunFacts) -> Vec<Anomaly> {
    let steps = &config.scenario.steps;
    let anomalies = facts.anomalies();

    let mut found: Vec<&Anomaly> = Vec::new();
    for step in steps {
        // A run that a slider starts has its faults from time zero.
        if step.at == Tick::ZERO || !is_fault(&step.action) {
            continue;
        }
        let later = &anomalies[anomalies.partition_point(|anomaly| anomaly.at <= step.at)..];
        if later.is_empty() {
            continue;
        }

        let Some(before) = Situation::at(config, step.at - Tick::from_micros(1)) else { continue };
        let before = before.estimate();
        let examined = later.iter().take(N_EXAMINED);
        found.extend(examined.filter(|anomaly| !is_announced(anomaly, &before) && is_due_to_fault(anomaly, facts)));
    }
    // Two faults can share an anomaly.
    anomalies.iter().filter(|anomaly| found.contains(anomaly)).copied().collect()
}

fn is_announced(anomaly: &Anomaly, prices: &Prices) -> bool {
    match anomaly.kind {
        AnomalyKind::StaleRead => matches!(prices.staleness, Staleness::Share(share) if share >= USUAL_FROM),
        AnomalyKind::FailedWrite => prices.write_wait.is_none(),
        AnomalyKind::FailedRead => prices.read_wait.is_none(),
        _ => false,
    }
}

/// Returns `false` for a read that has only overtaken its write.
fn is_due_to_fault(anomaly: &Anomaly, facts: &RunFacts) -> bool {
    if anomaly.kind.is_failure() {
        return true;
    }
    facts.moments(anomaly).iter().any(|moment| match &moment.fact {
        Fact::Missed(misses) => misses.iter().any(|miss| miss.reason != Reason::Late),
        _ => false,
    })
}

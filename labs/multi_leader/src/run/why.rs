//! The changes that "Why?" tries in the multi-leader lab.

use std::rc::Rc;

use faultline_lab_kit::cluster::live_facts;
use faultline_lab_kit::scenario::live_params::phases;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::why::{Case, Explained, Remedy, conflicts, timeouts};
use faultline_model::analysis::explain::{AnomalyKind, Fact, Replacement, RunFacts};
use faultline_model::protocols::multi_leader::Topology;
use faultline_model::sim::history::{Command, Value};
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;
use faultline_viz::names::Names;

use crate::settings::MultiConfig;

const ONE_AT_A_TIME: &str = "Two writes conflict only if the second is made before the first has reached its leader.";

const RELAYED: &str = "In a ring or a star, some writes pass through a third leader, which can hold them up.";
const DIRECT: &str = "If every leader sends to every other, no write waits for a third leader.";

impl Explained for MultiConfig {
    fn names_in_picture(&self) -> Names {
        Names(self.server_names())
    }

    fn facts(&self) -> Vec<Rc<RunFacts>> {
        live_facts(self).unwrap_or_else(|| vec![Rc::new(RunFacts::from_scenario(&self.protocol(), &self.setup()))])
    }

    fn remedies(&self, case: &Case) -> Vec<Remedy> {
        if case.anomaly.kind.is_failure() {
            return self.failure_remedies();
        }
        if case.anomaly.kind == AnomalyKind::Conflict {
            return vec![conflicts::last_write_wins("conflicts")];
        }

        let is_mergeable = |action: &Command| !matches!(action, Command::Read | Command::Write(Value::Number(_)));
        let can_merge = case.facts.operations().iter().any(|operation| is_mergeable(&operation.command));
        let mut remedies = conflicts::remedies(case, "conflicts", can_merge);
        if self.is_held_up(case) {
            let direct =
                Remedy::new("topology", "all", "All to all", DIRECT).meaning("Every leader sends to every other");
            remedies.push(direct.costing("there are more links, and updates can arrive out of order"));
        }
        if self.is_live() && case.has_conflict() {
            let later = Remedy::new("gap", "12ms", "Cleo writes later", ONE_AT_A_TIME);
            remedies.push(later.meaning("She waits 12\u{a0}ms after Ana").costing("the writers must never overlap"));
        }
        remedies
    }

    fn theorem(&self, case: &Case) -> Option<String> {
        let is_constant = phases(self).iter().all(|(_, phase)| phase.conflicts == self.conflicts);
        conflicts::theorem(case, self.conflicts).filter(|_| is_constant)
    }

    fn rule(&self, case: &Case) -> Option<&'static str> {
        conflicts::rule(case).or(match case.anomaly.kind {
            _ if self.is_held_up(case) => Some(RELAYED),
            AnomalyKind::Conflict => Some("Neither writer had read the other’s value, so the leaders keep both."),
            AnomalyKind::StaleRead | AnomalyKind::LostWrite if has_miss(case) => {
                Some("A leader acknowledges a write before any other server has it.")
            }
            _ => None,
        })
    }

    fn inherent_cause(&self, case: &Case) -> Option<String> {
        let Replacement::Timestamp { discard, .. } = case.replacement()? else { return None };
        let [kept, dropped] = [discard.kept, discard.dropped].map(|write| case.facts.operation(write).invoked);
        let gap = Tick(kept.0.abs_diff(dropped.0));

        let is_too_close = discard.is_concurrent && !self.is_live() && gap < self.wan_latency;
        let [gap, latency] = [gap, self.wan_latency].map(ms);
        is_too_close
            .then(|| format!("The writes were {gap}\u{a0}ms apart, and replication takes over {latency}\u{a0}ms."))
    }
}

impl MultiConfig {
    /// Returns the changes that might get a request to a leader, and its answer back.
    fn failure_remedies(&self) -> Vec<Remedy> {
        let mut remedies = vec![
            timeouts::other_server("home", "Ask the local leader", "A client uses another only if it is down"),
            timeouts::other_server("turns", "Ask in turn", "A client asks each leader in turn"),
        ];
        remedies.extend(timeouts::better_network(self.latency));
        remedies.push(timeouts::faster_network("between", "0ms", "The data centres are side by side"));
        remedies
    }

    /// Returns whether a read missed a write that has to pass through a third leader to reach the reader's data centre.
    fn is_held_up(&self, case: &Case) -> bool {
        let Some(write) = case.anomaly.witness.filter(|_| !self.is_live() && self.sites > 2) else { return false };
        let protocol = self.protocol();
        let [from, to] = [write, case.anomaly.op].map(|op| protocol.site_of(case.facts.operation(op).replica));
        let is_relayed = match self.topology {
            Topology::AllToAll => false,
            Topology::Ring => to != (from + 1) % self.sites,
            Topology::Star => from != 0 && to != 0,
        };
        case.anomaly.kind == AnomalyKind::StaleRead
            && from != to
            && is_relayed
            && has_miss(case)
            && case.replacement().is_none()
    }
}

fn has_miss(case: &Case) -> bool {
    case.fact_list().any(|fact| matches!(fact, Fact::Missed(_)))
}

//! "Why?" in the quorum lab: the rules that end its explanations, and the theorems behind its guarantees.

use std::rc::Rc;

use faultline_lab_kit::cluster::live_facts;
use faultline_lab_kit::scenario::live_params::phases;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::why::{Case, Explained, Remedy, Rerun, conflicts};
use faultline_model::analysis::explain::{Anomaly, AnomalyKind, Fact, RunFacts};
use faultline_model::protocols::leaderless::Repair;
use faultline_model::sim::history::Command;
use faultline_model::sim::scenario::Action;
use faultline_model::units::tick::Tick;

use super::remedies::{self, CAUSAL};
use super::surprises::surprises;
use crate::settings::QuorumConfig;
use crate::strings;

const NO_OVERLAP: &str = "R\u{a0}+\u{a0}W\u{a0}≤\u{a0}N, so a read can miss every replica that confirmed a write.";
const INCOMPLETE_WRITE: &str =
    "R\u{a0}+\u{a0}W\u{a0}>\u{a0}N covers only completed writes. One that timed out can come and go.";
const UNFINISHED_WRITE: &str =
    "R\u{a0}+\u{a0}W\u{a0}>\u{a0}N covers only completed writes. One in progress can come and go.";
const SLOPPY: &str = "A [sloppy quorum](term:sloppy-quorum) counts stand-ins, so R\u{a0}+\u{a0}W\u{a0}>\u{a0}N does not guarantee an overlap.";
const WRITTEN_BACK: &str = "With write-back, a read returns a value only once a write quorum has it. Every later read \
                            overlaps that quorum.";
const HEARS_ALL: &str =
    "When R\u{a0}=\u{a0}N, every read hears from every replica, so it sees all that an earlier read saw.";
const EARLIER_SETTINGS: &str = "That round began under the earlier settings.";
const CHANGED_QUORUMS: &str = "You changed the quorums after this write had begun. \
                               R\u{a0}+\u{a0}W\u{a0}>\u{a0}N covers only a write and a read under the same settings.";

impl Explained for QuorumConfig {
    fn facts(&self) -> Vec<Rc<RunFacts>> {
        live_facts(self).unwrap_or_else(|| vec![Rc::new(RunFacts::from_scenario(&self.protocol(), &self.setup()))])
    }

    fn horizon(&self) -> Tick {
        Tick(4 * self.timeout.0).max(Tick::from_millis(100))
    }

    fn lead_in(&self) -> Tick {
        Tick::from_millis(if self.distances.is_some() { 45 } else { 8 })
    }

    fn surprises(&self, facts: &RunFacts) -> Option<Vec<Anomaly>> {
        (self.is_live() && self.has_read_outs()).then(|| surprises(self, facts))
    }

    fn caveat(&self, facts: &RunFacts, anomaly: &Anomaly) -> Option<&'static str> {
        self.has_changed_during(facts, anomaly).then_some(EARLIER_SETTINGS)
    }

    fn remedies(&self, case: &Case) -> Vec<Remedy> {
        if let Some(latest) = self.overlapping_too_late(case) {
            return vec![remedies::keep_from_start(&latest)];
        }

        // A remedy holds from time zero on, so it needs the quorums that it was chosen for from then on too.
        let now = self.in_force(case.operation().invoked);
        let phases = phases(self);
        let mut remedies = remedies::propose(&now, case);
        for remedy in &mut remedies {
            let key = remedy.settings[0].0;
            if matches!(key, "r" | "w") && phases.iter().any(|(_, phase)| phase.n != now.n) {
                remedy.settings.insert(0, ("n", now.n.to_string()));
            }
            if key == "repair" && phases.len() > 1 {
                remedy
                    .settings
                    .extend([("n", now.n), ("w", now.w), ("r", now.r)].map(|(key, size)| (key, size.to_string())));
            }
        }
        remedies
    }

    fn theorem(&self, case: &Case) -> Option<String> {
        if matches!(case.anomaly.kind, AnomalyKind::LostWrite | AnomalyKind::Conflict) {
            return self.theorem_of_conflicts(case);
        }

        let (r, w, total) = self.overlap_throughout(case)?;
        match case.anomaly.kind {
            AnomalyKind::StaleRead => Some(format!(
                "When R\u{a0}+\u{a0}W\u{a0}>\u{a0}N ({r}\u{a0}+\u{a0}{w}\u{a0}>\u{a0}{total}), every read overlaps every saved write."
            )),
            AnomalyKind::NonMonotonicRead if self.repair == Repair::WriteBack => Some(WRITTEN_BACK.to_owned()),
            AnomalyKind::NonMonotonicRead if r == total => Some(HEARS_ALL.to_owned()),
            _ => None,
        }
    }

    fn rule(&self, case: &Case) -> Option<&'static str> {
        if let Some(rule) = conflicts::rule(case) {
            return Some(rule);
        }

        let has_overlap = self.total().map(|_| self.sizes_overlap());
        let has_stand_in = case.fact_list().any(|fact| match fact {
            Fact::Acknowledged(replies) | Fact::Answered { replies, .. } => {
                replies.is_padded || !replies.stand_ins.is_empty() || replies.servers >> self.n != 0
            }
            _ => false,
        });
        let has_failure = case.fact_list().any(|fact| matches!(fact, Fact::Failed { .. }));

        match case.anomaly.kind {
            AnomalyKind::StaleRead if has_stand_in => Some(SLOPPY),
            AnomalyKind::StaleRead if self.overlapping_too_late(case).is_some() => Some(CHANGED_QUORUMS),
            AnomalyKind::StaleRead if has_overlap == Some(false) => Some(NO_OVERLAP),
            AnomalyKind::NonMonotonicRead if has_overlap == Some(true) => {
                Some(if has_failure { INCOMPLETE_WRITE } else { UNFINISHED_WRITE })
            }
            _ => None,
        }
    }

    fn inherent_cause(&self, case: &Case) -> Option<String> {
        let is_race = case.anomaly.kind == AnomalyKind::StaleRead && self.has_read_outs() && !self.sizes_overlap();
        is_race.then(|| "A read can overtake a write.".to_owned())
    }

    fn remark(&self, case: &Case) -> Option<&'static str> {
        let has_head_start = self.is_live() && self.has_head_start() && case.anomaly.kind == AnomalyKind::StaleRead;
        has_head_start.then_some(strings::WORST_CASE)
    }
}

impl QuorumConfig {
    /// Returns whether N, W or R changed after an anomaly's request, or the write that it missed, had begun.
    fn has_changed_during(&self, facts: &RunFacts, anomaly: &Anomaly) -> bool {
        let began = facts.operation(anomaly.witness.unwrap_or(anomaly.op)).invoked;
        self.scenario.live.changes.iter().any(|change| began <= change.at && change.at <= anomaly.at)
    }

    /// Returns the settings at a stale read, if their quorums overlap but were chosen after the missed write had begun.
    fn overlapping_too_late(&self, case: &Case) -> Option<QuorumConfig> {
        let latest = self.in_force(case.anomaly.at);
        let has_overlap = latest.counts_replicas() && !latest.is_sloppy() && latest.sizes_overlap();
        let is_stale = case.anomaly.kind == AnomalyKind::StaleRead;
        (is_stale && has_overlap && self.has_changed_during(case.facts, case.anomaly)).then_some(latest)
    }

    fn theorem_of_conflicts(&self, case: &Case) -> Option<String> {
        if self.version_vector_limit().is_some() {
            return None;
        }
        let is_causal = self.respects_causality && conflicts::has_wrong_order(case);
        conflicts::theorem(case, self.conflicts).or_else(|| is_causal.then(|| CAUSAL.to_owned()))
    }

    /// Returns the run's smallest R, smallest W and their total, if they overlap and nothing else can make a read stale.
    fn overlap_throughout(&self, case: &Case) -> Option<(u8, u8, u8)> {
        let phases = phases(self);
        let r = phases.iter().map(|(_, phase)| phase.r).min()?;
        let w = phases.iter().map(|(_, phase)| phase.w).min()?;
        let total = self.total()?;

        let is_constant = phases.iter().all(|(_, phase)| phase.n == self.n);
        let has_skew = self.scenario.steps.iter().any(|step| matches!(step.action, Action::Skew(..)));
        // Two additions to one set can each miss the other, however large the quorums are.
        let is_register =
            case.facts.operations().iter().all(|it| matches!(it.command, Command::Read | Command::Write(_)));
        let is_strict = !self.is_sloppy() && self.version_vector_limit().is_none();
        (r + w > total && is_constant && is_strict && is_register && !has_skew).then_some((r, w, total))
    }
}

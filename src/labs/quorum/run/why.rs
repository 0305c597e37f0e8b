//! The changes that "Why?" tries in the quorum lab, and the theorems behind its guarantees.

use std::rc::Rc;

use faultline_model::explain::{Anomaly, AnomalyKind, Fact, Reason, RunFacts, Shortfall};
use faultline_model::history::Command;
use faultline_model::protocols::leaderless::Repair;
use faultline_model::scenario::Action;
use faultline_model::tick::Tick;

use super::surprises::surprises;
use crate::lab_kit::live::live_facts;
use crate::lab_kit::sim::live_params::phases;
use crate::lab_kit::why::{Case, Explained, Remedy, Rerun};
use crate::labs::quorum::settings::QuorumConfig;
use crate::labs::quorum::strings;
use crate::ui::format::pluralise;

const NO_OVERLAP: &str = "R\u{a0}+\u{a0}W\u{a0}≤\u{a0}N, so a read can miss every replica that confirmed a write.";
const INCOMPLETE_WRITE: &str =
    "R\u{a0}+\u{a0}W\u{a0}>\u{a0}N covers only completed writes. One that timed out can come and go.";
const UNFINISHED_WRITE: &str =
    "R\u{a0}+\u{a0}W\u{a0}>\u{a0}N covers only completed writes. One in progress can come and go.";
const SLOPPY: &str = "A [sloppy quorum](term:sloppy-quorum) counts stand-ins, so R\u{a0}+\u{a0}W\u{a0}>\u{a0}N does not guarantee an overlap.";
const LAST_WRITE_WINS: &str = "Last write wins keeps one of two concurrent writes and discards the other.";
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
            return vec![latest.keep_from_start()];
        }

        let now = self.in_force(case.operation().invoked);
        let mut remedies = match case.anomaly.kind {
            AnomalyKind::StaleRead if now.is_sloppy() => {
                vec![Remedy::new("hints", "off", "A strict quorum", "no server stands in")]
            }
            AnomalyKind::StaleRead if has_overwrite(case) => vec![siblings()],
            AnomalyKind::StaleRead => now.larger_quorums(),
            AnomalyKind::NonMonotonicRead => now.against_non_monotonic_read(),
            AnomalyKind::LostWrite => now.against_lost_write(case),
            AnomalyKind::Conflict => {
                vec![Remedy::new("conflicts", "lww", "Last write wins", "one of the writes is discarded")]
            }
            _ => now.against_failure(case),
        };

        // A size from time zero on must fit the N of that time.
        if phases(self).iter().any(|(_, phase)| phase.n != now.n) {
            for remedy in remedies.iter_mut().filter(|remedy| matches!(remedy.settings[0].0, "r" | "w")) {
                remedy.settings.insert(0, ("n", now.n.to_string()));
            }
        }
        remedies
    }

    fn theorem(&self, case: &Case) -> Option<String> {
        let (r, w, total) = self.overlap_throughout(case)?;
        match case.anomaly.kind {
            AnomalyKind::StaleRead => Some(format!(
                "R\u{a0}+\u{a0}W\u{a0}>\u{a0}N ({r}\u{a0}+\u{a0}{w}\u{a0}>\u{a0}{total}), so every read overlaps every completed write."
            )),
            AnomalyKind::NonMonotonicRead if self.repair == Repair::WriteBack => Some(
                "A read returns a value only once a write quorum has it. That can take a second round trip.".to_owned(),
            ),
            AnomalyKind::NonMonotonicRead if r == total => Some("Every read hears from every replica.".to_owned()),
            _ => None,
        }
    }

    fn rule(&self, case: &Case) -> Option<&'static str> {
        let has_overlap = self.total().map(|total| self.r + self.w > total);
        let has_stand_in = case.fact_list().any(|fact| match fact {
            Fact::Acknowledged(replies) | Fact::Answered { replies, .. } => {
                replies.is_padded || !replies.stand_ins.is_empty() || replies.servers >> self.n != 0
            }
            _ => false,
        });
        let has_failure = case.fact_list().any(|fact| matches!(fact, Fact::Failed { .. }));

        match case.anomaly.kind {
            AnomalyKind::LostWrite | AnomalyKind::StaleRead if has_overwrite(case) => Some(LAST_WRITE_WINS),
            AnomalyKind::StaleRead if has_stand_in => Some(SLOPPY),
            AnomalyKind::StaleRead if self.overlapping_too_late(case).is_some() => Some(CHANGED_QUORUMS),
            AnomalyKind::StaleRead if has_overlap == Some(false) => Some(NO_OVERLAP),
            AnomalyKind::NonMonotonicRead if has_overlap == Some(true) => {
                Some(if has_failure { INCOMPLETE_WRITE } else { UNFINISHED_WRITE })
            }
            _ => None,
        }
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
        let has_overlap = latest.counts_replicas() && !latest.is_sloppy() && latest.r + latest.w > latest.n;
        let is_stale = case.anomaly.kind == AnomalyKind::StaleRead;
        (is_stale && has_overlap && self.has_changed_during(case.facts, case.anomaly)).then_some(latest)
    }

    /// Returns the remedy that has these quorums for the whole run.
    fn keep_from_start(&self) -> Remedy {
        let QuorumConfig { n, w, r, .. } = *self;
        let name = format!("N\u{a0}=\u{a0}{n}, W\u{a0}=\u{a0}{w} and R\u{a0}=\u{a0}{r} from the start");
        let cost = "changing the quorums safely means copying the data first";
        Remedy::new("n", n, name, cost).and("w", w).and("r", r)
    }

    /// Returns the remedy that sets R or W.
    fn size(&self, key: &'static str, size: u8) -> Remedy {
        let name = format!("{}\u{a0}=\u{a0}{size}", key.to_uppercase());
        Remedy::new(key, size, name, self.cost_of_size(key == "r", size))
    }

    /// Says what it costs to change R, or else W, to `size`.
    fn cost_of_size(&self, is_read: bool, size: u8) -> String {
        let current = if is_read { self.r } else { self.w };
        if size >= current {
            let request = if is_read { "read" } else { "write" };
            return format!("every {request} waits for {}", self.awaited(is_read, size));
        }

        let other = if is_read { self.w } else { self.r };
        if self.total().is_some_and(|total| size > total.saturating_sub(other)) {
            "the quorums overlap less".to_owned()
        } else {
            "in general stale reads become more likely".to_owned()
        }
    }

    /// Names what a request with a quorum of `size` waits for: `2 replies`.
    fn awaited(&self, is_read: bool, size: u8) -> String {
        if !self.counts_replicas() {
            pluralise(size.into(), "vote")
        } else if !is_read {
            pluralise(size.into(), "confirmation")
        } else if size >= 2 {
            format!("{size} replies")
        } else {
            pluralise(size.into(), "reply")
        }
    }

    /// Proposes the smallest R and the smallest W that overlap, and something cheaper.
    fn larger_quorums(&self) -> Vec<Remedy> {
        let Some(total) = self.total() else { return vec![read_repair()] };
        let r = (total + 1 - self.w).max(self.r);
        let w = (total + 1 - self.r).max(self.w);
        let cheaper = if self.r + 1 == r { read_repair() } else { self.size("r", self.r + 1) };
        vec![self.size("r", r), self.size("w", w), cheaper, read_repair()]
    }

    fn against_non_monotonic_read(&self) -> Vec<Remedy> {
        let write_back = Remedy::new("repair", "write-back", "Write-back on reads", "the timeout must double")
            .and("timeout", (self.timeout + self.timeout).compact());
        let read_all = self.total().map(|total| self.size("r", total));
        [Some(write_back), read_all, Some(read_repair())].into_iter().flatten().collect()
    }

    fn against_lost_write(&self, case: &Case) -> Vec<Remedy> {
        let majority = self.total().map(|total| self.size("w", (total / 2 + 1).max(self.w + 1)));
        [has_overwrite(case).then(siblings), majority].into_iter().flatten().collect()
    }

    /// Proposes a quorum that the replies would have met, and a longer timeout if they were only late.
    fn against_failure(&self, case: &Case) -> Vec<Remedy> {
        let mut remedies = Vec::new();
        for fact in case.fact_list() {
            if let Some(smaller) = self.smaller_quorum(case, fact) {
                remedies.insert(0, smaller);
            }
            if is_only_late(fact) {
                remedies.push(self.longer_timeout());
            }
        }
        remedies
    }

    /// Returns the remedy that lowers R or W to the replies received, if `fact` is a failure for too few of them.
    fn smaller_quorum(&self, case: &Case, fact: &Fact) -> Option<Remedy> {
        let Fact::Failed { replies, shortfall: Shortfall::TooFewReplies, .. } = fact else { return None };
        let n_replies = replies.n_votes.unwrap_or(replies.servers.count_ones()) as u8;
        if n_replies == 0 || self.total().is_none() {
            return None;
        }

        let key = if case.operation().action.is_write() { "w" } else { "r" };
        Some(self.size(key, n_replies))
    }

    fn longer_timeout(&self) -> Remedy {
        let timeout = Tick(4 * self.timeout.0);
        let name = format!("A timeout of {timeout}");
        Remedy::new("timeout", timeout.compact(), name, "a real failure takes longer to notice")
    }

    /// Returns the run's smallest R, smallest W and their total, if they overlap and nothing else can make a read stale.
    fn overlap_throughout(&self, case: &Case) -> Option<(u8, u8, u8)> {
        let phases = phases(self);
        let r = phases.iter().map(|(_, phase)| phase.r).min()?;
        let w = phases.iter().map(|(_, phase)| phase.w).min()?;
        let total = self.total()?;

        let is_constant = phases.iter().all(|(_, phase)| phase.n == self.n);
        let has_skew = self.scenario.steps.iter().any(|step| matches!(step.deed, Action::Skew(..)));
        // Two additions to one set can each miss the other, however large the quorums are.
        let is_register =
            case.facts.operations().iter().all(|it| matches!(it.action, Command::Read | Command::Write(_)));
        let is_strict = !self.is_sloppy() && self.version_vector_limit().is_none();
        (r + w > total && is_constant && is_strict && is_register && !has_skew).then_some((r, w, total))
    }
}

fn read_repair() -> Remedy {
    Remedy::new("repair", "async", "Background read repair", "more messages are sent")
}

fn siblings() -> Remedy {
    Remedy::new("conflicts", "siblings", "Keep siblings", "clients must resolve conflicts")
}

fn has_overwrite(case: &Case) -> bool {
    case.fact_list().any(|fact| matches!(fact, Fact::Overwritten { .. }))
}

/// Returns whether a fact shows that a request lacked nothing but time.
fn is_only_late(fact: &Fact) -> bool {
    match fact {
        Fact::Missed(misses) => misses.iter().all(|miss| miss.reason == Reason::Late),
        Fact::Failed { shortfall, .. } => *shortfall == Shortfall::FurtherRound,
        _ => false,
    }
}

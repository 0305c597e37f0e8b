//! The changes that "Why?" tries in the single-leader lab.

use std::rc::Rc;

use faultline_model::explain::{AnomalyKind, Fact, Needs, Reason, RunFacts, Shortfall};
use faultline_model::protocols::single_leader::{ProducerAcks, Reads};

use super::settings::LeaderConfig;
use crate::lab_kit::live::live_facts;
use crate::lab_kit::sim::live_params::phases;
use crate::lab_kit::why::{Case, Explained, Remedy, Rerun};
use crate::ui::format::pluralise;

impl Explained for LeaderConfig {
    fn facts(&self) -> Vec<Rc<RunFacts>> {
        live_facts(self).unwrap_or_else(|| vec![Rc::new(RunFacts::from_scenario(&self.protocol(), &self.setup()))])
    }

    fn remedies(&self, case: &Case) -> Vec<Remedy> {
        let began = case.moments.first().map_or(case.anomaly.at, |first| case.facts.operation(first.op).invoked);
        let acks = self.in_force(began).min_followers();

        match case.anomaly.kind {
            AnomalyKind::LostWrite | AnomalyKind::TwoLeaders => self.durability_remedies(case, acks),
            AnomalyKind::StaleRead | AnomalyKind::NonMonotonicRead => {
                if has_election(case) || self.reads == Reads::Leader {
                    return self.durability_remedies(case, acks);
                }
                vec![
                    Remedy::new("reads", "leader", "Read from the leader", "the followers serve no reads"),
                    Remedy::new("reads", "wait", "Wait for what the client has seen", "a read may have to wait"),
                ]
            }
            _ if !self.has_failover && has_lost_its_leader(case) => {
                vec![Remedy::new("failover", "on", "Failover", "a failover can lose writes")]
            }
            AnomalyKind::FailedWrite if acks > 0 => {
                vec![Remedy { cost: "a crash can lose more".to_owned(), ..self.waiting_for(acks - 1) }]
            }
            _ => Vec::new(),
        }
    }

    fn theorem(&self, case: &Case) -> Option<String> {
        let acks = phases(self).iter().map(|(_, phase)| phase.min_followers()).min()?;
        let is_safe =
            self.has_failover && self.failover.majority && self.failover.fencing && acks >= self.majority_acks();
        let n = self.followers + 1;
        (is_safe && case.anomaly.kind == AnomalyKind::LostWrite).then(|| match acks + 1 {
            holders if holders == n => "A saved write is on every server.".to_owned(),
            holders => {
                let at_least = if self.kafka.is_some() { "at least " } else { "" };
                format!(
                    "A saved write is on {at_least}{holders} of {n} servers, and every election hears from one of them."
                )
            }
        })
    }

    fn rule(&self, case: &Case) -> Option<&'static str> {
        let is_failed_write = case.anomaly.kind == AnomalyKind::FailedWrite;
        let is_waiting = |fact: &Fact| matches!(fact, Fact::Failed { shortfall: Shortfall::TooFewReplies, .. });
        if is_failed_write && case.anomaly.is_refused {
            return Some("With acks=all, a leader refuses writes while fewer replicas than the minimum are in sync.");
        }
        if is_failed_write && case.fact_list().any(is_waiting) {
            return Some("A synchronous write cannot finish without its followers, and a timeout does not undo it.");
        }
        if self.is_live() && has_lost_its_leader(case) {
            return Some(self.failover_rule());
        }
        if case.anomaly.kind == AnomalyKind::TwoLeaders {
            return Some("A leader that is cut off cannot know that it has been replaced.");
        }
        self.acknowledgement_rule(case)
    }
}

impl LeaderConfig {
    /// Returns the fewest followers that make a majority with their leader.
    fn majority_acks(&self) -> u8 {
        self.followers.div_ceil(2)
    }

    /// Returns the changes that help a write to survive a failover, if it now waits for `acks` followers.
    fn durability_remedies(&self, case: &Case, acks: u8) -> Vec<Remedy> {
        let mut remedies = Vec::new();
        // More copies do not help while a server that lacks them can lead.
        if acks >= self.majority_acks() || case.anomaly.kind == AnomalyKind::TwoLeaders {
            remedies.push(Remedy::new("majority", "on", "Majority elections", "a minority cannot fail over"));
            remedies.push(Remedy::new("fencing", "on", "Fencing", "every message carries a term"));
        }

        let candidates = [self.majority_acks(), self.followers, acks + 1].into_iter();
        remedies.extend(candidates.filter(|more| *more >= acks).map(|more| self.waiting_for(more)));
        remedies
    }

    fn failover_rule(&self) -> &'static str {
        if !self.has_failover {
            "Failover is off, so no follower takes over."
        } else if self.failover.majority {
            "Requests go to the old leader until a majority of the servers has elected a new one."
        } else {
            "Requests go to the old leader until a new one has been elected."
        }
    }

    /// Returns the rule by which a write was acknowledged with too few copies, if it was.
    fn acknowledgement_rule(&self, case: &Case) -> Option<&'static str> {
        let needs = case.fact_list().find_map(|fact| match fact {
            Fact::Acknowledged(replies) => Some(replies.needs),
            _ => None,
        });
        match needs? {
            Needs::OwnCopy => Some("Asynchronous replication acknowledges a write that only the leader has."),
            Needs::InSync(min) if min <= self.majority_acks() && has_election(case) => Some(
                "The lab’s election can choose a replica that was out of sync, which Kafka calls an unclean election.",
            ),
            Needs::Followers(acks) if acks < self.majority_acks() && has_election(case) => {
                Some("Only a write that a majority has stored is sure to survive an election.")
            }
            _ => None,
        }
    }

    /// Returns the change after which every acknowledged write is on this many followers. With `acks=1`, the minimum has
    /// no effect, so the change is `acks=all`.
    fn waiting_for(&self, n_followers: u8) -> Remedy {
        let min = n_followers + 1;
        match self.kafka {
            None => synchronous(n_followers),
            Some(ProducerAcks::Leader) => {
                Remedy::new("kafka", "all", "acks=all", "every write waits for the in-sync replicas")
            }
            Some(_) => {
                let name = format!("A minimum of {}", pluralise(min.into(), "in-sync replica"));
                Remedy::new("minisr", min, name, "with fewer, writes are refused")
            }
        }
    }
}

fn synchronous(acks: u8) -> Remedy {
    let name =
        if acks == 0 { "Asynchronous replication".to_owned() } else { pluralise(acks.into(), "synchronous follower") };
    Remedy::new("acks", acks, name, format!("every write waits for {}", pluralise(acks.into(), "follower")))
}

fn has_election(case: &Case) -> bool {
    case.fact_list().any(|fact| matches!(fact, Fact::Elected { .. }))
}

/// Returns whether a request failed because its server was down.
fn has_lost_its_leader(case: &Case) -> bool {
    let is_unanswered =
        |fact: &Fact| matches!(fact, Fact::Failed { shortfall: Shortfall::NotReceived | Shortfall::Crashed, .. });
    let is_cut_off =
        |fact: &Fact| matches!(fact, Fact::Missed(misses) if misses.iter().any(|miss| miss.reason != Reason::Down));
    case.fact_list().any(is_unanswered) && !case.fact_list().any(is_cut_off)
}

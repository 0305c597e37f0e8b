//! The changes that "Why?" offers in the quorum lab, each with its price.

use faultline_lab_kit::why::{Case, Remedy, conflicts, timeouts};
use faultline_model::analysis::explain::{AnomalyKind, Fact, Shortfall};
use faultline_model::protocols::leaderless::{Distances, Repair};
use faultline_model::protocols::quorum_system::letters;
use faultline_model::sim::history::Command;
use faultline_platform::format::{counted, fixed, pluralise};

use super::prices::{Prices, Situation};
use crate::settings::QuorumConfig;

const OVERLAP: &str =
    "Only R\u{a0}+\u{a0}W\u{a0}>\u{a0}N makes every read hear from a replica that confirmed the write.";
const MORE_REPLICAS: &str = "While R\u{a0}+\u{a0}W\u{a0}≤\u{a0}N, a read can miss every replica that confirmed the write. \
                             More replicas survive more crashes, but they do not rule out stale reads.";
const READ_ALL: &str = "A read that hears from every replica sees all that an earlier read saw.";
const MORE_COPIES: &str = "A saved write survives as long as one of the replicas that confirmed it does.";
const FEWER_REPLIES: &str =
    "A request succeeds if its quorum can be reached, so a smaller quorum survives more faults.";
const MORE_CHOICE: &str = "With more replicas and the same quorums, more of them may be silent.";
const STAND_INS: &str = "In a [sloppy quorum](term:sloppy-quorum), a stand-in replies for a replica that stays silent.";
const ONE_ROUND: &str = "Without write-back, a read takes one round trip and needs no write quorum.";
const STRICT: &str = "A strict quorum counts only a key’s own replicas, so reads and writes meet on the same servers.";
const READ_REPAIR: &str = "[Read repair](term:read-repair) updates stale replicas after the read has been answered, so \
                           it can help only later reads.";
const WRITE_BACK: &str = "With write-back, a read returns a value only once a write quorum has it.";
pub const CAUSAL: &str = "With causal versions, a write replaces every value that its writer had seen, whatever the \
                          clocks say. Timestamps still decide between concurrent writes.";

/// How many smaller quorums are tried before the smallest.
const N_SIZES: u8 = 3;

/// One of the two quorums.
#[derive(Clone, Copy, PartialEq)]
enum Quorum {
    Read,
    Write,
}

/// Proposes changes for a case. `config` has the settings of its request.
pub fn propose(config: &QuorumConfig, case: &Case) -> Vec<Remedy> {
    let proposer = Proposer { config, case };
    let has_conflict = case.has_conflict();
    match case.anomaly.kind {
        AnomalyKind::Conflict => vec![conflicts::last_write_wins("conflicts")],
        kind if has_conflict && !kind.is_failure() => proposer.against_conflict(),
        AnomalyKind::StaleRead if config.is_sloppy() => vec![strict_quorum()],
        AnomalyKind::StaleRead => proposer.against_stale_read(),
        AnomalyKind::NonMonotonicRead => proposer.against_non_monotonic_read(),
        AnomalyKind::LostWrite => proposer.against_crash(),
        _ => proposer.against_failure(),
    }
}

/// Returns the remedy that has these quorums for the whole run.
pub fn keep_from_start(config: &QuorumConfig) -> Remedy {
    let QuorumConfig { n, w, r, .. } = *config;
    let name = format!("N\u{a0}=\u{a0}{n}, W\u{a0}=\u{a0}{w} and R\u{a0}=\u{a0}{r} from the start");
    let remedy = Remedy::new("n", n, name, OVERLAP).and("w", w).and("r", r);
    remedy.meaning("No change during a round").costing("changing the quorums safely means copying the data first")
}

struct Proposer<'a> {
    config: &'a QuorumConfig,
    case: &'a Case<'a>,
}

impl Proposer<'_> {
    fn against_conflict(&self) -> Vec<Remedy> {
        let can_merge = self.case.adds_items();
        let mut remedies = conflicts::remedies(self.case, "conflicts", can_merge);
        if conflicts::has_wrong_order(self.case) {
            let causal = Remedy::new("causal", "on", "Causal versions", CAUSAL);
            remedies.insert(
                0,
                causal.meaning("A write records what it had seen").costing("each value carries a version vector"),
            );
        }
        remedies
    }

    /// Proposes the smallest R and the smallest W that overlap, and something that looks cheaper.
    fn against_stale_read(&self) -> Vec<Remedy> {
        let config = self.config;
        let Some(total) = config.total() else { return vec![read_repair()] };
        let r = (total + 1 - config.w).max(config.r);
        let w = (total + 1 - config.r).max(config.w);
        let larger_r = self.resize(Quorum::Read, r, OVERLAP);
        let larger_w = self.resize(Quorum::Write, w, OVERLAP);

        if config.has_read_outs() {
            return vec![self.two_more_replicas(), larger_w, larger_r, read_repair()];
        }
        let cheaper = if config.r + 1 == r { read_repair() } else { self.resize(Quorum::Read, config.r + 1, OVERLAP) };
        vec![larger_r, larger_w, cheaper, read_repair()]
    }

    fn two_more_replicas(&self) -> Remedy {
        let n = self.config.n + 2;
        let remedy = Remedy::new("n", n, format!("N\u{a0}=\u{a0}{n}"), MORE_REPLICAS).brief();
        remedy.meaning("Add two replicas").costing("every write is stored twice more")
    }

    fn against_non_monotonic_read(&self) -> Vec<Remedy> {
        let timeout = self.config.timeout;
        let write_back = Remedy::new("repair", "write-back", "Write-back", WRITE_BACK)
            .and("timeout", (timeout + timeout).compact())
            .meaning("A read stores its result before it answers")
            .costing("a read can take a second round trip, so the timeout must double");
        let read_all = self.config.total().map(|total| self.resize(Quorum::Read, total, READ_ALL));
        [Some(write_back), read_all, Some(read_repair())].into_iter().flatten().collect()
    }

    fn against_crash(&self) -> Vec<Remedy> {
        let majority = self.config.total().map(|total| (total / 2 + 1).max(self.config.w + 1));
        Vec::from_iter(majority.map(|w| self.resize(Quorum::Write, w, MORE_COPIES)))
    }

    /// Proposes the changes after which a request needs fewer replies, has more time, or has more servers to ask.
    fn against_failure(&self) -> Vec<Remedy> {
        let config = self.config;
        let command = &self.case.operation().command;
        let writes_back = config.repair == Repair::WriteBack && !matches!(command, Command::Write(_));

        let mut remedies = Vec::new();
        if !matches!(command, Command::Write(_)) {
            remedies.extend(self.smaller_quorums(Quorum::Read));
        }
        if command.is_write() || writes_back {
            remedies.extend(self.smaller_quorums(Quorum::Write));
        }

        let farthest = config.distances.map_or(config.round_trips.slowest(), Distances::slowest_write);
        let round_trip = timeouts::round_trip(config.latency).max(farthest);
        remedies.extend(timeouts::longer_timeouts(config.timeout, round_trip, &config.scenario.steps));

        if writes_back {
            let plain = Remedy::new("repair", "off", "No write-back", ONE_ROUND).meaning("A read answers at once");
            remedies.push(plain.costing("a later read can go back"));
        }
        remedies.push(sloppy_quorum());
        remedies.extend([(config.n + 2).min(config.n_max()), config.n_max()].map(|n| self.more_replicas(n)));
        remedies.extend(timeouts::better_network(config.latency));
        if config.distances.is_some() {
            remedies.push(timeouts::faster_network("distance", "1ms..2ms", "A message takes 1 to 2\u{a0}ms"));
        } else if config.has_round_trips() {
            remedies.push(timeouts::faster_network("rtt", "1", "A round trip takes 1\u{a0}ms"));
        }
        remedies
    }

    fn more_replicas(&self, n: u8) -> Remedy {
        let remedy = Remedy::new("n", n, format!("N\u{a0}=\u{a0}{n}"), MORE_CHOICE).brief();
        remedy.meaning("Add replicas").costing(less_overlap(&self.config.with_n(n)))
    }

    /// Returns the size that the replies would have met, and smaller ones for the faults that came after those replies.
    fn smaller_quorums(&self, quorum: Quorum) -> Vec<Remedy> {
        if self.config.total().is_none() {
            return vec![any_replica(quorum, self.config.n)];
        }

        let own_size = if quorum == Quorum::Read { self.config.r } else { self.config.w };
        let n_replies = self.case.fact_list().find_map(|fact| match fact {
            Fact::Failed { replies, shortfall: Shortfall::TooFewReplies, .. } => {
                Some(replies.n_votes.unwrap_or(replies.servers.count_ones()) as u8)
            }
            _ => None,
        });
        let largest = n_replies.filter(|n| (1..own_size).contains(n)).unwrap_or(own_size - 1);

        let sizes = (1..=largest).rev().filter(|size| largest - size < N_SIZES || *size == 1);
        sizes.map(|size| self.resize(quorum, size, FEWER_REPLIES)).collect()
    }

    /// Returns the remedy that sets R or W.
    fn resize(&self, quorum: Quorum, size: u8, principle: &'static str) -> Remedy {
        let mut changed = self.config.clone();
        let (key, request, own_size) = match quorum {
            Quorum::Read => ("r", "read", &mut changed.r),
            Quorum::Write => ("w", "write", &mut changed.w),
        };
        let is_larger = size >= *own_size;
        *own_size = size;

        let awaited = self.awaited(quorum, size);
        let cost = if is_larger {
            self.longer_wait(quorum, &changed).unwrap_or_else(|| format!("every {request} waits for {awaited}"))
        } else {
            less_overlap(&changed).to_owned()
        };

        let name = format!("{}\u{a0}=\u{a0}{size}", key.to_uppercase());
        let remedy = Remedy::new(key, size, name, principle).brief();
        remedy.meaning(format!("A {request} waits for {awaited}")).costing(cost)
    }

    /// Names what a request with a quorum of `size` waits for: `2 replies`.
    fn awaited(&self, quorum: Quorum, size: u8) -> String {
        match quorum {
            _ if !self.config.counts_replicas() => pluralise(size.into(), "vote"),
            Quorum::Read => counted(size.into(), "reply", "replies"),
            Quorum::Write => pluralise(size.into(), "confirmation"),
        }
    }

    /// Says how much longer a larger quorum takes, if the read-outs have a formula for that.
    fn longer_wait(&self, quorum: Quorum, changed: &QuorumConfig) -> Option<String> {
        let before = self.prices(self.config)?;
        let after = self.prices(changed)?;
        let (client, pronoun, [old, new]) = match quorum {
            Quorum::Read => ("Ben", "him", [before.read_wait?, after.read_wait?]),
            Quorum::Write => ("Ana", "her", [before.write_wait?, after.write_wait?]),
        };
        if new <= old {
            return None;
        }

        let [old, new] = [old, new].map(|wait| fixed(wait.0 as f64 / 1_000.0, 0));
        let is_fragile = after.n_crashes == Some(0) && before.n_crashes > Some(0);
        let fragility = if is_fragile { format!(", and one crash can stop {pronoun}") } else { String::new() };
        Some(format!("{client} waits about {new}\u{a0}ms instead of {old}{fragility}"))
    }

    fn prices(&self, config: &QuorumConfig) -> Option<Prices> {
        let situation = Situation::at(config, self.case.anomaly.at).filter(|_| config.has_read_outs())?;
        situation.has_formula().then(|| situation.estimate())
    }
}

/// Returns the price of a change after which the quorums overlap less.
fn less_overlap(changed: &QuorumConfig) -> &'static str {
    if changed.sizes_overlap() { "the quorums overlap less" } else { "reads can be stale" }
}

fn strict_quorum() -> Remedy {
    let remedy = Remedy::new("hints", "off", "A strict quorum", STRICT).meaning("No server stands in");
    remedy.costing("a request fails if too few of its own replicas can be reached")
}

fn read_repair() -> Remedy {
    let remedy = Remedy::new("repair", "async", "Background read repair", READ_REPAIR);
    remedy.meaning("A read updates stale replicas").costing("more messages are sent")
}

fn sloppy_quorum() -> Remedy {
    let remedy = Remedy::new("hints", "on", "A sloppy quorum", STAND_INS).and("sloppy", "on");
    remedy.meaning("Stand-ins count towards it").costing("reads can be stale")
}

/// Returns the remedy that makes each of `n` replicas a quorum, if quorums are sets.
fn any_replica(quorum: Quorum, n: u8) -> Remedy {
    let (key, request) = if quorum == Quorum::Read { ("reads", "read") } else { ("writes", "write") };
    let sets: Vec<String> = (0..n).map(|replica| letters(1 << replica)).collect();
    let remedy = Remedy::new(key, sets.join(" | "), format!("Any replica is a {request} quorum"), FEWER_REPLIES);
    remedy
        .meaning(format!("A {request} waits for one replica"))
        .costing("the quorums overlap only if the other one grows")
}

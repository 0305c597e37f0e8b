//! What follows from the quorums alone: the minimal sets, their overlap, and the working of their availability.

use std::rc::Rc;

use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::protocols::leaderless::Repair;
use faultline_model::protocols::quorum_system::{Family, Quorum, QuorumSystem, VotingRules, letters};

use super::report::strict;
use crate::settings::QuorumConfig;

/// Maximum number of minimal quorums on a line of the report.
const LISTED_MAX: usize = 40;

/// The quorums of a configuration, enumerated.
pub struct Analysis {
    pub reads: Family,
    pub writes: Family,
    /// The sets that can complete a read. With write-back, they must be write quorums too.
    pub completed_reads: Family,
}

thread_local! {
    static LAST: LastResult<(QuorumSystem, u8, bool), Analysis> = const { LastResult::new() };
}

impl Analysis {
    /// Returns the analysis, which is computed again only if the quorums have changed.
    pub fn of(config: &QuorumConfig) -> Rc<Analysis> {
        let key = (config.quorums(), config.n, config.repair == Repair::WriteBack);
        LAST.with(|last| {
            last.get_or_compute(&key, |(quorums, n, writes_back)| {
                let [reads, writes] = [&quorums.read, &quorums.write].map(|quorum| Family::new(quorum, *n));
                let both = Quorum::from_parts(2, vec![quorums.read.clone(), quorums.write.clone()]);
                let completed_reads = if *writes_back { Family::new(&both, *n) } else { reads.clone() };
                Analysis { reads, writes, completed_reads }
            })
        })
    }
}

/// Formats `digits` with `n_places` of them after the decimal point, without trailing zeros.
fn decimal_text(digits: u128, n_places: usize) -> String {
    let digits = format!("{digits:0>width$}", width = n_places + 1);
    let (whole, fraction) = digits.split_at(digits.len() - n_places);
    format!("{whole}.{}", fraction.trim_end_matches('0')).trim_end_matches('.').to_owned()
}

/// Formats a power as a factor, or returns `None` if the exponent is 0.
fn power(base: &str, exponent: u8) -> Option<String> {
    match exponent {
        0 => None,
        1 => Some(base.to_owned()),
        _ => Some(format!("{base}^({exponent})")),
    }
}

/// Returns the report's lines about the quorums, as labels and values.
pub fn lines(config: &QuorumConfig) -> Vec<(&'static str, String)> {
    let Analysis { reads, writes, completed_reads } = &*Analysis::of(config);

    let mut lines = Vec::new();
    lines.extend(list_votes(config).map(|votes| ("Votes", votes)));
    lines.extend([
        ("Minimal read quorums", strict(config, list_minimal(reads))),
        ("Minimal write quorums", strict(config, list_minimal(writes))),
        ("Read-write overlap", overlap(config, writes, reads)),
        ("Write-write overlap", overlap(config, writes, writes)),
    ]);

    if let Some(rules) = config.total().map(VotingRules::new) {
        let pairs: Vec<String> = rules.minimal().iter().map(|(r, w)| format!("({r},{w})")).collect();
        lines.extend([
            ("Legal pairs", format!("{}; {} with read-write overlap alone", rules.n_legal(), rules.n_overlapping())),
            ("Minimal legal pairs (R,W)", pairs.join(" ")),
        ]);
    }

    lines.extend([("Read working", working(config, completed_reads)), ("Write working", working(config, writes))]);
    lines.extend(config.version_vector_limit().map(|limit| ("Left out", limit.to_owned())));
    lines
}

/// Lists each replica's votes and their total, if the quorums count votes.
fn list_votes(config: &QuorumConfig) -> Option<String> {
    let total = config.total()?;
    let votes = config.votes();
    if votes.is_empty() {
        return None;
    }

    let each: Vec<String> =
        votes.iter().enumerate().map(|(replica, votes)| format!("{}={votes}", letters(1 << replica))).collect();
    Some(format!("{}; total {total}", each.join(", ")))
}

/// Counts a family's minimal quorums, and lists the first of them.
fn list_minimal(family: &Family) -> String {
    let all = family.minimal();
    let listed: Vec<String> = all.iter().take(LISTED_MAX).map(|set| letters(*set)).collect();
    let ellipsis = if all.len() > LISTED_MAX { " …" } else { "" };
    format!("{}: {}{ellipsis}", all.len(), listed.join(" "))
}

/// Says whether every write quorum overlaps every quorum of `other`, with a counterexample if there is one.
fn overlap(config: &QuorumConfig, writes: &Family, other: &Family) -> String {
    match writes.first_disjoint(other) {
        Some((write, other)) => format!("no, {} and {}", letters(write), letters(other)),
        None if config.is_sloppy() => "no, sloppy quorums need not overlap".to_owned(),
        None => "yes".to_owned(),
    }
}

/// Formats a family's availability as a sum, from the largest quorums down: `0.99^(3) + 2 × 0.99^(2) × 0.01`.
fn working(config: &QuorumConfig, family: &Family) -> String {
    let QuorumConfig { n, node, .. } = *config;
    let n_places = node.scale() as usize + 2;
    let up = decimal_text(node.digits().into(), n_places);
    let down = decimal_text(node.complement(100).unwrap_or(0), n_places);

    let sizes = (0..=n).zip(family.counts_by_size()).rev().filter(|(_, n_quorums)| *n_quorums > 0);
    let summands = sizes.map(|(n_up, n_quorums)| {
        let factors = [(n_quorums > 1).then(|| n_quorums.to_string()), power(&up, n_up), power(&down, n - n_up)];
        factors.into_iter().flatten().collect::<Vec<_>>().join(" × ")
    });
    summands.collect::<Vec<_>>().join(" + ")
}

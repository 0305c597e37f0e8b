//! What follows from the quorums alone: the minimal sets, their overlap, and the working of their availability.

use std::rc::Rc;

use faultline_model::maths::quorum::probability_of_sets;
use faultline_model::protocols::leaderless::Repair;
use faultline_model::quorum_system::{Family, Quorum, QuorumSystem, VotingRules, letters};

use super::node_availability;
use super::report::strict;
use crate::lab_kit::sections::last_result::LastResult;
use crate::labs::quorum::settings::QuorumConfig;
use crate::labs::quorum::strings::SLOPPY_NO_OVERLAP;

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

/// The part of an availability that comes from the quorums of one size.
pub struct Summand {
    pub n_up: u8,
    pub n_quorums: u32,
    /// Such as `2 × 0.99^(2) × 0.01`.
    pub formula: String,
    pub value: f64,
}

/// Returns the summands of a family's availability, from the largest quorums down.
pub fn summands(config: &QuorumConfig, family: &Family) -> Vec<Summand> {
    let n = config.n;
    let node = config.node;
    let share = |percent_digits: u128| {
        let places = node.scale() as usize + 2;
        let digits = format!("{percent_digits:0>width$}", width = places + 1);
        let (whole, fraction) = digits.split_at(digits.len() - places);
        format!("{whole}.{}", fraction.trim_end_matches('0')).trim_end_matches('.').to_owned()
    };
    let up = share(node.digits().into());
    let down = share(node.complement(100).unwrap_or(0));
    let power = |base: &str, exponent: u8| match exponent {
        0 => None,
        1 => Some(base.to_owned()),
        _ => Some(format!("{base}^({exponent})")),
    };
    let summand = |(n_up, n_quorums): (u8, u32)| {
        let factors = [(n_quorums > 1).then(|| n_quorums.to_string()), power(&up, n_up), power(&down, n - n_up)];
        let formula = factors.into_iter().flatten().collect::<Vec<_>>().join(" × ");
        Summand { n_up, n_quorums, formula, value: probability_of_sets(n_quorums, n_up, n, node_availability(config)) }
    };
    (0..=n).zip(family.counts_by_size()).rev().filter(|(_, n_quorums)| *n_quorums > 0).map(summand).collect()
}

/// Returns the report's lines about the quorums, as labels and values.
pub fn lines(config: &QuorumConfig) -> Vec<(&'static str, String)> {
    let Analysis { reads, writes, completed_reads } = &*Analysis::of(config);
    let minimal = |family: &Family| {
        let all = family.minimal();
        let listed: Vec<String> = all.iter().take(LISTED_MAX).map(|set| letters(*set)).collect();
        format!("{}: {}{}", all.len(), listed.join(" "), if all.len() > LISTED_MAX { " …" } else { "" })
    };
    let overlap = |other: &Family| match writes.first_disjoint(other) {
        Some((write, other)) => format!("no, {} and {}", letters(write), letters(other)),
        None if config.is_sloppy() => SLOPPY_NO_OVERLAP.to_owned(),
        None => "yes".to_owned(),
    };
    let working = |family| summands(config, family).into_iter().map(|it| it.formula).collect::<Vec<_>>().join(" + ");
    let mut lines = Vec::new();
    if let (Some(total), votes @ [_, ..]) = (config.total(), config.votes()) {
        let each: Vec<String> =
            votes.iter().enumerate().map(|(replica, votes)| format!("{}={votes}", letters(1 << replica))).collect();
        lines.push(("Votes", format!("{}; total {total}", each.join(", "))));
    }
    lines.extend([
        ("Minimal read quorums", strict(config, minimal(reads))),
        ("Minimal write quorums", strict(config, minimal(writes))),
        ("Read-write overlap", overlap(reads)),
        ("Write-write overlap", overlap(writes)),
    ]);
    if let Some(rules) = config.total().map(VotingRules::new) {
        let pairs: Vec<String> = rules.minimal().iter().map(|(r, w)| format!("({r},{w})")).collect();
        lines.extend([
            ("Legal pairs", format!("{}; {} with read-write overlap alone", rules.n_legal(), rules.n_overlapping())),
            ("Minimal legal pairs (R,W)", pairs.join(" ")),
        ]);
    }
    lines.extend([("Read working", working(completed_reads)), ("Write working", working(writes))]);
    lines.extend(config.version_vector_limit().map(|limit| ("Left out", limit.to_owned())));
    lines
}

//! The quorum lab's figures in sentences: for its report, its tabs and its goals.

use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::cluster::tabs::strings;
use faultline_lab_kit::goals::ConditionText;
use faultline_model::protocols::leaderless::wars::{Evaluated, Published, Quantile, published};
use faultline_model::protocols::quorum_system::formulas::min_overlap;
use faultline_model::sim::latency::Latency;
use faultline_model::statistics::confidence::Proportion;
use faultline_model::statistics::probability::Probability;
use faultline_platform::format::{self, format_thousands, latency, rounded};

use super::{ClosedForm, K_VALUES, analysis, consistent_anywhere, load, prices, within_versions};
use crate::settings::QuorumConfig;
use crate::strings::{LATENCY_CHOICES, QUANTILES};

/// Formats the quorum sizes: `N=3, R=2, W=2`.
fn sizes(config: &QuorumConfig) -> String {
    let QuorumConfig { n, r, w, .. } = config;
    if config.total().is_some() { format!("N={n}, R={r}, W={w}") } else { format!("N={n}") }
}

/// Describes the overlap that R and W guarantee, for the report.
fn overlap(config: &QuorumConfig) -> String {
    let QuorumConfig { n, r, w, .. } = *config;
    let servers = format::pluralise(n.into(), "server");
    match min_overlap(n, r, w) {
        _ if config.is_sloppy() => "with stand-ins, a read and a write may share no server".to_owned(),
        0 => format!(
            "any {r} of {servers} for a read and any {w} for a write may share none. So a read can miss the last write. Not every run shows it"
        ),
        overlap => format!("any {r} of {servers} for a read and any {w} for a write share at least {overlap}"),
    }
}

/// Marks a figure that leaves out the stand-ins, if there are any.
pub fn strict(config: &QuorumConfig, figure: String) -> String {
    if config.is_sloppy() { format!("{figure} (strict quorums, without stand-ins)") } else { figure }
}

/// Says who stands in for a silent replica, and how that counts, if anyone does.
pub fn stand_in_rule(config: &QuorumConfig) -> Option<String> {
    let who = match (config.counts_own_hints, config.scenario.live.until) {
        (false, _) => "Each silent replica is given one spare, in order, even if that spare is down",
        (true, None) => "The coordinator stands in for every silent replica",
        (true, Some(_)) => "A replica that has replied stands in for every silent one",
    };
    let counting =
        "One server may confirm a write for several replicas, as in Riak. Textbook Dynamo needs W different servers";
    config.is_sloppy().then(|| format!("{who}. {counting}."))
}

/// Returns the report's lines that depend only on the settings, as labels and values.
pub fn quorum_lines(config: &QuorumConfig, exact: &ClosedForm) -> Vec<(&'static str, String)> {
    let mut lines = vec![("Replicas", sizes(config))];
    lines.extend(stand_in_rule(config).map(|rule| ("Sloppy quorum", rule)));
    lines.extend(config.counts_replicas().then(|| ("Overlap", overlap(config))));
    lines.extend([
        ("Crashes survived", strict(config, format!("reads {}, writes {}", exact.crashes.0, exact.crashes.1))),
        ("Read availability", strict(config, format::probability(exact.availability.0))),
        ("Write availability", strict(config, format::probability(exact.availability.1))),
    ]);
    lines.extend(config.counts_replicas().then(|| ("Within the last k versions", strict(config, within(config)))));
    lines.extend(analysis::lines(config));
    lines.extend(load::lines(config));
    lines.extend(super::latency::lines(config));
    lines
}

/// Formats [`quorum_lines`] and the prices of any distances as plain text, without a final line break.
pub fn quorum_report(config: &QuorumConfig, exact: &ClosedForm) -> String {
    let prices = prices::reported(config).into_iter().flat_map(|prices| prices.lines());
    let lines = quorum_lines(config, exact).into_iter().chain(prices).map(|(label, value)| format!("{label}: {value}"));
    lines.collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}

/// Formats a sampled share with its confidence interval and sample size.
pub fn sampled_share(sampled: Proportion) -> String {
    let (low, high) = sampled.interval95();
    let n = format_thousands(sampled.trials.into());
    if sampled.hits == sampled.trials {
        return format!("100\u{a0}% (at least {}, {n} trials)", format::probability(low));
    }
    let ends = format!("{} to {}", format::percent_number(low.up, 2), format::percent(high.up, 2));
    format!("{} ({ends}, {n} trials)", format::percent_below_all(sampled.value(), 2))
}

/// Rounds as [`latency`] does, so that challenges are checked against the displayed value.
pub fn displayed_ms(ms: f64) -> f64 {
    rounded(ms, format::latency_decimals(ms))
}

/// Returns the percentage that [`format::percent_below_all`] displays with two decimals.
pub fn displayed_percent(probability: Probability) -> f64 {
    let percent = probability.up * 100.0;
    if rounded(percent, 2) < 100.0 { rounded(percent, 2) } else { percent }
}

/// Formats a number of crashes.
pub fn crashes(n: u8) -> String {
    match n {
        0 => "no crash".to_owned(),
        1 => "1 crash".to_owned(),
        n => format!("{n} crashes"),
    }
}

fn within(config: &QuorumConfig) -> String {
    let format_entry = |(k, probability): (&u8, &Probability)| format!("k={k} {}", format::probability(*probability));
    K_VALUES.iter().zip(&within_versions(config)).map(format_entry).collect::<Vec<_>>().join(", ")
}

/// Formats the time after which 99.9 % of reads are consistent, with its interval.
pub fn visible(quantile: Quantile) -> String {
    if quantile.value_ms > 0.0 {
        format!("after {} ({} to {})", latency(quantile.value_ms), latency(quantile.low_ms), latency(quantile.high_ms))
    } else {
        "at once".to_owned()
    }
}

/// Formats the published values.
pub fn published_sentence(published: &Published) -> String {
    let Published { consistent_at_0_percent, t_999_ms } = published;
    format!("{consistent_at_0_percent}\u{a0}% at once, 99.9\u{a0}% after {t_999_ms}\u{a0}ms")
}

/// Explains why the sampled value differs from the published one. `computed` is the result of far more trials.
pub fn published_hint(latency: Latency) -> String {
    let computed = match latency {
        Latency::LnkdSsd => "1.963\u{a0}ms (1.945 to 1.985)",
        _ => "52.3\u{a0}ms (51.3 to 53.3)",
    };
    format!(
        "With many more trials, 99.9\u{a0}% of the reads are current after {computed}. So the published time is too short. The authors probably tried longer and longer times, each with new samples, and stopped at the first share above 99.9\u{a0}%. That stops too early. Here, the time is a quantile of one set of trials."
    )
}

pub const WAN_HINT: &str = "Each server is in its own data centre, 75 ms from the others in each direction. The first lines are for a reader in the writer’s data centre, who asks the same server A. The last line is for a reader in a random data centre. The paper does the same, and gives 33 % for N = 3 and R = W = 1. In the run above, Ben and Cleo are in other data centres.";
pub const WAN_ANYWHERE: &str = "Current right after the write, in a random data centre";
pub const YMMR_HINT: &str = "The paper says α = 3.35 for Yammer’s writes. The authors’ simulator uses 3.5, which gives the paper’s results, and so does this lab.";

/// Returns the caveat for a fitted latency distribution, if any.
pub fn latency_remark(latency: Latency) -> &'static str {
    match latency {
        Latency::Ymmr => YMMR_HINT,
        Latency::Wan => WAN_HINT,
        _ => "",
    }
}

/// Returns the staleness results as (label, value) pairs.
pub fn freshness(config: &QuorumConfig, sampled: &Evaluated) -> Vec<(String, String)> {
    let after_ms = config.after.0 as f64 / 1000.0;
    let anywhere = consistent_anywhere(config, sampled);
    let anywhere = anywhere.map(|share| (WAN_ANYWHERE.to_owned(), format::percent(share, 2)));
    let lines = [
        ("Current right after the write".to_owned(), sampled_share(sampled.consistent_at(0.0))),
        (format!("Current {} after the write", latency(after_ms)), sampled_share(sampled.consistent_at(after_ms))),
        ("Current for 99.9\u{a0}% of reads".to_owned(), visible(sampled.t_visible(999))),
    ];
    lines.into_iter().chain(anywhere).collect()
}

/// Formats the sampled results as report lines.
pub fn sampled_lines(config: &QuorumConfig, sampled: &Evaluated) -> Vec<String> {
    let quantiles = |quantile: &dyn Fn(u16) -> Quantile| {
        QUANTILES.map(|(per_mille, name)| format!("{name} {}", latency(quantile(per_mille).value_ms))).join(", ")
    };
    let mut lines = freshness(config, sampled)
        .into_iter()
        .map(|(name, value)| format!("{name}: {}", strict(config, value)))
        .collect::<Vec<_>>();
    lines.push(format!("Write latency: {}", quantiles(&|per_mille| sampled.write_ms(per_mille))));
    lines.push(format!("Read latency: {}", quantiles(&|per_mille| sampled.read_ms(per_mille))));
    let reference = published(config.latency, config.n, config.r, config.w);
    lines.extend(reference.map(|reference| format!("Published: {}", published_sentence(&reference))));
    lines
}

/// Formats the result as plain text. The tests also check cards' evidence against it.
pub fn report(
    config: &QuorumConfig,
    exact: &ClosedForm,
    experiment: &Experiment,
    sampled: Option<&Evaluated>,
) -> String {
    let mut lines = vec![quorum_report(config, exact)];
    lines.extend(strings::outcome(experiment));
    lines.extend(sampled.map(|sampled| sampled_lines(config, sampled)).unwrap_or_default());
    lines.extend(strings::log(experiment));
    // Authors write evidence with ordinary spaces.
    lines.join("\n").replace('\u{a0}', " ")
}

// Challenge conditions

pub const GOAL_NO_STALE: &str = "No read in this run is stale";
pub const GOAL_NO_LOST: &str = "No acknowledged write in this run is lost";
pub const GOAL_LINEARIZABLE: &str = "This run is linearizable";

pub fn goal_n(max: &str) -> String {
    format!("At most {max} replicas")
}

pub fn goal_reads_survive(n: &str) -> String {
    format!("Reads survive {}", n.parse().map(crashes).unwrap_or_default())
}

pub fn goal_writes_survive(n: &str) -> String {
    format!("Writes survive {}", n.parse().map(crashes).unwrap_or_default())
}

pub fn goal_read_ms(max: &str, now: Option<f64>) -> ConditionText {
    with_sample(format!("99\u{a0}% of reads take at most {max}\u{a0}ms"), now.map(latency))
}

pub fn goal_write_ms(max: &str, now: Option<f64>) -> ConditionText {
    with_sample(format!("99\u{a0}% of writes take at most {max}\u{a0}ms"), now.map(latency))
}

pub fn goal_current(min: &str, now: Option<Probability>) -> ConditionText {
    let share_of_reads = if min == "100" { "All".to_owned() } else { format!("At least {min}\u{a0}% of") };
    let wanted = format!("{share_of_reads} reads see the last completed write");
    with_sample(wanted, now.map(|now| format::percent_below_all(now, 2)))
}

pub fn goal_latency(latency: &str) -> String {
    let named = LATENCY_CHOICES.iter().find(|(text, _)| *text == latency);
    format!("Message latency: {}", named.map_or(latency, |(_, name)| name))
}

fn with_sample(wanted: String, now: Option<String>) -> ConditionText {
    match now {
        Some(now) => ConditionText::now(wanted, now),
        None => wanted.into(),
    }
}

//! The quorum lab's Theory tab: why quorums overlap, how often a read is stale, and what a larger quorum costs.

use faultline_lab_kit::cluster::tabs::props::ClusterTabProps;
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_lab_kit::sections::theory::{Chapter, bar, chapters, figure_width, main_idea};
use faultline_model::protocols::leaderless::wars::{Evaluated, Samples};
use faultline_model::protocols::quorum_system::formulas::is_overlapping;
use faultline_model::sim::latency::Latency;
use faultline_platform::format::{format_thousands, latency};
use faultline_ui::term::with_terms;
use faultline_ui::widgets::{dynamic_text, placeholder};
use yew::prelude::*;

use super::scene_theory::Scene;
use super::theory_figures::{StalenessPlot, overlap_figure, sampled_percent, stale_share};
use crate::run::{P99_PER_MILLE, report};
use crate::settings::QuorumConfig;
use crate::{run, strings};

/// The trials that the chapters are based on.
#[derive(Clone, Copy, PartialEq)]
struct Sample {
    latency: Latency,
    n_trials: u32,
    seed: u64,
}

/// The sample of hard disks, unless the lab samples the same latencies itself.
const OWN_SAMPLE: Sample = Sample { latency: HARD_DISKS.latency, n_trials: 20_000, seed: 1 };

/// Servers with measured latencies. The chapters use these, because a constant latency would give no curve.
struct Hardware {
    latency: Latency,
    name: &'static str,
    /// The middle of the curve's time axis.
    later_ms: u8,
    /// The distance between the curve's grid lines, as a share of reads.
    grid_step: f64,
    cost_note: &'static str,
}

const HARD_DISKS: Hardware = Hardware {
    latency: Latency::LnkdDisk,
    name: "hard disks",
    later_ms: 10,
    grid_step: 0.2,
    cost_note: "Writes are slower here because they wait for a hard disk.",
};
const SSDS: Hardware = Hardware {
    latency: Latency::LnkdSsd,
    name: "SSDs",
    later_ms: 2,
    grid_step: 0.01,
    cost_note: "On SSDs, a replica takes as long for a write as for a read.",
};

/// Returns the servers to compare with. A scene with distances is so often stale that it needs the contrast of SSDs.
fn hardware(config: &QuorumConfig) -> Hardware {
    if config.latency == SSDS.latency || config.distances.is_some() { SSDS } else { HARD_DISKS }
}

/// The samples for one N.
struct Trials {
    samples: Samples,
    /// The results for W = R = 1, 2 and so on.
    equal_quorums: Vec<Evaluated>,
}

thread_local! {
    static TRIALS: LastResult<(u8, Sample), Trials> = const { LastResult::new() };
}

impl Trials {
    fn new((n, Sample { latency, n_trials, seed }): &(u8, Sample)) -> Trials {
        let mut samples = Samples::new(*latency, *seed);
        samples.grow(*n, *n_trials, u32::MAX);
        Trials { equal_quorums: (1..=*n).filter_map(|size| samples.evaluate(*n, size, size)).collect(), samples }
    }
}

/// Returns what to sample. With the lab's own, the chapters agree with its tables and goals.
fn sample(config: &QuorumConfig) -> Sample {
    let latency = hardware(config).latency;
    if config.latency == latency && config.distances.is_none() {
        Sample { latency, n_trials: run::N_TRIALS, seed: config.scenario.seed }
    } else {
        Sample { latency, ..OWN_SAMPLE }
    }
}

/// Renders the chapters. Sampling takes a few frames, so a closed tab has none.
pub fn theory(page: &ClusterTabProps<QuorumConfig>) -> Html {
    if !page.layout.is_open(Tab::Theory) {
        return placeholder();
    }
    let config = page.config();
    let is_narrow = page.layout.viewport.is_narrow;
    let trials = TRIALS.with(|cache| cache.get_or_compute(&(config.n, sample(config)), Trials::new));
    let Some(own) = trials.samples.evaluate(config.n, config.r, config.w) else { return placeholder() };
    let overlap = overlap(config, is_narrow);
    let measured = staleness(config, &own, &trials.equal_quorums[0], is_narrow);

    match Scene::new(config) {
        Some(scene) => {
            let measured = Chapter { title: "How often in one real data centre?", ..measured };
            chapters([overlap, scene.staleness(is_narrow), measured, scene.cost()])
        }
        None => chapters([overlap, measured, cost(config, &trials.equal_quorums)]),
    }
}

/// Renders the one chapter for votes and sets, to which the estimates of the others do not apply.
pub fn voting_rules(figure: Html) -> Html {
    let paragraphs = [
        "Every read quorum must [overlap](term:quorum-overlap) every write quorum, so that a read finds the latest write. \
         Any two write quorums must overlap too, so that writes can be ordered.",
        "With [weighted voting](term:weighted-voting) and V votes in all, *R\u{a0}+\u{a0}W\u{a0}>\u{a0}V* and \
         *2W\u{a0}>\u{a0}V* guarantee both. Dynamo-style stores drop the second rule, and resolve conflicts afterwards.",
    ];
    main_idea(Chapter {
        part: "",
        title: "The two rules of quorums",
        paragraphs: paragraphs.map(str::to_owned).into(),
        figure,
        note: dynamic_text("Gifford, 1979. Staleness and latency are estimated only for quorums that count replicas."),
    })
}

fn overlap(config: &QuorumConfig, is_narrow: bool) -> Chapter {
    let QuorumConfig { n, w, r, .. } = *config;
    let missed = if n > w { format!("at most {}", n - w) } else { "none".to_owned() };
    let holders = if n == 1 { "your only replica".to_owned() } else { format!("at least {w} of your {n} replicas") };
    let worst_case = if is_overlapping(n, r, w) {
        format!("With R\u{a0}=\u{a0}{r}, even his unluckiest read includes the write. The")
    } else {
        format!("With R\u{a0}=\u{a0}{r}, he may hear only old values. *Raise R to {}* and the", n - w + 1)
    };
    Chapter {
        part: "",
        title: "Why R + W > N works",
        paragraphs: vec![
            format!(
                "A saved write is on {holders}, so {missed} can have missed it. \
                 Ben must hear from more replicas than can have missed it: R\u{a0}>\u{a0}N\u{a0}−\u{a0}W."
            ),
            format!("{worst_case} [quorums overlap](term:quorum-overlap)."),
        ],
        figure: overlap_figure(config, figure_width(is_narrow), if is_narrow { 15.0 } else { 18.0 }),
        note: with_terms(
            "Overlap covers completed writes on the same N replicas. It does not give [linearizability](term:linearizable).",
        ),
    }
}

fn staleness(config: &QuorumConfig, own: &Evaluated, fastest: &Evaluated, is_narrow: bool) -> Chapter {
    let Hardware { latency, name, later_ms, grid_step, .. } = hardware(config);
    let has_overlap = config.sizes_overlap();
    let paragraphs = if has_overlap { never_stale(config, fastest) } else { sometimes_stale(config, own) };
    let own = |after_ms| stale_share(own, after_ms);
    let fastest = |after_ms| stale_share(fastest, after_ms);
    let plot = StalenessPlot::new(figure_width(is_narrow), later_ms.into(), grid_step, &fastest);
    let is_like_picture = config.latency == latency && config.distances.is_none();

    Chapter {
        part: "staleness",
        title: "How often is a read stale?",
        paragraphs,
        figure: plot.view(config, &own, &fastest, &[0.0, later_ms.into()]),
        note: dynamic_text(format!(
            "{} simulated requests with no faults. {} the picture above, they have the latencies of LinkedIn’s \
             servers with {name} (Bailis et al., 2012).",
            format_thousands(sample(config).n_trials.into()),
            if is_like_picture { "Like" } else { "Unlike" }
        )),
    }
}

/// Returns the paragraphs for quorums that overlap.
fn never_stale(config: &QuorumConfig, fastest: &Evaluated) -> Vec<String> {
    let answer = if config.is_sloppy() {
        format!("Never, in these trials. {}", strings::SLOPPY_OVERLAP)
    } else {
        "Never, with your settings: the quorums overlap, however soon Ben reads.".to_owned()
    };
    let comparison = if config.n == 1 {
        String::new()
    } else {
        format!(
            "With W\u{a0}=\u{a0}R\u{a0}=\u{a0}1, {} of immediate reads would be stale.",
            sampled_percent(fastest, 0.0)
        )
    };
    vec![answer, comparison]
}

/// Returns the paragraphs for quorums that need not overlap.
fn sometimes_stale(config: &QuorumConfig, own: &Evaluated) -> Vec<String> {
    let Hardware { name, later_ms, .. } = hardware(config);
    let at_once = sampled_percent(own, 0.0);
    let later = sampled_percent(own, later_ms.into());
    vec![
        format!(
            "With your N, W and R on servers with {name}, *{at_once}* of reads straight after a write are stale. \
             After {later_ms}\u{a0}ms, *{later}* are."
        ),
        "The chance falls because the write keeps spreading. That is [eventual consistency](term:eventual-consistency)."
            .to_owned(),
    ]
}

/// Explains what larger quorums cost. `equal_quorums` holds the trials for quorums of 1, 2 and so on.
fn cost(config: &QuorumConfig, equal_quorums: &[Evaluated]) -> Chapter {
    let QuorumConfig { w, r, .. } = *config;
    let write_p99s: Vec<f64> = equal_quorums.iter().map(|trials| trials.write_ms(P99_PER_MILLE).value_ms).collect();
    let read_p99s: Vec<f64> = equal_quorums.iter().map(|trials| trials.read_ms(P99_PER_MILLE).value_ms).collect();
    let longest = write_p99s.iter().chain(&read_p99s).copied().fold(0.0, f64::max);

    Chapter {
        part: "latencies",
        title: "What a larger quorum costs",
        paragraphs: vec![
            format!(
                "A request waits for the slowest member of its quorum. 99\u{a0}% of your writes finish within *{}*, \
                 and 99\u{a0}% of your reads within *{}*.",
                latency(write_p99s[usize::from(w - 1)]),
                latency(read_p99s[usize::from(r - 1)])
            ),
            survived_crashes(config),
        ],
        figure: html! {
            <div class="pair">
                { latency_bars("Write latency, 99th percentile", "W", &write_p99s, w, longest, latency) }
                { latency_bars("Read latency, 99th percentile", "R", &read_p99s, r, longest, latency) }
            </div>
        },
        note: dynamic_text(if config.has_round_trips() {
            "These figures are for LinkedIn’s servers. Working has those for your replicas’ own latencies."
        } else {
            hardware(config).cost_note
        }),
    }
}

pub fn survived_crashes(config: &QuorumConfig) -> String {
    let QuorumConfig { n, w, r, .. } = *config;
    let reads_wait_for_write_back = config.replicas_per_read() > r;
    format!(
        "Writes survive {} (N\u{a0}−\u{a0}W), and reads survive {} ({}).",
        report::crashes(n - w),
        report::crashes(n - config.replicas_per_read()),
        if reads_wait_for_write_back { "a write-back needs W too" } else { "N\u{a0}−\u{a0}R" }
    )
}

/// Draws a bar for each quorum size from 1, and marks the size `own`.
pub fn latency_bars(
    title: &'static str,
    letter: &str,
    times_ms: &[f64],
    own: u8,
    longest_ms: f64,
    format_ms: fn(f64) -> String,
) -> Html {
    let rows = (1..).zip(times_ms).map(|(size, ms): (u8, &f64)| {
        let value = format_ms(*ms) + if size == own { " (yours)" } else { "" };
        html! {
            <li class={classes!((size == own).then_some("own"))}>
                <span>{ format!("{letter} = {size}") }</span>{ " " }{ bar(ms / longest_ms, value) }
            </li>
        }
    });
    html! { <div><h3>{ title }</h3><ul class="bar-rows">{ for rows }</ul></div> }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    #[test]
    fn a_scene_with_hard_disks_has_the_same_percentiles_as_its_goal() {
        let config: QuorumConfig = faultline_lab_kit::page_state::scene::parse("n=5&r=2&w=3&lat=lnkd-disk");
        run::sample_more(&config, u32::MAX);
        let (goal, trials) = (run::sampled(&config).expect("sampled"), Trials::new(&(5, sample(&config))));
        assert_eq!(trials.equal_quorums[2].write_ms(990).value_ms, goal.write_ms(990).value_ms);
        assert_eq!(trials.equal_quorums[1].read_ms(990).value_ms, goal.read_ms(990).value_ms);
    }

    #[test]
    fn the_curve_starts_at_the_published_share_and_is_zero_only_with_overlap() {
        let trials = Trials::new(&(3, OWN_SAMPLE));
        // Bailis et al. give 43.9 % fresh reads for N = 3 and W = R = 1.
        assert!((stale_share(&trials.equal_quorums[0], 0.0) - 0.561).abs() < 0.01);
        for (r, w) in (1..=3).flat_map(|r| (1..=3).map(move |w| (r, w))) {
            let own = trials.samples.evaluate(3, r, w).expect("it has been sampled");
            assert_eq!(stale_share(&own, 0.0) == 0.0, r + w > 3, "R = {r}, W = {w}");
        }
    }

    #[test]
    fn a_sloppy_quorum_is_not_promised_fresh_reads() {
        let config = QuorumConfig::from_query("n=3&r=2&w=2&hints=on&spares=2").0;
        let trials = Trials::new(&(3, OWN_SAMPLE)).equal_quorums;
        assert!(staleness(&config, &trials[1], &trials[0], false).paragraphs[0].ends_with(strings::SLOPPY_OVERLAP));
    }

    #[test]
    fn a_scene_with_ssds_gets_their_curve() {
        let config = QuorumConfig::from_query("r=1&w=1&lat=lnkd-ssd").0;
        let own = &Trials::new(&(3, sample(&config))).equal_quorums[0];
        let text = &staleness(&config, own, own, false).paragraphs[0];
        assert!(text.contains("SSDs, *2.6\u{a0}%* of reads") && text.contains("2\u{a0}ms, *under 1"), "{text}");
    }
}

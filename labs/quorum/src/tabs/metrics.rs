//! The quorum lab's metrics panels: availability, staleness and latency.

use faultline_lab_kit::controls::field;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::theory::folded;
use faultline_model::protocols::leaderless::wars::{Evaluated, Published, Quantile, published};
use faultline_model::statistics::confidence::Proportion;
use faultline_platform::format;
use faultline_platform::format::latency;
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::widgets::{hint, panel, paragraph, placeholder};
use yew::prelude::*;

use crate::run::{ClosedForm, K_VALUES, availability_samples, report, within_versions};
use crate::settings::QuorumConfig;
use crate::strings;

const FIGURES: &str = "The quorums in figures: minimal sets, overlap, availability and load";

/// Renders the report's lines about the quorums, folded.
pub fn quorum_figures(config: &QuorumConfig, exact: &ClosedForm) -> Html {
    let lines = report::quorum_lines(config, exact).into_iter().map(|(label, value)| row(label, vec![value]));
    html! { <div class="quorum-figures">{ folded(FIGURES, table(FIGURES, &[], lines.collect())) }</div> }
}

const STRICT_FIGURES: &str = "These figures describe strict quorums. With your stand-ins, requests can survive more \
    crashes, but quorums need not overlap.";

/// Says that figures leave out the stand-ins, if there are any.
pub fn strict_note(config: &QuorumConfig) -> Html {
    if config.is_sloppy() { paragraph(STRICT_FIGURES) } else { placeholder() }
}

const OPERATIONS: &str = "Operations";
const READS: &str = "Reads";
const WRITES: &str = "Writes";

/// Renders the availability of reads and writes, in closed form and sampled.
pub fn availability(session: &Session<QuorumConfig>, exact: &ClosedForm) -> Html {
    let config = &session.config;
    let sampled = config.counts_replicas().then(|| availability_samples(config));
    let line = |name, crashes, probability, sampled: Option<Proportion>| {
        let cells = [report::crashes(crashes), format::probability(probability)];
        row(name, cells.into_iter().chain(sampled.map(report::sampled_share)).collect())
    };
    let names = [OPERATIONS, "Survives", "Available", "Sampled"];
    let columns = head(&names[..3 + usize::from(sampled.is_some())]);
    let rows = vec![
        line(READS, exact.crashes.0, exact.availability.0, sampled.map(|sampled| sampled.0)),
        line(WRITES, exact.crashes.1, exact.availability.1, sampled.map(|sampled| sampled.1)),
    ];
    panel(
        "availability-of",
        strings::AVAILABILITY,
        vec![table(strings::AVAILABILITY, &columns, rows), strict_note(config), field(session, "node")],
    )
}

const SAMPLING: &str = "Simulating requests …";
const WARS_HINT: &str = "This is one write and one read in the WARS model (Bailis et al., VLDB 2012). Both go to all N \
    replicas, with the latency chosen under Settings. The model has no failures, no repair and no spare nodes, so the \
    cluster above can do better or worse.";
const VERSIONS: &str = "Within the last k versions";

/// Renders staleness: the t-visibility curve, a field for t, and the closed form for k-staleness.
pub fn staleness(session: &Session<QuorumConfig>, sampled: Option<&Evaluated>, is_narrow: bool) -> Html {
    let config = &session.config;
    let curve_view = match sampled {
        Some(sampled) => freshness(config, sampled, is_narrow),
        None => paragraph(SAMPLING),
    };
    let versions = K_VALUES
        .iter()
        .zip(within_versions(config))
        .map(|(k, probability)| row(k.to_string(), vec![format::probability(probability)]));
    panel(
        "staleness",
        strings::STALENESS,
        vec![
            curve_view,
            field(session, "t"),
            hint(WARS_HINT),
            table(VERSIONS, &head(&["k", VERSIONS]), versions.collect()),
            hint(
                "This table assumes that a write reaches only W random replicas, which gives 1 − (C(N−W, R) / C(N, \
                 R))^k. In the samples above, a write keeps spreading, so more reads are fresh.",
            ),
        ],
    )
}

fn freshness(config: &QuorumConfig, sampled: &Evaluated, is_narrow: bool) -> Html {
    let reference = published(config.latency, config.n, config.r, config.w);
    let lines: Vec<Row> =
        report::freshness(config, sampled).into_iter().map(|(name, value)| row(name, vec![value])).collect();
    let published = reference.as_ref().map_or_else(placeholder, |reference| published_values(config, reference));

    let at_once = sampled.consistent_at(0.0);
    let curve = if at_once.hits == at_once.trials {
        paragraph(
            "No sampled read was stale with these quorums and this latency, so there is no curve to draw. \
             For a curve, choose R + W ≤ N, and a latency with a long tail under Settings.",
        )
    } else {
        super::staleness_curve::curve(config, sampled, reference.as_ref(), is_narrow)
    };

    html! {
        <div>
            <div>{ curve }</div>
            { table(strings::SAMPLED, &[], lines) }
            { published }
            { hint(report::latency_remark(config.latency)) }
        </div>
    }
}

const PUBLISHED: &str = "Published (Bailis et al. 2012)";

/// Renders the values that were published for these settings, and why the samples differ from them.
fn published_values(config: &QuorumConfig, reference: &Published) -> Html {
    let line = row(PUBLISHED, vec![report::published_sentence(reference)]);
    html! {
        <div>
            { table(PUBLISHED, &[], vec![line]) }
            { hint(report::published_hint(config.latency)) }
        </div>
    }
}

const LATENCIES_HINT: &str = "A read waits for the R-th fastest of N replies, and a write for the W-th fastest. Larger \
    quorums give fresher reads but higher latency. These figures come from the same trials as the share \
    of fresh reads.";

/// Renders read and write latency quantiles from the same trials.
pub fn latencies(sampled: Option<&Evaluated>) -> Html {
    let Some(sampled) = sampled else {
        return panel("latencies", strings::LATENCIES, vec![paragraph(SAMPLING)]);
    };
    let line = |name, quantile: &dyn Fn(u16) -> Quantile| {
        row(name, strings::QUANTILES.map(|(per_mille, _)| latency(quantile(per_mille).value_ms)).to_vec())
    };
    let columns: Vec<&'static str> =
        std::iter::once(OPERATIONS).chain(strings::QUANTILES.map(|(_, name)| name)).collect();
    let rows = vec![
        line(READS, &|per_mille| sampled.read_ms(per_mille)),
        line(WRITES, &|per_mille| sampled.write_ms(per_mille)),
    ];
    panel("latencies", strings::LATENCIES, vec![table(strings::LATENCIES, &head(&columns), rows), hint(LATENCIES_HINT)])
}

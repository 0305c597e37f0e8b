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

/// Renders the report's lines about the quorums, folded.
pub fn quorum_figures(config: &QuorumConfig, exact: &ClosedForm) -> Html {
    let lines = report::quorum_lines(config, exact).into_iter().map(|(label, value)| row(label, vec![value]));
    html! { <div class="quorum-figures">{ folded(strings::FIGURES, table(strings::FIGURES, &[], lines.collect())) }</div> }
}

/// Says that figures leave out the stand-ins, if there are any.
pub fn strict_note(config: &QuorumConfig) -> Html {
    if config.is_sloppy() { paragraph(strings::STRICT_FIGURES) } else { placeholder() }
}

/// Renders the availability of reads and writes, in closed form and sampled.
pub fn availability(session: &Session<QuorumConfig>, exact: &ClosedForm) -> Html {
    let config = &session.config;
    let sampled = config.counts_replicas().then(|| availability_samples(config));
    let line = |name, crashes, probability, sampled: Option<Proportion>| {
        let cells = [report::crashes(crashes), format::probability(probability)];
        row(name, cells.into_iter().chain(sampled.map(report::sampled_share)).collect())
    };
    let names = [strings::OPERATIONS, strings::CRASHES, strings::EXACT, strings::SAMPLED_AVAILABILITY];
    let columns = head(&names[..3 + usize::from(sampled.is_some())]);
    let rows = vec![
        line(strings::READS, exact.crashes.0, exact.availability.0, sampled.map(|sampled| sampled.0)),
        line(strings::WRITES, exact.crashes.1, exact.availability.1, sampled.map(|sampled| sampled.1)),
    ];
    panel(
        "availability-of",
        strings::AVAILABILITY,
        vec![table(strings::AVAILABILITY, &columns, rows), strict_note(config), field(session, "node")],
    )
}

/// Renders staleness: the t-visibility curve, a field for t, and the closed form for k-staleness.
pub fn staleness(session: &Session<QuorumConfig>, sampled: Option<&Evaluated>, is_narrow: bool) -> Html {
    let config = &session.config;
    let curve_view = match sampled {
        Some(sampled) => freshness(config, sampled, is_narrow),
        None => paragraph(strings::SAMPLING),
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
            hint(strings::WARS_HINT),
            table(strings::VERSIONS, &head(&["k", strings::VERSIONS]), versions.collect()),
            hint(strings::VERSIONS_HINT),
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
        paragraph(strings::ALWAYS_FRESH)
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

/// Renders the values that were published for these settings, and why the samples differ from them.
fn published_values(config: &QuorumConfig, reference: &Published) -> Html {
    let line = row(strings::PUBLISHED, vec![report::published_sentence(reference)]);
    html! {
        <div>
            { table(strings::PUBLISHED, &[], vec![line]) }
            { hint(report::published_hint(config.latency)) }
        </div>
    }
}

/// Renders read and write latency quantiles from the same trials.
pub fn latencies(sampled: Option<&Evaluated>) -> Html {
    let Some(sampled) = sampled else {
        return panel("latencies", strings::LATENCIES, vec![paragraph(strings::SAMPLING)]);
    };
    let line = |name, quantile: &dyn Fn(u16) -> Quantile| {
        row(name, strings::QUANTILES.map(|(per_mille, _)| latency(quantile(per_mille).value_ms)).to_vec())
    };
    let columns: Vec<&'static str> =
        std::iter::once(strings::OPERATIONS).chain(strings::QUANTILES.map(|(_, name)| name)).collect();
    let rows = vec![
        line(strings::READS, &|per_mille| sampled.read_ms(per_mille)),
        line(strings::WRITES, &|per_mille| sampled.write_ms(per_mille)),
    ];
    panel(
        "latencies",
        strings::LATENCIES,
        vec![table(strings::LATENCIES, &head(&columns), rows), hint(strings::LATENCIES_HINT)],
    )
}

//! Lazy-loaded chunk of the load-balancing lab: the tabs.

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::controls::{field, service_form};
use faultline_lab_kit::frame::tabs::{TabSet, section};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::run_pages::queue_page::{GUARANTEES, QueueTabProps};
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::topics::queueing::BalancingPolicy;
use faultline_model::topics::queueing::rate_limit::Limiter;
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::widgets::{client_only, hint, panel, status};
use yew::prelude::*;

use super::challenge::measures;
use super::run::{BalancingRun, PolicyResult};
use super::settings::{BalancingConfig, RULES};
use super::{strings, theory};

/// Props of the lazy-loaded views.
pub type BalancingTabProps = QueueTabProps<BalancingConfig, BalancingRun>;

static TABS: TabSet<BalancingTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, theory::main_idea),
        section(Tab::Theory, strings::LIMITS, rate_limits_tab),
        section(Tab::Run, "All algorithms", |props| comparison(props.session.config.policy, &props.run)),
        section(Tab::Run, GUARANTEES, |props| {
            props.guarantees(&strings::verdicts(&props.run, props.run.result(props.session.config.policy)))
        }),
        section(Tab::Settings, "Workload", |props| {
            props.settings(strings::SETTINGS, &["n", "workers", "work", "s", "timeout"])
        }),
        section(Tab::Settings, service_form::SUMMARY, |props| service_form::own_numbers(&props.session)),
        section(Tab::Settings, ADVANCED, |props| advanced(&props.session)),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.session.config, &props.run),
    vocabulary: || measures().vocabulary,
    report: |props| strings::report(&props.session.config, &props.run),
};

pub fn render_tabs(props: &BalancingTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.memo_key(), |props| {
        props.session.config.to_permalink_query(&props.run.fingerprint())
    })
}

/// Renders the table that compares all policies, highlighting the selected one.
fn comparison(selected: BalancingPolicy, run: &BalancingRun) -> Html {
    let line = |((_, policy), result): (&(&str, BalancingPolicy), &PolicyResult)| Row {
        class: if *policy == selected { "here" } else { "" },
        ..row(strings::policy(*policy), strings::cells(result).to_vec())
    };
    let rows = RULES.iter().zip(&run.results).map(line).collect();
    let columns = strings::compared_columns(run.result(selected).has_unchecked_errors());
    let table = table(strings::COMPARED, &head(&columns), rows);
    panel("compared", strings::COMPARED, vec![table, hint(strings::COMPARED_HINT)])
}

/// Renders the rate-limiter tab: the burst that each algorithm admits under the same per-minute limit.
fn rate_limits_tab(props: &BalancingTabProps) -> Html {
    let limit = props.session.config.limit;
    let line = |(name, limiter): (&'static str, Limiter)| {
        row(name, strings::max_admitted(limiter, limit).map(|n| n.to_string()).to_vec())
    };
    panel(
        "limits",
        strings::LIMITS,
        vec![
            status(strings::limits_summary(limit)),
            table(strings::LIMITS, &head(&strings::LIMITS_COLUMNS), strings::LIMITERS.map(line).to_vec()),
            client_only(|| field(&props.session, "limit")),
            hint(strings::LIMITS_HINT),
        ],
    )
}

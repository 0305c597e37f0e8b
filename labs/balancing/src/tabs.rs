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
use faultline_platform::format::percent_number_against;
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::widgets::{client_only, hint, panel, status};
use faultline_viz::verdicts::{VerdictLine, VerdictStatus};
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
            props.guarantees(&verdicts(&props.run, props.run.result(props.session.config.policy)))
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

/// Returns a verdict for each guarantee of a policy.
fn verdicts(run: &BalancingRun, result: &PolicyResult) -> Vec<VerdictLine> {
    let stability = if result.is_stable() {
        "No server gets more requests than it can handle."
    } else if result.lacks_servers() {
        strings::SHORT_OF_SERVERS
    } else {
        strings::OVERLOADED
    };
    let failed = result.failed_share();
    let errors = format!("{} % of the requests fail.", percent_number_against(failed, 0.0, 1));
    let mut lines = vec![
        verdict("Every queue is stable", result.is_stable(), stability.to_owned()),
        verdict("No server returns errors", failed == 0.0, errors),
    ];

    if result.setup.policy != BalancingPolicy::Random {
        let random = run.result(BalancingPolicy::Random);
        let sentence = format!("With random assignment: {}", strings::outcome(random));
        lines.push(verdict("The algorithm beats random assignment", result.is_better_than(random), sentence));
    }
    lines
}

fn verdict(name: &str, holds: bool, sentence: String) -> VerdictLine {
    let status = if holds { VerdictStatus::Holds } else { VerdictStatus::Violated };
    VerdictLine { name: name.to_owned(), status, sentence, show_at: None }
}

pub fn render_tabs(props: &BalancingTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.memo_key(), |props| {
        props.session.config.to_permalink_query(&props.run.fingerprint())
    })
}

const COMPARED_HINT: &str = "Times count only successful requests, and are unbounded if a server gets more than it can \
    handle. Sticky sessions can cause that by giving one server too many clients. ± gives the 95 % confidence \
    interval. Near full load, queues change so slowly that a run can miss the formula by more than that: \
    simulate more requests under Settings. The formula for two choices is exact only in the limit of many servers.";

/// Renders the table that compares all policies, highlighting the selected one.
fn comparison(selected: BalancingPolicy, run: &BalancingRun) -> Html {
    let line = |((_, policy), result): (&(&str, BalancingPolicy), &PolicyResult)| Row {
        class: if *policy == selected { "here" } else { "" },
        ..row(strings::policy(*policy), cells(result).to_vec())
    };
    let rows = RULES.iter().zip(&run.results).map(line).collect();
    let columns = compared_columns(run.result(selected).has_unchecked_errors());
    let table = table(strings::COMPARED, &head(&columns), rows);
    panel("compared", strings::COMPARED, vec![table, hint(COMPARED_HINT)])
}

/// Returns the cells of a policy's row in the comparison table.
fn cells(result: &PolicyResult) -> [String; 4] {
    strings::cells_with(result, ["all requests fail", "unbounded"])
}

/// Returns the columns of the comparison table. `is_failing` is whether server 1 fails every request.
fn compared_columns(is_failing: bool) -> [&'static str; 5] {
    let first_server = if is_failing { "Failed (sent to server 1)" } else { "Sent to server 1" };
    ["Algorithm", "Mean response time", "p99", "Mean by formula", first_server]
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
            table(
                strings::LIMITS,
                &head(&["Algorithm", "Most in any second", "Most in any 60 seconds"]),
                strings::LIMITERS.map(line).to_vec(),
            ),
            client_only(|| field(&props.session, "limit")),
            hint(
                "One client sends as fast as it can, starting just before a minute ends. \
                 GCRA behaves like a token bucket.",
            ),
        ],
    )
}

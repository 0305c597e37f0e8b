//! Lazy-loaded chunk of the alerting lab: the tabs.

use std::rc::Rc;

use faultline_lab_kit::controls::advanced::advanced_with;
use faultline_lab_kit::controls::{fields, service_form};
use faultline_lab_kit::frame::tabs::{TabSet, section};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::run_pages::timeline_page::{RESULTS, TimelineTabProps};
use faultline_lab_kit::sections::prometheus_rules;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::service_inputs;
use faultline_model::topics::alerting::{AlertOutcome, RULES, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{button, client_only, dynamic_text, hint, panel, paragraph, placeholder, select};
use faultline_viz::verdicts::verdicts;
use yew::prelude::*;

use super::challenge::measures;
use super::false_alerts::FalseAlerts;
use super::run::{AlertMetrics, false_alerts_per_month};
use super::settings::AlarmConfig;
use super::theory::theory;
use super::{report, strings};

/// A run together with the session that produced it.
#[derive(Clone)]
pub struct AlarmRun {
    pub session: Session<AlarmConfig>,
    pub outcome: Rc<AlertOutcome>,
    pub metrics: Rc<AlertMetrics>,
}

/// Props of the lazy-loaded views.
pub type AlarmTabProps = TimelineTabProps<AlarmRun>;

const GUARANTEES: &str = "Guarantees";

static TABS: TabSet<AlarmTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory(&props.run.session.config.run)),
        section(Tab::Theory, strings::FALSE_ALERTS, false_alerts_tab),
        section(Tab::Run, GUARANTEES, |props| {
            let list = verdicts(&strings::verdicts(&props.run.metrics), &props.page.playhead);
            panel("guarantees", GUARANTEES, vec![list])
        }),
        section(Tab::Run, RESULTS, results_tab),
        section(Tab::Settings, strings::ALARMS, |props| client_only(|| settings_tab(&props.run.session))),
        section(Tab::Settings, service_form::SUMMARY, |props| service_form::own_numbers(&props.run.session)),
        section(Tab::Settings, "Advanced, with Prometheus", |props| {
            advanced_with(&props.run.session, || html! { <RuleFile settings={props.run.session.config.run.clone()} /> })
        }),
    ],
    condition: |AlarmTabProps { run, .. }, name, value| {
        measures().evaluate(name, value, &run.session.config.run, &run.metrics)
    },
    vocabulary: || measures().vocabulary,
    report: |AlarmTabProps { run, .. }| {
        let settings = &run.session.config.run;
        report::report(settings, &run.outcome, &run.metrics, &false_alerts_per_month(settings))
    },
};

pub fn render_tabs(props: &AlarmTabProps) -> Html {
    props.render_tabs(&TABS)
}

fn false_alerts_tab(AlarmTabProps { run, page }: &AlarmTabProps) -> Html {
    let is_open = page.layout.is_open(Tab::Theory);
    client_only(|| html! { <FalseAlerts settings={run.session.config.run.clone()} {is_open} /> })
}

fn results_tab(AlarmTabProps { run: AlarmRun { session, outcome, metrics }, .. }: &AlarmTabProps) -> Html {
    let settings = &session.config.run;
    let all = strings::results(settings, metrics).into_iter().map(|[name, result]| row(name, vec![result]));
    let rules = strings::by_rule(settings, outcome, metrics).into_iter();
    let rules = rules.map(|[rule, after, formula]| row(rule, vec![after, formula]));
    let first_enabled = RULES.iter().zip(settings.has_rule).find(|(_, is_enabled)| *is_enabled);
    let burn_rate = first_enabled
        .map_or_else(placeholder, |(rule, _)| paragraph(prometheus_rules::explain_burn_rate(settings, rule)));
    let by_rule = vec![
        burn_rate,
        hint(
            "Detection time = long window × burn-rate threshold × (1 − SLO) ÷ error rate. With little traffic, the \
             formula’s column gives the mean wait for enough failed requests, if that is longer.",
        ),
        table(strings::BY_RULE, &head(&["Rule", "Fired after", "Formula"]), rules.collect()),
    ];
    html! {
        <div class="panels">
            { panel("results", RESULTS, vec![table(RESULTS, &head(&["Measure", "This run"]), all.collect())]) }
            { panel("by-rule", strings::BY_RULE, by_rule) }
        </div>
    }
}

/// Timeouts in milliseconds. Each is a default bucket of Prometheus's client libraries.
const TIMEOUTS_MS: [u32; 7] = [100, 250, 500, 1_000, 2_500, 5_000, 10_000];

#[derive(Properties, PartialEq)]
struct RuleFileProps {
    settings: Settings,
}

const EXPORT_HINT: &str = "The burn-rate rules that the Site Reliability Workbook recommends, as a Prometheus rule \
    file. Replace the metric and label names with those of your service. By default, Prometheus evaluates rules once a \
    minute, so an alert may fire up to a minute later than it does here.";

/// Shows the Prometheus rule file and lets the user download it. It includes all rules by default: a story step may
/// enable only one, but a production service needs them all.
#[component]
fn RuleFile(RuleFileProps { settings }: &RuleFileProps) -> Html {
    let is_only_chosen = use_state(|| false);
    let timeout = use_state(|| Tick::SECOND);

    let all = prometheus_rules::all_rules(settings);
    let exported = if *is_only_chosen { settings } else { &all };
    let rules = prometheus_rules::rules_yaml(exported, *timeout);
    let sentences = prometheus_rules::describe(exported, *timeout);
    let description =
        html! { <ul>{ for sentences.into_iter().map(|it| html! { <li>{ dynamic_text(it) }</li> }) }</ul> };

    let on_save = {
        let rules = rules.clone();
        // If the browser blocks the download, the user can still copy the text from the page.
        Callback::from(move |_| drop(browser::save_file(prometheus_rules::FILE, prometheus_rules::MIME_TYPE, &rules)))
    };
    let parts = vec![
        hint(EXPORT_HINT),
        timeout_menu(timeout),
        only_chosen_checkbox(is_only_chosen, all == *settings),
        description,
        button("Save the rules", on_save),
        html! { <pre tabindex="0" aria-label={prometheus_rules::FILE}>{ rules }</pre> },
    ];
    panel("rules-file", strings::EXPORT, parts)
}

fn timeout_menu(timeout: UseStateHandle<Tick>) -> Html {
    let timeouts = TIMEOUTS_MS.iter().map(|ms| (ms.to_string(), service_inputs::from_ms(*ms).compact())).collect();
    let selected = service_inputs::to_ms(*timeout).to_string();
    let on_select =
        Callback::from(move |ms: String| timeout.set(ms.parse().map_or(Tick::SECOND, service_inputs::from_ms)));
    select("Timeout: slower requests count as failures", timeouts, &selected, on_select)
}

fn only_chosen_checkbox(is_only_chosen: UseStateHandle<bool>, is_hidden: bool) -> Html {
    let checked = *is_only_chosen;
    let onchange = Callback::from(move |_: Event| is_only_chosen.set(!*is_only_chosen));
    html! {
        <label class="field check" hidden={is_hidden}>
            <input type="checkbox" {checked} {onchange} />
            <span>{ "Only the rules enabled in this run" }</span>
        </label>
    }
}

fn settings_tab(session: &Session<AlarmConfig>) -> Html {
    let service = fields(session, "", &["objective"]);
    let alarms = fields(session, "", &["hour", "six", "ticket", "least"]);
    html! {
        <div class="panels">
            { panel("alarms", strings::ALARMS, vec![alarms]) }
            { panel("service", strings::SERVICE, vec![service]) }
        </div>
    }
}

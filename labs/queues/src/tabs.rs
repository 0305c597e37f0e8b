//! Lazy-loaded chunk of the queueing lab: the tabs.

use std::rc::Rc;

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced_with};
use faultline_lab_kit::controls::service_form;
use faultline_lab_kit::frame::tabs::{TabSet, optional_section, section};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::run_pages::queue_page::{GUARANTEES, QueueTabProps};
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::statistics::confidence::Mean;
use faultline_platform::format::{exact_duration, significant_ms};
use faultline_viz::verdicts::{VerdictLine, VerdictStatus};
use yew::prelude::*;

use super::challenge::measures;
use super::example::ExampleRun;
use super::panels::{arrangements, latency_distribution, queue_length, scalability};
use super::run::QueuesRun;
use super::settings::QueuesConfig;
use super::theory::theory;
use super::view::fingerprint;
use super::{example_text, strings};

/// Props of the lazy-loaded views. Their run is the long run, or `None` beside an example.
pub type QueuesTabProps = QueueTabProps<QueuesConfig, Option<Rc<QueuesRun>>>;

static TABS: TabSet<QueuesTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory(&props.session.config)),
        optional_section(Tab::Run, GUARANTEES, is_long_run, guarantees_tab),
        optional_section(Tab::Run, "Percentiles", is_long_run, latency_tab),
        section(Tab::Theory, "Three designs", |props| arrangements(&props.session.config.workload())),
        section(Tab::Settings, strings::SETTINGS, |props| {
            props.settings(strings::SETTINGS, &["work", "s", "slow", "promise"])
        }),
        section(Tab::Settings, service_form::SUMMARY, |props| service_form::own_numbers(&props.session)),
        section(Tab::Settings, ADVANCED, |props| {
            advanced_with(&props.session, || scalability(&props.session, props.layout.viewport.is_narrow))
        }),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.session.config, &props.run),
    vocabulary: || measures().vocabulary,
    report,
};

pub fn render_tabs(props: &QueuesTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.memo_key(), |props| {
        props.session.config.to_permalink_query(&fingerprint(&props.session.config, props.run.as_deref()))
    })
}

fn report(props: &QueuesTabProps) -> String {
    let config = &props.session.config;
    let of_example = || ExampleRun::new(config).as_ref().map(example_text::report).unwrap_or_default();
    props.run.as_deref().map_or_else(of_example, |run| strings::report(config, run))
}

fn is_long_run(props: &QueuesTabProps) -> bool {
    props.run.is_some()
}

fn guarantees_tab(props: &QueuesTabProps) -> Html {
    props.run.iter().map(|run| props.guarantees(&verdicts(&props.session.config, run))).collect()
}

/// Returns a verdict for each guarantee.
fn verdicts(config: &QueuesConfig, run: &QueuesRun) -> Vec<VerdictLine> {
    let line = |name: &str, status, sentence| VerdictLine { name: name.to_owned(), status, sentence, show_at: None };
    let status_of = |holds: bool| if holds { VerdictStatus::Holds } else { VerdictStatus::Violated };
    let (agrees, reason) = agreement_verdict(run);
    vec![
        line("The queue is stable", status_of(run.is_stable()), strings::stability_sentence(run)),
        line(
            "The p99 response time meets its target",
            status_of(strings::meets_slo(config, run)),
            in_time_sentence(config, run),
        ),
        line("The simulation agrees with the formula", agrees, reason),
    ]
}

/// Compares the closed form with the simulation. It tolerates twice the confidence interval, because about 5 % of seeds
/// fall just outside it.
fn agreement_verdict(run: &QueuesRun) -> (VerdictStatus, String) {
    let Mean { value, half_width, .. } = run.mean;
    let closed = match &run.closed_form {
        Ok(closed) => closed.mean_us(),
        Err(reason) => return (VerdictStatus::NotTested, format!("No formula: {reason}.")),
    };

    let difference = (closed - value).abs();
    let position = if difference <= half_width {
        "inside"
    } else if difference <= 2.0 * half_width {
        "just outside, as it does for about 5 % of seeds"
    } else {
        "outside"
    };
    let sentence = format!(
        "The formula gives a mean of {}, and the simulation {}. Its 95 % confidence interval is {}, so the formula \
         lies {position}.",
        significant_ms(closed),
        significant_ms(value),
        strings::interval(run.mean),
    );
    (if difference <= 2.0 * half_width { VerdictStatus::Holds } else { VerdictStatus::Violated }, sentence)
}

fn in_time_sentence(config: &QueuesConfig, run: &QueuesRun) -> String {
    let slo = exact_duration(config.slo);
    let limit = match run.max_utilisation(config.slo) {
        None => String::new(),
        Some(0) => format!(" No utilisation is low enough for a target of {slo}."),
        Some(load) => format!(" The target of {slo} holds up to {load} % utilisation."),
    };
    if run.is_stable() {
        format!("The p99 is {}.{limit}", strings::time_against(run.p99(), config.slo))
    } else {
        format!("Response times keep growing.{limit}")
    }
}

fn latency_tab(props: &QueuesTabProps) -> Html {
    let Some(run) = props.run.as_deref() else { return Html::default() };
    let config = &props.session.config;
    let is_narrow = props.layout.viewport.is_narrow;
    html! { <div class="panels">{ latency_distribution(config, run, is_narrow) }{ queue_length(run, is_narrow) }</div> }
}

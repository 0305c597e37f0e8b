//! Lazy-loaded chunk of the queueing lab: the tabs.

use yew::prelude::*;

use super::challenge::condition;
use super::panels::{arrangements, latency_distribution, queue_length, scalability};
use super::run::QueuesRun;
use super::settings::QueuesConfig;
use super::strings;
use super::theory::theory;
use crate::lab_kit::frame::tabs::{Tab, TabSet, section};
use crate::lab_kit::run_pages::queue_page::{GUARANTEES, QueueTabProps};
use crate::lab_kit::sections::theory::MAIN_IDEA;
use crate::lab_kit::settings::advanced::{ADVANCED, advanced_with};
use crate::lab_kit::settings::service_inputs;
use crate::lab_kit::settings::setting::Config;

/// Props of the lazy-loaded views.
pub type QueuesTabProps = QueueTabProps<QueuesConfig, QueuesRun>;

static TABS: TabSet<QueuesTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory(&props.run)),
        section(Tab::Run, GUARANTEES, |props| props.guarantees(&strings::verdicts(&props.session.config, &props.run))),
        section(Tab::Run, "Percentiles", latency_tab),
        section(Tab::Theory, "Three designs", |props| arrangements(&props.run)),
        section(Tab::Settings, strings::SETTINGS, |props| {
            props.settings(strings::SETTINGS, &["work", "s", "slow", "promise"])
        }),
        section(Tab::Settings, service_inputs::SUMMARY, |props| service_inputs::own_numbers(&props.session)),
        section(Tab::Settings, ADVANCED, |props| {
            advanced_with(&props.session, || scalability(&props.session, props.layout.viewport.is_narrow))
        }),
    ],
    condition: |props, name, value| condition(name, value, &props.session.config, &props.run),
    report: |props| strings::report(&props.session.config, &props.run),
};

pub fn render_tabs(props: &QueuesTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.memo_key(), |props| {
        props.session.config.to_permalink_query(&props.run.outcome.fingerprint_text())
    })
}

fn latency_tab(props: &QueuesTabProps) -> Html {
    let (config, run, is_narrow) = (&props.session.config, &props.run, props.layout.viewport.is_narrow);
    html! { <div class="panels">{ latency_distribution(config, run, is_narrow) }{ queue_length(run, is_narrow) }</div> }
}

//! Alerting lab: SLOs, error budgets and multi-window burn-rate alerts. It shows how soon an alert pages the on-call
//! engineer, how long it takes to reset, and how often it is a false positive.
//!
//! `settings` maps the configuration to the query string. `run` runs the model and extracts metrics, `view_model`
//! and `windows` compute what is drawn, `strings`, `caption` and `report` hold the text, and `challenge` checks goals. These
//! modules are pure. The rest is Yew: `view` (the page), `svg`, `curve_editor`, and
//! the lazy-loaded `tabs` with `theory` and `false_alerts`.

mod caption;
mod challenge;
mod curve_editor;
mod false_alerts;
mod report;
mod run;
mod settings;
mod strings;
mod svg;
mod tabs;
#[cfg(test)]
mod tests;
mod theory;
mod view;
mod view_model;
mod windows;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::hideable;
use faultline_lab_kit::lab_entry;
use faultline_lab_kit::run_pages::timeline_page;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_platform::content::{self, Lab};
use settings::AlarmConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::ALARM;

lab_entry!(LAB, AlarmConfig, alarm, alarm_static);

impl LabSpec for AlarmConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("beside", timeline_page::SETTINGS),
        ("quiet", strings::FALSE_ALERTS),
        ("rules-file", strings::EXPORT),
        ("results", timeline_page::RESULTS),
        ("by-rule", strings::BY_RULE),
        ("service", strings::SERVICE),
        ("alarms", strings::ALARMS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::AlarmLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        view::static_view(self, props.viewport)
    }

    fn summary(&self) -> RunSummary {
        let outcome = run::outcome(&self.run);
        let metrics = run::metrics(&self.run, &outcome);
        let text = report::report(&self.run, &outcome, &metrics, &run::false_alerts_per_month(&self.run));
        RunSummary { text, fingerprint: outcome.fingerprint() }
    }
}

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
mod theory;
mod view;
mod view_model;
mod windows;

use yew::{Html, html};

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::goals::Vocabulary;
use crate::lab_kit::run_pages::timeline_page;
use crate::labs::{self, EmbedOption};
use settings::AlarmConfig;

const LAB: Lab = content::rows::ALARM;

pub type Spec = AlarmConfig;

impl LabSpec for AlarmConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        labs::TIMELINE,
        ("beside", timeline_page::SETTINGS),
        ("quiet", strings::FALSE_ALERTS),
        ("rules-file", strings::EXPORT),
        ("results", timeline_page::RESULTS),
        ("by-rule", strings::BY_RULE),
        ("service", strings::SERVICE),
        ("alarms", strings::ALARMS),
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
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

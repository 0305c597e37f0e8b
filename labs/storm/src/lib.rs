//! Retry storm lab: a metastable failure, in which client retries keep a service overloaded after the outage that
//! triggered them has ended. It compares mitigations: load shedding, LIFO queues, dropping expired requests, circuit
//! breakers, retry budgets and exponential backoff with jitter.
//!
//! - `settings` maps the configuration and its `presses` to the query string
//! - `run` runs the model, and its `mitigations` tries each one in turn
//! - In `picture`, `view_model` computes one instant, and `curves` the chart of a large run
//! - `view` is the page, and `tabs` has the theory and the comparison

mod picture;
mod run;
mod settings;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod view;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::run_pages::timeline_page;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use settings::StormConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::STORM;

lab_entry!(LAB, StormConfig, storm, storm_static);

impl LabSpec for StormConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("beside", timeline_page::SETTINGS),
        ("cures", strings::MITIGATIONS),
        ("crowd", strings::CONTENTION),
        ("results", timeline_page::RESULTS),
        ("log-panel", timeline_page::LOG),
        ("callers", strings::CALLERS),
        ("service", strings::SERVICE),
        ("trouble-settings", strings::OUTAGE_TITLE),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::StormLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        view::static_view(self, props.viewport)
    }

    fn summary(&self) -> RunSummary {
        let run = run::simulate(self);
        RunSummary { text: strings::report(&run), fingerprint: run.outcome.fingerprint() }
    }
}

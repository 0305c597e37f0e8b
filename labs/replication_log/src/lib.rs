//! Replication log lab: statement-based replication, logical (row-based) replication and write-ahead log shipping. It
//! shows how non-deterministic statements make followers diverge, and what the other formats cost.
//!
//! The lab has no playhead and no network: a leader executes a script, and each follower replays its log. `settings`
//! maps the configuration to the query string, `scripts` has the examples and the writes that the picture offers, and
//! `run` runs the model. `divergence` explains an entry, `view_model` and `text_fit` decide what the picture shows, and
//! `challenge` checks goals. `strings`, `caption` and `report` hold the text. The rest is Yew.

mod caption;
mod challenge;
mod controls;
mod divergence;
mod report;
mod run;
mod scripts;
mod settings;
mod strings;
mod svg;
mod tabs;
#[cfg(test)]
mod tests;
mod text_fit;
mod theory;
mod view;
mod view_model;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use settings::LogConfig;
use view_model::{Concealed, LogPicture};
use yew::{Html, html};

const LAB: Lab = content::rows::REPLICATION_LOG;

lab_entry!(LAB, LogConfig, replication_log, replication_log_static);

impl LabSpec for LogConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::SETTINGS),
        ("twin", strings::TEXT_VIEW),
        ("formats", strings::FORMATS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::ReplicationLogLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        let picture = LogPicture::new(self, &run::replication(self), Concealed::Nothing);
        svg::render(&picture, props.viewport.is_narrow, None)
    }

    fn summary(&self) -> RunSummary {
        let run = run::replication(self);
        RunSummary { text: report::report(self, &run), fingerprint: run::fingerprint(&run.outcome) }
    }
}

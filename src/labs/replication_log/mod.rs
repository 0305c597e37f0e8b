//! Replication log lab: statement-based replication, logical (row-based) replication and write-ahead log shipping. It
//! shows how non-deterministic statements make followers diverge.
//!
//! The lab has no time and no network: a leader with one small table executes a script, and each follower replays its
//! log. `settings` maps the configuration to the query string, `run` runs the model and `strings` holds the UI strings.
//! `svg` and `view` (the page) are Yew.

mod run;
mod settings;
mod strings;
mod svg;
mod view;

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::labs::{self, EmbedOption};
use settings::LogConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::REPLICATION_LOG;

pub(crate) type Spec = LogConfig;

impl LabSpec for LogConfig {
    const HIDEABLE: &'static [EmbedOption] =
        &[("beside", strings::SETTINGS), ("twin", strings::TEXT_VIEW), labs::PREDICTIONS, labs::SHARE];

    fn page() -> Html {
        html! { <view::ReplicationLogLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        svg::render(&run::outcome(self), props.viewport.is_narrow, false)
    }

    fn summary(&self) -> RunSummary {
        let outcome = run::outcome(self);
        RunSummary { text: strings::report(self, &outcome), fingerprint: run::fingerprint(&outcome) }
    }
}

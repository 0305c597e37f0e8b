//! Queueing theory lab: how response time and tail latency grow with utilisation, by closed form (M/M/1, M/M/c, M/G/1)
//! and by simulation. It also covers shared and per-server queues, fan-out and the universal scalability law.
//!
//! `settings` maps the configuration to the query string. `run` simulates the requests, evaluates the closed forms and
//! samples the latency curve. `strings` and `caption` hold the text, and `challenge` checks goals. The rest is Yew: `view` has
//! the animated queue, and the lazy-loaded `tabs` show the `panels`.

mod caption;
mod challenge;
mod panels;
mod run;
mod settings;
mod strings;
mod tabs;
mod theory;
mod view;

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::labs::{self, EmbedOption};
use crate::viz::queue::queue;
use run::QueuesRun;
use settings::QueuesConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::QUEUES;

pub type Spec = QueuesConfig;

impl LabSpec for QueuesConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::BESIDE),
        ("by-load", strings::CURVE),
        ("times", strings::TIMES),
        ("presence", strings::QUEUE_LENGTH),
        ("ways", strings::ARRANGEMENTS),
        ("machines", strings::MACHINES),
        ("more", strings::SETTINGS),
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];

    fn page() -> Html {
        html! { <view::QueuesLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        queue(&view::queue_view(&QueuesRun::compute(self), self.at, self.slo, props.viewport.is_narrow))
    }

    fn summary(&self) -> RunSummary {
        let run = QueuesRun::compute(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.outcome.fingerprint_text() }
    }
}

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
mod view;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use run::QueuesRun;
use settings::QueuesConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::QUEUES;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(QueuesConfig::SETTINGS) }>(QueuesConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::QueuesLab /> },
    report,
    canonical: |query| QueuesConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "t3kszyn"),
        ("busy=95&n=10&line=turns&work=uneven&slow=2&seed=7", "5xjrr02"),
        ("busy=110&n=3&line=chance&work=even&s=10ms&requests=20000", "7ypnjk6"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = queues_static::queues_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    let config = QueuesConfig::from_query(&props.query).0;
    view::render_queues(&QueuesRun::compute(&config), config.at, config.slo, props.viewport.is_narrow, false)
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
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

fn report(query: &str) -> Report {
    let (config, warnings) = QueuesConfig::from_query(query);
    let run = QueuesRun::compute(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.outcome.fingerprint_text(), warnings }
}

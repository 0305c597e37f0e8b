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

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::LogConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::REPLICATION_LOG;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(LogConfig::SETTINGS) }>(LogConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::ReplicationLogLab /> },
    report,
    canonical: |query| LogConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("log=values", "qwr0mh8"),
        ("log=ids&script=insert+author=ann;insert+author=bob;delete+where+likes%3C5;insert+author=cy", "kj8vkew"),
        ("log=upgrade&followers=1", "0vz1a0p"),
        ("", "jmwgwvw"),
        ("followers=1&log=row&script=insert+author=ann;T1:+update+likes=likes%2B1;commit+T1", "k2fg733"),
        ("log=wal&script=insert+author=ann+likes=RANDOM();delete+where+likes<5&seed=42", "mv0kr96"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = replication_log_static::replication_log_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    svg::render(&run::outcome(&LogConfig::from_query(&props.query).0), props.viewport.is_narrow)
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] =
    &[("beside", strings::SETTINGS), ("twin", strings::TEXT_VIEW), labs::PREDICTIONS, labs::SHARE];

fn report(query: &str) -> Report {
    let (config, warnings) = LogConfig::from_query(query);
    let outcome = run::outcome(&config);
    Report { text: strings::report(&config, &outcome), fingerprint: run::fingerprint(&outcome), warnings }
}

//! Delivery semantics lab: at-most-once, at-least-once and exactly-once processing. A consumer takes a payment from a
//! message queue and may crash between any two steps. The lab shows how idempotency keys, deduplication and atomic
//! transactions decide how often the customer is charged.
//!
//! The runs use no randomness: the lab tries every crash point and shows one row for each. `settings` maps the
//! configuration to the query string, `view_model` computes each row, `strings`, `caption` and `report` hold the
//! text, and `challenge` checks goals. These modules are pure.
//! `svg`, `controls`, `view` and the lazy-loaded `tabs` are Yew.

mod caption;
mod challenge;
mod controls;
mod report;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_model;

use faultline_model::delivery_semantics::{DeliveryRun, table};
use faultline_model::prng::{Fnv1a, base32_id};
use yew::{Html, html};

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::OnceConfig;

const LAB: Lab = content::rows::ONCE;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(OnceConfig::SETTINGS) }>(OnceConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::OnceLab /> },
    report,
    canonical: |query| OnceConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "6sz5db3"),
        ("order=done-pay-note&tie=pay-note&crashes=3&work=40s", "zbadf2q"),
        ("order=note-done-pay&tie=note-done&tries=2&crashes=2", "nba99t6"),
        ("number=none&order=pay-done-note&wait=1s&work=3s&tries=3", "n57jwb6"),
        ("error=forgotten&keep=forever&tie=pay-done&crashes=4&loss=30&row=3", "shgzvt6"),
        ("number=try&error=kept&keep=1m&wait=2m", "dt086pq"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = once_static::once_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    let config = OnceConfig::from_query(&props.query).0;
    svg::render(&config.plan, &table(&config.plan), props.viewport.is_narrow, None, false)
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    ("beside", strings::CONTROLS),
    ("happened", strings::EVENT_LOG),
    ("orders", strings::ORDERS),
    ("chances", strings::REDELIVERY),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = OnceConfig::from_query(query);
    let runs = table(&config.plan);
    Report { text: report::report(&config, &runs), fingerprint: fingerprint(&runs), warnings }
}

/// Returns a short hash of the events in all runs.
fn fingerprint(runs: &[DeliveryRun]) -> String {
    let mut hash = Fnv1a::default();
    for run in runs {
        hash.word(u64::from(run.n_paid));
        for event in &run.events {
            hash.word(event.at.0);
            hash.word(u64::from(event.server) << 8 | strings::event_code(event.what));
        }
    }
    base32_id(hash.finalize())
}

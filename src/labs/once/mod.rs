//! Delivery semantics lab: at-most-once, at-least-once and exactly-once processing. A consumer takes a payment from a
//! message queue and may crash between any two steps. The lab shows how idempotency keys, deduplication and atomic
//! transactions decide how often the customer is charged.
//!
//! The runs use no randomness: the lab tries every crash point and shows one row for each. `settings` maps the
//! configuration to the query string, `view_model` computes each row, `strings` holds the UI strings and `challenge`
//! checks goals. These modules are pure. `svg`, `controls`, `view` and the lazy-loaded `tabs` are Yew.

mod challenge;
mod controls;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_model;

use faultline_model::delivery_semantics::{DeliveryRun, table};
use faultline_model::prng::{Fnv1a, short_name};
use yew::{Html, html};

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use settings::OnceConfig;

const LAB: Lab = content::rows::ONCE;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(OnceConfig::SETTINGS) }>(OnceConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::OnceLab /> },
    report,
    canonical: |query| OnceConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "6sz5db3"),
        ("order=done-pay-note&tie=pay-note&crashes=3&work=40s", "zbadf2q"),
        ("order=note-done-pay&tie=note-done&tries=2&crashes=2", "nba99t6"),
        ("number=none&order=pay-done-note&wait=1s&work=3s&tries=3", "n57jwb6"),
        ("error=forgotten&keep=forever&tie=pay-done&crashes=4&loss=30&row=3", "shgzvt6"),
        ("number=try&error=kept&keep=1m&wait=2m", "dt086pq"),
    ],
};

later! { pub static PICTURE: PictureQuery = once_picture::once_still(still); }

/// Renders the static visualisation for a query.
fn still(shown: &PictureQuery) -> Html {
    let config = OnceConfig::from_query(&shown.query).0;
    svg::drawing(&config.plan, &table(&config.plan), shown.room.is_narrow, None)
}

/// Sections that an embed can hide, as (CSS class, heading).
const PARTS: &[Knob] = &[
    ("beside", strings::CONTROLS),
    ("happened", strings::HAPPENED),
    ("orders", strings::ORDERS),
    ("chances", strings::CHANCES),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    let (config, notes) = OnceConfig::from_query(query);
    let runs = table(&config.plan);
    Report { text: strings::report(&config, &runs), fingerprint: fingerprint(&runs), notes }
}

/// Returns a short hash of the events in all runs.
fn fingerprint(runs: &[DeliveryRun]) -> String {
    let mut hash = Fnv1a::default();
    for run in runs {
        hash.word(u64::from(run.n_paid));
        for event in &run.events {
            hash.word(event.at.0);
            hash.word(u64::from(event.server) << 8 | strings::code(event.what));
        }
    }
    short_name(hash.mixed())
}

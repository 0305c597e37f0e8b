//! Delivery semantics lab: at-most-once, at-least-once and exactly-once processing. A consumer takes a payment from a
//! message queue and may crash between any two steps. The lab shows how idempotency keys, deduplication and atomic
//! transactions decide how often the customer is charged.
//!
//! The runs use no randomness: the lab tries every crash point and draws the run of one. `settings` maps the
//! configuration to the query string, `view_model` decides what is drawn, `strings`, `caption` and `report` hold the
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

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::goals::Vocabulary;
use crate::labs::{self, EmbedOption};
use settings::OnceConfig;
use view_model::{PictureVm, Reveal};

const LAB: Lab = content::rows::ONCE;

pub type Spec = OnceConfig;

impl LabSpec for OnceConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::CONTROLS),
        ("happened", strings::EVENT_LOG),
        ("orders", strings::ORDERS),
        ("chances", strings::REDELIVERY),
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::OnceLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        svg::render(&PictureVm::new(self, &table(&self.plan), Reveal::Everything), props.viewport.is_narrow, None)
    }

    fn summary(&self) -> RunSummary {
        let runs = table(&self.plan);
        RunSummary { text: report::report(self, &runs), fingerprint: fingerprint(&runs) }
    }
}

/// Returns a short hash of the events in all runs.
fn fingerprint(runs: &[DeliveryRun]) -> String {
    let mut hash = Fnv1a::default();
    for run in runs {
        hash.word(u64::from(run.n_paid));
        for event in &run.events {
            hash.word(event.at.0);
            hash.word(u64::from(event.server) << 8 | strings::event_code(event.kind));
        }
    }
    base32_id(hash.finalize())
}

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
#[cfg(test)]
mod tests;
mod view;
mod view_model;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_model::topics::delivery_semantics::{DeliveryRun, table};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_platform::content::{self, Lab};
use settings::OnceConfig;
use view_model::{PictureVm, Reveal};
use yew::{Html, html};

const LAB: Lab = content::rows::ONCE;

lab_entry!(LAB, OnceConfig, once, once_static);

impl LabSpec for OnceConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::CONTROLS),
        ("happened", strings::EVENT_LOG),
        ("orders", strings::ORDERS),
        ("chances", "Redelivery rate"),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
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

//! Error detection and correction lab: flips bits of a message in transit and shows which codes detect or correct the
//! damage. It compares a parity bit, an additive checksum, CRC-32, a Hamming code (ECC memory) and Reed–Solomon.
//!
//! The verdicts involve neither time nor randomness. `settings` maps the configuration to the query string, `run`
//! decodes the message with each code, `strings`, `caption` and `report` hold the text, and `challenge` checks
//! goals. These modules are pure. `svg`, `crc_view`, `bits`, `view` and the lazy-loaded `tabs` and `theory` are Yew.

mod bits;
mod caption;
mod challenge;
mod crc_view;
mod parity_sets;
mod report;
mod run;
mod settings;
mod strings;
mod svg;
mod tabs;
#[cfg(test)]
mod tests;
mod theory;
mod view;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::hideable;
use faultline_lab_kit::lab_entry;
use faultline_lab_kit::layout::Outcomes;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_platform::content::{self, Lab};
use settings::FlipsConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::FLIPS;

lab_entry!(LAB, FlipsConfig, flips, flips_static);

impl LabSpec for FlipsConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::CONTROLS),
        ("ways", strings::PATTERNS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::FlipsLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        if self.is_long() {
            crc_view::render(self.length, props.viewport.is_narrow, Outcomes::Shown)
        } else {
            svg::render(self, &run::decode_all(self), props.viewport.is_narrow, Outcomes::Shown)
        }
    }

    fn summary(&self) -> RunSummary {
        RunSummary { text: report::report(self), fingerprint: run::fingerprint(self) }
    }
}

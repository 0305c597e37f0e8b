//! The sharding lab. Its story uses the twelve keys of `example`. A large run places up to a million keys on nodes with
//! five strategies.
//!
//! - `settings` defines the URL parameters
//! - `run` feeds those of a large run to the model, as a resumable job
//! - `picture` draws the `example`, a large run's `server_load`, and the `lanes` that compare all strategies
//! - `view` is the page with its controls. `tabs` has the tables, and `key_import` takes the user's own keys there

mod picture;
mod run;
mod settings;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod view;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use faultline_viz::chart::chart_image;
use run::PlacementRun;
use settings::PlacementConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::PLACEMENT;

lab_entry!(LAB, PlacementConfig, placement, placement_static);

impl LabSpec for PlacementConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::SETTINGS),
        ("details", strings::DETAILS),
        ("touches", strings::FAN_OUT),
        ("hot-keys", strings::HOT),
        ("own-keys", strings::IMPORT),
        ("more", strings::MORE),
        ("sizing", strings::SIZING),
        ("routing", strings::routing::TITLE),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::PlacementLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        if tabs::routing::ROUTING.is_named_in(&props.query) {
            let runs = tabs::routing::RoutingRun::all(self);
            return chart_image(&tabs::routing::misrouted_chart(&runs, props.viewport.is_narrow));
        }
        if self.example.is_shown {
            return picture::example::svg::render_static(&self.example, props.viewport.is_narrow);
        }
        let run = PlacementRun::new(self);
        // A URL that names a strategy shows only that one.
        if props.query.contains("show=") {
            picture::load_bars::render_bars(&run, run.outcome(self.strategy), props.viewport.is_narrow)
        } else {
            picture::lanes::render_static(&run, props.viewport)
        }
    }

    fn summary(&self) -> RunSummary {
        if self.example.is_shown {
            return RunSummary {
                text: picture::example::strings::report(&self.example),
                fingerprint: self.example.fingerprint(),
            };
        }
        let run = PlacementRun::new(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}

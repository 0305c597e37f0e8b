//! The picture without controls, for thumbnails, lessons and cards.

use std::rc::Rc;

use faultline_lab_kit::clip::RunClip;
use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_lab_kit::layout::Outcomes;
use faultline_lab_kit::scenario::live_params::config_at;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_ui::lazy_view;
use faultline_viz::playback::Timeline;
use yew::Html;

use super::caption::caption;
use super::scorecard::Scorecard;
use super::svg::{Panel, Picture};
use super::view_model::ComparisonFrame;
use crate::run::comparison::Comparison;
use crate::run::lane::Lane;
use crate::run::score::scores;
use crate::settings::FamiliesConfig;
use crate::settings::cases::{CASES, Case};
use crate::strings::{family, result_sentence};

lazy_view! { pub static CLIP: StaticViewProps => RunClip = families_static::families_clip(clip); }

/// Draws a run at its playhead. A case that has finished comes with the whole scorecard.
pub fn picture(config: &FamiliesConfig, is_narrow: bool) -> Html {
    let playhead = config.scenario.at.or(config.scenario.live.until);
    let comparison = Comparison::new(config, playhead.unwrap_or_default());
    let at = playhead.unwrap_or(comparison.end());
    let mut picture = plain_picture(&config_at(config, at), &comparison, is_narrow);

    let current = Case::of(config);
    if current.is_some() && at >= comparison.end() {
        let columns = CASES.map(|case| Some(scores(config, case)));
        picture.panel = Panel::Scorecard(Box::new(Scorecard { columns, current, on_run: None }));
    }
    picture.view(&ComparisonFrame::at(&comparison, at, Outcomes::Shown))
}

fn plain_picture(config: &FamiliesConfig, comparison: &Comparison, is_narrow: bool) -> Picture {
    let panel = if comparison.has_third_client() { Panel::ThirdClient } else { Panel::None };
    Picture { is_narrow, panel, quorums: [config.w, config.r], on_toggle: None }
}

/// Runs a scenario for a card to play. A card's picture is about square, which suits the narrow layout.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = FamiliesConfig::from_query(&props.query).0;
    let comparison = Rc::new(Comparison::new(&config, config.scenario.live.until.unwrap_or_default()));
    let is_narrow = true;
    let picture = plain_picture(&config, &comparison, is_narrow);
    let drawn = comparison.clone();
    let captioned = comparison.clone();
    RunClip {
        stops: comparison.stops.clone(),
        frame: Rc::new(move |at| picture.view(&ComparisonFrame::at(&drawn, at, Outcomes::Shown))),
        caption: Rc::new(move |at| strip_terms(&caption(&ComparisonFrame::at(&captioned, at, Outcomes::Shown)))),
        result: Rc::new(move |at| latest_results(&comparison, at)),
    }
}

/// Describes each design's latest response up to `at`, and returns the time of the last one.
fn latest_results(comparison: &Comparison, at: Tick) -> Option<(Tick, String)> {
    let latest = |lane: &Lane| {
        let ended = lane.requests.iter().filter_map(|request| Some((request.operation.returned?, request)));
        let (returned, request) =
            ended.filter(|(returned, _)| *returned <= at).max_by_key(|(returned, _)| *returned)?;
        Some((returned, format!("{}: {}\n", family(lane.family), result_sentence(request, at))))
    };
    let (times, lines): (Vec<Tick>, String) = comparison.lanes.iter().filter_map(latest).unzip();
    Some((times.into_iter().max()?, lines))
}

//! The request routing figure: compares the three routing approaches on the same requests while shards move.

use faultline_lab_kit::sections::side_topic::SideTopic;
use faultline_model::partitioning::placement::routing::formulas::{stale_share, steady_state_hops};
use faultline_model::partitioning::placement::routing::{
    self, DURATION_S, MOVES_FROM_S, MOVES_TO_S, OnWrongNode, Route, Routing, RoutingOutcome, RoutingStats,
};
use faultline_platform::format::{counted, format_thousands, percent_from_ppm};
use faultline_ui::widgets::status;
use faultline_viz::chart::{Axis, Chart, Series, chart};
use yew::prelude::*;

use crate::settings::PlacementConfig;
use crate::strings::routing as strings;

pub const ROUTING: SideTopic = SideTopic { part: "routing", title: strings::TITLE, keys: &["rm", "rr", "rc", "rw"] };
/// The routing approaches; each is a chart series.
pub const ROUTES: [Route; 3] = [Route::AnyNode, Route::Tier, Route::Client];
/// Seconds per point of the chart.
const POINT_S: usize = 5;

/// Settings and results of one routing approach.
#[derive(Debug, Clone, PartialEq)]
pub struct RoutingRun {
    pub route: Route,
    pub settings: Routing,
    pub outcome: RoutingOutcome,
}

impl RoutingRun {
    /// Simulates all three approaches, in the order of [`ROUTES`].
    pub fn all(config: &PlacementConfig) -> [RoutingRun; 3] {
        let settings = Routing {
            n_nodes: u16::from(config.n_nodes).max(2),
            n_shards: config.n_shards as u16,
            seed: config.seed,
            ..config.routing
        };
        ROUTES.map(|route| {
            let settings = Routing { route, ..settings };
            RoutingRun { route, settings, outcome: routing::run(&settings) }
        })
    }

    /// Returns the closed-form mean hops while all routing tables are current.
    pub fn predicted_hops(&self) -> f64 {
        steady_state_hops(self.route, self.settings.n_nodes)
    }

    /// Returns the statistics from before any shard moved.
    pub fn before_moves(&self) -> RoutingStats {
        self.outcome.between(0, MOVES_FROM_S)
    }

    /// Returns the statistics while shards move, skipping a ramp-up of one refresh interval (at most a minute).
    pub fn during_moves(&self) -> RoutingStats {
        let ramp_s = u32::from(self.settings.refresh_s).min(MOVES_FROM_S);
        self.outcome.between(MOVES_FROM_S + ramp_s, MOVES_TO_S)
    }

    /// Returns the closed-form share of stale entries. It applies only if requests are forwarded and the refresh
    /// interval fits the ramp-up, and not to nodes' own tables, since nodes know of their own moves.
    pub fn predicted_stale_share(&self) -> Option<f64> {
        let Routing { moves_per_min, n_shards, refresh_s, n_nodes, .. } = self.settings;
        let is_forwarded = self.settings.on_wrong_node == OnWrongNode::Forward && self.route != Route::AnyNode;
        let has_formula = is_forwarded && refresh_s > 0 && u32::from(refresh_s) <= MOVES_FROM_S;
        has_formula.then(|| stale_share(moves_per_min, n_shards, refresh_s, n_nodes))
    }
}

/// Renders the chart, with its totals below it.
pub fn figure(config: &PlacementConfig, is_narrow: bool) -> Html {
    let all = RoutingRun::all(config);
    let totals = format!("{} {}", describe_routes(&all), costs_text(&all));
    html! { <div>{ chart(&misrouted_chart(&all, is_narrow)) }{ status(totals) }</div> }
}

/// Compares the three routing approaches in a sentence.
fn describe_routes(all: &[RoutingRun; 3]) -> String {
    let [any, tier, client] = all;
    format!(
        "{}. Requests misrouted meanwhile: {} if the clients hold the table, {} with a routing tier, and {} if clients \
         contact any server.",
        counted(client.outcome.n_moves.into(), "shard moves", "shards move"),
        percent_from_ppm(10 * client.during_moves().wrong_milli_percent(), 1),
        percent_from_ppm(10 * tier.during_moves().wrong_milli_percent(), 1),
        percent_from_ppm(10 * any.during_moves().wrong_milli_percent(), 1)
    )
}

/// Gives the hops that each approach needs, and the requests that fail, if any do.
fn costs_text(all: &[RoutingRun; 3]) -> String {
    let [any, tier, client] = all.each_ref().map(|run| strings::hops(run.before_moves().hops_milli()));
    let hops = format!("Hops per request while no shard moves: {client}, {tier} and {any}.");
    let n_failed = all.each_ref().map(|run| run.outcome.total.n_failed);
    let [any, tier, client] = n_failed.map(|n| format_thousands(n.into()));
    if n_failed == [0; 3] { hops } else { format!("{hops} Failed requests: {client}, {tier} and {any}.") }
}

/// Charts the share of misrouted requests over time.
pub fn misrouted_chart(all: &[RoutingRun; 3], is_narrow: bool) -> Chart {
    let series: Vec<Series> = all.iter().map(misrouted_series).collect();
    let highest = series.iter().flat_map(|series| &series.points).fold(0.0, |max: f64, (_, y)| max.max(*y));
    // The axis rarely changes, so that the figure's settings can be compared.
    let to = if highest <= 50.0 { 50.0 } else { 100.0 };

    let axis = |label: &str, to, decimals| Axis { label: label.to_owned(), from: 0.0, to, is_log: false, decimals };
    Chart {
        description: describe_routes(all),
        x: axis("Time, min", f64::from(DURATION_S) / 60.0, 1),
        y: axis("Misrouted requests, %", to, 1),
        series,
        markers: Vec::new(),
        cursor: None,
        is_narrow,
    }
}

/// Returns the percentage of misrouted requests against the time in minutes.
fn misrouted_series(run: &RoutingRun) -> Series {
    let points = run.outcome.seconds.chunks(POINT_S).enumerate().map(|(nth, seconds)| {
        let n_requests: u32 = seconds.iter().map(|stats| stats.n_requests).sum();
        let n_misrouted: u32 = seconds.iter().map(|stats| stats.n_misrouted).sum();
        let minute = (nth * POINT_S) as f64 / 60.0;
        (minute, f64::from(n_misrouted) * 100.0 / f64::from(n_requests.max(1)))
    });
    Series { name: strings::route(run.route).to_owned(), points: points.collect(), band: Vec::new() }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    #[test]
    fn routing_settings_round_trip_and_omit_defaults() {
        let (config, warnings) = PlacementConfig::from_query("rr=0&rm=600&rc=7&rw=error");
        assert_eq!((config.to_query().as_str(), warnings.len()), ("rr=0&rm=600&rc=7&rw=error", 0));
        assert_eq!(PlacementConfig::from_query("rr=60&rw=forward").0.to_query(), "");
        assert_eq!(PlacementConfig::from_query("rc=0").1.len(), 1);
    }

    #[test]
    fn the_summary_claims_no_misrouting_if_nothing_moves() {
        let text = describe_routes(&RoutingRun::all(&PlacementConfig::from_query("rm=0").0));
        assert!(text.starts_with("0 shards move. Requests misrouted meanwhile: 0"), "{text}");
    }

    #[test]
    fn closed_forms_match_the_simulation() {
        for run in RoutingRun::all(&PlacementConfig::from_query("shards=500&rr=10&rm=120&nodes=20&rc=1000").0) {
            let (predicted, simulated) = (run.predicted_hops() * 1_000.0, f64::from(run.before_moves().hops_milli()));
            assert!((predicted - simulated).abs() < 15.0, "{:?}: {predicted} and {simulated}", run.route);
            let simulated = f64::from(run.during_moves().wrong_milli_percent());
            let Some(stale) = run.predicted_stale_share().map(|share| share * 100_000.0) else { continue };
            assert!((stale - simulated).abs() < stale / 5.0, "{:?}: {stale} and {simulated}", run.route);
        }
    }
}

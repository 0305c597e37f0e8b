//! Panel on the cost of losing the leader, compared across reruns of the scenario under other settings.

use faultline_lab_kit::sim::{Experiment, strings as labels};
use faultline_model::sim::scenario::write_steps;
use faultline_model::units::tick::Tick;
use faultline_platform::navigation::Link;
use faultline_platform::query;
use faultline_platform::route::Route;
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::widgets::{hint, panel};
use yew::prelude::*;

use super::run::{FailoverCost, Variant, compare_variants};
use super::settings::LeaderConfig;
use super::strings;

/// Renders the failover comparison.
pub fn failover_panel(config: &LeaderConfig, experiment: &Experiment) -> Html {
    let line = |(variant, cost): (Variant, FailoverCost)| {
        let cells = vec![
            labels::duration(cost.without_leader),
            cost.n_failovers.to_string(),
            cost.n_writes_lost.to_string(),
            cost.n_writes_unanswered.to_string(),
            strings::median(cost.writes),
        ];
        Row { class: if variant == Variant::Current { "chosen" } else { "" }, ..row(strings::variant(variant), cells) }
    };
    let rows = compare_variants(config, experiment).into_iter().map(line).collect();
    let mut columns = strings::COST_COLUMNS;
    if config.kafka.is_some() {
        columns[4] = strings::REFUSED_OR_TIMED_OUT;
    }
    let columns = head(&columns);
    let families = Route::lab("families");
    let steps = write_steps(&config.scenario.steps);
    let query = query::write(&[("between", Tick::ZERO.compact()), ("do", steps)]);
    let elsewhere = html! { <p><Link to={families} {query}>{ strings::ACTIVE_ACTIVE }</Link></p> };
    panel("costs", strings::COSTS, vec![table(strings::COSTS, &columns, rows), hint(strings::COSTS_HINT), elsewhere])
}

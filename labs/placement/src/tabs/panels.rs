//! Panels of the lab's tabs: per-node loads, request fan-out and salting.

use faultline_lab_kit::controls::fields;
use faultline_ui::table::{Row, head, row, table, text};
use faultline_ui::widgets::{client_only, hint, panel, paragraph, status};
use yew::prelude::*;

use crate::run::{Measure, PlacementRun, QueryKind, StrategyOutcome};
use crate::strings;
use crate::view::PlacementState;

/// Renders the selected strategy's load per node.
pub fn details(state: &PlacementState) -> Html {
    let run = &state.run;
    let outcome = state.selected();
    let line = |at: usize| row(strings::node(run, at), strings::node_cells(run, outcome, at));
    let rows = (0..run.nodes.n()).map(line).collect();
    let table = table(strings::DETAILS, &head(&strings::DETAILS_COLUMNS), rows);
    panel(
        "details",
        strings::DETAILS,
        vec![
            status(strings::outcome_sentence(run, outcome)),
            paragraph(strings::trade_offs(outcome.strategy)),
            paragraph(strings::fullest_shard(run, outcome)),
            html! { <div class="nodes-table">{ table }</div> },
            hint(strings::DETAILS_HINT),
        ],
    )
}

/// Renders the fan-out of each kind of request under each strategy.
pub fn fan_out(state: &PlacementState) -> Html {
    let run = &state.run;
    let columns: Vec<Html> = std::iter::once(text(strings::STRATEGY))
        .chain(QueryKind::ALL.map(|kind| text(strings::request_name(run, kind))))
        .collect();
    let line = |outcome: &StrategyOutcome| Row {
        class: if outcome.strategy == state.config().strategy { "here" } else { "" },
        name: text(strings::strategy(outcome.strategy)),
        cells: QueryKind::ALL.map(|kind| fan_out_cell(run, outcome, kind)).to_vec(),
    };
    let rows = run.outcomes.iter().map(line).collect();
    panel(
        "touches",
        strings::FAN_OUT,
        vec![
            paragraph(strings::fan_out_sentence(run)),
            table(strings::FAN_OUT, &columns, rows),
            hint(strings::FAN_OUT_HINT),
            hint(strings::RANDOM_HINT),
        ],
    )
}

fn fan_out_cell(run: &PlacementRun, outcome: &StrategyOutcome, kind: QueryKind) -> Html {
    let (nodes, rest) = strings::fan_out_cell(run, outcome, kind);
    html! { <span class="touched"><strong>{ nodes }</strong><small>{ rest }</small></span> }
}

/// Renders the salting controls and their effect.
pub fn hot_keys(state: &PlacementState) -> Html {
    let fields = client_only(|| fields(&state.session, "", &["m", "salt"]));
    let sentence = strings::salting_summary(&state.run, state.config());
    panel("hot-keys", strings::HOT, vec![fields, status(sentence), before_and_after(state), hint(strings::HOT_HINT)])
}

/// Renders each strategy's busiest node before and after salting.
fn before_and_after(state: &PlacementState) -> Html {
    let run = &state.run;
    let Some(unsalted) = &run.unsalted else { return html! { <div hidden=true></div> } };
    let line = |(before, after): (&StrategyOutcome, &StrategyOutcome)| {
        let cell = |measure: Measure| strings::before_and_after(run, before, after, measure);
        row(strings::strategy(after.strategy), [Measure::Reads, Measure::Writes].map(cell).to_vec())
    };
    let rows = unsalted.iter().zip(&run.outcomes).map(line).collect();
    table(strings::HOT, &head(&strings::HOT_COLUMNS), rows)
}

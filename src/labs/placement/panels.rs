//! Panels of the lab's tabs: per-node loads, request fan-out, salting and shard sizing.

use yew::prelude::*;

use super::run::{Asked, Measure, PlacementRun, Sizing, StrategyOutcome, sizings};
use super::strings;
use super::view::PlacementState;
use crate::lab_kit::controls::fields;
use crate::ui::table::{Row, head, row, table, text};
use crate::ui::widgets::{hint, once_running, panel, paragraph, status};

/// Renders the selected strategy's load per node.
pub fn details(shown: &PlacementState) -> Html {
    let (run, outcome) = (&shown.run, shown.chosen());
    let line = |at: usize| row(strings::node(run, at), strings::node_cells(run, outcome, at));
    let rows = (0..run.nodes.n()).map(line).collect();
    let table = table(strings::DETAILS, &head(&strings::DETAILS_COLUMNS), rows);
    panel(
        "details",
        strings::DETAILS,
        vec![
            status(strings::outcome_sentence(run, outcome)),
            paragraph(strings::merits(outcome.strategy)),
            paragraph(strings::fullest_shard(run, outcome)),
            html! { <div class="nodes-table">{ table }</div> },
            hint(strings::DETAILS_HINT),
        ],
    )
}

/// Renders the fan-out of each kind of request under each strategy.
pub fn touches(shown: &PlacementState) -> Html {
    let run = &shown.run;
    let columns: Vec<Html> = std::iter::once(text(strings::STRATEGY))
        .chain(Asked::ALL.map(|asked| text(strings::asked(run, asked))))
        .collect();
    let line = |outcome: &StrategyOutcome| Row {
        class: if outcome.strategy == shown.config().shown { "here" } else { "" },
        name: text(strings::strategy(outcome.strategy)),
        cells: Asked::ALL.map(|asked| touched(run, outcome, asked)).to_vec(),
    };
    let rows = run.outcomes.iter().map(line).collect();
    panel(
        "touches",
        strings::TOUCH,
        vec![
            paragraph(strings::touch_sentence(run)),
            table(strings::TOUCH, &columns, rows),
            hint(strings::TOUCH_HINT),
            hint(strings::WHY_RANDOM),
        ],
    )
}

fn touched(run: &PlacementRun, outcome: &StrategyOutcome, asked: Asked) -> Html {
    let (nodes, rest) = strings::touched(run, outcome, asked);
    html! { <span class="touched"><strong>{ nodes }</strong><small>{ rest }</small></span> }
}

/// Renders the salting controls and their effect.
pub fn hot_keys(shown: &PlacementState) -> Html {
    let fields = once_running(|| fields(&shown.session, "", &["m", "salt"]));
    let sentence = strings::salt_line(&shown.run, shown.config()).unwrap_or_else(|| strings::NOT_SALTED.to_owned());
    panel("hot-keys", strings::HOT, vec![fields, status(sentence), before_and_after(shown), hint(strings::HOT_HINT)])
}

/// Renders each strategy's busiest node before and after salting.
fn before_and_after(shown: &PlacementState) -> Html {
    let run = &shown.run;
    let Some(unsalted) = &run.unsalted else { return html! { <div hidden=true></div> } };
    let line = |(before, after): (&StrategyOutcome, &StrategyOutcome)| {
        let cell = |measure: Measure| strings::before_and_after(run, before, after, measure);
        row(strings::strategy(after.strategy), [Measure::Reads, Measure::Writes].map(cell).to_vec())
    };
    let rows = unsalted.iter().zip(&run.outcomes).map(line).collect();
    table(strings::HOT, &head(&strings::HOT_COLUMNS), rows)
}

/// Renders the shard sizing table, for the current data and after growth.
pub fn sizing(shown: &PlacementState) -> Html {
    let fields = once_running(|| fields(&shown.session, "inline", &["gb", "mbs", "overhead"]));
    let line = |sizing: &Sizing| row(strings::sizing_name(sizing), strings::sizing_cells(sizing));
    let rows = sizings(shown.config()).iter().map(line).collect();
    let table = table(strings::SIZING, &head(&strings::SIZING_COLUMNS), rows);
    panel("sizing whole", strings::SIZING, vec![fields, table, hint(strings::SIZING_HINT)])
}

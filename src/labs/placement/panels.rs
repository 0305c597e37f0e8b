//! The panels below the picture.

use yew::prelude::*;

use super::run::{Asked, Measure, PlacementRun, Sizing, StrategyOutcome, sizings};
use super::view::PlacementState;
use super::words;
use crate::kit::fields::fields;
use crate::ui::panel::{hint, once_running, panel, paragraph, status};
use crate::ui::table::{Row, head, row, table, text};

/// The figures of the strategy that is looked at, node by node.
pub fn details(shown: &PlacementState) -> Html {
    let (run, outcome) = (&shown.run, shown.chosen());
    let line = |at: usize| row(words::node(run, at), words::node_cells(run, outcome, at));
    let rows = (0..run.nodes.n()).map(line).collect();
    let table = table(words::DETAILS, &head(&words::DETAILS_COLUMNS), rows);
    panel(
        "details",
        words::DETAILS,
        vec![
            status(words::outcome_sentence(run, outcome)),
            paragraph(words::merits(outcome.strategy)),
            paragraph(words::fullest_shard(run, outcome)),
            html! { <div class="nodes-table">{ table }</div> },
            hint(words::DETAILS_HINT),
        ],
    )
}

/// What each kind of request touches under each strategy.
pub fn touches(shown: &PlacementState) -> Html {
    let run = &shown.run;
    let columns: Vec<Html> =
        std::iter::once(text(words::STRATEGY)).chain(Asked::ALL.map(|asked| text(words::asked(run, asked)))).collect();
    let line = |outcome: &StrategyOutcome| Row {
        class: if outcome.strategy == shown.config().shown { "here" } else { "" },
        name: text(words::strategy(outcome.strategy)),
        cells: Asked::ALL.map(|asked| touched(run, outcome, asked)).to_vec(),
    };
    let rows = run.outcomes.iter().map(line).collect();
    panel(
        "touches",
        words::TOUCH,
        vec![
            paragraph(words::touch_sentence(run)),
            table(words::TOUCH, &columns, rows),
            hint(words::TOUCH_HINT),
            hint(words::WHY_RANDOM),
        ],
    )
}

fn touched(run: &PlacementRun, outcome: &StrategyOutcome, asked: Asked) -> Html {
    let (nodes, rest) = words::touched(run, outcome, asked);
    html! { <span class="touched"><strong>{ nodes }</strong><small>{ rest }</small></span> }
}

/// Hot keys, and what salting them does.
pub fn hot_keys(shown: &PlacementState) -> Html {
    let fields = once_running(|| fields(&shown.session, "", &["m", "salt"]));
    let sentence = words::salt_line(&shown.run, shown.config()).unwrap_or_else(|| words::NOT_SALTED.to_owned());
    panel("hot-keys", words::HOT, vec![fields, status(sentence), before_and_after(shown), hint(words::HOT_HINT)])
}

/// The busiest node of each strategy, without salt and with it.
fn before_and_after(shown: &PlacementState) -> Html {
    let run = &shown.run;
    let Some(unsalted) = &run.unsalted else { return html! { <div hidden=true></div> } };
    let line = |(before, after): (&StrategyOutcome, &StrategyOutcome)| {
        let cell = |measure: Measure| words::before_and_after(run, before, after, measure);
        row(words::strategy(after.strategy), [Measure::Reads, Measure::Writes].map(cell).to_vec())
    };
    let rows = unsalted.iter().zip(&run.outcomes).map(line).collect();
    table(words::HOT, &head(&words::HOT_COLUMNS), rows)
}

/// How many shards: what each number comes to, now and with more data.
pub fn sizing(shown: &PlacementState) -> Html {
    let fields = once_running(|| fields(&shown.session, "inline", &["gb", "mbs", "overhead"]));
    let line = |sizing: &Sizing| row(words::sizing_name(sizing), words::sizing_cells(sizing));
    let rows = sizings(shown.config()).iter().map(line).collect();
    let table = table(words::SIZING, &head(&words::SIZING_COLUMNS), rows);
    panel("sizing whole", words::SIZING, vec![fields, table, hint(words::SIZING_HINT)])
}

//! Panels of the rebalancing lab: the comparison of schemes, their metrics, ten example clients and the load per node.

use faultline_model::partitioning::placement::rebalance::Stage;
use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::{fixed, format_thousands, nonzero_percent};
use faultline_ui::table::{Row, head, row, table, text};
use faultline_ui::widgets::{hint, panel, status};
use yew::prelude::*;

use crate::run::{CLIENTS, RebalancingRun, SchemeResult};
use crate::settings::{RebalancingConfig, SchemeKind};
use crate::{run, strings};

/// Renders the metrics of all schemes, with their closed forms and lookup costs.
pub fn metrics(config: &RebalancingConfig, run: &RebalancingRun) -> Html {
    let scheme_row = |result: &SchemeResult| {
        let kind = &result.kind;
        let closed_form = run::closed_form(config, result, config.at);
        let none = || strings::NONE.to_owned();
        let moved = closed_form
            .and_then(|closed_form| closed_form.moved)
            .map_or_else(none, |share| nonzero_percent(strings::ppm(share), 2));
        let cv = result.states(config.at).map_or_else(none, |[_, after]| strings::cv(after.balance.cv_ppm));
        let closed_cv = closed_form.and_then(|closed_form| closed_form.cv_after).map_or_else(none, |cv| fixed(cv, 3));
        let lookup_cost = result.end().map_or_else(none, |state| strings::lookup_cost(config, *kind, state));
        let between = strings::between_old(result, config.at);
        let cells = vec![strings::moved_short(result, config.at), moved, between, cv, closed_cv, lookup_cost];
        Row { class: if *kind == config.kind { "here" } else { "" }, ..row(strings::scheme(*kind), cells) }
    };
    let rows = run.results.iter().map(scheme_row).collect();
    panel(
        "figures whole",
        strings::METRICS,
        vec![table(strings::METRICS, &head(&strings::METRICS_HEAD), rows), hint(strings::METRICS_HINT)],
    )
}

/// Renders the owners of ten example clients under hash mod N and under consistent hashing.
pub fn clients(config: &RebalancingConfig, run: &RebalancingRun) -> Html {
    let owners = [SchemeKind::ModN, SchemeKind::Ring].map(|kind| run::clients(config, run.result(kind)));
    let [Some(by_mod), Some(by_ring)] = owners else {
        return panel("clients", strings::CLIENTS_TITLE, vec![hint(strings::NOTHING_CHANGES)]);
    };
    let moved = |owners: &[[u16; 2]]| owners.iter().filter(|owners| owners[0] != owners[1]).count();
    let client = |(name, (by_mod, by_ring)): (&&'static str, (&[u16; 2], &[u16; 2]))| {
        row(*name, vec![strings::client(*by_mod), strings::client(*by_ring)])
    };
    let rows = CLIENTS.iter().zip(by_mod.iter().zip(&by_ring)).map(client).collect();
    panel(
        "clients",
        strings::CLIENTS_TITLE,
        vec![
            status(strings::clients([moved(&by_mod), moved(&by_ring)])),
            table(strings::CLIENTS_TITLE, &head(&strings::CLIENTS_HEAD), rows),
        ],
    )
}

/// Renders each node's load under the selected scheme, and the transfers between nodes.
pub fn loads(result: &SchemeResult, at: usize) -> Html {
    let Some((_, stage, _)) = result.stage(at) else {
        return panel("loads", strings::LOADS, vec![hint(strings::outcome(result, at))]);
    };
    panel("loads", strings::LOADS, vec![hint(strings::loads_hint(stage)), load_table(stage), transfers(stage)])
}

fn load_table(stage: &Stage) -> Html {
    let rows = stage.loads.iter().take(strings::LOADS_MAX).map(|load| {
        let counts = [load.n_before, load.n_after, Some(load.n_sent), Some(load.n_received)];
        let cells = counts.map(|n| n.map_or_else(|| strings::NONE.to_owned(), |n| format_thousands(n.into())));
        row(node_label(load.node.id), cells.into())
    });
    table(strings::LOADS, &head(&strings::LOADS_HEAD), rows.collect())
}

fn transfers(stage: &Stage) -> Html {
    let rows = stage.flows.iter().map(|flow| {
        let from = flow.from.map_or_else(|| strings::BACKUP.to_owned(), node_label);
        row(from, vec![node_label(flow.to), format_thousands(flow.n_keys.into())])
    });
    html! {
        <details>
            <summary>{ strings::FLOWS }</summary>
            { hint(strings::flows_hint(stage)) }
            { table(strings::FLOWS, &head(&strings::FLOWS_HEAD), rows.collect()) }
        </details>
    }
}

/// Renders the comparison of all schemes. Each scheme has a bar and a button that selects it.
pub fn comparison(config: &RebalancingConfig, run: &RebalancingRun, on_select: &Callback<SchemeKind>) -> Html {
    // The photos have no size.
    let at = config.at;
    let has_time = !config.has_photos();
    let scheme_row = |result: &SchemeResult| {
        let kind = result.kind;
        let onclick = {
            let on_select = on_select.clone();
            Callback::from(move |_: MouseEvent| on_select.emit(kind))
        };
        let is_selected = (kind == config.kind).to_string();
        let name = html! {
            <button type="button" {onclick} aria-pressed={is_selected}>{ strings::scheme_short(kind) }</button>
        };
        let moved = html! { <>{ moved_bar(result, at) }{ strings::moved_short(result, at) }</> };
        let mut cells = vec![moved, text(strings::fullest_short(&run.config, result, at))];
        cells.extend(has_time.then(|| text(strings::time_short(result, at))));
        Row { class: "", name, cells }
    };
    let columns =
        head(&[strings::SCHEME_COLUMN, strings::MOVED, strings::FULLEST, strings::TIME][..3 + usize::from(has_time)]);
    let table = table(strings::COMPARED, &columns, run.results.iter().map(scheme_row).collect());
    let fewer_keys = strings::fewer_keys(&run.config, run).map(hint).unwrap_or_default();
    panel("compared", strings::COMPARED, vec![table, hint(strings::BAR_HINT), fewer_keys])
}

/// Renders the share of moved keys as a bar, with a mark at the minimum that an even distribution requires.
fn moved_bar(result: &SchemeResult, at: usize) -> Html {
    let (moved, minimum) = result
        .stage(at)
        .map_or((0, 0), |(before, stage, after)| (stage.moved_ppm(), run::min_moved_ppm(before, after)));
    let coordinate = |ppm: u32| fixed(f64::from(ppm) / 10_000.0, 1);
    html! {
        <svg class="share" viewBox="-1 0 102 12" preserveAspectRatio="none" aria-hidden="true">
            <rect class="room" x="0" y="1" width="100" height="10" />
            <rect class="part" x="0" y="1" width={coordinate(moved)} height="10" />
            <rect class="least" x={coordinate(minimum)} y="0" width="1.6" height="12" />
        </svg>
    }
}

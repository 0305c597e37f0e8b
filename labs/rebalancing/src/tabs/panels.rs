//! Panels of the rebalancing lab: the comparison of schemes, their metrics, ten example clients and the load per node.

use faultline_model::partitioning::placement::rebalance::Stage;
use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::{fixed, format_thousands, nonzero_percent, two_unit_duration};
use faultline_ui::table::{Row, head, row, table, text};
use faultline_ui::widgets::{hint, panel, status};
use yew::prelude::*;

use crate::run::{CLIENTS, RebalancingRun, SchemeResult};
use crate::settings::{RebalancingConfig, SchemeKind};
use crate::strings::LOADS_MAX;
use crate::{run, strings};

const METRICS_HEAD: [&str; 7] = [
    "Scheme",
    "Keys that move",
    "Expected share",
    "Moved between old servers",
    "Coefficient of variation",
    "Expected variation",
    "Cost of a lookup",
];
const METRICS_HINT: &str = "A formula gives the mean over all possible ring positions and keys. This cluster is only \
    one case, so it can differ, especially with few keys. The coefficient of variation measures how uneven the servers \
    are. With N servers, it is √((N − 1)/(NV + 1)) on a ring with V virtual nodes each, and √((N − 1)/keys) if each \
    key is placed independently.";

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
        let cells = vec![moved_short(result, config.at), moved, between, cv, closed_cv, lookup_cost];
        Row { class: if *kind == config.kind { "here" } else { "" }, ..row(strings::scheme(*kind), cells) }
    };
    let rows = run.results.iter().map(scheme_row).collect();
    panel(
        "figures whole",
        strings::METRICS,
        vec![table(strings::METRICS, &head(&METRICS_HEAD), rows), hint(METRICS_HINT)],
    )
}

/// Formats the share of keys that a scheme moves, or says that it does not support the change.
fn moved_short(result: &SchemeResult, at: usize) -> String {
    match (result.stage(at), &result.outcome) {
        (Some((_, stage, _)), _) => nonzero_percent(stage.moved_ppm(), 1),
        (None, Err(_)) => "not possible".to_owned(),
        (None, Ok(_)) => strings::NONE.to_owned(),
    }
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
            status(clients_text([moved(&by_mod), moved(&by_ring)])),
            table(strings::CLIENTS_TITLE, &head(&["Client", "Hash mod N", "Consistent hashing"]), rows),
        ],
    )
}

/// Says how many of the example clients change servers under hash mod N and under consistent hashing.
fn clients_text([by_mod, by_ring]: [usize; 2]) -> String {
    format!(
        "Hash mod N reassigns {by_mod} of 10 clients, and consistent hashing reassigns {by_ring}. A reassigned client \
         loses its session."
    )
}

/// Renders each node's load under the selected scheme, and the transfers between nodes.
pub fn loads(result: &SchemeResult, at: usize) -> Html {
    let Some((_, stage, _)) = result.stage(at) else {
        return panel("loads", strings::LOADS, vec![hint(strings::outcome(result, at))]);
    };
    panel("loads", strings::LOADS, vec![hint(loads_hint(stage)), load_table(stage), transfers(stage)])
}

/// Returns the hint above the list of nodes, which says whether the list is truncated.
fn loads_hint(stage: &Stage) -> String {
    let n = stage.loads.len();
    let left_out = if n > strings::LOADS_MAX {
        format!("These are the first {LOADS_MAX} of {n} servers. ")
    } else {
        String::new()
    };
    format!("{left_out}{}", strings::migration_source(stage.migration_source))
}

fn load_table(stage: &Stage) -> Html {
    let rows = stage.loads.iter().take(strings::LOADS_MAX).map(|load| {
        let counts = [load.n_before, load.n_after, Some(load.n_sent), Some(load.n_received)];
        let cells = counts.map(|n| n.map_or_else(|| strings::NONE.to_owned(), |n| format_thousands(n.into())));
        row(node_label(load.node.id), cells.into())
    });
    table(strings::LOADS, &head(&["Server", "Keys before", "Keys after", "Sends", "Receives"]), rows.collect())
}

const FLOWS: &str = "Transfers between servers";

fn transfers(stage: &Stage) -> Html {
    let rows = stage.flows.iter().map(|flow| {
        let from = flow.from.map_or_else(|| "a backup".to_owned(), node_label);
        row(from, vec![node_label(flow.to), format_thousands(flow.n_keys.into())])
    });
    html! {
        <details>
            <summary>{ FLOWS }</summary>
            { hint(strings::flows_hint(stage)) }
            { table(FLOWS, &head(&["From", "To", "Keys"]), rows.collect()) }
        </details>
    }
}

const BAR_HINT: &str = "The mark on each bar is the minimum that must move if the servers start and end with their \
    fair shares. A scheme can move less only where the shares are uneven. \
    The fullest server is shown as a multiple of its fair share.";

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
        let moved = html! { <>{ moved_bar(result, at) }{ moved_short(result, at) }</> };
        let mut cells = vec![moved, text(fullest_short(&run.config, result, at))];
        cells.extend(has_time.then(|| text(time_short(result, at))));
        Row { class: "", name, cells }
    };
    let columns = head(&["Scheme", "Keys that move", "Fullest server", "Time"][..3 + usize::from(has_time)]);
    let table = table(strings::COMPARED, &columns, run.results.iter().map(scheme_row).collect());
    let fewer_keys = fewer_keys_hint(&run.config, run).map(hint).unwrap_or_default();
    panel("compared", strings::COMPARED, vec![table, hint(BAR_HINT), fewer_keys])
}

/// Formats the load of the fullest node relative to its fair share. Omits it if the scheme placed fewer keys than the
/// others, since sampling noise alone would then skew the comparison.
fn fullest_short(config: &RebalancingConfig, result: &SchemeResult, at: usize) -> String {
    match result.stage(at) {
        None => strings::NONE.to_owned(),
        Some(_) if result.n_keys < config.n_keys => "not compared".to_owned(),
        Some((_, _, after)) => strings::format_factor(after.balance.max_permille),
    }
}

fn time_short(result: &SchemeResult, at: usize) -> String {
    result.stage(at).map_or_else(|| strings::NONE.to_owned(), |(_, stage, _)| two_unit_duration(stage.duration))
}

/// Explains why a scheme's fullest node is not compared. Returns `None` if all schemes placed all keys.
fn fewer_keys_hint(config: &RebalancingConfig, run: &RebalancingRun) -> Option<String> {
    let result = run.results.iter().find(|result| result.outcome.is_ok() && result.n_keys < config.n_keys)?;
    Some(format!(
        "{} needs a score for each key on each server, so only {} keys are placed here. \
         With so few keys, chance makes the servers less even than under the other schemes.",
        strings::scheme(result.kind),
        format_thousands(result.n_keys.into())
    ))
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

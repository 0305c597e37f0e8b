//! Tab contents of the multi-leader lab: write conflicts, the latency cost of a single remote leader, and replication
//! topologies.

use faultline_lab_kit::cluster::tabs::client_stats::ClientStats;
use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_model::analysis::checks::Property;
use faultline_model::protocols::multi_leader::{Conflicts, Topology};
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;
use faultline_ui::table::{Row, head, row, table, text};
use faultline_ui::widgets::{hint, panel, paragraph};
use faultline_viz::names::Names;
use yew::prelude::*;

use crate::run::{MultiLeaderRun, PropagationStats, closed_form_latency, write_latencies};
use crate::settings::{MultiConfig, TOPOLOGIES};
use crate::{run, strings};

const CONFLICTS_HINT: &str = "A version vector counts, for each leader, the writes that a value builds on. \
    Two versions are concurrent if each has a write that the other lacks.";

/// Renders the conflicting writes with their version vectors, and the writes that were lost.
pub fn conflicts(config: &MultiConfig, run: &MultiLeaderRun) -> Html {
    let names = Names(config.server_names());
    let mut children = vec![conflict_list(run, names)];
    if config.conflicts == Conflicts::LastWriteWins {
        children.push(html! { <h3>{ strings::LOST }</h3> });
        children.push(lost_write_list(run, names));
    }
    children.push(hint(CONFLICTS_HINT));
    panel("conflicts-of-leaders", strings::CONFLICTS_PANEL, children)
}

fn conflict_list(run: &MultiLeaderRun, names: Names) -> Html {
    let stats = &run.stats;
    if stats.conflicts.is_empty() {
        return paragraph(labels::NO_CONFLICT);
    }

    let items = stats.conflicts.iter().enumerate().map(|(index, conflict)| {
        let requests = labels::conflict_with(conflict, stats.operations(), labels::named_request);
        let vectors = names.replace_ids(&strings::vectors(conflict, run).unwrap_or_default());
        html! { <li key={index}>{ requests }{ ". " }<code>{ vectors }</code></li> }
    });
    html! { <ul>{ for items }</ul> }
}

fn lost_write_list(run: &MultiLeaderRun, names: Names) -> Html {
    let lost_writes = run.lost_writes();
    if lost_writes.is_empty() {
        return paragraph("None.");
    }

    let items = lost_writes.iter().enumerate().map(|(index, lost)| {
        let sentence = strings::lost(lost, run.stats.operations(), labels::named_request);
        html! { <li key={index}>{ names.replace_ids(&sentence) }</li> }
    });
    html! { <ul>{ for items }</ul> }
}

const REMOTE_LEADER_HINT: &str = "The same requests run twice: with a leader in each data centre, and with one leader \
    in the first. With one leader, the other data centres forward their writes to it. \
    The formula holds if nothing fails.";

/// Renders write latency with a leader in each data centre and with a single leader in the first.
pub fn single_leader_comparison(config: &MultiConfig, run: &MultiLeaderRun) -> Html {
    let multi = &run.stats;
    let single = &run::single_leader_stats(config);
    let mut rows: Vec<Row> = (0..config.sites).map(|site| latency_row(config, site, multi, single)).collect();

    let count = |name, metric: fn(&ClientStats) -> usize| {
        row(name, vec![metric(multi).to_string(), metric(single).to_string()])
    };
    rows.push(count(strings::NO_ANSWER, ClientStats::n_refused));
    rows.push(count("Acknowledged writes lost", |stats| stats.n_violations(Property::NoAckedWriteLost)));
    rows.push(count("Conflicts", |stats| stats.conflicts.len()));

    let table = table(strings::REMOTE_LEADER, &head(&["Write from", "Multi-leader", "Single-leader"]), rows);
    panel("far", strings::REMOTE_LEADER, vec![table, hint(REMOTE_LEADER_HINT)])
}

fn latency_row(config: &MultiConfig, site: u8, multi: &ClientStats, single: &ClientStats) -> Row {
    let (multi_formula, single_formula) = closed_form_latency(config, site).unzip();
    let cells = [(multi, multi_formula), (single, single_formula)].map(|(stats, formula)| {
        let measured = strings::latencies(write_latencies(stats, config, site));
        html! { <>{ measured }<small>{ formula.map(closed_form).unwrap_or_default() }</small></> }
    });
    Row { class: "", name: text(strings::city(site).to_owned()), cells: cells.into() }
}

/// Formats a closed-form latency.
fn closed_form(time: Tick) -> String {
    format!("formula: {} ms", ms(time))
}

/// Renders a small diagram of a topology, with arrows for the ring.
fn topology_icon(topology: Topology, sites: u8) -> Html {
    let lines = match (sites, topology) {
        (2, _) => "M6 20H38",
        (_, Topology::AllToAll) => "M22 7L38 33H6z",
        (_, Topology::Ring) => "M22 7L38 33H6zM27 23L30 20L31 25M25 30L21 33L25 36M12 17L14 20L18 19",
        (_, Topology::Star) => "M38 33L22 7L6 33",
    };
    let leaders = if sites == 2 { &[(6, 20), (38, 20)][..] } else { &[(22, 7), (38, 33), (6, 33)] };
    let leader = |(x, y): &(i32, i32)| html! { <circle key={*x} cx={x.to_string()} cy={y.to_string()} r="5" /> };
    html! {
        <svg class="topology-icon" viewBox="0 0 44 40" width="44" height="40" aria-hidden="true">
            <path d={lines} />
            { for leaders.iter().map(leader) }
        </svg>
    }
}

const TOPOLOGIES_HINT: &str = "The same requests run with each topology. An update overtakes if it builds on a write \
    of another leader and arrives before it.";

/// Renders how the same updates propagate under each topology.
pub fn topologies(config: &MultiConfig) -> Html {
    let line = |((_, topology), propagation): (&(&str, Topology), &PropagationStats)| Row {
        class: if *topology == config.topology { "own" } else { "" },
        name: html! {
            <span class="way">{ topology_icon(*topology, config.sites) }{ strings::topology(*topology) }</span>
        },
        cells: propagation_cells(propagation).into_iter().map(text).collect(),
    };
    let rows = TOPOLOGIES.iter().zip(&run::topologies(config)).map(line).collect();
    let mut children =
        vec![table(strings::TOPOLOGIES, &head(&["Topology", "Updates", "Forwarded", "Overtook", "Converged"]), rows)];
    if config.sites == 2 {
        children.push(paragraph("With two leaders there is only one link, so all three topologies are the same."));
    }
    children.push(hint(TOPOLOGIES_HINT));
    panel("topologies", strings::TOPOLOGIES, children)
}

/// Formats propagation statistics as table cells.
fn propagation_cells(stats: &PropagationStats) -> Vec<String> {
    let PropagationStats { n_sent, n_forwarded, n_out_of_order, is_converged } = stats;
    let converged = if *is_converged { "yes" } else { "no" };
    vec![n_sent.to_string(), n_forwarded.to_string(), n_out_of_order.to_string(), converged.to_owned()]
}

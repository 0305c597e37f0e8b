//! The scorecard. It describes the design, and so ignores the faults in force and a joining node.

use std::rc::Rc;

use faultline_lab_kit::page_state::Mode;
use faultline_model::partitioning::store::formulas::{PartAvailability, block_diagram, weaker_client};
use faultline_model::partitioning::store::{Client, Cluster, FaultKind, Key};
use faultline_model::units::tick::Period;
use faultline_platform::content::ViewOption;
use faultline_platform::format::{pluralise, two_unit_duration};
use faultline_platform::navigation::Link;
use faultline_platform::query;
use faultline_platform::route::Route;
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use crate::strings;

pub const TITLE: &str = "Scorecard";

/// What the scorecard may show.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Reveal {
    /// For each kind of fault, whether it is known if the design survives it.
    survival: [bool; 4],
    /// Whether the story has come to latency and stale reads.
    has_consistency: bool,
    /// Whether the latency and the stale reads would answer a question or a brief.
    is_asking: bool,
    /// Whether the availability would answer a brief.
    awaits_test: bool,
}

impl Reveal {
    pub fn new(mode: &Mode, awaits_test: bool) -> Reveal {
        let is_known = |kind: FaultKind| !(mode.has_view(untried(kind)) || mode.is_asking_alone() || awaits_test);
        Reveal {
            survival: FaultKind::ALL.map(is_known),
            has_consistency: !mode.has_view(ViewOption::NoConsistency),
            is_asking: mode.is_asking() || awaits_test,
            awaits_test,
        }
    }
}

/// Renders a link that opens a client's request for a key in the availability lab.
pub fn diagram_link(cluster: &Cluster, client: Client, key: Key, parts: PartAvailability, content: Html) -> Html {
    let query = query::write(&[("d", block_diagram(cluster, client, key.position, parts))]);
    html! { <Link to={Route::lab("availability")} {query}>{ content }</Link> }
}

fn cell(name: &'static str, content: Html) -> Html {
    html! { <div key={name}><dt>{ name }</dt><dd>{ content }</dd></div> }
}

fn figure(main: Html, note: String) -> Html {
    html! { <><b>{ main }</b>{ " " }<small>{ dynamic_text(note) }</small></> }
}

pub fn scorecard(&(ref cluster, parts, key, reveal): &(Rc<Cluster>, PartAvailability, Key, Reveal)) -> Html {
    let survivals = FaultKind::ALL.into_iter().filter_map(|kind| survival(cluster, kind, reveal));
    let mut cells = vec![
        cell("Cost", cost(cluster)),
        cell(strings::availability_label(cluster), availability(cluster, parts, key, reveal)),
        cell("Survives any one", html! { <ul>{ for survivals }</ul> }),
    ];
    if reveal.has_consistency {
        let latencies = Client::BOTH.into_iter().map(|client| latency(cluster, client, reveal));
        cells.push(cell("Latency without faults", latencies.collect()));
        cells.push(cell("Stale reads", stale_reads(cluster, reveal)));
    }

    html! {
        <div class="design-score" role="group" aria-label={TITLE}>
            <dl>{ for cells }</dl>
        </div>
    }
}

fn cost(cluster: &Cluster) -> Html {
    let n_nodes = cluster.topology().nodes().len();
    let n_copies = cluster.n_replicas();
    let copies = format!("{n_copies} {} of the data", if n_copies == 1 { "copy" } else { "copies" });
    figure(dynamic_text(pluralise(n_nodes, "node")), copies)
}

fn availability(cluster: &Cluster, parts: PartAvailability, key: Key, reveal: Reveal) -> Html {
    if reveal.awaits_test {
        return figure(dynamic_text("?"), "not tested yet".to_owned());
    }

    let (weaker, available) = weaker_client(cluster, parts);
    let link_text = html! {
        <>
            { dynamic_text(strings::availability(available)) }
            <span class="hidden-name">{ ": open as a block diagram" }</span>
        </>
    };
    let downtime = format!("down {} a year", two_unit_duration(available.downtime(Period::Year)));
    figure(diagram_link(cluster, weaker, key, parts, link_text), downtime)
}

fn latency(cluster: &Cluster, client: Client, reveal: Reveal) -> Html {
    let time = if reveal.is_asking { Some("?".to_owned()) } else { strings::latency(cluster, client) };
    let Some(time) = time else {
        return html! { <span>{ strings::client(client) }{ " is " }<strong>{ "refused" }</strong>{ " " }</span> };
    };
    html! {
        <span>
            { strings::client(client) }
            <span class="verb">{ format!(" {}s in", strings::operation(client)) }</span>
            { " " }<strong>{ dynamic_text(time) }</strong>{ " " }
        </span>
    }
}

fn stale_reads(cluster: &Cluster, reveal: Reveal) -> Html {
    if reveal.is_asking {
        figure(dynamic_text("?"), String::new())
    } else if cluster.overlap().is_guaranteed() {
        figure(dynamic_text("Never"), "quorums overlap".to_owned())
    } else {
        figure(html! { <span class="bad">{ "Possible" }</span> }, "may not overlap".to_owned())
    }
}

fn survival(cluster: &Cluster, kind: FaultKind, reveal: Reveal) -> Option<Html> {
    let survives = cluster.survives(kind)?;
    let item = if !reveal.survival[kind as usize] {
        survival_item(kind, "unknown", dynamic_text("?"), ": not tried yet")
    } else if survives {
        survival_item(kind, "yes", icon(icon::TICK), ": yes")
    } else {
        survival_item(kind, "no", icon(icon::CROSS), ": no")
    };
    Some(item)
}

fn survival_item(kind: FaultKind, class: &'static str, sign: Html, spoken_answer: &'static str) -> Html {
    html! {
        <li key={kind.name()} {class}>
            <i aria-hidden="true">{ sign }</i>
            { kind.name() }
            <span class="hidden-name">{ dynamic_text(spoken_answer) }</span>
        </li>
    }
}

/// Returns the option that hides the result for a kind of fault.
fn untried(kind: FaultKind) -> ViewOption {
    match kind {
        FaultKind::Node => ViewOption::UntriedNode,
        FaultKind::Zone => ViewOption::UntriedZone,
        FaultKind::Region => ViewOption::UntriedRegion,
        _ => ViewOption::UntriedPartition,
    }
}

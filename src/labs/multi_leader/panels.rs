//! Tab contents of the multi-leader lab: write conflicts, the latency cost of a single remote leader, and replication
//! topologies.

use faultline_model::checks::Property;
use faultline_model::protocols::multi_leader::{Conflicts, Topology};
use yew::prelude::*;

use super::run::{self, MultiLeaderRun, Travel, exact, writes_at};
use super::settings::{MultiConfig, TOPOLOGIES};
use super::strings;
use crate::lab_kit::sim::client_stats::Account;
use crate::lab_kit::sim::strings as labels;
use crate::ui::table::{Row, head, row, table, text};
use crate::ui::widgets::{hint, panel, paragraph};

/// Renders the conflicting writes with their version vectors, and the writes that were lost.
pub fn conflicts(config: &MultiConfig, run: &MultiLeaderRun) -> Html {
    let account = &run.account;
    let one = |(at, conflict): (usize, &crate::lab_kit::sim::conflicts::Conflict)| {
        html! {
            <li key={at}>
                { labels::conflict(conflict, account.operations()) }{ ". " }
                <code>{ strings::vectors(conflict, run).unwrap_or_default() }</code>
            </li>
        }
    };
    let mut parts = vec![match account.conflicts.is_empty() {
        true => paragraph(labels::NO_CONFLICT),
        false => html! { <ul>{ for account.conflicts.iter().enumerate().map(one) }</ul> },
    }];
    if config.conflicts == Conflicts::LastWriteWins {
        let lost = run.lost();
        let line = |(at, lost)| html! { <li key={at}>{ strings::lost(lost, account.operations()) }</li> };
        parts.push(html! { <h3>{ strings::LOST }</h3> });
        parts.push(match lost.is_empty() {
            true => paragraph(strings::NOTHING_LOST),
            false => html! { <ul>{ for lost.iter().enumerate().map(line) }</ul> },
        });
    }
    parts.push(hint(strings::CONFLICTS_HINT));
    panel("conflicts-of-leaders", strings::CONFLICTS_PANEL, parts)
}

/// Renders write latency with a leader in each data centre and with a single leader in the first.
pub fn far(config: &MultiConfig, run: &MultiLeaderRun) -> Html {
    let (near, far) = (&run.account, &run::far(config));
    let of_site = |site: u8| {
        let times = |account: &Account| strings::times(writes_at(account, config, site));
        let cell = |account: &Account, exact| {
            let exact: Option<_> = exact;
            html! { <>{ times(account) }<small>{ exact.map(strings::exact).unwrap_or_default() }</small></> }
        };
        let exact = exact(config, site);
        let cells = vec![cell(near, exact.map(|exact| exact.0)), cell(far, exact.map(|exact| exact.1))];
        Row { class: "", name: text(strings::site(site)), cells }
    };
    let count = |name, of: fn(&Account) -> usize| row(name, vec![of(near).to_string(), of(far).to_string()]);
    let mut rows: Vec<Row> = (0..config.sites).map(of_site).collect();
    rows.push(count(strings::NO_ANSWER, Account::n_refused));
    rows.push(count(strings::LOST_WRITES, |account| account.n_violations(Property::NoAckedWriteLost)));
    rows.push(count(strings::N_CONFLICTS, |account| account.conflicts.len()));
    panel("far", strings::FAR, vec![table(strings::FAR, &head(&strings::FAR_COLUMNS), rows), hint(strings::FAR_HINT)])
}

/// Renders a small diagram of a topology, with arrows for the ring.
fn sketch(topology: Topology, sites: u8) -> Html {
    let lines = match (sites, topology) {
        (2, _) => "M6 20H38",
        (_, Topology::AllToAll) => "M22 7L38 33H6z",
        (_, Topology::Ring) => "M22 7L38 33H6zM27 23L30 20L31 25M25 30L21 33L25 36M12 17L14 20L18 19",
        (_, Topology::Star) => "M38 33L22 7L6 33",
    };
    let leaders = if sites == 2 { &[(6, 20), (38, 20)][..] } else { &[(22, 7), (38, 33), (6, 33)] };
    let leader = |(x, y): &(i32, i32)| html! { <circle key={*x} cx={x.to_string()} cy={y.to_string()} r="5" /> };
    html! {
        <svg class="sketch" viewBox="0 0 44 40" width="44" height="40" aria-hidden="true">
            <path d={lines} />
            { for leaders.iter().map(leader) }
        </svg>
    }
}

/// Renders how the same updates propagate under each topology.
pub fn topologies(config: &MultiConfig) -> Html {
    let line = |((_, topology), travel): (&(&str, Topology), &Travel)| Row {
        class: if *topology == config.topology { "own" } else { "" },
        name: html! {
            <span class="way">{ sketch(*topology, config.sites) }{ strings::topology(*topology) }</span>
        },
        cells: strings::travel(travel).into_iter().map(text).collect(),
    };
    let rows = TOPOLOGIES.iter().zip(&run::topologies(config)).map(line).collect();
    let mut parts = vec![table(strings::TOPOLOGIES, &head(&strings::TOPOLOGY_COLUMNS), rows)];
    if config.sites == 2 {
        parts.push(paragraph(strings::TWO_ALIKE));
    }
    parts.push(hint(strings::TOPOLOGIES_HINT));
    panel("topologies", strings::TOPOLOGIES, parts)
}

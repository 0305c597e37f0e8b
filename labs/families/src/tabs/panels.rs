//! Tab contents that compare the replication strategies.

use faultline_lab_kit::cluster::tabs::client_stats::ClientStats;
use faultline_lab_kit::controls::fields;
use faultline_model::topics::throughput::speedup_limit;
use faultline_platform::format::fixed;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_ui::table::{head, row, table, text};
use faultline_ui::widgets::{hint, panel, paragraph, status};
use yew::prelude::*;

use super::FamiliesTabProps;
use crate::picture::words::wait;
use crate::run::{FAMILIES, Family, MEASURES, Measure};
use crate::settings::FamiliesConfig;
use crate::strings;

/// Replica counts in the throughput table.
const REPLICAS: [u32; 6] = [1, 2, 3, 5, 10, 20];

const COMPARED_HINT: &str = "Counted over the whole run, in each design. The median is the upper one if there are two. \
    A failed write that is later discarded does not count as a conflict. Adding to a cart reads it first, so an \
    addition can count as a stale read. A write is lost if the client was told that it was saved, but the surviving \
    replicas have neither it nor a newer write based on it.";

/// Renders the comparison table, with a row per measure and a column per strategy.
pub fn comparison(props: &FamiliesTabProps) -> Html {
    let names = FAMILIES.iter().map(|family| text(strings::family(*family)));
    let columns: Vec<Html> = std::iter::once(text("Measure")).chain(names).collect();
    let run = props.run();
    let line = |measure| {
        let sides = FAMILIES.into_iter().zip(&run.sides);
        let value = |(family, stats)| table_cell(&props.session.config, family, stats, measure);
        row(table_heading(measure), sides.map(value).collect())
    };
    let rows = MEASURES.into_iter().map(line).collect();
    panel("compared", strings::COMPARED, vec![table(strings::COMPARED, &columns, rows), hint(COMPARED_HINT)])
}

/// Like [`strings::value`], with rounded times.
fn table_cell(config: &FamiliesConfig, strategy: Family, stats: &ClientStats, measure: Measure) -> String {
    match (measure, stats.latency) {
        (Measure::Median, Some(latency)) => wait(latency.median),
        (Measure::Slowest, Some(latency)) => match stats.n_refused() {
            0 => wait(latency.slowest),
            n => format!("{}, and {n} failed", wait(latency.slowest)),
        },
        (Measure::Downtime, _) => strings::downtime(config, strategy, &*stats.experiment.recording, wait),
        _ => strings::value(config, strategy, stats, measure),
    }
}

/// Like [`strings::measure`], whose labels are fixed because reports use them, but in the standard terms.
fn table_heading(of: Measure) -> &'static str {
    match of {
        Measure::Refused => "Requests that did not succeed",
        Measure::Downtime => "Write downtime: no leader could confirm",
        Measure::Median => "Median response time, without failed requests",
        Measure::Slowest => "Longest response time",
        _ => strings::measure(of),
    }
}

const THROUGHPUT_HINT: &str = "Each replica must do every write, but only its share of the reads. If a read costs as \
    much as a write, n replicas do 1 ÷ (w + (1 − w)/n) times the work of one. This is Amdahl’s law, and the writes are \
    the part that cannot be divided. It holds for all three replication models. Only sharding divides the writes.";

/// Renders the closed-form throughput gain from additional replicas.
pub fn throughput(props: &FamiliesTabProps) -> Html {
    let config = &props.session.config;
    panel(
        "throughput",
        strings::THROUGHPUT,
        vec![
            fields(&props.session, "", &["writes"]),
            status(throughput_text(config)),
            speedup_table(config),
            hint(THROUGHPUT_HINT),
        ],
    )
}

/// Summarises in one sentence how throughput scales.
fn throughput_text(config: &FamiliesConfig) -> String {
    let bound = match speedup_limit(config.writes) {
        Some(limit) => format!("and no number of replicas does more than {} times", fixed(limit, 2)),
        None => "and each further replica adds as much".to_owned(),
    };
    format!(
        "With {} % writes, 3 replicas do {} times the work of one, 10 do {} times, {bound}.",
        config.writes,
        strings::format_speedup(config, 3),
        strings::format_speedup(config, 10)
    )
}

/// Renders the speed-up by number of replicas, for full replication and for sharding.
fn speedup_table(config: &FamiliesConfig) -> Html {
    let columns: Vec<Html> = std::iter::once(text("Replicas")).chain(REPLICAS.map(|n| text(n.to_string()))).collect();
    let line = |name, cell: &dyn Fn(u32) -> String| row(name, REPLICAS.map(cell).to_vec());
    let rows = vec![
        line("Replicated: each has all data", &|n| strings::format_speedup(config, n)),
        line("Sharded: each has a part", &|n| fixed(f64::from(n), 2)),
    ];
    table("Operations, compared with one replica", &columns, rows)
}

const PEER_ROWS: [[&str; 4]; 6] = [
    ["Who takes writes", "the leader", "one leader per data centre", "any replica, with a quorum"],
    ["Order of writes", "one order, from the leader’s log", "one per leader, none overall", "none"],
    [
        "If a server crashes",
        "follower: no effect; leader: failover",
        "its clients go to another leader",
        "no effect while a quorum is up",
    ],
    [
        "Conflicting writes",
        "only if two servers lead at once",
        "when a key is written concurrently",
        "when a key is written concurrently",
    ],
    [
        "A write waits for",
        "the leader, and any synchronous followers",
        "the client’s data centre",
        "the W-th fastest replica",
    ],
    ["Known examples", "PostgreSQL, MySQL, MongoDB", "CouchDB, PostgreSQL with BDR", "Cassandra, Riak"],
];

/// Renders the general differences between the strategies, which do not depend on the run.
pub fn differences() -> Html {
    let rows = PEER_ROWS.map(|[name, rest @ ..]| row(name, rest.map(str::to_owned).to_vec())).to_vec();
    panel(
        "peers",
        strings::PEERS,
        vec![table(
            strings::PEERS,
            &head(&["Aspect", "Single-leader (primary and replicas)", "Multi-leader", "Leaderless (peers)"]),
            rows,
        )],
    )
}

/// Renders links to each strategy's own lab.
pub fn lab_links() -> Html {
    let link = |(family, id): (&Family, &'static str)| {
        let lab = Route::lab(id);
        html! { <li key={id}><Link to={lab}>{ strings::family(*family) }</Link></li> }
    };
    let links = FAMILIES.iter().zip(["single_leader", "multi_leader", "quorum"]).map(link);
    panel(
        "closer",
        strings::LAB_LINKS,
        vec![
            paragraph("Each replication model has its own lab, with more settings and a timeline of every message:"),
            html! { <ul>{ for links }</ul> },
        ],
    )
}

/// Renders the settings that are not beside the picture.
pub fn settings(props: &FamiliesTabProps) -> Html {
    let keys = ["between", "lat", "failover"];
    panel("settings", strings::SETTINGS, vec![fields(&props.session, "", &keys)])
}

//! Tab contents that compare the replication strategies.

use faultline_lab_kit::controls::fields;
use faultline_platform::format::fixed;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_ui::table::{head, row, table, text};
use faultline_ui::widgets::{hint, panel, paragraph, status};
use yew::prelude::*;

use super::FamiliesTabProps;
use crate::run::{FAMILIES, Family, MEASURES};
use crate::settings::FamiliesConfig;
use crate::strings;

/// Replica counts in the throughput table.
const REPLICAS: [u32; 6] = [1, 2, 3, 5, 10, 20];

/// Renders the comparison table, with a row per measure and a column per strategy.
pub fn comparison(props: &FamiliesTabProps) -> Html {
    let names = FAMILIES.iter().map(|family| text(strings::family(*family)));
    let columns: Vec<Html> = std::iter::once(text(strings::MEASURE)).chain(names).collect();
    let run = props.run();
    let line = |measure| {
        let sides = FAMILIES.into_iter().zip(&run.sides);
        let value = |(family, stats)| strings::table_cell(&props.session.config, family, stats, measure);
        row(strings::table_heading(measure), sides.map(value).collect())
    };
    let rows = MEASURES.into_iter().map(line).collect();
    panel("compared", strings::COMPARED, vec![table(strings::COMPARED, &columns, rows), hint(strings::COMPARED_HINT)])
}

/// Renders the closed-form throughput gain from additional replicas.
pub fn throughput(props: &FamiliesTabProps) -> Html {
    let config = &props.session.config;
    panel(
        "throughput",
        strings::THROUGHPUT,
        vec![
            fields(&props.session, "", &["writes"]),
            status(strings::throughput(config)),
            speedup_table(config),
            hint(strings::THROUGHPUT_HINT),
        ],
    )
}

/// Renders the speed-up by number of replicas, for full replication and for sharding.
fn speedup_table(config: &FamiliesConfig) -> Html {
    let columns: Vec<Html> =
        std::iter::once(text(strings::REPLICAS)).chain(REPLICAS.map(|n| text(n.to_string()))).collect();
    let line = |name, cell: &dyn Fn(u32) -> String| row(name, REPLICAS.map(cell).to_vec());
    let rows = vec![
        line(strings::REPLICATED, &|n| strings::format_speedup(config, n)),
        line(strings::SHARDED, &|n| fixed(f64::from(n), 2)),
    ];
    table(strings::THROUGHPUT_TABLE, &columns, rows)
}

/// Renders the general differences between the strategies, which do not depend on the run.
pub fn differences() -> Html {
    let rows = strings::PEER_ROWS.map(|[name, rest @ ..]| row(name, rest.map(str::to_owned).to_vec())).to_vec();
    panel("peers", strings::PEERS, vec![table(strings::PEERS, &head(&strings::PEER_COLUMNS), rows)])
}

/// Renders links to each strategy's own lab.
pub fn lab_links() -> Html {
    let link = |(family, id): (&Family, &'static str)| {
        let lab = Route::lab(id);
        html! { <li key={id}><Link to={lab}>{ strings::family(*family) }</Link></li> }
    };
    let links = FAMILIES.iter().zip(["single_leader", "multi_leader", "quorum"]).map(link);
    panel("closer", strings::LAB_LINKS, vec![paragraph(strings::LAB_LINKS_HINT), html! { <ul>{ for links }</ul> }])
}

/// Renders the settings that are not beside the picture.
pub fn settings(props: &FamiliesTabProps) -> Html {
    let keys = ["between", "lat", "failover"];
    panel("settings", strings::SETTINGS, vec![fields(&props.session, "", &keys)])
}

//! The Theory tab: the main idea, what each consistency level costs, and where the availability comes from.

use faultline_lab_kit::sections::theory::{self, Chapter};
use faultline_model::partitioning::store::formulas::{self, PartAvailability, from_percent, key_availability};
use faultline_model::partitioning::store::{Client, Cluster, Epoch, Level};
use faultline_model::statistics::probability::Probability;
use faultline_platform::format::{capitalised, probability, with_percent_sign};
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::term::with_terms;
use faultline_ui::widgets::{dynamic_text, hint, panel};
use yew::prelude::*;

use crate::picture::rings;
use crate::picture::scorecard::diagram_link;
use crate::strings;

pub const LEVELS: &str = "Consistency levels";
pub const AVAILABILITY: &str = "Where the availability comes from";

fn waits_for(level: Level) -> &'static str {
    match level {
        Level::Any => "any one replica, or else a hint",
        Level::LocalOne => "one replica in the client’s region",
        Level::One => "any one replica",
        Level::Two => "any two replicas",
        Level::Three => "any three replicas",
        Level::LocalQuorum => "a majority in the client’s region",
        Level::Quorum => "a majority of all replicas",
        Level::EachQuorum => "a majority in every region",
        _ => "every replica",
    }
}

pub fn main_idea(epoch: &Epoch, is_narrow: bool) -> Html {
    let paragraphs = [
        "The [ring](term:ring) decides *where* a key is stored. Each region walks clockwise from the key’s hash, and \
         picks its own replicas: the key’s [preference list](term:preference-list).",
        "The [consistency level](term:consistency-level) decides *how many* of those replicas must answer. A fault \
         never changes the list, so a request is refused if too few of them can be reached.",
    ];
    let shows_walk = true;
    theory::main_idea(Chapter {
        part: "",
        title: "Placement says where, and the level says how many",
        paragraphs: paragraphs.map(str::to_owned).into_iter().chain([strings::key_placement(epoch)]).collect(),
        figure: rings(&epoch.cluster, epoch.key, shows_walk, is_narrow),
        note: dynamic_text(
            "The rules were read from Apache Cassandra’s source. The lab has no read repair, and hints only at ANY.",
        ),
    })
}

/// Renders each level with its rule. Its figures are question marks while a brief `awaits_test`.
pub fn levels(Epoch { cluster, .. }: &Epoch, parts: PartAvailability, awaits_test: bool) -> Html {
    let of_client = |client: Client| {
        let of_level = |&level: &Level| {
            let mut replication = cluster.replication();
            replication.write = level;
            replication.read = level;
            let other = Cluster::new(cluster.topology().clone(), replication);
            let is_chosen = level == cluster.level(client);
            let plan = other.healthy_plan(client, 0);
            let available = strings::availability(formulas::availability(&other, client, parts));
            let latency = strings::latency(&other, client).unwrap_or_else(|| "refused".to_owned());
            let figures = [plan.n_needed().to_string(), latency, available];
            let figures = figures.map(|figure| if awaits_test { "?".to_owned() } else { figure });
            let cells = std::iter::once(waits_for(level).to_owned()).chain(figures).collect();
            let name = format!("{}{}", level.name(), if is_chosen { " (chosen)" } else { "" });
            Row { class: if is_chosen { "chosen" } else { "" }, ..row(name, cells) }
        };
        let title = format!("{}’s {}s", strings::client(client), strings::operation(client));
        let availability = strings::availability_label(cluster);
        let columns = head(&["Level", "Waits for", ["W", "R"][client as usize], "Latency", availability]);
        let rows = client.levels().iter().map(of_level).collect();
        html! { <><h3>{ title.clone() }</h3>{ table(title, &columns, rows) }</> }
    };
    let note = "Every write is sent to all reachable replicas, and the level only decides how many confirmations Ana waits \
                for. Overlapping quorums rule out stale reads, but do not make the store linearizable. ANY counts as W = 0, \
                because no read sees a hint until the coordinator has handed it off.";
    panel("level-costs", LEVELS, Client::BOTH.map(of_client).into_iter().chain([hint(note)]).collect())
}

pub fn availability(&Epoch { ref cluster, key, .. }: &Epoch, parts: PartAvailability) -> Html {
    let [node, zone, region] = parts.map(with_percent_sign);
    let replica = probability(Probability::series(parts.map(from_percent)));
    let series = format!(
        "A replica needs its region, its zone and its node, in [series](term:series): {region} × {zone} × {node} = {replica}."
    );
    let of_client = |client: Client| {
        let figure = strings::availability(key_availability(cluster, client, key.position, parts));
        let mut row = row(capitalised(format!("{} “{}”", strings::operation(client), key.name)), vec![figure]);
        row.cells.push(diagram_link(
            cluster,
            client,
            key,
            parts,
            dynamic_text(format!("Open the {}’s block diagram", strings::operation(client))),
        ));
        row
    };
    let note = "Replicas that share a zone or a region fail together with it. The scorecard averages over all keys, and shows \
                the lower of the figures for writes and reads. Partitions are not counted.";
    let figures = table(AVAILABILITY, &[], Client::BOTH.map(of_client).into());
    panel("availability-of", AVAILABILITY, vec![html! { <p>{ with_terms(&series) }</p> }, figures, hint(note)])
}

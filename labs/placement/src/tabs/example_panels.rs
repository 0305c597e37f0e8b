//! The main idea of the Theory tab, with its figure from the example.

use faultline_lab_kit::sections::theory::{self, Chapter};
use faultline_model::partitioning::placement::example::{Axis, ExampleOutcome, N_SERVERS, Ranges};
use faultline_viz::shapes::{self, picture_size, text};
use yew::prelude::*;

use crate::picture::example::strings;
use crate::picture::example::svg::{Interaction, keys_and_axis};
use crate::picture::example::view_model::{AXIS_HEIGHT, ExampleScene};
use crate::settings::example::{ExampleConfig, Requests};

const IDEA_PARAGRAPHS: [&str; 3] = [
    "Sharding splits the keys into [shards](term:shard), so that several servers share the load. Every key gets a \
     position, and each server owns a range of positions.",
    "*Range partitioning* keeps the keys in order. A [range query](term:range-query) asks few servers, but busy \
     neighbours create a [hot spot](term:hot-spot). *Hash partitioning* scatters neighbours. That spreads the load, \
     but a range query must ask every server.",
    "Either way, one key has one position. [Salting](term:salting) splits a [hot key](term:hot-key) into \
     sub-keys, which a hash can then spread.",
];

/// Renders the Theory tab's first chapter. Its figure runs the same range query on key ranges and on hash ranges.
pub fn main_idea(is_narrow: bool) -> Html {
    theory::main_idea(Chapter {
        part: "",
        title: "A key’s position picks its server",
        paragraphs: IDEA_PARAGRAPHS.map(str::to_owned).to_vec(),
        figure: figure(is_narrow),
        note: html! { "Bigtable and HBase partition by key range. Cassandra and DynamoDB partition by hash." },
    })
}

fn figure(is_narrow: bool) -> Html {
    let quartiles = Ranges::new(Axis::FirstLetter, [3, 6, 12]).expect("the boundaries rise");
    let scenes = [quartiles, Ranges::equal(Axis::Hash)].map(|ranges| {
        let config = ExampleConfig { is_shown: true, ranges, requests: Requests::RangeQuery, ..Default::default() };
        ExampleScene::new(&config, is_narrow)
    });
    let results = scenes.each_ref().map(|scene| idea_result(&scene.config, &scene.outcome));

    let height = scenes[0].geometry.axis_y + AXIS_HEIGHT + 56;
    let halves = (0..2).map(|nth| figure_half(&scenes[nth], &results[nth], nth as i32 * height + 24)).collect();
    shapes::inert_picture([picture_size(is_narrow)[0], 2 * height - 8], results.join(" "), halves)
}

/// Sums up one half of the Theory tab's figure.
fn idea_result(config: &ExampleConfig, outcome: &ExampleOutcome) -> String {
    let strategy = if config.is_hashed() { "Hash" } else { "Range" };
    format!("{strategy} partitioning: the query asks {} of {N_SERVERS} servers.", outcome.n_queried())
}

/// Draws one strategy's keys and ranges, with the servers' names below them.
fn figure_half(scene: &ExampleScene, result: &str, top: i32) -> Html {
    let names = (0..N_SERVERS).map(|server| {
        let [from, to] = scene.geometry.range_x(scene.config.ranges, server);
        text("", [(from + to) / 2, scene.geometry.axis_y + AXIS_HEIGHT + 17], 15, strings::server(server))
    });
    html! {
        <g transform={format!("translate(0 {top})")}>
            { text("start", [5, -8], 15, result.to_owned()) }
            { keys_and_axis(scene, &Interaction::default()) }
            { for names }
        </g>
    }
}

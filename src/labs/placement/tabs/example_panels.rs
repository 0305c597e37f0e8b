//! The example's parts of the tabs: the main idea with its figure, and the tables of the run.

use faultline_model::placement::example::{Axis, N_SERVERS, Ranges, Record};
use yew::prelude::*;

use super::super::strings::DETAILS;
use crate::lab_kit::sections::theory::{self, Chapter};
use crate::labs::placement::picture::example::strings;
use crate::labs::placement::picture::example::svg::{Interaction, keys_and_axis};
use crate::labs::placement::picture::example::view_model::{AXIS_HEIGHT, ExampleScene};
use crate::labs::placement::settings::example::{ExampleConfig, Requests};
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{hint, panel};
use crate::viz::shapes::{self, picture_size, text};

/// Renders the Theory tab's first chapter. Its figure runs the same range query on key ranges and on hash ranges.
pub fn main_idea(is_narrow: bool) -> Html {
    theory::main_idea(Chapter {
        part: "",
        title: strings::IDEA,
        paragraphs: strings::IDEA_PARAGRAPHS.map(str::to_owned).to_vec(),
        figure: figure(is_narrow),
        note: html! { strings::IDEA_SOURCE },
    })
}

fn figure(is_narrow: bool) -> Html {
    let quartiles = Ranges::new(Axis::FirstLetter, [3, 6, 12]).expect("the boundaries rise");
    let scenes = [quartiles, Ranges::equal(Axis::Hash)].map(|ranges| {
        let config = ExampleConfig { is_shown: true, ranges, requests: Requests::RangeQuery, ..Default::default() };
        let is_asking = false;
        ExampleScene::new(&config, is_narrow, is_asking)
    });
    let results = scenes.each_ref().map(|scene| strings::idea_result(&scene.config, &scene.outcome));

    let height = scenes[0].geometry.axis_y + AXIS_HEIGHT + 56;
    let halves = (0..2).map(|nth| figure_half(&scenes[nth], &results[nth], nth as i32 * height + 24)).collect();
    shapes::inert_picture([picture_size(is_narrow)[0], 2 * height - 8], results.join(" "), halves)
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

/// Renders a table of the servers and one of the keys.
pub fn run_tables(config: &ExampleConfig) -> Html {
    let outcome = config.run();
    let axis = config.ranges.axis();
    let server = |index: usize| {
        let load = outcome.servers[index];
        let [keys, writes, reads] = [load.n_records as u32, load.writes, load.reads].map(|n| n.to_string());
        row(strings::server(index), vec![strings::range_label(config, index), keys, writes, reads])
    };
    let record = |record: &Record| {
        let place = [strings::position(axis, record.position), strings::server(record.server)];
        row(
            record.name.clone(),
            place.into_iter().chain([record.writes, record.reads].map(|n| n.to_string())).collect(),
        )
    };
    let servers = table(DETAILS, &head(&strings::SERVER_COLUMNS), (0..N_SERVERS).map(server).collect());
    let records =
        table(strings::RECORDS, &head(&strings::RECORD_COLUMNS), outcome.records.iter().map(record).collect());
    html! {
        <div class="panels">
            { panel("details", DETAILS, vec![servers, hint(strings::limit_hint())]) }
            { panel("details", strings::RECORDS, vec![records, hint(if config.is_hashed() { strings::HASH_HINT } else { "" })]) }
        </div>
    }
}

//! The opening of the Theory tab: which of Ana's photos each scheme moves when a server joins.

use faultline_lab_kit::layout::Outcomes;
use faultline_lab_kit::sections::theory::{self, Chapter};
use faultline_viz::shapes::{self, Tone, chip, text};
use yew::prelude::*;

use crate::picture::view_model::{Photo, ViewModel};
use crate::run::RebalancingRun;
use crate::settings::{KeySet, RebalancingConfig, SchemeKind};
use crate::strings;

const TITLE: &str = "A new server should move only its own share";
const PARAGRAPHS: [&str; 3] = [
    "When a server joins N others, its fair share is *1/(N + 1)* of the keys. No other key needs to move.",
    "[Hash mod N](term:hash-mod-n) moves *N/(N + 1)* of the keys, because every key’s server depends on N.",
    "[Consistent hashing](term:consistent-hashing) and fixed [shards](term:shard) give each key a place that does \
     not depend on N: a point on a ring, or a shard. Only the places that the new server takes over change owner.",
];
const NOTE: &str = "A fixed example: server E joins four others, so its fair share is 4 of Ana’s 20 photos. Each box shows a photo’s \
    hash, and a filled box moves. The hashes and ring positions are not random.";
const ROW_HEIGHT: i32 = 64;

pub fn main_idea(is_narrow: bool) -> Html {
    theory::main_idea(Chapter {
        part: "",
        title: TITLE,
        paragraphs: PARAGRAPHS.map(str::to_owned).to_vec(),
        figure: figure(is_narrow),
        note: html! { NOTE },
    })
}

/// Draws a row of the photos for each scheme.
fn figure(is_narrow: bool) -> Html {
    let config = RebalancingConfig::default().with_keys(KeySet::Photos);
    let run = RebalancingRun::compute(&config);
    let view_model =
        |kind: SchemeKind| ViewModel::new(&RebalancingConfig { kind, ..config.clone() }, &run, Outcomes::Shown);
    let schemes: Vec<ViewModel> = config.kinds().into_iter().map(view_model).collect();

    let width = if is_narrow { 320 } else { 600 };
    let font_size = if is_narrow { 13 } else { 15 };
    let rows = (0..).zip(&schemes).map(|(nth, vm)| scheme_row(vm, nth * ROW_HEIGHT, width, font_size)).collect();
    let description = schemes.iter().map(heading).collect::<Vec<_>>().join(". ");
    shapes::inert_picture([width, ROW_HEIGHT * schemes.len() as i32 - 8], description, rows)
}

fn heading(vm: &ViewModel) -> String {
    format!("{}: {}", strings::scheme(vm.kind), strings::picture::speech(vm))
}

fn scheme_row(vm: &ViewModel, top: i32, width: i32, font_size: i32) -> Html {
    let pitch = width / vm.photos.len() as i32;
    let photos = (0..).zip(&vm.photos).map(|(column, photo): (i32, &Photo)| {
        let tone = if photo.is_moved() { Tone::Pen } else { Tone::Plain };
        let centre = [column * pitch + pitch / 2, top + 38];
        chip(centre, [pitch * 9 / 10 + 1, 24], tone, font_size - 1, &photo.hash.to_string())
    });
    html! { <g>{ text("start", [1, top + 17], font_size + 2, heading(vm)) }{ for photos }</g> }
}

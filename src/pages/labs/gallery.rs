//! The gallery of labs, in course order.

use yew::prelude::*;

use crate::content::{LABS, Lab, PARTS, Part};
use crate::pages::common::lab_tile::lab_tile;
use crate::platform::course_path::{labs_of, topics_in};
use crate::study::progress::activity::use_activity;
use crate::study::progress::use_progress;

#[component]
pub fn LabGallery() -> Html {
    let activity = use_activity();
    let progress = use_progress().progress;
    let current = activity.resume_point(&progress).and_then(|point| point.lab);
    let note = match activity.n_labs_finished() {
        0 => "Each begins with a short story.".to_owned(),
        n => format!("You have finished {n}."),
    };
    let tile = |lab: &'static Lab| lab_tile(lab, &activity, current == Some(lab));
    let part = |at: usize| {
        let Part { title, tagline, .. } = PARTS[at];
        html! {
            <section class="gallery-part" id={part_id(at)}>
                <header><small>{ format!("Part {}", at + 1) }</small><h2>{ title }</h2><p>{ tagline }</p></header>
                <div class="tiles">{ for topics_in(&PARTS[at]).flat_map(labs_of).map(tile) }</div>
            </section>
        }
    };
    let part_link = |at: usize| html! { <a href={format!("#{}", part_id(at))}>{ PARTS[at].title }</a> };
    html! {
        <div class="page">
            <header class="page-intro">
                <div>
                    <h1 tabindex="-1">{ "Labs" }</h1>
                    <p>{ format!("{} small systems to break. {note}", LABS.len()) }</p>
                </div>
                <nav class="part-links" aria-label="Parts">{ for (0..PARTS.len()).map(part_link) }</nav>
            </header>
            { for (0..PARTS.len()).map(part) }
        </div>
    }
}

fn part_id(at: usize) -> String {
    format!("part-{}", at + 1)
}

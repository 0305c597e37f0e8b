//! The gallery of labs: the core labs, the others in course order, and the programming exercises.

use faultline_platform::content::{self, LABS, Lab, PARTS, Part};
use faultline_platform::course_path::{CORE_LABS, labs_of, topics_in};
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::progress::activity::use_activity;
use faultline_study::progress::use_progress;
use yew::prelude::*;

use crate::pages::common::lab_tile::lab_tile;
use crate::pages::write::exercises::{EXERCISES, WriteExercise};

#[component]
pub fn LabGallery() -> Html {
    let activity = use_activity();
    let progress = use_progress().progress;

    let current = activity.resume_point(&progress).and_then(|point| point.lab);
    let tile = |lab: &'static Lab| lab_tile(lab, &activity, current == Some(lab));

    html! {
        <div class="page">
            { page_intro(activity.n_labs_finished()) }
            <section class="gallery-part">
                <header><h2>{ "Start here" }</h2><p>{ "No background needed." }</p></header>
                <div class="tiles">{ for CORE_LABS.map(|(lab, _)| tile(lab)) }</div>
            </section>
            { for (0..PARTS.len()).map(|at| part_section(at, &tile)) }
            <section class="gallery-part" id="write">
                <header>
                    <h2>{ "Write it yourself" }</h2>
                    <p>{ "Program a server in JavaScript, and find the run that breaks it." }</p>
                </header>
                <div class="tiles">{ for EXERCISES.iter().map(exercise_tile) }</div>
            </section>
        </div>
    }
}

fn page_intro(n_finished: usize) -> Html {
    let note = match n_finished {
        0 => "Each begins with a short story.".to_owned(),
        n => format!("You have finished {n}."),
    };
    let part_link = |at: usize| html! { <a href={format!("#{}", part_id(at))}>{ PARTS[at].title }</a> };

    html! {
        <header class="page-intro">
            <div>
                <h1 tabindex="-1">{ "Labs" }</h1>
                <p>{ format!("{} small systems to break. {note}", LABS.len()) }</p>
            </div>
            <nav class="part-links" aria-label="Parts">
                { for (0..PARTS.len()).map(part_link) }
                <a href="#write">{ "Write it yourself" }</a>
            </nav>
        </header>
    }
}

/// Renders the labs in a part of the course, except the core labs.
fn part_section(at: usize, tile: &dyn Fn(&'static Lab) -> Html) -> Html {
    let Part { title, tagline, .. } = PARTS[at];
    let core = CORE_LABS.map(|(lab, _)| lab);
    let labs = topics_in(&PARTS[at]).flat_map(labs_of).filter(|lab| !core.contains(lab));

    html! {
        <section class="gallery-part" id={part_id(at)}>
            <header><small>{ format!("Part {}", at + 1) }</small><h2>{ title }</h2><p>{ tagline }</p></header>
            <div class="tiles">{ for labs.map(tile) }</div>
        </section>
    }
}

fn exercise_tile(exercise: &WriteExercise) -> Html {
    let topic = content::topic(exercise.topic).map_or("", |topic| topic.title);
    html! {
        <Link to={Route::ProtocolEditor} query={exercise.query()} class="tile step-tile">
            { exercise.done_mark() }
            <span class="step-text">{ exercise.title }{ " " }<small>{ topic }</small></span>
        </Link>
    }
}

fn part_id(at: usize) -> String {
    format!("part-{}", at + 1)
}

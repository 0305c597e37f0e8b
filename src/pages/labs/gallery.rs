//! The gallery of labs: all labs in course order, and the programming exercises.

use faultline_platform::content::{self, LABS, Lab, PARTS, Part};
use faultline_platform::course_path::{labs_at, next_lab, topics_in};
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::progress::activity::use_activity;
use yew::prelude::*;

use crate::pages::common::lab_tile::lab_tile;
use crate::pages::quiz::onward::use_next_step;
use crate::pages::quiz::plan::StepKind;
use crate::pages::write::exercises::{EXERCISES, WriteExercise};

#[component]
pub fn LabGallery() -> Html {
    let activity = use_activity();
    let step = use_next_step(!activity.is_empty());

    let current = match step.map(|step| step.kind) {
        Some(StepKind::Story(lab)) => Some(lab),
        Some(_) => next_lab(None, |lab| activity.lab(lab).is_finished),
        None => None,
    };
    let tile = |lab: &'static Lab| lab_tile(lab, &activity, current == Some(lab));

    html! {
        <div class="page">
            { page_intro(activity.n_labs_finished()) }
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

/// Renders the labs in a part of the course.
fn part_section(at: usize, tile: &dyn Fn(&'static Lab) -> Html) -> Html {
    let Part { title, tagline, .. } = PARTS[at];
    let labs = topics_in(&PARTS[at]).flat_map(labs_at);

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

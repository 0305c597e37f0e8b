//! The worksheet as it is printed.

use faultline_platform::share_request::ShareRequest;
use yew::prelude::*;

use super::task::{WorksheetTask, last_sentences};
use crate::pages::teach::byline::credit;
use crate::pages::teach::share::picture::{Drawn, Picture};

/// A task that the lecturer has ticked, with its picture once that is drawn.
pub type PrintedTask<'a> = (&'a WorksheetTask, Option<&'a Drawn>);

pub fn sheet(request: &ShareRequest, tasks: &[PrintedTask], has_answers: bool, is_paged: bool) -> Html {
    let story = request.story.as_ref();
    let title = story.map_or_else(|| request.route.title(), |story| story.title.clone());
    let items = tasks.iter().map(|(task, drawn)| task_view(task, *drawn, has_answers));
    let closing = match story {
        // The closing sentences lead to no task, and may sum up the answers.
        Some(story) if has_answers => last_sentences(&story.exercises.story),
        _ => String::new(),
    };

    html! {
        // It takes the focus, so that the keyboard can scroll the preview.
        <article class="worksheet" tabindex="0" aria-label="Worksheet preview">
            <header><h3 dir="auto">{ title }</h3><span>{ "Name" }</span></header>
            { for story.map(|story| credit(&story.by)) }
            <ol class={is_paged.then_some("paged")}>{ for items }</ol>
            <p dir="auto">{ closing }</p>
        </article>
    }
}

fn task_view(task: &WorksheetTask, drawn: Option<&Drawn>, has_answers: bool) -> Html {
    let checks = drawn.map(|drawn| drawn.checks.join("; ")).filter(|checks| !checks.is_empty());
    let checks = checks.or_else(|| task.goal.as_ref()?.count.clone());
    let hint = task.goal.as_ref().map(|goal| &goal.hint).filter(|hint| !hint.is_empty());

    let choices = task.choices.iter().map(|(text, is_right)| {
        let mark = if has_answers && *is_right { "✓" } else { "" };
        html! { <li><i>{ mark }</i>{ text.clone() }</li> }
    });
    let answer = if has_answers { task.answer.clone() } else { String::new() };

    html! {
        <li key={task.step}>
            <div dir="auto">
                <p hidden={task.lead_in.is_empty()}>{ format!("Before this picture: {}", task.lead_in) }</p>
                <p>{ task.text.clone() }</p>
                <div>{ for checks.map(|checks| html! { <p>{ format!("Goal: {checks}") }</p> }) }</div>
                <div>{ for hint.map(|hint| html! { <p>{ format!("Hint: {hint}") }</p> }) }</div>
                <ul>{ for choices }</ul>
                <p class="answer-line" hidden={!task.choices.is_empty() && !has_answers}>{ answer }</p>
                <div hidden={!task.choices.is_empty() || has_answers}>
                    <p class="answer-line" />
                    <p class="answer-line" />
                </div>
            </div>
            { for drawn.and_then(|drawn| figure(drawn, task.shows_settings)) }
        </li>
    }
}

/// Renders the main picture, whose caption may list its settings.
fn figure(drawn: &Drawn, shows_settings: bool) -> Option<Html> {
    let Picture { title, shows, src, paper_width, .. } = drawn.pictures.first()?;
    let settings: Vec<String> = drawn.settings.iter().map(|(label, value)| format!("{label}: {value}")).collect();
    Some(html! {
        <figure>
            <img src={src.clone()} width={paper_width.to_string()} alt={format!("{title}. {shows}")} />
            { for shows_settings.then(|| html! { <figcaption>{ settings.join(" · ") }</figcaption> }) }
        </figure>
    })
}

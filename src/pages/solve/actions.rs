//! The buttons under a sheet: to the lab, to practice, and to take the working away.

use faultline_lab_kit::problem_link;
use faultline_platform::navigation::{Link, Location, Site};
use faultline_platform::route::Route;
use faultline_platform::share_request::ShareRequest;
use faultline_platform::{browser, content, embed};
use faultline_study::problem::KINDS;
use faultline_study::solve::{Evaluation, Run, Worksheet, catalogue};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use crate::pages::teach::share::copy::CopyButton;

const WATCH: &str = "Watch it run";

/// Renders the buttons. While the answer `is_hidden`, those that would give it away are off.
pub fn actions(site: &Site, sheet: &Worksheet, evaluation: &Evaluation, is_hidden: bool) -> Html {
    let solution = evaluation.result.as_ref().ok();
    let shown = solution.filter(|_| !is_hidden);

    let watch = match shown.map(|solution| &solution.run) {
        Some(Ok(run)) => {
            html! { <Link class="button primary" to={Route::lab(run.lab)} query={run.query.clone()}>{ WATCH }</Link> }
        }
        _ => html! { <button type="button" disabled=true>{ WATCH }</button> },
    };
    let note = match shown.map(|solution| &solution.run) {
        Some(Ok(Run { adds: "", .. })) | None => String::new(),
        Some(Ok(run)) => format!("The run adds {}.", run.adds),
        Some(Err(reason)) => reason.clone(),
    };
    let copy = shown.map(|solution| {
        let text = sheet.to_text(solution, &evaluation.readings);
        html! { <CopyButton name="Copy working" {text} done="Copied" class="plain" /> }
    });

    let request =
        ShareRequest { route: site.location.route.clone(), query: sheet.to_shared_query(), story: None, run: None };
    let on_share = site.share.reform(move |_| request.clone());

    // An embed never leaves its page, and its host offers the way out.
    html! {
        <div class="sheet-actions">
            <div hidden={embed::is_embedded()}>
                <>{ watch }</>
                { practise_button(site, sheet) }
                <small>{ dynamic_text(note) }</small>
            </div>
            <div class="take-away">
                <div>{ for copy }</div>
                <button type="button" class="plain" onclick={|_| browser::print()}>{ "Print" }</button>
                <button type="button" class="plain" onclick={on_share}>{ "Share" }</button>
            </div>
        </div>
    }
}

/// Renders the button that opens a numbered problem like the exercise, or else the cards of its topic.
fn practise_button(site: &Site, sheet: &Worksheet) -> Html {
    let kind = catalogue::kind(sheet.exercise.id);
    let problem_id = kind.find(sheet.find.id).problem;
    let problem = KINDS.iter().find(|problem| problem.id == problem_id);

    let onclick = site.push.reform(move |_: MouseEvent| match problem {
        Some(problem) => {
            let number = problem.number(browser::new_seed().unwrap_or_default());
            Location { route: Route::lab(problem.lab), query: problem_link::numbered(number) }
        }
        None => {
            let route = content::topic_of_lab(kind.sheet().lab).map_or(Route::Quiz, Route::TopicCards);
            Location { route, query: String::new() }
        }
    });
    let label = if problem.is_some() { "Practise one like it" } else { "Try this topic’s cards" };
    html! { <button type="button" {onclick}>{ dynamic_text(label) }</button> }
}

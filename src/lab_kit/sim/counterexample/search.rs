//! Runs a counterexample search, in a Web Worker if it takes long, and renders the result.

use std::rc::Rc;

use faultline_jobs::tasks::{SearchTask, Searchable};
use faultline_model::checks::Property;
use faultline_model::counterexample::{Counterexample, Scope, Search, SearchResult, SearchSpec};
use faultline_model::protocol::Protocol;
use yew::prelude::*;

use super::{SearchRequest, strings, violating_length};
use crate::lab_kit::frame::STAGE_ID;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::platform::browser;
use crate::platform::jobs::{self, use_job};
use crate::ui::widgets::{dynamic_text, paragraph, tool_button};
use crate::viz::names::Names;

/// Runs of up to this many steps are searched automatically. Longer ones take minutes.
const AUTO_STEPS_MAX: u8 = 3;

/// Searches for the shortest run that violates the property, then plays and describes it.
pub fn search<C, P>(request: &SearchRequest<C>, spec: SearchSpec<P>) -> Html
where
    C: SimConfig,
    P: Searchable + Clone + PartialEq,
{
    let SearchRequest { page, system, property } = request;
    let session = page.session.clone();
    let on_run = page.playhead.on_run();
    // With several systems, the verdicts are below the visualisations.
    let needs_scroll = page.layout.viewport.is_narrow || page.systems().len() > 1;
    let on_found = Callback::from(move |found: Rc<Counterexample>| {
        on_run.emit(());
        session.change(false, move |config| {
            let scenario = config.scenario_mut();
            scenario.steps = found.steps.clone();
            scenario.at = None;
        });
        if needs_scroll {
            browser::scroll_to(STAGE_ID);
        }
    });
    let others = page.systems().iter().enumerate().filter(|(at, _)| at != system);
    let other_systems: String =
        others.map(|(_, it)| strings::other_system(it.name, it.experiment.violates(*property))).collect();
    let user_run = violating_length(&page.systems()[*system], *property);
    let names = Names::of(page.systems()[*system].index.recording());
    html! { <SearchView<P> {spec} {names} {user_run} {other_systems} {on_found} /> }
}

#[derive(Properties, PartialEq)]
struct SearchViewProps<P: Protocol + PartialEq + 'static> {
    spec: SearchSpec<P>,
    names: Names,
    /// Length of the current run, if it violates the property.
    user_run: Option<(usize, usize)>,
    /// Sentences on whether the other systems violate it too.
    other_systems: String,
    on_found: Callback<Rc<Counterexample>>,
}

#[component]
fn SearchView<P>(SearchViewProps { spec, names, user_run, other_systems, on_found }: &SearchViewProps<P>) -> Html
where
    P: Searchable + Clone + PartialEq,
{
    let n_steps = use_state(|| spec.scope.n_steps);
    // A user who has already violated the property may want to find a shorter run unaided, so hide the result.
    let is_revealed = use_state(|| user_run.is_none());
    let property = spec.property;
    let spec = SearchSpec { scope: Scope { n_steps: *n_steps, ..spec.scope }, ..spec.clone() };
    let search_job = use_job(spec.clone(), || Some(Search::new(spec.clone())));
    search_job.offload.single(SearchTask::from(spec));
    // While longer runs are searched, this is still the result for the shorter ones.
    let answer = search_job.output;
    let found = answer.as_ref().and_then(|answer| answer.found.clone()).map(Rc::new);
    use_effect_with(found.clone(), {
        let on_found = on_found.clone();
        let is_revealed = *is_revealed;
        move |found| {
            let Some(found) = found else { return };
            // The button that requested longer runs no longer exists.
            browser::focus_if_lost(".found-run button");
            if is_revealed {
                on_found.emit(found.clone());
            }
        }
    });
    let found_none = search_job.is_settled && found.is_none();
    use_effect_with((*n_steps, found_none), {
        let n_steps = n_steps.clone();
        move |(tried, found_none)| {
            if *found_none && *tried < AUTO_STEPS_MAX {
                n_steps.set(tried + 1);
            }
        }
    });
    let more = match found {
        Some(found) => {
            let on_play = {
                let on_found = on_found.clone();
                let found = found.clone();
                let is_revealed = is_revealed.clone();
                Callback::from(move |_: MouseEvent| {
                    is_revealed.set(true);
                    on_found.emit(found.clone());
                })
            };
            found_run(&found, *names, *is_revealed, on_play)
        }
        None if found_none && *n_steps == AUTO_STEPS_MAX || *n_steps > AUTO_STEPS_MAX => {
            let n_steps = n_steps.clone();
            let on_longer = Callback::from(move |_| {
                if found_none {
                    n_steps.set(*n_steps + 1);
                }
            });
            tool_button(strings::LONGER, found_none, on_longer)
        }
        None => html! {},
    };
    let conclusion =
        answer.map(|answer| answer_sentence(property, &answer, *user_run, *is_revealed)).unwrap_or_default();
    let other_systems = if *is_revealed && user_run.is_some() { other_systems.clone() } else { String::new() };
    html! {
        <section class="found-run" aria-label={strings::SHORTEST}>
            <div data-announce="">{ paragraph(conclusion) }{ paragraph(other_systems) }</div>
            { more }
            { jobs::progress_bar(&search_job.progress, &strings::PROGRESS) }
        </section>
    }
}

/// Describes the search result, compared with the user's own run while that is still on the page.
fn answer_sentence(
    property: Property,
    answer: &SearchResult,
    user_run: Option<(usize, usize)>,
    is_revealed: bool,
) -> String {
    let user_run = user_run.filter(|_| !is_revealed);
    match &answer.found {
        Some(found) => {
            let summary = strings::found(property, found, answer);
            match user_run {
                Some(user_run) => [strings::comparison(user_run, found.length()), &summary, strings::COUNTED].concat(),
                None => summary,
            }
        }
        None => {
            let is_left_out = user_run.is_some_and(|(n_steps, _)| n_steps <= answer.scope.n_steps.into());
            let compared = if is_left_out { strings::LEFT_OUT } else { "" };
            [compared, &strings::none_found(property, answer)].concat()
        }
    }
}

/// Renders the counterexample's play button and, once revealed, its description.
fn found_run(found: &Counterexample, names: Names, is_revealed: bool, on_play: Callback<MouseEvent>) -> Html {
    let lines = strings::describe(found, names).into_iter().map(|line| html! { <li>{ dynamic_text(line) }</li> });
    html! {
        <>
            <ol hidden={!is_revealed}>{ for lines }</ol>
            <button type="button" onclick={on_play}>{ if is_revealed { strings::AGAIN } else { strings::PLAY } }</button>
        </>
    }
}

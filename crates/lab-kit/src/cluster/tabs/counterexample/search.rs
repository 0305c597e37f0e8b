//! Runs a counterexample search, in a Web Worker if it takes long, and renders the result.

use std::rc::Rc;

use faultline_jobs::tasks::{SearchTask, Searchable};
use faultline_model::analysis::checks::Property;
use faultline_model::analysis::counterexample::{Counterexample, Scope, Search, SearchResult, SearchSpec};
use faultline_model::sim::protocol::Protocol;
use faultline_platform::browser;
use faultline_platform::jobs::{self, use_job};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{dynamic_text, paragraph, tool_button};
use faultline_viz::names::Names;
use yew::prelude::*;

use super::{SearchRequest, strings, violating_length};
use crate::cluster::tabs::props::ClusterTabProps;
use crate::frame::STAGE_ID;
use crate::scenario::SimConfig;

/// Runs of up to this many steps are searched automatically. Longer ones take minutes.
const AUTO_STEPS_MAX: u8 = 3;

/// Searches for the shortest run that violates the property, then plays and describes it.
pub fn search<C, P>(request: &SearchRequest<C>, spec: SearchSpec<P>) -> Html
where
    C: SimConfig,
    P: Searchable + Clone + PartialEq,
{
    let SearchRequest { page, system, property } = request;
    let searched = &page.systems()[*system];
    let user_run = violating_length(searched, *property);
    let names = Names::of(searched.index.recording());
    let on_found = found_handler(page);

    let others = page.systems().iter().enumerate().filter(|(at, _)| at != system);
    let other_systems: String =
        others.map(|(_, it)| strings::other_system(it.name, it.experiment.violates(*property))).collect();

    html! { <SearchView<P> {spec} {names} {user_run} {other_systems} {on_found} /> }
}

/// Returns the handler that puts a counterexample on the stage and plays it.
fn found_handler<C: SimConfig>(page: &ClusterTabProps<C>) -> Callback<Rc<Counterexample>> {
    let session = page.session.clone();
    let on_run = page.playhead.on_run();
    // With several systems, the verdicts are below the visualisations.
    let needs_scroll = page.layout.viewport.is_narrow || page.systems().len() > 1;

    Callback::from(move |found: Rc<Counterexample>| {
        on_run.emit(());
        session.change(UndoStep::New, move |config| {
            let scenario = config.scenario_mut();
            scenario.steps = found.steps.clone();
            scenario.at = None;
        });
        if needs_scroll {
            browser::scroll_to(STAGE_ID);
        }
    })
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

/// Runs the search with ever more steps, and renders its progress and its result.
#[component]
fn SearchView<P>(SearchViewProps { spec, names, user_run, other_systems, on_found }: &SearchViewProps<P>) -> Html
where
    P: Searchable + Clone + PartialEq,
{
    let n_steps = use_state(|| spec.scope.n_steps);
    // A user who has already violated the property may want to find a shorter run unaided, so hide the result.
    let has_user_violated = user_run.is_some();
    let is_revealed = use_state(|| !has_user_violated);

    let property = spec.property;
    let spec = SearchSpec { scope: Scope { n_steps: *n_steps, ..spec.scope }, ..spec.clone() };
    let search_job = use_job(spec.clone(), || Some(Search::new(spec.clone())));
    search_job.offload.single(SearchTask::from(spec));

    // While longer runs are searched, this is still the result for the shorter ones.
    let answer = search_job.output;
    let found = answer.as_ref().and_then(|answer| answer.found.clone()).map(Rc::new);
    let found_none = search_job.is_settled && found.is_none();
    use_play_when_found(found.clone(), *is_revealed, on_found.clone());
    use_automatic_lengthening(n_steps.clone(), found_none);

    let has_automatic_search_failed = found_none && *n_steps == AUTO_STEPS_MAX;
    let is_past_automatic = has_automatic_search_failed || *n_steps > AUTO_STEPS_MAX;
    let run_or_longer_button = match found {
        Some(found) => found_run(found, *names, is_revealed.clone(), on_found.clone()),
        None if is_past_automatic => longer_button(n_steps, found_none),
        None => html! {},
    };
    let conclusion =
        answer.map(|answer| answer_sentence(property, &answer, *user_run, *is_revealed)).unwrap_or_default();
    let other_systems = if *is_revealed && has_user_violated { other_systems.clone() } else { String::new() };

    html! {
        <section class="found-run" aria-label={strings::SHORTEST}>
            <div data-announce="">{ paragraph(conclusion) }{ paragraph(other_systems) }</div>
            { run_or_longer_button }
            { jobs::progress_bar(&search_job.progress, &strings::PROGRESS) }
        </section>
    }
}

/// Plays a counterexample as soon as it is found, unless it is still hidden.
#[hook]
fn use_play_when_found(found: Option<Rc<Counterexample>>, is_revealed: bool, on_found: Callback<Rc<Counterexample>>) {
    use_effect_with(found, move |found| {
        let Some(found) = found else { return };

        // The button that requested longer runs no longer exists.
        browser::focus_if_lost(".found-run button");
        if is_revealed {
            on_found.emit(found.clone());
        }
    });
}

/// Allows one more step whenever a search has found nothing, up to [`AUTO_STEPS_MAX`].
#[hook]
fn use_automatic_lengthening(n_steps: UseStateHandle<u8>, found_none: bool) {
    use_effect_with((*n_steps, found_none), move |(tried, found_none)| {
        if *found_none && *tried < AUTO_STEPS_MAX {
            n_steps.set(tried + 1);
        }
    });
}

/// Renders the button that allows one more step, which works once the search has found nothing.
fn longer_button(n_steps: UseStateHandle<u8>, found_none: bool) -> Html {
    let on_longer = Callback::from(move |_| {
        if found_none {
            n_steps.set(*n_steps + 1);
        }
    });
    tool_button(strings::LONGER, found_none, on_longer)
}

/// Describes the search result, compared with the user's own run while that is still on the page.
fn answer_sentence(
    property: Property,
    answer: &SearchResult,
    user_run: Option<(usize, usize)>,
    is_revealed: bool,
) -> String {
    let user_run = if is_revealed { None } else { user_run };
    let Some(found) = &answer.found else {
        let is_left_out = user_run.is_some_and(|(n_steps, _)| n_steps <= answer.scope.n_steps.into());
        let compared = if is_left_out { strings::LEFT_OUT } else { "" };
        return [compared, &strings::none_found(property, answer)].concat();
    };

    let summary = strings::found(property, found, answer);
    match user_run {
        Some(user_run) => [strings::comparison(user_run, found.length()), &summary, strings::COUNTED].concat(),
        None => summary,
    }
}

/// Renders the counterexample's play button and, once revealed, its description.
fn found_run(
    found: Rc<Counterexample>,
    names: Names,
    revealed: UseStateHandle<bool>,
    on_found: Callback<Rc<Counterexample>>,
) -> Html {
    let lines = strings::describe(&found, names).into_iter().map(|line| html! { <li>{ dynamic_text(line) }</li> });
    let is_revealed = *revealed;
    let onclick = Callback::from(move |_: MouseEvent| {
        revealed.set(true);
        on_found.emit(found.clone());
    });

    html! {
        <>
            <ol hidden={!is_revealed}>{ for lines }</ol>
            <button type="button" {onclick}>{ if is_revealed { strings::AGAIN } else { strings::PLAY } }</button>
        </>
    }
}

//! Runs a counterexample search, in a Web Worker if it takes long, and renders the result.

use std::rc::Rc;

use faultline_jobs::tasks::{SearchTask, Searched};
use faultline_model::checks::Property;
use faultline_model::counterexample::{Answer, Counterexample, Question, Scope, Search};
use faultline_model::protocol::Protocol;
use yew::prelude::*;

use super::{Quest, own_length, strings};
use crate::lab_kit::predictions::PICTURE_ID;
use crate::lab_kit::sim::scenario::Scripted;
use crate::platform::browser;
use crate::platform::jobs::{self, use_work};
use crate::ui::widgets::{changing, paragraph, tool};

/// Runs of up to this many steps are searched automatically. Longer ones take minutes.
const N_STEPS_AT_ONCE: u8 = 3;

/// Searches for the shortest run that violates the property, then plays and describes it.
pub fn search<C, P>(quest: &Quest<C>, question: Question<P>) -> Html
where
    C: Scripted,
    P: Searched + Clone + PartialEq,
{
    let Quest { scene, system, property } = quest;
    let (session, on_run) = (scene.session.clone(), scene.playhead.on_run());
    // With several systems, the verdicts are below the visualisations.
    let is_far = scene.frame.room.is_narrow || scene.systems.len() > 1;
    let on_found = Callback::from(move |found: Rc<Counterexample>| {
        on_run.emit(());
        session.change(false, move |config| {
            let script = config.script_mut();
            (script.steps, script.at) = (found.steps.clone(), None);
        });
        if is_far {
            browser::scroll_to(PICTURE_ID);
        }
    });
    let others = scene.systems.iter().enumerate().filter(|(at, _)| at != system);
    let beside: String = others.map(|(_, it)| strings::beside(it.name, it.experiment.breaks(*property))).collect();
    let own = own_length(&scene.systems[*system], *property);
    html! { <Searching<P> {question} {own} {beside} {on_found} /> }
}

#[derive(Properties, PartialEq)]
struct SearchingProps<P: Protocol + PartialEq + 'static> {
    question: Question<P>,
    /// Length of the current run, if it violates the property.
    own: Option<(usize, usize)>,
    /// Sentences on whether the other systems violate it too.
    beside: String,
    on_found: Callback<Rc<Counterexample>>,
}

#[component]
fn Searching<P>(SearchingProps { question, own, beside, on_found }: &SearchingProps<P>) -> Html
where
    P: Searched + Clone + PartialEq,
{
    let n_steps = use_state(|| question.scope.n_steps);
    // A user who has already violated the property may want to find a shorter run unaided, so hide the result.
    let is_told = use_state(|| own.is_none());
    let property = question.property;
    let question = Question { scope: Scope { n_steps: *n_steps, ..question.scope }, ..question.clone() };
    let work = use_work(question.clone(), || Some(Search::new(question.clone())));
    work.offer.whole(SearchTask::from(question));
    // While longer runs are searched, this is still the result for the shorter ones.
    let answer = work.output;
    let found = answer.as_ref().and_then(|answer| answer.found.clone()).map(Rc::new);
    use_effect_with(found.clone(), {
        let (on_found, is_told) = (on_found.clone(), *is_told);
        move |found| {
            let Some(found) = found else { return };
            // The button that requested longer runs no longer exists.
            browser::focus_if_lost(".found-run button");
            if is_told {
                on_found.emit(found.clone());
            }
        }
    });
    let is_in_vain = work.is_settled && found.is_none();
    use_effect_with((*n_steps, is_in_vain), {
        let n_steps = n_steps.clone();
        move |(tried, is_in_vain)| {
            if *is_in_vain && *tried < N_STEPS_AT_ONCE {
                n_steps.set(tried + 1);
            }
        }
    });
    let more = match found {
        Some(found) => {
            let on_play = {
                let (on_found, found, is_told) = (on_found.clone(), found.clone(), is_told.clone());
                Callback::from(move |_: MouseEvent| {
                    is_told.set(true);
                    on_found.emit(found.clone());
                })
            };
            found_run(&found, *is_told, on_play)
        }
        None if is_in_vain && *n_steps == N_STEPS_AT_ONCE || *n_steps > N_STEPS_AT_ONCE => {
            let n_steps = n_steps.clone();
            let on_longer = Callback::from(move |_| {
                if is_in_vain {
                    n_steps.set(*n_steps + 1);
                }
            });
            tool(strings::LONGER, is_in_vain, on_longer)
        }
        None => html! {},
    };
    let conclusion = answer.map(|answer| answer_sentence(property, &answer, *own, *is_told)).unwrap_or_default();
    let beside = if *is_told && own.is_some() { beside.clone() } else { String::new() };
    html! {
        <section class="found-run" aria-label={strings::SHORTEST}>
            <div role="status">{ paragraph(conclusion) }{ paragraph(beside) }</div>
            { more }
            { jobs::bar(&work.progress, &strings::WORK) }
        </section>
    }
}

/// Describes the search result, compared with the user's own run while that is still on the page.
fn answer_sentence(property: Property, answer: &Answer, own: Option<(usize, usize)>, is_told: bool) -> String {
    let own = own.filter(|_| !is_told);
    match &answer.found {
        Some(found) => {
            let found_in_all = strings::found(property, found, answer);
            match own {
                Some(own) => [strings::compared(own, found.length()), &found_in_all, strings::COUNTED].concat(),
                None => found_in_all,
            }
        }
        None => {
            let is_left_out = own.is_some_and(|(n_steps, _)| n_steps <= answer.scope.n_steps.into());
            let compared = if is_left_out { strings::LEFT_OUT } else { "" };
            [compared, &strings::excluded(property, answer)].concat()
        }
    }
}

/// Renders the counterexample's play button and, once revealed, its description.
fn found_run(found: &Counterexample, is_told: bool, on_play: Callback<MouseEvent>) -> Html {
    let lines = strings::story(found).into_iter().map(|line| html! { <li>{ changing(line) }</li> });
    html! {
        <>
            <ol hidden={!is_told}>{ for lines }</ol>
            <button type="button" onclick={on_play}>{ if is_told { strings::AGAIN } else { strings::PLAY } }</button>
        </>
    }
}

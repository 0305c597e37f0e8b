//! The list of a lab's challenges, each with its conditions marked as met or open. The lab evaluates the conditions.

use yew::prelude::*;

use crate::content::{self, Challenge};
use crate::platform::navigation::{Link, use_site};
use crate::platform::query;
use crate::platform::route::Route;
use crate::ui::presenter_link::{self, present_button, present_callback};
use crate::ui::widgets::placeholder;

/// The section heading.
pub const CHALLENGES: &str = "Challenges";
const SOLVED: &str = "✓ Solved. Copy the link to show it.";
const START_HERE: &str = "Start here";

/// One condition of a challenge, evaluated against the current run.
#[derive(Debug, Clone, PartialEq)]
pub struct Condition {
    pub text: String,
    pub is_met: bool,
}

/// Renders a lab's challenges.
///
/// `condition` evaluates a condition from its name and value. Conditions that the lab does not know are omitted; the
/// tests check that there are none.
pub fn challenges(lab: &str, condition: impl Fn(&str, &str) -> Option<Condition>) -> Html {
    challenges_with(lab, &condition, &|_| None)
}

/// Like [`challenges`], and appends the output of `more` to each solved challenge.
pub fn challenges_with(
    lab: &str,
    condition: &dyn Fn(&str, &str) -> Option<Condition>,
    more: &dyn Fn(&Challenge) -> Option<Html>,
) -> Html {
    html! {
        <section class="panel challenges">
            <h2>{ CHALLENGES }</h2>
            { for content::challenges_of(lab).iter().map(|challenge| challenge_entry(challenge, condition, more)) }
        </section>
    }
}

fn challenge_entry(
    challenge: &'static Challenge,
    condition: &dyn Fn(&str, &str) -> Option<Condition>,
    more: &dyn Fn(&Challenge) -> Option<Html>,
) -> Html {
    let evaluate = |&(name, value): &(&str, &str)| Some(([name, ":", value].concat(), condition(name, value)?));
    let conditions: Vec<(String, Condition)> = challenge.conditions.iter().filter_map(evaluate).collect();
    let is_won = !conditions.is_empty() && conditions.iter().all(|(_, condition)| condition.is_met);
    html! {
        <ChallengeCard key={challenge.id} {challenge} {is_won}>
            <h3>{ challenge.title }</h3>
            <p>{ challenge.goal }</p>
            // `data-condition` lets an embedded lab report which conditions of the host's goal it does not have.
            <ul>{ for conditions.into_iter().enumerate().map(|(index, (name, condition))| html! {
                <li key={index} class={if condition.is_met { "met" } else { "open" }} data-condition={name}>
                    { if condition.is_met { "✓ " } else { "○ " } }{ condition.text }
                </li>
            }) }</ul>
            <p role="status">{ if is_won { SOLVED } else { "" } }</p>
            { Some(challenge).filter(|_| is_won).and_then(more).unwrap_or_else(placeholder) }
        </ChallengeCard>
    }
}

#[derive(Properties, PartialEq)]
struct ChallengeCardProps {
    is_won: bool,
    challenge: &'static Challenge,
    children: Html,
}

/// A challenge with its start and present buttons. It reads the presenter state itself, so the surrounding page need
/// not re-render when that changes.
#[component]
fn ChallengeCard(ChallengeCardProps { challenge, is_won, children }: &ChallengeCardProps) -> Html {
    let (site, challenge) = (use_site(), *challenge);
    let is_presented = presenter_link::current_slide(&site).as_deref() == Some(challenge.id);
    let start = move || query::encode_query(challenge.start);
    html! {
        <article class={classes!("challenge", is_won.then_some("won"), is_presented.then_some("shown"))}>
            { children.clone() }
            <p>
                <Link to={Route::lab(challenge.lab)} query={start()} class="button">{ START_HERE }</Link>{ " " }
                { present_button(present_callback(&site, challenge.lab, start, challenge.id)) }
            </p>
        </article>
    }
}

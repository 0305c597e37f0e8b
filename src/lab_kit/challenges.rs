//! Goals that the page marks. What a condition means is the lab's own.

use yew::prelude::*;

use crate::content::{self, Challenge};
use crate::platform::navigation::{Link, use_site};
use crate::platform::query;
use crate::platform::route::Route;
use crate::ui::presenter_link::{self, going, present_button};
use crate::ui::widgets::nothing;

/// The heading.
pub const CHALLENGES: &str = "Challenges";
const WON: &str = "✓ Solved. Copy the link to show it.";
const START_HERE: &str = "Start here";

/// One condition of a challenge, with how it stands.
#[derive(Debug, Clone, PartialEq)]
pub struct Condition {
    pub words: String,
    pub is_met: bool,
}

/// The challenges of a lab. `condition` marks one, by its name and value; one that the lab does not know is left out,
/// and the tests see that none is.
pub fn challenges(lab: &str, condition: impl Fn(&str, &str) -> Option<Condition>) -> Html {
    challenges_with(lab, &condition, &|_| None)
}

/// The same with what a lab has `more` for whoever has solved one.
pub fn challenges_with(
    lab: &str,
    condition: &dyn Fn(&str, &str) -> Option<Condition>,
    more: &dyn Fn(&Challenge) -> Option<Html>,
) -> Html {
    html! {
        <section class="panel challenges">
            <h2>{ CHALLENGES }</h2>
            { for content::challenges_of(lab).iter().map(|challenge| entry(challenge, condition, more)) }
        </section>
    }
}

fn entry(
    challenge: &'static Challenge,
    condition: &dyn Fn(&str, &str) -> Option<Condition>,
    more: &dyn Fn(&Challenge) -> Option<Html>,
) -> Html {
    let marked = |&(name, value): &(&str, &str)| Some(([name, ":", value].concat(), condition(name, value)?));
    let conditions: Vec<(String, Condition)> = challenge.conditions.iter().filter_map(marked).collect();
    let is_won = !conditions.is_empty() && conditions.iter().all(|(_, condition)| condition.is_met);
    html! {
        <Challenging key={challenge.id} {challenge} {is_won}>
            <h3>{ challenge.title }</h3>
            <p>{ challenge.goal }</p>
            // The names are for frames, which say what of a host's goal is not among them.
            <ul>{ for conditions.into_iter().enumerate().map(|(at, (name, condition))| html! {
                <li key={at} class={if condition.is_met { "met" } else { "open" }} data-condition={name}>
                    { if condition.is_met { "✓ " } else { "○ " } }{ condition.words }
                </li>
            }) }</ul>
            <p role="status">{ if is_won { WON } else { "" } }</p>
            { Some(challenge).filter(|_| is_won).and_then(more).unwrap_or_else(nothing) }
        </Challenging>
    }
}

#[derive(Properties, PartialEq)]
struct ChallengingProps {
    is_won: bool,
    challenge: &'static Challenge,
    children: Html,
}

/// A challenge with the ways to begin it. It finds out by itself whether a lecture hall works on it: the page around it
/// may stay as it is.
#[component]
fn Challenging(ChallengingProps { challenge, is_won, children }: &ChallengingProps) -> Html {
    let (site, challenge) = (use_site(), *challenge);
    let is_shown = presenter_link::shown(&site).as_deref() == Some(challenge.id);
    let start = move || query::from_readable(challenge.start);
    html! {
        <article class={classes!("challenge", is_won.then_some("won"), is_shown.then_some("shown"))}>
            { children.clone() }
            <p>
                <Link to={Route::lab(challenge.lab)} query={start()} class="button">{ START_HERE }</Link>{ " " }
                { present_button(going(&site, challenge.lab, start, challenge.id)) }
            </p>
        </article>
    }
}

//! The checklist of each challenge, with its conditions marked as met or open. The lab evaluates the conditions.

use yew::prelude::*;

use crate::content::{self, Challenge};
use crate::platform::browser::IS_BROWSER;
use crate::platform::navigation::use_site;
use crate::ui::presenter_link;
use crate::ui::widgets::{dynamic_text, placeholder};

/// The id of the challenge that an embed's `goal=` adds. `frame.js` shows its checklist above the lab.
pub const HOST_GOAL: &str = "goal";

/// One condition of a challenge, evaluated against the current run.
#[derive(Debug, Clone, PartialEq)]
pub struct Condition {
    pub text: String,
    pub is_met: bool,
}

/// The challenge that the menu has selected. The checklists read it from their context, because the lab renders them.
#[derive(Clone, PartialEq, Default)]
pub struct Selected {
    pub id: &'static str,
    pub is_started: bool,
    /// Whether the starting run has been requested and not yet judged.
    pub is_loading: bool,
    /// Receives whether the started challenge's conditions are all met, whenever that changes.
    pub on_judged: Callback<bool>,
}

/// Renders the checklists of a lab's challenges.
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
    let checklist = |challenge: &'static Challenge| {
        let evaluate = |&(name, value): &(&str, &str)| Some(([name, ":", value].concat(), condition(name, value)?));
        let conditions: Vec<(String, Condition)> = challenge.conditions.iter().filter_map(evaluate).collect();
        let is_solved = !conditions.is_empty() && conditions.iter().all(|(_, condition)| condition.is_met);
        let more = is_solved.then(|| more(challenge)).flatten().unwrap_or_else(placeholder);
        html! { <Checklist key={challenge.id} {challenge} {conditions} {is_solved} {more} /> }
    };
    html! { <div class="challenges">{ for content::challenges_of(lab).iter().map(checklist) }</div> }
}

#[derive(Properties, PartialEq)]
struct ChecklistProps {
    challenge: &'static Challenge,
    /// Each condition with its `name:value`.
    conditions: Vec<(String, Condition)>,
    is_solved: bool,
    more: Html,
}

/// A challenge's conditions. They are marked only once it has been started, presented or set by an embed's host.
#[component]
fn Checklist(ChecklistProps { challenge, conditions, is_solved, more }: &ChecklistProps) -> Html {
    let selected = use_context::<Selected>().unwrap_or_default();
    let is_presented = presenter_link::current_slide(&use_site()).as_deref() == Some(challenge.id);
    let is_selected = selected.id == challenge.id;
    let is_started = is_selected && selected.is_started;
    // A restart needs a new verdict even if it is the same as before.
    use_effect_with((is_started, *is_solved, selected.is_loading), move |&(is_started, is_solved, _)| {
        if is_started {
            selected.on_judged.emit(is_solved);
        }
    });
    // A server-side render has no menu from which to start it.
    let is_judged = is_started || is_presented || challenge.id == HOST_GOAL || !IS_BROWSER;
    let is_won = is_judged && *is_solved;
    // `data-condition` lets an embedded lab report which conditions of the host's goal it does not have.
    let item = |(key, (name, condition)): (usize, &(String, Condition))| {
        let (class, sign) = if is_judged && condition.is_met { ("met", "✓ ") } else { ("open", "○ ") };
        html! { <li {key} {class} data-condition={name.clone()}>{ dynamic_text(format!("{sign}{}", condition.text)) }</li> }
    };
    let class = classes!(
        "challenge",
        is_selected.then_some("selected"),
        is_won.then_some("won"),
        is_presented.then_some("shown")
    );
    html! {
        <article {class}>
            <h3 class="hidden-name">{ challenge.title }</h3>
            <ul>{ for conditions.iter().enumerate().map(item) }</ul>
            { if is_won { more.clone() } else { placeholder() } }
        </article>
    }
}

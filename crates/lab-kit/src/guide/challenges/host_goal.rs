//! An embed's `goal=`: shown above the frame or in the guide, and reported to the host.

use std::rc::Rc;

use faultline_platform::content::Requirement;
use faultline_platform::embed;
use faultline_platform::query::QueryWarning;
use faultline_ui::notice::query_warnings;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use crate::goals::{Condition, Judgement, Vocabulary};
use crate::layout::LabLayout;

/// Renders the goal. Without a `current` judgement it keeps the last, so that the embed does not change its height.
#[hook]
pub fn use_host_goal(layout: &LabLayout, vocabulary: fn() -> Vocabulary, current: Option<Rc<Judgement>>) -> Html {
    let warnings = use_memo((), |()| goal_warnings(vocabulary));
    let latest = use_mut_ref(|| None);
    if current.is_some() {
        latest.replace(current);
    }
    let judgement: Option<Rc<Judgement>> = latest.borrow().clone();
    let is_reached = judgement.as_ref().filter(|it| !it.conditions.is_empty()).map(|it| it.is_met());
    use_effect_with(is_reached, |is_reached| {
        if let Some(is_reached) = *is_reached {
            embed::post_to_host("goal", &[("goal", embed::goal_text().into()), ("reached", is_reached.into())]);
        }
    });

    // The warnings need no judgement, so a live run and an open question show them too.
    let banner = judgement.map(|judgement| banner(layout, &judgement));
    html! { <>{ query_warnings(&warnings) }{ for banner }</> }
}

fn banner(layout: &LabLayout, judgement: &Judgement) -> Html {
    let item = |(_, Condition { text, is_met }): &(Requirement, Condition)| {
        let (class, sign) = if *is_met { ("met", "✓") } else { ("open", "○") };
        html! { <li {class}>{ dynamic_text(format!("{sign} {text}")) }</li> }
    };
    // The picture may be at any moment of the run.
    let heading = if layout.playhead().is_some() { "Goal for the whole run" } else { "Goal" };
    html! {
        <section class={classes!("embed-goal", judgement.is_met().then_some("won"))} aria-label="Goal" hidden={judgement.conditions.is_empty()}>
            <strong>{ heading }</strong>
            <ul>{ for judgement.conditions.iter().map(item) }</ul>
            <p data-announce="">{ for judgement.is_met().then(|| dynamic_text("✓ Goal reached.")) }</p>
        </section>
    }
}

fn goal_warnings(vocabulary: fn() -> Vocabulary) -> Vec<QueryWarning> {
    let Some(goal) = embed::goal_text() else { return Vec::new() };
    let messages = vocabulary().warnings(&goal);
    messages.into_iter().map(|message| QueryWarning { key: "goal".to_owned(), message }).collect()
}

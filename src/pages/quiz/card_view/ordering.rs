//! The steps of an ordering card, before and after they are marked.

use faultline_platform::content::{Inline, plain};
use faultline_ui::rich_text::definition;
use faultline_ui::sortable_list::sortable_list;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct StepsProps {
    pub steps: Vec<&'static [Inline]>,
    /// Receives the source and destination positions.
    pub on_move: Callback<[usize; 2]>,
}

/// The steps to sort. Each move is announced to screen readers.
#[component]
pub fn Steps(StepsProps { steps, on_move }: &StepsProps) -> Html {
    let announcement = use_state(String::new);
    let on_move = {
        let steps = steps.clone();
        let announcement = announcement.setter();
        on_move.reform(move |[from, to]: [usize; 2]| {
            announcement.set(format!("{}: now {} of {}", plain(steps[from]), to + 1, steps.len()));
            [from, to]
        })
    };
    html! {
        <div>
            { sortable_list(steps, &on_move) }
            <p class="hidden-name" data-announce="">{ dynamic_text((*announcement).clone()) }</p>
        </div>
    }
}

/// Renders the steps in the correct order, each marked with where the student put it. `order` is empty if they gave up.
pub fn ordering_result(steps: &[&[Inline]], order: &[usize]) -> Html {
    let rows = steps.iter().enumerate().map(|(position, text)| marked_step(position, text, order));
    html! { <ol class="marked-answer" aria-label="The correct order">{ for rows }</ol> }
}

fn marked_step(position: usize, text: &[Inline], order: &[usize]) -> Html {
    let (class, mark) = match order.iter().position(|step| *step == position) {
        None if position == 0 => ("", "This comes first".to_owned()),
        None => ("", String::new()),
        Some(given) if given == position => ("", "✓ Correct".to_owned()),
        Some(given) => ("wrong", format!("✗ You put it at {}", given + 1)),
    };
    html! {
        <li key={position} class={classes!("choice", class)} data-key={(position + 1).to_string()}>
            <span class="step-text" dir="auto">{ definition(text) }</span><span class="mark">{ mark }</span>
        </li>
    }
}

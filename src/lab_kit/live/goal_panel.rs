//! The side panel that shows the current goal, its hint and the user's progress.

use yew::prelude::*;

use super::goals::Goal;
use super::ui_state::{UiDispatcher, update_ui};
use crate::ui::widgets::dynamic_text;

const TRY: &str = "Try this";
const HINT: &str = "Hint";
const SHOW: &str = "Show me";

/// A lab's goals and the user's progress through them.
pub struct GoalPanel {
    pub goals: &'static [Goal],
    /// Text shown once all goals are solved.
    pub done_text: &'static str,
    pub n_solved: usize,
    /// Progress towards the current goal's `n_needed`.
    pub n_reached: u32,
    pub is_hinted: bool,
}

impl PartialEq for GoalPanel {
    fn eq(&self, other: &Self) -> bool {
        (self.n_solved, self.n_reached, self.is_hinted) == (other.n_solved, other.n_reached, other.is_hinted)
    }
}

impl GoalPanel {
    /// Renders the panel. `on_show` plays the solution.
    pub fn view(&self, dispatcher: &UiDispatcher, on_show: &Callback<MouseEvent>) -> Html {
        let GoalPanel { goals, n_solved, n_reached, is_hinted, .. } = *self;
        let done = match n_solved {
            0 => TRY.to_owned(),
            n_solved => format!("✓ {n_solved} of {}", goals.len()),
        };
        let Some(goal) = goals.get(n_solved) else {
            return html! {
                <section class="goal" aria-live="polite"><p class="done">{ done }</p><p class="aim">{ self.done_text }</p></section>
            };
        };
        let hint = {
            let dispatcher = dispatcher.clone();
            Callback::from(move |_: MouseEvent| update_ui(&dispatcher, |ui| ui.is_hinted = true))
        };
        let pip = |index: u32| html! { <i key={index} class={if index < n_reached { "on" } else { "" }}></i> };
        html! {
            <section class="goal" aria-live="polite">
                <p class={if n_solved > 0 { "done" } else { "try" }}>{ dynamic_text(done) }</p>
                <p class="aim">{ dynamic_text(goal.text) }</p>
                <p class="pips" role="img" hidden={goal.n_needed < 2} aria-label={format!("{n_reached} of {}", goal.n_needed)}>
                    { for (0..goal.n_needed).map(pip) }
                </p>
                if is_hinted {
                    <p class="hint">
                        { dynamic_text(goal.hint) }{ " " }
                        <button type="button" class="plain" onclick={on_show}>{ SHOW }</button>
                    </p>
                } else {
                    <p><button type="button" class="plain" onclick={hint}>{ HINT }</button></p>
                }
            </section>
        }
    }
}

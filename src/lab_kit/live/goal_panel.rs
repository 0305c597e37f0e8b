//! The side panel that shows the current goal, its hint and the user's progress.

use yew::prelude::*;

use super::goals::Goal;
use super::ui_state::{Turner, turn};
use crate::ui::widgets::changing;

const TRY: &str = "Try this";
const HINT: &str = "Hint";
const SHOW: &str = "Show me";

/// A lab's goals and the user's progress through them.
pub struct Task {
    pub goals: &'static [Goal],
    /// Text shown once all goals are solved.
    pub end: &'static str,
    pub n_solved: usize,
    /// Progress towards the current goal's `n_needed`.
    pub n_reached: u32,
    pub is_hinted: bool,
}

impl PartialEq for Task {
    fn eq(&self, other: &Self) -> bool {
        (self.n_solved, self.n_reached, self.is_hinted) == (other.n_solved, other.n_reached, other.is_hinted)
    }
}

impl Task {
    /// Renders the panel. `on_show` plays the solution.
    pub fn view(&self, turner: &Turner, on_show: &Callback<MouseEvent>) -> Html {
        let Task { goals, n_solved, n_reached, is_hinted, .. } = *self;
        let done = match n_solved {
            0 => TRY.to_owned(),
            n_solved => format!("✓ {n_solved} of {}", goals.len()),
        };
        let Some(goal) = goals.get(n_solved) else {
            return html! {
                <section class="goal" aria-live="polite"><p class="done">{ done }</p><p class="aim">{ self.end }</p></section>
            };
        };
        let hint = {
            let turner = turner.clone();
            Callback::from(move |_: MouseEvent| turn(&turner, |glance| glance.is_hinted = true))
        };
        let pip = |place: u32| html! { <i key={place} class={if place < n_reached { "on" } else { "" }}></i> };
        html! {
            <section class="goal" aria-live="polite">
                <p class={if n_solved > 0 { "done" } else { "try" }}>{ changing(done) }</p>
                <p class="aim">{ changing(goal.text) }</p>
                <p class="pips" role="img" hidden={goal.n_needed < 2} aria-label={format!("{n_reached} of {}", goal.n_needed)}>
                    { for (0..goal.n_needed).map(pip) }
                </p>
                if is_hinted {
                    <p class="hint">
                        { changing(goal.hint) }{ " " }
                        <button type="button" class="plain" onclick={on_show}>{ SHOW }</button>
                    </p>
                } else {
                    <p><button type="button" class="plain" onclick={hint}>{ HINT }</button></p>
                }
            </section>
        }
    }
}

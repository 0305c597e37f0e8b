//! The "Done for today" screen: a short animation and a preview of tomorrow's first question.
//!
//! In the animation, Ana and Ben stand on rock layers, one per card answered, on either side of a geological fault. The
//! layers slide back into line.

use std::rc::Rc;

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::content::{self, TextBundle};
use crate::platform::browser;
use crate::platform::loader::use_text_bundles;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::progress::Progress;
use crate::study::scheduler::estimate_minutes;
use crate::ui::flashcard::format_interval;
use crate::ui::format::pluralise;
use crate::viz::avatar::{Expression, face};

/// Delays in milliseconds: before the layers move, then before Ana and Ben smile.
const ANIMATION_DELAYS_MS: [u32; 2] = [600, 1_300];
/// Maximum number of layers. More would overlap.
const N_LAYERS_MAX: usize = 32;

/// Today's results and what is due next.
#[derive(Properties, PartialEq, Clone)]
pub struct DoneProps {
    pub progress: Rc<Progress>,
    /// Number of cards answered today. `n_missed` of them were wrong at least once.
    pub n_done: usize,
    pub n_missed: usize,
    /// Tomorrow's first card and queue length, or `None` if the queue is empty.
    pub tomorrow: Option<(&'static str, usize)>,
    /// Days until the next non-empty queue, and the number of reviews in it.
    pub next: Option<(u32, usize)>,
    /// Buttons for extra study.
    pub extra: Html,
}

#[component]
pub fn Done(props: &DoneProps) -> Html {
    let first = props.tomorrow.map(|(card, _)| card);
    let _ = use_text_bundles(first.and_then(content::topic_of_card).map(TextBundle::Cards).into_iter().collect());
    let question = first.and_then(content::card).map(|card| card.title());
    let tomorrow = props.tomorrow.map(|(_, n_cards)| {
        let minutes = pluralise(estimate_minutes(&props.progress, n_cards) as usize, "minute");
        html! {
            <section class="tomorrow">
                <p class="meta">{ format!("Tomorrow, {}, {minutes}", pluralise(n_cards, "card")) }</p>
                <p class="next-question">{ question }</p>
            </section>
        }
    });
    html! {
        <section class="finished">
            <h2 class="prompt" tabindex="-1">{ "Done for today" }</h2>
            <p class="lead">{ day_summary(props.n_done, props.n_missed) }</p>
            if props.n_done > 0 {
                <Layers n={props.n_done} n_missed={props.n_missed} />
            }
            { tomorrow.unwrap_or_else(|| html! { <p>{ next_due_sentence(props.next) }</p> }) }
            <p class="actions">
                <Link to={Route::Course} class="button primary">{ "Next: continue the course" }</Link>
                { props.extra.clone() }
            </p>
        </section>
    }
}

/// Summarises today's results.
fn day_summary(n_done: usize, n_missed: usize) -> String {
    let n_recalled = n_done.saturating_sub(n_missed);
    match (n_done, n_missed) {
        (0, _) => "Nothing is due today.".to_owned(),
        (1, 0) => "You knew your card.".to_owned(),
        (1, _) => "Your card comes back soon.".to_owned(),
        (_, 0) => format!("All {n_done} correct."),
        (_, 1) => format!("{n_recalled} of {n_done} correct. The card you missed comes back soon."),
        _ => format!("{n_recalled} of {n_done} correct. The {n_missed} cards you missed come back soon."),
    }
}

fn next_due_sentence(next: Option<(u32, usize)>) -> String {
    match next {
        None => "Nothing more will be due: new cards a day are set to 0.".to_owned(),
        Some((days, 0)) => format!("New cards come {}.", format_interval(days)),
        Some((days, 1)) => format!("The next card is due {}.", format_interval(days)),
        Some((days, n)) => format!("The next {n} cards are due {}.", format_interval(days)),
    }
}

#[derive(Properties, PartialEq)]
struct LayersProps {
    n: usize,
    n_missed: usize,
}

/// The animation of rock layers realigning across a fault.
#[component]
fn Layers(props: &LayersProps) -> Html {
    let phase = use_state(|| 0_usize);
    {
        let phase = phase.clone();
        use_effect_with(*phase, move |now| {
            let now = *now;
            let wait = ANIMATION_DELAYS_MS.get(now).map(|ms| if browser::prefers_reduced_motion() { 0 } else { *ms });
            let timer = wait.map(|ms| Timeout::new(ms, move || phase.set(now + 1)));
            move || drop(timer)
        });
    }
    let n = props.n.min(N_LAYERS_MAX);
    let n_missed = (props.n_missed * n).div_ceil(props.n.max(1));
    let is_missed = |nth: usize| (nth + 1) * n_missed / n > nth * n_missed / n;
    let gap = (196 / n).min(14);
    let y = |nth: usize| 112 + nth * gap;
    let x = |y: usize| 352 - (y - 112) * 3 / 14;
    let expression = if *phase == ANIMATION_DELAYS_MS.len() { Expression::Good } else { Expression::Calm };
    let side = |class: &'static str, client: u8, at: usize, edge: usize| {
        let layer = |nth: usize| {
            let class = classes!("layer", is_missed(nth).then_some("again"));
            html! { <path key={nth} {class} d={format!("M{} {}H{edge}", x(y(nth)), y(nth))} /> }
        };
        html! {
            <g class={classes!("side", class)}>
                <g class={classes!("person", expression.class(), (client == 1).then_some("ben"))} transform={format!("translate({at} 59) scale(1.1)")}>
                    { face(client, expression) }
                </g>
                { for (0..n).map(layer) }
            </g>
        }
    };
    html! {
        <svg class={classes!("layers", (*phase > 0).then_some("meet"))} viewBox="0 0 684 330" role="img"
            aria-label={format!("Ana and Ben stand on {} that a fault has broken. The layers move until they meet.", pluralise(n, "layer"))}>
            { side("near", 0, 262, 24) }
            { side("far", 1, 442, 660) }
            <path class="fault-line" d={format!("M357 92 {} {}", x(y(n - 1)) - 3, y(n - 1) + 18)} />
        </svg>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn day_summary_counts_recalled_and_missed_cards() {
        for (n_done, n_missed, expected) in [
            (0, 0, "Nothing is due today."),
            (1, 0, "You knew your card."),
            (14, 0, "All 14 correct."),
            (1, 1, "Your card comes back soon."),
            (3, 1, "2 of 3 correct. The card you missed comes back soon."),
            (14, 2, "12 of 14 correct. The 2 cards you missed come back soon."),
        ] {
            assert_eq!(day_summary(n_done, n_missed), expected);
        }
    }
}

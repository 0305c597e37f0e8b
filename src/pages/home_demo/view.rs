//! The home page demo: the visitor cuts a network link and sees a stale read. Each of its three steps is a simulator
//! run.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use crate::content;
use crate::pages::home_demo::{Picture, Plan, Scenario};
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::viz::playback::tween::use_time;

/// How long before Ben's read the last step starts playing.
const BEFORE_BEN: Tick = Tick(2_000);

/// The demo's current step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Step {
    /// Paused with Ana's write in flight and all links up.
    Whole,
    /// The link to C is cut, and Ben reads from one replica.
    Cut,
    /// Ben reads from two replicas.
    Both,
}

impl Step {
    fn scenario(self) -> Scenario {
        Scenario { is_cut: self != Step::Whole, r: if self == Step::Both { 2 } else { 1 } }
    }

    /// Returns the captions before and after Ben's read completes. A test checks them against the runs.
    fn sentences(self) -> [&'static str; 2] {
        match self {
            Step::Whole => ["Three servers keep a copy each. Cut one cable before Ana’s 2 arrives.", ""],
            Step::Cut => [
                "C missed the 2. Two servers of three have it, so Ana is told “saved”. Then Ben asks C …",
                "C missed the 2. Two servers of three have it, so Ana is told “saved”. Then Ben asks C, and gets the old 1.",
            ],
            Step::Both => [
                "The same cut. Now Ben waits for two answers …",
                "Two servers saved the 2, two answered Ben, and there are only three. So one did both, and Ben gets the 2.",
            ],
        }
    }
}

/// The demo's visualisation, caption and buttons.
#[component]
pub fn FirstBreak() -> Html {
    let step = use_state(|| Step::Whole);
    let plan = use_memo(*step, |step| Plan::of(step.scenario()));
    let time = use_time(Scenario::CUT);
    let go = |to: Step| {
        let (step, time) = (step.clone(), time.clone());
        Callback::from(move |()| {
            let plan = Plan::of(to.scenario());
            step.set(to);
            match to {
                Step::Whole => time.stand(Scenario::CUT),
                Step::Cut => time.play(Scenario::CUT, plan.end),
                Step::Both => time.play(Tick(plan.asked.0.saturating_sub(BEFORE_BEN.0)), plan.end),
            }
        })
    };
    let button = |label: &'static str, to: Step| {
        let onclick = go(to).reform(|_: MouseEvent| ());
        html! { <button type="button" class="button primary" {onclick}>{ label }</button> }
    };
    let next = match *step {
        Step::Whole => button("Cut the cable", Step::Cut),
        Step::Cut => button("Let Ben ask two servers", Step::Both),
        Step::Both => {
            let quorum = content::lab("quorum").map(Route::Lab).unwrap_or(Route::Study);
            html! { <Link to={quorum} class="button primary">{ "Try more servers" }</Link> }
        }
    };
    let has_answer = *step != Step::Whole && plan.got.is_some_and(|(at, _)| at <= time.at);
    let sentence = step.sentences()[usize::from(has_answer)];
    let again = go(Step::Whole).reform(|_: MouseEvent| ());
    let on_cut = (*step == Step::Whole).then(|| go(Step::Cut));
    html! {
        <section class="first-break">
            <h1 tabindex="-1"><span>{ "Ana writes 2." }</span>{ " What will Ben read?" }</h1>
            <div class="squared">
                <Picture plan={Rc::clone(&plan)} at={time.at} {on_cut} />
            </div>
            <div class="act">
                <p class="say" aria-live="polite">{ sentence }</p>
                <p class="row">
                    { next }
                    <button type="button" class="plain" hidden={*step == Step::Whole} onclick={again}>
                        { "Start again" }
                    </button>
                </p>
            </div>
            <p class="pitch">
                { "Faultline is a playground for distributed systems. Break a small one, watch what happens, and find out \
                   why." }
            </p>
        </section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_sentence_says_what_its_run_shows() {
        for (step, got) in [(Step::Whole, 2), (Step::Cut, 1), (Step::Both, 2)] {
            let plan = Plan::of(step.scenario());
            assert_eq!(plan.got.map(|(_, value)| value), Some(got), "{:?}", step.sentences());
            assert!(plan.saved.is_some_and(|saved| saved < plan.asked), "{:?}", step.sentences());
            assert_eq!(plan.value(2, plan.end), if step == Step::Whole { 2 } else { 1 }, "{:?}", step.sentences());
        }
    }
}

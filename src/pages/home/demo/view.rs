//! The home page demo: the visitor partitions the network and sees a stale read. Each of its three steps is a simulator
//! run.

use faultline_model::tick::Tick;
use yew::prelude::*;

use crate::content;
use crate::pages::home::demo::{DemoRun, DemoSettings, demo_view};
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::viz::playback::{PlaySegment, animated, use_clip};

/// How long before Ben's read the last step starts playing.
const READ_LEAD_IN: Tick = Tick::from_millis(2);

/// Simulated microseconds per millisecond on screen.
const SPEED: u64 = 20;

/// The demo's current step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Step {
    /// Paused with Ana's write in flight and all links up.
    Connected,
    /// Ana is partitioned from C, and Ben reads from one replica.
    Partitioned,
    /// Ben reads from two replicas.
    QuorumRead,
}

impl Step {
    fn scenario(self) -> DemoSettings {
        DemoSettings { is_partitioned: self != Step::Connected, r: if self == Step::QuorumRead { 2 } else { 1 } }
    }

    /// Returns the captions before and after Ben's read completes. A test checks them against the runs.
    fn captions(self) -> [&'static str; 2] {
        match self {
            Step::Connected => ["Three servers each keep a copy. Cut one cable before Ana’s 2 arrives.", ""],
            Step::Partitioned => [
                "C misses the 2. Two of three servers have it, so Ana is told “saved”. Then Ben asks C …",
                "C missed the 2, but Ana was told “saved”. Then Ben asked C and got the old 1. That is a stale read.",
            ],
            Step::QuorumRead => [
                "The same cut, but now Ben waits for two answers …",
                "Two of three servers saved the 2 and two answered Ben, so one did both. That is how a quorum works.",
            ],
        }
    }
}

/// The demo's visualisation, caption and buttons.
#[component]
pub fn HomeDemo() -> Html {
    let step = use_state(|| Step::Connected);
    let run = use_memo(*step, |step| DemoRun::simulate(step.scenario()));
    let time = use_clip(DemoSettings::PARTITION_AT, run.end);
    let go_to = |to: Step| {
        let step = step.clone();
        let time = time.clone();
        Callback::from(move |()| {
            let run = DemoRun::simulate(to.scenario());
            step.set(to);
            let play = |from: Tick| {
                let lasts_ms = Some((run.end.0 - from.0) / SPEED);
                time.request_segment(PlaySegment { from: Some(from), until: Some(run.end), lasts_ms });
            };
            match to {
                Step::Connected => time.seek(DemoSettings::PARTITION_AT),
                Step::Partitioned => play(DemoSettings::PARTITION_AT),
                Step::QuorumRead => play(Tick(run.read_at.0.saturating_sub(READ_LEAD_IN.0))),
            }
        })
    };
    let button = |label: &'static str, to: Step| {
        let onclick = go_to(to).reform(|_: MouseEvent| ());
        html! { <button type="button" class="button primary" {onclick}>{ label }</button> }
    };
    let next = match *step {
        Step::Connected => button("Cut the cable", Step::Partitioned),
        Step::Partitioned => button("Let Ben ask two servers", Step::QuorumRead),
        Step::QuorumRead => {
            let quorum = content::lab("quorum").map(Route::Lab).unwrap_or(Route::Study);
            html! { <Link to={quorum} class="button primary">{ "Open the quorum lab" }</Link> }
        }
    };
    let has_answer = *step != Step::Connected && run.read_result.is_some_and(|(at, _)| at <= time.at);
    let caption = step.captions()[usize::from(has_answer)];
    let on_restart = go_to(Step::Connected).reform(|_: MouseEvent| ());
    let on_cut = (*step == Step::Connected).then(|| go_to(Step::Partitioned));
    html! {
        <section class="first-break">
            <h1 tabindex="-1"><span>{ "Ana writes 2." }</span>{ " What will Ben read?" }</h1>
            <div class="squared">
                { animated(&time, move |at| demo_view(&run, at, on_cut.as_ref())) }
            </div>
            <div class="act">
                <p class="say" data-announce="guide">{ caption }</p>
                <p class="row">
                    { next }
                    <button type="button" class="plain" hidden={*step == Step::Connected} onclick={on_restart}>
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
    fn captions_match_their_runs() {
        for (step, expected) in [(Step::Connected, 2), (Step::Partitioned, 1), (Step::QuorumRead, 2)] {
            let run = DemoRun::simulate(step.scenario());
            assert_eq!(run.read_result.map(|(_, value)| value), Some(expected), "{:?}", step.captions());
            assert!(run.acked_at.is_some_and(|saved| saved < run.read_at), "{:?}", step.captions());
            assert_eq!(run.value(2, run.end), if step == Step::Connected { 2 } else { 1 }, "{:?}", step.captions());
        }
    }
}

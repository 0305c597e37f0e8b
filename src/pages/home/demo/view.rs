//! The home page demo: the visitor partitions the network and sees a stale read. Each of its three steps is a simulator
//! run.

use faultline_model::units::tick::Tick;
use faultline_platform::content;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_viz::playback::{PlaySegment, Playhead, animated, use_clip};
use yew::prelude::*;

use crate::pages::home::demo::{DemoRun, DemoSettings, demo_view};

/// How long before Ben's read the last step starts playing.
const READ_LEAD_IN: Tick = Tick::from_millis(2);

/// Simulated microseconds per millisecond on screen.
const SPEED: u64 = 20;

/// The demo's current step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum DemoStep {
    /// Paused with Ana's write in flight and all links up.
    Connected,
    /// Ana is partitioned from C, and Ben reads from one replica.
    Partitioned,
    /// Ben reads from two replicas.
    QuorumRead,
}

impl DemoStep {
    fn scenario(self) -> DemoSettings {
        DemoSettings {
            is_partitioned: self != DemoStep::Connected,
            r: if self == DemoStep::QuorumRead { 2 } else { 1 },
        }
    }

    /// Returns the captions before and after Ben's read completes. A test checks them against the runs.
    fn captions(self) -> [&'static str; 2] {
        match self {
            DemoStep::Connected => ["Three servers each keep a copy. Cut one cable before Ana’s 2 arrives.", ""],
            DemoStep::Partitioned => [
                "C misses the 2. Two of three servers have it, so Ana is told “saved”. Then Ben asks C …",
                "C missed the 2, but Ana was told “saved”. Then Ben asked C and got the old 1. That is a stale read.",
            ],
            DemoStep::QuorumRead => [
                "The same cut, but now Ben waits for two answers …",
                "Two of three servers saved the 2 and two answered Ben, so one did both. That is how a quorum works.",
            ],
        }
    }
}

/// The demo's visualisation, caption and buttons.
#[component]
pub fn HomeDemo() -> Html {
    let step = use_state(|| DemoStep::Connected);
    let run = use_memo(*step, |step| DemoRun::simulate(step.scenario()));
    let playhead = use_clip(DemoSettings::PARTITION_AT, run.end);

    let on_step = {
        let step = step.clone();
        let playhead = playhead.clone();
        Callback::from(move |to: DemoStep| {
            step.set(to);
            play_step(&playhead, to);
        })
    };
    let on_restart = on_step.reform(|_: MouseEvent| DemoStep::Connected);
    let on_cut = (*step == DemoStep::Connected).then(|| on_step.reform(|()| DemoStep::Partitioned));

    let has_answer =
        *step != DemoStep::Connected && run.read_result.is_some_and(|(answered_at, _)| answered_at <= playhead.at);
    let [before_answer, after_answer] = step.captions();
    let caption = if has_answer { after_answer } else { before_answer };

    html! {
        <section class="first-break">
            <h1 tabindex="-1"><span>{ "Ana writes 2." }</span>{ " What will Ben read?" }</h1>
            <div class="squared">
                { animated(&playhead, move |at| demo_view(&run, at, on_cut.as_ref())) }
            </div>
            <div class="act">
                <p class="say" data-announce="guide">{ caption }</p>
                <p class="row">
                    { next_button(*step, &on_step) }
                    <button type="button" class="plain" hidden={*step == DemoStep::Connected} onclick={on_restart}>
                        { "Start again" }
                    </button>
                </p>
            </div>
            <p class="pitch">
                { "Faultline is a playground for distributed systems. " }
                <span>{ "Break a small one, watch what happens, and find out why." }</span>
                <span class="to-solve">
                    { " Have an exercise? " }<Link to={Route::Solve}>{ "Solve it step by step" }</Link>
                </span>
            </p>
        </section>
    }
}

/// Plays the part of its run that a step is about. The first step stays paused.
fn play_step(time: &Playhead, step: DemoStep) {
    let run = DemoRun::simulate(step.scenario());
    let from = match step {
        DemoStep::Connected => return time.seek(DemoSettings::PARTITION_AT),
        DemoStep::Partitioned => DemoSettings::PARTITION_AT,
        DemoStep::QuorumRead => Tick(run.read_at.0.saturating_sub(READ_LEAD_IN.0)),
    };

    let lasts_ms = Some((run.end.0 - from.0) / SPEED);
    time.request_segment(PlaySegment { from: Some(from), until: Some(run.end), lasts_ms });
}

fn next_button(step: DemoStep, on_step: &Callback<DemoStep>) -> Html {
    let (label, next) = match step {
        DemoStep::Connected => ("Cut the cable", DemoStep::Partitioned),
        DemoStep::Partitioned => ("Let Ben ask two servers", DemoStep::QuorumRead),
        DemoStep::QuorumRead => {
            let quorum = content::lab("quorum").map(Route::Lab).unwrap_or(Route::Study);
            return html! { <Link to={quorum} class="button primary">{ "Open the quorum lab" }</Link> };
        }
    };

    let onclick = on_step.reform(move |_: MouseEvent| next);
    html! { <button type="button" class="button primary" {onclick}>{ label }</button> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn captions_match_their_runs() {
        for (step, expected) in [(DemoStep::Connected, 2), (DemoStep::Partitioned, 1), (DemoStep::QuorumRead, 2)] {
            let run = DemoRun::simulate(step.scenario());
            assert_eq!(run.read_result.map(|(_, value)| value), Some(expected), "{:?}", step.captions());
            assert!(run.acked_at.is_some_and(|saved| saved < run.read_at), "{:?}", step.captions());
            assert_eq!(run.value(2, run.end), if step == DemoStep::Connected { 2 } else { 1 }, "{:?}", step.captions());
        }
    }
}

//! The run shown next to an interview question. It pauses where the question applies, then plays until the answer is
//! visible.

use faultline_model::tick::Tick;
use yew::prelude::*;

use crate::content::{Card, CardKind, InterviewQuestion};
use crate::labs::{self, StaticViewProps};
use crate::platform::loader;
use crate::platform::markup::html;
use crate::platform::query;
use crate::ui::lazy::use_lazy_prerendered;
use crate::ui::viewport::Viewport;
use crate::viz::playback::{animated, use_clip};

/// The part of the run that is displayed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RunStage {
    /// Paused at the state that the question asks about.
    Question,
    /// Playing from the beginning.
    Run,
    /// Paused at the end.
    Answer,
}

#[derive(Properties, PartialEq)]
pub struct RunViewProps {
    pub card: &'static Card,
    pub interview: &'static InterviewQuestion,
    pub stage: RunStage,
    /// Called when playback reaches the answer.
    pub on_answer: Callback<()>,
}

#[component]
pub fn RunView(props: &RunViewProps) -> Html {
    let RunViewProps { card, interview, stage, .. } = *props;
    let CardKind::Predict(predict) = &card.kind else {
        unreachable!("the content build checks that interview cards are predictions")
    };
    let lazy_view = labs::static_view(&predict.lab).expect("the content build validates lab ids");
    let render = use_lazy_prerendered(lazy_view);
    use_effect_with(&predict.lab, |lab| drop(loader::load_stylesheet(lab)));
    let [from, ask, until] = interview.moments_ms.map(|ms| Tick(u64::from(ms) * Tick::MILLISECOND.0));
    let time = use_clip(if stage == RunStage::Question { ask } else { until }, until.max(ask));
    let n_plays = use_state(|| 0_u32);
    {
        let time = time.clone();
        use_effect_with((stage, *n_plays), move |(stage, n_plays)| match stage {
            RunStage::Question => {}
            RunStage::Answer if *n_plays == 0 => time.seek(until),
            RunStage::Run | RunStage::Answer => time.play_briefly(from, until),
        });
    }
    // A static visualisation shows its answer immediately.
    let is_finished = stage == RunStage::Run && time.at >= until && (until == Tick::ZERO || !time.is_playing);
    {
        let on_answer = props.on_answer.clone();
        use_effect_with(is_finished, move |is_finished| {
            if *is_finished {
                on_answer.emit(());
            }
        });
    }
    let query_at = move |at: Tick| match (stage, until) {
        (RunStage::Question, Tick::ZERO) => interview.before.clone(),
        (_, Tick::ZERO) => predict.scenario.clone(),
        _ => format!("{}&at={}", predict.scenario, at.compact()),
    };
    let viewport = Viewport { is_narrow: true, is_low: false };
    let visualisation = match render {
        _ if stage == RunStage::Question && until == Tick::ZERO && interview.before.is_empty() => {
            html! { <p class="waiting">{ "Guess first. Then look." }</p> }
        }
        Some(render) => {
            animated(&time, move |at| render(&StaticViewProps { query: query::encode_query(&query_at(at)), viewport }))
        }
        None => html! { <p class="waiting" role="status">{ "Loading the picture …" }</p> },
    };
    let on_replay = {
        let n_plays = n_plays.clone();
        Callback::from(move |_: MouseEvent| n_plays.set(*n_plays + 1))
    };
    html! {
        <section class="run squared" aria-label="The run">
            { visualisation }
            <button type="button" class="plain" hidden={stage != RunStage::Answer || until == Tick::ZERO} onclick={on_replay}>
                { "Watch again" }
            </button>
        </section>
    }
}

//! The run shown next to an interview question. It pauses where the question applies, then plays until the answer is
//! visible.

use faultline_model::tick::Tick;
use yew::prelude::*;

use crate::content::{Asked, Card, Kind};
use crate::labs::{self, PictureQuery};
use crate::platform::loader;
use crate::platform::query;
use crate::ui::lazy::use_drawn;
use crate::ui::viewport::Room;
use crate::viz::playback::tween::use_time;

/// The part of the run that is displayed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shows {
    /// Paused at the state that the question asks about.
    Question,
    /// Playing from the beginning.
    Run,
    /// Paused at the end.
    Answer,
}

#[derive(Properties, PartialEq)]
pub struct SceneProps {
    pub card: &'static Card,
    pub asked: &'static Asked,
    pub shows: Shows,
    /// Called when playback reaches the answer.
    pub on_answer: Callback<()>,
}

#[component]
pub fn Scene(props: &SceneProps) -> Html {
    let SceneProps { card, asked, shows, .. } = *props;
    let Kind::Predict(predict) = &card.kind else { unreachable!("the build step checks that each predicts a run") };
    let later = labs::picture(&predict.lab).expect("the build step checks the labs that cards name");
    let draw = use_drawn(later);
    use_effect_with(&predict.lab, |lab| drop(loader::looks(lab)));
    let [from, ask, until] = asked.moments_ms.map(|ms| Tick(u64::from(ms) * Tick::MILLISECOND.0));
    let time = use_time(if shows == Shows::Question { ask } else { until });
    let n_plays = use_state(|| 0_u32);
    {
        let time = time.clone();
        use_effect_with((shows, *n_plays), move |(shows, n_plays)| match shows {
            Shows::Question => {}
            Shows::Answer if *n_plays == 0 => time.stand(until),
            Shows::Run | Shows::Answer => time.play_briefly(from, until),
        });
    }
    // A static visualisation shows its answer immediately.
    let has_come = shows == Shows::Run && time.at >= until && (until == Tick::ZERO || !time.is_playing());
    {
        let on_answer = props.on_answer.clone();
        use_effect_with(has_come, move |has_come| {
            if *has_come {
                on_answer.emit(());
            }
        });
    }
    let query = match (shows, until) {
        (Shows::Question, Tick::ZERO) => asked.before.clone(),
        (_, Tick::ZERO) => predict.scenario.clone(),
        _ => format!("{}&at={}", predict.scenario, time.at.compact()),
    };
    let room = Room { is_narrow: true, is_low: false };
    let picture = match draw {
        _ if shows == Shows::Question && until == Tick::ZERO && asked.before.is_empty() => {
            html! { <p class="waiting">{ "Guess first. Then look." }</p> }
        }
        Some(draw) => draw(&PictureQuery { query: query::from_readable(&query), room }),
        None => html! { <p class="waiting" role="status">{ "The picture is on its way …" }</p> },
    };
    let again = {
        let n_plays = n_plays.clone();
        Callback::from(move |_: MouseEvent| n_plays.set(*n_plays + 1))
    };
    html! {
        <section class="run squared" aria-label="The run">
            { picture }
            <button type="button" class="plain" hidden={shows != Shows::Answer || until == Tick::ZERO} onclick={again}>
                { "Watch again" }
            </button>
        </section>
    }
}

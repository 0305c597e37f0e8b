//! The tab that compares all five strategies on the same keys.

use yew::prelude::*;

use super::lanes;
use super::run::{Measure, StrategyOutcome};
use super::strings;
use super::tabs::PlacementVisit;
use super::view::PlacementState;
use super::view_model::Layout;
use crate::lab_kit::layout::Frame;
use crate::ui::widgets::{changing, hint};

/// Renders the comparison. A phone shows one measure at a time; an iframe shows all three.
pub fn strategies(of: &PlacementVisit) -> Html {
    let PlacementVisit { shown, frame: Frame { room, .. }, measure: (measure, _), .. } = of;
    let (run, is_phone) = (&shown.run, room.is_narrow && !room.is_low);
    let layout = match room.is_narrow {
        true if is_phone => Layout::NARROW,
        true => Layout::MIDDLE,
        false => Layout::WIDE,
    };
    let measures = if is_phone { vec![*measure] } else { Measure::ALL.to_vec() };
    let row = |outcome: &StrategyOutcome| strategy(shown, outcome, &measures, &layout);
    html! {
        <section aria-label={strings::STRATEGIES_LABEL}>
            { measure_choice(of) }
            { lanes::heads(run, &measures, &layout) }
            <ul class="strategies">{ for run.outcomes.iter().map(row) }</ul>
            <p class="hottest">
                <strong>{ strings::strategy(shown.config().shown) }</strong>{ ": " }
                { changing(strings::hottest(run, &run.outcomes[shown.config().shown as usize])) }
            </p>
            <p class="ends" aria-hidden="true"><span>{ &run.ends.0 }</span><span>{ &run.ends.1 }</span></p>
            { hint(strings::STAGE_HINT) }
        </section>
    }
}

/// Renders the buttons that select the measure for the main visualisation, and on a phone also for the lanes.
fn measure_choice(PlacementVisit { measure: (now, setter), .. }: &PlacementVisit) -> Html {
    let one = |which: Measure| {
        let setter = setter.clone();
        let onclick = Callback::from(move |_| setter.set(Some(which)));
        html! {
            <button key={strings::measure(which)} type="button" {onclick} aria-pressed={(which == *now).to_string()}>
                { strings::measure(which) }
            </button>
        }
    };
    html! { <div class="measures" role="group" aria-label={strings::MEASURES}>{ for Measure::ALL.map(one) }</div> }
}

fn strategy(shown: &PlacementState, outcome: &StrategyOutcome, measures: &[Measure], layout: &Layout) -> Html {
    let strategy = outcome.strategy;
    let is_chosen = shown.config().shown == strategy;
    let session = shown.session.clone();
    let onclick = Callback::from(move |_| session.note(move |config| config.shown = strategy));
    html! {
        <li key={strings::strategy(strategy)} class={classes!("strategy", is_chosen.then_some("chosen"))}>
            <p class="name">
                <button type="button" {onclick} aria-pressed={is_chosen.to_string()}>{ strings::strategy(strategy) }</button>
                <span class="gist">{ strings::gist(strategy) }</span>
            </p>
            { lanes::lanes(&shown.run, outcome, measures, layout) }
        </li>
    }
}

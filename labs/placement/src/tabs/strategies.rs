//! The tab that compares all five strategies on the same keys.

use faultline_lab_kit::layout::LabLayout;
use faultline_ui::widgets::{dynamic_text, hint, paragraph, placeholder};
use yew::prelude::*;

use super::PlacementTabProps;
use crate::picture::lanes;
use crate::picture::view_model::LaneLayout;
use crate::run::{Measure, StrategyOutcome};
use crate::strings;
use crate::view::PlacementState;
use crate::view::controls::measure_choice;

/// Renders the comparison. A phone or an embed shows one measure at a time.
pub fn strategies(props: &PlacementTabProps) -> Html {
    let PlacementTabProps { state, layout: LabLayout { viewport, .. }, measure, .. } = props;
    let run = &state.run;
    let is_compact = viewport.is_narrow || viewport.is_medium;
    let layout = if is_compact { LaneLayout::NARROW } else { LaneLayout::WIDE };
    let measures = if is_compact { vec![*measure] } else { Measure::ALL.to_vec() };
    let row = |outcome: &StrategyOutcome| strategy_row(state, outcome, &measures, &layout);
    html! {
        <section class="panel" aria-label={strings::STRATEGIES_LABEL}>
            <h2>{ strings::STRATEGIES }</h2>
            { paragraph(strings::compared_run(state.config(), run)) }
            { if is_compact { measure_choice(strings::MEASURES_COMPARED, &state.session, *measure) } else { placeholder() } }
            { lanes::headings(run, &measures, &layout) }
            <ul class="strategies">{ for run.outcomes.iter().map(row) }</ul>
            <p class="hottest">
                <strong>{ strings::strategy(state.config().strategy) }</strong>{ ": " }
                { dynamic_text(strings::hottest(run, &run.outcomes[state.config().strategy as usize])) }
            </p>
            <p class="ends" aria-hidden="true"><span>{ &run.ends.0 }</span><span>{ &run.ends.1 }</span></p>
            { hint(strings::STRATEGIES_HINT) }
        </section>
    }
}

fn strategy_row(state: &PlacementState, outcome: &StrategyOutcome, measures: &[Measure], layout: &LaneLayout) -> Html {
    let strategy = outcome.strategy;
    let is_large = !state.config().example.is_shown;
    let is_selected = is_large && state.config().strategy == strategy;
    let session = state.session.clone();
    let onclick = Callback::from(move |_| {
        if is_large {
            session.update_view_state(move |config| config.strategy = strategy)
        } else {
            session.change(false, move |config| {
                config.example.show_keys(None);
                config.strategy = strategy;
            })
        }
    });
    html! {
        <li key={strings::strategy(strategy)} class={classes!("strategy", is_selected.then_some("chosen"))}>
            <p class="name">
                <button type="button" {onclick} aria-pressed={is_selected.to_string()}>{ strings::strategy(strategy) }</button>
                <span class="gist">{ strings::strategy_summary(strategy) }</span>
            </p>
            { lanes::lanes(&state.run, outcome, measures, layout) }
        </li>
    }
}

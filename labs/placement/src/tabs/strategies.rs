//! The tab that compares all five strategies on the same keys.

use faultline_lab_kit::layout::LabLayout;
use faultline_model::partitioning::placement::strategy::Strategy;
use faultline_platform::format;
use faultline_platform::format::format_thousands;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{dynamic_text, hint, paragraph, placeholder};
use yew::prelude::*;

use super::PlacementTabProps;
use crate::picture::lanes;
use crate::picture::view_model::LaneLayout;
use crate::run::{Measure, PlacementRun, StrategyOutcome};
use crate::settings::PlacementConfig;
use crate::strings;
use crate::view::PlacementState;
use crate::view::controls::measure_choice;

const STRATEGIES_HINT: &str = "Each lane is a server. On the left, the keys run in sorted order, and a mark shows \
    which server holds each key. On the right, a bar shows the server’s load, and the dashed line is its fair share. \
    Press a strategy to open this run with it.";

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
            { paragraph(compared_run(state.config(), run)) }
            { if is_compact { measure_choice("Load to compare", &state.session, *measure) } else { placeholder() } }
            { lanes::headings(run, &measures, &layout) }
            <ul class="strategies">{ for run.outcomes.iter().map(row) }</ul>
            <p class="hottest">
                <strong>{ strings::strategy(state.config().strategy) }</strong>{ ": " }
                { dynamic_text(hottest_text(run, &run.outcomes[state.config().strategy as usize])) }
            </p>
            <p class="ends" aria-hidden="true"><span>{ &run.ends.0 }</span><span>{ &run.ends.1 }</span></p>
            { hint(STRATEGIES_HINT) }
        </section>
    }
}

/// Says which run the comparison of strategies is about.
fn compared_run(config: &PlacementConfig, run: &PlacementRun) -> String {
    let n = format_thousands(run.placed.n_keys as u64);
    let keys = strings::key_noun(run, config);
    format!("The same large run under each strategy, with {}. Its keys are {n} {keys}.", strings::cluster_line(run))
}

/// Percentage of requests from which a key is reported as hot.
const HOT_PERCENT: u64 = 1;

/// Describes the shard and the key with the most requests under a strategy.
fn hottest_text(run: &PlacementRun, outcome: &StrategyOutcome) -> String {
    let shards = &run.placed.loads[outcome.strategy as usize].shards;
    let requests = |at: usize| shards[at].reads + shards[at].writes;
    let hottest = (1..shards.len()).fold(0, |best, at| if requests(at) > requests(best) { at } else { best });
    let all = run.total(Measure::Reads) + run.total(Measure::Writes);
    let shard = format!("Shard {hottest} gets {} of all requests", format::percent_of(requests(hottest), all));
    let hottest_key = &run.placed.hottest;
    let n_requests = u64::from(hottest_key.reads) + u64::from(hottest_key.writes);
    if n_requests * 100 >= all * HOT_PERCENT {
        let key = super::key_import::display_key(&hottest_key.key);
        format!("{shard}. The key {key} alone gets {}.", format::percent_of(n_requests, all))
    } else {
        format!("{shard}. No single key stands out.")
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
            session.change(UndoStep::New, move |config| {
                config.example.show_keys(None);
                config.strategy = strategy;
            })
        }
    });
    html! {
        <li key={strings::strategy(strategy)} class={classes!("strategy", is_selected.then_some("chosen"))}>
            <p class="name">
                <button type="button" {onclick} aria-pressed={is_selected.to_string()}>{ strings::strategy(strategy) }</button>
                <span class="gist">{ strategy_summary(strategy) }</span>
            </p>
            { lanes::lanes(&state.run, outcome, measures, layout) }
        </li>
    }
}

/// Returns a short description of a strategy.
fn strategy_summary(strategy: Strategy) -> &'static str {
    match strategy {
        Strategy::RangeFixed => "equal ranges of all possible keys",
        Strategy::RangeAdapted => "boundaries from a sample of the data",
        Strategy::Hash => "equal ranges of hash values",
        Strategy::Random => "a random server",
        Strategy::Compound => "hash of the prefix, sorted by the rest",
    }
}

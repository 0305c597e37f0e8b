//! Checks that a live run's cached start equals that of the run which replaces it.

use faultline_lab_kit::cluster::ClusterLab;
use faultline_lab_kit::cluster::live::run_cache::*;
use faultline_lab_kit::page_state::scene;
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_lab_kit::scenario::live_params::phases;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{self, Answer};
use faultline_viz::cluster::view_model::{ClientResult, NEVER, RunViewModel};

/// Serialises what is visible before a time: client results, delivered messages and stored values.
fn visible_state(model: &RunViewModel, before: Tick) -> String {
    let results = model.results.iter().filter(|result| result.returned < before);
    let results = results
        .map(|ClientResult { row, invoked, returned, status, values, .. }| (row, invoked, returned, status, values));
    let mut state = format!("{:?}\n", results.collect::<Vec<_>>());
    for panel in &model.panels {
        let hops = panel.hops.iter().filter(|hop| hop.end() < before);
        state +=
            &format!("{:?}\n", hops.map(|hop| (hop.from, hop.to, hop.sent, hop.due, hop.lost)).collect::<Vec<_>>());
        for at in (0..before.0).step_by(1_000) {
            let stored = panel.servers.iter().filter_map(|server| server.at(Tick(at)));
            let stored = stored.map(|server| (server.is_down, server.cards.iter().map(|card| &card.text)));
            state += &format!(
                "{:?}\n",
                stored.map(|(is_down, cards)| (is_down, cards.collect::<Vec<_>>())).collect::<Vec<_>>()
            );
        }
    }
    state
}

/// Asserts that the optimistic run matches the real one up to the action, and that the recomputed run matches a
/// replay of its URL.
pub fn check_run_cache<C: ClusterLab>() {
    let goals = content::exercises(C::LAB).goals().filter(|goal| matches!(goal.answer, Answer::Count { .. }));
    for goal in goals {
        let config: C = scene::parse(goal.solution.as_deref().expect("a goal has a solution"));
        let actions = user_actions(&config);
        let now = actions[0].at;
        let mut untouched = config.clone();
        untouched.scenario_mut().steps.clear();
        untouched.scenario_mut().live.changes.clear();
        let mut run = RunCache::new(&untouched, now);
        let optimistic = run.update(&config, now, true);
        assert_eq!((optimistic.stale_from, &*optimistic.actions), (now, &actions), "{}", goal.id);
        let recomputed = run.update(&config, now, false);
        assert_eq!(recomputed.stale_from, NEVER);
        assert_eq!(visible_state(&optimistic.model, now), visible_state(&recomputed.model, now), "{}", goal.id);
        let replayed = C::from_query(&config.to_query()).0;
        let replayed = C::simulate(&phases(&replayed), run.until);
        assert_eq!(C::hash_traces(&recomputed.model.traces), C::hash_traces(&replayed.traces), "{}", goal.id);
    }
}

//! Goal checks shared by the tests of every live lab.

use faultline_model::tick::Tick;

use super::lab::{LiveLab, config_from_solution};
use super::run_cache::user_actions;
use crate::content::{self, split_terms};
use crate::lab_kit::challenges::{Goal, GoalContext};
use crate::lab_kit::sim::live_params::{initial_config, phases};
use crate::study::progress::activity::live_goal_ids;

/// Simulates two seconds with the actions in `query` and returns the goal's count.
fn reached<C: LiveLab>(goal: &Goal, query: &str) -> u32 {
    let (config, warnings) = config_from_solution::<C>(query);
    assert!(warnings.is_empty(), "{query}: {warnings:?}");
    let (since, now) =
        (config.scenario().live.until.unwrap_or_default(), Tick(2_000_000 * config.strings().time_scale));
    let model = C::simulate(&phases(&config), now);
    (goal.n_reached)(&GoalContext { model: &model, actions: &user_actions(&config), since, now })
}

/// Asserts that each goal has its text, and is reached by its solution but not by waiting.
pub fn check_goals<C: LiveLab>() {
    assert_eq!(initial_config::<C>().scenario().steps, []);
    let glossary = content::TextBundle::Glossary.texts().expect("the glossary is embedded");
    assert_eq!(
        live_goal_ids(C::LAB).len(),
        C::GOALS.len(),
        "each goal needs an id in `live_goals` of content/labs.toml"
    );
    for goal in C::GOALS {
        for text in [goal.title, goal.text, goal.hint, goal.why] {
            assert!(!text.is_empty(), "{}: a text is missing", goal.text);
            for id in split_terms(text).filter_map(|(_, term)| term) {
                assert!(glossary.terms.iter().any(|term| term.id == id), "{}: there is no term `{id}`", goal.text);
            }
        }
        assert!(reached::<C>(goal, goal.solution) >= goal.n_needed, "{}: {}", goal.text, goal.solution);
        assert!(reached::<C>(goal, goal.start) < goal.n_needed, "{}: by waiting", goal.text);
    }
}

//! Challenges that ask the user to violate a property by hand. Once one is solved, the search reports whether a shorter
//! run exists.

use faultline_model::checks::{Property, Verdict};
use yew::prelude::*;

use super::{SearchButton, SearchRequest, searchable, settings_key, strings};
use crate::content::Exercise;
use crate::lab_kit::guide::challenges::Condition;
use crate::lab_kit::sim::Experiment;
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::system::System;
use crate::platform::query::encode_query;
use crate::ui::lazy::LazyView;
use crate::ui::widgets::placeholder;

/// Name of the condition that a property is violated. Its value is the property, such as `no stale read`, prefixed with
/// the system's name if there are several: `AP no stale read`.
const BREAKS: &str = "breaks";

/// Evaluates the two conditions that all such challenges share: `breaks`, and `settings` for settings that must not
/// change.
pub fn condition<C: SimConfig>(name: &str, value: &str, config: &C, experiment: &Experiment) -> Option<Condition> {
    let (text, is_met) = match name {
        BREAKS => {
            let property = parse_property(value, experiment)?;
            (strings::goal(property), experiment.violates(property))
        }
        "settings" => {
            let required = C::from_query(&encode_query(value)).0;
            (strings::SETTINGS_STAY.into(), settings_key(config) == settings_key(&required))
        }
        _ => return None,
    };
    Some(Condition::new(text, is_met))
}

/// Returns the property named in `value`, if the run has a verdict on it.
fn parse_property(value: &str, experiment: &Experiment) -> Option<Property> {
    let is_named = |verdict: &&Verdict| value.ends_with(&verdict.property.to_string());
    experiment.verdicts().iter().find(is_named).map(|verdict| verdict.property)
}

/// Renders the offer to search for a shorter run, once the open goal has been reached by violating a property.
pub fn shorter_run<C: SimConfig>(page: &SimPage<C>, search: &'static LazyView<SearchRequest<C>>) -> Html {
    searchable(page, search, |page, search_button| {
        let reached = page.layout.mode.goal().filter(|_| page.layout.mode.is_goal_reached());
        reached.and_then(|goal| shorter_run_button(goal, page.systems(), search_button)).unwrap_or_else(placeholder)
    })
}

/// Renders the button that searches for a shorter solution to a solved challenge.
fn shorter_run_button(goal: &Exercise, systems: &[System], search_button: &SearchButton) -> Option<Html> {
    let value = &goal.requirements().iter().find(|requirement| requirement.name == BREAKS)?.value;
    let system = match systems {
        [_] => 0,
        several => several.iter().position(|system| value.starts_with(system.name))?,
    };
    Some(search_button(system, parse_property(value, &systems[system].experiment)?))
}

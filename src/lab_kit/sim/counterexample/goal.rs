//! Challenges that ask the user to violate a property by hand. Once one is solved, the search reports whether a shorter
//! run exists.

use faultline_model::checks::{Property, Verdict};
use yew::prelude::*;

use super::{SearchButton, SearchRequest, searchable, settings_key, strings};
use crate::content::Challenge;
use crate::lab_kit::challenges::{Condition, challenges_with};
use crate::lab_kit::sim::Experiment;
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::system::System;
use crate::platform::query::encode_query;
use crate::ui::lazy::LazyView;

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
            (strings::SETTINGS_STAY.to_owned(), settings_key(config) == settings_key(&required))
        }
        _ => return None,
    };
    Some(Condition { text, is_met })
}

/// Returns the property named in `value`, if the run has a verdict on it.
fn parse_property(value: &str, experiment: &Experiment) -> Option<Property> {
    let is_named = |verdict: &&Verdict| value.ends_with(&verdict.property.to_string());
    experiment.verdicts().iter().find(is_named).map(|verdict| verdict.property)
}

/// Renders the challenges of a lab with counterexample search. `condition` evaluates a condition from its name and
/// value.
pub fn challenges<C: SimConfig>(
    page: &SimPage<C>,
    search: &'static LazyView<SearchRequest<C>>,
    condition: impl Fn(&SimPage<C>, &str, &str) -> Option<Condition> + 'static,
) -> Html {
    searchable(page, search, move |page, search_button| {
        let more = |challenge: &Challenge| shorter_run_button(challenge, &page.systems, search_button);
        challenges_with(C::LAB, &|name, value| condition(page, name, value), &more)
    })
}

/// Renders the button that searches for a shorter solution to a solved challenge.
fn shorter_run_button(challenge: &Challenge, systems: &[System], search_button: &SearchButton) -> Option<Html> {
    let (_, value) = challenge.conditions.iter().find(|(name, _)| *name == BREAKS)?;
    let system = match systems {
        [_] => 0,
        several => several.iter().position(|system| value.starts_with(system.name))?,
    };
    Some(search_button(system, parse_property(value, &systems[system].experiment)?))
}

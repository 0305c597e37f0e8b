//! Challenges that ask the user to violate a property by hand. Once one is solved, the search reports whether a shorter
//! run exists.

use faultline_model::analysis::checks::{Property, Verdict};
use faultline_platform::content::Exercise;
use faultline_platform::query::encode_query;
use faultline_ui::lazy::LazyView;
use faultline_ui::widgets::placeholder;
use yew::prelude::*;

use super::{SearchButton, SearchRequest, searchable, settings_key, strings};
use crate::cluster::finite::experiment::Experiment;
use crate::cluster::finite::system::System;
use crate::cluster::tabs::props::ClusterTabProps;
use crate::goals::values::one_of;
use crate::goals::{Condition, Table};
use crate::scenario::SimConfig;

/// Name of the condition that a property is violated. Its value is the property, such as `no stale read`, prefixed with
/// the system's name if there are several: `AP no stale read`.
pub const BREAKS: &str = "breaks";

/// The properties that every run is checked for.
const COMMON_PROPERTIES: [Property; 7] = [
    Property::NoAckedWriteLost,
    Property::NoStaleRead,
    Property::ReadYourWrites,
    Property::MonotonicReads,
    Property::Linearizable,
    Property::Converged,
    Property::Available,
];

/// Parses the name of a property that every run is checked for, or of one of the lab's `own`.
///
/// # Errors
/// Lists the valid names.
pub fn parse_property(text: &str, own: &[Property]) -> Result<Property, String> {
    let properties = COMMON_PROPERTIES.iter().chain(own).copied();
    let names: Vec<String> = properties.clone().map(|property| property.to_string()).collect();
    let options: Vec<(&str, Property)> = names.iter().map(String::as_str).zip(properties).collect();
    one_of(text, &options)
}

/// Words the condition that a property is violated.
pub fn breaks(property: Property, is_violated: bool) -> Condition {
    Condition::new(strings::goal(property), is_violated)
}

/// Adds the condition `breaks`, for a lab with one system. `own` are the properties that only this lab checks.
pub fn add_breaks<C, R: 'static>(
    table: &mut Table<C, R>,
    example: &str,
    own: &'static [Property],
    experiment: fn(&R) -> Option<&Experiment>,
) {
    let parse = move |text: &str| parse_property(text, own);
    table.parsed(BREAKS, example, parse, move |_, run, property| {
        breaks(property, experiment(run).is_some_and(|experiment| experiment.violates(property)))
    });
}

/// Adds the condition `settings`, which is a query string of the settings that must not change.
pub fn add_fixed_settings<C: SimConfig, R: ?Sized>(table: &mut Table<C, R>, example: &str) {
    table.parsed("settings", example, parse_settings::<C>, |config, _, required| {
        Condition::new(strings::SETTINGS_STAY, settings_key(config) == settings_key(&required))
    });
}

fn parse_settings<C: SimConfig>(query: &str) -> Result<C, String> {
    let (config, warnings) = C::from_query(&encode_query(query));
    match warnings.first() {
        Some(warning) => Err(format!("expected settings as in this lab’s links, but `{}` is not valid", warning.key)),
        None => Ok(config),
    }
}

/// Returns the property named in `value`, if the run has a verdict on it.
fn checked_property(value: &str, experiment: &Experiment) -> Option<Property> {
    let is_named = |verdict: &&Verdict| value.ends_with(&verdict.property.to_string());
    experiment.verdicts().iter().find(is_named).map(|verdict| verdict.property)
}

/// Renders the offer to search for a shorter run, once the open goal has been reached by violating a property.
pub fn shorter_run<C: SimConfig>(page: &ClusterTabProps<C>, search: &'static LazyView<SearchRequest<C>>) -> Html {
    searchable(page, search, |page, search_button| {
        let mode = &page.layout.mode;
        let reached = if mode.is_goal_reached() { mode.goal() } else { None };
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
    Some(search_button(system, checked_property(value, &systems[system].experiment)?))
}

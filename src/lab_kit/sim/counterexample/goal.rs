//! Challenges that ask the user to violate a property by hand. Once one is solved, the search reports whether a shorter
//! run exists.

use faultline_model::checks::{Property, Verdict};
use yew::prelude::*;

use super::{Breaking, Quest, breakable, settings, strings};
use crate::content::Challenge;
use crate::lab_kit::challenges::{Condition, challenges_with};
use crate::lab_kit::sim::Experiment;
use crate::lab_kit::sim::replay::{Scene, System};
use crate::lab_kit::sim::scenario::Scripted;
use crate::platform::query::from_readable;
use crate::ui::lazy::Later;

/// Name of the condition that a property is violated. Its value is the property, such as `no stale read`, prefixed with
/// the system's name if there are several: `AP no stale read`.
const BREAKS: &str = "breaks";

/// Evaluates the two conditions that all such challenges share: `breaks`, and `settings` for settings that must not
/// change.
pub fn condition<C: Scripted>(name: &str, value: &str, config: &C, experiment: &Experiment) -> Option<Condition> {
    let (words, is_met) = match name {
        BREAKS => {
            let property = promise(value, experiment)?;
            (strings::goal(property), experiment.breaks(property))
        }
        "settings" => {
            let kept = C::from_query(&from_readable(value)).0;
            (strings::SETTINGS_STAY.to_owned(), settings(config) == settings(&kept))
        }
        _ => return None,
    };
    Some(Condition { words, is_met })
}

/// Returns the property named in `value`, if the run has a verdict on it.
fn promise(value: &str, experiment: &Experiment) -> Option<Property> {
    let is_named = |verdict: &&Verdict| value.ends_with(&verdict.property.to_string());
    experiment.verdicts().iter().find(is_named).map(|verdict| verdict.property)
}

/// Renders the challenges of a lab with counterexample search. `condition` evaluates a condition from its name and
/// value.
pub fn challenges<C: Scripted>(
    scene: &Scene<C>,
    search: &'static Later<Quest<C>>,
    condition: impl Fn(&Scene<C>, &str, &str) -> Option<Condition> + 'static,
) -> Html {
    breakable(scene, search, move |scene, breaking| {
        let more = |challenge: &Challenge| shorter(challenge, &scene.systems, breaking);
        challenges_with(C::LAB, &|name, value| condition(scene, name, value), &more)
    })
}

/// Renders the button that searches for a shorter solution to a solved challenge.
fn shorter(challenge: &Challenge, systems: &[System], breaking: &Breaking) -> Option<Html> {
    let (_, value) = challenge.conditions.iter().find(|(name, _)| *name == BREAKS)?;
    let system = match systems {
        [_] => 0,
        several => several.iter().position(|system| value.starts_with(system.name))?,
    };
    Some(breaking(system, promise(value, &systems[system].experiment)?))
}

//! Challenges in which a promise must be broken by hand. Once one is solved, the search says whether a shorter run does
//! it, too.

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

/// The name of the condition that a promise is broken. Its value is the promise, such as `no stale read`; where systems
/// stand side by side it begins with whose promise it is: `AP no stale read`.
const BREAKS: &str = "breaks";

/// Marks the two conditions that such a challenge has in every lab: `breaks`, and `settings` for those that must stay.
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

/// The promise of that name, if this run was judged by it.
fn promise(value: &str, experiment: &Experiment) -> Option<Property> {
    let is_named = |verdict: &&Verdict| value.ends_with(&verdict.property.to_string());
    experiment.verdicts().iter().find(is_named).map(|verdict| verdict.property)
}

/// The challenges of a lab in which promises can be broken. `condition` marks one, by its name and value.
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

/// Asks for a shorter run than the one that solved a challenge.
fn shorter(challenge: &Challenge, systems: &[System], breaking: &Breaking) -> Option<Html> {
    let (_, value) = challenge.conditions.iter().find(|(name, _)| *name == BREAKS)?;
    let system = match systems {
        [_] => 0,
        several => several.iter().position(|system| value.starts_with(system.name))?,
    };
    Some(breaking(system, promise(value, &systems[system].experiment)?))
}

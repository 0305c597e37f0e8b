//! The systems that led to the one on screen. They come from the undo history, and are no part of a link.

use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::page_state::{Cause, scene};
use faultline_platform::content::ViewOption;
use yew::prelude::*;

use crate::run::gain::Standing;
use crate::settings::AvailabilityConfig;

/// The most earlier systems that the ruler shows.
const TRAIL_MAX: usize = 8;

#[derive(Default)]
pub struct Trail {
    /// The earlier systems since the opening one, the latest first.
    pub earlier: Vec<Standing>,
    /// The scene before the latest press, if that has changed the system.
    pub changed_from: Option<(AvailabilityConfig, Standing)>,
}

fn is_same_system(one: &AvailabilityConfig, other: &AvailabilityConfig) -> bool {
    (&one.diagram, one.beta, one.mission) == (&other.diagram, other.beta, other.mission)
}

/// Returns whether two scenes have a component in common. An example that is loaded has none, and so gains nothing.
fn is_related(one: &AvailabilityConfig, other: &AvailabilityConfig) -> bool {
    one.diagram.names().iter().any(|name| other.diagram.spec(name).is_some())
}

/// Returns the trail. `now` is the standing of the scene on screen.
#[hook]
pub fn use_trail(session: &Session<AvailabilityConfig>, now: Option<Standing>) -> Trail {
    // Each system is evaluated once, while it is on screen.
    let known = use_mut_ref(Vec::<(AvailabilityConfig, Option<Standing>)>::new);
    let mut known = known.borrow_mut();
    let config = &session.config;
    if known.iter().all(|(scene, _)| !is_same_system(scene, config)) {
        known.insert(0, (config.clone(), now));
        known.truncate(4 * TRAIL_MAX);
    }
    let standing = |scene: &AvailabilityConfig| match known.iter().find(|(other, _)| is_same_system(other, scene)) {
        Some((_, standing)) => *standing,
        None => Standing::of(scene),
    };

    let mode = session.mode();
    if mode.has_view(ViewOption::Nines) {
        let first = session.state.exercises().story.first().map(|step| scene::parse(&step.scene.query));
        return Trail { earlier: first.iter().filter_map(standing).collect(), changed_from: None };
    }
    if mode.is_scripted() {
        return Trail::default();
    }

    let scenes: Vec<&AvailabilityConfig> = session.state.earlier_scenes().collect();
    let edited = scenes.first().filter(|_| session.state.cause == Cause::Edit);
    let changed = edited.filter(|before| is_related(before, config) && !is_same_system(before, config));
    Trail {
        earlier: systems_since_opening(config, &scenes).into_iter().filter_map(standing).collect(),
        changed_from: changed.and_then(|before| Some(((*before).clone(), standing(before)?))),
    }
}

/// Returns a scene for each earlier system. The trail begins afresh whenever the opening system is back.
fn systems_since_opening<'a>(
    present: &'a AvailabilityConfig,
    earlier: &[&'a AvailabilityConfig],
) -> Vec<&'a AvailabilityConfig> {
    let Some(opening) = earlier.last() else { return Vec::new() };
    let mut systems = Vec::new();
    let mut later = present;
    for scene in earlier {
        let is_comparable = scene.has_measure_of(present) && is_related(scene, later);
        if is_same_system(later, opening) || !is_comparable || systems.len() == TRAIL_MAX {
            break;
        }
        if !is_same_system(scene, later) {
            systems.push(*scene);
        }
        later = scene;
    }
    systems
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_crash_adds_nothing_to_the_trail_and_starting_again_or_another_system_clears_it() {
        let trail = |queries: &[&str]| {
            let scenes: Vec<AvailabilityConfig> = queries.iter().map(|query| scene::parse(query)).collect();
            let earlier: Vec<_> = scenes[1..].iter().collect();
            systems_since_opening(&scenes[0], &earlier).iter().map(|it| it.diagram.to_string()).collect::<Vec<_>>()
        };
        assert_eq!(trail(&["d=a 3%", "d=a 2%&down=a", "d=a 2%", "d=a 1%"]), ["a 2%", "a 1%"]);
        assert_eq!(trail(&["d=a 3%", "d=a 1%", "d=a 2%", "d=a 1%"]), ["a 1%"]);
        assert!(trail(&["d=a 1%", "d=a 2%", "d=a 1%"]).is_empty());
        assert_eq!(trail(&["d=b 2%", "d=b 1%", "d=a 1%"]), ["b 1%"]);
    }
}

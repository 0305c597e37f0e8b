//! The components that the user has crashed, and what still works without them. Pure.

use faultline_model::reliability::block_diagram::bridge::{MEMBER_STEPS, PATH_SETS};
use faultline_model::reliability::block_diagram::{Block, BlockKind, BlockPath, Diagram, Name};

use super::working::k_of_n;
use crate::settings::AvailabilityConfig;

/// Returns whether the system works while the instances with these ids are down.
pub fn survives(diagram: &Diagram, crashed: &[String]) -> bool {
    is_up(diagram.root(), "", crashed)
}

/// Returns whether requests pass through the block at `path`: the block and all groups around it are up.
pub fn carries_requests(config: &AvailabilityConfig, path: &BlockPath) -> bool {
    let mut block = config.diagram.root();
    let mut steps = path.0.iter();
    while is_up(block, "", &config.crashed) {
        if let Some((members, nth)) = block.as_bridge().zip(MEMBER_STEPS.iter().position(|it| it == steps.as_slice())) {
            let works = |i: &usize| config.crashed.iter().all(|id| id != members[*i].as_str());
            return PATH_SETS.iter().any(|set| set.contains(&nth) && set.iter().all(works));
        }

        // One drawing stands for all replicas.
        if block.kind() == BlockKind::Replicas {
            return true;
        }
        let Some(step) = steps.next() else { return true };
        block = &block.children()[usize::from(*step)];
    }
    false
}

/// Evaluates a block. `suffix` is the replica number in the ids of its instances, such as `#2.1`.
fn is_up(block: &Block, suffix: &str, crashed: &[String]) -> bool {
    let (k, n) = k_of_n(block);
    let is_member_up = |i: &usize| match block {
        Block::Component(name) => !crashed.iter().any(|id| id.strip_prefix(name.as_str()) == Some(suffix)),
        Block::Replicas { of, .. } => {
            is_up(of, &format!("{suffix}{}{}", if suffix.is_empty() { '#' } else { '.' }, i + 1), crashed)
        }
        _ => is_up(&block.children()[*i], suffix, crashed),
    };
    crashed.is_empty() || (0..n).filter(is_member_up).count() >= k
}

/// Returns the ids of a component's instances.
pub fn instance_ids(diagram: &Diagram, name: &Name) -> Vec<String> {
    diagram.instances().into_iter().filter(|instance| instance.name == *name).map(|instance| instance.id).collect()
}

/// Crashes a component's first running instance, or restarts them all if none is running.
pub fn crash_or_restart(config: &mut AvailabilityConfig, name: &Name) {
    let ids = instance_ids(&config.diagram, name);
    match ids.iter().find(|id| !config.crashed.contains(id)) {
        Some(id) => config.crashed.push(id.clone()),
        None => config.crashed.retain(|id| !ids.contains(id)),
    }
}

/// Returns how many of a component's instances are down, and how many it has.
pub fn n_crashed(config: &AvailabilityConfig, name: &Name) -> (usize, usize) {
    if config.crashed.is_empty() {
        return (0, 1);
    }
    let ids = instance_ids(&config.diagram, name);
    (ids.iter().filter(|id| config.crashed.contains(id)).count(), ids.len())
}

/// Returns whether the crash of one instance of a component brings the system down.
pub fn is_single_point_of_failure(diagram: &Diagram, name: &Name) -> bool {
    !survives(diagram, &instance_ids(diagram, name)[..1])
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;
    use faultline_platform::query_values::parse_builtin;

    use super::*;

    #[test]
    fn a_spare_takes_over_only_from_a_unit_that_was_running() {
        let caption = |down: &str| {
            crate::strings::caption(&scene::parse(&format!("d=standby 3 u mttf 9h&down={down}")), None, None)
        };
        assert!(caption("u#2,u#3").ends_with("the active unit, “u #1”, carries on."));
        assert!(caption("u#1,u#3").contains("“u #2” leaves"));
    }

    #[test]
    fn every_set_of_crashes_agrees_with_the_model() {
        let diagram: Diagram = parse_builtin("(a 99% > db 99% | b 99% > db) > 1 of 2 (2 of 3 c 99% > d 99%)");
        let structure = diagram.structure();
        let n = structure.instances.len();
        for bits in 0..1 << n {
            let is_up: Vec<bool> = (0..n).map(|i| bits >> i & 1 == 1).collect();
            let crashed: Vec<_> = (0..n).filter(|i| !is_up[*i]).map(|i| structure.instances[i].id.clone()).collect();
            assert_eq!(survives(&diagram, &crashed), structure.is_up(&is_up), "{crashed:?}");
        }
        let names = diagram.names();
        let single: Vec<_> = names.iter().filter(|name| is_single_point_of_failure(&diagram, name)).collect();
        assert_eq!(single, [&parse_builtin::<Name>("db")]);
        assert!(is_single_point_of_failure(&parse_builtin("3 of 3 a 99%"), &parse_builtin("a")));
    }
}

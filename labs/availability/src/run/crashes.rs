//! The components that the user has crashed, and what still works without them. Pure.

use faultline_model::reliability::block_diagram::{Block, Diagram, Name};

use super::working::k_of_n;
use crate::settings::AvailabilityConfig;

/// Returns whether the system works while the instances with these ids are down.
pub fn survives(diagram: &Diagram, crashed: &[String]) -> bool {
    is_up(diagram.root(), "", crashed)
}

/// Evaluates a block. `suffix` is the replica number in the ids of its instances, such as `#2.1`.
pub fn is_up(block: &Block, suffix: &str, crashed: &[String]) -> bool {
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

/// Returns the components of which one crashed instance brings the system down.
pub fn single_points_of_failure(diagram: &Diagram) -> Vec<Name> {
    let mut instances = diagram.instances();
    instances.retain(|instance| !survives(diagram, std::slice::from_ref(&instance.id)));
    diagram.names().into_iter().filter(|name| instances.iter().any(|instance| instance.name == *name)).collect()
}

#[cfg(test)]
mod tests {
    use faultline_platform::query_values::parse_builtin;

    use super::*;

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
        assert_eq!(single_points_of_failure(&diagram), [parse_builtin("db")]);
        assert_eq!(single_points_of_failure(&parse_builtin("3 of 3 a 99%")), [parse_builtin("a")]);
    }
}

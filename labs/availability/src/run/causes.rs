//! A common cause as a block in series with its group, whose members keep only their independent part. Pure.
//!
//! That is exact if each cause stops its whole group, and no component is shared.

use faultline_model::reliability::block_diagram::{Block, BlockKind, BlockPath, Name};
use faultline_model::reliability::derivation;
use faultline_model::statistics::probability::Probability;
use faultline_platform::digits::Digits;

use super::working::{WorkingStep, at_least, has_common_cause, k_of_n};
use super::{common_cause, shared_components};
use crate::settings::AvailabilityConfig;

/// The common causes of one redundant group.
#[derive(Debug, Clone, PartialEq)]
pub struct Cause {
    pub group: Block,
    /// The probability that none of them is active.
    pub availability: Probability,
}

/// Returns the causes to draw, or nothing if they are not all in series with their groups.
pub fn causes(config: &AvailabilityConfig) -> Vec<Cause> {
    if !has_common_cause(config) || !shared_components(&config.diagram).is_empty() {
        return Vec::new();
    }

    let is_component = |block: &Block| block.kind() == BlockKind::Component;
    let mut causes = Vec::new();
    let mut n_explained = 0;
    for group in config.diagram.blocks().into_iter().map(|at| at.block) {
        let members: Vec<Probability> = group.drawn_components().iter().map(|name| rated(config, name)).collect();
        // Each component of a replica has a cause of its own.
        let n_per_cause = match group {
            Block::Replicas { n: 2.., of, .. }
                if k_of_n(of).0 == k_of_n(of).1 && of.children().iter().all(is_component) =>
            {
                1
            }
            Block::Replicas { .. } => return Vec::new(),
            Block::Parallel(all) | Block::KOfN { members: all, .. } if all.iter().all(is_component) => members.len(),
            _ => continue,
        };
        let parts = members.chunks(n_per_cause).map(|members| common_cause(config).shared_part(members));
        n_explained += parts.len();
        causes.push(Cause { group: group.clone(), availability: Probability::series(parts) });
    }
    if n_explained == config.diagram.structure().groups.len() { causes } else { Vec::new() }
}

/// Returns whether a common cause links components whose availabilities differ.
pub fn has_unequal_members(config: &AvailabilityConfig) -> bool {
    let structure = config.diagram.structure();
    let down = |instance: usize| rated(config, &structure.instances[instance].name).down;
    structure.groups.iter().any(|group| group.iter().any(|member| down(*member) != down(group[0])))
}

/// Returns a component's availability, whatever the cause of its failures.
pub fn rated(config: &AvailabilityConfig, name: &Name) -> Probability {
    derivation::component(&config.diagram, name, None)
}

/// Returns a component's availability without its common cause, if it has one among these.
pub fn independent_part(config: &AvailabilityConfig, causes: &[Cause], name: &Name) -> Option<Probability> {
    let is_member = causes.iter().any(|cause| cause.group.drawn_components().contains(name));
    is_member.then(|| common_cause(config).independent_part(rated(config, name)))
}

/// Returns a step for each group, innermost first, with its cause as a factor.
pub fn steps(config: &AvailabilityConfig, causes: &[Cause], digits: Digits) -> Vec<WorkingStep> {
    let mut working = Working { config, causes, digits, steps: Vec::new() };
    working.evaluate(config.diagram.root(), BlockPath::default());
    working.steps
}

struct Working<'a> {
    config: &'a AvailabilityConfig,
    causes: &'a [Cause],
    digits: Digits,
    steps: Vec<WorkingStep>,
}

impl Working<'_> {
    fn evaluate(&mut self, block: &Block, path: BlockPath) -> Probability {
        if let Block::Component(name) = block {
            return independent_part(self.config, self.causes, name).unwrap_or_else(|| rated(self.config, name));
        }
        let (k, n) = k_of_n(block);
        let mut members: Vec<Probability> =
            block.children().iter().enumerate().map(|(nth, member)| self.evaluate(member, path.child(nth))).collect();
        members.resize(n, members[0]);
        let mut formula = at_least(k, &members, self.digits);
        let mut value = Probability::at_least(k, &members);
        if let Some(cause) = self.causes.iter().find(|cause| cause.group == *block) {
            formula = format!("({formula}) × {}", (self.digits)(cause.availability));
            value = Probability::series([value, cause.availability]);
        }
        self.steps.push(WorkingStep { path, formula, value });
        value
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;
    use faultline_model::reliability::availability::evaluate;
    use faultline_platform::digits::decimal;

    use super::*;

    fn config(diagram: &str) -> AvailabilityConfig {
        scene::parse(&format!("d={diagram}&beta=5"))
    }

    #[test]
    fn the_blocks_in_series_give_the_exact_result() {
        for diagram in
            ["a 99% | b 90%", "lb 99% > 2 of 3 a 99%", "1 of 2 (a 99% > b 9%)", "(a 9% | b 9%) > c 9% | d 50%"]
        {
            let config = config(diagram);
            let last = steps(&config, &causes(&config), decimal).pop().expect("a step");
            let exact = evaluate(&config.diagram, common_cause(&config)).expect("a small diagram").system;
            assert!((last.value.down / exact.down - 1.0).abs() < 1e-12, "{diagram}");
        }
        let pair = config("a 99% | b 99%");
        assert_eq!(steps(&pair, &causes(&pair), decimal)[0].formula, "(1 − 0.0095²) × 0.9995");
    }

    #[test]
    fn a_cause_that_spares_a_branch_is_not_in_series() {
        assert_eq!(causes(&config("a 99% | b 99% | c 99% > d 99%")), []);
    }
}

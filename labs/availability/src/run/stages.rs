//! A system as a series of stages, each with its factor in the product and its share of the downtime. Pure.

use faultline_model::reliability::availability::evaluate;
use faultline_model::reliability::block_diagram::{Block, BlockPath, Diagram, Name};
use faultline_model::reliability::mission::{Mission, hours};
use faultline_model::statistics::probability::Probability;

use super::causes::{self, causes};
use super::{common_cause, working};
use crate::settings::AvailabilityConfig;
use crate::strings::component_label;

/// The relative difference up to which two unavailabilities count as equal.
pub const TOLERANCE: f64 = 1e-9;
/// Stages whose downtimes differ by less than this share are equally weak.
const TIE: f64 = 1e-3;

/// One of the blocks that the whole system needs.
#[derive(Debug, Clone, PartialEq)]
pub struct Stage {
    pub path: BlockPath,
    pub name: String,
    pub value: Probability,
    /// The part of its unavailability that is due to its common cause.
    pub common: f64,
    /// Its formula, if it is a group and one applies.
    pub formula: Option<String>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Stages {
    pub system: Probability,
    pub all: Vec<Stage>,
    /// A component that is in two stages. Their figures then do not multiply.
    pub shared: Option<Name>,
}

impl Stages {
    pub fn new(config: &AvailabilityConfig, system: Probability) -> Stages {
        let diagram = &config.diagram;
        let causes = causes(config);
        let steps = if causes.is_empty() {
            working::steps(config)
        } else {
            causes::steps(config, &causes, working::digits(config))
        };

        let stage = |(path, block): (BlockPath, &Block)| {
            let value = if path.depth() == 0 { system } else { probability_of(&diagram.sub_diagram(&path)?, config)? };
            // The formulas assume independence, so one is shown only if it gives the exact figure.
            let is_exact = |other: Probability| (other.down - value.down).abs() <= value.down * TOLERANCE;
            let step = steps.iter().find(|step| step.path == path && is_exact(step.value));
            let cause = causes.iter().find(|cause| cause.group == *block);

            Some(Stage {
                path,
                name: stage_name(block),
                value,
                common: cause.map_or(0.0, |cause| cause.availability.down),
                formula: step.map(|step| step.formula.clone()),
            })
        };
        let all = stage_blocks(diagram).into_iter().filter_map(stage).collect();
        Stages { system, all, shared: in_two_stages(diagram) }
    }

    /// Returns the stages that are down the longest, or none if that does not tell them apart.
    pub fn weakest(&self) -> Vec<&Stage> {
        let worst = self.all.iter().map(|stage| stage.value.down).fold(0.0, f64::max);
        let weakest: Vec<&Stage> = self.all.iter().filter(|stage| stage.value.down >= worst * (1.0 - TIE)).collect();
        if weakest.len() == self.all.len() || self.shared.is_some() { Vec::new() } else { weakest }
    }
}

/// Returns the members of a series, or else the whole system as one stage.
pub fn stage_blocks(diagram: &Diagram) -> Vec<(BlockPath, &Block)> {
    let root = BlockPath::default();
    match diagram.root() {
        Block::Series(members) => members.iter().enumerate().map(|(nth, member)| (root.child(nth), member)).collect(),
        whole => vec![(root, whole)],
    }
}

/// Names a block after the common stem of its components, or else after its first one.
pub fn stage_name(block: &Block) -> String {
    fn stem(label: &str) -> &str {
        label.trim_end_matches(|c: char| c.is_ascii_digit()).trim_end()
    }

    if block.as_bridge().is_some() {
        return "bridge".to_owned();
    }
    let labels: Vec<String> = block.drawn_components().iter().map(component_label).collect();
    let has_stem = labels.len() > 1 && labels.iter().all(|label| stem(label) == stem(&labels[0]));
    if has_stem { stem(&labels[0]).to_owned() } else { labels[0].clone() }
}

/// Evaluates a diagram under a configuration's other settings. Returns `None` if it is too large.
pub fn probability_of(diagram: &Diagram, config: &AvailabilityConfig) -> Option<Probability> {
    match config.mission {
        Some(time) => Some(Mission::new(diagram).ok()?.reliability(hours(time))),
        None => Some(evaluate(diagram, common_cause(config)).ok()?.system),
    }
}

fn in_two_stages(diagram: &Diagram) -> Option<Name> {
    let mut seen = Vec::new();
    for (_, block) in stage_blocks(diagram) {
        let names = block.drawn_components();
        if let Some(name) = names.iter().find(|name| seen.contains(*name)) {
            return Some(name.clone());
        }
        seen.extend(names);
    }
    None
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    fn stages(query: &str) -> Stages {
        let config: AvailabilityConfig = scene::parse(query);
        Stages::new(&config, probability_of(&config.diagram, &config).expect("a small diagram"))
    }

    #[test]
    fn the_factors_multiply_to_the_exact_result() {
        for query in [
            "d=lb 99% > 2 of 3 app 90% > (db 80% | db_2 95%)&beta=10",
            "d=a 90% > (b 90% | c 90% | d 90% > e 90%)&beta=5",
            "d=a 90% > (b 90% > db 80% | c 90% > db)",
            "d=bridge (a 90% | b 90% | c 90% | d 90% | e 90%) > standby 2 u mttf 9h",
            "d=2 of 3 a mttf 1000h > standby 2 u mttf 900h&t=200h",
        ] {
            let Stages { system, all, shared } = stages(query);
            let product = Probability::series(all.iter().map(|stage| stage.value));
            assert!(shared.is_none() && (product.down / system.down - 1.0).abs() < 1e-12, "{query}");
        }
    }

    #[test]
    fn dependence_takes_away_the_formula_or_the_product() {
        assert_eq!(stages("d=a 90% > (b 90% > db 80% | c 90% > db)").all[1].formula, None);
        assert!(stages("d=(a 90% | b 90%) > (a | c 90%)").shared.is_some());
    }

    #[test]
    fn equally_weak_stages_are_all_named_unless_there_is_no_other() {
        let weakest = |query| stages(query).weakest().iter().map(|stage| stage.name.clone()).collect::<Vec<_>>();
        assert_eq!(weakest("d=lb 99% > (web1 99% | web2 99%) > db 99%"), ["lb", "db"]);
        assert_eq!(weakest("d=lb 99.9% > (web1 9% | web2 9%)"), ["web"]);
        assert!(weakest("d=web 99% > db 99%").is_empty());
    }
}

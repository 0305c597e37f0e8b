//! Challenge conditions of the availability lab: reach an availability with limited components.

use faultline_model::block_diagram::{Block, Spec};
use faultline_model::decimal::Decimal;
use faultline_model::maths::probability::Probability;

use super::crashes::survives;
use super::run::{AvailabilityRun, shared_components};
use super::settings::AvailabilityConfig;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;

/// Evaluates one condition.
pub fn condition(name: &str, value: &str, config: &AvailabilityConfig, run: &AvailabilityRun) -> Option<Condition> {
    let limit = || value.parse::<Decimal>().ok();
    let probability = || Some(Probability::from_spec(&Spec::percent(limit()?).ok()?));
    let (text, is_met) = match name {
        "availability_min" => {
            let goal = probability()?;
            let system = run.exact.as_ref().map_or(Probability::DOWN, |exact| exact.system);
            (strings::goal_availability(value, strings::hidden_shortfall(system, goal)).into(), system.reaches(goal))
        }
        "components_max" => {
            let max: usize = value.parse().ok()?;
            let n = config.diagram.instances().len();
            (strings::goal_components(max, n), n <= max)
        }
        "component_availability_max" => {
            let best = probability()?;
            let is_met = config
                .diagram
                .specs()
                .values()
                .map(Probability::from_spec)
                .all(|component| component.down >= best.down);
            (strings::goal_component(value).into(), is_met)
        }
        "needs" => {
            let needed: Vec<&str> = value.split(',').map(str::trim).collect();
            let is_met = needed.iter().all(|stem| is_needed(stem, config)) || has_stages(needed.len(), config);
            (strings::goal_needs(&needed).into(), is_met)
        }
        "crashes_survived_min" => {
            let min: usize = value.parse().ok()?;
            (
                strings::goal_crashes(min).into(),
                config.crashed.len() >= min && survives(&config.diagram, &config.crashed),
            )
        }
        "beta_min" => (strings::goal_beta(value).into(), is_at_least(config.beta, limit()?)),
        _ => return None,
    };
    Some(Condition::new(text, is_met))
}

/// Returns whether the system is a series of at least `n` separate stages, whatever their components are called. A
/// single required component has to be named.
fn has_stages(n: usize, config: &AvailabilityConfig) -> bool {
    let is_series = matches!(config.diagram.root(), Block::Series(stages) if stages.len() >= n);
    n > 1 && is_series && shared_components(&config.diagram).is_empty()
}

/// Returns whether there are components with this name prefix, and the system is down when all of them are.
fn is_needed(stem: &str, config: &AvailabilityConfig) -> bool {
    let structure = config.diagram.structure();
    let matches = |name: &str| name.starts_with(stem) || stem == "db" && name.starts_with("database");
    let is_up: Vec<bool> = structure.instances.iter().map(|instance| !matches(instance.name.as_str())).collect();
    is_up.contains(&false) && !structure.is_up(&is_up)
}

/// Compares two decimals exactly.
fn is_at_least(beta: Decimal, least: Decimal) -> bool {
    u128::from(beta.digits()) * least.unit() >= u128::from(least.digits()) * beta.unit()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::settings::setting::Config;
    use crate::platform::query::encode_query;

    fn is_met(name: &str, value: &str, query: &str) -> bool {
        let (config, warnings) = AvailabilityConfig::from_query(&encode_query(query));
        assert_eq!(warnings, Vec::new(), "{query}");
        condition(name, value, &config, &AvailabilityRun::new(&config)).expect("a known condition").is_met
    }

    #[test]
    fn two_needed_components_are_recognised_by_structure_or_by_name() {
        for (diagram, expected) in [
            ("(web 99.9% | spare 99.9%) > (database 99.9% | replica 99.9%)", true),
            ("web_server 99% > database 99% | web_server_2 99% > database_2 99%", true),
            ("web 99% | db 99%", false),
            ("web 99% > db 99% | replica 99%", false),
            ("2 of 6 server 99%", false),
            ("(a 99% | b 99%) > (a | b)", false),
        ] {
            assert_eq!(is_met("needs", "web, db", &format!("d={diagram}")), expected, "{diagram}");
        }
        assert!(!is_met("needs", "cache", "d=web 99% > db 99%"));
    }

    #[test]
    fn a_crash_counts_only_if_the_system_survives_it() {
        assert!(is_met("crashes_survived_min", "1", "d=2 of 3 a 99%&down=a#2"));
        assert!(!is_met("crashes_survived_min", "1", "d=2 of 3 a 99%&down=a#2,a#3"));
        assert!(!is_met("crashes_survived_min", "1", "d=2 of 3 a 99%"));
    }

    #[test]
    fn floating_point_error_does_not_miss_an_exact_target() {
        assert!(is_met("availability_min", "99", "d=a 90% | b 90%"));
        assert!(!is_met("availability_min", "99.0000001", "d=a 90% | b 90%"));
    }

    #[test]
    fn a_miss_that_rounding_hides_shows_its_shortfall() {
        let target = Probability::from_down(1e-4);
        let shortfall = |down| strings::hidden_shortfall(Probability::from_down(down), target);
        assert_eq!(shortfall(1e-4 + 1e-9).as_deref(), Some("31.6 ms a year"));
        assert_eq!([shortfall(1e-4), shortfall(2e-4)], [None, None]);
    }
}

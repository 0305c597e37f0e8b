//! Challenge conditions of the availability lab: reach an availability with limited components.

use faultline_lab_kit::goals::values::{percent, whole};
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::reliability::block_diagram::{Block, Name, NameError, Spec};
use faultline_model::statistics::probability::Probability;
use faultline_platform::format::pluralise;
use faultline_platform::query_values::parse_availability;

use super::crashes::survives;
use super::{AvailabilityRun, shared_components};
use crate::settings::AvailabilityConfig;
use crate::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<AvailabilityConfig, AvailabilityRun> {
    let mut table = Table::<AvailabilityConfig, AvailabilityRun>::default();

    table.bound("availability_min", "99.99", probability, |_, run, min| {
        let system = run.exact.as_ref().map_or(Probability::DOWN, |exact| exact.system);
        let shortfall = strings::hidden_shortfall(system, min.value);
        Condition::new(goal_availability(&min.text, shortfall), system.reaches(min.value))
    });
    table.bound("components_max", "6", whole, |config, _, max| {
        let n = config.diagram.instances().len();
        Condition::new(goal_components(max.value, n), max.admits(n))
    });
    table.bound("component_availability_max", "99.9", probability, |config, _, max| {
        let is_met = config.diagram.specs().values().all(|spec| Probability::from_spec(spec).down >= max.value.down);
        Condition::new(goal_component(&max.text), is_met)
    });
    table.parsed("needs", "web", parse_stems, |config, _, stems| {
        let stems: Vec<&str> = stems.iter().map(String::as_str).collect();
        let is_met = stems.iter().all(|stem| is_needed(stem, config)) || has_stages(stems.len(), config);
        Condition::new(goal_needs(&stems), is_met)
    });
    table.bound("crashes_survived_min", "1", whole, |config, _, min| {
        let is_met = min.admits(config.crashed.len()) && survives(&config.diagram, &config.crashed);
        Condition::new(goal_crashes(min.value), is_met)
    });
    table.bound("beta_min", "5", percent, |config, _, min| {
        Condition::new(goal_beta(&min.text), min.admits(config.beta))
    });
    table
}

/// Describes the `availability_min` condition.
fn goal_availability(percent: &str, shortfall: Option<String>) -> String {
    let missed = shortfall.map(|shortfall| format!(" (missed by {shortfall})")).unwrap_or_default();
    format!("At least {percent}\u{a0}% available{missed}")
}

/// Describes the `components_max` condition, with the current count.
fn goal_components(max: usize, n: usize) -> ConditionText {
    ConditionText::now(format!("At most {max} components"), n)
}

/// Describes the `component_availability_max` condition.
fn goal_component(percent: &str) -> String {
    format!("No component better than {percent}\u{a0}%")
}

/// Describes the `needs` condition.
fn goal_needs(stems: &[&str]) -> String {
    match stems {
        [stem] => format!("A component whose name starts with “{stem}” is needed"),
        _ => format!("Every path needs {}", stems.join(" and ")),
    }
}

/// Describes the `crashes_survived_min` condition.
fn goal_crashes(min: usize) -> String {
    format!("Crash {}, and keep the system up", pluralise(min, "component"))
}

/// Describes the `beta_min` condition.
fn goal_beta(percent: &str) -> String {
    format!("Common cause β of at least {percent}\u{a0}%")
}

fn probability(text: &str) -> Result<Probability, String> {
    let spec = Spec::percent(parse_availability(text)?).map_err(|error| error.to_string())?;
    Ok(Probability::from_spec(&spec))
}

/// Parses the beginnings of components' names, separated by commas.
fn parse_stems(text: &str) -> Result<Vec<String>, String> {
    let stems = text.split(',').map(str::trim);
    // A reserved word is not a name, but a name can start with one.
    if stems.clone().all(|stem| matches!(stem.parse::<Name>(), Ok(_) | Err(NameError::Reserved(_)))) {
        return Ok(stems.map(str::to_owned).collect());
    }
    Err("expected the start of a component’s name".to_owned())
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

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::query::encode_query;

    use super::*;

    fn is_met(name: &str, value: &str, query: &str) -> bool {
        let (config, warnings) = AvailabilityConfig::from_query(&encode_query(query));
        assert_eq!(warnings, Vec::new(), "{query}");
        measures().evaluate(name, value, &config, &AvailabilityRun::new(&config)).expect("a known condition").is_met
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

//! Checks of a lab's search for the shortest run that violates a guarantee.

use std::fmt::Debug;

use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::scenario::SimConfig;
use faultline_model::analysis::checks::Property;
use faultline_model::analysis::counterexample::{Scope, Search, SearchSpec, length};
use faultline_model::job;
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::scenario::write_steps;
use faultline_platform::content::plain;
use faultline_platform::query::encode_query;

/// Searches for a violation of each property under the given settings, and returns the violated properties.
///
/// Asserts that replaying each counterexample from its URL violates the property and has the length that the search
/// reported.
pub fn violated_properties<C: SimConfig, P: Protocol<Replica: Debug>>(
    query: &str,
    spec: fn(&C, Property) -> SearchSpec<P>,
    experiment: fn(&C) -> Experiment,
) -> Vec<Property> {
    let config = C::from_query(&encode_query(query)).0;
    let properties: Vec<Property> = experiment(&config).verdicts().iter().map(|verdict| verdict.property).collect();
    let is_violated = |property: &Property| {
        let Some(found) = job::run(Search::new(spec(&config, *property))).found else { return false };
        let mut config = config.without_playhead();
        let reported_length = found.length();
        config.scenario_mut().steps = found.steps;
        let replay_query = config.to_query();
        let experiment = experiment(&C::from_query(&replay_query).0);
        assert!(experiment.violates(*property), "{property}: {replay_query}");
        assert_eq!(length(&*experiment.recording), reported_length, "{property}: {replay_query}");
        true
    };
    properties.into_iter().filter(is_violated).collect()
}

/// Identifies the cards whose evidence is a shortest counterexample.
const SHORTEST_RUN_PROMPT: &str = "What is the least that must happen";

/// Asserts that the evidence of each such card is exactly the run that the search finds. `cards` lists their ids
/// and properties.
pub fn check_shortest_run_cards<C: SimConfig, P: Protocol<Replica: Debug>>(
    cards: &[(&str, Property)],
    spec: fn(&C, Property) -> SearchSpec<P>,
) {
    let catalog = crate::content::catalog();
    let lab_cards = catalog.cards().filter_map(|(_, card)| Some((card, card.evidence.as_ref()?)));
    let lab_cards =
        lab_cards.filter(|(card, run)| run.lab == C::LAB && plain(&card.prompt).contains(SHORTEST_RUN_PROMPT));
    let mut checked = Vec::new();
    for (card, run) in lab_cards {
        let named = cards.iter().find(|(id, _)| *id == card.id);
        let (id, property) = named.unwrap_or_else(|| panic!("`{}` has no property in this list", card.id));
        let config = C::from_query(&encode_query(&run.scenario)).0;
        // Like the page, try shorter runs first.
        let found = (2..=3).find_map(|n_steps| {
            let spec = spec(&config, *property);
            let scope = Scope { n_steps, ..spec.scope };
            job::run(Search::new(SearchSpec { scope, ..spec })).found.map(|found| found.steps)
        });
        assert_eq!(write_steps(&found.unwrap_or_default()), write_steps(&config.scenario().steps), "{id}");
        checked.push(*id);
    }
    assert_eq!(checked, cards.iter().map(|(id, _)| *id).collect::<Vec<_>>());
}

//! Challenge conditions of the logical clocks lab.

use faultline_model::logical_time::{DeliveryOrder, Diagram, Relation};

use super::settings::{ClocksConfig, View};
use super::strings;
use super::view_model::Scene;
use crate::content;
use crate::lab_kit::guide::challenges::Condition;
use crate::lab_kit::settings::setting::Config;
use crate::platform::query::encode_query;
use crate::ui::format::join_words;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &ClocksConfig) -> Option<Condition> {
    let scene = Scene::new(config, true);
    let (diagram, words): (_, Vec<&str>) = (scene.diagram, value.split(' ').collect());
    let process = |name: &str| (0..diagram.processes().len()).find(|it| diagram.process_name(*it) == name);
    let first = |name: &str| scene.stamps.get(diagram.lane(process(name)?).next()?);
    let last = |name: &str| scene.stamps.get(diagram.lane(process(name)?).next_back()?);
    let (text, is_met) = match (name, &words[..]) {
        ("happens_before", [a, b]) => (
            format!("{a}’s first event happens before {b}’s last"),
            first(a).zip(last(b)).is_some_and(|(a, b)| a.relation_to(b) == Relation::Before),
        ),
        ("no_message", [a, b]) => {
            let joins = |ends: &[usize; 2]| {
                ends.iter().all(|event| [process(a), process(b)].contains(&Some(diagram.events()[*event].process)))
            };
            (format!("No message goes between {a} and {b}"), !diagram.arrows().iter().any(joins))
        }
        ("concurrent", [a, b]) => (
            format!("The last events of {a} and {b} are concurrent"),
            last(a).zip(last(b)).is_some_and(|(a, b)| a.relation_to(b) == Relation::Concurrent),
        ),
        ("lamport_gap", [a, b, gap]) => {
            let gap: u32 = gap.parse().ok()?;
            let is_met = last(a).zip(last(b)).is_some_and(|(a, b)| a.lamport + gap == b.lamport);
            (format!("{a}’s last Lamport timestamp is {gap} less than {b}’s"), is_met)
        }
        ("vector", _) => {
            let vector: Vec<u32> = words.iter().map(|entry| entry.parse().ok()).collect::<Option<_>>()?;
            (
                format!("An event has the timestamp {}", strings::vector(&vector)),
                scene.stamps.iter().any(|it| it.vector == vector),
            )
        }
        ("consistent_cut", ["yes"]) => {
            ("The cut is consistent".to_owned(), config.view == View::Cut && scene.crossings.is_consistent())
        }
        ("in_transit", _) => {
            let is_moving =
                |message: &&str| scene.crossings.in_transit.iter().any(|event| scene.message(*event) == *message);
            let names: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
            (format!("{} are in transit", join_words(&names, "and")), words.iter().all(is_moving))
        }
        ("order", ["fifo"]) => ("Messages are delivered in FIFO order".to_owned(), config.order == DeliveryOrder::Fifo),
        ("causal_but_not_total", ["yes"]) => (
            "Under causal order, two processes deliver in different orders".to_owned(),
            config.order == DeliveryOrder::Causal && scene.run.as_ref().is_some_and(|run| run.against_total.is_some()),
        ),
        ("only_times" | "only_cut", [id]) => {
            let challenge = content::exercises(super::LAB.id).challenge(id)?;
            let start = ClocksConfig::from_query(&encode_query(&challenge.scene.query)).0;
            match name {
                "only_cut" => ("Only the cut has changed".to_owned(), diagram == &**start.diagram()),
                _ => ("Events have only moved along their lines".to_owned(), is_reordering(start.diagram(), diagram)),
            }
        }
        _ => return None,
    };
    Some(Condition::new(text, is_met))
}

/// Returns whether each process has the same events in both diagrams, at whatever ticks.
fn is_reordering(a: &Diagram, b: &Diagram) -> bool {
    let is_as_frequent = |event: &faultline_model::logical_time::Event| {
        let count = |diagram: &Diagram| {
            diagram
                .events()
                .iter()
                .filter(|it| (it.process, it.kind, &it.message) == (event.process, event.kind, &event.message))
                .count()
        };
        count(a) == count(b)
    };
    a.events().iter().chain(b.events()).all(is_as_frequent)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortcut_fails_the_restriction() {
        let is_met = |name, value, query: &str| {
            condition(name, value, &ClocksConfig::from_query(&encode_query(query)).0).unwrap().is_met
        };
        let direct = "d=A: send(m1)@2;B:;C: recv(m1)@5";
        assert!(is_met("happens_before", "A C", direct));
        assert!(!is_met("no_message", "A C", direct));
        assert!(!is_met("only_times", "far-apart-yet-concurrent", direct));
        assert!(!is_met("only_cut", "two-in-transit", direct));
    }
}

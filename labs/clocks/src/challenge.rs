//! Challenge conditions of the logical clocks lab.

use faultline_lab_kit::goals::values::{challenge_start, whole};
use faultline_lab_kit::goals::{Condition, Table};
use faultline_model::topics::logical_time::{
    DeliveryOrder, Diagram, Event, Relation, Timestamp, is_message_name, is_process_name,
};
use faultline_platform::format::join_words;

use super::settings::{ClocksConfig, ClocksView};
use super::strings;
use super::view_model::DiagramScene;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<ClocksConfig> {
    let mut table = Table::<ClocksConfig>::default();
    add_causality_measures(&mut table);
    add_cut_measures(&mut table);
    add_broadcast_measures(&mut table);
    add_edit_limits(&mut table);
    table
}

fn add_causality_measures(table: &mut Table<ClocksConfig>) {
    table.parsed("happens_before", "A C", parse_processes, |config, _, [a, b]| {
        let scene = DiagramScene::with_results(config);
        let stamps = first_stamp(&scene, &a).zip(last_stamp(&scene, &b));
        let is_met = stamps.is_some_and(|(a, b)| a.relation_to(b) == Relation::Before);
        Condition::new(format!("{a}’s first event happens before {b}’s last"), is_met)
    });
    table.parsed("no_message", "A C", parse_processes, |config, _, [a, b]| {
        let is_met = !has_message_between(DiagramScene::with_results(config).diagram, &a, &b);
        Condition::new(format!("No message goes between {a} and {b}"), is_met)
    });
    table.parsed("concurrent", "A C", parse_processes, |config, _, [a, b]| {
        let scene = DiagramScene::with_results(config);
        let stamps = last_stamp(&scene, &a).zip(last_stamp(&scene, &b));
        let is_met = stamps.is_some_and(|(a, b)| a.relation_to(b) == Relation::Concurrent);
        Condition::new(format!("The last events of {a} and {b} are concurrent"), is_met)
    });
    table.parsed("lamport_gap", "A C 4", parse_gap, |config, _, ([a, b], gap)| {
        let scene = DiagramScene::with_results(config);
        let stamps = last_stamp(&scene, &a).zip(last_stamp(&scene, &b));
        let is_met = stamps.is_some_and(|(a, b)| b.lamport.checked_sub(a.lamport) == Some(gap));
        Condition::new(format!("{a}’s last Lamport timestamp is {gap} less than {b}’s"), is_met)
    });
    table.parsed("vector", "2 3 2", parse_vector, |config, _, vector| {
        let is_met = DiagramScene::with_results(config).stamps.iter().any(|stamp| stamp.vector == vector);
        Condition::new(format!("An event has the timestamp {}", strings::vector(&vector)), is_met)
    });
}

fn add_cut_measures(table: &mut Table<ClocksConfig>) {
    table.flag("consistent_cut", "yes", |config, _| {
        let is_met = config.view == ClocksView::Cut && DiagramScene::with_results(config).crossings.is_consistent();
        Condition::new("The cut is consistent", is_met)
    });
    table.parsed("in_transit", "m3 m4", parse_messages, |config, _, messages| {
        let scene = DiagramScene::with_results(config);
        let in_transit = &scene.crossings.in_transit;
        let is_met = messages.iter().all(|name| in_transit.iter().any(|event| scene.message(*event) == name.as_str()));
        Condition::new(format!("{} are in transit", join_words(&messages, "and")), is_met)
    });
}

fn add_broadcast_measures(table: &mut Table<ClocksConfig>) {
    table.flag("order", "fifo", |config, _| {
        Condition::new("Messages are delivered in FIFO order", config.order == DeliveryOrder::Fifo)
    });
    table.flag("causal_but_not_total", "yes", |config, _| {
        let differs = DiagramScene::with_results(config).run.as_ref().is_some_and(|run| run.against_total.is_some());
        let is_met = config.order == DeliveryOrder::Causal && differs;
        Condition::new("Under causal order, two processes deliver in different orders", is_met)
    });
}

/// Adds the measures that limit how the diagram may differ from a challenge's start.
fn add_edit_limits(table: &mut Table<ClocksConfig>) {
    table.parsed("only_times", "far-apart-yet-concurrent", challenge_start::<ClocksConfig>, |config, _, start| {
        let is_met = is_reordering(start.diagram(), DiagramScene::with_results(config).diagram);
        Condition::new("Events have only moved along their lines", is_met)
    });
    table.parsed("only_cut", "two-in-transit", challenge_start::<ClocksConfig>, |config, _, start| {
        Condition::new("Only the cut has changed", DiagramScene::with_results(config).diagram == &**start.diagram())
    });
}

/// Parses the names of two processes. The diagram may lack them, because the student can add them.
fn parse_processes(text: &str) -> Result<[String; 2], String> {
    match text.split_once(' ') {
        Some((a, b)) if is_process_name(a) && is_process_name(b) && !b.contains(' ') => Ok([a.into(), b.into()]),
        _ => Err("expected the names of two processes".to_owned()),
    }
}

fn parse_gap(text: &str) -> Result<([String; 2], u32), String> {
    let (processes, gap) = text.rsplit_once(' ').unwrap_or_default();
    let parsed = parse_processes(processes).ok().zip(gap.parse().ok());
    parsed.ok_or_else(|| "expected the names of two processes and a whole number".to_owned())
}

fn parse_vector(text: &str) -> Result<Vec<u32>, String> {
    let entries: Result<Vec<u32>, String> = text.split(' ').map(whole).collect();
    entries.map_err(|_| "expected a whole number for each process".to_owned())
}

fn parse_messages(text: &str) -> Result<Vec<String>, String> {
    if !text.split(' ').all(is_message_name) {
        return Err("expected the names of messages".to_owned());
    }
    Ok(text.split(' ').map(str::to_owned).collect())
}

fn process(diagram: &Diagram, name: &str) -> Option<usize> {
    (0..diagram.processes().len()).find(|process| diagram.process_name(*process) == name)
}

fn first_stamp<'a>(scene: &'a DiagramScene, name: &str) -> Option<&'a Timestamp> {
    scene.stamps.get(scene.diagram.lane(process(scene.diagram, name)?).next()?)
}

fn last_stamp<'a>(scene: &'a DiagramScene, name: &str) -> Option<&'a Timestamp> {
    scene.stamps.get(scene.diagram.lane(process(scene.diagram, name)?).next_back()?)
}

fn has_message_between(diagram: &Diagram, a: &str, b: &str) -> bool {
    let pair = [process(diagram, a), process(diagram, b)];
    diagram.arrows().iter().any(|ends| ends.iter().all(|event| pair.contains(&Some(diagram.events()[*event].process))))
}

/// Returns whether each process has the same events in both diagrams, at whatever ticks.
fn is_reordering(a: &Diagram, b: &Diagram) -> bool {
    a.events().iter().chain(b.events()).all(|event| count_alike(a, event) == count_alike(b, event))
}

/// Counts the events that have the process, kind and message of `event`.
fn count_alike(diagram: &Diagram, event: &Event) -> usize {
    let is_alike = |it: &&Event| (it.process, it.kind, &it.message) == (event.process, event.kind, &event.message);
    diagram.events().iter().filter(is_alike).count()
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::query::encode_query;

    use super::*;

    #[test]
    fn a_shortcut_fails_the_restriction() {
        let is_met = |name, value, query: &str| {
            measures().evaluate(name, value, &ClocksConfig::from_query(&encode_query(query)).0, &()).unwrap().is_met
        };
        let direct = "d=A: send(m1)@2;B:;C: recv(m1)@5";
        assert!(is_met("happens_before", "A C", direct));
        assert!(!is_met("no_message", "A C", direct));
        assert!(!is_met("only_times", "far-apart-yet-concurrent", direct));
        assert!(!is_met("only_cut", "two-in-transit", direct));
    }
}

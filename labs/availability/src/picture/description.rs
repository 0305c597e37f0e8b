//! The block diagram in plain sentences, and what an edit has done to it. Pure.
//!
//! Nested groups are numbered and get a sentence each, because a listener cannot hear brackets.

use faultline_model::reliability::availability::evaluate;
use faultline_model::reliability::block_diagram::{Block, BlockPath, Diagram, Name, Rating};
use faultline_model::reliability::mission::{Mission, hours};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::tick::Period;
use faultline_platform::digits::in_hours;
use faultline_platform::format::{self, capitalised, counted, join_words};

use crate::run::causes::causes;
use crate::run::crashes::{instance_ids, is_single_point_of_failure, survives};
use crate::run::working::{WorkingStep, dependence, steps};
use crate::run::{common_cause, shared_components};
use crate::settings::AvailabilityConfig;
use crate::strings;
use crate::strings::component_label;

/// Describes the structure, each component's figure and the crashes, without anything that follows from them.
pub fn describe_diagram(config: &AvailabilityConfig) -> String {
    diagram_sentences(config, &[]).join(" ")
}

/// Describes the lab's picture. `system` is the result, or `None` while it is hidden.
pub fn describe_scene(config: &AvailabilityConfig, system: Option<Probability>) -> String {
    let Some(system) = system else { return describe_diagram(config) };
    let diagram = &config.diagram;
    // With a shared component or a common cause, a group has no figure of its own.
    let working = if dependence(config).is_none() { steps(config) } else { Vec::new() };
    let mut sentences = diagram_sentences(config, &working);

    let mut weak_points = diagram.names();
    weak_points.retain(|name| is_single_point_of_failure(diagram, name));
    match weak_points.len() {
        0 => {}
        1 => sentences.push(format!("The single point of failure is {}.", listed(&weak_points))),
        _ => sentences.push(format!("The single points of failure are {}.", listed(&weak_points))),
    }

    if !config.crashed.is_empty() {
        let state = if survives(diagram, &config.crashed) { "still works" } else { "is down" };
        sentences.push(format!("The system {state}."));
    }
    sentences.push(format!("The system’s {} is {}.", strings::measure(config), format::probability(system)));
    sentences.extend(downtime(config, system));
    sentences.join(" ")
}

fn diagram_sentences(config: &AvailabilityConfig, working: &[WorkingStep]) -> Vec<String> {
    let mut outline = Outline { config, groups: vec![(BlockPath::default(), config.diagram.root())] };
    let mut sentences = Vec::new();
    let mut number = 0;
    while let Some((path, group)) = outline.groups.get(number).cloned() {
        let subject = if number == 0 { "The system".to_owned() } else { format!("Group {number}") };
        sentences.push(format!("{subject} {}.", outline.predicate(&path, group)));
        if let Some(step) = working.iter().find(|step| number > 0 && step.path == path) {
            sentences.push(format!("Its {} is {}.", strings::measure(config), format::probability(step.value)));
        }
        number += 1;
    }

    for (name, n_places) in shared_components(&config.diagram) {
        sentences.push(format!("The same {} is used in {n_places} places.", strings::instance_label(&name)));
    }
    for cause in causes(config) {
        let members = listed(&cause.group.drawn_components());
        let availability = format::probability(cause.availability);
        sentences.push(format!("A common cause ({availability}) is in series with the group of {members}."));
    }
    sentences.extend((!config.crashed.is_empty()).then(|| strings::crashes_so_far(config)));
    sentences
}

/// The groups that have been mentioned so far. A group's index is its number, and the whole system comes first.
struct Outline<'a> {
    config: &'a AvailabilityConfig,
    groups: Vec<(BlockPath, &'a Block)>,
}

impl<'a> Outline<'a> {
    /// Says how a group arranges its members.
    fn predicate(&mut self, path: &BlockPath, group: &'a Block) -> String {
        if let Some((name, n)) = self.config.diagram.as_standby(group) {
            return format!("has {n} units of {} in cold standby", self.component(name));
        }
        if let Some(members) = group.as_bridge() {
            let [a, b, c, d, middle] = members.map(|name| self.component(&name));
            return format!(
                "is a bridge. One line has {a} and {c}. The other has {b} and {d}. Between them is {middle}"
            );
        }
        let members: Vec<String> =
            group.children().iter().enumerate().map(|(nth, member)| self.mention(path.child(nth), member)).collect();
        let n = members.len();
        let members = join_words(&members, "and");
        match group {
            Block::Component(name) => format!("is one component, {}", self.component(name)),
            Block::Series(_) => format!("has {n} blocks in series: {members}"),
            Block::Parallel(_) => format!("has {n} blocks in parallel: {members}"),
            Block::KOfN { k, .. } => format!("needs {k} of {n} blocks: {members}"),
            Block::Replicas { k, n, .. } => format!("needs {k} of {n} replicas of {members}"),
        }
    }

    /// Names a member, and numbers it if it is a group.
    fn mention(&mut self, path: BlockPath, member: &'a Block) -> String {
        if let Block::Component(name) = member {
            return self.component(name);
        }
        self.groups.push((path, member));
        format!("group {}", self.groups.len() - 1)
    }

    fn component(&self, name: &Name) -> String {
        format!("{} ({})", component_label(name), rating_in_words(self.config, name))
    }
}

/// Formats a component's rating without symbols.
fn rating_in_words(config: &AvailabilityConfig, name: &Name) -> String {
    match (strings::entered_spec(config, name), config.diagram.rating(name)) {
        (Some(spec), _) => strings::spec_long(spec),
        (_, Some(Rating::Rate { failures, per, .. })) => {
            format!("failure rate {failures} per {}", per.map_or("hour", Period::word))
        }
        _ => strings::box_value(config, name),
    }
}

/// Lists components by their names.
pub fn listed(names: &[Name]) -> String {
    join_words(&names.iter().map(component_label).collect::<Vec<_>>(), "and")
}

/// States the downtime, which a mission without repair does not have.
fn downtime(config: &AvailabilityConfig, system: Probability) -> Option<String> {
    let period = if config.calendar == Calendar::Average { "a year" } else { "in 30 days" };
    let span = strings::headline_downtime(system, config.calendar);
    config.mission.is_none().then(|| format!("Downtime is {span} {period}."))
}

/// Says what has changed since the scene was `before`, and what results. It may link glossary terms.
pub fn describe_edit(before: &AvailabilityConfig, config: &AvailabilityConfig) -> String {
    if config.has_measure_of(before) {
        describe_new_diagram(&before.diagram, config)
    } else {
        describe_new_measure(config)
    }
}

/// Names the new measure. It has no "rose" or "fell", because an availability and a reliability cannot be compared.
fn describe_new_measure(config: &AvailabilityConfig) -> String {
    let change = match config.mission {
        Some(_) => "Without repair, the measure is [reliability](term:reliability), not availability.",
        None => "With repair, the measure is [availability](term:availability), not reliability.",
    };
    let Some(system) = result(&config.diagram, config) else { return change.to_owned() };

    let figure = format::probability(system);
    match config.mission {
        Some(time) if config.depends_on_time() => format!("{change} It is {figure} at {}.", in_hours(hours(time))),
        _ => format!("{change} It is {figure}."),
    }
}

fn describe_new_diagram(before: &Diagram, config: &AvailabilityConfig) -> String {
    let mut sentences = changes(before, &config.diagram);
    if let Some((old, new)) = result(before, config).zip(result(&config.diagram, config)) {
        let measure = capitalised(strings::measure(config).to_owned());
        let [from, to] = [old, new].map(format::probability);
        sentences.push(if from == to {
            format!("{measure} is still {to}.")
        } else if new.down < old.down {
            format!("{measure} rose from {from} to {to}.")
        } else {
            format!("{measure} fell from {from} to {to}.")
        });
        sentences.extend(downtime(config, new));
    }
    sentences.join(" ")
}

/// Evaluates a diagram under a configuration's other settings. Returns `None` if it is too large.
fn result(diagram: &Diagram, config: &AvailabilityConfig) -> Option<Probability> {
    match config.mission {
        Some(time) => Some(Mission::new(diagram).ok()?.reliability(hours(time))),
        None => Some(evaluate(diagram, common_cause(config)).ok()?.system),
    }
}

fn changes(before: &Diagram, after: &Diagram) -> Vec<String> {
    let mut sentences = Vec::new();
    match (&only_in(before, after)[..], &only_in(after, before)[..]) {
        ([], []) => {}
        ([], [added]) => sentences.push(format!("Added {}{}.", component_label(added), placement(after, added))),
        ([], added) => sentences.push(format!("Added {}.", listed(added))),
        (removed, []) => sentences.push(format!("Removed {}.", listed(removed))),
        (removed, added) => sentences.push(format!("Replaced {} with {}.", listed(removed), listed(added))),
    }

    for name in after.names() {
        let [old, new] = [before, after].map(|diagram| instance_ids(diagram, &name).len());
        if old > 0 && old != new {
            let verb = if new > old { "Added" } else { "Removed" };
            let replicas = counted(old.abs_diff(new) as u64, "replica", "replicas");
            sentences.push(format!("{verb} {replicas} of {}.", component_label(&name)));
        }
    }

    if sentences.is_empty() {
        sentences.push("Changed how the blocks are arranged.".to_owned());
    }
    sentences
}

/// Returns the components that `one` has and `other` lacks.
fn only_in(one: &Diagram, other: &Diagram) -> Vec<Name> {
    one.names().into_iter().filter(|name| !other.names().contains(name)).collect()
}

/// Continues a sentence with how a component is joined to its neighbours.
fn placement(diagram: &Diagram, name: &Name) -> &'static str {
    let component = Block::Component(name.clone());
    match diagram.blocks().into_iter().map(|at| at.block).find(|group| group.children().contains(&component)) {
        Some(Block::Series(_)) => " [in series](term:series)",
        Some(Block::Parallel(_)) => " [in parallel](term:parallel)",
        _ => " to the group",
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;
    use faultline_platform::content::strip_terms;

    use super::*;

    fn config(diagram: &str) -> AvailabilityConfig {
        scene::parse(&format!("d={diagram}"))
    }

    #[test]
    fn each_nested_group_has_a_number_and_a_sentence() {
        let text = describe_diagram(&config("lb 99.9% > 2 of 3 app 99% > (db 90% | (a 95% > b 95%))"));
        assert_eq!(
            text.replace('\u{a0}', " "),
            "The system has 3 blocks in series: lb (99.9 %), group 1 and group 2. \
             Group 1 needs 2 of 3 replicas of app (99 %). \
             Group 2 has 2 blocks in parallel: db (90 %) and group 3. \
             Group 3 has 2 blocks in series: a (95 %) and b (95 %)."
        );
    }

    #[test]
    fn a_bridge_is_described_by_its_two_lines() {
        let text = describe_diagram(&config("bridge (a 90% | b 90% | c 90% | d 90% | e 80%)"));
        assert_eq!(
            text.replace('\u{a0}', " "),
            "The system is a bridge. One line has a (90 %) and c (90 %). The other has b (90 %) and d (90 %). \
             Between them is e (80 %)."
        );
    }

    #[test]
    fn a_new_measure_is_not_compared_with_the_old_one() {
        let repaired = config("(web 99% | web_2 99%) > db 99%&mttr=6h");
        let stays_down = config("(web 99% mttr 6h | web_2 99% mttr 6h) > db 99% mttr 6h&mttr=6h&t=100h");
        let told = |before, after| strip_terms(&describe_edit(before, after)).replace('\u{a0}', " ");

        assert_eq!(
            told(&repaired, &stays_down),
            "Without repair, the measure is reliability, not availability. It is 82.48 % at 100 h."
        );
        assert_eq!(
            told(&stays_down, &repaired),
            "With repair, the measure is availability, not reliability. It is 98.99 %."
        );
    }

    #[test]
    fn an_edit_is_told_with_its_effect() {
        for (before, after, expected) in [
            (
                "web 99% > db 99%",
                "web 99% > (db 99% | db_2 99%)",
                "Added db 2 in parallel. Availability rose from 98.01 % to 98.99 %. Downtime is 3 d 16 h a year.",
            ),
            ("a 90%", "a 90% > b 90%", "Added b in series. Availability fell from 90 % to 81 %."),
            ("a 90% | b 90%", "a 90%", "Removed b. Availability fell from 99 % to 90 %."),
            ("a 90%", "1 of 2 a 90%", "Added 1 replica of a. Availability rose from 90 % to 99 %."),
            ("a 90% > b 90%", "b 90% > a 90%", "Changed how the blocks are arranged. Availability is still 81 %."),
        ] {
            let text = strip_terms(&describe_edit(&config(before), &config(after))).replace('\u{a0}', " ");
            assert!(text.starts_with(expected), "{text}");
        }
    }
}

//! The block diagram in plain sentences. Pure.
//!
//! Nested groups are numbered and get a sentence each, because a listener cannot hear brackets.

use faultline_model::reliability::block_diagram::{Block, BlockPath, Name, Rating};
use faultline_model::units::tick::Period;
use faultline_platform::format::{self, join_words};

use crate::run::causes::causes;
use crate::run::crashes::{single_points_of_failure, survives};
use crate::run::shared_components;
use crate::run::stages::Stages;
use crate::run::working::{WorkingStep, dependence, steps};
use crate::settings::AvailabilityConfig;
use crate::strings::{self, component_label, figures, join_names};

/// Describes the structure, each component's figure and the crashes, without anything that follows from them.
pub fn describe_diagram(config: &AvailabilityConfig) -> String {
    diagram_sentences(config, &[]).join(" ")
}

/// Describes the lab's picture. `stages` has the result, or is `None` while that is hidden.
pub fn describe_scene(config: &AvailabilityConfig, stages: Option<&Stages>) -> String {
    let Some(stages) = stages else { return describe_diagram(config) };
    let diagram = &config.diagram;
    // With a shared component or a common cause, a group has no figure of its own.
    let working = if dependence(config).is_none() { steps(config) } else { Vec::new() };
    let mut sentences = diagram_sentences(config, &working);

    let weak_points = single_points_of_failure(diagram);
    match weak_points.len() {
        0 => {}
        1 => sentences.push(format!("The single point of failure is {}.", join_names(&weak_points))),
        _ => sentences.push(format!("The single points of failure are {}.", join_names(&weak_points))),
    }

    if !config.crashed.is_empty() {
        let state = if survives(diagram, &config.crashed) { "still works" } else { "is down" };
        sentences.push(format!("The system {state}."));
    }
    sentences.push(format!(
        "The system’s {} is {}.",
        strings::measure(config),
        figures::percent(config, stages.system)
    ));
    if config.mission.is_none() {
        sentences.extend(downtime_sentences(config, stages));
    }
    sentences.join(" ")
}

fn downtime_sentences(config: &AvailabilityConfig, stages: &Stages) -> Vec<String> {
    let period = figures::period(config);
    let weakest = stages.weakest().into_iter().map(|stage| {
        let downtime = figures::rounded_downtime(config, stage.value.down);
        format!("The {} stage is down the longest, for {downtime} {period}.", stage.name)
    });
    [format!("Downtime is {} {period}.", figures::downtime(config, stages.system))].into_iter().chain(weakest).collect()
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
        let members = join_names(&cause.group.drawn_components());
        sentences.push(format!("A common cause is in series with the group of {members}."));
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

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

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
}

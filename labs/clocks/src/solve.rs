//! The lab's sheet of Solve: the timestamps of a diagram's events, and the order of two of them.

use faultline_lab_kit::solve::tab::Offer;
use faultline_lab_kit::solve::versions::VERSIONS;
use faultline_model::topics::logical_time::{Diagram, EventKind, Relation, Timestamp};
use faultline_platform::query::{self, truncate};
use faultline_study::problem::lists::ItemList;
use faultline_study::problem::{Equation, Figure};
use faultline_study::solve::{
    Answer, Exercise, FieldError, Find, Form, Given, Givens, Inputs, Refusal, Run, Solution, Solved,
};
use yew::prelude::*;

use super::settings::{ClocksConfig, ClocksView, Stamp};
use super::strings::vector;
use super::svg;
use super::view_model::{DiagramScene, Geometry};

const SYMBOLS: &[(&str, &str)] = &[("local event", " local"), ("send", " send(m3)"), ("receive", " recv(m3)")];

static EVENTS: Given = Given::lines(
    "d",
    "Events in order, one process to a line",
    "P1: a b=send(m1) c\nP2: d e=recv(m1) f=send(m2)\nP3: g h=recv(m2)",
)
.with_symbols(SYMBOLS);
static FIRST: Given = Given::choice("first", "One event", event_options);
static SECOND: Given =
    Given::choice("second", "Another event", |inputs| event_options(inputs).into_iter().rev().collect());

static BY_EVENTS: &[Form] = &[Form::only(&[&[&EVENTS]])];

static FIND_TIMESTAMPS: Find = Find::new("timestamps", BY_EVENTS, timestamps);
static FIND_ORDER: Find = Find::new("order", BY_EVENTS, order).needs(&[&[&FIRST, &SECOND]]);

pub static CLOCKS: Exercise = Exercise { id: "clocks", finds: &[&FIND_TIMESTAMPS, &FIND_ORDER, &VERSIONS] };

/// Returns what the lab's Working tab offers. Broadcasts have no timestamps.
pub fn offer(config: &ClocksConfig) -> Option<Offer> {
    let has_timestamps = config.view != ClocksView::Broadcast && !config.messages.events().is_empty();
    has_timestamps
        .then(|| Offer::new(&CLOCKS, &FIND_TIMESTAMPS, Inputs::default().with(&EVENTS, config.messages.to_text("\n"))))
}

fn parse(text: &str) -> Result<Diagram, Refusal> {
    let diagram: Diagram = text.parse()?;
    if diagram.is_broadcast() {
        return Err("this sheet has no broadcasts; write a `send` for each receiver".into());
    }
    if diagram.events().is_empty() {
        Err("expected events, such as `P: send(m) ; Q: recv(m)`".into())
    } else {
        Ok(diagram)
    }
}

fn event_options(inputs: &Inputs) -> Vec<(String, String)> {
    let Ok(diagram) = parse(&inputs.text(&EVENTS)) else { return Vec::new() };
    (0..diagram.events().len()).map(|event| (diagram.name(event), diagram.name(event))).collect()
}

fn read_diagram(givens: &Givens) -> Result<Diagram, FieldError> {
    let diagram = givens.read(&EVENTS, parse)?;
    let lane = |process: usize| {
        let names: Vec<String> = diagram.lane(process).map(|event| diagram.name(event)).collect();
        format!(
            "{} has {}",
            diagram.process_name(process),
            if names.is_empty() { "no events".to_owned() } else { names.join(", ") }
        )
    };
    let messages = diagram
        .arrows()
        .into_iter()
        .map(|[send, receive]| format!("{} sends to {}", diagram.name(send), diagram.name(receive)));
    givens.read_as(&EVENTS, (0..diagram.processes().len()).map(lane).chain(messages).collect::<Vec<_>>().join("; "));
    Ok(diagram)
}

/// A diagram with its timestamps.
pub struct Stamped<'a> {
    diagram: &'a Diagram,
    stamps: Vec<Timestamp>,
}

impl Stamped<'_> {
    pub fn new(diagram: &Diagram) -> Stamped<'_> {
        Stamped { diagram, stamps: diagram.timestamps() }
    }

    /// Returns the timestamp of the previous event on the same process, if there is one.
    fn previous(&self, event: usize) -> Option<&Timestamp> {
        let first = self.diagram.lane(self.diagram.events()[event].process).start;
        (event > first).then(|| &self.stamps[event - 1])
    }

    /// Returns the timestamp that an event's message carries, if it receives one.
    fn received(&self, event: usize) -> Option<&Timestamp> {
        let own = &self.diagram.events()[event];
        let origin = self.diagram.origin(&own.message).filter(|_| own.kind == EventKind::Receive)?;
        Some(&self.stamps[origin])
    }

    /// Lists the events that are one of `targets` or happen before one, causes first. Without targets, it lists all.
    fn leading_to(&self, targets: &[usize]) -> Vec<usize> {
        let leads_to = |event: usize, target: usize| {
            event == target || self.stamps[event].relation_to(&self.stamps[target]) == Relation::Before
        };
        let is_needed = |event: &usize| targets.is_empty() || targets.iter().any(|target| leads_to(*event, *target));
        self.diagram.in_time_order().filter(is_needed).collect()
    }

    /// Works out the Lamport timestamps that lead to `targets`.
    pub fn lamport_step(&self, targets: &[usize]) -> Equation {
        let row = |event: usize| {
            let own = self.previous(event).map_or(0, |stamp| stamp.lamport);
            let start =
                self.received(event).map_or(own.to_string(), |message| format!("max({own}, {})", message.lamport));
            vec![self.diagram.name(event), format!("{start} + 1 = {}", self.stamps[event].lamport)]
        };
        let rule = "Every event adds 1. A receive first takes the larger of its own counter and the message’s.";
        Equation::tabulated("Lamport timestamps", rule, self.leading_to(targets).into_iter().map(row).collect())
    }

    /// Works out the vector timestamps that lead to `targets`.
    pub fn vector_step(&self, targets: &[usize]) -> Equation {
        let n_processes = self.diagram.processes().len();
        let row = |event: usize| {
            let own = vector(self.previous(event).map_or(&vec![0; n_processes], |stamp| &stamp.vector));
            let start =
                self.received(event).map_or(own.clone(), |message| format!("max({own}, {})", vector(&message.vector)));
            let process = self.diagram.process_name(self.diagram.events()[event].process);
            vec![self.diagram.name(event), format!("{start}, +1 for {process}"), vector(&self.stamps[event].vector)]
        };

        let order: Vec<&str> = (0..n_processes).map(|process| self.diagram.process_name(process)).collect();
        let title = format!("Vector timestamps, in the order {}", order.join(", "));
        let rule = "Every event adds 1 to its own entry. A receive first takes the larger value in each entry.";
        Equation::tabulated(title, rule, self.leading_to(targets).into_iter().map(row).collect())
    }

    /// Works out how two events are related.
    pub fn order_steps(&self, events: [usize; 2]) -> Vec<Equation> {
        let [a, b] = events.map(|event| self.diagram.name(event));
        let [first, second] = events.map(|event| vector(&self.stamps[event].vector));
        let (reason, result) = match self.stamps[events[0]].relation_to(&self.stamps[events[1]]) {
            Relation::Before => (format!("No entry of {first} is larger than in {second}"), format!("{a} → {b}")),
            Relation::After => (format!("No entry of {second} is larger than in {first}"), format!("{b} → {a}")),
            _ => (format!("{first} and {second} each have a larger entry"), "they are concurrent".to_owned()),
        };
        let rule = "An event happens before another if none of its entries is larger.";
        vec![self.vector_step(&events), Equation::concluding(format!("Compare {a} with {b}"), rule, reason, result)]
    }

    /// Returns the answer that lists a process's timestamps of one kind.
    fn lane_answer(&self, process: usize, kind: Stamp) -> Answer {
        let lane = self.diagram.lane(process);
        let numbers = |event: usize| match kind {
            Stamp::Vector => self.stamps[event].vector.clone(),
            _ => vec![self.stamps[event].lamport],
        };
        let shown = |event: usize| {
            format!("{}\u{a0}=\u{a0}{}", self.diagram.name(event), super::strings::timestamp(&self.stamps[event], kind))
        };
        let text = lane.clone().map(shown).collect::<Vec<_>>().join(", ");

        let list = ItemList::ordered(lane.clone().flat_map(numbers));
        let name = self.diagram.process_name(process);
        match kind {
            Stamp::Vector => {
                Answer::list(text, list).labelled(format!("Vectors on {name}")).with_hint("such as [1,0] [2,1]")
            }
            _ => {
                let list =
                    list.or_mistake(1..=lane.len(), "You counted only its own events. A receive may jump ahead.");
                Answer::list(text, list).labelled(format!("Lamport on {name}")).with_hint("such as 1, 2, 5")
            }
        }
    }
}

fn timestamps(givens: &Givens) -> Solved {
    let diagram = read_diagram(givens)?;
    let stamped = Stamped::new(&diagram);

    let mut solution = Solution::new("What are the Lamport and vector timestamps?", []);
    for kind in [Stamp::Lamport, Stamp::Vector] {
        let busy = (0..diagram.processes().len()).filter(|process| !diagram.lane(*process).is_empty());
        solution.answers.extend(busy.map(|process| stamped.lane_answer(process, kind)));
    }
    solution.steps = vec![stamped.lamport_step(&[]), stamped.vector_step(&[])];
    Ok(illustrate(solution, diagram, Vec::new()))
}

fn order(givens: &Givens) -> Solved {
    let diagram = read_diagram(givens)?;
    let read_event = |given: &Given| {
        let name = givens.text(given);
        diagram.find(name).ok_or_else(|| given.error(format!("there is no event `{}`; choose another", truncate(name))))
    };
    let events = [read_event(&FIRST)?, read_event(&SECOND)?];
    if events[0] == events[1] {
        return Err(SECOND.error("choose two different events"));
    }

    let stamped = Stamped::new(&diagram);
    let [a, b] = events.map(|event| diagram.name(event));
    let right = match stamped.stamps[events[0]].relation_to(&stamped.stamps[events[1]]) {
        Relation::Before => 0,
        Relation::After => 1,
        _ => 2,
    };
    let advice = "Follow the lines and messages. A smaller Lamport timestamp, or an earlier place in the picture, proves nothing.";
    let answer = Answer::choice(&[&format!("{a} → {b}"), &format!("{b} → {a}"), "Concurrent"], right, advice);

    let solution = Solution::new(format!("How are {a} and {b} related?"), [answer.after(stamped.order_steps(events))]);
    Ok(illustrate(solution, diagram, events.into()))
}

fn illustrate(solution: Solution, diagram: Diagram, marked: Vec<usize>) -> Solution {
    let query = query::write(&[("d", diagram.to_text(";")), ("stamp", "vector".to_owned())]);
    let mut config = ClocksConfig { stamp: Stamp::Vector, ..ClocksConfig::default() };
    config.set_diagram(diagram, marked.first().copied());

    let draw = move |figure: &Figure| {
        let scene = DiagramScene { marked: &marked, ..DiagramScene::new(&config, figure.is_done) };
        html! { <div class="drawn clocks">{ svg::render(&scene, Geometry::new(&scene, figure.is_narrow), None) }</div> }
    };
    solution.with_run(Ok(Run { lab: "clocks", query, adds: "wall clocks" })).with_picture(draw)
}

//! Lazily loaded generator of problems, of six kinds in turn. A problem's number must keep its meaning.
//!
//! The answer is drawn first, so that all answers are equally likely. Diagrams are then drawn until one fits.

use faultline_lab_kit::problem::equation::Equation;
use faultline_lab_kit::problem::single_choice::{SingleChoice, only_numbered};
use faultline_lab_kit::problem::{self, Figure, Posed, Problem, ProblemSource};
use faultline_model::topics::logical_time::{DeliveryOrder, Diagram, Messaging, Relation, Timestamp, random_diagram};
use faultline_model::units::prng::{self, SimRng, between, pick};
use faultline_ui::lazy_view;
use yew::prelude::*;

use super::settings::{ClocksConfig, ClocksView, Stamp};
use super::solve::Stamped;
use super::view_model::{DiagramScene, Geometry};
use super::{strings, svg};

type Draft = Option<SingleChoice<ClocksConfig>>;

const SOURCE: ProblemSource<ClocksConfig> = ProblemSource { numbered, ask: only_numbered };

lazy_view! { pub static PAGE: AttrValue = clocks_problem::clocks_problem(page); }
lazy_view! { pub static FOR_EXAMS: u32 => Option<Problem> = clocks_problem::clocks_for_exams(for_exams); }

fn page(query: &AttrValue) -> Html {
    problem::page(&SOURCE, query)
}

fn for_exams(number: &u32) -> Option<Problem> {
    numbered(*number).1.ok()
}

fn numbered(number: u32) -> (ClocksConfig, Posed) {
    let question = question(number);
    let statement = match question.marked {
        Some(_) => "Three processes exchange messages as shown. Time runs from left to right.",
        None => "Three processes exchange messages, and each keeps a Lamport clock.",
    };
    question.into_problem(statement, picture)
}

/// Draws the diagram, with its results once the question has been answered.
fn picture(question: &SingleChoice<ClocksConfig>, figure: &Figure) -> Html {
    if question.marked.is_none() && !figure.is_done {
        return html! { <p class="withheld-diagram">{ "The diagram appears with the answer." }</p> };
    }
    let marked = question.marked.as_deref().unwrap_or_default();
    let scene = DiagramScene { marked, ..DiagramScene::new(&question.scene, figure.is_done) };
    svg::render(&scene, Geometry::new(&scene, figure.is_narrow), None)
}

pub fn question(number: u32) -> SingleChoice<ClocksConfig> {
    let rng = &mut prng::stream(number.into(), "clocks-exam", "");
    let kinds: [fn(&mut SimRng, usize) -> Draft; 6] = [delivery_order, relation, lamport, vector, inference, cut];
    // Divisible by every number of answers.
    let answer = between(rng, 0, 11) as usize;
    loop {
        if let Some(question) = kinds[number as usize % kinds.len()](rng, answer) {
            return question;
        }
    }
}

/// A random diagram with two events on different processes.
struct Pair {
    diagram: Diagram,
    events: [usize; 2],
    names: [String; 2],
    stamps: [Timestamp; 2],
}

impl Pair {
    fn draw(rng: &mut SimRng) -> Option<Pair> {
        let diagram = random_diagram(rng, Messaging::PointToPoint);
        let all: Vec<usize> = (0..diagram.events().len()).collect();
        let stamps = diagram.timestamps();
        let events = [pick(rng, &all), pick(rng, &all)];
        let [a, b] = events.map(|event| &diagram.events()[event]);
        let is_clear = a.process != b.process && a.tick.abs_diff(b.tick) > 2;
        is_clear.then(|| Pair {
            names: events.map(|it| diagram.name(it)),
            stamps: events.map(|it| stamps[it].clone()),
            events,
            diagram,
        })
    }

    /// Asks about the first `n_marked` events. The answer shows these timestamps.
    fn ask(
        &self,
        stamp: Stamp,
        n_marked: usize,
        (text, working): (String, Vec<Equation>),
        choices: Vec<String>,
        correct: usize,
    ) -> SingleChoice<ClocksConfig> {
        let mut scene = ClocksConfig { stamp, ..ClocksConfig::default() };
        scene.set_diagram(self.diagram.clone(), Some(self.events[0]));
        SingleChoice {
            text,
            choices,
            correct,
            working,
            scene,
            marked: (n_marked > 0).then(|| self.events[..n_marked].to_vec()),
        }
    }
}

fn relation(rng: &mut SimRng, answer: usize) -> Draft {
    let pair = Pair::draw(rng)?;
    let correct = answer % 3;
    let [a, b] = &pair.names;
    let words = (format!("How are {a} and {b} related?"), Stamped::new(&pair.diagram).order_steps(pair.events));
    let choices = vec![format!("{a} → {b}"), format!("{b} → {a}"), "They are concurrent".to_owned()];
    let fits = pair.stamps[0].relation_to(&pair.stamps[1])
        == [Relation::Before, Relation::After, Relation::Concurrent][correct];
    fits.then(|| pair.ask(Stamp::Vector, 2, words, choices, correct))
}

/// Returns the working of a question that follows from one reason.
fn because(reason: String, answer: &str) -> Vec<Equation> {
    vec![Equation::new(reason, String::new(), answer.to_owned())]
}

fn lamport(rng: &mut SimRng, answer: usize) -> Draft {
    let pair = Pair::draw(rng)?;
    let correct = answer % 4;
    let name = &pair.names[0];
    let Timestamp { lamport, vector, .. } = &pair.stamps[0];
    // Counting the events of its own process must not be enough.
    if *lamport <= 3 || *lamport == vector[pair.diagram.events()[pair.events[0]].process] {
        return None;
    }
    let words = (
        format!("What is the Lamport timestamp of {name}? Counters start at 0, and every event adds 1."),
        vec![Stamped::new(&pair.diagram).lamport_step(&pair.events[..1])],
    );
    Some(pair.ask(
        Stamp::Lamport,
        1,
        words,
        (0..4).map(|nth| (lamport + nth - correct as u32).to_string()).collect(),
        correct,
    ))
}

fn vector(rng: &mut SimRng, answer: usize) -> Draft {
    let pair = Pair::draw(rng).filter(|pair| !pair.stamps[0].vector.contains(&0))?;
    let correct = answer % 4;
    let name = &pair.names[0];
    let exact = between(rng, 0, 2) as usize;
    // The choices have one of two neighbouring values in each of two entries.
    let choice = |nth: usize| {
        let mut vector = pair.stamps[0].vector.clone();
        for (bit, entry) in (0..3).rev().filter(|entry| *entry != exact).enumerate() {
            vector[entry] = vector[entry] + ((nth >> bit) & 1) as u32 - ((correct >> bit) & 1) as u32;
        }
        strings::vector(&vector)
    };
    let words = (
        format!("What is the vector timestamp of {name}, in the order A, B, C? Every event adds 1."),
        vec![Stamped::new(&pair.diagram).vector_step(&pair.events[..1])],
    );
    Some(pair.ask(Stamp::Vector, 1, words, (0..4).map(choice).collect(), correct))
}

fn inference(rng: &mut SimRng, answer: usize) -> Draft {
    let pair = Pair::draw(rng)?;
    let is_tie = answer % 2 == 1;
    let [a, b] = &pair.names;
    let [first, second] = pair.stamps.each_ref().map(|it| it.lamport);
    let [text, reason] = [
        format!(
            "All you know is that two events on different processes have the Lamport timestamps L({a}) = {first} and L({b}) = {second}. What is the most that you can conclude?"
        ),
        if is_tie {
            format!("A cause has a smaller timestamp than its effect, so a tie rules out both {a} → {b} and {b} → {a}.")
        } else {
            format!(
                "A cause has a smaller timestamp than its effect. That rules out {b} → {a}, but does not prove {a} → {b}."
            )
        },
    ];
    let choices = vec![
        format!("{a} → {b}"),
        "They are concurrent".to_owned(),
        format!("Either {a} → {b}, or they are concurrent"),
        "Nothing at all".to_owned(),
    ];
    let (fits, correct) = if is_tie { (first == second, 1) } else { (first + 1 < second, 2) };
    let working = because(reason, &choices[correct]);
    fits.then(|| pair.ask(Stamp::Lamport, 0, (text, working), choices, correct))
}

fn cut(rng: &mut SimRng, answer: usize) -> Draft {
    let diagram = random_diagram(rng, Messaging::PointToPoint);
    let correct = answer % 2;
    let cut: Vec<u8> = (0..3).map(|_| between(rng, 3, 12) as u8).collect();
    let crossings = diagram.crossings(&cut);
    let is_yes = correct == 0;
    let fits =
        if is_yes { crossings.is_consistent() && !crossings.in_transit.is_empty() } else { !crossings.is_consistent() };
    fits.then(|| SingleChoice {
        text: "Is this cut consistent?".to_owned(),
        choices: vec!["Yes".to_owned(), "No".to_owned()],
        correct,
        working: because(
            "A message may cross the cut from inside to outside, but never the other way.".to_owned(),
            ["Yes", "No"][correct],
        ),
        scene: ClocksConfig { view: ClocksView::Cut, messages: diagram.into(), cut, ..ClocksConfig::default() },
        marked: Some(Vec::new()),
    })
}

/// Drafts a question about one process's delivery order. Returns `None` if the random diagram does not give the
/// choice that `answer` selects.
fn delivery_order(rng: &mut SimRng, answer: usize) -> Draft {
    let diagram = random_diagram(rng, Messaging::Broadcast);
    let process = between(rng, 0, 2) as usize;
    let (order, order_name) = pick(
        rng,
        &[(DeliveryOrder::Fifo, "FIFO"), (DeliveryOrder::Causal, "causal"), (DeliveryOrder::Causal, "causal")],
    );

    let deliveries = &diagram.deliver(order).deliveries[process];
    let who = diagram.processes()[process].name;
    let message = |event: usize| diagram.events()[event].message.as_str();
    let why = match deliveries.iter().find(|it| it.awaited.is_some()) {
        Some(held) => format!("{who} has to hold {} back.", message(held.message)),
        // In a quarter of the questions, the order of arrival may be the answer.
        None if answer < 3 => format!("Nothing has to wait at {who}."),
        None => return None,
    };

    let choices = ["m1, m2, m3", "m1, m3, m2", "m2, m1, m3"];
    let correct = answer % 3;
    let delivered: Vec<&str> = deliveries.iter().map(|it| message(it.message)).collect();
    if delivered.join(", ") != choices[correct] {
        return None;
    }

    let broadcasts = diagram.clone().into();
    Some(SingleChoice {
        text: format!(
            "The arrows show when messages arrive. In which order does {who} deliver them under {order_name} \
             broadcast, if it never waits longer than it must?"
        ),
        choices: choices.map(str::to_owned).to_vec(),
        correct,
        working: because(why, choices[correct]),
        scene: ClocksConfig { view: ClocksView::Broadcast, broadcasts, order, ..ClocksConfig::default() },
        marked: Some(Vec::new()),
    })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use faultline_lab_tests::problems::check_generated;

    use super::*;
    use crate::report::report;

    #[test]
    fn generated_problems_accept_their_answers() {
        check_generated(&SOURCE, 12, |_, problem| assert_eq!(problem.parts.len(), 1));
    }

    #[test]
    fn every_answer_occurs_and_agrees_with_the_report() {
        let mut answers = BTreeSet::new();
        for number in 1..=360 {
            let SingleChoice { text, choices, correct, scene, marked, .. } = question(number);
            let (report, name, answer) = (report(&scene), &scene.pick, &choices[correct]);
            let line = |start: String| report.lines().find(|line| line.starts_with(&start)).unwrap().to_owned();
            let agrees = match number % 6 {
                0 => report.contains(&format!("{} delivers {answer}", &text.split("does ").nth(1).unwrap()[..1])),
                1 => line(format!("{} {name}", ["Future of", "Past of", "Concurrent with"][correct]))
                    .contains(&scene.diagram().name(marked.unwrap()[1])),
                2 => line(format!("{name}:")).contains(&format!("Lamport {answer},")),
                3 => line(format!("{name}:")).contains(answer),
                4 => {
                    let other = &choices[0][choices[0].len() - 2..];
                    !line(format!("Past of {name}")).contains(other)
                        && (correct == 2 || line(format!("Concurrent with {name}")).contains(other))
                }
                _ => report.contains(["\nConsistent.", "\nInconsistent."][correct]),
            };
            assert!(agrees, "{number}: {text} {answer}\n{report}");
            answers.insert((number % 6, correct));
        }
        assert_eq!(answers.len(), 3 + 3 + 4 + 4 + 2 + 2);
    }

    #[test]
    fn the_lamport_working_shows_the_jump() {
        let diagram: Diagram = "A: local recv(m) local; B: local send(m) local".parse().unwrap();
        let rows: Vec<String> =
            Stamped::new(&diagram).lamport_step(&[2]).table.iter().map(|row| row.join(": ")).collect();
        assert!(rows.ends_with(&["a2: max(1, 2) + 1 = 3".to_owned(), "a3: 3 + 1 = 4".to_owned()]), "{rows:?}");
        assert!(!rows.iter().any(|row| row.starts_with("b3")), "b3 is not in the past of a3");
    }
}

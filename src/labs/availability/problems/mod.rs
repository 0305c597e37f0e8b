//! Exam problems about a block diagram: a part of it, the whole system, its downtime or MTTF, and a minimal cut set.

mod mistakes;
mod picture;

use std::rc::Rc;

use faultline_model::block_diagram::bridge::MEMBER_STEPS;
use faultline_model::block_diagram::{Block, BlockPath, Name, Spec, Structure};
use faultline_model::calendar::Calendar;
use faultline_model::maths::derivation::{self, Step};
use faultline_model::maths::mission::hours;
use faultline_model::maths::probability::Probability;
use faultline_model::prng::{SimRng, pick};
use faultline_model::quorum_system::members;
use yew::prelude::*;

use self::picture::picture;
use super::picture::highlight::Highlight;
use super::run::full_working::{downtime_step, month, mttf_step, probability_steps};
use super::run::working::{has_common_cause, k_of_n};
use super::run::{AvailabilityRun, reference_component, shared_components};
use super::settings::digits::{in_hours, precise_percent};
use super::settings::input_mode::InputMode;
use super::settings::{AvailabilityConfig, Panel};
use super::strings::{self, component_label, instance_label};
use crate::lab_kit::problem::equation::Equation;
use crate::lab_kit::problem::{self, Expected, Part, Posed, Problem, ProblemSource, SetQuestion, names};
use crate::lab_kit::settings::setting::Config;
use crate::ui::format::pluralise;
use crate::ui::lazy::lazy_view;

/// The most cut sets that the working lists.
const LISTED_MAX: usize = 6;

pub const SOURCE: ProblemSource<AvailabilityConfig> = ProblemSource { numbered, ask };

lazy_view! { pub static PAGE: AttrValue = availability_problem::availability_problem(page); }
lazy_view! { pub static FOR_EXAMS: u32 => Option<Problem> = availability_problem::availability_for_exams(for_exams); }

fn page(query: &AttrValue) -> Html {
    problem::page(&SOURCE, query)
}

fn for_exams(number: &u32) -> Option<Problem> {
    numbered(*number).1.ok()
}

fn numbered(number: u32) -> (AvailabilityConfig, Posed) {
    problem::generated(number, generate, ask)
}

/// Draws five kinds of system in turn.
fn generate(number: u32, rng: &mut SimRng) -> String {
    let [l1, l2, l3, l4] = [(); 4].map(|()| pick(rng, &[90, 92, 95, 96, 98]));
    let [h1, h2] = [(); 2].map(|()| pick(rng, &["99", "99.5", "99.8", "99.9"]));
    let diagram = match number % 5 {
        1 => format!("gateway {h1}% > (web1 {l1}% | web2 {l2}%) > database {h2}%"),
        2 => format!("balancer {h1}% > {} app {l1}%", pick(rng, &["2 of 3", "3 of 4"])),
        3 => {
            let group = pick(rng, &["1 of 2", "2 of 3", "standby 2"]);
            let mttf = pick(rng, &[800, 1200, 2500, 4000]);
            format!("{group} server mttf {mttf}h&t={}h", pick(rng, &[200, 300, 500]))
        }
        4 => format!("router {h1}% > (app1 {l1}% > db1 {l2}% | app2 {l3}% > db2 {l4}%)"),
        _ => format!(
            "bridge ({})",
            ['a', 'b', 'c', 'd', 'e'].map(|name| format!("{name} {}%", pick(rng, &[80, 90, 95]))).join(" | ")
        ),
    };
    format!("d={diagram}&month=30d")
}

/// A question about a probability that the system's own depends on.
struct FirstStep {
    question: String,
    value: Probability,
    /// What the picture marks.
    path: BlockPath,
    /// Whether the question assumes that the marked component works.
    is_assumed: bool,
}

fn ask(config: &AvailabilityConfig) -> Posed {
    if has_common_cause(config) {
        return Err("A common cause cannot be worked out by hand. Set β to 0 under Settings.".to_owned());
    }
    let remark = if config.crashed.is_empty() { "" } else { "The crashes are left out." };
    let config = Rc::new(as_drawn(config));
    let run = AvailabilityRun::new(&config);
    let (system, steps) = run
        .system()
        .zip(derivation::derive(&config.diagram, config.mission))
        .ok_or("Too many of its components are shared for a calculation by hand. Remove some of the repeated names.")?;
    if !problem::is_markable(system) {
        return Err("Its result has more digits than a calculator. Make the components less reliable.".to_owned());
    }
    let is_timed = config.depends_on_time();
    let at = run
        .mission
        .as_ref()
        .filter(|_| is_timed)
        .map(|mission| format!(" after {}", in_hours(mission.hours)))
        .unwrap_or_default();
    let mut lines = probability_steps(&config, system);
    let mut parts = Vec::new();
    let first = first_step(&config, &steps, &at).filter(|first| problem::is_markable(first.value));
    if let Some(first) = &first {
        let own = lines.extract_if(.., |line| first.explains(&config, line)).collect();
        let mistakes = if first.is_assumed {
            mistakes::assumed(first.value, system)
        } else {
            mistakes::of_block(&config, &steps, &first.path)
        };
        parts.push(probability_part(first.question.clone(), first.value, mistakes, own));
    }
    let question = format!("What is the {} of the whole system{at}?", strings::measure(&config));
    // The box of a single component shows one of the two answers.
    let given = match config.diagram.root() {
        Block::Component(name) => config.diagram.rating(name).map(InputMode::from_rating),
        _ => None,
    };
    if given != Some(InputMode::Percent) {
        parts.push(probability_part(
            question,
            system,
            mistakes::of_block(&config, &steps, &BlockPath::default()),
            lines,
        ));
    }
    let is_time_given = match config.mission {
        Some(_) => matches!(given, Some(InputMode::Mttf | InputMode::Mtbf)),
        None => given == Some(InputMode::Downtime),
    };
    parts.extend(time_part(&config, &run, system).filter(|_| !is_time_given));
    if parts.is_empty() {
        return Err("There is nothing to work out for this one component. Add another.".to_owned());
    }
    let structure = Rc::new(config.diagram.structure());
    parts.extend(cut_set_part(&structure));
    let drawn = config.clone();
    let lit = first.map(|first| first.path);
    Ok(Problem {
        statement: statement(&config, &run),
        remark,
        parts,
        picture: Box::new(move |figure| picture(&drawn, lit.as_ref().filter(|_| figure.part == Some(0)), figure)),
        run: Box::new(move |cut| {
            let crashed: Vec<String> =
                members(cut).map(|nth| structure.instances[usize::from(nth)].id.clone()).collect();
            let panel = Some(if crashed.is_empty() { Panel::Working } else { Panel::Cuts });
            AvailabilityConfig { crashed, panel, ..(*config).clone() }.to_query()
        }),
    })
}

/// Returns the scene without its crashes and panel. On a mission, an availability becomes the MTTF that its box shows.
fn as_drawn(config: &AvailabilityConfig) -> AvailabilityConfig {
    let mut drawn = AvailabilityConfig { crashed: Vec::new(), solve: None, panel: None, trace: None, ..config.clone() };
    for name in
        config.diagram.names().into_iter().filter(|name| config.mission.is_some() && !config.life(name).is_fixed())
    {
        if let Some(spec) = config.diagram.spec(&name).filter(|spec| !matches!(spec, Spec::Mtbf { .. })) {
            drawn.rate(&[name], |_| InputMode::Mttf.format(spec, config.mttr, config.calendar).parse().ok());
        }
    }
    drawn
}

fn statement(config: &AvailabilityConfig, run: &AvailabilityRun) -> String {
    let has_fixed = config.diagram.names().iter().any(|name| config.life(name).is_fixed());
    let mut text = match &run.mission {
        Some(_) if !config.depends_on_time() => {
            "A system is built as shown. Its components fail independently, and each percentage is a reliability."
                .to_owned()
        }
        Some(mission) => format!(
            "This system must run for {} without repair. Its components fail independently. An MTTF or λ means a constant \
             failure rate{}.",
            in_hours(mission.hours),
            if has_fixed { ", and a percentage is the reliability for that time" } else { "" }
        ),
        None => format!(
            "A service is built as shown. Its components fail independently{}.",
            if config.diagram.names().iter().all(|name| needs_mttr(config, name)) {
                ""
            } else {
                ", and each percentage is an availability"
            }
        ),
    };
    let blocks = config.diagram.blocks();
    let groups = blocks.iter().filter(|at| at.block.as_bridge().is_none() && !matches!(at.block, Block::Series(_)));
    if let Some((k, n)) = groups.map(|at| k_of_n(at.block)).find(|(k, _)| *k > 1) {
        text += &format!(" “{k} of {n}” means that at least {k} of the {n} must work.");
    }
    if config.diagram.has_standby() {
        text += " A spare in cold standby cannot fail while it is off, and the switch is perfect.";
    }
    for (name, _) in shared_components(&config.diagram) {
        text += &format!(" All the boxes named {} are one component.", name.replace('_', " "));
    }
    for name in config.diagram.names().iter().filter(|name| needs_mttr(config, name)) {
        let mttr = config.diagram.spec(name).and_then(|spec| spec.mttr()).unwrap_or(config.mttr);
        text += &format!(" The MTTR of {} is {}.", component_label(name), in_hours(hours(mttr)));
    }
    text
}

/// Returns whether a component's box does not say enough without its time to repair.
fn needs_mttr(config: &AvailabilityConfig, name: &Name) -> bool {
    config.mission.is_none() && matches!(config.diagram.spec(name), Some(Spec::Mtbf { .. }))
}

/// Asks about the first redundant group, or else one case of a bridge, or else a component that needs a calculation.
fn first_step(config: &AvailabilityConfig, steps: &[Step], at: &str) -> Option<FirstStep> {
    let diagram = &config.diagram;
    let measure = strings::measure(config);
    let blocks = diagram.blocks();
    let path_of =
        |name: &Name| blocks.iter().find(|it| *it.block == Block::Component(name.clone())).map(|it| it.path.clone());
    if let Some([.., middle]) = diagram.root().as_bridge() {
        let step = steps.iter().rfind(|step| step.given == [(middle.clone(), true)])?;
        let question =
            format!("Suppose that {} works. What is the {measure} of the system then?", component_label(&middle));
        let path = BlockPath(MEMBER_STEPS[4].into());
        return Some(FirstStep { question, value: step.value, path, is_assumed: true });
    }
    let is_redundant = |block: &Block| k_of_n(block).0 < k_of_n(block).1 || block.as_bridge().is_some();
    let is_inner_group = |step: &&Step| {
        step.path.depth() > 0 && step.given.is_empty() && diagram.block(&step.path).is_some_and(is_redundant)
    };
    if let Some(step) = steps.iter().find(is_inner_group).filter(|_| shared_components(diagram).is_empty()) {
        let question = format!("What is the {measure} of the highlighted group{at}?");
        return Some(FirstStep { question, value: step.value, path: step.path.clone(), is_assumed: false });
    }
    let name = reference_component(config, None);
    let needs_working = config.mission.is_some() && config.life(&name).mttf().is_some() || needs_mttr(config, &name);
    let path = path_of(&name).filter(|path| needs_working && path.depth() > 0)?;
    let is_replicated = diagram.instances().iter().any(|it| it.name == name && it.id != name.as_str());
    let who = format!("{}“{}”", if is_replicated { "one " } else { "" }, component_label(&name));
    let value = derivation::component(diagram, &name, config.mission);
    Some(FirstStep { question: format!("What is the {measure} of {who} alone{at}?"), value, path, is_assumed: false })
}

impl FirstStep {
    /// Returns whether a line of the working belongs to this question.
    fn explains(&self, config: &AvailabilityConfig, line: &Highlight) -> bool {
        let inside = config.diagram.block(&self.path).map(Block::drawn_components).unwrap_or_default();
        match (&line.group, line.given.first()) {
            (Some(group), _) => !self.is_assumed && group.0.starts_with(&self.path.0),
            (None, Some((_, is_up))) if self.is_assumed => *is_up,
            _ => self.is_assumed || line.components.iter().all(|name| inside.contains(name)),
        }
    }
}

fn probability_part(
    question: String,
    right: Probability,
    mistakes: Vec<problem::Mistake>,
    lines: Vec<Highlight>,
) -> Part {
    let working = lines.into_iter().filter_map(|line| line.equation).collect();
    Part { question, expected: Expected::Probability(right, mistakes), answer: precise_percent(right), working }
}

/// Asks for the MTTF on a mission, and otherwise for the downtime.
fn time_part(config: &AvailabilityConfig, run: &AvailabilityRun, system: Probability) -> Option<Part> {
    let Some(mission) = &run.mission else {
        let (minutes, month) = month(config);
        let days = if config.calendar == Calendar::Average { " of 30.44 days" } else { "" };
        let right = system.down * minutes;
        let mistakes = mistakes::downtime(system, minutes);
        let question = format!("How much downtime do you expect in {month}{days}?");
        let expected = Expected::Time { right, unit: "min", mistakes };
        return (right >= 0.001).then(|| Part::new(question, expected, vec![downtime_step(config, system)]));
    };
    let expected = Expected::Time { right: mission.mttf?, unit: "h", mistakes: mistakes::mttf(config) };
    Some(Part::new("What is the system’s mean time to failure?", expected, vec![mttf_step(config, mission)?]))
}

fn cut_set_part(structure: &Rc<Structure>) -> Option<Part> {
    // If only the failure of every component stops the system, there is nothing to choose.
    let sets = structure.minimal_sets().filter(|sets| sets.cuts.len() > 1)?;
    let [cuts, paths] = [sets.cuts, sets.paths]
        .map(|sets| sets.iter().map(|set| set.iter().fold(0, |mask, nth| mask | 1_u32 << nth)).collect::<Vec<u32>>());
    let options: Vec<String> = structure.instances.iter().map(|instance| instance_label(&instance.id)).collect();
    let example = *cuts.last()?;
    let labels = options.clone();
    let size = example.count_ones() as usize;
    let judge = move |set: u32| {
        let working_path = |down: u32| paths.iter().copied().find(|path| path & down == 0);
        match (working_path(set), members(set).find(|nth| working_path(set ^ 1 << nth).is_none())) {
            (Some(path), _) => Some(format!("The system still works through {}.", names(&labels, path))),
            (_, Some(spare)) => Some(format!(
                "That is a cut set, but it is not minimal: the system is down even if {} works.",
                labels[usize::from(spare)]
            )),
            _ if set.count_ones() as usize == size => None,
            _ => Some(format!(
                "That is a minimal cut set of {}. Find one of {size}.",
                pluralise(set.count_ones() as usize, "component")
            )),
        }
    };
    let braced = |cut: &u32| {
        format!("{{{}}}", members(*cut).map(|nth| options[usize::from(nth)].as_str()).collect::<Vec<_>>().join(", "))
    };
    let mut listed: Vec<String> = cuts.iter().take(LISTED_MAX).map(braced).collect();
    listed.extend((cuts.len() > LISTED_MAX).then(|| "…".to_owned()));
    let title = "The sets whose failure stops the system, with no component to spare".to_owned();
    Some(Part::new(
        format!("Select a minimal cut set of {}.", pluralise(size, "component")),
        Expected::Set(SetQuestion { options, example, is_only: false, may_be_empty: false, judge: Rc::new(judge) }),
        vec![Equation::new(title, String::new(), listed.join(" "))],
    ))
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;
    use crate::lab_kit::page_state::scene;
    use crate::lab_kit::problem::testing::{check_answers, check_generated, mistake, report};
    use crate::labs::availability::run::crashes::survives;
    use crate::labs::availability::settings::examples::EXAMPLES;

    #[test]
    fn a_number_keeps_its_problem() {
        expect![[r#"
            Problem: A service is built as shown. Its components fail independently, and each percentage is an availability.
            Question a: What is the availability of the highlighted group?
            Answer a: 99.75 %
            Question b: What is the availability of the whole system?
            Answer b: 99.4509 %
            Question c: How much downtime do you expect in a 30-day month?
            Answer c: 237.2 min
            Question d: Select a minimal cut set of 2 components.
            Answer d: web1 and web2
            Problem: A service is built as shown. Its components fail independently, and each percentage is an availability. “3 of 4” means that at least 3 of the 4 must work.
            Question a: What is the availability of the highlighted group?
            Answer a: 98.5981 %
            Question b: What is the availability of the whole system?
            Answer b: 98.4009 %
            Question c: How much downtime do you expect in a 30-day month?
            Answer c: 690.8 min
            Question d: Select a minimal cut set of 2 components.
            Answer d: app #3 and app #4
            Problem: This system must run for 200 h without repair. Its components fail independently. An MTTF or λ means a constant failure rate. A spare in cold standby cannot fail while it is off, and the switch is perfect.
            Question a: What is the reliability of one “server” alone after 200 h?
            Answer a: 84.6482 %
            Question b: What is the reliability of the whole system after 200 h?
            Answer b: 98.7562 %
            Question c: What is the system’s mean time to failure?
            Answer c: 2,400 h
            Problem: A service is built as shown. Its components fail independently, and each percentage is an availability.
            Question a: What is the availability of the highlighted group?
            Answer a: 98.6218 %
            Question b: What is the availability of the whole system?
            Answer b: 98.5231 %
            Question c: How much downtime do you expect in a 30-day month?
            Answer c: 638 min
            Question d: Select a minimal cut set of 2 components.
            Answer d: db1 and db2
            Problem: A service is built as shown. Its components fail independently, and each percentage is an availability.
            Question a: Suppose that e works. What is the availability of the system then?
            Answer a: 99.0025 %
            Question b: What is the availability of the whole system?
            Answer b: 98.7815 %
            Question c: How much downtime do you expect in a 30-day month?
            Answer c: 526.4 min
            Question d: Select a minimal cut set of 3 components.
            Answer d: b, c and e
        "#]].assert_eq(&[1, 2, 3, 4, 5].map(|number| report(&SOURCE, &format!("exam={number}"))).concat());
    }

    #[test]
    fn running_a_generated_problem_shows_its_cut_set_stopping_the_system() {
        check_generated(&SOURCE, 50, |config, problem| {
            let Some(Expected::Set(set)) = problem.parts.get(3).map(|part| &part.expected) else {
                return assert_eq!(config.diagram.instances().len(), 2);
            };
            let config = AvailabilityConfig::from_query(&(problem.run)(set.example)).0;
            assert!(!survives(&config.diagram, &config.crashed));
        });
    }

    #[test]
    fn every_example_and_odd_scene_can_be_asked_about() {
        let odd = [
            "",
            "d=a 99%",
            "d=a 100% | b 0%",
            "d=a 0.9 > b 0.8&t=5h",
            "d=1 of 20 a 50%",
            "d=a mttf 90h mttr 10h > b 99%",
        ];
        for query in EXAMPLES.iter().map(|example| example.query).chain(odd) {
            check_answers::<AvailabilityConfig>(&ask(&scene::parse(query)).expect(query), query);
        }
        assert!(["d=a 99% | b 99%&beta=5", "d=1 of 12 a 99%"].iter().all(|query| ask(&scene::parse(query)).is_err()));
    }

    #[test]
    fn fixed_probabilities_have_no_rates_and_no_mission_time() {
        let text = report(&SOURCE, "exam=this&d=a 90% > b 90%&t=60h");
        assert!(text.contains("each percentage is a reliability") && !text.contains("60"), "{text}");
    }

    #[test]
    fn no_part_asks_for_what_the_picture_shows() {
        let n_parts = |query| ask(&scene::parse(query)).map(|problem| problem.parts.len()).ok();
        let queries = ["d=a 99%", "d=a down 261s/month", "d=a mttf 9h&t=1h", "d=a rate 0.1/h&t=1h", "d=a 90%&t=1h"];
        assert_eq!(queries.map(n_parts), [Some(1), Some(1), Some(1), Some(2), None]);
        assert!(!report(&SOURCE, "exam=this&d=a 90% mttr 1d | b 90% mttr 1d&t=60h").contains("MTTR"));
    }

    #[test]
    fn the_usual_mistakes_are_named() {
        let (web, tmr) = ("exam=this&d=lb 99% > (a 90% | b 80%)&month=30d", "exam=this&d=2 of 3 m mttf 1000h&t=200h");
        for (query, part, typed, words) in [
            (web, 0, "0.72", "in parallel"),
            (web, 0, "2 %", "probability of failure"),
            (web, 1, "0.7128", "counts as one stage"),
            (web, 2, "21.46", "in hours"),
            (tmr, 0, "0.8", "falls exponentially"),
            (tmr, 1, "0.5488", "required all 3"),
            (tmr, 2, "3000", "added the lifetimes"),
        ] {
            let named = mistake(&SOURCE, query, part, typed);
            assert!(named.as_ref().is_some_and(|it| it.contains(words)), "{typed}: {named:?}");
        }
    }
}

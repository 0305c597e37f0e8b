//! Works backwards from a target: to a number of replicas, to one component's rating, or to a time.

use faultline_model::reliability::block_diagram::{Block, BlockPath, Edit, Name, REPLICAS_MAX, Rating, Spec};
use faultline_model::reliability::derivation;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::digits::{in_hours, precise, precise_percent, six_digits, to_digits};
use faultline_study::problem::lists::ItemList;
use faultline_study::problem::{Equation, mistakes};
use faultline_study::solve::read::{HOUR, count_up_to, from_percent};
use faultline_study::solve::{Answer, FieldError, Givens, Refusal, Solution, Solved, Worked};

use super::results::failure_rates;
use super::system::{Measure, System, chosen_component};
use super::{COMPONENT, NEED, SYSTEM, TARGET};
use crate::picture::static_view::sheet_picture;
use crate::run::MissionRun;
use crate::run::crashes::instance_ids;
use crate::run::full_working::rate_sum;
use crate::run::needed::Needed;
use crate::run::working::has_common_cause;
use crate::strings::{component_label, measure, symbol};

const REPLICAS_HINT: &str = "a number, or none";
const COMPONENT_HINT: &str = "such as 98.76 %, or none";

/// The system's probability if one component always works, and if it never does.
struct Bounds {
    best: Probability,
    worst: Probability,
    steps: Vec<Equation>,
}

impl Bounds {
    fn new(system: &System, name: &Name) -> Result<Bounds, FieldError> {
        let label = component_label(name);
        let with_percent =
            |up: u32| system.with_rating(name, &Rating::Spec(Spec::Percent { up: Decimal::from(up), mttr: None }));
        let (perfect, broken) = (with_percent(100), with_percent(0));
        let (best, worst) = (perfect.probability()?, broken.probability()?);

        // The first steps of a component that is certain only restate that.
        let is_about_others = |step: &Equation| !step.formula.is_empty();
        let mut steps: Vec<Equation> = perfect.steps(best).into_iter().filter(is_about_others).collect();
        if let Some(last) = steps.last_mut() {
            last.title = format!("The system if {label} never fails");
        }
        if worst.up > 0.0 {
            let own = broken.steps(worst).into_iter().filter(|step| is_about_others(step) && !steps.contains(step));
            let own: Vec<Equation> =
                own.map(|step| Equation { title: format!("Without {label}. {}", step.title), ..step }).collect();
            steps.extend(own);
        }
        Ok(Bounds { best, worst, steps })
    }

    /// Returns the step that finds what `subject` must reach, if the system's probability is linear in that.
    fn linear_step(&self, subject: &str, target: Probability, needed: Probability) -> Equation {
        let title = format!("What {subject} must reach");
        let (target, best, worst) = (precise(target), precise(self.best), precise(self.worst));
        if self.worst.up <= 0.0 {
            return Equation::by_rule(title, "x = target / the rest", format!("{target} / {best}"), precise(needed));
        }
        let rule = "target = x × with + (1 − x) × without, so x = (target − without) / (with − without)";
        Equation::by_rule(title, rule, format!("({target} − {worst}) / ({best} − {worst})"), precise(needed))
    }

    /// Returns what a part must reach, if the system's probability is linear in that of the part.
    fn linear_need(&self, target: Probability) -> Probability {
        Probability::from_down((target.down - self.best.down) / (self.worst.down - self.best.down))
    }

    /// Returns the answer that nothing is enough, with the ceiling as its reason.
    fn out_of_reach(self, text: &str, target: Probability, list: ItemList, hint: &'static str) -> Worked {
        let sign = if self.best.reaches(target) { "=" } else { "<" };
        let comparison = format!("{} {sign} {}", precise(self.best), precise(target));
        let rule = "No real part is better than one that never fails.";
        let mut steps = self.steps;
        steps.push(Equation::concluding(
            "Compare that ceiling with the target",
            rule,
            comparison,
            "it is out of reach",
        ));
        Answer::list(text, list).with_hint(hint).after(steps)
    }
}

/// The place at which a component is replicated.
struct Stage {
    path: BlockPath,
    /// How many of its replicas must be up.
    k: u8,
    /// Whether nothing else replicates or shares it.
    is_only_place: bool,
}

impl Stage {
    fn new(givens: &Givens, system: &System, name: &Name) -> Result<Stage, FieldError> {
        let diagram = &system.config.diagram;
        let component = Block::Component(name.clone());
        let blocks = diagram.blocks();
        let own_group = blocks.iter().find_map(|at| match at.block {
            Block::Replicas { k, n, of } if **of == component => Some((at.path.clone(), *k, *n)),
            _ => None,
        });
        let alone = || blocks.iter().find(|at| *at.block == component).map(|at| (at.path.clone(), 1, 1));
        let (path, k, n) = own_group.or_else(alone).unwrap_or_default();

        let need =
            givens.read_optional(&NEED, |text| count_up_to(text, REPLICAS_MAX.into(), &REPLICAS_MAX.to_string()))?;
        let k = need.map_or(k, |need| need as u8);
        givens.read_as(&NEED, k.to_string());
        Ok(Stage { path, k, is_only_place: instance_ids(diagram, name).len() == usize::from(n) })
    }

    /// Returns the system with `n` replicas at this place.
    fn with_replicas(&self, system: &System, n: u8) -> Result<System, String> {
        let edit = Edit::Replicate { path: self.path.clone(), k: self.k, n };
        let mut grown = system.clone();
        if n > 1 || !matches!(system.config.diagram.block(&self.path), Some(Block::Component(_))) {
            grown.config.set_diagram(system.config.diagram.apply(&edit).map_err(|error| error.to_string())?.diagram);
        }
        Ok(grown)
    }
}

pub fn replicas(givens: &Givens) -> Solved {
    let system = System::read(givens, Measure::Availability)?;
    let name = chosen_component(givens, &system.config.diagram)?;
    let target = from_percent(givens.target(&TARGET)?);
    let stage = Stage::new(givens, &system, &name)?;
    let label = component_label(&name);
    let question = format!("How many replicas of {label} does the system need for {}?", precise_percent(target));

    let bounds = Bounds::new(&system, &name)?;
    let replica = derivation::component(&system.config.diagram, &name, None);
    let alone = fewest_alone(replica, stage.k, target);
    let too_few = format!("That is enough for {label} alone, but the rest of the system fails too.");
    if target.reaches(bounds.best) && replica.down > 0.0 || !bounds.best.reaches(target) {
        let remark =
            format!("Even if {label} never failed, the system would reach only {}.", precise_percent(bounds.best));
        let list = ItemList::empty().or_mistake([alone], &too_few);
        let worked = bounds.out_of_reach("No number is enough", target, list, REPLICAS_HINT);
        return Ok(system.illustrate(Solution::new(question, [worked]).with_remark(remark)));
    }

    let tries = try_replicas(&system, &stage, target)?;
    let (n, grown, reached) = tries.last().cloned().expect("the last try meets the target");

    let mut steps = stage_steps(&system, &stage, &name, bounds, target);
    let verdict =
        |probability: Probability| if probability.reaches(target) { "meets the target" } else { "misses the target" };
    let rows = tries
        .iter()
        .rev()
        .take(2)
        .rev()
        .map(|(n, _, it)| vec![format!("n = {n}"), precise_percent(*it), verdict(*it).to_owned()]);
    steps.push(Equation::tabulated(
        "The system’s availability with n replicas",
        format!("At least {} of n must be up.", stage.k),
        rows.collect(),
    ));

    let wrong = mistakes([
        (alone.into(), &too_few),
        (f64::from(n) - 1.0, "That falls just short. Round up."),
        (f64::from(n) + 1.0, "That is enough, but so are fewer."),
    ]);
    let answer = Answer::count(n.into(), "replicas", wrong).with_hint(REPLICAS_HINT);
    let solution = Solution::new(question, [answer.after(steps)])
        .with_remark(format!("The system then reaches {}.", precise_percent(reached)));
    Ok(solution
        .with_run(Ok(grown.run()))
        .with_picture(move |figure| sheet_picture(if figure.is_done { &grown.config } else { &system.config }, figure)))
}

/// Returns the fewest replicas with which a stage by itself reaches a target.
fn fewest_alone(replica: Probability, k: u8, target: Probability) -> u8 {
    let is_enough = |n: &u8| Probability::at_least(k.into(), &vec![replica; usize::from(*n)]).reaches(target);
    (k..REPLICAS_MAX).find(is_enough).unwrap_or(REPLICAS_MAX)
}

/// Tries more and more replicas, until the system reaches the target. Returns each number with its result.
fn try_replicas(
    system: &System,
    stage: &Stage,
    target: Probability,
) -> Result<Vec<(u8, System, Probability)>, FieldError> {
    let mut tries = Vec::new();
    for n in stage.k..=REPLICAS_MAX {
        let grown = match stage.with_replicas(system, n) {
            Ok(grown) => grown,
            Err(reason) if n <= 2 || !stage.is_only_place && tries.is_empty() => return Err(COMPONENT.error(reason)),
            Err(_) => break,
        };
        let reached = grown.probability()?;
        tries.push((n, grown, reached));
        if reached.reaches(target) {
            return Ok(tries);
        }
    }

    let most = tries.last().map_or(stage.k, |(n, ..)| *n);
    Err(TARGET.error(Refusal::limit(format!(
        "even {most} replicas miss this target, and this sheet takes no more; lower it"
    ))))
}

/// Returns the steps that find what the replicas must reach together, and then their number if a formula gives it.
fn stage_steps(system: &System, stage: &Stage, name: &Name, bounds: Bounds, target: Probability) -> Vec<Equation> {
    let config = &system.config;
    let is_linear = stage.is_only_place && config.beta.digits() == 0;
    if !is_linear || bounds.worst.reaches(target) {
        return Vec::new();
    }

    let label = component_label(name);
    let needed = bounds.linear_need(target);
    let has_rest = bounds.best.down > 0.0 || bounds.worst.up > 0.0;
    let mut steps = Vec::new();
    if has_rest {
        steps.push(bounds.linear_step(&format!("the replicas of {label}"), target, needed));
        steps.splice(..0, bounds.steps);
    }

    let replica = derivation::component(&config.diagram, name, None);
    let is_plain_parallel = stage.k == 1 && config.diagram.standby_units(name).is_none();
    if is_plain_parallel && replica.down > 0.0 && replica.up > 0.0 && needed.down > 0.0 {
        let rule = format!("(1 − A_({label}))^(n) ≤ 1 − {}, so n is at least", if has_rest { "x" } else { "target" });
        let formula = format!("ln {} / ln {}", six_digits(needed.down), six_digits(replica.down));
        let least = needed.nines() / replica.nines();
        steps.push(Equation::by_rule("They fail only if all n fail", rule, formula, to_digits(least, 4)));
    }
    steps
}

pub fn component(givens: &Givens, kind: Measure) -> Solved {
    let (mut system, name) = System::read_with_unknown(givens, kind)?;
    system.config.target = Some(givens.target(&TARGET)?);
    let target = from_percent(system.config.target_or_default());
    let label = component_label(&name);
    let bounds = Bounds::new(&system, &name)?;

    let config = &system.config;
    let n_instances = instance_ids(&config.diagram, &name).len();
    let subject = if n_instances > 1 { format!("each {label}") } else { label.clone() };
    let question = format!(
        "What {} does {subject} need for {} overall{}?",
        measure(config),
        precise_percent(target),
        system.after_time()
    );

    let solved = Needed::new(config, MissionRun::new(config).as_ref(), &name);
    let Some(needed) = solved.as_ref().and_then(|solved| solved.requirement.needed) else {
        let remark =
            format!("Even if {label} never failed, the system would reach only {}.", precise_percent(bounds.best));
        let worked = bounds.out_of_reach("No value is enough", target, ItemList::empty(), COMPONENT_HINT);
        let no_run = format!("A run needs a value for {label}.");
        return Ok(Solution::new(question, [worked]).with_remark(remark).with_run(Err(no_run)));
    };

    let wrong = mistakes([
        (target.up, "That is the target itself, but the rest of the system counts too."),
        (target.up * bounds.best.up, "You multiplied by the rest. Divide the target by it."),
        (needed.down, "That is the probability of failure. Subtract it from 1."),
    ]);
    let rating = solved.as_ref().zip(config.diagram.rating(&name)).and_then(|(solved, old)| solved.rating(old));
    let improved = rating.map_or_else(|| system.clone(), |rating| system.with_rating(&name, &rating));

    let mut remark = String::new();
    let mut steps = bounds.steps.clone();
    if needed.up <= 0.0 {
        remark = format!("The target is met even without {label}.");
        let comparison = format!("{} ≥ {}", precise(bounds.worst), precise(target));
        steps.push(Equation::concluding("Compare that with the target", "", comparison, "0\u{a0}% is enough"));
    } else if n_instances == 1 && !has_common_cause(config) {
        steps.push(bounds.linear_step(&label, target, needed));
    } else {
        steps = checked_steps(&improved, &subject, needed)?;
    }
    if let Some((time, mttf)) = system.time.zip(solved.and_then(|solved| solved.mttf)) {
        let formula = format!("−{} / ln {}", six_digits(time.in_unit(HOUR)), precise(needed));
        steps.push(Equation::by_rule("The MTTF that gives it", "MTTF = −t / ln R", formula, in_hours(mttf)));
        remark = format!("That is an MTTF of {}.", in_hours(mttf));
    }

    let answer = Answer::probability(needed, wrong).with_hint(COMPONENT_HINT);
    let solution = Solution::new(question, [answer.after(steps)]).with_remark(remark).with_run(Ok(improved.run()));
    // Until it is found, the component has no rating to draw.
    Ok(solution.with_picture(
        move |figure| if figure.is_done { sheet_picture(&improved.config, figure) } else { Default::default() },
    ))
}

/// Returns the steps for a component that no formula isolates: the value found by bisection, and then its check.
fn checked_steps(improved: &System, subject: &str, needed: Probability) -> Result<Vec<Equation>, FieldError> {
    let x = symbol(&improved.config);
    let rule =
        format!("No formula isolates {x}, so halve the interval from 0 to 1 until the system just meets the target.");
    let found = Equation::by_rule(format!("What {subject} must reach"), rule, String::new(), precise(needed));

    let check = improved.steps(improved.probability()?).into_iter().filter(|step| !step.formula.is_empty());
    Ok([found]
        .into_iter()
        .chain(check.map(|step| Equation { title: format!("Check. {}", step.title), ..step }))
        .collect())
}

/// Converts hours to the length of a mission that the lab can run, to the nearest millisecond.
pub fn to_mission(hours: f64) -> Tick {
    let milliseconds = (hours * 3.6e6 + 0.5) as u64;
    Tick(milliseconds.saturating_mul(Tick::MILLISECOND.0)).clamp(Tick::MILLISECOND, Tick::MAX_TYPED)
}

pub fn time(givens: &Givens) -> Solved {
    let mut system = System::read(givens, Measure::Reliability)?;
    let target = from_percent(givens.target(&TARGET)?);
    // Reports a diagram that is too large.
    system.probability()?;
    if !system.config.depends_on_time() {
        return Err(SYSTEM.error("a time needs a component with a lifetime, as in `pump mttf 4000h`"));
    }

    let mission = MissionRun::new(&system.config);
    let Some((mission, right)) = mission.and_then(|mission| mission.model.time_to(target).map(|time| (mission, time)))
    else {
        return Err(TARGET.error("the reliability starts below this target, or never falls to it; choose another"));
    };
    system.config.mission = Some(to_mission(right));

    let mut wrong = Vec::new();
    let steps = if let Some(rate) = mission.model.series_rate() {
        wrong = mistakes([(target.down / rate, "You used R = 1 − λt, but reliability falls exponentially.")]);
        series_time_steps(&system, rate, target, right)
    } else {
        let rule = "No formula isolates t, so halve an interval of times until R(t) is the target.";
        let found =
            Equation::by_rule("The time at which R(t) falls to the target", rule, String::new(), in_hours(right));
        let check = system
            .steps(system.probability()?)
            .into_iter()
            .map(|step| Equation { title: format!("Check. {}", step.title), ..step });
        [found].into_iter().chain(check).collect()
    };

    let question = format!("For how long does the system’s reliability stay above {}?", precise_percent(target));
    let answer = Answer::time(right, "h", wrong).with_text(in_hours(right));
    Ok(system.illustrate(Solution::new(question, [answer.after(steps)])))
}

fn series_time_steps(system: &System, rate: f64, target: Probability, time: f64) -> Vec<Equation> {
    let mut steps = failure_rates(system);
    if system.config.diagram.instances().len() > 1 {
        let sum = rate_sum(&system.config);
        steps.push(Equation::by_rule("In series, the failure rates add up", "λ = Σ λ_(i)", sum, six_digits(rate)));
    }
    let formula = format!("−ln {} / {}", precise(target), six_digits(rate));
    steps.push(Equation::by_rule("Solve R = e^(−λt) for t", "t = −ln R / λ", formula, in_hours(time)));
    steps
}

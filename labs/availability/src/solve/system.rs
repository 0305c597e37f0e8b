//! Reads the givens of a block diagram into a scene of the lab, without taking any of the lab's defaults.

use faultline_lab_kit::problem_link::scene_query;
use faultline_model::reliability::availability::evaluate;
use faultline_model::reliability::block_diagram::{
    Diagram, DiagramError, Name, NotationError, NotationErrorKind, Rating, Spec,
};
use faultline_model::reliability::mission::{Life, Mission, hours};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::tick::Tick;
use faultline_platform::number::{self, Quantity};
use faultline_platform::query::truncate;
use faultline_platform::query_values::parse_percent;
use faultline_study::problem::Equation;
use faultline_study::solve::read::{SECOND, Time};
use faultline_study::solve::{FieldError, Given, Givens, Inputs, Refusal, Run, Solution};

use super::{BETA, COMPONENT, MISSION_SYSTEM, MONTH, REPAIR, SYSTEM, TIME, textbook_forms};
use crate::picture::static_view::sheet_picture;
use crate::run::common_cause;
use crate::run::full_working::probability_steps;
use crate::settings::AvailabilityConfig;
use crate::settings::read_as::{read_as, repeated_names};
use crate::settings::typed_notation::TypedDiagram;
use crate::strings::component_label;

/// Stands in a diagram for the rating that is to be found.
const UNKNOWN: char = '?';

/// What is computed of a diagram.
#[derive(Clone, Copy, PartialEq)]
pub enum Measure {
    Availability,
    Reliability,
}

/// A diagram with everything that its probability depends on.
#[derive(Clone)]
pub struct System {
    pub config: AvailabilityConfig,
    /// The length of the mission as it was typed, if it matters.
    pub time: Option<Time>,
}

const PLAIN_LIST: &str = "a comma does not say how components are connected; write `>` for series, or `|` for parallel";

fn parse(text: &str) -> Result<Diagram, Refusal> {
    let parse_rewritten = |text: &str| parse_notation(&textbook_forms::rewrite(text));
    parse_notation(text).or_else(|refusal| parse_rewritten(text).map_err(|_| refusal)).map_err(|refusal| {
        let is_plain_list = text.contains(", ") && parse_rewritten(&text.replace(", ", " > ")).is_ok();
        if is_plain_list { PLAIN_LIST.to_owned().into() } else { refusal }
    })
}

fn parse_notation(text: &str) -> Result<Diagram, Refusal> {
    let typed = TypedDiagram::new(text)?;
    let refusal = |error: NotationError| Refusal { message: typed.describe(&error), is_limit: is_past_limit(&error) };
    let diagram = typed.plain().parse().map_err(refusal)?;
    typed.doubt().map_or(Ok(diagram), |doubt| Err(doubt.into()))
}

fn is_past_limit(error: &NotationError) -> bool {
    use DiagramError::{TooDeep, TooLong, TooManyComponents, TooManyOccurrences, TooManyReplicas};
    let NotationErrorKind::Diagram(error) = &error.kind else { return false };
    matches!(error, TooManyComponents(_) | TooManyOccurrences(_) | TooManyReplicas(_) | TooLong(_) | TooDeep)
}

/// Parses a diagram in which one rating may be a question mark. Also returns the name of that component.
fn parse_with_unknown(text: &str) -> Result<(Diagram, Option<Name>), Refusal> {
    if text.matches(UNKNOWN).count() > 1 {
        return Err("only one component can be unknown; give the others their values".into());
    }
    let diagram = parse(&text.replace(UNKNOWN, " 100%"))?;
    if !text.contains(UNKNOWN) {
        return Ok((diagram, None));
    }

    let other = parse(&text.replace(UNKNOWN, " 99%"))?;
    let unknown = diagram.names().into_iter().find(|name| diagram.rating(name) != other.rating(name));
    Ok((diagram, unknown))
}

/// Lists a diagram's components, the least dependable first. An unknown one is the only choice.
pub fn component_options(text: &str) -> Vec<(String, String)> {
    let Ok((diagram, unknown)) = parse_with_unknown(text) else { return Vec::new() };
    let mut names = unknown.map_or_else(|| diagram.names(), |name| vec![name]);
    let down = |name: &Name| diagram.spec(name).map_or(0.0, |spec| Probability::from_spec(spec).down);
    names.sort_by(|one, other| down(other).total_cmp(&down(one)));
    names.iter().map(|name| (name.to_string(), component_label(name))).collect()
}

pub fn month_options(_: &Inputs) -> Vec<(String, String)> {
    [("30d", "30 days"), ("average", "30.44 days")].map(|(id, label)| (id.to_owned(), label.to_owned())).into()
}

/// Returns the first component that has a lifetime, but no time to repair.
fn first_without_repair(diagram: &Diagram) -> Option<Name> {
    let has_lifetime = |name: &Name| matches!(diagram.spec(name), Some(Spec::Mtbf { .. }));
    diagram.names().into_iter().find(|name| has_lifetime(name) && diagram.rating(name).and_then(Rating::mttr).is_none())
}

pub fn lacks_repair_time(inputs: &Inputs) -> bool {
    parse_with_unknown(&inputs.text(&SYSTEM)).is_ok_and(|(diagram, _)| first_without_repair(&diagram).is_some())
}

/// Returns whether the time matters to a system's reliability. It may, as long as the system cannot be read.
pub fn depends_on_time(inputs: &Inputs) -> bool {
    let Ok((diagram, _)) = parse_with_unknown(&inputs.text(&MISSION_SYSTEM)) else { return true };
    diagram.specs().values().any(|spec| !Life::from_spec(spec).is_fixed())
}

/// Returns whether the length of a month or a year matters to a diagram.
pub fn depends_on_calendar(diagram: &Diagram) -> bool {
    let under = |calendar| diagram.clone().resolved(Tick::HOUR, calendar);
    under(Calendar::Average) != under(Calendar::ThirtyDays)
}

fn to_tick(given: &Given, time: Time) -> Result<Tick, FieldError> {
    let tick = Tick((time.in_unit(SECOND) * 1e6 + 0.5) as u64);
    let is_in_range = (Tick::MILLISECOND..=Tick::MAX_TYPED).contains(&tick);
    if is_in_range {
        Ok(tick)
    } else {
        Err(given.error(Refusal::limit("this sheet takes times from 1 ms to 100,000 years")))
    }
}

impl System {
    /// Reads a system all of whose components are known.
    pub fn read(givens: &Givens, measure: Measure) -> Result<System, FieldError> {
        if givens.text(&SYSTEM).contains(UNKNOWN) {
            return Err(SYSTEM.error("give every component its value, or choose “One component” to find the `?`"));
        }
        let diagram = givens.read(&SYSTEM, parse)?;
        System::new(givens, diagram, None, measure)
    }

    /// Reads a system with the component to solve for, whose own rating is not used.
    pub fn read_with_unknown(givens: &Givens, measure: Measure) -> Result<(System, Name), FieldError> {
        let (diagram, marked) = givens.read(&SYSTEM, parse_with_unknown)?;
        let name = chosen_component(givens, &diagram)?;
        if let Some(marked) = marked.filter(|marked| *marked != name) {
            return Err(COMPONENT.error(format!("the `?` marks {}; choose that component", component_label(&marked))));
        }
        Ok((System::new(givens, diagram, Some(&name), measure)?, name))
    }

    fn new(givens: &Givens, diagram: Diagram, unknown: Option<&Name>, measure: Measure) -> Result<System, FieldError> {
        let calendar = if givens.text(&MONTH) == "average" { Calendar::Average } else { Calendar::ThirtyDays };
        let mut reading = read_as(&diagram, unknown) + ".";
        if givens.text(&BETA).is_empty() {
            let is_shared = !repeated_names(&diagram).is_empty();
            reading +=
                if is_shared { " Different components fail independently." } else { " Failures are independent." };
        }
        if depends_on_calendar(&diagram) && !givens.has(&MONTH) {
            reading += " A month has 30 days, and a year 365.";
        }
        givens.read_as(&SYSTEM, reading);

        let mut config = AvailabilityConfig { calendar, ..AvailabilityConfig::default() };
        if givens.has(&REPAIR) {
            config.mttr = repair_time(givens, &diagram)?.unwrap_or(config.mttr);
        }
        config.set_diagram(diagram);

        let time = if givens.has(&TIME) { Some(givens.time(&TIME)?) } else { None };
        if measure == Measure::Reliability {
            // Fixed probabilities hold for any time.
            let length = time.map_or(Ok(Tick::HOUR), |time| to_tick(&TIME, time))?;
            config.mission = Some(length);
        }

        let beta = givens.read_optional(&BETA, |text| {
            let plain = number::normalise(text, Quantity::Percent, "").unwrap_or_else(|_| text.to_owned());
            Ok(parse_percent(&plain)?)
        })?;
        config.beta = beta.unwrap_or_default();
        if config.check().is_err() {
            return Err(BETA.error("a common cause cannot be combined with cold standby; empty this field"));
        }

        let time = time.filter(|_| config.depends_on_time() || unknown.is_some());
        Ok(System { config, time })
    }

    /// Returns the availability, or the reliability on a mission.
    pub fn probability(&self) -> Result<Probability, FieldError> {
        let config = &self.config;
        let result = match config.mission {
            Some(time) => Mission::new(&config.diagram).map(|mission| mission.reliability(hours(time))),
            None => evaluate(&config.diagram, common_cause(config)).map(|exact| exact.system),
        };
        result.map_err(|error| SYSTEM.error(Refusal::limit(error.to_string())))
    }

    /// Returns the steps that lead to the system's `probability`.
    pub fn steps(&self, probability: Probability) -> Vec<Equation> {
        probability_steps(&self.config, probability).into_iter().filter_map(|step| step.equation).collect()
    }

    /// Returns the same system with another rating for one component.
    pub fn with_rating(&self, name: &Name, rating: &Rating) -> System {
        let mut system = self.clone();
        system.config.rate(std::slice::from_ref(name), |_| Some(rating.clone()));
        system
    }

    /// Returns ` after 800 h`, or nothing if no time matters.
    pub fn after_time(&self) -> String {
        self.time.map(|time| format!(" after {}", time.text())).unwrap_or_default()
    }

    /// Returns the system's run in the lab.
    pub fn run(&self) -> Run {
        let mut config = self.config.clone();
        if let Some(time) = config.mission {
            config.set_mission_in_hours(time);
        }

        let has_all_repairs = config.diagram.names().iter().all(|name| config.given_mttr(name).is_some());
        let needs_repair = config.mission.is_none() && !has_all_repairs;
        let adds = if needs_repair { "a repair time of 1 h" } else { "" };
        Run { lab: crate::LAB.id, query: scene_query(&config), adds }
    }

    /// Adds the system's picture and its run to a solution, and a warning if a name is repeated.
    pub fn illustrate(&self, mut solution: Solution) -> Solution {
        let config = self.config.clone();
        if let Some(name) = repeated_names(&config.diagram).first().map(component_label) {
            let warning =
                format!("Each “{name}” is the same component. For separate ones, name them “{name}1” and “{name}2”.");
            solution.remark = format!("{warning} {}", solution.remark).trim_end().to_owned();
        }
        solution.with_run(Ok(self.run())).with_picture(move |figure| sheet_picture(&config, figure))
    }
}

/// Reads the time to repair, which must be given if a component has only a lifetime.
fn repair_time(givens: &Givens, diagram: &Diagram) -> Result<Option<Tick>, FieldError> {
    if !givens.text(&REPAIR).is_empty() {
        return to_tick(&REPAIR, givens.time(&REPAIR)?).map(Some);
    }
    match first_without_repair(diagram) {
        None => Ok(None),
        Some(name) => Err(REPAIR.error(format!(
            "The availability of {} depends on its time to repair. Enter one, such as `4 h`. Without repair, use the \
             sheet “Reliability over time”",
            component_label(&name)
        ))),
    }
}

pub fn chosen_component(givens: &Givens, diagram: &Diagram) -> Result<Name, FieldError> {
    givens.read(&COMPONENT, |text| {
        let found = diagram.names().into_iter().find(|name| name.as_str() == text.replace(' ', "_"));
        found.ok_or_else(|| format!("the system has no component `{}`; choose another", truncate(text)).into())
    })
}

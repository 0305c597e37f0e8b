//! The lab's result as plain text. Scripts read it by its labels, and the tests check cards' evidence against it.

use faultline_model::block_diagram::minimal_sets::ENUMERATED_MAX;
use faultline_model::block_diagram::{Name, Rating};
use faultline_model::maths::availability::Evaluation;
use faultline_model::maths::outages::Simulation;
use faultline_model::maths::probability::Probability;
use faultline_model::tick::Period;

use super::crashes::survives;
use super::full_working::{full_working, year_hours};
use super::mean_times::{FleetFailures, MeanHours};
use super::solution::{ErrorBudget, Solution};
use super::{AvailabilityRun, MissionRun, reference_component, shared_components};
use crate::labs::availability::settings::AvailabilityConfig;
use crate::labs::availability::settings::digits::{precise_percent, six_digits};
use crate::labs::availability::strings;
use crate::labs::availability::strings::{component_label, hidden_shortfall, interval, is_met, nines, target, weakest};
use crate::ui::format::{self, pluralise, significant};

/// A named result: a line of the report, or a row of a table.
pub struct Figure {
    pub label: String,
    pub value: String,
}

impl Figure {
    fn new(label: &str, value: String) -> Figure {
        Figure { label: label.to_owned(), value }
    }

    fn line(&self) -> String {
        format!("{}: {}", self.label, self.value)
    }
}

/// Formats the report.
pub fn report(config: &AvailabilityConfig, run: &AvailabilityRun) -> String {
    let mut lines = vec![format!("Diagram: {}", config.diagram)];
    match (&run.mission, &run.exact) {
        (Some(mission), _) => lines.extend(mission_figures(config, mission).iter().map(Figure::line)),
        (None, Ok(exact)) => lines.extend(exact_lines(config, exact)),
        (None, Err(error)) if config.mission.is_some() => lines.push(format!("Reliability: not computed, {error}")),
        (None, Err(error)) => lines.push(format!("Availability: not computed, {error}")),
    }
    for (name, n) in shared_components(&config.diagram) {
        lines.push(format!("Shared: {name} appears {n} times and is one component"));
    }
    if config.mission.is_none() {
        match run.simulated() {
            Ok(simulation) => lines.push(simulated_line(config, simulation)),
            Err(error) => lines.push(format!("Simulated: not run, {error}")),
        }
        lines.extend(run.first_year.iter().map(|year| format!("First year: {}", first_year(year))));
    }
    lines.extend((!config.crashed.is_empty()).then(|| {
        let state = if survives(&config.diagram, &config.crashed) { "up" } else { "down" };
        format!("Crashed: {}; the system is {state}", config.crashed.join(", "))
    }));
    lines.extend(analysis_figures(config, run).iter().map(Figure::line));
    let mut equations: Vec<_> = full_working(config, run).into_iter().filter_map(|step| step.equation).collect();
    equations.extend(solved(config, run).and_then(|(_, solution)| solution.times).iter().flat_map(|it| it.working()));
    equations.extend(FleetFailures::new(config).iter().flat_map(FleetFailures::working));
    lines
        .extend((1..).zip(equations).map(|(n, it)| format!("Step {n}: {}; {}{}", it.title, it.left_side(), it.result)));
    let has_years = config.mission.is_none() || config.fleet.is_some();
    lines.extend(has_years.then(|| strings::year_convention(config.calendar).to_owned()));
    // Replace non-breaking spaces, which would break searching in a document.
    lines.join("\n").replace('\u{a0}', " ")
}

fn hours_or_none(hours: Option<f64>) -> String {
    hours.map_or_else(|| "none".to_owned(), |hours| format!("{} h", six_digits(hours)))
}

/// Returns the figures about a mission without repair.
pub fn mission_figures(config: &AvailabilityConfig, mission: &MissionRun) -> Vec<Figure> {
    let crossover = mission.model.crossover(config.life(&reference_component(config, None)));
    let mut figures = vec![
        Figure::new("Mission time", hours_or_none(Some(mission.hours))),
        Figure::new("Reliability", precise_percent(mission.reliability)),
        Figure::new("MTTF", hours_or_none(mission.mttf)),
        Figure::new("Crossover", hours_or_none(crossover)),
    ];
    if config.target.is_some() {
        figures.push(target_figure(config, mission.reliability));
        figures.push(Figure::new("Time to target", hours_or_none(mission.model.time_to(target(config)))));
    }
    figures
}

/// Returns the figures about the outages, the minimal sets, the error budget, the component to solve for and its fleet.
pub fn analysis_figures(config: &AvailabilityConfig, run: &AvailabilityRun) -> Vec<Figure> {
    let availability = run.system().filter(|_| config.mission.is_none());
    let mut figures = Vec::new();
    if availability.is_some() {
        let per_year = run.mean_cycle().map_or(0.0, |cycle| year_hours(config) / cycle);
        figures.push(Figure::new("Mean uptime between outages", hours_or_none(run.mean_uptime())));
        figures.push(Figure::new("Mean time between outages", hours_or_none(run.mean_cycle())));
        figures.push(Figure::new("Outages per year", six_digits(per_year)));
    }
    figures.extend(config.diagram.names().iter().filter_map(|name| log_figures(config, name)).flatten());
    let structure = config.diagram.structure();
    let set = |set: &Vec<usize>| {
        format!("{{{}}}", set.iter().map(|i| structure.instances[*i].id.as_str()).collect::<Vec<_>>().join(", "))
    };
    let [cuts, paths] = match structure.minimal_sets() {
        Some(sets) => [sets.cuts, sets.paths].map(|sets| sets.iter().map(set).collect::<Vec<_>>().join(" ")),
        None => [(); 2].map(|()| format!("not listed for more than {ENUMERATED_MAX} components")),
    };
    figures.extend([Figure::new("Minimal cut sets", cuts), Figure::new("Minimal path sets", paths)]);
    if let Some(budget) = availability.and_then(|system| ErrorBudget::new(config, system)) {
        figures.push(Figure::new("Error budget per month", format!("{} min", six_digits(budget.allowed))));
        figures.push(Figure::new("Error budget left", format!("{} min", six_digits(budget.left))));
    }
    if let Some((name, solution)) = solved(config, run) {
        let impossible =
            || format!("impossible; the system reaches at most {}", precise_percent(solution.requirement.best));
        let needed = solution.requirement.needed.map_or_else(impossible, precise_percent);
        figures.push(Figure::new(&format!("Needed {} of {name}", strings::measure(config)), needed));
        let mttr = solution.times.as_ref().map(|times| times.mttr());
        let mttf = solution.times.as_ref().map(|times| times.mttf()).or(solution.mttf);
        figures.extend(mttr.map(|_| Figure::new(&format!("Needed MTTR of {name}"), hours_or_none(mttr))));
        figures.extend(mttf.map(|_| Figure::new(&format!("Needed MTTF of {name}"), hours_or_none(mttf))));
    }
    if config.fleet.is_some() {
        let fleet = FleetFailures::new(config);
        let per_year = fleet.as_ref().map_or_else(|| "none".to_owned(), |fleet| six_digits(fleet.per_year()));
        let between = fleet.as_ref().map(FleetFailures::mean_time_between);
        figures.push(Figure::new("Fleet failures per year", per_year));
        figures.push(Figure::new("Mean time between fleet failures", hours_or_none(between)));
    }
    figures
}

/// Returns the component that the user has chosen to solve for, with its solution.
fn solved(config: &AvailabilityConfig, run: &AvailabilityRun) -> Option<(Name, Solution)> {
    let name = Some(config.solved_component()).filter(|name| config.solve.as_ref() == Some(name))?;
    let solution = Solution::new(config, run, &name)?;
    Some((name, solution))
}

/// Returns the mean times of a component, if they come from a log of outages.
fn log_figures(config: &AvailabilityConfig, name: &Name) -> Option<[Figure; 2]> {
    let Rating::Log(_) = config.diagram.rating(name)? else { return None };
    let MeanHours { mttf, mttr } = MeanHours::new(config, name)?;
    Some([
        Figure::new(&format!("MTTF of {name}"), hours_or_none(Some(mttf))),
        Figure::new(&format!("MTTR of {name}"), hours_or_none(Some(mttr))),
    ])
}

fn target_figure(config: &AvailabilityConfig, system: Probability) -> Figure {
    let verdict = if is_met(system, config) { "met" } else { "missed" };
    let shortfall = hidden_shortfall(system, target(config)).filter(|_| config.mission.is_none());
    let by = shortfall.map(|shortfall| format!(" by {shortfall}")).unwrap_or_default();
    Figure::new("Target", format!("{} % is {verdict}{by}", config.target_or_default()))
}

fn exact_lines(config: &AvailabilityConfig, exact: &Evaluation) -> Vec<String> {
    let system = exact.system;
    let mut lines = vec![
        format!("Availability: {}", format::probability(system)),
        format!("Unavailability: {}", significant(system.down)),
        format!("Nines: {}", nines(system)),
    ];
    lines.extend(
        Period::ALL
            .map(|period| format!("Downtime per {}: {}", period.word(), system.downtime_in(period, config.calendar))),
    );
    if let Some(first) = exact.components.iter().find(|component| component.gain_rank == 1 && component.gain > 0.0) {
        let gain = Probability::from_down(first.gain).downtime_in(Period::Year, config.calendar);
        let names: Vec<String> = weakest(exact).map(component_label).collect();
        lines.push(format!(
            "Improve first: {}; if it never failed, the downtime would be {gain} a year less",
            names.join(" or ")
        ));
    }
    if config.beta.digits() > 0 {
        let groups = pluralise(exact.groups.len(), "redundant group");
        lines.push(format!("Common cause: β = {} % in {groups}", config.beta));
    }
    lines.push(target_figure(config, system).line());
    lines
}

fn simulated_line(config: &AvailabilityConfig, simulation: &Simulation) -> String {
    format!(
        "Simulated: {} with seed {}: {}; trace {}",
        pluralise(simulation.n_years() as usize, "year"),
        config.seed,
        interval(simulation),
        simulation.fingerprint_text(),
    )
}

fn first_year(year: &Simulation) -> String {
    let outages = pluralise(year.system.n_outages as usize, "outage");
    let failures: Vec<String> = year.instances.iter().map(|it| format!("{} {}", it.id, it.n_outages)).collect();
    format!("{outages}, down for {}; failures: {}", year.system.down_total, failures.join(", "))
}

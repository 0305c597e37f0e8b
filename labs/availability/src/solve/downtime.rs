//! The sheet about one service's mean times, outages and error budget. It needs no diagram.

use faultline_lab_kit::solve::drawing::{drawing, room};
use faultline_model::reliability::block_diagram::rating::compact_hours;
use faultline_model::reliability::mtbf::{Fleet, needed_mttf, needed_mttr};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::{Calendar, Span};
use faultline_model::units::tick::Tick;
use faultline_platform::digits::{precise, precise_percent, six_digits};
use faultline_platform::format::{format_thousands, percent, pluralise};
use faultline_platform::query;
use faultline_study::problem::{Equation, Figure, mistakes};
use faultline_study::solve::read::{self, DAY, HOUR, MINUTE, SECOND, Time, TimeUnit, from_percent};
use faultline_study::solve::{
    Answer, Exercise, FieldError, Find, Form, Given, Givens, Refusal, Run, Solution, Solved, Worked,
};
use faultline_viz::shapes::{path, text};
use yew::prelude::*;

use super::PERIOD;
use crate::LAB;
use crate::settings::{FLEET_MAX, outage_list, read_as};

pub static MTTF: Given = Given::line("mttf", "Mean uptime (MTTF)", "2000 h");
static MTTR: Given = Given::line("mttr", "Mean repair (MTTR)", "4 h");
pub static UNIT_MTTR: Given = Given::line("mttr", "MTTR (optional)", "");
static OUTAGES: Given = Given::lines("outages", "Length of each outage", "25 min, 2 h, 40 min");
static OUTAGES_SO_FAR: Given = Given::lines("outages", "Outages so far (optional)", "");
static OBSERVED: Given = Given::line("days", "Observed period, in days or with a unit", "30");
static BUDGET_PERIOD: Given = Given::line("days", "Period, in days or with a unit", "30");
static AVAILABILITY: Given = Given::line("target", "Availability", "99.9%");
static TARGET: Given = Given::line("target", "Target (SLO)", "99.9%");
static BURN: Given = Given::line("burn", "Burn rate", "14.4");
pub static FLEET: Given = Given::line("fleet", "Units in the fleet", "10000");

const MEAN_TIMES: Form = Form { id: "times", label: "Mean times", rows: &[&[&MTTF, &MTTR]] };
const LOG: Form = Form { id: "outages", label: "Outages", rows: &[&[&OUTAGES], &[&OBSERVED]] };
const PERCENTAGE: Form = Form { id: "percent", label: "Availability", rows: &[&[&AVAILABILITY]] };

pub static FIND_FLEET: Find =
    Find::new("fleet", &[Form::only(&[&[&MTTF, &UNIT_MTTR]])], fleet).needs(&[&[&FLEET], &[&PERIOD]]);

pub static DOWNTIME: Exercise = Exercise {
    id: "downtime",
    finds: &[
        &Find::new("availability", &[MEAN_TIMES, LOG], availability),
        &Find::new("downtime", &[MEAN_TIMES, PERCENTAGE], downtime).needs(&[&[&PERIOD]]),
        &Find::new("mean-times", &[LOG], mean_times),
        &Find::new("mttr", &[MEAN_TIMES], mttr).in_place_of(&MTTR).needs(&[&[&TARGET]]),
        &Find::new("mttf", &[MEAN_TIMES], mttf).in_place_of(&MTTF).needs(&[&[&TARGET]]),
        &Find::new("budget", &[Form::only(&[&[&TARGET], &[&BUDGET_PERIOD]])], budget).needs(&[&[&OUTAGES_SO_FAR]]),
        &Find::new("lifetime", &[Form::only(&[&[&BUDGET_PERIOD]])], lifetime).needs(&[&[&BURN]]),
        &FIND_FLEET,
    ],
};

const OUTAGES_MAX: usize = 2_000;
/// The most outages that a sum writes out.
const TERMS_MAX: usize = 12;
const INVERTED: &str = "That is the unavailability. Subtract it from 1.";

/// A service's mean uptime and mean time to repair.
#[derive(Clone, Copy)]
struct Cycle {
    mttf: Time,
    mttr: Time,
}

impl Cycle {
    fn read(givens: &Givens) -> Result<Cycle, FieldError> {
        Ok(Cycle { mttf: givens.time(&MTTF)?, mttr: givens.time(&MTTR)? })
    }

    fn availability(self) -> Probability {
        let (up, down) = (self.mttf.amount, self.mttr.in_unit(self.mttf.unit));
        Probability { up: up / (up + down), down: down / (up + down) }
    }

    fn availability_steps(self) -> Vec<Equation> {
        let (up, down) = (six_digits(self.mttf.amount), six_digits(self.mttr.in_unit(self.mttf.unit)));
        let formula = format!("{up} / ({up} + {down})");
        let step = Equation::by_rule("Availability", "A = MTTF / (MTTF + MTTR)", formula, precise(self.availability()));
        converted("The MTTR", self.mttr, self.mttf.unit).into_iter().chain([step]).collect()
    }

    fn run(self) -> Result<Run, String> {
        let (mttf, mttr) =
            to_span(self.mttf).zip(to_span(self.mttr)).ok_or("The lab takes times from 1 ms to 100,000 years.")?;
        let query = query::write(&[("d", format!("service mtbf {mttf} mttr {mttr}"))]);
        Ok(Run { lab: LAB.id, query, adds: "random outages" })
    }

    /// Adds the picture of one cycle, and its run. `unknown` is the given that is to be found, if it is a mean time.
    fn illustrate(self, solution: Solution, unknown: Option<&'static Given>) -> Solution {
        solution.with_run(self.run()).with_picture(move |figure| {
            let shown = |given: &Given, time: Time| {
                let is_open = !figure.is_done && unknown.is_some_and(|unknown| unknown.key == given.key);
                if is_open { "?".to_owned() } else { time.text() }
            };
            picture(figure, &shown(&MTTF, self.mttf), &shown(&MTTR, self.mttr))
        })
    }
}

/// Writes a time for the lab, if it can take it.
fn to_span(time: Time) -> Option<String> {
    let milliseconds = (time.in_unit(SECOND) * 1e3 + 0.5) as u64;
    let tick = Tick(milliseconds.checked_mul(Tick::MILLISECOND.0)?);
    (Tick::MILLISECOND..=Tick::MAX_TYPED).contains(&tick).then(|| compact_hours(tick))
}

/// Draws a service that is up, down and up again. It is not to scale.
fn picture(figure: &Figure, uptime: &str, repair: &str) -> Html {
    let width = room(figure).min(520);
    let [fails, returns] = [width * 55 / 100, width * 75 / 100];
    let content = html! {
        <>
            { path("pen", format!("M10 34H{fails}V66H{returns}V34H{}", width - 10)) }
            { path("red", format!("M{fails} 66H{returns}")) }
            { text("blue", [fails / 2, 24], 16, format!("up for {uptime}")) }
            { text("red", [fails.midpoint(returns), 88], 16, format!("down for {repair}")) }
        </>
    };
    drawing(
        figure,
        [width, 98],
        format!("On average, the service is up for {uptime}, and then down for {repair}."),
        content,
    )
}

/// Returns the step that converts a time to another unit, unless it is in that unit.
fn converted(name: &str, time: Time, unit: TimeUnit) -> Option<Equation> {
    let factor = time.unit.seconds / unit.seconds;
    let operation =
        if factor > 1.0 { format!("× {}", six_digits(factor)) } else { format!("/ {}", six_digits(1.0 / factor)) };
    let formula = format!("{} {operation}", six_digits(time.amount));
    let result = Time { amount: time.in_unit(unit), unit }.text();
    (time.unit != unit).then(|| Equation::new(format!("{name} in {}s", unit.word), formula, result))
}

/// Outages in a period.
struct Log {
    /// Their lengths, in `unit`.
    lengths: Vec<f64>,
    unit: TimeUnit,
    period: Time,
}

impl Log {
    /// Reads the outages, of which there may be none. Their lengths are kept in `unit`, or else in one that suits them.
    fn read(givens: &Givens, period: Time, unit: Option<TimeUnit>) -> Result<Log, FieldError> {
        let outages: Vec<Span> = givens.read(&OUTAGES, |text| Ok(outage_list::parse(text)?))?;
        if outages.len() > OUTAGES_MAX {
            let limit = format_thousands(OUTAGES_MAX as u64);
            return Err(
                OUTAGES.error(Refusal::limit(format!("this sheet takes up to {limit} outages, not {}", outages.len())))
            );
        }
        if !outages.is_empty() {
            givens.read_as(&OUTAGES, read_as::outages(&outages));
        }

        let seconds: Vec<f64> =
            outages.iter().map(|outage| outage.length(Calendar::ThirtyDays).0 as f64 / 1e6).collect();
        if seconds.iter().sum::<f64>() >= period.in_unit(SECOND) {
            return Err(
                OUTAGES.error(format!("the outages take up the whole period of {}; check their units", period.text()))
            );
        }

        let are_whole = |unit: &TimeUnit| seconds.iter().all(|length| length % unit.seconds == 0.0);
        let unit = unit.or([HOUR, MINUTE].into_iter().find(are_whole)).unwrap_or(MINUTE);
        Ok(Log { lengths: seconds.iter().map(|length| length / unit.seconds).collect(), unit, period })
    }

    fn read_observed(givens: &Givens) -> Result<Log, FieldError> {
        let log = Log::read(givens, givens.period(&OBSERVED)?, None)?;
        if log.downtime() > 0.0 {
            Ok(log)
        } else {
            Err(OUTAGES.error("expected at least one outage, such as `25 min`"))
        }
    }

    fn downtime(&self) -> f64 {
        self.lengths.iter().sum()
    }

    fn length(&self) -> f64 {
        self.period.in_unit(self.unit)
    }

    fn time(&self, amount: f64) -> Time {
        Time { amount, unit: self.unit }
    }

    /// Returns the step that adds the outages up, if there are several.
    fn sum_step(&self) -> Option<Equation> {
        let terms: Vec<String> = self.lengths.iter().map(|length| six_digits(*length)).collect();
        let formula =
            if terms.len() > TERMS_MAX { format!("the sum of all {}", terms.len()) } else { terms.join(" + ") };
        (terms.len() > 1)
            .then(|| Equation::new("Total downtime".to_owned(), formula, self.time(self.downtime()).text()))
    }

    fn first_steps(&self) -> Vec<Equation> {
        self.sum_step().into_iter().chain(converted("The period", self.period, self.unit)).collect()
    }

    fn cycle(&self) -> Cycle {
        let n = self.lengths.len() as f64;
        Cycle { mttf: self.time((self.length() - self.downtime()) / n), mttr: self.time(self.downtime() / n) }
    }
}

fn availability(givens: &Givens) -> Solved {
    const QUESTION: &str = "What is the availability?";
    if givens.has(&OUTAGES) {
        let log = Log::read_observed(givens)?;
        let right = log.cycle().availability();
        let formula = format!("1 − {} / {}", six_digits(log.downtime()), six_digits(log.length()));

        let mut steps = log.first_steps();
        steps.push(Equation::by_rule("Availability", "A = 1 − downtime / period", formula, precise(right)));
        let answer = Answer::probability(right, mistakes([(right.down, INVERTED)]));
        return Ok(Solution::new(QUESTION, [answer.after(steps)]).with_run(log.cycle().run()));
    }

    let cycle = Cycle::read(givens)?;
    let right = cycle.availability();
    let unconverted = cycle.mttf.amount / (cycle.mttf.amount + cycle.mttr.amount);
    let wrong = mistakes([
        (right.down, INVERTED),
        (unconverted, "The two times have different units. Convert one of them first."),
        (1.0 - right.down / right.up, "You divided by the MTTF, but a whole cycle includes the repair."),
    ]);
    let remark = "If your exercise’s MTBF includes the repair, enter MTBF − MTTR as the mean uptime.";
    let solution = Solution::new(QUESTION, [Answer::probability(right, wrong).after(cycle.availability_steps())]);
    Ok(cycle.illustrate(solution.with_remark(remark), None))
}

/// Works out the downtime in a period, in the unit in which it reads best.
pub fn in_period(availability: Probability, period: Time) -> Worked {
    share_of_period("Downtime", "(1 − A) × period", availability, period, None)
}

/// Works out the part of a period for which something is not `up`.
pub fn share_of_period(title: &str, rule: &str, up: Probability, period: Time, unit: Option<TimeUnit>) -> Worked {
    let unit = unit.unwrap_or(TimeUnit::for_downtime(up.down * period.in_unit(SECOND)));
    let length = period.in_unit(unit);
    let right = up.down * length;

    let mut wrong = mistakes([(length - right, "That is the uptime. Use 1 − A.")]);
    for other in [SECOND, MINUTE, HOUR, DAY].into_iter().filter(|other| *other != unit) {
        wrong
            .push((up.down * period.in_unit(other), format!("That is in {}s. Give it in {}s.", other.word, unit.word)));
    }

    let answer = Answer::time(right, unit.symbol, wrong);
    let formula = format!("{} × {}", six_digits(up.down), six_digits(length));
    let step = Equation::by_rule(title, rule, formula, &answer.text);
    answer.after(converted("The period", period, unit).into_iter().chain([step]).collect())
}

/// Gives the availability, and a long downtime in mixed units.
pub fn remark(availability: Probability, period: Time) -> String {
    let seconds = availability.down * period.in_unit(SECOND);
    let mixed = if (60.0..1e12).contains(&seconds) {
        format!("That is {}. ", Tick((seconds * 1e6 + 0.5) as u64))
    } else {
        String::new()
    };
    format!("{mixed}The availability is {}.", precise_percent(availability))
}

fn downtime(givens: &Givens) -> Solved {
    let cycle = if givens.has(&MTTF) { Some(Cycle::read(givens)?) } else { None };
    let availability = match cycle {
        Some(cycle) => cycle.availability(),
        None => from_percent(givens.percent(&AVAILABILITY)?),
    };
    let period = givens.period(&PERIOD)?;

    let mut worked = in_period(availability, period);
    worked.steps.splice(..0, cycle.into_iter().flat_map(Cycle::availability_steps));
    let solution = Solution::new(format!("How long is it down in {}?", period.text()), [worked]);
    let solution = solution.with_remark(remark(availability, period));
    Ok(match cycle {
        Some(cycle) => cycle.illustrate(solution, None),
        None => solution.with_run(Ok(percentage_run(availability))),
    })
}

fn percentage_run(availability: Probability) -> Run {
    let query = query::write(&[("d", format!("service {}%", availability.percent())), ("month", "30d".to_owned())]);
    Run { lab: LAB.id, query, adds: "a repair time of 1 h" }
}

fn mean_times(givens: &Givens) -> Solved {
    let log = Log::read_observed(givens)?;
    let cycle = log.cycle();
    let n = log.lengths.len();
    let (length, downtime) = (six_digits(log.length()), six_digits(log.downtime()));

    let mut mttf_steps = log.first_steps();
    mttf_steps.push(Equation::by_rule(
        "MTTF",
        "uptime / outages",
        format!("({length} − {downtime}) / {n}"),
        cycle.mttf.text(),
    ));
    let wrong =
        mistakes([(log.length() / n as f64, "That includes the repairs. Subtract the downtime from the period.")]);
    let mttf = Answer::time(cycle.mttf.amount, log.unit.symbol, wrong).labelled("MTTF").after(mttf_steps);

    let mttr_step = Equation::by_rule("MTTR", "downtime / outages", format!("{downtime} / {n}"), cycle.mttr.text());
    let wrong = mistakes([(log.downtime(), "That is the total downtime. Divide it by the number of outages.")]);
    let mttr = Answer::time(cycle.mttr.amount, log.unit.symbol, wrong).labelled("MTTR").after(vec![mttr_step]);

    let between = log.time(log.length() / n as f64).text();
    let remark = format!(
        "With the repair, the MTBF is {between}. The availability is {}.",
        precise_percent(cycle.availability())
    );
    let question = format!("What are the mean times, with {} in {}?", pluralise(n, "outage"), log.period.text());
    Ok(Solution::new(question, [mttf, mttr]).with_remark(remark).with_run(cycle.run()))
}

/// Works out the longest MTTR that gives an availability, in the unit of the MTTF.
pub fn longest_mttr(mttf: Time, availability: Probability) -> Worked {
    let right = needed_mttr(mttf.amount, availability);
    let wrong =
        mistakes([(mttf.amount * availability.down, "You left out the division by A: a cycle includes the repair.")]);
    let answer = Answer::time(right, mttf.unit.symbol, wrong);

    let formula =
        format!("{} × {} / {}", six_digits(mttf.amount), precise(availability.inverted()), precise(availability));
    let step = Equation::by_rule("The longest MTTR at this MTTF", "MTTR = MTTF × (1 − A) / A", formula, &answer.text);
    answer.after(vec![step])
}

/// Works out the shortest MTTF that gives an availability, in the unit of the MTTR.
pub fn shortest_mttf(mttr: Time, availability: Probability) -> Worked {
    let right = needed_mttf(mttr.amount, availability);
    let wrong = mistakes([(mttr.amount / availability.down, "That is a whole cycle. Subtract the repair.")]);
    let answer = Answer::time(right, mttr.unit.symbol, wrong);

    let formula =
        format!("{} × {} / {}", six_digits(mttr.amount), precise(availability), precise(availability.inverted()));
    let step = Equation::by_rule("The shortest MTTF at this MTTR", "MTTF = MTTR × A / (1 − A)", formula, &answer.text);
    answer.after(vec![step])
}

/// Gives a time in the unit in which it reads best, unless it is in that unit.
fn in_better_unit(time: Time) -> String {
    let unit = TimeUnit::for_downtime(time.in_unit(SECOND));
    if unit == time.unit {
        String::new()
    } else {
        format!("That is {}.", Time { amount: time.in_unit(unit), unit }.text())
    }
}

fn mttr(givens: &Givens) -> Solved {
    let mttf = givens.time(&MTTF)?;
    let target = from_percent(givens.target(&TARGET)?);
    let mttr = Time { amount: needed_mttr(mttf.amount, target), ..mttf };

    let question = format!("How long may a repair take for {}?", precise_percent(target));
    let solution = Solution::new(question, [longest_mttr(mttf, target)]).with_remark(in_better_unit(mttr));
    Ok(Cycle { mttf, mttr }.illustrate(solution, Some(&MTTR)))
}

fn mttf(givens: &Givens) -> Solved {
    let mttr = givens.time(&MTTR)?;
    let target = from_percent(givens.target(&TARGET)?);
    let mttf = Time { amount: needed_mttf(mttr.amount, target), ..mttr };

    let question = format!("How long must it run between failures for {}?", precise_percent(target));
    let solution = Solution::new(question, [shortest_mttf(mttr, target)]).with_remark(in_better_unit(mttf));
    Ok(Cycle { mttf, mttr }.illustrate(solution, Some(&MTTF)))
}

fn budget(givens: &Givens) -> Solved {
    let target = from_percent(givens.target(&TARGET)?);
    let period = givens.period(&BUDGET_PERIOD)?;
    let unit = TimeUnit::for_downtime(target.down * period.in_unit(SECOND));
    let log = Log::read(givens, period, Some(unit))?;

    let whole = share_of_period("Error budget", "(1 − target) × period", target, period, Some(unit));
    let run = Ok(percentage_run(target));
    if log.lengths.is_empty() {
        let question = format!("How much downtime does {} allow in {}?", precise_percent(target), period.text());
        return Ok(Solution::new(question, [whole]).with_run(run));
    }

    let allowed = target.down * log.length();
    let spent = log.downtime();
    // The outages may use up the budget exactly, but for rounding.
    let slack = allowed * 1e-9;
    let is_over = spent > allowed + slack;
    let left = if allowed - spent > slack { allowed - spent } else { 0.0 };

    let answer = Answer::time(
        left,
        unit.symbol,
        mistakes([(spent, "That is what has been spent. Subtract it from the budget.")]),
    );
    let difference = format!("{} − {}", six_digits(allowed), six_digits(spent));
    let formula = if is_over { format!("max(0, {difference})") } else { difference };
    let step = Equation::by_rule("What is left", "budget − downtime", formula, &answer.text);
    let rest = answer.labelled("Left").after(log.sum_step().into_iter().chain([step]).collect());

    let remark = if is_over {
        format!("The budget is overspent by {}.", log.time(spent - allowed).text())
    } else {
        format!("{} of the budget is spent.", percent(spent / allowed, 1))
    };
    let question = format!("How much of the error budget for {} is left?", period.text());
    Ok(Solution::new(question, [whole.labelled("Budget"), rest]).with_remark(remark).with_run(run))
}

fn lifetime(givens: &Givens) -> Solved {
    let period = givens.period(&BUDGET_PERIOD)?;
    let rate = givens
        .read(&BURN, |text| read::positive(text, &["x", "×", "times"], "a burn rate above 0, such as 4 or 14.4"))?;
    givens.read_as(&BURN, six_digits(rate));

    let lifetime = Time { amount: period.amount / rate, ..period };
    let wrong = mistakes([(period.amount * rate, "You multiplied, but a faster burn ends the budget sooner.")]);
    let answer = Answer::time(lifetime.amount, period.unit.symbol, wrong);
    let formula = format!("{} / {}", six_digits(period.amount), six_digits(rate));
    let step = Equation::by_rule(
        "At a burn rate of 1, the budget lasts for the period",
        "period / burn rate",
        formula,
        &answer.text,
    );

    let question = format!("How long does a budget for {} last at a burn rate of {}?", period.text(), six_digits(rate));
    let remark = if lifetime.in_unit(DAY) < 3.0 { in_better_unit(lifetime) } else { String::new() };
    let no_run = "The lab runs outages, so it needs a target rather than a burn rate.".to_owned();
    Ok(Solution::new(question, [answer.after(vec![step])]).with_remark(remark).with_run(Err(no_run)))
}

/// Works out the failures among `size` units in a period. Without an MTTR, a unit is replaced at once.
pub fn fleet_failures(size: u32, mttf: Time, mttr: Option<Time>, period: Time) -> Worked {
    let unit = mttf.unit;
    let repair = mttr.map_or(0.0, |mttr| mttr.in_unit(unit));
    let fleet = Fleet::new(size, mttf.amount, repair);
    let right = fleet.failures_in(period.in_unit(unit));

    let (assumption, cycle_name) =
        if mttr.is_some() { ("repaired", "(MTTF + MTTR)") } else { ("replaced at once", "MTTF") };
    let cycle = if mttr.is_some() {
        format!("({} + {})", six_digits(mttf.amount), six_digits(repair))
    } else {
        six_digits(mttf.amount)
    };
    let between = Time { amount: fleet.mean_time_between_failures(), unit };

    let mut steps: Vec<Equation> = converted("The period", period, unit).into_iter().collect();
    steps.extend(mttr.and_then(|mttr| converted("The MTTR", mttr, unit)));
    let title = "Mean time between failures in the fleet";
    steps.push(Equation::by_rule(title, format!("{cycle_name} / units"), format!("{cycle} / {size}"), between.text()));
    if mttr.is_some() {
        let formula = format!("{size} × {} / {cycle}", six_digits(repair));
        let rule = format!("units × MTTR / {cycle_name}");
        steps.push(Equation::by_rule("Units down on average", rule, formula, six_digits(fleet.mean_units_down())));
    }
    steps.push(Equation::by_rule(
        format!("Failures, if each unit is {assumption}"),
        format!("units × period / {cycle_name}"),
        format!("{size} × {} / {cycle}", six_digits(period.in_unit(unit))),
        six_digits(right),
    ));

    let wrong = mistakes([(right / f64::from(size), "That is for one unit. Multiply it by the size of the fleet.")]);
    Answer::amount(right, "failures", wrong).after(steps)
}

fn fleet(givens: &Givens) -> Solved {
    let mttf = givens.time(&MTTF)?;
    let mttr = if givens.text(&UNIT_MTTR).is_empty() { None } else { Some(givens.time(&UNIT_MTTR)?) };
    let size = givens.count(&FLEET, FLEET_MAX)?;
    let period = givens.period(&PERIOD)?;

    let question =
        format!("How many failures do {} units have in {}, on average?", format_thousands(size.into()), period.text());
    let solution = Solution::new(question, [fleet_failures(size, mttf, mttr, period)]);
    Ok(solution.with_run(Err("The lab runs up to 64 components, not a fleet.".to_owned())))
}

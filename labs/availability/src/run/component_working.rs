//! The first steps of the working, which turn a component's rating into a probability. Pure.

use faultline_lab_kit::problem::equation::Equation;
use faultline_model::reliability::block_diagram::{Name, OutageLog, Rating, Spec};
use faultline_model::reliability::derivation;
use faultline_model::reliability::mission::{Life, hours};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_platform::digits::{in_hours, precise, six_digits};

use super::is_replicated;
use crate::settings::AvailabilityConfig;
use crate::strings::component_label;

/// Returns the steps that turn a component's rating into a probability.
pub fn component_steps(config: &AvailabilityConfig, name: &Name) -> Vec<Equation> {
    let diagram = &config.diagram;
    let Some((rating, spec)) = diagram.rating(name).zip(diagram.spec(name)) else { return Vec::new() };
    let life = Life::from_spec(spec).mttf();
    let one = if is_replicated(diagram, name) { "One " } else { "" };
    let mut working = ComponentWorking {
        config,
        rating,
        spec,
        subject: format!("{one}{}", component_label(name)),
        mttf: life.unwrap_or_default(),
        steps: Vec::new(),
    };

    if let Rating::Log(log) = rating {
        working.add_mean_times(log);
    }

    let result = precise(derivation::component(diagram, name, config.mission));
    match config.mission {
        Some(time) if life.is_some() => working.add_reliability(time, result),
        _ => working.add_probability(result),
    }
    working.steps
}

struct ComponentWorking<'a> {
    config: &'a AvailabilityConfig,
    rating: &'a Rating,
    spec: &'a Spec,
    /// The start of each step's title.
    subject: String,
    /// In hours, or 0 for a fixed probability.
    mttf: f64,
    steps: Vec<Equation>,
}

impl ComponentWorking<'_> {
    fn add(&mut self, rule: &str, formula: String, result: String) {
        self.steps.push(Equation::new(format!("{}: {rule}", self.subject), formula, result));
    }

    /// Formats the MTTR in hours.
    fn mttr(&self) -> String {
        six_digits(hours(self.spec.mttr().unwrap_or(self.config.mttr)))
    }

    /// Formats the failure rate per hour, if the component was rated by one.
    fn given_rate(&self) -> Option<String> {
        matches!(self.rating, Rating::Rate { .. }).then(|| six_digits(1.0 / self.mttf))
    }

    /// Adds the steps that find the MTTF and the MTTR from a log of outages.
    fn add_mean_times(&mut self, log: &OutageLog) {
        let calendar = self.config.calendar;
        let outages: Vec<String> =
            log.outages().iter().map(|outage| six_digits(hours(outage.length(calendar)))).collect();
        let observed = six_digits(hours(log.observed().length(calendar)));
        let downtime = six_digits(hours(log.downtime(calendar)));
        let n = outages.len();
        self.add("MTTF = uptime / outages", format!("({observed} − {downtime}) / {n}"), in_hours(self.mttf));

        let sum = if n == 1 { downtime } else { format!("({})", outages.join(" + ")) };
        let mttr = hours(self.spec.mttr().unwrap_or_default());
        self.add("MTTR = downtime / outages", format!("{sum} / {n}"), in_hours(mttr));
    }

    /// Adds the steps for a component with a lifetime, on a mission of this length.
    fn add_reliability(&mut self, time: Tick, result: String) {
        if !matches!(self.spec, Spec::Mtbf { .. }) {
            let availability = Probability::from_spec(self.spec);
            let formula = format!("{} × {} / {}", self.mttr(), precise(availability), precise(availability.inverted()));
            self.add("MTTF = MTTR × A / (1 − A)", formula, in_hours(self.mttf));
        }

        let t = six_digits(hours(time));
        match self.given_rate() {
            Some(rate) => self.add("R = e^(−λt)", format!("e^(−{rate} × {t})"), result),
            None => self.add("R = e^(−t / MTTF)", format!("e^(−{t} / {})", six_digits(self.mttf)), result),
        }
    }

    /// Adds the steps for an availability or a fixed probability. A plain availability needs none.
    fn add_probability(&mut self, result: String) {
        match (self.rating, self.spec) {
            (_, Spec::Mtbf { .. }) => {
                if let Some(rate) = self.given_rate() {
                    self.add("MTTF = 1 / λ", format!("1 / {rate}"), in_hours(self.mttf));
                }
                let mttf = six_digits(self.mttf);
                self.add("A = MTTF / (MTTF + MTTR)", format!("{mttf} / ({mttf} + {})", self.mttr()), result);
            }
            (Rating::Spec(Spec::Down { down, per, .. }), _) => {
                let period = self.config.calendar.length(*per);
                let [down, period] = [*down, period].map(|time| six_digits(hours(time) * 60.0));
                self.add("1 − downtime / period", format!("1 − {down} min / {period} min"), result);
            }
            (Rating::Fails { .. }, _) => {
                let failure = Probability::from_spec(self.spec).inverted();
                self.add("1 − P(failure)", format!("1 − {}", precise(failure)), result);
            }
            (_, Spec::Nines { nines, .. }) => self.add("from its nines", format!("1 − 10^(−{nines})"), result),
            _ if self.config.mission.is_some() => self.add("a fixed probability", String::new(), result),
            _ => {}
        }
    }
}

//! One run of a lab, as its settings and its report describe it.

use std::collections::BTreeMap;

use faultline_lab_kit::descriptor::LabSpec;
use faultline_model::sim::scenario::{Action, Step, parse_steps};
use faultline_model::units::tick::parse_duration;

use super::requests::{self, Request};
use crate::live::LiveControls;

pub struct Case {
    pub lab: &'static str,
    pub query: String,
    pub report: String,
    /// The requests that have ended, in labs that simulate a cluster.
    pub requests: Vec<Request>,
    values: BTreeMap<&'static str, String>,
    /// The values of the lab's initial run of the same kind, live or finite.
    initial: BTreeMap<&'static str, String>,
}

fn values_of<C: LabSpec>(config: &C) -> BTreeMap<&'static str, String> {
    C::SETTINGS.iter().map(|row| (row.key, row.value.write(config))).collect()
}

impl Case {
    pub fn run<C: LabSpec>(query: &str, live: Option<&LiveControls<C>>) -> Case {
        let config = C::from_query(query).0;
        let report = config.summary().text.replace('\u{a0}', " ");
        let is_live = report.starts_with("Live run");
        let requests = match live.filter(|_| is_live) {
            Some(live) => requests::from_traces(C::LAB, &(live.traces)(&config)),
            None => requests::from_log(&report),
        };
        let initial = values_of(&C::from_query(if is_live { "live=on" } else { "" }).0);
        Case { lab: C::LAB, query: query.to_owned(), report, requests, values: values_of(&config), initial }
    }

    /// Returns a setting's value at the start of the run, as a link would give it.
    pub fn value(&self, key: &str) -> &str {
        self.values.get(key).unwrap_or_else(|| panic!("the {} lab has no setting `{key}`", self.lab))
    }

    pub fn is_on(&self, key: &str) -> bool {
        self.value(key) == "on"
    }

    pub fn number(&self, key: &str) -> f64 {
        numbers(self.value(key))[0]
    }

    pub fn seconds(&self, key: &str) -> f64 {
        parse_duration(self.value(key)).expect("a duration").0 as f64 / 1e6
    }

    /// Returns whether those of the settings that the lab has are at their initial values.
    pub fn keeps(&self, keys: &[&str]) -> bool {
        keys.iter().all(|key| self.values.get(key) == self.initial.get(key))
    }

    pub fn is_live(&self) -> bool {
        self.report.starts_with("Live run")
    }

    /// Returns whether the settings stay the same throughout the run.
    pub fn is_steady(&self) -> bool {
        self.value("set").is_empty()
    }

    /// Returns the injected faults and repairs, in time order.
    pub fn faults(&self) -> Vec<Step> {
        let mut steps = parse_steps(self.value("do")).0;
        steps.retain(|step| !matches!(step.action, Action::Request(_)));
        steps.sort_by_key(|step| step.at);
        steps
    }

    pub fn says(&self, text: &str) -> bool {
        self.report.contains(text)
    }

    /// Returns what follows `text` in each line of the report that has it.
    pub fn all_after<'a>(&'a self, text: &'a str) -> impl Iterator<Item = &'a str> {
        self.report.lines().filter_map(move |line| Some(line.split_once(text)?.1))
    }

    /// Returns the rest of the first line that starts with `label`.
    pub fn line(&self, label: &str) -> Option<&str> {
        self.report.lines().find_map(|line| line.strip_prefix(label)).map(str::trim)
    }

    /// Returns the first number in that line.
    pub fn figure(&self, label: &str) -> Option<f64> {
        numbers(self.line(label)?).first().copied()
    }
}

/// Returns the unsigned numbers in a text.
pub fn numbers(text: &str) -> Vec<f64> {
    let words = text.split(|c: char| !c.is_ascii_digit() && c != '.' && c != ',');
    words.filter_map(|word| word.replace(',', "").trim_matches('.').parse().ok()).collect()
}

/// Returns whether all verdicts are true, or `None` if there are none.
pub fn each(verdicts: impl Iterator<Item = bool>) -> Option<bool> {
    verdicts.reduce(|all, verdict| all && verdict)
}

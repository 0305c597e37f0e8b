//! The order of the steps that write a change, and which steps are omitted.

use faultline_model::topics::storage::power_cut::Step;
use faultline_platform::query::truncate;
use faultline_platform::query_values::{Choices, choice_name, parse_choice};
use faultline_study::shuffle::moved;

/// Steps with their names in the query string, in the safe order.
pub const STEPS: Choices<Step> = &[
    ("log", Step::Log),
    ("forcelog", Step::FsyncLog),
    ("saved", Step::Ack),
    ("pages", Step::Pages),
    ("forcepages", Step::FsyncPages),
    ("clear", Step::Clear),
];
/// The orders that the menu offers, with their names.
pub const PROGRAMS: [(&str, &str); 3] = [
    ("pages-forcepages-saved", "No log"),
    ("log-forcelog-saved-pages-forcepages-clear", "Write-ahead log"),
    ("log-saved-forcelog-pages-forcepages-clear", "“Saved” before the fsync"),
];
/// Separates the executed steps from the omitted ones in the query string.
const END: &str = "end";

/// An ordering of all steps, split into executed and omitted ones.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StepOrder {
    /// The executed steps. Never empty.
    pub steps: Vec<Step>,
    /// The omitted steps, in display order.
    omitted: Vec<Step>,
}

impl Default for StepOrder {
    fn default() -> Self {
        StepOrder { steps: STEPS.iter().map(|(_, step)| *step).collect(), omitted: Vec::new() }
    }
}

impl StepOrder {
    /// Parses an order such as `pages-forcepages-saved`. Steps that are not named are omitted.
    ///
    /// # Errors
    /// Returns a message if a step is unknown or repeated, or if no step is executed.
    pub fn parse(text: &str) -> Result<StepOrder, String> {
        let mut steps = Vec::new();
        let mut n_done = None;
        for name in text.split('-').map(str::trim) {
            match parse_choice(name, STEPS) {
                Ok(step) if !steps.contains(&step) => steps.push(step),
                Err(_) if name == END && n_done.is_none() => n_done = Some(steps.len()),
                _ => return Err(expected(text)),
            }
        }
        let n_done = n_done.unwrap_or(steps.len());
        if n_done == 0 {
            return Err(expected(text));
        }
        let missing: Vec<Step> = STEPS.iter().map(|(_, step)| *step).filter(|step| !steps.contains(step)).collect();
        let omitted = steps.split_off(n_done).into_iter().chain(missing).collect();
        Ok(StepOrder { steps, omitted })
    }

    /// Formats the order as [`StepOrder::parse`] reads it.
    pub fn format(&self) -> String {
        let join = |steps: &[Step]| steps.iter().map(|step| choice_name(*step, STEPS)).collect::<Vec<_>>().join("-");
        let done = join(&self.steps);
        if self.omitted.is_sorted() { done } else { format!("{done}-{END}-{}", join(&self.omitted)) }
    }

    /// Returns all steps in display order, with `None` between the executed and the omitted ones.
    pub fn to_list(&self) -> Vec<Option<Step>> {
        let [done, omitted] = [&self.steps, &self.omitted].map(|steps| steps.iter().copied().map(Some));
        done.chain([None]).chain(omitted).collect()
    }

    /// Returns the order after moving a list entry from one index to another. Ignores a move that would leave no
    /// executed step.
    pub fn moved(&self, by: [usize; 2]) -> StepOrder {
        let positions: Vec<usize> = (0..=STEPS.len()).collect();
        let listed = self.to_list();
        let listed: Vec<Option<Step>> = moved(&positions, by).into_iter().map(|position| listed[position]).collect();
        let mut parts = listed.split(Option::is_none).map(|part| part.iter().copied().flatten().collect::<Vec<_>>());
        match (parts.next(), parts.next()) {
            (Some(steps), Some(omitted)) if !steps.is_empty() => StepOrder { steps, omitted },
            _ => self.clone(),
        }
    }

    /// Returns the order with an executed step moved to the index `to`, or as near to it as possible.
    pub fn with_step_at(&self, step: Step, to: usize) -> StepOrder {
        let to = to.min(self.steps.len() - 1);
        self.position(step).map_or_else(|| self.clone(), |from| self.moved([from, to]))
    }

    /// Returns the index of a step, unless it is omitted.
    pub fn position(&self, step: Step) -> Option<usize> {
        self.steps.iter().position(|other| *other == step)
    }

    /// Returns the number of forced writes before the acknowledgement, or `None` if there is no acknowledgement.
    pub fn n_forces_before_ack(&self) -> Option<u32> {
        let ack_at = self.position(Step::Ack)?;
        Some(self.steps[..ack_at].iter().filter(|step| is_force(step)).count() as u32)
    }
}

fn is_force(step: &Step) -> bool {
    matches!(step, Step::FsyncLog | Step::FsyncPages)
}

fn expected(text: &str) -> String {
    let all: Vec<&str> = STEPS.iter().map(|(name, _)| *name).collect();
    let all = all.join(", ");
    format!("expected some of {all}, each once, such as `pages-forcepages-saved`, not `{}`", truncate(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn order(text: &str) -> StepOrder {
        StepOrder::parse(text).unwrap_or_else(|error| panic!("{error}"))
    }

    #[test]
    fn moving_a_step_across_the_end_marker_omits_or_restores_it() {
        let table = [
            ("pages-forcepages-saved", [2, 3], "pages-forcepages-end-saved-log-forcelog-clear"),
            ("pages-forcepages-saved", [4, 3], "pages-forcepages-saved-log"),
            ("pages-forcepages-saved", [4, 5], "pages-forcepages-saved-end-forcelog-log-clear"),
            ("log-forcelog-saved-pages", [4, 3], "log-forcelog-saved"),
            ("pages", [0, 1], "pages"),
            ("log-pages", [0, 1], "pages-log"),
        ];
        for (before, by, after) in table {
            assert_eq!(order(before).moved(by).format(), after, "{before} {by:?}");
            assert_eq!(order(after).format(), after);
        }
    }

    #[test]
    fn a_dragged_step_stays_among_the_executed_ones() {
        let early = StepOrder::default().with_step_at(Step::Ack, 1);
        assert_eq!(early.format(), "log-saved-forcelog-pages-forcepages-clear");
        assert_eq!(early.with_step_at(Step::Ack, 2), StepOrder::default());
        assert_eq!(order("log-pages").with_step_at(Step::Log, 5).format(), "pages-log");
        assert_eq!(order("log-pages").with_step_at(Step::Clear, 0).format(), "log-pages");
    }

    #[test]
    fn only_fsyncs_before_the_acknowledgement_delay_it() {
        let n_forces = |text| order(text).n_forces_before_ack();
        assert_eq!(PROGRAMS.map(|(text, _)| n_forces(text)), [Some(1), Some(1), Some(0)]);
        assert_eq!(n_forces("log-pages"), None);
    }
}

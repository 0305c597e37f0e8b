//! The order of the steps that write a change, and which steps are omitted.

use faultline_model::storage::power_cut::Step;

use super::strings;
use crate::platform::query::shortened;
use crate::platform::query_values::{Choices, choice_word, parse_choice};
use crate::study::shuffle::moved;

/// Steps with their names in the query string, in the safe order.
const STEPS: Choices<Step> = &[
    ("log", Step::Log),
    ("forcelog", Step::ForceLog),
    ("saved", Step::Tell),
    ("pages", Step::Pages),
    ("forcepages", Step::ForcePages),
    ("clear", Step::Clear),
];
/// Separates the executed steps from the omitted ones in the query string.
const END: &str = "end";

/// An ordering of all steps, split into executed and omitted ones.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Order {
    /// The executed steps. Never empty.
    pub steps: Vec<Step>,
    /// The omitted steps, in display order.
    left_out: Vec<Step>,
}

impl Default for Order {
    fn default() -> Self {
        Order { steps: STEPS.iter().map(|(_, step)| *step).collect(), left_out: Vec::new() }
    }
}

impl Order {
    /// Parses an order such as `pages-forcepages-saved`. Steps that are not named are omitted.
    ///
    /// # Errors
    /// Returns a message if a step is unknown or repeated, or if no step is executed.
    pub fn parse(text: &str) -> Result<Order, String> {
        let (mut steps, mut n_done) = (Vec::new(), None);
        for word in text.split('-').map(str::trim) {
            match parse_choice(word, STEPS) {
                Ok(step) if !steps.contains(&step) => steps.push(step),
                Err(_) if word == END && n_done.is_none() => n_done = Some(steps.len()),
                _ => return Err(expected(text)),
            }
        }
        let n_done = n_done.unwrap_or(steps.len());
        if n_done == 0 {
            return Err(expected(text));
        }
        let missing: Vec<Step> = STEPS.iter().map(|(_, step)| *step).filter(|step| !steps.contains(step)).collect();
        let left_out = steps.split_off(n_done).into_iter().chain(missing).collect();
        Ok(Order { steps, left_out })
    }

    /// Formats the order as [`StepOrder::parse`] reads it.
    pub fn show(&self) -> String {
        let words = |steps: &[Step]| steps.iter().map(|step| choice_word(*step, STEPS)).collect::<Vec<_>>().join("-");
        let done = words(&self.steps);
        if self.left_out.is_sorted() { done } else { format!("{done}-{END}-{}", words(&self.left_out)) }
    }

    /// Returns all steps in display order, with `None` between the executed and the omitted ones.
    pub fn listed(&self) -> Vec<Option<Step>> {
        let [done, left_out] = [&self.steps, &self.left_out].map(|steps| steps.iter().copied().map(Some));
        done.chain([None]).chain(left_out).collect()
    }

    /// Returns the order after moving a list entry from one index to another. Ignores a move that would leave no
    /// executed step.
    pub fn moved(&self, by: [usize; 2]) -> Order {
        let places: Vec<usize> = (0..=STEPS.len()).collect();
        let listed = self.listed();
        let listed: Vec<Option<Step>> = moved(&places, by).into_iter().map(|place| listed[place]).collect();
        let mut parts = listed.split(Option::is_none).map(|part| part.iter().copied().flatten().collect::<Vec<_>>());
        match (parts.next(), parts.next()) {
            (Some(steps), Some(left_out)) if !steps.is_empty() => Order { steps, left_out },
            _ => self.clone(),
        }
    }

    fn place(&self, is_meant: impl Fn(&Step) -> bool) -> Option<usize> {
        self.steps.iter().position(is_meant)
    }

    /// Returns the number of forced writes before the acknowledgement, or `None` if there is no acknowledgement.
    pub fn n_forces_before_told(&self) -> Option<u32> {
        let tell_at = self.place(|step| *step == Step::Tell)?;
        Some(self.steps[..tell_at].iter().filter(|step| is_force(step)).count() as u32)
    }

    /// Returns whether the change is acknowledged before anything is forced to disk.
    pub fn is_told_early(&self) -> bool {
        self.n_forces_before_told() == Some(0)
    }

    /// Returns the order with the acknowledgement just before or just after the first forced write.
    pub fn with_told(&self, is_early: bool) -> Order {
        let mut order = self.clone();
        order.steps.retain(|step| *step != Step::Tell);
        order.left_out.retain(|step| *step != Step::Tell);
        let first_force = order.place(is_force).unwrap_or(order.steps.len());
        let place = if is_early { first_force } else { first_force + 1 };
        order.steps.insert(place.min(order.steps.len()), Step::Tell);
        order
    }
}

fn is_force(step: &Step) -> bool {
    matches!(step, Step::ForceLog | Step::ForcePages)
}

fn expected(text: &str) -> String {
    let all: Vec<&str> = STEPS.iter().map(|(word, _)| *word).collect();
    let all = all.join(", ");
    format!("expected some of {all}, each once, such as `pages-forcepages-saved`, not `{}`", shortened(text))
}

/// Formats steps as a comma-separated list.
pub fn in_a_line(steps: &[Step]) -> String {
    steps.iter().map(|step| strings::step(*step)).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn order(text: &str) -> Order {
        Order::parse(text).unwrap_or_else(|why| panic!("{why}"))
    }

    #[test]
    fn a_step_that_is_moved_below_the_end_is_left_out_and_comes_back() {
        let table = [
            ("pages-forcepages-saved", [2, 3], "pages-forcepages-end-saved-log-forcelog-clear"),
            ("pages-forcepages-saved", [4, 3], "pages-forcepages-saved-log"),
            ("pages-forcepages-saved", [4, 5], "pages-forcepages-saved-end-forcelog-log-clear"),
            ("log-forcelog-saved-pages", [4, 3], "log-forcelog-saved"),
            ("pages", [0, 1], "pages"),
            ("log-pages", [0, 1], "pages-log"),
        ];
        for (before, by, after) in table {
            assert_eq!(order(before).moved(by).show(), after, "{before} {by:?}");
            assert_eq!(order(after).show(), after);
        }
    }

    #[test]
    fn saved_is_said_just_before_the_first_force_or_just_after_it() {
        let logged = Order::default();
        let early = logged.with_told(true);
        assert_eq!(early.show(), "log-saved-forcelog-pages-forcepages-clear");
        assert_eq!((early.is_told_early(), logged.is_told_early()), (true, false));
        assert_eq!(early.with_told(false), logged);
        assert_eq!(order("log-pages").with_told(false).show(), "log-pages-saved");
        assert_eq!(order("log-pages").n_forces_before_told(), None);
    }
}

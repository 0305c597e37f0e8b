//! Completes the outcomes of a story step from what they have in common.

use crate::story::{AnswerKind, StepOutcome, StoryStep};

/// Returns a step's outcomes with all their optional fields filled in, and one for each change that an outcome lists.
/// A question that asks for a number has two: for a correct number, and for any other.
pub fn complete_outcomes(step: &StoryStep) -> Vec<StepOutcome> {
    if step.number.is_some() {
        let outcome = |right| complete(step, &StepOutcome { right, ..StepOutcome::default() }, String::new());
        return vec![outcome(true), outcome(false)];
    }
    let with_changes = |own| changes(own).into_iter().map(move |change| complete(step, own, change));
    step.outcomes.iter().flat_map(with_changes).collect()
}

/// Returns what a step's outcomes lack for the way in which it asks, if anything.
pub fn missing_from_outcomes(step: &StoryStep) -> Option<&'static str> {
    let outcomes = complete_outcomes(step);
    let n_right = outcomes.iter().filter(|outcome| outcome.right).count();
    let n_labelled = outcomes.iter().filter(|outcome| !outcome.choice.is_empty()).count();
    let has_buttons = n_labelled == outcomes.len() && (2..=4).contains(&n_labelled);
    let has_changes = n_labelled == 0 && outcomes.iter().all(|outcome| outcome.change.contains('='));
    let asks_for_presses = n_labelled == 0 && outcomes.len() == 1;
    let (is_valid, needs) = match step.answer {
        Some(AnswerKind::Prediction) => (has_buttons && n_right == 1, "two to four choices, one of them `right`"),
        Some(AnswerKind::Decision) => (has_buttons && n_right == 0, "two to four choices, none of them `right`"),
        Some(AnswerKind::Task) => {
            let can_be_made = has_buttons || has_changes || asks_for_presses;
            (can_be_made && n_right > 0, "a `choice` or a `change` in each, and one `right`")
        }
        None => (n_labelled == 0, "`answer`, because they have choices"),
    };
    (!is_valid).then_some(needs)
}

/// Returns an outcome's changes with their ranges written out, or one empty change if it has none.
fn changes(outcome: &StepOutcome) -> Vec<String> {
    let range = |change: &str| {
        let (key, (first, last)) = change.split_once('=').and_then(|(key, it)| Some((key, it.split_once("..")?)))?;
        Some((first.parse::<u8>().ok()?..=last.parse().ok()?).map(|value| format!("{key}={value}")).collect())
    };
    let written_out = |change: &str| range(change).unwrap_or_else(|| vec![change.to_owned()]);
    outcome.change.split(' ').flat_map(written_out).collect()
}

fn complete(step: &StoryStep, own: &StepOutcome, change: String) -> StepOutcome {
    let common = &step.common;
    let (key, value) = change.split_once('=').unwrap_or_default();
    let inherit = |field: fn(&StepOutcome) -> &Option<String>, of_step: &str| {
        field(own).as_deref().or(field(common).as_deref()).unwrap_or(of_step).to_owned()
    };
    let fill_in = |text: String, key: &str| text.replace("{key}", key).replace("{value}", value);
    StepOutcome {
        scenario: Some(fill_in(inherit(|it| &it.scenario, step.scenario.as_deref().unwrap_or_default()), key)),
        from_ms: own.from_ms.or(common.from_ms).or(Some(step.from_ms)),
        say: Some(fill_in(inherit(|it| &it.say, ""), &key.to_uppercase())),
        then: format!("{} {}", own.then, common.then),
        next: Some(inherit(|it| &it.next, &step.next)),
        title: Some(inherit(|it| &it.title, &step.title)),
        view: Some(inherit(|it| &it.view, &step.view)),
        caption: Some(inherit(|it| &it.caption, "")),
        table: [own.table.as_slice(), &common.table].concat(),
        shows: [own.shows.as_slice(), &common.shows].concat(),
        never_shows: [own.never_shows.as_slice(), &common.never_shows].concat(),
        change: change.clone(),
        ..own.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_gives_one_outcome_for_each_value() {
        let step = r#"
            say = "Fix it."
            next = "Go on"
            common = { scenario = "{key}={value}&seed=2", say = "With {key} = {value}", then = "Both." }
            outcomes = [{ change = "n=4..5 r=2", then = "Own." }, { choice = "Wait", scenario = "seed=3" }]
        "#;
        let outcomes = complete_outcomes(&toml::from_str(step).expect("a step"));
        let scenarios: Vec<_> = outcomes.iter().filter_map(|outcome| outcome.scenario.as_deref()).collect();
        assert_eq!(scenarios, ["n=4&seed=2", "n=5&seed=2", "r=2&seed=2", "seed=3"]);
        let StepOutcome { say, then, next, .. } = &outcomes[1];
        assert_eq!((say.as_deref(), then.as_str(), next.as_deref()), (Some("With N = 5"), "Own. Both.", Some("Go on")));
    }
}

//! Converts the steps of a [`Story`] into [`Exercise`]s.

use std::collections::BTreeMap;

use crate::exercise::{Answer, Exercise, ExerciseScene, Outcome, Requirement};
use crate::outcomes::complete_outcomes;
use crate::story::{AnswerKind, Count, NumberAnswer, StepOutcome, Story, StoryStep};
use crate::view_option::ViewOption;

/// Returns an exercise for each of a story's steps.
pub fn story_steps(story: &Story) -> Vec<Exercise> {
    // A question without a scenario shows the previous step's run.
    let mut query = "";
    let steps = story.steps.iter().map(|step| {
        query = step.scenario.as_deref().unwrap_or(query);
        story_step(step, query)
    });
    steps.collect()
}

fn story_step(step: &StoryStep, query: &str) -> Exercise {
    let outcomes = complete_outcomes(step);
    Exercise {
        title: prose(&step.title),
        scene: ExerciseScene { from_ms: step.from_ms.into(), ..scene(query) },
        prompt: prose(&format!("{} {}", step.say, step.ask)),
        ask: prose(&step.ask),
        answer: step_answer(step, &outcomes),
        controls: words(&step.control),
        locked: words(&step.lock),
        other_values: step.enough.clone(),
        hint: prose(&step.hint),
        solution: step.solution.as_deref().map(one_line),
        takeaway: prose(&step.then),
        next: prose(&step.next),
        outcomes: outcomes.into_iter().map(outcome).collect(),
        view: ViewOption::parse_all(&step.view),
        caption: prose(&step.caption),
        table: step.table.clone(),
        opened_by: step.opened_by.clone(),
        ..Exercise::default()
    }
}

fn step_answer(step: &StoryStep, outcomes: &[StepOutcome]) -> Answer {
    if let Some(NumberAnswer { answer, tolerance }) = step.number.clone() {
        return Answer::Number { answer, tolerance };
    }
    if let Some(Count { of, needed }) = step.count.clone() {
        return Answer::Count { of, needed };
    }

    let labels = outcomes.iter().map(|outcome| &outcome.choice).chain(step.choices.iter().map(|choice| &choice.text));
    let choices: Vec<String> = labels.filter(|label| !label.is_empty()).map(|label| prose(label)).collect();
    if matches!(step.answer, Some(AnswerKind::Decision)) {
        Answer::Decision { choices }
    } else if matches!(step.answer, Some(AnswerKind::Task)) {
        Answer::Task { choices, praise: prose(&step.praise) }
    } else if !choices.is_empty() {
        let correct = outcomes.iter().position(|outcome| outcome.right).unwrap_or_default();
        Answer::Choice { choices, correct, mistakes: Vec::new() }
    } else if !step.goal.is_empty() {
        requirements(&step.goal, &[])
    } else {
        Answer::None
    }
}

fn outcome(outcome: StepOutcome) -> Outcome {
    let text = |text: Option<String>| prose(&text.unwrap_or_default());
    let shown = Exercise {
        title: text(outcome.title),
        scene: ExerciseScene {
            from_ms: outcome.from_ms.unwrap_or_default().into(),
            ..scene(&outcome.scenario.unwrap_or_default())
        },
        prompt: text(outcome.say),
        takeaway: prose(&outcome.then),
        next: text(outcome.next),
        view: ViewOption::parse_all(&outcome.view.unwrap_or_default()),
        caption: text(outcome.caption),
        table: outcome.table,
        ..Exercise::default()
    };
    Outcome { shown, change: outcome.change, is_right: outcome.right, leads_to: outcome.leads_to }
}

pub(crate) fn requirements(conditions: &BTreeMap<String, toml::Value>, kept: &[String]) -> Answer {
    let requirement = |(name, value): (&String, &toml::Value)| Requirement {
        name: name.clone(),
        value: value.as_str().map_or_else(|| value.to_string(), one_line),
        is_kept: kept.contains(name),
    };
    Answer::Requirements(conditions.iter().map(requirement).collect())
}

pub(crate) fn scene(query: &str) -> ExerciseScene {
    ExerciseScene { query: one_line(query), ..ExerciseScene::default() }
}

pub(crate) fn words(text: &str) -> Vec<String> {
    text.split_whitespace().map(str::to_owned).collect()
}

/// Collapses the whitespace of a TOML string that may span several lines.
pub(crate) fn one_line(text: &str) -> String {
    text.split_ascii_whitespace().collect::<Vec<_>>().join(" ")
}

/// Like [`one_line`], with non-breaking spaces that keep an equation on one line.
pub(crate) fn prose(text: &str) -> String {
    let unbroken = |text: String, sign: &&str| text.replace(&format!(" {sign} "), &format!("\u{a0}{sign}\u{a0}"));
    ["=", "+", ">"].iter().fold(one_line(text), unbroken).replace(" %", "\u{a0}%").replace(" …", "\u{a0}…")
}

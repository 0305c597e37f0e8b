//! Turns a lab's compiled story back into a draft, for a lecturer who wants to start from it.

use faultline_content::story::{AnswerKind, Count, Guess, NumberAnswer, StepOutcome};
use faultline_platform::content::{Answer, Exercise, LabExercises, Outcome, ViewOption, strip_terms};

use super::story_file::{Story, StoryStep};

/// Replaces a draft's steps and summary with those of `exercises`.
pub fn copy_into(story: &mut Story, exercises: &LabExercises) {
    story.steps = exercises.story.iter().map(step).collect();
    story.learned = exercises.learned.iter().map(|sentence| plain(sentence)).collect();
}

fn plain(text: &str) -> String {
    strip_terms(text).replace('\u{a0}', " ").trim().to_owned()
}

fn table(shown: &Exercise) -> Vec<Vec<String>> {
    shown.table.iter().map(|row| row.iter().map(|cell| plain(cell)).collect()).collect()
}

fn step(shown: &Exercise) -> StoryStep {
    let labels = shown.choices();
    let outcomes = shown.outcomes.iter().enumerate().map(|(nth, it)| outcome(it, labels.get(nth)));
    let mut step = StoryStep {
        say: plain(shown.premise()),
        ask: plain(&shown.ask),
        then: plain(&shown.takeaway),
        next: plain(&shown.next),
        scenario: Some(shown.scene.query.clone()),
        from_ms: shown.scene.from_ms as u32,
        control: shown.controls.join(" "),
        lock: shown.locked.join(" "),
        enough: shown.other_values.clone(),
        solution: shown.solution.clone(),
        outcomes: outcomes.collect(),
        title: plain(&shown.title),
        view: ViewOption::write_all(&shown.view),
        caption: plain(&shown.caption),
        table: table(shown),
        opened_by: shown.opened_by.clone(),
        ..StoryStep::default()
    };
    copy_answer(&mut step, shown.answer.clone());
    step
}

/// Sets the fields that say how a step is answered. Its outcomes must already be there.
fn copy_answer(step: &mut StoryStep, answer: Answer) {
    match answer {
        Answer::Choice { choices, .. } if step.outcomes.is_empty() => {
            step.choices = choices.iter().map(|text| Guess { text: plain(text), shows: String::new() }).collect();
        }
        Answer::Choice { .. } => step.answer = Some(AnswerKind::Prediction),
        Answer::Decision { .. } => step.answer = Some(AnswerKind::Decision),
        Answer::Task { praise, .. } => {
            step.answer = Some(AnswerKind::Task);
            step.praise = plain(&praise);
        }
        Answer::Number { answer, tolerance } => {
            step.common = step.outcomes.drain(..).next().unwrap_or_default();
            step.number = Some(NumberAnswer { answer, tolerance });
        }
        Answer::Requirements(all) => step.goal = all.into_iter().map(|it| (it.name, it.value.into())).collect(),
        Answer::Count { of, needed } => step.count = Some(Count { of, needed }),
        Answer::None | Answer::Spoken => {}
    }
}

fn outcome(Outcome { shown, change, is_right, leads_to }: &Outcome, label: Option<&String>) -> StepOutcome {
    StepOutcome {
        choice: label.map(|label| plain(label)).unwrap_or_default(),
        change: change.clone(),
        right: *is_right,
        scenario: Some(shown.scene.query.clone()),
        from_ms: Some(shown.scene.from_ms as u32),
        say: Some(plain(&shown.prompt)),
        then: plain(&shown.takeaway),
        next: Some(plain(&shown.next)),
        leads_to: *leads_to,
        title: Some(plain(&shown.title)),
        view: Some(ViewOption::write_all(&shown.view)),
        caption: Some(plain(&shown.caption)),
        table: table(shown),
        ..StepOutcome::default()
    }
}

#[cfg(test)]
mod tests {
    use faultline_platform::content;

    use super::*;
    use crate::own::draft_tab::Document;
    use crate::own::pack::{LINK_MAX, pack};
    use crate::own::story_file::{check, compile, finished, first_problem};

    #[test]
    fn a_copy_of_every_story_fits_a_link_and_plays_the_same_runs() {
        for lab in content::LABS {
            let (original, mut draft) = (content::exercises(lab.id), Story::new(lab.id, "Copy".to_owned()));
            copy_into(&mut draft, original);
            assert_eq!(first_problem(&draft), None, "{}", lab.id);
            let file = finished(&draft).to_text();
            assert!(pack(&file).len() < LINK_MAX / 2, "{}", lab.id);
            let story = Story::parse(&file).expect(lab.id);
            assert_eq!(check(&story), Ok(()), "{}", lab.id);
            let copy = compile(&story, String::new(), &[]).exercises;
            let runs = |step: &Exercise| {
                let of_outcomes = step.outcomes.iter().map(|it| (it.shown.scene.clone(), it.is_right));
                (step.scene.clone(), step.answer.clone(), of_outcomes.collect::<Vec<_>>())
            };
            assert!(copy.story.iter().map(runs).eq(original.story.iter().map(runs)), "{}", lab.id);
        }
    }
}

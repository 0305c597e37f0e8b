//! A lecturer's story as a file, in the format of `stories.toml`, and the checks that make it safe to play.

use faultline_content::compile_story::story_steps;
use faultline_content::outcomes::{complete_outcomes, missing_from_outcomes};
use faultline_content::story::StepOutcome;
pub use faultline_content::story::{N_STEPS_MAX, Story, StoryStep};
use faultline_platform::content::{self, LabExercises, OwnStory, Term};
use faultline_platform::query::{QUERY_MAX, truncate};
use serde::{Deserialize, Serialize};

use super::course::N_ITEMS_MAX;
use super::draft_tab::Document;
use super::drafts::Kind;
use super::story_step::{self, StepKind};
use super::story_text::PlainText;
use super::{FORMAT, normalised_id, parse_toml, story_ids};
use crate::cross_reference::CrossReference;
use crate::decks::printable;

/// The longest title and name, in characters.
pub const TITLE_MAX: usize = 60;
/// The longest text that a file may have, in characters. The editor allows less, so that a step fits a phone.
const TEXT_MAX: usize = 500;
const NEW_RUN: &str = "A new run starts here.";
const NO_STORY: &str = "This file has no story.";
const N_LEARNED_MAX: usize = 3;
/// Limits on a step's outcomes, and on the ranges such as `n=4..9` that multiply them.
const N_OUTCOMES_MAX: usize = 64;
const N_RANGES_MAX: usize = 4;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoryFile {
    format: Option<u32>,
    stories: Vec<Story>,
}

impl Document for Story {
    const KIND: Kind = Kind::Story;

    fn parse(text: &str) -> Result<Story, String> {
        parse(text, "")
    }

    fn to_text(&self) -> String {
        to_text_in(self, FORMAT)
    }

    fn identify(&mut self, id: &str) {
        story_ids::identify(self, id);
    }
}

pub(super) fn to_text_in(story: &Story, format: u32) -> String {
    let file = StoryFile { format: Some(format), stories: vec![story.clone()] };
    toml::to_string(&file).expect("strings and lists always serialise")
}

/// Parses a file, and returns all its stories.
///
/// # Errors
/// Returns sentences with the problem and its fix.
pub fn parse_all(text: &str) -> Result<Vec<Story>, String> {
    let StoryFile { stories, .. } = parse_toml(text, "story", FORMAT)?;
    match stories.len() {
        0 => Err(NO_STORY.to_owned()),
        1..=N_ITEMS_MAX => stories.iter().map(validated).collect(),
        _ => Err(format!("A file has at most {N_ITEMS_MAX} stories. Put the others into another file.")),
    }
}

/// Parses a file, and returns its story for `lab`, or else its first.
///
/// # Errors
/// Returns sentences with the problem and its fix.
pub fn parse(text: &str, lab: &str) -> Result<Story, String> {
    let StoryFile { stories, .. } = parse_toml(text, "story", FORMAT)?;
    let story = stories.iter().find(|story| story.lab.get_ref() == lab).or(stories.first());
    validated(story.ok_or(NO_STORY)?)
}

fn validated(story: &Story) -> Result<Story, String> {
    if content::lab(story.lab.get_ref()).is_none() {
        return Err(format!(
            "This story is for the lab “{}”, which this site does not have.",
            truncate(story.lab.get_ref())
        ));
    }
    let is_large = |step: &StoryStep| {
        let changes = || step.outcomes.iter().flat_map(|outcome| outcome.change.split(' '));
        changes().count() > N_OUTCOMES_MAX || changes().filter(|change| change.contains("..")).count() > N_RANGES_MAX
    };
    if story.steps.len() > N_STEPS_MAX || story.steps.iter().any(is_large) {
        return Err(format!("A story has at most {N_STEPS_MAX} steps, and a step at most {N_OUTCOMES_MAX} outcomes."));
    }
    Ok(Story { id: normalised_id(&story.id), ..story.clone() })
}

/// Returns the story's title, or a stand-in if it is blank.
pub fn name(story: &Story) -> &str {
    Some(story.title.trim()).filter(|title| !title.is_empty()).unwrap_or("Untitled story")
}

/// Returns a draft as students get it: without the editor's empty fields, and with a button on every step.
pub fn finished(draft: &Story) -> Story {
    let mut story = draft.clone();
    story.learned.retain(|sentence| !sentence.trim().is_empty());
    let n_steps = story.steps.len();
    let last_button = if story.learned.is_empty() { "Finish" } else { "Sum it up" };
    for (nth, step) in (1..).zip(&mut story.steps) {
        step.proposed.clear();
        if story_step::kind(step) == StepKind::Choices {
            step.outcomes.retain(|outcome| !outcome.choice.trim().is_empty());
        }
        if step.next.trim().is_empty() && step.choices.is_empty() {
            (if nth == n_steps { last_button } else { "Continue" }).clone_into(&mut step.next);
        }
    }
    story
}

/// Returns the index of a draft's first step that is not ready for students, with what it needs.
pub fn first_problem(draft: &Story) -> Option<(usize, &'static str)> {
    draft.steps.iter().enumerate().find_map(|(index, step)| Some((index, story_step::problem(step)?)))
}

/// Checks that a finished story can be played.
///
/// # Errors
/// Says which step has which problem.
pub fn check(story: &Story) -> Result<(), String> {
    if story.steps.is_empty() {
        return Err("This story has no steps.".to_owned());
    }
    if is_longer(&story.title, TITLE_MAX) || is_longer(&story.by, TITLE_MAX) {
        return Err(format!("A story’s title and its author’s name have at most {TITLE_MAX} characters."));
    }
    if story.learned.len() > N_LEARNED_MAX || story.learned.iter().any(|sentence| is_longer(sentence, TEXT_MAX)) {
        return Err(format!("“What you learned” has at most {N_LEARNED_MAX} sentences of {TEXT_MAX} characters."));
    }

    for (index, step) in story.steps.iter().enumerate() {
        if let Some(needs) = step_needs(step, story.steps.get(index + 1)) {
            return Err(format!("Step {} of this story needs {}.", index + 1, needs.replace('`', "")));
        }
    }
    Ok(())
}

/// Returns the first thing that a step lacks to be played.
fn step_needs(step: &StoryStep, next: Option<&StoryStep>) -> Option<&'static str> {
    let outcomes = complete_outcomes(step);
    if has_long_text(step, &outcomes) {
        return Some("a shorter text");
    }
    let mut scenes = outcomes.iter().map(|outcome| &outcome.scenario).chain([&step.scenario]).flatten();
    if scenes.any(|scene| scene.len() > QUERY_MAX) {
        return Some("a shorter `scenario`");
    }

    let has_outcomes = step.answer.is_some() || !step.outcomes.is_empty();
    let ways_to_answer = [has_outcomes, !step.choices.is_empty(), step.number.is_some()];
    if ways_to_answer.into_iter().filter(|is_used| *is_used).count() > 1 {
        return Some("only one of `outcomes`, `choices` and `number`");
    }
    if step.choices.len() == 1 || step.choices.len() > 4 {
        return Some("two to four choices");
    }

    let n_next = next.map_or(0, |next| complete_outcomes(next).len());
    if outcomes.iter().any(|outcome| outcome.leads_to >= Some(n_next)) {
        return Some("a `leads_to` that the next step has");
    }

    if has_outcomes {
        return missing_from_outcomes(step);
    }
    story_step::number_problem(step).map(|_| "a number as its answer")
}

fn has_long_text(step: &StoryStep, outcomes: &[StepOutcome]) -> bool {
    let of_step = [&step.say, &step.ask, &step.then, &step.next, &step.hint];
    let of_outcomes = outcomes.iter().flat_map(|it| [&it.choice, &it.then].into_iter().chain(&it.say).chain(&it.next));
    let of_choices = step.choices.iter().map(|choice| &choice.text);
    of_step.into_iter().chain(of_outcomes).chain(of_choices).any(|text| is_longer(text, TEXT_MAX))
}

fn is_longer(text: &str, n_chars: usize) -> bool {
    text.chars().count() > n_chars
}

/// Compiles a checked story. `link` is its attachment's value, and `terms` are linked where it first names them.
pub fn compile(story: &Story, link: String, terms: &[&Term]) -> OwnStory {
    let mut text = PlainText::new(terms);
    let mut told = story.clone();
    for (pair, step) in story.steps.windows(2).zip(told.steps.iter_mut().skip(1)) {
        if story_step::starts_new_run(&pair[0], &pair[1]) {
            step.say = format!("{NEW_RUN} {}", step.say).trim_end().to_owned();
        }
    }
    let mut steps: Vec<_> = story_steps(&told).into_iter().map(|step| text.exercise(step)).collect();
    for step in &mut steps {
        step.has_fixed_order = CrossReference::among(step.choices()).is_some();
    }
    let learned = story.learned.iter().map(|sentence| text.linked(sentence)).collect();
    OwnStory {
        id: story_ids::progress_id(story),
        step_ids: story_ids::step_progress_ids(story),
        title: printable(name(story)),
        by: printable(story.by.trim()),
        link,
        file: story.to_text(),
        exercises: LabExercises { story: steps, learned, ..content::exercises(story.lab.get_ref()).clone() },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error(steps: &str) -> String {
        let story = parse(&format!("[[stories]]\nlab = \"quorum\"\n{steps}"), "");
        story.and_then(|story| check(&finished(&story))).expect_err(steps)
    }

    #[test]
    fn a_file_that_cannot_be_played_says_why() {
        let step = |keys: &str| format!("[[stories.steps]]\nsay = \"Look.\"\n{keys}\n");
        for (steps, expected) in [
            (String::new(), "This story has no steps."),
            (step("sya = 1"), "This is not a valid story file. Line 5: unknown field `sya`."),
            (step("").repeat(9), "A story has at most 8 steps, and a step at most 64 outcomes."),
            (step("outcomes = [{ leads_to = 3 }]"), "Step 1 of this story needs a leads_to that the next step has."),
            (step("number = { answer = \"many\" }"), "Step 1 of this story needs a number as its answer."),
            (step("answer = \"prediction\""), "Step 1 of this story needs two to four choices, one of them right."),
            (
                step("choices = [{ text = \"a\" }, { text = \"b\" }]\noutcomes = [{}]"),
                "Step 1 of this story needs only one of outcomes, choices and number.",
            ),
        ] {
            assert_eq!(error(&steps), expected);
        }
        assert!(parse("format = 3\nanything = 1", "").is_err_and(|error| error.contains("newer version")));
        assert!(parse("[[stories]]\nlab = \"x\"", "").is_err_and(|error| error.contains("does not have")));
    }

    #[test]
    fn a_step_keeps_a_former_scenario() {
        let text = "[[stories]]\nlab = \"quorum\"\n[[stories.steps]]\nsay = \"Look.\"\nformer_scenario = \"n=5\"\n";
        let story = parse(text, "").expect("a valid file");
        assert!(story.to_text().contains("former_scenario = \"n=5\""));
    }

    #[test]
    fn a_file_may_have_a_byte_order_mark_and_windows_line_ends() {
        let story = parse("\u{feff}[[stories]]\r\nlab = \"cap\"\r\ntitle = \"Week 7\"\r\n", "");
        assert_eq!(story.map(|story| story.title), Ok("Week 7".to_owned()));
    }
}

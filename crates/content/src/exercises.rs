//! Serialises each lab's exercises (presets and challenges) and story as lines of text.
//!
//! ```text
//! preset     id  title  claim  question  correct  belief  scenario  choice  choice …
//! challenge  id  title  goal   start     name=value  name=value …
//! hint       text  solution          (belongs to the challenge before it)
//! ```
//!
//! Fields are tab-separated. A lab parses this with a few splits, whereas the postcard decoder would add ten kilobytes
//! to its chunk.

use crate::load::{Content, TopicContent};
use crate::schema::{Challenge, Lab, Preset, Story, StoryStep};

/// Serialises every lab's story, as the lab id and its lines: one for the whole story, then one per step.
///
/// ```text
/// play  learned  learned …
/// say  then  next  control  enough (space-separated)  from (ms)  scenario  choice  choice …
/// ```
pub fn stories(content: &Content) -> Vec<(String, String)> {
    let all = content.topics.iter().flat_map(|entry| &entry.stories);
    all.map(|story| (story.lab.get_ref().clone(), story_lines(story))).collect()
}

/// Returns the number of steps in a lab's story.
pub fn n_steps(lab: &Lab, content: &Content) -> usize {
    let mut all = content.topics.iter().flat_map(|entry| &entry.stories);
    all.find(|story| story.lab.get_ref() == lab.id.get_ref()).map_or(0, |story| story.steps.len())
}

/// Returns the number of a lab's goals: those of its live run, and its challenges.
pub fn n_goals(lab: &Lab, content: &Content) -> usize {
    let lines = lab_exercises(lab.id.get_ref(), content);
    lab.live_goals.len() + lines.lines().filter(|line| line.starts_with("challenge\t")).count()
}

/// Serialises a story. A question without a scenario inherits the previous step's scenario.
fn story_lines<'a>(story: &'a Story) -> String {
    let notes: Vec<String> = std::iter::once(&story.play).chain(&story.learned).cloned().collect();
    let notes = line(&notes).replace(" = ", EQUALS);
    let mut scenario = "";
    let line = |step: &'a StoryStep| {
        scenario = step.scenario.as_deref().unwrap_or(scenario);
        step_line(step, scenario)
    };
    std::iter::once(notes).chain(story.steps.iter().map(line)).collect()
}

/// An equals sign between non-breaking spaces, which keeps an equation on one line.
const EQUALS: &str = "\u{a0}=\u{a0}";

fn step_line(step: &StoryStep, scenario: &str) -> String {
    let StoryStep { say, then, next, control, enough, from_ms, choices, .. } = step;
    let (enough, from_ms) = (enough.join(" "), from_ms.to_string());
    let fields = [say, then, next, control, &enough, &from_ms, scenario].map(str::to_owned);
    let choices = choices.iter().map(|choice| choice.text.clone());
    line(&fields.into_iter().chain(choices).collect::<Vec<_>>()).replace(" = ", EQUALS)
}

/// Serialises every lab's exercises, as the lab id and its lines.
pub fn exercises(content: &Content) -> Vec<(String, String)> {
    let labs = content.topics.iter().flat_map(|entry| &entry.topic.labs);
    labs.map(|lab| (lab.clone(), lab_exercises(lab, content))).collect()
}

fn lab_exercises(lab: &str, content: &Content) -> String {
    let is_for_lab = |other: &Option<String>, entry: &TopicContent| lab_or_first(other, entry) == lab;
    let mut lines = String::new();
    for entry in &content.topics {
        for preset in entry.presets.iter().filter(|preset| is_for_lab(&preset.lab, entry)) {
            lines += &line(&preset_fields(preset, content));
        }
        for challenge in entry.challenges.iter().filter(|challenge| is_for_lab(&challenge.lab, entry)) {
            lines += &line(&challenge_fields(challenge));
            lines +=
                &line(&["hint".to_owned(), challenge.hint.clone(), challenge.solution.clone().unwrap_or_default()]);
        }
    }
    lines
}

/// Formats a tab-separated line, collapsing the whitespace in each field.
fn line(fields: &[String]) -> String {
    let plain = |field: &String| field.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    fields.iter().map(plain).collect::<Vec<_>>().join("\t") + "\n"
}

fn preset_fields(preset: &Preset, content: &Content) -> Vec<String> {
    let mut fields = vec![
        "preset".to_owned(),
        preset.id.get_ref().clone(),
        preset.title.clone(),
        preset.claim.clone(),
        preset.question.clone(),
        preset.correct.to_string(),
        preset.belief.as_deref().and_then(|id| refuted_claim(id, content)).unwrap_or_default(),
        preset.scenario.clone(),
    ];
    fields.extend(preset.choices.clone());
    fields
}

/// Returns the text of the myth or misconception that a preset refutes.
fn refuted_claim(id: &str, content: &Content) -> Option<String> {
    let myth = content.myths.iter().find(|myth| myth.id.get_ref() == id);
    let misconception = content.misconceptions.iter().find(|misconception| misconception.id.get_ref() == id);
    let myth = myth.map(|myth| format!("You may have heard: {}", myth.says));
    myth.or_else(|| misconception.map(|misconception| format!("Common mistake: “{}”", misconception.name)))
}

fn challenge_fields(challenge: &Challenge) -> Vec<String> {
    let mut fields = vec![
        "challenge".to_owned(),
        challenge.id.get_ref().clone(),
        challenge.title.clone(),
        challenge.goal.clone(),
        challenge.start.clone(),
    ];
    fields.extend(challenge.conditions.iter().map(|(name, value)| {
        let value = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        format!("{name}={value}")
    }));
    fields
}

fn lab_or_first<'a>(lab: &'a Option<String>, entry: &'a TopicContent) -> &'a str {
    lab.as_deref().or(entry.topic.labs.first().map(String::as_str)).unwrap_or_default()
}

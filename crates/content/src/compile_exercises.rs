//! Converts the story steps, presets and challenges of the content files into each lab's [`LabExercises`].

use crate::compile_story::{one_line, prose, requirements, scene, story_steps};
use crate::exercise::{Answer, Exercise, ExerciseScene, LabExercises};
use crate::load::{Content, TopicContent};
use crate::schema::{Challenge, Preset};
use crate::view_option::ViewOption;

/// Returns a lab's exercises.
pub fn lab_exercises(lab: &str, content: &Content) -> LabExercises {
    let mut goals = Vec::new();
    let mut predictions = Vec::new();
    for entry in &content.topics {
        let challenges = entry.challenges.iter().filter(|challenge| lab_or_first(&challenge.lab, entry) == lab);
        goals.extend(challenges.map(goal));
        let presets = entry.presets.iter().filter(|preset| lab_or_first(&preset.lab, entry) == lab);
        predictions.extend(presets.map(|preset| prediction(preset, content)));
    }
    let mut challenges = [goals, predictions].concat();
    let mut stories = content.topics.iter().flat_map(|entry| &entry.stories);
    let Some(story) = stories.find(|story| story.lab.get_ref() == lab) else {
        return LabExercises { challenges, ..LabExercises::default() };
    };
    challenges.sort_by_key(|challenge| story.listed.iter().position(|id| *id == challenge.id).unwrap_or(usize::MAX));
    LabExercises {
        story: story_steps(story),
        learned: story.learned.iter().map(|sentence| prose(sentence)).collect(),
        play: Exercise { scene: scene(&story.play_scenario), prompt: prose(&story.play), ..Exercise::default() },
        n_listed: challenges.iter().filter(|challenge| story.listed.contains(&challenge.id)).count(),
        challenges,
    }
}

fn prediction(preset: &Preset, content: &Content) -> Exercise {
    Exercise {
        id: preset.id.get_ref().clone(),
        title: one_line(&preset.title),
        scene: ExerciseScene { from_ms: preset.ask_ms, until_ms: preset.stop_ms, ..scene(&preset.scenario) },
        prompt: prose(&format!("{} {}", preset.premise, preset.question)),
        ask: bare_question(preset),
        answer: Answer::Choice {
            choices: preset.choices.iter().map(|choice| prose(choice)).collect(),
            correct: preset.correct,
            mistakes: mistakes(preset, content),
        },
        takeaway: prose(&preset.claim),
        view: ViewOption::parse_all(&preset.view),
        is_text_only: preset.text_only,
        ..Exercise::default()
    }
}

/// Returns the question without its premise. If the preset gives none, that is the last of several sentences.
fn bare_question(preset: &Preset) -> String {
    let question = prose(&preset.question);
    if !preset.premise.is_empty() {
        return question;
    }
    question.rsplit_once(". ").map(|(_, last)| last.to_owned()).unwrap_or_default()
}

/// Returns the feedback on each choice, which is empty for the correct one.
fn mistakes(preset: &Preset, content: &Content) -> Vec<String> {
    let belief = preset.belief.as_deref().and_then(|id| refuted_claim(id, content)).unwrap_or_default();
    let feedback = (0..preset.choices.len()).map(|choice| {
        if choice == preset.correct {
            return String::new();
        }
        match preset.mistakes.get(choice) {
            Some(own) => format!("A common mistake: {}", prose(own)),
            None => belief.clone(),
        }
    });
    feedback.collect()
}

/// Returns the text of the myth or misconception that a preset refutes.
fn refuted_claim(id: &str, content: &Content) -> Option<String> {
    let myth = content.myths.iter().find(|myth| myth.id.get_ref() == id);
    let misconception = content.misconceptions.iter().find(|misconception| misconception.id.get_ref() == id);
    let myth = myth.map(|myth| format!("A common myth: “{}”", one_line(&myth.says)));
    myth.or_else(|| {
        misconception.map(|misconception| format!("A related misconception: “{}”", one_line(&misconception.name)))
    })
}

fn goal(challenge: &Challenge) -> Exercise {
    Exercise {
        id: challenge.id.get_ref().clone(),
        title: one_line(&challenge.title),
        scene: scene(&challenge.start),
        prompt: prose(&challenge.goal),
        answer: match &challenge.count {
            Some(count) => Answer::Count { of: count.of.clone(), needed: count.needed },
            None => requirements(&challenge.conditions, &challenge.keep),
        },
        controls: challenge.controls.clone(),
        locked: challenge.lock.clone(),
        hint: prose(&challenge.hint),
        solution: Some(one_line(&challenge.solution)),
        takeaway: prose(&challenge.takeaway),
        ..Exercise::default()
    }
}

pub(crate) fn lab_or_first<'a>(lab: &'a Option<String>, entry: &'a TopicContent) -> &'a str {
    lab.as_deref().or(entry.topic.labs.first().map(String::as_str)).unwrap_or_default()
}

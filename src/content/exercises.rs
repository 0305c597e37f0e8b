//! Each lab's exercises: presets (predict the outcome) and challenges (reach a goal).

use std::sync::Mutex;

use super::lock;
#[cfg(any(feature = "texts", not(target_arch = "wasm32")))]
use super::{EXERCISES, is_prerendering};

/// A lab configuration that demonstrates a point, with a prediction question to answer first.
#[derive(Debug, PartialEq)]
pub struct Preset {
    pub id: &'static str,
    pub lab: &'static str,
    pub title: &'static str,
    pub claim: &'static str,
    pub question: &'static str,
    pub choices: Vec<&'static str>,
    pub correct: usize,
    /// The misconception that the preset refutes, or empty.
    pub misconception: &'static str,
    /// The lab's query string, not percent-encoded.
    pub scenario: &'static str,
}

/// A goal that the lab page checks automatically.
#[derive(Debug, PartialEq)]
pub struct Challenge {
    pub id: &'static str,
    pub lab: &'static str,
    pub title: &'static str,
    pub goal: &'static str,
    /// The starting configuration, as a query string.
    pub start: &'static str,
    /// A nudge towards the solution, or empty.
    pub hint: &'static str,
    /// A configuration that meets every condition, as a query string, or empty.
    pub solution: &'static str,
    /// Lab-specific success conditions, as name and value.
    pub conditions: Vec<(&'static str, &'static str)>,
}

/// A lab's presets and challenges.
#[derive(Debug)]
pub struct Exercises {
    pub lab: &'static str,
    pub presets: Vec<Preset>,
    pub challenges: Vec<Challenge>,
}

impl Exercises {
    /// Parses the tab-separated lines written by the build script.
    pub fn parse(lab: &'static str, lines: &'static str) -> Exercises {
        let mut parsed = Exercises { lab, presets: Vec::new(), challenges: Vec::new() };
        for line in lines.lines() {
            let mut fields = line.split('\t');
            let kind = fields.next();
            let mut next = || fields.next().unwrap_or_default();
            match kind {
                Some("hint") => {
                    if let Some(challenge) = parsed.challenges.last_mut() {
                        (challenge.hint, challenge.solution) = (next(), next());
                    }
                }
                Some("preset") => parsed.presets.push(Preset {
                    id: next(),
                    lab,
                    title: next(),
                    claim: next(),
                    question: next(),
                    correct: next().parse().unwrap_or_default(),
                    misconception: next(),
                    scenario: next(),
                    choices: fields.collect(),
                }),
                _ => parsed.challenges.push(Challenge {
                    id: next(),
                    lab,
                    title: next(),
                    goal: next(),
                    start: next(),
                    hint: "",
                    solution: "",
                    conditions: fields.filter_map(|field| field.split_once('=')).collect(),
                }),
            }
        }
        parsed
    }
}

/// Returns a lab's exercises if they are loaded. In native builds they always are, except while prerendering.
pub fn exercises(lab: &str) -> Option<&'static Exercises> {
    let find = || lock(&LOADED_EXERCISES).iter().copied().find(|parsed| parsed.lab == lab);
    #[cfg(any(feature = "texts", not(target_arch = "wasm32")))]
    if find().is_none() && !is_prerendering() {
        let (lab, lines) = EXERCISES.iter().find(|(id, _)| *id == lab)?;
        register_exercises(lab, lines);
    }
    find()
}

/// Parses a lab's exercises and registers them as loaded.
pub fn register_exercises(lab: &'static str, lines: &'static str) {
    // Leaked: they are needed for the lifetime of the page.
    lock(&LOADED_EXERCISES).push(Box::leak(Box::new(Exercises::parse(lab, lines))));
}

static LOADED_EXERCISES: Mutex<Vec<&'static Exercises>> = Mutex::new(Vec::new());

/// Returns a lab's presets in teaching order, or nothing if they are not loaded.
pub fn presets_of(lab: &str) -> &'static [Preset] {
    exercises(lab).map_or(&[], |parsed| &parsed.presets)
}

/// Returns a lab's challenges, easiest first, or nothing if they are not loaded.
pub fn challenges_of(lab: &str) -> &'static [Challenge] {
    exercises(lab).map_or(&[], |parsed| &parsed.challenges)
}

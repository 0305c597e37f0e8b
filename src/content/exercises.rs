//! What each lab asks its visitors: presets to predict, and challenges to reach.

use std::sync::Mutex;

use super::held;
#[cfg(any(feature = "texts", not(target_arch = "wasm32")))]
use super::{LESSONS, is_prerendering};

/// A state of a lab that proves a point, with a prediction to make first.
#[derive(Debug, PartialEq)]
pub struct Preset {
    pub id: &'static str,
    pub lab: &'static str,
    pub title: &'static str,
    pub claim: &'static str,
    pub question: &'static str,
    pub choices: Vec<&'static str>,
    pub correct: usize,
    /// The sentence that it breaks, if it breaks one.
    pub belief: &'static str,
    /// The lab's link query, readable and not percent-encoded.
    pub scenario: &'static str,
}

/// A goal that the lab's page marks.
#[derive(Debug, PartialEq)]
pub struct Challenge {
    pub id: &'static str,
    pub lab: &'static str,
    pub title: &'static str,
    pub goal: &'static str,
    /// Where it starts, as a link query.
    pub start: &'static str,
    /// The lab's own conditions, by name.
    pub conditions: Vec<(&'static str, &'static str)>,
}

/// What a lab asks its visitors to predict and to reach.
#[derive(Debug)]
pub struct Lessons {
    pub lab: &'static str,
    pub presets: Vec<Preset>,
    pub challenges: Vec<Challenge>,
}

impl Lessons {
    /// Reads the lines that the build step wrote; one that is none of them is left out.
    pub fn read(lab: &'static str, lines: &'static str) -> Lessons {
        let mut lessons = Lessons { lab, presets: Vec::new(), challenges: Vec::new() };
        for line in lines.lines() {
            let mut fields = line.split('\t');
            let is_preset = fields.next() == Some("preset");
            let mut next = || fields.next().unwrap_or_default();
            match is_preset {
                true => lessons.presets.push(Preset {
                    id: next(),
                    lab,
                    title: next(),
                    claim: next(),
                    question: next(),
                    correct: next().parse().unwrap_or_default(),
                    belief: next(),
                    scenario: next(),
                    choices: fields.collect(),
                }),
                false => lessons.challenges.push(Challenge {
                    id: next(),
                    lab,
                    title: next(),
                    goal: next(),
                    start: next(),
                    conditions: fields.filter_map(|field| field.split_once('=')).collect(),
                }),
            }
        }
        lessons
    }
}

/// What a lab asks its visitors, if that is there; natively it is, unless it is left out.
pub fn lessons(lab: &str) -> Option<&'static Lessons> {
    let find = || held(&TAKEN_LESSONS).iter().copied().find(|lessons| lessons.lab == lab);
    #[cfg(any(feature = "texts", not(target_arch = "wasm32")))]
    if find().is_none() && !is_prerendering() {
        let (lab, lines) = LESSONS.iter().find(|(of, _)| *of == lab)?;
        take_lessons(lab, lines);
    }
    find()
}

/// Takes in the lessons of a lab, as lines.
pub fn take_lessons(lab: &'static str, lines: &'static str) {
    // The page shows them for as long as it is open.
    held(&TAKEN_LESSONS).push(Box::leak(Box::new(Lessons::read(lab, lines))));
}

static TAKEN_LESSONS: Mutex<Vec<&'static Lessons>> = Mutex::new(Vec::new());

/// The presets of a lab, in teaching order, if they are there.
pub fn presets_of(lab: &str) -> &'static [Preset] {
    lessons(lab).map_or(&[], |lessons| &lessons.presets)
}

/// The challenges of a lab, easiest first, if they are there.
pub fn challenges_of(lab: &str) -> &'static [Challenge] {
    lessons(lab).map_or(&[], |lessons| &lessons.challenges)
}

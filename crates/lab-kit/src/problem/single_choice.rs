//! Problems that consist of one choice about a picture, as the clocks and history labs set them.

use yew::prelude::*;

use super::equation::Equation;
use super::{Expected, Figure, Part, Posed, Problem};
use crate::problem_link;
use crate::settings::setting::Config;

/// A multiple-choice question about a scene.
#[derive(Debug, Clone, PartialEq)]
pub struct SingleChoice<C> {
    pub text: String,
    pub choices: Vec<String>,
    /// Index into `choices`.
    pub correct: usize,
    /// Shown after the answer.
    pub working: Vec<Equation>,
    pub scene: C,
    /// The parts of the picture that the question is about, or `None` if the picture would give the answer away.
    pub marked: Option<Vec<usize>>,
}

impl<C: Config> SingleChoice<C> {
    /// Formats the question and its answer for a report.
    pub fn report(&self) -> String {
        format!(
            "Question: {}\nChoices: {}\nAnswer: {}",
            self.text,
            self.choices.join(" / "),
            self.choices[self.correct]
        )
    }

    /// Returns the question as a problem of one part, with its scene.
    pub fn into_problem(self, statement: &str, picture: fn(&Self, &Figure) -> Html) -> (C, Posed) {
        let options = self.choices.iter().map(|choice| (choice.clone(), String::new())).collect();
        let part =
            Part::new(self.text.clone(), Expected::Choice { options, right: self.correct }, self.working.clone());
        let scene = self.scene.clone();
        let query = problem_link::scene_query(&scene);
        let problem = Problem {
            statement: statement.to_owned(),
            remark: "",
            parts: vec![part],
            picture: Box::new(move |figure| picture(&self, figure)),
            run: Box::new(move |_| query.clone()),
        };
        (scene, Ok(problem))
    }
}

/// Declines to ask about a user's own scene.
pub fn only_numbered<C>(_: &C) -> Posed {
    Err("This lab sets only numbered problems, such as `exam=1`.".to_owned())
}

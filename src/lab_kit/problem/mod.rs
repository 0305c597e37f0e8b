//! Exam problems in several parts, each marked and followed by its working.
//!
//! `exam=7` always gives the same problem, and `exam=this` asks about the scene in the link. A lab supplies a
//! [`ProblemSource`]. [`entry`] shows the `page` in the place of the lab, `marking` judges the `answers`, and [`tiles`]
//! draws the servers of a problem's picture. Only `entry` is in a lab's first chunk.

mod answers;
pub mod entry;
pub mod equation;
pub mod exam_question;
mod marking;
mod page;
mod question;
#[cfg(test)]
pub mod testing;
pub mod tiles;

use std::rc::Rc;

use faultline_model::maths::probability::Probability;
use faultline_model::prng::{self, SimRng};
use faultline_model::quorum_system::members;
use yew::{Callback, Html};

use self::equation::Equation;
use self::exam_question::EXAM_MAX;
pub use self::page::page;
use super::page_state::{scene, scene_in_link};
use super::settings::setting::Config;
use crate::platform::query::{Query, QueryParams, QueryWarning, key_of, truncate};
use crate::ui::format::join_words;

/// The query key that asks for a problem.
const KEY: &str = "exam";
/// The value of [`KEY`] for a problem about the link's own scene.
const THIS: &str = "this";
/// The query key of the student's answers so far.
const ANSWERS_KEY: &str = "answers";
/// The query key of the lab's query at the moment that it was left for a numbered problem.
const BACK_KEY: &str = "back";
/// The letters of the parts.
const LETTERS: [char; 4] = ['a', 'b', 'c', 'd'];

/// How a lab sets problems.
pub struct ProblemSource<C> {
    /// Returns the scene of a problem with this number, as a query. A number must keep its meaning.
    pub generate: fn(u32, &mut SimRng) -> String,
    /// Asks about a scene, or says why that is not possible and what to change.
    pub ask: fn(&C) -> Result<Problem, String>,
}

/// A statement with a picture, and up to four linked questions.
pub struct Problem {
    /// It may have code in backticks.
    pub statement: String,
    /// What the problem does not take from its scene, or nothing.
    pub remark: &'static str,
    pub parts: Vec<Part>,
    pub picture: Box<dyn Fn(&Figure) -> Html>,
    /// Returns the query that runs the scene in the lab, with the answer to the part that asks for a set.
    pub run: Box<dyn Fn(u32) -> String>,
}

/// One question of a problem.
pub struct Part {
    pub question: String,
    pub expected: Expected,
    /// The exact answer. For a set, it is one of the valid ones.
    pub answer: String,
    pub working: Vec<Equation>,
}

/// A wrong number, and the sentence that says how it comes about.
pub type Mistake = (f64, String);

/// The kind of a part's answer, the right one, and the usual mistakes.
pub enum Expected {
    Probability(Probability, Vec<Mistake>),
    /// A time in `unit`, which is `h` or `min`.
    Time {
        right: f64,
        unit: &'static str,
        mistakes: Vec<Mistake>,
    },
    /// A whole number of `unit`, which may be empty.
    Count {
        right: u32,
        unit: &'static str,
        mistakes: Vec<Mistake>,
    },
    /// Each option with the reason why it is wrong.
    Choice {
        options: Vec<(String, String)>,
        right: usize,
    },
    Set(SetQuestion),
}

/// A question that is answered by pressing servers or components. A set is a bitmask over `options`.
pub struct SetQuestion {
    pub options: Vec<String>,
    /// One of the valid sets.
    pub example: u32,
    /// Whether no other set is valid.
    pub is_only: bool,
    /// Whether "None" is on offer.
    pub may_be_empty: bool,
    /// Returns what is wrong with a set, if anything.
    pub judge: Rc<dyn Fn(u32) -> Option<String>>,
}

/// What a problem's picture shows.
pub struct Figure {
    /// The index of the part on screen, if there is one.
    pub part: Option<usize>,
    /// Whether that part has been answered, so that the picture may show the outcome.
    pub is_done: bool,
    /// The part's set, if it asks for one.
    pub picked: u32,
    /// Adds an option to that set or removes it, while the set can be changed.
    pub on_press: Option<Callback<usize>>,
    pub is_narrow: bool,
}

/// A link that asks for a problem.
pub struct ProblemLink<C> {
    /// `None` for a problem about the link's own scene.
    pub number: Option<u32>,
    pub scene: C,
    pub warnings: Vec<QueryWarning>,
}

impl Part {
    /// Creates a part whose answer is the result of the last line of its working.
    pub fn new(question: impl Into<String>, expected: Expected, working: Vec<Equation>) -> Part {
        let answer = match &expected {
            Expected::Choice { options, right } => options[*right].0.clone(),
            Expected::Set(set) => names(&set.options, set.example),
            _ => working.last().map(|line| line.result.clone()).unwrap_or_default(),
        };
        Part { question: question.into(), expected, answer, working }
    }
}

/// Returns whether a probability is far enough from 0 and 1 for a calculator's digits, or else exactly one of them.
pub fn is_markable(probability: Probability) -> bool {
    let distance = probability.up.min(probability.down);
    distance <= 0.0 || distance >= 1e-10
}

/// Lists the options that are in a set: `A and C`, or `none`.
pub fn names(options: &[String], set: u32) -> String {
    let names: Vec<String> = members(set).filter_map(|nth| options.get(usize::from(nth)).cloned()).collect();
    if names.is_empty() { "none".to_owned() } else { join_words(&names, "and") }
}

impl<C: Config> ProblemSource<C> {
    /// Parses a query, unless it asks for no problem. An invalid number produces a warning and the first problem.
    pub fn parse(&self, query: &str) -> Option<ProblemLink<C>> {
        let value = QueryParams::parse(query).take_text(KEY)?;
        let rest = Query::new(query).without(&|pair| matches!(key_of(pair), KEY | ANSWERS_KEY | BACK_KEY));
        if value == THIS {
            let (scene, warnings) = scene_in_link(&rest);
            return Some(ProblemLink { number: None, scene, warnings });
        }
        let mut params = QueryParams::parse(&rest);
        let number = value.parse().ok().filter(|number| (1..=EXAM_MAX).contains(number)).unwrap_or_else(|| {
            let value = truncate(&value);
            params.warn(
                KEY,
                format!("expected a number from 1 to {EXAM_MAX} or `{THIS}`, not `{value}`; used 1 instead"),
            );
            1
        });
        let keys: Vec<&str> = C::SETTINGS.iter().map(|setting| setting.key).collect();
        for (key, _) in params.take_all(&keys) {
            params.warn(&key, format!("ignored, because a numbered problem has its own scene; use `{KEY}={THIS}`"));
        }
        let rng = &mut prng::stream(number.into(), "problem", C::LAB);
        let scene = scene::parse(&(self.generate)(number, rng));
        Some(ProblemLink { number: Some(number), scene, warnings: params.finish(&[KEY]) })
    }

    /// Formats the problem about a scene, with its answers, for a report.
    pub fn report(&self, scene: &C) -> String {
        let text = (self.ask)(scene).map(|problem| {
            let part = |(letter, part): (char, &Part)| {
                format!("\nQuestion {letter}: {}\nAnswer {letter}: {}", part.question, part.answer)
            };
            problem.statement + &LETTERS.into_iter().zip(&problem.parts).map(part).collect::<String>()
        });
        format!("Problem: {}", text.unwrap_or_else(|reason| format!("none. {reason}"))).replace('\u{a0}', " ")
    }
}

impl<C: Config> ProblemLink<C> {
    /// Formats the link's canonical query.
    pub fn to_query(&self) -> String {
        match self.number {
            Some(number) => entry::numbered(number),
            None => entry::about(&self.scene),
        }
    }
}

//! A lab's problems: their links, and the page on which each part is marked and followed by its working.
//!
//! `exam=7` always gives the same problem, `exam=this` asks about the scene in the link, and `exam=next` leads to a
//! problem at the student's level. A lab supplies a
//! [`ProblemSource`]. [`entry`] shows the `page` in the place of the lab, `answers` keeps the answers in the address, and
//! [`tiles`] draws the servers of a problem's picture. Only `entry` is in a lab's first chunk.

mod answers;
pub mod entry;
pub mod equation;
mod for_a_class;
mod links;
mod marks;
mod next;
mod page;
mod question;
pub mod revise;
pub mod single_choice;
mod summary;
pub mod tiles;

use faultline_model::statistics::probability::Probability;
use faultline_model::units::prng::{self, SimRng};
use faultline_platform::query::{Query, QueryParams, QueryWarning, key_of, truncate};
pub use faultline_study::problem::{Expected, Figure, Mistake, Part, Problem, SetQuestion, mistakes, names};
use faultline_study::problem::{LETTERS, Level, NUMBER_MAX, ProblemKind};

pub use self::page::page;
pub use self::question::working;
use super::page_state::{scene, scene_in_link};
use super::problem_link::{BACK_KEY, KEY, NEXT, THIS};
use super::settings::setting::Config;

/// The query key of the student's answers so far.
const ANSWERS_KEY: &str = "answers";

/// A problem, or why there is none and what to change.
pub type Posed = Result<Problem, String>;

/// How a lab sets problems.
pub struct ProblemSource<C> {
    /// Returns the problem with this number, and its scene. A number must keep its meaning.
    pub numbered: fn(u32) -> (C, Posed),
    /// Asks about a scene.
    pub ask: fn(&C) -> Posed,
}

/// A link that asks for a problem.
pub struct ProblemLink<C> {
    /// `None` for a problem about the link's own scene.
    pub number: Option<u32>,
    pub scene: C,
    pub problem: Posed,
    pub warnings: Vec<QueryWarning>,
}

/// Returns the random numbers of a lab's problem.
pub fn stream<C: Config>(number: u32) -> SimRng {
    prng::stream(number.into(), "problem", C::LAB)
}

/// Sets a numbered problem by generating the query of a scene, and asking about that scene.
pub fn generated<C: Config>(number: u32, generate: fn(u32, &mut SimRng) -> String, ask: fn(&C) -> Posed) -> (C, Posed) {
    let scene = scene::parse(&generate(number, &mut stream::<C>(number)));
    let problem = ask(&scene);
    (scene, problem)
}

/// Returns whether a problem asks only what the lab's story teaches.
pub fn is_from_story<C: Config>(number: u32) -> bool {
    ProblemKind::of_number(C::LAB, number).is_some_and(|kind| kind.level == Level::Story)
}

/// Returns whether a probability is far enough from 0 and 1 for a calculator's digits, or else exactly one of them.
pub fn is_markable(probability: Probability) -> bool {
    let distance = probability.up.min(probability.down);
    distance <= 0.0 || distance >= 1e-10
}

impl<C: Config> ProblemSource<C> {
    /// Parses a query, unless it asks for no problem. An invalid number produces a warning and the first problem.
    pub fn parse(&self, query: &str) -> Option<ProblemLink<C>> {
        let value = super::problem_link::requested(query)?;
        let rest = Query::new(query).without(&|pair| matches!(key_of(pair), KEY | ANSWERS_KEY | BACK_KEY));
        if value == THIS {
            let (scene, warnings) = scene_in_link(&rest);
            return Some(ProblemLink { number: None, problem: (self.ask)(&scene), scene, warnings });
        }

        let mut params = QueryParams::parse(&rest);
        let number = match ProblemKind::of_lab(C::LAB).next() {
            // The page chooses by the student's results before it gets here. A report has none to go by.
            Some(easiest) if value == NEXT => easiest.number(0),
            _ => parse_number(&value, &mut params),
        };

        // Released links to the labs that have the number as a setting also hold the problem's own scene.
        let keys: Vec<&str> = C::SETTINGS.iter().map(|setting| setting.key).collect();
        let given = params.take_all(&keys);
        if !keys.contains(&KEY) {
            for (key, _) in &given {
                params.warn(key, format!("ignored, because a numbered problem has its own scene; use `{KEY}={THIS}`"));
            }
        }

        let (scene, problem) = (self.numbered)(number);
        Some(ProblemLink { number: Some(number), scene, problem, warnings: params.finish(&[KEY]) })
    }
}

/// Parses a problem's number. An invalid one adds a warning to `params`, and counts as 1.
fn parse_number(text: &str, params: &mut QueryParams) -> u32 {
    if let Ok(number @ 1..=NUMBER_MAX) = text.parse() {
        return number;
    }

    let text = truncate(text);
    params.warn(KEY, format!("expected a number from 1 to {NUMBER_MAX} or `{THIS}`, not `{text}`; used 1 instead"));
    1
}

impl<C: Config> ProblemLink<C> {
    /// Formats the link's canonical query.
    pub fn to_query(&self) -> String {
        match self.number {
            Some(number) => super::problem_link::numbered(number),
            None => super::problem_link::about(&self.scene),
        }
    }

    /// Formats the problem with its answers, for a report.
    pub fn report(&self) -> String {
        let part = |(letter, part): (char, &Part)| {
            format!("\nQuestion {letter}: {}\nAnswer {letter}: {}", part.question, part.answer)
        };
        let text = match &self.problem {
            Ok(problem) => {
                let parts: String = LETTERS.into_iter().zip(&problem.parts).map(part).collect();
                format!("{}{parts}", problem.statement)
            }
            Err(reason) => format!("none. {reason}"),
        };
        format!("Problem: {text}").replace('\u{a0}', " ")
    }
}

//! Assertions that every lab's problems must meet.

use super::marking::{Response, Verdict, judge};
use super::{Expected, LETTERS, Problem, ProblemSource};
use crate::lab_kit::settings::setting::Config;
use crate::platform::query::encode_query;

/// Returns the problem of an unencoded query, with its report.
pub fn report<C: Config>(source: &ProblemSource<C>, query: &str) -> String {
    let link = source.parse(&encode_query(query)).expect("a problem’s link");
    assert_eq!(link.warnings, [], "{query}");
    source.report(&link.scene) + "\n"
}

/// Returns the mistake that is named for a typed answer to a part.
pub fn mistake<C: Config>(source: &ProblemSource<C>, query: &str, part: usize, typed: &str) -> Option<String> {
    let problem = (source.ask)(&source.parse(&encode_query(query))?.scene).ok()?;
    match judge(&problem.parts[part].expected, &Response::Typed(typed.to_owned())) {
        Verdict::Wrong(mistake) => mistake,
        _ => None,
    }
}

/// Checks the problems up to a number, and passes each to `check` with its scene.
pub fn check_generated<C: Config>(source: &ProblemSource<C>, last: u32, check: impl Fn(&C, &Problem)) {
    for number in 1..=last {
        let scene = source.parse(&format!("exam={number}")).expect("a problem’s link").scene;
        let problem = (source.ask)(&scene).expect("a generated scene");
        assert!(problem.parts.len() >= 2, "problem {number}");
        check_answers::<C>(&problem, &scene.to_query());
        check(&scene, &problem);
    }
}

/// Checks that each answer is accepted as it is shown, and that "Run it" is a valid link.
pub fn check_answers<C: Config>(problem: &Problem, context: &str) {
    assert!((1..=LETTERS.len()).contains(&problem.parts.len()), "{context}");
    let mut set = 0;
    for part in &problem.parts {
        let response = match &part.expected {
            Expected::Choice { right, .. } => Response::Choice(*right),
            Expected::Set(question) => {
                set = question.example;
                Response::Set(set)
            }
            _ => Response::Typed(part.answer.clone()),
        };
        assert_eq!(judge(&part.expected, &response), Verdict::Right, "{context}: {} {}", part.question, part.answer);
        assert!(!part.working.is_empty(), "{context}: {}", part.question);
    }
    assert_eq!(C::from_query(&(problem.run)(set)).1, [], "{context}");
}

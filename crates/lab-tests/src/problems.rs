//! Assertions that every lab's problems must meet.

use faultline_lab_kit::problem::{Expected, Problem, ProblemSource};
use faultline_lab_kit::settings::setting::Config;
use faultline_platform::query::encode_query;
use faultline_study::problem::marking::{PartVerdict, judge};
use faultline_study::problem::{LETTERS, ProblemKind};
use faultline_study::question::Response;

/// Returns the problem of an unencoded query, with its report.
pub fn report<C: Config>(source: &ProblemSource<C>, query: &str) -> String {
    let link = source.parse(&encode_query(query)).expect("a problem’s link");
    assert_eq!(link.warnings, [], "{query}");
    link.report() + "\n"
}

/// Returns the mistake that is named for a typed answer to a part.
pub fn mistake<C: Config>(source: &ProblemSource<C>, query: &str, part: usize, typed: &str) -> Option<String> {
    let problem = source.parse(&encode_query(query))?.problem.ok()?;
    match judge(&problem.parts[part].expected, &Response::Text(typed.to_owned())) {
        PartVerdict::Wrong(mistake) => mistake,
        _ => None,
    }
}

/// Checks the problems up to a number, and passes each to `check` with its scene. Checks as many of the first level too.
pub fn check_generated<C: Config>(source: &ProblemSource<C>, last: u32, check: impl Fn(&C, &Problem)) {
    let easiest = ProblemKind::of_lab(C::LAB).next().expect("the lab sets problems");
    for seed in 0..last {
        let (_, problem) = check_numbered(source, easiest.number(seed.into()));
        assert_eq!(problem.parts.len(), easiest.n_parts);
    }

    for number in 1..=last {
        let (scene, problem) = check_numbered(source, number);
        check(&scene, &problem);
    }
}

/// Checks that a problem has the parts of its kind and accepts their answers. Returns it with its scene.
pub fn check_numbered<C: Config>(source: &ProblemSource<C>, number: u32) -> (C, Problem) {
    let link = source.parse(&format!("exam={number}")).expect("a problem’s link");
    let problem = link.problem.expect("a generated scene");
    let kind = ProblemKind::of_number(C::LAB, number).expect("every number has a kind");
    assert!(problem.parts.len() >= kind.n_parts, "problem {number}");
    check_answers::<C>(&problem, &link.scene.to_query());
    (link.scene, problem)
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
            _ => Response::Text(part.answer.clone()),
        };
        assert_eq!(
            judge(&part.expected, &response),
            PartVerdict::Right,
            "{context}: {} {}",
            part.question,
            part.answer
        );
        assert!(!part.working.is_empty(), "{context}: {}", part.question);
    }
    assert_eq!(C::from_query(&(problem.run)(set)).1, [], "{context}");
}

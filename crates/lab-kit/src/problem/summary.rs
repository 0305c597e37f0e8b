//! The end of a problem: its marks, the mistakes that were made, and the ways on.

use faultline_study::problem::marking::Attempt;
use faultline_ui::widgets::hint;
use yew::prelude::*;

use super::links::{Links, PLAIN_LINK};
use super::marks::MarkScheme;
use super::page::GuideContent;
use super::question::working;
use super::revise::revise_link;
use super::{LETTERS, Part, Problem};

const BUTTON: &str = "button";
const MAIN_BUTTON: &str = "button primary";

pub fn summary(problem: &Problem, attempts: &[Attempt], links: &Links) -> GuideContent {
    let picked = attempts.iter().fold(0, |set, attempt| set | attempt.picked);
    let run = |class| links.link(class, "Run it", &(problem.run)(picked));

    let first_missed = attempts.iter().position(|attempt| !attempt.has_mark());
    let revise = first_missed.and_then(|part| teaching_link(links, part, MAIN_BUTTON));
    let harder = if first_missed.is_none() { links.harder(MAIN_BUTTON) } else { None };
    let further = if first_missed.is_some() { links.with_new_numbers(BUTTON) } else { None };
    let further = further.or_else(|| links.another(BUTTON));

    let (advice, moves) = match (revise, harder) {
        (Some(revise), _) => ("Revise what you missed, then try again.", [Some(revise), further, Some(run(BUTTON))]),
        (_, Some(harder)) => ("You are ready for the next level.", [Some(harder), further, Some(run(BUTTON))]),
        _ => ("Now run this system in the lab, and watch what happens.", [Some(run(MAIN_BUTTON)), further, None]),
    };

    let marks = MarkScheme::new(links.kind()).total(attempts);
    let reviews = problem.parts.iter().zip(attempts).enumerate().map(|(at, (part, attempt))| {
        // The main button leads to the first missed part.
        let needs_link = !attempt.has_mark() && Some(at) != first_missed;
        let link = if needs_link { teaching_link(links, at, PLAIN_LINK) } else { None };
        html! {
            <div class="lettered">
                <b>{ format!("({})", LETTERS[at]) }</b>
                <div>{ review(part, attempt) }{ for link }</div>
            </div>
        }
    });

    GuideContent {
        words: html! { <p class="say"><b>{ format!("{marks}. ") }</b>{ advice }</p> },
        feedback: reviews.collect(),
        moves: moves.into_iter().flatten().collect(),
    }
}

/// Renders the link to where a part is taught.
pub fn teaching_link(links: &Links, part: usize, class: &'static str) -> Option<Html> {
    let kind = links.kind()?;
    revise_link(kind, part, links.problem_query(Some(kind)), class)
}

/// Renders a finished part: its question, the student's wrong answers, and the working.
fn review(part: &Part, attempt: &Attempt) -> Html {
    let wrong = attempt.wrong.iter().map(|(answer, mistake)| {
        hint(format!("✗ You answered {answer}. {}", mistake.as_deref().unwrap_or_default()).trim_end().to_owned())
    });
    html! { <>{ hint(part.question.clone()) }<>{ for wrong }</>{ working(part) }</> }
}

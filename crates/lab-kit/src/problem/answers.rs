//! A student's answers as the value of `answers=`, so that a reload and the Back button return to them.
//!
//! `;` separates the parts, and `~` the tries of one part. `!` shows the working. A choice is its index, and a set its
//! bitmask. The answers are marked again when the link is opened.

use faultline_model::protocols::quorum_system::first;
use faultline_study::problem::marking::Attempt;
use faultline_study::question::Response;

use super::{Expected, Part};

const REVEAL: &str = "!";

/// Formats the responses that have counted.
pub fn write(attempts: &[Attempt]) -> String {
    let response = |response: &Option<Response>| match response {
        None | Some(Response::Order(_)) => REVEAL.to_owned(),
        Some(Response::Text(text)) => text.trim().replace([';', '~'], ""),
        Some(Response::Choice(nth)) => nth.to_string(),
        Some(Response::Set(set)) => set.to_string(),
    };
    let part = |attempt: &Attempt| attempt.log.iter().map(response).collect::<Vec<_>>().join("~");
    attempts.iter().map(part).collect::<Vec<_>>().join(";").trim_end_matches(';').to_owned()
}

/// Replays the responses. One that does not fit its part is skipped, and so are the parts after an unfinished one.
pub fn replay(parts: &[Part], text: &str) -> Vec<Attempt> {
    let mut attempts = vec![Attempt::default(); parts.len()];
    for ((part, attempt), tries) in parts.iter().zip(&mut attempts).zip(text.split(';')) {
        replay_tries(attempt, &part.expected, tries);
        if !attempt.is_done {
            break;
        }
    }
    attempts
}

fn replay_tries(attempt: &mut Attempt, expected: &Expected, tries: &str) {
    for text in tries.split('~').filter(|text| !text.is_empty()) {
        if attempt.is_done {
            return;
        }

        if text == REVEAL {
            attempt.reveal(expected);
        } else if let Some(response) = parse_response(text, expected) {
            attempt.check(expected, &response);
        }
    }
}

fn parse_response(text: &str, expected: &Expected) -> Option<Response> {
    match expected {
        Expected::Choice { options, .. } => text.parse().ok().filter(|nth| *nth < options.len()).map(Response::Choice),
        Expected::Set(set) => {
            let all_options = first(set.options.len() as u8);
            text.parse().ok().filter(|picked| *picked <= all_options).map(Response::Set)
        }
        _ => Some(Response::Text(text.to_owned())),
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::super::SetQuestion;
    use super::*;

    fn parts() -> Vec<Part> {
        let options = vec!["A".to_owned(), "B".to_owned()];
        let set = SetQuestion {
            options,
            example: 1,
            is_only: false,
            may_be_empty: false,
            judge: Rc::new(|set| (set == 3).then(String::new)),
        };
        let choice = Expected::Choice { options: vec![Default::default(); 2], right: 1 };
        let count = Expected::Count { right: 4, unit: "", mistakes: Vec::new() };
        [count, Expected::Set(set), choice].map(|expected| Part::new("", expected, Vec::new())).into()
    }

    #[test]
    fn answers_come_back_with_their_marks() {
        for (text, marks) in
            [("R = 4;3~2;1", [true, false, true]), ("3~!;2;0", [false, true, false]), ("5", [false; 3])]
        {
            let attempts = replay(&parts(), text);
            assert_eq!(attempts.iter().map(Attempt::has_mark).collect::<Vec<_>>(), marks, "{text}");
            assert_eq!(write(&attempts), text);
        }
        assert_eq!(replay(&parts(), "4;2")[1].picked, 2);
    }

    #[test]
    fn answers_that_cannot_have_been_given_are_skipped() {
        for (text, kept) in [("4~5;99~x~1;7;1;1", "4;1"), (";1;1", ""), ("1~2~4;!", "1~2;!")] {
            assert_eq!(write(&replay(&parts(), text)), kept, "{text}");
        }
    }
}

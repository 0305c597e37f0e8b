//! One student's exam attempt, in progress or submitted, and its storage format.
//!
//! ```text
//! faultline-exam,1
//! exam,7k2m0aq,seed=7&n=20&minutes=15
//! clock,1764000000000,65000,1764000065000
//! at,3
//! card,nines-week,flag,choice 2
//! card,w-equals-n,,
//! card,problem-votes-b,,set 14
//! handed,1764000900000
//! ```
//!
//! A corrupt line loses only its own data, except for the first three lines, which are required. Answers are keyed by
//! card id rather than position, so they survive changes to the question set.

use super::clock::ExamClock;
use super::item::Item;
use super::question_set::QuestionSet;
use crate::study::question::Response;

const FORMAT: &str = "faultline-exam";
const VERSION: u32 = 1;
/// Maximum size of a stored attempt in bytes, far above any real one.
const TEXT_MAX: usize = 100_000;

/// A student's answers and elapsed time in one exam.
#[derive(Debug, Clone, PartialEq)]
pub struct Attempt {
    /// Fingerprint of the question set; see [`QuestionSet::fingerprint`].
    pub fingerprint: String,
    /// The exam's query string.
    pub query: String,
    pub clock: ExamClock,
    /// Index of the current question.
    pub at: usize,
    /// One entry per question, in order.
    pub answers: Vec<Answer>,
    /// Submission time as Unix milliseconds.
    pub submitted_at: Option<u64>,
}

/// The student's state for one question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer {
    /// The id of the card, or of the part of a problem.
    pub card: String,
    pub response: Option<Response>,
    /// Whether the student flagged it for review.
    pub is_flagged: bool,
}

impl Attempt {
    /// Starts an attempt at time `now`.
    pub fn begin(questions: &QuestionSet, query: String, now: u64) -> Attempt {
        let answer = |item: &Item| Answer { card: item.id(), response: None, is_flagged: false };
        Attempt {
            fingerprint: questions.fingerprint.clone(),
            query,
            clock: ExamClock::begin(now),
            at: 0,
            answers: questions.items.iter().map(answer).collect(),
            submitted_at: None,
        }
    }

    /// Parses a stored attempt. Returns `None` if the text is not one.
    pub fn parse(text: &str) -> Option<Attempt> {
        let mut lines = text.lines();
        if text.len() > TEXT_MAX || version(lines.next()?) != Some(VERSION) {
            return None;
        }
        let (fingerprint, query) = lines.next()?.strip_prefix("exam,")?.split_once(',')?;
        let clock = clock(lines.next()?.strip_prefix("clock,")?)?;
        let (fingerprint, query) = (fingerprint.to_owned(), query.to_owned());
        let mut attempt = Attempt { fingerprint, query, clock, at: 0, answers: Vec::new(), submitted_at: None };
        for line in lines {
            match line.split_once(',') {
                Some(("at", at)) => attempt.at = at.parse().unwrap_or_default(),
                Some(("handed", at)) => attempt.submitted_at = at.parse().ok(),
                Some(("card", rest)) => attempt.answers.extend(answer(rest)),
                _ => {}
            }
        }
        Some(attempt)
    }

    /// Returns the text's format version if it is newer than this build's.
    pub fn newer_version(text: &str) -> Option<u32> {
        version(text.lines().next()?).filter(|version| *version > VERSION)
    }

    /// Serialises the attempt for storage.
    pub fn to_text(&self) -> String {
        let ExamClock { started_at, spent_ms, last_tick } = self.clock;
        let mut text = format!(
            "{FORMAT},{VERSION}\nexam,{},{}\nclock,{started_at},{spent_ms},{last_tick}\n",
            self.fingerprint, self.query
        );
        text += &format!("at,{}\n", self.at);
        for answer in &self.answers {
            let flag = if answer.is_flagged { FLAG } else { "" };
            let response = answer.response.as_ref().map_or(String::new(), Response::to_string);
            text += &format!("card,{},{flag},{response}\n", answer.card);
        }
        if let Some(at) = self.submitted_at {
            text += &format!("handed,{at}\n");
        }
        text
    }

    /// Advances the clock to `now`, and submits the attempt if time has run out.
    #[must_use]
    pub fn at_time(mut self, now: u64, limit_ms: u64) -> Attempt {
        if self.submitted_at.is_none() {
            self.clock = self.clock.tick(now);
            if self.clock.left_ms(limit_ms) == 0 {
                self.submitted_at = Some(self.clock.deadline(limit_ms));
            }
        }
        self
    }

    /// Aligns the answers with `questions`, dropping any that no longer apply.
    #[must_use]
    pub fn aligned_to(self, questions: &QuestionSet) -> Attempt {
        let align = |item: &Item| {
            let id = item.id();
            let saved = self.answers.iter().find(|answer| answer.card == id);
            let response = saved.and_then(|answer| answer.response.clone()).filter(|response| item.accepts(response));
            Answer { card: id, response, is_flagged: saved.is_some_and(|answer| answer.is_flagged) }
        };
        let answers: Vec<Answer> = questions.items.iter().map(align).collect();
        let at = self.at.min(answers.len().saturating_sub(1));
        Attempt { fingerprint: questions.fingerprint.clone(), at, answers, ..self }
    }

    /// Returns whether both are states of one attempt: the same exam, begun at the same time.
    pub fn is_same_attempt(&self, other: &Attempt) -> bool {
        self.query == other.query && self.clock.started_at == other.clock.started_at
    }
}

const FLAG: &str = "flag";

/// Parses the format version from the header line.
fn version(first: &str) -> Option<u32> {
    first.strip_prefix(FORMAT)?.strip_prefix(',')?.parse().ok()
}

fn clock(text: &str) -> Option<ExamClock> {
    let mut numbers = text.split(',').map(|number| number.parse::<u64>().ok());
    let mut next = || numbers.next().flatten();
    Some(ExamClock { started_at: next()?, spent_ms: next()?, last_tick: next()? })
}

fn answer(rest: &str) -> Option<Answer> {
    let (card, rest) = rest.split_once(',')?;
    let (flag, response) = rest.split_once(',')?;
    Some(Answer { card: card.to_owned(), response: Response::parse(response), is_flagged: flag == FLAG })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::exam::question_set::tests::question_set;
    use crate::study::question::QuestionKind;
    use expect_test::expect;
    use proptest::prelude::*;

    const QUERY: &str = "seed=7&n=3&minutes=15&topics=cap";

    /// Returns a valid response to the second question.
    fn valid_response() -> Response {
        match &question_set(QUERY).items[1].card().unwrap().kind {
            QuestionKind::Choice(_) => Response::Choice(1),
            QuestionKind::Order(order) => Response::Order(order.clone()),
            QuestionKind::Number(_) => Response::Text("43m 50s".into()),
        }
    }

    fn sample_attempt() -> Attempt {
        let mut attempt = Attempt::begin(&question_set(QUERY), QUERY.to_owned(), 1_764_000_000_000);
        attempt.clock = attempt.clock.tick(1_764_000_065_000);
        attempt.answers[1].response = Some(valid_response());
        attempt.answers[2].is_flagged = true;
        attempt.at = 2;
        attempt
    }

    #[test]
    fn an_attempt_is_stored_as_lines() {
        let mut attempt = sample_attempt();
        for (at, answer) in attempt.answers.iter_mut().enumerate() {
            answer.card = format!("card-{at}");
        }
        attempt.fingerprint = "0123456".to_owned();
        attempt.answers[0].response = Some(Response::Order(vec![2, 0, 1]));
        attempt.answers[1].response = Some(Response::Choice(1));
        attempt.answers[2].response = Response::from_input(" 43 min, or so\n");
        attempt.submitted_at = Some(1_764_000_070_000);
        expect![[r#"
            faultline-exam,1
            exam,0123456,seed=7&n=3&minutes=15&topics=cap
            clock,1764000000000,65000,1764000065000
            at,2
            card,card-0,,order 2 0 1
            card,card-1,,choice 1
            card,card-2,flag,text 43 min, or so
            handed,1764000070000
        "#]]
        .assert_eq(&attempt.to_text());
        assert_eq!(Attempt::parse(&attempt.to_text()), Some(attempt));
    }

    #[test]
    fn every_released_format_version_loads() {
        for (text, n, is_submitted) in [
            (include_str!("../../../tests/saved/exam-1.txt"), 20, false),
            (include_str!("../../../tests/saved/exam-1-handed-in.txt"), 10, true),
        ] {
            let attempt = Attempt::parse(text).expect("a released format parses");
            assert_eq!((attempt.answers.len(), attempt.submitted_at.is_some()), (n, is_submitted));
            assert_eq!(attempt.to_text(), text);
        }
    }

    #[test]
    fn a_corrupt_line_loses_only_its_own_data() {
        let intact = sample_attempt();
        let text = intact.to_text();
        for at in 3..text.lines().count() {
            let lines = text.lines().enumerate().map(|(n, line)| if n == at { "card,?" } else { line });
            let corrupt = lines.collect::<Vec<_>>().join("\n");
            let parsed =
                Attempt::parse(&corrupt).expect("the required lines are intact").aligned_to(&question_set(QUERY));
            assert_eq!((parsed.clock, parsed.answers.len()), (intact.clock, 3), "line {}", at + 1);
            let n_lost = parsed.answers.iter().zip(&intact.answers).filter(|(parsed, intact)| parsed != intact).count();
            assert!(n_lost <= 1, "line {}", at + 1);
        }
        for beginning in
            ["", "faultline-exam,2\n", "faultline-exam,1\nexam,x\n", "faultline-exam,1\nexam,x,y\nclock,1\n"]
        {
            assert_eq!(Attempt::parse(beginning), None, "{beginning}");
        }
    }

    #[test]
    fn an_expired_attempt_is_submitted_at_its_deadline() {
        let limit_ms = 15 * 60_000;
        let started_at = sample_attempt().clock.started_at;
        let in_time = sample_attempt().at_time(started_at + 100_000, limit_ms);
        assert_eq!((in_time.submitted_at, in_time.clock.spent_ms), (None, 100_000));
        let late = in_time.at_time(started_at + 9_000_000, limit_ms);
        assert_eq!(late.submitted_at, Some(started_at + limit_ms));
        // A submitted attempt no longer changes.
        assert_eq!(late.clone().at_time(started_at + 9_999_999, limit_ms), late);
    }

    #[test]
    fn answers_are_realigned_when_the_questions_change() {
        let other = question_set("seed=7&n=2&minutes=15&topics=cap");
        let aligned = sample_attempt().aligned_to(&other);
        assert_eq!((aligned.answers.len(), aligned.at, &aligned.fingerprint), (2, 1, &other.fingerprint));
        assert_eq!(sample_attempt().aligned_to(&question_set(QUERY)), sample_attempt());
    }

    proptest! {
        #[test]
        fn arbitrary_text_never_panics_and_round_trips(
            text in "(card,|flag,|choice |at,|handed,|exam,|clock,|[0-9a-z,=&\n]|\\PC){0,60}",
        ) {
            for head in ["", "faultline-exam,1\n", "faultline-exam,1\nexam,a,b\nclock,1,2,3\n"] {
                if let Some(parsed) = Attempt::parse(&format!("{head}{text}")) {
                    let aligned = parsed.aligned_to(&question_set(QUERY));
                    prop_assert_eq!(Attempt::parse(&aligned.to_text()), Some(aligned));
                }
            }
        }
    }
}

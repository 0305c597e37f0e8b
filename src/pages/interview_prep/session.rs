//! State of an interview preparation session: each question's result and what comes next. Pure, with no clock or UI.
//!
//! A question is passed if both the prediction and the spoken answer were right. After the last question, the others
//! are repeated: in full after a wrong prediction, otherwise only the spoken answer.

/// Estimated seconds for a full question, and for its spoken answer alone.
const FULL_S: usize = 100;
const SPOKEN_S: usize = 45;

/// Result of one question. Each field is `None` until that part has been answered.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct QuestionResult {
    pub is_predicted: Option<bool>,
    pub is_recalled: Option<bool>,
}

/// A question queued in the current round.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct QueuedQuestion {
    /// Index into the list of all questions.
    pub question: usize,
    /// Whether it includes the prediction, rather than only the spoken answer.
    pub is_full: bool,
}

/// Progress through the interview questions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PrepSession {
    pub results: Vec<QuestionResult>,
    /// The questions of this round.
    pub queue: Vec<QueuedQuestion>,
    /// Index of the current question in `queue`. Past the end once the round is over.
    pub at: usize,
    pub is_first_round: bool,
}

impl QuestionResult {
    pub fn is_passed(self) -> bool {
        self.is_predicted == Some(true) && self.is_recalled == Some(true)
    }
}

impl PrepSession {
    /// Restores a session of `n` questions from `saved`, resuming the first round at the first unanswered question.
    pub fn new(n: usize, saved: &str) -> PrepSession {
        let mark = |c: Option<char>| match c {
            Some('y') => Some(true),
            Some('n') => Some(false),
            _ => None,
        };
        let parse_pair = |pair: &str| {
            let mut chars = pair.chars();
            QuestionResult { is_predicted: mark(chars.next()), is_recalled: mark(chars.next()) }
        };
        let mut results: Vec<QuestionResult> = saved.split(' ').map(parse_pair).collect();
        results.resize(n, QuestionResult::default());
        let at = results.iter().position(|results| results.is_recalled.is_none()).unwrap_or(n);
        let queue = (0..n).map(|question| QueuedQuestion { question, is_full: true }).collect();
        PrepSession { results, queue, at, is_first_round: true }
    }

    /// Serialises the results for sessionStorage, with two characters per question.
    pub fn to_text(&self) -> String {
        let to_char = |mark: Option<bool>| match mark {
            Some(true) => 'y',
            Some(false) => 'n',
            None => '-',
        };
        let pairs = self
            .results
            .iter()
            .map(|result| format!("{}{}", to_char(result.is_predicted), to_char(result.is_recalled)));
        pairs.collect::<Vec<_>>().join(" ")
    }

    /// Returns the current question, or `None` once the round is over.
    pub fn current(&self) -> Option<QueuedQuestion> {
        self.queue.get(self.at).copied()
    }

    /// Jumps to another question.
    #[must_use]
    pub fn at_question(mut self, question: usize) -> PrepSession {
        self.at = question;
        self
    }

    /// Records whether the prediction was right.
    pub fn record_prediction(&mut self, is_right: bool) {
        if let Some(queued) = self.current() {
            self.results[queued.question].is_predicted = Some(is_right);
        }
    }

    /// Records the self-graded spoken answer and advances to the next question.
    pub fn record_answer(&mut self, is_recalled: bool) {
        if let Some(queued) = self.current() {
            let result = &mut self.results[queued.question];
            // A prediction that was skipped counts as wrong, so it is repeated at the end.
            result.is_predicted = result.is_predicted.or(Some(false));
            result.is_recalled = Some(is_recalled);
            self.at += 1;
        }
    }

    /// Returns the questions to repeat.
    pub fn missed(&self) -> Vec<QueuedQuestion> {
        let missed = self.results.iter().enumerate().filter(|(_, result)| !result.is_passed());
        missed
            .map(|(question, result)| QueuedQuestion { question, is_full: result.is_predicted != Some(true) })
            .collect()
    }

    /// Starts a new round with the missed questions.
    #[must_use]
    pub fn repeat_missed(self) -> PrepSession {
        PrepSession { queue: self.missed(), at: 0, is_first_round: false, ..self }
    }

    /// Estimates the minutes left in this round.
    pub fn minutes_left(&self) -> usize {
        minutes(&self.queue[self.at.min(self.queue.len())..])
    }
}

/// Estimates the minutes that some questions take. The minimum is one.
pub fn minutes(queue: &[QueuedQuestion]) -> usize {
    let seconds: usize = queue.iter().map(|queued| if queued.is_full { FULL_S } else { SPOKEN_S }).sum();
    ((seconds + 30) / 60).max(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missed_questions_repeat_until_all_are_passed() {
        let mut session = PrepSession::new(3, "");
        assert_eq!(session.minutes_left(), 5);
        for (is_right, is_recalled) in [(true, true), (false, true), (true, false)] {
            session.record_prediction(is_right);
            session.record_answer(is_recalled);
        }
        assert_eq!((session.current(), session.to_text().as_str()), (None, "yy ny yn"));
        let missed = [QueuedQuestion { question: 1, is_full: true }, QueuedQuestion { question: 2, is_full: false }];
        assert_eq!((session.missed().as_slice(), minutes(&missed)), (&missed[..], 2));
        let mut session = session.repeat_missed();
        session.record_prediction(true);
        session.record_answer(true);
        session.record_answer(true);
        assert!(session.missed().is_empty() && session.current().is_none() && !session.is_first_round);
    }

    #[test]
    fn a_reload_resumes_at_the_same_question() {
        let mut session = PrepSession::new(3, "");
        session.record_prediction(true);
        session.record_answer(false);
        session.record_prediction(false);
        let restored = PrepSession::new(3, &session.to_text());
        assert_eq!((restored.at, restored.results), (1, session.results));
        assert_eq!(PrepSession::new(2, "what is this?").at, 0);
    }

    #[test]
    fn questions_skipped_by_a_url_are_repeated_at_the_end() {
        let mut session = PrepSession::new(3, "").at_question(2);
        session.record_prediction(true);
        session.record_answer(true);
        assert_eq!(session.missed().len(), 2);
    }
}

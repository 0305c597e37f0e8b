//! State of an interview preparation session: each question's result and what comes next. Pure, with no clock or UI.
//!
//! A question is passed if both the prediction and the spoken answer were right. After the last question, the others
//! are repeated: in full after a wrong prediction, otherwise only the spoken answer.

/// Estimated seconds for a full question, and for its spoken answer alone.
const WHOLE_S: usize = 100;
const ALOUD_S: usize = 45;

/// Result of one question. Each field is `None` until that part has been answered.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Marks {
    pub is_guessed: Option<bool>,
    pub is_said: Option<bool>,
}

/// A question queued in the current round.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Turn {
    /// Index into the list of all questions.
    pub question: usize,
    /// Whether it includes the prediction, rather than only the spoken answer.
    pub is_whole: bool,
}

/// Progress through the interview questions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Evening {
    pub marks: Vec<Marks>,
    /// The questions of this round.
    pub turns: Vec<Turn>,
    /// Index of the current question in `queue`. Past the end once the round is over.
    pub at: usize,
    pub is_first: bool,
}

impl Marks {
    fn went_well(self) -> bool {
        self.is_guessed == Some(true) && self.is_said == Some(true)
    }
}

impl Evening {
    /// Restores a session of `n` questions from `saved`, resuming the first round at the first unanswered question.
    pub fn new(n: usize, kept: &str) -> Evening {
        let mark = |letter: Option<char>| match letter {
            Some('y') => Some(true),
            Some('n') => Some(false),
            _ => None,
        };
        let of = |pair: &str| {
            let mut letters = pair.chars();
            Marks { is_guessed: mark(letters.next()), is_said: mark(letters.next()) }
        };
        let mut marks: Vec<Marks> = kept.split(' ').map(of).collect();
        marks.resize(n, Marks::default());
        let at = marks.iter().position(|marks| marks.is_said.is_none()).unwrap_or(n);
        let turns = (0..n).map(|question| Turn { question, is_whole: true }).collect();
        Evening { marks, turns, at, is_first: true }
    }

    /// Serialises the results for sessionStorage, with two characters per question.
    pub fn to_text(&self) -> String {
        let letter = |mark: Option<bool>| match mark {
            Some(true) => 'y',
            Some(false) => 'n',
            None => '-',
        };
        let pairs = self.marks.iter().map(|marks| format!("{}{}", letter(marks.is_guessed), letter(marks.is_said)));
        pairs.collect::<Vec<_>>().join(" ")
    }

    /// Returns the current question, or `None` once the round is over.
    pub fn turn(&self) -> Option<Turn> {
        self.turns.get(self.at).copied()
    }

    /// Jumps to another question.
    #[must_use]
    pub fn at_question(mut self, question: usize) -> Evening {
        self.at = question;
        self
    }

    /// Records whether the prediction was right.
    pub fn guess(&mut self, is_right: bool) {
        if let Some(turn) = self.turn() {
            self.marks[turn.question].is_guessed = Some(is_right);
        }
    }

    /// Records the self-graded spoken answer and advances to the next question.
    pub fn say(&mut self, is_said: bool) {
        if let Some(turn) = self.turn() {
            let marks = &mut self.marks[turn.question];
            // A prediction that was skipped counts as wrong, so it is repeated at the end.
            marks.is_guessed = marks.is_guessed.or(Some(false));
            marks.is_said = Some(is_said);
            self.at += 1;
        }
    }

    /// Returns the questions to repeat.
    pub fn missed(&self) -> Vec<Turn> {
        let missed = self.marks.iter().enumerate().filter(|(_, marks)| !marks.went_well());
        missed.map(|(question, marks)| Turn { question, is_whole: marks.is_guessed != Some(true) }).collect()
    }

    /// Starts a new round with the missed questions.
    #[must_use]
    pub fn again(self) -> Evening {
        Evening { turns: self.missed(), at: 0, is_first: false, ..self }
    }

    /// Estimates the minutes left in this round.
    pub fn minutes_left(&self) -> usize {
        minutes(&self.turns[self.at.min(self.turns.len())..])
    }
}

/// Estimates the minutes that some questions take. The minimum is one.
pub fn minutes(turns: &[Turn]) -> usize {
    let seconds: usize = turns.iter().map(|turn| if turn.is_whole { WHOLE_S } else { ALOUD_S }).sum();
    ((seconds + 30) / 60).max(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_did_not_go_well_comes_once_more_until_all_is_said() {
        let mut evening = Evening::new(3, "");
        assert_eq!(evening.minutes_left(), 5);
        for (is_right, is_said) in [(true, true), (false, true), (true, false)] {
            evening.guess(is_right);
            evening.say(is_said);
        }
        assert_eq!((evening.turn(), evening.to_text().as_str()), (None, "yy ny yn"));
        let missed = [Turn { question: 1, is_whole: true }, Turn { question: 2, is_whole: false }];
        assert_eq!((evening.missed().as_slice(), minutes(&missed)), (&missed[..], 2));
        let mut evening = evening.again();
        evening.guess(true);
        evening.say(true);
        evening.say(true);
        assert!(evening.missed().is_empty() && evening.turn().is_none() && !evening.is_first);
    }

    #[test]
    fn a_reload_goes_on_at_the_same_question() {
        let mut evening = Evening::new(3, "");
        evening.guess(true);
        evening.say(false);
        evening.guess(false);
        let again = Evening::new(3, &evening.to_text());
        assert_eq!((again.at, again.marks), (1, evening.marks));
        assert_eq!(Evening::new(2, "what is this?").at, 0);
    }

    #[test]
    fn questions_that_a_link_passed_over_are_left_for_the_end() {
        let mut evening = Evening::new(3, "").at_question(2);
        evening.guess(true);
        evening.say(true);
        assert_eq!(evening.missed().len(), 2);
    }
}

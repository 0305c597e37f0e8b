//! A card that the page can mark, as it is asked in a round or an exam: its options, the student's response and its grade.

use faultline_model::units::prng;
use faultline_platform::content::{Card, CardKind, Distractor, Evidence, Inline, Topic, plain, topic_of_card};
use rand::seq::SliceRandom;

use crate::practice::{NumberVerdict, NumericQuestion};
use crate::progress::AnswerMode;
use crate::shuffle::fixed_order;

/// A card with the order of its options, or its numbers, drawn from a seed.
#[derive(Debug, Clone, PartialEq)]
pub struct Question {
    pub topic: &'static Topic,
    pub card: &'static Card,
    pub kind: QuestionKind,
}

/// The type of a question, with the parts that depend on the seed.
#[derive(Debug, Clone, PartialEq)]
pub enum QuestionKind {
    /// Choice indices in display order. Index 0 is the correct answer.
    Choice(Vec<usize>),
    /// Step indices in their initial order, which is never the correct one.
    Order(Vec<usize>),
    /// A numeric question with its generated values.
    Number(NumericQuestion),
}

/// A student's response to a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Response {
    /// The index of the chosen option in the card.
    Choice(usize),
    /// Step indices in the student's order.
    Order(Vec<usize>),
    /// The typed text, on one line.
    Text(String),
    /// A bitmask over the options of a problem's part, or over the points of a model answer.
    Set(u32),
}

/// The result of grading one response.
#[derive(Debug, Clone, PartialEq)]
pub struct Grade {
    pub is_right: bool,
    /// The student's answer, or `None` if unanswered.
    pub given: Option<AnswerText>,
    pub right: AnswerText,
    /// The distractor that was chosen, if any.
    pub distractor: Option<&'static Distractor>,
}

/// An answer in displayable form.
#[derive(Debug, Clone, PartialEq)]
pub enum AnswerText {
    Text(&'static [Inline]),
    Steps(Vec<&'static [Inline]>),
    Plain(String),
}

impl QuestionKind {
    /// Instantiates a card with `seed`. Returns `None` for a card that cannot be graded automatically.
    pub fn from_card(card: &'static Card, seed: u64) -> Option<QuestionKind> {
        let mut rng = prng::stream(seed, "exam-choices", &card.id);
        let mut shuffled = |n: usize| {
            let mut order: Vec<usize> = (0..n).collect();
            order.shuffle(&mut rng);
            order
        };
        match &card.kind {
            CardKind::Choice | CardKind::Predict(_) => {
                Some(QuestionKind::Choice(fixed_order(card).unwrap_or_else(|| shuffled(card.distractors.len() + 1))))
            }
            CardKind::Order(steps) => {
                let mut order = shuffled(steps.len());
                if order.is_sorted() {
                    order.rotate_left(1);
                }
                Some(QuestionKind::Order(order))
            }
            CardKind::Numeric(_) => NumericQuestion::from_card(card, seed).map(QuestionKind::Number),
            CardKind::Recall => None,
        }
    }

    /// Returns the kind's name in messages to the host page.
    pub fn name(&self) -> &'static str {
        match self {
            QuestionKind::Choice(_) => "choice",
            QuestionKind::Order(_) => "order",
            QuestionKind::Number(_) => "number",
        }
    }

    /// Returns the answer mode recorded in the review log.
    pub fn answer_mode(&self) -> AnswerMode {
        match self {
            QuestionKind::Choice(_) => AnswerMode::Choice,
            QuestionKind::Order(_) => AnswerMode::Order,
            QuestionKind::Number(_) => AnswerMode::Number,
        }
    }
}

impl Question {
    /// Instantiates a card with `seed`. Returns `None` for a card that the student must mark.
    pub fn new(card: &'static Card, seed: u64) -> Option<Question> {
        Some(Question { topic: topic_of_card(&card.id)?, card, kind: QuestionKind::from_card(card, seed)? })
    }

    /// Returns the generated values of a numeric card.
    pub fn numeric(&self) -> Option<&NumericQuestion> {
        if let QuestionKind::Number(numeric) = &self.kind { Some(numeric) } else { None }
    }

    /// Returns the choices or steps in their initial display order.
    pub fn options(&self) -> Vec<AnswerText> {
        match &self.kind {
            QuestionKind::Choice(order) => order.iter().map(|at| self.choice(*at)).collect(),
            QuestionKind::Order(order) => order.iter().map(|at| AnswerText::Text(self.step(*at))).collect(),
            QuestionKind::Number(_) => Vec::new(),
        }
    }

    /// Substitutes the generated values into one of the card's texts.
    pub fn text(&self, text: &[Inline]) -> Vec<Inline> {
        match &self.kind {
            QuestionKind::Number(numeric) => numeric.text(text),
            _ => text.to_vec(),
        }
    }

    /// Returns the run that demonstrates the answer, with the generated values substituted.
    pub fn evidence(&self) -> Option<Evidence> {
        let evidence = self.card.evidence.as_ref()?;
        Some(match &self.kind {
            QuestionKind::Number(numeric) => numeric.evidence(evidence),
            _ => evidence.clone(),
        })
    }

    /// Returns whether a response fits this question. One loaded from corrupt storage may not.
    pub fn accepts(&self, response: &Response) -> bool {
        match (&self.kind, response) {
            (QuestionKind::Choice(order), Response::Choice(at)) => *at < order.len(),
            (QuestionKind::Order(order), Response::Order(response)) => {
                response.len() == order.len() && order.iter().all(|step| response.contains(step))
            }
            (QuestionKind::Number(_), Response::Text(_)) => true,
            _ => false,
        }
    }

    /// Returns a response in words, or `None` if it does not fit.
    pub fn said(&self, response: &Response) -> Option<String> {
        if !self.accepts(response) {
            return None;
        }
        match response.text() {
            Some(typed) => Some(typed.to_owned()),
            None => Some(self.grade(Some(response)).given?.plain()),
        }
    }

    /// Grades a response. A missing or invalid one is wrong.
    pub fn grade(&self, response: Option<&Response>) -> Grade {
        let response = response.filter(|response| self.accepts(response));
        match &self.kind {
            QuestionKind::Number(numeric) => Self::grade_number(numeric, response.and_then(Response::text)),
            QuestionKind::Order(order) => self.grade_order(order.len(), response.and_then(Response::order)),
            QuestionKind::Choice(_) => self.grade_choice(response.and_then(Response::choice)),
        }
    }

    fn grade_number(numeric: &NumericQuestion, typed: Option<&str>) -> Grade {
        let checked = typed.and_then(|text| numeric.check(text).ok());
        Grade {
            is_right: checked.is_some_and(|(_, verdict)| verdict == NumberVerdict::Right),
            given: typed.map(|text| AnswerText::Plain(text.to_owned())),
            right: AnswerText::Plain(numeric.answer_text()),
            distractor: None,
        }
    }

    fn grade_order(&self, n_steps: usize, given: Option<&[usize]>) -> Grade {
        let steps = |order: &[usize]| AnswerText::Steps(order.iter().map(|at| self.step(*at)).collect());
        let right_order: Vec<usize> = (0..n_steps).collect();
        Grade {
            is_right: given.is_some_and(<[usize]>::is_sorted),
            given: given.map(steps),
            right: steps(&right_order),
            distractor: None,
        }
    }

    fn grade_choice(&self, chosen: Option<usize>) -> Grade {
        Grade {
            is_right: chosen == Some(0),
            given: chosen.map(|at| self.choice(at)),
            right: self.choice(0),
            distractor: chosen.and_then(|at| at.checked_sub(1)).map(|at| &self.card.distractors[at]),
        }
    }

    /// Returns the step at index `at` in an ordering card.
    pub fn step(&self, at: usize) -> &'static [Inline] {
        match &self.card.kind {
            CardKind::Order(steps) => steps.get(at).map_or(&[], Vec::as_slice),
            _ => &[],
        }
    }

    /// Returns a choice by its index in the card. Index 0 is the correct answer.
    pub fn choice_text(&self, at: usize) -> &'static [Inline] {
        at.checked_sub(1).map_or(&self.card.answer, |at| &self.card.distractors[at].text)
    }

    fn choice(&self, at: usize) -> AnswerText {
        AnswerText::Text(self.choice_text(at))
    }
}

/// Returns the response to a card that has these words, however they are spaced.
pub fn response_for(card: &Card, said: &str) -> Option<Response> {
    match &card.kind {
        CardKind::Choice | CardKind::Predict(_) => {
            let wrong = card.distractors.iter().map(|distractor| &distractor.text);
            let mut choices = std::iter::once(&card.answer).chain(wrong);
            choices.position(|choice| has_same_words(&plain(choice), said)).map(Response::Choice)
        }
        CardKind::Order(steps) => order_for(steps, said).map(Response::Order),
        CardKind::Numeric(_) => Response::from_input(said),
        CardKind::Recall => None,
    }
}

/// Returns whether two texts differ only in their white space.
pub fn has_same_words(one: &str, other: &str) -> bool {
    one.split_whitespace().eq(other.split_whitespace())
}

/// Returns the order in which a text lists all of `steps`.
fn order_for(steps: &[Vec<Inline>], said: &str) -> Option<Vec<usize>> {
    let terminated = |text: &str| text.split_whitespace().collect::<String>() + STEP_SEPARATOR.trim();
    let steps: Vec<String> = steps.iter().map(|step| terminated(&plain(step))).collect();
    let said = terminated(said);

    let mut rest = said.as_str();
    let mut order = Vec::new();
    while order.len() < steps.len() {
        // A step may itself have a semicolon, after words that are another whole step.
        let next = (0..steps.len()).filter(|at| !order.contains(at) && rest.starts_with(&steps[*at]));
        let next = next.max_by_key(|at| steps[*at].len())?;
        rest = &rest[steps[next].len()..];
        order.push(next);
    }
    rest.is_empty().then_some(order)
}

/// Stands between the steps of an order in plain text.
const STEP_SEPARATOR: &str = "; ";

impl AnswerText {
    /// Returns the answer as plain text.
    pub fn plain(&self) -> String {
        match self {
            AnswerText::Text(text) => plain(text),
            AnswerText::Plain(text) => text.clone(),
            AnswerText::Steps(steps) => steps.iter().map(|step| plain(step)).collect::<Vec<_>>().join(STEP_SEPARATOR),
        }
    }
}

/// Maximum length of a typed number, in characters.
const TYPED_MAX: usize = 100;

impl Response {
    /// Parses the stored form of a response.
    pub fn parse(text: &str) -> Option<Response> {
        let (kind, value) = text.split_once(' ')?;
        match kind {
            "choice" => value.parse().ok().map(Response::Choice),
            "set" => value.parse().ok().map(Response::Set),
            "text" => Response::from_input(value),
            "order" => value.split(' ').map(|at| at.parse().ok()).collect::<Option<_>>().map(Response::Order),
            _ => None,
        }
    }

    /// Creates a response from input in progress, or `None` if it is blank. Trailing spaces are kept, because the
    /// student may still be typing.
    pub fn from_input(text: &str) -> Option<Response> {
        let text: String = text.trim_start().chars().filter(|c| !c.is_control()).take(TYPED_MAX).collect();
        (!text.is_empty()).then_some(Response::Text(text))
    }

    /// Returns the index of the chosen option in the card.
    pub fn choice(&self) -> Option<usize> {
        if let Response::Choice(at) = self { Some(*at) } else { None }
    }

    /// Returns the steps in the student's order.
    pub fn order(&self) -> Option<&[usize]> {
        if let Response::Order(order) = self { Some(order) } else { None }
    }

    /// Returns the options that have been picked.
    pub fn set(&self) -> Option<u32> {
        if let Response::Set(set) = self { Some(*set) } else { None }
    }

    /// Returns the typed text of a numeric response.
    pub fn text(&self) -> Option<&str> {
        if let Response::Text(text) = self { Some(text) } else { None }
    }
}

impl std::fmt::Display for Response {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Response::Choice(at) => write!(f, "choice {at}"),
            Response::Set(set) => write!(f, "set {set}"),
            Response::Text(text) => write!(f, "text {text}"),
            Response::Order(order) => {
                f.write_str("order")?;
                order.iter().try_for_each(|at| write!(f, " {at}"))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_platform::content;

    use super::*;
    use crate::decks;

    #[test]
    fn partial_input_round_trips() {
        for (typed, expected) in
            [("9", Some("9")), ("99 ", Some("99 ")), ("99 %", Some("99 %")), (" ", None), ("\t7\n", Some("7"))]
        {
            let response = Response::from_input(typed);
            assert_eq!(response.as_ref().and_then(Response::text), expected, "{typed:?}");
            assert_eq!(response.as_ref().and_then(|response| Response::parse(&response.to_string())), response);
        }
    }

    #[test]
    fn every_question_grades_right_wrong_and_invalid_responses() {
        let bundles = content::published_topics().filter_map(|topic| content::TextBundle::Cards(topic).texts());
        let all: Vec<Question> = bundles.flat_map(|texts| &texts.cards).filter_map(|it| Question::new(it, 1)).collect();
        assert!(all.len() > 100);
        all.iter().for_each(check_item);
        let deck = "question,step 1,step 2,step 3\nIn which order?,one,two,three\n";
        let deck = decks::deck_to_topic(&decks::csv::parse_stored(deck).into_deck("x.csv", 0));
        let card = Box::leak(Box::new(deck.texts.cards[0].clone()));
        for seed in 0..20 {
            let question = Question {
                topic: all[0].topic,
                card,
                kind: QuestionKind::from_card(card, seed).expect("an ordering card is gradable"),
            };
            check_item(&question);
            let QuestionKind::Order(order) = &question.kind else { panic!("{question:?}") };
            assert!(
                !question.grade(Some(&Response::Order(order.clone()))).is_right,
                "the initial order is not the correct one"
            );
        }
    }

    fn check_item(question: &Question) {
        let id = &question.card.id;
        let check = |response: Response, is_right: bool| {
            assert!(
                question.accepts(&response) && question.grade(Some(&response)).is_right == is_right,
                "{id}: {response}"
            );
            assert_eq!(
                response_for(question.card, &question.said(&response).unwrap()).as_ref(),
                Some(&response),
                "{id}"
            );
            assert_eq!(Response::parse(&response.to_string()), Some(response));
        };
        let assert_rejected = |given: Response| {
            assert!(!question.accepts(&given) && question.grade(Some(&given)) == question.grade(None), "{id}")
        };
        match &question.kind {
            QuestionKind::Choice(order) => {
                order.iter().for_each(|at| check(Response::Choice(*at), *at == 0));
                assert_rejected(Response::Choice(order.len()));
                assert_rejected(Response::Order(vec![0]));
            }
            QuestionKind::Order(order) => {
                let right: Vec<usize> = (0..order.len()).collect();
                check(Response::Order(right.iter().rev().copied().collect()), false);
                check(Response::Order(right), true);
                assert_rejected(Response::Order(vec![0; order.len()]));
                assert_rejected(Response::Order(vec![]));
                assert_rejected(Response::Choice(0));
            }
            QuestionKind::Number(numeric) => {
                check(Response::Text(numeric.answer_text()), true);
                check(Response::Text("no number at all".into()), false);
                assert_rejected(Response::Choice(0));
                assert!(!plain(&question.text(&question.card.prompt)).contains('{'), "{id}");
            }
        }
        assert!(!question.grade(None).is_right && question.grade(None).given.is_none());
    }
}

//! Marks a report's answers again, from the cards and problems that its link names.
//!
//! A question counts as found only if its words are those in the report. That also tells which numbers the student had.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::submission::{ReportedAnswer, Submission};
use crate::content::{self, Card, CardKind, Numeric, plain};
use crate::platform::attachment;
use crate::platform::query::Query;
use crate::study::decks::{PREFIX as DECK_PREFIX, standalone_cards};
use crate::study::exam::{Askable, ExamConfig, PoseProblem};
use crate::study::own::pack::{Source, unpack};
use crate::study::own::sent_deck;
use crate::study::practice::{NumericQuestion, Verdict};
use crate::study::problem::marking::{self, judge};
use crate::study::problem::{LETTERS, NUMBER_MAX, Problem, ProblemKind};
use crate::study::question::{AnswerText, Response, response_for};

/// How many seeds are tried for each combination of a calculation's numbers. One in e^12 combinations is then missed.
const SEEDS_PER_COMBINATION: u64 = 12;
/// The most seeds that are tried for one calculation, so that an edited question cannot stall the page.
const SEEDS_MAX: u64 = 30_000;

/// The result of marking one answer.
#[derive(Debug, Clone, PartialEq)]
pub struct Mark {
    pub is_right: bool,
    pub right_answer: String,
}

/// Finds the questions of reports, and keeps them for the rest of the class.
pub struct Marker {
    pose: PoseProblem,
    /// The cards of each deck, by its packed text.
    decks: BTreeMap<String, &'static [Card]>,
    /// By the card's id.
    calculations: BTreeMap<String, TriedSeeds>,
    /// By lab and number.
    problems: BTreeMap<(&'static str, u32), Option<Rc<Problem>>>,
}

/// The versions of one calculation that the first `n` seeds give.
#[derive(Default)]
struct TriedSeeds {
    n: u64,
    seed_by_prompt: BTreeMap<String, u64>,
}

/// A question as a report has it.
enum Key {
    /// A card with choices or steps.
    Card(&'static Card),
    Calculation(NumericQuestion),
    /// A problem, and the index of its part.
    Part(Rc<Problem>, usize),
}

impl Submission {
    /// Returns the settings in its link. Its topics' cards and its labs' problems must have loaded before it is marked.
    pub fn config(&self) -> Option<ExamConfig> {
        if self.link.is_empty() {
            return None;
        }
        let [query, _] = attachment::split(&self.link);
        let topics: Vec<_> = content::published_topics().collect();
        Some(ExamConfig::from_query(&query, &topics).0)
    }
}

impl Marker {
    pub fn new(pose: PoseProblem) -> Marker {
        Marker { pose, decks: BTreeMap::new(), calculations: BTreeMap::new(), problems: BTreeMap::new() }
    }

    /// Gives each answer the id of its question, if the link has as many questions as the report.
    pub(super) fn identify_questions(&self, submission: &mut Submission) {
        let Some(config) = submission.config() else { return };
        let mut ids = config.chosen.clone();
        if ids.is_empty() && !submission.link.contains(DECK_PREFIX) {
            ids = config.questions().iter().map(|question| question.id().to_owned()).collect();
        }

        let n_questions = submission.answers.last().map(|answer| answer.number_and_part().0);
        if n_questions != Some(ids.len()) {
            return;
        }
        for answer in &mut submission.answers {
            let (number, _) = answer.number_and_part();
            answer.question_id = ids.get(number.wrapping_sub(1)).cloned().unwrap_or_default();
        }
    }

    /// Marks each answer whose question can be found.
    pub(super) fn mark(&mut self, submission: &Submission) -> Vec<Option<Mark>> {
        let topics = submission.config().map(|config| config.topics).unwrap_or_default();
        let on_site = Askable::in_topics(&topics);
        let in_link = self.cards_in_link(&submission.link);

        let mut marks = Vec::new();
        for (at, answer) in submission.answers.iter().enumerate() {
            let key = match on_site.iter().find(|question| question.id() == answer.question_id) {
                Some(Askable::Problem(kind)) => self.find_part(kind, answer),
                Some(Askable::Card(_, card)) => self.find_card(card, answer),
                None => in_link.iter().find(|card| card.id == answer.question_id).and_then(|it| key_of(it, 0, answer)),
            };
            let is_last = at + 1 == submission.answers.len();
            marks.push(key.map(|key| key.mark(answer, is_last)));
        }
        marks
    }

    fn cards_in_link(&mut self, link: &str) -> Vec<&'static Card> {
        let mut cards = Vec::new();
        for packed in Query::new(link).pairs().filter_map(|pair| attachment::value(pair, attachment::DECK)) {
            cards.extend(*self.decks.entry(packed.to_owned()).or_insert_with(|| unpack_cards(packed)));
        }
        cards
    }

    fn find_card(&mut self, card: &'static Card, answer: &ReportedAnswer) -> Option<Key> {
        let CardKind::Numeric(numeric) = &card.kind else { return key_of(card, 0, answer) };

        let wanted = without_spaces(&answer.question);
        let tried = self.calculations.entry(card.id.clone()).or_default();
        while !tried.seed_by_prompt.contains_key(&wanted) && tried.n < n_seeds_to_try(numeric) {
            let prompt = Askable::Card(content::topic_of_card(&card.id)?, card).summary(tried.n);
            tried.seed_by_prompt.insert(without_spaces(&prompt), tried.n);
            tried.n += 1;
        }
        key_of(card, *tried.seed_by_prompt.get(&wanted)?, answer)
    }

    fn find_part(&mut self, kind: &'static ProblemKind, answer: &ReportedAnswer) -> Option<Key> {
        let (number, _) = answer.question.strip_prefix("Problem ")?.split_once('.')?;
        let number: u32 = number.parse().ok()?;
        if number > NUMBER_MAX || ProblemKind::of_number(kind.lab, number) != Some(kind) {
            return None;
        }

        let pose = self.pose;
        let problem = self.problems.entry((kind.lab, number)).or_insert_with(|| pose(kind.lab, number).map(Rc::new));
        let problem = problem.clone()?;

        let (_, letter) = answer.number_and_part();
        let index = LETTERS.iter().position(|it| letter.starts_with(*it)).unwrap_or_default();
        let asked = without_spaces(&problem.parts.get(index)?.question);
        without_spaces(&answer.question).ends_with(&asked).then_some(Key::Part(problem, index))
    }
}

/// Returns a deck's cards, or none if its text is damaged.
fn unpack_cards(packed: &str) -> &'static [Card] {
    let Ok(Source::Text(file)) = unpack(packed, attachment::DECK) else { return &[] };
    let Ok(deck) = sent_deck::parse(&file) else { return &[] };

    // Leaked, like all cards, because questions refer to them.
    standalone_cards(&deck).leak()
}

fn n_seeds_to_try(numeric: &Numeric) -> u64 {
    let sizes = numeric.draw.iter().map(|draw| draw.values.len() as u64);
    sizes.fold(SEEDS_PER_COMBINATION, u64::saturating_mul).min(SEEDS_MAX)
}

/// Returns a card with the numbers of `seed`, if that is the question in the report.
fn key_of(card: &'static Card, seed: u64, answer: &ReportedAnswer) -> Option<Key> {
    let (prompt, key) = match NumericQuestion::from_card(card, seed) {
        Some(numeric) => (plain(&numeric.text(&card.prompt)), Key::Calculation(numeric)),
        None => (plain(&card.prompt), Key::Card(card)),
    };
    (without_spaces(&prompt) == without_spaces(&answer.question)).then_some(key)
}

fn without_spaces(text: &str) -> String {
    text.split_whitespace().collect()
}

impl Key {
    fn mark(&self, answer: &ReportedAnswer, is_last: bool) -> Mark {
        let given = answer.given.as_str();
        let mut is_right = self.is_right(given);

        // A greeting directly below a report is read as the end of its last answer.
        if is_last && answer.is_right && answer.right.is_empty() && !self.is_readable(given) {
            is_right = given.match_indices(' ').any(|(end, _)| self.is_right(&given[..end]));
        }
        Mark { is_right, right_answer: self.right_answer() }
    }

    fn is_right(&self, given: &str) -> bool {
        match self {
            Key::Card(card) => match response_for(card, given) {
                Some(Response::Choice(at)) => at == 0,
                Some(Response::Order(order)) => order.is_sorted(),
                _ => false,
            },
            Key::Calculation(numeric) => numeric.check(given).is_ok_and(|(_, verdict)| verdict == Verdict::Right),
            Key::Part(problem, index) => {
                let expected = &problem.parts[*index].expected;
                expected.response_for(given).is_some_and(|it| judge(expected, &it) == marking::Verdict::Right)
            }
        }
    }

    /// Returns whether the text is one of the question's choices, or a number of the kind that it asks for.
    fn is_readable(&self, given: &str) -> bool {
        match self {
            Key::Card(card) => response_for(card, given).is_some(),
            Key::Calculation(numeric) => numeric.check(given).is_ok(),
            Key::Part(problem, index) => {
                let expected = &problem.parts[*index].expected;
                if expected.is_typed() {
                    expected.readings(given).is_ok()
                } else {
                    expected.response_for(given).is_some()
                }
            }
        }
    }

    fn right_answer(&self) -> String {
        match self {
            Key::Card(card) => match &card.kind {
                CardKind::Order(steps) => AnswerText::Steps(steps.iter().map(Vec::as_slice).collect()).plain(),
                _ => plain(&card.answer),
            },
            Key::Calculation(numeric) => numeric.answer_text(),
            Key::Part(problem, index) => problem.parts[*index].answer.clone(),
        }
    }
}

//! Builds an exam's questions deterministically from its config, the cards and the labs' problems.

use std::rc::Rc;

use faultline_model::units::prng::{self, Fnv1a};
use faultline_platform::content::{LISTING_EDITION, TextBundle, Topic};

use super::askable::Askable;
use super::attempt::Attempt;
use super::balanced::{self, Candidate};
use super::config::ExamConfig;
use super::history::PracticeHistory;
use super::item::{ExamTask, Item, ProblemPart, question_id};
use super::received_link::cards_in_link;
use super::sampling::{Pool, sample};
use super::written::WrittenQuestion;
use crate::problem::{LETTERS, Problem, ProblemKind};
use crate::question::{Question, QuestionKind};

/// The first edition whose exams are balanced, and have problems.
const BALANCED_EDITION: u8 = 4;

/// Returns a lab's problem with this number, if the lab's code has loaded.
pub type PoseProblem = fn(lab: &str, number: u32) -> Option<Problem>;

/// The questions of one exam.
#[derive(Debug, Clone, PartialEq)]
pub struct QuestionSet {
    /// The cards and the parts of problems, in the order they are asked.
    pub items: Vec<Item>,
    /// The questions that follow the items. No other field or method counts them.
    pub written: Vec<WrittenQuestion>,
    /// Short hash of the questions, their choices, their order and the time limit.
    pub fingerprint: String,
    /// Whether any question has numbers that can differ between students.
    pub varies: bool,
}

impl ExamConfig {
    /// Lists the exam's questions, from the cards that have loaded.
    pub fn questions(&self) -> Vec<Askable> {
        self.questions_without(&[])
    }

    /// Like [`Self::questions`], but draws none of the `excluded`.
    pub fn questions_without(&self, excluded: &[Askable]) -> Vec<Askable> {
        self.draw(excluded, None)
    }

    /// Returns the exam with its questions listed, so that its link asks the same of anybody, whatever is added to the
    /// course. A link of an earlier edition does so as it is.
    #[must_use]
    pub fn with_listed_questions(&self, history: Option<PracticeHistory>) -> ExamConfig {
        if self.edition < LISTING_EDITION || self.lists_questions() {
            return self.clone();
        }

        let written = self.draw_written(self.draw(&[], history).len(), history);
        let others = ExamConfig { n: self.n - written.len() as u8, ..self.clone() };
        let chosen = others.draw(&[], history).iter().map(|question| question.id().to_owned()).collect();
        ExamConfig { chosen, written, ..self.clone() }
    }

    fn lists_questions(&self) -> bool {
        !self.chosen.is_empty() || !self.written.is_empty()
    }

    fn draw(&self, excluded: &[Askable], history: Option<PracticeHistory>) -> Vec<Askable> {
        if self.lists_questions() {
            let all = self.in_topics();
            return self.chosen.iter().filter_map(|id| all.iter().copied().find(|it| it.id() == id)).collect();
        }

        let mut by_topic: Vec<Vec<Askable>> = self.topics.iter().map(|topic| self.eligible(topic)).collect();
        for questions in &mut by_topic {
            questions.retain(|question| !excluded.contains(question));
        }

        if self.edition >= BALANCED_EDITION {
            let candidate = |question: &Askable| Candidate::new(*question, self.edition, history);
            let candidates = by_topic.iter().map(|questions| questions.iter().map(candidate).collect());
            return balanced::draw(self.seed, self.n.into(), candidates.collect());
        }
        let pool = |(topic, questions): (&&'static Topic, &Vec<Askable>)| Pool {
            topic: topic.id,
            cards: questions.iter().map(|it| it.id()).collect(),
        };
        let pools: Vec<Pool> = self.topics.iter().zip(&by_topic).map(pool).collect();
        let find = |id: &str| by_topic.iter().flatten().copied().find(|it| it.id() == id);
        sample(self.seed, self.n.into(), &pools).into_iter().filter_map(find).collect()
    }

    /// Lists the labs whose problems the exam may ask.
    pub fn problem_labs(&self) -> Vec<&'static str> {
        let may_ask = |kind: &&ProblemKind| {
            if self.chosen.is_empty() {
                self.edition >= BALANCED_EDITION
            } else {
                self.chosen.iter().any(|id| id == kind.id)
            }
        };
        let kinds = self.topics.iter().flat_map(|topic| ProblemKind::of_topic(topic));
        let mut labs: Vec<&str> = kinds.filter(may_ask).map(|kind| kind.lab).collect();
        labs.dedup();
        labs
    }

    fn eligible(&self, topic: &'static Topic) -> Vec<Askable> {
        let has_problems = self.edition >= BALANCED_EDITION;
        let mut questions = self.in_topic(topic);
        questions.retain(|it| self.is_eligible(*it) && (has_problems || matches!(it, Askable::Card(..))));
        questions
    }

    fn in_topics(&self) -> Vec<Askable> {
        self.topics.iter().flat_map(|topic| self.in_topic(topic)).collect()
    }

    fn in_topic(&self, topic: &'static Topic) -> Vec<Askable> {
        let loaded = TextBundle::Cards(topic).texts().map(|texts| texts.cards.as_slice());
        Askable::in_topic(topic, cards_in_link(self.seed, topic.id).or(loaded).unwrap_or_default())
    }
}

impl QuestionSet {
    /// Draws the questions for `config`, and their numbers.
    pub fn new(config: &ExamConfig, pose: PoseProblem) -> QuestionSet {
        let questions = config.questions();
        let items = items(&questions, config, &|_| config.seed, pose);
        let fingerprint = fingerprint(&items, config.minutes);
        let varies = questions.iter().any(|it| it.varies());
        QuestionSet { items, written: config.written_questions(), fingerprint, varies }
    }

    /// Counts the questions. A problem is one, however many parts it has.
    pub fn n_questions(&self) -> usize {
        self.items.iter().filter(|item| item.starts_question()).count()
    }

    /// Returns whether any question is worth several marks.
    pub fn has_parts(&self) -> bool {
        self.n_questions() < self.n_marks()
    }

    pub fn n_marks(&self) -> usize {
        self.items.iter().map(Item::marks).sum()
    }

    /// Returns the fingerprint that these questions have with another time limit.
    pub(super) fn fingerprint_with(&self, minutes: Option<u8>) -> String {
        fingerprint(&self.items, minutes)
    }

    /// Returns these questions with an attempt's numbers.
    pub(super) fn with_numbers_of(&self, config: &ExamConfig, attempt: &Attempt, pose: PoseProblem) -> QuestionSet {
        let items = items_of_attempt(&config.questions(), config, attempt, pose);
        QuestionSet { items, fingerprint: self.fingerprint_with(config.minutes), ..self.clone() }
    }

    /// Returns the questions that an attempt at this exam was begun with, even if cards have been added or reworded
    /// since. Returns `None` for a damaged attempt, or one whose cards are gone.
    pub(super) fn as_begun(&self, config: &ExamConfig, attempt: &Attempt, pose: PoseProblem) -> Option<QuestionSet> {
        let all = config.in_topics();
        let mut questions = Vec::new();
        for id in &attempt.paper.asked {
            questions.push(all.iter().copied().find(|it| it.id() == question_id(id))?);
        }
        questions.dedup();

        let items = items_of_attempt(&questions, config, attempt, pose);
        let fingerprint = attempt.paper.fingerprint.clone();
        let is_damaged = items.is_empty() || fingerprint == self.fingerprint && items.len() != self.items.len();
        if is_damaged {
            return None;
        }
        Some(QuestionSet { items, fingerprint, ..self.clone() })
    }
}

fn items_of_attempt(questions: &[Askable], config: &ExamConfig, attempt: &Attempt, pose: PoseProblem) -> Vec<Item> {
    let usual = attempt.usual_numbers(config);
    let unusual = attempt.unusual_numbers(config);
    items(questions, config, &|id| unusual.get(id).copied().unwrap_or(usual), pose)
}

/// Instantiates the questions. The options' order depends on the exam's seed, and `numbers_of` seeds a question's numbers.
fn items(questions: &[Askable], config: &ExamConfig, numbers_of: &dyn Fn(&str) -> u64, pose: PoseProblem) -> Vec<Item> {
    let mut items = Vec::new();
    for (nth, question) in (1..).zip(questions) {
        let numbers = numbers_of(question.id());
        match *question {
            Askable::Card(topic, card) => {
                let own = question.is_worked().then(|| QuestionKind::from_card(card, numbers)).flatten();
                let kind = own.or_else(|| QuestionKind::from_card(card, config.seed));
                let task = kind.map(|kind| ExamTask::Card(Question { topic, card, kind }));
                items.extend(task.map(|task| Item { label: nth.to_string(), task, numbers }));
            }
            Askable::Problem(kind) => items.extend(parts(kind, nth, numbers, config, pose)),
        }
    }
    items
}

/// Returns the parts of a problem that is an exam's `nth` question.
fn parts(kind: &'static ProblemKind, nth: usize, seed: u64, config: &ExamConfig, pose: PoseProblem) -> Vec<Item> {
    let number = kind.number(prng::uniform_53(&mut prng::stream(seed, "exam-problem", kind.id)));
    let Some(problem) = pose(kind.lab, number).map(Rc::new) else { return Vec::new() };
    let marks = |index| if config.weighs_parts() { kind.marks(index) } else { 1 };
    let item = |index: usize| Item {
        label: if kind.n_parts > 1 { format!("{nth}{}", LETTERS[index]) } else { nth.to_string() },
        task: ExamTask::Part(ProblemPart { kind, number, problem: problem.clone(), index, marks: marks(index) }),
        numbers: seed,
    };
    (0..kind.n_parts.min(problem.parts.len())).map(item).collect()
}

/// Computes [`QuestionSet::fingerprint`].
fn fingerprint(items: &[Item], minutes: Option<u8>) -> String {
    let mut hash = Fnv1a::default();
    let mut feed = |text: &str| {
        hash.bytes(text.as_bytes());
        hash.bytes(&[0]);
    };
    feed(&minutes.unwrap_or_default().to_string());
    for item in items {
        feed(&item.id());
        feed(&item.prompt());
        item.card().iter().flat_map(|question| question.options()).for_each(|option| feed(&option.plain()));
    }
    prng::base32_id(hash.finalize())
}

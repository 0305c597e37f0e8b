//! Builds an exam's questions deterministically from its config, the cards and the labs' problems.

use std::rc::Rc;

use faultline_model::prng::{self, Fnv1a};

use super::askable::Askable;
use super::attempt::Attempt;
use super::balanced::{self, Candidate};
use super::config::ExamConfig;
use super::history::PracticeHistory;
use super::item::{ExamTask, Item, ProblemPart, question_id};
use super::received_link::cards_in_link;
use super::sampling::{Pool, sample};
use crate::content::{LISTING_EDITION, TextBundle, Topic};
use crate::study::problem::{LETTERS, Problem, ProblemKind};
use crate::study::question::{Question, QuestionKind};

/// The first edition whose exams are balanced, and have problems.
const BALANCED_EDITION: u8 = 4;

/// Returns a lab's problem with this number, if the lab's code has loaded.
pub type PoseProblem = fn(lab: &str, number: u32) -> Option<Problem>;

/// The questions of one exam.
#[derive(Debug, Clone, PartialEq)]
pub struct QuestionSet {
    /// The cards and the parts of problems, in the order they are asked.
    pub items: Vec<Item>,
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
        if self.edition < LISTING_EDITION || !self.chosen.is_empty() {
            return self.clone();
        }

        let chosen = self.draw(&[], history).iter().map(|question| question.id().to_owned()).collect();
        ExamConfig { chosen, ..self.clone() }
    }

    fn draw(&self, excluded: &[Askable], history: Option<PracticeHistory>) -> Vec<Askable> {
        if !self.chosen.is_empty() {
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
        QuestionSet { items, fingerprint, varies: questions.iter().any(|it| it.varies()) }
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
        QuestionSet { items, fingerprint: self.fingerprint_with(config.minutes), varies: self.varies }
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
        Some(QuestionSet { items, fingerprint, varies: self.varies })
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

#[cfg(test)]
pub mod tests {
    use super::*;
    use crate::content::{self, CardKind};
    use crate::study::exam::{Attempts, Paper, Report, Sitting, Version};
    use crate::study::problem::{Expected, KINDS};
    use crate::study::question::Response;

    pub fn pose(lab: &str, number: u32) -> Option<Problem> {
        crate::labs::problems(lab)?.get()?(&number)
    }

    pub fn config(query: &str) -> ExamConfig {
        ExamConfig::from_query(query, &content::published_topics().collect::<Vec<_>>()).0
    }

    pub fn question_set(query: &str) -> QuestionSet {
        QuestionSet::new(&config(query), pose)
    }

    pub fn paper(query: &str) -> Paper {
        Paper::new(&config(query), &question_set(query))
    }

    /// Shows an attempt under its own link.
    pub fn sitting(attempt: &Attempt) -> Sitting {
        let query = &attempt.paper.query;
        Sitting::new(attempt.clone(), Version::new(&config(query), &question_set(query), attempt, pose).unwrap())
    }

    /// Returns the text of a report with the link of the exam. `respond` answers each question, by its position.
    pub fn report_text(query: &str, begun_at: u64, respond: impl Fn(usize, &Item) -> Option<Response>) -> String {
        let mut attempt = Attempt::begin(paper(query), begun_at);
        for (at, item) in sitting(&attempt).items().iter().enumerate() {
            attempt.answer(item, respond(at, item));
        }
        Report::new(&sitting(&attempt)).text(&format!("https://example.org/exam/?{query}"))
    }

    #[test]
    fn the_same_query_gives_the_same_questions_and_choices() {
        let (one, other) = (question_set("seed=7&n=12"), question_set("seed=7&n=12"));
        assert_eq!(one, other);
        assert_eq!(one.items.len(), 12);
        assert_ne!(one.fingerprint, question_set("seed=8&n=12").fingerprint);
        assert_ne!(one.fingerprint, question_set("seed=7&n=13").fingerprint);
        assert_ne!(one.fingerprint, question_set("seed=7&n=12&minutes=5").fingerprint);
        let orders = |questions: &QuestionSet| questions.items.iter().map(|item| item.task.clone()).collect::<Vec<_>>();
        assert_ne!(orders(&one), orders(&question_set("seed=8&n=12")));
    }

    #[test]
    fn only_some_exams_have_calculations() {
        let has_calculations = |query| question_set(query).varies;
        assert_eq!(["kinds=calculate&n=3", "topics=consensus&n=20"].map(has_calculations), [true, false]);
    }

    #[test]
    fn with_own_numbers_each_attempt_has_the_same_cards_and_keeps_its_numbers() {
        let begun_at = |query: &str, now: u64| sitting(&Attempt::begin(paper(query), now)).version.questions;
        let [ana, ana_again, ben] = [1, 1, 2].map(|now| begun_at("kinds=calculate&n=10&numbers=own", now));
        let cards = |set: &QuestionSet| set.items.iter().map(|item| item.id()).collect::<Vec<_>>();
        assert_eq!((cards(&ana), &ana.fingerprint), (cards(&ben), &ben.fingerprint));
        assert_ne!(ana.items, ben.items);
        assert_eq!(ana, ana_again);
        assert_eq!(begun_at("kinds=calculate&n=10", 1), begun_at("kinds=calculate&n=10", 2));
    }

    #[test]
    fn a_released_attempt_opens_with_its_cards_answers_and_marks() {
        for (text, score) in [
            (include_str!("../../../tests/saved/exam-1.txt"), (5, 20)),
            (include_str!("../../../tests/saved/exam-1-handed-in.txt"), (3, 10)),
        ] {
            let (attempts, _) = Attempts::parse(text).expect("a released format parses");
            let saved = attempts.iter().next().unwrap();
            let sitting = sitting(saved);
            assert_eq!(sitting.items().iter().map(Item::id).collect::<Vec<_>>(), saved.paper.asked);
            assert_eq!(sitting.answers.iter().filter(|it| it.response.is_some()).count(), saved.n_answered());
            assert_eq!(Report::new(&sitting).score(), score);
        }
    }

    #[test]
    fn a_released_link_keeps_its_cards() {
        const N_RELEASED_TOPICS: usize = 17;
        let all: Vec<&str> = content::published_topics().take(N_RELEASED_TOPICS).map(|topic| topic.id).collect();
        let questions = question_set(&format!("seed=7&n=100&topics={}", all.join(",")));
        let mut hash = Fnv1a::default();
        questions.items.iter().for_each(|item| hash.bytes(item.id().as_bytes()));
        expect_test::expect!["rk06xnz"].assert_eq(&prng::base32_id(hash.finalize()));
    }

    #[test]
    fn a_balanced_link_keeps_its_questions() {
        let questions = question_set("seed=7&n=8&topics=reliability,quorums,cap&edition=4");
        let ids: Vec<String> = questions.items.iter().map(|item| format!("{} {}\n", item.label, item.id())).collect();
        expect_test::expect![[r#"
            1 leaderless-one-replica-down
            2 ap-accepts-what
            3 parallel-two-at-three-nines
            4 nines-three-a-year
            5 leaderless-which-answer
            6 cap-in-a-sound-network
            7a problem-series-parallel-a
            7b problem-series-parallel-b
            7c problem-series-parallel-c
            7d problem-series-parallel-d
            8a problem-votes-a
            8b problem-votes-b
            8c problem-votes-c
            8d problem-votes-d
        "#]]
        .assert_eq(&ids.concat());
    }

    /// This fails if a released card has been removed or moved, or if `content/editions.toml` has been edited.
    #[test]
    fn the_links_of_every_closed_edition_keep_their_questions() {
        let hashes = [1, 2, 3, 4].map(|edition| {
            let mut hash = Fnv1a::default();
            for topic in content::published_topics().take(18) {
                let drawn = config(&format!("seed=7&n=100&topics={}&edition={edition}", topic.id)).questions();
                drawn.iter().for_each(|question| hash.bytes(question.id().as_bytes()));
            }
            prng::base32_id(hash.finalize())
        });
        expect_test::expect!["0zkv1p7 5rdjbwd gtahxty myefvep"].assert_eq(&hashes.join(" "));
    }

    #[test]
    fn a_new_link_lists_its_questions() {
        let drawn = config("n=8&topics=quorums,cap");
        let query = drawn.with_listed_questions(None).to_query();
        assert_eq!(config(&query).chosen.len(), 8);
        assert_eq!(question_set(&query), QuestionSet::new(&drawn, pose));
        assert!(config("seed=7&edition=4").with_listed_questions(None).chosen.is_empty());
    }

    #[test]
    fn only_a_new_mock_exam_gives_more_marks_for_more_work() {
        let marks =
            |rest: &str| question_set(&format!("seed=7&topics=quorums&questions=problem-votes&{rest}")).n_marks();
        assert_eq!(["edition=5", "edition=4", "edition=5&title=Week+3"].map(marks), [7, 4, 4]);
    }

    #[test]
    fn chosen_questions_are_asked_in_their_order_and_an_unknown_one_is_left_out() {
        let questions =
            question_set("seed=7&topics=quorums,clocks&questions=problem-votes,gone,number-overlap,problem-cut");
        let labels: Vec<&str> = questions.items.iter().map(|item| item.label.as_str()).collect();
        assert_eq!((labels, questions.n_questions()), (vec!["1a", "1b", "1c", "1d", "2", "3"], 3));
    }

    #[test]
    fn every_kind_of_problem_has_its_marks_and_accepts_its_answers() {
        for (kind, seed) in KINDS.iter().flat_map(|kind| (0..4).map(move |seed| (kind, seed))) {
            let questions = question_set(&format!("seed={seed}&topics={}&questions={}", kind.topic().id, kind.id));
            assert_eq!(questions.items.len(), kind.n_parts, "{}", kind.id);
            for item in &questions.items {
                let response = right_response(item);
                assert_eq!(Response::parse(&response.to_string()).as_ref(), Some(&response));
                assert!(item.grade(Some(&response)).is_right && item.reading(Some(&response)).is_ok(), "{item:?}");
                assert_eq!(item.response_for(&item.said(&response).unwrap()).as_ref(), Some(&response));
                assert!(!item.grade(None).is_right && !item.accepts(&Response::Set(u32::MAX)), "{item:?}");
            }
        }
    }

    pub fn right_response(item: &Item) -> Response {
        match &item.task {
            ExamTask::Card(question) => match &question.kind {
                QuestionKind::Choice(_) => Response::Choice(0),
                QuestionKind::Order(order) => Response::Order((0..order.len()).collect()),
                QuestionKind::Number(numeric) => Response::Text(numeric.answer_text()),
            },
            ExamTask::Part(part) => match &part.part().expected {
                Expected::Choice { right, .. } => Response::Choice(*right),
                Expected::Set(question) => Response::Set(question.example),
                _ => Response::Text(part.part().answer.clone()),
            },
        }
    }

    #[test]
    fn an_exam_can_ask_for_predictions_alone() {
        let questions = question_set("kinds=predict&n=12");
        assert_eq!(questions.items.len(), 12);
        assert!(questions.items.iter().all(|item| matches!(item.card().unwrap().card.kind, CardKind::Predict(_))));
    }

    #[test]
    fn only_auto_gradable_cards_are_asked() {
        let topics: Vec<&'static Topic> = content::published_topics().collect();
        let n_all: usize = topics.iter().map(|topic| topic.n_cards).sum();
        let n = Askable::in_topics(&topics).len();
        assert!(100 < n && n < n_all, "{n} of {n_all}");
    }
}

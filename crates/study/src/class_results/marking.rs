//! Marks a report's answers again, from the cards and problems that its link names.
//!
//! A question counts as found only if its words are those in the report. That also tells which numbers the student had.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_platform::attachment;
use faultline_platform::content::{self, Card, CardKind, Numeric, plain};
use faultline_platform::query::QueryParams;

use super::key::{Key, Mark, key_of, without_spaces};
use super::link_decks::{DeckVersion, LinkDecks};
use super::submission::{Correction, ReportedAnswer, Rewording, Submission};
use crate::decks::matching::has_same_wording;
use crate::decks::{PREFIX as DECK_PREFIX, UserDeck};
use crate::exam::{Askable, ExamConfig, PoseProblem};
use crate::problem::{LETTERS, NUMBER_MAX, Problem, ProblemKind};

/// How many seeds are tried for each combination of a calculation's numbers. One in e^12 combinations is then missed.
const SEEDS_PER_COMBINATION: u64 = 12;
/// The most seeds that are tried for one calculation, so that an edited question cannot stall the page.
const SEEDS_MAX: u64 = 30_000;
/// Starts the topic's id of a deck that travels in its link.
const SENT_DECK_PREFIX: &str = "own-sent-";

/// Finds the questions of reports, and keeps them for the rest of the class.
pub struct Marker {
    /// The rewordings that ask the same question, as the lecturer has confirmed.
    pub confirmed: BTreeSet<Rewording>,
    pose: PoseProblem,
    decks: LinkDecks,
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
        Marker {
            confirmed: BTreeSet::new(),
            pose,
            decks: LinkDecks::default(),
            calculations: BTreeMap::new(),
            problems: BTreeMap::new(),
        }
    }

    /// Sets the lecturer's own decks, under the ids that they have in links. They may have corrections that no report has.
    pub fn set_own_decks(&mut self, decks: &[UserDeck]) {
        self.decks.set_own(decks);
    }

    /// Reads the decks in the links of all the reports, before any of them is marked.
    pub(super) fn learn_decks(&mut self, submissions: &[Submission]) {
        self.decks.set_links(submissions.iter().map(|submission| submission.link.as_str()).collect());
    }

    /// Returns whether a report's link still names all its questions, and holds its decks.
    pub(super) fn has_whole_link(&mut self, submission: &Submission) -> bool {
        let Some(config) = submission.config() else { return false };
        let n_questions = submission.answers.last().map_or(0, |answer| answer.number_and_part().0);
        let lacks_questions = !config.chosen.is_empty() && config.chosen.len() < n_questions;
        let lacks_title = !submission.title.is_empty() && !config.is_homework();

        let [query, _] = attachment::split(&submission.link);
        let topics = QueryParams::parse(&query).take_text("topics").unwrap_or_default();
        let lacks_decks = self.decks.in_link(&submission.link).len() < topics.matches(SENT_DECK_PREFIX).count();
        !lacks_questions && !lacks_title && !lacks_decks
    }

    /// Replaces a damaged link with that of another report in the `class` that has the same questions.
    pub(super) fn repair_link(&mut self, submission: &mut Submission, class: &[Submission]) {
        if submission.fingerprint.is_empty() || self.has_whole_link(submission) {
            return;
        }

        let is_alike =
            |other: &Submission| other.fingerprint == submission.fingerprint && other.title == submission.title;
        let whole = class.iter().find(|other| is_alike(other) && self.has_whole_link(other));
        if let Some(whole) = whole {
            submission.link.clone_from(&whole.link);
        }
    }

    /// Dates a report's version. Gives each answer the id of its question, if the link has as many as the report.
    pub(super) fn identify(&mut self, submission: &mut Submission) {
        let Some(config) = submission.config() else { return };
        let decks = self.decks.in_link(&submission.link);
        submission.revised_at = decks.iter().map(|deck| deck.edited_at).fold(config.revised_at, u64::max);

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
        let in_link = self.decks.in_link(&submission.link);
        let elsewhere = if self.has_whole_link(submission) { Vec::new() } else { self.decks.all_cards() };

        let mut marks = Vec::new();
        for (at, answer) in submission.answers.iter().enumerate() {
            let key = match on_site.iter().find(|question| question.id() == answer.question_id) {
                Some(Askable::Problem(kind)) => self.find_part(kind, answer),
                Some(Askable::Card(_, card)) => self.find_card(card, answer),
                None => in_link.iter().find_map(|deck| key_of(deck.card(&answer.question_id)?, 0, answer)),
            };
            let key = key.or_else(|| find_by_wording(&elsewhere, answer));
            let is_last = at + 1 == submission.answers.len();
            marks.push(key.map(|key| key.mark(answer, is_last)));
        }
        marks
    }

    /// Marks the answers to a deck's cards again if the lecturer has since corrected their right answers.
    pub(super) fn apply_corrections(&mut self, submission: &mut Submission) {
        for deck in self.decks.in_link(&submission.link) {
            for answer in &mut submission.answers {
                answer.correction = answer.correction.or(self.correct(answer, deck));
            }
        }
    }

    /// Corrects an answer, if it is to a card of `deck` that has another right answer now.
    fn correct(&self, answer: &mut ReportedAnswer, deck: DeckVersion) -> Option<Correction> {
        let asked = deck.card(&answer.question_id)?;
        let latest = self.decks.later_card(&answer.question_id, deck.edited_at)?;
        let seed = 0;
        let key = Key::of_card(latest, seed);
        if Key::of_card(asked, seed).right_answer() == key.right_answer() {
            return None;
        }

        let rewording =
            Rewording { card_id: asked.id.clone(), asked: plain(&asked.prompt), latest: plain(&latest.prompt) };
        if !has_same_wording(&rewording.asked, &rewording.latest) {
            let is_confirmed = self.confirmed.contains(&rewording);
            answer.rewording = Some(rewording);
            if !is_confirmed {
                // Another question gets a column of its own.
                answer.question_id.clear();
                return None;
            }
        }

        if !answer.given.is_empty() && !matches!(key, Key::Calculation(_)) && !key.is_readable(&answer.given) {
            let Some(choice) = respelt_choice(latest, &answer.given) else { return Some(Correction::NotApplied) };
            answer.given = choice;
        }

        let is_last = false;
        let Mark { is_right, right_answer } = key.mark(answer, is_last);
        answer.is_right = is_right;
        answer.is_unmarked = false;
        answer.right = right_answer;
        answer.misconception.clear();
        Some(Correction::Applied)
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

/// Finds an answer's question among versions of `cards`, unless different cards have its words.
fn find_by_wording(cards: &[&'static Card], answer: &ReportedAnswer) -> Option<Key> {
    let seed = 0;
    let mut found = cards.iter().copied().filter(|card| key_of(card, seed, answer).is_some());
    let first = found.next()?;
    if found.any(|other| other.id != first.id) {
        return None;
    }
    Some(Key::of_card(first, seed)).filter(|key| key.is_readable(&answer.given))
}

/// Returns the only choice of a card that is the `given` one with a typo corrected.
fn respelt_choice(card: &Card, given: &str) -> Option<String> {
    if card.kind != CardKind::Choice {
        return None;
    }

    let wrong = card.distractors.iter().map(|distractor| plain(&distractor.text));
    let mut similar = wrong.chain([plain(&card.answer)]).filter(|choice| has_same_wording(given, choice));
    let first = similar.next()?;
    similar.next().is_none().then_some(first)
}

fn n_seeds_to_try(numeric: &Numeric) -> u64 {
    let sizes = numeric.draw.iter().map(|draw| draw.values.len() as u64);
    sizes.fold(SEEDS_PER_COMBINATION, u64::saturating_mul).min(SEEDS_MAX)
}

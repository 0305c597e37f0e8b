//! The questions that count towards the score of a course's package, under the ids by which an LMS keeps their marks.

use faultline_content::compile_story::story_steps;
use faultline_platform::content::{self, Answer, Exercise};
use faultline_study::decks::{CardDraft, DraftKind, UserDeck};
use faultline_study::exam::Askable;
use faultline_study::own::sent_deck::Channel;
use faultline_study::own::story_file::{Story, StoryStep};
use faultline_study::own::unused_id;

use super::items::{Contents, Entry};

/// A card, a story's step or a part of a problem. Each is worth one mark.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScoredQuestion {
    pub id: String,
    pub own: Option<OwnQuestion>,
}

/// The texts of a question that the lecturer has written, and can therefore change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnQuestion {
    pub prompt: String,
    pub right_answer: String,
}

/// A course as its package has it.
pub struct PackagedCourse {
    pub contents: Contents,
    /// The ids of the chosen questions. If there are none, all cards count.
    pub chosen: Vec<String>,
}

impl PackagedCourse {
    /// Gives each question whose id is among `asked_again` another, so that students' marks for it no longer apply.
    /// If there are chosen `questions`, the decks lose their other cards.
    pub fn new(contents: &Contents, questions: &[Askable], asked_again: &[String]) -> PackagedCourse {
        let mut chosen = contents.translate(questions.iter().map(|it| it.id()), [None, Some(Channel::Package)]);
        let mut contents = contents.sent(Channel::Package);
        for entry in &mut contents.entries {
            match entry {
                Entry::Topic(_) => {}
                Entry::Story { story, .. } => renew_steps(story, asked_again),
                Entry::Deck(deck) => renew_cards(deck, asked_again, &mut chosen),
            }
        }

        if !chosen.is_empty() {
            contents.retain_cards(&chosen);
        }
        PackagedCourse { contents, chosen }
    }

    /// Lists everything that counts, as `static/package-plan.js` selects it. `questions` are the chosen ones.
    pub fn scored(&self, questions: &[Askable]) -> Vec<ScoredQuestion> {
        let mut scored = Vec::new();
        for entry in self.contents.distinct() {
            match entry {
                Entry::Story { story, .. } => scored.extend(story_questions(story)),
                Entry::Topic(topic) => {
                    let ids = content::card_ids(topic.id).iter().filter(|id| self.counts(id));
                    scored.extend(ids.map(|id| ScoredQuestion { id: (*id).to_owned(), own: None }));
                }
                Entry::Deck(deck) => scored.extend(deck.cards.iter().map(|card| card_question(deck, card))),
            }
        }

        for question in questions {
            if let Askable::Problem(kind) = question {
                scored.extend((0..kind.n_parts).map(|part| ScoredQuestion { id: kind.part_id(part), own: None }));
            }
        }
        scored
    }

    fn counts(&self, card_id: &str) -> bool {
        self.chosen.is_empty() || self.chosen.iter().any(|id| id == card_id)
    }
}

fn renew_steps(story: &mut Story, asked_again: &[String]) {
    let unit = story_unit_id(story);
    for step in &mut story.steps {
        let id = unused_id(&step.id, |id| asked_again.contains(&step_card_id(&unit, id)));
        if id != step.id {
            step.id = id;
            step.former_number = None;
        }
    }
}

fn renew_cards(deck: &mut UserDeck, asked_again: &[String], chosen: &mut [String]) {
    let topic = deck.topic_id();
    for card in &mut deck.cards {
        let before = deck_card_id(&topic, &card.id);
        card.id = unused_id(&card.id, |id| asked_again.contains(&deck_card_id(&topic, id)));
        if let Some(id) = chosen.iter_mut().find(|id| **id == before) {
            *id = deck_card_id(&topic, &card.id);
        }
    }
}

fn deck_card_id(topic: &str, card: &str) -> String {
    format!("{topic}--{card}")
}

pub fn story_unit_id(story: &Story) -> String {
    format!("story-{}", story.id)
}

pub fn step_card_id(unit: &str, step: &str) -> String {
    format!("{unit}-step-{step}")
}

/// Returns the id of the card that stands for a story without questions, since an item must have something to complete.
pub fn opened_card_id(unit: &str) -> String {
    format!("{unit}-opened")
}

/// Lists the steps of a story that a package marks: its goals and its questions.
pub fn marked_steps(story: &Story) -> Vec<&StoryStep> {
    let steps = story.steps.iter().zip(story_steps(story));
    steps.filter(|(_, exercise)| is_marked(exercise)).map(|(step, _)| step).collect()
}

fn is_marked(step: &Exercise) -> bool {
    step.is_goal() || !step.outcomes.is_empty() && matches!(step.answer, Answer::Choice { .. } | Answer::Number { .. })
}

fn story_questions(story: &Story) -> Vec<ScoredQuestion> {
    let unit = story_unit_id(story);
    let steps = marked_steps(story);
    if steps.is_empty() {
        return vec![ScoredQuestion { id: opened_card_id(&unit), own: None }];
    }

    let question = |step: &StoryStep| {
        let prompt = if step.ask.is_empty() { &step.say } else { &step.ask };
        let own = OwnQuestion { prompt: prompt.clone(), right_answer: step_answer(step) };
        ScoredQuestion { id: step_card_id(&unit, &step.id), own: Some(own) }
    };
    steps.into_iter().map(question).collect()
}

/// Spells whatever decides whether a step is answered correctly.
fn step_answer(step: &StoryStep) -> String {
    let right_choices = step.outcomes.iter().filter(|outcome| outcome.right);
    let mut parts: Vec<String> = right_choices.map(|outcome| outcome.choice.clone()).collect();
    parts.extend(step.number.iter().map(|number| format!("{} {}", number.answer, number.tolerance)));
    parts.extend(step.goal.iter().map(|(condition, value)| format!("{condition} {value}")));
    parts.extend(step.count.iter().map(|count| format!("{} {}", count.of, count.needed)));
    parts.join("\n")
}

fn card_question(deck: &UserDeck, card: &CardDraft) -> ScoredQuestion {
    let right_answer = match &card.kind {
        DraftKind::Number { unit, tolerance } => format!("{} {unit} {tolerance}", card.answer),
        _ => card.full_answer(),
    };
    let own = OwnQuestion { prompt: card.prompt.clone(), right_answer };
    ScoredQuestion { id: deck_card_id(&deck.topic_id(), &card.id), own: Some(own) }
}

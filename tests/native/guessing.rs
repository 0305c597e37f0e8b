//! Plays blind strategies on the multiple-choice cards. None may beat chance by more than ten points.
//! Also checks that no prediction's correct choice gives its own reason.

use faultline_platform::content::{self, TextBundle};
use faultline_study::question::{Question, QuestionKind};

const MARGIN: f64 = 0.10;
const N_SEEDS: u64 = 20;

/// Returns the positions among which a guesser picks at random. If there are none, the strategy does not apply.
type Strategy = fn(&[String]) -> Vec<usize>;

fn positions(options: &[String], is_picked: impl Fn(&str) -> bool) -> Vec<usize> {
    (0..options.len()).filter(|at| is_picked(&options[*at])).collect()
}

fn first_word(option: &str) -> String {
    option.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty()).unwrap_or_default().to_lowercase()
}

fn with_length(options: &[String], length: Option<usize>) -> Vec<usize> {
    positions(options, |option| Some(option.chars().count()) == length)
}

/// Picks the only option that starts with a word of its own.
fn odd_one_out(options: &[String]) -> Vec<usize> {
    let odd = positions(options, |option| {
        options.iter().filter(|other| first_word(other) == first_word(option)).count() == 1
    });
    if odd.len() == 1 { odd } else { Vec::new() }
}

fn offers_yes_and_no(options: &[String]) -> bool {
    ["yes", "no"].iter().all(|word| options.iter().any(|option| first_word(option) == *word))
}

const STRATEGIES: [(&str, Strategy); 9] = [
    ("first", |_| vec![0]),
    ("second", |_| vec![1]),
    ("last", |options| vec![options.len() - 1]),
    ("longest", |options| with_length(options, options.iter().map(|option| option.chars().count()).max())),
    ("shortest", |options| with_length(options, options.iter().map(|option| option.chars().count()).min())),
    ("odd one out", odd_one_out),
    ("odd one out of Yes and No", |options| if offers_yes_and_no(options) { odd_one_out(options) } else { Vec::new() }),
    ("always No", |options| positions(options, |option| first_word(option) == "no")),
    ("always Yes", |options| positions(options, |option| first_word(option) == "yes")),
];

/// Returns each card's options as students see them, and the position of the correct one.
fn questions() -> Vec<(Vec<String>, usize)> {
    let cards =
        content::published_topics().filter_map(|topic| TextBundle::Cards(topic).texts()).flat_map(|texts| &texts.cards);
    let asked = cards.flat_map(|card| (0..N_SEEDS).filter_map(move |seed| Question::new(card, seed)));
    let options = |question: Question| {
        let QuestionKind::Choice(order) = &question.kind else { return None };
        Some((question.options().iter().map(|option| option.plain()).collect(), order.iter().position(|at| *at == 0)?))
    };
    asked.filter_map(options).collect()
}

/// Returns by how much a strategy beats chance on the questions to which it applies.
fn advantage(strategy: Strategy, questions: &[(Vec<String>, usize)]) -> f64 {
    let gain = |(options, right): &(Vec<String>, usize)| {
        let picks = Some(strategy(options)).filter(|picks| !picks.is_empty())?;
        Some(f64::from(picks.contains(right)) / picks.len() as f64 - 1.0 / options.len() as f64)
    };
    let gains: Vec<f64> = questions.iter().filter_map(gain).collect();
    gains.iter().sum::<f64>() / gains.len().max(1) as f64
}

#[test]
fn no_blind_strategy_beats_chance() {
    let questions = questions();
    assert!(questions.len() > 400 * N_SEEDS as usize);
    for (name, strategy) in STRATEGIES {
        let advantage = advantage(strategy, &questions);
        assert!(advantage <= MARGIN, "“{name}” beats chance by {:.0} points", 100.0 * advantage);
    }
}

#[test]
fn a_card_that_gives_its_answer_away_is_detected() {
    let question = [(["Yes: a", "No: a long one", "Yes: bb"].map(str::to_owned).to_vec(), 1)];
    let winners: Vec<&str> =
        STRATEGIES.iter().filter(|(_, it)| advantage(*it, &question) > MARGIN).map(|(name, _)| *name).collect();
    assert_eq!(winners, ["second", "longest", "odd one out", "odd one out of Yes and No", "always No"]);
}

/// Returns whether the correct choice has an aside or a reason, or continues after a colon while another does not.
fn explains_itself(choices: &[String], correct: usize) -> bool {
    let right = &choices[correct];
    let stands_out = right.contains(": ") && !choices.iter().all(|choice| choice.contains(": "));
    right.contains(" (") || right.contains("because") || stands_out
}

#[test]
fn no_correct_prediction_explains_itself() {
    let labs = content::LABS.iter().map(|lab| content::exercises(lab.id));
    let shown = labs.flat_map(|lab| lab.story.iter().chain(&lab.challenges[..lab.n_listed]));
    let predictions: Vec<_> = shown.filter_map(|it| Some((it.choices(), it.correct()?))).collect();
    assert!(predictions.len() > 100);
    let telling: Vec<_> = predictions.iter().filter(|(choices, correct)| explains_itself(choices, *correct)).collect();
    assert!(telling.is_empty(), "move the reason to the text that follows the answer: {telling:?}");
}

#[test]
fn a_choice_with_its_own_reason_is_detected() {
    let choices = ["2", "1 (neither has the 2)", "1, because B is behind", "1: B is behind"].map(str::to_owned);
    assert_eq!([0, 1, 2, 3].map(|correct| explains_itself(&choices, correct)), [false, true, true, true]);
}

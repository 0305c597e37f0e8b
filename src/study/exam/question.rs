//! An exam question: its presentation, the student's response and automatic grading.

use faultline_model::prng;
use rand::seq::SliceRandom;

use crate::content::{Card, Distractor, Evidence, Inline, Kind, Topic, plain};
use crate::study::practice::{Asked, Verdict};
use crate::study::progress::How;

/// A card as it is asked in one exam.
#[derive(Debug, Clone, PartialEq)]
pub struct Item {
    pub topic: &'static Topic,
    pub card: &'static Card,
    pub ask: Ask,
}

/// The type of a question, with the parts that depend on the seed.
#[derive(Debug, Clone, PartialEq)]
pub enum Ask {
    /// Choice indices in display order. Index 0 is the correct answer.
    Choice(Vec<usize>),
    /// Step indices in their initial order, which is never the correct one.
    Order(Vec<usize>),
    /// A numeric question with its generated values.
    Number(Asked),
}

/// A student's response to a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Given {
    /// The index of the chosen option in the card.
    Choice(usize),
    /// Step indices in the student's order.
    Order(Vec<usize>),
    /// The typed text, on one line.
    Text(String),
}

/// The result of grading one response.
#[derive(Debug, Clone, PartialEq)]
pub struct Mark {
    pub is_right: bool,
    /// The student's answer, or `None` if unanswered.
    pub given: Option<Said>,
    pub right: Said,
    /// The distractor that was chosen, if any.
    pub wrong: Option<&'static Distractor>,
}

/// An answer in displayable form.
#[derive(Debug, Clone, PartialEq)]
pub enum Said {
    Text(&'static [Inline]),
    Steps(Vec<&'static [Inline]>),
    Plain(String),
}

impl Ask {
    /// Instantiates a card with `seed`. Returns `None` for a card that cannot be graded automatically.
    pub fn of(card: &'static Card, seed: u64) -> Option<Ask> {
        let mut stream = prng::stream(seed, "exam-choices", &card.id);
        let mut shuffled = |n: usize| {
            let mut order: Vec<usize> = (0..n).collect();
            order.shuffle(&mut stream);
            order
        };
        match &card.kind {
            Kind::Choice | Kind::Predict(_) => Some(Ask::Choice(shuffled(card.distractors.len() + 1))),
            Kind::Order(steps) => {
                let mut order = shuffled(steps.len());
                if order.is_sorted() {
                    order.rotate_left(1);
                }
                Some(Ask::Order(order))
            }
            Kind::Numeric(_) => Asked::of(card, seed).map(Ask::Number),
            Kind::Recall => None,
        }
    }

    /// Returns the kind's name in messages to the host page.
    pub fn word(&self) -> &'static str {
        match self {
            Ask::Choice(_) => "choice",
            Ask::Order(_) => "order",
            Ask::Number(_) => "number",
        }
    }

    /// Returns the answer mode recorded in the review log.
    pub fn how(&self) -> How {
        match self {
            Ask::Choice(_) => How::Choice,
            Ask::Order(_) => How::Order,
            Ask::Number(_) => How::Number,
        }
    }
}

impl Item {
    /// Returns the choices or steps in their initial display order.
    pub fn offered(&self) -> Vec<Said> {
        match &self.ask {
            Ask::Choice(order) => order.iter().map(|at| self.choice(*at)).collect(),
            Ask::Order(order) => order.iter().map(|at| Said::Text(self.step(*at))).collect(),
            Ask::Number(_) => Vec::new(),
        }
    }

    /// Substitutes the generated values into one of the card's texts.
    pub fn text(&self, text: &[Inline]) -> Vec<Inline> {
        match &self.ask {
            Ask::Number(asked) => asked.text(text),
            _ => text.to_vec(),
        }
    }

    /// Returns the run that demonstrates the answer, with the generated values substituted.
    pub fn evidence(&self) -> Option<Evidence> {
        let evidence = self.card.evidence.as_ref()?;
        Some(match &self.ask {
            Ask::Number(asked) => asked.evidence(evidence),
            _ => evidence.clone(),
        })
    }

    /// Returns whether a response fits this question. One loaded from corrupt storage may not.
    pub fn allows(&self, given: &Given) -> bool {
        match (&self.ask, given) {
            (Ask::Choice(order), Given::Choice(at)) => *at < order.len(),
            (Ask::Order(order), Given::Order(given)) => {
                given.len() == order.len() && order.iter().all(|step| given.contains(step))
            }
            (Ask::Number(_), Given::Text(_)) => true,
            _ => false,
        }
    }

    /// Grades a response. A missing or invalid one is wrong.
    pub fn mark(&self, given: Option<&Given>) -> Mark {
        match (&self.ask, given.filter(|given| self.allows(given))) {
            (Ask::Number(asked), given) => {
                let given = given.and_then(Given::text);
                let checked = given.and_then(|text| asked.check(text).ok());
                Mark {
                    is_right: checked.is_some_and(|(_, verdict)| verdict == Verdict::Right),
                    given: given.map(|text| Said::Plain(text.to_owned())),
                    right: Said::Plain(asked.shown()),
                    wrong: None,
                }
            }
            (Ask::Order(order), given) => {
                let steps = |order: &[usize]| Said::Steps(order.iter().map(|at| self.step(*at)).collect());
                let given = given.and_then(Given::order);
                Mark {
                    is_right: given.is_some_and(<[usize]>::is_sorted),
                    given: given.map(steps),
                    right: steps(&(0..order.len()).collect::<Vec<_>>()),
                    wrong: None,
                }
            }
            (Ask::Choice(_), given) => {
                let at = given.and_then(Given::choice);
                let wrong = at.and_then(|at| at.checked_sub(1)).map(|at| &self.card.distractors[at]);
                Mark { is_right: at == Some(0), given: at.map(|at| self.choice(at)), right: self.choice(0), wrong }
            }
        }
    }

    /// Returns the step at index `at` in an ordering card.
    pub fn step(&self, at: usize) -> &'static [Inline] {
        match &self.card.kind {
            Kind::Order(steps) => steps.get(at).map_or(&[], Vec::as_slice),
            _ => &[],
        }
    }

    fn choice(&self, at: usize) -> Said {
        Said::Text(match at.checked_sub(1) {
            None => &self.card.answer,
            Some(at) => &self.card.distractors[at].text,
        })
    }
}

impl Said {
    /// Returns the answer as plain text.
    pub fn plain(&self) -> String {
        match self {
            Said::Text(text) => plain(text),
            Said::Plain(text) => text.clone(),
            Said::Steps(steps) => steps.iter().map(|step| plain(step)).collect::<Vec<_>>().join("; "),
        }
    }
}

/// Maximum length of a typed number, in characters.
const TYPED_MAX: usize = 100;

impl Given {
    /// Parses the stored form of a response.
    pub fn parse(text: &str) -> Option<Given> {
        let (kind, value) = text.split_once(' ')?;
        match kind {
            "choice" => value.parse().ok().map(Given::Choice),
            "text" => Given::typed(value),
            "order" => value.split(' ').map(|at| at.parse().ok()).collect::<Option<_>>().map(Given::Order),
            _ => None,
        }
    }

    /// Creates a response from input in progress, or `None` if it is blank. Trailing spaces are kept, because the
    /// student may still be typing.
    pub fn typed(text: &str) -> Option<Given> {
        let text: String = text.trim_start().chars().filter(|letter| !letter.is_control()).take(TYPED_MAX).collect();
        (!text.is_empty()).then_some(Given::Text(text))
    }

    fn choice(&self) -> Option<usize> {
        if let Given::Choice(at) = self { Some(*at) } else { None }
    }

    fn order(&self) -> Option<&[usize]> {
        if let Given::Order(order) = self { Some(order) } else { None }
    }

    /// Returns the typed text of a numeric response.
    pub fn text(&self) -> Option<&str> {
        if let Given::Text(text) = self { Some(text) } else { None }
    }
}

impl std::fmt::Display for Given {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Given::Choice(at) => write!(f, "choice {at}"),
            Given::Text(text) => write!(f, "text {text}"),
            Given::Order(order) => {
                f.write_str("order")?;
                order.iter().try_for_each(|at| write!(f, " {at}"))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content;
    use crate::study::decks;
    use crate::study::exam::{Blueprint, Paper};

    #[test]
    fn typing_goes_on_after_each_keystroke() {
        for (typed, kept) in
            [("9", Some("9")), ("99 ", Some("99 ")), ("99 %", Some("99 %")), (" ", None), ("\t7\n", Some("7"))]
        {
            let given = Given::typed(typed);
            assert_eq!(given.as_ref().and_then(Given::text), kept, "{typed:?}");
            assert_eq!(given.as_ref().and_then(|given| Given::parse(&given.to_string())), given);
        }
    }

    #[test]
    fn every_question_can_be_answered_rightly_and_wrongly_and_only_by_what_it_allows() {
        let known: Vec<&'static Topic> = content::open_topics().collect();
        let all = Paper::new(&Blueprint::from_query("n=100", &known).0);
        assert_eq!(all.items.len(), 100);
        all.items.iter().for_each(check_item);
        let deck = "question,step 1,step 2,step 3\nIn which order?,one,two,three\n";
        let deck = decks::topic_of(&decks::csv::kept(deck).into_deck("x.csv", 0));
        let card = Box::leak(Box::new(deck.texts.cards[0].clone()));
        for seed in 0..20 {
            let item = Item { topic: all.items[0].topic, card, ask: Ask::of(card, seed).expect("an order") };
            check_item(&item);
            let Ask::Order(order) = &item.ask else { panic!("{item:?}") };
            assert!(!item.mark(Some(&Given::Order(order.clone()))).is_right, "it does not stand in order at first");
        }
    }

    fn check_item(item: &Item) {
        let id = &item.card.id;
        let check = |given: Given, is_right: bool| {
            assert!(item.allows(&given) && item.mark(Some(&given)).is_right == is_right, "{id}: {given}");
            assert_eq!(Given::parse(&given.to_string()), Some(given));
        };
        let refuse = |given: Given| assert!(!item.allows(&given) && item.mark(Some(&given)) == item.mark(None), "{id}");
        match &item.ask {
            Ask::Choice(order) => {
                order.iter().for_each(|at| check(Given::Choice(*at), *at == 0));
                refuse(Given::Choice(order.len()));
                refuse(Given::Order(vec![0]));
            }
            Ask::Order(order) => {
                let right: Vec<usize> = (0..order.len()).collect();
                check(Given::Order(right.iter().rev().copied().collect()), false);
                check(Given::Order(right), true);
                refuse(Given::Order(vec![0; order.len()]));
                refuse(Given::Order(vec![]));
                refuse(Given::Choice(0));
            }
            Ask::Number(asked) => {
                check(Given::Text(asked.shown()), true);
                check(Given::Text("no number at all".into()), false);
                refuse(Given::Choice(0));
                assert!(!plain(&item.text(&item.card.prompt)).contains('{'), "{id}");
            }
        }
        assert!(!item.mark(None).is_right && item.mark(None).given.is_none());
    }
}

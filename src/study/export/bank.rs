//! Arranges cards as the questions of a question bank, for Moodle XML and GIFT.
//!
//! Each topic is a category. A calculation has a category of its own with several variants, so that a quiz can draw one
//! at random for each student.

use super::{COLLECTION, Export, SEED};
use crate::content::{Card, Topic};
use crate::study::practice::NumericQuestion;

const VARIANTS_MAX: usize = 5;
/// The number of seeds to try for variants with different numbers.
const SEEDS_MAX: u64 = 50;
/// The number of characters after which a question's name is cut short.
const NAME_CHARS_MAX: usize = 70;

/// One question of the bank.
pub struct BankQuestion {
    pub topic: &'static Topic,
    /// The path of its category.
    pub category: String,
    /// The card's id, with a suffix for each variant after the first.
    pub id: String,
    /// The name that teachers see in lists.
    pub name: String,
    /// The card, with a variant's values filled in.
    pub card: &'static Card,
    /// A calculation's answer, its tolerance, and a phrase that names their unit.
    pub number: Option<(String, String, &'static str)>,
}

impl BankQuestion {
    /// Returns the words that tell students which unit to answer in, or nothing.
    pub fn unit_note(&self) -> String {
        self.number.as_ref().map_or_else(String::new, |(_, _, unit)| format!(" (Answer {unit}.)"))
    }
}

pub fn questions(export: &Export) -> Vec<BankQuestion> {
    let mut questions = Vec::new();
    for &(topic, card) in &export.cards {
        let (name, variants) = (name(card), variants(card));
        let mut category = format!("top/{COLLECTION}/{}", topic.title.replace('/', "//"));
        if variants.is_empty() {
            questions.push(BankQuestion { topic, category, id: card.id.clone(), name, card, number: None });
            continue;
        }
        let has_several = variants.len() > 1;
        if has_several {
            category += &format!("/{}", name.replace('/', "//"));
        }
        questions.extend(variants.iter().zip(1..).map(|(variant, nth)| BankQuestion {
            topic,
            category: category.clone(),
            id: if nth == 1 { card.id.clone() } else { format!("{}-v{nth}", card.id) },
            name: if has_several { format!("{name} (variant {nth})") } else { name.clone() },
            card: variant.card(card),
            number: Some(variant.number()),
        }));
    }
    questions
}

/// Returns a calculation's variants, each with different numbers. Other cards have none.
fn variants(card: &'static Card) -> Vec<NumericQuestion> {
    let mut variants: Vec<NumericQuestion> = Vec::new();
    for variant in (SEED..SEED + SEEDS_MAX).map_while(|seed| NumericQuestion::from_card(card, seed)) {
        if !variants.contains(&variant) {
            variants.push(variant);
        }
        if variants.len() == VARIANTS_MAX {
            break;
        }
    }
    variants
}

/// Returns the first words of a card's question.
fn name(card: &Card) -> String {
    let mut name = String::new();
    for word in card.title().split_whitespace() {
        if !name.is_empty() && name.chars().count() + word.chars().count() >= NAME_CHARS_MAX {
            return name + "…";
        }
        name.extend(word.chars().take(NAME_CHARS_MAX).chain([' ']));
    }
    name.trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::super::tests::export;
    use super::*;
    use crate::content::{CardKind, plain};

    #[test]
    fn a_calculation_has_five_variants_in_a_natural_unit() {
        let variants = questions(&export(&["number-mtbf-needed"]));
        let prompts: BTreeSet<String> = variants.iter().map(|question| plain(&question.card.prompt)).collect();
        assert_eq!(prompts.len(), VARIANTS_MAX);
        assert!(variants.iter().all(|question| question.unit_note() == " (Answer in hours.)"));
    }

    #[test]
    fn ids_are_unique_and_each_calculation_has_its_own_category_and_gradable_answers() {
        let (export, mut ids, mut categories) = (export(&[]), BTreeSet::new(), BTreeSet::new());
        for question in questions(&export) {
            assert!(ids.insert(question.id.clone()), "{}", question.id);
            if question.number.is_some() {
                assert!(question.name.contains("(variant "), "{}", question.id);
                categories.insert(question.category);
            }
        }
        let calculations = export.cards.iter().filter(|(_, card)| matches!(card.kind, CardKind::Numeric(_)));
        assert_eq!(categories.len(), calculations.clone().count());
        for variant in calculations.flat_map(|(_, card)| variants(card)) {
            let (number, _, phrase) = variant.number();
            let unit = phrase.strip_prefix("in ").unwrap_or_default().replace("per cent", "%");
            let verdict = variant.check(&format!("{number} {unit}")).map(|(_, verdict)| verdict);
            assert_eq!(verdict, Ok(crate::study::practice::Verdict::Right), "{number} {unit}");
        }
    }
}

//! Recognises choices that refer to other choices, such as "None of the above". Shuffling would change their meaning.
//!
//! The words are English, German, French, Spanish and Italian. A false match only keeps a question in its written order.

/// Words that start a statement about several choices.
const QUANTIFIERS: &str = "all both none neither either any each alle alles beide beides keine keiner keines nichts tous \
                           toutes aucun aucune todas todos ambas ninguna ninguno tutte entrambe nessuna";
/// Words that point to other choices.
const POINTERS: &str = "above below these previous preceding foregoing former latter oben obigen genannten davon dessus \
                        précédentes anteriores precedenti";
const CHOICE_NOUNS: &str =
    "answer answers choice choices option options statements antwort antworten réponse réponses opciones";
/// The other words of such a statement.
const FILLERS: &str = "and or nor but not only of the is are correct true right wrong false apply und oder sowohl als auch \
                       weder noch nur sind ist richtig et ou ni y o e";

/// The way in which a choice refers to others.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CrossReference {
    /// To a group: "All of the above".
    Group,
    /// To single choices: "Both A and B", "The first two".
    Position,
}

impl CrossReference {
    /// Returns how one choice seems to refer to others.
    pub fn of(choice: &str) -> Option<CrossReference> {
        let lower = choice.to_ascii_lowercase();
        let words: Vec<&str> = lower.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
        let has = |list: &str| words.iter().any(|word| is_in(list, word));
        let is_filler = |word: &&str| [QUANTIFIERS, CHOICE_NOUNS, FILLERS].iter().any(|list| is_in(list, word));
        let n_labels = words.iter().filter(|word| is_label(word)).count();
        // `1.5` and `2 of 3` are numbers.
        let is_number = lower.contains(|c: char| c.is_ascii_digit()) && (!has(FILLERS) || has("of"));
        let lists_labels = n_labels > 1 && !is_number;
        let names_choices = lists_labels || (n_labels > 0 && has(CHOICE_NOUNS));
        if names_choices && words.iter().all(|word| is_label(word) || is_filler(word)) {
            return Some(CrossReference::Position);
        }
        // In "All values above 5", the word points to no choice.
        let ends_in_pointer = words.iter().rfind(|word| !is_filler(word)).is_some_and(|word| is_in(POINTERS, word));
        let points_to_choices = ends_in_pointer && (has(QUANTIFIERS) || has(CHOICE_NOUNS));
        let is_group = points_to_choices || lower.contains("the above");
        is_group.then_some(CrossReference::Group)
    }

    /// Returns the most specific reference among a question's choices.
    pub fn among(choices: &[impl AsRef<str>]) -> Option<CrossReference> {
        let choices = choices.iter().map(AsRef::as_ref);
        let plain: Vec<&str> = choices.clone().filter(|choice| CrossReference::of(choice).is_none()).collect();
        let reference =
            |choice| CrossReference::of(choice).filter(|it| *it == CrossReference::Group || can_name(choice, &plain));
        choices.filter_map(reference).max()
    }
}

/// Returns whether a choice's labels can name the plain choices. If not, "A and B" are servers, and "2 and 3" values.
fn can_name(choice: &str, plain: &[&str]) -> bool {
    let are_numbers = plain.iter().any(|other| other.starts_with(|c: char| c.is_ascii_digit()));
    match choice.chars().filter_map(|c| c.to_digit(10)).max() {
        Some(highest) => highest as usize <= plain.len() && !are_numbers,
        None => plain.len() > 1,
    }
}

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

fn is_label(word: &str) -> bool {
    matches!(word.as_bytes(), [b'a'..=b'h' | b'1'..=b'8']) || is_in("first second third last two three", word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn references_are_told_from_ordinary_choices() {
        let table: [(Option<CrossReference>, &[&str]); 3] = [
            (
                Some(CrossReference::Group),
                &[
                    "None of the above.",
                    "ALL THE ABOVE",
                    "Both answers above are true",
                    "None of these",
                    "Keine der genannten",
                ],
            ),
            (
                Some(CrossReference::Position),
                &[
                    "Both A and B",
                    "(a) & (c)",
                    "Neither 1 nor 2",
                    "A, but not B",
                    "Option B only",
                    "The first two",
                    "A und B",
                ],
            ),
            (None, &["All values above 5", "A majority", "A and B crash", "Both", "B", "1.5", "2 of 3", "Above", ""]),
        ];
        for (expected, choices) in table {
            for choice in choices {
                assert_eq!(CrossReference::of(choice), expected, "{choice}");
            }
        }
        assert_eq!(CrossReference::among(&["A and B", "B and C", "Nobody"]), None);
        assert_eq!(CrossReference::among(&["1", "2", "Both 1 and 2"]), None);
        assert_eq!(CrossReference::among(&["Web", "Disk", "Both 1 and 2"]), Some(CrossReference::Position));
    }
}

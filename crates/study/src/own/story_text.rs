//! Keeps a sender's text plain, and links the glossary terms in it.

use faultline_platform::content::{Exercise, Term};

use crate::decks::printable;

/// Turns one story's texts into those that the player shows.
pub struct PlainText<'a> {
    /// The terms that have not been linked yet, the longest first.
    unlinked: Vec<&'a Term>,
}

impl<'a> PlainText<'a> {
    pub fn new(terms: &[&'a Term]) -> PlainText<'a> {
        let mut unlinked = terms.to_vec();
        unlinked.sort_by_key(|term| std::cmp::Reverse(term.title.len()));
        PlainText { unlinked }
    }

    /// Converts a step and its outcomes. A question gets no links, because a definition could answer it.
    pub fn exercise(&mut self, mut step: Exercise) -> Exercise {
        let premise = if step.is_question() { inert(step.premise()) } else { self.linked(step.premise()) };
        step.ask = inert(&step.ask);
        step.prompt = premise + &step.ask;
        step.hint = inert(&step.hint);
        step.caption = inert(&step.caption);
        step.table.iter_mut().flatten().for_each(|cell| *cell = inert(cell));
        step.takeaway = self.linked(&step.takeaway);
        // A student sees one outcome, so each starts from the same terms.
        let before = self.unlinked.clone();
        for outcome in &mut step.outcomes {
            self.unlinked.clone_from(&before);
            outcome.shown = self.exercise(std::mem::take(&mut outcome.shown));
        }
        step
    }

    /// Returns `text` with a link on each term that it names for the first time.
    pub fn linked(&mut self, text: &str) -> String {
        let text = inert(text);
        let lower = text.to_ascii_lowercase();
        let mut links: Vec<(usize, usize, &str)> = Vec::new();
        self.unlinked.retain(|term| {
            let is_free = |(start, end): &(usize, usize)| links.iter().all(|link| link.1 <= *start || *end <= link.0);
            let found = mentions(&lower, &term.title.to_ascii_lowercase()).into_iter().find(is_free);
            links.extend(found.map(|(start, end)| (start, end, term.id.as_str())));
            found.is_none()
        });
        links.sort_unstable();
        links.into_iter().rev().fold(text, |text, (start, end, id)| {
            format!("{}[{}](term:{id}){}", &text[..start], &text[start..end], &text[end..])
        })
    }
}

/// Returns the byte ranges in which `text` has `term` or its plural as whole words.
fn mentions(text: &str, term: &str) -> Vec<(usize, usize)> {
    let whole_word = |(start, _): (usize, &str)| {
        let end = start + term.len();
        let end = end + usize::from(text[end..].starts_with('s'));
        let is_letter = |c: char| c.is_alphanumeric() || c == '-';
        (!text[..start].ends_with(is_letter) && !text[end..].starts_with(is_letter)).then_some((start, end))
    };
    text.match_indices(term).filter_map(whole_word).collect()
}

/// Breaks the syntax of a glossary link with an invisible character, so that it shows as it was typed.
fn inert(text: &str) -> String {
    printable(text).replace("](term:", "]\u{2060}(term:")
}

#[cfg(test)]
mod tests {
    use faultline_platform::content::{self, split_terms};

    use super::*;

    #[test]
    fn a_term_is_linked_once_and_typed_links_stay_text() {
        let terms = ["stale-read", "replica"].map(|id| content::terms().iter().find(|term| term.id == id).expect(id));
        let mut text = PlainText::new(&terms);
        assert_eq!(
            text.linked("Replicas replicate. A stale read is a stale read."),
            "[Replicas](term:replica) replicate. A [stale read](term:stale-read) is a stale read."
        );
        let typed = text.linked("A stale read, [here](term:quorum).");
        assert!(split_terms(&typed).all(|(_, term)| term.is_none()), "{typed}");
    }
}

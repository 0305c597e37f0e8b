//! Audience votes in presenter mode: the lecturer counts raised hands and enters a number for each choice.
//!
//! Votes are kept in memory only, not in the URL.

use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Maximum votes for one choice.
const HANDS_MAX: u16 = 9_999;

/// Vote counts for each question's choices.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Votes(Vec<(usize, Vec<u16>)>);

impl Votes {
    /// Returns the counts for a question's `n` choices, in display order.
    pub fn of(&self, question: usize, n: usize) -> Vec<u16> {
        let mut hands = self.0.iter().find(|(of, _)| *of == question).map_or_else(Vec::new, |(_, hands)| hands.clone());
        hands.resize(n, 0);
        hands
    }

    fn with(&self, question: usize, hands: Vec<u16>) -> Votes {
        let others = self.0.iter().filter(|(of, _)| *of != question).cloned();
        Votes(others.chain([(question, hands)]).collect())
    }
}

/// Parses a typed vote count, ignoring everything but digits.
fn counted(text: &str) -> u16 {
    let digits: String = text.chars().filter(char::is_ascii_digit).collect();
    if digits.is_empty() { 0 } else { digits.parse().unwrap_or(HANDS_MAX).min(HANDS_MAX) }
}

/// Returns the choice labels: A, B, C, or 1, 2, 3 if the choices mention servers, which are also named by letters.
fn signs(texts: &[&str]) -> Vec<char> {
    let is_server = |word: &str| matches!(word.trim_end_matches(['.', ',']), "A" | "B" | "C" | "D" | "E");
    // Skip the first word, which may be the article "A".
    let names_server = |text: &&str| is_server(text) || text.split(' ').skip(1).any(is_server);
    let first = if texts.iter().any(names_server) { b'1' } else { b'A' };
    (first..).take(texts.len()).map(char::from).collect()
}

/// A question's choices, each with a label, a vote count and a bar.
pub struct Choices<'a> {
    pub votes: &'a UseStateHandle<Votes>,
    pub question: usize,
    /// The choices in display order.
    pub texts: Vec<&'static str>,
    /// The index of the correct choice, once it is revealed.
    pub right: Option<usize>,
    /// Whether voting is still open.
    pub is_open: bool,
}

impl Choices<'_> {
    pub fn view(&self) -> Html {
        let hands = self.votes.of(self.question, self.texts.len());
        let signs = signs(&self.texts);
        let most = hands.iter().copied().max().unwrap_or_default().max(1);
        let choice = |place: usize| {
            let (name, n) = (signs[place], hands[place]);
            let (class, sign) = match self.right {
                Some(right) if right == place => ("right", "✓"),
                Some(_) => ("other", ""),
                None => ("", ""),
            };
            let number = if self.is_open {
                self.counter(place, name, n)
            } else {
                html! { <output>{ if n > 0 { n.to_string() } else { String::new() } }</output> }
            };
            let width = (u32::from(n) * 100 / u32::from(most)).to_string();
            html! {
                <li key={place} {class}>
                    <b>{ name }</b>
                    <span class="text">{ self.texts[place] }</span>
                    <span class="sign">{ sign }</span>
                    { number }
                    <svg class="share" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
                        <rect {width} height="1" />
                    </svg>
                </li>
            }
        };
        html! {
            <>
                <ol class="ballot" aria-label="Choices">{ for (0..self.texts.len()).map(choice) }</ol>
                <p class="tally" role="status">{ self.tally(&hands) }</p>
            </>
        }
    }

    /// Summarises how many voted for the correct choice.
    fn tally(&self, hands: &[u16]) -> String {
        let all: u32 = hands.iter().copied().map(u32::from).sum();
        match self.right {
            Some(right) if all > 0 => format!("{} of {all} saw it coming.", hands[right]),
            _ => String::new(),
        }
    }

    /// Renders a count input with decrement and increment buttons.
    fn counter(&self, place: usize, name: char, n: u16) -> Html {
        let set = {
            let (votes, question, n_choices) = (self.votes.clone(), self.question, self.texts.len());
            move |n: u16| {
                let mut hands = votes.of(question, n_choices);
                hands[place] = n.min(HANDS_MAX);
                votes.set(votes.with(question, hands));
            }
        };
        let by = |n: u16| {
            let set = set.clone();
            Callback::from(move |_: MouseEvent| set(n))
        };
        let (less, more) = (by(n.saturating_sub(1)), by(n + 1));
        let oninput = Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let n = counted(&field.value());
            // Strip non-digits immediately.
            field.set_value(&shown(n));
            set(n);
        });
        // The shortcut key that focuses this input.
        let key = char::from(b'a' + place.min(25) as u8);
        html! {
            <span class="hands">
                <button type="button" tabindex="-1" aria-label={format!("One hand less for {name}")} onclick={less}>
                    { "−" }
                </button>
                <input type="text" inputmode="numeric" autocomplete="off" data-vote={key.to_string()}
                    aria-label={format!("Hands for {name}")} value={shown(n)} {oninput} />
                <button type="button" tabindex="-1" aria-label={format!("One hand more for {name}")} onclick={more}>
                    { "+" }
                </button>
            </span>
        }
    }
}

/// Formats a count, leaving zero blank.
fn shown(n: u16) -> String {
    if n > 0 { n.to_string() } else { String::new() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_question_has_its_own_hands() {
        let votes = Votes::default().with(1, vec![31, 40, 9]).with(3, vec![5]);
        assert_eq!(votes.of(1, 3), [31, 40, 9]);
        assert_eq!(votes.with(1, vec![1, 0, 0]).of(1, 3), [1, 0, 0]);
        assert_eq!(votes.of(3, 2), [5, 0], "a question has a number for each choice");
        assert_eq!(votes.of(2, 2), [0, 0]);
    }

    #[test]
    fn choices_that_name_servers_have_numbers() {
        assert_eq!(signs(&["The old 1", "A new 2"]), ['A', 'B']);
        assert_eq!(signs(&["Nobody", "B", "C"]), ['1', '2', '3']);
        assert_eq!(signs(&["Only A and C.", "All three"]), ['1', '2']);
    }

    #[test]
    fn what_is_typed_becomes_a_number_of_hands() {
        for (typed, n) in
            [("", 0), ("31", 31), ("3a1 ", 31), ("-5", 5), ("123456", 9_999), ("99999999999999999999999", 9_999)]
        {
            assert_eq!(counted(typed), n, "{typed}");
        }
    }
}

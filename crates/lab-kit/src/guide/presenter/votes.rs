//! Audience votes in presenter mode: the lecturer counts raised hands and enters a number for each choice.
//!
//! The counts are kept in sessionStorage, so they survive a reload, and a new tab starts without any.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::browser::{IS_BROWSER, storage};
use faultline_platform::number::Quantity;
use faultline_ui::text_field::{InputValue, TextField, Validator, error_sentence};
use yew::prelude::*;

/// Maximum votes for one choice.
const VOTES_MAX: u16 = 9_999;

thread_local! {
    /// The counts entered since the page loaded, by storage key. They keep voting usable where storage is blocked.
    static COUNTS: RefCell<Vec<(String, Vec<u16>)>> = const { RefCell::new(Vec::new()) };
}

/// Returns the storage key for a step of a lab's story, or of one of its presets.
pub fn storage_key(lab: &str, preset: Option<&str>, step: usize) -> String {
    format!("faultline-votes/{lab}/{}/{step}", preset.unwrap_or_default())
}

/// Returns the counts for a question's `n` choices, in display order.
fn load_counts(key: &str, n: usize) -> Vec<u16> {
    let entered = COUNTS.with_borrow(|all| all.iter().find(|(it, _)| it == key).map(|(_, counts)| counts.clone()));
    let stored = || IS_BROWSER.then(|| storage::read_session(key)).flatten().map(|text| parse_stored(&text));
    let mut counts = entered.or_else(stored).unwrap_or_default();
    counts.resize(n, 0);
    counts
}

fn save_counts(key: &str, counts: Vec<u16>) {
    if IS_BROWSER {
        storage::write_session(key, &counts.iter().map(u16::to_string).collect::<Vec<_>>().join(","));
    }
    COUNTS.with_borrow_mut(|all| {
        all.retain(|(it, _)| it != key);
        all.push((key.to_owned(), counts));
    });
}

/// Parses stored counts. A damaged one is 0.
fn parse_stored(text: &str) -> Vec<u16> {
    text.split(',').map(|count| count.parse().ok().filter(|n| *n <= VOTES_MAX).unwrap_or(0)).collect()
}

/// Parses a vote count. An empty field is zero.
fn parse_count(text: &str) -> Option<u16> {
    if text.is_empty() { Some(0) } else { text.parse().ok().filter(|n| *n <= VOTES_MAX) }
}

/// Returns the choice labels: A, B, C, or 1, 2, 3 if the choices mention servers, which are also named by letters.
fn choice_labels(texts: &[&str]) -> Vec<char> {
    let is_server = |word: &str| matches!(word.trim_end_matches(['.', ',']), "A" | "B" | "C" | "D" | "E");
    // Skip the first word, which may be the article "A".
    let names_server = |text: &&str| is_server(text) || text.split(' ').skip(1).any(is_server);
    let first = if texts.iter().any(names_server) { b'1' } else { b'A' };
    (first..).take(texts.len()).map(char::from).collect()
}

/// A question's choices, each with a label, a vote count and a bar.
pub struct Ballot<'a> {
    /// The question's [`storage_key`].
    pub key: String,
    /// Called after a count has changed.
    pub on_change: &'a Callback<()>,
    /// The choices in display order.
    pub texts: Vec<&'static str>,
    /// The index of the correct choice, once it is revealed.
    pub correct: Option<usize>,
    /// Whether voting is still open.
    pub is_open: bool,
}

impl Ballot<'_> {
    pub fn view(&self) -> Html {
        let counts = load_counts(&self.key, self.texts.len());
        let labels = choice_labels(&self.texts);
        let max_count = counts.iter().copied().max().unwrap_or_default().max(1);
        let choices = (0..self.texts.len()).map(|index| self.choice(index, labels[index], counts[index], max_count));

        html! {
            <>
                <ol class="ballot" aria-label="Choices">{ for choices }</ol>
                <p class="tally" data-announce="">{ self.tally(&counts) }</p>
            </>
        }
    }

    /// Renders a choice that has `n` votes. Its bar is full at `max_count`.
    fn choice(&self, index: usize, name: char, n: u16, max_count: u16) -> Html {
        let (class, sign) = match self.correct {
            Some(right) if right == index => ("right", "✓"),
            Some(_) => ("other", ""),
            None => ("", ""),
        };
        let number = if self.is_open {
            self.counter(index, name, n)
        } else {
            html! { <output aria-live="off">{ format_count(n) }</output> }
        };
        let width = (u32::from(n) * 100 / u32::from(max_count)).to_string();

        html! {
            <li key={index} {class}>
                <b>{ name }</b>
                <span class="text">{ self.texts[index] }</span>
                <span class="sign">{ sign }</span>
                { number }
                <svg class="share" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
                    <rect {width} height="1" />
                </svg>
            </li>
        }
    }

    /// Summarises how many voted for the correct choice.
    fn tally(&self, counts: &[u16]) -> String {
        let total: u32 = counts.iter().copied().map(u32::from).sum();
        match self.correct {
            Some(right) if total > 0 => format!("{} of {total} answered correctly.", counts[right]),
            _ => String::new(),
        }
    }

    /// Renders a count input with decrement and increment buttons.
    fn counter(&self, index: usize, name: char, n: u16) -> Html {
        let on_set = self.count_handler(index);
        let less = on_set.reform(move |_: MouseEvent| n.saturating_sub(1));
        let more = on_set.reform(move |_: MouseEvent| n + 1);
        let on_input = on_set.reform(move |input: InputValue| parse_count(&input.text).unwrap_or(n));
        let validate: Validator = Rc::new(|text| {
            parse_count(text).map(format_count).ok_or_else(|| error_sentence("Write a whole number up to 9,999."))
        });

        // The shortcut key that focuses this input.
        let key = char::from(b'a' + index.min(25) as u8);
        html! {
            <span class="counter" data-vote={key.to_string()}>
                <button type="button" tabindex="-1" aria-label={format!("One vote fewer for {name}")} onclick={less}>
                    { "−" }
                </button>
                <TextField id={format!("votes-{key}")} label={format!("Votes for {name}")} value={format_count(n)}
                    quantity={Quantity::Integer} {validate} {on_input} is_live=true is_inline=true />
                <button type="button" tabindex="-1" aria-label={format!("One more vote for {name}")} onclick={more}>
                    { "+" }
                </button>
            </span>
        }
    }

    /// Returns the handler that saves a new count for one choice.
    fn count_handler(&self, index: usize) -> Callback<u16> {
        let key = self.key.clone();
        let on_change = self.on_change.clone();
        let n_choices = self.texts.len();

        Callback::from(move |n: u16| {
            let mut counts = load_counts(&key, n_choices);
            counts[index] = n.min(VOTES_MAX);
            save_counts(&key, counts);
            on_change.emit(());
        })
    }
}

/// Formats a count, leaving zero blank.
fn format_count(n: u16) -> String {
    if n > 0 { n.to_string() } else { String::new() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_question_has_its_own_counts() {
        let key = storage_key("quorum", None, 1);
        save_counts(&key, vec![1, 0, 0]);
        save_counts(&key, vec![31, 40, 9]);
        assert_eq!(load_counts(&key, 4), [31, 40, 9, 0], "a question has a number for each choice");
        for other in [storage_key("quorum", None, 3), storage_key("quorum", Some("a"), 1), storage_key("cap", None, 1)]
        {
            assert_eq!(load_counts(&other, 2), [0, 0], "{other}");
        }
    }

    #[test]
    fn damaged_stored_counts_are_zero() {
        assert_eq!(parse_stored("31,x,,10000,9"), [31, 0, 0, 0, 9]);
    }

    #[test]
    fn choices_that_name_servers_have_numbers() {
        assert_eq!(choice_labels(&["The old 1", "A new 2"]), ['A', 'B']);
        assert_eq!(choice_labels(&["Nobody", "B", "C"]), ['1', '2', '3']);
        assert_eq!(choice_labels(&["Only A and C.", "All three"]), ['1', '2']);
    }

    #[test]
    fn an_invalid_count_is_rejected_rather_than_changed() {
        assert_eq!(["", "31", "9999"].map(parse_count), [Some(0), Some(31), Some(9_999)]);
        assert_eq!(["1,5", "3a1", "-5", "10000"].map(parse_count), [None; 4]);
    }
}

//! Picker for individual cards: a search field and a checkbox for each match.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::selection::{Entry, Selection, entries};
use crate::content::{Pack, Topic, plain};
use crate::platform::loader::use_loading;
use crate::study::export;
use crate::study::practice::Asked;
use crate::ui::widgets::{button, nothing};

/// Number of cards shown initially and added by "Show more cards".
const N_SHOWN: usize = 50;

#[derive(Properties)]
pub struct PickerProps {
    pub selection: Selection,
    pub known: Vec<&'static Topic>,
    /// Selects or deselects the given cards.
    pub on_tick: Callback<(Vec<Entry>, bool)>,
}

/// Never equal, because the callback is recreated with new behaviour on every render.
impl PartialEq for PickerProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The search field and its results. A separate component, so that typing does not re-render the worksheet.
#[component]
pub fn Picker(props: &PickerProps) -> Html {
    let PickerProps { selection, known, on_tick } = props;
    let is_open = use_state(|| false);
    let words = use_state(String::new);
    let n_shown = use_state(|| N_SHOWN);
    let loading = use_loading(if *is_open { known.iter().copied().map(Pack::Cards).collect() } else { Vec::new() });
    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    let list = || {
        let found = found(&words, selection, known);
        let n = found.len();
        let all = |name: String, is_on: bool| {
            let (on_tick, found) = (on_tick.clone(), found.clone());
            let onclick = Callback::from(move |_: MouseEvent| on_tick.emit((found.clone(), is_on)));
            html! { <button type="button" {onclick}>{ name }</button> }
        };
        let more = {
            let (n_shown, n) = (n_shown.setter(), *n_shown + N_SHOWN);
            Callback::from(move |_| n_shown.set(n))
        };
        let is_whole = known.iter().all(|topic| Pack::Cards(topic).texts().is_some());
        html! {
            <div>
                <label class="field">
                    <span>{ "Find cards that mention" }</span>
                    <input type="search" oninput={typing(&words.setter(), &n_shown.setter())} />
                </label>
                <p role="status">{ if n == 1 { "1 card found.".to_owned() } else { format!("{n} cards found.") } }</p>
                <p class="transfer" hidden={n < 2}>
                    { all(format!("Tick all {n}"), true) }
                    { all(format!("Untick all {n}"), false) }
                </p>
                <ul>{ for found.iter().take(*n_shown).map(|entry| line(entry, selection.has(entry), on_tick)) }</ul>
                { if n > *n_shown { button("Show more cards", more) } else { nothing() } }
                { if is_whole { nothing() } else { loading.view() } }
            </div>
        }
    };
    html! {
        <div class="picking">
            <button type="button" onclick={toggle} aria-expanded={is_open.to_string()}>{ "Choose single cards" }</button>
            { if *is_open { list() } else { nothing() } }
        </div>
    }
}

fn typing(words: &UseStateSetter<String>, n_shown: &UseStateSetter<usize>) -> Callback<InputEvent> {
    let (words, n_shown) = (words.clone(), n_shown.clone());
    Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        words.set(field.value());
        n_shown.set(N_SHOWN);
    })
}

/// Returns the cards that contain all search words. An empty search lists the selection's topics, or all topics if
/// there are none.
fn found(words: &str, selection: &Selection, known: &[&'static Topic]) -> Vec<Entry> {
    let words = words.to_ascii_lowercase();
    let sources = selection.sources(known);
    if words.trim().is_empty() {
        return entries(if sources.is_empty() { known } else { &sources });
    }
    let is_found = |(topic, card): &Entry| {
        let text = [topic.title, &plain(&card.prompt), &plain(&card.answer)].join(" ").to_ascii_lowercase();
        words.split_ascii_whitespace().all(|word| text.contains(word))
    };
    entries(known).into_iter().filter(is_found).collect()
}

fn line(entry: &Entry, is_on: bool, on_tick: &Callback<(Vec<Entry>, bool)>) -> Html {
    let (topic, card) = *entry;
    let on_tick = on_tick.clone();
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        on_tick.emit((vec![(topic, card)], field.checked()));
    });
    // Use the same numbers as the worksheet.
    let prompt =
        Asked::of(card, export::SEED).map_or_else(|| plain(&card.prompt), |asked| plain(&asked.text(&card.prompt)));
    html! {
        <li key={card.id.clone()}>
            <label class="check">
                <input type="checkbox" checked={is_on} {onchange} />
                <span>{ prompt }{ " " }<span class="soft">{ topic.title }</span></span>
            </label>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content;

    #[test]
    fn cards_are_found_by_their_words_and_their_topic() {
        let known: Vec<&'static Topic> = content::open_topics().collect();
        let n = |words: &str, query: &str| found(words, &Selection::from_query(query, &known).0, &known).len();
        let [all, of_cap] = ["", "topics=cap"].map(|query| n(" ", query));
        assert_eq!((of_cap, n("", "topics=")), (content::card_ids("cap").len(), all));
        assert!((of_cap..all).contains(&n("CAP and consistency", "topics=")));
        assert_eq!(n("a-word-that-no-card-has", ""), 0);
    }
}

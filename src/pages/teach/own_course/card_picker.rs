//! Picker for individual cards: a search field and a checkbox for each match.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::selection::{Entry, Selection, entries};
use crate::content::{TextBundle, Topic, plain};
use crate::platform::loader::use_text_bundles;
use crate::study::export;
use crate::study::practice::NumericQuestion;
use crate::ui::widgets::{button, placeholder};

/// Number of cards shown initially and added by "Show more cards".
const PAGE_SIZE: usize = 50;

#[derive(Properties)]
pub struct CardPickerProps {
    pub selection: Selection,
    pub all_topics: Vec<&'static Topic>,
    /// Selects or deselects the given cards.
    pub on_toggle_cards: Callback<(Vec<Entry>, bool)>,
    /// Whether the list is shown at once, without the button that opens it.
    #[prop_or_default]
    pub is_open: bool,
}

/// Never equal, because the callback is recreated with new behaviour on every render.
impl PartialEq for CardPickerProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The search field and its results. A separate component, so that typing does not re-render the worksheet.
#[component]
pub fn CardPicker(props: &CardPickerProps) -> Html {
    let CardPickerProps { selection, all_topics, on_toggle_cards, .. } = props;
    let is_open = use_state(|| props.is_open);
    let search_text = use_state(String::new);
    let n_visible = use_state(|| PAGE_SIZE);
    let loading = use_text_bundles(if *is_open {
        all_topics.iter().copied().map(TextBundle::Cards).collect()
    } else {
        Vec::new()
    });
    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    let list = || {
        // A list that is the whole dialogue must not shrink to the topics of the cards ticked so far.
        let sources = if props.is_open { Vec::new() } else { selection.sources(all_topics) };
        let results = matching_cards(&search_text, &sources, all_topics);
        let n = results.len();
        let toggle_all = |name: String, is_on: bool| {
            let (on_toggle_cards, results) = (on_toggle_cards.clone(), results.clone());
            let onclick = Callback::from(move |_: MouseEvent| on_toggle_cards.emit((results.clone(), is_on)));
            html! { <button type="button" {onclick}>{ name }</button> }
        };
        let more = {
            let (n_visible, n) = (n_visible.setter(), *n_visible + PAGE_SIZE);
            Callback::from(move |_| n_visible.set(n))
        };
        let is_loaded = all_topics.iter().all(|topic| TextBundle::Cards(topic).texts().is_some());
        html! {
            <div>
                <label class="field">
                    <span>{ "Find cards that mention" }</span>
                    <input type="search" oninput={on_search_input(&search_text.setter(), &n_visible.setter())} />
                </label>
                <p role="status">{ if n == 1 { "1 card found.".to_owned() } else { format!("{n} cards found.") } }</p>
                <p class="transfer" hidden={n < 2}>
                    { toggle_all(format!("Tick all {n}"), true) }
                    { toggle_all(format!("Untick all {n}"), false) }
                </p>
                <ul>{ for results.iter().take(*n_visible).map(|entry| card_row(entry, selection.contains(entry), on_toggle_cards)) }</ul>
                { if n > *n_visible { button("Show more cards", more) } else { placeholder() } }
                { if is_loaded { placeholder() } else { loading.view() } }
            </div>
        }
    };
    html! {
        <div class="picking">
            <button type="button" hidden={props.is_open} onclick={toggle} aria-expanded={is_open.to_string()}>{ "Choose individual cards" }</button>
            { if *is_open { list() } else { placeholder() } }
        </div>
    }
}

fn on_search_input(search_text: &UseStateSetter<String>, n_visible: &UseStateSetter<usize>) -> Callback<InputEvent> {
    let (search_text, n_visible) = (search_text.clone(), n_visible.clone());
    Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        search_text.set(field.value());
        n_visible.set(PAGE_SIZE);
    })
}

/// Returns the cards that contain all search words. An empty search lists those of `sources`, or of all topics if
/// there are none.
fn matching_cards(search_text: &str, sources: &[&'static Topic], all_topics: &[&'static Topic]) -> Vec<Entry> {
    let search_text = search_text.to_ascii_lowercase();
    if search_text.trim().is_empty() {
        return entries(if sources.is_empty() { all_topics } else { sources });
    }
    let is_found = |(topic, card): &Entry| {
        let text = [topic.title, &plain(&card.prompt), &plain(&card.answer)].join(" ").to_ascii_lowercase();
        search_text.split_ascii_whitespace().all(|word| text.contains(word))
    };
    entries(all_topics).into_iter().filter(is_found).collect()
}

fn card_row(entry: &Entry, is_on: bool, on_toggle_cards: &Callback<(Vec<Entry>, bool)>) -> Html {
    let (topic, card) = *entry;
    let on_toggle_cards = on_toggle_cards.clone();
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        on_toggle_cards.emit((vec![(topic, card)], field.checked()));
    });
    // Use the same numbers as the worksheet.
    let prompt = NumericQuestion::from_card(card, export::SEED)
        .map_or_else(|| plain(&card.prompt), |numeric| plain(&numeric.text(&card.prompt)));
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
        let all_topics: Vec<&'static Topic> = content::published_topics().collect();
        let n = |search_text: &str, query: &str| {
            matching_cards(search_text, &Selection::from_query(query, &all_topics).0.sources(&all_topics), &all_topics)
                .len()
        };
        let [all, of_cap] = ["", "topics=cap"].map(|query| n(" ", query));
        assert_eq!((of_cap, n("", "topics=")), (content::card_ids("cap").len(), all));
        assert!((of_cap..all).contains(&n("CAP and consistency", "topics=")));
        assert_eq!(n("a-word-that-no-card-has", ""), 0);
    }
}

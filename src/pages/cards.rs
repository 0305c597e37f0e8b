//! Card browser: shows cards one at a time in teaching order, for one topic, all topics or a user-created deck.
//!
//! The query string holds the card (`?card=nines-week`), so a question can be shared and the Back button works. It also
//! holds the deck (`?deck=week-3`), which exists only in this browser.

use yew::prelude::*;

use crate::content::{self, Card, ListEntry, TextBundle, Texts, Topic};
use crate::platform::browser;
use crate::platform::loader::use_text_bundles;
use crate::platform::markup::html;
use crate::platform::navigation::{Link, Location, use_site};
use crate::platform::query::{self, QueryParams, QueryWarning};
use crate::platform::route::Route;
use crate::study::decks::{self, StorageStatus, use_decks};
use crate::study::progress::{Mastery, use_progress};
use crate::ui::flashcard::Flashcard;
use crate::ui::notice::query_warnings;
use crate::ui::widgets::{client_only, placeholder};

/// Renders the browser for one topic's cards.
pub fn topic_cards(topic: &'static Topic, texts: &'static Texts) -> Html {
    let list_entry = |card: &Card| ListEntry { id: card.id.clone(), text: card.title() };
    let prompts: Vec<ListEntry> = texts.cards.iter().map(list_entry).collect();
    html! {
        <div class="page cards">
            <p class="crumbs">
                <Link to={Route::Home}>{ "Course" }</Link>{ " › " }<Link to={Route::Topic(topic)}>{ topic.title }</Link>
            </p>
            <h1 tabindex="-1">{ format!("Cards: {}", topic.title) }</h1>
            <CardBrowser route={Route::TopicCards(topic)} {prompts} />
        </div>
    }
}

/// Renders the browser for all cards.
pub fn all_cards() -> Html {
    html! {
        <div class="page cards">
            <CardBrowser route={Route::Cards} prompts={Vec::new()} />
        </div>
    }
}

/// Lists every card. The question texts are empty until the card index has loaded, which happens after the current
/// card.
fn all_prompts() -> Vec<ListEntry> {
    let ids = content::published_topics().flat_map(|topic| content::card_ids(topic.id));
    match content::prompts() {
        [] => ids.map(|id| ListEntry { id: (*id).to_owned(), text: String::new() }).collect(),
        prompts => prompts.to_vec(),
    }
}

#[derive(Properties, PartialEq)]
struct CardBrowserProps {
    route: Route,
    /// The topic's questions in teaching order. A full card is loaded when it is shown.
    prompts: Vec<ListEntry>,
}

#[component]
fn CardBrowser(props: &CardBrowserProps) -> Html {
    let site = use_site();
    let progress = use_progress().progress;
    let is_all_cards = props.route == Route::Cards;
    let decks = use_decks();
    let deck = deck_from_query(&site.location.query).filter(|_| is_all_cards);
    let user_topic = deck.as_deref().and_then(|id| decks.topic(id));
    let listing = use_text_bundles(if is_all_cards && deck.is_none() { vec![TextBundle::Lists] } else { Vec::new() });
    let available = match (user_topic, &deck) {
        (Some(topic), _) => deck_prompts(topic),
        (None, None) if is_all_cards => all_prompts(),
        _ => Vec::new(),
    };
    let order = if is_all_cards { &available } else { &props.prompts };
    let (requested, warnings) = card_from_query(&site.location.query, order, is_all_cards);
    let at = requested.unwrap_or(0);
    let current_id = order.get(at).map(|prompt| prompt.id.as_str()).unwrap_or_default();
    let loading = use_text_bundles(content::topic_of_card(current_id).map(TextBundle::Cards).into_iter().collect());
    let card = content::card(current_id);
    // Move focus to the question after navigating, for keyboard and screen reader users, but not on the first card.
    let previous_at = use_mut_ref(|| at);
    use_effect_with((at, card.is_some()), move |(at, is_loaded)| {
        if *is_loaded && previous_at.replace(*at) != *at {
            browser::focus_and_scroll_up(".prompt");
        }
    });
    if order.is_empty() {
        return match (deck, &decks.status) {
            (Some(_), StorageStatus::NotLoaded) => html! { <p role="status">{ "Looking for the deck …" }</p> },
            (Some(_), _) => no_deck(),
            (None, _) => html! { <p>{ "There are no cards here yet." }</p> },
        };
    }
    let query_for = |id: &str| match &deck {
        Some(deck) => query::write(&[("deck", deck.clone()), ("card", id.to_owned())]),
        None => card_query(id),
    };
    let location = |prompt: &ListEntry| Location { route: props.route.clone(), query: query_for(&prompt.id) };
    let step = |to: Option<&ListEntry>| to.map(location);
    let (previous, next) = (step(at.checked_sub(1).and_then(|at| order.get(at))), step(order.get(at + 1)));
    let on_next = {
        let (navigate, next) = (site.push_in_page.clone(), next.clone());
        Callback::from(move |()| next.iter().for_each(|next| navigate.emit(next.clone())))
    };
    let button = |text: &'static str, target: Option<Location>, class: &'static str| {
        let navigate = site.push_in_page.clone();
        let is_missing = target.is_none();
        let onclick =
            Callback::from(move |_: MouseEvent| target.iter().for_each(|target| navigate.emit(target.clone())));
        html! { <button type="button" {class} {onclick} disabled={is_missing}>{ text }</button> }
    };
    let ids: Vec<&str> = order.iter().map(|prompt| prompt.id.as_str()).collect();
    let masteries = progress.masteries(&ids);
    let entry = |(prompt, mastery): (&ListEntry, &Mastery)| {
        let to = location(prompt);
        let is_current = requested.is_some() && prompt.id == current_id;
        html! {
            <li key={prompt.id.clone()} class={classes!(is_current.then_some("current"))}>
                <span class="mark">{ mastery_icon(*mastery) }</span>
                <Link to={to.route} query={to.query}>{ &prompt.text }</Link>
            </li>
        }
    };
    // The list of all topics' cards is too long to prerender. Each topic's page prerenders its own.
    let card_list = || {
        html! {
            <details class="all-cards" open=true>
                <summary>{ format!("All {} questions", order.len()) }</summary>
                <ol>{ for order.iter().zip(&masteries).map(entry) }</ol>
            </details>
        }
    };
    html! {
        <>
            { heading(is_all_cards, user_topic) }
            { query_warnings(&warnings) }
            <div class="session">
                if let Some(card) = card {
                    <Flashcard key={card.id.clone()} {card} position={format!("{} of {}", at + 1, order.len())} {on_next} />
                } else {
                    { loading.view() }
                }
                <p class="session-moves">
                    { button("Previous", previous, "") }
                    { button("Next card", next, "primary") }
                </p>
            </div>
            {
                if !is_all_cards {
                    card_list()
                } else if deck.is_none() && content::prompts().is_empty() {
                    listing.view()
                } else {
                    client_only(card_list)
                }
            }
        </>
    }
}

/// Renders the heading for all cards or a user deck. A topic's page has its own.
fn heading(is_all_cards: bool, user_topic: Option<&'static Topic>) -> Html {
    match user_topic {
        _ if !is_all_cards => placeholder(),
        None => html! {
            <div>
                <h1 tabindex="-1">{ "All cards" }</h1>
                <p class="lead">
                    { "Every topic, in teaching order. " }
                    <Link to={Route::Study}>{ "Quiz" }</Link>
                    { " asks you each card on the day it is due." }
                </p>
            </div>
        },
        Some(topic) => html! {
            <div>
                <p class="crumbs"><Link to={Route::Deck}>{ "Your own decks" }</Link></p>
                <h1 tabindex="-1">{ topic.title }</h1>
            </div>
        },
    }
}

fn no_deck() -> Html {
    html! {
        <div>
            <h1 tabindex="-1">{ "Questions of a deck" }</h1>
            <p>
                { "This browser has no such deck. Decks are kept where they were opened: " }
                <Link to={Route::Deck}>{ "open its file here" }</Link>{ "." }
            </p>
        </div>
    }
}

/// Reads the deck id from the query.
fn deck_from_query(query: &str) -> Option<String> {
    QueryParams::parse(query).take_text("deck")
}

/// Lists the questions of a user-created deck.
fn deck_prompts(topic: &'static Topic) -> Vec<ListEntry> {
    let cards = TextBundle::Cards(topic).texts().map_or(&[][..], |texts| &texts.cards);
    cards.iter().map(|card| ListEntry { id: card.id.clone(), text: card.title() }).collect()
}

/// Returns the route and query of the card browser for a topic or user deck.
pub fn cards_location(topic: &'static Topic) -> (Route, String) {
    match topic.id.strip_prefix(decks::PREFIX) {
        Some(deck) if content::is_user_topic(topic) => (Route::Cards, query::write(&[("deck", deck.to_owned())])),
        _ => (Route::TopicCards(topic), String::new()),
    }
}

/// Builds the query that opens a card.
pub fn card_query(id: &str) -> String {
    query::write(&[("card", id.to_owned())])
}

/// Returns the index in `order` of the card named by the query, and any query warnings.
fn card_from_query(query: &str, order: &[ListEntry], allows_deck: bool) -> (Option<usize>, Vec<QueryWarning>) {
    let mut params = QueryParams::parse(query);
    if allows_deck {
        params.take_text("deck");
    }
    let find = |id: &str| order.iter().position(|prompt| prompt.id == id);
    let at = params.take_known("card", find, |id| format!("there is no card `{id}` here; this is the first one"));
    (at, params.finish(&["card"]))
}

/// Renders a card's mastery as a symbol, with a label for screen readers.
fn mastery_icon(mastery: Mastery) -> Html {
    let (symbol, label) = match mastery {
        Mastery::New => ("○", "not tried"),
        Mastery::Missed => ("✗", "not yet known"),
        Mastery::RightOnce => ("◐", "right once"),
        Mastery::Known => ("✓", "known"),
    };
    html! { <><span aria-hidden="true">{ symbol }</span><span class="hidden-name">{ label }</span></> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unknown_card_warns_and_falls_back_to_the_first() {
        let prompts = content::prompts();
        let (at, warnings) = card_from_query(&card_query(&prompts[2].id), prompts, false);
        assert_eq!((at, warnings.len()), (Some(2), 0));
        let (at, warnings) = card_from_query("card=no-such&colour=red", prompts, false);
        assert_eq!((at, warnings.len()), (None, 2));
    }

    #[test]
    fn every_indexed_card_is_in_its_topic_bundle() {
        for prompt in content::prompts() {
            let topic = content::topic_of_card(&prompt.id).expect("every card has a topic");
            let texts = TextBundle::Cards(topic).texts().expect("always loaded in native builds");
            let card = texts.cards.iter().find(|card| card.id == prompt.id).expect("the card is in its topic's bundle");
            assert_eq!(card.title(), prompt.text);
        }
    }
}
